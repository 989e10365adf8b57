//! What a series does in each of many lengths of time, without looking at every point.

use highwater_protocol::sorted::SortedMap;
use highwater_protocol::{NodeId, PartitionId, Time};
use highwater_sim::pause::{self, pause};
use highwater_sim::{History, Series};

/// What a series does within one column of pixels.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Column {
    /// Least value of the points in the column.
    pub low: i64,
    pub high: i64,
    /// The last of them: the value in force at the column's end.
    pub last: i64,
}

impl Column {
    fn of(value: i64) -> Column {
        Column { low: value, high: value, last: value }
    }

    /// Both columns as one; `later` is the later one.
    fn joined(self, later: Column) -> Column {
        Column { low: self.low.min(later.low), high: self.high.max(later.high), last: later.last }
    }
}

#[inline]
fn join(all: Option<Column>, later: &Option<Column>) -> Option<Column> {
    match (all, *later) {
        (Some(all), Some(later)) => Some(all.joined(later)),
        (all, later) => later.or(all),
    }
}

/// Shortest bucket: 2^10 microseconds, about a millisecond.
const SHIFT_LEAST: u32 = 10;
/// Points for each bucket of the first level, at least, once there are many.
const POINTS: usize = 8;
const BUCKETS_ALLOWED: usize = 1 << 12;

/// A series by lengths of time that double from level to level: a bucket covers a stretch of time,
/// two of them one bucket of the next level. Buckets begin at multiples of their width, whatever
/// part of the run is looked at.
///
/// A series grows at its end while a run goes on; [`Pyramid::update`] adds what is new.
#[derive(Clone, Debug)]
pub(crate) struct Pyramid {
    /// A bucket of the first level is `2^shift` microseconds wide.
    shift: u32,
    levels: Vec<Vec<Option<Column>>>,
    /// Number of points taken in.
    covered: usize,
}

impl Default for Pyramid {
    fn default() -> Pyramid {
        Pyramid { shift: SHIFT_LEAST, levels: vec![Vec::new()], covered: 0 }
    }
}

impl Pyramid {
    pub(crate) fn new(series: &Series) -> Pyramid {
        let mut pyramid = Pyramid::default();
        pyramid.update(series);
        pyramid
    }

    /// Adds the points that came since the last time. The last point may have changed since, or
    /// gone.
    fn update(&mut self, series: &Series) {
        if series.len() < self.covered {
            *self = Pyramid::default();
        }
        // The last point can still be replaced by one of the same time, so it stays out.
        self.update_to(series, series.len().saturating_sub(1));
    }

    /// Adds the points up to this index. The last point is never added.
    fn update_to(&mut self, series: &Series, end: usize) {
        if end <= self.covered {
            return;
        }
        let mut first = usize::MAX;
        for (i, (time, value)) in (self.covered..).zip(series.range(self.covered..end)) {
            let mut index = (time.0 >> self.shift) as usize;
            if index >= self.levels[0].len() {
                while index >= BUCKETS_ALLOWED.max(i / POINTS) {
                    self.coarsen();
                    (index, first) = (index / 2, 0);
                }
                self.levels[0].resize(index + 1, None);
            }
            let bucket = &mut self.levels[0][index];
            *bucket = join(*bucket, &Some(Column::of(value)));
            first = first.min(index);
        }
        self.covered = end;
        self.raise(first);
    }

    fn width(&self, level: usize) -> u64 {
        1 << (self.shift + level as u32)
    }

    /// Doubles the width of the first level.
    fn coarsen(&mut self) {
        self.shift += 1;
        let coarser = self.levels[0].chunks(2).map(|pair| pair.iter().fold(None, join)).collect();
        self.levels = vec![coarser];
    }

    /// Computes the higher levels anew from bucket `first` of the first level on.
    fn raise(&mut self, mut first: usize) {
        let mut level = 0;
        while self.levels[level].len() > 1 {
            first /= 2;
            if self.levels.len() == level + 1 {
                self.levels.push(Vec::new());
            }
            let (below, above) = self.levels.split_at_mut(level + 1);
            let (below, above) = (&below[level], &mut above[0]);
            above.truncate(first);
            let pairs = below[2 * above.len()..].chunks(2);
            above.extend(pairs.map(|pair| pair.iter().fold(None, join)));
            level += 1;
        }
    }

    /// The widest columns not wider than `wanted` microseconds that whole buckets make up, four to
    /// seven in each; `wanted` if buckets are too wide for that.
    pub(crate) fn column_width(&self, wanted: u64) -> u64 {
        let level = ((wanted / 4) >> self.shift).checked_ilog2();
        let whole = level.map(|level| 1 << (self.shift + level));
        whole.map_or(wanted, |width| wanted / width * width).max(1)
    }

    /// The points of `series` by `count` columns of `width` microseconds, the first from `from` on;
    /// `None` for a column without a point. Quick if both are multiples of a bucket, as those are
    /// that [`Pyramid::column_width`] gives.
    pub(crate) fn columns(
        &self,
        series: &Series,
        from: Time,
        width: u64,
        count: usize,
    ) -> Vec<Option<Column>> {
        let whole = |bucket: u64| from.0.is_multiple_of(bucket) && width.is_multiple_of(bucket);
        let level = (0..self.levels.len()).take_while(|level| whole(self.width(*level))).last();
        let (mut columns, covered) = match level {
            Some(level) => (self.whole_columns(level, from, width, count), self.covered),
            // Buckets are wide where points are few, so a window this short has not many.
            None => (vec![None; count], 0),
        };
        let (mut index, mut end) = (0, from.0 + width);
        for (time, value) in series.range(covered.max(count_before(series, from))..series.len()) {
            if time.0 >= end {
                index = ((time.0 - from.0) / width) as usize;
                end = from.0 + (index as u64 + 1) * width;
            }
            let Some(column) = columns.get_mut(index) else { break };
            *column = join(*column, &Some(Column::of(value)));
        }
        columns
    }

    /// Columns that whole buckets of a level make up.
    fn whole_columns(
        &self,
        level: usize,
        from: Time,
        width: u64,
        count: usize,
    ) -> Vec<Option<Column>> {
        let (buckets, bucket) = (&self.levels[level], self.width(level));
        let (first, each) = ((from.0 / bucket) as usize, (width / bucket) as usize);
        let columns = (0..count).map(|i| {
            let start = (first + i * each).min(buckets.len());
            let end = (start + each).min(buckets.len());
            buckets[start..end].iter().fold(None, join)
        });
        columns.collect()
    }

    /// Least and greatest value in force in a span of time.
    pub(crate) fn extent(&self, series: &Series, (from, to): (Time, Time)) -> Option<(i64, i64)> {
        let (first, end) = (series.count_until(from).saturating_sub(1), series.count_until(to));
        let points = |from: usize, to: usize| {
            series.range(from.min(to)..to).map(|(_, value)| Column::of(value))
        };
        // Whole buckets, and the points before and after them one by one.
        let bucket = self.width(0);
        let mut left = from.0.div_ceil(bucket) as usize;
        let mut right = ((to.0 / bucket) as usize).min(self.levels[0].len());
        let start = |index: usize| count_before(series, Time(index as u64 * bucket));
        let (before, after) = match left < right {
            true => (start(left), start(right).min(self.covered)),
            false => (end, end),
        };
        let mut found = points(first, before).chain(points(after, end)).reduce(Column::joined);
        for level in &self.levels {
            if left >= right {
                break;
            }
            // Two buckets are one of the next level, but for those at the ends.
            if left % 2 == 1 {
                found = join(found, &level[left]);
                left += 1;
            }
            if right % 2 == 1 {
                right -= 1;
                found = join(found, &level[right]);
            }
            (left, right) = (left / 2, right / 2);
        }
        found.map(|found| (found.low, found.high))
    }
}

fn count_before(series: &Series, time: Time) -> usize {
    time.0.checked_sub(1).map_or(0, |last| series.count_until(Time(last)))
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) enum SeriesKey {
    LogEndOffset(PartitionId, NodeId),
    HighWatermark(PartitionId),
    /// Position of a consumer, by its index.
    Position(usize, PartitionId),
    /// Committed offset of a group, by its index.
    GroupOffset(usize, PartitionId),
    GroupPosition(usize, PartitionId),
    LogStart(PartitionId),
    LastStable(PartitionId),
    /// The count of an only producer.
    Acknowledged,
}

/// The pyramids of one run, each built when it is first needed.
///
/// A cache belongs to one run: take a new one with each new run, and keep it while that run grows.
#[derive(Clone, Debug, Default)]
pub struct Cache {
    pyramids: SortedMap<SeriesKey, Pyramid>,
}

impl Cache {
    /// Prepares the series in a partition's charts, in slices.
    pub async fn read(&mut self, history: &History, partition: PartitionId) {
        let Some(own) = history.partition(partition) else { return };
        let mut all = vec![(SeriesKey::HighWatermark(partition), &own.high_watermark)];
        all.extend(own.replicas.iter().map(|replica| {
            (SeriesKey::LogEndOffset(partition, replica.broker), &replica.log_end_offset)
        }));
        for (index, consumer) in history.consumers.iter().enumerate() {
            let positions = consumer.positions.iter().filter(|(id, _)| *id == partition);
            all.extend(positions.map(|(_, own)| (SeriesKey::Position(index, partition), own)));
        }
        for (index, group) in history.groups.iter().enumerate() {
            let Some(own) = group.partition(partition) else { continue };
            all.push((SeriesKey::GroupOffset(index, partition), &own.committed));
            all.push((SeriesKey::GroupPosition(index, partition), &own.position));
        }
        for (key, series) in all {
            let pyramid = self.pyramids.entry(key).or_default();
            for end in (0..series.len()).step_by(pause::ITEMS) {
                pyramid.update_to(series, end);
                pause().await;
            }
            pyramid.update(series);
        }
    }

    pub(crate) fn pyramid(&mut self, key: SeriesKey, series: &Series) -> &Pyramid {
        let pyramid = self.pyramids.entry(key).or_default();
        pyramid.update(series);
        pyramid
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    proptest! {
        /// Each column has exactly the extremes and the last value of its raw points, and any span
        /// the extremes of all values in force, also while the series grows.
        #[test]
        fn columns_and_extents_are_exact(
            steps in prop::collection::vec((1u64..900, -9i64..10), 1..900),
            grown in 0usize..900,
            mut from in 0u64..300_000,
            span in 1u64..20_000,
            count in 1usize..300,
            whole_buckets: bool,
        ) {
            let (mut series, mut pyramid) = (Series::default(), Pyramid::default());
            let (mut time, mut value) = (0, 0);
            for (i, (later, change)) in steps.into_iter().enumerate() {
                time += later;
                value += change;
                series.push(Time(time), value);
                if i == grown {
                    pyramid.update(&series);
                }
            }
            pyramid.update(&series);
            let mut width = span;
            if whole_buckets {
                width = pyramid.column_width(span + 4_096);
                from = from / width * width;
            }
            let raw = |from: u64, to: u64| -> Vec<i64> {
                let points = series.iter().filter(|(t, _)| from <= t.0 && t.0 < to);
                points.map(|(_, value)| value).collect()
            };
            let found = pyramid.columns(&series, Time(from), width, count);
            prop_assert_eq!(found.len(), count);
            for (i, column) in (0..).zip(found) {
                let start = from + width * i;
                let raw = raw(start, start + width);
                let want = raw.last().map(|last| Column {
                    low: *raw.iter().min().unwrap(),
                    high: *raw.iter().max().unwrap(),
                    last: *last,
                });
                prop_assert_eq!(column, want);
            }
            let to = from + width * count as u64;
            let values = raw(from + 1, to + 1).into_iter().chain(series.at(Time(from)));
            let want = values.clone().min().zip(values.max());
            prop_assert_eq!(pyramid.extent(&series, (Time(from), Time(to))), want);
        }
    }
}
