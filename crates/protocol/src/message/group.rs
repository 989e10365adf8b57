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
    StableOffsetFetch(Vec<PartitionId>),
    /// From the member's producer, for its open transaction.
    TxnOffsetCommit(Vec<CommittedOffset>, TransactionKey, Identity),
    Program(MemberCall),
    /// Any other call, with the `group.instance.id` of its sender (KIP-345).
    Static(String, Box<GroupCall>),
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
    Program(MemberAnswer),
}

impl GroupCall {
    /// The same call from a sender that may be a static member.
    #[must_use]
    pub fn of_instance(self, instance: Option<&str>) -> GroupCall {
        match instance {
            Some(instance) => GroupCall::Static(instance.to_owned(), Box::new(self)),
            None => self,
        }
    }

    /// The sender's `group.instance.id`, and the call without it.
    pub fn parts(&self) -> (Option<&str>, &GroupCall) {
        match self {
            GroupCall::Static(instance, call) => (Some(instance), call),
            call => (None, call),
        }
    }

    /// The answer that goes with an error.
    fn empty_answer(&self) -> GroupAnswer {
        use {GroupAnswer as A, GroupCall as C, MemberCall as M};
        match self {
            C::Static(_, call) => call.empty_answer(),
            C::FindCoordinator | C::Program(M::FindCoordinator) => A::FindCoordinator(None),
            C::JoinGroup(_) | C::Program(M::Join(_)) => A::JoinGroup(Vec::new()),
            C::SyncGroup(_) | C::Program(M::Sync(_)) => A::SyncGroup(Vec::new()),
            C::Heartbeat | C::Program(M::Heartbeat) => A::Heartbeat,
            C::LeaveGroup | C::Program(M::Leave | M::Dismiss) => A::LeaveGroup,
            C::ConsumerGroupHeartbeat(..) | C::Program(M::Report(_)) => {
                A::ConsumerGroupHeartbeat(Vec::new(), Micros::ZERO)
            }
            C::OffsetCommit(_) | C::Program(M::Commit(_, None)) => A::OffsetCommit,
            C::TxnOffsetCommit(..) | C::Program(M::Commit(..)) => A::TxnOffsetCommit,
            C::OffsetFetch
            | C::StableOffsetFetch(_)
            | C::Program(M::FetchOffsets | M::FetchStableOffsets(_)) => A::OffsetFetch(Vec::new()),
            C::Program(M::Describe) => A::Program(MemberAnswer::Described(None)),
            C::Program(M::Delete) => A::Program(MemberAnswer::Deleted),
            C::Program(M::DeleteOffsets(_)) => A::Program(MemberAnswer::OffsetsDeleted(Vec::new())),
        }
    }
}

impl GroupAnswer {
    /// Kafka's names of the request and of the response.
    fn names(&self) -> (&'static str, &'static str) {
        use {GroupAnswer as A, MemberAnswer as M};
        macro_rules! names {
            ($api:literal) => {
                (concat!($api, "Request"), concat!($api, "Response"))
            };
        }
        match self {
            A::FindCoordinator(_) => names!("FindCoordinator"),
            A::JoinGroup(_) | A::Program(M::Joined(_)) => names!("JoinGroup"),
            A::SyncGroup(_) | A::Program(M::Synced(_)) => names!("SyncGroup"),
            A::Heartbeat => names!("Heartbeat"),
            A::LeaveGroup => names!("LeaveGroup"),
            A::ConsumerGroupHeartbeat(..) => names!("ConsumerGroupHeartbeat"),
            A::OffsetCommit => names!("OffsetCommit"),
            A::OffsetFetch(_) | A::Program(M::Offsets(..)) => names!("OffsetFetch"),
            A::TxnOffsetCommit => names!("TxnOffsetCommit"),
            A::Program(M::Described(_)) => names!("DescribeGroups"),
            A::Program(M::Deleted) => names!("DeleteGroups"),
            A::Program(M::OffsetsDeleted(_)) => names!("OffsetDelete"),
        }
    }
}

impl GroupRequest {
    /// Kafka's name of the request.
    pub fn name(&self) -> &'static str {
        self.call.empty_answer().names().0
    }

    /// Whether the sender leaves the group, in either protocol.
    pub fn leaves(&self) -> bool {
        match self.member_call() {
            MemberCall::Report(_) => self.generation < 0,
            call => matches!(call, MemberCall::Leave),
        }
    }

    /// A response that holds nothing but an error code.
    pub fn refusal(&self, error: ErrorCode) -> GroupResponse {
        GroupResponse { error, generation: NO_GENERATION, answer: self.call.empty_answer() }
    }
}

impl GroupResponse {
    /// Kafka's name of the response.
    pub fn name(&self) -> &'static str {
        self.answer.names().1
    }
}
