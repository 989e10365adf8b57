//! The rows of the stage: one a broker, logs aligned by offset.

use super::log::{Part, Segment, agree_up_to, segments};
use super::status::Status;
use crate::engine::Done;
use highwater_protocol::broker::ReplicaView;
use highwater_protocol::{Offset, PartitionId, Time};
use highwater_sim::history::PartitionHistory;
use highwater_sim::view::BrokerView;
use highwater_sim::{ClusterView, Process, ReplicaState, Role};

/// One broker's row.
pub struct Lane<'a> {
    pub broker: &'a BrokerView,
    /// Its log of the partition, if it has one.
    pub log: Option<&'a ReplicaView>,
    pub segments: Vec<Segment>,
    pub status: Status,
    /// Since when it looks the same.
    pub since: Time,
}

impl Lane<'_> {
    /// The segments that differ from the leader's log.
    pub fn differing(&self) -> impl Iterator<Item = &Segment> {
        self.segments.iter().filter(|segment| segment.part == Part::Differs)
    }

    /// Whether only the process of the broker can be shown.
    pub fn is_bare(&self) -> bool {
        self.status == Status::NoReplica && self.log.is_none()
    }
}

/// The rows of a partition with this high watermark, ascending by the brokers' ids.
pub fn lanes<'a>(
    view: &'a ClusterView,
    done: &Done,
    partition: PartitionId,
    high_watermark: Offset,
) -> Vec<Lane<'a>> {
    let (history, lost) = (done.run.history(), |epoch| done.lost_offsets(partition, epoch));
    let reference = leaders_log(view, partition);
    let read = highwater_chart::readout(history, partition, view.time);
    let lane = |broker: &'a BrokerView| {
        let log = log_of(broker, partition);
        let other = log.zip(reference).filter(|(log, leader)| !std::ptr::eq(*log, *leader));
        let agrees_to = other.and_then(|(log, leader)| {
            let at = agree_up_to(log.records.iter(), leader.records.iter())?;
            Some(departs(log, leader, at))
        });
        let (since, state) = state_at(history.partition(partition), broker, view.time);
        let mut replicas = read.iter().flat_map(|read| &read.replicas);
        let band = replicas.find(|it| it.broker == broker.broker).and_then(|it| it.band);
        let believes = log.filter(|log| log.is_leader).map(|log| log.leader_epoch);
        Lane {
            broker,
            log,
            segments: log
                .map_or_else(Vec::new, |log| segments(log, high_watermark, agrees_to, &lost)),
            status: match is_offline(broker, partition) && state.role != Role::Unassigned {
                true => Status::Offline,
                false => Status::new(state, band, believes),
            },
            since,
        }
    };
    view.brokers.iter().map(lane).collect()
}

/// Whether a process runs without its replica, since the disk of a log directory has failed.
fn is_offline(broker: &BrokerView, partition: PartitionId) -> bool {
    let runs = matches!(broker.process, Process::Running | Process::Stopping);
    let failed = || broker.log_dirs.iter().any(|dir| dir.failed);
    let is_without = || log_of(broker, partition).is_none();
    runs && (broker.offline.contains(&partition) || (failed() && is_without()))
}

/// From where on a log differs. One that merely goes on where the leader's ends differs too, unless
/// both are of one epoch: then the picture caught the leader's log a moment behind.
fn departs(log: &ReplicaView, leader: &ReplicaView, agrees: Offset) -> Offset {
    let last = |r: &ReplicaView| r.epochs.last().map(|(epoch, _)| *epoch);
    let ahead_only = agrees == leader.log_end_offset && last(log) == last(leader);
    if ahead_only { log.log_end_offset } else { agrees }
}

fn log_of(broker: &BrokerView, partition: PartitionId) -> Option<&ReplicaView> {
    broker.replicas.iter().find(|replica| replica.partition == partition)
}

/// The log of a partition's leader, if it has one.
pub fn leaders_log(view: &ClusterView, partition: PartitionId) -> Option<&ReplicaView> {
    let leader = view.metadata.partition(partition)?.leader;
    let broker = view.brokers.iter().find(|broker| Some(broker.broker) == leader)?;
    log_of(broker, partition)
}

/// What the history says of a broker's replica, and since when it looks the same; a broker that was
/// never one is not assigned.
fn state_at(
    recorded: Option<&PartitionHistory>,
    broker: &BrokerView,
    time: Time,
) -> (Time, ReplicaState) {
    let states = recorded.and_then(|p| p.replica(broker.broker)).map(|r| &r.states);
    let past = states.map_or(&[][..], |s| &s[..s.partition_point(|(at, _)| *at <= time)]);
    let Some((mut since, state)) = past.last().copied() else {
        let none = ReplicaState {
            process: broker.process,
            fenced: false,
            offline: false,
            role: Role::Unassigned,
        };
        return (Time::ZERO, none);
    };
    let looks = |state| Status::new(state, None, None).name();
    // A broker that was paused or down can have been in the ISR all the time.
    let is_same = |earlier: ReplicaState| match looks(state) == Status::InSync.name() {
        true => matches!(earlier.role, Role::Leader | Role::InSync),
        false => looks(earlier) == looks(state),
    };
    for (at, _) in past.iter().rev().take_while(|(_, earlier)| is_same(*earlier)) {
        since = *at;
    }
    (since, state)
}
