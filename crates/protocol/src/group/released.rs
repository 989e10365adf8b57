//! Converts the calls of the released interface when they reach a coordinator, and their responses
//! when they leave it.

use super::calls::{Address, Sender};
use super::member::Member;
use super::{CommittedOffset, NO_GENERATION, Subscription};
use crate::error_code::ErrorCode;
use crate::message::{GroupAnswer, GroupCall, GroupRequest, GroupResponse, Joining, RequestId};
use crate::program::{
    Handle, Join, Joined, MemberAnswer, MemberCall, Newcomer, Offer, Report, Share, Topics,
};

impl GroupRequest {
    pub(crate) fn sender(&self, request: RequestId) -> Sender<'_> {
        let (instance, call) = self.call.parts();
        let address = Address { request, is_released: !matches!(call, GroupCall::Program(_)) };
        // The released OffsetFetch has no member epoch, like Kafka's before version 9.
        let generation =
            if matches!(call, GroupCall::OffsetFetch) { NO_GENERATION } else { self.generation };
        Sender { address, group: self.group.id, id: self.member, instance, generation }
    }

    pub(crate) fn member_call(&self) -> MemberCall {
        self.converted(&self.call)
    }

    fn converted(&self, call: &GroupCall) -> MemberCall {
        let commit = |offsets: &[CommittedOffset], transaction| {
            let commits = offsets.iter().map(|offset| (*offset, Handle::default()));
            MemberCall::Commit(commits.collect(), transaction)
        };
        match call {
            GroupCall::Program(call) => call.clone(),
            GroupCall::Static(_, call) => self.converted(call),
            GroupCall::FindCoordinator => MemberCall::FindCoordinator,
            GroupCall::JoinGroup(joining) => MemberCall::Join(Box::new(self.join(joining))),
            GroupCall::SyncGroup(all) => {
                let share = |(id, partitions)| (id, Share { bytes: None, partitions });
                MemberCall::Sync(all.iter().cloned().map(share).collect())
            }
            GroupCall::Heartbeat => MemberCall::Heartbeat,
            GroupCall::LeaveGroup => MemberCall::Leave,
            GroupCall::ConsumerGroupHeartbeat(joining, owned) => {
                MemberCall::Report(Box::new(Report {
                    topics: Some(Topics::Of(joining.subscription)),
                    rebalance_timeout: Some(joining.rebalance_timeout),
                    owned: Some(owned.clone()),
                    ..Report::default()
                }))
            }
            GroupCall::OffsetCommit(offsets) => commit(offsets, None),
            GroupCall::TxnOffsetCommit(offsets, key, producer) => {
                commit(offsets, Some((*key, *producer)))
            }
            GroupCall::OffsetFetch => MemberCall::FetchOffsets,
            GroupCall::StableOffsetFetch(wanted) => MemberCall::FetchStableOffsets(wanted.clone()),
        }
    }

    /// The sender brings its own id. A static one shows by its generation that it has used that id.
    fn join(&self, joining: &Joining) -> Join {
        let is_known = self.call.parts().0.is_some() && self.generation > 0;
        let protocols = vec![(Handle::RANGE, Handle::default())];
        Join {
            offer: Offer { protocol_type: Handle::CONSUMER, protocols },
            topics: Some(Topics::Of(joining.subscription)),
            owned: Vec::new(),
            session_timeout: joining.session_timeout,
            checks_session: false,
            rebalance_timeout: joining.rebalance_timeout,
            newcomer: (!is_known).then_some(Newcomer::JoinsAtOnce),
        }
    }
}

impl Address {
    /// A response in the form of its request.
    pub fn fit(self, mut response: GroupResponse) -> GroupResponse {
        if !self.is_released {
            return response;
        }
        response.answer = match response.answer {
            GroupAnswer::Program(MemberAnswer::Joined(joined)) => members_of(&joined),
            GroupAnswer::Program(MemberAnswer::Synced(own)) => {
                GroupAnswer::SyncGroup(own.partitions)
            }
            GroupAnswer::Program(MemberAnswer::Offsets(all, _)) => {
                GroupAnswer::OffsetFetch(all.iter().map(|(offset, _)| *offset).collect())
            }
            commit @ (GroupAnswer::OffsetCommit | GroupAnswer::TxnOffsetCommit)
                if response.error == ErrorCode::GroupIdNotFound =>
            {
                response.error = ErrorCode::UnknownMemberId;
                commit
            }
            other => other,
        };
        response
    }
}

/// The released answer has no instance ids, so it lists the members in the order of their ranges.
fn members_of(joined: &Joined) -> GroupAnswer {
    let members = if joined.replaced.is_some() { &[] } else { &joined.members[..] };
    let entry = |index: usize| match members[index].topics {
        Some(Topics::Of(subscription)) => (members[index].id, subscription),
        _ => (members[index].id, Subscription::default()),
    };
    GroupAnswer::JoinGroup(Member::ranked(members).into_iter().map(entry).collect())
}
