//! What people write that the language says in other words, or that Highwater doesn't model.

use super::action::{ACTION_WORDS, action};
use super::cursor::{Cursor, Parse};
use super::program::PROGRAM_WORDS;
use super::statement::statement;
use crate::ast::{Script, Statement};
use crate::diagnostic::{Hint, Problem, Sink, Wanted};
use crate::keys::{self, Levels};
use crate::lex::lex;
use crate::literal::{Duration, Rate, is_whole};
use crate::span::{Span, Spanned};

const BROKERS: &str = "broker brokers node nodes cluster";

pub(crate) const NEW_BROKER: Hint = Hint("new_broker");

/// Verbs, the words that follow them (any if there are none), and what to say. No such line is
/// valid, so this can be looked at first.
const HINTS: &[(&str, &str, Hint)] = &[
    ("add create join grow scale expand", BROKERS, NEW_BROKER),
    ("remove delete shrink", BROKERS, Hint("no_broker")),
    ("decommission unregister drain", "", Hint("no_broker")),
    ("upgrade downgrade migrate", "", Hint("versions")),
    ("reset seek rewind skip", "", Hint("offsets")),
    ("set delete expire", "offset offsets group", Hint("offsets")),
    ("drop lose", "", Hint("packets")),
    ("corrupt", "", Hint("corruption")),
    ("skew drift", "", Hint("clocks")),
    ("compact", "", Hint("compaction")),
    ("throttle limit saturate", "network bandwidth link", Hint("bandwidth")),
    ("set alter change", "producer consumer", Hint("client_settings")),
    ("add start scale", "consumers producers members", Hint("members")),
    ("stop start crash kill pause resume restart slow", "group", Hint("group")),
    ("force unclean preferred", "", Hint("elect")),
    ("destroy", "", Hint("destroy")),
    ("throttle quota limit", "", Hint("quotas")),
    ("expire revoke deny rotate", "", Hint("security")),
    ("delete purge", "records messages", Hint("records")),
    ("add increase alter", "partition partitions", Hint("grow")),
    ("replace rebuild", BROKERS, Hint("replace")),
    ("fail", "disk", Hint("disk")),
    ("rebalance", "", Hint("rebalance")),
    ("flap", "", Hint("flap")),
    ("scale expand", "", NEW_BROKER),
];

/// Words for an action, and what may be meant. The first that gives a valid line is suggested.
const SYNONYMS: &[(&str, &str)] = &[
    ("kill oom fail terminate", "crash"),
    ("shutdown", "stop"),
    ("poweroff powerloss", "power-loss"),
    ("reboot bounce redeploy deploy rolling-restart", "restart"),
    ("freeze gc hang stall suspend", "pause"),
    ("unpause unfreeze", "resume"),
    ("recover restore revive", "start heal"),
    ("isolate partition disconnect block", "cut"),
    ("reconnect unblock fix", "heal"),
    ("delay", "slow"),
    ("send", "produce"),
    ("rollback", "abort"),
    ("alter change update configure", "set"),
    ("move", "reassign"),
    ("add", "create"),
    ("remove", "delete"),
];

fn has(words: &str, word: &str) -> bool {
    words.as_bytes().split(|byte| *byte == b' ').any(|own| own == word.as_bytes())
}

/// Fails if the next words ask for something that there is a hint for.
pub(super) fn check_hints(cursor: &mut Cursor) -> Parse<()> {
    let Some(verb) = cursor.peek_word() else { return Ok(()) };
    let mut later = (1..).map_while(|ahead| cursor.word_at(ahead));
    let object =
        later.find(|word| !has("a the new more", word) && !is_whole(word)).unwrap_or_default();
    let fits = |(verbs, objects, _): &&(&str, &str, Hint)| {
        has(verbs, verb) && (objects.is_empty() || has(objects, object))
    };
    let Some(&(_, _, hint)) = HINTS.iter().find(fits) else { return Ok(()) };
    let span = cursor.next_span().to(cursor.rest_span());
    cursor.fail(span, hint.problem(&cursor.text_of(span)))
}

/// Fails if an action has the words of another one, or lacks one that is clear.
pub(super) fn check_phrases(cursor: &mut Cursor) -> Parse<()> {
    let (span, mut later) = (cursor.rest_span(), (0..).map(|ahead| cursor.word_at(ahead)));
    // The sign `=` is no word.
    let words = [(); 5].map(|()| later.next().flatten().unwrap_or_default());
    let after = |count| {
        let rest = cursor.text_of(span);
        Vec::from_iter(rest.split_whitespace().skip(count)).join(" ")
    };
    let meant = match words {
        ["power", "off" | "loss", ..] => format!("power-loss {}", after(2)),
        ["consume", name, "off", ..] => format!("stop consumer {name} {}", after(3)),
        ["shut", "down", ..] => format!("stop {}", after(2)),
        ["set" | "producer", name, "rate", "", rate]
            if name != "cluster" && Rate::parse(rate).is_some() =>
        {
            format!("rate {name} {rate} {}", after(3))
        }
        ["set", key, "", ..] if keys::find(key).is_some_and(|key| key.dynamic) => {
            format!("set cluster {}", after(1))
        }
        [name, "sends" | "produces", count, ..]
            if is_whole(count) && !ACTION_WORDS.contains(&name) =>
        {
            format!("produce {name} {count}")
        }
        _ => return Ok(()),
    };
    cursor.rephrase(span, meant.trim_end().to_owned())
}

/// The line that was meant by one that begins with no statement's word.
pub(super) fn other_statement(line: &str) -> Option<String> {
    let words = Vec::from_iter(line.split_whitespace());
    let key = words.first()?.split_once('=').and_then(|(key, _)| keys::find(key));
    let meant = match words[..] {
        ["group", name, ..] => format!("consumer {name} group.id={name} {}", words[2..].join(" ")),
        _ if key.is_some_and(|key| key.levels.meets(Levels::BROKER.and(Levels::CONTROLLER))) => {
            format!("cluster {line}")
        }
        _ => time_first(line)?,
    };
    Some(meant.trim_end().to_owned()).filter(|line| can_read(line, statement))
}

/// Says `producer web` for a bare `web` where a node was expected.
pub(super) fn name_clients(script: &Script, sink: &mut Sink) {
    let meant = |name: &str| {
        script.statements().find_map(|(_, statement)| match statement {
            Statement::Producer(own) if own.name.value == name => Some(format!("producer {name}")),
            Statement::Consumer(own) if own.name.value == name => Some(format!("consumer {name}")),
            _ => None,
        })
    };
    for problem in sink.problems_mut() {
        if let Problem::Wrong { wanted: Wanted::Node, found } = problem
            && let Some(meant) = meant(found)
        {
            *problem = Problem::Rephrase { found: found.clone(), meant };
        }
    }
}

/// Fails for `at 10s add consumer late`, which a client's own line says.
pub(super) fn check_late_client(
    cursor: &mut Cursor,
    at: Span,
    time: Spanned<Duration>,
) -> Parse<()> {
    let words = [0, 1, 2].map(|ahead| cursor.word_at(ahead).unwrap_or_default());
    if !has("add create join", words[0]) || !has("consumer producer", words[1]) {
        return Ok(());
    }
    let (span, rest) = (at.to(cursor.rest_span()), cursor.text_of(cursor.rest_span()));
    let client = rest[words[0].len()..].trim_start();
    let name = if words[2].is_empty() { " late" } else { "" };
    cursor.rephrase(span, format!("{client}{name} from {}", time.value))
}

/// Whether the start of a text can be read as this part of a line.
fn can_read<T>(text: &str, read: impl FnOnce(&mut Cursor) -> Parse<T>) -> bool {
    let (tokens, mut sink) = (lex(text, 0), Sink::default());
    let mut cursor = Cursor::new(text, &tokens, &mut sink);
    cursor.is_trial = true;
    read(&mut cursor).is_ok()
}

/// Whether a word differs from a verb only as a slip of the finger would.
fn is_typo(word: &str, verb: &str) -> bool {
    let allowed = if verb.len() > 7 { 2 } else { 1 };
    word.len() <= 20 && strsim::damerau_levenshtein(&word.to_ascii_lowercase(), verb) <= allowed
}

/// Fails at a word that is no action, and suggests what was meant.
pub(super) fn unknown_action<T>(cursor: &mut Cursor, word: Spanned<&str>) -> Parse<T> {
    let unknown = |suggestion| Problem::UnknownAction { word: word.value.to_owned(), suggestion };
    if cursor.is_trial || cursor.sink.is_full() {
        return cursor.fail(word.span, unknown(None));
    }
    let (rest, whole) = (cursor.text_of(cursor.rest_span()), word.span.to(cursor.rest_span()));
    let synonyms = SYNONYMS.iter().filter(|(words, _)| has(words, word.value));
    let synonyms = Vec::from_iter(synonyms.flat_map(|(_, meant)| meant.split(' ')));
    let known = ACTION_WORDS.iter().chain(PROGRAM_WORDS).copied();
    let typos = known.filter(|verb| synonyms.is_empty() && is_typo(word.value, verb));
    let mut verbs = synonyms.iter().copied().chain(typos);
    if let Some(verb) =
        verbs.find(|it| rest.is_empty() || can_read(&format!("{it} {rest}"), action))
    {
        return cursor.fail(word.span, unknown(Some(verb.to_owned())));
    }
    let others =
        [synonyms.first().map(|verb| isolating(verb, &rest)), verb_first(word.value, &rest)];
    match others.into_iter().flatten().find(|line| can_read(line, action)) {
        Some(line) => cursor.fail(whole, unknown(Some(line))),
        None => {
            // These two go only with a topic.
            let verb = synonyms.first().filter(|verb| !has("create delete", verb));
            cursor.fail(word.span, unknown(verb.map(|verb| (*verb).to_owned())))
        }
    }
}

/// `cut broker 1 <-> all for 5s`, from `broker 1 for 5s` or `broker 1 from all for 5s`.
fn isolating(verb: &str, rest: &str) -> String {
    let words = Vec::from_iter(rest.split_whitespace());
    let end = words.iter().position(|word| super::TIMING_WORDS.contains(word));
    let (nodes, timing) = words.split_at(end.unwrap_or(words.len()));
    let link = match nodes.iter().position(|word| *word == "from") {
        Some(at) => [&nodes[..at], &["<->"], &nodes[at + 1..]].concat(),
        None => [nodes, &["<->", "all"]].concat(),
    };
    [&[verb], &link[..], timing].concat().join(" ")
}

/// `crash broker 1`, from `broker 1 crashes`.
fn verb_first(first: &str, rest: &str) -> Option<String> {
    let mut words = Vec::from_iter([first].into_iter().chain(rest.split_whitespace()));
    let verb = |word: &str| {
        let stems = [Some(word), word.strip_suffix('s'), word.strip_suffix("es")];
        ACTION_WORDS.iter().copied().find(|verb| stems.contains(&Some(verb)))
    };
    let (at, verb) = words.iter().enumerate().find_map(|(at, word)| Some((at, verb(word)?)))?;
    words.remove(at);
    Some(format!("{verb} {}", words.join(" ")))
}

/// A line with its time first, from `crash broker 1 at 5s` or `after 5s crash broker 1`.
fn time_first(line: &str) -> Option<String> {
    let mut words = Vec::from_iter(line.split_whitespace());
    let is_time = |pair: &[&str]| has("at after", pair[0]) && Duration::parse(pair[1]).is_some();
    let at = words.windows(2).position(is_time)?;
    let time = words.drain(at..at + 2).next_back()?;
    Some(format!("at {time} {}", words.join(" ")))
}

/// What was meant by the words that are left over at the end of a statement, and how many of them
/// that replaces.
pub(super) fn left_over(words: [Option<&str>; 2]) -> Option<(String, usize)> {
    let (first, second) = (words[0]?, words[1]?);
    let key = first.trim_end_matches(':');
    match first {
        _ if keys::find(key).is_some() => Some((format!("{key}={second}"), 2)),
        "with" | "and" if keys::find(second).is_some() => Some((second.to_owned(), 2)),
        "during" | "lasting" => Some(("for".to_owned(), 1)),
        "to" | "till" if Duration::parse(second).is_some() => Some(("until".to_owned(), 1)),
        "each" => Some(("every".to_owned(), 1)),
        _ => None,
    }
}

#[test]
fn every_hint_has_its_texts() {
    for (_, _, hint) in HINTS {
        assert!(!hint.help(highwater_words::texts(crate::Lang::En)).is_empty(), "{hint:?}");
    }
}
