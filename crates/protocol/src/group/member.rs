//! One member as its coordinator knows it.

use super::calls::Sender;
use super::{Departure, MemberId};
use crate::message::RequestId;
use crate::metadata::MetadataImage;
use crate::order;
use crate::program::{Handle, Offer, Pattern, Topics};
use crate::time::{Micros, Time};
use crate::types::PartitionId;

/// A member of either protocol. Its lists of partitions ascend.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Member {
    pub id: MemberId,
    /// `group.instance.id`.
    pub instance: Option<String>,
    /// `None` if it is no consumer, or its subscription can't be read.
    pub topics: Option<Topics>,
    pub assigned: Vec<PartitionId>,
    pub(super) session_timeout: Micros,
    pub(super) rebalance_timeout: Micros,
    pub(super) expires: Time,
    /// When its next step in a rebalance is overdue.
    pub(super) acts_by: Time,

    /// `None` if it doesn't speak the classic protocol.
    pub offer: Option<Offer>,
    /// Classic: `assigned`, as the leader wrote it.
    pub assignment: Option<Handle>,
    /// Classic: whether it has joined in this rebalance, or waits for its assignment.
    pub(super) is_waiting: bool,
    /// Classic: the JoinGroup or SyncGroup that it waits with, unless that was refused.
    pub(super) request: Option<RequestId>,

    /// This field and the next ones are those of KIP-848.
    pub epoch: i32,
    pub(super) previous_epoch: i32,
    pub pattern: Pattern,
    pub rack: Option<Handle>,
    pub(super) assignor: Option<Handle>,
    /// The partitions of each topic that it subscribes to, when the targets were computed.
    pub(super) wanted: Vec<Vec<PartitionId>>,
    pub target: Vec<PartitionId>,
    pub(super) revoking: Vec<PartitionId>,
    /// The epoch in which it got each partition that it holds (KIP-1251).
    pub(super) held_since: Vec<(PartitionId, i32)>,
}

impl Member {
    pub(super) fn new(sender: Sender) -> Member {
        Member {
            id: sender.id,
            instance: sender.instance.map(str::to_owned),
            topics: None,
            assigned: Vec::new(),
            session_timeout: Micros::ZERO,
            rebalance_timeout: Micros::ZERO,
            expires: Time::NEVER,
            acts_by: Time::NEVER,
            offer: None,
            assignment: None,
            is_waiting: false,
            request: None,
            epoch: 0,
            previous_epoch: 0,
            pattern: Pattern::default(),
            rack: None,
            assignor: None,
            wanted: Vec::new(),
            target: Vec::new(),
            revoking: Vec::new(),
            held_since: Vec::new(),
        }
    }

    /// What the log keeps of it.
    pub(super) fn stored(&self) -> Member {
        let mut own = self.clone();
        (own.is_waiting, own.request, own.acts_by) = (false, None, Time::NEVER);
        own.assigned.append(&mut own.revoking);
        own.target = Vec::new();
        own
    }

    pub(super) fn renew_session(&mut self, now: Time) {
        self.expires = now + self.session_timeout;
    }

    /// Its partitions, with those that it has yet to give up.
    pub fn held(&self) -> Vec<PartitionId> {
        order::distinct([&self.assigned[..], &self.revoking].concat())
    }

    pub(super) fn holds(&self, partition: &PartitionId) -> bool {
        self.assigned.binary_search(partition).is_ok() || self.revoking.contains(partition)
    }

    pub(super) fn has_its_target(&self) -> bool {
        self.assigned == self.target && self.revoking.is_empty()
    }

    /// The epoch in which it got a partition.
    pub(super) fn epoch_of(&self, partition: PartitionId) -> Option<i32> {
        self.held_since.iter().find(|it| it.0 == partition).map(|it| it.1)
    }

    /// When it is removed unless something happens, and why. One that waits for the coordinator
    /// sends no heartbeats, and needs none.
    pub(super) fn departure(&self) -> (Time, Departure) {
        let session = if self.is_waiting { Time::NEVER } else { self.expires };
        (session, Departure::SessionTimeout).min((self.acts_by, Departure::RebalanceTimeout))
    }

    /// The partitions of each topic that it subscribes to.
    pub(super) fn subscribed(&self, image: &MetadataImage) -> Vec<Vec<PartitionId>> {
        let names = match &self.topics {
            Some(Topics::Of(one)) => {
                return vec![one.partitions().filter(|id| !image.has_deleted(*id)).collect()];
            }
            Some(Topics::Named(names)) => &names[..],
            None => &[],
        };
        let mut topics = Vec::new();
        for topic in
            names.iter().chain(&self.pattern.matches).filter_map(|it| image.topic_named(it))
        {
            if !topics.contains(&topic.partitions) {
                topics.push(topic.partitions.clone());
            }
        }
        topics
    }

    /// The indices of members in the order in which they get ranges: static ones by their instance
    /// ids, so that a restart changes nothing, and then the others.
    pub(super) fn ranked(members: &[Member]) -> Vec<usize> {
        let mut indices: Vec<usize> = (0..members.len()).collect();
        order::sort_by_key(&mut indices, |index| {
            let Member { instance, id, .. } = &members[*index];
            (instance.is_none(), instance, *id)
        });
        indices
    }
}
