//! What may come next.

use super::hover::{describe, detail};
use super::{generation_of, is_node_next, is_rack, level_of, line_at, tokens_of};
use crate::ast::{Measure, ProcessVerb, Script, Setting, Statement};
use crate::diagnostic::Lang;
use crate::keys::{self, Kind};
use crate::lex::TokenKind;
use crate::lower::RACK;
use crate::parse::{ACTION_WORDS, NODE_WORDS, STATEMENT_WORDS, parse};
use crate::print::rack_name;
use crate::span::floor_char_boundary;
use highwater_protocol::order;
use std::ops::Range;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum CompletionKind {
    Statement,
    Action,
    Key,
    Value,
    /// A name of the script: topic, producer, consumer, broker.
    Name,
    Measure,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Completion {
    pub label: String,
    /// What is put in place of [`Completion::range`].
    pub insert: String,
    /// The bytes it replaces: the word before the cursor.
    pub range: Range<usize>,
    pub kind: CompletionKind,
    /// What it does, in a line; may be empty.
    pub detail: String,
}

/// What may stand at the byte offset; nothing within a comment or a text.
pub fn complete(text: &str, offset: usize, lang: Lang) -> Vec<Completion> {
    let offset = floor_char_boundary(text, offset);
    let (start, line) = line_at(text, offset);
    let before = &line[..(offset - start).min(line.len())];
    let tokens = tokens_of(text, before, start);
    let quoted = tokens.last().is_some_and(|(token, _)| token.kind == TokenKind::UnclosedText);
    if quoted || before.contains('#') {
        return Vec::new();
    }
    let typing = tokens
        .last()
        .filter(|(token, _)| token.kind == TokenKind::Word && token.span.end as usize == offset);
    let range = typing.map_or(offset..offset, |(token, _)| token.span.range());
    let prefix = typing.map_or("", |(_, word)| *word);
    let words: Vec<&str> = tokens.iter().map(|(_, word)| *word).collect();
    let said = &words[..words.len() - usize::from(typing.is_some())];
    let script = parse(text).0;
    let mut found = candidates(said, &script, lang);
    found.retain(|(label, _, _)| label.starts_with(prefix) && label != prefix);
    let completion = |(label, kind, detail): (String, CompletionKind, String)| {
        let insert = match kind {
            CompletionKind::Key if !said.contains(&"unset") => format!("{label}="),
            _ => label.clone(),
        };
        Completion { label, insert, range: range.clone(), kind, detail }
    };
    found.into_iter().map(completion).collect()
}

type Candidate = (String, CompletionKind, String);

/// Words without an explanation.
fn plain(kind: CompletionKind, all: impl IntoIterator<Item = impl Into<String>>) -> Vec<Candidate> {
    all.into_iter().map(|word| (word.into(), kind, String::new())).collect()
}

fn candidates(said: &[&str], script: &Script, lang: Lang) -> Vec<Candidate> {
    let words = |words: &[&str], kind| {
        let doc = |word: &str| describe(word, lang).unwrap_or_default().to_owned();
        words.iter().map(|word| ((*word).to_owned(), kind, doc(word))).collect()
    };
    match said {
        [] => words(STATEMENT_WORDS, CompletionKind::Statement),
        ["at", _] => words(ACTION_WORDS, CompletionKind::Action),
        [.., key, "="] if said[0] != "expect" => value_candidates(key, script),
        _ if is_rack_next(said) => racks(said, script),
        ["at", _, verb, rest @ ..] => action_candidates(said, verb, rest, script, lang),
        ["link"] | ["link", .., "->" | "<->"] => node_kinds(),
        ["link", .., kind] if is_node_kind(kind) => names(script, kind),
        ["expect"] => measures(),
        ["expect", .., "of" | "in"] => subjects(said, script),
        ["expect", "records"] => measures(),
        ["kafka"] => plain(CompletionKind::Value, crate::generation::offered()),
        [_] if ["topic", "producer", "consumer", "program", "brokers", "broker"]
            .contains(&said[0]) =>
        {
            Vec::new()
        }
        _ => key_candidates(said, script, lang),
    }
}

fn action_candidates(
    said: &[&str],
    verb: &str,
    rest: &[&str],
    script: &Script,
    lang: Lang,
) -> Vec<Candidate> {
    let plain = |words: &[&str]| plain(CompletionKind::Value, words.iter().copied());
    match (verb, rest) {
        ("heal" | "slow", []) => [node_kinds(), plain(&["disk of"])].concat(),
        (_, []) if ProcessVerb::from_word(verb).is_some() => node_kinds(),
        ("cut" | "heal" | "slow", [] | [.., "->" | "<->"]) => node_kinds(),
        ("heal" | "slow" | "fill" | "free", ["disk"]) => plain(&["of"]),
        ("roll", []) | ("heal" | "slow" | "fill" | "free", ["disk", "of"]) => plain(&OF_BROKERS),
        ("slow", [kind, _]) if is_node_kind(kind) || is_rack(kind) => plain(&["by", "->", "<->"]),
        ("cut", [kind, _]) if is_node_kind(kind) || is_rack(kind) => plain(&["->", "<->"]),
        ("fail" | "replace", []) => plain(&["log dir"]),
        ("fail" | "replace" | "fill" | "free", ["log"]) => plain(&["dir"]),
        ("fail" | "replace" | "fill" | "free", ["log", "dir"]) => log_dirs(script),
        ("fail" | "replace" | "fill" | "free", ["log", "dir", _]) => plain(&["of"]),
        ("fail" | "replace" | "fill" | "free", ["log", "dir", _, "of"]) => plain(&OF_BROKERS),
        ("fill" | "free", []) => plain(&["disk of", "log dir"]),
        ("reassign", [_, ..]) if !rest.contains(&"]") => Vec::new(),
        ("delete", []) => plain(&["topic", "clean-shutdown file of"]),
        ("delete" | "grow", ["topic"]) => names(script, "topic"),
        ("truncate", [_]) | ("grow", ["topic", _]) => plain(&["to"]),
        ("truncate", [_, "to", _]) => plain(&["on"]),
        ("delete", [.., "of"]) | ("truncate", [.., "on"]) => plain(&OF_BROKERS),
        ("begin" | "abort", []) => plain(&["transaction"]),
        ("commit", []) => [plain(&["transaction"]), names(script, "consumer")].concat(),
        ("produce" | "rate", []) | (_, ["transaction"]) => names(script, "producer"),
        ("consume", []) => names(script, "consumer"),
        ("elect", []) => plain(&["preferred", "unclean"]),
        ("elect", [_]) | ("reassign" | "truncate", []) => partitions(script),
        ("set" | "unset", []) => plain(&["topic", "cluster", "broker"]),
        ("create" | "grow", []) => plain(&["topic"]),
        ("set" | "unset", [kind @ ("topic" | "broker" | "brokers")]) => names(script, kind),
        ("set" | "unset", ["broker" | "brokers", ..]) => {
            let all = key_candidates(said, script, lang).into_iter();
            all.filter(|(name, _, _)| name.ends_with(".throttled.rate")).collect()
        }
        ("set" | "unset", _) => {
            let dynamic = |name: &str| keys::find(name).is_some_and(|key| key.dynamic);
            let all = key_candidates(said, script, lang).into_iter();
            all.filter(|(name, _, _)| dynamic(name)).collect()
        }
        (_, [.., kind]) if is_node_kind(kind) => names(script, kind),
        _ => key_candidates(said, script, lang),
    }
}

/// What can stand where only brokers are meant.
const OF_BROKERS: [&str; 4] = ["broker", "brokers", "rack", "racks"];

/// Whether a rack's name comes next: after `rack`, or after a comma in a list of racks.
fn is_rack_next(mut said: &[&str]) -> bool {
    while let [before @ .., _, ","] = said {
        said = before;
    }
    let [.., before, last] = said else { return false };
    is_rack(last) && is_node_next(said[0], said.len() - 1, before)
}

/// The racks of brokers and controllers that the list being written doesn't have yet.
fn racks(said: &[&str], script: &Script) -> Vec<Candidate> {
    let settings = script.statements().filter_map(|(_, statement)| match statement {
        Statement::Brokers { settings, .. }
        | Statement::Controller { settings, .. }
        | Statement::Cluster(settings) => Setting::find(settings, RACK),
        _ => None,
    });
    let names = settings.filter_map(|setting| setting.value.value.word()).map(rack_name);
    let listed = said.rsplit(|word| is_rack(word)).next().unwrap_or_default();
    let names = order::distinct(names.filter(|name| !listed.contains(&&**name)));
    plain(CompletionKind::Name, names)
}

fn is_node_kind(word: &str) -> bool {
    ["broker", "brokers", "producer", "consumer"].contains(&word)
}

fn node_kinds() -> Vec<Candidate> {
    plain(CompletionKind::Value, NODE_WORDS)
}

/// Settings that the statement takes and does not have yet.
fn key_candidates(said: &[&str], script: &Script, lang: Lang) -> Vec<Candidate> {
    let Some(level) = level_of(said) else { return Vec::new() };
    let generation = generation_of(script);
    let open = keys::at_level(level).filter(|key| !said.contains(&key.name) && generation.has(key));
    let candidate = |key: &keys::Key| {
        let detail = format!("{} ({})", key.doc.get(lang), detail(key, generation, lang));
        (key.name.to_owned(), CompletionKind::Key, detail)
    };
    open.map(candidate).collect()
}

fn value_candidates(key: &str, script: &Script) -> Vec<Candidate> {
    let words: &[&str] = match keys::find(key).map(|key| key.kind) {
        Some(Kind::Bool) => &["true", "false"],
        Some(Kind::Switch) => &["off", "on"],
        Some(Kind::Acks) => &["all", "1", "0"],
        Some(Kind::Throttle) => &["1MB/s", "10MB/s"],
        Some(Kind::Throttled) => &["*"],
        Some(Kind::Wait) => &["isr", "30s"],
        Some(Kind::Choice(words)) => words,
        _ if key == "input" => return names(script, "consumer"),
        _ if key == "topic" => return names(script, "topic"),
        _ => &[],
    };
    plain(CompletionKind::Value, words.iter().copied())
}

fn measures() -> Vec<Candidate> {
    plain(CompletionKind::Measure, Measure::ALL.iter().map(|(_, phrase)| *phrase))
}

fn subjects(said: &[&str], script: &Script) -> Vec<Candidate> {
    let counts_records = |(measure, phrase): &(Measure, &str)| {
        measure.counts_records() && said.contains(&phrase.split(' ').next().unwrap_or(phrase))
    };
    match said {
        ["expect", "position", .., "of"] => names(script, "consumer"),
        _ if said.contains(&"records")
            || said.contains(&"errors")
            || Measure::ALL.iter().any(counts_records) =>
        {
            names(script, "producer")
        }
        _ => partitions(script),
    }
}

fn names(script: &Script, kind: &str) -> Vec<Candidate> {
    let names = script.statements().flat_map(|(_, statement)| match statement {
        Statement::Topic(topic) if kind == "topic" => vec![topic.name.value.clone()],
        Statement::Producer(client) if kind == "producer" => vec![client.name.value.clone()],
        Statement::Consumer(client) if kind == "consumer" => vec![client.name.value.clone()],
        Statement::Program(name) if kind == "program" => vec![name.value.clone()],
        Statement::Brokers { ids, .. } if kind.starts_with("broker") => {
            ids.value.iter().map(|id| id.to_string()).collect()
        }
        _ => Vec::new(),
    });
    let mut names: Vec<String> = names.collect();
    names.dedup();
    plain(CompletionKind::Name, names)
}

fn log_dirs(script: &Script) -> Vec<Candidate> {
    let settings = script.statements().flat_map(|(_, statement)| match statement {
        Statement::Brokers { settings, .. } | Statement::Cluster(settings) => settings.as_slice(),
        _ => &[],
    });
    let mut names = Vec::new();
    for setting in settings {
        let Some(word) = setting.value.value.word() else { continue };
        if ["log.dirs", "metadata.log.dir"].contains(&setting.key.value.as_str()) {
            names.extend(word.split(',').map(str::to_owned));
        }
    }
    plain(CompletionKind::Name, order::distinct(names))
}

/// Each topic's first partition: the number is easily changed.
fn partitions(script: &Script) -> Vec<Candidate> {
    let partition = |(name, kind, detail): Candidate| (format!("{name}/0"), kind, detail);
    names(script, "topic").into_iter().map(partition).collect()
}
