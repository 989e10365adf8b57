//! The table from an obstacle or a deciding step to its row. A row has one reason
//! (`message/story/reason.rs`) and one list of remedies (`counterfactual/remedies.rs`).

use highwater_protocol::ErrorCode;
use highwater_sim::waits::WaitKind;

use super::{Because, Bug, InGroup, InTransaction, StageKind, Unclean};

/// Of several rows that match, the first is the reason.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Row {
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
    Recovery,
    Throttle,
    Quorum,
    /// A partition needs all of its replicas.
    NoSpare,
    /// A broker was stopped before another was back in the ISR.
    Hurried,
    /// Too few replicas were in sync, or none could be elected.
    TooFew,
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

impl Row {
    /// `None` for a link of a chain that is never its root.
    pub(crate) fn of_wait(kind: WaitKind) -> Option<Row> {
        use WaitKind::*;
        Some(match kind {
            RecordSize | Sequence | BatchSize => Row::TooLarge,
            Takeover => Row::TakenOver,
            LostMarker => Row::LostMarker,
            LogDirFailed | DiskFull | LogDirOffline => Row::Disk,
            UncleanRecovery | RepeatedRecovery => Row::Recovery,
            LeaderThrottle | FollowerThrottle => Row::Throttle,
            Controller | Quorum => Row::Quorum,
            InternalTopic => Row::NoSpare,
            MinIsr | Acks | EligibleReplica => Row::TooFew,
            Paused | SlowDisk | SlowBroker | Backlog | SlowLink | Bandwidth => Row::Slow,
            Backoff | MetadataAge | DeadConnection | NewLeader => Row::OldLeader,
            NewBrokerSession | NoController | ControllerElection => Row::NewSession,
            BrokerSession | Registration => Row::BrokerSession,
            Followers | RecentFollowers => Row::Follower,
            MemberSession | OldMemberSession | Rebalance | InitialRebalance | Heartbeat => {
                Row::Rebalance
            }
            Processing => Row::Pace,
            TransactionEnd => Row::OpenTransaction,
            NoMember | Down | PowerOff | Cut | RequestsCut | ResponsesCut => Row::Unreachable,
            ClientFailed | LogEnd | HighWatermarkCheck => Row::Unlisted,
            TopicDeleted => Row::Deleted,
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

    /// `None` for a stage that never decides what becomes of a record.
    pub(super) fn of_stage(kind: StageKind) -> Option<Row> {
        use StageKind::*;
        Some(match kind {
            Unflushed | DiskLost => Row::LostCopies,
            AckedUnaware => Row::Deposed,
            AckedAlone | Unasked | NeverWritten => Row::WeakAcks,
            AckedByFewer => Row::SmallIsr,
            WrittenAgain | WrittenLate => Row::NoIdempotence,
            InLog => Row::WrittenAnyway,
            TooLarge => Row::TooLarge,
            AckedByOnlyReplica => Row::NoSpare,
            Expired | Blocked | UnknownTopic | OutOfRetries | Refused | Died => Row::GaveUp,
            Acked | AckedByIsr | Written | Sent | FirstWritten | Unanswered | Unreplicated
            | Retried | Copied | Read | Truncated | Stranded | NotInLog | Committed | Aborted
            | Cancelled | SessionExpired | Lagged | Elected | ElectedUnclean | ElectedLastKnown
            | ElectedLast | Ineligible | Running | Marked | MarkedAborted | Leaderless | Isr
            | Lacked | Controller | MemberRemoved | Assigned | Joined | Left | Loaded
            | Uncontrolled | Ended | Fetched | Heard | Registered | Confirmed | Expelled
            | StayedLeader | Revoked | OnlyReplica | TimedOut | TakenOver => return None,
        })
    }

    /// The reasons that waits and stages don't show.
    pub(super) fn of_reason(because: &Because) -> Option<Row> {
        Some(match because {
            _ if Bug::named_by(because).is_some() => Row::KnownBug,
            Because::UncleanAllowed { by: Unclean::Setting | Unclean::Administrator, .. } => {
                Row::UncleanElection
            }
            Because::Expired { .. } | Because::OutOfRange { .. } | Because::NoResetPolicy => {
                Row::Reset
            }
            Because::Preferred { .. }
            | Because::ReassignmentComplete { .. }
            | Because::ShutdownAsked { .. }
            | Because::LogDirLost { .. } => Row::Handover,
            Because::Group(because) => return Row::of_group(*because),
            Because::Transaction(because) => return Row::of_transaction(*because),
            _ => return None,
        })
    }

    fn of_group(because: InGroup) -> Option<Row> {
        use InGroup::*;
        Some(match because {
            NoCommittedOffset { .. } | ResetByPolicy { .. } => Row::Reset,
            SessionTimedOut { .. } | MissedRebalance { .. } | PollTimedOut { .. } => {
                Row::MemberRemoved
            }
            CommitsAtIntervals { .. }
            | CommitsAfterPoll { .. }
            | CommitsOnRequest { .. }
            | CommitsFirst { .. }
            | CommitsInBackground { .. }
            | CommitWithoutEpoch { .. }
            | PositionUnchecked { .. } => Row::Commits,
            SlowProcessing { .. } => Row::Pace,
            CommitsLost { .. }
            | ShorterLog { .. }
            | NotInAnyLog
            | WorkedOn { .. }
            | InstanceTaken { .. }
            | InstanceInUse { .. } => Row::Unlisted,
            NoOffsetsTopic { .. }
            | NoCoordinator { .. }
            | TooFewToCommit { .. }
            | CommitsWaited { .. }
            | CommitFailed { .. }
            | CoordinatorLost { .. }
            | MemberSessionLives { .. }
            | Rebalanced { .. }
            | NoMemberRan
            | NoPosition
            | WaitsForCommit { .. }
            | PollSearches { .. }
            | Resumed { .. }
            | ResumedBelow { .. } => return None,
        })
    }

    fn of_transaction(because: InTransaction) -> Option<Row> {
        use InTransaction::*;
        Some(match because {
            MarkerSkipped { .. } | LateRequest { .. } | LateWrite => Row::KnownBug,
            Overtaken { .. } => Row::NoIdempotence,
            OffsetsApart => Row::Commits,
            NoRewind => Row::NoRewind,
            ReadsUncommitted => Row::ReadUncommitted,
            TakenOver => Row::TakenOver,
            TransactionTimedOut
            | TransactionFailed { error: ErrorCode::InvalidTransactionTimeout, .. } => {
                Row::TransactionTimeout
            }
            MarkerLost { .. } | StateLost { .. } | NoMarkerComes => Row::LostMarker,
            TransactionPerPoll { .. } => Row::Pace,
            NoAbortFilter { .. }
            | NoGeneration { .. }
            | UnstableOffsets { .. }
            | StopsAtGap { .. }
            | PollDropped => Row::Unlisted,
            NoTransactionsTopic
            | NoTransactionCoordinator { .. }
            | AwaitsMarkers { .. }
            | DecidedByNext { .. }
            | TransactionFailed { .. }
            | OpenTransaction { .. } => return None,
        })
    }

    /// Whether Kafka is meant to wait for this after a failure.
    pub(crate) fn is_of_failover(self) -> bool {
        (Row::NewSession..=Row::Rebalance).contains(&self)
    }
}
