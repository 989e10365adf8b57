//! Partitions that something has happened to.

use super::per_partition::PerPartition;
use highwater_protocol::{Event, PartitionId};

/// Partitions to be looked at next, each once.
#[derive(Clone, Debug, Default)]
pub(super) struct Touched {
    list: Vec<PartitionId>,
    marks: PerPartition<bool>,
}

impl Touched {
    #[inline(always)]
    pub(super) fn add(&mut self, partition: PartitionId) {
        if !core::mem::replace(self.marks.of(partition), true) {
            self.list.push(partition);
        }
    }

    /// Something has happened that may concern any of so many partitions.
    pub(super) fn add_all(&mut self, partitions: usize) {
        (0..partitions).for_each(|id| self.add(PartitionId(id as u16)));
    }

    pub(super) fn take(&mut self) -> Vec<PartitionId> {
        self.list.iter().for_each(|partition| *self.marks.of(*partition) = false);
        core::mem::take(&mut self.list)
    }
}

/// The partition whose log or role has changed with an event that is not routine.
pub(super) fn touched_by(event: &Event) -> Option<PartitionId> {
    match *event {
        Event::Truncated { partition, .. }
        | Event::LogLoaded { partition, .. }
        | Event::ReplicaDeleted { partition }
        | Event::ReplicaOffline { partition }
        | Event::ReplicaStranded { partition }
        | Event::BecameLeader { partition, .. }
        | Event::BecameFollower { partition, .. } => Some(partition),
        _ => None,
    }
}
