//! A replica's log with its high watermark, epochs, producers and checkpoints (class
//! `UnifiedLog`).

use super::segments::Segments;
use super::{Contents, LeaderEpochCache, ProducerStates, Records, Retention};
use crate::config::Features;
use crate::message::EpochEndOffset;
use crate::one_or_many::OneOrMany;
use crate::time::Time;
use crate::types::{BatchKind, LeaderEpoch, Offset, RecordBatch};

/// One replica's log. It is what a broker keeps on disk too: a crash of the process loses nothing
/// of it but the high watermark, which goes back to its checkpoint (R8.2, R8.5).
///
/// Invariant: start <= high watermark <= end (I6); flushed offset <= end.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct UnifiedLog {
    records: Records,
    epochs: LeaderEpochCache,
    producers: ProducerStates,
    /// Empty unless the broker keeps track of segments.
    pub(crate) segments: Segments,
    high_watermark: Offset,
    checkpointed_high_watermark: Offset,
    flushed: Offset,
}

impl UnifiedLog {
    pub fn log_start_offset(&self) -> Offset {
        self.records.start()
    }

    pub fn log_end_offset(&self) -> Offset {
        self.records.end()
    }

    /// Offsets below it are committed, as far as this replica knows.
    pub fn high_watermark(&self) -> Offset {
        self.high_watermark
    }

    /// Offsets below it are committed, and so is the end of their transactions (R11.7).
    pub fn last_stable_offset(&self) -> Offset {
        self.producers.last_stable(self.high_watermark).max(self.records.start())
    }

    pub fn contents(&self) -> &Contents {
        &self.records.contents
    }

    pub(crate) fn contents_mut(&mut self) -> &mut Contents {
        &mut self.records.contents
    }

    /// Offsets below it survive a power loss (R8.1).
    pub(crate) fn flushed_offset(&self) -> Offset {
        self.flushed
    }

    pub fn records(&self) -> &Records {
        &self.records
    }

    pub fn epochs(&self) -> &LeaderEpochCache {
        &self.epochs
    }

    pub(crate) fn producers(&self) -> &ProducerStates {
        &self.producers
    }

    pub(crate) fn latest_epoch(&self) -> Option<LeaderEpoch> {
        self.epochs.latest()
    }

    /// Where `epoch` ends in this log (R1.5).
    pub(crate) fn end_offset_for_epoch(&self, epoch: LeaderEpoch) -> EpochEndOffset {
        self.epochs.end_offset_for(epoch, self.records.end())
    }

    pub(crate) fn obey(&mut self, features: &Features) {
        self.epochs.obey(features);
    }

    /// A new leader's epoch starts at the log's end, before anything is written in it (R1.3).
    pub(crate) fn start_epoch(&mut self, epoch: LeaderEpoch) {
        self.epochs.assign(epoch, self.records.end());
    }

    /// Appends a batch at the log's end, then flushes if `flush_messages` records have piled up.
    pub(crate) fn append(&mut self, batch: RecordBatch, flush_messages: u64) {
        if self.epochs.latest() != Some(batch.leader_epoch) {
            self.epochs.assign(batch.leader_epoch, batch.base_offset);
        }
        self.producers.update(&batch);
        if matches!(batch.kind, BatchKind::Marker(_)) {
            self.producers.forget_stable(self.high_watermark);
        }
        self.records.append(batch);
        let is_half_flushed = batch.continues_batch && self.flushed == batch.base_offset;
        if (self.records.end() - self.flushed) as u64 >= flush_messages || is_half_flushed {
            self.flush();
        }
        self.assert_invariants();
    }

    /// Moves the high watermark of a leader: it only rises (R1.1). Returns whether it did.
    pub(crate) fn maybe_increment_high_watermark(&mut self, to: Offset) -> bool {
        let to = to.min(self.records.end());
        let rises = to > self.high_watermark;
        if rises {
            self.high_watermark = to;
        }
        rises
    }

    /// Takes over a leader's high watermark as a follower; it may fall (R1.1). Returns whether it
    /// moved.
    pub(crate) fn update_high_watermark(&mut self, to: Offset) -> bool {
        let to = to.clamp(self.records.start(), self.records.end());
        let moved = to != self.high_watermark;
        self.high_watermark = to;
        moved
    }

    /// The last offset up to this one at which the log can be cut. Batches came with the format
    /// that has leader epochs; before it, each record stood alone.
    fn batch_start(&self, offset: Offset) -> Offset {
        if self.epochs.absent { offset } else { self.records.batch_start(offset) }
    }

    /// Whole batches below `end`, from the one that has `offset` on (R3.2).
    #[inline(always)]
    pub(crate) fn read(
        &self,
        offset: Offset,
        end: Offset,
        max_bytes: u64,
    ) -> OneOrMany<RecordBatch> {
        self.records.read(self.batch_start(offset), self.batch_start(end), max_bytes)
    }

    /// Removes the batch that has offset `to`, and all later ones (R1.2, R1.4). Returns how many
    /// records were removed.
    pub(crate) fn truncate(&mut self, to: Offset) -> u64 {
        let to = self.batch_start(to);
        let removed = self.records.truncate(to);
        let end = self.records.end();
        self.epochs.truncate_from_end(to.min(end));
        if removed > 0 {
            self.producers = ProducerStates::default();
            self.records.batches(0, end).for_each(|batch| self.producers.update(&batch));
            self.producers.forget_stable(self.high_watermark.min(end));
        }
        self.segments.truncate(end);
        self.flushed = self.flushed.min(end);
        self.high_watermark = self.high_watermark.min(end);
        self.checkpointed_high_watermark = self.checkpointed_high_watermark.min(end);
        self.assert_invariants();
        removed
    }

    /// Notes in which segment the records from `start` on are, which were just appended.
    pub(crate) fn note_segment(&mut self, start: Offset, now: Time, retention: &Retention) {
        let appended = self.records.read(start, self.records.end(), u64::MAX);
        let mut stamps: Vec<_> = self.records.contents.stamps(start).collect();
        for runs in appended.chunk_by(|_, next| next.continues_batch) {
            let offsets = (runs[0].base_offset, runs[runs.len() - 1].next_offset());
            let stamp = stamps.pop_if(|(last, _)| *last < offsets.1);
            let time = stamp.map_or(now.0.cast_signed(), |(_, stamp)| stamp.latest);
            let bytes = runs.iter().map(RecordBatch::bytes).sum();
            self.segments.append(offsets, bytes, time, retention);
        }
        // R8.1: a segment is flushed when the next one begins.
        self.flushed = self.flushed.max(self.segments.active_start());
    }

    /// Where the log should start by now, if that is later than it does (R8.13).
    pub(crate) fn expired(&self, now: Time, retention: &Retention) -> Option<Offset> {
        self.segments.expired(self.high_watermark, now, retention)
    }

    pub(crate) fn segment_starts(&self) -> Vec<Offset> {
        self.segments.starts()
    }

    /// Moves the log start offset up to `start`, which is not above the high watermark.
    pub(crate) fn delete_before(&mut self, start: Offset) {
        let mut kept = Records::starting_at(start);
        self.records.batches(start, self.records.end()).for_each(|batch| kept.append(batch));
        kept.contents.copy(&self.records.contents, start..self.records.end());
        self.records = kept;
        self.epochs.truncate_from_start(start);
        self.segments.delete_before(start);
        self.flushed = self.flushed.max(start);
        self.assert_invariants();
    }

    /// Drops everything and starts again at `start` (R1.2, R3.20).
    pub(crate) fn restart_at(&mut self, start: Offset) {
        *self = UnifiedLog {
            records: Records::starting_at(start),
            epochs: self.epochs.emptied(),
            high_watermark: start,
            flushed: start,
            ..UnifiedLog::default()
        };
    }

    pub(crate) fn flush(&mut self) {
        self.flushed = self.records.end();
    }

    /// Whether the checkpoint has the current high watermark.
    pub(crate) fn is_checkpointed(&self) -> bool {
        self.checkpointed_high_watermark == self.high_watermark
    }

    /// Writes the high watermark's checkpoint (R8.6).
    pub(crate) fn checkpoint_high_watermark(&mut self) {
        self.checkpointed_high_watermark = self.high_watermark;
    }

    /// What a start finds: the high watermark is the checkpoint's (R8.5), epoch entries past the
    /// end are trimmed (R8.7).
    pub(crate) fn load(&mut self) {
        let (start, end) = (self.records.start(), self.records.end());
        self.high_watermark = self.checkpointed_high_watermark.clamp(start, end);
        self.epochs.truncate_from_end(end);
        self.assert_invariants();
    }

    /// After a power loss, only the whole batches among the first `kept` unflushed records are left
    /// (R8.2). Returns how many records are gone.
    pub(crate) fn lose_unflushed(&mut self, kept: u64) -> u64 {
        let unflushed = (self.records.end() - self.flushed) as u64;
        assert!(kept <= unflushed, "no more can be kept than there is");
        let removed = self.truncate(self.flushed + kept as Offset);
        self.flush();
        removed
    }

    fn assert_invariants(&self) {
        debug_assert!(self.records.start() <= self.high_watermark, "I6: start <= high watermark");
        debug_assert!(self.high_watermark <= self.records.end(), "I6: high watermark <= end");
        debug_assert!(self.flushed <= self.records.end(), "only what is there is flushed");
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::log::batch;

    /// R1.1, R1.2, R1.4: a truncation cuts at a batch's start, drops the epochs that begin there
    /// or later, and takes the mark along; one at or past the end drops epochs alone.
    #[test]
    fn truncation_leaves_the_whole_batches_below() {
        let mut log = UnifiedLog::default();
        for (epoch, base_offset) in [(0, 0), (2, 5), (4, 10)] {
            let batch = RecordBatch { leader_epoch: epoch, ..batch(base_offset, 5) };
            log.append(batch, u64::MAX);
        }
        assert!(log.update_high_watermark(12));
        assert!(log.update_high_watermark(8), "a follower's mark may fall");
        assert!(!log.maybe_increment_high_watermark(7), "a leader's never does");
        log.start_epoch(6);
        assert_eq!(log.latest_epoch(), Some(6));
        assert_eq!((log.truncate(15), log.latest_epoch(), log.log_end_offset()), (0, Some(4), 15));
        assert_eq!((log.truncate(7), log.log_end_offset(), log.high_watermark()), (10, 5, 5));
        assert_eq!(log.epochs().entries(), [(0, 0)]);
        log.restart_at(20);
        assert_eq!((log.log_start_offset(), log.log_end_offset()), (20, 20));
        assert_eq!((log.high_watermark(), log.latest_epoch()), (20, None));
    }
}
