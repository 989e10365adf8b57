//! Timers: one slot per purpose in a fixed table, so that nothing stale is ever queued.

use crate::hint::unlikely;
use crate::time::Time;

/// Declares the timers of a node as an enum `Timer`, and all of them as `TIMERS`, by their slots.
macro_rules! timers {
    ($($(#[$doc:meta])* $timer:ident,)*) => {
        #[derive(Clone, Copy, PartialEq, Eq, Debug)]
        enum Timer {
            $($(#[$doc])* $timer,)*
        }

        const TIMERS: &[Timer] = &[$(Timer::$timer),*];
    };
}
pub(crate) use timers;

/// A fixed table of timers, indexed by an enum's discriminant.
#[derive(Clone, Debug)]
pub(crate) struct TimerTable<const N: usize> {
    expires: [Time; N],
    /// Invariant: the earliest of `expires`. Asked for after every step, which mostly sets nothing.
    earliest: Time,
}

impl<const N: usize> Default for TimerTable<N> {
    fn default() -> Self {
        TimerTable { expires: [Time::NEVER; N], earliest: Time::NEVER }
    }
}

impl<const N: usize> TimerTable<N> {
    pub(crate) fn set(&mut self, slot: usize, at: Time) {
        let before = core::mem::replace(&mut self.expires[slot], at);
        if at <= self.earliest {
            self.earliest = at;
        } else if before == self.earliest {
            self.find_earliest();
        }
    }

    #[inline(never)]
    fn find_earliest(&mut self) {
        self.earliest = self.expires.iter().copied().min().unwrap_or(Time::NEVER);
    }

    /// Sets `slot` to expire at `at` unless it expires earlier already.
    pub(crate) fn set_earliest(&mut self, slot: usize, at: Time) {
        if unlikely(at < self.expires[slot]) {
            self.set(slot, at);
        }
    }

    pub(crate) fn stop(&mut self, slot: usize) {
        if self.expires[slot] != Time::NEVER {
            self.set(slot, Time::NEVER);
        }
    }

    /// When `slot` expires; [`Time::NEVER`] if it is not set.
    pub(crate) fn get(&self, slot: usize) -> Time {
        self.expires[slot]
    }

    /// Takes one expired slot at `now`, the earliest first, lower slots first among equals.
    pub(crate) fn pop_expired(&mut self, now: Time) -> Option<usize> {
        if self.earliest > now {
            return None;
        }
        let slot = self.expires.iter().position(|at| *at == self.earliest)?;
        self.stop(slot);
        Some(slot)
    }

    /// When the next slot expires; [`Time::NEVER`] if none is set.
    pub(crate) fn next_timeout(&self) -> Time {
        self.earliest
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_earliest_is_always_known() {
        let mut timers = TimerTable::<3>::default();
        assert_eq!((timers.next_timeout(), timers.pop_expired(Time(99))), (Time::NEVER, None));
        timers.set(1, Time(20));
        timers.set(2, Time(10));
        assert_eq!(timers.next_timeout(), Time(10));
        timers.set(2, Time(30));
        assert_eq!(timers.next_timeout(), Time(20));
        timers.set_earliest(2, Time(40));
        timers.set_earliest(0, Time(20));
        assert_eq!([0, 1, 2].map(|slot| timers.get(slot)), [Time(20), Time(20), Time(30)]);
        let popped: Vec<_> = std::iter::from_fn(|| timers.pop_expired(Time(30))).collect();
        assert_eq!(popped, [0, 1, 2], "earliest first, lower slots first among equals");
        timers.set(0, Time(5));
        timers.stop(0);
        assert_eq!(timers.next_timeout(), Time::NEVER);
    }
}
