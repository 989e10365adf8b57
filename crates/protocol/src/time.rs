//! Simulated time, in whole microseconds.

use core::fmt;
use core::ops::{Add, AddAssign, Div, Mul, Sub};

/// An instant: microseconds since the start of the run.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Time(pub u64);

/// A length of time in microseconds.
///
/// Kafka's settings are in milliseconds; fields keep Kafka's names (`..._ms`) and this type.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Micros(pub u64);

/// The time from one record to the next at a steady rate. Most rates need a part of a microsecond.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Period {
    pub whole: Micros,
    /// In units of 2^-32 microseconds.
    pub fraction: u32,
}

impl Period {
    /// The period at which `count` records take `micros`. It is rounded up, so that a record that
    /// is due on a whole microsecond isn't sent in the one before.
    pub fn of(count: u64, micros: u128) -> Period {
        Period::from_units((micros << 32).div_ceil(u128::from(count.max(1))))
    }

    /// The period of a share of the records: one in `count`.
    pub fn times(self, count: u32) -> Period {
        Period::from_units(self.units() * u128::from(count))
    }

    /// How many periods fit into a length of time.
    pub fn within(self, length: Micros) -> u64 {
        ((u128::from(length.0) << 32) / self.units().max(1 << 32)) as u64
    }

    /// Records per second, in thousandths, rounded.
    pub fn thousandths_per_second(self) -> u64 {
        let units = self.units().max(1 << 32);
        (((1_000_000_000 << 32) + units / 2) / units) as u64
    }

    fn units(self) -> u128 {
        u128::from(self.whole.0) << 32 | u128::from(self.fraction)
    }

    fn from_units(units: u128) -> Period {
        let whole = Micros(u64::try_from(units >> 32).unwrap_or(u64::MAX));
        Period { whole, fraction: units as u32 }
    }
}

impl Time {
    pub const ZERO: Time = Time(0);
    /// Later than every instant of a run: a timer that is not set.
    pub const NEVER: Time = Time(u64::MAX);

    /// The length of time from `earlier` to `self`, zero if `earlier` is later.
    pub fn since(self, earlier: Time) -> Micros {
        Micros(self.0.saturating_sub(earlier.0))
    }
}

impl Micros {
    pub const ZERO: Micros = Micros(0);
    /// As good as for ever (Kafka's `Long.MAX_VALUE` defaults).
    pub const FOREVER: Micros = Micros(u64::MAX);

    /// From milliseconds, saturating.
    pub const fn from_millis(millis: u64) -> Micros {
        Micros(millis.saturating_mul(1_000))
    }

    /// From seconds, saturating.
    pub const fn from_secs(secs: u64) -> Micros {
        Micros(secs.saturating_mul(1_000_000))
    }

    /// In whole milliseconds, rounded down.
    pub const fn as_millis(self) -> u64 {
        self.0 / 1_000
    }
}

impl Add<Micros> for Time {
    type Output = Time;
    fn add(self, length: Micros) -> Time {
        Time(self.0.saturating_add(length.0))
    }
}

impl AddAssign<Micros> for Time {
    fn add_assign(&mut self, length: Micros) {
        *self = *self + length;
    }
}

impl Sub for Time {
    type Output = Micros;
    fn sub(self, earlier: Time) -> Micros {
        debug_assert!(self >= earlier, "time runs forward");
        self.since(earlier)
    }
}

impl Add for Micros {
    type Output = Micros;
    fn add(self, other: Micros) -> Micros {
        Micros(self.0.saturating_add(other.0))
    }
}

impl Sub for Micros {
    type Output = Micros;
    fn sub(self, other: Micros) -> Micros {
        Micros(self.0.saturating_sub(other.0))
    }
}

impl Mul<u64> for Micros {
    type Output = Micros;
    fn mul(self, by: u64) -> Micros {
        Micros(self.0.saturating_mul(by))
    }
}

impl Div<u64> for Micros {
    type Output = Micros;
    fn div(self, by: u64) -> Micros {
        Micros(self.0 / by)
    }
}

impl fmt::Display for Micros {
    /// In the largest unit that needs at most three decimals: `12.5s`, `300ms`, `7us`.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (whole, rest, unit) = match self.0 {
            us if us >= 1_000_000 => (us / 1_000_000, us % 1_000_000 / 1_000, "s"),
            us if us >= 1_000 => (us / 1_000, us % 1_000, "ms"),
            us => (us, 0, "us"),
        };
        if rest == 0 {
            return write!(f, "{whole}{unit}");
        }
        let digits = format!("{rest:03}");
        write!(f, "{whole}.{}{unit}", digits.trim_end_matches('0'))
    }
}

impl fmt::Display for Time {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        Micros(self.0).fmt(f)
    }
}
