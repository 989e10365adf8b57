//! When a series passed an offset: when a record was produced, appended, committed, read.

use crate::pause::{self, pause};
use crate::recording::series::Series;
use highwater_protocol::Time;

/// A series that rises but for a few falls, ready for look-ups.
#[derive(Debug)]
pub(super) struct RisingSeries<'a> {
    series: &'a Series,
    /// Index of the first point of each rise, ascending; the first is 0.
    rises: Vec<usize>,
}

impl<'a> RisingSeries<'a> {
    pub(super) async fn new(series: &'a Series) -> RisingSeries<'a> {
        let mut rises = vec![0];
        let mut before = i64::MIN;
        for (index, (_, value)) in series.iter().enumerate().take_while(|_| series.has_fallen) {
            if index.is_multiple_of(pause::ITEMS) {
                pause().await;
            }
            if value < before {
                rises.push(index);
            }
            before = value;
        }
        RisingSeries { series, rises }
    }

    /// For a series that never falls.
    fn only_rise_above(&self, offset: i64) -> Option<Time> {
        let above = self.series.index_above(offset, 0..self.series.len());
        (above < self.series.len()).then(|| self.series.get(above).0)
    }

    pub(super) fn first_above(&self, offset: i64, from: Time) -> Option<Time> {
        if !self.series.has_fallen {
            return self.only_rise_above(offset).map(|time| time.max(from));
        }
        let start = self.series.count_until(from).saturating_sub(1);
        let first = self.rises.partition_point(|rise| *rise <= start).saturating_sub(1);
        for (i, rise) in self.rises.iter().enumerate().skip(first) {
            let end = self.rises.get(i + 1).copied().unwrap_or(self.series.len());
            let above = self.series.index_above(offset, start.max(*rise)..end);
            if above < end {
                return Some(self.series.get(above).0.max(from));
            }
        }
        None
    }

    /// The first instant from `from` on at which the value rises above `offset`; being above it
    /// already is not rising.
    pub(super) fn first_rise_above(&self, offset: i64, from: Time) -> Option<Time> {
        if !self.series.has_fallen {
            return self.only_rise_above(offset).filter(|time| *time > from);
        }
        if self.series.at(from).is_none_or(|value| value <= offset) {
            return self.first_above(offset, from);
        }
        let later = self.series.count_until(from);
        let falls = &self.rises[self.rises.partition_point(|rise| *rise < later)..];
        let low = falls.iter().map(|fall| self.series.get(*fall)).find(|(_, v)| *v <= offset)?;
        self.first_above(offset, low.0)
    }

    pub(super) fn tops(&self, from: Time, to: Time) -> impl Iterator<Item = i64> {
        let start = if self.series.has_fallen {
            self.series.count_until(from).saturating_sub(1)
        } else {
            0
        };
        let end = self.series.count_until(to);
        let first = self.rises.partition_point(|rise| *rise <= start).saturating_sub(1);
        let ends = self.rises.iter().skip(first + 1).copied().chain([self.series.len()]);
        let rises = self.rises.iter().skip(first).zip(ends);
        let rises = rises.take_while(move |(rise, _)| **rise < end);
        rises.map(move |(_, next)| self.series.get(next.min(end) - 1).1)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::pause::at_once;
    use proptest::prelude::*;

    proptest! {
        /// Goal: the same instants as a search point by point.
        #[test]
        fn as_a_plain_search(
            points in prop::collection::vec((1..5_u64, 0..20_i64), 0..40),
            offset in 0..20_i64,
            from in 0..100_u64,
            only_rises: bool,
            length in 0..100_u64,
        ) {
            let mut time = 0;
            let mut series = Series::default();
            for (later, value) in points {
                time += later;
                let least = series.last().filter(|_| only_rises).unwrap_or(0);
                series.push(Time(time), value.max(least));
            }
            let plain = (from..=time.max(from)).map(Time);
            let plain = plain.clone().find(|t| series.at(*t).is_some_and(|value| value > offset));
            let rising = at_once(RisingSeries::new(&series));
            prop_assert_eq!(rising.first_above(offset, Time(from)), plain);
            let at = |t: u64| series.at(Time(t));
            let highest = (from..=from + length).filter_map(at).max();
            prop_assert_eq!(rising.tops(Time(from), Time(from + length)).max(), highest);
            let above = |t: &u64| at(*t).is_some_and(|value| value > offset);
            let rise = (from..=time.max(from)).skip_while(above).find(above).map(Time);
            prop_assert_eq!(rising.first_rise_above(offset, Time(from)), rise);
        }
    }
}
