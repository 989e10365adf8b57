//! Puts the times of all lines on one scale, also without a day or in an hour that repeats.

use crate::fact::Logs;
use crate::time::{self, DAY, HOUR, Millis, SECOND};

/// Added to the times of an hour's second pass until all files are read.
const AGAIN: Millis = 1_000_000 * DAY;
/// Threads write their lines this much out of order, at most.
const DISORDER: Millis = 120 * SECOND;

/// The clock of one stream.
#[derive(Debug, Default)]
pub(crate) struct Clock {
    last: Option<Millis>,
    /// The midnights that times without a day have passed.
    days: Millis,
    /// The start of the hour that this stream has twice.
    pub repeated: Option<Millis>,
}

impl Clock {
    pub(crate) fn has_run(&self) -> bool {
        self.last.is_some()
    }

    pub(crate) fn read(&mut self, time: Millis) -> Millis {
        let last = self.last.replace(time).unwrap_or(time);
        if !time::has_date(time) {
            self.days += Millis::from(last - time > DAY / 2 && !time::has_date(last));
            return time + self.days.min(300) * DAY;
        }
        let hour = time - time % HOUR;
        if last - time > DISORDER && last < hour + HOUR && time::may_repeat(time) {
            self.repeated = Some(hour);
        }
        if self.repeated == Some(hour) { time + AGAIN } else { time }
    }
}

/// Goes on counting after an hour that repeats, and leaves out the lines that can't be put in order
/// with the others. Those without any time have their line's number as one.
pub(crate) fn align(logs: &mut Logs) {
    let precision = |time: Millis| u8::from(time >= DAY) + u8::from(time::has_date(time));
    let best = logs.facts.iter().map(|fact| precision(fact.time)).max();
    let best = best.or(logs.notices.values().map(|notice| precision(notice.time)).max());
    logs.repeated = logs.streams.iter().find_map(|stream| stream.clock.repeated);
    let later = logs.repeated.map_or(Millis::MAX, |hour| hour + HOUR);
    let moved = |time: Millis| match time {
        _ if Some(precision(time)) != best => None,
        AGAIN.. => Some(time - AGAIN + HOUR),
        _ => Some(if time >= later { time + HOUR } else { time }),
    };
    let before = logs.facts.len();
    logs.facts.retain_mut(|fact| {
        let times = moved(fact.time).zip(moved(fact.until));
        times.map(|times| (fact.time, fact.until) = times).is_some()
    });
    logs.unordered = before - logs.facts.len();
    for notice in logs.notices.values_mut() {
        notice.time = moved(notice.time).unwrap_or(notice.time);
        notice.until = moved(notice.until).unwrap_or(notice.until);
    }
    for stream in &mut logs.streams {
        let all = stream.activity.iter().filter_map(|(node, it)| Some((*node, it.moved(moved)?)));
        stream.activity = all.collect();
    }
}
