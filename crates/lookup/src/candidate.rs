//! The stored questions, and how well each fits the terms of a text.

use crate::catalogue;
use crate::entry::Error;
use crate::sections::{Section, sections};
use crate::vocabulary::{Kind, Term, terms, weight};
use highwater_words::Lang;
use std::sync::LazyLock;

const ANSWERS: [&str; 2] =
    [include_str!("../catalogue/answers.txt"), include_str!("../catalogue/glossary.txt")];
/// These turn a question into another, so a pattern or the stored question must have them.
const SYMPTOMS: [&str; 5] = ["not", "fail", "stop", "slow", "down"];
/// These change no question.
const ANYWHERE: [&str; 2] = ["record", "topic"];

pub(crate) struct Candidate {
    pub section: Section,
    /// The entry, if the question is about a symptom such as a full disk.
    pub error: Option<&'static Error>,
    /// A text needs one term of each part of a pattern.
    pub patterns: Vec<Vec<Vec<Term>>>,
    /// The terms of its question, and those of its answer.
    asks: Vec<Term>,
    says: Vec<Term>,
}

/// A pattern that a text has.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Match {
    /// Whether the stored question and its answer account for all of the text.
    pub is_close: bool,
    pub score: usize,
    /// Whether the pattern is more than one word that nearly every text has.
    pub is_specific: bool,
}

pub(crate) static CANDIDATES: LazyLock<Vec<Candidate>> = LazyLock::new(|| {
    let errors = catalogue::get().errors.iter().map(|error| (error.section, Some(error)));
    let answers = ANSWERS.into_iter().flat_map(sections).map(|section| (section, None));
    let part = |part: &str| part.split('/').flat_map(terms).collect();
    let candidates = errors.chain(answers).filter_map(|(section, error)| {
        let patterns = section.value("asks")?.split(" | ");
        let patterns = patterns.map(|it| it.split(' ').map(part).collect()).collect();
        let asks = terms(section.needed("question"));
        let says = terms(&["en", "hans"].map(|key| section.needed(key)).join(" "));
        Some(Candidate { section, error, patterns, asks, says })
    });
    candidates.collect()
});

impl Candidate {
    pub(crate) fn question(&self, lang: Lang) -> &'static str {
        let mut questions = self.section.needed("question").split(" | ");
        questions.nth(lang as usize).expect("it is there in each language")
    }

    /// Its best pattern in a text. No definition is close to a text that `is_concrete`.
    pub(crate) fn matches(&self, asked: &[Term], is_concrete: bool) -> Option<Match> {
        self.patterns.iter().filter_map(|it| self.match_of(it, asked, is_concrete)).max()
    }

    /// The weight of the terms that a text shares with its question and its patterns.
    pub(crate) fn overlap(&self, asked: &[Term]) -> usize {
        asked.iter().filter(|term| self.is_about(term)).map(Term::weight).sum()
    }

    /// The same for its answer.
    pub(crate) fn mentions(&self, asked: &[Term]) -> usize {
        asked.iter().filter(|term| self.says.contains(term)).map(Term::weight).sum()
    }

    fn is_about(&self, term: &Term) -> bool {
        self.asks.contains(term) || self.patterns.iter().flatten().any(|part| part.contains(term))
    }

    fn match_of(&self, pattern: &[Vec<Term>], asked: &[Term], is_concrete: bool) -> Option<Match> {
        let (mut rest, mut matched) = (asked.to_vec(), Vec::new());
        for part in pattern {
            matched.push(rest.remove(rest.iter().position(|term| part.contains(term))?));
        }
        rest.retain(|term| !pattern.iter().any(|part| part.contains(term)));
        let is_definition = matched.iter().all(|term| term.kind == Kind::Thing);
        let is_close = match pattern.len() {
            _ if !is_definition => {
                rest.retain(|term| !self.accounts_for(term));
                // One Chinese character is less than a word.
                weight(&rest) <= 1
            }
            _ if is_concrete => false,
            1 => rest.is_empty(),
            _ => rest.iter().all(|term| term.kind == Kind::Thing && self.accounts_for(term)),
        };
        // In `3 partitions, add a consumer`, nobody adds partitions.
        let is_phrase = pattern.len() > 1 && asked.windows(matched.len()).any(|it| it == matched);
        let score = weight(&matched) + usize::from(is_phrase) + usize::from(!is_definition);
        Some(Match { is_close, score, is_specific: !is_definition || pattern.len() > 1 })
    }

    /// Whether a term beside those of a pattern leaves the question the same.
    fn accounts_for(&self, term: &Term) -> bool {
        match term.kind {
            _ if SYMPTOMS.contains(&term.name()) => self.asks.contains(term),
            Kind::Telling => self.is_about(term),
            _ => self.is_about(term) || self.says.contains(term) || ANYWHERE.contains(&term.name()),
        }
    }
}
