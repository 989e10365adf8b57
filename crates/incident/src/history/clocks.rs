//! How far the nodes' clocks are apart.
//!
//! Nodes log the same change within moments of each other, unless one of them is paused or down.
//! So the difference that two nodes have at most instants is that of their clocks.

use crate::fact::{Fact, Kind, Writer};
use crate::time::{Millis, SECOND};
use std::collections::{BTreeMap, BTreeSet};

/// A smaller difference can be a busy node's delay.
const SKEW_MIN: Millis = 3 * SECOND / 2;
/// Differences this close to each other are the same.
const SPREAD: Millis = SECOND;
/// Changes this close to each other have one cause, and count once.
const INSTANT: Millis = 2 * SECOND;
/// More changes than this don't make the estimate better.
const CHANGES_MAX: usize = 2_000;

/// A change that several nodes log: the kind of number, the partition, and the number.
type Key<'a> = (&'static str, Option<&'a str>, Option<u16>, i64);
type Sightings<'a> = BTreeMap<Key<'a>, Millis>;
/// How far each clock that is off is ahead.
pub(crate) type Skews = BTreeMap<Writer, Millis>;

fn keys(fact: &Fact) -> [Option<Key<'_>>; 2] {
    use Kind::*;
    let values = &fact.values;
    let key = |what, number: Option<i32>| {
        Some((what, values.topic.as_deref(), values.index, i64::from(number?)))
    };
    let of_broker = |what, id: Option<u32>| [id.map(|id| (what, None, None, id.into())), None];
    match fact.kind {
        // These reach all brokers late, so they are only compared with each other.
        Cached => [key("cached version", values.version), key("cached", values.leader_epoch)],
        _ if fact.has_state() => {
            [key("version", values.version), key("leader epoch", values.leader_epoch)]
        }
        Elected | Obeys => [values.epoch.map(|epoch| ("controller", None, None, epoch)), None],
        // A controller before 3.6 logs no change of a partition, but it answers these at once.
        Unfences => of_broker("ready", values.broker),
        Ready => of_broker("ready", fact.writer.node()),
        AsksToStop => of_broker("stopping", values.broker),
        Stopping => of_broker("stopping", fact.writer.node()),
        _ => [None, None],
    }
}

/// How far `other` is ahead of `one`, if they agree on that at two instants or more.
fn difference(one: &Sightings, other: &Sightings) -> Option<Millis> {
    let both = other.iter().filter_map(|(key, time)| one.get(key).map(|own| (time - own, *own)));
    let mut both: Vec<(Millis, Millis)> = both.collect();
    // Large clusters change many partitions at once.
    both.sort_unstable_by_key(|(difference, time)| (time / INSTANT, *difference));
    both.dedup_by_key(|(difference, time)| (*time / INSTANT, *difference / (SPREAD / 4)));
    both.truncate(CHANGES_MAX);
    both.sort_unstable();
    let around = |from: Millis| {
        let [start, end] = [from, from + SPREAD].map(|it| both.partition_point(|d| d.0 < it));
        let near = &both[start..end];
        let mut times: Vec<Millis> = near.iter().map(|(_, time)| *time).collect();
        times.sort_unstable();
        times.dedup_by(|next, kept| *next - *kept < INSTANT);
        (times.len(), near[near.len() / 2].0)
    };
    let all: Vec<(usize, Millis)> = both.iter().map(|(from, _)| around(*from)).collect();
    let best = |of: &dyn Fn(Millis) -> bool| {
        all.iter().filter(|it| of(it.1)).max_by_key(|(count, at)| (*count, -at.abs())).copied()
    };
    let (count, likeliest) = best(&|_| true)?;
    // A node that is paused again and again is late by the same time, too.
    match best(&|at| at.abs() < SKEW_MIN) {
        Some((agreeing, at)) if agreeing >= 2 && 2 * agreeing >= count => Some(at),
        _ => (count >= 2).then_some(likeliest),
    }
}

/// The clocks that are off, and how far each is ahead of most others.
pub(crate) fn skews(facts: &[Fact]) -> Skews {
    let mut seen: BTreeMap<Writer, Sightings> = BTreeMap::new();
    for fact in facts.iter().filter(|fact| !fact.is_old && fact.writer != Writer::Unknown) {
        for key in keys(fact).into_iter().flatten() {
            seen.entry(fact.writer).or_default().entry(key).or_insert(fact.time);
        }
    }
    let mut open: BTreeSet<Writer> = seen.keys().copied().collect();
    let mut skews = BTreeMap::new();
    while let Some(first) = open.iter().max_by_key(|writer| seen[*writer].len()).copied() {
        // The clocks that can be compared with this one, directly or through others.
        let (mut group, mut next) = (vec![(first, 0)], 0);
        open.remove(&first);
        while let Some((known, ahead)) = group.get(next).copied() {
            open.retain(|other| {
                let found = difference(&seen[&known], &seen[other]);
                group.extend(found.map(|more| (*other, ahead + more)));
                found.is_none()
            });
            next += 1;
        }
        let nodes = group.iter().filter(|(writer, _)| writer.node().is_some());
        let mut all: Vec<Millis> = nodes.map(|(_, ahead)| *ahead).collect();
        all.sort_unstable();
        let usual = all.get(all.len().saturating_sub(1) / 2).copied().unwrap_or(0);
        let off = group.into_iter().map(|(writer, ahead)| (writer, ahead - usual));
        skews.extend(off.filter(|(_, skew)| (SKEW_MIN..=crate::time::DAY).contains(&skew.abs())));
    }
    skews
}
