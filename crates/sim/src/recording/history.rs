//! Series over time, written as facts happen and read by charts and reports.

mod groups;
mod intervals;
mod transactions;

pub use groups::{GroupHistory, GroupPartition};
pub use intervals::{Interval, merged};
pub use transactions::{TransactionHistory, TransactionSpan};

use crate::recording::series::Series;
use crate::schedule::{ActionKind, Schedule};
use highwater_protocol::group::GroupId;
use highwater_protocol::internal::TopicRole;
use highwater_protocol::metadata::PartitionRegistration;
use highwater_protocol::sorted::{SortedMap, SortedSet};
use highwater_protocol::{
    Event, FactId, NodeId, Offset, PartitionChange, PartitionId, Time, TopicId,
};

#[derive(Clone, Debug, Default)]
pub struct History {
    pub now: Time,
    pub partitions: Vec<PartitionHistory>,
    /// Process states of each broker, ascending by id.
    pub brokers: Vec<BrokerHistory>,
    /// In the order of the schedule.
    pub producers: Vec<ProducerHistory>,
    /// In the order of the schedule.
    pub consumers: Vec<ConsumerHistory>,
    /// Which node was the active controller from when on, and in which epoch; `None` for nobody. An
    /// epoch that begins with nobody begins with an election. Empty if one node models the whole
    /// quorum.
    pub controllers: Vec<(Time, Option<NodeId>, i32)>,
    /// Which sessions there were, in ZooKeeper mode.
    pub zookeeper: Option<ZooKeeperHistory>,
    /// Actions carried out: index into the schedule's actions, when, and the fact that records it.
    pub actions: Vec<(Time, u32, FactId)>,
    /// Consumer groups, by id.
    pub groups: Vec<GroupHistory>,
    /// Where retention has moved the start of a partition's log, as its leaders did; by partition
    /// id, and only for partitions where it has.
    pub log_starts: Vec<(PartitionId, Series)>,
    /// Transactional ids, in the order of the schedule.
    pub transactions: Vec<TransactionHistory>,
    /// The leader's last stable offset; by partition id, and only for the topics of transactional
    /// producers.
    pub last_stable: Vec<(PartitionId, Series)>,
    /// Each `DiskFull`, `RecoveryStarted` and `Throttled`, with the affected broker.
    pub holdups: Vec<(Time, NodeId, Event)>,
    pub program: ProgramHistory,
}

/// What the brokers saw of a real program.
#[derive(Clone, Debug, Default)]
pub struct ProgramHistory {
    /// Records, counted from the start of the run.
    pub acknowledged: Series,
    /// The same, counted again each time that they are fetched.
    pub fetched: Series,
    /// The committed offsets of the groups that only the program names.
    pub commits: SortedMap<(PartitionId, GroupId), Series>,
    /// The partitions that it has sent records to, and those that it has asked for records.
    pub written: SortedSet<PartitionId>,
    pub read: SortedSet<PartitionId>,
    /// Whether it can connect at all.
    pub is_live: bool,
    /// If so, Kafka's own topics. Any of their partitions may hold one of its groups or ids.
    pub internal: Vec<TopicId>,
}

impl ProgramHistory {
    pub(crate) fn at_start(schedule: &Schedule) -> ProgramHistory {
        let is_live = schedule.is_live();
        let roles = TopicRole::ALL.into_iter().filter(|_| is_live);
        let internal = roles.filter_map(|role| schedule.internal_topic(role)).collect();
        ProgramHistory { is_live, internal, ..ProgramHistory::default() }
    }
}

/// How far one of a program's groups has come.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct GroupProgress {
    /// The sum of its committed offsets.
    pub committed: i64,
    pub lag: i64,
}

impl History {
    /// Covers the `wanted` partitions of each topic that the group has committed in. One without a
    /// commit lags from its first record on. `None` without any commit.
    pub fn program_group(
        &self,
        group: GroupId,
        time: Time,
        wanted: impl Fn(PartitionId) -> bool,
    ) -> Option<GroupProgress> {
        let committed = |own: &PartitionHistory| {
            self.program.commits.get(&(own.partition, group))?.at(time).filter(|it| *it >= 0)
        };
        let all = || self.partitions.iter().filter(|own| own.deleted_at().is_none());
        let topics = all().filter(|own| committed(own).is_some()).map(|own| own.topic);
        let topics = Vec::from_iter(topics);
        let each = all().filter(|own| topics.contains(&own.topic) && wanted(own.partition));
        let each = each.map(|own| {
            let start = self.log_start(own.partition).and_then(|it| it.at(time));
            let from = committed(own).or(start).unwrap_or(0);
            (committed(own).unwrap_or(0), own.high_watermark.at(time).unwrap_or(0) - from)
        });
        let (committed, lag) = each.reduce(|sum, own| (sum.0 + own.0, sum.1 + own.1))?;
        Some(GroupProgress { committed, lag })
    }

    pub fn partition(&self, id: PartitionId) -> Option<&PartitionHistory> {
        self.partitions.get(usize::from(id.0))
    }

    pub fn broker(&self, id: NodeId) -> Option<&BrokerHistory> {
        self.brokers.iter().find(|broker| broker.broker == id)
    }

    /// Whether the last process of a broker before a time was asked to stop. Otherwise it crashed,
    /// stopped by itself, or still runs.
    pub fn was_asked_to_stop(&self, schedule: &Schedule, id: NodeId, time: Time) -> bool {
        let states = self.broker(id).map_or(&[][..], |broker| &broker.states);
        let is_start = |pair: &&[(Time, Process, bool)]| {
            let [(_, before, _), (at, process, _)] = pair else { return false };
            *at < time
                && *process == Process::Starting
                && !matches!(before, Process::Starting | Process::Paused)
        };
        let started = states.windows(2).rfind(is_start).map_or(Time::ZERO, |pair| pair[1].0);
        self.actions.iter().any(|(at, index, _)| {
            let action = &schedule.actions[*index as usize].action;
            matches!(action.kind(), ActionKind::Stop | ActionKind::Restart)
                && action.node() == Some(id)
                && (started..=time).contains(at)
        })
    }
}

#[derive(Clone, Debug)]
pub struct PartitionHistory {
    pub partition: PartitionId,
    pub topic: TopicId,
    /// Its number within the topic.
    pub index: u16,
    /// Registrations by the controller, the first at its creation.
    pub changes: Vec<(Time, FactId, PartitionChange)>,
    /// Number of in-sync replicas, by the controller.
    pub isr_size: Series,
    /// Fewest in-sync replicas for acks=all, as its leaders applied it: from Kafka 3.7 on at most
    /// the number of replicas.
    pub min_insync_replicas: Series,
    /// High watermark of the partition: that of its leader, as the leader moves it.
    pub high_watermark: Series,
    /// Whether a new leader tells clients no latest offset until it has caught up (R9.5).
    pub hides_lower_mark: bool,
    /// By broker id, ascending: every broker that ever was a replica.
    pub replicas: Vec<ReplicaHistory>,
}

impl PartitionHistory {
    pub fn replica(&self, broker: NodeId) -> Option<&ReplicaHistory> {
        self.replicas.iter().find(|replica| replica.broker == broker)
    }
}

#[derive(Clone, Debug)]
pub struct ReplicaHistory {
    pub broker: NodeId,
    pub log_end_offset: Series,
    pub high_watermark: Series,
    pub states: Vec<(Time, ReplicaState)>,
    /// Truncations and power losses: when, down to which offset, how many records.
    pub truncations: Vec<(Time, Offset, u32)>,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct ReplicaState {
    pub process: Process,
    pub fenced: bool,
    /// Whether the disk of its log directory has failed.
    pub offline: bool,
    pub role: Role,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Process {
    Running,
    /// Between its start and its first unfencing.
    Starting,
    Paused,
    Stopping,
    Down,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Role {
    Leader,
    InSync,
    OutOfSync,
    Unassigned,
}

impl Role {
    pub fn of(broker: NodeId, registration: &PartitionRegistration) -> Role {
        if registration.leader == Some(broker) {
            Role::Leader
        } else if registration.isr.contains(&broker) {
            Role::InSync
        } else if registration.replicas.contains(&broker) {
            Role::OutOfSync
        } else {
            Role::Unassigned
        }
    }
}

#[derive(Clone, Debug)]
pub struct BrokerHistory {
    pub broker: NodeId,
    pub states: Vec<(Time, Process, bool)>,
}

/// ZooKeeper over time (R7.1-R7.3).
#[derive(Clone, Debug, Default)]
pub struct ZooKeeperHistory {
    pub sessions: Vec<SessionHistory>,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct SessionHistory {
    pub broker: NodeId,
    /// When it was opened; time zero for the initial sessions.
    pub opened: Time,
    pub ended: Option<(Time, SessionEnd)>,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum SessionEnd {
    Closed,
    /// The broker stopped sending requests.
    Expired,
}

/// One producer over time; every series counts records from the start of the run.
#[derive(Clone, Debug, Default)]
pub struct ProducerHistory {
    /// Handed to `send`.
    pub produced: Series,
    pub acknowledged: Series,
    pub refused: Series,
    pub retries: Series,
    /// Its transactions as its application saw them, in order of time.
    pub transactions: Vec<TransactionSpan>,
    /// The commits that took long, and one that still waits, which lasts until [`Time::NEVER`].
    pub commit_waits: Vec<Interval>,
}

#[derive(Clone, Debug, Default)]
pub struct ConsumerHistory {
    /// Next offset to read, a series a partition.
    pub positions: Vec<(PartitionId, Series)>,
    /// Records handed to the application, counted again each time it rereads them.
    pub read: Series,
}
