//! Whether Kafka did what it is meant to do after a failure.

use highwater_protocol::{Micros, NodeId};
use highwater_sim::waits::{Ending, Wait};

use super::obstacles::{Obstacle, SEQUEL};
use super::{Diagnosis, FaultKind, Row, Source, Why};

impl Why<'_> {
    /// Whether all obstacles were normal ones, and nothing else went wrong.
    pub(crate) fn is_normal_failover(&self, diagnosis: &Diagnosis) -> bool {
        let all = || diagnosis.obstacles.iter();
        // Such as a client that finds the new leader, or a process that is started again at once.
        let is_brief = |own: &Obstacle| {
            matches!(own.row, Row::OldLeader | Row::Unreachable | Row::Unlisted)
                && own.length() <= SEQUEL
        };
        all().any(|own| self.is_normal(own))
            && all().all(|own| self.is_normal(own) || is_brief(own))
            && self.harms().all(|harm| harm.kind.is_time())
    }

    /// Whether it ended soon after a timer of at most its default, for a node that failed once.
    pub(crate) fn is_normal(&self, own: &Obstacle) -> bool {
        let Some((wait, _)) = own.expired() else { return false };
        let ends = own.holds.iter().filter(|it| matches!(it.phase.ending, Ending::Timeout(_)));
        let last = ends.map(|hold| hold.phase.to).max().unwrap_or_default();
        let is_stopped = |kind| matches!(kind, FaultKind::Stopped(_) | FaultKind::Restarted(_));
        let failures = |node: &NodeId| {
            self.faults.all.iter().filter(|it| it.kind.node() == Some(*node)).count()
        };
        own.row.is_of_failover()
            && own.bug.is_none()
            && own.when.1 <= last + SEQUEL
            && own.when.1 < self.run.now()
            && self.is_at_most_default(wait)
            && !own.faults.iter().any(|fault| is_stopped(fault.kind))
            && own.nodes.iter().all(|node| failures(node) <= 1)
            && self.has_kept_its_minimum()
    }

    fn is_at_most_default(&self, wait: &Wait) -> bool {
        self.timer_setting(wait).is_none_or(|own| {
            own.source == Source::Default || Some(Micros(own.number())) < default_of(own.key)
        })
    }

    fn has_kept_its_minimum(&self) -> bool {
        self.run.history().partitions.iter().all(|own| {
            self.changes(own.partition).all(|change| {
                let minimum = own.min_insync_replicas.at(change.time).unwrap_or(1);
                change.after.isr.len() as i64 >= minimum
            })
        })
    }
}

/// The default of a timer in today's Kafka.
pub(crate) fn default_of(key: &str) -> Option<Micros> {
    highwater_scenario::keys::find(key)?.default.parse().ok().map(Micros::from_millis)
}
