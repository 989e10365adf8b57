//! The obstacles of a harm as causes, from which advice takes its remedies.

use std::cmp::Reverse;
use std::mem::{Discriminant, discriminant};
use std::sync::Arc;

use highwater_protocol::order;

use highwater_sim::ledger::harms::{Figure, Harm, Kind};
use highwater_sim::ledger::{DELAY, Interval, clipped, total};
use highwater_sim::waits::{Ending, Outage, Phase, Wait, WaitKind, Waiter};

use super::obstacles::SEQUEL;
use super::rule::Part;
use super::{ClientPhase, Obstacle, RootCause, Rule};
use crate::why::{FaultKind, StageKind, Why, both};

/// An obstacle as one client met it. The obstacle has the rule.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct WaitCause {
    pub obstacle: Arc<Obstacle>,
    /// The client's longest phase in it, which has the faults.
    pub phase: ClientPhase,
    pub when: Interval,
    /// What kept the obstacle from clearing sooner, such as a throttle.
    pub delay: Option<Wait>,
    /// The wait whose timer ended it.
    pub timer: Option<Wait>,
}

/// Causes that are equal in this have the same remedies.
type Likeness = (Rule, Option<WaitKind>, Option<Discriminant<FaultKind>>);

impl WaitCause {
    pub(crate) fn timer(&self) -> Option<&Wait> {
        self.timer.as_ref()
    }
}

impl RootCause {
    pub(crate) fn likeness(&self) -> Likeness {
        let phase = self.wait.as_ref().map(|wait| &wait.phase);
        let wait = phase.and_then(|phase| phase.wait.as_ref());
        let fault = phase.and_then(|phase| phase.faults.last());
        (self.rule, wait.map(|wait| wait.kind), fault.map(|fault| discriminant(&fault.kind)))
    }

    /// The wait that has its rule.
    pub(crate) fn blocking_wait(&self) -> Option<&Wait> {
        self.wait.as_ref()?.phase.wait.as_ref()
    }

    /// Whether a phase of its obstacle has such a wait.
    pub(crate) fn waits_for(&self, kind: WaitKind) -> bool {
        self.wait.as_ref().is_some_and(|wait| wait.obstacle.has_wait(kind))
    }
}

/// How much of a harm a phase accounts for; `None` if it is no part of the harm.
type Share<'a> = &'a dyn Fn(&ClientPhase) -> Option<u64>;

impl Why<'_> {
    /// The outages behind a harm's figure: those of one client in one partition.
    pub(super) fn stated_outages(&self, harm: &Harm) -> Vec<Outage> {
        let impacts = &self.assessment().harms.impacts;
        let Some(impact) = impacts.iter().find(|impact| impact.kind == harm.kind) else {
            return Vec::new();
        };
        let meant = impact.parts(harm, self.run().now());
        let meant = meant.iter().filter(|part| part.of == impact.of);
        let longest = meant.rev().max_by_key(|part| part.when.1.since(part.when.0));
        let partition = impact.partition.or(longest.and_then(|part| part.partition));
        let parts = harm.parts.iter().filter(|it| (it.of, it.partition) == (impact.of, partition));
        parts.filter_map(|part| Outage::of(harm.kind, part)).collect()
    }

    /// Their amounts add up to the harm's figure.
    pub(super) fn causes_of_wait(
        &self,
        harm: &Harm,
        obstacles: &[Arc<Obstacle>],
    ) -> Vec<RootCause> {
        let stated = self.stated_outages(harm);
        let impacts = &self.assessment().harms.impacts;
        let figure = impacts.iter().find(|it| it.kind == harm.kind).map(|it| &it.figure);
        let intervals: Vec<Interval> = match figure {
            Some(Figure::Outages { intervals, .. }) => intervals.clone(),
            _ => stated.iter().map(|outage| outage.when).collect(),
        };
        let share = |phase: &ClientPhase| {
            let within = clipped(&intervals, (phase.phase.from, phase.phase.to));
            let length = total(&Vec::from_iter(within.filter(|_| stated.contains(&phase.outage))));
            (phase.kind == harm.kind).then_some(length.0)
        };
        let mut causes = self.causes_among(harm.kind, obstacles, &share);
        // That writes have stopped for good is about their last outage alone.
        if let Some(&Figure::StoppedSince { since, .. }) = figure {
            let is_earlier = |it: &RootCause| it.wait.as_ref().is_some_and(|it| it.when.1 <= since);
            order::sort_by_key(&mut causes, |cause| cause.amount == 0 || is_earlier(cause));
        }
        causes
    }

    /// The rules of the largest failure itself, and of what held its producer up.
    pub(super) fn causes_of_failures(
        &self,
        harm: &Harm,
        obstacles: &[Arc<Obstacle>],
    ) -> Vec<RootCause> {
        let share = |phase: &ClientPhase| {
            let parts = harm.parts.iter().filter(|part| {
                phase.outage.waiter == Waiter::Producer(part.of)
                    && part.partition.is_none_or(|id| id == phase.outage.partition)
            });
            let shares = parts.map(|part| part.amount * percent_within(part.when, &phase.phase));
            Some(shares.sum::<u64>().div_ceil(100)).filter(|records| *records > 0)
        };
        let mut waits = self.causes_among(Kind::Failed, obstacles, &share);
        let evidence = self.evidence_of(harm).into_iter().next().unwrap_or_default();
        if waits.is_empty() {
            let outage = evidence.subject.as_ref().and_then(|subject| self.outage_of(subject));
            waits = outage.map(|it| self.causes_of_outage(Kind::Failed, it)).unwrap_or_default();
        }
        waits.retain(|cause| cause.rule != Rule::Unlisted);
        let stages = &evidence.stages;
        let in_log = stages.iter().filter(|it| it.kind == StageKind::InLog).map(|it| it.records);
        let is_mostly_in_log = 2 * in_log.sum::<u64>() > harm.amount();
        let has_died = stages.iter().any(|stage| stage.kind == StageKind::Died);
        let mut causes = self.matching_rules(Some(Kind::Failed), &evidence);
        causes.retain(|cause| cause.rule != Rule::WrittenAnyway || is_mostly_in_log);
        let before = causes.partition_point(|cause| cause.rule.decides_records() || has_died);
        causes.splice(before..before, waits);
        causes
    }

    /// For an outage that no figure is about.
    pub(crate) fn causes_of_outage(&self, kind: Kind, outage: Outage) -> Vec<RootCause> {
        let obstacles = self.obstacles_in(vec![(kind, outage)]);
        self.causes_among(kind, &obstacles, &|phase| Some(phase.phase.length().0))
    }

    /// One cause for each obstacle that has a share. Like causes count together, and the greatest
    /// share comes first.
    fn causes_among(
        &self,
        kind: Kind,
        obstacles: &[Arc<Obstacle>],
        share: Share,
    ) -> Vec<RootCause> {
        let mut all: Vec<RootCause> = Vec::new();
        for cause in obstacles.iter().filter_map(|it| self.cause_in(kind, it, share)) {
            if let Some(reason) = cause.wait.as_ref().and_then(|wait| wait.obstacle.bug.clone()) {
                let bug = reason.because.bug();
                let reason = Some(reason);
                all.push(RootCause { rule: Rule::KnownBug, bug, reason, ..cause.clone() });
            }
            all.push(cause);
        }
        let amounts: Vec<(Likeness, u64)> =
            all.iter().map(|it| (it.likeness(), it.amount)).collect();
        let together = |cause: &RootCause| -> u64 {
            let like = amounts.iter().filter(|(likeness, _)| *likeness == cause.likeness());
            like.map(|(_, amount)| amount).sum()
        };
        order::sort_by_key(&mut all, |cause| {
            let is_plain = cause.rule != Rule::KnownBug;
            (is_plain, Reverse(together(cause)), cause.rule, Reverse(cause.amount))
        });
        all
    }

    fn cause_in(&self, kind: Kind, obstacle: &Arc<Obstacle>, share: Share) -> Option<RootCause> {
        let shares = obstacle.phases.iter().filter_map(|phase| Some((share(phase)?, phase)));
        let (_, main) = shares.clone().rev().max_by_key(|(share, phase)| {
            // A phase in which a broker only starts doesn't say why it was away.
            let is_starting =
                phase.states().first().is_some_and(|it| it.kind == WaitKind::Starting);
            let has_fault = !phase.faults.is_empty() || obstacle.rule.part() == Part::Delay;
            let says = (phase.wait.is_some(), has_fault, !is_starting);
            (*share > 0, says, *share, phase.phase.length())
        })?;
        let same_outage = obstacle.phases.iter().filter(|phase| phase.outage == main.outage);
        let mut phases: Vec<&ClientPhase> = same_outage.collect();
        order::sort_by_key(&mut phases, |phase| phase.phase.from);
        let counted = shares.clone().filter(|(share, _)| *share > 0).map(|(_, phase)| phase);
        let spans = counted.chain(phases.iter().copied()).map(|it| (it.phase.from, it.phase.to));
        let wait = WaitCause {
            obstacle: Arc::clone(obstacle),
            phase: main.clone(),
            when: spans.reduce(both)?,
            delay: delay_in(obstacle.rule, &phases),
            timer: timer_of(obstacle.rule, &phases),
        };
        Some(RootCause {
            partition: Some(main.partition()),
            amount: shares.map(|(share, _)| share).sum(),
            wait: Some(wait),
            ..RootCause::new(Some(kind), obstacle.rule, &Arc::default())
        })
    }
}

/// The last timer that ended one of these phases, unless the wait went on for long.
fn timer_of(rule: Rule, phases: &[&ClientPhase]) -> Option<Wait> {
    let last = phases.iter().rfind(|phase| phase.wait.is_some())?;
    let recent = phases.iter().rev().filter(|it| last.phase.to.since(it.phase.to) <= SEQUEL * 2);
    let timers =
        recent.take_while(|it| !matches!(it.phase.ending, Ending::Action(_) | Ending::Open));
    let timers = timers.filter_map(|phase| phase.expired()).filter(|wait| {
        wait.kind != WaitKind::ControllerElection
            && (!wait.kind.is_attempt() || rule == Rule::OldLeader)
    });
    // A member learns of a rebalance with a heartbeat, but the group didn't wait for that.
    timers.min_by_key(|wait| wait.kind == WaitKind::Heartbeat || wait.kind.is_attempt()).cloned()
}

/// Of the waits that only made an obstacle last, the one of the longest phase.
fn delay_in(rule: Rule, phases: &[&ClientPhase]) -> Option<Wait> {
    let delays = phases.iter().filter_map(|phase| {
        let is_delay = |wait: &&Wait| {
            let other = Rule::of_wait(wait.kind).filter(|other| *other != rule);
            other.is_some_and(|other| other.part() == Part::Delay || other == Rule::Quorum)
        };
        Some((phase.phase.length(), phase.phase.chain.iter().find(is_delay)?))
    });
    let (length, wait) = delays.max_by_key(|(length, _)| *length)?;
    (length > SEQUEL).then(|| wait.clone())
}

/// An instant counts whole.
fn percent_within((from, to): Interval, phase: &Phase) -> u64 {
    let common = to.min(phase.to).since(from.max(phase.from));
    match to.since(from) {
        length if length > DELAY => 100 * common.0 / length.0,
        _ => 100 * u64::from(from <= phase.to && phase.from <= to),
    }
}
