//! The records of `__consumer_offsets`, and reading them back (R10.3, R10.5).

use super::GroupProtocol;
use super::member::Member;
use super::state::Group;
use crate::internal::Content;
use crate::log::Records;
use crate::order;
use crate::program::{Commit, Handle};
use crate::time::Time;
use crate::types::{BatchKind, PartitionId};

/// What one batch says about a group.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum Record {
    Commit(Vec<Commit>),
    Members(Membership),
    /// Tombstones of the offsets of these partitions (R10.7).
    OffsetsDeleted(Vec<PartitionId>),
    /// The tombstone of the group and all its offsets.
    Deleted,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Membership {
    generation: i32,
    protocol: GroupProtocol,
    protocol_type: Handle,
    members: Vec<Member>,
}

impl Record {
    /// How many offsets it takes in the log.
    pub(crate) fn count(&self) -> u32 {
        let count = match self {
            Record::Commit(offsets) => offsets.len(),
            Record::Members(Membership { members, .. }) => {
                1 + members.iter().map(|it| 3 + it.assigned.len()).sum::<usize>()
            }
            Record::OffsetsDeleted(partitions) => partitions.len(),
            Record::Deleted => 1,
        };
        count as u32
    }
}

impl Group {
    /// The membership, for the log.
    pub(crate) fn record(&self) -> Record {
        let Group { generation, protocol, protocol_type, .. } = *self;
        let members = self.members.iter().map(Member::stored).collect();
        Record::Members(Membership { generation, protocol, protocol_type, members })
    }

    /// Takes over a membership that was read from the log.
    fn restore(&mut self, stored: &Membership, now: Time) {
        self.begin_with(stored.protocol, stored.protocol_type);
        (self.generation, self.members) = (stored.generation, stored.members.clone());
        for member in &mut self.members {
            order::sort(&mut member.assigned);
            member.target.clone_from(&member.assigned);
            member.renew_session(now);
        }
        match self.protocol {
            GroupProtocol::Classic => self.assignor = self.elect_assignor().unwrap_or_default(),
            GroupProtocol::Consumer => self.compute_targets(),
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
            Record::Members(stored) => group.restore(stored, now),
            Record::OffsetsDeleted(partitions) => group.forget(&|id| partitions.contains(&id)),
            Record::Deleted => groups.retain(|group| group.id != *id),
        }
    }
    groups
}
