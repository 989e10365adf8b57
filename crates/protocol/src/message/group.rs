//! Requests of consumers to the coordinator of their group.

#[cfg(feature = "serde")]
mod stored;

use crate::error_code::ErrorCode;
use crate::group::calls::Sender;
use crate::group::{GroupKey, MemberId, NO_GENERATION};
use crate::message::RequestId;
use crate::program::{Commit, GroupDescription, Joined, MemberCall, Share};
use crate::time::Micros;
use crate::types::{NodeId, PartitionId};

#[derive(Clone, PartialEq, Eq, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
#[cfg_attr(feature = "serde", serde(from = "stored::Request", into = "stored::Request"))]
pub struct GroupRequest {
    pub group: GroupKey,
    pub member: MemberId,
    /// The sender's `group.instance.id` (KIP-345).
    pub instance: Option<String>,
    /// The generation that the sender belongs to; with KIP-848, its member epoch.
    pub generation: i32,
    pub call: MemberCall,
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
    JoinGroup(Joined),
    SyncGroup(Share),
    Heartbeat,
    LeaveGroup,
    /// The partitions that the member may have, and the time until its next heartbeat.
    ConsumerGroupHeartbeat(Vec<PartitionId>, Micros),
    OffsetCommit,
    /// All offsets of the group, ascending by partition, and the partitions that have an offset in
    /// an open transaction (R11.8).
    OffsetFetch(Vec<Commit>, Vec<PartitionId>),
    TxnOffsetCommit,
    /// `None` if the coordinator knows no such group.
    DescribeGroups(Option<GroupDescription>),
    DeleteGroups,
    /// With the partitions that keep their offsets, because a member subscribes to them.
    OffsetDelete(Vec<PartitionId>),
}

impl GroupAnswer {
    /// The answer that goes with an error.
    fn empty(call: &MemberCall) -> GroupAnswer {
        match call {
            MemberCall::FindCoordinator => Self::FindCoordinator(None),
            MemberCall::Join(_) => Self::JoinGroup(Joined::default()),
            MemberCall::Sync(_) => Self::SyncGroup(Share::default()),
            MemberCall::Heartbeat => Self::Heartbeat,
            MemberCall::Leave | MemberCall::Dismiss => Self::LeaveGroup,
            MemberCall::Report(_) => Self::ConsumerGroupHeartbeat(Vec::new(), Micros::ZERO),
            MemberCall::Commit(_, None) => Self::OffsetCommit,
            MemberCall::Commit(..) => Self::TxnOffsetCommit,
            MemberCall::FetchOffsets | MemberCall::FetchStableOffsets(_) => {
                Self::OffsetFetch(Vec::new(), Vec::new())
            }
            MemberCall::Describe => Self::DescribeGroups(None),
            MemberCall::Delete => Self::DeleteGroups,
            MemberCall::DeleteOffsets(_) => Self::OffsetDelete(Vec::new()),
        }
    }

    /// Kafka's names of the request and of the response.
    fn names(&self) -> (&'static str, &'static str) {
        macro_rules! names {
            ($api:literal) => {
                (concat!($api, "Request"), concat!($api, "Response"))
            };
        }
        match self {
            Self::FindCoordinator(_) => names!("FindCoordinator"),
            Self::JoinGroup(_) => names!("JoinGroup"),
            Self::SyncGroup(_) => names!("SyncGroup"),
            Self::Heartbeat => names!("Heartbeat"),
            Self::LeaveGroup => names!("LeaveGroup"),
            Self::ConsumerGroupHeartbeat(..) => names!("ConsumerGroupHeartbeat"),
            Self::OffsetCommit => names!("OffsetCommit"),
            Self::OffsetFetch(..) => names!("OffsetFetch"),
            Self::TxnOffsetCommit => names!("TxnOffsetCommit"),
            Self::DescribeGroups(_) => names!("DescribeGroups"),
            Self::DeleteGroups => names!("DeleteGroups"),
            Self::OffsetDelete(_) => names!("OffsetDelete"),
        }
    }
}

impl GroupRequest {
    /// Kafka's name of the request.
    pub(crate) fn name(&self) -> &'static str {
        GroupAnswer::empty(&self.call).names().0
    }

    pub(crate) fn sender(&self, request: RequestId) -> Sender<'_> {
        Sender {
            request,
            group: self.group.id,
            id: self.member,
            instance: self.instance.as_deref(),
            generation: self.generation,
        }
    }

    /// A response that holds nothing but an error code.
    pub(crate) fn refusal(&self, error: ErrorCode) -> GroupResponse {
        GroupResponse { error, generation: NO_GENERATION, answer: GroupAnswer::empty(&self.call) }
    }
}

impl GroupResponse {
    /// Kafka's name of the response.
    pub(crate) fn name(&self) -> &'static str {
        self.answer.names().1
    }

    /// The error as the modelled clients take it: to a commit, a missing group is a missing member.
    pub(crate) fn client_error(&self) -> ErrorCode {
        match (&self.answer, self.error) {
            (
                GroupAnswer::OffsetCommit | GroupAnswer::TxnOffsetCommit,
                ErrorCode::GroupIdNotFound,
            ) => ErrorCode::UnknownMemberId,
            (_, error) => error,
        }
    }
}
