//! The records of `__consumer_offsets`, and reading them back (R10.3, R10.5).

use super::state::{Group, Member};
use super::{GroupProtocol, MemberId, Subscription};
use crate::internal::Content;
use crate::log::Records;
use crate::program::{Commit, Handle, Offer};
use crate::time::{Micros, Time};
use crate::types::{BatchKind, PartitionId};

/// What one batch says about a group.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum Record {
    Commit(Vec<Commit>),
    /// The whole membership.
    Members {
        generation: i32,
        protocol: GroupProtocol,
        members: Vec<StoredMember>,
    },
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct StoredMember {
    id: MemberId,
    epoch: i32,
    subscription: Subscription,
    session_timeout: Micros,
    rebalance_timeout: Micros,
    owned: Vec<PartitionId>,
    offer: Option<Offer>,
    assignment: Handle,
}

impl Record {
    /// How many offsets it takes in the log.
    pub(crate) fn count(&self) -> u32 {
        let count = match self {
            Record::Commit(offsets) => offsets.len(),
            Record::Members { members, .. } => {
                1 + members.iter().map(|it| 3 + it.owned.len()).sum::<usize>()
            }
        };
        count as u32
    }
}

impl Group {
    /// The membership, for the log.
    pub fn record(&self) -> Record {
        let stored = |member: &Member| {
            let Member { id, epoch, subscription, session_timeout, rebalance_timeout, .. } =
                *member;
            let owned = [&member.assigned[..], &member.revoking].concat();
            StoredMember {
                id,
                epoch,
                subscription,
                session_timeout,
                rebalance_timeout,
                owned,
                offer: member.offer.clone(),
                assignment: member.assignment,
            }
        };
        let members = self.members.iter().map(stored).collect();
        Record::Members { generation: self.generation, protocol: self.protocol, members }
    }
}

impl StoredMember {
    fn restored(&self) -> Member {
        let StoredMember { id, epoch, subscription, session_timeout, rebalance_timeout, .. } =
            *self;
        let assigned = self.owned.clone();
        Member {
            epoch,
            subscription,
            session_timeout,
            rebalance_timeout,
            assigned,
            offer: self.offer.clone(),
            assignment: self.assignment,
            ..Member::new(id)
        }
    }
}

/// The groups of a log, read to its end. Each member gets a new session from `now` on.
pub(crate) fn load(records: &Records, now: Time) -> Vec<Group> {
    let mut groups: Vec<Group> = Vec::new();
    let mut contents: Vec<_> = records.contents.iter().collect();
    for batch in records.iter() {
        if let BatchKind::Marker(decision) = batch.kind {
            for group in &mut groups {
                group.end_transaction(batch.producer_id, decision);
            }
        }
        let Some((_, content)) = contents.pop_if(|(last, _)| *last < batch.next_offset()) else {
            continue;
        };
        let Content::Group(id, record) = &**content else { continue };
        let group = Group::of(&mut groups, *id);
        match record {
            Record::Commit(offsets) if batch.kind.is_transactional() => {
                group.hold(batch.producer_id, offsets)
            }
            Record::Commit(offsets) => offsets.iter().for_each(|commit| group.store(*commit)),
            Record::Members { generation, protocol, members } => {
                let members = members.iter().map(StoredMember::restored).collect();
                group.restore(*generation, *protocol, members, now);
            }
        }
    }
    groups
}
