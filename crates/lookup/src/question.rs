//! Finds the answer to a question or a symptom in words. An answer must account for much of the
//! question: one shared word isn't enough.

use crate::catalogue;
use crate::entry::Error;
use crate::sections::{Section, sections};
use crate::vocabulary::{Kind, Term, terms, with_whole_names};
use highwater_scenario::keys;
use highwater_scenario::presets::{self, Preset};
use highwater_words::{Lang, is_ideograph};
use std::sync::LazyLock;

/// A longer text is no question.
pub const CHARACTERS_MAX: usize = 2_000;
const ANSWERS: [&str; 2] =
    [include_str!("../catalogue/answers.txt"), include_str!("../catalogue/glossary.txt")];
/// One sentence of several needs this score: `I have a topic` asks nothing.
const SENTENCE_SCORE_MIN: usize = 9;
/// The weight of the words beside a setting's name, in a question about only that.
const BESIDE_SETTING_MAX: usize = 3;

#[derive(Default)]
pub struct Fit {
    pub question: Option<&'static str>,
    pub sentence: Option<String>,
    /// The entry for a symptom such as a full disk.
    pub error: Option<&'static Error>,
    pub examples: Vec<&'static Preset>,
}

struct Candidate {
    section: Section,
    error: Option<&'static Error>,
    /// A question needs one term of each part of a pattern.
    patterns: Vec<Vec<Vec<Term>>>,
}

static CANDIDATES: LazyLock<Vec<Candidate>> = LazyLock::new(|| {
    let errors = catalogue::get().errors.iter().map(|error| (error.section, Some(error)));
    let answers = ANSWERS.into_iter().flat_map(sections).map(|section| (section, None));
    let part = |part: &str| part.split('/').flat_map(terms).collect();
    let candidates = errors.chain(answers).filter_map(|(section, error)| {
        let patterns = section.value("asks")?.split(" | ");
        let patterns = patterns.map(|it| it.split(' ').map(part).collect()).collect();
        Some(Candidate { section, error, patterns })
    });
    candidates.collect()
});

impl Candidate {
    /// Higher for a better fit; `None` for a poor one.
    fn score(&self, asked: &[Term]) -> Option<usize> {
        self.patterns.iter().filter_map(|pattern| self.score_of(pattern, asked)).max()
    }

    fn score_of(&self, pattern: &[Vec<Term>], asked: &[Term]) -> Option<usize> {
        let (mut rest, mut matched) = (asked.to_vec(), Vec::new());
        for part in pattern {
            matched.push(rest.remove(rest.iter().position(|term| part.contains(term))?));
        }
        let others = weight(&rest);
        let said = terms(&["en", "hans"].map(|key| self.section.needed(key)).join(" "));
        rest.retain(|term| !said.contains(term) && !pattern.iter().any(|it| it.contains(term)));
        let covered = weight(asked) - weight(&rest);
        let has_thing = asked.iter().any(|term| term.kind == Kind::Thing);
        rest.retain(|term| term.kind != Kind::Thing);
        let (missed, kind) = (weight(&rest), matched.iter().map(|term| term.kind).max()?);
        let is_about_more = rest.iter().any(|it| it.kind == Kind::Telling) && 2 * missed > covered;
        // The less likely a pattern is to fit by chance, the more else a question may say.
        let fits = match (kind, pattern.len()) {
            (Kind::Thing | Kind::Common, _) if is_about_more => false,
            (Kind::Telling, 2..) | (_, 4..) => missed <= 2 * covered,
            (Kind::Telling, _) => missed < covered + if has_thing { covered / 2 } else { 0 },
            (_, 1) => others <= 1,
            (Kind::Thing, _) => missed <= covered / 3,
            (_, 2) if covered == weight(&matched) => missed < covered,
            _ => missed <= covered,
        };
        // In `3 partitions, add a consumer`, nobody adds partitions.
        let is_phrase = pattern.len() > 1 && asked.windows(matched.len()).any(|it| it == matched);
        fits.then_some(
            weight(&matched) + covered + usize::from(is_phrase) + usize::from(kind > Kind::Thing),
        )
    }

    fn fit(&self, lang: Lang) -> Fit {
        let question = self.section.needed("question").split(" | ").nth(lang as usize);
        if self.error.is_some() {
            return Fit { question, error: self.error, ..Fit::default() };
        }
        let ids = self.section.title.split_whitespace();
        Fit {
            question,
            sentence: Some(self.section.sentence().get(lang).to_owned()),
            error: None,
            examples: ids.map(|id| presets::find(id).expect("it is an example")).collect(),
        }
    }
}

fn weight(terms: &[Term]) -> usize {
    terms.iter().map(Term::weight).sum()
}

/// The words of a log or of a file of settings would fit answers by chance.
pub fn is_prose(text: &str) -> bool {
    let is_sentence = |line: &&str| {
        line.contains(is_ideograph) || line.split_whitespace().count() > 3 && !line.contains('#')
    };
    let lines = || text.lines().filter(|line| !line.trim().is_empty());
    let is_log =
        || ["[", "|", "{", "ERROR", "WARN", "INFO", "Local: "].iter().any(|it| text.contains(it));
    let is_file_name = !text.contains(' ') && (text.ends_with(".log") || text.ends_with(".txt"));
    !text.is_empty()
        && !is_file_name
        && text.chars().nth(CHARACTERS_MAX).is_none()
        && (text.ends_with(['?', '？']) || !is_log())
        && (lines().count() == 1 || 2 * lines().filter(is_sentence).count() >= lines().count())
}

pub fn fit(written: &str, lang: Lang) -> Fit {
    let text = &with_whole_names(written);
    let mut asked = terms(text);
    // `Kafka` is the subject only of a question that has no other.
    if asked.is_empty() && text.to_ascii_lowercase().contains("kafka") {
        asked = terms("architecture");
    }
    let searched = presets::search(text);
    let titled = searched.iter().find(|it| is_title(&asked, it, lang)).map(|&preset| {
        let title = preset.title.get(lang);
        let joint = if title.ends_with(['?', '？']) { " " } else { ": " };
        let sentence = [title, joint, preset.summary.get(lang)].concat().replace("？ ", "？");
        Fit { sentence: Some(sentence), examples: vec![preset], ..Fit::default() }
    });
    let setting = setting(text, &asked, lang);
    let found = titled.or_else(|| best(text, &asked).map(|it| it.fit(lang)));
    match (found, setting) {
        (Some(found), None) => found,
        (Some(found), Some((name, _))) if found.sentence.iter().any(|it| it.contains(name)) => {
            found
        }
        (_, Some((_, said))) => Fit { sentence: Some(said), examples: searched, ..Fit::default() },
        (None, None) if is_term(text) && text == written => {
            Fit { examples: searched, ..Fit::default() }
        }
        (None, None) => Fit::default(),
    }
}

/// The best answer to the whole text, or else to a sentence or clause. The first of equals wins.
fn best(text: &str, asked: &[Term]) -> Option<&'static Candidate> {
    let of = |asked: &[Term]| {
        let scored = CANDIDATES.iter().rev().filter_map(|it| Some((it.score(asked)?, it)));
        scored.max_by_key(|it| it.0)
    };
    let of_sentence = || {
        let sentences = text.split(['?', '？', '。', '\n']).flat_map(|it| it.split(". "));
        let sentences = sentences.flat_map(|it| it.split([',', '，']).chain([it]));
        let fitting =
            sentences.filter_map(|it| of(&terms(it))).filter(|it| it.0 >= SENTENCE_SCORE_MIN);
        fitting.max_by_key(|it| it.0)
    };
    let is_ours = asked.iter().all(|term| term.kind != Kind::Foreign);
    of(asked).or_else(of_sentence).filter(|_| is_ours).map(|it| it.1)
}

fn is_title(asked: &[Term], preset: &Preset, lang: Lang) -> bool {
    asked.len() > 2 && terms(&with_whole_names(preset.title.get(lang))) == asked
}

/// The name of a setting and what it does, if the text asks for no more than that.
fn setting(text: &str, asked: &[Term], lang: Lang) -> Option<(&'static str, String)> {
    let words = text.split(|c: char| !c.is_ascii_alphanumeric() && c != '.');
    let key = words.filter_map(|it| keys::find(it.trim_end_matches('.'))).find(|key| !key.own)?;
    let (colon, stop) = if lang == Lang::En { (": ", ".") } else { ("：", "。") };
    let sentence = format!("`{}`{colon}{}{stop}", key.name, key.doc.get(lang));
    let is_all = weight(asked) <= weight(&terms(key.name)) + BESIDE_SETTING_MAX;
    (key.name.contains('.') && is_all).then_some((key.name, sentence))
}

/// Whether it is a word or two to search the examples for, such as `KIP-101`, and no class.
fn is_term(text: &str) -> bool {
    let humps = text.as_bytes().windows(2);
    text.split_whitespace().count() <= 2
        && text.matches(is_ideograph).count() <= 4
        && humps.filter(|it| it[0].is_ascii_lowercase() && it[1].is_ascii_uppercase()).count() < 2
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn questions_find_their_answers() {
        let mut wrong = Vec::new();
        let rows = include_str!("../tests/questions.txt").lines().skip(1);
        for (id, questions) in rows.filter_map(|row| row.split_once(": ")) {
            for text in questions.split(" | ") {
                let found = best(text, &terms(text)).map_or("nothing", |it| it.section.id);
                wrong.extend((found != id).then(|| format!("{found}, not {id}: {text}")));
            }
        }
        assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    }

    #[test]
    fn answers_are_complete_in_every_language() {
        for it in CANDIDATES.iter() {
            let id = it.section.id;
            assert!(it.patterns.iter().flatten().all(|part| !part.is_empty()), "{id}");
            let [english, chinese @ ..] = Lang::ALL.map(|(lang, _)| {
                let Fit { question, sentence, .. } = it.fit(lang);
                let is_entry = sentence.is_none();
                let text = [question.expect(id), &sentence.unwrap_or_default()].join(" ");
                assert!(is_entry || crate::language(&text, Lang::En) == lang, "{text}");
                let code = text.split('`').skip(1).step_by(2).map(str::to_owned);
                code.collect::<std::collections::BTreeSet<_>>()
            });
            assert!(chinese.iter().all(|code| *code == english), "{id}");
        }
    }
}
