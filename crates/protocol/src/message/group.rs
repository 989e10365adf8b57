//! Requests of consumers to the coordinator of their group.

use crate::error_code::ErrorCode;
use crate::group::{CommittedOffset, GroupKey, MemberId, NO_GENERATION, Subscription};
use crate::program::{MemberAnswer, MemberCall};
use crate::time::Micros;
use crate::transaction::{Identity, TransactionKey};
use crate::types::{NodeId, PartitionId};

#[derive(Clone, PartialEq, Eq, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct GroupRequest {
    pub group: GroupKey,
    pub member: MemberId,
    /// The generation that the sender belongs to; with KIP-848, its member epoch.
    pub generation: i32,
    pub call: GroupCall,
}

#[derive(Clone, PartialEq, Eq, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum GroupCall {
    /// Any broker answers it.
    FindCoordinator,
    JoinGroup(Joining),
    /// The leader's has the assignment.
    SyncGroup(Vec<(MemberId, Vec<PartitionId>)>),
    Heartbeat,
    LeaveGroup,
    /// With the partitions that the sender has. Epoch 0 joins, and -1 leaves (KIP-848).
    ConsumerGroupHeartbeat(Joining, Vec<PartitionId>),
    OffsetCommit(Vec<CommittedOffset>),
    OffsetFetch,
    /// The same with `requireStable`, for these partitions (KIP-447).
    #[doc(hidden)]
    StableOffsetFetch(Vec<PartitionId>),
    /// From the member's producer, for its open transaction.
    TxnOffsetCommit(Vec<CommittedOffset>, TransactionKey, Identity),
    #[doc(hidden)]
    Program(MemberCall),
}

/// What a member says about itself when it joins.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Joining {
    pub subscription: Subscription,
    pub session_timeout: Micros,
    /// Its `max.poll.interval.ms`.
    pub rebalance_timeout: Micros,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct GroupResponse {
    pub error: ErrorCode,
    pub generation: i32,
    pub answer: GroupAnswer,
}

/// The content of a response, which is empty after an error.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum GroupAnswer {
    FindCoordinator(Option<NodeId>),
    /// The leader gets the members.
    JoinGroup(Vec<(MemberId, Subscription)>),
    SyncGroup(Vec<PartitionId>),
    Heartbeat,
    LeaveGroup,
    /// The partitions that the member may have, and the time until its next heartbeat.
    ConsumerGroupHeartbeat(Vec<PartitionId>, Micros),
    OffsetCommit,
    /// All offsets of the group, ascending by partition.
    OffsetFetch(Vec<CommittedOffset>),
    TxnOffsetCommit,
    #[doc(hidden)]
    Program(MemberAnswer),
}

impl GroupRequest {
    /// Kafka's name of the request.
    pub fn name(&self) -> &'static str {
        match self.call {
            GroupCall::FindCoordinator => "FindCoordinatorRequest",
            GroupCall::JoinGroup(_) => "JoinGroupRequest",
            GroupCall::SyncGroup(_) => "SyncGroupRequest",
            GroupCall::Heartbeat => "HeartbeatRequest",
            GroupCall::LeaveGroup => "LeaveGroupRequest",
            GroupCall::ConsumerGroupHeartbeat(..) => "ConsumerGroupHeartbeatRequest",
            GroupCall::OffsetCommit(_) => "OffsetCommitRequest",
            GroupCall::OffsetFetch | GroupCall::StableOffsetFetch(_) => "OffsetFetchRequest",
            GroupCall::TxnOffsetCommit(..) => "TxnOffsetCommitRequest",
            GroupCall::Program(ref call) => match call {
                MemberCall::Join(_) => "JoinGroupRequest",
                MemberCall::Sync(_) => "SyncGroupRequest",
                MemberCall::Commit(_, None) => "OffsetCommitRequest",
                MemberCall::Commit(..) => "TxnOffsetCommitRequest",
                MemberCall::FetchOffsets => "OffsetFetchRequest",
                MemberCall::Describe => "DescribeGroupsRequest",
            },
        }
    }

    /// Whether the sender leaves the group, in either protocol.
    pub fn leaves(&self) -> bool {
        match self.call {
            GroupCall::ConsumerGroupHeartbeat(..) => self.generation == NO_GENERATION,
            _ => self.call == GroupCall::LeaveGroup,
        }
    }

    /// A response that holds nothing but an error code.
    pub fn refusal(&self, error: ErrorCode) -> GroupResponse {
        let answer = match self.call {
            GroupCall::FindCoordinator => GroupAnswer::FindCoordinator(None),
            GroupCall::JoinGroup(_) => GroupAnswer::JoinGroup(Vec::new()),
            GroupCall::SyncGroup(_) => GroupAnswer::SyncGroup(Vec::new()),
            GroupCall::Heartbeat => GroupAnswer::Heartbeat,
            GroupCall::LeaveGroup => GroupAnswer::LeaveGroup,
            GroupCall::ConsumerGroupHeartbeat(..) => {
                GroupAnswer::ConsumerGroupHeartbeat(Vec::new(), Micros::ZERO)
            }
            GroupCall::OffsetCommit(_) => GroupAnswer::OffsetCommit,
            GroupCall::OffsetFetch | GroupCall::StableOffsetFetch(_) => {
                GroupAnswer::OffsetFetch(Vec::new())
            }
            GroupCall::TxnOffsetCommit(..) => GroupAnswer::TxnOffsetCommit,
            GroupCall::Program(ref call) => match call {
                MemberCall::Join(_) => GroupAnswer::JoinGroup(Vec::new()),
                MemberCall::Sync(_) => GroupAnswer::SyncGroup(Vec::new()),
                MemberCall::Commit(_, None) => GroupAnswer::OffsetCommit,
                MemberCall::Commit(..) => GroupAnswer::TxnOffsetCommit,
                MemberCall::FetchOffsets | MemberCall::Describe => {
                    GroupAnswer::OffsetFetch(Vec::new())
                }
            },
        };
        GroupResponse { error, generation: NO_GENERATION, answer }
    }
}

impl GroupResponse {
    /// Kafka's name of the response.
    pub fn name(&self) -> &'static str {
        match self.answer {
            GroupAnswer::FindCoordinator(_) => "FindCoordinatorResponse",
            GroupAnswer::JoinGroup(_) => "JoinGroupResponse",
            GroupAnswer::SyncGroup(_) => "SyncGroupResponse",
            GroupAnswer::Heartbeat => "HeartbeatResponse",
            GroupAnswer::LeaveGroup => "LeaveGroupResponse",
            GroupAnswer::ConsumerGroupHeartbeat(..) => "ConsumerGroupHeartbeatResponse",
            GroupAnswer::OffsetCommit => "OffsetCommitResponse",
            GroupAnswer::OffsetFetch(_) => "OffsetFetchResponse",
            GroupAnswer::TxnOffsetCommit => "TxnOffsetCommitResponse",
            GroupAnswer::Program(ref answer) => match answer {
                MemberAnswer::Joined(_) => "JoinGroupResponse",
                MemberAnswer::Synced(_) => "SyncGroupResponse",
                MemberAnswer::Offsets(..) => "OffsetFetchResponse",
                MemberAnswer::Described(_) => "DescribeGroupsResponse",
            },
        }
    }
}
