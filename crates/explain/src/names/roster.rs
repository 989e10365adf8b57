//! Who and what there is in a run, by the names that its script gives.

use highwater_protocol::group::GroupId;
use highwater_protocol::topic::TOPIC_IDS;
use highwater_protocol::{NodeId, PartitionId, TopicId};
use highwater_sim::Run;
use highwater_sim::schedule::{Client, CombinedNode, DEFAULT_LOG_DIR, Rack};
use std::ops::Range;

/// The names that a script gives to what the model numbers, in no language yet.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Roster {
    pub(crate) controller: NodeId,
    /// The controllers, if there are several.
    pub(crate) voters: Vec<NodeId>,
    pub(crate) combined: Vec<CombinedNode>,
    zookeeper: bool,
    /// Who carries out `elect`, `reassign` and their like.
    pub(crate) administrator: NodeId,
    pub(crate) producers: Vec<(NodeId, String)>,
    pub(crate) consumers: Vec<(NodeId, String)>,
    pub(crate) program: Option<(NodeId, String)>,
    /// The client library of each consumer, and then of each producer.
    libraries: Vec<&'static str>,
    groups: Vec<String>,
    pub(crate) racks: Vec<Rack>,
    /// The actions that are done to whole racks, and those racks.
    rack_actions: Vec<(Range<usize>, Vec<Rack>)>,
    topics: Vec<String>,
    /// Those that only actions name; see `ProgramSpec::topic_names`.
    named_topics: Vec<String>,
    pub(crate) log_dirs: Vec<(NodeId, Vec<String>)>,
    /// By partition id: `orders/0`.
    partitions: Vec<String>,
    pub(crate) has_one_partition: bool,
}

impl Roster {
    pub(crate) fn has_transaction_state(&self, id: PartitionId) -> bool {
        self.partition(id).starts_with("__transaction_state/")
    }

    /// The names in a run; partitions that come to be while it runs are known at its end.
    pub fn new(run: &Run) -> Roster {
        let schedule = run.schedule();
        let topics: Vec<String> = schedule.topic_specs().map(|topic| topic.name.clone()).collect();
        let topic = |index: u16| topics.get(usize::from(index)).map_or("?", String::as_str);
        let partitions = run.history().partitions.iter();
        let partitions = partitions.map(|p| format!("{}/{}", topic(p.topic.0), p.index)).collect();
        let producers = schedule.producers.iter().enumerate();
        let consumers = schedule.consumers.iter().enumerate();
        let owned =
            |(actions, racks): (_, Vec<&Rack>)| (actions, racks.into_iter().cloned().collect());
        Roster {
            has_one_partition: run.history().partitions.len() == 1,
            controller: schedule.controller,
            voters: schedule.voters.clone(),
            combined: schedule.environment.combined.clone(),
            zookeeper: !schedule.features.kraft,
            administrator: run.admin_node(),
            producers: producers.map(|(i, p)| (run.producer_node(i), p.name.clone())).collect(),
            consumers: consumers.map(|(i, c)| (run.consumer_node(i), c.name.clone())).collect(),
            program: run.program_node().zip(schedule.program().map(|it| it.name.clone())),
            libraries: schedule
                .consumers
                .iter()
                .map(|spec| spec.config.client)
                .chain(schedule.producers.iter().map(|spec| spec.config.client))
                .collect(),
            groups: schedule.groups().map(|(_, name)| name.to_owned()).collect(),
            log_dirs: schedule.brokers.iter().map(|b| (b.id, b.log_dirs.clone())).collect(),
            racks: run.racks().to_vec(),
            rack_actions: run.rack_actions().into_iter().map(owned).collect(),
            partitions,
            topics,
            named_topics: schedule.program().map_or(Vec::new(), |it| it.topic_names.clone()),
        }
    }

    /// Whether ZooKeeper stands in the controllers' place.
    pub(crate) fn zookeeper(&self) -> bool {
        self.zookeeper
    }

    pub fn partition(&self, partition: PartitionId) -> &str {
        self.partitions.get(usize::from(partition.0)).map_or("?", String::as_str)
    }

    pub fn partitions_with(&self, words: &str) -> impl Iterator<Item = PartitionId> {
        let words = words.trim().to_ascii_lowercase();
        let named = (0u16..).map(PartitionId).zip(&self.partitions);
        named.filter(move |(_, name)| name.to_ascii_lowercase().contains(&words)).map(|(id, _)| id)
    }

    pub fn find_partition(&self, name: &str) -> Option<PartitionId> {
        let found = self.partitions.iter().position(|partition| partition == name)?;
        u16::try_from(found).ok().map(PartitionId)
    }

    pub(crate) fn topic(&self, topic: TopicId) -> &str {
        let named = || self.named_topics.get(usize::from(topic.0.checked_sub(TOPIC_IDS)?));
        self.topics.get(usize::from(topic.0)).or_else(named).map_or("?", String::as_str)
    }

    pub(crate) fn group(&self, group: GroupId) -> &str {
        self.groups.get(usize::from(group.0)).map_or("?", String::as_str)
    }

    pub(crate) fn client(&self, client: Client) -> Option<NodeId> {
        let (all, index) = match client {
            Client::Producer(index) => (&self.producers, index),
            Client::Consumer(index) => (&self.consumers, index),
        };
        all.get(usize::from(index)).map(|(node, _)| *node)
    }

    /// A client's library, unless that is Kafka's own.
    pub(crate) fn library(&self, client: NodeId) -> Option<&'static str> {
        let index =
            self.consumers.iter().chain(&self.producers).position(|(node, _)| *node == client)?;
        Some(self.libraries[index]).filter(|name| *name != "java")
    }

    /// The racks of these nodes, if the action with this index hits them with their whole racks.
    pub(crate) fn racks_hit(&self, action: u32, nodes: &[NodeId]) -> Option<Vec<&Rack>> {
        let (_, racks) =
            self.rack_actions.iter().find(|(all, _)| all.contains(&(action as usize)))?;
        let is_hit = |node: &NodeId| racks.iter().any(|rack| rack.nodes.contains(node));
        let own = racks.iter().filter(|rack| nodes.iter().any(|node| rack.nodes.contains(node)));
        nodes.iter().all(is_hit).then(|| own.collect())
    }

    pub(crate) fn is_broker(&self, node: NodeId) -> bool {
        self.log_dirs.iter().any(|(id, _)| *id == node)
    }

    pub(crate) fn log_dir(&self, broker: NodeId, dir: u8) -> &str {
        let own = self.log_dirs.iter().find(|(id, _)| *id == broker);
        let name = own.and_then(|(_, names)| names.get(usize::from(dir)));
        name.map_or(DEFAULT_LOG_DIR, String::as_str)
    }
}
