//! The table from a wait, a stage or a reason to the rule of Kafka that it shows. Each rule has its
//! words in `message/families`, and its remedies in `counterfactual/remedies/rules.rs`.

use highwater_protocol::ErrorCode;
use highwater_sim::ledger::harms::Kind;
use highwater_sim::waits::WaitKind;

use crate::why::{Because, InGroup, InTransaction, StageKind, Unclean};

/// Of several rules that match, the first is the reason, and has its remedies tried first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Rule {
    UncleanElection,
    KnownBug,
    /// Replicas lost their power before a flush, or their disks.
    LostCopies,
    /// A leader didn't know that it had been replaced.
    Deposed,
    WeakAcks,
    /// `acks=all` was content with an ISR that had shrunk.
    SmallIsr,
    NoIdempotence,
    /// A write failed, and is in the log.
    WrittenAnyway,
    TooLarge,
    /// A consumer's offset wasn't in the log, or it had none.
    Reset,
    /// A member was removed from its group while it was alive.
    MemberRemoved,
    /// When a member commits, or what its commit lacks.
    Commits,
    NoRewind,
    ReadUncommitted,
    TakenOver,
    TransactionTimeout,
    LostMarker,
    Disk,
    /// A client's topic was deleted.
    Deleted,
    /// A broker was stopped before another was back in the ISR.
    Hurried,
    Recovery,
    Throttle,
    /// A partition needs all of its replicas.
    NoSpare,
    /// Too few replicas were in sync, or none could be elected.
    TooFew,
    Quorum,
    /// A node was paused or slow, or a link was.
    Slow,
    /// A client stayed with a former leader.
    OldLeader,
    /// A controller took over, and began a broker's session anew.
    NewSession,
    BrokerSession,
    Follower,
    Rebalance,
    /// A group processes records more slowly than they come.
    Pace,
    OpenTransaction,
    Unreachable,
    /// A producer gave up with nothing in its way for long.
    GaveUp,
    /// A leader changed without any harm.
    Handover,
    /// The wait or the reason speaks for itself, and has no remedy.
    Unlisted,
}

/// What a rule can be in the reason for a wait. The first that a chain has is its row's.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) enum Part {
    /// It kept a request from getting through.
    Block,
    /// It kept a block from clearing.
    Delay,
    /// It is the state of a node or a link.
    Fault,
    Unlisted,
}

impl Rule {
    pub(super) fn part(self) -> Part {
        match self {
            Rule::Recovery | Rule::Throttle => Part::Delay,
            Rule::Disk | Rule::Slow | Rule::Unreachable => Part::Fault,
            Rule::Unlisted => Part::Unlisted,
            _ => Part::Block,
        }
    }

    /// Whether it accounts for a harm even if another rule has more of its records.
    pub(super) fn overrides(self) -> bool {
        matches!(self, Rule::UncleanElection | Rule::KnownBug)
    }

    /// Whether it says more about a failed write than any wait before that does.
    pub(super) fn decides_records(self) -> bool {
        use Rule::*;
        matches!(self, KnownBug | WrittenAnyway | TooLarge | TakenOver | TransactionTimeout)
    }

    /// `None` for a link of a chain that is never its rule.
    pub(crate) fn of_wait(kind: WaitKind) -> Option<Rule> {
        use WaitKind::*;
        Some(match kind {
            RecordSize | Sequence | BatchSize => Rule::TooLarge,
            Takeover => Rule::TakenOver,
            LostMarker => Rule::LostMarker,
            LogDirFailed | DiskFull | LogDirOffline => Rule::Disk,
            UncleanRecovery | RepeatedRecovery => Rule::Recovery,
            LeaderThrottle | FollowerThrottle => Rule::Throttle,
            Controller | Quorum => Rule::Quorum,
            InternalTopic => Rule::NoSpare,
            MinIsr | Acks | EligibleReplica => Rule::TooFew,
            Paused | SlowDisk | SlowBroker | Backlog | SlowLink | Bandwidth => Rule::Slow,
            Backoff | MetadataAge | DeadConnection | NewLeader => Rule::OldLeader,
            NewBrokerSession | NoController | ControllerElection => Rule::NewSession,
            BrokerSession | Registration => Rule::BrokerSession,
            Followers | RecentFollowers => Rule::Follower,
            MemberSession | OldMemberSession | Rebalance | InitialRebalance | Heartbeat => {
                Rule::Rebalance
            }
            Processing => Rule::Pace,
            TransactionEnd => Rule::OpenTransaction,
            NoMember | Down | PowerOff | Cut | RequestsCut | ResponsesCut => Rule::Unreachable,
            ClientFailed | LogEnd | HighWatermarkCheck => Rule::Unlisted,
            TopicDeleted => Rule::Deleted,
            Response
            | Retry
            | Sending
            | Metadata
            | EarlierRecords
            | Keys
            | ReadReplica
            | EarlierRequest
            | IsrChange
            | IsrWrite
            | MetadataUpdate
            | CatchUp
            | IsrJoin
            | InSync
            | LogRecovery
            | Shutdown
            | OutOfSync
            | UncleanElection
            | GroupCoordinator
            | Commit
            | NextCommit
            | Output
            | TransactionCoordinator
            | OpenTransaction
            | Marker
            | Abort
            | RepeatedCall
            | Starting => return None,
        })
    }

    /// The one rule behind a kind of harm, if it needs no evidence.
    pub(crate) fn of_harm(kind: Kind) -> Option<Rule> {
        match kind {
            Kind::Diverged => Some(Rule::KnownBug),
            _ => None,
        }
    }

    /// `None` for a stage that never decides what becomes of a record.
    pub(crate) fn of_stage(kind: StageKind) -> Option<Rule> {
        use StageKind::*;
        Some(match kind {
            Unflushed | DiskLost => Rule::LostCopies,
            AckedUnaware => Rule::Deposed,
            AckedAlone | Unasked | NeverWritten => Rule::WeakAcks,
            AckedByFewer => Rule::SmallIsr,
            WrittenAgain | WrittenLate => Rule::NoIdempotence,
            InLog => Rule::WrittenAnyway,
            TooLarge => Rule::TooLarge,
            AckedByOnlyReplica => Rule::NoSpare,
            Expired | Blocked | UnknownTopic | OutOfRetries | Refused | Died => Rule::GaveUp,
            Acked | AckedByIsr | Written | Sent | FirstWritten | Unanswered | Unreplicated
            | Retried | Copied | Read | Truncated | Stranded | NotInLog | Committed | Aborted
            | Cancelled | Lacked | Joined | Left | Loaded | Expelled => return None,
        })
    }

    /// The reasons that waits and stages don't show.
    pub(crate) fn of_reason(because: &Because) -> Option<Rule> {
        Some(match because {
            _ if because.bug().is_some() => Rule::KnownBug,
            Because::UncleanAllowed { by: Unclean::Setting | Unclean::Administrator, .. } => {
                Rule::UncleanElection
            }
            Because::Expired { .. } | Because::OutOfRange { .. } | Because::NoResetPolicy => {
                Rule::Reset
            }
            Because::Preferred { .. } | Because::ReassignmentComplete { .. } => Rule::Handover,
            Because::Group(because) => return Rule::of_group(*because),
            Because::Transaction(because) => return Rule::of_transaction(*because),
            _ => return None,
        })
    }

    fn of_group(because: InGroup) -> Option<Rule> {
        use InGroup::*;
        Some(match because {
            NoCommittedOffset { .. } | ResetByPolicy { .. } => Rule::Reset,
            SessionTimedOut { .. } | MissedRebalance { .. } | PollTimedOut { .. } => {
                Rule::MemberRemoved
            }
            CommitsAtIntervals { .. }
            | CommitsAfterPoll { .. }
            | CommitsOnRequest { .. }
            | CommitsFirst { .. }
            | CommitsInBackground { .. }
            | CommitWithoutEpoch { .. }
            | PositionUnchecked { .. } => Rule::Commits,
            SlowProcessing { .. } => Rule::Pace,
            CommitsLost { .. }
            | ShorterLog { .. }
            | NotInAnyLog
            | WorkedOn { .. }
            | InstanceTaken { .. }
            | InstanceInUse { .. } => Rule::Unlisted,
            CommitFailed { .. } | Rebalanced { .. } | Resumed { .. } | ResumedBelow { .. } => {
                return None;
            }
        })
    }

    fn of_transaction(because: InTransaction) -> Option<Rule> {
        use InTransaction::*;
        Some(match because {
            MarkerSkipped { .. } | LateRequest { .. } | LateWrite => Rule::KnownBug,
            Overtaken { .. } => Rule::NoIdempotence,
            OffsetsApart => Rule::Commits,
            NoRewind => Rule::NoRewind,
            ReadsUncommitted => Rule::ReadUncommitted,
            TakenOver => Rule::TakenOver,
            TransactionTimedOut
            | TransactionFailed { error: ErrorCode::InvalidTransactionTimeout, .. } => {
                Rule::TransactionTimeout
            }
            MarkerLost { .. } | StateLost { .. } | NoMarkerComes => Rule::LostMarker,
            TransactionPerPoll { .. } => Rule::Pace,
            NoAbortFilter { .. }
            | NoGeneration { .. }
            | UnstableOffsets { .. }
            | StopsAtGap { .. }
            | PollDropped => Rule::Unlisted,
            DecidedByNext { .. } | TransactionFailed { .. } => return None,
        })
    }

    /// Whether Kafka is meant to wait for this after a failure.
    pub(crate) fn is_of_failover(self) -> bool {
        matches!(self, Rule::NewSession | Rule::BrokerSession | Rule::Follower | Rule::Rebalance)
    }
}
