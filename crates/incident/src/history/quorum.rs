//! The controllers: which of their lines count, who was active, and when they had no majority.

use super::faults::Cause;
use super::{Incident, Span};
use crate::fact::{Fact, Kind, Place, Writer};
use crate::time::{Millis, SECOND};
use std::collections::{BTreeMap, BTreeSet};

/// A controller has caught up when it replays nothing for this long.
const CAUGHT_UP: Millis = 3 * SECOND;
/// It replays its first old record this soon after its start, or after it has found a leader.
const FIRST_RECORD: Millis = 120 * SECOND;
/// What a controller decided this shortly before it gave up may not have been committed.
const DOUBTFUL: Millis = 10 * SECOND;
/// A voter without a leader asks for votes again within this time.
const ASKS_WITHIN: Millis = 30 * SECOND;
/// An election that takes longer lacks a majority.
const ELECTION_MAX: Millis = 8 * SECOND;

#[derive(Clone, Copy, Debug)]
pub(crate) struct Election {
    pub time: Millis,
    pub node: u32,
    pub epoch: i64,
    pub place: Place,
}

#[derive(Clone, Copy, Debug)]
pub(crate) struct NoMajority {
    pub span: Span,
    /// The voter that found none, if the others aren't known to have been down.
    pub asker: Option<u32>,
    pub place: Place,
}

fn is_replayed(kind: Kind) -> bool {
    use Kind::*;
    matches!(kind, Record | Unclean | Fenced | Unfenced | Registered | Setting | HasElr | Deleted)
}

/// Marks the records that a controller replays in one go after its start.
pub(crate) fn mark_old(facts: &mut [Fact]) {
    // The nodes that are catching up: by when their next record has to come, and whether one has.
    let mut starting: BTreeMap<Writer, (Millis, bool)> = BTreeMap::new();
    let mut latest = None;
    for fact in facts {
        let waits = (fact.time + FIRST_RECORD, false);
        if matches!(fact.kind, Kind::Obeys | Kind::Elected) {
            // Without the line of its start, an epoch of the past shows that it catches up.
            if fact.values.epoch.is_some() && fact.values.epoch < latest {
                starting.insert(fact.writer, waits);
            }
            latest = latest.max(fact.values.epoch);
        }
        match (fact.kind, starting.get(&fact.writer)) {
            (Kind::Starting, None) | (Kind::Launched, _) | (Kind::Obeys, Some((_, false))) => {
                starting.insert(fact.writer, waits);
            }
            (Kind::Elected, _) => drop(starting.remove(&fact.writer)),
            (kind, Some((deadline, _))) if is_replayed(kind) => {
                fact.is_old = fact.time < *deadline;
                match fact.is_old {
                    true => starting.insert(fact.writer, (fact.time + CAUGHT_UP, true)),
                    false => starting.remove(&fact.writer),
                };
            }
            _ => {}
        }
    }
}

/// The active controller logs its records before they are committed. One that wakes from a pause
/// fences brokers before it learns that it was replaced. If such a record was committed after all,
/// the other controllers log it too.
pub(crate) fn drop_uncommitted(facts: &mut Vec<Fact>) {
    let elections = elections(facts);
    let mut doubtful: BTreeMap<Writer, Vec<Span>> = BTreeMap::new();
    for fact in facts.iter().filter(|it| matches!(it.kind, Kind::Renounces | Kind::NoMajority)) {
        let newer = |it: &&Election| fact.values.epoch.is_some_and(|epoch| it.epoch > epoch);
        let replaced = elections.iter().find(newer).map_or(Millis::MAX, |it| it.time);
        let span = (replaced.min(fact.time - DOUBTFUL), fact.time);
        doubtful.entry(fact.writer).or_default().push(span);
    }
    // The line in which it learns that can be in a file that wasn't given.
    for fact in facts.iter().filter(|fact| fact.kind == Kind::Fences) {
        let active = elections.iter().rfind(|election| election.time + SECOND < fact.time);
        let is_new = |it: &Election| it.time <= fact.time && Some(it.node) == fact.writer.node();
        if let Some(other) = active.filter(|it| fact.writer.node().is_some_and(|id| id != it.node))
            && !elections.iter().any(|it| it.epoch > other.epoch && is_new(it))
        {
            doubtful.entry(fact.writer).or_default().push((other.time, fact.time + SECOND));
        }
    }
    facts.retain(|fact| {
        use Kind::*;
        let is_decision =
            matches!(fact.kind, Record | Unclean | Fences | Unfences | Fenced | Unfenced);
        let spans = doubtful.get(&fact.writer).filter(|_| is_decision);
        !spans.into_iter().flatten().any(|(from, to)| (*from..=*to).contains(&fact.time))
    });
}

/// The active controller of each epoch, in the order of the epochs.
pub(crate) fn elections(facts: &[Fact]) -> Vec<Election> {
    let mut by_epoch = BTreeMap::new();
    for fact in facts {
        let node = match fact.kind {
            Kind::Elected => fact.writer.node(),
            Kind::Obeys => fact.values.leader.node(),
            _ => None,
        };
        if let Some((node, epoch)) = node.zip(fact.values.epoch) {
            let (time, place) = (fact.time, fact.place);
            by_epoch.entry(epoch).or_insert(Election { time, node, epoch, place });
        }
    }
    let mut elections: Vec<Election> = by_epoch.into_values().collect();
    for index in (1..elections.len()).rev() {
        elections[index - 1].time = elections[index - 1].time.min(elections[index].time);
    }
    elections
}

/// When most voters were down, or a voter asked for votes in vain and nothing was decided.
pub(crate) fn without_majority(incident: &Incident, facts: &[Fact]) -> Vec<NoMajority> {
    let down = most_are_down(incident);
    let mut found = down.clone();
    for era in facts.chunk_by(|one, next| one.era == next.era) {
        found.extend(nobody_is_elected(incident, era));
    }
    let is_known = |(from, to): Span| down.iter().any(|it| it.span.0 <= to && from <= it.span.1);
    found.iter_mut().filter(|it| is_known(it.span)).for_each(|it| it.asker = None);
    found.retain(|it| !incident.has_hole_in(it.span));
    found.sort_by_key(|it| it.span);
    found.dedup_by(|next, kept| {
        let touches = next.span.0 <= kept.span.1 && next.asker == kept.asker;
        kept.span.1 = if touches { kept.span.1.max(next.span.1) } else { kept.span.1 };
        touches
    });
    found
}

fn most_are_down(incident: &Incident) -> Vec<NoMajority> {
    let voters: BTreeSet<u32> =
        incident.cluster.setup.controllers().map(|it| it.id.value).collect();
    let faults = incident.faults.iter().filter(|fault| {
        voters.contains(&fault.node)
            && incident.sharing.is_empty()
            && fault.stops_it()
            && (voters.len() > 1 || fault.cause == Cause::Stall)
    });
    let faults = faults.filter_map(|fault| Some((fault.down_since()?, fault.end)));
    let steps = faults.flat_map(|((down, place), end)| {
        [(down, 1, place), (end.unwrap_or(incident.span.1), -1, place)]
    });
    let mut steps: Vec<(Millis, i64, Place)> = steps.collect();
    steps.sort_unstable();
    let (mut down, mut found) = (0, Vec::new());
    for pair in steps.windows(2) {
        down += pair[0].1;
        if 2 * down >= voters.len() as i64 && pair[0].0 < pair[1].0 {
            found.push(NoMajority { span: (pair[0].0, pair[1].0), asker: None, place: pair[0].2 });
        }
    }
    found
}

fn nobody_is_elected(incident: &Incident, facts: &[Fact]) -> Vec<NoMajority> {
    let states = incident.partitions.iter().flat_map(|partition| &partition.states);
    let mut changes: Vec<Millis> = states.map(|state| state.time).collect();
    changes.sort_unstable();
    let elections = elections(facts);
    let (mut found, mut open) = (Vec::new(), BTreeMap::<Writer, &Fact>::new());
    let mut close = |first: &Fact, end: Millis| {
        // A voter that stops asking has stopped, or its lines are missing.
        let later = facts[facts.partition_point(|it| it.time < first.time)..]
            .iter()
            .take_while(|it| it.time <= end);
        let asks = later.filter(|it| it.kind == Kind::Seeks);
        let last = asks.fold(first.until, |last, it| {
            if it.time - last < ASKS_WITHIN { last.max(it.until) } else { last }
        });
        let end = if end - last < ASKS_WITHIN { end } else { last };
        let next = changes.get(changes.partition_point(|time| *time < first.time + 2 * SECOND));
        if end - first.time > ELECTION_MAX && next.is_none_or(|next| *next >= end - SECOND) {
            found.push(NoMajority {
                span: (first.time, end),
                asker: first.writer.node(),
                place: first.place,
            });
        }
    };
    let is_start = facts.first().is_some_and(|it| it.kind.is_start());
    let has_begun =
        |fact: &Fact| !is_start || elections.first().is_none_or(|first| first.time < fact.time);
    let mut latest = None;
    for fact in facts {
        match fact.kind {
            Kind::Seeks | Kind::NoMajority if has_begun(fact) => {
                open.entry(fact.writer).or_insert(fact);
            }
            Kind::Elected | Kind::Obeys if fact.values.epoch > latest => {
                latest = fact.values.epoch;
                std::mem::take(&mut open).into_values().for_each(|first| close(first, fact.time));
            }
            // It was only this voter that was cut off.
            Kind::Elected | Kind::Obeys => drop(open.remove(&fact.writer)),
            _ => {}
        }
    }
    open.into_values().for_each(|first| close(first, incident.span.1));
    found
}
