//! Decides whether a guarantee is violated.

use super::preconditions::Preconditions;
use super::touched::Touched;
use super::{Violation, is_guaranteed};
use crate::world::World;
use crate::world::layout::Layout;
use highwater_protocol::config::Features;
use highwater_protocol::log::UnifiedLog;
use highwater_protocol::partition::Partition;
use highwater_protocol::{NodeId, PartitionId};

/// At most this many violations are kept. The first one is the most useful.
const VIOLATIONS_MAX: usize = 64;

#[derive(Clone, Debug)]
pub(super) struct CheckContext {
    guaranteed: Features,
    pub(super) preconditions: Preconditions,
    pub(super) touched: Touched,
    pub(super) violations: Vec<Violation>,
}

impl CheckContext {
    pub(super) fn new(guaranteed: Features) -> CheckContext {
        CheckContext {
            guaranteed,
            preconditions: Preconditions::default(),
            touched: Touched::default(),
            violations: Vec::new(),
        }
    }
}

pub(super) struct Scene<'a> {
    pub(super) layout: &'a Layout,
    pub(super) world: &'a World,
    pub(super) node: NodeId,
    pub(super) context: &'a mut CheckContext,
}

impl<'a> Scene<'a> {
    /// A broker's log of a partition, up or down.
    pub(super) fn log(&self, broker: NodeId, partition: PartitionId) -> Option<&'a UnifiedLog> {
        self.world.log(self.layout.process(broker)?, partition)
    }

    /// A partition as a broker that runs holds it.
    pub(super) fn hosted(&self, broker: NodeId, partition: PartitionId) -> Option<&'a Partition> {
        self.world.processes[self.layout.process(broker)?].partition(partition)
    }

    pub(super) fn is_lossy(&self, broker: NodeId) -> bool {
        let host = self.layout.process(broker).map(|process| self.layout.host(process));
        host.is_none_or(|host| self.world.lossy.contains(&host))
    }

    /// Whether the registered leader has lost data and serves no requests: it is down, or its new
    /// process waits for the old one's session to end (I9).
    pub(super) fn has_lost_leader(&self, leader: NodeId, partition: PartitionId) -> bool {
        let process = self.layout.process(leader).map(|process| &self.world.processes[process]);
        let listens = process.is_some_and(|process| process.is_listening());
        let leads = self.hosted(leader, partition).is_some_and(Partition::is_leader);
        self.is_lossy(leader) && !(listens && leads)
    }

    /// Whether what is committed there must still be there: no leader was elected uncleanly, and
    /// not too many disks have lost data.
    pub(super) fn is_trusted(&self, partition: PartitionId) -> bool {
        self.context.preconditions.holds(self.layout, self.world, partition)
    }

    /// Whether no leader was elected uncleanly there, or could be in an election that Kafka
    /// considers clean.
    pub(super) fn is_clean(&self, partition: PartitionId) -> bool {
        self.context.preconditions.is_clean(partition)
    }

    pub(super) fn is_judged(&self, id: &str, partition: PartitionId) -> bool {
        self.context.preconditions.is_judged(self.layout, self.world, id, partition)
    }

    pub(super) fn is_broken(&self, check: &str, partition: PartitionId) -> bool {
        self.context
            .violations
            .iter()
            .any(|known| (known.check, known.partition) == (check, partition))
    }

    /// Reports a violated guarantee; one that stays violated is reported once.
    #[cold]
    pub(super) fn report(&mut self, check: &'static str, partition: PartitionId, what: String) {
        let (time, node) = (self.world.now, self.node);
        if !is_guaranteed(check, &self.context.guaranteed) || self.is_broken(check, partition) {
            return;
        }
        if self.context.violations.len() < VIOLATIONS_MAX {
            self.context.violations.push(Violation { check, time, node, partition, what });
        }
    }
}
