//! A setting, or what an operator did, as it might have been.

use super::rewrite::Conduct;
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
    /// Another value of a setting, from the start of the run to its end.
    Setting { key: &'static str, value: String, of: Owner },
    /// A lower value of a timer that somebody waited for.
    ShorterTimer { key: &'static str, value: String, of: Owner },
    /// `enable.idempotence=true` for a producer, and what Kafka asks for with it.
    Idempotence {
        producer: String,
        /// Whether `acks=all` has to come with it.
        acks: bool,
    },
    /// More replicas of each partition of a topic.
    ReplicationFactor { topic: String, factor: u16 },
    /// No `elect unclean` by the administrator.
    NoElectUnclean,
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

/// When a change is made. Advice comes in this order.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) enum Tier {
    /// A setting, a layout or an order of work.
    Beforehand,
    /// The cure of a fault, such as a cut or a crash loop.
    Cure,
    /// It leaves the cause alone, and only shortens the wait or gives an operation up.
    Relief,
    /// An operator steps in during the failure.
    Reaction,
    /// A node is brought back sooner.
    Return,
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
    pub(super) fn tier(&self) -> Tier {
        match self {
            Change::Measure(Measure::Rewrite(rewrite)) => rewrite.conduct.tier(),
            Change::ShorterTimer { .. } | Change::Measure(Measure::LeaveOut(_)) => Tier::Relief,
            _ => Tier::Beforehand,
        }
    }

    /// Whether it changes how many replicas or controllers there are, or where they stand.
    pub(super) fn is_of_layout(&self) -> bool {
        match self {
            Change::Measure(Measure::Rewrite(it)) => it.conduct == Conduct::SeparatePower,
            Change::Measure(measure) => matches!(measure, Measure::ThirdSite(_)),
            Change::Setting { .. }
            | Change::ShorterTimer { .. }
            | Change::Idempotence { .. }
            | Change::NoElectUnclean => false,
            _ => true,
        }
    }

    /// Its burden in this schedule.
    pub(super) fn burden(&self, schedule: &Schedule) -> Burden {
        match (self, self.setting().0) {
            (Change::Measure(measure), _) => measure.burden(),
            (Change::ReplicationFactor { .. } | Change::OffsetsReplicas { .. }, _) => {
                Burden::Copies
            }
            (
                Change::MoreControllers { .. }
                | Change::AnotherBroker { .. }
                | Change::AnotherRack { .. },
                _,
            ) => Burden::Machines,
            (_, "flush.messages") => Burden::Flushes,
            // These help however long a failure lasts.
            (
                _,
                "auto.commit.interval.ms"
                | "retention.ms"
                | "file.delete.delay.ms"
                | "log.retention.check.interval.ms"
                | "log.flush.offset.checkpoint.interval.ms",
            ) => Burden::Nothing,
            (_, key) if is_timeout(key) => Burden::Timing,
            (Change::Setting { of: Owner::Topic(_), .. }, "retention.bytes") => Burden::Timing,
            _ => match self.minimum(schedule) {
                Some((minimum, replicas)) if minimum >= replicas => Burden::NeedsAll,
                _ => Burden::Nothing,
            },
        }
    }

    /// The `min.insync.replicas` that it gives a topic, and the topic's number of replicas.
    fn minimum(&self, schedule: &Schedule) -> Option<(u16, u16)> {
        let Change::Setting { key: "min.insync.replicas", value, of: Owner::Topic(topic) } = self
        else {
            return None;
        };
        Some((value.parse().ok()?, topic_named(schedule, topic)?.replication_factor()))
    }

    /// Whether it gives a topic Kafka's usual durability: a minimum of two in three replicas.
    pub(super) fn is_usual(&self, schedule: &Schedule) -> bool {
        self.minimum(schedule) == Some((2, 3))
    }

    /// What it costs in ways that a run doesn't show, if its burden doesn't say that.
    pub(super) fn cost(&self, texts: &AdviceTexts) -> Option<&'static str> {
        if let Change::Measure(measure) = self {
            return Some(measure.cost(texts));
        }
        let (key, value) = self.setting();
        if let Change::ShorterTimer { .. } = self {
            return Some(match key {
                "broker.session.timeout.ms" | "zookeeper.session.timeout.ms" => texts.session_cost,
                "session.timeout.ms" => texts.member_session_cost,
                "group.consumer.session.timeout.ms" => texts.lower_bound_cost,
                "replica.lag.time.max.ms" => texts.lag_cost,
                "request.timeout.ms" => texts.request_cost,
                "transaction.timeout.ms" => texts.transaction_timeout_cost,
                _ => return None,
            });
        }
        Some(match key {
            "transaction.timeout.ms" => texts.open_cost,
            "transactional.id" => texts.own_id_cost,
            "auto.commit.interval.ms" => texts.interval_cost,
            "commit" => texts.commit_cost,
            "batch.size" if value != "1000000" => texts.small_batch_cost,
            "batch.size" | "max.request.size" | "max.message.bytes" => texts.batch_cost,
            "keys" => texts.keys_cost,
            "max.in.flight.requests.per.connection" => texts.in_flight_cost,
            "retention.bytes" if self.owner().is_none() => texts.deletion_cost,
            "retention.ms" | "retention.bytes" => texts.retention_cost,
            "num.recovery.threads.per.data.dir" => texts.threads_cost,
            "segment.bytes" => texts.segments_cost,
            "throttle" => texts.throttle_cost,
            "retries" | "request.timeout.ms" | "delivery.timeout.ms" | "max.block.ms" => {
                texts.patience_cost
            }
            _ => return None,
        })
    }

    /// The text of a script with all of these changes.
    pub fn apply_all(changes: &[Change], text: &str) -> String {
        changes.iter().fold(text.to_owned(), |text, change| change.apply(&text))
    }

    /// The text of a script with the change; all else in it stays as it was written.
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
            Change::Setting { of, .. } | Change::ShorterTimer { of, .. } => {
                of.set(text, key, &value)
            }
            Change::Idempotence { producer, acks: false } => {
                edit::set_on_producer(text, producer, key, &value)
            }
            Change::Idempotence { producer, acks: true } => {
                let text = edit::set_on_producer(text, producer, "acks", "all");
                edit::set_on_producer(&text, producer, key, &value)
            }
            Change::ReplicationFactor { topic, factor } => {
                with_factor(text, text.to_owned(), topic, *factor)
            }
            Change::Measure(measure) => measure.apply(text),
            Change::NoElectUnclean => edit::drop_unclean_elections(text),
            Change::SpreadOverRacks { topic, .. } => {
                Owner::Topic(topic.clone()).set(text, key, &value)
            }
            Change::OffsetsReplicas { before, factor, brokers } => {
                groups::add_replicas(text, (*before, *factor), brokers)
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
            Change::Setting { key: "throttle", value, .. } => {
                highwater_words::remedy(lang).raise_throttle(value)
            }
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
            Change::Idempotence { .. } => ("enable.idempotence", "true".to_owned()),
            Change::ReplicationFactor { factor, .. } | Change::AnotherBroker { factor, .. } => {
                ("replication.factor", factor.to_string())
            }
            Change::OffsetsReplicas { factor, .. } => {
                ("offsets.topic.replication.factor", factor.to_string())
            }
            Change::NoElectUnclean => ("elect unclean", String::new()),
            Change::Setting { key, value, .. } | Change::ShorterTimer { key, value, .. } => {
                (key, value.clone())
            }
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
            Change::Setting { of, .. } | Change::ShorterTimer { of, .. } => match of {
                Owner::Cluster => None,
                Owner::Topic(name) => Some((Thing::Topic, name)),
                Owner::Producer(name) => Some((Thing::Producer, name)),
                Owner::Consumer(name) => Some((Thing::Consumer, name)),
                Owner::Group(name) => Some((Thing::Group, name)),
            },
            Change::Idempotence { producer, .. } => Some((Thing::Producer, producer)),
            Change::ReplicationFactor { topic, .. }
            | Change::AnotherBroker { topic, .. }
            | Change::Racks { topic, .. }
            | Change::AnotherRack { topic, .. }
            | Change::SpreadOverRacks { topic, .. } => Some((Thing::Topic, topic)),
            Change::Measure(Measure::KeepUp { group, .. }) => Some((Thing::Group, group)),
            _ => None,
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

impl Owner {
    fn set(&self, text: &str, key: &str, value: &str) -> String {
        match (self, key) {
            (Owner::Producer(name), _) => edit::set_on_producer(text, name, key, value),
            (Owner::Consumer(name), _) => edit::set_on_consumer(text, name, key, value),
            (Owner::Group(name), _) => groups::set_on_members(text, name, key, value),
            (Owner::Topic(name), _) => {
                let declared = name.starts_with("__").then(|| groups::with_topic(text, name));
                edit::set_on_topic(declared.as_deref().unwrap_or(text), name, key, value)
            }
            (_, "eligible.leader.replicas.version" | "transaction.version") => {
                edit::set_feature(text, key, value)
            }
            (_, "throttle") => edit::set_throttles(text, value),
            // A topic's own value would override that of the cluster.
            (_, "retention.bytes" | "segment.bytes" | "file.delete.delay.ms") => {
                let plan = compile(text).plan;
                let topics = plan.iter().flat_map(|plan| plan.schedule.topic_specs());
                topics.fold(text.to_owned(), |text, it| {
                    edit::set_on_topic(&text, &it.name, key, value)
                })
            }
            (_, "replica.lag.time.max.ms") if value == "10s" => edit::set_replica_lag(text, "10"),
            (_, "group.consumer.session.timeout.ms") if value == groups::SHORT_SESSION => {
                let least = "group.consumer.min.session.timeout.ms";
                edit::set_on_cluster(&edit::set_on_cluster(text, least, value), key, value)
            }
            (Owner::Cluster, _) => edit::set_on_cluster(text, key, value),
        }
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
