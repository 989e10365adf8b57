//! The round numbers that a value passes while it is dragged.

use highwater_protocol::Time;
use highwater_scenario::ast;
use highwater_scenario::keys::{self, Kind, Typed};
use highwater_scenario::literal::{Duration, Rate, written_size};

/// The round numbers from one power of ten to the next, in tenths.
const ROUND: [u64; 11] = [10, 15, 20, 25, 30, 40, 50, 60, 70, 80, 90];
/// One drag multiplies or divides by 100 at most, so that a slip starts no huge run.
const REACH: usize = 2 * ROUND.len();
const TIME_STEPS_MAX: u64 = 600;
const SECOND: u64 = 1_000_000;

pub(super) struct Ladder {
    /// Ascending, as a script writes them.
    pub values: Vec<String>,
    /// The index of the present one.
    pub now: usize,
}

fn read(kind: Kind, word: &str) -> Option<Typed> {
    keys::read_value(kind, &ast::Value::Word(word.to_owned()))
}

/// Whether two words mean the same, as `9s` and `9000` can.
pub(crate) fn is_same(kind: Kind, one: &str, other: &str) -> bool {
    one == other || read(kind, one).is_some_and(|one| Some(one) == read(kind, other))
}

/// In microseconds, bytes, or thousandths of a rate. "No limit" is no number.
pub(super) fn number(kind: Kind, word: &str) -> Option<u64> {
    let number = match read(kind, word)? {
        Typed::Number(number) => number,
        Typed::Time(time) => time.0,
        Typed::Rate(rate) => rate.number.checked_mul(1_000)? / rate.scale,
        _ => return None,
    };
    (number < i64::MAX as u64).then_some(number)
}

/// The reverse of [`number`]. A rate has the unit of the one that it is `like`.
fn written(kind: Kind, number: u64, like: &str) -> Option<String> {
    let word = match kind {
        Kind::OrNone(limit) => written(*limit, number, like)?,
        Kind::Count { .. } => number.to_string(),
        Kind::Bytes { .. } => written_size(number),
        Kind::Bandwidth | Kind::Throttle => format!("{}/s", written_size(number)),
        Kind::Rate => Rate { number, scale: 1_000, ..Rate::parse(like)? }.to_string(),
        Kind::Millis { .. } if !number.is_multiple_of(1_000) => return None,
        Kind::Seconds if !number.is_multiple_of(SECOND) => return None,
        _ if !number.is_multiple_of(100) => return None,
        _ => Duration::from_micros(number).to_string(),
    };
    read(kind, &word).map(|_| word)
}

/// A few values around this one, to choose from.
pub(crate) fn near(kind: Kind, word: &str) -> Vec<String> {
    let Some(Ladder { values, now }) = Ladder::around(kind, word) else { return Vec::new() };
    let is_small = matches!(kind, Kind::Count { .. }) && word.len() == 1;
    let is_round = |it: &&String| {
        is_small || matches!(it.trim_matches(|c| !('1'..='9').contains(&c)), "1" | "2" | "5")
    };
    let mut all: Vec<_> = values[..now].iter().rev().filter(is_round).take(2).cloned().collect();
    all.reverse();
    let plain = number(kind, word).and_then(|number| written(kind, number, word));
    all.push(plain.unwrap_or_else(|| word.to_owned()));
    all.extend(values[now + 1..].iter().filter(is_round).take(2).cloned());
    all
}

impl Ladder {
    /// Steps that grow with the value.
    pub(crate) fn around(kind: Kind, word: &str) -> Option<Ladder> {
        let own = number(kind, word)?;
        let large = (0..16).flat_map(|power| ROUND.map(|it| it * 10_u64.pow(power)));
        let all = (0..10).chain(large).filter_map(|it| Some((it, written(kind, it, word)?)));
        Some(Ladder::of(&all.collect::<Vec<_>>(), (own, word), REACH))
    }

    /// Even steps through a run that ends at `end`, for the time after the word `key`.
    pub(crate) fn in_run(key: &str, word: &str, end: Time) -> Option<Ladder> {
        let own = Duration::parse(word)?;
        let (mut step, last) = match key {
            "run" => (SECOND, (4 * end.0).max(60 * SECOND)),
            _ => (SECOND / 10, end.0),
        };
        while last / step > TIME_STEPS_MAX {
            step *= 10;
        }
        let times =
            (u64::from(matches!(key, "for" | "every" | "run"))..=last / step).map(|it| it * step);
        let all: Vec<_> = times.map(|it| (it, own.with_micros(it).to_string())).collect();
        Some(Ladder::of(&all, (own.micros, word), all.len()))
    }

    fn of(all: &[(u64, String)], (own, word): (u64, &str), reach: usize) -> Ladder {
        let below = all.iter().rev().filter(|it| it.0 < own).take(reach);
        let mut values: Vec<String> = below.map(|it| it.1.clone()).collect();
        let now = values.len();
        values.reverse();
        values.push(word.to_owned());
        values.extend(all.iter().filter(|it| it.0 > own).take(reach).map(|it| it.1.clone()));
        Ladder { values, now }
    }

    pub(crate) fn step(&self, steps: i32) -> &str {
        &self.values[self.now.saturating_add_signed(steps as isize).min(self.values.len() - 1)]
    }

    pub(crate) fn near(&self, stride: i32) -> Vec<String> {
        let mut all: Vec<_> = (-2..=2).map(|it| self.step(it * stride).to_owned()).collect();
        all.dedup();
        all
    }
}
