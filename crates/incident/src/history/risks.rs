//! What can have cost records or writes: truncations, unclean elections, a flapping ISR.

use super::events::{Event, What};
use super::faults::{Cause, Fault};
use super::partitions::{Offsets, Partition};
use super::states::State;
use super::{Incident, Span};
use crate::fact::{Fact, Kind, Leader, Place, Writer};
use crate::time::{Millis, SECOND};
use std::collections::BTreeMap;

/// A log end that was logged longer before a truncation may have moved since.
const RECENT: Millis = 30 * SECOND;
/// A broker that is back within its session loses its partitions this soon after its start.
const REGISTERING: Millis = 120 * SECOND;
/// An ISR flaps if a broker leaves it this often, each time within [`FLAPS_WITHIN`] of the last.
const FLAPS_MIN: usize = 3;
const FLAPS_WITHIN: Millis = 600 * SECOND;

#[derive(Clone, Copy, Debug)]
pub(crate) struct Truncation {
    pub time: Millis,
    pub place: Place,
    pub broker: Option<u32>,
    pub to: i64,
    /// The log's end before, if a line gave it shortly before.
    pub from: Option<i64>,
    /// The replica's high watermark, if it truncated below that.
    pub committed: Option<i64>,
}

/// The offsets and the truncations among a partition's facts.
pub(crate) fn logs(facts: &[&Fact]) -> (Vec<Offsets>, Vec<Truncation>) {
    use Kind::*;
    let (mut offsets, mut truncations) = (Vec::new(), Vec::<Truncation>::new());
    let mut ends: BTreeMap<Writer, (Millis, i64)> = BTreeMap::new();
    let mut watermarks: BTreeMap<u32, i64> = BTreeMap::new();
    for fact in facts {
        let own = fact.writer.node().filter(|_| !fact.kind.is_error());
        watermarks.extend(own.zip(fact.values.high_watermark));
        let (Some(offset), time, broker) = (fact.values.offset, fact.time, fact.writer.node())
        else {
            continue;
        };
        let is_cut = matches!(fact.kind, Rewinds | Truncates | Loses);
        if fact.kind.is_error() || fact.kind == Reached {
            continue;
        }
        let before = ends.insert(fact.writer, (time, offset)).filter(|_| broker.is_some());
        let from = before.filter(|(at, end)| time - at < RECENT && *end > offset).map(|it| it.1);
        let is_same = |it: &&mut Truncation| {
            it.to == offset && time - it.time < SECOND && (it.broker == broker || broker.is_none())
        };
        let known = broker.filter(|_| fact.kind == Truncates).and_then(|it| watermarks.remove(&it));
        let committed = fact.values.high_watermark.filter(|_| fact.kind == Loses).or(known);
        let committed = committed.filter(|committed| *committed > offset);
        // A truncation below the high watermark has two lines.
        if let Some(same) = truncations.iter_mut().rev().take(4).find(is_same).filter(|_| is_cut) {
            same.committed = same.committed.or(committed);
            continue;
        }
        if is_cut && (fact.kind != Rewinds || from.is_some()) {
            let place = fact.place;
            truncations.push(Truncation { time, place, broker, to: offset, from, committed });
        }
        // An old follower may name an offset beyond its log's end.
        if let Some(broker) = broker.filter(|_| fact.kind != Rewinds || from.is_some()) {
            offsets.push(Offsets { time, broker, log_end: offset });
        }
    }
    (offsets, truncations)
}

impl Incident {
    /// The states whose leader was neither in the ISR nor eligible.
    pub(crate) fn unclean_elections<'a>(&self, partition: &'a Partition) -> Vec<&'a State> {
        let is_unclean = |before: Option<&State>, state: &State| {
            let Some(leader) = state.leader.node() else { return false };
            let is_new = before.is_none_or(|before| before.leader != state.leader);
            let lacks =
                |ids: &Option<Vec<u32>>| ids.as_ref().is_some_and(|it| !it.contains(&leader));
            let was_out = before.is_some_and(|before| {
                (state.is_next_after(before)
                    || before.leader == Leader::None
                        && before.leader_epoch.is_some_and(|it| state.leader_epoch == Some(it + 1)))
                    && lacks(&before.isr)
                    && !lacks(&before.replicas)
                    && state.isr.as_ref().is_none_or(|isr| *isr == [leader])
                    && !(before.is_doubtful
                        || state.is_doubtful
                        || self.has_hole_in((before.time, state.time)))
                    && self.cluster.has_elr == Some(false)
            });
            let is_sole = state.replicas.as_ref().is_some_and(|all| all.len() == 1);
            is_new && !is_sole && (state.is_recovering || was_out)
        };
        let befores = [None]
            .into_iter()
            .chain(partition.states.iter().map(|it| it.ends.is_none().then_some(it)));
        let all =
            befores.zip(&partition.states).filter(|(before, state)| is_unclean(*before, state));
        // KRaft marks the election of the last known leader as unclean too.
        let returns = partition.returns();
        let is_return = |state: &State| returns.iter().any(|(_, it)| std::ptr::eq(*it, state));
        all.map(|(_, state)| state).filter(|state| !is_return(state)).collect()
    }

    /// The states in which a leader is back from a crash, and nobody has led meanwhile. If its
    /// machine lost power, its log can be shorter than it was.
    pub(crate) fn elections_after_crash<'a>(&self, partition: &'a Partition) -> Vec<&'a State> {
        let has_crashed = |(since, state): &(Millis, &State)| {
            let (node, between) = (state.leader.node(), *since..=state.time);
            let crashed = |it: &Fault| {
                (Some(it.node), it.cause) == (node, Cause::Crash)
                    && it.end.is_some_and(|end| between.contains(&end))
            };
            let recovered = |it: &Event| {
                (it.node, it.what) == (node, What::Recovers) && between.contains(&it.time)
            };
            self.faults.iter().any(crashed)
                || state.is_recovering && self.events.iter().any(recovered)
        };
        partition.returns().into_iter().filter(has_crashed).map(|(_, state)| state).collect()
    }

    /// The replicas that its first state lacks, although no failure of theirs is known by then.
    pub(crate) fn out_from_the_start(&self, partition: &Partition) -> Vec<u32> {
        let Some(first) = partition.states.first() else { return Vec::new() };
        let Some((replicas, isr)) = first.replicas.as_ref().zip(first.isr.as_ref()) else {
            return Vec::new();
        };
        let has_failed =
            |id: u32| self.faults.iter().any(|it| it.node == id && it.time <= first.time);
        let is_out = |id: &u32| !isr.contains(id) && !first.adding.contains(id) && !has_failed(*id);
        replicas.iter().copied().filter(is_out).collect()
    }

    /// Each broker that its leader dropped from the ISR again and again, with those states.
    pub(crate) fn flaps<'a>(&self, partition: &'a Partition) -> Vec<(u32, Vec<&'a State>)> {
        let mut drops: BTreeMap<u32, Vec<&State>> = BTreeMap::new();
        for (before, state) in partition.changes().filter(|(_, state)| state.is_by_leader) {
            state.dropped_since(before).for_each(|id| drops.entry(id).or_default().push(state));
        }
        let longest = |(broker, states): (u32, Vec<&'a State>)| {
            let runs = states.chunk_by(|one, next| next.time - one.time <= FLAPS_WITHIN);
            let run = runs.max_by_key(|run| run.len()).filter(|run| run.len() >= FLAPS_MIN)?;
            Some((broker, run.to_vec()))
        };
        drops.into_iter().filter_map(longest).collect()
    }
}

impl Partition {
    /// The states in which the last leader leads again after nobody has, each with the earliest
    /// time of a start that could have caused that.
    fn returns(&self) -> Vec<(Millis, &State)> {
        let (mut found, mut last) = (Vec::new(), (Leader::Unknown, 0));
        for (before, state) in self.changes() {
            if before.leader != Leader::None {
                last = (before.leader, before.time.max(state.time - REGISTERING));
            } else if state.leader.node().is_some() && state.leader == last.0 {
                found.push((last.1, state));
            }
        }
        found
    }
}

impl State {
    /// The members of an earlier ISR that this one is known to lack.
    pub(crate) fn dropped_since<'a>(&'a self, before: &'a State) -> impl Iterator<Item = u32> + 'a {
        let lacks = |id: &u32| self.isr.as_ref().is_some_and(|isr| !isr.contains(id));
        before.isr.iter().flatten().copied().filter(lacks)
    }
}

pub(crate) fn total(spans: &[Span]) -> Millis {
    spans.iter().map(|(from, to)| to - from).sum()
}
