//! Finds the answer to a question or a symptom in words. Only one sentence is answered, and only by
//! an answer that accounts for all of it. Any other text gets questions to choose from.

use crate::candidate::{CANDIDATES, Candidate, Match};
use crate::chinese::simplified;
use crate::entry::Error;
use crate::names::without_names;
use crate::vocabulary::{Kind, Term, has_task, terms, weight};
use highwater_scenario::keys;
use highwater_scenario::presets::{self, Preset};
use highwater_words::{Lang, is_ideograph};
use std::cmp::Reverse;

/// A longer text is no question.
pub(crate) const CHARACTERS_MAX: usize = 2_000;
const CHOICES: usize = 3;
/// So many known terms make a text one about Kafka, although it names none of Kafka's things.
const KNOWN_MIN: usize = 2;
/// Chinese joins sentences with commas. More clauses than these are several sentences.
const CLAUSES_MAX: usize = 2;
/// The weight of the words beside a setting's name, in a question about only that.
const BESIDE_SETTING_MAX: usize = 3;

#[derive(Default)]
pub(crate) struct Fit {
    pub question: Option<&'static str>,
    pub sentence: Option<String>,
    /// The entry for a symptom such as a full disk.
    pub error: Option<&'static Error>,
    pub examples: Vec<&'static Preset>,
    /// Stored questions, if none is answered.
    pub choices: Vec<&'static str>,
}

fn answer(candidate: &Candidate, lang: Lang) -> Fit {
    let question = Some(candidate.question(lang));
    if candidate.error.is_some() {
        return Fit { question, error: candidate.error, ..Fit::default() };
    }
    let ids = candidate.section.title.split_whitespace();
    Fit {
        question,
        sentence: Some(candidate.section.sentence().get(lang).to_owned()),
        examples: ids.map(|id| presets::find(id).expect("it is an example")).collect(),
        ..Fit::default()
    }
}

/// The words of a log or of a file of settings would fit answers by chance.
pub(crate) fn is_prose(text: &str) -> bool {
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

/// Whether it is one statement about a partition such as `orders-0`, as a broker logs it.
fn is_log_line(text: &str) -> bool {
    let is_partition = |word: &str| {
        let index = word.trim_end_matches([',', '.', ':']).rsplit_once('-');
        index.is_some_and(|(_, index)| index.parse::<u16>().is_ok())
    };
    text.is_ascii()
        && !text.contains('?')
        && !text.contains(". ")
        && text.split_whitespace().any(is_partition)
}

pub(crate) fn fit(written: &str, lang: Lang) -> Fit {
    if let Some(chosen) = stored(written) {
        return answer(chosen, lang);
    }
    let text = &without_names(written);
    let mut asked = terms(text);
    // Whoever sets a task, or names a topic, asks for no definition.
    let is_concrete = has_task(text) || text != written;
    // `Kafka` is the subject only of a question that has no other.
    if asked.is_empty() && text.to_ascii_lowercase().contains("kafka") && !is_concrete {
        asked = terms("architecture");
    }
    let searched = presets::search(written);
    let titled = searched.iter().find(|it| is_title(&asked, it, lang)).map(|&preset| {
        let title = preset.title.get(lang);
        let joint = if title.ends_with(['?', '？']) { " " } else { ": " };
        let sentence = [title, joint, preset.summary.get(lang)].concat().replace("？ ", "？");
        Fit { sentence: Some(sentence), examples: vec![preset], ..Fit::default() }
    });
    let setting = setting(written, &asked, lang);
    let found = titled.or_else(|| closest(text, &asked, is_concrete).map(|it| answer(it, lang)));
    match (found, setting) {
        (Some(found), None) => found,
        (Some(found), Some((name, _))) if found.sentence.iter().any(|it| it.contains(name)) => {
            found
        }
        (_, Some((_, said))) => Fit { sentence: Some(said), examples: searched, ..Fit::default() },
        (None, None) if is_term(written, text) && !searched.is_empty() => {
            Fit { examples: searched, ..Fit::default() }
        }
        (None, None) if is_log_line(written) => Fit::default(),
        (None, None) => {
            let choices = choices(text, &asked).into_iter().map(|it| it.question(lang));
            Fit { choices: choices.collect(), ..Fit::default() }
        }
    }
}

/// The stored question that the text is, in any language and with any punctuation.
fn stored(text: &str) -> Option<&'static Candidate> {
    let letters = |text: &str| -> String {
        text.to_lowercase().chars().filter(|c| c.is_alphanumeric()).map(simplified).collect()
    };
    let asked = letters(text);
    CANDIDATES
        .iter()
        .find(|it| Lang::ALL.iter().any(|(lang, _)| letters(it.question(*lang)) == asked))
}

/// The terms of each sentence. One without any, such as a greeting, doesn't count.
fn sentences(text: &str) -> Vec<Vec<Term>> {
    let ends = ['?', '？', '!', '！', ';', '；', '。', '\n'];
    let all = text.split(ends).flat_map(|it| it.split(". "));
    all.map(terms).filter(|it| !it.is_empty()).collect()
}

/// The one stored question that accounts for all of a single sentence.
fn closest(text: &str, asked: &[Term], is_concrete: bool) -> Option<&'static Candidate> {
    let clauses = text.split('，').filter(|it| !terms(it).is_empty());
    if sentences(text).len() > 1 || clauses.count() > CLAUSES_MAX {
        return None;
    }
    let all = CANDIDATES.iter().filter_map(|it| Some((it.matches(asked, is_concrete)?, it)));
    let mut close: Vec<(Match, &Candidate)> = all.filter(|(it, _)| it.is_close).collect();
    close.sort_by_key(|(it, _)| Reverse(it.score));
    let (best, candidate) = close.first()?;
    close.get(1).is_none_or(|(next, _)| next.score < best.score).then_some(candidate)
}

/// The stored questions that share most with a text; none if it isn't about any of them.
fn choices(text: &str, asked: &[Term]) -> Vec<&'static Candidate> {
    let has = |kind| asked.iter().any(|term| term.kind == kind);
    let known = asked.iter().filter(|term| term.kind != Kind::Unknown).count();
    let is_ours = !has(Kind::Foreign)
        && (has(Kind::Thing)
            || text.to_ascii_lowercase().contains("kafka")
            || known >= KNOWN_MIN.min(asked.len()));
    let is_specific = |it: &Candidate| it.matches(asked, false).is_some_and(|it| it.is_specific);
    let sentences = sentences(text);
    let is_report = sentences.len() > 1 && known > KNOWN_MIN;
    if !is_ours || !(is_report || CANDIDATES.iter().any(is_specific)) {
        return Vec::new();
    }
    let mut all = Vec::from_iter(CANDIDATES.iter());
    all.sort_by_cached_key(|it| {
        let score = |asked: &[Term]| it.matches(asked, false).map_or(0, |it| it.score);
        let of_sentence = sentences.iter().map(|it| score(it)).max().unwrap_or(0);
        Reverse((score(asked) + of_sentence + it.overlap(asked), it.mentions(asked)))
    });
    all.truncate(CHOICES);
    all
}

fn is_title(asked: &[Term], preset: &Preset, lang: Lang) -> bool {
    asked.len() > 2 && terms(&without_names(preset.title.get(lang))) == asked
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

/// Whether it is a word or two to search the examples for, such as `KIP-101`, and no class or name.
fn is_term(written: &str, without_names: &str) -> bool {
    let humps = written.as_bytes().windows(2);
    let words = written.split_whitespace().count();
    (written == without_names || words == 1 && !written.contains(['_', '.', ':']))
        && words <= 2
        && written.matches(is_ideograph).count() <= 4
        && humps.filter(|it| it[0].is_ascii_lowercase() && it[1].is_ascii_uppercase()).count() < 2
}

#[cfg(test)]
mod tests {
    use super::*;

    /// As `tests/questions.txt` writes it.
    fn outcome(text: &str, expected: &str) -> String {
        let id = |question| stored(question).expect(question).section.id;
        let reply = crate::ask(text, crate::language(text, Lang::En));
        let choices: Vec<&str> = reply.choices.iter().map(|it| id(it)).collect();
        let wanted = expected.strip_prefix("choose").map(str::trim);
        match &reply.question {
            Some(question) => id(question).to_owned(),
            None if reply.is_empty() => "nothing".to_owned(),
            None if choices.len() != CHOICES => format!("{:?}", reply.sentence),
            None if wanted.is_some_and(|it| it.is_empty() || choices.contains(&it)) => {
                expected.to_owned()
            }
            None => format!("choose {}", choices.join(" ")),
        }
    }

    #[test]
    fn questions_find_their_answers() {
        let mut wrong = Vec::new();
        let rows = include_str!("../tests/questions.txt").lines().filter(|it| !it.starts_with('#'));
        for (expected, questions) in rows.filter_map(|row| row.split_once(": ")) {
            for text in questions.split(" | ") {
                let found = outcome(text, expected);
                wrong.extend(
                    (found != expected).then(|| format!("{found}, not {expected}: {text}")),
                );
            }
        }
        assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    }

    #[test]
    fn each_choice_leads_to_its_answer() {
        for it in CANDIDATES.iter() {
            for (lang, _) in Lang::ALL {
                let reply = crate::ask(it.question(lang), lang);
                assert_eq!(reply.question.as_deref(), Some(it.question(lang)));
            }
        }
    }

    #[test]
    fn answers_are_complete_in_every_language() {
        for it in CANDIDATES.iter() {
            let id = it.section.id;
            assert!(it.patterns.iter().flatten().all(|part| !part.is_empty()), "{id}");
            let [english, chinese @ ..] = Lang::ALL.map(|(lang, _)| {
                let Fit { question, sentence, .. } = answer(it, lang);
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
