//! The states that a replica goes through, and what they are called.

use crate::claims::OfReplica;
use crate::frame::Frame;
use crate::shapes::Class;
use highwater_protocol::{Event, LeaderEpoch, NodeId, PartitionId, Time};
use highwater_sim::{History, PartitionHistory, Process, ReplicaHistory, ReplicaState, Role};

/// A stretch of time in which a replica's row looks the same.
#[derive(Clone, Copy, PartialEq, Debug)]
pub(crate) struct Segment {
    pub from: Time,
    pub to: Time,
    pub class: Class,
    pub epoch: Option<LeaderEpoch>,
    /// Changes within it, where they are too dense to draw.
    pub changes: usize,
    /// The full disk, the recovery or the throttle behind it.
    pub holdup: Option<Event>,
}

/// Whether any replica of the partition is ever in another state than at first.
pub(crate) fn has_changes(partition: &PartitionHistory) -> bool {
    partition.changes.len() > 1 || partition.replicas.iter().any(|it| it.states.len() > 1)
}

/// How a replica's row looks in `state`; `None` if it is not assigned. `gains` says whether its log
/// has grown since the state began.
pub(crate) fn band(history: &History, state: ReplicaState, gains: bool) -> Option<Class> {
    let in_isr = match state.role {
        Role::Unassigned => return None,
        Role::Leader | Role::InSync => true,
        Role::OutOfSync => false,
    };
    let leads = state.role == Role::Leader;
    Some(match state.process {
        Process::Down if leads => Class::DownLeader,
        Process::Down if in_isr => Class::DownInSync,
        Process::Down => Class::Down,
        Process::Paused if leads => Class::PausedLeader,
        Process::Paused if in_isr => Class::PausedInSync,
        Process::Paused => Class::Paused,
        Process::Starting if in_isr => Class::StartingInSync,
        Process::Starting => Class::Starting,
        Process::Running | Process::Stopping if state.offline => Class::Offline,
        Process::Stopping => Class::Stopping,
        Process::Running if leads => Class::Leader,
        // ZooKeeper fences nobody: the broker's node is gone.
        Process::Running if state.fenced && history.zookeeper.is_some() => Class::Unregistered,
        Process::Running if state.fenced => Class::Fenced,
        Process::Running if in_isr => Class::InSync,
        Process::Running if gains => Class::CatchingUp,
        Process::Running => Class::OutOfSync,
    })
}

/// When the replica's log first grew after `from` and before `to`; `to` if it did not.
pub(crate) fn first_gain(replica: &ReplicaHistory, from: Time, to: Time) -> Time {
    let log = &replica.log_end_offset;
    let mut before = log.at(from).unwrap_or(0);
    for (time, end) in log.range(log.count_until(from)..log.len()) {
        if time >= to {
            break;
        }
        if end > before {
            return time;
        }
        before = end;
    }
    to
}

/// The stretches of a replica's row within the window; those narrower than a pixel put together.
pub(crate) fn segments(
    frame: &Frame,
    partition: &PartitionHistory,
    replica: &ReplicaHistory,
) -> Vec<Segment> {
    let axis = frame.picture.axis;
    let least = axis.micros_per(1.5);
    let mut found: Vec<Segment> = Vec::new();
    for (i, (from, state)) in replica.states.iter().enumerate() {
        let to = replica.states.get(i + 1).map_or(frame.end, |next| next.0).min(frame.end);
        if to <= axis.from || *from >= to {
            continue;
        }
        let gain = first_gain(replica, *from, to);
        let holdup = holdup(frame.names.history, partition, replica, i);
        for (from, to, gains) in [(*from, gain, false), (gain, to, true)] {
            let Some(class) = band(frame.names.history, *state, gains) else { continue };
            let from = from.max(axis.from);
            if from >= to {
                continue;
            }
            for (from, to, epoch) in epochs(partition, from, to, class) {
                let segment = Segment { from, to, class, epoch, changes: 0, holdup };
                join(&mut found, segment, least);
            }
        }
    }
    found
}

/// What held a replica up in its state at this index.
fn holdup(
    history: &History,
    partition: &PartitionHistory,
    replica: &ReplicaHistory,
    index: usize,
) -> Option<Event> {
    history.holdups.first()?;
    let (from, state) = replica.states[index];
    let to = replica.states.get(index + 1).map_or(Time::NEVER, |next| next.0);
    let since = |is_same: &dyn Fn(&ReplicaState) -> bool| {
        replica.states[..index]
            .iter()
            .rev()
            .take_while(|it| is_same(&it.1))
            .last()
            .map_or(from, |it| it.0)
    };
    let began = since(&|other| other.process == state.process);
    let runs = state.process == Process::Running;
    let own = history.holdups.iter().filter(|(at, node, _)| *at < to && *node == replica.broker);
    let found = own.rev().find(|(at, _, event)| match event {
        Event::DiskFull { .. } if state.process == Process::Down => *at == began,
        Event::DiskFull { .. } => runs && state.offline && *at == since(&|other| other.offline),
        Event::RecoveryStarted { .. } => state.process == Process::Starting && *at >= began,
        _ => {
            runs && !state.offline
                && state.role == Role::OutOfSync
                && event.partition() == Some(partition.partition)
                && *at >= since(&|other| other.role == state.role)
        }
    });
    found.map(|(.., event)| *event)
}

/// Splits a leader's stretch where its epoch changes.
fn epochs(
    partition: &PartitionHistory,
    from: Time,
    to: Time,
    class: Class,
) -> Vec<(Time, Time, Option<LeaderEpoch>)> {
    if !matches!(class, Class::Leader | Class::DownLeader | Class::PausedLeader) {
        return vec![(from, to, None)];
    }
    let mut parts: Vec<(Time, Time, Option<LeaderEpoch>)> = Vec::new();
    let first = partition.changes.partition_point(|c| c.0 <= from).saturating_sub(1);
    for (time, _, change) in &partition.changes[first..] {
        // Logs don't always give it.
        let epoch = Some(change.registration.leader_epoch).filter(|epoch| *epoch >= 0);
        match parts.last_mut() {
            _ if *time >= to => break,
            Some(last) if last.2 == epoch => {}
            Some(last) => {
                last.1 = *time;
                parts.push((*time, to, epoch));
            }
            None => parts.push((from, to, epoch)),
        }
    }
    if parts.is_empty() { vec![(from, to, None)] } else { parts }
}

/// Adds a segment; neighbours that look alike or are too narrow to see become one.
fn join(found: &mut Vec<Segment>, segment: Segment, least: u64) {
    let narrow = |s: &Segment| s.to.0 - s.from.0 < least;
    match found.last_mut() {
        Some(last) if last.to == segment.from && similar(last, &segment) => {
            (last.to, last.holdup) = (segment.to, segment.holdup.or(last.holdup))
        }
        Some(last)
            if last.to == segment.from
                && narrow(&segment)
                && (narrow(last) || last.class == Class::Mixed) =>
        {
            last.to = segment.to;
            last.class = Class::Mixed;
            last.epoch = None;
            last.changes = last.changes.max(1) + 1;
        }
        _ => found.push(segment),
    }
}

fn similar(a: &Segment, b: &Segment) -> bool {
    a.class == b.class && a.epoch == b.epoch
}

/// What a broker's segment is called, with a leader's epoch.
pub(crate) fn name(frame: &Frame, (id, broker): (PartitionId, NodeId), segment: Segment) -> String {
    let Segment { from, to, class, holdup, .. } = segment;
    if class == Class::Mixed {
        return frame.words.mixed(&segment.changes.to_string());
    }
    let state = match holdup {
        Some(_) => OfReplica::Lane(class, holdup, None),
        None => OfReplica::State(class),
    };
    let name = frame.labeler.label(id, (from, to), state.of(broker)).longest().to_owned();
    match segment.epoch.filter(|_| class == Class::Leader) {
        Some(epoch) => frame.words.listed(&name, &frame.words.epoch(&epoch.to_string())),
        None => name,
    }
}
