//! What is claimed of a producer, or of a real program. Counts are those of all partitions.

use super::{Phrasing, Statement, seconds};
use crate::scale::length_label;
use highwater_protocol::transaction::{Decision, Ending};
use highwater_protocol::{Acks, ErrorCode, Micros, NodeId, PartitionId};
use highwater_words::{Wordings, count, texts};

#[derive(Clone, PartialEq, Debug)]
pub enum OfProducer {
    Acks(Acks),
    Idempotent(bool),
    WritesTo(PartitionId),
    /// It writes what this consumer has read.
    OutputOf(u16),
    /// So many of its keys belong to the partition.
    Keys {
        partition: PartitionId,
        here: u64,
        all: u64,
    },
    Acknowledged(i64),
    /// So many records have no answer, the oldest for at least so long.
    Waiting(i64, Micros),
    Failed(i64),
    /// A broker has just answered so.
    Refused(ErrorCode),
    /// What its last failed write ended with; `None` for a timeout.
    LastError(Option<ErrorCode>),
    /// In the partitions that are drawn.
    Lost(u64),
    /// The record with the first number is in the log after that with the second.
    WrittenAfter(u64, u64),
    /// How long its last record took.
    Took(Micros),
    Transaction(Transaction),
}

#[derive(Clone, Copy, PartialEq, Debug)]
pub enum Transaction {
    NoCoordinator,
    CoordinatorAway(NodeId),
    LacksMarker(Decision),
    /// `None` while it is open.
    Last(Option<Ending>),
    /// A lane, as the coordinator saw it: for how long one is open, and how the last one ended.
    OpenFor(Micros),
    Complete(Decision),
}

/// As the brokers saw it, by the end of the run so far.
#[derive(Clone, Copy, PartialEq, Debug)]
pub enum OfProgram {
    Acknowledged(i64),
    Lost(u64),
    Refused(u64),
    Fetched(u64),
}

impl OfProducer {
    pub(crate) fn of(self, producer: usize) -> Statement {
        Statement::Producer(producer, self)
    }

    pub(super) fn wordings(&self, index: usize, with: &Phrasing) -> Wordings {
        let Phrasing { flow, names, .. } = with;
        let acks = names.schedule.producers.get(index).map(|it| it.config.acks);
        match *self {
            Self::Acks(acks) => format!("acks={acks}").into(),
            Self::Idempotent(true) => flow.idempotent.into(),
            Self::Idempotent(false) => flow.not_idempotent.into(),
            Self::WritesTo(id) => flow.writes_to_wordings(&names.partition(id)),
            Self::OutputOf(member) => flow.output_of(with.consumer(member)).into(),
            Self::Keys { partition, here, all } => {
                flow.keys_wordings(&count(here), &count(all), &names.partition(partition))
            }
            Self::Acknowledged(records) if acks == Some(Acks::None) => {
                flow.sent_without_acks(&count(records)).into()
            }
            Self::Acknowledged(records) => flow.acknowledged(&count(records)).into(),
            Self::Waiting(records, wait) => {
                let wait = length_label(Micros(wait.0 / 100_000 * 100_000));
                flow.waiting_for_wordings(&count(records), &wait)
            }
            Self::Failed(records) => flow.failed_wordings(&count(records)),
            Self::Refused(error) => flow.refused_with_wordings(error.name()),
            Self::LastError(error) => error.map_or("TimeoutException", ErrorCode::name).into(),
            Self::Lost(records) => flow.lost(&count(records)).into(),
            Self::WrittenAfter(late, before) => {
                flow.written_after_wordings(&count(late), &count(before))
            }
            Self::Took(took) => flow.took_wordings(&match took.0 / 100_000 {
                0 => length_label(took),
                tenths => seconds(tenths),
            }),
            Self::Transaction(state) => state.wordings(with),
        }
    }
}

impl Transaction {
    fn wordings(self, Phrasing { flow, chart, .. }: &Phrasing) -> Wordings {
        match self {
            Self::NoCoordinator => chart.no_coordinator.into(),
            Self::CoordinatorAway(id) => flow.coordinator_away_wordings(&id.to_string()),
            Self::LacksMarker(Decision::Commit) => flow.commit_lacks_marker_wordings(),
            Self::LacksMarker(_) => flow.abort_lacks_marker_wordings(),
            Self::Last(None) => flow.transaction_open_wordings(),
            Self::Last(Some(Ending::Committed)) => flow.transaction_committed_wordings(),
            Self::Last(Some(Ending::Aborted)) => flow.transaction_aborted_wordings(),
            Self::Last(Some(_)) => flow.transaction_failed_wordings(),
            Self::OpenFor(length) => chart.open_for_wordings(&length_label(length)),
            Self::Complete(Decision::Commit) => chart.ends_committed.into(),
            Self::Complete(_) => chart.ends_aborted.into(),
        }
    }
}

impl OfProgram {
    pub(super) fn wording(self, with: &Phrasing) -> String {
        match self {
            Self::Acknowledged(records) => with.flow.acknowledged(&count(records)),
            Self::Lost(records) => with.flow.lost(&count(records)),
            Self::Refused(batches) => texts(with.lang).cluster.box_refused(&count(batches)),
            Self::Fetched(records) => texts(with.lang).cluster.box_fetched(&count(records)),
        }
    }
}
