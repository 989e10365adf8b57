//! What a schedule's actions do to processes, disks, links and clients.

use crate::recording::trace::WorldEvent;
use crate::schedule::{Action, BrokerSpec, ConnectionsSpec, LinkSpec};
use crate::world::connections::Direction;
use crate::world::layout::{CONTROLLER, Layout, creation};
use crate::world::log_dirs::all_directories;
use crate::world::process::{Disk, Phase};
use crate::world::queue::Entry;
use crate::world::stage::introduce;
use crate::world::{Content, World};
use highwater_protocol::broker::{Broker, Pace, ReplicaView, Storage};
use highwater_protocol::message::AdminRequest;
use highwater_protocol::metadata::ConfigResource;
use highwater_protocol::{Command, FactId, Micros, Node, Offset, PartitionId};

/// How long a thread of a broker works on a request, roughly: too little to matter, unless all of
/// it takes several times as long.
const USUAL_HANDLING: Micros = Micros::from_millis(1);

impl World {
    pub(crate) fn carry_out(&mut self, layout: &Layout, index: u32) {
        let action = &layout.schedule.actions[index as usize].action;
        if let Action::Restart { after, .. } = action
            && !after.is_empty()
        {
            self.rolling.push(index);
            return;
        }
        self.carry_out_now(layout, index);
    }

    /// Carries out an action that waits for nothing.
    pub(crate) fn carry_out_now(&mut self, layout: &Layout, index: u32) {
        let action = &self.addressed(layout, &layout.schedule.actions[index as usize].action);
        let machine = machine_of(layout, action);
        let able = machine.is_some_and(|machine| self.can(layout, machine, action));
        let Some(machine) = machine.filter(|_| able) else {
            let at = machine.unwrap_or(layout.admin());
            self.emit(layout, at, FactId::NONE, WorldEvent::ActionIgnored(index));
            return;
        };
        let event = match action {
            Action::Start(_) if self.machines[machine].is_up() => WorldEvent::ActionWaits(index),
            _ => WorldEvent::Action(index),
        };
        let cause = self.emit(layout, machine, FactId::NONE, event);
        match action {
            Action::Crash(_) => self.end_process(layout, machine, cause),
            Action::PowerLoss(_) => self.lose_power(layout, machine, cause),
            Action::LoseTail { topic, partition, to, .. } => {
                let first = layout.topics[usize::from(*topic)].first;
                self.lose_tail(layout, machine, PartitionId(first + partition), *to, cause);
            }
            Action::Stop(_) => self.stop(layout, machine, cause),
            Action::Start(_) => self.start(layout, machine, cause),
            Action::Restart { .. } => self.restart(layout, machine, cause),
            Action::Pause(_) => self.pause(machine),
            Action::Resume(_) => self.resume(machine),
            Action::Wipe(_) => self.wipe(layout, machine, cause),
            Action::FailLogDir { dir, .. } => self.fail_log_dir(layout, machine, *dir, cause),
            Action::ReplaceLogDir { dir, .. } => self.replace_log_dir(layout, machine, *dir, cause),
            Action::Cut(link) => each(layout, link, |from, to| self.network.cut(from, to)),
            Action::Heal(link) => {
                each(layout, link, |from, to| self.network.heal(from, to));
                self.release_held();
            }
            Action::CutConnections(connections) => self.set_cut(layout, connections, true),
            Action::HealConnections(connections) => {
                self.set_cut(layout, connections, false);
                self.release_held();
            }
            Action::HealAll => {
                let everyone = 0..layout.machines();
                let pairs = everyone.clone().flat_map(|a| everyone.clone().map(move |b| (a, b)));
                pairs.for_each(|(from, to)| self.network.heal(from, to));
                self.release_held();
            }
            Action::Slow(link, latency) => {
                each(layout, link, |from, to| self.network.slow(from, to, *latency));
            }
            Action::SlowDisk(_, write) => {
                self.set_pace(machine, Pace { write: *write, ..self.machines[machine].pace });
            }
            Action::SlowBroker(_, factor) => {
                let handling = match factor {
                    0 | 1 => Micros::ZERO,
                    factor => USUAL_HANDLING * u64::from(*factor),
                };
                self.set_pace(machine, Pace { handling, ..self.machines[machine].pace });
            }
            _ => {
                let command = self.command(layout, index, action);
                self.hand(machine, self.now, cause, Content::Command(command));
            }
        }
    }

    fn set_cut(&mut self, layout: &Layout, connections: &ConnectionsSpec, cut: bool) {
        let (clients, servers) = (layout.ends(connections.client), layout.ends(connections.server));
        let pairs = clients.iter().flat_map(|a| servers.iter().map(move |b| (*a, *b)));
        for (client, server) in pairs.filter(|(a, b)| a != b) {
            self.network.set_cut(server, client, Direction::Client, cut);
            if connections.requests {
                self.network.set_cut(client, server, Direction::Server, cut);
            }
        }
    }

    /// Whether an action is possible now. If not, it is reported as ignored.
    pub(crate) fn can(&self, layout: &Layout, at: usize, action: &Action) -> bool {
        let machine = &self.machines[at];
        match action {
            Action::Crash(_) | Action::Stop(_) => machine.is_up(),
            Action::Start(_) => !machine.is_up() || machine.delays_start(),
            Action::PowerLoss(_) => machine.powered,
            Action::Pause(_) => machine.is_up() && !machine.paused,
            Action::Resume(_) => machine.paused,
            Action::LoseTail { topic, partition, .. } if !self.has(layout, *topic, *partition) => {
                false
            }
            Action::Wipe(_) | Action::LoseTail { .. } => {
                matches!(machine.disk, Some(Disk::Broker(_))) && !machine.is_up()
            }
            Action::FailLogDir { dir, .. } => {
                self.log_dir_has_failed(layout, at, *dir) == Some(false)
            }
            // As with `wipe`, a disk that works is not replaced under a process that uses it.
            Action::ReplaceLogDir { dir, .. } => self
                .log_dir_has_failed(layout, at, *dir)
                .is_some_and(|failed| failed || !machine.is_up()),
            Action::Produce { producer, partition, .. } => {
                let spec = &layout.schedule.producers[usize::from(*producer)];
                let topic = layout.topics[usize::from(spec.topic)];
                partition.is_none_or(|index| topic.partition(index).is_some())
            }
            Action::ElectLeaders { topic, partition, .. } => {
                topic.is_none_or(|topic| self.has(layout, topic, partition.unwrap_or(0)))
            }
            Action::SetTopicConfig { topic, .. } => self.has(layout, *topic, 0),
            Action::Reassign { topic, partition, .. } => self.has(layout, *topic, *partition),
            _ => true,
        }
    }

    fn has(&self, layout: &Layout, topic: u16, partition: u16) -> bool {
        layout.topics.get(usize::from(topic)).and_then(|t| t.partition(partition)).is_some()
    }

    /// The command that an action gives to a client or the administrator.
    fn command(&mut self, layout: &Layout, index: u32, action: &Action) -> Command {
        let topic = |topic: u16| layout.topics[usize::from(topic)];
        match action {
            Action::Produce { producer, partition, count } => {
                let partition = self.choose_partition(layout, *producer, *partition);
                Command::Produce { partition, count: *count }
            }
            Action::SetRate { producer, interval, fraction } => {
                let count = self.records_left(layout, usize::from(*producer));
                Command::SetRate { interval: *interval, fraction: *fraction, count }
            }
            Action::SetConsuming { on, .. } => Command::SetConsuming(*on),
            Action::ElectLeaders { election_type, topic: of, partition } => {
                let partitions = match (of, partition) {
                    (None, _) => self.existing_partitions(),
                    (Some(of), None) => topic(*of).partitions().collect(),
                    (Some(of), Some(index)) => topic(*of).partition(*index).into_iter().collect(),
                };
                let (election_type, all) = (*election_type, of.is_none());
                Command::Admin(AdminRequest::ElectLeaders { election_type, partitions, all })
            }
            Action::SetTopicConfig { topic: of, key, value } => {
                let resource = ConfigResource::Topic(topic(*of).id);
                alter_config(resource, *key, *value)
            }
            Action::SetClusterConfig { key, value } => {
                alter_config(ConfigResource::Cluster, *key, *value)
            }
            Action::Reassign { topic: of, partition, replicas } => {
                let partition = PartitionId(topic(*of).first + partition);
                let replicas = replicas.clone();
                let request = AdminRequest::AlterPartitionReassignments { partition, replicas };
                Command::Admin(request)
            }
            Action::CreateTopic(spec) => {
                let topic = creation(layout.topic_created_by(index), spec);
                Command::Admin(AdminRequest::CreateTopics(topic))
            }
            _ => unreachable!("the other actions are not commands"),
        }
    }

    /// How many records a producer still has to send by its own pace.
    fn records_left(&self, layout: &Layout, producer: usize) -> u64 {
        let count = layout.schedule.producers[producer].count;
        match &self.machines[layout.producers().start + producer].node {
            Some(Node::Producer(node)) if count < u64::MAX => {
                count.saturating_sub(node.next_value())
            }
            _ => u64::MAX,
        }
    }

    fn existing_partitions(&self) -> Vec<PartitionId> {
        let registrations = self.metadata().partitions.iter().enumerate();
        let existing = registrations.filter(|(_, registration)| registration.is_some());
        existing.map(|(id, _)| PartitionId(id as u16)).collect()
    }

    fn choose_partition(
        &mut self,
        layout: &Layout,
        producer: u16,
        index: Option<u16>,
    ) -> PartitionId {
        let spec = &layout.schedule.producers[usize::from(producer)];
        let topic = layout.topics[usize::from(spec.topic)];
        let next = &mut self.turns[usize::from(producer)];
        let index = index.or(spec.partition).unwrap_or_else(|| {
            let index = *next;
            *next = (*next + 1) % topic.partitions;
            index
        });
        PartitionId(topic.first + index)
    }

    fn lose_power(&mut self, layout: &Layout, at: usize, cause: FactId) {
        self.end(layout, at, cause, false);
        let mut power = self.power;
        let held = self.machines[at].replicas();
        let Some(Disk::Broker(disk)) = &mut self.machines[at].disk else { return };
        let takes_all =
            layout.schedule.brokers[at - layout.brokers().start].config.power_loss_takes_all;
        let mut keep = |unflushed: u64| match takes_all {
            true => 0,
            false => power.below(unflushed.saturating_add(1)),
        };
        let lost = disk.lose_unflushed(&mut keep);
        self.power = power;
        if !lost.is_empty() {
            self.lossy.insert(at);
        }
        for (partition, end, removed) in lost {
            let removed = u32::try_from(removed).unwrap_or(u32::MAX);
            let fact = self.emit(layout, at, cause, WorldEvent::PowerLost { partition, removed });
            let held = held.iter().find(|replica| replica.partition == partition);
            held.into_iter().for_each(|held| self.note_removed(fact, held, end));
        }
    }

    /// One log of a machine that is down has lost its end.
    fn lose_tail(
        &mut self,
        layout: &Layout,
        at: usize,
        partition: PartitionId,
        to: Offset,
        cause: FactId,
    ) {
        let held = self.machines[at].replicas();
        let Some(Disk::Broker(disk)) = &mut self.machines[at].disk else { return };
        let removed = disk.lose_from(partition, to);
        if removed == 0 {
            return;
        }
        self.lossy.insert(at);
        let removed = u32::try_from(removed).unwrap_or(u32::MAX);
        let fact = self.emit(layout, at, cause, WorldEvent::PowerLost { partition, removed });
        let held = held.iter().find(|replica| replica.partition == partition);
        held.into_iter().for_each(|held| self.note_removed(fact, held, to));
    }

    pub(crate) fn stop(&mut self, layout: &Layout, at: usize, cause: FactId) {
        if at == CONTROLLER && layout.schedule.voters.is_empty() {
            return self.end_process(layout, at, cause);
        }
        self.machines[at].phase = Phase::Stopping;
        self.machines[at].next_start = None;
        self.hand(at, self.now, cause, Content::Command(Command::Shutdown));
    }

    /// Starts a process, at once or as soon as the one that is stopping has gone.
    pub(crate) fn start(&mut self, layout: &Layout, at: usize, cause: FactId) {
        let machine = &mut self.machines[at];
        if machine.is_up() {
            machine.next_start = Some(cause);
            return;
        }
        machine.phase = Phase::Starting;
        machine.powered = true;
        machine.incarnation += 1;
        machine.started = self.now;
        let incarnation = machine.incarnation;
        let cause = self.emit(layout, at, cause, WorldEvent::ProcessUp);
        let first_move = self.now + layout.schedule.environment.startup;
        self.hand(at, first_move, cause, Content::Start { incarnation });
    }

    /// The process that was started a while ago is ready for its first move.
    pub(crate) fn wake(&mut self, layout: &Layout, at: usize) {
        let machine = &mut self.machines[at];
        machine.node = match (machine.node.take(), machine.disk.take()) {
            (None, Some(Disk::Controller(controller))) => {
                machine.phase = Phase::Running;
                Some(Node::Controller(Box::new(controller.restart(self.now))))
            }
            (None, Some(Disk::ZooKeeper(zookeeper))) => {
                machine.phase = Phase::Running;
                Some(Node::ZooKeeper(zookeeper))
            }
            (None, Some(Disk::Broker(disk))) => {
                let spec = &layout.schedule.brokers[at - layout.brokers().start];
                let broker = starting(layout, spec, disk, machine.incarnation);
                Some(Node::Broker(Box::new(broker)))
            }
            // A client's is there from the start.
            (node, _) => node,
        };
        self.set_pace(at, self.machines[at].pace);
    }

    fn set_pace(&mut self, at: usize, pace: Pace) {
        let machine = &mut self.machines[at];
        machine.pace = pace;
        if let Some(Node::Broker(broker)) = &mut machine.node {
            broker.set_pace(pace);
        }
    }

    fn pause(&mut self, at: usize) {
        self.machines[at].paused = true;
        self.set_deadline(at);
    }

    fn resume(&mut self, at: usize) {
        let machine = &mut self.machines[at];
        machine.paused = false;
        for entry in std::mem::take(&mut machine.waiting) {
            self.queue.push(Entry { time: self.now, ..entry });
        }
        self.set_deadline(at);
    }

    pub(crate) fn note_removed(&mut self, fact: FactId, held: &ReplicaView, end: Offset) {
        let gone = held.records.since(end);
        self.outbox.removed.extend(gone.map(|batch| (fact, held.partition, batch)));
    }

    fn wipe(&mut self, layout: &Layout, at: usize, cause: FactId) {
        self.lossy.insert(at);
        for held in self.machines[at].replicas() {
            self.note_removed(cause, &held, 0);
        }
        let machine = &mut self.machines[at];
        machine.wipes += 1;
        let spec = &layout.schedule.brokers[at - layout.brokers().start];
        if let Some(Disk::Broker(disk)) = &mut machine.disk {
            *disk = Storage::empty(all_directories(spec, machine.wipes));
        }
    }
}

/// A new process of a broker on the disk of an earlier one.
fn starting(layout: &Layout, spec: &BrokerSpec, disk: Storage, incarnation: u32) -> Broker {
    let schedule = &layout.schedule;
    let (id, config, features) = (spec.id, spec.config.clone(), schedule.features);
    let broker = Broker::starting(id, schedule.controller, config, features, disk, incarnation);
    introduce(layout, broker, None, None)
}

/// The machine where an action takes effect, if there is such a machine.
fn machine_of(layout: &Layout, action: &Action) -> Option<usize> {
    match action {
        Action::Crash(node)
        | Action::PowerLoss(node)
        | Action::Stop(node)
        | Action::Start(node)
        | Action::Restart { node, .. }
        | Action::Pause(node)
        | Action::Resume(node)
        | Action::LoseTail { node, .. }
        | Action::FailLogDir { node, .. }
        | Action::ReplaceLogDir { node, .. }
        | Action::SlowDisk(node, _)
        | Action::SlowBroker(node, _)
        | Action::Wipe(node) => layout.server(*node),
        Action::Cut(link) | Action::Heal(link) | Action::Slow(link, _) => sender(layout, link),
        Action::CutConnections(connections) | Action::HealConnections(connections) => {
            sender(layout, &connections.link())
        }
        Action::Produce { producer, .. } | Action::SetRate { producer, .. } => {
            layout.producers().nth(usize::from(*producer))
        }
        Action::SetConsuming { consumer, .. } => layout.consumers().nth(usize::from(*consumer)),
        Action::HealAll
        | Action::ElectLeaders { .. }
        | Action::SetTopicConfig { .. }
        | Action::SetClusterConfig { .. }
        | Action::Reassign { .. }
        | Action::CreateTopic(_) => Some(layout.admin()),
    }
}

/// The first of those that send on a link, if anybody is at both of its ends.
fn sender(layout: &Layout, link: &LinkSpec) -> Option<usize> {
    let (from, to) = (layout.ends(link.from), layout.ends(link.to));
    if from.is_empty() { None } else { to.first().and(from.first()).copied() }
}

pub(crate) fn each(layout: &Layout, link: &LinkSpec, mut change: impl FnMut(usize, usize)) {
    let (from, to) = (layout.ends(link.from), layout.ends(link.to));
    for (a, b) in from.iter().flat_map(|a| to.iter().map(move |b| (*a, *b))) {
        if a == b {
            continue;
        }
        change(a, b);
        if link.both {
            change(b, a);
        }
    }
}

fn alter_config(
    resource: ConfigResource,
    key: highwater_protocol::metadata::ConfigKey,
    value: Option<i64>,
) -> Command {
    Command::Admin(AdminRequest::IncrementalAlterConfigs { resource, key, value })
}
