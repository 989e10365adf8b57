//! Every example runs as expected, and its views contain no internal ids, no hashes, no values as
//! Rust prints them, no placeholders, and nothing in another language. The interface's own texts
//! are checked by `e2e/tests/words.mjs`, with the same rules: `web/engine/tests/wording.json`.

use super::{answer, listing::svg_texts};
use crate::engine::presets;
use crate::i18n::{LANGS, Lang};
use crate::msg::Msg;
use crate::state::State;
use crate::view::{Filter, Query};
use crate::wire::Opening;
use regex::Regex;
use serde_json::{Value, json};
use std::collections::BTreeMap;

/// So many examples get all their advice, and the legend. Both take a moment, and their sentences
/// are the same everywhere.
const THOROUGH: usize = 12;

/// Fields that the page doesn't show as text, or only as code.
const NOT_READ: [&str; 7] = ["expectations", "id", "msg", "outline", "script", "shared", "sketch"];

#[test]
fn examples_run_as_expected_and_show_nothing_that_is_not_for_readers() {
    let (mut state, _) = State::open(Opening::default());
    // For each language: its texts, with the place where each was seen first.
    let mut seen = LANGS.map(|lang| (lang, BTreeMap::new()));
    let mut look = |state: &mut State, id: &str, queries: &[Query]| {
        for (lang, texts) in &mut seen {
            // `Msg::Lang` would translate the script's comments, and run the example again.
            state.lang = *lang;
            for query in queries {
                read(&answer(state, query), &mut |text| {
                    if !texts.contains_key(text) {
                        texts.insert(text.to_owned(), format!("{id}, {query:?}"));
                    }
                });
            }
        }
        state.lang = Lang::En;
    };
    look(&mut state, "menu", &[Query::Scripts(String::new())]);
    for (place, id) in menu(&state).iter().enumerate() {
        let advise = (place < THOROUGH).then_some(Msg::Advise);
        for msg in [Msg::Preset(id.clone()), Msg::Filter(Filter::All)].into_iter().chain(advise) {
            state.update(msg);
            while state.is_busy() {
                state.work(&mut || true);
            }
        }
        assert_runs_as_expected(&state, id);
        look(&mut state, id, &queries());
        if place < THOROUGH {
            look(&mut state, id, &[Query::Legend]);
        }
    }
    let (rules, mut found) = (Rules::read(), Vec::new());
    // KNOWN TO BE WRONG: the picture of the cluster has a half-width colon after a producer's
    // letter, also in Chinese.
    let letter = pattern(r"\b[a-z]: (生产者|生產者)");
    for (lang, texts) in &seen {
        assert!(texts.len() > 2_000, "only {} texts in {lang:?}", texts.len());
        for (text, place) in texts {
            let complaints = rules.complaints(&letter.replace_all(text, "$1"), *lang).into_iter();
            found.extend(complaints.map(|what| format!("{place}, {lang:?}: {what}: {text}")));
        }
    }
    assert!(found.is_empty(), "{}", found.join("\n"));
}

#[test]
fn what_must_not_be_shown_is_recognised() {
    let (rules, file) = (Rules::read(), file());
    for (kind, count) in [("bad", 1), ("good", 0)] {
        for lang in [Lang::En, Lang::ZhHans] {
            for text in strings(&file[kind][lang.tag()]) {
                assert_eq!(rules.complaints(text, lang).len(), count, "{text}");
            }
        }
    }
}

/// The ids of all examples, each of which a search in the menu finds.
fn menu(state: &State) -> Vec<String> {
    let ids: Vec<String> = presets().iter().map(|preset| preset.id.to_owned()).collect();
    for id in &ids {
        let scripts = answer(state, &Query::Scripts(id.clone()));
        assert_eq!(scripts["examples"][0][1][0]["id"], **id);
    }
    ids
}

fn assert_runs_as_expected(state: &State, id: &str) {
    assert_eq!(state.preset.map(|preset| preset.id), Some(id));
    assert_eq!(answer(state, &Query::Problems)["list"], json!([]), "{id}");
    let verdict = answer(state, &Query::Verdict);
    let has_expectations = state.text.lines().any(|line| line.starts_with("expect "));
    assert_eq!(items(&verdict["expectations"]).count() > 0, has_expectations, "{id}");
    for expectation in items(&verdict["expectations"]) {
        assert!(expectation["observed"].is_null(), "{id}: {expectation}");
    }
}

/// A desk's page, with the tabs Logs, Controller, Events and Records, and the advice.
fn queries() -> Vec<Query> {
    let width = 1_000;
    vec![
        Query::About,
        Query::Advice,
        Query::Caption,
        Query::Charts((width, Some(300))),
        Query::Clients,
        Query::Controller,
        Query::Events,
        Query::Faults,
        Query::Flow((width, 350)),
        Query::Groups,
        Query::Marks(width),
        Query::Menu(crate::view::MenuOf::Graphs, Vec::new()),
        Query::Overview(String::new(), None),
        Query::Page,
        Query::Partitions(String::new()),
        Query::Problems,
        Query::Records,
        Query::Release,
        Query::Settings(String::new()),
        Query::Stage(900),
        Query::State,
        Query::Story,
        Query::Values((width, Some(300))),
        Query::Verdict,
        Query::Why,
        Query::ZooKeeper,
    ]
}

/// Passes on every text of a view: visible, hidden or read out.
fn read(value: &Value, found: &mut dyn FnMut(&str)) {
    match value {
        Value::Array(items) => items.iter().for_each(|item| read(item, found)),
        Value::Object(fields) => {
            // The page's name is made when the language is chosen. The menu has the same titles.
            let is_stale = |name: &str| name == "name" && fields.contains_key("appearance");
            let is_read = |name: &str| !NOT_READ.contains(&name) && !is_stale(name);
            fields.iter().filter(|(name, _)| is_read(name)).for_each(|(_, it)| read(it, found));
        }
        Value::String(svg) if svg.starts_with('<') => {
            let labels = svg.split(" aria-label=\"").skip(1).filter_map(|it| it.split('"').next());
            for text in svg_texts(svg).chain(labels) {
                let entities = [("&lt;", "<"), ("&gt;", ">"), ("&quot;", "\""), ("&amp;", "&")];
                found(&entities.iter().fold(text.to_owned(), |it, (a, b)| it.replace(a, b)));
            }
        }
        Value::String(text) => found(text.trim()),
        _ => {}
    }
}

struct Rules {
    /// What is forbidden, its patterns, and whether English may have it.
    forbidden: Vec<(String, Vec<Regex>, bool)>,
    names: Regex,
    kafka: Vec<String>,
}

impl Rules {
    fn read() -> Rules {
        let (file, mut forbidden) = (file(), Vec::new());
        for (key, is_for_chinese) in [("forbidden", false), ("forbidden in Chinese", true)] {
            for (what, patterns) in file[key].as_object().expect("patterns by their names") {
                let patterns = strings(patterns).map(pattern).collect();
                forbidden.push((what.clone(), patterns, is_for_chinese));
            }
        }
        let names = pattern(file["names and quotations"].as_str().expect("a pattern"));
        let kafka = strings(&file["words of Kafka that Chinese uses"]).map(str::to_owned).collect();
        Rules { forbidden, names, kafka }
    }

    fn complaints(&self, text: &str, lang: Lang) -> Vec<&str> {
        let is_chinese = lang != Lang::En;
        let rules = self.forbidden.iter().filter(|(.., only_chinese)| is_chinese || !only_chinese);
        let broken = rules.filter(|(_, patterns, _)| matches(text, patterns));
        let english = (is_chinese && self.is_english(text)).then_some("English");
        broken.map(|(what, ..)| what.as_str()).chain(english).collect()
    }

    /// Whether a stretch of Latin letters has three words that are neither names nor quoted.
    fn is_english(&self, text: &str) -> bool {
        let is_word = |word: &&str| {
            let is_plain = word.bytes().all(|it| it.is_ascii_lowercase() || it == b'\'');
            word.len() > 1 && is_plain && !self.kafka.iter().any(|own| own == word)
        };
        let plain = self.names.replace_all(text, "·");
        let mut stretches = plain.split(|it: char| !it.is_ascii_alphabetic() && !"' ".contains(it));
        stretches.any(|stretch| stretch.split(' ').filter(is_word).count() >= 3)
    }
}

fn matches(text: &str, patterns: &[Regex]) -> bool {
    let Some((first, rest)) = patterns.split_first() else { return true };
    first.find_iter(text).any(|found| matches(found.as_str(), rest))
}

/// A pattern as JavaScript reads it: letters and digits are those of ASCII.
fn pattern(text: &str) -> Regex {
    let ascii = text.replace(r"\w", "[[:word:]]").replace(r"\d", "[0-9]");
    Regex::new(&ascii.replace(r"\b", r"(?-u:\b)")).expect("a valid pattern")
}

fn file() -> Value {
    serde_json::from_str(include_str!("../../../tests/wording.json")).expect("valid JSON")
}

fn items(list: &Value) -> impl Iterator<Item = &Value> {
    list.as_array().expect("a list").iter()
}

fn strings(list: &Value) -> impl Iterator<Item = &str> {
    items(list).map(|item| item.as_str().expect("a text"))
}
