//! Random numbers: one stream per purpose, so that one part's draws don't affect another's.

use core::hint::cold_path;
use highwater_protocol::random::{GAMMA, SplitMix64, mix};

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Purpose {
    Jitter = 1,
    /// When a broker's periodic tasks run.
    Phase = 2,
    /// A client's own jitter (R2.31).
    Client = 3,
    /// Where the controller places replicas (R6.50).
    Placement = 4,
    /// How much unflushed data a host loses in a power loss (R8.2).
    PowerLoss = 5,
    /// When a voter of the controllers' quorum starts an election (R6.61).
    Quorum = 7,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Rng(SplitMix64);

impl Rng {
    /// The stream of a run's `seed` for a purpose and, where there are many of a kind, an index.
    pub fn stream(seed: u64, purpose: Purpose, index: u64) -> Rng {
        let purpose = mix((purpose as u64).wrapping_mul(GAMMA));
        Rng(SplitMix64::new(mix(seed ^ mix(purpose ^ index.wrapping_mul(GAMMA)))))
    }

    pub(crate) fn draw(&mut self) -> u64 {
        self.0.next_u64()
    }

    /// A number below `limit`, which is not 0. The bias is at most one part in 2^32.
    pub fn below(&mut self, limit: u64) -> u64 {
        debug_assert!(limit > 0, "no number is below 0");
        let drawn = self.draw();
        match u32::try_from(limit) {
            Ok(limit) => ((drawn >> 32) * u64::from(limit)) >> 32,
            Err(_) => {
                cold_path();
                drawn % limit
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn equals_the_published_generator() {
        // The first outputs for the seed 1234567, as in Rosetta Code's task on SplitMix64.
        let mut rng = Rng(SplitMix64::new(1_234_567));
        let drawn: Vec<u64> = (0..3).map(|_| rng.draw()).collect();
        assert_eq!(
            drawn,
            [6_457_827_717_110_365_317, 3_203_168_211_198_807_973, 9_817_491_932_198_370_423]
        );
    }

    #[test]
    fn streams_differ_by_seed_purpose_and_index() {
        let firsts = [
            Rng::stream(1, Purpose::Jitter, 0),
            Rng::stream(2, Purpose::Jitter, 0),
            Rng::stream(1, Purpose::Phase, 0),
            Rng::stream(1, Purpose::Jitter, 1),
        ];
        for (i, a) in firsts.iter().enumerate() {
            assert!(firsts.iter().skip(i + 1).all(|b| a != b));
        }
    }

    #[test]
    fn stays_below_its_limit_and_reaches_it() {
        let mut rng = Rng(SplitMix64::new(7));
        let drawn: Vec<u64> = (0..1_000).map(|_| rng.below(3)).collect();
        assert!(drawn.iter().all(|n| *n < 3));
        assert!((0..3).all(|n| drawn.contains(&n)));
        assert!(rng.below(u64::MAX) < u64::MAX);
        assert_eq!(rng.below(1), 0);
    }
}
