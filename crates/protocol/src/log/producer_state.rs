//! What a replica remembers of idempotent producers (classes `ProducerStateEntry`,
//! `ProducerAppendInfo`; KIP-98).

use super::newest::Newest;
use crate::error_code::ErrorCode;
use crate::types::{NodeId, Offset, RecordBatch, sequence_after};

/// How many batches of a producer are remembered.
const BATCHES_TO_KEEP: usize = 5;

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct ProducerStates {
    entries: Vec<ProducerStateEntry>,
}

#[derive(Clone, PartialEq, Eq, Debug)]
struct ProducerStateEntry {
    producer: NodeId,
    producer_epoch: i16,
    /// All of this producer epoch.
    batches: Newest<BatchMetadata, BATCHES_TO_KEEP>,
}

impl ProducerStateEntry {
    fn push(&mut self, batch: &RecordBatch) {
        let RecordBatch { base_sequence, count, base_offset, .. } = *batch;
        self.batches.push(BatchMetadata { base_sequence, count, base_offset }, |_| {});
    }
}

#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
struct BatchMetadata {
    base_sequence: i32,
    count: u32,
    base_offset: Offset,
}

impl BatchMetadata {
    fn last_sequence(&self) -> i32 {
        sequence_after(self.base_sequence, i64::from(self.count) - 1)
    }

    /// Whether the sequences `first..=last` are among this batch's (without wrapping).
    fn holds(&self, first: i32, last: i32) -> bool {
        self.base_sequence <= first && first <= last && last <= self.last_sequence()
    }
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum SequenceCheck {
    /// Append it.
    Append,
    /// It is in the log already, at these offsets: answer as if it were appended now (R2.20).
    Duplicate {
        base_offset: Offset,
        /// Offset after its last record.
        next_offset: Offset,
    },
    /// Refuse it (R2.21).
    Refuse(ErrorCode),
}

impl ProducerStates {
    /// Checks a producer's batch before the leader appends it (R2.20, R2.21).
    pub fn check(&self, batch: &RecordBatch) -> SequenceCheck {
        if batch.producer_epoch < 0 {
            return SequenceCheck::Append;
        }
        let Some(entry) = self.entries.iter().find(|entry| entry.producer == batch.producer) else {
            return SequenceCheck::Append;
        };
        if batch.producer_epoch < entry.producer_epoch {
            return SequenceCheck::Refuse(ErrorCode::InvalidProducerEpoch);
        }
        let (first, last) = (batch.base_sequence, batch.last_sequence());
        let same_epoch = batch.producer_epoch == entry.producer_epoch;
        let expected = match entry.batches.last() {
            _ if !same_epoch => 0,
            Some(newest) => sequence_after(newest.last_sequence(), 1),
            None => return SequenceCheck::Append,
        };
        if first == expected {
            return SequenceCheck::Append;
        }
        match entry.batches.iter().find(|known| same_epoch && known.holds(first, last)) {
            Some(known) => {
                let base_offset = known.base_offset + Offset::from(first - known.base_sequence);
                let next_offset = base_offset + Offset::from(batch.count);
                SequenceCheck::Duplicate { base_offset, next_offset }
            }
            None => SequenceCheck::Refuse(ErrorCode::OutOfOrderSequenceNumber),
        }
    }

    /// Remembers a batch that was appended; followers do so without any check (R2.22).
    pub fn update(&mut self, batch: &RecordBatch) {
        if batch.producer_epoch < 0 {
            return;
        }
        let RecordBatch { producer, producer_epoch, .. } = *batch;
        let known = self.entries.iter_mut().find(|entry| entry.producer == producer);
        match known {
            Some(entry) if entry.producer_epoch == producer_epoch => entry.push(batch),
            _ => self.begin_epoch(batch),
        }
    }

    /// Remembers the first batch of a producer in an epoch, in the place of all earlier ones.
    fn begin_epoch(&mut self, first: &RecordBatch) {
        let RecordBatch { producer, producer_epoch, .. } = *first;
        let mut entry = ProducerStateEntry { producer, producer_epoch, batches: Newest::default() };
        entry.push(first);
        match self.entries.iter_mut().find(|known| known.producer == producer) {
            Some(known) => *known = entry,
            None => self.entries.push(entry),
        }
    }

    /// Builds the state anew from a log that was truncated (R2.22).
    pub fn rebuild<'a>(&mut self, records: impl Iterator<Item = &'a RecordBatch>) {
        self.entries.clear();
        for batch in records {
            self.update(batch);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn batch(base_sequence: i32, count: u32, producer_epoch: i16) -> RecordBatch {
        let batch = crate::log::batch(Offset::from(base_sequence) + 100, count);
        RecordBatch { base_sequence, producer_epoch, ..batch }
    }

    /// Goal: R2.20 and R2.21, each outcome once.
    #[test]
    fn sequences_are_checked() {
        use SequenceCheck::*;
        let mut states = ProducerStates::default();
        assert_eq!(states.check(&batch(40, 1, 0)), Append, "any sequence without state");
        for i in 0..6 {
            states.update(&batch(i * 10, 10, 1));
        }
        assert_eq!(states.check(&batch(60, 5, 1)), Append);
        assert_eq!(
            states.check(&batch(20, 10, 1)),
            Duplicate { base_offset: 120, next_offset: 130 }
        );
        let out_of_order = Refuse(ErrorCode::OutOfOrderSequenceNumber);
        assert_eq!(states.check(&batch(0, 10, 1)), out_of_order, "older than five batches");
        assert_eq!(states.check(&batch(70, 1, 1)), out_of_order, "a gap");
        assert_eq!(states.check(&batch(60, 1, 0)), Refuse(ErrorCode::InvalidProducerEpoch));
        assert_eq!(states.check(&batch(60, 1, 2)), out_of_order, "a new epoch starts at 0");
        assert_eq!(states.check(&batch(0, 1, 2)), Append);
    }
}
