//! Failures that several nodes share have one cause, as a rule: the leader that drops all its
//! followers, or the node that answers nobody.

use super::Incident;
use super::faults::{Cause, Fault};
use crate::fact::{Fact, Kind};
use crate::time::{Millis, SECOND};
use std::collections::{BTreeMap, BTreeSet};

/// Fewer timeouts in a row, or for a shorter time, happen on any busy machine.
const TIMEOUTS_MIN: u32 = 3;
const SILENCE_MIN: Millis = 2 * SECOND;
/// A controller that wakes up ends the sessions within this time.
const WAKING: Millis = 3 * SECOND;

/// Whether a node has got no answer from another for long enough to matter.
pub(crate) fn is_unanswered(fact: &Fact) -> bool {
    let lasts = fact.count >= TIMEOUTS_MIN && fact.until - fact.time >= SILENCE_MIN;
    fact.kind == Kind::FetchFails
        || matches!(fact.kind, Kind::TimesOut | Kind::Unreachable) && lasts
}

pub(crate) fn find(incident: &Incident, facts: &[Fact], faults: &mut Vec<Fault>) {
    blame_leaders(incident, faults);
    for found in stalls(facts).into_iter().chain(unanswering(incident, facts)) {
        let end = found.end.unwrap_or(Millis::MAX).saturating_add(WAKING);
        let is_same = |it: &Fault| {
            it.node == found.node && it.time <= end && it.ready.is_none_or(|it| it >= found.time)
        };
        if !faults.iter().any(is_same) {
            faults.push(found);
        }
    }
    excuse_brokers(incident, faults);
}

/// Brokers lose their sessions through no fault of their own while the active controller is away,
/// and until they have found the next one.
fn excuse_brokers(incident: &Incident, faults: &mut Vec<Fault>) {
    let Incident { cluster, elections, .. } = incident;
    let away = |fault: &Fault| {
        let earlier = elections.partition_point(|election| election.time <= fault.time);
        let active = earlier.checked_sub(1).map(|index| elections[index].node);
        let is_active =
            active.map_or(cluster.controllers.contains(&fault.node), |it| it == fault.node);
        let is_away = fault.stops_it() || matches!(fault.cause, Cause::NoAnswer(_));
        let next = elections.get(earlier).map(|it| it.time + cluster.session_timeout());
        let end = next.into_iter().chain(fault.end).min()? + WAKING;
        (is_active && is_away && !cluster.has_zookeeper).then_some((fault.node, fault.time..=end))
    };
    let all: Vec<_> = faults.iter().filter_map(away).collect();
    faults.retain(|it| {
        let is_guess = matches!(it.cause, Cause::Silent | Cause::CutOff | Cause::Unknown);
        !is_guess || !all.iter().any(|(node, span)| *node != it.node && span.contains(&it.noticed))
    });
}

/// One fault of a leader in place of those of the followers that it alone has dropped at once.
fn blame_leaders(incident: &Incident, faults: &mut Vec<Fault>) {
    let check = incident.cluster.timeout("replica.lag.time.max.ms") * 3 / 4;
    let leader = |fault: &Fault| if let Cause::Lag(leader) = fault.cause { leader } else { None };
    faults.sort_by_key(|fault| (leader(fault), fault.noticed));
    let (mut kept, mut rest) = (Vec::new(), &faults[..]);
    while let Some(first) = rest.first() {
        let is_alike =
            |it: &&Fault| leader(it) == leader(first) && it.noticed - first.noticed <= check;
        let (alike, later) = rest.split_at(rest.iter().take_while(is_alike).count());
        let followers: BTreeSet<u32> = alike.iter().map(|fault| fault.node).collect();
        match leader(first).filter(|_| followers.len() > 1) {
            Some(node) => {
                let end = alike.iter().map(|it| it.end).collect::<Option<Vec<_>>>();
                let end = end.and_then(|ends| ends.into_iter().max());
                let cause = Cause::Drops(followers.len());
                kept.push(Fault { node, cause, end, ready: end, ..*first });
            }
            None => kept.extend(alike),
        }
        rest = later;
    }
    *faults = kept;
}

/// A controller logs how long its thread has stood still.
fn stalls(facts: &[Fact]) -> Vec<Fault> {
    let each = facts.iter().filter(|fact| fact.kind == Kind::Stalls).filter_map(|fact| {
        let time = fact.time - fact.values.offset?.min(fact.time);
        Some(Fault::new(fact.writer.node()?, Cause::Stall, time, fact.place).until(Some(fact.time)))
    });
    each.collect()
}

/// The nodes from which several others got no answer at the same time.
fn unanswering(incident: &Incident, facts: &[Fact]) -> Vec<Fault> {
    let mut by_node: BTreeMap<u32, Vec<&Fact>> = BTreeMap::new();
    // Nodes that start together wait for each other.
    let is_start = facts.first().is_some_and(|it| matches!(it.kind, Kind::Launched));
    let first = incident.partitions.iter().filter_map(|it| Some(it.states.first()?.time)).min();
    let has_begun = |fact: &&Fact| !is_start || first.is_some_and(|first| first < fact.time);
    for fact in facts.iter().filter(|fact| is_unanswered(fact)).filter(has_begun) {
        if let Some(node) = fact.values.broker {
            by_node.entry(node).or_default().push(fact);
        }
    }
    let mut found = Vec::new();
    for (node, all) in by_node {
        for together in all.chunk_by(|one, next| next.time <= one.until + SILENCE_MIN) {
            let askers: BTreeSet<u32> = together.iter().filter_map(|it| it.writer.node()).collect();
            let (first, end) = (together[0], together.iter().map(|it| it.until).max());
            let fault = Fault::new(node, Cause::NoAnswer(askers.len()), first.time, first.place);
            found.extend((askers.len() > 1).then_some(fault.until(end)));
        }
    }
    found
}
