//! A log's segments, for retention, recovery and its size on disk (classes `LogSegment`,
//! `UnifiedLog`; R8.4, R8.13, R8.14).

use crate::time::{Micros, Time};
use crate::types::Offset;

/// The least time between two entries of the time index.
const INDEX_INTERVAL: Micros = Micros::from_secs(1);

/// When a topic's segments are closed, and when they are deleted.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Retention {
    /// `retention.ms`.
    pub time: Micros,
    /// `retention.bytes`.
    pub bytes: u64,
    /// `segment.ms`.
    pub segment_time: Micros,
    /// `segment.bytes`.
    pub segment_bytes: u64,
    /// Whether the log keeps a time index.
    pub indexes_times: bool,
}

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(crate) struct Segments {
    /// Oldest first, without gaps; the last one is the active segment. None is empty.
    all: Vec<Segment>,
    /// Where this process last began a segment. Kafka then flushes the ones before.
    rolled: Offset,
    /// The recovery point in the checkpoint file (R8.6).
    recovery_point: Offset,
    /// Where each stretch of [`INDEX_INTERVAL`] begins, and the time of its first batch.
    time_index: Vec<(Offset, i64)>,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
struct Segment {
    start: Offset,
    end: Offset,
    bytes: u64,
    /// The time of its first batch, and the latest of any: its timestamp, or else when it was
    /// appended. They are microseconds of the run, and can lie before it.
    first: i64,
    last: i64,
}

fn between(earlier: i64, later: i64) -> Micros {
    Micros(later.saturating_sub(earlier).max(0).cast_unsigned())
}

impl Segments {
    /// Notes an append, in a new segment if the active one is too large or too old for it.
    pub(crate) fn append(
        &mut self,
        (start, end): (Offset, Offset),
        bytes: u64,
        time: i64,
        by: &Retention,
    ) {
        let is_recent = |(_, first): &(Offset, i64)| between(*first, time) < INDEX_INTERVAL;
        if by.indexes_times && !self.time_index.last().is_some_and(is_recent) {
            self.time_index.push((start, time));
        }
        let has_room = |active: &&mut Segment| {
            active.bytes + bytes <= by.segment_bytes
                && between(active.first, time) <= by.segment_time
        };
        match self.all.last_mut().filter(has_room) {
            Some(active) => {
                (active.end, active.bytes, active.last) =
                    (end, active.bytes + bytes, active.last.max(time))
            }
            None => {
                self.all.push(Segment { start, end, bytes, first: time, last: time });
                self.rolled = start;
            }
        }
    }

    /// The first record from `time` on, or one up to [`INDEX_INTERVAL`] older.
    pub(crate) fn first_since(&self, time: Time) -> Option<Offset> {
        let is_older =
            |(_, first): &(Offset, i64)| between(*first, time.0.cast_signed()) >= INDEX_INTERVAL;
        self.time_index.get(self.time_index.partition_point(is_older)).map(|(offset, _)| *offset)
    }

    pub(crate) fn bytes(&self) -> u64 {
        self.all.iter().map(|segment| segment.bytes).sum()
    }

    /// The bytes of the segments that `other` lacks.
    pub(crate) fn bytes_not_in(&self, other: &Segments) -> u64 {
        let lacks =
            |own: &&Segment| other.all.binary_search_by_key(&own.start, |it| it.start).is_err();
        self.all.iter().filter(lacks).map(|segment| segment.bytes).sum()
    }

    pub(crate) fn active_start(&self) -> Offset {
        self.all.last().map_or(0, |active| active.start)
    }

    pub(crate) fn checkpoint_recovery_point(&mut self, flushed: Offset) {
        self.recovery_point = self.recovery_point.max(self.rolled).max(flushed);
    }

    /// Returns the bytes to reread: whole segments from the recovery point on, and always the
    /// active one. Recovery itself doesn't move that point (`LogLoader.recoverLog`).
    pub(crate) fn recover(&mut self) -> u64 {
        self.rolled = self.recovery_point;
        let first = self.all.iter().rposition(|segment| segment.start <= self.recovery_point);
        self.all[first.unwrap_or(0)..].iter().map(|segment| segment.bytes).sum()
    }

    pub(crate) fn truncate(&mut self, to: Offset) {
        (self.rolled, self.recovery_point) = (self.rolled.min(to), self.recovery_point.min(to));
        self.all.retain(|segment| segment.start < to);
        self.time_index.retain(|(offset, _)| *offset < to);
        if let Some(last) = self.all.last_mut().filter(|last| last.end > to) {
            last.bytes = last.bytes / (last.end - last.start) as u64 * (to - last.start) as u64;
            last.end = to;
        }
    }

    pub(crate) fn starts(&self) -> Vec<Offset> {
        self.all.iter().map(|segment| segment.start).collect()
    }

    pub(crate) fn delete_before(&mut self, start: Offset) {
        self.all.retain(|segment| segment.end > start);
    }

    /// The end of the segments that are due for deletion, if any are. Only whole segments go, the
    /// active one too, and only below the high watermark.
    pub(crate) fn expired(
        &self,
        high_watermark: Offset,
        now: Time,
        by: &Retention,
    ) -> Option<Offset> {
        let mut left = self.bytes();
        let is_due = |segment: &&Segment| {
            left -= segment.bytes;
            let age = between(segment.last, now.0.cast_signed());
            segment.end <= high_watermark && (left >= by.bytes || age > by.time)
        };
        self.all.iter().take_while(is_due).last().map(|segment| segment.end)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const NEVER: Retention = Retention {
        time: Micros::FOREVER,
        bytes: u64::MAX,
        segment_time: Micros::FOREVER,
        segment_bytes: 300,
        indexes_times: true,
    };

    /// Ten records of 100 bytes, one every microsecond: segments end at 3, 6, 9 and 10.
    fn segments() -> Segments {
        let mut segments = Segments::default();
        (0..10).for_each(|i| segments.append((i, i + 1), 100, i, &NEVER));
        segments
    }

    /// R8.13.
    #[test]
    fn a_segment_goes_when_its_last_record_is_too_old() {
        let by = Retention { time: Micros(5), ..NEVER };
        let expired = [7, 8, 11, 100].map(|now| segments().expired(10, Time(now), &by));
        assert_eq!(expired, [None, Some(3), Some(6), Some(10)]);
        assert_eq!(segments().expired(8, Time(100), &by), Some(6), "below the high watermark");
    }

    /// R9.7.
    #[test]
    fn a_search_by_time_skips_no_record() {
        let mut segments = Segments::default();
        (0..10).for_each(|i| segments.append((i, i + 1), 100, i * 500_000, &NEVER));
        segments.truncate(7);
        let found =
            [0, 1_000, 2_400, 3_900, 4_000].map(|ms| segments.first_since(Time(ms * 1_000)));
        assert_eq!(found, [Some(0), Some(2), Some(4), Some(6), None]);
    }

    #[test]
    fn at_least_the_retained_bytes_stay() {
        let expired = |bytes| segments().expired(10, Time(9), &Retention { bytes, ..NEVER });
        assert_eq!([701, 700, 401, 400].map(expired), [None, Some(3), Some(3), Some(6)]);
    }
}
