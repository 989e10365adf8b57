//! Where faults stand on the time axis: each at its instant, in the first row with room. Those that
//! find none stand together as one.

use crate::msg::DragHandle;
use crate::text::Num;
use crate::view::Look;
use highwater_protocol::{Time, order};

pub const ROWS: usize = 2;
/// Width of the handle at the end of a fault, in CSS pixels.
pub const END_WIDTH: f64 = 24.0;

/// Width of the handle at its start.
pub fn width(look: &Look) -> f64 {
    match look.mark.len() {
        0 => 26.0,
        letters => 28.0 + 8.0 * letters as f64,
    }
}

#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Item {
    pub line: u32,
    pub time: Time,
    pub end: Option<Time>,
    pub width: f64,
}

/// One handle on the axis, or two with a bar between them.
#[derive(Clone, PartialEq, Debug)]
pub struct Spot {
    /// The lines of the faults that stand here; more than one if there is no room for each.
    pub lines: Vec<u32>,
    pub row: usize,
    /// Middle of the handle, in CSS pixels from the left.
    pub x: f64,
    pub width: f64,
    pub end: Option<f64>,
}

/// The time axis: how wide it is in CSS pixels, and the instants at its ends.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Axis {
    pub width: f64,
    pub from: Time,
    pub to: Time,
}

impl Axis {
    fn length(self) -> u64 {
        (self.to.0 - self.from.0).max(1)
    }

    pub fn x_of(self, time: Time) -> f64 {
        let past = time.clamp(self.from, self.to).0 - self.from.0;
        past as f64 / self.length() as f64 * self.width
    }

    /// Whether any part of a fault is on the axis.
    pub fn shows(self, item: &Item, run_end: Time) -> bool {
        item.time.min(run_end) <= self.to && self.from <= item.end.unwrap_or(item.time)
    }

    /// The step of a pointer's move in microseconds, and the finer one with Shift.
    pub fn steps(self) -> [u64; 2] {
        match self.length() {
            ..200_000 => [1_000, 1_000],
            200_000..2_000_000 => [10_000, 1_000],
            _ => [100_000, 10_000],
        }
    }

    /// The style that puts something this many pixels from the left, for any width.
    pub fn left(self, x: f64) -> String {
        let percent = x / self.width.max(1.0) * 100.0;
        format!("left:{0:.3}%;--x:{0:.0}", Num(percent))
    }

    /// The instant `pixels` after another, in whole steps and on the axis.
    pub fn shifted(self, from: Time, pixels: f64, step: u64) -> Time {
        let micros = from.0 as f64 + pixels / self.width.max(1.0) * self.length() as f64;
        let steps = (micros.max(0.0) / step as f64).round() as u64;
        Time(steps * step).clamp(self.from, self.to)
    }

    pub fn alone(self, item: &Item, row: usize) -> Spot {
        let x = self.x_of(item.time);
        // The end of a short fault stands beside its start, not on it.
        let end = item.end.map(|end| self.x_of(end).max(x + (item.width + END_WIDTH) / 2.0));
        Spot { lines: vec![item.line], row, x, width: item.width, end }
    }

    /// Places faults, given in any order.
    pub fn place(self, items: &[Item]) -> Vec<Spot> {
        let mut items = items.to_vec();
        order::sort_by_key(&mut items, |item| item.time);
        let mut spots: Vec<Spot> = Vec::new();
        for item in &items {
            let wanted = (0..ROWS).map(|row| self.alone(item, row));
            let free = wanted.into_iter().find(|new| !spots.iter().any(|spot| spot.touches(new)));
            if let Some(spot) = free {
                spots.push(spot);
                continue;
            }
            let x = self.x_of(item.time);
            let last = spots.iter_mut().filter(|spot| spot.row == ROWS - 1);
            let distance = |spot: &&mut Spot| (spot.x - x).abs() as u64;
            if let Some(nearest) = last.min_by_key(distance) {
                nearest.lines.push(item.line);
                nearest.end = None;
            }
        }
        spots
    }
}

impl Spot {
    /// The free width from `start` up to the next handle of its row, or to `edge`.
    pub fn room(&self, start: f64, all: &[Spot], edge: f64) -> f64 {
        let handles = all.iter().filter(|it| it.row == self.row).flat_map(Spot::handles);
        let next = handles.filter(|(_, right)| *right > start + 0.5).map(|(left, _)| left);
        next.fold(edge, f64::min) - start
    }

    fn handles(&self) -> impl Iterator<Item = (f64, f64)> {
        let around = |x: f64, width: f64| (x - width / 2.0, x + width / 2.0);
        let end = self.end.map(|end| around(end, END_WIDTH));
        [around(self.x, self.width)].into_iter().chain(end)
    }

    fn touches(&self, other: &Spot) -> bool {
        let meet = |a: (f64, f64), b: (f64, f64)| a.0 < b.1 && b.0 < a.1;
        self.row == other.row && self.handles().any(|a| other.handles().any(|b| meet(a, b)))
    }
}

/// Every handle in the order of time, as the keyboard goes from one to the next.
pub fn stops(spots: &[Spot]) -> Vec<DragHandle> {
    let grips = |spot: &Spot| {
        let grip = |end| DragHandle { line: spot.lines[0], end };
        let end = spot.end.map(|x| (x, grip(true)));
        [(spot.x, grip(false))].into_iter().chain(end).collect::<Vec<_>>()
    };
    let mut all: Vec<(f64, DragHandle)> = spots.iter().flat_map(grips).collect();
    order::sort_by(&mut all, |a, b| a.0.total_cmp(&b.0));
    all.into_iter().map(|(_, grip)| grip).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    const AXIS: Axis = Axis { width: 600.0, from: Time::ZERO, to: Time(30_000_000) };

    fn item(line: u32, millis: u64, end: Option<u64>) -> Item {
        let time = |millis| Time(millis * 1_000);
        Item { line, time: time(millis), end: end.map(time), width: 34.0 }
    }

    #[test]
    fn a_pause_and_a_crash_within_it_have_a_row_each() {
        let spots = AXIS.place(&[item(6, 6_000, None), item(5, 5_000, Some(7_000))]);
        let rows: Vec<_> = spots.iter().map(|spot| (spot.lines.clone(), spot.row)).collect();
        assert_eq!(rows, [(vec![5], 0), (vec![6], 1)]);
        let grip = |line, end| DragHandle { line, end };
        assert_eq!(stops(&spots), [grip(5, false), grip(6, false), grip(5, true)]);
    }

    #[test]
    fn two_hundred_faults_stay_apart() {
        let items: Vec<Item> =
            (0..200).map(|i| item(i + 1, u64::from(i) * 150, Some(29_000))).collect();
        let spots = AXIS.place(&items);
        assert!(spots.len() < 40, "{} handles", spots.len());
        let mut lines: Vec<u32> = spots.iter().flat_map(|spot| spot.lines.clone()).collect();
        order::sort(&mut lines);
        assert_eq!(lines, (1..=200).collect::<Vec<_>>(), "none is left out");
        for (i, spot) in spots.iter().enumerate() {
            assert!(!spots[..i].iter().any(|other| other.touches(spot)), "{spot:?}");
        }
    }

    #[test]
    fn times_snap_and_stay_on_the_axis() {
        let from = Time(6_000_000);
        assert_eq!(AXIS.shifted(from, -20.0, 100_000), Time(5_000_000));
        assert_eq!(AXIS.shifted(from, 1.0, 100_000), Time(6_100_000), "50 ms are rounded");
        assert_eq!(AXIS.shifted(from, 1.0, 10_000), Time(6_050_000));
        assert_eq!(AXIS.shifted(from, -999.0, 100_000), Time::ZERO);
        assert_eq!(AXIS.shifted(from, 999.0, 100_000), AXIS.to);
    }
}
