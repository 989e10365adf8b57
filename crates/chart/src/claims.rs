//! What the labels of a picture claim.
//!
//! A label that is more than a name is made from a [`Claim`]: a value with its subject, about a
//! span of the run. Each subject has a file with its values and their words. Pictures keep their
//! claims, and `tests/pictures/claims.rs` holds each one against the run.

mod controller;
mod harm;
mod log;
mod meanings;
mod node;
mod partitions;
mod producer;
mod reader;
mod replica;

pub use controller::OfController;
pub use harm::{Amount, OfHarm, Tense};
pub use log::{Fall, FallCause, Members, OfLog};
pub use node::{OfNode, Peer};
pub use partitions::{OfPartitions, Standing, Trouble};
pub use producer::{OfProducer, OfProgram, Transaction};
pub use reader::{Client, OfGroup, OfReader};
pub use replica::{Assignment, OfReplica, Removal};

use crate::names::Names;
use highwater_protocol::{NodeId, PartitionId};
use highwater_sim::ledger::Interval;
use highwater_sim::probe::Countdown;
use highwater_words::{ChartTexts, FlowTexts, Lang, Wordings};
use std::cell::RefCell;

#[derive(Clone, PartialEq, Debug)]
pub struct Claim {
    /// The partition that is drawn.
    pub partition: PartitionId,
    /// Without its end. In the cluster's picture, both are the instant shown.
    pub span: Interval,
    pub statement: Statement,
}

/// A subject and its value. Clients and groups are named by their index in the schedule.
#[derive(Clone, PartialEq, Debug)]
pub enum Statement {
    Node(NodeId, OfNode),
    Replica(NodeId, OfReplica),
    Log(OfLog),
    Partitions(Vec<PartitionId>, OfPartitions),
    Controller(OfController),
    Producer(usize, OfProducer),
    Program(OfProgram),
    Reader(Client, OfReader),
    Group(usize, OfGroup),
    Harm(OfHarm),
}

/// Puts claims into words, and keeps them.
pub(crate) struct Labeler<'a> {
    names: Names<'a>,
    lang: Lang,
    claims: RefCell<Vec<Claim>>,
}

impl<'a> Labeler<'a> {
    pub(crate) fn new(names: Names<'a>, lang: Lang) -> Labeler<'a> {
        Labeler { names, lang, claims: RefCell::default() }
    }

    pub(crate) fn label(
        &self,
        partition: PartitionId,
        span: Interval,
        statement: Statement,
    ) -> Wordings {
        let (names, lang) = (self.names, self.lang);
        let flow = highwater_words::flow(lang);
        let with = &Phrasing { names, lang, chart: names.words, flow, partition, span };
        let wordings = match &statement {
            Statement::Node(_, value) => value.wordings(with),
            Statement::Replica(id, value) => value.wordings(*id, with),
            Statement::Log(value) => value.wordings(with),
            Statement::Partitions(ids, value) => value.wordings(ids, with),
            Statement::Controller(value) => value.wordings(with),
            Statement::Producer(index, value) => value.wordings(*index, with),
            Statement::Program(value) => value.wording(with).into(),
            Statement::Reader(client, value) => value.wordings(*client, with),
            Statement::Group(index, value) => value.wordings(*index, with),
            Statement::Harm(value) => value.wordings(with),
        };
        self.claims.borrow_mut().push(Claim { partition, span, statement });
        wordings
    }

    pub(crate) fn take_claims(&self) -> Vec<Claim> {
        self.claims.take()
    }
}

/// What the words of one claim are made with.
struct Phrasing<'a> {
    names: Names<'a>,
    lang: Lang,
    chart: &'static ChartTexts,
    flow: &'static FlowTexts,
    partition: PartitionId,
    span: Interval,
}

impl Phrasing<'_> {
    fn broker(&self, id: NodeId) -> String {
        self.chart.broker(&id.to_string())
    }

    /// `brokers 1, 2`, or `3 brokers`.
    fn brokers(&self, ids: &[NodeId]) -> String {
        let count = ids.len().to_string();
        match ids.len() {
            ..=2 => self.chart.named_brokers(&listed_ids(ids, ", "), &count),
            _ => self.chart.brokers(&count),
        }
    }

    fn consumer(&self, index: u16) -> &str {
        self.names.consumer(index.into())
    }

    /// The time that a timer has left, rounded up to a tenth of a second.
    fn left(&self, timer: Countdown) -> String {
        seconds(timer.end().0.saturating_sub(self.span.0.0).div_ceil(100_000))
    }

    fn is_over(&self, timer: Countdown) -> bool {
        timer.end() <= self.span.0
    }

    fn length(&self) -> String {
        crate::scale::length_label(self.span.1.since(self.span.0))
    }
}

fn listed_ids(ids: &[NodeId], separator: &str) -> String {
    Vec::from_iter(ids.iter().map(NodeId::to_string)).join(separator)
}

/// Tenths of a second as `0.8 s` or `3.0 s`. The decimal stays, so a running figure doesn't jump.
pub(crate) fn seconds(tenths: u64) -> String {
    format!("{}.{} s", tenths / 10, tenths % 10)
}
