//! Looks up many values in a series, each from where the last one was found.

use super::Series;
use highwater_protocol::Time;
use std::cell::Cell;

/// A point that is further ahead is found by binary search.
const STEPS_MAX: usize = 4;

/// It is quickest for values that ascend in small steps, as those of records do.
#[derive(Clone)]
pub(crate) struct Scan<'a> {
    pub series: &'a Series,
    /// The index of a point, and that of its block.
    place: Cell<(usize, usize)>,
    /// No earlier point is above this.
    floor: Cell<i64>,
}

impl<'a> Scan<'a> {
    pub(crate) fn new(series: &'a Series) -> Scan<'a> {
        Scan { series, place: Cell::default(), floor: Cell::new(i64::MIN) }
    }

    /// The first point above a value, of a series that never falls.
    pub(crate) fn above(&self, value: i64) -> Option<(Time, i64)> {
        let series = self.series;
        let steps = if self.floor.replace(value) <= value { STEPS_MAX } else { 0 };
        for _ in 0..steps {
            let (point, (index, block)) = (self.point()?, self.place.get());
            if point.1 > value {
                return Some(point);
            }
            let is_last =
                series.blocks.get(block + 1).is_some_and(|it| it.first as usize == index + 1);
            self.place.set((index + 1, block + usize::from(is_last)));
        }
        let index = series.index_above(value, 0..series.len());
        self.place.set((index, if series.is_empty() { 0 } else { series.block_of(index) }));
        self.point()
    }

    /// As [`Series::first_above`].
    pub(crate) fn first_above(&self, value: i64, from: Time) -> Option<Time> {
        match self.series.has_fallen() {
            true => self.series.first_above(value, from),
            false => self.above(value).map(|(time, _)| time.max(from)),
        }
    }

    fn point(&self) -> Option<(Time, i64)> {
        let (Series { blocks, points, .. }, (index, block)) = (self.series, self.place.get());
        (index < points.len()).then(|| blocks[block].decode(points.get(index)))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_scan_finds_what_a_search_finds() {
        let mut series = Series::default();
        assert_eq!(Scan::new(&series).above(0), None);
        (1..300).for_each(|step: u64| series.push(Time(step * step * 9_000), step as i64 * 3));
        assert!(series.blocks.len() > 3);
        let scan = Scan::new(&series);
        for value in (0..999).chain((0..999).map(|it| it * 37 % 1_000)) {
            let from = Time(5_000_000);
            assert_eq!(scan.first_above(value, from), series.first_above(value, from), "{value}");
        }
    }
}
