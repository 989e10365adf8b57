//! Step lines: values over time, about four bytes a point.

mod scan;

pub(crate) use scan::Scan;

use crate::recording::chunks::Chunks;
use core::ops::Range;
use highwater_protocol::hint::likely;
use highwater_protocol::{Micros, Time};

/// A step line: each value holds until the next point. Times ascend strictly; equal values are not
/// repeated.
///
/// Points are kept as differences to the start of their block, time and value together in 32 bits.
/// A block ends where they no longer fit: at 1,000 records a second, after about two seconds.
/// Steps of seconds and of thousands of records each need a block of their own, 28 bytes a point.
#[derive(Clone, Debug)]
pub struct Series {
    blocks: Vec<Block>,
    /// Invariant: `points[blocks[i].first..blocks[i + 1].first]` belong to block `i`, which starts
    /// with a point of no difference.
    points: Chunks<u32>,
    open: Block,
    /// The latest time and the highest value that fit into the open block.
    limit: (Time, i64),
    /// The last point, or [`NO_POINT`].
    last: (Time, i64),
    /// The highest value, unless the last point has a higher one.
    highest: i64,
    /// The indices of the points that are lower than the one before, ascending.
    falls: Vec<u32>,
}

/// No time is later than this one, so the first point always goes to [`Series::push_unusual`].
const NO_POINT: (Time, i64) = (Time::NEVER, 0);

impl Default for Series {
    fn default() -> Series {
        let (points, open, limit) = Default::default();
        Series {
            blocks: Vec::new(),
            points,
            open,
            limit,
            last: NO_POINT,
            highest: 0,
            falls: Vec::new(),
        }
    }
}

#[derive(Clone, Copy, Debug, Default)]
struct Block {
    first: u32,
    /// How many of a point's low bits hold the value. The others hold the time.
    value_bits: u32,
    time: Time,
    value: i64,
}

impl Block {
    /// The latest time and the highest value that fit.
    fn limit(&self) -> (Time, i64) {
        let length = Micros(u64::from(u32::MAX) >> self.value_bits);
        (self.time + length, self.value.saturating_add((1 << self.value_bits) - 1))
    }

    fn encode(&self, time: Time, value: i64) -> u32 {
        ((time.0 - self.time.0) << self.value_bits | (value - self.value) as u64) as u32
    }

    fn decode(&self, point: u32) -> (Time, i64) {
        let time = u64::from(point) >> self.value_bits;
        let value = u64::from(point) - (time << self.value_bits);
        (Time(self.time.0 + time), self.value.wrapping_add(value as i64))
    }
}

impl Series {
    /// Adds a value at `time` (not before the last point), replacing one of the same time.
    #[inline(never)] // copies of it in the loop of a run are no faster
    pub fn push(&mut self, time: Time, value: i64) {
        match likely(self.last.0 < time) && likely(self.last.1 < value) && self.fits(time, value) {
            true => self.append(time, value),
            false => self.push_unusual(time, value),
        }
    }

    fn fits(&self, time: Time, value: i64) -> bool {
        likely(time <= self.limit.0) && likely(value <= self.limit.1)
    }

    #[cold]
    fn push_unusual(&mut self, time: Time, value: i64) {
        self.highest = self.highest();
        if self.last.0 < time && value < self.last.1 {
            self.falls.push(self.len() as u32);
        }
        match self.last_point() {
            Some((_, last)) if last == value => {}
            Some((last, _)) if last >= time => self.replace_last(time, value),
            Some(_) if value >= self.open.value && self.fits(time, value) => {
                self.append(time, value);
            }
            _ => self.append_block(time, value),
        }
    }

    #[inline(always)]
    fn append(&mut self, time: Time, value: i64) {
        self.last = (time, value);
        self.points.push(self.open.encode(time, value));
    }

    fn append_block(&mut self, time: Time, value: i64) {
        // Divides the bits so that, at the last block's rate, time and value overflow together.
        let bits = |difference: u64| u64::BITS - difference.leading_zeros();
        let (rise, length) = (value.abs_diff(self.open.value), time.0.abs_diff(self.open.time.0));
        let value_bits = ((u32::BITS + bits(rise)).saturating_sub(bits(length)) / 2).min(u32::BITS);
        self.blocks.push(Block { first: self.points.len() as u32, value_bits, time, value });
        self.open_last_block();
        self.append(time, value);
    }

    fn open_last_block(&mut self) {
        self.open = self.blocks.last().copied().unwrap_or_default();
        self.limit = self.open.limit();
    }

    fn replace_last(&mut self, time: Time, value: i64) {
        assert!(self.last.0 == time, "a series runs forward");
        self.points.pop();
        self.falls.pop_if(|fall| *fall as usize == self.points.len());
        if self.open.first as usize == self.points.len() {
            self.blocks.pop();
            self.open_last_block();
        }
        self.last = self.points.len().checked_sub(1).map_or(NO_POINT, |i| self.get(i));
        self.push(time, value);
    }

    pub fn len(&self) -> usize {
        self.points.len()
    }

    pub fn is_empty(&self) -> bool {
        self.points.is_empty()
    }

    /// The point at `index`, counted from the earliest.
    ///
    /// # Panics
    /// If there are not that many.
    pub fn get(&self, index: usize) -> (Time, i64) {
        self.blocks[self.block_of(index)].decode(self.points.get(index))
    }

    /// The value in force at `time`; `None` before the first point.
    pub fn at(&self, time: Time) -> Option<i64> {
        let index = self.count_until(time).checked_sub(1)?;
        Some(self.get(index).1)
    }

    /// Number of points at or before `time`: the index of the first one after it.
    pub fn count_until(&self, time: Time) -> usize {
        if time >= self.last.0 {
            return self.len();
        }
        let after = self.blocks.partition_point(|block| block.time <= time);
        let Some(i) = after.checked_sub(1) else { return 0 };
        let block = &self.blocks[i];
        let is_later = |index| block.decode(self.points.get(index)).0 > time;
        first_of(self.part_of(i, &(0..self.len())), is_later)
    }

    /// Index of the first point above `value` among those of `indices`, where values only rise; the
    /// end of `indices` if there is none.
    pub(crate) fn index_above(&self, value: i64, indices: Range<usize>) -> usize {
        let blocks = self.blocks_of(&indices);
        if blocks.is_empty() {
            return indices.end;
        }
        let later = blocks.start + 1..blocks.end;
        let i = first_of(later, |i| self.blocks[i].value > value) - 1;
        let is_above = |index| self.blocks[i].decode(self.points.get(index)).1 > value;
        first_of(self.part_of(i, &indices), is_above)
    }

    /// The times of the points that are lower than the one before.
    pub fn falls(&self) -> impl Iterator<Item = Time> + '_ {
        self.falls.iter().map(|index| self.get(*index as usize).0)
    }

    pub(crate) fn has_fallen(&self) -> bool {
        !self.falls.is_empty()
    }

    /// The stretches of indices in which values only rise, from the one that has `index` on.
    pub(crate) fn rises_from(&self, index: usize) -> impl Iterator<Item = Range<usize>> {
        let first = self.falls.partition_point(|fall| *fall as usize <= index);
        let mut start = first.checked_sub(1).map_or(0, |before| self.falls[before] as usize);
        let ends = self.falls[first..].iter().map(|fall| *fall as usize).chain([self.len()]);
        ends.map(move |end| core::mem::replace(&mut start, end)..end)
    }

    pub fn first_point(&self) -> Option<(Time, i64)> {
        (!self.is_empty()).then(|| self.get(0))
    }

    pub fn last_point(&self) -> Option<(Time, i64)> {
        (!self.is_empty()).then_some(self.last)
    }

    pub fn last(&self) -> Option<i64> {
        self.last_point().map(|(_, value)| value)
    }

    /// The highest value so far, even if only for an instant; at least 0.
    pub fn highest(&self) -> i64 {
        self.highest.max(self.last.1)
    }

    pub fn iter(&self) -> impl Iterator<Item = (Time, i64)> + '_ {
        self.range(0..self.len())
    }

    pub fn range(&self, indices: Range<usize>) -> impl Iterator<Item = (Time, i64)> + '_ {
        self.blocks_of(&indices).flat_map(move |i| {
            let block = &self.blocks[i];
            self.part_of(i, &indices).map(|index| block.decode(self.points.get(index)))
        })
    }

    pub(crate) fn bytes(&self) -> u64 {
        let numbers = self.points.len() + self.falls.len();
        (numbers * size_of::<u32>() + self.blocks.len() * size_of::<Block>()) as u64
    }

    /// The part of `indices` that lies in this block.
    fn part_of(&self, block: usize, indices: &Range<usize>) -> Range<usize> {
        let end = self.blocks.get(block + 1).map_or(self.len(), |next| next.first as usize);
        indices.start.max(self.blocks[block].first as usize)..indices.end.min(end)
    }

    fn block_of(&self, index: usize) -> usize {
        self.blocks.partition_point(|block| block.first as usize <= index) - 1
    }

    fn blocks_of(&self, indices: &Range<usize>) -> Range<usize> {
        match indices.is_empty() || self.is_empty() {
            true => 0..0,
            false => self.block_of(indices.start)..self.block_of(indices.end - 1) + 1,
        }
    }

    /// When a series that never falls reached this value.
    pub fn first_at_least(&self, value: i64) -> Option<Time> {
        let index = first_of(0..self.len(), |index| self.get(index).1 >= value);
        (index < self.len()).then(|| self.get(index).0)
    }

    /// The first instant from `from` on at which the value is at least this.
    pub fn reached(&self, value: i64, from: Time) -> Option<Time> {
        self.first_above(value - 1, from)
    }
}

/// Binary search for the first of `indices` that fits, or their end. All later ones must fit too.
fn first_of(indices: Range<usize>, fits: impl Fn(usize) -> bool) -> usize {
    let Range { start: mut low, end: mut high } = indices;
    while low < high {
        let middle = low + (high - low) / 2;
        match fits(middle) {
            true => high = middle,
            false => low = middle + 1,
        }
    }
    low
}

impl PartialEq for Series {
    fn eq(&self, other: &Series) -> bool {
        self.len() == other.len() && self.iter().eq(other.iter())
    }
}

impl Eq for Series {}

impl FromIterator<(Time, i64)> for Series {
    fn from_iter<I: IntoIterator<Item = (Time, i64)>>(points: I) -> Series {
        let mut series = Series::default();
        for (time, value) in points {
            series.push(time, value);
        }
        series
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    fn series(points: &[(u64, i64)]) -> Series {
        points.iter().map(|(time, value)| (Time(*time), *value)).collect()
    }

    fn points(series: &Series) -> Vec<(u64, i64)> {
        series.iter().map(|(time, value)| (time.0, value)).collect()
    }

    #[test]
    fn a_value_holds_until_the_next() {
        let s = series(&[(10, 1), (20, 5), (30, 2)]);
        let at = [9, 10, 19, 20, 29, 30, 31].map(|t| s.at(Time(t)));
        assert_eq!(at, [None, Some(1), Some(1), Some(5), Some(5), Some(2), Some(2)]);
    }

    #[test]
    fn equal_values_are_not_repeated() {
        assert_eq!(points(&series(&[(1, 7), (2, 7), (3, 8)])), [(1, 7), (3, 8)]);
    }

    #[test]
    fn the_last_value_of_an_instant_counts() {
        assert_eq!(points(&series(&[(1, 7), (2, 8), (2, 9)])), [(1, 7), (2, 9)]);
        assert_eq!(points(&series(&[(1, 7), (2, 8), (2, 7)])), [(1, 7)]);
        assert_eq!(points(&series(&[(1, 7), (1, 8)])), [(1, 8)]);
    }

    #[test]
    fn the_highest_value_counts_even_if_it_was_replaced() {
        let highest = |points| series(points).highest();
        assert_eq!([highest(&[]), highest(&[(1, -3)]), highest(&[(1, 2), (2, 5)])], [0, 0, 5]);
        assert_eq!(
            [highest(&[(1, 9), (1, 2)]), highest(&[(1, 2), (2, 9), (3, 4), (4, 6)])],
            [9, 9]
        );
    }

    #[test]
    fn differences_too_large_begin_a_new_block() {
        let far = 5_000_000_000;
        let wide =
            [(0, 0), (3, 1), (far, 2), (far + 1, i64::MAX), (far + 2, i64::MIN), (far + 3, 0)];
        let s = series(&wide);
        assert!(s.blocks.len() > 3);
        assert_eq!(points(&s), wide);
        assert_eq!(s.at(Time(far - 1)), Some(1));
        assert_eq!(s.at(Time(far + 2)), Some(i64::MIN));
        assert_eq!(s.count_until(Time(far)), 3);
        let middle: Vec<_> = s.range(1..4).map(|(time, _)| time.0).collect();
        assert_eq!(middle, [3, far, far + 1]);
        assert_eq!((s.first_point(), s.last()), (Some((Time(0), 0)), Some(0)));
    }

    #[test]
    fn a_point_takes_less_than_six_bytes_at_usual_rates() {
        for (micros, records) in [(1, 1), (1_000, 1), (5_000, 500), (5_000_000, 1), (100, 160)] {
            let s: Series = (0..10_000).map(|i| (Time(i * micros), i as i64 * records)).collect();
            assert!(s.bytes() < 60_000, "{records} each {micros} µs: {} bytes", s.bytes());
        }
    }

    proptest! {
        /// Steps of all sizes, so that blocks end anywhere.
        #[test]
        fn it_answers_like_a_list_of_points(
            steps in prop::collection::vec((0..36_u32, 0..36_u32, any::<bool>()), 1..60),
            falls: bool,
            (from, to) in (0..60_usize, 0..60_usize),
        ) {
            let mut last = (Time::ZERO, 0);
            let next = |&(time, value, down): &(u32, u32, bool)| {
                let sign = if down && falls { -1 } else { 1 };
                last = (Time(last.0.0 + (1 << time)), last.1 + (sign << value));
                last
            };
            let plain: Vec<(Time, i64)> = steps.iter().map(next).collect();
            let s: Series = plain.iter().copied().collect();
            let indices = from.min(to).min(plain.len())..to.min(plain.len());
            prop_assert!(s.range(indices.clone()).eq(plain[indices.clone()].iter().copied()));
            for (i, &(time, value)) in plain.iter().enumerate() {
                prop_assert_eq!(s.get(i), (time, value));
                prop_assert_eq!([time.0 - 1, time.0].map(|at| s.count_until(Time(at))), [i, i + 1]);
                if !falls {
                    let above = (i + 1).clamp(indices.start, indices.end);
                    prop_assert_eq!(s.index_above(value, indices.clone()), above);
                }
            }
        }
    }
}
