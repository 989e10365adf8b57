//! Pictures of a real cluster: its history has gaps, and its times are those of a wall clock.

use crate::account::Account;
use crate::frame::Frame;
use crate::options::Options;
use crate::pyramid::Cache;
use crate::shapes::Chart;
use highwater_protocol::Time;
use highwater_sim::ledger::{Availability, Interval};
use highwater_sim::{History, Schedule};

const DAY: u64 = 86_400_000_000;

/// What a picture of a real cluster needs besides its history. Time 0 is a midnight. The history's
/// offsets are single points, its pauses are silences, and its actions are inferred.
pub struct Observed<'a> {
    /// One for each partition, as are the times about which nothing is known.
    pub availability: Vec<Availability>,
    pub unknown: Vec<Vec<Interval>>,
    /// The date of a day, counted from time 0.
    pub date: &'a dyn Fn(u64) -> String,
}

impl Chart {
    /// Lays out what is known of a real cluster. `schedule` has the topics' names and the actions.
    pub fn observed(
        history: &History,
        schedule: &Schedule,
        observed: &Observed,
        options: &Options,
    ) -> Chart {
        let window = options.window.unwrap_or((Time::ZERO, history.now));
        let account = Account::observed(history, observed, window);
        let mut cache = Cache::default();
        let mut frame = Frame::new(history, schedule, options, &mut cache);
        (frame.account, frame.observed) = (Some(&account), Some(observed));
        frame.lay_out().0
    }
}

/// `23:37:48`, exact to `step` microseconds.
pub fn time_of_day(time: Time, step: u64) -> String {
    let (seconds, millis) = (time.0 % DAY / 1_000_000, time.0 / 1_000 % 1_000);
    let mut label = format!("{:02}:{:02}", seconds / 3_600, seconds / 60 % 60);
    if step < 60_000_000 {
        label += &format!(":{:02}", seconds % 60);
    }
    if step < 1_000_000 {
        label += &format!(".{millis:03}");
    }
    label
}

impl Observed<'_> {
    /// `23:37:48`, exact to `step`, and after its date in a window of more than a day.
    pub(crate) fn label(&self, time: Time, step: u64, (from, to): Interval) -> String {
        let label = time_of_day(time, step);
        if to.0 - from.0 > DAY { format!("{} {label}", (self.date)(time.0 / DAY)) } else { label }
    }
}
