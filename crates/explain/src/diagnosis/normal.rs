//! Whether Kafka did what it is meant to do after a failure.

use crate::settings::default_of;
use highwater_protocol::{Micros, NodeId, order};
use highwater_sim::ledger::harms::Kind;
use highwater_sim::waits::{Wait, WaitKind};

use super::obstacles::{SEQUEL, is_session};
use super::{ClientPhase, Diagnosis, Obstacle, Role, Rule};
use crate::why::{FaultKind, Source, Why};

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Normal {
    pub wait: NormalWait,
    /// At how many instants the faults behind the normal waits began.
    pub failures: usize,
    /// Whether every other obstacle was normal too, and nothing else went wrong.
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

impl Why<'_> {
    pub(super) fn normal(&self, diagnosis: &Diagnosis) -> Option<Normal> {
        let lead = diagnosis.lead().filter(|cause| cause.kind.is_some_and(Kind::is_time))?;
        let wait = self.normal_wait(&lead.wait.as_ref()?.obstacle)?;
        // Such as a client that finds the new leader, or a process that is started again at once.
        let is_brief = |obstacle: &Obstacle| {
            matches!(obstacle.rule, Rule::OldLeader | Rule::Unreachable | Rule::Unlisted)
                && obstacle.length() <= SEQUEL
        };
        let obstacles = diagnosis.obstacles.iter();
        let unusual =
            Vec::from_iter(obstacles.filter(|it| self.normal_wait(it).is_none() && !is_brief(it)));
        // A harm is normal only as a whole.
        if unusual.iter().flat_map(|it| &it.phases).any(|phase| Some(phase.kind) == lead.kind) {
            return None;
        }
        let is_all = unusual.is_empty()
            && diagnosis.assessment.harms.stated().all(|harm| harm.kind.is_time());
        let usual = diagnosis.obstacles.iter().filter(|it| self.normal_wait(it).is_some());
        let times = usual.filter_map(|it| Some(it.faults().last()?.time));
        Some(Normal { wait, failures: order::distinct(times).len().max(1), is_all })
    }

    fn normal_wait(&self, obstacle: &Obstacle) -> Option<NormalWait> {
        let faults = obstacle.faults();
        let failures = |node: &NodeId| {
            self.faults().all.iter().filter(|fault| fault.kind.node() == Some(*node)).count()
        };
        let is_ordinary = obstacle.bug.is_none()
            && obstacle.when.1 < self.run().now()
            && obstacle.nodes.iter().all(|node| failures(node) <= 1)
            && self.has_kept_its_minimum();
        if !is_ordinary || !obstacle.rule.is_of_failover() {
            return None;
        }
        let has_expired = obstacle.phases.iter().filter_map(ClientPhase::expired).any(is_session);
        if obstacle.rule == Rule::Rebalance && !has_expired {
            let is_planned = faults.iter().all(|fault| fault.kind.is_planned());
            let is_static = obstacle.has_wait(WaitKind::MemberSession);
            let wait = if is_static { NormalWait::StaticRestart } else { NormalWait::Rebalance };
            return (is_planned && !obstacle.has_wait(WaitKind::Processing)).then_some(wait);
        }
        // A pause, a cut or a slow disk has a cure, and a planned stop should cost no timer.
        let is_sudden = faults
            .iter()
            .all(|it| matches!(it.kind, FaultKind::Crashed(_) | FaultKind::LostPower(_)));
        if !is_sudden || !self.ends_with_usual_timer(obstacle) {
            return None;
        }
        // A member's session is long, and the application can choose a shorter one.
        match obstacle.role.filter(|_| obstacle.rule != Rule::Rebalance)? {
            Role::Leader | Role::Both => Some(NormalWait::Failover),
            Role::Follower => Some(NormalWait::DroppedFollower),
        }
    }

    /// Whether it ended soon after a timer that is at most as long as its default.
    fn ends_with_usual_timer(&self, obstacle: &Obstacle) -> bool {
        let timers = obstacle.phases.iter().filter_map(|it| Some((it.expired()?, it.phase.to)));
        let last = timers.clone().map(|(_, time)| time).max().unwrap_or_default();
        let of_kafka = timers.filter(|(wait, _)| Rule::of_wait(wait.kind).is_some());
        let main = of_kafka.max_by_key(|(wait, time)| (wait.kind != WaitKind::Heartbeat, *time));
        obstacle.when.1 <= last + SEQUEL && main.is_some_and(|(it, _)| self.is_at_most_default(it))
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
