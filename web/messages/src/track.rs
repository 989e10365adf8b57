//! Where the handles of faults lie: over their names in the charts. Those that are too close for a
//! handle each share one.

use crate::msg::DragHandle;
use crate::text::Num;
use highwater_protocol::{Time, order};

/// The least width of a handle, in CSS pixels.
const WIDTH: f64 = 24.0;
/// How far it begins before its instant.
const LEAD: f64 = 4.0;

#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Item {
    pub line: u32,
    pub time: Time,
    pub end: Option<Time>,
}

/// A handle. Lengths are CSS pixels from the start of the axis.
#[derive(Clone, PartialEq, Debug)]
pub struct Spot {
    /// More than one if there is no room for each.
    pub grips: Vec<DragHandle>,
    pub left: f64,
    pub right: f64,
    /// Whether the charts have a name or a tick there.
    pub is_named: bool,
    /// Whether it stands beside the axis, for faults that begin after that has ended.
    pub is_later: bool,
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

    /// The handles of a fault's start and end. `names` has the edges of the names in the charts.
    pub fn alone(self, item: &Item, names: &[(f64, f64)]) -> Vec<Spot> {
        let spot = |end, x: f64, names: &[(f64, f64)]| {
            let name = names.iter().rfind(|(left, right)| (left - 1.0..=right + 1.0).contains(&x));
            let (left, right) = name.copied().unwrap_or((x, x));
            let (grips, left) = (vec![DragHandle { line: item.line, end }], left.min(x - LEAD));
            let right = right.max(left + WIDTH);
            Spot { grips, left, right, is_named: name.is_some(), is_later: false }
        };
        if item.time > self.to {
            return vec![Spot { is_later: true, ..spot(false, self.width + 2.0 * LEAD, &[]) }];
        }
        let start = spot(false, self.x_of(item.time), names);
        let end = item.end.map(|end| match spot(true, self.x_of(end), names) {
            // The end of a short fault lies beside its start, not on it.
            own if own.left < start.left + WIDTH => {
                Spot { left: start.right, right: own.right.max(start.right + WIDTH), ..own }
            }
            own => own,
        });
        [start].into_iter().chain(end).collect()
    }

    /// The handles of all faults, from left to right.
    pub fn place(self, items: &[Item], names: &[(f64, f64)]) -> Vec<Spot> {
        let mut all: Vec<Spot> = items.iter().flat_map(|item| self.alone(item, names)).collect();
        order::sort_by(&mut all, |a, b| a.left.total_cmp(&b.left));
        all.dedup_by(|next, last| {
            let is_close = next.left < last.left + WIDTH && next.is_later == last.is_later;
            if is_close {
                last.grips.append(&mut next.grips);
            }
            last.right =
                if is_close { last.right.max(next.right) } else { last.right.min(next.left) };
            is_close
        });
        all
    }
}

impl Spot {
    pub fn lines(&self) -> Vec<u32> {
        self.grips.iter().map(|grip| grip.line).collect()
    }
}

/// Every handle in the order of time, as the keyboard goes from one to the next.
pub fn stops(spots: &[Spot]) -> Vec<DragHandle> {
    let mut all = spots.to_vec();
    order::sort_by(&mut all, |a, b| a.left.total_cmp(&b.left));
    all.iter().map(|spot| spot.grips[0]).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    const AXIS: Axis = Axis { width: 600.0, from: Time::ZERO, to: Time(30_000_000) };

    fn item(line: u32, millis: u64, end: Option<u64>) -> Item {
        let time = |millis| Time(millis * 1_000);
        Item { line, time: time(millis), end: end.map(time) }
    }

    #[test]
    fn a_pause_and_a_crash_within_it_have_handles_over_their_names() {
        let names = [(99.0, 150.0), (159.0, 210.0)];
        let spots = AXIS.place(&[item(6, 8_000, None), item(5, 5_000, Some(12_000))], &names);
        let places: Vec<_> = spots.iter().map(|it| (it.left, it.right, it.is_named)).collect();
        assert_eq!(places, [(96.0, 150.0, true), (156.0, 210.0, true), (236.0, 260.0, false)]);
        let grip = |line, end| DragHandle { line, end };
        assert_eq!(stops(&spots), [grip(5, false), grip(6, false), grip(5, true)]);
    }

    #[test]
    fn faults_after_a_stopped_run_share_one_handle_beside_the_axis() {
        let items = [item(3, 29_500, None), item(4, 50_000, Some(52_000)), item(5, 51_000, None)];
        let spots = AXIS.place(&items, &[]);
        let found: Vec<_> = spots.iter().map(|it| (it.lines(), it.is_later)).collect();
        assert_eq!(found, [(vec![3], false), (vec![4, 5], true)]);
        assert!(spots[1].left > AXIS.width);
    }

    #[test]
    fn two_hundred_faults_stay_apart() {
        let items: Vec<Item> =
            (0..200).map(|i| item(i + 1, u64::from(i) * 150, Some(29_000))).collect();
        let spots = AXIS.place(&items, &[]);
        assert!(spots.len() < 40, "{} handles", spots.len());
        assert_eq!(spots.iter().flat_map(Spot::lines).count(), 400, "no end is left out");
        for pair in spots.windows(2) {
            assert!((pair[0].left + WIDTH..=pair[1].left).contains(&pair[0].right), "{pair:?}");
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
