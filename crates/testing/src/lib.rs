//! How many random cases a test tries, and shared scripts. Only tests use this crate.

pub mod examples;

use std::env;

/// The number of random cases for a test that usually tries `usual`.
///
/// `HIGHWATER_CASES_PERCENT` scales it: `cargo xtask test quick` sets 10, and 1000 gives ten times
/// as many.
pub fn cases(usual: u32) -> u32 {
    let percent = env::var("HIGHWATER_CASES_PERCENT");
    scaled(usual, percent.map_or(100, |it| it.parse().expect("a percentage is a whole number")))
}

/// The same for tests of random schedules, where `SCHEDULES` can name the number itself.
pub fn schedules(usual: u32) -> u32 {
    env::var("SCHEDULES").map_or_else(|_| cases(usual), |it| it.parse().expect("a whole number"))
}

fn scaled(usual: u32, percent: u32) -> u32 {
    usual.saturating_mul(percent).div_ceil(100).max(1)
}

#[cfg(test)]
mod tests {
    #[test]
    fn no_test_is_left_without_a_case() {
        let pairs = [(600, 10), (12, 10), (12, 0), (12, 100), (12, 1000)];
        assert_eq!(
            pairs.map(|(usual, percent)| super::scaled(usual, percent)),
            [60, 2, 1, 12, 120]
        );
    }
}
