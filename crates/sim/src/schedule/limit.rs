//! The limits that a script sets for its clients. They judge a run, and don't change it.

use crate::ledger::harms::{Kind, Owner};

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
    /// The harm of a run that exceeds it.
    pub fn kind(&self) -> Kind {
        match (self.measure, self.owner) {
            (LimitMeasure::Outage, Owner::Producer) => Kind::WriteLimit,
            (LimitMeasure::Outage, Owner::Consumer) => Kind::ReadLimit,
            (LimitMeasure::Outage, _) => Kind::IdleLimit,
            (LimitMeasure::P99Latency, _) => Kind::P99Limit,
            (LimitMeasure::MaxLatency, _) => Kind::LatencyLimit,
            (LimitMeasure::MaxLag, _) => Kind::LagLimit,
        }
    }

    /// The least value that it doesn't allow.
    pub fn too_much(&self) -> u64 {
        self.bound.saturating_add(self.is_inclusive.into())
    }
}
