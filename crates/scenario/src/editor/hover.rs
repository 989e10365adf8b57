//! What stands under the pointer.

use super::{generation_of, level_of, line_at, tokens_of};
use crate::ast::Script;
use crate::diagnostic::{Lang, values};
use crate::generation::Generation;
use crate::keys::{self, Key};
use crate::lex::TokenKind;
use crate::parse::{ACTION_WORDS, STATEMENT_WORDS, parse};
use highwater_words::texts;
use std::ops::Range;

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Hover {
    /// Which bytes of the text are meant.
    pub range: Range<usize>,
    pub title: String,
    pub text: String,
    /// For a setting: its default, and what values it takes.
    pub detail: Option<String>,
}

pub fn hover(document: &str, offset: usize, lang: Lang) -> Option<Hover> {
    let (start, line) = line_at(document, offset);
    let tokens = tokens_of(document, line, start);
    let index = tokens.iter().position(|(token, _)| token.span.touches(offset))?;
    let (token, word) = tokens[index];
    if token.kind != TokenKind::Word {
        return None;
    }
    let range = token.span.range();
    let words: Vec<&str> = tokens.iter().map(|(_, word)| *word).collect();
    if index == 0 || (index == 2 && words[0] == "at") {
        return of_word(word, range, lang);
    }
    let level = level_of(&words)?;
    // A broker can be a controller too.
    let level =
        if level == keys::Levels::BROKER { level.and(keys::Levels::CONTROLLER) } else { level };
    let key = keys::find(word).filter(|key| key.levels.meets(level))?;
    Some(of_key(key, range, &parse(document).0, lang))
}

/// What is known of a setting, or of the first word of a statement, in the release of `script`. The
/// range is that of the word alone.
pub fn explain(word: &str, script: &Script, lang: Lang) -> Option<Hover> {
    let range = 0..word.len();
    match keys::find(word) {
        Some(key) => Some(of_key(key, range, script, lang)),
        None => of_word(word, range, lang),
    }
}

/// What a statement or an action does, by its first word.
pub(super) fn describe(word: &str, lang: Lang) -> Option<&'static str> {
    STATEMENT_WORDS.iter().chain(ACTION_WORDS).find(|known| **known == word)?;
    texts(lang).word.get(&word.replace('-', "_"))
}

/// The help for a word that the editor offers, from the text `word-KIND-NAME`.
pub(super) fn help_of(kind: &str, name: &str, lang: Lang) -> &'static str {
    let name = name.replace("<->", "both").replace("->", "one_way").replace(['-', ' '], "_");
    texts(lang).word.get(&format!("{kind}_{name}")).unwrap_or_default()
}

fn of_word(word: &str, range: Range<usize>, lang: Lang) -> Option<Hover> {
    let text = describe(word, lang)?.to_owned();
    Some(Hover { range, title: word.to_owned(), text, detail: None })
}

fn of_key(key: &Key, range: Range<usize>, script: &Script, lang: Lang) -> Hover {
    let (title, text) = (key.name.to_owned(), key.doc.get(lang).to_owned());
    Hover { range, title, text, detail: Some(detail(key, generation_of(script), lang)) }
}

/// Values of a setting and its default in `generation`.
pub(super) fn detail(key: &Key, generation: Generation, lang: Lang) -> String {
    let values = values(key.kind, lang);
    let default = generation.default_of(key);
    match default {
        "-" => values,
        default => texts(lang).word.default(&values, default),
    }
}

#[test]
fn every_word_is_explained() {
    for word in STATEMENT_WORDS.iter().chain(ACTION_WORDS) {
        assert!(describe(word, Lang::En).is_some(), "{word}");
    }
}
