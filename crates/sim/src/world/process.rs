//! Processes: whether they run, and the state machines of their roles.

use crate::recording::history::Process;
use crate::world::host::{Disk, HostId};
use crate::world::queue::Entry;
use highwater_protocol::broker::{Broker, ReplicaView};
use highwater_protocol::consumer::Consumer;
use highwater_protocol::controller::Controller;
use highwater_protocol::message::Envelope;
use highwater_protocol::partition::Partition;
use highwater_protocol::producer::Producer;
use highwater_protocol::zookeeper::ZooKeeper;
use highwater_protocol::{FactId, Input, Node, Outbox, PartitionId, Time};
use std::collections::VecDeque;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Phase {
    Running,
    Starting,
    Stopping,
    Down,
}

/// The process of one node, across all its restarts.
#[derive(Clone, Debug)]
pub(crate) struct NodeProcess {
    pub(crate) host: HostId,
    /// The state machine, from the process's first step until it ends. To get at a role, use
    /// [`NodeProcess::broker`] and the methods beside it.
    pub(crate) node: Option<Node>,
    pub(crate) phase: Phase,
    pub(crate) paused: bool,
    /// The fact of a start that waits until the process has stopped.
    pub(crate) next_start: Option<FactId>,
    /// How often it was restarted.
    pub(crate) incarnation: u32,
    /// When it was last started.
    pub(crate) started: Time,
    /// What arrived while it was paused, in order.
    pub(crate) waiting: VecDeque<Entry>,
}

impl NodeProcess {
    pub(crate) fn running(host: HostId, node: Node) -> NodeProcess {
        NodeProcess {
            host,
            node: Some(node),
            phase: Phase::Running,
            paused: false,
            next_start: None,
            incarnation: 0,
            started: Time::ZERO,
            waiting: VecDeque::new(),
        }
    }

    /// Steps the node, and returns its next timeout.
    #[inline(always)]
    pub(crate) fn step(&mut self, input: &Input<&Envelope>, outbox: &mut Outbox) -> Time {
        let node = self.node.as_mut().expect("only a running process is stepped");
        node.step(input, outbox)
    }

    /// Whether the process exists, paused or not.
    pub(crate) fn is_up(&self) -> bool {
        self.phase != Phase::Down
    }

    /// Whether a start has to wait, because the process is still stopping.
    pub(crate) fn delays_start(&self) -> bool {
        self.phase == Phase::Stopping && self.next_start.is_none()
    }

    pub(crate) fn is_listening(&self) -> bool {
        self.node.as_ref().is_some_and(Node::is_listening)
    }

    /// When its next timer fires; never while it is paused or down.
    pub(crate) fn deadline(&self, now: Time) -> Time {
        match &self.node {
            Some(node) if !self.paused => node.next_timeout().max(now),
            _ => Time::NEVER,
        }
    }

    /// Its state as the history and the views show it.
    pub(crate) fn state(&self) -> Process {
        match self.phase {
            Phase::Down => Process::Down,
            _ if self.paused => Process::Paused,
            Phase::Running => Process::Running,
            Phase::Starting => Process::Starting,
            Phase::Stopping => Process::Stopping,
        }
    }

    /// The broker that runs in this process, if there is one.
    pub(crate) fn broker(&self) -> Option<&Broker> {
        let Some(Node::Broker(broker)) = &self.node else { return None };
        Some(broker)
    }

    pub(crate) fn broker_mut(&mut self) -> Option<&mut Broker> {
        let Some(Node::Broker(broker)) = &mut self.node else { return None };
        Some(broker)
    }

    pub(crate) fn controller(&self) -> Option<&Controller> {
        let Some(Node::Controller(controller)) = &self.node else { return None };
        Some(controller)
    }

    pub(crate) fn zookeeper(&self) -> Option<&ZooKeeper> {
        let Some(Node::ZooKeeper(zookeeper)) = &self.node else { return None };
        Some(zookeeper)
    }

    pub(crate) fn producer(&self) -> Option<&Producer> {
        match self.node.as_ref()? {
            Node::Producer(producer) => Some(producer),
            Node::Consumer(consumer) => consumer.output(),
            _ => None,
        }
    }

    pub(crate) fn consumer(&self) -> Option<&Consumer> {
        let Some(Node::Consumer(consumer)) = &self.node else { return None };
        Some(consumer)
    }

    /// A partition that the running broker hosts.
    pub(crate) fn partition(&self, partition: PartitionId) -> Option<&Partition> {
        self.broker()?.partition(partition)
    }

    /// The replicas on failed disks that the running broker still has in memory.
    pub(crate) fn replicas_on_failed_disks(&self) -> Vec<ReplicaView> {
        let Some(broker) = self.broker().filter(|broker| broker.has_failing_log_dir()) else {
            return Vec::new();
        };
        let mut replicas = broker.replicas();
        replicas.retain(|replica| broker.is_on_failed_disk(replica.partition));
        replicas
    }

    /// Ends the process, and leaves its durable state on `disk`.
    pub(crate) fn end(&mut self, disk: &mut Disk) {
        debug_assert!(self.is_up(), "a process ends once");
        self.phase = Phase::Down;
        self.paused = false;
        match self.node.take() {
            Some(Node::Broker(broker)) => disk.broker = Some(broker.into_storage()),
            Some(Node::Controller(controller)) => disk.controller = Some(controller),
            Some(Node::ZooKeeper(zookeeper)) => disk.zookeeper = Some(zookeeper),
            Some(Node::Producer(producer)) => disk.producer = Some(producer),
            Some(Node::Consumer(consumer)) => {
                disk.producer = consumer.output().cloned().map(Box::new)
            }
            // The admin client stores nothing, and before its first step a process hasn't touched
            // the disk.
            Some(Node::Admin(_) | Node::Program(_)) | None => {}
        }
    }
}
