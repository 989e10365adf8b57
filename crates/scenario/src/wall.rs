//! The wall clock of a script that replays an incident. Comments such as
//! `# clock: 5s = 03:10:12.004` tie it to the run's time.

use crate::literal::Duration;
use highwater_protocol::Time;

const DAY: u64 = 86_400_000_000;
const MARK: &str = "# clock:";

/// Instants of the run with their times of day. A replay skips quiet stretches, so it has several.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct WallClock(Vec<(Time, Time)>);

impl WallClock {
    pub fn of(text: &str) -> Option<WallClock> {
        let mark = |line: &str| {
            let (at, wall) = line.strip_prefix(MARK)?.split_once('=')?;
            Some((Time(Duration::parse(at.trim())?.micros), time_of_day(wall.trim())?))
        };
        let marks: Vec<_> = text.lines().filter_map(mark).collect();
        (!marks.is_empty()).then_some(WallClock(marks))
    }

    /// The comment for one instant. `wall` is written as `03:10:12.004`.
    pub fn comment(at: &str, wall: &str) -> String {
        format!("{MARK} {at} = {wall}")
    }

    /// The time since midnight, counted from the nearest mark.
    pub fn at(&self, time: Time) -> Time {
        let nearest = self.0.iter().min_by_key(|(at, _)| at.0.abs_diff(time.0));
        nearest.map_or(time, |(at, wall)| Time((wall.0 + time.0 % DAY + DAY - at.0 % DAY) % DAY))
    }
}

fn time_of_day(text: &str) -> Option<Time> {
    let (hours, rest) = text.split_once(':')?;
    let (minutes, seconds) = rest.split_once(':')?;
    let minutes =
        u64::from(hours.parse::<u8>().ok()?) * 60 + u64::from(minutes.parse::<u8>().ok()?);
    let seconds = Duration::parse(&format!("{seconds}s"))?.micros % DAY;
    Some(Time(minutes * 60_000_000 + seconds))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_nearest_mark_counts_also_across_midnight() {
        let clock = WallClock::of("# clock: 5s = 00:00:02.500\n# clock: 65s = 01:00:00\n").unwrap();
        let millis = [0, 6, 64].map(|second| clock.at(Time(second * 1_000_000)).0 / 1_000);
        assert_eq!(millis, [86_397_500, 3_500, 3_599_000]);
        assert_eq!(WallClock::of("# clock: soon = late"), None);
    }
}
