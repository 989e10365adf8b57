//! What a coordinator is asked, and what it answers.

use super::member::Member;
use super::{CommittedOffset, GroupId, GroupProtocol, MemberId, Subscription};
use crate::message::RequestId;
use crate::program::Handle;
use crate::time::Micros;
use crate::transaction::{Identity, TransactionKey};
use crate::types::PartitionId;

/// With KIP-848, the epoch of a static member that has left, and means to return (R10.16).
pub const AWAY: i32 = -2;

impl Handle {
    /// The words that a coordinator knows, each at the place of its handle.
    pub const WORDS: [&str; 4] = ["", "consumer", "range", "uniform"];
    pub const CONSUMER: Handle = Handle(1);
    pub const RANGE: Handle = Handle(2);
    pub const UNIFORM: Handle = Handle(3);
}

/// A committed offset with its metadata string.
pub type Commit = (CommittedOffset, Handle);

/// Who the sender of a call says that it is.
#[derive(Clone, Copy)]
pub(crate) struct Sender<'a> {
    pub request: RequestId,
    pub group: GroupId,
    pub id: MemberId,
    /// `group.instance.id`.
    pub instance: Option<&'a str>,
    /// With KIP-848, its member epoch.
    pub generation: i32,
}

#[derive(Clone, PartialEq, Eq, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum MemberCall {
    FindCoordinator,
    Join(Box<Join>),
    /// The leader's has the assignments.
    Sync(Vec<(MemberId, Share)>),
    Heartbeat,
    Leave,
    /// LeaveGroup from an administrator, who names a static member by its instance alone.
    Dismiss,
    /// ConsumerGroupHeartbeat. Epoch 0 joins, and a negative one leaves.
    Report(Box<Report>),
    /// At least one offset, perhaps in a transaction.
    Commit(Vec<Commit>, Option<(TransactionKey, Identity)>),
    FetchOffsets,
    /// Fails if one of these partitions has an offset in an open transaction.
    FetchStableOffsets(Vec<PartitionId>),
    Describe,
    Delete,
    DeleteOffsets(Vec<PartitionId>),
}

impl MemberCall {
    /// A commit of offsets that have no metadata.
    pub(crate) fn commit(
        offsets: &[CommittedOffset],
        transaction: Option<(TransactionKey, Identity)>,
    ) -> MemberCall {
        let commits = offsets.iter().map(|offset| (*offset, Handle::default()));
        MemberCall::Commit(commits.collect(), transaction)
    }
}

#[derive(Clone, PartialEq, Eq, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Join {
    pub offer: Offer,
    /// What the offer's bytes say; `None` if they aren't a consumer's subscription.
    pub topics: Option<Topics>,
    /// The partitions that a cooperative member keeps while it joins.
    pub owned: Vec<PartitionId>,
    pub session_timeout: Micros,
    /// Whether the session timeout has to be within the broker's limits.
    pub checks_session: bool,
    pub rebalance_timeout: Micros,
    pub newcomer: Option<Newcomer>,
}

/// How a client without a member id gets the one that its request was given.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum Newcomer {
    /// With `MEMBER_ID_REQUIRED`, and then it joins again (KIP-394). A static member needn't.
    AsksForId,
    JoinsAtOnce,
}

#[derive(Clone, PartialEq, Eq, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Offer {
    pub protocol_type: Handle,
    /// The name of each assignor with the member's subscription for it, the preferred one first.
    pub protocols: Vec<(Handle, Handle)>,
}

impl Offer {
    pub fn subscription(&self, assignor: Handle) -> Option<Handle> {
        self.protocols.iter().find(|(name, _)| *name == assignor).map(|(_, own)| *own)
    }
}

/// The topics that a member names.
#[derive(Clone, PartialEq, Eq, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum Topics {
    Named(Vec<String>),
    Of(Subscription),
}

/// A regular expression, and the names of the topics that it matches now.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Pattern {
    pub text: Handle,
    pub matches: Vec<String>,
}

/// What a member of the classic protocol is assigned.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Share {
    /// As the leader wrote it; `None` if there are only the partitions.
    pub bytes: Option<Handle>,
    /// Ascending.
    pub partitions: Vec<PartitionId>,
}

/// A heartbeat of KIP-848. `None` stands for what hasn't changed since the last one.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Report {
    pub topics: Option<Topics>,
    pub pattern: Option<Pattern>,
    /// `group.remote.assignor`.
    pub assignor: Option<Handle>,
    pub rack: Option<Handle>,
    pub rebalance_timeout: Option<Micros>,
    pub owned: Option<Vec<PartitionId>>,
}

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Joined {
    pub protocol_type: Handle,
    pub assignor: Handle,
    /// `None` if the coordinator assigns.
    pub leader: Option<MemberId>,
    /// Only the leader gets them.
    pub members: Vec<Member>,
    /// The static member whose assignment it takes over, so that nobody has to assign (R10.15).
    pub replaced: Option<MemberId>,
}

impl Joined {
    /// What the leader has to assign: each member's subscription, in the order of their ranges.
    pub(crate) fn subscriptions(&self) -> Vec<(MemberId, Subscription)> {
        let members = if self.replaced.is_some() { &[] } else { &self.members[..] };
        let entry = |index: usize| match members[index].topics {
            Some(Topics::Of(subscription)) => (members[index].id, subscription),
            _ => (members[index].id, Subscription::default()),
        };
        Member::ranked(members).into_iter().map(entry).collect()
    }
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct GroupDescription {
    pub id: GroupId,
    pub protocol: GroupProtocol,
    /// Kafka's name of the state.
    pub state: &'static str,
    pub generation: i32,
    pub protocol_type: Handle,
    pub assignor: Handle,
    pub members: Vec<Member>,
}
