//! A real program's part of the ledger, as far as the brokers saw. The same code decides the fates
//! of its records as those of a producer's.

mod notes;
mod reads;
mod writes;

pub(crate) use notes::{ProgramNotes, Witness};

use super::{Answer, Presence, RecordRun, TransactionFate};
use highwater_protocol::{Acks, ErrorCode, Offset, PartitionId};

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct ProgramLedger {
    /// Every acknowledged record, by partition and then in the order of sending.
    pub runs: Vec<RecordRun>,
    /// One for each of the runs.
    pub receipts: Vec<Receipt>,
    /// Records of identical batches that are in a log more than once: copies beyond the first.
    pub written_again: u64,
    /// Records that are in a log, and were never acknowledged.
    pub unacknowledged: u64,
    /// Those of the lost records that [`TransactionFate::Hidden`] describes.
    pub hidden: u64,
    /// How many batches were refused with each error.
    pub refusals: Vec<(ErrorCode, u64)>,
    /// Records that were sent to the program, and how often one was sent again.
    pub fetched: u64,
    pub fetched_again: u64,
    /// Records that one of the program's clients or groups went past, and never fetched.
    pub unfetched: Vec<(PartitionId, u64)>,
    /// Those of them that a group's own consumers committed past.
    pub skipped: u64,
    /// Records that a group never fetched because its offsets were reset or deleted. A consumer
    /// that commits without joining looks the same.
    pub reset_past: u64,
    /// Records that were fetched only after their group's commit, perhaps by another consumer with
    /// the same client id.
    pub fetched_after_commit: u64,
    /// Partitions in which the reads of such a consumer can hide a skip.
    pub read_under_one_id: Vec<PartitionId>,
}

/// How a run of records was acknowledged.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Receipt {
    pub acks: Acks,
    /// The offset of the first record. `None` with acks=0 if no log ever had it.
    pub offset: Option<Offset>,
}

/// What became of acknowledged records, in one word.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Fate {
    Kept,
    Lost,
    AtRisk,
    Expired,
    /// These go by [`TransactionFate`].
    Aborted,
    Open,
    Hanging,
    Exposed,
}

impl Fate {
    pub fn of(records: &RecordRun) -> Fate {
        debug_assert_eq!(records.answer, Answer::Acknowledged);
        match records.transaction {
            _ if records.is_lost() => Fate::Lost,
            Some(TransactionFate::Aborted | TransactionFate::Failed) => Fate::Aborted,
            Some(TransactionFate::Open) => Fate::Open,
            Some(TransactionFate::Hanging) => Fate::Hanging,
            Some(TransactionFate::Exposed) => Fate::Exposed,
            _ if records.risk.is_some() => Fate::AtRisk,
            _ if records.presence == Presence::Expired => Fate::Expired,
            _ => Fate::Kept,
        }
    }
}

impl ProgramLedger {
    pub fn count(&self, fate: Fate) -> u64 {
        self.runs.iter().filter(|run| Fate::of(run) == fate).map(|run| run.count).sum()
    }

    /// Kept records that come after an open or hanging one, so `read_committed` doesn't get them.
    pub fn held_back(&self) -> u64 {
        let offset = |run: &RecordRun| run.place.map(|place| place.offset);
        let of_partition = |runs: &[RecordRun]| {
            let undecided =
                runs.iter().filter(|run| matches!(Fate::of(run), Fate::Open | Fate::Hanging));
            let stable = undecided.filter_map(offset).min()?;
            let behind =
                runs.iter().filter(|run| Fate::of(run) == Fate::Kept && offset(run) > Some(stable));
            Some(behind.map(|run| run.count).sum::<u64>())
        };
        self.runs
            .chunk_by(|one, next| one.partition == next.partition)
            .filter_map(of_partition)
            .sum()
    }

    pub fn acknowledged(&self) -> u64 {
        self.runs.iter().map(|run| run.count).sum()
    }
}
