//! Processes and the machines they run on.

use crate::recording::history::Process;
use crate::world::connections::Host;
use crate::world::queue::Entry;
use highwater_protocol::broker::{Pace, ReplicaView, Storage};
use highwater_protocol::controller::Controller;
use highwater_protocol::log::UnifiedLog;
use highwater_protocol::message::Envelope;
use highwater_protocol::partition::Partition;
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

/// What a process that is gone has left behind.
#[derive(Clone, Debug)]
pub(crate) enum Disk {
    Broker(Storage),
    /// The controller's log, still in the state machine that will be made anew from it.
    Controller(Box<Controller>),
    /// What the ensemble holds, sessions included.
    ZooKeeper(Box<ZooKeeper>),
}

#[derive(Clone, Debug)]
pub(crate) struct Machine {
    /// The state machine, from the process's first move to its end.
    pub(crate) node: Option<Node>,
    pub(crate) disk: Option<Disk>,
    pub(crate) phase: Phase,
    pub(crate) paused: bool,
    /// How long work takes here.
    pub(crate) pace: Pace,
    pub(crate) powered: bool,
    /// The fact of a start that waits until the process has stopped.
    pub(crate) next_start: Option<FactId>,
    pub(crate) incarnation: u32,
    /// When its process was started last.
    pub(crate) started: Time,
    pub(crate) wipes: u32,
    /// What arrived while it was paused, in order.
    pub(crate) waiting: VecDeque<Entry>,
}

impl Machine {
    pub(crate) fn running(node: Node) -> Machine {
        Machine {
            node: Some(node),
            disk: None,
            phase: Phase::Running,
            paused: false,
            pace: Pace::default(),
            powered: true,
            next_start: None,
            incarnation: 0,
            started: Time::ZERO,
            wipes: 0,
            waiting: VecDeque::new(),
        }
    }

    /// Lets the node make a step. Returns its next timeout.
    #[inline(always)]
    pub(crate) fn step(&mut self, input: &Input<&Envelope>, outbox: &mut Outbox) -> Time {
        let node = self.node.as_mut().expect("only a process that runs makes a step");
        node.step(input, outbox)
    }

    /// Whether there is a process, paused or not.
    pub(crate) fn is_up(&self) -> bool {
        self.phase != Phase::Down
    }

    /// Whether a start has to wait: the process was asked to stop and is still there.
    pub(crate) fn delays_start(&self) -> bool {
        self.phase == Phase::Stopping && self.next_start.is_none()
    }

    pub(crate) fn host(&self) -> Host {
        Host {
            powered: self.powered,
            incarnation: self.is_up().then_some(self.incarnation),
            listening: self.node.as_ref().is_some_and(Node::is_listening),
        }
    }

    /// When its timers want it to run; never while it cannot.
    pub(crate) fn deadline(&self, now: Time) -> Time {
        match &self.node {
            Some(node) if !self.paused => node.next_timeout().max(now),
            _ => Time::NEVER,
        }
    }

    pub(crate) fn process(&self) -> Process {
        match self.phase {
            Phase::Down => Process::Down,
            _ if self.paused => Process::Paused,
            Phase::Running => Process::Running,
            Phase::Starting => Process::Starting,
            Phase::Stopping => Process::Stopping,
        }
    }

    /// The controller's state machine, up or down.
    pub(crate) fn controller(&self) -> Option<&Controller> {
        match (&self.node, &self.disk) {
            (Some(Node::Controller(controller)), _) => Some(controller),
            (None, Some(Disk::Controller(controller))) => Some(controller),
            _ => None,
        }
    }

    /// A broker's log of a partition, up or down.
    pub(crate) fn log(&self, partition: PartitionId) -> Option<&UnifiedLog> {
        match (&self.node, &self.disk) {
            (Some(Node::Broker(broker)), _) => broker.partition(partition).map(|p| &p.log),
            (_, Some(Disk::Broker(disk))) => disk.log(partition),
            _ => None,
        }
    }

    /// Every log of a broker, up or down.
    pub(crate) fn logs(&self) -> Vec<(PartitionId, &UnifiedLog)> {
        match (&self.node, &self.disk) {
            (Some(Node::Broker(broker)), _) => {
                broker.partitions().map(|hosted| (hosted.id, &hosted.log)).collect()
            }
            (_, Some(Disk::Broker(disk))) => disk.partitions().collect(),
            _ => Vec::new(),
        }
    }

    /// Runs of batches in all logs of a broker, whether it is running or not.
    pub(crate) fn log_runs(&self) -> usize {
        match (&self.node, &self.disk) {
            (Some(Node::Broker(broker)), _) => {
                broker.partitions().map(|hosted| hosted.log.records().len()).sum()
            }
            (_, Some(Disk::Broker(disk))) => disk.logs().map(|log| log.records().len()).sum(),
            _ => 0,
        }
    }

    /// A partition as the broker that runs here holds it.
    pub(crate) fn partition(&self, partition: PartitionId) -> Option<&Partition> {
        match &self.node {
            Some(Node::Broker(broker)) => broker.partition(partition),
            _ => None,
        }
    }

    /// What a broker has of each partition: its own view, or that of its disk.
    pub(crate) fn replicas(&self) -> Vec<ReplicaView> {
        match (&self.node, &self.disk) {
            (Some(Node::Broker(broker)), _) => broker.replicas(),
            (_, Some(Disk::Broker(disk))) => disk.replicas(),
            _ => Vec::new(),
        }
    }

    /// What a broker that runs still has in memory of disks that have failed.
    pub(crate) fn replicas_on_failed_disks(&self) -> Vec<ReplicaView> {
        let Some(Node::Broker(broker)) = &self.node else { return Vec::new() };
        if !broker.has_failing_log_dir() {
            return Vec::new();
        }
        let mut replicas = broker.replicas();
        replicas.retain(|replica| broker.is_on_failed_disk(replica.partition));
        replicas
    }

    /// The process ends; what it has on disk stays.
    pub(crate) fn end_process(&mut self) {
        debug_assert!(self.is_up(), "a process ends once");
        self.phase = Phase::Down;
        self.paused = false;
        match self.node.take() {
            Some(Node::Broker(broker)) => self.disk = Some(Disk::Broker(broker.into_storage())),
            Some(Node::Controller(controller)) => self.disk = Some(Disk::Controller(controller)),
            Some(Node::ZooKeeper(zookeeper)) => self.disk = Some(Disk::ZooKeeper(zookeeper)),
            // It had not made its first move: the disk is as it was.
            None => {}
            Some(_) => unreachable!("clients run to the end"),
        }
        debug_assert!(self.disk.is_some(), "a server leaves something on disk");
    }
}
