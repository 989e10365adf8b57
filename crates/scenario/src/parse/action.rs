//! What happens at a time.

use super::cursor::{Cursor, Parse};
use super::program::{PROGRAM_WORDS, program_action};
use super::statement::topic_line;
use crate::ast::{
    Action, ConfigTarget, LinkVerb, LogDirVerb, NodeRef, ProcessVerb, TransactionVerb, Value,
};
use crate::diagnostic::{Problem, Wanted};
use crate::lex::TokenKind;
use crate::literal::Rate;
use crate::span::Spanned;

pub(crate) const ACTION_WORDS: &[&str] = &[
    "crash",
    "power-loss",
    "stop",
    "start",
    "pause",
    "resume",
    "wipe",
    "roll",
    "fail",
    "replace",
    "fill",
    "free",
    "cut",
    "heal",
    "slow",
    "elect",
    "reassign",
    "set",
    "unset",
    "produce",
    "rate",
    "consume",
    "begin",
    "commit",
    "abort",
    "create",
    "grow",
    "delete",
    "truncate",
];

/// Words that people write for an action.
const MEANT: &[(&str, &str)] = &[
    ("restart", "roll"),
    ("kill", "crash"),
    ("shutdown", "stop"),
    ("freeze", "pause"),
    ("isolate", "cut"),
    ("partition", "cut"),
    ("send", "produce"),
    ("rollback", "abort"),
    ("add", "grow"),
    ("remove", "delete"),
];

pub(super) fn action(cursor: &mut Cursor) -> Parse<Action> {
    let word = cursor.word(Wanted::Action)?;
    if let Some(verb) = ProcessVerb::from_word(word.value) {
        return Ok(Action::Process { verb, node: cursor.node()? });
    }
    let names_transaction =
        cursor.peek_word() == Some("transaction") && cursor.word_at(1).is_some();
    if let Some(verb) = TransactionVerb::from_word(word.value)
        && (verb != TransactionVerb::Commit || names_transaction)
    {
        cursor.need("transaction", Wanted::WordTransaction)?;
        return Ok(Action::Transaction { verb, producer: cursor.name(Wanted::Name)? });
    }
    match word.value {
        "roll" => Ok(Action::Roll { node: cursor.node()?, settings: cursor.settings()? }),
        "fail" => log_dir(cursor, LogDirVerb::Fail),
        "replace" => log_dir(cursor, LogDirVerb::Replace),
        "cut" => {
            Ok(Action::Link { verb: LinkVerb::Cut, link: cursor.link()?, settings: Vec::new() })
        }
        "fill" | "free" => space(cursor, word.value == "fill"),
        "delete" => delete(cursor),
        "grow" => grow(cursor),
        "truncate" => truncate(cursor),
        "slow" => slow(cursor),
        "heal" => heal(cursor),
        "elect" => elect(cursor),
        "reassign" => reassign(cursor),
        "set" => {
            let target = config_target(cursor)?;
            let settings = cursor.settings()?;
            if settings.is_empty() {
                return cursor.want(Wanted::Setting);
            }
            Ok(Action::Set { target, settings })
        }
        "unset" => unset(cursor),
        "produce" => Ok(Action::Produce {
            producer: cursor.name(Wanted::Name)?,
            count: cursor.number()?,
            settings: cursor.settings()?,
        }),
        "rate" => rate(cursor),
        "consume" => {
            let node = cursor.name(Wanted::Name)?.map(NodeRef::Consumer);
            Ok(Action::Process { verb: ProcessVerb::Start, node })
        }
        "commit" => {
            if cursor.word_at(1).is_some() {
                cursor.eat_word("consumer");
            }
            Ok(Action::Commit { consumer: cursor.name(Wanted::Name)? })
        }
        "create" => {
            cursor.need("topic", Wanted::WordTopic)?;
            topic_line(cursor).map(Action::CreateTopic)
        }
        other if PROGRAM_WORDS.contains(&other) => program_action(cursor, word),
        other => {
            let meant = MEANT.iter().find(|(word, _)| *word == other).map(|(_, action)| *action);
            let near =
                || cursor.sink.nearest(other, ACTION_WORDS.iter().chain(PROGRAM_WORDS).copied());
            let suggestion = meant.map(str::to_owned).or_else(near);
            let problem = Problem::UnknownAction { word: other.to_owned(), suggestion };
            cursor.fail(word.span, problem)
        }
    }
}

/// `disk of broker 2` or `log dir d1 of broker 2`
fn space(cursor: &mut Cursor, fills: bool) -> Parse<Action> {
    match disk(cursor)? {
        Some(node) => Ok(Action::Space { fills, dir: None, node }),
        None if cursor.peek_word() == Some("log") => {
            Ok(Action::Space { fills, dir: Some(dir_of(cursor)?), node: cursor.node()? })
        }
        None => cursor.want(Wanted::Disk),
    }
}

/// `log dir d1 of broker 2`
fn log_dir(cursor: &mut Cursor, verb: LogDirVerb) -> Parse<Action> {
    Ok(Action::LogDir { verb, dir: dir_of(cursor)?, node: cursor.node()? })
}

/// `log dir d1 of`
fn dir_of(cursor: &mut Cursor) -> Parse<Spanned<String>> {
    for word in ["log", "dir"] {
        if !cursor.eat_word(word) {
            return cursor.want(Wanted::WordsLogDir);
        }
    }
    let dir = cursor.word(Wanted::LogDir)?.map(str::to_owned);
    cursor.need("of", Wanted::WordOf)?;
    Ok(dir)
}

/// `topic orders to 6`
fn grow(cursor: &mut Cursor) -> Parse<Action> {
    cursor.need("topic", Wanted::WordTopic)?;
    let topic = cursor.name(Wanted::Topic)?;
    cursor.need("to", Wanted::WordTo)?;
    let count = cursor.number()?;
    cursor.eat_word("partitions");
    Ok(Action::GrowTopic { topic, count })
}

/// `topic orders` or `clean-shutdown file of broker 2`
fn delete(cursor: &mut Cursor) -> Parse<Action> {
    if cursor.eat_word("topic") {
        return cursor.name(Wanted::Topic).map(Action::DeleteTopic);
    }
    cursor.need("clean-shutdown", Wanted::Deletable)?;
    cursor.need("file", Wanted::WordsShutdownFile)?;
    cursor.need("of", Wanted::WordOf)?;
    Ok(Action::DeleteShutdownFile { node: cursor.node()? })
}

/// `orders/0 to 5 on broker 2`
fn truncate(cursor: &mut Cursor) -> Parse<Action> {
    let partition = cursor.topic_ref(Wanted::Partition)?;
    cursor.need("to", Wanted::WordTo)?;
    let to = cursor.number()?;
    cursor.need("on", Wanted::WordOn)?;
    Ok(Action::Truncate { partition, to, node: cursor.node()? })
}

/// `disk of broker 2`, if the next word is `disk`.
fn disk(cursor: &mut Cursor) -> Parse<Option<Spanned<NodeRef>>> {
    cursor.after("disk", |cursor| {
        cursor.need("of", Wanted::WordOf)?;
        cursor.node()
    })
}

/// `slow A -> B latency=50ms`, `slow disk of broker 2 latency=200ms` or `slow broker 2 by 10`.
fn slow(cursor: &mut Cursor) -> Parse<Action> {
    if let Some(node) = disk(cursor)? {
        return Ok(Action::SlowDisk { node, settings: cursor.settings()? });
    }
    let node = cursor.node()?;
    if cursor.eat_word("by") {
        let factor = |word: &str| super::cursor::whole(word).filter(|factor| *factor > 0);
        return Ok(Action::SlowBroker { node, by: cursor.read(Wanted::Number, factor)? });
    }
    if cursor.peek().is_none_or(|token| token.kind != TokenKind::Arrow) {
        return cursor.want(Wanted::Slowness);
    }
    let link = cursor.link_from(node)?;
    Ok(Action::Link { verb: LinkVerb::Slow, link, settings: cursor.settings()? })
}

/// `heal all`, `heal A -> B`, `heal disk of broker 2` or `heal broker 2`.
fn heal(cursor: &mut Cursor) -> Parse<Action> {
    let goes_on = cursor.word_at(1).is_some_and(|word| word != "for");
    if cursor.peek_word() == Some("all") && !goes_on && !cursor.arrow_follows() {
        cursor.eat_word("all");
        return Ok(Action::HealAll);
    }
    if let Some(node) = disk(cursor)? {
        return Ok(Action::HealNode { disk: true, node });
    }
    let node = cursor.node()?;
    if cursor.peek().is_none() || cursor.peek_word() == Some("for") {
        return Ok(Action::HealNode { disk: false, node });
    }
    let link = cursor.link_from(node)?;
    Ok(Action::Link { verb: LinkVerb::Heal, link, settings: Vec::new() })
}

fn elect(cursor: &mut Cursor) -> Parse<Action> {
    let unclean = cursor.read(Wanted::ElectionKind, |word| match word {
        "preferred" => Some(false),
        "unclean" => Some(true),
        _ => None,
    })?;
    let subject = match cursor.peek_word() {
        None | Some("for") => None,
        Some(_) => Some(cursor.topic_ref(Wanted::Partition)?),
    };
    Ok(Action::Elect { unclean: unclean.value, subject })
}

fn reassign(cursor: &mut Cursor) -> Parse<Action> {
    let partition = cursor.topic_ref(Wanted::Partition)?;
    if cursor.eat_word("cancel") {
        return Ok(Action::Reassign { partition, replicas: None });
    }
    if cursor.peek().is_none_or(|token| token.kind != TokenKind::Open) {
        return cursor.want(Wanted::Replicas);
    }
    let list = cursor.value()?;
    let id = |item: &Spanned<Value>| {
        Some(Spanned::new(super::cursor::whole(item.value.word()?)?, item.span))
    };
    let ids = list.value.items().iter().map(id).collect::<Option<Vec<_>>>();
    match ids.filter(|ids| !ids.is_empty()) {
        Some(replicas) => Ok(match cursor.settings()? {
            settings if settings.is_empty() => {
                Action::Reassign { partition, replicas: Some(replicas) }
            }
            settings => Action::ThrottledMove { partition, replicas, settings },
        }),
        None => cursor.wrong(list.span, Wanted::Replicas),
    }
}

fn config_target(cursor: &mut Cursor) -> Parse<ConfigTarget> {
    if cursor.eat_word("cluster") {
        return Ok(ConfigTarget::Cluster);
    }
    if cursor.eat_word("topic") {
        return Ok(ConfigTarget::Topic(cursor.name(Wanted::Topic)?));
    }
    if matches!(cursor.peek_word(), Some("broker" | "brokers")) {
        return Ok(ConfigTarget::Brokers(cursor.node()?));
    }
    cursor.want(Wanted::ConfigTarget)
}

fn unset(cursor: &mut Cursor) -> Parse<Action> {
    let target = config_target(cursor)?;
    let mut keys = Vec::new();
    while cursor.peek_word().is_some_and(|word| word != "for") {
        keys.push(cursor.word(Wanted::Key)?.map(str::to_owned));
    }
    if keys.is_empty() {
        return cursor.want(Wanted::Key);
    }
    Ok(Action::Unset { target, keys })
}

/// `web 50/s` or `web off`.
fn rate(cursor: &mut Cursor) -> Parse<Action> {
    let producer = cursor.name(Wanted::Name)?;
    if cursor.eat_word("off") {
        return Ok(Action::Rate { producer, rate: None });
    }
    let rate = cursor.read(Wanted::Rate, Rate::parse)?;
    Ok(Action::Rate { producer, rate: Some(rate.value) })
}
