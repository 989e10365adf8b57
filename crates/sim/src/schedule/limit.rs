//! The limits that a script sets for its clients. They judge a run, and don't change it.

use crate::ledger::harms::Owner;

/// What a limit is on.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum LimitMeasure {
    /// The longest single outage of a producer, a consumer or a group.
    Outage,
    P99Latency,
    MaxLatency,
    /// The highest value of [`crate::history::GroupHistory::lag`].
    MaxLag,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct ClientLimit {
    pub measure: LimitMeasure,
    pub owner: Owner,
    /// The index of a producer or consumer in the schedule, or the id of a group.
    pub of: u16,
    /// Microseconds; records for a lag.
    pub bound: u64,
    /// Whether the bound itself is allowed.
    pub is_inclusive: bool,
}

impl ClientLimit {
    /// The least value that it doesn't allow.
    pub fn too_much(&self) -> u64 {
        self.bound.saturating_add(self.is_inclusive.into())
    }
}
