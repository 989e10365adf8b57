//! What became of records in transactions: the outcome that their application saw, held against the
//! markers in the log.

use super::candidates::Candidates;
use crate::world::World;
use crate::world::layout::Layout;
use highwater_protocol::Event;
use highwater_protocol::PartitionId;
use highwater_protocol::internal::TopicRole;
use highwater_protocol::transaction::{self, Decision, Ending, Transaction};

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum TransactionFate {
    Committed,
    /// The application chose to abort.
    Aborted,
    /// An error, a crash, a timeout or a successor aborted the transaction.
    Failed,
    /// The transaction goes on, or its marker is still to come.
    Open,
    /// They have no marker, and no coordinator is going to send one.
    Hanging,
    /// The commit succeeded, but the next marker in their log is an abort. They are lost.
    Hidden,
    /// The application did not commit them, but the next marker in their log is a commit.
    Exposed,
}

/// What a log says about the transaction of some records.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Mark {
    /// They have no transaction, or are in no log that counts.
    None,
    Decided(Decision),
    Awaited,
    Never,
}

impl TransactionFate {
    pub(super) fn of(ending: Option<Ending>, mark: Mark) -> TransactionFate {
        use {Decision::*, TransactionFate as Fate};
        match (ending, mark) {
            (_, Mark::Never) => Fate::Hanging,
            (Some(Ending::Aborted | Ending::Failed), Mark::Decided(Commit)) => Fate::Exposed,
            (Some(Ending::Aborted), _) => Fate::Aborted,
            (Some(Ending::Failed), _) => Fate::Failed,
            (_, Mark::Awaited) | (None, Mark::None) => Fate::Open,
            (Some(Ending::Committed), Mark::Decided(Abort)) => Fate::Hidden,
            (Some(Ending::Committed), _) | (_, Mark::Decided(Commit)) => Fate::Committed,
            (Some(Ending::Unknown) | None, _) => Fate::Failed,
        }
    }

    /// Whether nobody was promised the records, and `read_committed` leaves them out.
    pub fn is_aborted(self) -> bool {
        matches!(self, TransactionFate::Aborted | TransactionFate::Failed)
    }

    /// Whether the log contradicts the outcome that the application saw, or never decides.
    pub fn is_broken(self) -> bool {
        matches!(
            self,
            TransactionFate::Hanging | TransactionFate::Hidden | TransactionFate::Exposed
        )
    }
}

/// How a producer's transactions have ended, each with the value after its last record. Neighbours
/// that ended alike are joined.
#[derive(Clone, Debug, Default)]
pub(crate) struct Endings(Vec<(u64, Ending)>);

impl Endings {
    pub(super) fn note(&mut self, event: &Event) {
        if let Event::TransactionEnded { end, ending } = *event {
            self.push(end, ending);
        }
    }

    pub(super) fn push(&mut self, end: u64, ending: Ending) {
        if self.0.last().map_or(0, |last| last.0) < end {
            self.0.pop_if(|last| last.1 == ending);
            self.0.push((end, ending));
        }
    }

    pub(super) fn at(&self, value: u64) -> Option<Ending> {
        self.0.get(self.0.partition_point(|(end, _)| *end <= value)).map(|(_, ending)| *ending)
    }

    pub(super) fn edges(&self) -> impl Iterator<Item = u64> {
        self.0.iter().map(|(end, _)| *end)
    }
}

/// The state of every transactional id. `None` while a partition that holds some has no running
/// leader, so that nobody knows which markers are still to come.
pub(super) fn stored(
    layout: &Layout,
    world: &World,
    candidates: &[Candidates],
) -> Option<Vec<Transaction>> {
    let mut all = Vec::new();
    for id in layout.internal_partitions(TopicRole::Transactions)? {
        let known = candidates.get(usize::from(id)).filter(|known| known.is_stable)?;
        let leader = layout.process(known.leader?)?;
        all.extend(transaction::stored(world.log(leader, PartitionId(id))?.records()));
    }
    Some(all)
}
