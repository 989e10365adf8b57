//! The values of a slider that is dragged over a range of time.

use crate::literal::Duration;

/// More steps would be narrower than a finger can choose on a phone.
const STEPS_MAX: u64 = 30;

/// Both ends of a range such as `2s..4s`, and round lengths between them.
pub(super) fn lengths(range: &str) -> Option<Vec<String>> {
    let (first, last) = range.split_once("..")?;
    let first = Duration::parse(first)?.micros;
    let last = Duration::parse(last)?.micros;
    let width = last.checked_sub(first).filter(|width| *width > 0)?;
    let mut steps = (3..18).flat_map(|power| [1, 2, 5].map(|digit| digit * 10_u64.pow(power)));
    let step = steps.find(|step| width / step <= STEPS_MAX)?;
    let between = (first / step + 1..last.div_ceil(step)).map(|count| count * step);
    let all = [first].into_iter().chain(between).chain([last]);
    Some(all.map(|micros| Duration::from_micros(micros).to_string()).collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_range_has_its_ends_and_round_steps() {
        let all = lengths("0s..4s").unwrap();
        assert_eq!((all.len(), &*all[0], &*all[1], &*all[20]), (21, "0s", "200ms", "4s"));
        let all = lengths("2500ms..30s").unwrap();
        assert_eq!((all.len(), &*all[0], &*all[1], &*all[28]), (29, "2.5s", "3s", "30s"));
    }

    #[test]
    fn brokers_and_lists_are_no_range_of_time() {
        for text in ["2..3", "1s,2s", "1s..2s,3s", "2s..2s", "3s..1s"] {
            assert_eq!(lengths(text), None, "{text}");
        }
    }
}
