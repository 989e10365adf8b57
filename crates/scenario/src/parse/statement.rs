//! One statement a line, told by its first word.

use super::ACTION_WORDS;
use super::action::action;
use super::cursor::{Cursor, Parse};
use super::expect::{ask, expect};
use crate::ast::{
    Action, ClientLine, LinkVerb, LogDirVerb, ProcessVerb, Statement, TopicLine, TransactionVerb,
};
use crate::diagnostic::{Problem, Wanted};
use crate::literal::is_whole;
use crate::span::{Span, Spanned};
use highwater_sim::schedule::ProgramAction;

pub(crate) const STATEMENT_WORDS: &[&str] = &[
    "highwater",
    "kafka",
    "seed",
    "brokers",
    "broker",
    "controller",
    "controllers",
    "zookeeper",
    "cluster",
    "feature",
    "topic",
    "producer",
    "consumer",
    "program",
    "network",
    "link",
    "startup",
    "at",
    "run",
    "expect",
    "ask",
];

/// Reads the statement at `cursor`, up to the end of its line.
pub(super) fn statement(cursor: &mut Cursor) -> Parse<Statement> {
    let word = cursor.word(Wanted::Statement)?;
    let statement = match word.value {
        "highwater" => Statement::Highwater(cursor.number()?),
        "kafka" => Statement::Kafka(cursor.read(Wanted::Version, version)?),
        "seed" => Statement::Seed(cursor.number()?),
        "brokers" | "broker" => {
            Statement::Brokers { ids: cursor.ids()?, settings: cursor.settings()? }
        }
        "controller" | "controllers" => Statement::Controller {
            ids: cursor.ids_if_any()?,
            word: Spanned::new((), word.span),
            settings: cursor.settings()?,
        },
        "zookeeper" => {
            Statement::ZooKeeper { word: Spanned::new((), word.span), settings: cursor.settings()? }
        }
        "cluster" => Statement::Cluster(cursor.settings()?),
        "feature" | "features" => Statement::Feature(cursor.settings()?),
        "topic" => Statement::Topic(topic_line(cursor)?),
        "producer" => Statement::Producer(client_line(cursor)?),
        "consumer" => Statement::Consumer(client_line(cursor)?),
        "program" => Statement::Program(cursor.name(Wanted::Name)?),
        "network" => Statement::Network(cursor.settings()?),
        "link" => Statement::Link { link: cursor.link()?, settings: cursor.settings()? },
        "startup" => Statement::Startup(cursor.duration()?),
        "run" => Statement::Run(cursor.duration()?),
        "at" => at(cursor)?,
        "expect" => Statement::Expect(expect(cursor)?),
        "ask" => Statement::Ask(ask(cursor)?),
        other => {
            // The word of an action is right: the action lacks its time.
            let suggestion = match ACTION_WORDS.contains(&other) {
                true => None,
                false => {
                    cursor.sink.nearest(other, STATEMENT_WORDS.iter().chain(ACTION_WORDS).copied())
                }
            };
            let problem = Problem::UnknownStatement { word: other.to_owned(), suggestion };
            return cursor.fail(word.span, problem);
        }
    };
    cursor.finish()?;
    Ok(statement)
}

/// `name key=value ...` of a topic.
pub(super) fn topic_line(cursor: &mut Cursor) -> Parse<TopicLine> {
    Ok(TopicLine { name: cursor.name(Wanted::Name)?, settings: cursor.settings()? })
}

/// `name key=value ... from 2s key=value ...`.
fn client_line(cursor: &mut Cursor) -> Parse<ClientLine> {
    let name = cursor.name(Wanted::Name)?;
    let mut settings = cursor.settings()?;
    let from = cursor.after("from", Cursor::duration)?;
    settings.extend(cursor.settings()?);
    Ok(ClientLine { name, settings, from })
}

/// `2s crash broker 2 for 4s`.
fn at(cursor: &mut Cursor) -> Parse<Statement> {
    let time = cursor.duration()?;
    let start = cursor.peek().map_or(Span::default(), |token| token.span);
    let action = action(cursor)?;
    let length_at = cursor.peek();
    let length = cursor.after("for", Cursor::duration)?;
    if let (Some(_), Some(token), false) = (&length, length_at, can_end(&action)) {
        let own =
            if let Action::Program { then: Some(then), .. } = &action { then } else { &action };
        let word = own.to_string().split(' ').take(1).collect();
        return cursor.fail(start.to(token.span), Problem::ForDoesNotGo { word });
    }
    Ok(Statement::At { time, action, length })
}

/// Whether `for` goes with an action: it is clear what undoes it.
fn can_end(action: &Action) -> bool {
    match action {
        Action::Process { verb, .. } => !matches!(verb, ProcessVerb::Wipe | ProcessVerb::Resume),
        Action::Link { verb, .. } => *verb != LinkVerb::Heal,
        Action::LogDir { verb, .. } => *verb == LogDirVerb::Fail,
        Action::Space { fills, .. } => *fills,
        Action::Program { then: Some(then), .. } => can_end(then),
        Action::Program { action, .. } => matches!(action.value, ProgramAction::Hold(_)),
        Action::Transaction { verb, .. } => *verb == TransactionVerb::Begin,
        Action::SlowDisk { .. } | Action::SlowBroker { .. } | Action::Rate { .. } => true,
        _ => false,
    }
}

/// `4.3`
fn version(word: &str) -> Option<String> {
    let parts: Vec<&str> = word.split('.').collect();
    let form = (2..=4).contains(&parts.len()) && parts.iter().all(|part| is_whole(part));
    form.then(|| word.to_owned())
}
