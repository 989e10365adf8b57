//! Durations, rates and sizes as people write them. Whole numbers only inside.

use highwater_protocol::{Micros, Period};
use std::fmt;

highwater_words::words! {
    pub enum TimeUnit {
        Micro = "us",
        Milli = "ms",
        Second = "s",
        Minute = "m",
        Hour = "h",
        Day = "d",
    }
}

impl TimeUnit {
    fn micros(self) -> u64 {
        [1, 1_000, 1_000_000, 60_000_000, 3_600_000_000, 86_400_000_000][self as usize]
    }

    /// Its word, or another short one that people use.
    fn read(word: &str) -> Option<TimeUnit> {
        match word {
            "sec" => Some(TimeUnit::Second),
            "min" => Some(TimeUnit::Minute),
            _ => TimeUnit::from_word(word),
        }
    }

    /// The unit that a word spells out, such as `seconds`, or abbreviates.
    pub(crate) fn meant_by(word: &str) -> Option<TimeUnit> {
        TimeUnit::read(word).or(match word.to_ascii_lowercase().trim_end_matches('s') {
            "millisecond" | "milli" | "msec" => Some(TimeUnit::Milli),
            "second" | "sec" => Some(TimeUnit::Second),
            "minute" | "min" => Some(TimeUnit::Minute),
            "hour" | "hr" => Some(TimeUnit::Hour),
            "day" => Some(TimeUnit::Day),
            _ => None,
        })
    }
}

/// A length of time with the unit it was written in: `2s`, `4900ms`, `1.5m`.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Duration {
    pub micros: u64,
    pub unit: TimeUnit,
}

impl Duration {
    /// Longest a script may name: 1000 hours.
    pub(crate) const MAX_MICROS: u64 = 1_000 * 3_600_000_000;

    /// Reads a number with a unit, or several such as `1m30s`, which take the last unit. `None` if
    /// there is no number or no unit, if it is finer than a microsecond or longer than
    /// [`Duration::MAX_MICROS`].
    pub fn parse(text: &str) -> Option<Duration> {
        let (micros, unit) = Self::exact(text)?;
        let micros = u64::try_from(micros).ok().filter(|micros| *micros <= Self::MAX_MICROS)?;
        Some(Duration { micros, unit })
    }

    /// Whether a text is a number with a unit, and only too much.
    pub(crate) fn is_too_long(text: &str) -> bool {
        Self::exact(text).is_some_and(|(micros, _)| micros > u128::from(Self::MAX_MICROS))
    }

    /// Each unit must be smaller than the one before.
    fn exact(mut text: &str) -> Option<(u128, TimeUnit)> {
        let (mut sum, mut last) = (0, None);
        while !text.is_empty() {
            let is_number = |c: char| c.is_ascii_digit() || c == '.';
            let (number, rest) = text.split_at(text.find(|c| !is_number(c))?);
            let (unit, rest) = rest.split_at(rest.find(is_number).unwrap_or(rest.len()));
            let unit = TimeUnit::read(unit).filter(|unit| last.is_none_or(|last| *unit < last))?;
            let (number, scale) = decimal(number)?;
            let product = u128::from(number) * u128::from(unit.micros());
            sum += (product % u128::from(scale) == 0).then(|| product / u128::from(scale))?;
            (text, last) = (rest, Some(unit));
        }
        Some((sum, last?))
    }

    /// In the largest unit that gives a whole number or at most three decimals, seconds at most.
    pub fn from_micros(micros: u64) -> Duration {
        let unit = match micros {
            us if us % 1_000 != 0 => TimeUnit::Micro,
            us if us >= 1_000_000 || us == 0 => TimeUnit::Second,
            _ => TimeUnit::Milli,
        };
        Duration { micros, unit }
    }

    /// Another time in the same unit, if it takes at most three decimals there.
    pub fn with_micros(self, micros: u64) -> Duration {
        let unit = self.unit.micros();
        let fits = (micros % unit * 1_000).is_multiple_of(unit);
        if fits { Duration { micros, ..self } } else { Duration::from_micros(micros) }
    }
}

impl From<Duration> for Micros {
    fn from(duration: Duration) -> Micros {
        Micros(duration.micros)
    }
}

impl fmt::Display for Duration {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (name, unit) = (self.unit.word(), self.unit.micros());
        let (whole, mut rest) = (self.micros / unit, self.micros % unit);
        if rest == 0 {
            return write!(f, "{whole}{name}");
        }
        let mut digits = String::new();
        while rest != 0 && digits.len() < 10 {
            rest *= 10;
            digits.push(char::from(b'0' + (rest / unit) as u8));
            rest %= unit;
        }
        match rest {
            0 => write!(f, "{whole}.{digits}{name}"),
            // No finite decimal in this unit (1 us in minutes): cannot come from `parse`.
            _ => write!(f, "{}us", self.micros),
        }
    }
}

/// Records per unit of time: `100/s`, `30/m`, `0.5/s`.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Rate {
    /// The number, without its decimal point.
    pub number: u64,
    /// A power of ten to divide it by.
    pub scale: u64,
    pub unit: TimeUnit,
}

impl Rate {
    /// Reads `100/s`. `None` unless it is a number above zero, a slash and a unit of time, and at
    /// most 100,000 records a second.
    pub fn parse(text: &str) -> Option<Rate> {
        let (number, unit) = text.split_once('/')?;
        let (mut number, mut scale) = decimal(number)?;
        while scale > 1 && number % 10 == 0 {
            (number, scale) = (number / 10, scale / 10);
        }
        let unit = TimeUnit::read(unit)?;
        let rate = Rate { number, scale, unit };
        (number > 0 && rate.period().whole.0 >= 10).then_some(rate)
    }

    /// Time from one record to the next.
    pub(crate) fn period(self) -> Period {
        Period::of(self.number, u128::from(self.unit.micros()) * u128::from(self.scale))
    }

    /// Time from one record to the next, rounded to whole microseconds.
    pub fn interval(self) -> Micros {
        let unit = u128::from(self.unit.micros()) * u128::from(self.scale);
        let number = u128::from(self.number.max(1));
        Micros(u64::try_from((unit + number / 2) / number).unwrap_or(u64::MAX))
    }
}

impl fmt::Display for Rate {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (whole, rest) = (self.number / self.scale, self.number % self.scale);
        write!(f, "{whole}")?;
        if self.scale > 1 {
            let width = self.scale.ilog10() as usize;
            let digits = format!("{rest:0width$}");
            let digits = digits.trim_end_matches('0');
            if !digits.is_empty() {
                write!(f, ".{digits}")?;
            }
        }
        write!(f, "/{}", self.unit.word())
    }
}

/// Reads a size: plain bytes, or a number with `B`, `kB`, `MB`, `GB`, `TB` (powers of 1000) or
/// `KiB`, `MiB`, `GiB`, `TiB` (powers of 1024).
pub(crate) fn parse_size(text: &str) -> Option<u64> {
    let split = text.find(|c: char| !c.is_ascii_digit() && c != '.').unwrap_or(text.len());
    let unit: u64 = match &text[split..] {
        "" | "B" => 1,
        "kB" => 1_000,
        "MB" => 1_000_000,
        "GB" => 1_000_000_000,
        "TB" => 1_000_000_000_000,
        "KiB" => 1 << 10,
        "MiB" => 1 << 20,
        "GiB" => 1 << 30,
        "TiB" => 1 << 40,
        _ => return None,
    };
    let (number, scale) = decimal(&text[..split])?;
    let product = u128::from(number) * u128::from(unit);
    let exact = product % u128::from(scale) == 0;
    exact.then(|| u64::try_from(product / u128::from(scale)).ok())?
}

/// A size as a script writes it, in the largest unit that is exact.
pub fn written_size(bytes: u64) -> String {
    let units = [(1_000_000_000, "GB"), (1_000_000, "MB"), (1 << 20, "MiB"), (1_000, "kB")];
    let exact = units.into_iter().find(|(unit, _)| bytes > 0 && bytes.is_multiple_of(*unit));
    let (unit, name) = exact.unwrap_or((1, "B"));
    format!("{}{name}", bytes / unit)
}

/// Whether it is one or more digits and nothing else.
pub(crate) fn is_whole(text: &str) -> bool {
    !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit())
}

/// A decimal number without sign as (digits, power of ten to divide by).
fn decimal(text: &str) -> Option<(u64, u64)> {
    let (whole, fraction) = text.split_once('.').unwrap_or((text, ""));
    let is_number = is_whole(whole) && (fraction.is_empty() || is_whole(fraction));
    if !is_number || fraction.len() > 9 || text.ends_with('.') {
        return None;
    }
    let scale = 10_u64.pow(fraction.len() as u32);
    let whole: u64 = whole.parse().ok()?;
    let fraction: u64 = if fraction.is_empty() { 0 } else { fraction.parse().ok()? };
    Some((whole.checked_mul(scale)?.checked_add(fraction)?, scale))
}
