//! Other places and instants for a run's faults. They are chosen from what happened in the run, so
//! the spelling of a line doesn't matter.

use std::cmp::Reverse;

use highwater_protocol::{Acks, Event, Micros, NodeId, Time, order};
use highwater_scenario::ast::{Ids, NodeRef, Statement};
use highwater_scenario::edit::{self, Replacement};
use highwater_scenario::{parse, text};
use highwater_sim::ledger::DELAY;
use highwater_sim::ledger::harms::Kind;
use highwater_sim::schedule::{Endpoint, TimedAction};
use highwater_sim::{Action, ActionKind, ActionTarget, Run, TraceEvent};
use highwater_trials::Fault;

use super::{is_only_on, leader_at};
use crate::analysis::Analysis;

/// At most so many trials move the faults to another broker.
const BROKERS_MAX: usize = 4;
/// A trial with more changed lines is no longer the same fault to a reader.
const LINES_MAX: usize = 6;
/// Trials let a leader hand over so many microseconds after each of its last writes.
const AFTER_WRITE: [i64; 3] = [100, 0, 200];
const WRITES_MAX: usize = 8;
/// These share no period with a usual rate or timer.
const SHIFTS: [i64; 2] = [331_000, -709_000];
/// No fault moves further.
const NEARBY: Micros = Micros::from_secs(2);
/// A trial ends if it has no harm so long after its last action. That outlasts a broker's session.
const AFTERMATH: Micros = Micros::from_secs(20);

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Variation {
    /// The two brokers change places in every fault and repair.
    Broker { from: NodeId, to: NodeId },
    /// Every fault and repair comes so many microseconds later, or earlier if negative.
    Shift(i64),
}

impl Variation {
    /// The most promising first, each with the time by which a trial shows whether it has a harm.
    pub(super) fn all(run: &Run, has_harm: bool) -> Vec<(Variation, Time)> {
        let last = run.schedule().actions.iter().rfind(|timed| is_moved(&timed.action));
        let end = last.map_or(Time::ZERO, |timed| timed.at) + AFTERMATH;
        let mut all = Vec::from_iter(other_brokers(run, has_harm).into_iter().map(|it| (it, end)));
        if !has_harm {
            all.extend(at_handover(run).into_iter().flatten());
            all.extend(SHIFTS.map(|shift| (Variation::Shift(shift), end)));
        }
        all
    }

    /// Other timing only lifts a wait over its threshold, which is no news.
    pub(super) fn can_show(self, kind: Kind) -> bool {
        matches!(self, Variation::Broker { .. }) || !kind.is_wait()
    }

    /// A rack can't be changed in part, and a role can lead to another broker in a trial.
    pub(super) fn has_happened(self, run: &Run, trial: &Run) -> bool {
        let Variation::Broker { from, to } = self else { return true };
        (hits(run, from), hits(run, to)) == (hits(trial, to), hits(trial, from))
    }

    /// The changed script, and its changed lines.
    pub(super) fn edit(self, analysis: &Analysis) -> Option<(String, Vec<(u32, String)>)> {
        let (old, actions) = (&analysis.script, &analysis.run.schedule().actions);
        let (mut new, mut replacements) = (old.clone(), Vec::new());
        let mut by_line = Vec::from_iter(analysis.plan.action_lines.iter().zip(actions));
        order::sort_by_key(&mut by_line, |(number, _)| **number);
        let mut shifted = 0;
        for (line, statement) in parse(old).0.statements() {
            let Statement::At { time, action, .. } = statement else { continue };
            let later = &by_line[by_line.partition_point(|(number, _)| **number < line.number)..];
            let own = later.iter().take_while(|(number, _)| **number == line.number);
            let own = Vec::from_iter(own.map(|(_, timed)| &timed.action));
            match self {
                _ if !own.iter().any(|action| is_moved(action)) => {}
                Variation::Shift(_) if shifted == LINES_MAX => return None,
                Variation::Shift(shift) => {
                    shifted += 1;
                    let time = Time(time.value.micros.checked_add_signed(shift)?);
                    new = edit::set_time(&new, line.number, time);
                }
                Variation::Broker { from, to } => {
                    for (side, node) in action.nodes().into_iter().enumerate() {
                        let ends = order::distinct(own.iter().map(|it| ends(it)[side]));
                        let text = exchanged(&node.value, &ends, from, to);
                        let range = node.span.range();
                        replacements.extend(text.map(|text| Replacement { range, text }));
                    }
                }
            }
        }
        let new = edit::replace(&new, &mut replacements);
        let pairs = (1..).zip(text::lines(old).zip(text::lines(&new)));
        let changed = pairs.filter(|(_, (old, new))| old.text != new.text);
        let lines = Vec::from_iter(changed.map(|(number, (_, new))| (number, code(new.text))));
        (1..=LINES_MAX).contains(&lines.len()).then_some((new, lines))
    }
}

fn code(line: &str) -> String {
    let words = line.split('#').next().unwrap_or(line).split_whitespace();
    Vec::from_iter(words).join(" ")
}

/// The load and new topics stay where they are.
fn is_moved(action: &Action) -> bool {
    Fault::can_harm(action) || action.kind() == ActionKind::Recovery
}

/// The node that an action is done to, or the ends of its link.
fn ends(action: &Action) -> [Option<NodeId>; 2] {
    let node = |end| if let Endpoint::Node(node) = end { Some(node) } else { None };
    match action.target() {
        ActionTarget::Link(link) => [link.from, link.to].map(node),
        _ => [action.node(), None],
    }
}

/// The new words for a node of a line, if they change. `ends` has what it stood for in the run.
fn exchanged(node: &NodeRef, ends: &[Option<NodeId>], from: NodeId, to: NodeId) -> Option<String> {
    let old = match (node, ends) {
        (NodeRef::Brokers(ids), [Some(_), ..]) => order::distinct(ids.iter()),
        (_, [Some(only)]) => vec![only.0],
        _ => return None,
    };
    let other = |id: &u16| match NodeId(*id) {
        own if own == from => to.0,
        own if own == to => from.0,
        own => own.0,
    };
    let new = order::distinct(old.iter().map(other));
    (new != old).then(|| NodeRef::Brokers(Ids::of(new)).to_string())
}

pub(super) fn faults(run: &Run) -> impl Iterator<Item = &TimedAction> {
    let all = run.schedule().actions.iter();
    all.filter(|timed| timed.at <= run.now() && Fault::can_harm(&timed.action))
}

/// How many faults hit a broker itself, and how many hit one of its links.
fn hits(run: &Run, broker: NodeId) -> (usize, usize) {
    let all = faults(run).filter(|timed| ends(&timed.action).contains(&Some(broker)));
    all.fold((0, 0), |(own, links), timed| match timed.action.node() {
        Some(_) => (own + 1, links),
        None => (own, links + 1),
    })
}

/// The faults go to brokers that were spared, first to those that the clients depend on most.
fn other_brokers(run: &Run, only_coordinators: bool) -> Vec<Variation> {
    let Some(first) = faults(run).next() else { return Vec::new() };
    let history = run.history();
    let stake = |broker: NodeId| {
        let own = history.partitions.iter().filter(|it| it.replica(broker).is_some());
        let single = own.clone().filter(|it| is_only_on(it, broker));
        let internal = single.clone().filter(|it| history.is_internal(it.partition));
        let led = own.clone().filter(|it| leader_at(it, first.at) == Some(broker));
        [internal.count(), single.count(), led.count(), own.count()]
    };
    let brokers = run.schedule().brokers.iter().map(|spec| (spec.id, hits(run, spec.id)));
    let mut brokers = Vec::from_iter(brokers.map(|(id, hits)| (id, hits, stake(id))));
    let most = brokers.iter().map(|(_, hits, _)| hits.1).max();
    let is_hit = |hits: (usize, usize)| hits.0 > 0 || hits.1 > 0 && Some(hits.1) == most;
    let hit = Vec::from_iter(brokers.iter().filter(|it| is_hit(it.1)).map(|it| it.0));
    brokers.retain(|(id, _, [internal, .., replicas])| {
        !hit.contains(id) && *if only_coordinators { internal } else { replicas } > 0
    });
    order::sort_by_key(&mut brokers, |(_, _, stake)| Reverse(*stake));
    let moves = |to: NodeId| hit.iter().map(move |&from| Variation::Broker { from, to });
    brokers.iter().flat_map(|(to, ..)| moves(*to)).take(BROKERS_MAX).collect()
}

/// Without `acks=all`, a record is lost if the leader writes it just before it hands over, and no
/// follower fetches it any more. These shifts aim the first such handover at the last writes.
fn at_handover(run: &Run) -> Option<Vec<(Variation, Time)>> {
    let (first, producers) = (faults(run).next()?.at, &run.schedule().producers);
    let is_weak =
        |topic| producers.iter().any(|it| it.topic == topic && it.config.acks != Acks::All);
    let (handover, log) = run.trace().facts.iter().find_map(|(_, fact)| {
        let TraceEvent::Node(Event::BecameFollower { partition, .. }) = fact.event else {
            return None;
        };
        let partition = run.history().partition(partition).filter(|it| is_weak(it.topic.0))?;
        (fact.time >= first && leader_at(partition, first) == Some(fact.node)).then_some(())?;
        Some((fact.time, &partition.replica(fact.node)?.log_end_offset))
    })?;
    let writes = (1..log.count_until(handover)).rev().map(|index| log.get(index).0);
    let gaps = writes.map(|write| handover.since(write)).take_while(|gap| *gap < NEARBY);
    let shifts = gaps.take(WRITES_MAX).flat_map(|gap| AFTER_WRITE.map(|it| it - gap.0 as i64));
    // People write no finer times than tenths of a millisecond.
    Some(shifts.map(|shift| (Variation::Shift(shift / 100 * 100), handover + DELAY)).collect())
}
