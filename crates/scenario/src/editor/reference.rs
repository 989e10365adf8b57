//! The language in short, for a page to show.

use super::hover::{describe, detail};
use super::{CompletionKind, complete, generation_of};
use crate::ast::Script;
use crate::diagnostic::Lang;
use crate::keys::{self, Levels};
use crate::parse::{ACTION_WORDS, STATEMENT_WORDS};

/// A word, what it does, and for a setting its values and its default.
pub(crate) type Entry = [String; 3];

/// The statements, the actions and what can be expected; then the settings that the script's
/// release has, by the statement that takes them. Each list has the words that come before its own.
pub fn reference(script: &Script, lang: Lang) -> Vec<(&'static str, Vec<Entry>)> {
    let generation = generation_of(script);
    let words = |all: &[&str]| {
        let entry = |word: &&str| {
            Some([(*word).to_owned(), describe(word, lang)?.to_owned(), String::new()])
        };
        all.iter().filter_map(entry).collect()
    };
    let measures = complete("expect ", "expect ".len(), lang).into_iter();
    let measures = measures.filter(|it| it.kind == CompletionKind::Measure);
    let measures = measures.map(|it| [it.label, it.detail, String::new()]).collect();
    let mut all =
        vec![("", words(STATEMENT_WORDS)), ("at 5s", words(ACTION_WORDS)), ("expect", measures)];
    for statement in
        ["producer", "consumer", "topic", "broker", "controller", "zookeeper", "link", "roll"]
    {
        let keys = Levels::of_word(statement).into_iter().flat_map(keys::at_level);
        let entries = keys.filter(|key| generation.has(key)).map(|key| {
            [key.name.to_owned(), key.doc.get(lang).to_owned(), detail(key, generation, lang)]
        });
        all.push((statement, entries.collect()));
    }
    all
}
