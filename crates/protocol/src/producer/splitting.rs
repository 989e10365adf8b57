//! Batches that the leader finds too large (`RecordAccumulator.splitAndReenqueue`; R2.46).

use super::batch::Batch;
use super::{Producer, Timer};
use crate::error_code::ErrorCode;
use crate::event::Event;
use crate::io::Outbox;
use crate::types::sequence_after;

impl Producer {
    /// The parts go out at once, and use up no retry. The first split aims at `batch.size`, so
    /// without compression it gives the same batch again.
    pub(super) fn split(&mut self, place: usize, batch: Batch, out: &mut Outbox) {
        let (root, partition) = (out.cause(), &mut self.partitions[place]);
        let (first, error) = (batch.first_value, ErrorCode::MessageTooLarge);
        let cause = out.emit(Event::Retried { partition: partition.id, first, error });
        out.resume(root);
        let capacity = match batch.is_split && self.config.halves_batches {
            true => self.config.records_within((self.config.batch_bytes(batch.count) / 2) as u32),
            false => batch.count,
        } as usize;
        let runs = self.keys.runs(place, batch);
        let values: Vec<u64> =
            runs.flat_map(|(first, count)| first..first + u64::from(count)).collect();
        if partition.queue.is_empty() {
            self.active.push(place as u16);
        }
        for (index, values) in values.chunks(capacity).enumerate().rev() {
            let mut part = Batch::new(batch.created, values[0], cause);
            values.iter().for_each(|value| part.add(*value, 1));
            part.base_sequence = sequence_after(batch.base_sequence, (index * capacity) as i64);
            (part.producer_epoch, part.closed, part.is_split) = (batch.producer_epoch, true, true);
            partition.requeue(part);
            self.timers.set_earliest(Timer::Delivery as usize, part.queue_deadline(&self.config));
        }
        self.release_memory();
        self.split_batches += values.len().div_ceil(capacity);
    }
}
