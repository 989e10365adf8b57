//! Waiting longer after each failure, with jitter.

use crate::random::SplitMix64;
use crate::time::{Micros, Time};
use crate::wait::Timeout;

/// How long to wait after the n-th failure (class `ExponentialBackoff`; KIP-580, R2.31).
///
/// Twice as long each time, up to 20 % more or less by chance, never more than `max`. Constant and
/// without jitter if `max` leaves no room to grow.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub(crate) struct ExponentialBackoff {
    initial: Micros,
    max: Micros,
}

impl ExponentialBackoff {
    /// From `initial` after the first failure up to `max`.
    pub(crate) fn new(initial: Micros, max: Micros) -> ExponentialBackoff {
        ExponentialBackoff { initial: Micros(initial.0.min(max.0)), max }
    }

    pub(crate) fn delay(&self, failures: u32, rng: &mut SplitMix64) -> Micros {
        if self.initial == self.max {
            return self.initial;
        }
        let grown = self.grown(failures).0;
        // 80.000 % to 120.000 %.
        let permille = 80_000 + u64::from(rng.below(40_001));
        Micros((grown.saturating_mul(permille) / 100_000).min(self.max.0))
    }

    fn grown(&self, failures: u32) -> Micros {
        Micros(self.initial.0.saturating_mul(1 << failures.min(40))).min(self.max)
    }

    /// The timer of a pause after so many `failures`, if the pause is longer than any default one.
    pub(crate) fn timeout(
        &self,
        [initial, max]: [&'static str; 2],
        failures: u32,
        due: Time,
    ) -> Option<Timeout> {
        let grown = self.grown(failures.saturating_sub(1));
        let (setting, length) =
            if grown == self.max { (max, self.max) } else { (initial, self.initial) };
        (grown > Micros::from_secs(1))
            .then(|| Timeout { length, ..Timeout::until(setting, grown, due) })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn grows_to_its_limit_and_stays_within_the_jitter() {
        let backoff = ExponentialBackoff::new(Micros::from_millis(100), Micros::from_millis(1_000));
        let mut rng = SplitMix64::new(7);
        for failures in 0..60 {
            let grown = (100_000u64 << failures.min(20)).min(1_000_000);
            for _ in 0..100 {
                let delay = backoff.delay(failures, &mut rng).0;
                assert!(delay >= grown * 8 / 10);
                assert!(delay <= (grown * 12 / 10).min(1_000_000));
            }
        }
    }

    #[test]
    fn is_constant_without_room_to_grow() {
        let delay = Micros::from_millis(200);
        let backoff = ExponentialBackoff::new(delay, delay);
        assert_eq!(backoff.delay(9, &mut SplitMix64::new(1)), delay);
        assert_eq!(ExponentialBackoff::new(Micros(5), Micros(3)).initial, Micros(3));
    }
}
