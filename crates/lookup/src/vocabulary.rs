//! A sentence as the things that it speaks of, whatever its language and its choice of words.

use crate::chinese::simplified;
use crate::sections::sections;
use highwater_words::is_ideograph;
use std::collections::BTreeMap;
use std::sync::LazyLock;

const PHRASE_PIECES_MAX: usize = 5;

#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Term {
    /// The first word of its line in the vocabulary, or else its own stem.
    name: String,
    pub kind: Kind,
}

/// Its section of the vocabulary.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) enum Kind {
    Filler,
    Task,
    Thing,
    Unknown,
    Common,
    Telling,
    Foreign,
}

impl Term {
    pub(crate) fn name(&self) -> &str {
        &self.name
    }

    /// How much it says about the subject of a question.
    pub(crate) fn weight(&self) -> usize {
        match self.kind {
            // Most Chinese words have two characters.
            Kind::Unknown if !self.name.is_ascii() => 1,
            Kind::Telling => 4,
            _ => 2,
        }
    }
}

static PHRASES: LazyLock<BTreeMap<String, Term>> = LazyLock::new(|| {
    let mut phrases = BTreeMap::new();
    for section in sections(include_str!("../catalogue/vocabulary.txt")) {
        let kind = match section.id {
            "fillers" => Kind::Filler,
            "tasks" => Kind::Task,
            "things" => Kind::Thing,
            "common" => Kind::Common,
            "telling" => Kind::Telling,
            _ => Kind::Foreign,
        };
        for (name, others) in section.lines() {
            for phrase in others.split_whitespace().chain([name]) {
                phrases.insert(pieces(phrase).join(" "), Term { name: name.to_owned(), kind });
            }
        }
    }
    phrases
});

pub(crate) fn weight(terms: &[Term]) -> usize {
    terms.iter().map(Term::weight).sum()
}

pub(crate) fn is_phrase(text: &str) -> bool {
    PHRASES.contains_key(&pieces(text).join(" "))
}

/// Whether it is a phrase or a part of one, as `in-sync` is.
pub(crate) fn is_within_phrase(text: &str) -> bool {
    let part = format!(" {} ", pieces(text).join(" "));
    PHRASES.keys().any(|phrase| format!(" {phrase} ").contains(&part))
}

/// Whether it asks how to do something, or what is wrong.
pub(crate) fn has_task(text: &str) -> bool {
    all_terms(text).iter().any(|term| term.kind == Kind::Task)
}

/// Each term of a text once, without fillers and numbers. The longest phrase counts.
pub(crate) fn terms(text: &str) -> Vec<Term> {
    all_terms(text).into_iter().filter(|term| term.kind > Kind::Task).collect()
}

fn all_terms(text: &str) -> Vec<Term> {
    let (pieces, mut terms) = (pieces(text), Vec::new());
    let mut rest = pieces.as_slice();
    while let Some(first) = rest.first() {
        let mut lengths = (1..=rest.len().min(PHRASE_PIECES_MAX)).rev();
        let known = lengths.find_map(|n| Some((n, PHRASES.get(&rest[..n].join(" "))?.clone())));
        let (length, term) =
            known.unwrap_or_else(|| (1, Term { name: first.clone(), kind: Kind::Unknown }));
        if !terms.contains(&term) {
            terms.push(term);
        }
        rest = &rest[length..];
    }
    terms
}

/// The stems of words, and single Chinese characters.
fn pieces(text: &str) -> Vec<String> {
    let is_letter = |c: &char| c.is_alphabetic() && !is_ideograph(*c);
    let characters: Vec<char> = text.to_ascii_lowercase().chars().collect();
    let piece = |run: &[char]| match run[0] {
        c if is_ideograph(c) => Some(simplified(c).to_string()),
        c => is_letter(&c).then(|| stem(&String::from_iter(run))),
    };
    characters.chunk_by(|a, b| is_letter(a) && is_letter(b)).filter_map(piece).collect()
}

/// The same for `stop`, `stops` and `stopped`, or for `retry` and `retries`.
fn stem(mut word: &str) -> String {
    // Its stem would be that of `sync`.
    if word == "since" {
        return word.to_owned();
    }
    for ending in ["s", "ing", "ed", "e"] {
        word = word.strip_suffix(ending).filter(|rest| rest.len() >= 3).unwrap_or(word);
    }
    let mut letters: Vec<char> = word.replace('y', "i").chars().collect();
    letters.dedup();
    String::from_iter(letters)
}
