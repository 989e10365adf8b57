//! Figures and words as both sides show them.

pub use highwater_chart::svg::Num;
pub use highwater_explain::message::figures;
pub use highwater_explain::message::figures::{count, duration, instant};
use std::ops::Range;

/// A share given in millionths: `98.4 %`; less than the whole never reads as the whole.
pub fn share(ppm: u64) -> String {
    let tenths = (ppm + 500) / 1_000;
    let tenths = if ppm < 1_000_000 { tenths.min(999) } else { tenths };
    match tenths % 10 {
        0 => format!("{} %", tenths / 10),
        rest => format!("{}.{rest} %", tenths / 10),
    }
}

/// A range of numbers: `812–831`.
pub fn numbers(first: u64, how_many: u64) -> String {
    match how_many {
        0 | 1 => first.to_string(),
        _ => format!("{first}–{}", first + how_many - 1),
    }
}

/// Where a word first stands by itself, perhaps in the plural, and not as a part of a name.
pub fn find_word(text: &str, word: &str) -> Option<Range<usize>> {
    let joins = |c: char| c.is_ascii_alphanumeric() || "_-/".contains(c);
    text.match_indices(word).find_map(|(start, _)| {
        let end = start
            + word.len()
            + usize::from(word.is_ascii() && text[start + word.len()..].starts_with('s'));
        let (before, after) = (&text[..start], &text[end..]);
        let is_part = before.ends_with(joins)
            || before.ends_with('.')
            || after.strip_prefix('.').unwrap_or(after).starts_with(joins);
        (!is_part || !word.is_ascii()).then_some(start..end)
    })
}

#[cfg(test)]
mod tests {
    use super::find_word;

    #[test]
    fn a_word_is_found_alone_and_not_in_a_name() {
        assert_eq!(find_word("its session (broker.session.timeout.ms)", "session"), Some(4..11));
        assert_eq!(find_word("broker.session.timeout.ms, leaderless", "session"), None);
        assert_eq!(find_word("leaderless", "leader"), None);
        assert_eq!(find_word("Two replicas. Then", "replica"), Some(4..12));
        assert_eq!(find_word("3 个副本", "副本"), Some(5..11));
    }
}
