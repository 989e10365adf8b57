//! Settings: known keys, in their place, with values that fit.

use super::configs::config_key;
use super::throttles::throttle_key;
use super::{CLIENT_RACK, Lowering, RACK, roles};
use crate::ast::Setting;
use crate::diagnostic::Problem;
use crate::generation::name_of;
use crate::keys::{self, Key, Levels, Occasion, Typed, Unsimulated, read_value};
use crate::libraries::Library;
use crate::span::{Span, Spanned};
use highwater_protocol::sorted::SortedSet;
use highwater_protocol::{Micros, Time, order};
use highwater_sim::Action;
use highwater_sim::schedule::{ClientVerb, TimedAction};

#[derive(Clone)]
pub(super) struct Read {
    pub key: &'static Key,
    pub value: Typed,
    pub span: Span,
}

impl Lowering<'_> {
    /// Reads `settings` for a place of `level`; what cannot be used is reported and left out.
    pub(super) fn read_settings(&mut self, settings: &[Setting], level: Levels) -> Vec<Read> {
        let mut reads: Vec<Read> = Vec::new();
        let mut seen = SortedSet::new();
        for setting in settings {
            if !seen.insert(setting.key.value.as_str()) {
                let key = setting.key.value.clone();
                self.report(setting.key.span, Problem::DuplicateKey { key });
                continue;
            }
            let Some(key) = self.known_key(&setting.key, level) else { continue };
            let span = setting.key.span.to(setting.value.span);
            let elr = self.features.eligible_leader_replicas;
            if elr && level == Levels::BROKER && key.name == "min.insync.replicas" {
                let min = setting.value.value.to_string();
                self.report(span, Problem::MinIsrOfBrokers { min });
            }
            match read_value(key.kind, &setting.value.value) {
                Some(value) => {
                    self.written.insert(key.name);
                    let read = Read { key, value, span };
                    self.throttles.extend(throttle_key(key.name).map(|_| read.clone()));
                    reads.push(read);
                }
                None => {
                    let (key, kind) = (key.name.to_owned(), key.kind);
                    let value = setting.value.value.to_string();
                    let problem = match was_ignored(&key) {
                        true => Problem::UnusedValue { key, value, kind },
                        false => Problem::BadValue { key, value, kind },
                    };
                    self.report(setting.value.span, problem);
                }
            }
        }
        reads
    }

    /// The key, if it may stand at `level`; else reports why not.
    pub(super) fn known_key(&mut self, key: &Spanned<String>, at: Levels) -> Option<&'static Key> {
        let name = key.value.clone();
        let problem = match keys::find(&name) {
            Some(found) if found.levels.meets(at) => match self.of_other_time(found) {
                Some(problem) => problem,
                None => return Some(found),
            },
            _ if keys::is_known_to_kafka(&name, at) => return self.ignore(key),
            Some(_) if name == CLIENT_RACK && keys::at_level(at).any(|key| key.name == RACK) => {
                Problem::UnknownKey { key: name, suggestion: Some(RACK.to_owned()) }
            }
            Some(found) => Problem::KeyNotHere { key: name, here: at, belongs: found.levels },
            None => match keys::last_release_with(&name) {
                Some((_, last)) if self.generation.version() <= last => return self.ignore(key),
                Some((until, _)) => Problem::RemovedKey { key: name, until },
                None => self.unknown_key(name, at),
            },
        };
        self.report(key.span, problem);
        None
    }

    fn unknown_key(&self, key: String, at: Levels) -> Problem {
        match keys::of_librdkafka(&key) {
            Some(Some(java)) => return Problem::OtherName { key, java: java.to_owned() },
            Some(None) => return Problem::OfOtherClient { key },
            None => {}
        }
        if key == "topics" {
            return Problem::NotModelled { hint: crate::diagnostic::Hint("topics") };
        }
        let here = keys::at_level(at).map(|key| key.name);
        let anywhere = keys::all().map(|key| key.name);
        // People shorten names, as in `min.isr`.
        let meant = match &*key {
            "replication" | "rf" | "factor" => "replication.factor".to_owned(),
            "zone" | "az" | "dc" => CLIENT_RACK.to_owned(),
            "disk" => "disk.size".to_owned(),
            _ => key.replace(".isr", ".insync.replicas"),
        };
        let suggestion = self.sink.nearest(&meant, here);
        let suggestion = suggestion.or_else(|| self.sink.nearest(&meant, anywhere));
        Problem::UnknownKey { key, suggestion }
    }

    /// Notes a setting that Kafka has and the simulator doesn't use.
    pub(super) fn ignore(&mut self, key: &Spanned<String>) -> Option<&'static Key> {
        let name = &key.value;
        if name == roles::ROLES && self.is_about_roles(name)
            || name == super::program::AUTO_CREATE && self.environment.program.is_some()
        {
            return None;
        }
        // Only a program's records have timestamps.
        let is_of_time = name.contains("message.timestamp.") && config_key(name).is_some();
        if is_of_time && self.environment.program.is_some() {
            return None;
        }
        if Unsimulated::of(name).is_none() || self.is_about_roles(name) {
            self.harmless.push(key.clone());
            return None;
        }
        self.report(key.span, Problem::IgnoredKey { key: name.clone() });
        self.note_not_simulated(name);
        None
    }

    pub(super) fn note_not_simulated(&mut self, name: &str) {
        let noted = &mut self.environment.omitted.not_simulated;
        if !noted.iter().any(|known| known == name) {
            noted.push(name.to_owned());
        }
    }

    /// By default, Kafka forgets the offsets of a group that has had no member for a week.
    pub(super) fn check_offsets_retention(&mut self, end: Time) {
        let has_group = self.consumers.iter().any(|spec| spec.group().is_some());
        if has_group && end.since(Time::ZERO) > Micros::from_secs(7 * 24 * 3_600) {
            self.note_not_simulated("offsets.retention.minutes");
        }
    }

    fn has_occasion(&self, occasion: Occasion, actions: &[TimedAction]) -> bool {
        let mut actions = actions.iter().map(|timed| &timed.action);
        match occasion {
            Occasion::SlowBroker => actions.any(|it| matches!(it, Action::SlowBroker(..))),
            // A program's records have real sizes, and its client may lack a codec.
            Occasion::Sizes if self.environment.program.is_some() => true,
            Occasion::Sizes => SIZES.iter().any(|key| self.written.contains(key)),
            Occasion::Silence => actions.any(|it| {
                use Action::{Client, Cut, CutConnections, Pause, PowerLoss};
                matches!(
                    it,
                    Cut(_)
                        | CutConnections(_)
                        | Pause(_)
                        | PowerLoss(_)
                        | Client(_, ClientVerb::Pause)
                )
            }),
        }
    }

    /// Reports all harmless settings at once, and notes the settings that the release lacks.
    pub(super) fn note_omitted_settings(&mut self, actions: &[TimedAction]) {
        let can_decide = |key: &Spanned<String>| Occasion::of(&key.value);
        let (deciding, mut harmless): (Vec<_>, Vec<_>) = std::mem::take(&mut self.harmless)
            .into_iter()
            .partition(|key| can_decide(key).is_some_and(|it| self.has_occasion(it, actions)));
        for key in deciding {
            self.note_not_simulated(&key.value);
            self.report(key.span, Problem::IgnoredKey { key: key.value });
        }
        order::sort_by_key(&mut harmless, |key| key.span.start);
        let mut seen = SortedSet::new();
        let names = harmless.iter().map(|key| &key.value).filter(|name| seen.insert(*name));
        let names: Vec<String> = names.map(|name| format!("`{name}`")).collect();
        if let Some(first) = harmless.first() {
            self.report(first.span, Problem::HarmlessKeys { keys: names.join(", ") });
        }
        let producers = self.producers.iter().map(|spec| spec.config.client);
        let clients = producers.chain(self.consumers.iter().map(|spec| spec.config.client));
        let libraries: Vec<Library> = clients.filter_map(Library::find).collect();
        let is_taken = |key| {
            !libraries.is_empty() && libraries.iter().all(|it| it.takes(key, self.generation))
        };
        let missing = keys::all().filter(|key| !self.generation.has(key) && !is_taken(*key));
        self.environment.omitted.not_in_release = missing.map(|key| key.name).collect();
        let older =
            self.generation.older_defaults(Levels::ANY).into_iter().map(|(key, _)| key.name);
        let older = older.filter(|name| !self.written.contains(name));
        self.environment.omitted.older_defaults = older.collect();
    }

    /// Why the release of the script does not have a setting.
    fn of_other_time(&self, key: &Key) -> Option<Problem> {
        if self.generation.has(key) {
            return None;
        }
        let (kafka, instead) = (self.generation.to_string(), key.instead);
        let name = key.name.to_owned();
        Some(match key.until {
            Some(until) => Problem::KeyUntil { kafka, key: name, until: name_of(until), instead },
            None => Problem::KeySince { kafka, key: name, since: name_of(key.since?), instead },
        })
    }
}

/// The settings by which the number of bytes can decide a run.
const SIZES: [&str; 11] = [
    "bandwidth",
    "disk.size",
    "follower.replication.throttled.rate",
    "leader.replication.throttled.rate",
    "log.recovery.rate",
    "log.retention.bytes",
    "max.message.bytes",
    "max.request.size",
    "message.max.bytes",
    "retention.bytes",
    "throttle",
];

/// Earlier releases took these settings with any value. Such scripts still run.
pub(super) fn was_ignored(name: &str) -> bool {
    let others = [
        "num.recovery.threads.per.data.dir",
        "transaction.max.timeout.ms",
        "file.delete.delay.ms",
        "log.segment.delete.delay.ms",
        "max.request.size",
        "max.message.bytes",
        "message.max.bytes",
    ];
    throttle_key(name).is_some() || others.contains(&name)
}

pub(super) fn given<'r>(reads: &'r [Read], name: &str) -> Option<&'r Read> {
    reads.iter().find(|read| read.key.name == name)
}
