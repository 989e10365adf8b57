//! Numbers and times as people read them. Units stand apart from their numbers; every language
//! writes them alike.

use highwater_protocol::{Micros, NodeId, Time};
pub use highwater_words::count;

/// An instant of the run, to the millisecond: `13.094 s`.
pub fn instant(time: Time) -> String {
    let millis = time.0 / 1_000;
    format!("{}.{:03} s", millis / 1_000, millis % 1_000)
}

/// An instant in as many digits as it needs, as in headings: `20 s`, `13.094 s`. From the first
/// hour on, it is as on a clock: `2:04:58`.
pub fn short_instant(time: Time) -> String {
    clock(time).unwrap_or_else(|| duration(Micros(time.0 / 1_000 * 1_000)))
}

/// The same to a tenth of a second.
pub(crate) fn rough_instant(time: Time) -> String {
    clock(time).unwrap_or_else(|| rough_duration(Micros(time.0)))
}

fn clock(time: Time) -> Option<String> {
    let seconds = time.0 / 1_000_000;
    let (hours, minutes) = (seconds / 3_600, seconds / 60 % 60);
    (hours > 0).then(|| format!("{hours}:{minutes:02}:{:02}", seconds % 60))
}

/// An instant of a run that can take days, for those who wait for it: `12.3 s`, `57.2 h`.
pub fn coarse_instant(time: Time) -> String {
    let (unit, name) = match time.0 / 1_000_000 {
        0..600 => (1_000_000, "s"),
        600..7_200 => (60_000_000, "min"),
        _ => (3_600_000_000, "h"),
    };
    let tenths = time.0 / (unit / 10);
    let fraction = match tenths % 10 {
        0 => String::new(),
        digit => format!(".{digit}"),
    };
    format!("{}{fraction} {name}", count(tenths / 10))
}

/// A length of time in the unit that suits it: `6.2 s`, `300 ms`, `700 µs`.
pub fn duration(length: Micros) -> String {
    let (whole, rest, unit) = match length.0 {
        0 => (0, 0, "s"),
        us if us >= 1_000_000 => (us / 1_000_000, us % 1_000_000 / 1_000, "s"),
        us if us >= 1_000 => (us / 1_000, us % 1_000, "ms"),
        us => (us, 0, "µs"),
    };
    let digits = format!("{rest:03}");
    match digits.trim_end_matches('0') {
        "" => format!("{whole} {unit}"),
        digits => format!("{whole}.{digits} {unit}"),
    }
}

/// A length of time where its size matters more than its last digits: `6.2 s`, `310 ms`.
pub fn rough_duration(length: Micros) -> String {
    duration(rounded(length))
}

/// A length of time with only the digits that [`rough_duration`] shows.
pub(crate) fn rounded(length: Micros) -> Micros {
    let step = match length.0 {
        us if us >= 1_000_000 => 100_000,
        us if us >= 1_000 => 1_000,
        _ => 1,
    };
    Micros((length.0 + step / 2) / step * step)
}

/// A list of brokers: `[1, 3]`.
pub fn list(nodes: &[NodeId]) -> String {
    let ids: Vec<String> = nodes.iter().map(|node| node.to_string()).collect();
    format!("[{}]", ids.join(", "))
}

/// Runs of numbers, each a first number and how many: `12–14, 20`. Past `limit` runs the rest is
/// `…`.
pub fn runs(runs: &[(u64, u64)], limit: usize) -> String {
    let mut parts: Vec<String> = runs.iter().take(limit).map(|run| one_run(*run)).collect();
    if runs.len() > limit {
        parts.push("…".to_owned());
    }
    parts.join(", ")
}

fn one_run((first, length): (u64, u64)) -> String {
    match length {
        0 | 1 => first.to_string(),
        _ => format!("{first}–{}", first + length - 1),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn times_carry_their_unit() {
        assert_eq!(instant(Time(13_094_999)), "13.094 s");
        assert_eq!(short_instant(Time(20_000_000)), "20 s");
        assert_eq!(short_instant(Time(0)), "0 s");
        assert_eq!(short_instant(Time(3_599_500_000)), "3599.5 s");
        assert_eq!(short_instant(Time(7_498_744_000)), "2:04:58");
        let coarse = [12_345_678, 754_000_000, 3_600_000_000_000].map(Time).map(coarse_instant);
        assert_eq!(coarse, ["12.3 s", "12.5 min", "1,000 h"]);
        assert_eq!(duration(Micros(6_200_000)), "6.2 s");
        assert_eq!(duration(Micros(300_000)), "300 ms");
        assert_eq!(duration(Micros(7)), "7 µs");
        assert_eq!(rough_duration(Micros(6_249_000)), "6.2 s");
    }

    #[test]
    fn lists_and_runs() {
        assert_eq!(list(&[NodeId(1), NodeId(3)]), "[1, 3]");
        assert_eq!(list(&[]), "[]");
        assert_eq!(runs(&[(12, 3), (20, 1)], 4), "12–14, 20");
        assert_eq!(runs(&[(1, 1), (3, 1), (5, 1)], 2), "1, 3, …");
    }
}
