//! What a schedule fixes before the run: who is who, by which number.

use crate::schedule::{Action, Endpoint, Schedule, TimedAction, TopicSpec};
use highwater_protocol::message::{Assignment, NewTopic};
use highwater_protocol::{NodeId, PartitionId, Time, TopicId};
use std::ops::Range;

/// A schedule with its names resolved. Nodes are numbered twice: by [`NodeId`], which the protocol
/// sees, and by machine, which is dense and ranks them among equals in time: the controller, the
/// brokers, the producers, the consumers, the administrator, the other controllers.
#[derive(Clone, Debug)]
pub(crate) struct Layout {
    pub(crate) schedule: Schedule,
    pub(crate) nodes: Vec<NodeId>,
    /// Machine of each node id.
    machines: Vec<u16>,
    /// Topics in the order of their creation: those of the start, then those of the actions.
    pub(crate) topics: Vec<Topic>,
    /// Actions that create a topic: index of the action and of the topic, ascending.
    creations: Vec<(u32, u16)>,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Topic {
    pub(crate) id: TopicId,
    /// Its first partition; the others follow.
    pub(crate) first: u16,
    pub(crate) partitions: u16,
}

impl Topic {
    pub(crate) fn partitions(&self) -> impl Iterator<Item = PartitionId> + use<> {
        (self.first..self.first + self.partitions).map(PartitionId)
    }

    pub(crate) fn partition(&self, index: u16) -> Option<PartitionId> {
        (index < self.partitions).then_some(PartitionId(self.first + index))
    }
}

const NO_MACHINE: u16 = u16::MAX;
pub(crate) const CONTROLLER: usize = 0;
/// Producers are numbered from here, if no broker's number is in the way.
const FIRST_PRODUCER: u16 = 1_000;
/// Consumers are numbered from here, if nothing is in the way.
const FIRST_CONSUMER: u16 = 2_000;

impl Layout {
    /// Numbers everything.
    ///
    /// # Panics
    /// If the schedule is not in order: brokers or actions unsorted, a number given twice.
    pub(crate) fn new(schedule: Schedule) -> Layout {
        let ascending = schedule.brokers.windows(2).all(|pair| pair[0].id < pair[1].id);
        assert!(ascending, "brokers ascend by id");
        let first = schedule.voters.first();
        assert!(first.is_none_or(|first| *first == schedule.controller), "the first one is first");
        assert!(schedule.actions.is_sorted_by_key(|timed| timed.at), "actions ascend by time");
        let nodes = number_nodes(&schedule);
        let mut machines =
            vec![NO_MACHINE; 1 + nodes.iter().map(|node| node.0).max().map_or(0, usize::from)];
        for (machine, node) in nodes.iter().enumerate() {
            let taken = &mut machines[usize::from(node.0)];
            assert!(*taken == NO_MACHINE, "node {node} is there once");
            *taken = machine as u16;
        }
        let (topics, creations) = number_topics(&schedule);
        Layout { schedule, nodes, machines, topics, creations }
    }

    /// Replaces the actions from this index on.
    ///
    /// # Panics
    /// If the actions are not in order of time, or if they create other topics than before.
    pub(crate) fn set_actions(
        &mut self,
        from: usize,
        actions: impl IntoIterator<Item = TimedAction>,
    ) {
        self.schedule.actions.truncate(from);
        self.schedule.actions.extend(actions);
        assert!(self.schedule.actions.is_sorted_by_key(|timed| timed.at), "actions ascend by time");
        let (topics, creations) = number_topics(&self.schedule);
        assert!(topics == self.topics, "topics are as they were numbered");
        self.creations = creations;
    }

    pub(crate) fn machines(&self) -> usize {
        self.nodes.len()
    }

    pub(crate) fn machine(&self, node: NodeId) -> Option<usize> {
        let machine = *self.machines.get(usize::from(node.0))?;
        (machine != NO_MACHINE).then_some(usize::from(machine))
    }

    pub(crate) fn brokers(&self) -> Range<usize> {
        let first = CONTROLLER + 1;
        first..first + self.schedule.brokers.len()
    }

    pub(crate) fn producers(&self) -> Range<usize> {
        let first = self.brokers().end;
        first..first + self.schedule.producers.len()
    }

    /// The index of a producer in the schedule, by its node.
    pub(crate) fn producer_index(&self, node: NodeId) -> Option<usize> {
        self.index_among(self.producers(), node)
    }

    /// The index of a consumer in the schedule, by its node.
    pub(crate) fn consumer_index(&self, node: NodeId) -> Option<usize> {
        self.index_among(self.consumers(), node)
    }

    fn index_among(&self, clients: Range<usize>, node: NodeId) -> Option<usize> {
        let machine = self.machine(node).filter(|machine| clients.contains(machine))?;
        Some(machine - clients.start)
    }

    pub(crate) fn producer_node(&self, index: usize) -> NodeId {
        self.nodes[self.producers().start + index]
    }

    pub(crate) fn consumers(&self) -> Range<usize> {
        let first = self.producers().end;
        first..first + self.schedule.consumers.len()
    }

    pub(crate) fn admin(&self) -> usize {
        self.consumers().end
    }

    /// The controllers, in the order of the schedule; in ZooKeeper mode, ZooKeeper.
    pub(crate) fn controllers(&self) -> impl Iterator<Item = usize> + Clone + use<> {
        std::iter::once(CONTROLLER).chain(self.admin() + 1..self.machines())
    }

    /// The machine of a broker or a controller; `None` for clients.
    pub(crate) fn server(&self, node: NodeId) -> Option<usize> {
        let machine = self.machine(node)?;
        let is_client = (self.brokers().end..=self.admin()).contains(&machine);
        (!is_client).then_some(machine)
    }

    /// When the action at this index is due; never if there is none.
    pub(crate) fn action_due(&self, index: usize) -> Time {
        self.schedule.actions.get(index).map_or(Time::NEVER, |timed| timed.at)
    }

    pub(crate) fn topic_created_by(&self, action: u32) -> Topic {
        let found = self.creations.binary_search_by_key(&action, |(index, _)| *index);
        let Ok(i) = found else { unreachable!("every creation of a topic was numbered") };
        self.topics[usize::from(self.creations[i].1)]
    }

    /// The machines that an end of a link stands for, seen from the other end.
    pub(crate) fn ends(&self, end: Endpoint) -> Vec<usize> {
        let nth = |range: Range<usize>, i: u16| range.clone().nth(usize::from(i));
        match end {
            Endpoint::Node(node) => self.machine(node).into_iter().collect(),
            Endpoint::Producer(i) => nth(self.producers(), i).into_iter().collect(),
            Endpoint::Consumer(i) => nth(self.consumers(), i).into_iter().collect(),
            Endpoint::Everyone => (0..self.machines()).collect(),
        }
    }
}

pub(crate) fn creation(topic: Topic, spec: &TopicSpec) -> NewTopic {
    NewTopic {
        topic: topic.id,
        partitions: topic.partitions().collect(),
        assignment: spec.assignment.clone(),
        configs: spec.configs.clone(),
    }
}

/// The topics of a schedule, and which actions create one: index of the action and of the topic.
fn number_topics(schedule: &Schedule) -> (Vec<Topic>, Vec<(u32, u16)>) {
    let (mut topics, mut creations) = (Vec::new(), Vec::new());
    schedule.topics.iter().for_each(|spec| add_topic(&mut topics, spec));
    for (i, timed) in schedule.actions.iter().enumerate() {
        if let Action::CreateTopic(spec) = &timed.action {
            creations.push((i as u32, topics.len() as u16));
            add_topic(&mut topics, spec);
        }
    }
    (topics, creations)
}

fn add_topic(topics: &mut Vec<Topic>, spec: &TopicSpec) {
    let first = topics.last().map_or(0, |last: &Topic| last.first + last.partitions);
    let partitions = match &spec.assignment {
        Assignment::Manual(lists) => lists.len() as u16,
        Assignment::Automatic { .. } => spec.partitions,
    };
    topics.push(Topic { id: TopicId(topics.len() as u16), first, partitions });
}

fn number_nodes(schedule: &Schedule) -> Vec<NodeId> {
    let mut nodes = vec![schedule.controller];
    nodes.extend(schedule.brokers.iter().map(|broker| broker.id));
    let servers = || nodes.iter().chain(&schedule.voters);
    let highest = servers().map(|node| node.0).max().unwrap_or(0);
    let admin = if servers().any(|node| node.0 == 0) { highest + 1 } else { 0 };
    let producers = FIRST_PRODUCER.max(highest + 2);
    let consumers = FIRST_CONSUMER.max(producers + schedule.producers.len() as u16);
    nodes.extend((producers..).map(NodeId).take(schedule.producers.len()));
    nodes.extend((consumers..).map(NodeId).take(schedule.consumers.len()));
    nodes.push(NodeId(admin));
    nodes.extend(schedule.voters.iter().skip(1));
    nodes
}
