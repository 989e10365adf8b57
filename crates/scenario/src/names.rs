//! The script's names for what the model numbers.

use crate::ast::NodeRef;
use crate::literal::written_size;
use crate::print::rack_name;
use highwater_protocol::message::ElectionType;
use highwater_protocol::metadata::{ConfigKey, ConfigResource};
use highwater_protocol::throttle::{Throttle, written};
use highwater_protocol::{Micros, NodeId, PartitionId, Period, TopicId};
use highwater_sim::schedule::{
    ACTIVE_CONTROLLER, Action, Aimed, Client, ClientVerb, Endpoint, LinkSpec, Role,
};
use highwater_sim::{History, PartitionHistory, Schedule};

/// Names of the things of one schedule.
#[derive(Clone, Copy, Debug)]
pub struct Names<'a> {
    schedule: &'a Schedule,
}

impl<'a> Names<'a> {
    /// The names of `schedule`.
    pub fn new(schedule: &'a Schedule) -> Names<'a> {
        Names { schedule }
    }

    /// A topic's name: those of the start come first, then those created, in order.
    pub fn topic(&self, topic: TopicId) -> &'a str {
        self.schedule.topic_name(topic)
    }

    /// A partition as the script writes it: `orders/0`.
    pub fn partition(&self, partition: &PartitionHistory) -> String {
        format!("{}/{}", self.topic(partition.topic), partition.index)
    }

    /// The partition that `orders/0` or `orders-0` names, or `orders` for the first of a topic.
    pub fn find_partition(&self, history: &History, name: &str) -> Option<PartitionId> {
        let first = format!("{name}/0");
        let is_named = |partition: &&PartitionHistory| {
            let known = self.partition(partition);
            known == name || known == first
        };
        let is_as_in_kafka = |partition: &&PartitionHistory| {
            format!("{}-{}", self.topic(partition.topic), partition.index) == name
        };
        let all = history.partitions.iter();
        all.clone()
            .find(is_named)
            .or_else(|| all.clone().find(is_as_in_kafka))
            .map(|it| it.partition)
    }

    fn producer(&self, index: u16) -> &'a str {
        self.schedule.producers.get(usize::from(index)).map_or("?", |producer| &producer.name)
    }

    fn consumer(&self, index: u16) -> &'a str {
        self.schedule.consumers.get(usize::from(index)).map_or("?", |consumer| &consumer.name)
    }

    /// An action in the words of the script, without its time.
    pub fn action(&self, action: &Action) -> String {
        use Action::*;
        let to_node = |verb: &str, node: &NodeId| format!("{verb} {}", self.node(*node));
        let to_link = |verb: &str, link: &LinkSpec| format!("{verb} {}", self.link(link));
        match action {
            Crash(node) => to_node("crash", node),
            PowerLoss(node) => to_node("power-loss", node),
            LoseTail { node, topic, partition, to } => {
                let topic = self.topic(TopicId(*topic));
                to_node(&format!("truncate {topic}/{partition} to {to} on"), node)
            }
            DeleteShutdownFile(node) => to_node("delete clean-shutdown file of", node),
            Stop(node) => to_node("stop", node),
            Start(node) => to_node("start", node),
            Restart { node, .. } => to_node("roll", node),
            Pause(node) => to_node("pause", node),
            Resume(node) => to_node("resume", node),
            Wipe(node) => to_node("wipe", node),
            FailLogDir { node, dir } => self.log_dir("fail", *node, *dir),
            ReplaceLogDir { node, dir } => self.log_dir("replace", *node, *dir),
            FillDisk { node, dir } => self.disk("fill", *node, *dir),
            FreeDisk { node, dir } => self.disk("free", *node, *dir),
            Throttle(throttle) => self.throttle(throttle),
            Cut(link) => to_link("cut", link),
            Heal(link) => to_link("heal", link),
            HealAll => "heal all".to_owned(),
            CutConnections(connections) => to_link("cut", &connections.link()),
            HealConnections(connections) => to_link("heal", &connections.link()),
            Slow(link, latency) => format!("slow {} latency={latency}", self.link(link)),
            SlowDisk(node, Micros::ZERO) => to_node("heal disk of", node),
            SlowDisk(node, latency) => {
                format!("slow disk of {} latency={latency}", self.node(*node))
            }
            SlowBroker(node, 1) => to_node("heal", node),
            SlowBroker(node, factor) => format!("slow {} by {factor}", self.node(*node)),
            ElectLeaders { election_type, topic, partition } => {
                self.election(*election_type, *topic, *partition)
            }
            SetTopicConfig { topic, key, value } => {
                setting(&format!("topic {}", self.topic(TopicId(*topic))), *key, *value)
            }
            SetClusterConfig { key, value } => setting("cluster", *key, *value),
            Produce { producer, partition, count } => {
                let place = partition.map_or(String::new(), |p| format!(" partition={p}"));
                format!("produce {} {count}{place}", self.producer(*producer))
            }
            SetRate { producer, interval, fraction } => {
                let period = interval.map(|whole| Period { whole, fraction: *fraction });
                format!("rate {} {}", self.producer(*producer), rate(period))
            }
            SetConsuming { consumer, on } => {
                let verb = if *on { "start" } else { "stop" };
                format!("{verb} consumer {}", self.consumer(*consumer))
            }
            Reassign { topic, partition, replicas } => {
                let target = replicas.as_deref().map_or("cancel".to_owned(), list);
                format!("reassign {}/{partition} {target}", self.topic(TopicId(*topic)))
            }
            CreateTopic(spec) => format!("create topic {}", spec.name),
            DeleteTopic(topic) => format!("delete topic {}", self.topic(TopicId(*topic))),
            GrowTopic { topic, count } => {
                format!("grow topic {} to {count}", self.topic(TopicId(*topic)))
            }
            SlowConsumer(index, time) => self.slow_consumer(*index, *time),
            Aimed(aimed) => self.aimed(aimed),
            Client(client, verb) => self.client_action(*client, *verb),
            Program(own) if own.names_program() => {
                format!("{own} {}", self.endpoint(Endpoint::Program))
            }
            Program(own) => own.to_string(),
        }
    }

    fn slow_consumer(&self, index: u16, time: Option<Micros>) -> String {
        let name = self.consumer(index);
        let slow = time.map(|time| format!("slow consumer {name} process.time={time}"));
        slow.unwrap_or_else(|| format!("heal consumer {name}"))
    }

    fn aimed(&self, aimed: &Aimed) -> String {
        let words = self.action(&aimed.action);
        aimed.reworded(words, &self.node(Aimed::PLACEHOLDER), |role| self.role(role))
    }

    /// A role as the script writes it.
    pub fn role(&self, role: &Role) -> String {
        match role {
            Role::Leader { topic, partition } => {
                format!("leader of {}/{partition}", self.topic(TopicId(*topic)))
            }
            Role::Follower { topic, partition } => {
                format!("follower of {}/{partition}", self.topic(TopicId(*topic)))
            }
            Role::Coordinator(group) => format!("coordinator of group {}", rack_name(group)),
        }
    }

    fn client_action(&self, client: Client, verb: ClientVerb) -> String {
        let (Client::Producer(index) | Client::Consumer(index)) = client;
        let transaction = |verb: &str| format!("{verb} transaction {}", self.producer(index));
        let verb = match verb {
            ClientVerb::Crash => "crash",
            ClientVerb::Pause => "pause",
            ClientVerb::Resume => "resume",
            ClientVerb::Start => "start",
            ClientVerb::Stop => "stop",
            ClientVerb::Commit => "commit",
            ClientVerb::BeginTransaction => return transaction("begin"),
            ClientVerb::CommitTransaction => return transaction("commit"),
            ClientVerb::AbortTransaction => return transaction("abort"),
        };
        format!("{verb} {}", self.endpoint(client.into()))
    }

    fn disk(&self, verb: &str, node: NodeId, dir: Option<u8>) -> String {
        let whole = || format!("{verb} disk of {}", self.node(node));
        dir.map_or_else(whole, |dir| self.log_dir(verb, node, dir))
    }

    fn throttle(&self, throttle: &Throttle) -> String {
        match throttle {
            Throttle::Move { topic, index, replicas, rate } => {
                let (topic, rate) = (self.topic(*topic), written_size(rate.unsigned_abs()));
                format!("reassign {topic}/{index} {} throttle={rate}/s", list(replicas))
            }
            Throttle::Set { resource, key, values } => {
                let target = match *resource {
                    ConfigResource::Topic(topic) => format!("topic {}", self.topic(topic)),
                    ConfigResource::Cluster => "cluster".to_owned(),
                    ConfigResource::Broker(node) => self.node(node),
                    ConfigResource::Group(_) => unreachable!("groups have no throttles"),
                };
                match values.is_empty() {
                    true => setting(&target, *key, None),
                    false => format!("set {target} {}={}", key.name(), written(*key, values)),
                }
            }
        }
    }

    fn log_dir(&self, verb: &str, node: NodeId, dir: u8) -> String {
        format!("{verb} log dir {} of {}", self.dir(node, dir), self.node(node))
    }

    /// A broker's log directory as the script writes it.
    pub fn dir(&self, broker: NodeId, dir: u8) -> &'a str {
        // A role's directory is the same on all brokers.
        let any = || self.schedule.brokers.first().filter(|_| broker == Aimed::PLACEHOLDER);
        self.schedule.broker(broker).or_else(any).map_or("?", |spec| spec.log_dir(dir))
    }

    /// A node as the script writes it.
    pub fn node(&self, node: NodeId) -> String {
        if self.schedule.voters.contains(&node) {
            format!("controller {}", self.schedule.node_id(node))
        } else if node == self.schedule.controller || node == ACTIVE_CONTROLLER {
            let kraft = self.schedule.features.kraft;
            if kraft { "controller".to_owned() } else { "zookeeper".to_owned() }
        } else {
            format!("broker {node}")
        }
    }

    pub fn link(&self, link: &LinkSpec) -> String {
        let arrow = if link.both { "<->" } else { "->" };
        format!("{} {arrow} {}", self.endpoint(link.from), self.endpoint(link.to))
    }

    fn endpoint(&self, end: Endpoint) -> String {
        match end {
            Endpoint::Node(node) => self.node(node),
            Endpoint::Producer(index) => format!("producer {}", self.producer(index)),
            Endpoint::Consumer(index) => format!("consumer {}", self.consumer(index)),
            Endpoint::Program => {
                format!("program {}", self.schedule.program().map_or("?", |it| &it.name))
            }
            Endpoint::Everyone => "all".to_owned(),
            Endpoint::Rack(rack) => NodeRef::rack(self.schedule.rack_name(rack)).to_string(),
        }
    }

    fn election(&self, kind: ElectionType, topic: Option<u16>, partition: Option<u16>) -> String {
        let kind = match kind {
            ElectionType::Preferred => "preferred",
            ElectionType::Unclean => "unclean",
        };
        let Some(topic) = topic else { return format!("elect {kind}") };
        let place = partition.map_or(String::new(), |p| format!("/{p}"));
        format!("elect {kind} {}{place}", self.topic(TopicId(topic)))
    }
}

/// Broker ids as the script writes them: `[1,2,3]`.
fn list(nodes: &[NodeId]) -> String {
    let ids: Vec<String> = nodes.iter().map(ToString::to_string).collect();
    format!("[{}]", ids.join(","))
}

fn setting(target: &str, key: ConfigKey, value: Option<i64>) -> String {
    let name = key.name();
    let Some(value) = value else { return format!("unset {target} {name}") };
    let value = match key.is_time() && (0..i64::MAX).contains(&value) {
        true => Micros(value.unsigned_abs()).to_string(),
        false => key.kind().write(value),
    };
    format!("set {target} {name}={value}")
}

/// Records a second where that is a whole number, else the time between them.
fn rate(period: Option<Period>) -> String {
    let Some(period) = period else { return "off".to_owned() };
    match period.thousandths_per_second() {
        rate if rate > 0 && rate % 1_000 == 0 => format!("{}/s", rate / 1_000),
        _ => format!("one every {}", period.whole),
    }
}
