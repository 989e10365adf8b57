//! The page without a browser: what readers do, and what changes on the page by it, as texts in
//! `web/engine/tests/pages`. `UPDATE_EXPECT=1 cargo test -p highwater-web-engine --lib` rewrites
//! the changes; read the difference.
//!
//! Lines with `>` are commands, those with `|` below them their text. Most commands are messages
//! ([`Msg`]), such as `Speed 2`: the names of variants, then a value as JSON. The others are in
//! [`Browser::run`].

#[cfg(not(target_arch = "wasm32"))]
mod agreement;
mod consequences;
mod controls;
mod dead_ends;
mod graphs;
mod hardening;
mod keeping;
mod large;
mod lessons;
mod links;
mod listing;
#[cfg(not(target_arch = "wasm32"))]
mod parsing;
mod point;
mod presenting;
mod reader;
mod sharing;
mod telling;
#[cfg(not(target_arch = "wasm32"))]
mod wording;

use super::*;
use crate::engine::{Edit, replaced};
use crate::library::{Change, Library, OwnScript, ScriptId};
use crate::msg::{Learn, Markdown, Own};
use crate::presenter::Memo;
use crate::view::{MenuRow, Query, View};
use crate::wire::{decode, encode};
use listing::{lines_changed, list};
use serde::de::DeserializeOwned;
use serde_json::{Value, from_str, from_value, json, to_value};
use std::collections::{BTreeMap, VecDeque};
use std::fmt::Write as _;

/// The lessons that tests open.
const LESSONS: [&str; 2] = [
    include_str!("../../../../docs/lessons/02-who-becomes-leader.md"),
    include_str!("../../../../docs/lessons/03-what-acks-waits-for.md"),
];

/// What a page shows: values by their names, without those that are empty.
type Shown = BTreeMap<String, String>;

/// A browser with pages open.
#[derive(Default)]
struct Browser {
    pages: Vec<Page>,
    /// The index of the page that the reader uses.
    at: usize,
    scripts: Library,
    /// The text copied last.
    copied: String,
}

struct Page {
    state: State,
    /// What the reader or the editor has said, and the page has not heard yet.
    due: VecDeque<Msg>,
    /// The title of the window, and the line highlighted in the editor.
    marks: Shown,
    /// What it showed after the last command, and the script then.
    shown: Shown,
    told: String,
    /// The text in the editor, and what its undo and redo lead to.
    text: String,
    past: Vec<String>,
    future: Vec<String>,
    /// Parts of the page with what they show.
    watched: Vec<(Query, Memo, View)>,
}

#[test]
fn a_link_opens_at_its_instant_however_far_the_run_before_has_come() {
    for slices in 0.. {
        let (mut state, _) = State::open(Opening::default());
        (0..slices).for_each(|_| drop(state.work(&mut || false)));
        let was_shown = state.done.is_some();
        state.update(Msg::Fragment("#p:topic%20a%0Arun%2030s&t=25s".to_owned()));
        while state.is_busy() {
            state.work(&mut || false);
        }
        assert_eq!(state.time, Time(25_000_000), "after {slices} slices");
        if was_shown {
            break;
        }
    }
}

#[test]
fn the_address_says_what_to_look_at_during_a_run_and_after_it() {
    let script = "#p:topic%20a%20partitions=2%0Aat%205s%20crash%20broker%201%0Arun%2030s";
    let written = |state: &mut State| match state.update(Msg::Remember).pop() {
        Some(Effect::SetFragment(it)) => it[it.find('&').unwrap_or(it.len())..].to_owned(),
        other => panic!("{other:?}"),
    };
    let linked = "&t=25s&r=a/1&why=1&charts=why";
    for (view, after) in [("", "&t=13.525s&r=a/1&charts=cluster"), (linked, linked)] {
        let fragment = format!("{script}{view}");
        let (mut state, _) = State::open(Opening { fragment, ..Opening::default() });
        state.work(&mut || false);
        assert!(state.done.is_none());
        assert_eq!(written(&mut state), view);
        let mut effects = Vec::new();
        while state.is_busy() {
            effects.extend(state.work(&mut || false));
        }
        assert!(effects.iter().any(|effect| matches!(effect, Effect::After(_, Msg::Remember))));
        assert_eq!(written(&mut state), after);
    }
}

#[test]
fn advice() {
    check("advice", include_str!("../../tests/pages/advice.txt"));
}

#[test]
fn before() {
    check("before", include_str!("../../tests/pages/before.txt"));
}

#[test]
fn cluster() {
    check("cluster", include_str!("../../tests/pages/cluster.txt"));
}

#[test]
fn examples() {
    check("examples", include_str!("../../tests/pages/examples.txt"));
}

#[test]
fn faults() {
    check("faults", include_str!("../../tests/pages/faults.txt"));
}

#[test]
fn first() {
    check("first", include_str!("../../tests/pages/first.txt"));
}

#[test]
fn lessons() {
    check("lessons", include_str!("../../tests/pages/lessons.txt"));
}

#[test]
fn library() {
    check("library", include_str!("../../tests/pages/library.txt"));
}

#[test]
fn links() {
    check("links", include_str!("../../tests/pages/links.txt"));
}

#[test]
fn losses() {
    check("losses", include_str!("../../tests/pages/losses.txt"));
}

#[test]
fn parts() {
    check("parts", include_str!("../../tests/pages/parts.txt"));
}

#[test]
fn records() {
    check("records", include_str!("../../tests/pages/records.txt"));
}

#[test]
fn script() {
    check("script", include_str!("../../tests/pages/script.txt"));
}

#[test]
fn secrets() {
    check("secrets", include_str!("../../tests/pages/secrets.txt"));
}

#[test]
fn settings() {
    check("settings", include_str!("../../tests/pages/settings.txt"));
}

#[test]
fn time() {
    check("time", include_str!("../../tests/pages/time.txt"));
}

#[test]
fn typing() {
    check("typing", include_str!("../../tests/pages/typing.txt"));
}

#[test]
fn values() {
    check("values", include_str!("../../tests/pages/values.txt"));
}

#[test]
fn verdict() {
    check("verdict", include_str!("../../tests/pages/verdict.txt"));
}

#[test]
fn window() {
    check("window", include_str!("../../tests/pages/window.txt"));
}

/// Plays a text of `web/engine/tests/pages`.
fn check(name: &str, text: &str) {
    let played = play(text);
    if std::env::var_os("UPDATE_EXPECT").is_some() {
        let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/pages");
        std::fs::write(format!("{folder}/{name}.txt"), played).expect("a file to write");
        return;
    }
    for (number, (is, was)) in (1..).zip(played.lines().zip(text.lines())) {
        assert_eq!(is, was, "line {number} of {name}.txt (UPDATE_EXPECT=1 writes it anew)");
    }
    assert_eq!(played.len(), text.len(), "the end of {name}.txt");
}

/// Plays a text, and returns it as it should be.
fn play(text: &str) -> String {
    let (mut browser, mut out) = (Browser::default(), String::new());
    let written = text.lines().filter(|line| line.is_empty() || line.starts_with(['#', '>', '|']));
    let mut lines = written.peekable();
    while let Some(line) = lines.next() {
        let _ = writeln!(out, "{line}");
        let Some(command) = line.strip_prefix("> ") else { continue };
        let mut text = String::new();
        while let Some(line) = lines.next_if(|line| line.starts_with('|')) {
            let _ = writeln!(out, "{line}");
            let _ = writeln!(text, "{}", line.get(2..).unwrap_or_default());
        }
        for change in browser.run(command, text) {
            let _ = writeln!(out, "{change}");
        }
    }
    out
}

/// Reads `Learn Guess [0, 0]` as `{"Learn": {"Guess": [0, 0]}}`. The text below a command is its
/// last value.
fn read<T: DeserializeOwned>(words: &str, text: &str) -> T {
    fn value(words: &str, text: &str) -> Value {
        match words.split_once(' ') {
            _ if !words.starts_with(char::is_uppercase) => from_str(words).expect("it is JSON"),
            Some((name, rest)) => json!({ name: value(rest, text) }),
            None if text.is_empty() => json!(words),
            None => json!({ words: text }),
        }
    }
    from_value(value(words, text)).unwrap_or_else(|why| panic!("{words}: {why}"))
}

impl Browser {
    /// Carries out a command. Returns what changes by it.
    fn run(&mut self, command: &str, text: String) -> Vec<String> {
        let (name, rest) = command.split_once(' ').unwrap_or((command, ""));
        match name {
            // Another page, with this script and these fields of `Opening`.
            "open" => {
                let saved = Some(text).filter(|text| !text.is_empty());
                self.open(saved, if rest.is_empty() { json!({}) } else { read(rest, "") })
            }
            "browser" => {
                *self = Browser::default();
                Vec::new()
            }
            // The address copied last, or that of the playground from a frame.
            "visit" => {
                let frame = self.pages.get(self.at).filter(|page| page.state.embed);
                let address = frame.map_or(self.copied.clone(), |page| page.state.fragment());
                let (page, fragment) = address.split_once('#').expect("an address of a script");
                let fragment = fragment.split(['"', ')']).next().unwrap_or_default();
                let fragment = format!("#{}", fragment.replace("&amp;", "&"));
                self.open(None, json!({ "embed": page.contains("?embed"), "fragment": fragment }))
            }
            // The reader uses this page again.
            "page" => {
                self.at = read(rest, "");
                Vec::new()
            }
            // What `highwater open` puts among the scripts that the browser keeps.
            "file" => {
                let id = ScriptId { page: 7, number: 0 };
                let (name, example, text) = (rest.to_owned(), String::new(), text.into());
                self.scripts.apply(Change::Keep(OwnScript { id, name, example, text }));
                Vec::new()
            }
            // The values of a view whose names contain a word after `/`.
            "ask" => {
                let (query, names) = rest.split_once(" / ").unwrap_or((rest, ""));
                let (state, mut shown) = (&self.page().state, Shown::new());
                list("", answer(state, &read(query, "")), &mut shown);
                shown.retain(|name, _| names.split(' ').any(|wanted| name.contains(wanted)));
                let told = shown.into_iter().map(|(name, value)| format!("{name} {value}"));
                told.map(|line| line.trim_start().to_owned()).collect()
            }
            // The rows of a menu, or of its submenu after `/`.
            "menu" => {
                let (rows, id) = self.menu(rest, &text);
                reader::valid_actions(&self.page().state, &rows);
                reader::outline(&rows, id)
            }
            // From now on, parts with these queries show what they got last.
            "watch" => {
                let part = |query| (read(query, ""), Memo::default(), View::Nothing);
                self.page().watched = text.lines().map(part).collect();
                self.work(0, false)
            }
            // A message, and no time for what follows from it; then slices of that work, then all.
            "slowly" => {
                self.page().due.push_front(read(rest, &text));
                self.work(1, false)
            }
            // A command, where only what is asked afterwards matters.
            "quietly" => {
                self.run(rest, text);
                Vec::new()
            }
            "slices" => self.work(read(rest, ""), false),
            "rest" => self.work(usize::MAX, true),
            _ => {
                let msg = self.message(command, &text);
                let waiting = std::mem::take(&mut self.page().state.due);
                self.page().due.push_back(msg);
                let changes = self.work(usize::MAX, true);
                self.page().state.due = waiting;
                changes
            }
        }
    }

    fn message(&mut self, command: &str, text: &str) -> Msg {
        let stored = self.scripts.clone();
        let state = &self.page().state;
        let (name, rest) = command.split_once(' ').unwrap_or((command, ""));
        match name {
            // The reader replaces words of the script.
            "change" => {
                let [old, new]: [String; 2] = read(rest, "");
                assert!(state.text.contains(&old), "{old}: not in the script");
                Msg::Text(state.text.replace(&old, &new))
            }
            // A link to an example's earlier script, which writes faster.
            "fast" => {
                let root = concat!(env!("CARGO_MANIFEST_DIR"), "/../..");
                let path = format!("{root}/crates/scenario/presets/earlier/{rest}.hw");
                let script = std::fs::read_to_string(path).expect("an earlier script");
                Msg::Fragment(highwater_scenario::link::encode_exact(&script).expect("a link"))
            }
            // Another page has changed the scripts that the browser keeps.
            "stored" => {
                let known = state.library.scripts().iter().map(|script| script.id);
                let deleted = known.filter(|id| stored.find(*id).is_none()).map(Change::Delete);
                let kept = stored.scripts().iter().rev().cloned().map(Change::Keep);
                Msg::Own(Own::Changed(deleted.chain(kept).collect()))
            }
            "lessons" => Msg::Learn(Learn::Loaded(LESSONS.map(Markdown::parse).into())),
            // A change from the advice, by its label.
            "try" => {
                let advice = answer(state, &Query::Advice);
                let harms = advice["harms"].as_array().into_iter().flatten();
                let mut all = harms.flat_map(|harm| harm["tried"].as_array().into_iter().flatten());
                let found = all
                    .find(|change| change["label"] == rest)
                    .unwrap_or_else(|| panic!("{advice}"));
                from_value(json!({ "Try": [found["harm"], found["script"]] })).expect("a message")
            }
            // A click on an entry of a view's menu, by its id after `/`.
            "choose" => {
                let (query, id) = rest.split_once(" / ").expect("a query and an id");
                let view = answer(state, &read(query, ""));
                let entry = entry(&view, id).unwrap_or_else(|| panic!("{id}: not in {view}"));
                from_value(entry["msg"].clone()).expect("a message")
            }
            // A click on a row of a menu, by its id after `/`.
            "click" => {
                let (rows, id) = self.menu(rest, text);
                reader::button(&rows, id)
            }
            // A click on the first event with these words.
            "event" => {
                let events = answer(state, &Query::Events);
                let mut rows = events["rows"].as_array().into_iter().flatten();
                let row = rows.find(|row| row["sentence"].to_string().contains(rest));
                let row = row.unwrap_or_else(|| panic!("{events}"));
                from_value(json!({ "Why": [row["time"], row["asked"]] })).expect("a message")
            }
            // A click on a row of the records.
            "row" => {
                let row = &answer(state, &Query::Records)["rows"][read::<usize>(rest, "")];
                from_value(json!({ "GoToRecords": row["decided"] })).expect("a message")
            }
            _ => read(command, text),
        }
    }

    /// The menu before `/`, with picks such as `fault-broker=2`, and the id after it.
    fn menu<'a>(&mut self, words: &'a str, picks: &str) -> (Vec<(usize, MenuRow)>, &'a str) {
        let (of, id) = words.split_once(" / ").unwrap_or((words, ""));
        let picks = picks.lines().filter_map(|line| line.split_once('='));
        let picks = picks.map(|(id, words)| (id.to_owned(), words.to_owned())).collect();
        (reader::rows(&self.page().state, read(of, ""), picks), id)
    }

    fn page(&mut self) -> &mut Page {
        &mut self.pages[self.at]
    }

    fn open(&mut self, saved: Option<String>, fields: Value) -> Vec<String> {
        let (scripts, page) = (self.scripts.to_string(), self.pages.len() as u32 + 1);
        let address = "https://example.org/hw/".to_owned();
        let opening = Opening { scripts, page, saved, address, ..Opening::default() };
        let mut opening = to_value(opening).expect("plain data");
        for (name, value) in fields.as_object().expect("fields") {
            opening[name] = value.clone();
        }
        let (state, effects) = State::open(from_value(opening).expect("known fields"));
        self.at = self.pages.len();
        let (due, shown, marks) = (VecDeque::new(), Shown::new(), Shown::new());
        let (told, text, past, future) = (String::new(), String::new(), Vec::new(), Vec::new());
        let watched = Vec::new();
        self.pages.push(Page { state, due, shown, told, marks, text, past, future, watched });
        let mut rest = self.carry_out(effects);
        rest.extend(self.work(usize::MAX, true));
        rest
    }

    /// Has the page hear what is said, or do some of what is due. Returns what changes on it, and
    /// what it asks of the browser.
    fn work(&mut self, count: usize, spare: bool) -> Vec<String> {
        let mut asked = Vec::new();
        for _ in 0..count {
            let page = self.page();
            let effects = match page.due.pop_front() {
                Some(msg) => {
                    if let Msg::Text(text) = &msg {
                        page.write(text.clone());
                    }
                    page.state.update(decode(&encode(&msg)))
                }
                None if page.state.is_busy() => page.state.work(&mut || spare),
                None => break,
            };
            asked.extend(self.carry_out(effects));
        }
        let page = self.page();
        assert_eq!(page.text, *page.state.text, "the editor follows");
        for (query, memo, view) in &mut page.watched {
            if let Some(new) = page.state.answer(query, memo) {
                *view = decode(&encode(&new));
            }
            let now = page.state.answer(query, &mut Memo::default()).unwrap_or_default();
            assert!(*view == now, "{query:?}: a part gets a new view whenever there is one");
        }
        let (now, mut changes) = (shown(page), lines_changed(&page.told, &page.text));
        let gone = page.shown.keys().filter(|name| !now.contains_key(*name));
        changes.extend(gone.map(|name| format!("{name} -")));
        let new = now.iter().filter(|(name, value)| page.shown.get(*name) != Some(*value));
        changes.extend(new.map(|(name, value)| format!("{name} {value}")));
        changes.extend(asked);
        (page.shown, page.told) = (now, page.text.clone());
        changes
    }

    /// Does what needs no browser. Returns the rest as text.
    fn carry_out(&mut self, effects: Vec<Effect>) -> Vec<String> {
        assert_eq!(decode::<Vec<Effect>>(&encode(&effects)), effects, "they arrive as they were");
        let mut rest = Vec::new();
        for effect in effects {
            let page = &mut self.pages[self.at];
            match &effect {
                Effect::Copy(text) => self.copied = text.clone(),
                Effect::SetText(text) => page.write(text.clone()),
                Effect::Replace(from, to, insert) => page.write(page.edited(*from, *to, insert)),
                Effect::Amend(from, to, insert) => page.text = page.edited(*from, *to, insert),
                Effect::History(earlier) => (page.past, page.future) = (earlier.clone(), vec![]),
                Effect::Undo => page.step(|page| (&mut page.past, &mut page.future)),
                Effect::Redo => page.step(|page| (&mut page.future, &mut page.past)),
                _ => {}
            }
            match effect {
                Effect::Store(change) => self.scripts.apply(change),
                Effect::ParseLesson(text) => {
                    let markdown = Some(Markdown::parse(&text));
                    page.due.push_back(Msg::Learn(Learn::Parsed(text, markdown)));
                }
                Effect::Title(title) => drop(page.marks.insert("title".to_owned(), title)),
                Effect::Now(line) => drop(page.marks.insert("line".to_owned(), line.to_string())),
                Effect::Roles(roles) => {
                    let each =
                        roles.iter().flatten().map(|role| format!("{} {}", role.line, role.label));
                    page.marks.insert("roles".to_owned(), each.collect::<Vec<_>>().join(", "));
                }
                Effect::After(..) | Effect::Mark(_) | Effect::SetText(_) | Effect::History(_) => {}
                effect => rest.push(format!("{effect:?}")),
            }
        }
        rest
    }
}

impl Page {
    /// The text changes in one step.
    fn write(&mut self, text: String) {
        self.past.push(std::mem::replace(&mut self.text, text));
        self.future.clear();
    }

    fn edited(&self, from: u32, to: u32, insert: &str) -> String {
        let (insert, line) = (insert.to_owned(), String::new());
        replaced(&self.text, &Edit { from, to, insert, line })
    }

    /// The editor goes to the last text of `from`, and says so.
    fn step(&mut self, texts: fn(&mut Page) -> (&mut Vec<String>, &mut Vec<String>)) {
        let now = self.text.clone();
        let (from, to) = texts(self);
        if let Some(text) = from.pop() {
            to.push(now);
            self.text = text.clone();
            self.due.push_back(Msg::Stepped(text));
        }
    }
}

/// A view as a part of the page gets it, without its name.
fn answer(state: &State, query: &Query) -> Value {
    let view = state.answer(query, &mut Memo::default()).unwrap_or_default();
    match to_value(view).expect("plain data") {
        Value::Object(fields) => fields.into_iter().next().expect("a variant").1,
        _ => Value::Null,
    }
}

/// The first entry of a menu within a view that has this id.
fn entry<'a>(view: &'a Value, id: &str) -> Option<&'a Value> {
    match view {
        Value::Object(_) if view["id"] == id => Some(view),
        Value::Object(fields) => fields.values().find_map(|field| entry(field, id)),
        Value::Array(items) => items.iter().find_map(|item| entry(item, id)),
        _ => None,
    }
}

/// What a page shows, as far as it is worth to be told after each command.
fn shown(page: &Page) -> Shown {
    let state = &page.state;
    let mut shown = page.marks.clone();
    let views = [
        ("page", Query::Page, ""),
        ("verdict", Query::Verdict, "sentence next edited observed"),
        ("stage", Query::Stage(0), "leader isr"),
        ("lesson", Query::Lesson, "step title bets goals asks_about_other finished next"),
        ("why", state.asked().map_or(Query::Nothing, |_| Query::Why), "subject reason"),
    ];
    for (name, query, fields) in views {
        let mut view = answer(state, &query);
        if let Value::Object(all) = &mut view {
            all.retain(|name, _| fields.is_empty() || fields.split(' ').any(|field| field == name));
        }
        list(name, view, &mut shown);
    }
    for (place, script) in state.library.scripts().iter().enumerate() {
        let (ScriptId { page, number }, title) = (script.id, title_of(script, state.lang));
        let told = format!("{page}.{number} {title}: {:?}", &*script.text);
        shown.insert(format!("own.{place}"), told);
    }
    let empty = page.watched.iter().filter(|(.., view)| *view == View::Nothing);
    let name = |query: &Query| format!("{query:?}").replace(['(', ' '], "\n");
    let empty = empty.filter_map(|(query, ..)| Some(name(query).lines().next()?.to_owned()));
    let empty: Vec<String> = empty.collect();
    if !empty.is_empty() {
        shown.insert("without an answer:".to_owned(), empty.join(", "));
    }
    shown
}
