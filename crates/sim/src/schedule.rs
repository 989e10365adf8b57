//! What to run: a cluster, its clients, and what happens to them, and when. Plain data, no text.

mod action;
mod combined;
mod groups;
mod internal;
mod limit;
mod program;
mod rack;
mod repeat;
mod role;
mod slowness;

pub use action::{Action, ActionKind, ActionTarget, Client, ClientVerb};
pub use combined::CombinedNode;
pub use groups::Groups;
pub use limit::{ClientLimit, LimitMeasure};
pub use program::{ProgramAction, ProgramSpec, Properties, RequestKind, Traffic, Values};
pub use rack::Rack;
pub use repeat::Repeat;
pub use role::{Aimed, Holder, Role};

use highwater_protocol::admin::AdminConfig;
use highwater_protocol::config::{
    BrokerConfig, ConsumerConfig, ControllerConfig, Features, ProducerConfig,
};
use highwater_protocol::message::Assignment;
use highwater_protocol::metadata::{ConfigKey, ConfigResource};
use highwater_protocol::sorted::SortedMap;
use highwater_protocol::{BATCH_OVERHEAD, Micros, NodeId, Period, Time};

/// How long a thread of a broker works on a request, roughly: too little to matter, unless all of
/// it takes several times as long.
pub const USUAL_HANDLING: Micros = Micros::from_millis(1);

/// Everything that decides a run. Equal schedules give equal runs, natively and in wasm.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Schedule {
    /// Seed of every random stream: jitter, tick phases, placement.
    pub seed: u64,
    pub end: Time,
    pub features: Features,
    /// The controller; the first of the voters where there are several.
    pub controller: NodeId,
    /// The voters of the controllers' quorum, the one that is active at the start first. If there
    /// are none, one node models the whole quorum.
    pub voters: Vec<NodeId>,
    pub controller_config: ControllerConfig,
    /// The brokers, ascending by id.
    pub brokers: Vec<BrokerSpec>,
    /// Topics that exist from the start; their order gives the topic ids.
    pub topics: Vec<TopicSpec>,
    /// Producers, in the order of the script.
    pub producers: Vec<ProducerSpec>,
    /// Consumers, in the order of the script.
    pub consumers: Vec<ConsumerSpec>,
    pub environment: Environment,
    /// What happens when; ascending by time, the script's order among equals.
    pub actions: Vec<TimedAction>,
    /// In the order of the script. A line without a subject gives one for each client.
    pub limits: Vec<ClientLimit>,
}

impl Schedule {
    /// The nodes that clients connect to: the brokers or, if there are none, the voters. Their log
    /// then takes producers' records, as any log on Raft could.
    pub(crate) fn servers(&self) -> impl Iterator<Item = NodeId> {
        let voters = if self.brokers.is_empty() { &self.voters[..] } else { &[] };
        self.brokers.iter().map(|broker| broker.id).chain(voters.iter().copied())
    }

    pub fn broker(&self, id: NodeId) -> Option<&BrokerSpec> {
        self.brokers.iter().find(|broker| broker.id == id)
    }

    /// Every topic in the order of their ids: those of the start, and those that actions create.
    /// With a program, the later ones are added as the controller creates them.
    pub fn topic_specs(&self) -> impl Iterator<Item = &TopicSpec> {
        let actions = if self.is_live() { &[][..] } else { &self.actions };
        let created = actions.iter().filter_map(|timed| match &timed.action {
            Action::CreateTopic(spec) => Some(spec),
            _ => None,
        });
        self.topics
            .iter()
            .chain(created)
            .chain(self.program().into_iter().flat_map(|it| &it.topics))
    }

    /// The most bytes a second that producers' rates bring a topic, if each record is a batch.
    pub fn inflow(&self, topic: u16) -> u64 {
        let of = |(index, spec): (u16, &ProducerSpec)| {
            let later = self.actions.iter().filter_map(|timed| match timed.action {
                Action::SetRate { producer, interval, .. } if producer == index => interval,
                _ => None,
            });
            let size = u64::from(spec.config.record_size + BATCH_OVERHEAD);
            Some(size * 1_000_000 / later.chain(spec.interval).min()?.0.max(1))
        };
        (0..).zip(&self.producers).filter(|(_, spec)| spec.topic == topic).filter_map(of).sum()
    }

    /// Whether retention can delete records before the run ends.
    pub fn has_retention(&self) -> bool {
        let limits = |key, value: i64| match key {
            ConfigKey::RetentionMs => value.unsigned_abs() < self.end.0,
            ConfigKey::RetentionBytes => value < i64::MAX,
            _ => false,
        };
        let sets = |timed: &TimedAction| match timed.action {
            Action::SetTopicConfig { key, value, .. } | Action::SetClusterConfig { key, value } => {
                value.is_some_and(|value| limits(key, value))
            }
            _ => false,
        };
        let has = |BrokerSpec { config, .. }: &BrokerSpec| {
            config.log_retention_ms.0 < self.end.0 || config.log_retention_bytes < i64::MAX as u64
        };
        self.topic_specs().flat_map(|spec| &spec.configs).any(|(key, value)| limits(*key, *value))
            || self.brokers.iter().any(has)
            || self.actions.iter().any(sets)
            || self.is_live()
    }

    /// `min.insync.replicas` of a topic as the run begins, which may be more than it has replicas.
    pub fn min_insync_replicas(&self, topic: &TopicSpec) -> i64 {
        let own = topic.configs.iter().find(|(key, _)| *key == ConfigKey::MinInsyncReplicas);
        own.map_or_else(|| self.default_min_insync_replicas(), |(_, value)| *value)
    }

    /// The same for a topic that does not set it.
    pub fn default_min_insync_replicas(&self) -> i64 {
        let default = match self.features.eligible_leader_replicas {
            true => self.controller_config.min_insync_replicas,
            false => self.brokers.first().map_or(1, |spec| spec.config.min_insync_replicas),
        };
        default.into()
    }
}

/// The log directory of a broker that names none (`log.dir`).
pub const DEFAULT_LOG_DIR: &str = "/tmp/kafka-logs";

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct BrokerSpec {
    pub id: NodeId,
    pub config: BrokerConfig,
    /// The names of its log directories, for people: those of `log.dirs`, then that of the metadata
    /// log if it is another. Where a name is missing it is Kafka's default.
    pub log_dirs: Vec<String>,
}

impl BrokerSpec {
    pub fn log_dir(&self, dir: u8) -> &str {
        self.log_dirs.get(usize::from(dir)).map_or(DEFAULT_LOG_DIR, String::as_str)
    }
}

#[derive(Clone, PartialEq, Eq, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct TopicSpec {
    pub name: String,
    /// Number of partitions. With a manual assignment, the number of its lists.
    pub partitions: u16,
    pub assignment: Assignment,
    /// Its own settings; booleans are 0 and 1, times are microseconds.
    pub configs: Vec<(ConfigKey, i64)>,
}

impl TopicSpec {
    pub fn replication_factor(&self) -> u16 {
        match &self.assignment {
            Assignment::Manual(lists) => lists.iter().map(Vec::len).min().unwrap_or(0) as u16,
            Assignment::Automatic { replication_factor } => *replication_factor,
        }
    }
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ProducerSpec {
    pub name: String,
    /// Index of its topic in [`Schedule::topics`].
    pub topic: u16,
    /// The partition it writes to; round robin over all if `None`.
    pub partition: Option<u16>,
    pub config: ProducerConfig,
    /// Time from one record to the next; `None` if it sends only when told to.
    pub interval: Option<Micros>,
    /// Added to the interval; see [`Period`].
    pub fraction: u32,
    pub start: Time,
    /// How many records it sends in total at its own rate; `u64::MAX` for no end.
    pub count: u64,
}

impl ProducerSpec {
    pub fn period(&self) -> Option<Period> {
        self.interval.map(|whole| Period { whole, fraction: self.fraction })
    }

    pub fn set_period(&mut self, period: Option<Period>) {
        (self.interval, self.fraction) = split(period);
    }
}

fn split(period: Option<Period>) -> (Option<Micros>, u32) {
    (period.map(|period| period.whole), period.map_or(0, |period| period.fraction))
}

/// A consumer, reading from offset 0 unless its settings say otherwise.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ConsumerSpec {
    pub name: String,
    /// Index of its topic in [`Schedule::topics`].
    pub topic: u16,
    /// The partition it reads; all if `None`.
    pub partition: Option<u16>,
    pub config: ConsumerConfig,
    pub start: Time,
}

/// Defaults for links and processes.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Environment {
    /// One-way latency of a link.
    pub latency: Micros,
    /// Up to this much more, drawn anew for each message.
    pub jitter: Micros,
    /// Bytes a second of a link; `None` for no limit.
    pub bandwidth: Option<u64>,
    /// From `start` of a broker's process to its first request.
    pub startup: Micros,
    /// Starts that take another time than `startup`.
    pub starts: Vec<TimedStart>,
    pub admin: AdminConfig,
    /// Links that differ from the others; if two entries refer to the same link, the later one
    /// wins.
    pub links: Vec<LinkSettings>,
    /// By their numbers in `broker.rack` and `client.rack`; see [`Schedule::racks`].
    pub racks: Vec<Rack>,
    pub omitted: OmittedSettings,
    pub groups: Groups,
    /// The transactional ids, which `__transaction_state` holds in the same way.
    pub transactions: Groups,
    pub combined: Vec<CombinedNode>,
    /// The rates of throttles that were set before the run; a later entry wins.
    pub throttles: Vec<(ConfigResource, ConfigKey, i64)>,
    pub program: Option<ProgramSpec>,
    pub repeats: Vec<Repeat>,
    /// In a run's schedule: the actions whose roles were looked up, as written, by their indices.
    pub resolved: SortedMap<u32, Aimed>,
}

/// A process of `node` that starts between `from` and `ready` makes its first request at `ready`.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct TimedStart {
    pub node: NodeId,
    pub from: Time,
    pub ready: Time,
}

impl Environment {
    /// When a broker or controller that starts at `at` makes its first request.
    pub fn ready_at(&self, node: NodeId, at: Time) -> Time {
        let node = CombinedNode::node_id(&self.combined, node);
        let own = self.starts.iter().find(|it| it.node == node && it.from <= at && at <= it.ready);
        own.map_or(at + self.startup, |start| start.ready)
    }
}

/// Settings for which the schedule holds no value from the script, by Kafka's names. The simulator
/// doesn't read these lists; verdicts and reasons do.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct OmittedSettings {
    /// Set by the script and not simulated, although they could decide the result.
    pub not_simulated: Vec<String>,
    /// Simulated settings that this release of Kafka doesn't have.
    pub not_in_release: Vec<&'static str>,
    /// Not set by the script, and with another default in this release than in the newest.
    pub older_defaults: Vec<&'static str>,
}

/// How a link differs from the others, as long as nothing happens to it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct LinkSettings {
    pub link: LinkSpec,
    /// Its one-way latency, if it differs.
    pub latency: Option<Micros>,
    pub jitter: Option<Micros>,
    /// Its bandwidth in bytes per second, if it differs.
    pub bandwidth: Option<u64>,
}

impl Default for Environment {
    fn default() -> Self {
        Environment {
            latency: Micros(500),
            jitter: Micros(200),
            bandwidth: None,
            startup: Micros::from_millis(2_000),
            starts: Vec::new(),
            admin: AdminConfig::default(),
            links: Vec::new(),
            racks: Vec::new(),
            omitted: OmittedSettings::default(),
            groups: Groups::default(),
            transactions: Groups::default(),
            combined: Vec::new(),
            throttles: Vec::new(),
            program: None,
            repeats: Vec::new(),
            resolved: SortedMap::new(),
        }
    }
}

/// In an action, the controller that is active at that time. An action that ends a fault, such as
/// [`Action::Start`], applies to the controller with the oldest fault of that kind.
pub const ACTIVE_CONTROLLER: NodeId = NodeId(u16::MAX);

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct TimedAction {
    pub at: Time,
    pub action: Action,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum Endpoint {
    Node(NodeId),
    /// A producer, by its index in [`Schedule::producers`].
    Producer(u16),
    /// A consumer, by its index in [`Schedule::consumers`].
    Consumer(u16),
    /// Every node but the one at the other end.
    Everyone,
    /// The hosts of a rack, by its index in [`Environment::racks`]. Links between two of them
    /// aren't meant.
    Rack(u16),
    /// The real program.
    Program,
}

/// Which messages between two ends are meant.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub struct LinkSpec {
    pub from: Endpoint,
    pub to: Endpoint,
    pub both: bool,
}

/// Connections between two ends, by who opened them.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct ConnectionsSpec {
    /// The end that opened them and sends requests.
    pub client: Endpoint,
    /// The end that accepted them and sends responses.
    pub server: Endpoint,
    /// Whether requests are affected too, or only responses.
    pub requests: bool,
}

impl ConnectionsSpec {
    /// The link that they run on, in the directions that are meant.
    pub fn link(&self) -> LinkSpec {
        match self.requests {
            true => LinkSpec { from: self.client, to: self.server, both: true },
            false => LinkSpec { from: self.server, to: self.client, both: false },
        }
    }
}

/// What a rolling restart waits for before it goes on with the next broker.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum RollWait {
    /// The last broker runs, and is in the ISR of every partition that it has a replica of.
    InSync,
    /// This long after the last broker's process was started, whatever state the broker is in.
    Fixed(Micros),
}
