//! Gives each fact its writer, process by process. A start that fails is no part of a node's life:
//! it can be a second process, beside one that runs.

use super::Span;
use super::writers::Writers;
use crate::fact::{Fact, Kind, Writer};
use crate::time::{MOMENT, Millis, SECOND};
use std::collections::BTreeMap;

/// A broker stops so soon after its last log directory has failed.
const AT_ONCE: Millis = 5 * SECOND;

/// Returns the times of the starts that failed. `facts` are in the order of time.
pub(crate) fn assign(facts: &mut Vec<Fact>, writers: &Writers) -> Vec<Span> {
    let mut families: BTreeMap<usize, Vec<&mut Fact>> = BTreeMap::new();
    for fact in facts.iter_mut() {
        families.entry(writers.families[fact.stream]).or_default().push(fact);
    }
    let mut failed = Vec::new();
    for own in families.values_mut() {
        name_halts(own);
        // When the latest process began, while it is neither ready nor has failed.
        let mut open = None;
        let mut rest = &mut own[..];
        while !rest.is_empty() {
            let launch;
            (launch, rest) = rest.split_at_mut(next_launch(rest));
            let is_alone = open.is_none_or(|time| launch[0].time - time > MOMENT);
            let end =
                launch.iter().position(|it| matches!(it.kind, Kind::Ready | Kind::StartFails));
            open = (end.is_none() && launch[0].kind.is_start()).then_some(launch[0].time);
            match end.filter(|_| launch[0].kind.is_start()) {
                Some(end) if launch[end].kind == Kind::StartFails => {
                    failed.push((launch[0].time, launch[end].time));
                    let begins = |it: &&mut &mut Fact| {
                        it.kind.is_start() || matches!(it.kind, Kind::ClusterId | Kind::Empty)
                    };
                    launch[..end].iter_mut().filter(begins).for_each(|it| it.kind = Kind::Routine);
                }
                Some(end) if is_alone => name_start(&mut launch[..=end]),
                _ => {}
            }
            drop_aftermath(launch);
        }
    }
    facts.retain(|fact| fact.kind != Kind::Routine);
    for fact in
        facts.iter_mut().filter(|it| it.writer == Writer::Unknown && it.kind != Kind::StartFails)
    {
        fact.writer = writers.of_streams[fact.stream];
    }
    failed
}

/// How many facts come before the first line of the next process.
fn next_launch(facts: &[&mut Fact]) -> usize {
    let mut is_starting = facts[0].kind.is_start();
    let next = facts[1..].iter().position(|fact| {
        let passed = fact.time - facts[0].time;
        is_starting &= passed < MOMENT && !matches!(fact.kind, Kind::Ready | Kind::StartFails);
        fact.kind == Kind::Launched && passed > 0 || fact.kind.is_start() && !is_starting
    });
    next.map_or(facts.len(), |next| next + 1)
}

/// A process names its node when it is ready, at the latest.
fn name_start(facts: &mut [&mut Fact]) {
    use Kind::*;
    let (writer, ready) = (facts[facts.len() - 1].writer, facts[facts.len() - 1].time);
    for fact in
        facts.iter_mut().filter(|it| it.writer == Writer::Unknown && ready - it.time < MOMENT)
    {
        if matches!(fact.kind, Launched | Starting | Recovers | Empty | ClusterId) {
            fact.writer = writer;
        }
    }
}

/// Of the lines about a failed log directory, only some name the broker.
fn name_halts(facts: &mut [&mut Fact]) {
    let all = facts.iter_mut().filter(|it| matches!(it.kind, Kind::DiskFailed | Kind::NoDisks));
    let mut all: Vec<_> = all.filter(|it| it.values.broker.is_none()).collect();
    for together in all.chunk_by_mut(|one, next| next.time - one.time < AT_ONCE) {
        let mut named = together.iter().filter_map(|fact| fact.writer.node());
        if let Some(node) = named.next().filter(|first| named.all(|it| it == *first)) {
            together.iter_mut().for_each(|fact| fact.writer = Writer::Node(node));
        }
    }
}

/// A process that has failed to start says so again, and shuts down.
fn drop_aftermath(facts: &mut [&mut Fact]) {
    let mut failure: Option<(Millis, Writer)> = None;
    for fact in facts {
        if let Some((time, writer @ Writer::Unknown)) = &mut failure
            && fact.kind == Kind::StartFails
            && fact.time - *time < AT_ONCE
        {
            *writer = fact.writer;
        }
        let is_its = failure.is_some_and(|(time, writer)| {
            fact.time - time < MOMENT && [writer, Writer::Unknown].contains(&fact.writer)
        });
        let ends = matches!(fact.kind, Kind::StartFails | Kind::Stopping | Kind::Stopped)
            || fact.kind == Kind::AsksToStop && fact.values.broker == fact.writer.node();
        if is_its && ends {
            fact.kind = Kind::Routine;
        } else if fact.kind == Kind::StartFails {
            failure = Some((fact.time, fact.writer));
        }
    }
}
