//! How each consumer group stands, apart from the records that the ledger counts: whether it could
//! read and commit at all, and how far it has come. These are the released copies of what the
//! ledger's `GroupHealth` has.

use highwater_protocol::{ErrorCode, FactId, Micros, Offset, PartitionId, Time};
use highwater_sim::Run;
use highwater_sim::history::{GroupPartition, Interval};
use highwater_sim::ledger::Ledger;
use highwater_sim::ledger::harms::{self, GroupHealth};

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Standing {
    /// Since when it has lacked a coordinator, if no member ever got a position.
    pub never_read: Option<Time>,
    /// In order of time, like `rewinds`.
    pub failures: Vec<Failure>,
    pub rewinds: Vec<Rewind>,
    /// When a committed offset stood still because commits failed or hung, outside of outages.
    pub stuck: Vec<(PartitionId, Interval)>,
    /// How many committed records wait at the end, where a member reads but doesn't keep up.
    pub behind: Vec<(PartitionId, u64)>,
    /// The committed offset and the leader's log end, where the first is greater at the end.
    pub beyond: Vec<(PartitionId, Offset, Offset)>,
    /// The lag in all partitions at the end; `None` without a committed offset.
    pub lag: Option<Offset>,
}

/// A member's application got an error, and no longer reads a partition.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Failure {
    pub time: Time,
    /// Its index in the schedule.
    pub consumer: u16,
    pub partition: PartitionId,
    pub error: ErrorCode,
}

/// A new coordinator found a lower committed offset than the last one had, or none.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Rewind {
    pub time: Time,
    pub fact: FactId,
    pub partition: PartitionId,
    pub from: Offset,
    pub to: Option<Offset>,
}

impl Standing {
    /// By group id.
    pub fn of(run: &Run, ledger: &Ledger) -> Vec<Standing> {
        let failure = |harms::Failure { time, consumer, partition, error }| Failure {
            time,
            consumer,
            partition,
            error,
        };
        let rewind = |harms::Rewind { time, fact, partition, from, to }| Rewind {
            time,
            fact,
            partition,
            from,
            to,
        };
        let standing = |health: GroupHealth| Standing {
            never_read: health.never_read,
            failures: health.failures.into_iter().map(failure).collect(),
            rewinds: health.rewinds.into_iter().map(rewind).collect(),
            stuck: health.stuck,
            behind: health.behind,
            beyond: health.beyond,
            lag: health.lag,
        };
        GroupHealth::of(run, ledger).into_iter().map(standing).collect()
    }

    /// How long committed offsets stood still, in the partition where that was longest.
    pub fn time_stuck(&self) -> Micros {
        GroupHealth { stuck: self.stuck.clone(), ..GroupHealth::default() }.time_stuck()
    }
}

/// Whether a partition is one of `__consumer_offsets`, and so none of the user's own.
pub fn holds_offsets(run: &Run, partition: PartitionId) -> bool {
    run.history().groups.iter().any(|group| group.offsets_partition == Some(partition))
}

/// The member that has a partition at a time, by its index in the schedule.
pub fn owner_at(partition: &GroupPartition, time: Time) -> Option<u16> {
    harms::owner_at(partition, time)
}
