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
    /// Records were acknowledged late: which, as runs of a first one and how many, and how long the
    /// longest took from `send`.
    Late { producer: NodeId, values: Vec<(u64, u64)>, longest: Micros },
    /// Records had waited long for a response when the run ended: which, as for `Late`.
    Pending { producer: NodeId, values: Vec<(u64, u64)> },
    /// No controller could act: a majority of them was down, or they could not elect one. In
    /// ZooKeeper mode, ZooKeeper was down.
    NoController { down: Vec<NodeId>, of: usize },
    /// A broker ended its own process.
    StoppedItself { broker: NodeId },
    /// A part of one of the run's harms.
    Harm(Harmed),
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Harmed {
    pub kind: Kind,
    /// The producer or the consumer. Of a group, the member that was at work there, if any.
    pub client: Option<NodeId>,
    pub group: Option<GroupId>,
    /// In the unit of the kind.
    pub amount: u64,
    pub detail: Detail,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Detail {
    None,
    /// The producer's own number of the first record. The others follow it.
    First(u64),
    /// The first offset, and the one after the last.
    Offsets(Offset, Offset),
    /// A committed offset, and the lower one that the coordinator or the log has instead.
    Fall {
        high: Offset,
        low: Option<Offset>,
    },
    /// The replicas that differ, from the first offset to the last.
    Replicas {
        replicas: [NodeId; 2],
        offsets: (Offset, Offset),
    },
    /// How many outages make up the amount.
    Outages(u64),
}

/// Records of one producer, with consecutive numbers, that are lost, at risk or duplicated.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Numbered {
    pub kind: Kind,
    pub producer: NodeId,
    pub first: u64,
    pub count: u64,
}

impl Harmed {
    pub(super) fn new(kind: Kind, amount: u64) -> Harmed {
        Harmed { kind, client: None, group: None, amount, detail: Detail::None }
    }
}

impl What {
    pub fn harm(&self) -> Option<Harmed> {
        if let What::Harm(harmed) = self { Some(*harmed) } else { None }
    }

    pub fn is(&self, kind: Kind) -> bool {
        self.harm().is_some_and(|harmed| harmed.kind == kind)
    }

    pub fn numbered(&self) -> Option<Numbered> {
        let Harmed { kind, client, amount, detail: Detail::First(first), .. } = self.harm()? else {
            return None;
        };
        Some(Numbered { kind, producer: client?, first, count: amount })
    }

    /// Acknowledged records that are gone. Those that a transaction hides are still in a log.
    pub fn loss(&self) -> Option<Numbered> {
        self.numbered().filter(|records| records.kind == Kind::Lost)
    }

    /// The producer or consumer that it is about.
    pub fn client(&self) -> Option<NodeId> {
        match *self {
            What::Refused { producer: client, .. }
            | What::Retried { producer: client, .. }
            | What::Late { producer: client, .. }
            | What::Pending { producer: client, .. }
            | What::PositionReset { consumer: client, .. }
            | What::ConsumerFailed { consumer: client, .. } => Some(client),
            _ => self.harm()?.client,
        }
    }

    /// The consumer group that it is about.
    pub fn group(&self) -> Option<GroupId> {
        self.harm()?.group
    }

    /// Whether it is an election or a change of an ISR.
    pub(crate) fn is_change(&self) -> bool {
        matches!(self, What::Elected { .. } | What::LeaderLost { .. } | What::Reassigned { .. })
            || self.new_isr().is_some()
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
