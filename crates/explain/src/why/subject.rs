//! What can be explained, as data.

use highwater_protocol::group::GroupId;
use highwater_protocol::{
    ErrorCode, FactId, LeaderEpoch, Micros, NodeId, Offset, PartitionId, Time,
};
use highwater_sim::history::Interval;
use highwater_sim::ledger::harms::Kind;

/// What can be explained: something that happened at a time, or stood from then on.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Subject {
    pub time: Time,
    /// When it was over, if it lasted.
    pub until: Option<Time>,
    /// The fact that tells it, or the first of several. What lasts without a fact has none.
    pub fact: Option<FactId>,
    pub partition: Option<PartitionId>,
    pub what: What,
}

impl Subject {
    /// From when to when it lasted; what happened at an instant ends with it.
    pub fn interval(&self) -> Interval {
        (self.time, self.until.unwrap_or(self.time))
    }

    pub(crate) fn length(&self) -> Micros {
        self.interval().1.since(self.time)
    }
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum What {
    /// A partition has another leader.
    Elected {
        leader: NodeId,
        before: Option<NodeId>,
        epoch: LeaderEpoch,
        unclean: bool,
        isr: Option<(Vec<NodeId>, Vec<NodeId>)>,
    },
    /// A partition has no leader any more.
    LeaderLost { before: NodeId, epoch: LeaderEpoch, isr: Option<(Vec<NodeId>, Vec<NodeId>)> },
    /// Replicas left the ISR, and the leader stayed.
    IsrShrunk { left: Vec<NodeId>, isr: (Vec<NodeId>, Vec<NodeId>) },
    /// Replicas joined the ISR.
    IsrExpanded { joined: Vec<NodeId>, isr: (Vec<NodeId>, Vec<NodeId>) },
    /// Replicas left the ELR, and nothing else changed.
    ElrShrunk { left: Vec<NodeId>, elr: (Vec<NodeId>, Vec<NodeId>) },
    /// The assignment changed.
    Reassigned { replicas: (Vec<NodeId>, Vec<NodeId>), isr: Option<(Vec<NodeId>, Vec<NodeId>)> },
    /// The controller refused the ISR that a leader proposed.
    ProposalRefused { leader: NodeId, error: ErrorCode },
    /// The controller fenced a broker.
    Fenced { broker: NodeId },
    /// The controller unfenced a broker.
    Unfenced { broker: NodeId },
    /// A broker's node in ZooKeeper is gone: it counts as dead.
    NodeDeleted { broker: NodeId },
    /// A broker has a node in ZooKeeper again: it counts as live.
    NodeCreated { broker: NodeId },
    /// The controller marked a broker as in controlled shutdown.
    ShuttingDown { broker: NodeId },
    /// The controller refused to register a broker this many times.
    RegistrationRefused { broker: NodeId, error: ErrorCode, times: u64 },
    /// The high watermark stood still while the leader had more.
    HighWatermarkHeld { leader: NodeId, high_watermark: Offset, end: Offset },
    /// A replica cut its log to `to`.
    Truncated { replica: NodeId, to: Offset, removed: u32 },
    /// Unflushed records went with the power.
    PowerLost { replica: NodeId, to: Option<Offset>, removed: u32 },
    /// A producer gave records up.
    Refused { producer: NodeId, error: ErrorCode, records: u64 },
    /// A producer tried batches again.
    Retried { producer: NodeId, error: ErrorCode, batches: u64 },
    /// A consumer went to another position.
    PositionReset { consumer: NodeId, from: Option<Offset>, to: Offset },
    /// A consumer stopped reading.
    ConsumerFailed { consumer: NodeId, error: ErrorCode },
    /// Acknowledged records are gone.
    Lost { producer: NodeId, first: u64, count: u64 },
    /// Records are in the log more than once.
    Duplicated { producer: NodeId, first: u64, count: u64 },
    /// Records were acknowledged late: which, as runs of a first one and how many, and how long the
    /// longest took from `send`.
    Late { producer: NodeId, values: Vec<(u64, u64)>, longest: Micros },
    /// Records had waited long for a response when the run ended: which, as for `Late`.
    Pending { producer: NodeId, values: Vec<(u64, u64)> },
    /// Acknowledged records are kept or lost depending on what happens next.
    AtRisk { producer: NodeId, first: u64, count: u64 },
    /// No controller could act: a majority of them was down, or they could not elect one. In
    /// ZooKeeper mode, ZooKeeper was down.
    NoController { down: Vec<NodeId>, of: usize },
    /// A broker ended its own process.
    StoppedItself { broker: NodeId },
    /// Two replicas hold different committed records, from the first offset to the last.
    Diverged { replicas: [NodeId; 2], offsets: (Offset, Offset) },
    /// A consumer got nothing although there were committed records.
    ReadsStopped { consumer: NodeId },
    /// A consumer went past committed records without reading them.
    Missed { consumer: NodeId, records: u64 },
    /// A partition had no working leader while nobody tried to write to it.
    Unavailable,
    /// A group went past committed records without processing them. `offsets` are the first one's
    /// and the one after the last; the consumer is the member that went on.
    Skipped { group: GroupId, consumer: NodeId, offsets: (Offset, Offset), records: u64 },
    /// A member processed records that its group had processed before.
    Repeated { group: GroupId, consumer: NodeId, offsets: (Offset, Offset), records: u64 },
    /// A group processed records that no longer exist.
    ProcessedAndGone { group: GroupId, offsets: (Offset, Offset) },
    /// A group processed nothing although there were committed records, in one or more outages that
    /// took `idle` in all. The consumer is the member that last had the partition.
    GroupStopped { group: GroupId, consumer: Option<NodeId>, idle: Micros, outages: u64 },
    /// No member of a group got as far as reading.
    GroupNeverRead { group: GroupId },
    /// At the end, so many committed records wait for a group that doesn't keep up.
    GroupBehind { group: GroupId, records: u64 },
    /// A group's committed offset stood still because commits failed.
    CommitsStuck { group: GroupId, offset: Option<Offset> },
    /// A new coordinator had a lower committed offset, or none.
    OffsetWentBack { group: GroupId, from: Offset, to: Option<Offset> },
    /// At the end, a group's committed offset is above the leader's log end.
    OffsetBeyondEnd { group: GroupId, committed: Offset, end: Offset },
    /// Records were reordered, or something went wrong with their transaction or with an output.
    /// Those that are [`Kind::Lost`] are hidden. The client is their producer, or else a member.
    Delivery { kind: Kind, client: NodeId, group: Option<GroupId>, records: u64 },
}

impl What {
    /// The producer or consumer that it is about.
    pub fn client(&self) -> Option<NodeId> {
        match *self {
            What::Refused { producer: client, .. }
            | What::Retried { producer: client, .. }
            | What::Lost { producer: client, .. }
            | What::Duplicated { producer: client, .. }
            | What::Late { producer: client, .. }
            | What::Pending { producer: client, .. }
            | What::AtRisk { producer: client, .. }
            | What::PositionReset { consumer: client, .. }
            | What::ConsumerFailed { consumer: client, .. }
            | What::ReadsStopped { consumer: client }
            | What::Missed { consumer: client, .. }
            | What::Skipped { consumer: client, .. }
            | What::Delivery { client, .. }
            | What::Repeated { consumer: client, .. } => Some(client),
            What::GroupStopped { consumer, .. } => consumer,
            _ => None,
        }
    }

    /// The consumer group that it is about.
    pub fn group(&self) -> Option<GroupId> {
        match *self {
            What::Skipped { group, .. }
            | What::Repeated { group, .. }
            | What::ProcessedAndGone { group, .. }
            | What::GroupStopped { group, .. }
            | What::GroupNeverRead { group }
            | What::GroupBehind { group, .. }
            | What::CommitsStuck { group, .. }
            | What::OffsetWentBack { group, .. }
            | What::OffsetBeyondEnd { group, .. } => Some(group),
            What::Delivery { group, .. } => group,
            _ => None,
        }
    }

    /// The ISR afterwards, if that changed.
    pub(crate) fn new_isr(&self) -> Option<&[NodeId]> {
        match self {
            What::IsrShrunk { isr, .. } | What::IsrExpanded { isr, .. } => Some(&isr.1),
            What::Elected { isr, .. }
            | What::LeaderLost { isr, .. }
            | What::Reassigned { isr, .. } => Some(&isr.as_ref()?.1),
            _ => None,
        }
    }

    /// The error that Kafka answered with, if it is about one.
    pub fn error(&self) -> Option<ErrorCode> {
        match *self {
            What::ProposalRefused { error, .. }
            | What::RegistrationRefused { error, .. }
            | What::Refused { error, .. }
            | What::Retried { error, .. }
            | What::ConsumerFailed { error, .. } => Some(error),
            _ => None,
        }
    }
}
