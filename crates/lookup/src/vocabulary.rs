//! A sentence as the things that it speaks of, whatever its language and its choice of words.

use crate::chinese::simplified;
use crate::sections::sections;
use highwater_scenario::keys;
use highwater_words::is_ideograph;
use std::collections::BTreeMap;
use std::sync::LazyLock;

const PHRASE_PIECES_MAX: usize = 5;

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Term {
    /// The first word of its line in the vocabulary, or else its own stem.
    name: String,
    pub kind: Kind,
}

/// Its section of the vocabulary.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Kind {
    Filler,
    Thing,
    Unknown,
    Common,
    Telling,
    Foreign,
}

impl Term {
    /// How much it says about the subject of a question.
    pub fn weight(&self) -> usize {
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

/// Makes one word of each identifier, such as `Local_Inconsistent`, since its parts are no prose.
/// Kafka's own settings, topics and terms stay as they are.
pub fn with_whole_names(text: &str) -> String {
    const JOINTS: [char; 3] = ['_', '.', ':'];
    let words = text.split_inclusive(|c: char| !c.is_ascii_alphanumeric() && !JOINTS.contains(&c));
    let whole = |word: &str| {
        let name = word.trim_matches(|c: char| !c.is_ascii_alphanumeric());
        let is_term = name == name.to_lowercase() && PHRASES.contains_key(&pieces(name).join(" "));
        let is_own = is_term || keys::find(name).is_some() || word.starts_with("__");
        let stays = is_own || !name.starts_with(char::is_alphabetic);
        if stays { word.to_owned() } else { word.replace(name, &name.replace(JOINTS, "")) }
    };
    words.map(whole).collect()
}

/// Each term of a text once, without fillers and numbers. The longest phrase counts.
pub fn terms(text: &str) -> Vec<Term> {
    let (pieces, mut terms) = (pieces(text), Vec::new());
    let mut rest = pieces.as_slice();
    while let Some(first) = rest.first() {
        let mut lengths = (1..=rest.len().min(PHRASE_PIECES_MAX)).rev();
        let known = lengths.find_map(|n| Some((n, PHRASES.get(&rest[..n].join(" "))?.clone())));
        let (length, term) =
            known.unwrap_or_else(|| (1, Term { name: first.clone(), kind: Kind::Unknown }));
        if term.kind != Kind::Filler && !terms.contains(&term) {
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
    for ending in ["s", "ing", "ed", "e"] {
        word = word.strip_suffix(ending).filter(|rest| rest.len() >= 3).unwrap_or(word);
    }
    let mut letters: Vec<char> = word.replace('y', "i").chars().collect();
    letters.dedup();
    String::from_iter(letters)
}
