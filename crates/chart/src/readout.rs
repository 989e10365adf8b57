//! What the picture says at one instant, as data: for tooltips, and for tests.

mod groups;

pub use groups::GroupReadout;
pub(crate) use groups::{groups_at, total_lag};

use crate::charts::content::segments::{band, first_gain};
use crate::shapes::Class;
use highwater_protocol::{LeaderEpoch, NodeId, Offset, PartitionId, Time, order};
use highwater_series::committed;
use highwater_sim::{History, PartitionHistory, Process, ReplicaHistory, ReplicaState, Series};

/// Everything that the panels show of one partition at one instant.
#[derive(Clone, PartialEq, Debug)]
pub struct Readout {
    pub time: Time,
    /// The leader by the controller; `None` for nobody.
    pub leader: Option<NodeId>,
    /// Version of the leadership, -1 before the partition exists.
    pub leader_epoch: LeaderEpoch,
    /// The in-sync replicas by the controller, ascending.
    pub isr: Vec<NodeId>,
    pub min_insync_replicas: Option<i64>,
    /// As clients know it. A new leader's own can be lower.
    pub high_watermark: Option<Offset>,
    /// By broker id, ascending.
    pub replicas: Vec<ReplicaReadout>,
    /// Next offset to read of each consumer, in the order of the schedule; `None` for one that
    /// does not read this partition.
    pub positions: Vec<Option<Offset>>,
    /// In the order of the schedule; over all partitions.
    pub producers: Vec<ProducerReadout>,
    /// The consumer groups that read this partition, by id.
    pub groups: Vec<GroupReadout>,
    /// `None` until retention has deleted records.
    pub log_start_offset: Option<Offset>,
    /// `None` in a partition without transactions.
    pub last_stable_offset: Option<Offset>,
}

#[derive(Clone, PartialEq, Debug)]
pub struct ReplicaReadout {
    pub broker: NodeId,
    pub state: Option<ReplicaState>,
    /// How its band looks; `None` if it is not assigned. See [`band_name`](crate::band_name).
    pub band: Option<Class>,
    pub log_end_offset: Option<Offset>,
    pub high_watermark: Option<Offset>,
}

/// One producer at one instant, in records since the start of the run.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct ProducerReadout {
    /// Handed to `send`.
    pub produced: i64,
    pub acknowledged: i64,
    pub refused: i64,
    pub retries: i64,
}

/// What `history` says of `partition` at `time`; `None` if there is no such partition.
pub fn readout(history: &History, partition: PartitionId, time: Time) -> Option<Readout> {
    let found = history.partition(partition)?;
    let registration = found.change_at(time).map(|(.., change)| &change.registration);
    let mut isr = registration.map_or_else(Vec::new, |r| r.isr.clone());
    order::sort(&mut isr);
    let count = |series: &Series| series.at(time).unwrap_or(0);
    Some(Readout {
        time,
        leader: registration.and_then(|r| r.leader),
        leader_epoch: registration.map_or(-1, |r| r.leader_epoch),
        isr,
        min_insync_replicas: found.min_insync_replicas.at(time),
        high_watermark: high_watermark(found, time),
        replicas: found.replicas.iter().map(|r| replica_at(history, r, time)).collect(),
        positions: history
            .consumers
            .iter()
            .map(|c| c.positions.iter().find(|p| p.0 == partition).and_then(|p| p.1.at(time)))
            .collect(),
        producers: history
            .producers
            .iter()
            .map(|producer| ProducerReadout {
                produced: count(&producer.produced),
                acknowledged: count(&producer.acknowledged),
                refused: count(&producer.refused),
                retries: count(&producer.retries),
            })
            .collect(),
        groups: groups_at(history, partition, time),
        log_start_offset: history.log_start(partition).and_then(|start| start.at(time)),
        last_stable_offset: history
            .last_stable(partition)
            .and_then(|own| committed::drawn(found, own, time)),
    })
}

/// The leader at an instant, and when it was elected.
pub(crate) fn election(partition: &PartitionHistory, time: Time) -> Option<(NodeId, Time)> {
    let changes = partition.changes_until(time);
    let leader = changes.last()?.2.registration.leader?;
    let led = changes.iter().rev().take_while(|it| it.2.registration.leader == Some(leader));
    Some((leader, led.last()?.0))
}

/// No more is committed than a new leader holds, unless it has failed. The history has that only
/// from when the leader hears of its election.
pub(crate) fn high_watermark(partition: &PartitionHistory, time: Time) -> Option<Offset> {
    let marks = &partition.high_watermark;
    let since = marks.get(marks.count_until(time).checked_sub(1)?).0;
    let mark = committed::drawn(partition, marks, time)?;
    let new_leaders_end = || {
        let (leader, elected) = election(partition, time).filter(|it| it.1 > since)?;
        let own = partition.replica(leader)?;
        let [first, end] = [elected, time].map(|at| own.states.partition_point(|it| it.0 <= at));
        let states = &own.states[first.saturating_sub(1)..end];
        let has_failed = states.iter().any(|it| it.1.process == Process::Down);
        (!has_failed).then(|| own.log_end_offset.at(time).unwrap_or(0))
    };
    Some(new_leaders_end().map_or(mark, |end| end.min(mark)))
}

fn replica_at(history: &History, replica: &ReplicaHistory, time: Time) -> ReplicaReadout {
    let after = replica.states.partition_point(|state| state.0 <= time);
    let current = after.checked_sub(1);
    let class = |i: usize| {
        let (since, state) = replica.states[i];
        band(history, state, first_gain(replica, since, Time::NEVER) <= time)
    };
    ReplicaReadout {
        broker: replica.broker,
        state: current.map(|i| replica.states[i].1),
        band: current.and_then(class),
        log_end_offset: replica.log_end_offset.at(time),
        high_watermark: replica.high_watermark.at(time),
    }
}

/// The changes of leader and ISR of a partition: from when, leader, its epoch, sorted ISR.
pub(crate) fn leaderships(
    partition: &PartitionHistory,
) -> impl Iterator<Item = (Time, Option<NodeId>, LeaderEpoch, Vec<NodeId>)> {
    partition.changes.iter().map(|(time, _, change)| {
        let mut isr = change.registration.isr.clone();
        order::sort(&mut isr);
        (*time, change.registration.leader, change.registration.leader_epoch, isr)
    })
}
