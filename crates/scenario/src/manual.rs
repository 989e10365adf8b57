//! The documents name every word of the language.

use crate::ast::Measure;
use crate::generation;
use crate::parse::{ACTION_WORDS, STATEMENT_WORDS};

const MANUAL: &str = include_str!("../../../docs/language.md");
const SETTINGS: &str = include_str!("../../../docs/reference/settings.md");

#[test]
fn every_word_is_in_the_manual() {
    for word in STATEMENT_WORDS.iter().chain(ACTION_WORDS) {
        assert!(MANUAL.contains(&format!("`{word} ")), "{word}");
    }
    for (_, phrase) in Measure::ALL {
        let said = [format!("`{phrase}`"), format!("`records {phrase}`")];
        assert!(said.iter().any(|phrase| MANUAL.contains(phrase)), "{phrase}");
    }
    for version in generation::known() {
        assert!(SETTINGS.contains(&format!("| {version}")), "{version}");
    }
}
