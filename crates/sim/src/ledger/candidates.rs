//! Which replicas of a partition can become its leader without a further failure. That decides
//! whether a record is safe, at risk or lost.

use super::{DependsOn, Risk};
use crate::world::World;
use crate::world::layout::Layout;
use crate::world::process::Phase;
use highwater_protocol::metadata::{ConfigKey, PartitionRegistration};
use highwater_protocol::{NodeId, PartitionId, order};

/// The future leaders of a partition, if nothing else fails.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(super) struct Candidates {
    /// The leader according to the controller, even if it is down.
    pub(super) leader: Option<NodeId>,
    /// Whether that leader works, knows that it leads, and will stay.
    pub(super) is_stable: bool,
    /// Replicas whose log may end up as the leader's, by any election. A record that none of them
    /// has is lost.
    pub(super) possible: Vec<NodeId>,
    /// The preferred leader if it is outside the ISR, and would get back into it and lead again
    /// with whatever it has below its high watermark (before KIP-101).
    pub(super) returning: Option<NodeId>,
    /// Whether that broker is paused. Messages that wait for it can still raise its high watermark.
    pub(super) returns_from_pause: bool,
    /// Those that the controller may elect without an operator. A record that all of them have is
    /// safe.
    pub(super) next: Vec<NodeId>,
    /// Those that only an operator can make the leader, by an unclean election.
    out_of_sync: Vec<NodeId>,
    /// Whether its records were deleted with its topic.
    pub(super) is_deleted: bool,
}

impl Candidates {
    /// By partition id.
    pub(super) fn of_all(layout: &Layout, world: &World) -> Vec<Candidates> {
        let each = (0..).zip(&world.metadata().partitions).map(|(id, registration)| {
            let of = |now: &_| Candidates::of(layout, world, PartitionId(id), now);
            registration.as_deref().map(of).unwrap_or_default()
        });
        each.collect()
    }

    /// Keeps only what [`Candidates::risk`] needs.
    pub(super) fn deleted(&self) -> Candidates {
        let (next, out_of_sync) = (self.next.clone(), self.out_of_sync.clone());
        Candidates { next, out_of_sync, is_deleted: true, ..Candidates::default() }
    }

    pub(super) fn of(
        layout: &Layout,
        world: &World,
        id: PartitionId,
        now: &PartitionRegistration,
    ) -> Candidates {
        let PartitionRegistration { leader, isr, elr, last_known_elr, replicas, .. } = now;
        // A broker that doesn't know the current epoch may still copy from an earlier leader.
        let is_ready = |member: &NodeId| {
            let hosted = world.healthy_broker(layout, *member).and_then(|it| it.partition(id));
            hosted.is_some_and(|hosted| hosted.leader_epoch == now.leader_epoch)
        };
        let is_down = |member: &NodeId| {
            let process = world.broker_process(layout, *member);
            process.is_some_and(|it| matches!(it.phase, Phase::Down | Phase::Starting))
        };
        // A controller that resumes finds every session expired, and fences brokers in any order.
        let is_watched = !world.is_controller_paused(layout);
        let is_stable = is_watched && leader.as_ref().is_some_and(is_ready);
        let schedule = &layout.schedule;
        let returning = replicas.first().copied().filter(|_| {
            !schedule.features.leader_epoch_cache
                && schedule.controller_config.auto_leader_rebalance_enable
        });
        let log_end = |broker: Option<NodeId>| {
            Some(world.healthy_broker(layout, broker?)?.partition(id)?.log.log_end_offset())
        };
        let is_whole = isr.len() == replicas.len() && log_end(returning) <= log_end(*leader);
        if is_stable && is_whole && world.is_healthy(layout) {
            // Only a replica that has diverged has a record that this leader lacks. The leader has
            // given its offset to another record, so one of the two is lost whoever leads.
            let next: Vec<NodeId> = leader.iter().copied().collect();
            let possible = next.clone();
            return Candidates { leader: *leader, is_stable, possible, next, ..Self::default() };
        }
        let process = returning.and_then(|broker| world.broker_process(layout, broker));
        let returns_from_pause = process.is_some_and(|it| it.paused);
        let known = Candidates {
            leader: *leader,
            is_stable,
            returning,
            returns_from_pause,
            ..Candidates::default()
        };
        if is_watched && isr.iter().any(is_ready) {
            // A broker that restarts leaves the ISR first, because another member is left.
            let next = match is_stable {
                true => leader.iter().copied().collect(),
                false => isr.iter().copied().filter(|member| !is_down(member)).collect(),
            };
            return Candidates { possible: isr.clone(), next, ..known };
        }
        // R6.30: the ELR keeps replicas that a reassignment has removed, but they can't be elected.
        let elr = &elr.iter().copied().filter(|it| replicas.contains(it)).collect::<Vec<_>>();
        let mut eligible: Vec<NodeId> =
            [isr, elr, last_known_elr].into_iter().flatten().copied().collect();
        order::sort(&mut eligible);
        eligible.dedup();
        let possible = replicas.clone();
        if allows_unclean_election(layout, world, now) {
            return Candidates { possible, next: replicas.clone(), ..known };
        }
        let is_active = |member: &NodeId| world.healthy_broker(layout, *member).is_some();
        let out_of_sync = replicas.iter().copied().filter(|it| !eligible.contains(it));
        let (possible, out_of_sync) = match isr.iter().any(is_active) {
            true if !is_watched => (eligible.clone(), Vec::new()),
            true => (possible, Vec::new()),
            false => (possible, out_of_sync.collect()),
        };
        // KIP-966: a broker that restarts uncleanly is passed over while the ELR has another one.
        let is_trusted = |member: &NodeId| keeps_its_place_in_elr(layout, world, *member);
        if elr.iter().any(is_trusted) && layout.schedule.features.unclean_shutdown_leaves_elr {
            eligible.retain(|member| is_trusted(member) || !is_down(member));
        }
        Candidates { possible, next: eligible, out_of_sync, ..known }
    }

    /// The risk of an acknowledged record that these replicas have; `None` if it is safe.
    pub(super) fn risk(&self, holders: &[NodeId]) -> Option<Risk> {
        let lacks = |replica: &NodeId| !holders.contains(replica);
        let mut lacking: Vec<NodeId> = self.next.iter().copied().filter(lacks).collect();
        if lacking.is_empty() {
            return None;
        }
        let mut holders = holders.to_vec();
        order::sort(&mut holders);
        holders.dedup();
        order::sort(&mut lacking);
        let needs_operator = holders.iter().all(|holder| self.out_of_sync.contains(holder));
        let depends_on = if needs_operator { DependsOn::Operator } else { DependsOn::Election };
        Some(Risk { depends_on, holders, lacking })
    }
}

fn allows_unclean_election(layout: &Layout, world: &World, of: &PartitionRegistration) -> bool {
    let set = world.metadata().topic_config(of.topic, ConfigKey::UncleanLeaderElectionEnable);
    set.map_or(layout.schedule.controller_config.unclean_leader_election_enable, |flag| flag != 0)
}

/// Whether a broker's process still exists, or was shut down cleanly.
fn keeps_its_place_in_elr(layout: &Layout, world: &World, broker: NodeId) -> bool {
    let process = layout.process(broker).filter(|it| layout.roles(*it).broker.is_some());
    process.is_some_and(|process| match world.storage(process) {
        Some(storage) => storage.clean_shutdown.is_some(),
        None => {
            world.processes[process].phase != Phase::Starting
                && !world.has_stranded_logs(process)
                && !world.has_full_disk(process)
        }
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn nodes(ids: &[u16]) -> Vec<NodeId> {
        ids.iter().copied().map(NodeId).collect()
    }

    #[test]
    fn a_risk_depends_on_who_has_the_record() {
        let candidates =
            Candidates { next: nodes(&[2, 1]), out_of_sync: nodes(&[3]), ..Candidates::default() };
        let risk = |holders: &[u16]| {
            candidates.risk(&nodes(holders)).map(|risk| (risk.depends_on, risk.lacking))
        };
        assert_eq!(risk(&[1, 2]), None);
        assert_eq!(risk(&[1, 3]), Some((DependsOn::Election, nodes(&[2]))));
        assert_eq!(risk(&[3]), Some((DependsOn::Operator, nodes(&[1, 2]))));
    }
}
