//! What a name such as `acks` or `for@7` stands for in a script, and how it gets a value.

use super::{Problem, values};
use crate::ast::{Action, LinkVerb, LogDirVerb, ProcessVerb, Script, Statement};
use crate::edit::{self, Control, Source};
use crate::generation::Generation;
use crate::keys::{self, Key, Levels};
use crate::literal::Duration;
use crate::parse::TIMING_WORDS;
use crate::{Compiled, Plan, compile};
use highwater_protocol::{Micros, Time};

/// A fault that can end by itself.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct Fault {
    pub line: u32,
    pub action: String,
    length: u64,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) enum Target {
    Length(Fault),
    Seed,
    Release,
    /// A setting, of those with these names.
    Producers(&'static str, Vec<String>),
    Consumers(&'static str, Vec<String>),
    Topics(&'static str, Vec<String>),
    Cluster(&'static str),
}

pub(super) fn faults(text: &str, script: &Script) -> Vec<Fault> {
    use ProcessVerb::{Crash, Pause, PowerLoss, Stop};
    let each = script.statements().filter_map(|(line, statement)| {
        let Statement::At { time, action, length } = statement else { return None };
        let can_end = matches!(
            action.bare(),
            Action::Process { verb: Crash | PowerLoss | Stop | Pause, .. }
                | Action::Link { verb: LinkVerb::Cut | LinkVerb::Slow, .. }
                | Action::LogDir { verb: LogDirVerb::Fail, .. }
                | Action::SlowDisk { .. }
                | Action::Space { fills: true, .. }
                | Action::SlowBroker { .. }
                | Action::SlowConsumer { .. }
        );
        let words = text[time.span.range().end..line.span.range().end].split_whitespace();
        let words: Vec<&str> =
            words.take_while(|it| !TIMING_WORDS.contains(it) && !it.starts_with('#')).collect();
        let length = length.as_ref().map_or(0, |length| length.value.micros);
        can_end.then(|| Fault { line: line.number, action: words.join(" "), length })
    });
    each.collect()
}

impl Target {
    pub(crate) fn find(text: &str, compiled: &Compiled, name: &str) -> Result<Target, Problem> {
        let plan = compiled.plan.as_ref().ok_or(Problem::Errors)?;
        if name == "for" || name.starts_with("for@") {
            let all = faults(text, &compiled.script);
            let is_named = |it: &&Fault| name == format!("for@{}", it.line);
            let found = all
                .iter()
                .find(is_named)
                .or(all.first().filter(|_| name == "for" && all.len() == 1));
            let lines = || Problem::Fault(all.iter().map(|it| it.line).collect());
            return found.cloned().map(Target::Length).ok_or_else(lines);
        }
        let (owner, key) = name.split_once(':').map_or((None, name), |(it, key)| (Some(it), key));
        let missing = &plan.schedule.environment.omitted.not_in_release;
        let found = match (name, keys::find(key).filter(|key| !missing.contains(&key.name))) {
            ("seed", _) => Some(Target::Seed),
            ("kafka", _) => Some(Target::Release),
            (_, key) => key.and_then(|key| setting(&compiled.script, plan, owner, key)),
        };
        found.ok_or_else(|| Problem::Unknown(name.to_owned()))
    }

    /// The values to try if nobody names any.
    pub(crate) fn usual(&self) -> String {
        use Target::{Cluster, Consumers, Producers, Topics};
        match self {
            Target::Length(_) => "1s,2s,5s,10s,20s,40s".to_owned(),
            Target::Seed => "1..10".to_owned(),
            Target::Release => {
                let mut all: Vec<_> = Generation::all().map(|it| it.version()).collect();
                all.dedup_by_key(|(major, ..)| *major);
                let names = all.iter().rev().map(|(major, minor, _)| format!("{major}.{minor}"));
                names.collect::<Vec<_>>().join(",")
            }
            Producers(key, _) | Consumers(key, _) | Topics(key, _) | Cluster(key) => {
                values::usual(key).unwrap_or_default().join(",")
            }
        }
    }

    /// `None` if the value can't be written. A value that Kafka refuses gives a script with errors.
    pub(crate) fn with_value(&self, text: &str, value: &str) -> Option<String> {
        type Set = fn(&str, &str, &str, &str) -> String;
        let each = |set: Set, key, names: &[String]| {
            names.iter().fold(text.to_owned(), |text, name| set(&text, name, key, value))
        };
        Some(match self {
            Target::Length(fault) => with_length(text, fault, Duration::parse(value)?.micros)?,
            Target::Seed => with_seed(text, value),
            Target::Release => edit::set_release(text, value),
            Target::Producers(key, names) => each(edit::set_on_producer, key, names),
            Target::Consumers(key, names) => each(edit::set_on_consumer, key, names),
            Target::Topics("replication.factor", names) => names
                .iter()
                .try_fold(text.to_owned(), |text, it| with_replicas(&text, it, value))?,
            Target::Topics(key, names) => each(edit::set_on_topic, key, names),
            Target::Cluster(key) => edit::set_on_cluster(text, key, value),
        })
    }
}

/// The first kind of owner that has the setting: producers, consumers, topics, or the cluster.
fn setting(script: &Script, plan: &Plan, owner: Option<&str>, key: &Key) -> Option<Target> {
    let named = |level, names: &mut dyn Iterator<Item = &String>| {
        let names = names.filter(|name| owner.map_or(!name.starts_with("__"), |it| it == *name));
        Some(names.cloned().collect::<Vec<_>>())
            .filter(|it| key.levels.meets(level) && !it.is_empty())
    };
    let schedule = &plan.schedule;
    let mut producers = schedule.producers.iter().map(|it| &it.name);
    // Most settings of a consumer are about its group.
    let has_groups = owner.is_none() && schedule.groups().next().is_some();
    let consumers = schedule.consumers.iter().filter(|it| !has_groups || it.group().is_some());
    let mut topics = script.statements().filter_map(|(_, statement)| match statement {
        Statement::Topic(line) | Statement::At { action: Action::CreateTopic(line), .. } => {
            Some(&line.name.value)
        }
        _ => None,
    });
    let is_of_servers = owner.is_none() && key.levels.meets(Levels::BROKER.and(Levels::CONTROLLER));
    let all = [
        named(Levels::PRODUCER, &mut producers).map(|it| Target::Producers(key.name, it)),
        named(Levels::CONSUMER, &mut consumers.map(|it| &it.name))
            .map(|it| Target::Consumers(key.name, it)),
        named(Levels::TOPIC, &mut topics).map(|it| Target::Topics(key.name, it)),
        is_of_servers.then_some(Target::Cluster(key.name)),
    ];
    all.into_iter().flatten().next()
}

/// The run grows with the fault, so that it shows as much of the recovery.
fn with_length(text: &str, fault: &Fault, length: u64) -> Option<String> {
    let end = compile(text).plan?.schedule.end;
    let text = edit::set_length(text, fault.line, Some(Micros(length)));
    let more = length.saturating_sub(fault.length);
    Some(if more == 0 { text } else { edit::set_end(&text, Time(end.0.checked_add(more)?)) })
}

fn with_seed(text: &str, value: &str) -> String {
    let script = crate::parse(text).0;
    let old = script.statements().find_map(|(_, statement)| match statement {
        Statement::Seed(seed) => Some(seed.span.range()),
        _ => None,
    });
    match old {
        Some(old) => [&text[..old.start], value, &text[old.end..]].concat(),
        None => format!("{}\nseed {value}\n", text.trim_end()),
    }
}

fn with_replicas(text: &str, topic: &str, value: &str) -> Option<String> {
    let Compiled { script, plan, .. } = &compile(text);
    let source = Source { text, script, plan: plan.as_ref()? };
    Some(match source.set(Control::Replicas, topic, value) {
        Ok(mut change) => edit::replace(text, &mut change.replacements),
        // The script's own error says why.
        Err(_) => edit::set_on_topic(text, topic, "replication.factor", value),
    })
}
