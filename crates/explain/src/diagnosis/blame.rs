//! The rule and the faults behind one row of a wait. Advice takes its remedies from them.

use std::sync::Arc;

use highwater_protocol::order::each_once;
use highwater_protocol::{Micros, NodeId, PartitionId, Time, order};
use highwater_sim::ledger::Interval;
use highwater_sim::ledger::harms::Kind;
use highwater_sim::waits::{Ending, Outage, Phase, Wait, WaitKind};

use super::rows::{Row, Waited};
use super::{RootCause, Rule};
use crate::why::{Because, Fault, FaultKind, Reason, Why};

/// A start, a last fetch or a retry that takes no longer only follows from the wait before it.
pub(super) const SEQUEL: Micros = Micros::from_millis(2_500);

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct WaitCause {
    pub waited: Waited,
    /// The longest of the row's phases.
    pub phase: Phase,
    pub outage: Outage,
    /// The row's time that has this phase.
    pub when: Interval,
    /// The wait that has the rule. A sequel has none.
    pub wait: Option<Wait>,
    /// The script's faults behind the row's chains, in order of time.
    pub faults: Vec<Fault>,
    /// For [`Rule::Hurried`]: the stop, and the replica that was not in the ISR then.
    pub hurried: Option<(Fault, NodeId)>,
}

impl WaitCause {
    pub(crate) fn phases(&self) -> impl DoubleEndedIterator<Item = &Phase> + Clone {
        self.waited.phases.iter().map(|(_, phase)| phase)
    }

    /// Those of all its phases.
    pub(crate) fn waits(&self) -> impl Iterator<Item = &Wait> + Clone {
        self.phases().flat_map(|phase| &phase.chain)
    }

    pub(crate) fn find(&self, kinds: &[WaitKind]) -> Option<&Wait> {
        self.waits().find(|wait| kinds.contains(&wait.kind))
    }

    /// The last wait whose timer ended one of its phases.
    pub(crate) fn expired(&self) -> Option<&Wait> {
        self.phases().rev().find_map(|phase| match &phase.ending {
            Ending::Timeout(wait) if wait.kind != WaitKind::ControllerElection => Some(&**wait),
            _ => None,
        })
    }

    pub(super) fn length(&self) -> Micros {
        self.when.1.since(self.when.0)
    }
}

/// The rule that blocked in a phase, and the wait that has it.
fn blocking_rule(phase: &Phase) -> Option<(Rule, &Wait)> {
    use WaitKind::{CatchUp, Cut, Down, Followers, IsrJoin, NewLeader, Paused, PowerOff, Starting};
    let has = |kinds: &[WaitKind]| phase.chain.iter().any(|wait| kinds.contains(&wait.kind));
    let is_on_its_way = |wait: &Wait| matches!(wait.kind, IsrJoin | Starting | CatchUp);
    let is_sequel = phase.is_retry() || phase.obstacles().next_back().is_some_and(is_on_its_way);
    if is_sequel && phase.length() <= SEQUEL {
        return None;
    }
    // The session of a follower matters only if it expired, or if the follower wasn't running.
    let is_lagging = match &phase.ending {
        Ending::Timeout(wait) if wait.kind == Followers => true,
        Ending::Timeout(wait) if is_session(wait) => false,
        _ => has(&[Followers]) && !has(&[Down, PowerOff, Paused, Starting]),
    };
    // A client can't turn to a new leader before there is one, or while it is cut off itself.
    let client = phase.chain.first().map(|wait| wait.node);
    let cannot_turn = phase.chain.iter().any(|wait| match Rule::of_wait(wait.kind) {
        Some(Rule::NewSession | Rule::BrokerSession) => !has(&[NewLeader]),
        _ => wait.kind == Cut && Some(wait.node) == client,
    });
    let rules = phase.chain.iter().filter_map(|wait| Some((Rule::of_wait(wait.kind)?, wait)));
    let rules = rules.filter(|(rule, _)| match rule {
        Rule::BrokerSession => !is_lagging,
        Rule::OldLeader => !cannot_turn,
        _ => true,
    });
    // Of a rule's waits, the one with the timer says most.
    rules.min_by_key(|(rule, wait)| {
        let has_no_timer = wait.kind == NewLeader || *rule == Rule::Rebalance && !is_session(wait);
        (rule.part(), *rule, has_no_timer)
    })
}

pub(super) fn is_session(wait: &Wait) -> bool {
    use WaitKind::{BrokerSession, MemberSession, NewBrokerSession, OldMemberSession};
    matches!(wait.kind, BrokerSession | NewBrokerSession | MemberSession | OldMemberSession)
}

impl Why<'_> {
    /// `None` for a row that is no wait. Its amount is the row's length.
    pub(super) fn cause_of_row(&self, kind: Kind, row: &Row) -> Option<RootCause> {
        let waited = row.waited()?;
        let (outage, phase) = waited.phases.iter().rev().max_by_key(|(_, it)| it.length())?;
        let when = *row.times.iter().find(|it| phase.from < it.1).unwrap_or(&row.times[0]);
        let (mut rule, wait) = match blocking_rule(phase) {
            Some((rule, wait)) => (rule, Some(wait)),
            None => (Rule::Unlisted, None),
        };
        let id = phase.partition_of(wait).unwrap_or(outage.partition);
        let phases = waited.phases.iter().filter(|_| wait.is_some());
        let mut faults = Vec::from_iter(phases.flat_map(|(_, it)| self.faults_of_phase(it, id)));
        // The chain ends at ZooKeeper, which knows of no controller, and doesn't say why.
        if wait.is_some_and(|wait| wait.kind == WaitKind::NoController) {
            let cuts = self.faults_at_zookeeper(phase.seen);
            rule = if cuts.is_empty() { rule } else { Rule::Quorum };
            faults.extend(cuts);
        }
        order::sort_by_key(&mut faults, |fault| (fault.time, fault.action));
        let mut cause = WaitCause {
            waited: waited.clone(),
            phase: phase.clone(),
            outage: *outage,
            when,
            wait: wait.cloned(),
            faults: each_once(faults.into_iter()),
            hurried: None,
        };
        if rule == Rule::TooFew {
            rule = self.why_too_few(&mut cause, id).unwrap_or(rule);
        }
        Some(RootCause {
            partition: Some(id),
            amount: row.length().0,
            wait: Some(Arc::new(cause)),
            ..RootCause::new(Some(kind), rule, &Arc::default())
        })
    }

    fn faults_of_phase(&self, phase: &Phase, id: PartitionId) -> Vec<Fault> {
        let seen = phase.seen;
        let is_state =
            |wait: &&Wait| wait.kind.is_fault() || wait.kind == WaitKind::OldMemberSession;
        let states = phase.chain.iter().filter(is_state);
        let mut faults = Vec::from_iter(states.filter_map(|state| self.fault_of(state, seen)));
        // A partition without a leader lacks its other replicas too.
        if phase.chain.iter().any(|wait| wait.kind == WaitKind::EligibleReplica) {
            let replicas = self.registration(id, seen).into_iter().flat_map(|it| &it.replicas);
            faults.extend(replicas.filter_map(|node| self.faults().at(*node, (seen, seen))));
        }
        faults
    }

    fn faults_at_zookeeper(&self, time: Time) -> Vec<Fault> {
        let schedule = self.run().schedule();
        let brokers = schedule.brokers.iter().filter(|_| !schedule.features.kraft);
        let running = brokers.filter(|spec| self.faults().at(spec.id, (time, time)).is_none());
        let between = |broker| self.faults().between(broker, schedule.controller, (time, time));
        running.filter_map(|spec| between(spec.id)).filter(|it| !it.kind.is_slow()).collect()
    }

    /// The rule that says more than that too few replicas were in sync, if there is one.
    fn why_too_few(&self, cause: &mut WaitCause, id: PartitionId) -> Option<Rule> {
        let (wait, seen) = (cause.wait.as_ref()?, cause.phase.seen);
        let is_leaderless = wait.kind == WaitKind::EligibleReplica;
        let needed = if is_leaderless { 1 } else { wait.number };
        if self.registration(id, seen)?.replicas.len() as u64 <= needed {
            return Some(Rule::NoSpare);
        }
        // A running replica that is out of sync has its own remedies, except during a roll.
        let has_stale_replica = is_leaderless && cause.find(&[WaitKind::OutOfSync]).is_some();
        cause.hurried = self.hurried_stop(id, seen).filter(|(stop, _)| {
            wait.kind != WaitKind::Acks
                && (!has_stale_replica || matches!(stop.kind, FaultKind::Restarted(_)))
        });
        cause.hurried.map(|_| Rule::Hurried)
    }

    /// The bug by which a follower that was down had come into the ISR.
    pub(super) fn bug_behind(&self, cause: &RootCause) -> Option<Reason> {
        let own = cause.wait.as_ref().filter(|it| {
            cause.rule == Rule::Follower
                && it.find(&[WaitKind::BrokerSession]).is_none()
                && it.find(&[WaitKind::Down, WaitKind::PowerOff]).is_some()
        })?;
        let follower = own.wait.as_ref()?.peer()?;
        let joined =
            self.last_change(cause.partition?, own.phase.seen, |it| it.lets_join(follower))?;
        let mut wrongs = self.wrongly_joined(&joined).into_iter();
        wrongs.find(|it| matches!(it.because, Because::FencedJoins { .. }))
    }

    /// The planned stop that last made the ISR smaller, if another replica was missing already.
    pub(crate) fn hurried_stop(&self, id: PartitionId, time: Time) -> Option<(Fault, NodeId)> {
        let change = self.last_change(id, time, |it| it.after.isr.len() < it.before.isr.len())?;
        let left = change.before.isr.iter().find(|node| !change.after.isr.contains(node))?;
        let stop = self.faults().at(*left, (change.time, change.time))?;
        let before = self.registration(id, Time(stop.time.0.checked_sub(1)?))?;
        let missing = before.replicas.iter().find(|node| !before.isr.contains(node))?;
        stop.kind.is_planned().then_some((stop, *missing))
    }
}
