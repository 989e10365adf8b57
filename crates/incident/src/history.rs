//! Puts the facts of all nodes in order: what was read, and what follows from it.

mod clocks;
pub(crate) mod cluster;
pub(crate) mod common;
pub(crate) mod continuity;
pub(crate) mod coverage;
pub(crate) mod events;
pub(crate) mod faults;
mod holes;
mod leaders;
mod lifetimes;
pub(crate) mod notices;
pub(crate) mod outages;
pub(crate) mod partitions;
mod processes;
pub(crate) mod quorum;
pub(crate) mod risks;
mod signs;
pub(crate) mod states;
mod window;
mod writers;

use crate::fact::{Fact, File, Kind, Logs, Writer};
use crate::read::Notice;
use crate::time::{DAY, Millis};
use cluster::Cluster;
use coverage::Coverage;
use events::Event;
use faults::Fault;
use partitions::Partition;
use quorum::{Election, NoMajority};
use std::collections::{BTreeMap, BTreeSet};

/// The start and the end of a stretch of time.
pub(crate) type Span = (Millis, Millis);

/// What happened to a cluster, as far as its logs say. Times are by the clock of most nodes.
pub struct Incident {
    pub(crate) files: Vec<File>,
    pub(crate) span: Span,
    pub(crate) cluster: Cluster,
    /// When each node has lines. A node without logs isn't here.
    pub(crate) activity: BTreeMap<u32, Vec<Span>>,
    pub(crate) skews: clocks::Skews,
    /// How many known lines name no node, and are in a file that doesn't either.
    pub(crate) anonymous: usize,
    /// As in [`Logs`].
    pub(crate) repeated: Option<Millis>,
    pub(crate) unordered: usize,
    pub(crate) coverage: Coverage,
    /// As in [`writers::Writers`].
    pub(crate) sharing: BTreeSet<u32>,
    /// The times of the starts that failed.
    pub(crate) failed: Vec<Span>,
    pub(crate) holes: Vec<holes::Hole>,
    /// Warnings and errors as they were read, and in their groups.
    pub(crate) logged: crate::read::Notices,
    pub(crate) notices: Vec<Notice>,
    pub(crate) partitions: Vec<Partition>,
    /// These lists are in the order of time.
    pub(crate) events: Vec<Event>,
    pub(crate) elections: Vec<Election>,
    pub(crate) faults: Vec<Fault>,
    pub(crate) no_majority: Vec<NoMajority>,
    pub(crate) remarks: Vec<Fact>,
}

impl Incident {
    /// `None` if no line says anything about the cluster, and none has an error.
    pub fn of(mut logs: Logs) -> Option<Incident> {
        let writers = writers::of(&logs);
        let mut facts = std::mem::take(&mut logs.facts);
        facts.sort_by_cached_key(|fact| (fact.time, fact.place));
        let failed = processes::assign(&mut facts, &writers);
        let skews = correct_clocks(&mut facts, &writers);
        let (mut events, mut elections) = (Vec::new(), Vec::new());
        for mut era in lifetimes::eras(std::mem::take(&mut facts), &writers.families) {
            quorum::mark_old(&mut era);
            quorum::drop_uncommitted(&mut era);
            leaders::drop_undecided(&mut era);
            events.extend(events::of(&era));
            elections.extend(quorum::elections(&era));
            facts.append(&mut era);
        }
        let cluster = Cluster::of(&logs, &facts);
        let (activity, span) = writers::activity(&logs, &writers.of_streams, &skews, &facts);
        let partitions = partitions::of(&facts, &events, &cluster);
        let notices = notices::of(&logs.notices, &logs.files);
        let is_told = |it: &Fact| {
            it.kind.is_remark() && !matches!(it.kind, Kind::After | Kind::Closes)
                || matches!(it.kind, Kind::Seeks | Kind::NoMajority | Kind::Stalls)
        };
        let is_empty = partitions.is_empty() && events.is_empty() && elections.is_empty();
        if is_empty && !facts.iter().any(is_told) && !notices.iter().any(Notice::is_error) {
            return None;
        }
        let times =
            logs.notices.values().map(|it| (it.time, it.until)).filter(|_| facts.is_empty());
        let span = times.reduce(|all, it| (all.0.min(it.0), all.1.max(it.1))).unwrap_or(span);
        let mut incident = Incident {
            coverage: Coverage::of(&logs, &facts, &writers.of_streams, &skews),
            repeated: logs.repeated,
            unordered: logs.unordered,
            sharing: writers.sharing,
            failed,
            holes: Vec::new(),
            logged: logs.notices,
            notices,
            remarks: facts.iter().filter(|it| it.kind.is_remark() && !it.is_old).cloned().collect(),
            files: logs.files,
            span,
            cluster,
            activity,
            skews,
            anonymous: facts
                .iter()
                .filter(|fact| {
                    fact.writer == Writer::Unknown
                        && !matches!(fact.kind, Kind::StartFails | Kind::After | Kind::Closes)
                })
                .count(),
            partitions,
            events,
            elections,
            faults: Vec::new(),
            no_majority: Vec::new(),
        };
        incident.cluster.add_nodes(&incident.partitions, &incident.events, &incident.elections);
        incident.coverage.servers.retain(|node| !incident.sharing.contains(node));
        if incident.has_times() {
            incident.holes = holes::of(&incident, &facts);
            incident.faults = faults::of(&incident, &facts);
            incident.no_majority = quorum::without_majority(&incident, &facts);
        }
        match logs.window {
            Some(window) => incident.within(window),
            None => Some(incident),
        }
    }

    /// Otherwise a line's number stands for its time.
    pub(crate) fn has_times(&self) -> bool {
        self.span.0 >= DAY
    }

    /// Whether a node is known or inferred to have stopped or failed.
    pub fn has_failures(&self) -> bool {
        !self.faults.is_empty()
    }

    /// Whether the logs have a leader or an ISR of any partition.
    pub fn has_states(&self) -> bool {
        self.partitions.iter().any(|partition| !partition.states.is_empty())
    }
}

fn in_order(facts: &mut [Fact]) {
    facts.sort_by_cached_key(|fact| (fact.time, fact.writer, fact.place));
}

/// Puts each fact once, and in order. Returns how far each clock that is off is ahead.
fn correct_clocks(facts: &mut Vec<Fact>, writers: &writers::Writers) -> clocks::Skews {
    in_order(facts);
    // A container's output repeats the lines of the files.
    facts.dedup_by(|a, b| {
        (a.time, a.writer, a.kind) == (b.time, b.writer, b.kind) && a.values == b.values
    });
    quorum::mark_old(facts);
    // Nodes that share their files share a clock.
    let skews = if writers.sharing.is_empty() { clocks::skews(facts) } else { BTreeMap::new() };
    for fact in facts.iter_mut() {
        let skew = skews.get(&fact.writer).copied().unwrap_or(0);
        (fact.time, fact.until, fact.is_old) = (fact.time - skew, fact.until - skew, false);
    }
    in_order(facts);
    skews
}
