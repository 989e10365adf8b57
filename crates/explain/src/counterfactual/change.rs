//! A setting, or what an operator did, as it might have been.

use super::settings::{is_timeout, topic_named};
use super::{Measure, groups, peers, shape, upgrade};
use highwater_protocol::message::Assignment;
use highwater_protocol::{Acks, Time};
use highwater_scenario::ast::Ids;
use highwater_scenario::libraries::Library;
use highwater_scenario::{compile, edit};
use highwater_sim::Schedule;
use highwater_words::{AdviceTexts, Lang, Thing};

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Change {
    /// `acks` of a producer.
    Acks { producer: String, acks: Acks },
    /// `enable.idempotence=true` for a producer, and what Kafka asks for with it.
    Idempotence {
        producer: String,
        /// Whether `acks=all` has to come with it.
        acks: bool,
    },
    /// `retries` of a producer without a limit, which is the default since 2.1.
    Retries { producer: String },
    /// `replica.lag.time.max.ms=10s` for all brokers: a follower that hangs leaves the ISR sooner.
    ReplicaLag,
    /// `min.insync.replicas` of a topic, throughout.
    MinInsyncReplicas { topic: String, value: u16 },
    /// `unclean.leader.election.enable` of a topic, throughout.
    UncleanLeaderElection { topic: String, enable: bool },
    /// `flush.messages=1` for a topic: every record is written to disk before it is acknowledged.
    FlushEveryRecord { topic: String },
    /// More replicas of each partition of a topic.
    ReplicationFactor { topic: String, factor: u16, brokers: Vec<u16> },
    /// `eligible.leader.replicas.version` (KIP-966).
    EligibleLeaderReplicas { on: bool },
    /// No `elect unclean` by the administrator.
    NoElectUnclean,
    /// A `roll` that waits until the last broker is in sync, not for a time.
    RestartInSync,
    /// Another value of a setting that a reason names.
    Setting { key: &'static str, value: String, of: Owner },
    /// A quorum of three or five controllers, with these ids.
    MoreControllers { ids: Vec<u16> },
    /// More brokers from this one on, with more replicas of each partition of a topic.
    AnotherBroker { topic: String, factor: u16, broker: u16 },
    /// A topic's replicas on as many different racks as possible.
    SpreadOverRacks { topic: String, replicas: Vec<Vec<u16>> },
    /// These racks for a cluster that has none; the first has the brokers that fail together. Kafka
    /// spreads the topic's replicas over them, unless the script lists its `replicas`.
    Racks { topic: String, racks: Vec<Vec<u16>>, replicas: Option<Vec<Vec<u16>>> },
    /// One more broker, in a rack of its own, with the replicas spread in the same way.
    AnotherRack { topic: String, broker: u16, replicas: Option<Vec<Vec<u16>>> },
    /// The replicas of brokers that are stopped for good move to those that stay. Each move is an
    /// action in the words of the script, with its time.
    Reassign { brokers: Vec<u16>, moves: Vec<(Time, String)> },
    /// More replicas of `__consumer_offsets`, on these brokers.
    OffsetsReplicas { before: u16, factor: u16, brokers: Vec<u16> },
    /// Something else that people do.
    Measure(Measure),
}

/// Whose setting it is.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Owner {
    Cluster,
    Topic(String),
    Producer(String),
    Consumer(String),
    /// Every member of a consumer group.
    Group(String),
}

/// What a change always costs, though a run doesn't show it. The highest cost comes last.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Burden {
    Nothing,
    /// There is one more copy of everything.
    Copies,
    /// The cluster needs more machines.
    Machines,
    /// Each record waits for a disk.
    Flushes,
    /// No replica may be missing for acks=all.
    NeedsAll,
    /// It helps only against failures of a certain length.
    Timing,
}

impl Change {
    /// Its burden in this schedule.
    pub(super) fn burden(&self, schedule: &Schedule) -> Burden {
        match self {
            Change::Measure(measure) => measure.burden(),
            Change::Setting { key: "retention.bytes", .. } => Burden::Timing,
            Change::FlushEveryRecord { .. } => Burden::Flushes,
            Change::ReplicationFactor { .. } | Change::OffsetsReplicas { .. } => Burden::Copies,
            Change::MoreControllers { .. }
            | Change::AnotherBroker { .. }
            | Change::AnotherRack { .. } => Burden::Machines,
            // More frequent commits help however long a failure lasts.
            Change::Setting { key: "auto.commit.interval.ms" | "retention.ms", .. } => {
                Burden::Nothing
            }
            Change::ReplicaLag => Burden::Timing,
            Change::Setting { key, .. } if is_timeout(key) => Burden::Timing,
            Change::MinInsyncReplicas { topic, value } => {
                let topic = topic_named(schedule, topic);
                match topic.is_some_and(|topic| *value >= topic.replication_factor()) {
                    true => Burden::NeedsAll,
                    false => Burden::Nothing,
                }
            }
            _ => Burden::Nothing,
        }
    }

    /// Whether it gives a topic Kafka's usual durability: a minimum of two in three replicas.
    pub(super) fn is_usual(&self, schedule: &Schedule) -> bool {
        let Change::MinInsyncReplicas { topic, value: 2 } = self else { return false };
        topic_named(schedule, topic).is_some_and(|topic| topic.replication_factor() == 3)
    }

    /// What it costs in ways that a run doesn't show, if its burden doesn't say that.
    pub(super) fn cost(&self, texts: &AdviceTexts) -> Option<&'static str> {
        if let Change::Measure(measure) = self {
            return Some(measure.cost(texts));
        }
        let (key, value) = self.setting();
        Some(match key {
            "broker.session.timeout.ms" | "zookeeper.session.timeout.ms" => texts.session_cost,
            "session.timeout.ms" if [groups::SHORT_SESSION, "6s"].contains(&&*value) => {
                texts.member_session_cost
            }
            "replica.lag.time.max.ms" => texts.lag_cost,
            "request.timeout.ms" => texts.request_cost,
            "transaction.timeout.ms" if ["10s", "5s"].contains(&&*value) => {
                texts.transaction_timeout_cost
            }
            "transaction.timeout.ms" => texts.open_cost,
            "group.consumer.session.timeout.ms" if value == groups::SHORT_SESSION => {
                texts.lower_bound_cost
            }
            "transactional.id" => texts.own_id_cost,
            "auto.commit.interval.ms" => texts.interval_cost,
            "commit" => texts.commit_cost,
            "batch.size" if value != "1000000" => texts.small_batch_cost,
            "batch.size" | "max.request.size" | "max.message.bytes" => texts.batch_cost,
            "keys" => texts.keys_cost,
            "max.in.flight.requests.per.connection" => texts.in_flight_cost,
            "retention.ms" | "retention.bytes" => texts.retention_cost,
            "retries" | "delivery.timeout.ms" | "max.block.ms" => texts.patience_cost,
            _ => return None,
        })
    }

    /// The text of a script with all of these changes.
    pub fn apply_all(changes: &[Change], text: &str) -> String {
        changes.iter().fold(text.to_owned(), |text, change| change.apply(&text))
    }

    /// The text of a script with the change; all else in it stays as it was written.
    #[expect(clippy::too_many_lines, reason = "a flat match over all changes")]
    fn apply(&self, text: &str) -> String {
        let (mut key, value) = self.setting();
        // Libraries take Kafka's names too, but not beside their own. And librdkafka has another
        // meaning for `request.timeout.ms`.
        if text.contains("client")
            && let Some(plan) = compile(text).plan
        {
            let in_library = self.key(&plan.schedule, key);
            if key == "request.timeout.ms" || text.contains(in_library) {
                key = in_library;
            }
        }
        match self {
            Change::Acks { producer, .. }
            | Change::Idempotence { producer, acks: false }
            | Change::Retries { producer }
            | Change::Setting { of: Owner::Producer(producer), .. } => {
                edit::set_on_producer(text, producer, key, &value)
            }
            Change::Idempotence { producer, acks: true } => {
                let text = edit::set_on_producer(text, producer, "acks", "all");
                edit::set_on_producer(&text, producer, key, &value)
            }
            Change::ReplicationFactor { topic, factor, .. } => {
                with_factor(text, text.to_owned(), topic, *factor)
            }
            Change::Measure(measure) => measure.apply(text),
            Change::Setting { key: "group.consumer.session.timeout.ms", .. }
                if value == groups::SHORT_SESSION =>
            {
                let text =
                    edit::set_on_cluster(text, "group.consumer.min.session.timeout.ms", &value);
                edit::set_on_cluster(&text, key, &value)
            }
            Change::ReplicaLag => edit::set_replica_lag(text, "10"),
            Change::EligibleLeaderReplicas { .. }
            | Change::Setting { key: "transaction.version", .. } => {
                edit::set_feature(text, key, &value)
            }
            Change::NoElectUnclean => edit::drop_unclean_elections(text),
            Change::RestartInSync => edit::restart_in_sync(text),
            Change::MinInsyncReplicas { topic, .. }
            | Change::UncleanLeaderElection { topic, .. }
            | Change::FlushEveryRecord { topic }
            | Change::SpreadOverRacks { topic, .. }
            | Change::Setting { of: Owner::Topic(topic), .. } => {
                let declared = topic.starts_with("__").then(|| groups::with_topic(text, topic));
                edit::set_on_topic(declared.as_deref().unwrap_or(text), topic, key, &value)
            }
            Change::Setting { of: Owner::Group(name), .. } => {
                groups::set_on_members(text, name, key, &value)
            }
            Change::OffsetsReplicas { before, factor, brokers } => {
                groups::add_replicas(text, (*before, *factor), brokers)
            }
            Change::Setting { of: Owner::Cluster, .. } => edit::set_on_cluster(text, key, &value),
            Change::Setting { of: Owner::Consumer(name), .. } => {
                edit::set_on_consumer(text, name, key, &value)
            }
            Change::MoreControllers { ids } => edit::set_controllers(text, ids),
            Change::AnotherBroker { topic, factor, broker } => {
                with_brokers(text, *broker, (topic, *factor))
            }
            Change::Racks { topic, racks, replicas } => {
                let text =
                    racks.iter().fold(text.to_owned(), |text, ids| edit::add_rack(&text, ids));
                with_replicas(text, topic, replicas.as_deref())
            }
            Change::AnotherRack { topic, broker, replicas } => {
                let added = edit::add_rack(&edit::add_broker(text, *broker), &[*broker]);
                let added = with_replicas(added, topic, replicas.as_deref());
                peers::share_faults(text, added, *broker, true)
            }
            Change::Reassign { moves, .. } => {
                let insert = |text: String, (at, action): &(Time, String)| {
                    edit::insert_action(&text, *at, action).0
                };
                moves.iter().fold(text.to_owned(), insert)
            }
        }
    }

    /// A change of the cluster's shape or of what an operator does, in words; `None` for a setting.
    pub(super) fn conduct(&self, lang: Lang) -> Option<String> {
        let texts = highwater_words::advice(lang);
        let ids = |ids: &[u16]| Ids::of(ids.iter().copied()).to_string();
        Some(match self {
            Change::Measure(measure) => measure.words(lang),
            Change::NoElectUnclean => texts.no_elect_unclean.to_owned(),
            Change::RestartInSync => texts.restart_in_sync.to_owned(),
            Change::MoreControllers { ids } if ids.len() == 3 => texts.three_controllers.to_owned(),
            Change::MoreControllers { .. } => texts.five_controllers.to_owned(),
            Change::Racks { topic, racks, .. } => texts.own_rack(&ids(&racks[0]), topic),
            Change::AnotherRack { topic, .. } => texts.another_rack(topic),
            Change::AnotherBroker { topic, factor, .. } => {
                texts.another_broker(topic, &factor.to_string())
            }
            Change::OffsetsReplicas { factor, .. } => texts.offsets_replicas(&factor.to_string()),
            Change::SpreadOverRacks { topic, .. } => texts.spread(topic),
            Change::Reassign { brokers, .. } => {
                texts.reassign(&ids(brokers), &brokers.len().to_string())
            }
            _ => return None,
        })
    }

    /// The setting and its value, as in a script; the action, if an operator does it otherwise.
    pub fn setting(&self) -> (&'static str, String) {
        match self {
            Change::Acks { acks, .. } => ("acks", acks.to_string()),
            Change::Idempotence { .. } => ("enable.idempotence", "true".to_owned()),
            Change::Retries { .. } => ("retries", "2147483647".to_owned()),
            Change::ReplicaLag => ("replica.lag.time.max.ms", "10s".to_owned()),
            Change::MinInsyncReplicas { value, .. } => ("min.insync.replicas", value.to_string()),
            Change::UncleanLeaderElection { enable, .. } => {
                ("unclean.leader.election.enable", enable.to_string())
            }
            Change::FlushEveryRecord { .. } => ("flush.messages", "1".to_owned()),
            Change::ReplicationFactor { factor, .. } | Change::AnotherBroker { factor, .. } => {
                ("replication.factor", factor.to_string())
            }
            Change::OffsetsReplicas { factor, .. } => {
                ("offsets.topic.replication.factor", factor.to_string())
            }
            Change::EligibleLeaderReplicas { on } => {
                ("eligible.leader.replicas.version", u8::from(*on).to_string())
            }
            Change::NoElectUnclean => ("elect unclean", String::new()),
            Change::RestartInSync => ("roll", String::new()),
            Change::Setting { key, value, .. } => (key, value.clone()),
            Change::MoreControllers { ids } => {
                ("controllers", Ids::of(ids.iter().copied()).to_string())
            }
            Change::SpreadOverRacks { replicas, .. } => ("replicas", lists(replicas)),
            Change::Racks { racks, .. } => ("broker.rack", lists(racks)),
            Change::AnotherRack { broker, .. } => ("broker.rack", lists(&[vec![*broker]])),
            Change::Reassign { .. } => ("reassign", String::new()),
            Change::Measure(measure) => measure.setting(),
        }
    }

    /// Every setting that it changes, with its new value.
    pub(super) fn settings(&self) -> Vec<(&'static str, String)> {
        let mut all = vec![self.setting()];
        if let Change::Idempotence { acks: true, .. } = self {
            all.push(("acks", Acks::All.to_string()));
        }
        all
    }

    /// Whether both give a value to the same setting of the same owner.
    pub(super) fn is_of_same_setting(&self, other: &Change) -> bool {
        self.setting().0 == other.setting().0 && self.whose() == other.whose()
    }

    /// Whether both give a producer the same value of a setting.
    pub(super) fn is_like(&self, other: &Change) -> bool {
        self.setting() == other.setting()
            && [self, other].iter().all(|it| matches!(it.whose(), Some((Thing::Producer, _))))
    }

    /// Whose it is: the name of a client, a group or a topic, or none.
    pub fn owner(&self) -> Option<&str> {
        self.whose().map(|(_, name)| name)
    }

    /// What it belongs to, and its name; `None` for the cluster.
    pub(super) fn whose(&self) -> Option<(Thing, &str)> {
        match self {
            Change::Acks { producer, .. }
            | Change::Idempotence { producer, .. }
            | Change::Retries { producer }
            | Change::Setting { of: Owner::Producer(producer), .. } => {
                Some((Thing::Producer, producer))
            }
            Change::Setting { of: Owner::Consumer(name), .. } => Some((Thing::Consumer, name)),
            Change::Setting { of: Owner::Group(name), .. } => Some((Thing::Group, name)),
            Change::MinInsyncReplicas { topic, .. }
            | Change::UncleanLeaderElection { topic, .. }
            | Change::FlushEveryRecord { topic }
            | Change::ReplicationFactor { topic, .. }
            | Change::AnotherBroker { topic, .. }
            | Change::Racks { topic, .. }
            | Change::AnotherRack { topic, .. }
            | Change::SpreadOverRacks { topic, .. }
            | Change::Setting { of: Owner::Topic(topic), .. } => Some((Thing::Topic, topic)),
            Change::Measure(Measure::KeepUp { group, .. }) => Some((Thing::Group, group)),
            Change::Measure(_)
            | Change::ReplicaLag
            | Change::EligibleLeaderReplicas { .. }
            | Change::NoElectUnclean
            | Change::RestartInSync
            | Change::MoreControllers { .. }
            | Change::Reassign { .. }
            | Change::OffsetsReplicas { .. }
            | Change::Setting { of: Owner::Cluster, .. } => None,
        }
    }

    /// A client's setting by the name that its library has for it.
    pub(super) fn key(&self, schedule: &Schedule, key: &'static str) -> &'static str {
        self.library(schedule).map_or(key, |library| library.name_of(key))
    }

    /// The library of the client whose setting it is.
    pub(super) fn library(&self, schedule: &Schedule) -> Option<Library> {
        let (producers, consumers) = (&schedule.producers, &schedule.consumers);
        let library = match self.whose() {
            Some((Thing::Producer, name)) => {
                producers.iter().find(|spec| spec.name == name).map(|spec| spec.config.client)
            }
            Some((Thing::Consumer, name)) => {
                consumers.iter().find(|spec| spec.name == name).map(|spec| spec.config.client)
            }
            Some((Thing::Group, name)) => consumers
                .iter()
                .find(|spec| spec.group().is_some_and(|id| schedule.group_name(id) == name))
                .map(|spec| spec.config.client),
            _ => None,
        };
        library.and_then(Library::find)
    }
}

/// Lists of brokers as in a script.
fn lists(lists: &[Vec<u16>]) -> String {
    format!("{lists:?}").replace(' ', "")
}

pub(super) fn with_replicas(text: String, topic: &str, replicas: Option<&[Vec<u16>]>) -> String {
    match replicas {
        Some(replicas) => edit::set_on_topic(&text, topic, "replicas", &lists(replicas)),
        None => text,
    }
}

/// The script with so many replicas of a topic. Those that it has stay where they are, as in a
/// reassignment: a new topic would be placed anew, and might be spared by luck.
fn with_factor(before: &str, text: String, topic: &str, factor: u16) -> String {
    let (Some(old), Some(new)) = (compile(before).plan, compile(&text).plan) else { return text };
    let Some(spec) = topic_named(&old.schedule, topic) else { return text };
    let brokers: Vec<u16> = new.schedule.brokers.iter().map(|own| own.id.0).collect();
    let text = match spec.assignment {
        Assignment::Automatic { .. } => upgrade::pinned(&text, &old.schedule, spec),
        Assignment::Manual(_) if groups::declares_topic(&text, topic) => text,
        Assignment::Manual(_) => upgrade::pinned(&text, &old.schedule, spec),
    };
    let add = |text: String, next| edit::add_replica(&text, topic, &brokers, next);
    (spec.replication_factor() + 1..=factor).fold(text, add)
}

/// The script with as many brokers as a topic is to have replicas, from the id `first` on.
fn with_brokers(text: &str, first: u16, (topic, factor): (&str, u16)) -> String {
    let Some(plan) = compile(text).plan else { return text.to_owned() };
    let missing = usize::from(factor).saturating_sub(plan.schedule.brokers.len()).max(1);
    let ids: Vec<u16> =
        shape::free_ids(&plan.schedule, first.saturating_sub(1)).take(missing).collect();
    let added = ids.iter().fold(text.to_owned(), |text, id| edit::add_broker(&text, *id));
    let added = with_factor(text, added, topic, factor);
    ids.iter().fold(added, |added, id| peers::share_faults(text, added, *id, false))
}
