//! What a replica remembers of idempotent producers (classes `ProducerStateEntry`,
//! `ProducerAppendInfo`; KIP-98).

use super::newest::Newest;
use crate::error_code::ErrorCode;
use crate::one_or_many::OneOrMany;
use crate::operations::ProducerDescription;
use crate::transaction::Identity;
use crate::types::{BatchKind, NodeId, Offset, ProducerId, RecordBatch, sequence_after};

/// How many batches of a producer are remembered.
const BATCHES_TO_KEEP: usize = 5;

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct ProducerStates {
    entries: OneOrMany<ProducerStateEntry>,
    /// The first offset and the marker of transactions whose marker may not be committed yet.
    ended: Vec<(Offset, Offset)>,
}

/// Tells producers apart: by their ids or, without transactions, by their nodes.
type Key = (ProducerId, NodeId);

fn key(batch: &RecordBatch) -> Key {
    let is_own = batch.producer_id == ProducerId::NONE;
    (batch.producer_id, if is_own { batch.producer } else { NodeId(0) })
}

#[derive(Clone, PartialEq, Eq, Debug)]
struct ProducerStateEntry {
    producer: Key,
    producer_epoch: i16,
    /// The first offset of its open transaction.
    open: Option<Offset>,
    /// Of its last marker; -1 without one.
    coordinator_epoch: i32,
    /// All of this producer epoch.
    batches: Newest<BatchMetadata, BATCHES_TO_KEEP>,
}

impl ProducerStateEntry {
    fn push(&mut self, batch: &RecordBatch) {
        let RecordBatch { base_sequence, count, base_offset, .. } = *batch;
        match self.batches.last_mut().filter(|_| batch.continues_batch) {
            Some(last) => last.count += count,
            None => self.batches.push(BatchMetadata { base_sequence, count, base_offset }),
        }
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
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum SequenceCheck {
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
    pub(crate) fn check(&self, batch: &RecordBatch) -> SequenceCheck {
        if batch.producer_epoch < 0 {
            return SequenceCheck::Append;
        }
        let Some(entry) = self.entries.iter().find(|entry| entry.producer == key(batch)) else {
            return SequenceCheck::Append;
        };
        if batch.producer_epoch < entry.producer_epoch {
            return SequenceCheck::Refuse(ErrorCode::InvalidProducerEpoch);
        }
        match batch.kind {
            BatchKind::Marker(_) if (batch.first_value as i32) < entry.coordinator_epoch => {
                return SequenceCheck::Refuse(ErrorCode::TransactionCoordinatorFenced); // R11.5
            }
            BatchKind::Marker(_) | BatchKind::TransactionalState => return SequenceCheck::Append,
            _ => {}
        }
        let (first, last) = (batch.base_sequence, batch.last_sequence());
        let same_epoch = batch.producer_epoch == entry.producer_epoch;
        let expected = match entry.batches.last() {
            _ if !same_epoch => 0,
            Some(newest) => sequence_after(newest.last_sequence(), 1),
            None => 0, // a marker has begun the epoch
        };
        if first == expected {
            if entry.open.is_some() && batch.kind == BatchKind::Data {
                return SequenceCheck::Refuse(ErrorCode::InvalidTxnState);
            }
            return SequenceCheck::Append;
        }
        let is_it = |known: &&BatchMetadata| {
            same_epoch && (known.base_sequence, known.last_sequence()) == (first, last)
        };
        match entry.batches.iter().find(is_it) {
            Some(&BatchMetadata { base_offset, .. }) => {
                let next_offset = base_offset + Offset::from(batch.count);
                SequenceCheck::Duplicate { base_offset, next_offset }
            }
            None => SequenceCheck::Refuse(ErrorCode::OutOfOrderSequenceNumber),
        }
    }

    /// Remembers a batch that was appended; followers do so without any check (R2.22).
    pub(crate) fn update(&mut self, batch: &RecordBatch) {
        if batch.producer_epoch < 0 {
            return;
        }
        let (producer, producer_epoch) = (key(batch), batch.producer_epoch);
        let known = self.entries.iter().position(|entry| entry.producer == producer);
        let index = known.unwrap_or_else(|| {
            let (open, batches) = (None, Newest::default());
            self.entries.push(ProducerStateEntry {
                producer,
                producer_epoch,
                open,
                coordinator_epoch: -1,
                batches,
            });
            self.entries.len() - 1
        });
        let entry = &mut self.entries[index];
        if entry.producer_epoch != producer_epoch {
            (entry.producer_epoch, entry.batches) = (producer_epoch, Newest::default());
        }
        match batch.kind {
            BatchKind::Data => entry.push(batch),
            BatchKind::Marker(_) => {
                entry.coordinator_epoch = batch.first_value as i32;
                self.ended.extend(entry.open.take().map(|first| (first, batch.base_offset)));
            }
            kind => {
                entry.open.get_or_insert(batch.base_offset);
                if kind.is_data() {
                    entry.push(batch);
                }
            }
        }
    }

    /// The first offset of the oldest transaction without a committed marker, if that is lower.
    pub(super) fn last_stable(&self, high_watermark: Offset) -> Offset {
        let ended = self.ended.iter().filter(|(_, marker)| *marker >= high_watermark);
        let open = self.entries.iter().filter_map(|entry| entry.open);
        open.chain(ended.map(|(first, _)| *first)).fold(high_watermark, Offset::min)
    }

    pub(super) fn forget_stable(&mut self, high_watermark: Offset) {
        self.ended.retain(|(_, marker)| *marker >= high_watermark);
    }

    /// The producers that have an id.
    pub(crate) fn describe(
        &self,
        last_batch: impl Fn(ProducerId) -> Option<RecordBatch>,
    ) -> Vec<ProducerDescription> {
        let describe = |entry: &ProducerStateEntry| ProducerDescription {
            producer: Identity { id: entry.producer.0, epoch: entry.producer_epoch },
            last_sequence: entry.batches.last().map_or(-1, BatchMetadata::last_sequence),
            coordinator_epoch: entry.coordinator_epoch,
            open: entry.open,
            last_batch: last_batch(entry.producer.0),
        };
        self.entries.iter().filter(|it| it.producer.0 != ProducerId::NONE).map(describe).collect()
    }

    pub(crate) fn knows(&self, id: ProducerId) -> bool {
        self.entries.iter().any(|entry| entry.producer.0 == id)
    }

    /// Whether a transactional write needs no word of the coordinator: its transaction is open
    /// here, or its epoch is too old anyway (R11.4).
    pub(crate) fn can_judge(&self, producer: Identity) -> bool {
        let entry = self.entries.iter().find(|entry| entry.producer.0 == producer.id);
        entry.is_some_and(|it| {
            producer.epoch < it.producer_epoch
                || producer.epoch == it.producer_epoch && it.open.is_some()
        })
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
        assert_eq!(states.check(&batch(22, 5, 1)), out_of_order, "a part of a batch");
        assert_eq!(states.check(&batch(60, 1, 0)), Refuse(ErrorCode::InvalidProducerEpoch));
        assert_eq!(states.check(&batch(60, 1, 2)), out_of_order, "a new epoch starts at 0");
        assert_eq!(states.check(&batch(0, 1, 2)), Append);
    }
}
