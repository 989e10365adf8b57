//! Whether Kafka did what it is meant to do after a failure.

use crate::settings::default_of;
use highwater_protocol::{Micros, NodeId, order};
use highwater_sim::ledger::harms::Kind;
use highwater_sim::waits::{Wait, WaitKind};

use super::blame::{SEQUEL, is_session};
use super::rows::Blocker;
use super::{Diagnosis, RootCause, Rule, WaitCause};
use crate::why::{FaultKind, Source, Why};

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Normal {
    pub wait: NormalWait,
    /// At how many instants the faults behind the normal waits began.
    pub failures: usize,
    /// Whether every other wait was normal too, and nothing else went wrong.
    pub is_all: bool,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum NormalWait {
    /// Another replica took over from a leader.
    Failover,
    /// A follower left the ISR.
    DroppedFollower,
    Rebalance,
    /// A static member was back before its session expired.
    StaticRestart,
}

/// Such as a client that finds the new leader, or a process that is started again at once.
fn is_brief(cause: &RootCause) -> bool {
    matches!(cause.rule, Rule::OldLeader | Rule::Unreachable | Rule::Unlisted)
        && cause.wait.as_ref().is_some_and(|wait| wait.length() <= SEQUEL)
}

impl Why<'_> {
    pub(super) fn normal(&self, diagnosis: &Diagnosis) -> Option<Normal> {
        // A wait that exceeds a limit needs a change, however usual it is.
        let may_be_normal = |kind: Kind| kind.is_time() && !kind.is_limit();
        let lead = diagnosis.lead().filter(|cause| cause.kind.is_some_and(may_be_normal))?;
        let own = self.normal_wait(lead).filter(|_| self.has_kept_its_minimum())?;
        let (mut wait, mut times) = (own, Vec::new());
        let mut is_all = diagnosis.assessment.harms.stated().all(|harm| harm.kind.is_time());
        for cause in diagnosis.waits.iter().filter(|cause| !is_brief(cause)) {
            let Some(other) = self.normal_wait(cause) else {
                // A harm is normal only as a whole.
                (cause.kind != lead.kind).then_some(())?;
                is_all = false;
                continue;
            };
            times.extend(cause.wait.as_ref().and_then(|it| Some(it.faults.last()?.time)));
            // A broker can follow in one partition and lead in another.
            if (own, other) == (NormalWait::DroppedFollower, NormalWait::Failover) {
                wait = other;
            }
        }
        Some(Normal { wait, failures: order::distinct(times).len().max(1), is_all })
    }

    fn normal_wait(&self, cause: &RootCause) -> Option<NormalWait> {
        let own = cause.wait.as_ref().filter(|_| cause.rule.is_of_failover())?;
        let failures = |node: NodeId| {
            self.faults().all.iter().filter(|fault| fault.kind.node() == Some(node)).count()
        };
        let mut nodes = own.faults.iter().filter_map(|fault| fault.kind.node());
        if own.when.1 == self.run().now() || nodes.any(|node| failures(node) > 1) {
            return None;
        }
        if cause.rule == Rule::Rebalance {
            // A member's session is long, and the application can choose a shorter one.
            let is_planned = own.faults.iter().all(|fault| fault.kind.is_planned())
                && !own.expired().is_some_and(is_session)
                && !cause.waits_for(WaitKind::Processing)
                && !cause.waits_for(WaitKind::OldMemberSession);
            let is_static = cause.waits_for(WaitKind::MemberSession);
            let wait = if is_static { NormalWait::StaticRestart } else { NormalWait::Rebalance };
            return is_planned.then_some(wait);
        }
        // A pause, a cut or a slow disk has a cure, and a planned stop should cost no timer.
        let is_sudden = |kind| matches!(kind, FaultKind::Crashed(_) | FaultKind::LostPower(_));
        let is_usual = !own.faults.is_empty()
            && own.faults.iter().all(|fault| is_sudden(fault.kind))
            && self.has_usual_timer(own);
        is_usual.then_some(match own.waited.block.by {
            Blocker::FollowersOut { .. } => NormalWait::DroppedFollower,
            _ => NormalWait::Failover,
        })
    }

    /// Whether Kafka's first timer is no longer than its default, and the wait didn't outlast it.
    fn has_usual_timer(&self, cause: &WaitCause) -> bool {
        let last = cause.phases().next_back().into_iter().flat_map(|phase| &phase.chain);
        let of_kafka = last.filter(|it| Rule::of_wait(it.kind).is_some_and(Rule::is_of_failover));
        let timers = of_kafka.filter_map(|wait| Some((wait, wait.timeout?.due)));
        let first = timers.min_by_key(|(_, due)| *due);
        let end = cause.phases().next_back().map(|phase| phase.to);
        first.is_some_and(|(wait, due)| end <= Some(due + SEQUEL) && self.is_at_most_default(wait))
    }

    fn is_at_most_default(&self, wait: &Wait) -> bool {
        self.timer_setting(wait).is_none_or(|timer| {
            timer.source == Source::Default || Some(Micros(timer.number())) < default_of(timer.key)
        })
    }

    fn has_kept_its_minimum(&self) -> bool {
        self.run().history().partitions.iter().all(|partition| {
            self.changes(partition.partition).all(|change| {
                let minimum = partition.min_insync_replicas.at(change.time).unwrap_or(1);
                change.after.isr.len() as i64 >= minimum
            })
        })
    }
}
