//! Where what is committed may be relied on: the conditions of I5, I8, I9, I11 and I15.

use crate::world::World;
use crate::world::layout::Layout;
use highwater_protocol::metadata::{ConfigKey, MetadataImage, PartitionRegistration};
use highwater_protocol::sorted::{SortedMap, SortedSet};
use highwater_protocol::{Event, LeaderRecoveryState, NodeId, PartitionChange, PartitionId};

/// Past events after which the protocol guarantees nothing.
#[derive(Clone, Debug, Default)]
pub(super) struct Preconditions {
    /// Partitions without any guarantee from now on: after an unclean election, even one that Kafka
    /// doesn't call unclean, or after a leader has forgotten a proposal.
    unclean: SortedSet<PartitionId>,
    isr: SortedMap<PartitionId, Vec<NodeId>>,
    /// The smallest effective `min.insync.replicas` a partition ever had.
    least_min_isr: SortedMap<PartitionId, i64>,
}

impl Preconditions {
    pub(super) fn read_change(&mut self, layout: &Layout, world: &World, change: &PartitionChange) {
        let registration = &change.registration;
        // A reassignment that ends below min.insync.replicas leaves the replicas it dropped in the
        // ELR (case j4); added again, one may lead with an empty log, and cleanly so.
        let stale = registration.elr.iter().any(|member| !registration.replicas.contains(member));
        // A reassignment that is cancelled may leave the ISR to one of the old replicas that was
        // not in it, where unclean elections are enabled (R6.40), and is down.
        let isr = registration.isr.clone();
        let before = self.isr.insert(change.partition, isr).unwrap_or_default();
        let joined = registration.isr.iter().any(|member| !before.contains(member));
        let given = registration.leader.is_none() && joined && !before.is_empty();
        let recovering = registration.leader_recovery_state == LeaderRecoveryState::Recovering;
        if stale || given || recovering {
            self.unclean.insert(change.partition);
        }
        self.note_min_isr(layout, world, change.partition, registration);
        let is_fixed = layout.schedule.features.leader_learns_minimum_first;
        if !is_fixed && !registration.elr.is_empty() && knows_less(layout, world, change) {
            self.unclean.insert(change.partition);
        }
    }

    pub(super) fn read_event(&mut self, event: &Event) {
        // The controller may add a replica to the ISR that the leader no longer waits for.
        if let Event::IsrExpandForgotten { partition, .. } = event {
            self.unclean.insert(*partition);
        }
    }

    /// Whether only replicas with all committed records can be elected, leaving disk failures
    /// aside.
    pub(super) fn is_clean(&self, partition: PartitionId) -> bool {
        !self.unclean.contains(&partition)
    }

    pub(super) fn read_settings(&mut self, layout: &Layout, world: &World) {
        for (id, registration) in world.metadata().partitions.iter().enumerate() {
            let Some(registration) = registration else { continue };
            self.note_min_isr(layout, world, PartitionId(id as u16), registration);
        }
    }

    fn note_min_isr(
        &mut self,
        layout: &Layout,
        world: &World,
        partition: PartitionId,
        registration: &PartitionRegistration,
    ) {
        let now = min_insync_replicas(layout, world.metadata(), registration);
        let least = self.least_min_isr.entry(partition).or_insert(now);
        *least = now.min(*least);
    }

    /// Whether a committed record must still be on every possible leader. Each record is on as many
    /// replicas as the ISR had to have, so that fewer disks may fail where ELR keeps account of
    /// them (KIP-966); without it the last member may be one that has lost them.
    pub(super) fn holds(&self, layout: &Layout, world: &World, partition: PartitionId) -> bool {
        if !self.is_clean(partition) {
            return false;
        }
        let elr = layout.schedule.features.eligible_leader_replicas;
        let least = || self.least_min_isr.get(&partition).copied().unwrap_or(0);
        world.lossy.is_empty() || (elr && (world.lossy.len() as i64) < least())
    }

    /// Whether a guarantee still applies to a partition, and can still be judged.
    pub(super) fn is_judged(
        &self,
        layout: &Layout,
        world: &World,
        id: &str,
        partition: PartitionId,
    ) -> bool {
        match id {
            "I5" | "I8" | "I9" | "I26" | "I27" | "I28" | "I29" => {
                self.holds(layout, world, partition)
            }
            // A member that came back with fewer records counts until it is fenced (I9). An unclean
            // leader makes members truncate records that a deposed leader still relies on.
            "I10" => !world.has_lost_data() && self.is_clean(partition),
            "I24" => !world.has_lost_data() && self.holds(layout, world, partition),
            _ => true,
        }
    }
}

/// Whether the leader still goes by a smaller `min.insync.replicas` than the controller does. It
/// takes up a change of roles before a change of settings (cases s1, u1): where both come at once
/// it commits by the smaller ISR what a member of the new ELR may not have.
fn knows_less(layout: &Layout, world: &World, change: &PartitionChange) -> bool {
    let registration = &change.registration;
    let Some(process) = registration.leader.and_then(|leader| layout.process(leader)) else {
        return false;
    };
    let Some(hosted) = world.processes[process].partition(change.partition) else { return false };
    let known = hosted.effective_min_isr(&layout.schedule.features) as i64;
    known < min_insync_replicas(layout, world.metadata(), registration)
}

/// The in-sync replicas that the controller asks for before it does without an ELR (R6.30): the
/// topic's setting, the cluster's, or its own (R6.34), at most the number of replicas.
pub(super) fn min_insync_replicas(
    layout: &Layout,
    image: &MetadataImage,
    registration: &PartitionRegistration,
) -> i64 {
    let set = image.topic_config(registration.topic, ConfigKey::MinInsyncReplicas);
    let own = layout.schedule.controller_config.min_insync_replicas;
    set.unwrap_or(own.into()).min(registration.replicas.len() as i64)
}
