//! The records of one log, run-length encoded.

use super::batch_starts::BatchStarts;
use super::batch_store::BatchStore;
use super::contents::Contents;
use crate::hint::likely;
use crate::one_or_many::OneOrMany;
use crate::transaction::Decision;
use crate::types::{BatchKind, Offset, ProducerId, RecordBatch};

/// Records in offset order without gaps. Batches that continue each other are merged into runs, so
/// that memory follows what happened and not how long it went on.
///
/// Invariant: runs are contiguous. Leader epochs never decrease along a log where it has a cache of
/// them (I3); before KIP-101 logs could diverge unnoticed.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Records {
    runs: BatchStore<RecordBatch>,
    starts: BatchStarts,
    start: Offset,
    end: Offset,
    pub(crate) contents: Contents,
}

impl Records {
    /// No records; the first will have offset `start`.
    pub(crate) fn starting_at(start: Offset) -> Records {
        assert!(start >= 0, "a log starts at an offset");
        Records { start, end: start, ..Records::default() }
    }

    pub fn start(&self) -> Offset {
        self.start
    }

    pub fn end(&self) -> Offset {
        self.end
    }

    /// Leader epoch of the last record, `None` if there is none.
    pub fn last_epoch(&self) -> Option<i32> {
        self.runs.last().map(|batch| batch.leader_epoch)
    }

    /// Appends a batch whose base offset is the log's end.
    pub(crate) fn append(&mut self, batch: RecordBatch) {
        assert!(batch.base_offset == self.end, "batches follow each other without a gap");
        assert!(batch.count > 0, "a batch has records");
        if !batch.continues_batch || self.is_empty() {
            self.starts.push(batch.base_offset);
        }
        self.end = batch.next_offset();
        match self.runs.last_mut() {
            Some(last) if likely(last.continues_with(&batch)) => last.count += batch.count,
            _ => self.runs.push(RecordBatch { continues_batch: false, ..batch }),
        }
    }

    /// Removes everything from offset `to` on. Returns how many records were removed.
    pub(crate) fn truncate(&mut self, to: Offset) -> u64 {
        if to >= self.end {
            return 0;
        }
        let removed = (self.end - to.max(self.start)) as u64;
        if to <= self.start {
            *self = Records::starting_at(to.max(0));
            return removed;
        }
        self.runs.truncate(self.runs.count_before(to));
        let last = self.runs.last_mut().expect("`to` is past the start");
        *last = last.slice(last.base_offset, last.next_offset().min(to));
        self.starts.truncate(to);
        self.contents.truncate(to);
        self.end = to;
        debug_assert_eq!(self.runs.last().map(RecordBatch::next_offset), Some(to));
        removed
    }

    pub fn len(&self) -> usize {
        self.runs.len()
    }

    pub fn is_empty(&self) -> bool {
        self.start == self.end
    }

    pub fn iter(&self) -> impl DoubleEndedIterator<Item = &RecordBatch> {
        self.runs.iter()
    }

    /// Gives for each batch how its transaction has ended in this log, if it has (R11.7). The
    /// batches must be this log's, in ascending order.
    pub fn decider(&self) -> impl FnMut(&RecordBatch) -> Option<Decision> {
        // The next marker of each producer; none is as good as one that never comes.
        let mut markers: Vec<(ProducerId, Offset, Option<Decision>)> = Vec::new();
        move |batch| {
            if !batch.kind.is_transactional() {
                return None;
            }
            markers.retain(|(_, offset, _)| *offset > batch.base_offset);
            if let Some((.., decision)) = markers.iter().find(|it| it.0 == batch.producer_id) {
                return *decision;
            }
            let next = self.since(batch.next_offset()).find_map(|later| match later.kind {
                BatchKind::Marker(decision) if later.producer_id == batch.producer_id => {
                    Some((later.base_offset, Some(decision)))
                }
                _ => None,
            });
            let (offset, decision) = next.unwrap_or((Offset::MAX, None));
            markers.push((batch.producer_id, offset, decision));
            decision
        }
    }

    /// The run that an offset is in, if it is in the log.
    pub fn run_at(&self, offset: Offset) -> Option<&RecordBatch> {
        let before = self.runs.count_before(offset + 1).checked_sub(1)?;
        self.runs.iter_from(before).next().filter(|run| offset < run.next_offset())
    }

    pub fn since(&self, offset: Offset) -> impl Iterator<Item = RecordBatch> + '_ {
        let runs = self.runs.iter_from(self.runs.count_before(offset + 1).saturating_sub(1));
        let later = runs.filter(move |run| run.next_offset() > offset);
        later.map(move |run| run.slice(run.base_offset.max(offset), run.next_offset()))
    }

    /// Where the batch begins that has an offset. An offset outside the log stays as it is.
    pub(super) fn batch_start(&self, offset: Offset) -> Offset {
        if offset >= self.end || self.starts.last() == Some(offset) {
            return offset;
        }
        self.starts.since(offset).next().map_or(offset, |start| start.min(offset))
    }

    /// The records from `offset` up to `end` as they were appended, not merged.
    pub(super) fn batches(&self, offset: Offset, end: Offset) -> impl Iterator<Item = RecordBatch> {
        let (mut runs, mut starts) =
            (self.since(offset).peekable(), self.starts.since(offset).peekable());
        let mut at = offset.max(self.start);
        std::iter::from_fn(move || {
            runs.next_if(|run| run.next_offset() <= at);
            let run = runs.peek().filter(|_| at < end)?;
            let continues_batch = starts.next_if(|start| *start <= at).is_none();
            let to = run.next_offset().min(end).min(*starts.peek().unwrap_or(&end));
            Some(RecordBatch { continues_batch, ..run.slice(std::mem::replace(&mut at, to), to) })
        })
    }

    /// The records from `offset` up to `end` (exclusive): as many batches as fit into `max_bytes`,
    /// but at least one (R3.2).
    #[inline(always)] // so that the batch is written straight into the answer
    pub fn read(&self, offset: Offset, end: Offset, max_bytes: u64) -> OneOrMany<RecordBatch> {
        // Followers mostly ask for the newest batch.
        if let Some(run) = self.runs.last()
            && self.starts.last() == Some(offset)
            && run.base_offset <= offset
            && self.end <= end
        {
            return OneOrMany::One(run.slice(offset, self.end));
        }
        self.read_batches(offset, end, max_bytes)
    }

    #[cold]
    fn read_batches(&self, offset: Offset, end: Offset, max_bytes: u64) -> OneOrMany<RecordBatch> {
        let (mut read, mut whole, mut bytes) = (Vec::new(), 0, 0);
        for run in self.batches(offset, end) {
            if !run.continues_batch {
                whole = read.len();
            }
            bytes += run.bytes();
            if bytes > max_bytes && whole > 0 {
                read.truncate(whole);
                break;
            }
            read.push(run);
        }
        read.into()
    }

    /// Bytes of the records from `offset` up to `end`, counted up to `enough`; none if `end` is
    /// not past `offset`, as where a reader is ahead of the high watermark.
    pub(crate) fn bytes_between(&self, offset: Offset, end: Offset, enough: u64) -> u64 {
        if enough <= 1 {
            return u64::from(offset < end.min(self.end)); // every batch has bytes
        }
        let (mut batches, mut sum) = (self.batches(offset, end), 0);
        while sum < enough
            && let Some(batch) = batches.next()
        {
            sum += batch.bytes();
        }
        sum
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::log::batch;

    /// Goal: a long log of one producer costs a constant number of runs, and reads and truncations
    /// see the same records as if every batch were kept.
    #[test]
    fn old_batches_merge_and_nothing_is_lost() {
        let mut records = Records::default();
        for i in 0..1_000 {
            records.append(batch(i * 3, 3));
        }
        assert_eq!(records.iter().count(), 1);
        let out = records.read(100, 3_000, u64::MAX);
        assert_eq!((out[0].base_offset, out[0].first_value), (100, 100));
        assert_eq!(out.iter().map(|b| b.count).sum::<u32>(), 2_900);
        assert_eq!(records.truncate(1_001), 1_999);
        assert_eq!(records.end(), 1_001);
        assert_eq!(records.iter().map(|b| u64::from(b.count)).sum::<u64>(), 1_001);
    }

    /// Compares with a plain list, through appends and truncations.
    #[test]
    fn batches_are_read_as_they_were_appended() {
        let (mut records, mut plain) = (Records::default(), Vec::<RecordBatch>::new());
        let mut random = crate::random::SplitMix64::new(1);
        for turn in 0..2_000 {
            let mut next = batch(records.end(), 1 + random.below(3));
            if !plain.is_empty() && random.below(5) == 0 {
                (next.continues_batch, next.first_value) = (true, (turn + 1) << 32);
            }
            records.append(next);
            plain.push(next);
            let offset = (records.end() - 1 - random.below(20) as Offset).max(0);
            let first = plain
                .iter()
                .rposition(|it| !it.continues_batch && it.base_offset <= offset)
                .unwrap();
            let start = records.batch_start(offset);
            assert_eq!(*records.read(start, records.end(), u64::MAX), plain[first..]);
            let one = plain[first..].chunk_by(|_, next| next.continues_batch).next().unwrap();
            assert_eq!(*records.read(start, records.end(), 1), *one);
            if random.below(20) == 0 {
                records.truncate(start);
                plain.truncate(first);
            }
        }
        assert!(records.batches(0, records.end()).eq(plain));
    }

    /// Goal: a read keeps to its byte limit but always returns something.
    #[test]
    fn reads_keep_to_the_limit() {
        let mut records = Records::default();
        records.append(batch(0, 10));
        records.append(RecordBatch { leader_epoch: 1, ..batch(10, 10) });
        let read = |offset, max| {
            let out = records.read(offset, 20, max);
            out.iter().map(|b| (b.base_offset, b.count)).collect::<Vec<_>>()
        };
        assert_eq!(read(0, 10_000), [(0, 10), (10, 10)]);
        assert_eq!(read(0, 1), [(0, 10)]);
        assert_eq!(read(0, 2_121), [(0, 10)]);
        assert_eq!(read(15, 10_000), [(15, 5)]);
        assert_eq!(records.bytes_between(15, 18, u64::MAX), 361);
        assert_eq!(records.bytes_between(18, 15, u64::MAX), 0);
    }
}
