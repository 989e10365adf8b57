//! A voter's replica of the log (interface `RaftLog`).
//!
//! Everything that is written counts as flushed: voters flush before they respond.

use super::RaftEpoch;
use crate::metadata::WrittenRecord;
use crate::types::Offset;
use std::rc::Rc;

/// Records that were written together.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Batch {
    pub base_offset: Offset,
    pub epoch: RaftEpoch,
    pub records: Rc<[WrittenRecord]>,
}

impl Batch {
    /// The offset after its last record.
    pub(crate) fn end(&self) -> Offset {
        self.base_offset + self.records.len() as Offset
    }
}

/// Invariant: batches follow each other without a gap, and epochs never go down.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct ReplicatedLog {
    batches: Rc<Vec<Batch>>,
}

impl ReplicatedLog {
    pub fn batches(&self) -> &[Batch] {
        &self.batches
    }

    pub fn end_offset(&self) -> Offset {
        self.batches.last().map_or(0, Batch::end)
    }

    /// The epoch of the last batch; 0 if there is none.
    pub fn last_epoch(&self) -> RaftEpoch {
        self.batches.last().map_or(0, |batch| batch.epoch)
    }

    pub(crate) fn append(&mut self, epoch: RaftEpoch, records: Vec<WrittenRecord>) {
        let base_offset = self.end_offset();
        self.push(Batch { base_offset, epoch, records: records.into() });
    }

    pub(super) fn push(&mut self, batch: Batch) {
        debug_assert_eq!(batch.base_offset, self.end_offset(), "there is no gap");
        debug_assert!(batch.epoch >= self.last_epoch(), "epochs never go down");
        Rc::make_mut(&mut self.batches).push(batch);
    }

    /// Where the first batch of this epoch or a later one begins.
    pub(super) fn start_of(&self, epoch: RaftEpoch) -> Offset {
        let first = self.batches.partition_point(|batch| batch.epoch < epoch);
        self.batches.get(first).map_or(self.end_offset(), |batch| batch.base_offset)
    }

    /// The newest epoch up to this one, and where it ends (`endOffsetForEpoch`).
    pub(super) fn end_of(&self, epoch: RaftEpoch) -> (RaftEpoch, Offset) {
        let later = self.batches.partition_point(|batch| batch.epoch <= epoch);
        let last = later.checked_sub(1).map(|last| &self.batches[last]);
        last.map_or((0, 0), |batch| (batch.epoch, batch.end()))
    }

    /// The batches from this offset on, which is where one of them begins.
    pub(crate) fn from(&self, offset: Offset) -> &[Batch] {
        &self.batches[self.batches.partition_point(|batch| batch.end() <= offset)..]
    }

    /// Cuts what the leader's log, which ends there in that epoch, does not have
    /// (`truncateToEndOffset`). Returns how many records were removed.
    pub(super) fn truncate_to_end(&mut self, (epoch, end): (RaftEpoch, Offset)) -> Offset {
        let (own_epoch, own_end) = self.end_of(epoch);
        let to = if own_epoch == epoch { own_end.min(end) } else { own_end };
        let removed = self.end_offset() - to;
        let kept = self.batches.partition_point(|batch| batch.end() <= to);
        Rc::make_mut(&mut self.batches).truncate(kept);
        debug_assert_eq!(self.end_offset(), to, "logs part where a batch ends");
        removed
    }
}
