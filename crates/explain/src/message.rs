//! What the model tells people, in every language, from one place.

pub(crate) mod actions;
mod changes;
pub mod errors;
pub mod facts;
mod families;

pub(crate) mod both_sides;
pub mod groups;
pub mod harms;
pub mod headline;
mod last_state;
pub mod luck;
pub mod rolling;
mod scope;
pub mod story;
mod transactions;
pub mod verdict;
pub(crate) mod waits;
pub(crate) mod weaker;
pub mod why;

pub use crate::figures;
pub use crate::names::{Names, Roster};
pub use highwater_words::WhyTexts as Texts;
pub use why::Sentences;

use highwater_scenario::Lang;

pub fn texts(lang: Lang) -> &'static Texts {
    highwater_words::texts(lang).why
}

/// Two sentences as one text; in Chinese no space stands between them.
pub fn join(first: &str, second: &str) -> String {
    let space = if first.ends_with('。') { "" } else { " " };
    format!("{first}{space}{second}")
}

/// A sentence that begins with a capital letter, where its language has them.
pub(crate) fn capital(sentence: String) -> String {
    let is_chinese = || sentence.contains(highwater_words::is_ideograph);
    match sentence.chars().next() {
        Some(first)
            if first.is_ascii_lowercase() && !is_name_in_code(&sentence) && !is_chinese() =>
        {
            let mut out = first.to_ascii_uppercase().to_string();
            out.push_str(&sentence[1..]);
            out
        }
        _ => sentence,
    }
}

/// Whether the first word is the name of a topic, a partition or a setting: `orders/0`.
fn is_name_in_code(sentence: &str) -> bool {
    let word = sentence.split(' ').next().unwrap_or_default();
    word.ends_with(':') || word.contains(['/', '.', '='])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn sentences_begin_with_a_capital() {
        assert_eq!(capital("broker 1 leads".to_owned()), "Broker 1 leads");
        assert_eq!(capital("orders/0 has no leader".to_owned()), "orders/0 has no leader");
        assert_eq!(capital("orders: a setting changed".to_owned()), "orders: a setting changed");
        assert_eq!(capital("acks=0 waits for nobody".to_owned()), "acks=0 waits for nobody");
        assert_eq!(capital("自 3 s 起".to_owned()), "自 3 s 起");
        assert_eq!(capital("broker 1 崩溃".to_owned()), "broker 1 崩溃");
    }
}
