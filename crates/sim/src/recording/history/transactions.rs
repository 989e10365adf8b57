//! Transactions over time.

use super::History;
use crate::recording::series::Series;
use highwater_protocol::transaction::{Ending, TransactionState};
use highwater_protocol::{PartitionId, Time};

/// One transactional id, as its coordinators saw it.
#[derive(Clone, Debug, Default)]
pub struct TransactionHistory {
    /// Its partition of `__transaction_state`; `None` if that topic couldn't be created.
    pub partition: Option<PartitionId>,
    pub states: Vec<(Time, TransactionState)>,
}

/// One transaction of an application.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct TransactionSpan {
    /// The value of its first record.
    pub first: u64,
    pub began: Time,
    pub ended: Option<(Time, Ending)>,
}

impl TransactionHistory {
    pub fn state_at(&self, time: Time) -> Option<TransactionState> {
        let until = self.states.partition_point(|(since, _)| *since <= time);
        self.states[..until].last().map(|(_, state)| *state)
    }
}

impl History {
    /// A partition's last stable offset; `None` where that is always the high watermark.
    pub fn last_stable(&self, id: PartitionId) -> Option<&Series> {
        let index = self.last_stable.binary_search_by_key(&id, |(own, _)| *own).ok()?;
        Some(&self.last_stable[index].1)
    }

    /// Whether a partition holds a group or a transactional id.
    pub fn is_internal(&self, id: PartitionId) -> bool {
        self.groups.iter().any(|group| group.offsets_partition == Some(id))
            || self.transactions.iter().any(|own| own.partition == Some(id))
            || self.partition(id).is_some_and(|own| self.program.internal.contains(&own.topic))
    }
}
