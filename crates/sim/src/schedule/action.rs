//! Actions, with their targets, their kinds and what undoes them.
//!
//! The matches here have no wildcard, so the compiler asks for every answer about a new action.
//! Other code should call these methods, and match on [`Action`] only to carry an action out or to
//! put it into words.

use super::{ACTIVE_CONTROLLER, ConnectionsSpec, Endpoint, LinkSpec, RollWait, TopicSpec, split};
use highwater_protocol::message::ElectionType;
use highwater_protocol::metadata::ConfigKey;
use highwater_protocol::{Micros, NodeId, Period};

/// What can happen to the cluster or be done to it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Action {
    /// Kill the process; the page cache survives, peers see their connections closed (SIGKILL).
    Crash(NodeId),
    /// The host loses power: unflushed data may be lost, and peers aren't notified.
    PowerLoss(NodeId),
    /// One log of a broker that is down loses everything from an offset on, as after a power loss;
    /// other logs lose nothing (R8.2).
    LoseTail {
        node: NodeId,
        topic: u16,
        partition: u16,
        /// Where the log ends afterwards.
        to: i64,
    },
    /// Ask the process to stop (SIGTERM).
    Stop(NodeId),
    /// Start the process.
    Start(NodeId),
    /// One step of a rolling restart: ask the process to stop, and start it again as soon as it
    /// has. A process that is down is started.
    Restart {
        node: NodeId,
        /// The brokers restarted before it, which it waits for; none for the first ones.
        after: Vec<NodeId>,
        wait: RollWait,
    },
    /// Freeze the process, as in a long garbage collection (SIGSTOP).
    Pause(NodeId),
    /// Let a paused process continue (SIGCONT).
    Resume(NodeId),
    /// Replace the disks of a broker that is down by empty ones.
    Wipe(NodeId),
    /// The disk of one log directory fails: every write to it does (R8.10).
    FailLogDir {
        node: NodeId,
        /// Its index in `log.dirs`. One past the last is the metadata log's own directory.
        dir: u8,
    },
    /// Replace the disk of one log directory by an empty one: one that has failed, or any if the
    /// broker is down.
    ReplaceLogDir { node: NodeId, dir: u8 },
    /// Messages wait until the link is healed; nothing is closed.
    Cut(LinkSpec),
    /// The link works again as it did at first.
    Heal(LinkSpec),
    /// Every link works again.
    HealAll,
    /// Messages on these connections wait until they are healed; others between the same ends,
    /// opened by the other one, do not.
    CutConnections(ConnectionsSpec),
    /// Messages on these connections arrive again.
    HealConnections(ConnectionsSpec),
    /// Another latency for the link from now on.
    Slow(LinkSpec, Micros),
    /// From now on each write to a log of this broker takes this long; zero ends that (R8.12).
    SlowDisk(NodeId, Micros),
    /// Each request takes this broker so many times the usual time; 1 ends that (R8.12).
    SlowBroker(NodeId, u16),
    /// Elect leaders (KIP-460).
    ElectLeaders {
        election_type: ElectionType,
        /// Index of the topic; every topic if `None`.
        topic: Option<u16>,
        /// The partition; every one if `None`.
        partition: Option<u16>,
    },
    /// Change or (with `None`) delete a setting of a topic.
    SetTopicConfig {
        topic: u16,
        key: ConfigKey,
        /// Its value; booleans are 0 and 1, times are microseconds.
        value: Option<i64>,
    },
    /// Change or (with `None`) delete a setting of the whole cluster.
    SetClusterConfig {
        key: ConfigKey,
        /// Its value; booleans are 0 and 1, times are microseconds.
        value: Option<i64>,
    },
    /// Send records now.
    Produce {
        producer: u16,
        /// The partition; the producer's own choice if `None`.
        partition: Option<u16>,
        count: u32,
    },
    /// Change a producer's rate; see [`Action::set_rate`].
    SetRate { producer: u16, interval: Option<Micros>, fraction: u32 },
    /// Let a consumer read, or stop it.
    SetConsuming { consumer: u16, on: bool },
    /// Move the replicas of a partition; `None` cancels (KIP-455).
    Reassign { topic: u16, partition: u16, replicas: Option<Vec<NodeId>> },
    /// Create a topic; it takes the next topic id.
    CreateTopic(TopicSpec),
    /// Do something to the process of a producer or consumer.
    Client(Client, ClientVerb),
    /// Delete the clean-shutdown markers of a broker that is down: its next start counts as one
    /// after a crash (R8.3).
    DeleteShutdownFile(NodeId),
    /// Other files take all the room in one log directory, or in all of them (R8.14).
    FillDisk { node: NodeId, dir: Option<u8> },
    /// There is room again. A directory that went offline is used from the next start on.
    FreeDisk { node: NodeId, dir: Option<u8> },
    /// Change replication throttles (R3.21).
    Throttle(highwater_protocol::throttle::Throttle),
    /// Delete a topic with its records (R6.54).
    DeleteTopic(u16),
    /// Add partitions to a topic until it has this many (R6.55).
    GrowTopic { topic: u16, count: u16 },
    /// Only a run with a real program has these.
    Program(super::ProgramAction),
    /// From now on a member of a group takes this long for a record; `None` ends that.
    SlowConsumer(u16, Option<Micros>),
    /// An action on whichever broker has a role.
    Aimed(Box<super::Aimed>),
}

/// A producer or consumer, by its index in the schedule.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Client {
    Producer(u16),
    Consumer(u16),
}

impl From<Client> for Endpoint {
    fn from(client: Client) -> Endpoint {
        match client {
            Client::Producer(index) => Endpoint::Producer(index),
            Client::Consumer(index) => Endpoint::Consumer(index),
        }
    }
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ClientVerb {
    /// Kill it. A producer's unanswered records fail; a member of a group says nothing.
    Crash,
    Pause,
    Resume,
    /// Start a new process. If the old one runs, let it produce or consume again.
    Start,
    /// Close a member of a group: it commits if it does so automatically, and leaves.
    Stop,
    /// Let a member of a group commit its positions (`commitSync`).
    Commit,
    /// The calls of a transactional producer's application.
    BeginTransaction,
    CommitTransaction,
    AbortTransaction,
}

/// What an action is done to.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ActionTarget {
    /// The process of a broker or controller.
    Process(NodeId),
    /// The host that a node runs on.
    Host(NodeId),
    /// The disks of a broker's host.
    Disk(NodeId),
    Link(LinkSpec),
    /// Some of the connections on a link.
    Connections(ConnectionsSpec),
    AllLinks,
    /// A producer, by its index in [`Schedule::producers`](super::Schedule::producers).
    Producer(u16),
    /// A consumer, by its index in [`Schedule::consumers`](super::Schedule::consumers).
    Consumer(u16),
    /// The cluster's metadata, through the admin client.
    Cluster,
    Program,
}

/// What an action does to its target.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ActionKind {
    /// Ends a process without warning.
    Crash,
    /// Asks a process to shut down.
    Stop,
    /// Asks a process to shut down, and starts it again.
    Restart,
    Pause,
    /// Holds messages back.
    Cut,
    Slowdown,
    /// Destroys data on a disk.
    DataLoss,
    /// Ends a failure.
    Recovery,
    /// Sends a request of the admin client.
    Admin,
    /// Changes what a producer or consumer does.
    Workload,
    /// Leaves no room on a disk.
    DiskFull,
}

impl Action {
    /// Changes a producer's rate; `None` stops it.
    pub fn set_rate(producer: u16, period: Option<Period>) -> Action {
        let (interval, fraction) = split(period);
        Action::SetRate { producer, interval, fraction }
    }

    pub fn target(&self) -> ActionTarget {
        use Action::*;
        match *self {
            Crash(node)
            | Stop(node)
            | Start(node)
            | Restart { node, .. }
            | Pause(node)
            | Resume(node) => ActionTarget::Process(node),
            PowerLoss(node) | SlowBroker(node, _) => ActionTarget::Host(node),
            LoseTail { node, .. }
            | Wipe(node)
            | DeleteShutdownFile(node)
            | FailLogDir { node, .. }
            | ReplaceLogDir { node, .. }
            | FillDisk { node, .. }
            | FreeDisk { node, .. }
            | SlowDisk(node, _) => ActionTarget::Disk(node),
            Cut(link) | Heal(link) | Slow(link, _) => ActionTarget::Link(link),
            CutConnections(some) | HealConnections(some) => ActionTarget::Connections(some),
            HealAll => ActionTarget::AllLinks,
            Program(_) => ActionTarget::Program,
            Produce { producer, .. } | SetRate { producer, .. } => ActionTarget::Producer(producer),
            SetConsuming { consumer, .. } | SlowConsumer(consumer, _) => {
                ActionTarget::Consumer(consumer)
            }
            Client(self::Client::Producer(index), _) => ActionTarget::Producer(index),
            Client(self::Client::Consumer(index), _) => ActionTarget::Consumer(index),
            ElectLeaders { .. }
            | SetTopicConfig { .. }
            | SetClusterConfig { .. }
            | Reassign { .. }
            | Throttle(_)
            | DeleteTopic(_)
            | GrowTopic { .. }
            | CreateTopic(_)
            | Aimed(_) => ActionTarget::Cluster,
        }
    }

    /// The broker or controller whose process, host or disk is the target.
    pub fn node(&self) -> Option<NodeId> {
        use ActionTarget::*;
        match self.target() {
            Process(node) | Host(node) | Disk(node) => Some(node),
            Link(_) | Connections(_) | AllLinks | Producer(_) | Consumer(_) | Cluster => None,
            Program => None,
        }
    }

    pub fn kind(&self) -> ActionKind {
        use Action::*;
        match self {
            Crash(_) | PowerLoss(_) => ActionKind::Crash,
            Stop(_) => ActionKind::Stop,
            Program(own) => own.kind(),
            Restart { .. } => ActionKind::Restart,
            Pause(_) => ActionKind::Pause,
            FillDisk { .. } => ActionKind::DiskFull,
            FreeDisk { .. } => ActionKind::Recovery,
            Cut(_) | CutConnections(_) => ActionKind::Cut,
            Aimed(aimed) => aimed.action.kind(),
            SlowDisk(_, Micros::ZERO) | SlowBroker(_, 1) | SlowConsumer(_, None) => {
                ActionKind::Recovery
            }
            Slow(..) | SlowDisk(..) | SlowBroker(..) | SlowConsumer(..) => ActionKind::Slowdown,
            LoseTail { .. } | Wipe(_) | FailLogDir { .. } | DeleteShutdownFile(_) => {
                ActionKind::DataLoss
            }
            Start(_) | Resume(_) | ReplaceLogDir { .. } => ActionKind::Recovery,
            Heal(_) | HealAll | HealConnections(_) => ActionKind::Recovery,
            ElectLeaders { .. }
            | SetTopicConfig { .. }
            | SetClusterConfig { .. }
            | Reassign { .. }
            | Throttle(_)
            | DeleteTopic(_)
            | GrowTopic { .. }
            | CreateTopic(_) => ActionKind::Admin,
            Produce { .. } | SetRate { .. } | SetConsuming { .. } => ActionKind::Workload,
            Client(_, ClientVerb::Crash) => ActionKind::Crash,
            Client(_, ClientVerb::Pause) => ActionKind::Pause,
            Client(_, ClientVerb::Stop) => ActionKind::Stop,
            Client(_, ClientVerb::Resume | ClientVerb::Start) => ActionKind::Recovery,
            Client(
                _,
                ClientVerb::Commit
                | ClientVerb::BeginTransaction
                | ClientVerb::CommitTransaction
                | ClientVerb::AbortTransaction,
            ) => ActionKind::Workload,
        }
    }

    /// Whether a broker loses at least one whole log directory.
    pub fn loses_log_dir(&self) -> bool {
        use Action::*;
        match self {
            Wipe(_) | FailLogDir { .. } | ReplaceLogDir { .. } => true,
            Aimed(aimed) => aimed.action.loses_log_dir(),
            LoseTail { .. } | SlowDisk(..) | PowerLoss(_) | SlowBroker(..) => false,
            Crash(_) | Stop(_) | Start(_) | Restart { .. } | Pause(_) | Resume(_) => false,
            Cut(_) | Heal(_) | HealAll | CutConnections(_) | HealConnections(_) | Slow(..) => false,
            ElectLeaders { .. } | SetTopicConfig { .. } | SetClusterConfig { .. } => false,
            Reassign { .. } | CreateTopic(_) | DeleteShutdownFile(_) => false,
            FillDisk { .. } | FreeDisk { .. } | Throttle(_) => false,
            DeleteTopic(_) | GrowTopic { .. } | Program(_) | SlowConsumer(..) => false,
            Produce { .. } | SetRate { .. } | SetConsuming { .. } | Client(..) => false,
        }
    }

    /// The action that ends the failure which this one begins. `None` if it begins none, or if the
    /// failure ends by itself or can't be ended.
    pub fn undo(&self) -> Option<Action> {
        use Action::*;
        match *self {
            Crash(node) | PowerLoss(node) | Stop(node) => Some(Start(node)),
            Pause(node) => Some(Resume(node)),
            Program(own) => own.undo().map(Program),
            FailLogDir { node, dir } => Some(ReplaceLogDir { node, dir }),
            FillDisk { node, dir } => Some(FreeDisk { node, dir }),
            FreeDisk { .. } | Throttle(_) => None,
            Cut(link) | Slow(link, _) => Some(Heal(link)),
            CutConnections(some) => Some(HealConnections(some)),
            SlowDisk(_, Micros::ZERO) | SlowBroker(_, 1) => None,
            SlowConsumer(consumer, time) => time.map(|_| SlowConsumer(consumer, None)),
            // Which broker that would be about depends on when it comes.
            Aimed(_) => None,
            SlowDisk(node, _) => Some(SlowDisk(node, Micros::ZERO)),
            SlowBroker(node, _) => Some(SlowBroker(node, 1)),
            Restart { .. } | LoseTail { .. } | Wipe(_) | DeleteShutdownFile(_) => None,
            Start(_) | Resume(_) | ReplaceLogDir { .. } => None,
            Heal(_) | HealAll | HealConnections(_) => None,
            ElectLeaders { .. } | SetTopicConfig { .. } | SetClusterConfig { .. } => None,
            Reassign { .. } | DeleteTopic(_) | GrowTopic { .. } | CreateTopic(_) => None,
            Produce { .. } | SetRate { .. } | SetConsuming { .. } => None,
            Client(client, ClientVerb::Crash | ClientVerb::Stop) => {
                Some(Client(client, ClientVerb::Start))
            }
            Client(client, ClientVerb::Pause) => Some(Client(client, ClientVerb::Resume)),
            Client(
                _,
                ClientVerb::Resume
                | ClientVerb::Start
                | ClientVerb::Commit
                | ClientVerb::BeginTransaction
                | ClientVerb::CommitTransaction
                | ClientVerb::AbortTransaction,
            ) => None,
        }
    }

    /// This action with [`ACTIVE_CONTROLLER`] replaced by `controller`.
    pub fn with_controller(&self, controller: NodeId) -> Action {
        use Action::*;
        let of = |named: NodeId| if named == ACTIVE_CONTROLLER { controller } else { named };
        let end = |end: Endpoint| match end {
            Endpoint::Node(named) => Endpoint::Node(of(named)),
            other => other,
        };
        let ends = |link: LinkSpec| LinkSpec { from: end(link.from), to: end(link.to), ..link };
        match *self {
            Crash(node) => Crash(of(node)),
            PowerLoss(node) => PowerLoss(of(node)),
            Stop(node) => Stop(of(node)),
            Start(node) => Start(of(node)),
            Pause(node) => Pause(of(node)),
            Resume(node) => Resume(of(node)),
            Cut(link) => Cut(ends(link)),
            Heal(link) => Heal(ends(link)),
            Slow(link, latency) => Slow(ends(link), latency),
            // These can't refer to the active controller.
            Restart { .. }
            | LoseTail { .. }
            | Wipe(_)
            | DeleteShutdownFile(_)
            | FailLogDir { .. }
            | ReplaceLogDir { .. }
            | FillDisk { .. }
            | FreeDisk { .. }
            | Throttle(_)
            | SlowDisk(..)
            | SlowBroker(..)
            | HealAll
            | CutConnections(_)
            | HealConnections(_)
            | ElectLeaders { .. }
            | SetTopicConfig { .. }
            | SetClusterConfig { .. }
            | Reassign { .. }
            | DeleteTopic(_)
            | GrowTopic { .. }
            | CreateTopic(_)
            | Produce { .. }
            | SetRate { .. }
            | SetConsuming { .. }
            | Program(_)
            | SlowConsumer(..)
            | Aimed(_)
            | Client(..) => self.clone(),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const NODE: NodeId = NodeId(2);

    fn link(from: NodeId) -> LinkSpec {
        LinkSpec { from: Endpoint::Node(from), to: Endpoint::Everyone, both: true }
    }

    #[test]
    fn a_failure_is_undone_by_a_recovery_of_the_same_node() {
        let failures = [
            Action::Crash(NODE),
            Action::PowerLoss(NODE),
            Action::Stop(NODE),
            Action::Pause(NODE),
            Action::FailLogDir { node: NODE, dir: 1 },
            Action::SlowDisk(NODE, Micros(200)),
            Action::FillDisk { node: NODE, dir: None },
            Action::SlowBroker(NODE, 10),
            Action::SlowConsumer(0, Some(Micros(200))),
            Action::Cut(link(NODE)),
            Action::Slow(link(NODE), Micros(200)),
        ];
        for failure in failures {
            let undo = failure.undo().expect("it can be undone");
            assert_ne!(failure.kind(), ActionKind::Recovery, "{failure:?}");
            assert_eq!((undo.kind(), undo.node()), (ActionKind::Recovery, failure.node()));
            assert_eq!(undo.undo(), None, "{undo:?}");
        }
    }

    #[test]
    fn only_the_active_controller_is_replaced() {
        let replaced = |action: Action| action.with_controller(NODE);
        assert_eq!(replaced(Action::Crash(ACTIVE_CONTROLLER)), Action::Crash(NODE));
        assert_eq!(replaced(Action::Cut(link(ACTIVE_CONTROLLER))), Action::Cut(link(NODE)));
        assert_eq!(replaced(Action::Crash(NodeId(3))), Action::Crash(NodeId(3)));
    }
}
