//! The longest waits of records over the time of a run, in a bounded number of steps.

use super::Interval;
use highwater_protocol::{Micros, Time};

/// No timeline has more values.
pub const STEPS_MAX: u64 = 3_600;

/// For each step, the longest wait of the records that were sent in it. It is empty if nothing was
/// measured.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Timeline {
    step: Micros,
    /// In microseconds; -1 without a record.
    values: Vec<i64>,
}

impl Timeline {
    /// A second, unless the run is too long for that.
    pub fn step_until(end: Time) -> Micros {
        Micros::from_secs(end.0.div_ceil(STEPS_MAX * 1_000_000).max(1))
    }

    pub(super) fn until(end: Time) -> Timeline {
        let step = Timeline::step_until(end);
        Timeline { step, values: vec![-1; end.0.div_ceil(step.0).max(1) as usize] }
    }

    pub fn highest(&self) -> u64 {
        self.values.iter().copied().fold(0, i64::max) as u64
    }

    /// The start of each step, and its value.
    pub fn points(&self) -> impl Iterator<Item = (Time, Option<i64>)> {
        let starts = (0..).map(|index| Time::ZERO + self.step * index);
        starts.zip(self.values.iter().map(|value| (*value >= 0).then_some(*value)))
    }

    pub(super) fn note(&mut self, sent: Time, until: Time) {
        let index = ((sent.0 / self.step.0) as usize).min(self.values.len() - 1);
        self.values[index] = self.values[index].max(until.since(sent).0 as i64);
    }
}

/// Divides a run into steps, each without its end. The last includes the run's last instant.
pub fn steps(end: Time, step: Micros) -> impl Iterator<Item = Interval> {
    (0..end.0.div_ceil(step.0).max(1)).map(move |index| {
        let from = Time::ZERO + step * index;
        (from, if from + step < end { from + step } else { end + Micros(1) })
    })
}
