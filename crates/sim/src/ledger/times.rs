//! When a series passed an offset: when a record was produced, appended, committed, read.

use crate::recording::series::Series;
use highwater_protocol::Time;

/// These are quick for a series that rises but for a few falls.
impl Series {
    /// For a series that never falls.
    fn only_rise_above(&self, offset: i64) -> Option<Time> {
        let above = self.index_above(offset, 0..self.len());
        (above < self.len()).then(|| self.get(above).0)
    }

    /// The first instant from `from` on at which the value is above `offset`.
    pub fn first_above(&self, offset: i64, from: Time) -> Option<Time> {
        if !self.has_fallen() {
            return self.only_rise_above(offset).map(|time| time.max(from));
        }
        let start = self.count_until(from).saturating_sub(1);
        self.rises_from(start).find_map(|rise| {
            let above = self.index_above(offset, start.max(rise.start)..rise.end);
            (above < rise.end).then(|| self.get(above).0.max(from))
        })
    }

    /// The first instant from `from` on at which the value rises above `offset`; being above it
    /// already is not rising.
    pub(super) fn first_rise_above(&self, offset: i64, from: Time) -> Option<Time> {
        if !self.has_fallen() {
            return self.only_rise_above(offset).filter(|time| *time > from);
        }
        if self.at(from).is_none_or(|value| value <= offset) {
            return self.first_above(offset, from);
        }
        let later = self.rises_from(self.count_until(from) - 1).skip(1);
        let low = later.map(|rise| self.get(rise.start)).find(|(_, value)| *value <= offset)?;
        self.first_above(offset, low.0)
    }

    /// The value before each fall between two instants, and the value at the second.
    pub(super) fn tops(&self, from: Time, to: Time) -> impl Iterator<Item = i64> {
        let start = if self.has_fallen() { self.count_until(from).saturating_sub(1) } else { 0 };
        let end = self.count_until(to);
        let rises = self.rises_from(start).take_while(move |rise| rise.start < end);
        rises.map(move |rise| self.get(rise.end.min(end) - 1).1)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    proptest! {
        /// Goal: the same instants as a search point by point, also where points replace others.
        #[test]
        fn as_a_plain_search(
            points in prop::collection::vec((0..5_u64, 0..20_i64), 0..40),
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
            prop_assert_eq!(series.first_above(offset, Time(from)), plain);
            let at = |t: u64| series.at(Time(t));
            let highest = (from..=from + length).filter_map(at).max();
            prop_assert_eq!(series.tops(Time(from), Time(from + length)).max(), highest);
            let above = |t: &u64| at(*t).is_some_and(|value| value > offset);
            let rise = (from..=time.max(from)).skip_while(above).find(above).map(Time);
            prop_assert_eq!(series.first_rise_above(offset, Time(from)), rise);
        }
    }
}
