//! The reasons that only consumer groups have, as data.

use crate::why::explanation::named;
use highwater_protocol::{ErrorCode, Micros, NodeId, Offset, PartitionId, Time};

named! {
    /// `offsets` is always the group's partition of `__consumer_offsets`.
    #[derive(Clone, Copy, PartialEq, Eq, Debug)]
    pub enum InGroup {
        /// Its new leader lacked commits (R10.5).
        CommitsLost { offsets: PartitionId, coordinator: NodeId, from: Offset, to: Option<Offset> },
        CommitFailed { member: NodeId, error: ErrorCode },
        /// The coordinator removed a silent member (R10.11).
        SessionTimedOut { member: NodeId },
        /// The coordinator removed a member that took too long in a rebalance (R10.10).
        MissedRebalance { member: NodeId },
        /// A member left because its application didn't poll (R10.12).
        PollTimedOut { member: NodeId },
        Rebalanced { since: Time, until: Option<Time> },
        /// Its application takes this long for a record.
        SlowProcessing { member: NodeId, each: Micros },
        /// How a member commits (R10.20).
        CommitsAtIntervals { member: NodeId },
        CommitsAfterPoll { member: NodeId },
        CommitsOnRequest { member: NodeId },
        CommitsFirst { member: NodeId },
        CommitsInBackground { member: NodeId },
        /// A member went on at the committed offset (R10.22).
        Resumed { member: NodeId, offset: Offset },
        /// The same, below records that the `earlier` member had processed.
        ResumedBelow { member: NodeId, offset: Offset, earlier: NodeId },
        /// A member finished its poll's records after the partition had gone to another (R10.4).
        WorkedOn { member: NodeId, successor: NodeId },
        /// There was no committed offset, so the policy decided; `None` if it says to fail
        /// (R10.22).
        NoCommittedOffset { member: NodeId, to: Option<Offset> },
        /// A position wasn't in the log, so the policy decided (R9.7).
        ResetByPolicy { member: NodeId, from: Offset, to: Offset },
        /// A new leader's log ended below where the group had been.
        ShorterLog { leader: NodeId, end: Offset },
        /// No replica that can still become leader has the records.
        NotInAnyLog,
        /// Other records took the offsets, and the commit had no epoch to show that (R10.22).
        CommitWithoutEpoch { member: NodeId },
        /// The same for a client or a release that never checks (R9.6).
        PositionUnchecked { member: NodeId },
        /// Another consumer joined with a member's `group.instance.id` (R10.15).
        InstanceTaken { member: NodeId },
        /// A consumer couldn't join, because a member still had that id (R10.16).
        InstanceInUse { member: NodeId },
    }
}

impl InGroup {
    pub(in crate::why) fn rules(&self) -> &'static [&'static str] {
        use InGroup::*;
        match self {
            CommitsLost { .. } => &["R10.5"],
            WorkedOn { .. } => &["R10.4"],
            SessionTimedOut { .. } => &["R10.11"],
            MissedRebalance { .. } => &["R10.10"],
            PollTimedOut { .. } => &["R10.12"],
            InstanceTaken { .. } => &["R10.15"],
            InstanceInUse { .. } => &["R10.16"],
            CommitsAtIntervals { .. }
            | CommitsAfterPoll { .. }
            | CommitsFirst { .. }
            | CommitsInBackground { .. } => &["R10.20"],
            Resumed { .. }
            | ResumedBelow { .. }
            | NoCommittedOffset { .. }
            | CommitWithoutEpoch { .. } => &["R10.22"],
            ResetByPolicy { .. } => &["R9.7"],
            PositionUnchecked { .. } => &["R9.6"],
            _ => &[],
        }
    }

    pub(in crate::why) fn kips(&self) -> &'static [u16] {
        match self {
            InGroup::CommitWithoutEpoch { .. } | InGroup::PositionUnchecked { .. } => &[320],
            InGroup::PollTimedOut { .. } => &[62],
            InGroup::InstanceTaken { .. } => &[345],
            _ => &[],
        }
    }
}
