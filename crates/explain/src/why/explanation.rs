//! An explanation as data: what is explained, and the reasons, nearest first.

use super::Subject;

use super::group::InGroup;
use super::reference::Reference;
use super::transactions::InTransaction;
use crate::faults::{Fault, FaultKind};
use crate::settings::{Setting, Value};
use highwater_protocol::config::Features;
use highwater_protocol::order;
use highwater_protocol::order::each_once;
use highwater_protocol::{
    Acks, ErrorCode, FactId, LeaderEpoch, Micros, NodeId, Offset, PartitionEpoch, PartitionId, Time,
};
use highwater_sim::ledger::Risk;
use highwater_sim::schedule::LinkSpec;

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Explanation {
    pub subject: Subject,

    /// Why, from the nearest reason back to the faults and settings at the root.
    pub reasons: Vec<Reason>,
    /// The rules in force, which settle what a reason rests on.
    pub features: Features,
}

/// Reasons in order of time. Links that are slow from the start come first, and other reasons
/// without a time of their own take `time`. The same fault of several nodes or links is one reason.
pub fn in_order(reasons: &[Reason], time: Time) -> Vec<Vec<&Reason>> {
    let mut ordered = Vec::from_iter(reasons);
    let when = |reason: &&Reason| match reason.because {
        Because::SlowLink { .. } => Time::ZERO,
        _ => reason.time.unwrap_or(time),
    };
    order::sort_by_key(&mut ordered, |reason| (when(reason), reason.because.rank()));
    let similar = ordered.chunk_by(|one, next| one.because.is_similar(&next.because));
    similar.map(<[_]>::to_vec).collect()
}

/// Every setting that plays a part, each once, in the order of the reasons.
pub fn settings(reasons: &[Reason]) -> Vec<Setting> {
    each_once(reasons.iter().flat_map(|reason| &reason.settings).copied())
}

pub fn references(reasons: &[Reason], features: &Features) -> Vec<Reference> {
    each_once(reasons.iter().flat_map(|reason| {
        let settings = reason.settings.iter().filter(|setting| setting.is_kafkas());
        let settings = settings.map(|setting| Reference::Setting(setting.key));
        let kips = reason.because.kips(features).iter().copied().map(Reference::Kip);
        kips.chain(settings)
    }))
}

impl Explanation {
    /// The faults among its reasons.
    pub fn faults(&self) -> impl Iterator<Item = Fault> {
        self.reasons.iter().filter_map(Reason::fault)
    }

    /// The last faults, and then the reason that says most by itself.
    pub fn nearest(&self) -> Vec<Vec<&Reason>> {
        const FAULTS_MAX: usize = 2;
        let mut all = in_order(&self.reasons, self.subject.time);
        all.retain(|similar| similar[0].fault().is_some());
        all.drain(..all.len().saturating_sub(FAULTS_MAX));
        // That a broker was fenced says less than why it was.
        let is_told = |it: &&Reason| !matches!(it.because, Because::FencedLeavesIsr { .. });
        let others = self.reasons.iter().filter(|reason| reason.fault().is_none()).filter(is_told);
        all.extend(others.min_by_key(|it| !it.because.is_decisive()).map(|reason| vec![reason]));
        all
    }

    /// The instant from which on the cause can be seen: the start of what is explained, or the
    /// first fault behind it if that came later. A fault also affects records sent before it.
    pub fn seen_from(&self) -> Time {
        let fault = self.faults().map(|fault| fault.time).min().unwrap_or(Time::ZERO);
        self.subject.time.max(fault.min(self.subject.until.unwrap_or(fault)))
    }

    pub fn rules(&self) -> Vec<&'static str> {
        each_once(self.reasons.iter().flat_map(|reason| {
            let waits = reason.phase().into_iter().flat_map(|told| &told.phase.chain);
            let of_waits = waits.flat_map(|wait| super::rules::of_wait(wait.kind, &self.features));
            reason.because.rules(&self.features).iter().chain(of_waits).copied()
        }))
    }
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Reason {
    pub time: Option<Time>,
    pub fact: Option<FactId>,
    pub because: Because,
    pub settings: Vec<Setting>,
}

impl Reason {
    /// Whether it is a slowdown that is small beside a wait.
    pub(super) fn is_slight(&self, wait: Micros) -> bool {
        matches!(self.because, Because::Fault(fault) if fault.kind.is_slight(wait))
    }

    /// A reason that neither time nor fact nor setting belongs to.
    pub(crate) fn new(because: Because) -> Reason {
        Reason { time: None, fact: None, because, settings: Vec::new() }
    }

    pub(crate) fn at(mut self, time: Time, fact: FactId) -> Reason {
        self.time = Some(time);
        self.fact = Some(fact);
        self
    }

    pub(crate) fn when(mut self, time: Time) -> Reason {
        self.time = Some(time);
        self
    }

    pub(crate) fn by(mut self, setting: impl Into<Option<Setting>>) -> Reason {
        self.settings.extend(setting.into());
        self
    }

    /// The length of time that the setting behind it has.
    pub(crate) fn duration(&self) -> Option<Micros> {
        if let Value::Duration(length) = self.settings.first()?.value { Some(length) } else { None }
    }

    pub(crate) fn is_crash_of(&self, node: NodeId) -> bool {
        matches!(self.because, Because::Fault(fault) if fault.kind == FaultKind::Crashed(node))
    }

    /// This reason, then what lies behind it.
    pub(crate) fn then<R: Into<Reason>>(self, more: impl IntoIterator<Item = R>) -> Vec<Reason> {
        [self].into_iter().chain(more.into_iter().map(Into::into)).collect()
    }

    pub fn fault(&self) -> Option<Fault> {
        if let Because::Fault(fault) = self.because { Some(fault) } else { None }
    }

    pub(crate) fn phase(&self) -> Option<&super::ToldPhase> {
        if let Because::Phase(told) = &self.because { Some(told) } else { None }
    }
}

impl From<Fault> for Reason {
    fn from(fault: Fault) -> Reason {
        Reason::new(Because::Fault(fault)).at(fault.time, fault.fact)
    }
}

/// How a replica stood when a leader was looked for (R6.11).
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Eligibility {
    /// In the ISR and active.
    Valid,
    /// In the ELR, which counts while the ISR is empty, and active (KIP-966).
    ValidByElr,
    /// Active, but neither in the ISR nor in an ELR that counts.
    OutOfSync,
    Fenced,
    ShuttingDown,
    /// Its process restarted without having stopped in order.
    RestartedUncleanly,
    LogDirFailed,
}

/// Why an unclean election was allowed (R6.14, R6.32).
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Unclean {
    /// `unclean.leader.election.enable`.
    Setting,
    Administrator,
    /// The last known leader may lead again when nobody is left in ISR and ELR.
    LastKnownLeader,
}

/// What a leader asked of a follower before it proposed it for the ISR.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum JoinRule {
    /// That its log reached the high watermark, as before 2.0.1 (R7.8).
    HighWatermark,
    /// And the start of the leader epoch (KAFKA-7128).
    EpochStart,
    /// And that it was active (KIP-841, R5.11).
    Active,
}

/// Declares an enum that knows its variants by name.
macro_rules! named {
    ($(#[$meta:meta])* pub enum $name:ident {
        $($(#[$doc:meta])* $variant:ident $(($type:ty))? $({ $($fields:tt)* })?,)*
    }) => {
        $(#[$meta])*
        pub enum $name {
            $($(#[$doc])* $variant $(($type))? $({ $($fields)* })?,)*
        }

        impl $name {
            /// The name of the variant.
            pub fn name(&self) -> &'static str {
                match self {
                    $($name::$variant { .. } => stringify!($variant),)*
                }
            }
        }
    };
}

pub(super) use named;

named! {
    #[derive(Clone, PartialEq, Eq, Debug)]
    pub enum Because {
        /// Something happened to a node or a link.
        Fault(Fault),
        /// A follower had not caught up for longer than the lag allowed (R5.2).
        NotCaughtUp { replica: NodeId, leader: NodeId, since: Option<Time>, checks: Micros },
        /// Before 0.10.2 only who reaches the very end of the leader's log is caught up (R7.9).
        OnlyTheEndCounts { replica: NodeId },
        /// A follower was too many records behind (before 0.9, R7.8).
        TooFarBehind { replica: NodeId, leader: NodeId, behind: Offset, checks: Micros },
        /// A follower had not fetched for longer than the lag allowed (before 0.9, R7.8).
        Silent { replica: NodeId, leader: NodeId, checks: Micros },
        /// The script makes a link slow from the start on.
        SlowLink { link: LinkSpec, latency: Micros },
        /// The script makes a broker slow to send what it answers fetches with.
        SlowAnswers { leader: NodeId },
        /// The controller heard no heartbeat for longer than the session (R6.5), which had begun
        /// when `new_by` became the active one (R6.3).
        SessionEnded { broker: NodeId, last_contact: Time, noticed: Time, new_by: Option<NodeId> },
        /// ZooKeeper heard nothing for longer than the session, which has the length agreed on, and
        /// ends at a tick (R7.1).
        SessionExpired {
            broker: NodeId,
            last_contact: Time,
            noticed: Time,
            agreed: Micros,
            tick: Micros,
        },
        /// A broker closed its session with ZooKeeper before it stopped.
        SessionClosed { broker: NodeId },
        /// A fenced broker leaves every ISR and loses its leaderships (R6.5).
        FencedLeavesIsr { broker: NodeId },
        /// A broker without a node in ZooKeeper leaves every ISR and loses its leaderships (R7.4).
        NodeGone { broker: NodeId },
        /// A broker asked to stop in order (R6.9).
        ShutdownAsked { broker: NodeId, time: Time },
        /// A broker came back without having stopped in order (R6.7).
        UncleanRestart { broker: NodeId },
        /// A broker that has lost a log directory leaves the ISRs of what was there (R8.10).
        LogDirLost { broker: NodeId },
        /// The old incarnation's session lived on (R6.6).
        SessionLives { broker: NodeId, last_contact: Option<Time>, until: Option<Time> },
        /// Who could lead, in the order in which the controller looked
        /// (R6.12); in 0.8.0 that was the order of the ISR.
        Candidates { replicas: Vec<(NodeId, Eligibility)>, chosen: Option<NodeId>, by_isr: bool },
        /// The eligible replica with the longest log is elected, as far as the controller knows the
        /// logs. No version of Kafka does this.
        LongestLog { ends: Vec<(NodeId, Offset)>, leader: NodeId },
        /// An election that may lose records was allowed (R6.14).
        UncleanAllowed { by: Unclean, leader: NodeId },
        /// Only these replicas are eligible. If unclean elections are allowed, the first of the
        /// replicas to return is elected (R6.12).
        WaitsFor { replicas: Vec<NodeId>, anybody: bool },
        /// Without ELR the last member stays in the ISR, though it is gone (R6.13).
        LastMemberStays { broker: NodeId },
        /// Below the minimum, who leaves the ISR is noted in the ELR: it has all that is committed
        /// (R6.30).
        EntersElr { replicas: Vec<NodeId> },
        /// The preferred leader was to lead again (R6.36), asked for or by itself.
        Preferred { leader: NodeId, asked: bool },
        /// A fetch showed the follower to have what it needs to join (R5.10).
        CaughtUp {
            replica: NodeId,
            leader: NodeId,
            offset: Offset,
            high_watermark: Offset,
            epoch: LeaderEpoch,
            start: Offset,
            asked: JoinRule,
        },
        /// It joined though the leader epoch starts beyond its log (before KAFKA-7128, R5.10).
        BelowEpochStart { replica: NodeId, epoch: LeaderEpoch, start: Offset, offset: Offset },
        /// It joined though the controller had fenced it (before KIP-841, R5.11).
        FencedJoins { replica: NodeId, since: Time },
        /// It joined by a proposal from before it restarted (before KIP-903, R5.22).
        StaleProposal { replica: NodeId, leader: NodeId, proposed: Time, restarted: Time },
        /// It had come into the ISR then.
        JoinedIsr { replica: NodeId, time: Time },
        /// It had been out of the ISR since then.
        WasOut { replica: NodeId, since: Time },
        /// A broker's process was started, registered, and unfenced (R6.8).
        CameBack { broker: NodeId, started: Option<Time>, unfenced: Option<Time> },
        /// What was in the way ended.
        Recovered(Fault),
        /// The leader told where its own epoch ended, and the follower cuts what lies beyond
        /// (R3.6).
        Diverged {
            replica: NodeId,
            leader: NodeId,
            epoch: LeaderEpoch,
            end: Offset,
            own_end: Offset,
        },
        /// Before KIP-101 a follower of a new leader cuts its log at its own high watermark,
        /// whatever that leader has: `end` records (R3.18).
        CutAtHighWatermark { replica: NodeId, leader: NodeId, high_watermark: Offset, end: Offset },
        /// Before 2.7 a follower asks a new leader where the last epoch of its own log ends there,
        /// and cuts there (R3.18): by its own epochs too (KIP-279), or by the answer alone
        /// (KIP-101).
        AskedEpochEnd { replica: NodeId, leader: NodeId, to: Offset, own_epochs: bool },
        /// It asked for records beyond the leader's end, and cut its log there (R3.20).
        BeyondLeadersEnd { replica: NodeId, leader: NodeId, own_end: Offset, end: Offset },
        /// It led again by the controller's word, but heard of elections late and in order (R7.11).
        HeardLate { replica: NodeId, epoch: LeaderEpoch, since: Time },
        /// What was cut was written while this broker led, and the new leader did not have it.
        WroteAlone { replica: NodeId, epoch: LeaderEpoch, from: Offset, leader: NodeId },
        /// The new leader had it once, and its log was cut before it was elected.
        HadOnce { leader: NodeId, time: Time, to: Offset },
        /// Nothing forces a log to the disk before it is acknowledged (R8.1).
        Unflushed { replica: NodeId },
        /// The ISR has been so since a change.
        IsrSince { isr: Vec<NodeId>, time: Time },
        /// The partition had no leader.
        NoLeader { since: Time, until: Option<Time> },
        /// The leader had changed.
        LeaderMoved { leader: Option<NodeId>, time: Time },
        /// Records are given up after this long, whatever happens to them (R2.34).
        DeliveryTimeout { producer: NodeId },
        /// The error is final: the producer does not try again.
        NoRetry { producer: NodeId, error: ErrorCode },
        /// The log was cut below the consumer's position (R9.6).
        CutBelowPosition { position: Offset, end: Offset },
        /// There is no such offset, and the policy says where to go on (R9.7).
        OutOfRange { position: Option<Offset> },
        /// Where it goes on: where the logs part (KIP-320), or where the policy says (R9.7).
        GoesOnAt { to: Offset, parted: bool },
        /// The policy says to stop.
        NoResetPolicy,
        /// When and where records were appended.
        AppendedBy {
            leader: NodeId,
            epoch: LeaderEpoch,
            offsets: (Offset, Offset),
            time: Time,
            until: Time,
        },
        /// Who appended them had been deposed, and did not know it (R2.2).
        Deposed { leader: NodeId, since: Time },
        /// By whom they were acknowledged, with which acks, and who was in sync then.
        AcknowledgedBy { acks: Acks, time: Time, until: Time, isr: Vec<NodeId> },
        /// acks=all asks for no more than the minimum.
        SmallIsrIsEnough { isr: Vec<NodeId> },
        /// A member of the ISR did not count, since the leader had not heard of it (before KIP-497,
        /// R4.3).
        NotCounted { replica: NodeId, leader: NodeId, since: Time },
        /// A member of the ISR did not count: late metadata of a partition epoch that the leader
        /// knew had made it forget that it had proposed the member (R1.10).
        ProposalForgotten {
            replica: NodeId,
            leader: NodeId,
            since: Time,
            partition_epoch: PartitionEpoch,
        },
        /// Who had them then.
        HadBy { time: Time, replicas: Vec<NodeId>, missing: Vec<NodeId> },
        /// Who was elected without them.
        ElectedWithout { leader: NodeId, time: Time, epoch: LeaderEpoch, end: Offset },
        /// Without ELR only members of the ISR are eligible (R6.11).
        NoElr,
        /// Where they were cut away.
        CutAt { replica: NodeId, time: Time, to: Offset },
        /// Where they are still, though no log that counts has them.
        StillAt { replica: NodeId },
        /// The same for a member of the ISR, whose log has diverged from the leader's.
        DivergedCopy { replica: NodeId },
        /// No log ever had them; with acks=0 nobody looks (R2.6).
        NeverAppended { producer: NodeId },
        /// The same records were appended again by a retry.
        AppendedTwice { times: Vec<(Time, Offset)> },
        /// Without idempotence a broker does not recognise a batch (R2.20).
        NotIdempotent { producer: NodeId },
        /// An administrator asked.
        Asked,
        /// The replicas to be added are in the ISR, so the reassignment is complete (R6.40).
        ReassignmentComplete { added: Vec<NodeId> },
        /// The controller's reason for refusing an ISR (R5.22).
        RefusedBecause { error: ErrorCode },
        /// Before KIP-497 a leader writes the ISR to ZooKeeper, which had a newer version (R7.5).
        NewerInZooKeeper { leader: NodeId },
        /// ZooKeeper's controller removed the leader from the ISR first, and elected another one in
        /// a second step (R7.4).
        ElectionFollows { isr: Vec<NodeId> },
        /// `send` got no metadata or memory in time (R2.34).
        SendBlocked { producer: NodeId },
        /// What the fate of records depends on.
        DependsOn(Risk),
        /// Nobody could elect a leader or change an ISR; see [`super::What::NoController`].
        NoController { down: Vec<NodeId>, of: usize, since: Time },
        /// A follower's log was longer than its leader's, and it stopped rather than truncate it
        /// (from 0.8.2 to 2.0.0, R7.11).
        AheadOfLeader { replica: NodeId, leader: NodeId },
        /// A broker can't run without the log directory that has failed (R8.10).
        NeedsLogDir { broker: NodeId },
        /// Truncation doesn't find every difference between two logs (R3.18).
        DifferenceUnnoticed { by_epochs: bool },
        /// The consumer went on from its position, above other records than it had read (R9.6).
        PositionKept { position: Offset },
        /// Retention had moved the start of the log to this offset (R8.13).
        Expired { start: Offset },
        /// A follower's log ended below the start of the leader's, so it began anew there (R8.13).
        BehindLogStart { replica: NodeId, leader: NodeId, own_end: Offset, start: Offset },
        /// A consumer without a group keeps no position across a restart.
        StartedAnew { consumer: NodeId, to: Offset },
        /// The records had no response yet when their producer crashed.
        DiedWithProducer { producer: NodeId },
        /// A reason that only a consumer group has.
        Group(InGroup),
        /// A reason that has to do with transactions, outputs or order.
        Transaction(InTransaction),
        /// The administrator asked for a reassignment to these replicas (R6.40).
        MoveAsked { partition: PartitionId, replicas: Vec<NodeId> },
        /// A replica deleted its log, because a reassignment had removed it.
        ReplicaDeleted { replica: NodeId },
        /// The ELR keeps replicas that a reassignment has removed (R6.30).
        RemovedInElr { replicas: Vec<NodeId> },
        /// `min.insync.replicas` was raised above the size of the ISR.
        MinimumRaised,
        /// The leader committed records with the minimum from before that (R1.12).
        OldMinimum { leader: NodeId },
        /// The administrator set `min.insync.replicas`, and that empties the ELR (R6.34).
        ElrCleared,
        /// A write found no room; the logs stay (R8.14).
        DiskFull { broker: NodeId, by_logs: bool },
        /// After an unclean stop, a broker had to reread so many bytes (R8.4).
        LogsRecovered { broker: NodeId, bytes: u64 },
        /// A throttle of so many bytes a second held a replica back (R3.21).
        Throttled { replica: NodeId, rate: u64 },
        /// A phase of a wait.
        Phase(Box<super::ToldPhase>),
    }
}

impl Because {
    /// Whether it moves a leader without any failure.
    pub(crate) fn is_handover(&self) -> bool {
        matches!(self, Because::Preferred { .. } | Because::MoveAsked { .. })
    }

    /// Whether it is a decision that can be a row. Its sentence doesn't have its time.
    pub(crate) fn is_decision(&self) -> bool {
        match self {
            Because::Group(InGroup::Rebalanced { .. }) => false,
            Because::Group(_) | Because::Transaction(_) => true,
            _ => matches!(self, Because::Expired { .. } | Because::ElectedWithout { .. }),
        }
    }

    /// Whether it explains an event better than the nearest reason does.
    fn is_decisive(&self) -> bool {
        use Because::*;
        self.is_handover()
            || matches!(self, UncleanAllowed { .. } | WaitsFor { .. } | ElectedWithout { .. })
            || matches!(self, Asked | ReassignmentComplete { .. } | DiskFull { .. })
    }

    /// The order within one instant: faults first, then what the controller did about a broker,
    /// then the effect on partitions.
    fn rank(&self) -> u8 {
        match self {
            Because::Fault(_) | Because::DiskFull { .. } => 0,
            Because::SessionEnded { .. }
            | Because::SessionExpired { .. }
            | Because::SessionClosed { .. }
            | Because::FencedLeavesIsr { .. }
            | Because::NodeGone { .. }
            | Because::LogDirLost { .. }
            | Because::ShutdownAsked { .. }
            | Because::UncleanRestart { .. }
            | Because::CameBack { .. }
            | Because::Asked
            | Because::MoveAsked { .. }
            | Because::Preferred { .. } => 1,
            _ => 2,
        }
    }

    /// Whether both say that the same happened to a node or a link, from and to the same time.
    fn is_similar(&self, other: &Because) -> bool {
        match (self, other) {
            (Because::Fault(a), Because::Fault(b)) => a.is_similar(b),
            (Because::SlowLink { latency: a, .. }, Because::SlowLink { latency: b, .. }) => a == b,
            _ => false,
        }
    }
}
