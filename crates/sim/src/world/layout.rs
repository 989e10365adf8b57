//! What a schedule fixes before the run: which hosts run which processes, their roles, and the ids
//! of nodes and topics.

use crate::journal::{Entry, Outside};
use crate::schedule::{
    Action, BrokerSpec, Client, Endpoint, LinkSpec, Rack, Schedule, TimedAction, TopicSpec,
};
use crate::world::host::HostId;
use highwater_protocol::group::{GroupId, GroupKey};
use highwater_protocol::internal::TopicRole;
use highwater_protocol::message::{Assignment, NewTopic};
use highwater_protocol::{NodeId, PartitionId, Time, TopicId, order};
use std::ops::Range;

/// A schedule, with an index for each of its hosts, processes and topics.
///
/// The protocol knows a process by its [`NodeId`], and the simulator by a dense index. The index
/// breaks ties between timers, but says nothing about what a process does: see [`Roles`].
#[derive(Clone, Debug)]
pub(crate) struct Layout {
    pub(crate) schedule: Schedule,
    processes: Vec<ProcessSpec>,
    /// The process of each node id.
    by_node: Vec<Option<u16>>,
    /// The processes on each host, at least one.
    by_host: Vec<Vec<usize>>,
    /// The processes with each role, in the order of the schedule.
    controllers: Vec<usize>,
    brokers: Vec<usize>,
    producers: Vec<usize>,
    consumers: Vec<usize>,
    admin: usize,
    pub(crate) program: Option<usize>,
    /// What has come from outside so far, ascending by time.
    pub(crate) journal: Vec<Entry>,
    /// How many entries came before those; see `Run::forget_before`.
    pub(crate) forgotten: usize,
    /// The initial topics, and without a program those that actions create. The controller numbers
    /// all others, and the partitions that are added later.
    pub(crate) topics: Vec<Topic>,
    /// Actions that create a topic: index of the action and of the topic, ascending.
    creations: Vec<(u32, u16)>,
    /// See [`Schedule::has_retention`].
    pub(crate) has_retention: bool,
    /// The schedule's, with the clients among their nodes.
    pub(crate) racks: Vec<Rack>,
    pub(crate) lookups: crate::run::roles::Lookups,
}

#[derive(Clone, Copy, Debug)]
struct ProcessSpec {
    node: NodeId,
    host: HostId,
    roles: Roles,
}

/// The roles of one process.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Roles {
    /// Whether it is a KRaft controller or, in ZooKeeper mode, ZooKeeper.
    pub(crate) controller: bool,
    /// Its index in [`Schedule::brokers`].
    pub(crate) broker: Option<usize>,
    /// Its index in [`Schedule::producers`]. A member's output is written in the member's process.
    pub(crate) producer: Option<usize>,
    /// Its index in [`Schedule::consumers`].
    pub(crate) consumer: Option<usize>,
    /// Whether it is the admin client, which sends the script's admin requests.
    pub(crate) admin: bool,
    /// Whether it stands for the real program.
    pub(crate) program: bool,
}

/// The ids that a topic is created with.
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
}

/// The id of the first producer, unless a server has a higher one.
const FIRST_PRODUCER: u16 = 1_000;
/// The id of the first consumer, unless a server or producer has a higher one.
const FIRST_CONSUMER: u16 = 2_000;
/// The program's id, unless another node has a higher one.
const PROGRAM: u16 = 3_000;

impl Layout {
    /// Gives each node of the schedule a process and a host. A combined node has a process for each
    /// role, on one host, and they start and end together.
    ///
    /// # Panics
    /// If the schedule is invalid: brokers or actions are unsorted, or a node id is used twice.
    pub(crate) fn new(mut schedule: Schedule) -> Layout {
        if let std::borrow::Cow::Owned(written) = schedule.as_written() {
            schedule = written;
        }
        let ascending = schedule.brokers.windows(2).all(|pair| pair[0].id < pair[1].id);
        assert!(ascending, "brokers ascend by id");
        let leads = schedule.voters.first().is_none_or(|first| *first == schedule.controller);
        assert!(leads, "the schedule's controller is its first voter");
        assert!(schedule.actions.is_sorted_by_key(|timed| timed.at), "actions ascend by time");

        let (mut processes, mut by_host) = (Vec::new(), Vec::new());
        let nodes = nodes(&schedule);
        let mut by_node =
            vec![None; 1 + nodes.iter().map(|(id, _)| id.0).max().map_or(0, usize::from)];
        for (process, (node, roles)) in nodes.into_iter().enumerate() {
            let earlier = by_node[usize::from(node.0)].replace(process as u16);
            assert!(earlier.is_none(), "node {node} is there once");
            let is_same = |it: &&ProcessSpec| schedule.node_id(it.node) == schedule.node_id(node);
            let host = processes.iter().find(is_same).map_or(HostId(by_host.len()), |it| it.host);
            by_host.resize(by_host.len().max(host.0 + 1), Vec::new());
            by_host[host.0].push(process);
            processes.push(ProcessSpec { node, host, roles });
        }
        let with = |has_role: fn(Roles) -> bool| -> Vec<usize> {
            (0..processes.len()).filter(|process| has_role(processes[*process].roles)).collect()
        };
        let (topics, creations) = number_topics(&schedule);
        let mut producers = with(|roles| roles.producer.is_some());
        order::sort_by_key(&mut producers, |process| processes[*process].roles.producer);
        let mut layout = Layout {
            lookups: Default::default(),
            controllers: with(|roles| roles.controller),
            brokers: with(|roles| roles.broker.is_some()),
            producers,
            consumers: with(|roles| roles.consumer.is_some()),
            admin: with(|roles| roles.admin)[0],
            program: with(|roles| roles.program).pop(),
            journal: Vec::new(),
            forgotten: 0,
            has_retention: schedule.has_retention(),
            racks: Vec::new(),
            schedule,
            processes,
            by_node,
            by_host,
            topics,
            creations,
        };
        let with_clients = |mut rack: Rack| {
            rack.nodes.extend(rack.clients.iter().map(|client| layout.client_node(*client)));
            rack
        };
        layout.racks =
            layout.schedule.environment.racks.iter().cloned().map(with_clients).collect();
        layout.expect_roles(0);
        layout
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
        self.expect_roles(from);
    }

    /// Adds an entry to the journal, and its name to the schedule.
    pub(crate) fn append(&mut self, entry: Entry) {
        assert!(self.journal.last().is_none_or(|last| last.at <= entry.at), "entries ascend");
        let program = self.schedule.environment.program.as_mut().expect("there is a program");
        match &entry.input {
            Outside::Group(name) => program.groups.push(name.clone()),
            Outside::Request(..)
            | Outside::Closed(_)
            | Outside::Client(..)
            | Outside::Batches(_) => {}
        }
        self.journal.push(entry);
    }

    /// When the journal's entry at this index is due; never if there is none yet.
    pub(crate) fn input_due(&self, index: usize) -> Time {
        let entry = index.checked_sub(self.forgotten).and_then(|index| self.journal.get(index));
        entry.map_or(Time::NEVER, |entry| entry.at)
    }

    pub(crate) fn processes(&self) -> Range<usize> {
        0..self.processes.len()
    }

    pub(crate) fn process(&self, node: NodeId) -> Option<usize> {
        self.by_node.get(usize::from(node.0))?.map(usize::from)
    }

    pub(crate) fn node(&self, process: usize) -> NodeId {
        self.processes[process].node
    }

    pub(crate) fn roles(&self, process: usize) -> &Roles {
        &self.processes[process].roles
    }

    pub(crate) fn host(&self, process: usize) -> HostId {
        self.processes[process].host
    }

    pub(crate) fn host_count(&self) -> usize {
        self.by_host.len()
    }

    pub(crate) fn processes_on(&self, host: HostId) -> &[usize] {
        &self.by_host[host.0]
    }

    /// A process and, if it is one role of a combined node, the other.
    pub(crate) fn all_roles(&self, process: usize) -> impl Iterator<Item = usize> {
        self.processes_on(self.host(process)).iter().copied()
    }

    /// The controllers, in the order of the schedule; in ZooKeeper mode, ZooKeeper.
    pub(crate) fn controllers(&self) -> impl Iterator<Item = usize> + Clone {
        self.controllers.iter().copied()
    }

    /// The controller that is active at the start; in ZooKeeper mode, ZooKeeper.
    pub(crate) fn first_controller(&self) -> usize {
        self.controllers[0]
    }

    pub(crate) fn brokers(&self) -> impl Iterator<Item = usize> + Clone {
        self.brokers.iter().copied()
    }

    pub(crate) fn producers(&self) -> impl Iterator<Item = usize> + Clone {
        self.producers.iter().copied()
    }

    pub(crate) fn consumers(&self) -> impl Iterator<Item = usize> + Clone {
        self.consumers.iter().copied()
    }

    pub(crate) fn admin(&self) -> usize {
        self.admin
    }

    /// The process of a broker or a controller; `None` for clients.
    pub(crate) fn server(&self, node: NodeId) -> Option<usize> {
        let process = self.process(node)?;
        let roles = self.roles(process);
        (roles.controller || roles.broker.is_some()).then_some(process)
    }

    /// The settings of the broker in a process, if it has that role.
    pub(crate) fn broker_spec(&self, process: usize) -> Option<&BrokerSpec> {
        self.roles(process).broker.map(|index| &self.schedule.brokers[index])
    }

    /// The index in the schedule of the broker with this id.
    pub(crate) fn broker_index(&self, node: NodeId) -> Option<usize> {
        self.roles(self.process(node)?).broker
    }

    /// The index in the schedule of the producer with this id.
    pub(crate) fn producer_index(&self, node: NodeId) -> Option<usize> {
        self.roles(self.process(node)?).producer
    }

    /// The index in the schedule of the consumer with this id.
    pub(crate) fn consumer_index(&self, node: NodeId) -> Option<usize> {
        self.roles(self.process(node)?).consumer
    }

    /// The process of the producer at this index of the schedule.
    pub(crate) fn producer(&self, index: usize) -> usize {
        self.producers[index]
    }

    pub(crate) fn producer_node(&self, index: usize) -> NodeId {
        self.node(self.producers[index])
    }

    pub(crate) fn consumer_node(&self, index: usize) -> NodeId {
        self.node(self.consumers[index])
    }

    pub(crate) fn client_node(&self, client: Client) -> NodeId {
        match client {
            Client::Producer(index) => self.producer_node(index.into()),
            Client::Consumer(index) => self.consumer_node(index.into()),
        }
    }

    /// How many partitions the schedule has numbered.
    pub(crate) fn numbered_partitions(&self) -> u16 {
        self.topics.last().map_or(0, |last| last.first + last.partitions)
    }

    /// One of those by its topic and number, if it is simulated.
    pub(crate) fn partition(&self, topic: u16, number: u16) -> Option<PartitionId> {
        let own = self.topics.get(usize::from(topic))?;
        let index = match self.schedule.role(own.id).is_some() {
            true => self.schedule.partition_numbers(own.id).binary_search(&number).ok()? as u16,
            false => number,
        };
        (index < own.partitions).then_some(PartitionId(own.first + index))
    }

    pub(crate) fn group_key(&self, id: GroupId) -> GroupKey {
        GroupKey { id, partition: self.holder(TopicRole::Offsets, id.0) }
    }

    /// The partition that holds a group or a transactional id, if its topic exists.
    pub(crate) fn holder(&self, role: TopicRole, key: u16) -> Option<PartitionId> {
        let number = self.schedule.environment.keys(role).partition_at(key);
        self.partition(self.schedule.internal_topic(role)?.0, number)
    }

    /// The ids of the partitions of an internal topic.
    pub(crate) fn internal_partitions(&self, role: TopicRole) -> Option<Range<u16>> {
        let topic = self.topics[usize::from(self.schedule.internal_topic(role)?.0)];
        Some(topic.first..topic.first + topic.partitions)
    }

    /// The group of the consumer in a process.
    pub(crate) fn group_of(&self, process: usize) -> Option<GroupId> {
        self.schedule.consumers[self.roles(process).consumer?].group()
    }

    /// The partitions that the consumer at this index of the schedule may read.
    pub(crate) fn partitions_of_consumer(&self, index: usize) -> Vec<PartitionId> {
        let spec = &self.schedule.consumers[index];
        match spec.partition {
            Some(number) => self.partition(spec.topic, number).into_iter().collect(),
            None => self.topics[usize::from(spec.topic)].partitions().collect(),
        }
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

    /// The processes that an end of a link refers to.
    pub(crate) fn processes_at(&self, end: Endpoint) -> Vec<usize> {
        let one = match end {
            Endpoint::Node(node) => self.process(node),
            Endpoint::Producer(i) => self.producers.get(usize::from(i)).copied(),
            Endpoint::Consumer(i) => self.consumers.get(usize::from(i)).copied(),
            Endpoint::Program => self.program,
            Endpoint::Everyone => return self.processes().collect(),
            Endpoint::Rack(_) => {
                let nodes = end.rack_nodes(&self.racks);
                return nodes.iter().filter_map(|node| self.process(*node)).collect();
            }
        };
        one.into_iter().collect()
    }

    /// The directed links between different hosts that `link` refers to, as sender and receiver.
    pub(crate) fn links(&self, link: &LinkSpec) -> Vec<(HostId, HostId)> {
        let receivers = self.processes_at(link.to);
        let mut links = Vec::new();
        for sender in self.processes_at(link.from) {
            let from = self.host(sender);
            let id = |process| self.schedule.node_id(self.node(process));
            let is_meant = |it: &&usize| !link.is_inside(&self.racks, id(sender), id(**it));
            let hosts = receivers.iter().filter(is_meant).map(|it| self.host(*it));
            for to in hosts.filter(|to| *to != from) {
                links.push((from, to));
                links.extend(link.both.then_some((to, from)));
            }
        }
        links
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
    for (i, timed) in schedule.actions.iter().enumerate().filter(|_| !schedule.is_live()) {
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

/// The id and the roles of each process. Timers that are due at the same time fire in this order,
/// so changing it changes the trace hashes.
fn nodes(schedule: &Schedule) -> Vec<(NodeId, Roles)> {
    let brokers = schedule.brokers.iter().map(|broker| broker.id);
    let servers =
        brokers.clone().chain([schedule.controller]).chain(schedule.voters.iter().copied());
    let highest = servers.clone().map(|node| node.0).max().unwrap_or(0);
    let admin = if servers.clone().any(|node| node.0 == 0) { highest + 1 } else { 0 };
    let producers = FIRST_PRODUCER.max(highest + 2);
    let consumers = FIRST_CONSUMER.max(producers + schedule.producers.len() as u16);

    let none = Roles::default();
    let controller = |id| (id, Roles { controller: true, ..none });
    let broker = |(i, id)| (id, Roles { broker: Some(i), ..none });
    let producer = |i| (NodeId(producers + i as u16), Roles { producer: Some(i), ..none });
    let consumer = |i| {
        (
            NodeId(consumers + i as u16),
            Roles { consumer: Some(i), producer: schedule.output_of(i as u16), ..none },
        )
    };
    let is_alone = |i: &usize| schedule.producers[*i].config.input.is_none();
    let mut nodes = vec![controller(schedule.controller)];
    nodes.extend(brokers.enumerate().map(broker));
    nodes.extend((0..schedule.producers.len()).filter(is_alone).map(producer));
    nodes.extend((0..schedule.consumers.len()).map(consumer));
    nodes.push((NodeId(admin), Roles { admin: true, ..none }));
    nodes.extend(schedule.voters.iter().skip(1).copied().map(controller));
    let program = NodeId(PROGRAM.max(consumers + schedule.consumers.len() as u16));
    nodes.extend(schedule.program().map(|_| (program, Roles { program: true, ..none })));
    nodes
}
