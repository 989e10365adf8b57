//! The rows of a wait: what blocked in each phase, and what ended that.

use std::cmp::Reverse;

use highwater_protocol::metadata::PartitionRegistration;
use highwater_protocol::{Micros, NodeId, PartitionId, Time, order, transaction};
use highwater_sim::ledger::harms::{Figure, Harm, Impact, Kind};
use highwater_sim::ledger::{DELAY, Interval, clipped, merged, total, without};
use highwater_sim::waits::{Ending, Outage, Phase, SLOW_MESSAGE, Wait, WaitKind, Waiter};
use highwater_sim::{Action, ActionKind, ActionTarget, Process};

use super::block::is_out;
use super::{Block, Blocker, Claim, Row};
use crate::why::{Change, Fault, FaultKind, Why};

/// Further outages of a harm aren't replayed. Their row says that it doesn't know their reason.
pub(in crate::diagnosis) const OUTAGES_MAX: usize = 400;
/// The change that ends a phase is at most so long before the phase's end, or after it.
const BEFORE: Micros = Micros::from_millis(400);
const AFTER: Micros = Micros::from_millis(150);

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Waited {
    pub waiter: Waiter,
    pub block: Block,
    /// What ended each of the row's times, and what that brought about.
    pub until: Vec<Until>,
    /// The evidence.
    pub phases: Vec<(Outage, Phase)>,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Until {
    /// The timer of this wait ran out. Only its setting and its length are kept.
    Timer(Wait),
    Started(Vec<NodeId>),
    /// They had finished their start.
    Running(Vec<NodeId>),
    Resumed(Vec<NodeId>),
    /// They were no longer slow.
    Recovered(Vec<NodeId>),
    Healed,
    Freed,
    /// The administrator's request, by its index in the schedule.
    Request(u32),
    /// With the ISR, if that changed too.
    Elected(NodeId, Option<Vec<NodeId>>),
    Leaderless,
    /// The application committed or aborted the open transaction.
    Decided(transaction::Ending),
    Isr(Vec<NodeId>),
    /// The run ended first.
    Open,
}

/// The outages of one owner, each with the times that it explains. Together they cover the figure
/// of the owner's harm, and no time twice.
pub(crate) fn cover(
    harm: &Harm,
    of: u16,
    impact: Option<&Impact>,
    end: Time,
) -> Vec<(Outage, Vec<Interval>)> {
    // That writes have stopped for good is about their last outages alone.
    let has_stopped = impact.is_some_and(|it| matches!(it.figure, Figure::StoppedSince { .. }));
    let own =
        harm.parts.iter().filter(|part| part.of == of && (!has_stopped || part.when.1 == end));
    // A limit's figure is that of one time.
    let peak = impact.and_then(|it| if let Figure::Limit(of) = it.figure { of.peak } else { None });
    let own = own.filter(|part| peak.is_none_or(|at| (part.when.0..=part.when.1).contains(&at)));
    let mut outages = Vec::from_iter(own.filter_map(|part| Outage::of(harm.kind, part)));
    let in_partitions = outages.chunk_by(|one, next| one.partition == next.partition);
    let length = |some: &&[Outage]| some.iter().map(|outage| outage.length().0).sum::<u64>();
    let longest = in_partitions.rev().max_by_key(length).map(|some| some[0].partition);
    let worst = impact.and_then(|impact| impact.partition).or(longest);
    let is_worst = |outage: &Outage| Some(outage.partition) == worst;
    // Slow periods count in any partition.
    let is_slowdown =
        matches!(harm.kind, Kind::Slow | Kind::Behind | Kind::Lagging) || harm.kind.is_limit();
    let counted = outages.iter().filter(|outage| is_worst(outage) || is_slowdown);
    let mut open = match impact.map(|impact| &impact.figure) {
        Some(Figure::Outages { intervals, .. }) => intervals.clone(),
        Some(Figure::StoppedSince { since, .. }) => vec![(*since, end)],
        _ => merged(counted.map(|outage| outage.when).collect()),
    };
    order::sort_by_key(&mut outages, |outage| (!is_worst(outage), Reverse(outage.length())));
    let first = outages.first().copied();
    let mut covering = Vec::new();
    for outage in outages {
        let times = Vec::from_iter(clipped(&open, outage.when));
        if !times.is_empty() {
            open = without(&open, &[outage.when]);
            covering.push((outage, times));
        }
    }
    // A client can get nothing through for longer than any one of its partitions has an outage.
    let is_whole = impact.is_some_and(|it| matches!(it.figure, Figure::Outages { .. }));
    // After the last record that got through, it takes a moment until the next one is sent.
    open.retain(|(from, to)| !has_stopped || to.since(*from) > DELAY);
    if let Some(first) = first.filter(|_| is_whole || has_stopped) {
        covering.extend(open.into_iter().map(|when| (Outage { when, ..first }, vec![when])));
    }
    covering
}

/// An instant at which a phase's nodes had their roles. A decision near its ends isn't part of it.
pub(super) fn steady(phase: &Phase) -> Time {
    if phase.length() <= BEFORE * 2 {
        return phase.seen;
    }
    phase.seen.clamp(phase.from + BEFORE, Time(phase.to.0 - BEFORE.0))
}

/// The outages of a cover that are replayed.
pub(crate) fn examined(cover: &[(Outage, Vec<Interval>)]) -> impl Iterator<Item = Outage> {
    cover.iter().take(OUTAGES_MAX).map(|(outage, _)| *outage)
}

/// Makes one row of those that claim the same. It keeps only the ends that all of them have.
pub(super) fn shared(mut rows: Vec<Row>) -> Vec<Row> {
    order::sort_by_key(&mut rows, Row::when);
    let mut all: Vec<Row> = Vec::new();
    for next in continued(rows) {
        let Some(known) = all.iter_mut().find(|known| is_same_block(known, &next)) else {
            all.push(next);
            continue;
        };
        known.times.extend(next.times);
        known.share += next.share;
        if let (Claim::Wait(own), Claim::Wait(other)) = (&mut known.claim, next.claim) {
            let common = own.until.iter().zip(&other.until).take_while(|(a, b)| a == b).count();
            own.until.truncate(common);
            own.phases.extend(other.phases);
        }
    }
    all
}

fn is_same_block(one: &Row, other: &Row) -> bool {
    one.waited().map(|it| &it.block) == other.waited().map(|it| &it.block)
}

/// A row goes on while the same is in the way, and has the end of its last phase.
fn continued(rows: Vec<Row>) -> Vec<Row> {
    let mut all: Vec<Row> = Vec::new();
    for next in rows {
        let goes_on =
            |last: &&mut Row| last.when().1 == next.when().0 && is_same_block(last, &next);
        let Some(last) = all.last_mut().filter(goes_on) else {
            all.push(next);
            continue;
        };
        last.times[0].1 = next.when().1;
        last.share += next.share;
        if let (Claim::Wait(own), Claim::Wait(other)) = (&mut last.claim, next.claim) {
            own.until = other.until;
            own.phases.extend(other.phases);
        }
    }
    all
}

impl Why<'_> {
    /// Their shares add up to the times of the cover.
    pub(crate) fn wait_rows(&self, cover: &[(Outage, Vec<Interval>)]) -> Vec<Row> {
        let mut rows = Vec::new();
        for (place, (outage, times)) in cover.iter().enumerate() {
            let (from, to) = outage.when;
            let unknown =
                Phase { from, to, chain: Vec::new(), seen: from, ending: Ending::Progress };
            let phases = if place < OUTAGES_MAX { self.phases(*outage) } else { vec![unknown] };
            for phase in phases.into_iter().flat_map(|phase| self.pieces(*outage, phase)) {
                let own = clipped(times, (phase.from, phase.to));
                rows.extend(own.map(|when| self.wait_row(*outage, &phase, when)));
            }
        }
        shared(rows)
    }

    /// One row for each time in which the same was in the way.
    pub(crate) fn rows_of_outage(&self, outage: Outage) -> Vec<Row> {
        let phases = self.phases(outage).into_iter().flat_map(|phase| self.pieces(outage, phase));
        continued(phases.map(|it| self.wait_row(outage, &it, (it.from, it.to))).collect())
    }

    pub(crate) fn wait_row(&self, outage: Outage, phase: &Phase, when: Interval) -> Row {
        let block = self.block(outage, phase);
        let until = if when.1 == phase.to { self.until(phase, &block) } else { Vec::new() };
        let phases = vec![(outage, phase.clone())];
        let claim = Claim::Wait(Box::new(Waited { waiter: outage.waiter, block, until, phases }));
        Row { times: vec![when], share: total(&[when]).0, claim }
    }

    /// Splits a phase where something that its row states has changed.
    fn pieces(&self, outage: Outage, phase: Phase) -> Vec<Phase> {
        let changes = phase.chain.iter().flat_map(|wait| {
            [self.changes_of_pace(wait, &phase), self.changes_of_role(wait, outage, &phase)]
                .concat()
        });
        let bounds = order::distinct(changes.chain([phase.from, phase.to]));
        if bounds.len() <= 2 {
            return vec![phase];
        }
        let piece = |&[from, to]: &[Time; 2]| {
            let seen = Time(from.0.midpoint(to.0));
            let mut chain = phase.chain.clone();
            for wait in &mut chain {
                wait.number = self.delay_at(wait, seen).map_or(wait.number, |delay| delay.0);
            }
            let ending = if to == phase.to { phase.ending.clone() } else { Ending::Progress };
            Phase { from, to, chain, seen, ending }
        };
        bounds.array_windows().map(piece).collect()
    }

    /// When the controller has changed whether a wait is for the leader, the ISR or all replicas.
    fn changes_of_role(&self, wait: &Wait, outage: Outage, phase: &Phase) -> Vec<Time> {
        let has_role: fn(&Wait, &PartitionRegistration) -> bool = match wait.kind {
            WaitKind::Followers => |wait, state| wait.peers.iter().all(|it| state.isr.contains(it)),
            WaitKind::EligibleReplica => |wait, state| state.replicas == wait.peers,
            kind if is_out(kind) => |wait, state| state.leader == Some(wait.node),
            _ => return Vec::new(),
        };
        let partition = phase.partition_of(Some(wait)).unwrap_or(outage.partition);
        self.changes(partition)
            .filter(|change| phase.from + BEFORE < change.time && change.time + BEFORE < phase.to)
            .filter(|change| has_role(wait, change.before) != has_role(wait, change.after))
            .map(|change| change.time)
            .collect()
    }

    /// When the script has changed a member's pace, or the delay of a slow link.
    fn changes_of_pace(&self, wait: &Wait, phase: &Phase) -> Vec<Time> {
        let margin = match wait.kind {
            WaitKind::Processing => Micros::ZERO,
            // A wait begins and ends a little after its link has changed.
            WaitKind::SlowLink => BEFORE,
            _ => return Vec::new(),
        };
        let is_its = |fault: &&Fault| match (wait.kind, fault.kind) {
            (WaitKind::Processing, FaultKind::SlowConsumer(node, _)) => node == wait.node,
            (WaitKind::SlowLink, FaultKind::Slowed(link, _)) => {
                wait.peer().is_some_and(|peer| self.faults().joins(&link, wait.node, peer))
            }
            _ => false,
        };
        let slowdowns = self.faults().all.iter().filter(is_its);
        let changes = slowdowns.flat_map(|fault| [Some(fault.time), fault.until]).flatten();
        let within =
            changes.filter(|time| phase.from + margin < *time && *time + margin < phase.to);
        // A link that is fast again can still have messages with the old delay on their way.
        let is_between_delays = |time: &Time| {
            [Time(time.0 - 1), *time].iter().all(|time| self.delay_at(wait, *time).is_some())
        };
        within.filter(|time| wait.kind != WaitKind::SlowLink || is_between_delays(time)).collect()
    }

    /// `None` unless it is a wait for a link, and that is slow then.
    fn delay_at(&self, wait: &Wait, time: Time) -> Option<Micros> {
        let peer = wait.peer().filter(|_| wait.kind == WaitKind::SlowLink)?;
        let delay = self.run().probe(time, |it| it.link(wait.node, peer).latency);
        (delay >= SLOW_MESSAGE).then_some(delay)
    }

    fn until(&self, phase: &Phase, block: &Block) -> Vec<Until> {
        let lacks_replicas =
            block.is_rule(WaitKind::MinIsr) || block.is_rule(WaitKind::EligibleReplica);
        let cause = match &phase.ending {
            Ending::Open => return vec![Until::Open],
            Ending::Timeout(wait) if wait.kind == WaitKind::ControllerElection => None,
            // That was only the last of many pauses.
            Ending::Timeout(wait) if wait.kind == WaitKind::Backoff => None,
            // A client's next attempt brings no replica back.
            Ending::Timeout(wait) if wait.kind.is_attempt() && lacks_replicas => None,
            Ending::Timeout(wait) => Some(Until::Timer(timer(wait))),
            Ending::Action(index) => self.request(*index).or_else(|| self.repair(phase)),
            Ending::Progress => self.running(phase).or_else(|| self.repair(phase)),
        };
        let cause = cause.or_else(|| self.end_of_open_transaction(phase, block));
        cause.into_iter().chain(self.decided(phase, block)).collect()
    }

    fn request(&self, index: u32) -> Option<Until> {
        let action = &self.run().schedule().actions[index as usize].action;
        (action.kind() == ActionKind::Admin).then_some(Until::Request(index))
    }

    /// What the script did at a phase's end to a node or a link that was in the way.
    fn repair(&self, phase: &Phase) -> Option<Until> {
        let has_ended = |until: Time| until <= phase.to && phase.to.since(until) <= BEFORE;
        let states = phase.chain.iter().filter_map(|wait| {
            let fault = self.fault_of(wait, phase.seen)?;
            let is_over = fault.until.is_some_and(|it| has_ended(it) && it > phase.seen);
            is_over.then_some((wait.kind, fault.kind))
        });
        let states = Vec::from_iter(states);
        let nodes = |is_it: &dyn Fn(WaitKind, FaultKind) -> bool| {
            let own = states.iter().filter(|(wait, fault)| is_it(*wait, *fault));
            Some(order::distinct(own.filter_map(|(_, fault)| fault.node())))
                .filter(|it| !it.is_empty())
        };
        let is_now = |is_it: &dyn Fn(&Action) -> bool| {
            self.run().schedule().actions.iter().any(|it| has_ended(it.at) && is_it(&it.action))
        };
        let is_full = phase.chain.iter().any(|wait| wait.kind == WaitKind::DiskFull);
        let mut started = self.started_at(phase.to);
        started.retain(|node| phase.chain.iter().any(|it| it.node == *node && is_out(it.kind)));
        // A crash ends a pause too.
        let is_last = |kind: FaultKind| {
            let last = kind.node().and_then(|node| self.faults().last_at(node, phase.to));
            last.is_some_and(|it| it.kind == kind)
        };
        let resumed = nodes(&|wait, fault| wait == WaitKind::Paused && is_last(fault))
            .filter(|_| is_now(&|action| action.kind() == ActionKind::Recovery));
        let is_healed = states.iter().any(|(_, fault)| fault.node().is_none())
            && is_now(&|action| {
                action.kind() == ActionKind::Recovery
                    && (*action == Action::HealAll
                        || matches!(action.target(), ActionTarget::Link(_)))
            });
        let recovered = nodes(&|_, fault| {
            fault.node().is_some_and(|node| {
                let is_same = |it: &&Fault| it.kind.is_slow() && it.kind.node() == Some(node);
                let later = (phase.to, phase.to + AFTER);
                fault.is_slow()
                    && self
                        .faults()
                        .all
                        .iter()
                        .filter(is_same)
                        .all(|it| it.overlap(later) == Micros::ZERO)
            })
        });
        let is_freed = is_full && is_now(&|action| matches!(action, Action::FreeDisk { .. }));
        (!started.is_empty())
            .then(|| Until::Started(order::distinct(started)))
            .or(resumed.map(Until::Resumed))
            .or(is_healed.then_some(Until::Healed))
            .or(recovered.map(Until::Recovered))
            .or(is_freed.then_some(Until::Freed))
    }

    fn end_of_open_transaction(&self, phase: &Phase, block: &Block) -> Option<Until> {
        use transaction::Ending::{Aborted, Committed};
        let open = block.rule().filter(|wait| wait.kind == WaitKind::OpenTransaction)?;
        let writer = &self.run().history().producers[self.run().producer_index(open.peer()?)?];
        let ends = writer.transactions.iter().filter_map(|span| span.ended);
        let mut ends = ends.filter(|(_, how)| matches!(how, Committed | Aborted));
        let then = ends.find(|(time, _)| phase.to.since(*time) <= BEFORE && *time > phase.seen);
        then.filter(|(time, _)| *time <= phase.to + AFTER).map(|(_, how)| Until::Decided(how))
    }

    /// The brokers of a chain that finished their start at the phase's end.
    fn running(&self, phase: &Phase) -> Option<Until> {
        let starting = phase.chain.iter().filter(|wait| wait.kind == WaitKind::Starting);
        let is_up = |node: &NodeId| {
            let up = self.run().history().became(*node, Process::Running, phase.seen);
            up.is_some_and(|time| time <= phase.to + AFTER)
        };
        let nodes = order::distinct(starting.map(|wait| wait.node).filter(is_up));
        (!nodes.is_empty()).then_some(Until::Running(nodes))
    }

    /// The controller's decision at a phase's end, if the phase's rule depends on it.
    fn decided(&self, phase: &Phase, block: &Block) -> Option<Until> {
        use Blocker::*;
        let needs_isr = match &block.by {
            FollowersOut { .. } | FollowersCut { .. } | SlowDisks { .. } | Followers { .. } => true,
            LeaderOut { .. } | OnlyReplica { .. } => false,
            Rule(wait) if matches!(wait.kind, WaitKind::MinIsr | WaitKind::Acks) => true,
            Rule(wait) if wait.kind == WaitKind::EligibleReplica || wait.kind.is_fault() => false,
            _ => return None,
        };
        let from =
            Time(phase.to.0.saturating_sub(BEFORE.0)).max(phase.seen.min(phase.from + AFTER));
        let (before, after) = self.states_around(block.partition, (from, phase.to + AFTER))?;
        let isr = (before.before.isr != after.after.isr)
            .then(|| order::distinct(after.after.isr.iter().copied()));
        match after.after.leader {
            None => before.before.leader.map(|_| Until::Leaderless),
            Some(leader) if before.before.leader != Some(leader) => {
                Some(Until::Elected(leader, isr))
            }
            Some(_) => isr.filter(|_| needs_isr).map(Until::Isr),
        }
    }

    /// The first and the last change of a partition within an interval.
    fn states_around(
        &self,
        id: PartitionId,
        (from, to): Interval,
    ) -> Option<(Change<'_>, Change<'_>)> {
        let last = self.last_change(id, to, |_| true).filter(|change| change.time >= from)?;
        Some((self.changes(id).find(|change| change.time >= from)?, last))
    }
}

/// A wait with the setting and the length of its timer, but not its times.
fn timer(wait: &Wait) -> Wait {
    let mut timeout = wait.timeout;
    if let Some(timeout) = &mut timeout {
        (timeout.since, timeout.due) = (Time::ZERO, Time::ZERO);
    }
    Wait { timeout, connection: None, number: 0, partition: None, ..wait.clone() }
}
