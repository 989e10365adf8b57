//! Settings that one can change without knowing the language. Each change is a few words of the
//! text: comments, spaces and the order of lines stay as they are.

mod brokers;
mod build;
mod everywhere;
mod owner;
mod racks;
mod run;
mod topic;
mod value;

pub use build::Build;
pub(super) use everywhere::add_line;
pub use owner::Owner;
pub(super) use topic::{ids, rewrite, spare};

use super::replacement::{Replacement, keep_columns, replace, without_line, without_words};
use crate::ast::{Action, Line, Script, Setting, Statement};
use crate::diagnostic::Diagnostic;
use crate::generation::Generation;
use crate::keys::{self, Kind};
use crate::lower::{BROKERS_MAX, CLIENTS_MAX, CONTROLLERS_MAX};
use crate::{Plan, compile, has_errors};
use highwater_sim::schedule::{ProducerSpec, TopicSpec};

highwater_words::words! {
    /// A setting, with the word or key of the language that it writes.
    #[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
    pub enum Control {
        Brokers = "brokers",
        /// How many replicas each partition of a topic has.
        Replicas = "replication.factor",
        Partitions = "partitions",
        MinInsyncReplicas = "min.insync.replicas",
        Acks = "acks",
        /// How many records a producer sends each second.
        Rate = "rate",
        /// How long until a crashed broker is noticed, in seconds.
        SessionTimeout = "broker.session.timeout.ms",
        /// How long a follower may lag behind, in seconds.
        ReplicaLag = "replica.lag.time.max.ms",
        /// How long a producer waits for a response, in seconds.
        RequestTimeout = "request.timeout.ms",
        /// Over how many racks the brokers are spread; 0 for none.
        Racks = "broker.rack",
        Controllers = "controllers",
        /// How many consumers read a topic.
        Consumers = "consumer",
        /// How long the run is, in seconds.
        Length = "run",
        /// The latency of [`Source::slowest_link`], in milliseconds; 0 removes it.
        LinkLatency = "latency",
    }
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Refusal {
    /// It takes whole numbers from the first to the second.
    Count(u64, u64),
    /// It takes a number of records a second.
    Rate,
    Seconds,
    /// The brokers have different values.
    Differs,
    Missing(Generation),
    /// The script could not run any more: the number of the line in the way, and what is wrong.
    Error(u32, Box<Diagnostic>),
    /// It takes a number of milliseconds.
    Millis,
}

/// A change that leaves a script that can be run.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Change {
    /// By place; none if the script says so already.
    pub replacements: Vec<Replacement>,
    /// Lines that go with brokers that go, as they were written.
    pub removed: Vec<String>,
}

impl Change {
    fn replace(&mut self, replacement: Replacement) {
        self.replacements.push(replacement);
    }

    fn put(&mut self, place: Option<Place>, key: &str, value: &str) {
        self.replacements.extend(place.map(|place| place.put(key, value)));
    }
}

#[derive(Clone, Copy)]
pub struct Source<'a> {
    pub text: &'a str,
    pub script: &'a Script,
    pub plan: &'a Plan,
}

impl Control {
    /// What it writes into a script.
    pub fn key(self, plan: &Plan) -> &'static str {
        match self {
            Control::SessionTimeout if !plan.schedule.features.kraft => {
                "zookeeper.session.timeout.ms"
            }
            _ => self.word(),
        }
    }
}

impl<'a> Source<'a> {
    /// Whether the release of the script has the setting.
    pub fn has(&self, control: Control) -> bool {
        let key = keys::find(control.key(self.plan));
        let is_there = control != Control::Controllers || self.plan.schedule.features.kraft;
        is_there && key.is_none_or(|key| self.plan.generation.has(key))
    }

    /// The smallest and the largest number that a control for whole numbers takes: what makes sense
    /// for the topic, not all that Kafka lets one write.
    pub fn range(&self, control: Control, of: &str) -> (u64, u64) {
        match control {
            Control::Brokers => (1, BROKERS_MAX as u64),
            Control::Replicas => (1, self.plan.schedule.brokers.len() as u64),
            Control::Racks => (0, self.plan.schedule.brokers.len().min(racks::RACKS_MAX) as u64),
            Control::Controllers => (1, CONTROLLERS_MAX as u64),
            Control::Consumers => (0, CLIENTS_MAX as u64),
            Control::MinInsyncReplicas => {
                (1, self.topic_spec(of).map_or(1, |topic| topic.replication_factor().into()))
            }
            _ => match keys::find(control.key(self.plan)).map(|key| key.kind) {
                Some(Kind::Count { min, max }) => (min, max),
                _ => (0, u64::MAX),
            },
        }
    }

    /// The change that gives a setting of the topic, producer or cluster `of` another value.
    pub fn set(&self, control: Control, of: &str, value: &str) -> Result<Change, Refusal> {
        if !self.has(control) {
            return Err(Refusal::Missing(self.plan.generation));
        }
        let value = value.trim();
        if self.value(control, of).as_deref() == Some(value) {
            return Ok(Change::default());
        }
        let mut change = Change::default();
        let key = control.key(self.plan);
        let count = || self.count(control, of, value);
        match control {
            Control::Brokers => self.set_brokers_in_racks(count()?, &mut change),
            Control::Racks => self.set_racks(count()?, &mut change),
            Control::Controllers => self.set_controller_count(count()?, &mut change),
            Control::Consumers => self.set_consumers(of, count()?, &mut change),
            Control::Length => self.set_length(value, &mut change)?,
            Control::LinkLatency => self.set_link_latency(value, &mut change)?,
            Control::Replicas => self.set_replicas(of, count()?, &mut change),
            Control::Partitions => self.set_partitions(of, count()?, &mut change),
            Control::MinInsyncReplicas => change.put(self.topic(of), key, &count()?.to_string()),
            Control::Acks => change.put(self.producer(of), key, value),
            Control::Rate => self.set_rate(of, value, &mut change)?,
            Control::RequestTimeout => {
                let place = self.producer(of);
                let written = place.as_ref().and_then(|place| place.written(key));
                change.put(place, key, &value::seconds(value, written)?);
            }
            Control::SessionTimeout | Control::ReplicaLag => {
                self.set_everywhere(control, value, &mut change)?;
            }
        }
        keep_columns(self.text, &mut change.replacements);
        self.check(&mut change)?;
        Ok(change)
    }

    fn count(&self, control: Control, of: &str, value: &str) -> Result<u16, Refusal> {
        let (min, max) = self.range(control, of);
        let count = value.parse::<u64>().ok().filter(|count| (min..=max).contains(count));
        count.and_then(|count| u16::try_from(count).ok()).ok_or(Refusal::Count(min, max))
    }

    fn topic(&self, name: &str) -> Option<Place<'a>> {
        places(self.statements(), Place::of_topic, name).next()
    }

    fn producer(&self, name: &str) -> Option<Place<'a>> {
        places(self.statements(), Place::of_producer, name).next()
    }

    fn topic_spec(&self, name: &str) -> Option<&'a TopicSpec> {
        self.plan.schedule.topic_specs().find(|topic| topic.name == name)
    }

    fn producer_spec(&self, name: &str) -> Option<&'a ProducerSpec> {
        self.plan.schedule.producers.iter().find(|producer| producer.name == name)
    }

    fn statements(&self) -> impl Iterator<Item = (&'a Line, &'a Statement)> + Clone {
        let version = self.plan.generation.version();
        let here = move |line: &Line| line.era.is_none_or(|era| era.covers(version));
        self.script.statements().filter(move |(line, _)| here(line))
    }

    /// Refuses a change that leaves a script with an error. The clients of a rack that is gone
    /// stay, in no rack.
    fn check(&self, change: &mut Change) -> Result<(), Refusal> {
        let found = compile(&replace(self.text, &mut change.replacements)).diagnostics;
        if !has_errors(&found) {
            return Ok(());
        }
        let error = found.into_iter().find(|found| has_errors(std::slice::from_ref(found)));
        let error = error.expect("one of them is an error");
        // Lines may have come and gone before it; the reader still sees the text as it is.
        let mut line = i64::from(error.start.line);
        let mut moved = 0;
        let lines = |text: &str| text.matches('\n').count() as i64;
        for Replacement { range, text } in &change.replacements {
            if range.start as i64 + moved > i64::from(error.span.start) {
                break;
            }
            moved += text.len() as i64 - range.len() as i64;
            line -= lines(text) - lines(&self.text[range.clone()]);
        }
        let line = line.max(1) as u32;
        if self.leave_rack(line, &error.problem, change) {
            return self.check(change);
        }
        Err(Refusal::Error(line, Box::new(error)))
    }
}

/// The settings of each topic or producer of this name.
pub(super) fn places<'a>(
    statements: impl Iterator<Item = (&'a Line, &'a Statement)>,
    of: fn(&'a Statement) -> Option<(&'a str, Place<'a>)>,
    name: &str,
) -> impl Iterator<Item = Place<'a>> {
    let all = statements.filter_map(move |(_, statement)| of(statement));
    all.filter(move |(own, _)| *own == name).map(|(_, place)| place)
}

#[derive(Clone, Copy)]
pub(super) struct Place<'a> {
    settings: &'a [Setting],
    /// The byte after the last word that a setting may follow.
    end: usize,
}

impl<'a> Place<'a> {
    /// Settings that follow the word or number which ends at `end`.
    pub(super) fn new(settings: &'a [Setting], end: u32) -> Place<'a> {
        let end = settings.last().map_or(end, |last| last.value.span.end) as usize;
        Place { settings, end }
    }

    /// The name and the settings of a topic, if the statement makes one, at the start or later.
    pub(super) fn of_topic(statement: &'a Statement) -> Option<(&'a str, Place<'a>)> {
        let (Statement::Topic(line) | Statement::At { action: Action::CreateTopic(line), .. }) =
            statement
        else {
            return None;
        };
        Some((&line.name.value, Place::new(&line.settings, line.name.span.end)))
    }

    pub(super) fn of_producer(statement: &'a Statement) -> Option<(&'a str, Place<'a>)> {
        let Statement::Producer(line) = statement else { return None };
        Some((&line.name.value, Place::new(&line.settings, line.name.span.end)))
    }

    pub(super) fn of_consumer(statement: &'a Statement) -> Option<(&'a str, Place<'a>)> {
        let Statement::Consumer(line) = statement else { return None };
        Some((&line.name.value, Place::new(&line.settings, line.name.span.end)))
    }

    pub(super) fn get(&self, key: &str) -> Option<&'a Setting> {
        Setting::find(self.settings, key)
    }

    fn written(&self, key: &str) -> Option<&'a str> {
        self.get(key)?.value.value.word()
    }

    /// Another value for a setting, which follows the others if it is not there.
    pub(super) fn put(&self, key: &str, value: &str) -> Replacement {
        match self.get(key) {
            Some(setting) => Replacement::new(setting.value.span.range(), value),
            None => Replacement::insert(self.end, format!(" {key}={value}")),
        }
    }
}
