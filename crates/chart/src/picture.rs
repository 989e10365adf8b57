//! The cluster at one instant: the replicas of one partition with the tails of their logs, or all
//! brokers by partitions; the racks, the controllers, the clients, and what is wrong with them.
//!
//! Everything is where it is at that instant: logs by the history, messages, links and timers by a
//! replay, harms by the ledger. Most messages take less than a frame of a screen, so a reader sees
//! them in steps or in slow motion.

mod brokers;
mod caption;
mod card;
mod cast;
mod cells;
mod controllers;
mod copies;
pub(crate) mod draw;
mod grid;
mod holdups;
pub(crate) mod layout;
mod links;
mod logs;
mod losses;
pub(crate) mod moments;
mod note;
pub(crate) mod pace;
pub(crate) mod parts;
mod producers;
mod program;
mod readers;
pub(crate) mod scene;
pub(crate) mod sketch;
pub(crate) mod steps;
mod transactions;
pub(crate) mod trips;
mod waits;
pub(crate) mod ways;
mod zones;

pub use draw::Motion;
pub use pace::{Pace, Player};

use crate::names::Names;
use cast::Cast;
use copies::Copies;
use highwater_protocol::{PartitionId, Time};
use highwater_sim::ledger::ProgramLedger;
use highwater_sim::{Ledger, PartitionHistory, Run};
use highwater_words::{FlowTexts, Lang};
use losses::Losses;
use moments::{Gravity, Moment};
use parts::Parts;
use transactions::Decided;
use trips::Traffic;

/// That of the script's clients, and that of a real program.
type Ledgers<'a> = (&'a Ledger, &'a ProgramLedger);

/// What is needed to draw a partition at any instant. Its methods take the run that it was made of.
pub struct Flow {
    partition: PartitionId,
    lang: Lang,
    parts: Parts,
    cast: Cast,
    pub(crate) losses: Losses,
    copies: Copies,
    /// In the picture of the whole cluster, the grid takes the place of the logs.
    grid: Option<grid::Grid>,
    decided: Decided,
    pub(crate) moments: Vec<Moment>,
    /// How many records are uncommitted while all is well.
    usual_backlog: i64,
    traffic: Traffic,
}

impl Flow {
    /// `None` if the run has no such partition.
    pub fn new(run: &Run, ledger: &Ledger, partition: PartitionId, lang: Lang) -> Option<Flow> {
        Flow::showing(run, ledger, (partition, false), lang)
    }

    /// Internal: the same, or the whole cluster with the row of that partition marked.
    #[doc(hidden)]
    pub fn showing(
        run: &Run,
        ledger: &Ledger,
        (partition, is_whole): (PartitionId, bool),
        lang: Lang,
    ) -> Option<Flow> {
        let own = run.history().partition(partition)?;
        let only = (!is_whole).then_some(partition);
        let both = (ledger, &crate::program::ledger(run));
        let (cast, losses) = (Cast::new(run, both, own, is_whole), Losses::new(run, both, only));
        let copies = Copies::new(run, both, partition);
        let moments = moments::of(run, own, (&cast, &losses, &copies), lang);
        let first = moments.iter().find(|moment| moment.gravity > Gravity::Note);
        Some(Flow {
            partition,
            lang,
            parts: Parts::ALL,
            cast,
            losses,
            copies,
            grid: is_whole.then(|| grid::Grid::new(run, ledger, partition)),
            decided: Decided::new(both, partition),
            usual_backlog: backlog_until(own, first.map_or(run.now(), |moment| moment.time)),
            moments,
            traffic: Traffic::new(run, partition),
        })
    }

    /// Internal: the same with only some of its parts.
    #[doc(hidden)]
    #[must_use]
    pub fn with_parts(mut self, parts: Parts) -> Flow {
        self.moments.retain(|moment| parts.has(moment.part));
        Flow { parts, ..self }
    }

    /// Internal: whether a run has several partitions, beside those of Kafka's own topics.
    #[doc(hidden)]
    pub fn has_several(run: &Run) -> bool {
        crate::topics::ordinary(run.history()).nth(1).is_some()
    }

    /// Internal: the instant of a window that shows most by itself: the last loss, else the middle
    /// of the longest outage, else the end.
    #[doc(hidden)]
    pub fn telling(&self, (from, to): (Time, Time)) -> Time {
        let outages = self.cast.outages().map(|(start, end)| (start.max(from), end.min(to)));
        let longest = outages.filter(|(start, end)| start < end).max_by_key(|it| it.1.since(it.0));
        let middle = longest.map(|(start, end)| Time(start.0.midpoint(end.0)));
        self.losses.end().filter(|time| (from..to).contains(time)).or(middle).unwrap_or(to)
    }

    fn history<'a>(&self, run: &'a Run) -> &'a PartitionHistory {
        run.history().partition(self.partition).expect("it was made of this run")
    }

    fn words(&self) -> &'static FlowTexts {
        highwater_words::flow(self.lang)
    }
}

fn names(run: &Run, lang: Lang) -> Names<'_> {
    Names { history: run.history(), schedule: run.schedule(), words: highwater_words::chart(lang) }
}

/// The most uncommitted records at some instants up to a time.
fn backlog_until(partition: &PartitionHistory, until: Time) -> i64 {
    // A prime, so that the instants don't keep step with a producer.
    const SAMPLES: u64 = 37;
    let backlog = |time: Time| {
        let ends = partition.replicas.iter().filter_map(|replica| replica.log_end_offset.at(time));
        ends.max().unwrap_or(0) - partition.high_watermark.at(time).unwrap_or(0)
    };
    (1..SAMPLES).map(|i| backlog(Time(until.0 / SAMPLES * i))).max().unwrap_or(0)
}
