//! At which election records were lost that a leader had.

use super::locations::{LogRange, Uncounted};
use super::{Election, Loss, Sources};
use crate::recording::history::{PartitionHistory, ReplicaHistory};
use crate::recording::trace::TraceEvent;
use crate::{History, Process};
use highwater_protocol::order;
use highwater_protocol::{Event, NodeId, Offset, Time};

/// How the first record at `range` was lost. Only `uncounted` places still have it.
pub(super) fn loss(sources: &Sources, range: &LogRange, uncounted: &[Uncounted]) -> Loss {
    let mut loss = Loss::default();
    // Who had it, until when.
    let mut held: Vec<(NodeId, Time)> = Vec::new();
    for uncounted in uncounted {
        match *uncounted {
            Uncounted::Held(broker) => {
                loss.stranded.push(broker);
                held.push((broker, Time::NEVER));
            }
            Uncounted::Cut(fact) => {
                loss.cuts.push(fact);
                let removals = &sources.notes.removals;
                let first = removals.partition_point(|removal| removal.fact < fact);
                held.extend(removals.get(first).map(|removal| (removal.node, removal.time)));
            }
        }
    }
    order::sort(&mut loss.cuts);
    loss.cuts.dedup();
    // A replica that a reassignment removes has handed its records over, unless it was the last.
    let deleted = TraceEvent::Node(Event::ReplicaDeleted { partition: range.partition });
    let last = loss.cuts.pop();
    loss.cuts.retain(|cut| sources.trace.get(*cut).is_none_or(|fact| fact.event != deleted));
    loss.cuts.extend(last);
    order::sort(&mut loss.stranded);
    let partition = &sources.history.partitions[usize::from(range.partition.0)];
    loss.election = election(sources.history, partition, range, &held);
    loss
}

/// The election since which no leader has had the record. One whose winner was down counts only if
/// no other follows.
fn election(
    history: &History,
    partition: &PartitionHistory,
    range: &LogRange,
    held: &[(NodeId, Time)],
) -> Option<Election> {
    let mut epoch = range.leader_epoch;
    let (mut found, mut before) = (None, None);
    let mut states = partition.changes.iter().map(|(_, _, change)| &change.registration);
    // It can have written the record after it was elected again, before it heard of that.
    let writer = states.find(|state| state.leader_epoch == epoch).and_then(|state| state.leader);
    for (time, fact, change) in &partition.changes {
        let state = &change.registration;
        let before = before.replace(state);
        let Some(leader) = state.leader.filter(|_| state.leader_epoch > epoch) else { continue };
        epoch = state.leader_epoch;
        // The epoch also moves when only the ISR or the assignment changes.
        if before.is_some_and(|before| before.leader == state.leader) {
            continue;
        }
        let has = held.iter().any(|(broker, until)| {
            let ends_after = |r: &ReplicaHistory| end_at(r, *time) > range.offset;
            let had = writer == Some(leader) || partition.replica(*broker).is_some_and(ends_after);
            *broker == leader && time < until && had
        });
        let unclean = before.is_some_and(|before| state.is_elected_uncleanly(before));
        let this = Election { fact: *fact, time: *time, leader, leader_epoch: epoch, unclean };
        let has_led = |won: &Election| has_run_as_leader(history, partition, won);
        found = if has { None } else { found.filter(has_led).or(Some(this)) };
    }
    found
}

/// The controller can elect a broker that is down, as long as its session lasts.
fn has_run_as_leader(history: &History, partition: &PartitionHistory, won: &Election) -> bool {
    let mut later = partition.changes[partition.changes_until(won.time).len()..].iter();
    let replaced = later.find(|(.., change)| change.registration.leader != Some(won.leader));
    let until = replaced.map_or(Time::NEVER, |(time, ..)| *time);
    let states = history.broker(won.leader).map_or(&[][..], |broker| &broker.states);
    let first = states.partition_point(|(since, ..)| *since <= won.time).saturating_sub(1);
    let mut meanwhile = states[first..].iter().take_while(|(since, ..)| *since < until);
    meanwhile.any(|(_, process, _)| *process != Process::Down)
}

fn end_at(replica: &ReplicaHistory, time: Time) -> Offset {
    replica.log_end_offset.at(time).unwrap_or(0)
}
