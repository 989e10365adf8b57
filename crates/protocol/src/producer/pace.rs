//! Records at a steady pace.

use super::{Producer, Timer};
use crate::io::Outbox;
use crate::time::{Micros, Period, Time};

/// A record each interval, until enough are sent.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct Pace {
    period: Period,
    /// The part of a microsecond by which the next record is due after `next`.
    behind: u32,
    /// When the next record is due; [`Time::NEVER`] if none is.
    next: Time,
    left: u64,
}

impl Default for Pace {
    fn default() -> Self {
        Pace { period: Period::default(), behind: 0, next: Time::NEVER, left: 0 }
    }
}

impl Pace {
    /// `count` records, the first at `now`; none without an interval.
    pub(crate) fn new(now: Time, interval: Option<Micros>, fraction: u32, count: u64) -> Pace {
        match interval {
            Some(interval) if count > 0 => {
                // Without a pause between records there would be no end to them.
                let period = Period { whole: interval.max(Micros(1)), fraction };
                Pace { period, behind: 0, next: now, left: count }
            }
            _ => Pace::default(),
        }
    }

    fn take(&mut self, now: Time) -> bool {
        if now < self.next {
            return false;
        }
        debug_assert!(self.left > 0);
        // `u64::MAX` stands for no end.
        if self.left != u64::MAX {
            self.left -= 1;
        }
        let (behind, carry) = self.behind.overflowing_add(self.period.fraction);
        let next = self.next + self.period.whole + Micros(carry.into());
        (self.next, self.behind) = (if self.left == 0 { Time::NEVER } else { next }, behind);
        true
    }
}

impl Producer {
    pub(super) fn set_pace(&mut self, pace: Pace) {
        self.pace = pace;
        self.timers.set(Timer::Pace as usize, pace.next);
    }

    pub(super) fn send_at_pace(&mut self, out: &mut Outbox) {
        if out.now() < self.pace.next {
            return;
        }
        let cause = out.cause();
        while self.pace.take(out.now()) {
            let place = self
                .keys
                .place(self.next_value)
                .unwrap_or_else(|| self.sticky_partition(out.now()));
            self.send(place, 1, out);
            out.resume(cause);
        }
        self.timers.set(Timer::Pace as usize, self.pace.next);
    }
}
