//! Things that people ask for and the language has no word for.

use super::Problem;
use super::message::Say;
use highwater_words::Texts;

/// One of them, by the end of its texts' ids. `word-instead-…` has the nearest thing that works.
/// `word-absent-…` names it, if Highwater doesn't model it at all.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Hint(pub(crate) &'static str);

impl Hint {
    fn text(self, kind: &str, texts: &Texts) -> Option<&'static str> {
        texts.word.get(&format!("{kind}_{}", self.0))
    }

    /// `words` are those that ask for it.
    pub(crate) fn problem(self, words: &str) -> Problem {
        match self.text("absent", highwater_words::texts(super::Lang::En)) {
            Some(_) => Problem::NotModelled { hint: self },
            None => Problem::OtherWords { word: words.to_owned(), hint: self },
        }
    }

    pub(crate) fn help(self, texts: &Texts) -> &'static str {
        self.text("instead", texts).unwrap_or_default()
    }
}

impl Say for Hint {
    fn say(&self, texts: &Texts) -> String {
        self.text("absent", texts).unwrap_or_default().to_owned()
    }
}
