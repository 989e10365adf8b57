//! The failures that last at the end of a run, and what would end them.

use crate::run::Run;
use crate::schedule::Action;
use crate::world::process::Phase;
use highwater_protocol::metadata::PartitionRegistration;
use highwater_protocol::{NodeId, PartitionId};

impl Run {
    /// The actions that would end every failure that lasts now: they make room on disks, start and
    /// resume processes, and heal links.
    pub fn repairs(&self) -> Vec<Action> {
        // What repairs the broker of a combined node repairs its controller too.
        let is_alone = |index: &usize| self.layout.all_roles(*index).count() == 1;
        let servers = self.layout.brokers().chain(self.layout.controllers().filter(is_alone));
        let repair = |index: usize| {
            let (process, node) = (&self.world.processes[index], self.layout.node(index));
            match process.phase {
                Phase::Down => Some(Action::Start(node)),
                _ => process.paused.then_some(Action::Resume(node)),
            }
        };
        let links = (!self.world.network.is_usual()).then_some(Action::HealAll);
        let disks = self.layout.brokers().flat_map(|at| self.world.space_repairs(&self.layout, at));
        disks.flatten().chain(servers.filter_map(repair)).chain(links).collect()
    }

    /// Whether a failure still affects a partition: it has no leader, or a member of its ISR has
    /// failed or is cut off from the leader.
    pub fn has_failing_partition(&self) -> bool {
        self.partitions().any(|now| now.leader.is_none() || self.has_failed_member(now))
    }

    /// Whether an unclean election would find a leader for a partition that has none (R6.11).
    pub fn can_elect_uncleanly(&self) -> bool {
        let has_replica = |(id, now): (PartitionId, &PartitionRegistration)| {
            let broker = |id: &NodeId| self.world.healthy_broker(&self.layout, *id);
            now.replicas.iter().filter_map(broker).any(|broker| broker.partition(id).is_some())
        };
        let all = (0..).map(PartitionId).zip(&self.world.metadata().partitions);
        let all = all.filter_map(|(id, now)| Some((id, now.as_deref()?)));
        all.filter(|(_, now)| now.leader.is_none()).any(has_replica)
    }

    /// Whether the cluster is still going to react to a failure without anybody's help.
    pub fn is_reacting(&self) -> bool {
        let world = &self.world;
        let is_changing = |index: usize| {
            let process = &world.processes[index];
            !process.paused && matches!(process.phase, Phase::Starting | Phase::Stopping)
        };
        let is_up =
            |index: &usize| world.processes[*index].is_up() && !world.processes[*index].paused;
        let controllers = self.layout.controllers();
        let has_majority = 2 * controllers.clone().filter(is_up).count() > controllers.count();
        // With ZooKeeper, the controller is one of the brokers.
        let can_control =
            self.schedule().features.kraft || self.layout.brokers().any(|index| is_up(&index));
        let can_change = |now: &PartitionRegistration| {
            can_control && now.leader.is_some() && self.has_failed_member(now)
        };
        self.layout.controllers().any(is_changing)
            || has_majority
                && (self.layout.brokers().any(is_changing) || self.partitions().any(can_change))
    }

    fn has_failed_member(&self, partition: &PartitionRegistration) -> bool {
        let (layout, world) = (&self.layout, &self.world);
        let has_failed = |member: &NodeId| {
            let is_broker = world.broker_process(layout, *member).is_some();
            let is_cut_off = |leader| world.is_cut_between(layout, leader, *member);
            is_broker && world.healthy_broker(layout, *member).is_none()
                || partition.leader.is_some_and(is_cut_off)
        };
        partition.isr.iter().any(has_failed)
    }
}
