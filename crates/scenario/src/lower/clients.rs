//! Producers and consumers.

use super::limits::CLIENTS_MAX;
use super::settings::{Read, given};
use super::{Lowering, apply};
use crate::ast::{ClientLine, Setting, Statement};
use crate::diagnostic::{Problem, Thing};
use crate::generation::LATEST;
use crate::keys::{self, Key, Kind, Levels, Typed};
use crate::libraries::Library;
use crate::span::Span;
use highwater_protocol::config::{ConsumerConfig, ProducerConfig};
use highwater_protocol::internal::TopicRole;
use highwater_protocol::message::IsolationLevel;
use highwater_protocol::{Acks, Micros, Time};
use highwater_sim::schedule::{Client, ConsumerSpec, ProducerSpec};

/// Most requests in flight that an idempotent producer may have (class `ProducerConfig`).
const IDEMPOTENT_IN_FLIGHT_MAX: u16 = 5;

const IN_FLIGHT: &str = "max.in.flight.requests.per.connection";

impl Lowering<'_> {
    pub(super) fn clients(&mut self) {
        let mut lines = [Vec::new(), Vec::new()];
        for (number, statement) in self.statements.clone() {
            match statement {
                Statement::Producer(line) if self.is_new(Thing::Producer, line, &lines[0]) => {
                    lines[0].push((line.name.value.as_str(), number));
                    self.producer(line);
                }
                Statement::Consumer(line) if self.is_new(Thing::Consumer, line, &lines[1]) => {
                    lines[1].push((line.name.value.as_str(), number));
                    self.consumer(line);
                }
                _ => {}
            }
        }
    }

    fn is_new(&mut self, thing: Thing, line: &ClientLine, earlier: &[(&str, u32)]) -> bool {
        let name = line.name.value.clone();
        let problem = match earlier.iter().find(|(other, _)| *other == name) {
            Some((_, line)) => Problem::DuplicateName { thing, name, line: *line },
            None if earlier.len() == CLIENTS_MAX => Problem::TooMany { thing, limit: CLIENTS_MAX },
            None => return true,
        };
        self.report(line.name.span, problem);
        false
    }

    fn producer(&mut self, line: &ClientLine) {
        let (library, defaults, reads) = self.read_client(line, Levels::PRODUCER);
        let (topic, partition) = self.client_target(line, &reads);
        let mut config = ProducerConfig { client: library.name, ..ProducerConfig::default() };
        for read in defaults.iter().chain(&reads) {
            apply::producer(&mut config, read);
        }
        for (rule, on) in library.rules("producer") {
            config.setting(&rule).map(|field| field.set(on.into()));
        }
        config.bumps_epochs = !library.lacks("KIP-890");
        config.sends_generation = !library.lacks("KIP-447");
        config.is_of_release = library.is_kafkas();
        config.sends_in_one_thread = library.is_kafkas();
        config.calls_time_out = library.is_kafkas() && self.features.transaction_calls_time_out;
        self.make_transactional(&mut config, line, &reads);
        self.note_input(line, &reads);
        self.note_rack(Client::Producer(self.producers.len() as u16), line, &reads);
        if config.enable_idempotence && given(&reads, IN_FLIGHT).is_none() {
            let in_flight = &mut config.max_in_flight_requests_per_connection;
            *in_flight = IDEMPOTENT_IN_FLIGHT_MAX.min(*in_flight);
        }
        if library.is_kafkas() {
            config.expires_in_queue = !self.features.producers_have_delivery_timeout;
            config.fails_at_gap = !self.features.producers_retry_after_gap;
            config.hides_timeouts = !self.features.producers_report_timeouts;
            config.survives_lost_id = !self.features.lost_producer_id_is_fatal;
            config.halves_batches = self.features.producers_halve_batches;
            config.splits_batches = self.features.leader_epoch_cache; // both came with batches
        }
        if config.keys > 0 && !config.places_by_murmur2 {
            self.note_not_simulated("partitioner.class");
        }
        let partitions = self.topics.get(usize::from(topic)).map_or(1, |it| it.spec.partitions);
        self.note_values(&mut config, &reads, partitions);
        self.check_acks(&mut config, line);
        self.check_idempotence(&mut config, &reads, line.name.span);
        for (key, value) in library.defaults("plain") {
            if !config.enable_idempotence && given(&reads, key.name).is_none() {
                apply::producer(&mut config, &Read { key, value, span: Span::default() });
            }
        }
        self.check_delivery_timeout(&mut config, &reads);
        let period = given(&reads, "rate").and_then(|read| match read.value {
            Typed::Rate(rate) => Some(rate.period()),
            _ => None,
        });
        self.producers.push(ProducerSpec {
            name: line.name.value.clone(),
            topic,
            partition,
            config,
            interval: period.map(|period| period.whole),
            fraction: period.map_or(0, |period| period.fraction),
            start: start(line),
            count: given(&reads, "count").map_or(u64::MAX, |read| read.value.number()),
        });
    }

    /// Before KIP-74, a fetch never gets past a record above its limit. Here it does.
    pub(super) fn check_fetch_sizes(&mut self) {
        let largest = self.producers.iter().map(|own| own.config.record_size).max();
        let Some(largest) = largest.filter(|_| self.generation.version() < (0, 10, 1)) else {
            return;
        };
        if self.brokers.iter().any(|own| own.config.replica_fetch_max_bytes < largest) {
            self.note_not_simulated("replica.fetch.max.bytes");
        }
        if self.consumers.iter().any(|own| own.config.max_partition_fetch_bytes < largest) {
            self.note_not_simulated("max.partition.fetch.bytes");
        }
    }

    fn consumer(&mut self, line: &ClientLine) {
        let (library, defaults, reads) = self.read_client(line, Levels::CONSUMER);
        let (topic, partition) = self.client_target(line, &reads);
        let mut config = ConsumerConfig { client: library.name, ..ConsumerConfig::default() };
        for read in defaults.iter().chain(&reads) {
            apply::consumer(&mut config, read, &mut self.racks);
        }
        config.filters_transactions = !library.lacks("abort-filter");
        config.requires_stable_offsets = !library.lacks("KIP-447");
        let is_uncommitted = config.isolation_level == IsolationLevel::ReadUncommitted;
        let further = library.rules("uncommitted").filter(|_| is_uncommitted);
        for (rule, on) in library.rules("consumer").chain(further) {
            config.setting(&rule).map(|field| field.set(on.into()));
        }
        self.join_group(&mut config, &reads);
        self.note_rack(Client::Consumer(self.consumers.len() as u16), line, &reads);
        config.is_of_release = library.is_kafkas();
        if !library.is_kafkas() {
            config.checks_positions &= match self.written.contains(&"consumers-check-positions") {
                true => self.features.consumers_check_positions,
                false => library.can_use("KIP-320", self.generation),
            };
        }
        config.goes_back_a_minute &= given(&reads, "auto.offset.reset").is_none();
        for broker in &mut self.brokers {
            broker.config.indexes_times |= config.goes_back_a_minute;
        }
        let name = line.name.value.clone();
        self.consumers.push(ConsumerSpec { name, topic, partition, config, start: start(line) });
    }

    /// A client's library, the defaults that aren't those of the newest Java client, and its own
    /// settings.
    fn read_client(&mut self, line: &ClientLine, level: Levels) -> (Library, Vec<Read>, Vec<Read>) {
        let library = Library::of(&line.settings);
        let mut settings = Vec::new();
        let translate = |written: &Setting| {
            let setting = library.translate(written);
            let is_elsewhere =
                keys::find(&setting.key.value).is_some_and(|it| !it.levels.meets(level));
            if is_elsewhere && keys::find(&written.key.value).is_some() {
                written.clone()
            } else {
                setting
            }
        };
        for setting in line.settings.iter().map(translate) {
            let key = &setting.key;
            match library.name {
                "librdkafka" if keys::of_librdkafka(&key.value).is_some() => {
                    self.harmless.push(key.clone())
                }
                name if name != "librdkafka" && key.value == "enable.auto.offset.store" => {
                    self.report(key.span, Problem::OfOtherClient { key: key.value.clone() });
                }
                name if library.lacks(&key.value) && asks_for_guarantee(&setting) => {
                    let problem =
                        Problem::LibraryLacks { library: name.to_owned(), key: key.value.clone() };
                    self.report(key.span, problem);
                }
                _ => settings.push(setting),
            }
        }
        let mut defaults =
            if library.is_kafkas() { self.older_defaults(level) } else { Vec::new() };
        let is_member = level == Levels::CONSUMER && Setting::find(&settings, "group.id").is_some();
        let in_group = library.defaults("member").filter(|_| is_member);
        let own = library.defaults(level.words()[0]).chain(in_group);
        defaults.extend(own.map(|(key, value)| Read { key, value, span: Span::default() }));
        let reads = self.read_own(library, settings, level);
        defaults.extend(constant_backoffs(&defaults, &reads));
        (library, defaults, reads)
    }

    /// Another library has some settings that the release's own client lacks.
    fn read_own(&mut self, library: Library, settings: Vec<Setting>, level: Levels) -> Vec<Read> {
        let release = self.generation;
        let is_newer = |key: &Key| !release.has(key) && library.takes(key, release);
        let (newer, others): (Vec<_>, Vec<_>) =
            settings.into_iter().partition(|it| keys::find(&it.key.value).is_some_and(is_newer));
        self.generation = LATEST;
        let newer = self.read_settings(&newer, level);
        self.generation = release;
        [newer, self.read_settings(&others, level)].concat()
    }

    /// The topic that a client works with, and its partition if it keeps to one.
    fn client_target(&mut self, line: &ClientLine, reads: &[Read]) -> (u16, Option<u16>) {
        let role = |name: &str| self.environment.role_of(name);
        let is_ordinary = |index: &usize| role(&self.topics[*index].spec.name).is_none();
        let ordinary: Vec<usize> = (0..self.topics.len()).filter(is_ordinary).take(2).collect();
        let topic = match given(reads, "topic") {
            Some(Read { value: Typed::Text(name), span, .. }) if role(name).is_some() => {
                let is_offsets = role(name) == Some(TopicRole::Offsets);
                self.report(
                    *span,
                    if is_offsets {
                        Problem::ClientOfOffsetsTopic
                    } else {
                        Problem::ClientOfTransactionsTopic
                    },
                );
                None
            }
            Some(Read { value: Typed::Text(name), span, .. }) => {
                self.index_of(Thing::Topic, name, *span)
            }
            _ if ordinary.len() == 1 => Some(ordinary[0] as u16),
            _ => {
                let tried = Setting::find(&line.settings, "topic").is_some();
                if !tried && !self.is_hidden(Thing::Topic, None) {
                    let none = ordinary.is_empty();
                    let problem = if none { Problem::NoTopicYet } else { Problem::NeedsTopic };
                    self.report(line.name.span, problem);
                }
                None
            }
        };
        let partition = given(reads, "partition").map(|read| (read.value.number(), read.span));
        if let (Some(topic), Some((partition, span))) = (topic, partition) {
            self.check_partition(topic, partition, span);
        }
        let partition = partition.and_then(|(partition, _)| u16::try_from(partition).ok());
        (topic.unwrap_or(0), partition)
    }

    /// More than one acknowledgement, and not all: only up to 0.8.2 (R7.10).
    fn check_acks(&mut self, config: &mut ProducerConfig, line: &ClientLine) {
        let many = config.acks.count().is_some_and(|count| count > 1);
        let said = Setting::find(&line.settings, "acks");
        if let Some(said) = said.filter(|_| many && self.features.acks_are_all_one_or_none) {
            let (key, value) = (said.key.value.clone(), config.acks.to_string());
            self.report(said.value.span, Problem::BadValue { key, value, kind: Kind::Acks });
            config.acks = Acks::All;
        }
    }

    /// Kafka's own rules (class `ProducerConfig`): asked for, idempotence needs acks=all and
    /// retries; not asked for, it is off without them. It never goes with many requests in flight.
    fn check_idempotence(&mut self, config: &mut ProducerConfig, reads: &[Read], name: Span) {
        let asked = given(reads, "enable.idempotence").is_some();
        if !config.enable_idempotence {
            return;
        }
        let at = |key| given(reads, key).map_or(name, |read| read.span);
        if config.retries == 0 {
            config.enable_idempotence = false;
            if asked {
                self.sink.report(at("retries"), Problem::IdempotenceNeedsRetries);
            }
        }
        if config.acks != Acks::All {
            config.enable_idempotence = false;
            if asked {
                self.sink.report(at("acks"), Problem::IdempotenceNeedsAcksAll);
            }
        }
        if config.max_in_flight_requests_per_connection > IDEMPOTENT_IN_FLIGHT_MAX {
            if asked || self.features.many_in_flight_are_refused || !config.is_of_release {
                self.sink.report(at(IN_FLIGHT), Problem::IdempotenceNeedsFewInFlight);
            } else if std::mem::take(&mut config.enable_idempotence) {
                self.sink.report(at(IN_FLIGHT), Problem::IdempotenceTurnedOff); // R2.44
            }
        }
    }

    /// Kafka's own rule: delivery.timeout.ms covers linger.ms and one request; if it was not set
    /// it is made to. librdkafka has no such rule.
    fn check_delivery_timeout(&mut self, config: &mut ProducerConfig, reads: &[Read]) {
        let least = Micros(config.linger_ms.0.saturating_add(config.request_timeout_ms.0));
        if config.delivery_timeout_ms >= least || config.client == "librdkafka" {
            return;
        }
        match given(reads, "delivery.timeout.ms") {
            Some(read) => self.report(read.span, Problem::DeliveryTimeoutTooShort),
            None => config.delivery_timeout_ms = least,
        }
    }
}

/// An application can make up for a missing limit or timeout, but not for these settings.
fn asks_for_guarantee(setting: &Setting) -> bool {
    let is_off = setting.value.value.word().is_some_and(|it| it.eq_ignore_ascii_case("false"));
    ["enable.idempotence", "transactional.id", "group.instance.id"]
        .contains(&&setting.key.value[..])
        && !is_off
}

/// The maximum of each backoff that a script gives alone, and that doesn't grow then. That is
/// Kafka's rule for connecting again (`CommonClientConfigs`), and some libraries' rule for retries.
fn constant_backoffs(defaults: &[Read], reads: &[Read]) -> Vec<Read> {
    let default = |key| given(defaults, key).map(|read| read.value.number());
    let first = default("retry.backoff.ms").unwrap_or(ProducerConfig::default().retry_backoff_ms.0);
    let mut constant = vec![("reconnect.backoff.ms", "reconnect.backoff.max.ms")];
    if default("retry.backoff.max.ms") == Some(first) {
        constant.push(("retry.backoff.ms", "retry.backoff.max.ms"));
    }
    let longest =
        |(first, longest)| Some(Read { key: keys::find(longest)?, ..given(reads, first)?.clone() });
    constant.into_iter().filter_map(longest).collect()
}

fn start(line: &ClientLine) -> Time {
    line.from.as_ref().map_or(Time::ZERO, |from| Time(from.value.micros))
}
