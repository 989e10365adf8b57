//! From the times of the logs to those of a replay, which skips long quiet stretches.

use crate::time::{Millis, SECOND, exact};
use highwater_scenario::wall::WallClock;

/// The cluster runs this long before the first failure.
const LEAD_IN: Millis = 5 * SECOND;
/// What comes later is left out.
const LENGTH_MAX: Millis = 900 * SECOND;

pub(crate) struct Clock {
    /// Each instant at which something happened, with its time in the replay. Never empty.
    marks: Vec<(Millis, Millis)>,
    pub is_shortened: bool,
    pub is_cut_short: bool,
}

impl Clock {
    /// Stretches between `times` last at most `quiet`, which has to outlast the cluster's timeouts.
    pub(crate) fn new(mut times: Vec<Millis>, start: Millis, quiet: Millis) -> Clock {
        times.sort_unstable();
        let marks = vec![(times.first().copied().unwrap_or(start), LEAD_IN)];
        let mut clock = Clock { marks, is_shortened: false, is_cut_short: false };
        for time in times {
            let (last, at) = clock.last();
            let next = at + (time - last).min(quiet);
            if next > LENGTH_MAX {
                clock.is_cut_short = true;
                break;
            }
            clock.is_shortened |= time - last > quiet;
            clock.marks.push((time, next));
        }
        clock
    }

    pub(crate) fn start(&self) -> Millis {
        self.marks[0].0
    }

    /// The last instant that is replayed, in both times.
    pub(crate) fn last(&self) -> (Millis, Millis) {
        self.marks[self.marks.len() - 1]
    }

    /// Comments that tie the replay's time to the wall clock: at its start, and on both sides of
    /// each stretch that is shortened.
    pub(crate) fn comments(&self) -> Vec<String> {
        let jumps = self.marks.windows(2).filter(|it| it[1].0 - it[0].0 != it[1].1 - it[0].1);
        let mut marks: Vec<_> = self.marks.iter().take(1).chain(jumps.flatten()).collect();
        marks.dedup();
        let comment =
            |(real, at): &(Millis, Millis)| WallClock::comment(&written(*at), &exact(*real)[11..]);
        marks.into_iter().map(comment).collect()
    }

    /// `None` after the end.
    pub(crate) fn at(&self, time: Millis) -> Option<Millis> {
        let (next, at) = self.marks.get(self.marks.partition_point(|(real, _)| *real < time))?;
        Some((at - (next - time)).max(0))
    }
}

/// As a script writes it: `12.5s`.
pub(crate) fn written(millis: Millis) -> String {
    let text = format!("{}.{:03}", millis / SECOND, millis % SECOND);
    format!("{}s", text.trim_end_matches('0').trim_end_matches('.'))
}
