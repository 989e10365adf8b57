//! Waits of leaders and followers.

use highwater_protocol::{Acks, NodeId, PartitionId};

use super::{Chain, Serve, Wait, WaitKind};
use crate::Process;

impl<'a> Chain<'a> {
    /// Follows a request that has found a partition's leader, if there is one.
    pub(super) fn partition(&mut self, id: PartitionId, serve: Serve<'_, 'a>) -> bool {
        let Some(leader) = self.leader(id) else { return self.election(id) };
        let knows = self
            .broker(leader)
            .and_then(|broker| broker.partition(id))
            .is_some_and(|own| own.is_leader());
        let is_blocked = self.stopped(leader)
            || self.failed_disk(leader, id)
            || !knows && self.outdated(leader, id)
            || serve(self, leader);
        if is_blocked {
            self.removal(leader);
        }
        is_blocked
    }

    pub(super) fn failed_disk(&mut self, node: NodeId, id: PartitionId) -> bool {
        if let Some(space) = self.broker(node).and_then(|broker| broker.space_of_stranded(id)) {
            let kind = if space.is_full() { WaitKind::DiskFull } else { WaitKind::LogDirOffline };
            return self.add(Wait::new(kind, node).about(id));
        }
        let has_failed =
            self.broker(node).is_some_and(|broker| broker.offline_replicas().contains(&id));
        has_failed && self.add(Wait::new(WaitKind::LogDirFailed, node).about(id))
    }

    pub(super) fn write(&mut self, leader: NodeId, id: PartitionId, acks: Acks) -> bool {
        let Some(broker) = self.broker(leader) else { return false };
        // A leader appends nothing while it writes an ISR to ZooKeeper.
        if !self.layout.schedule.features.alter_partition && self.isr_change(leader, id) {
            return true;
        }
        let Some(wait) = broker.write_wait(id, acks, self.now) else { return false };
        let (kind, peers) = (wait.kind, wait.peers.clone());
        self.add(wait);
        if self.leader(id) != Some(leader) {
            for follower in peers.iter().filter(|peer| **peer != leader) {
                self.add(self.cut(*follower, leader));
            }
            return true;
        }
        if matches!(kind, WaitKind::MinIsr | WaitKind::Acks) {
            let replicas = self.registration(id).into_iter().flat_map(|state| &state.replicas);
            replicas
                .filter(|replica| !peers.contains(replica))
                .for_each(|replica| self.joining(*replica, leader, id));
        } else {
            for follower in &peers {
                self.follower(*follower, leader, id);
            }
            peers.iter().for_each(|follower| self.removal(*follower));
        }
        let _ = self.isr_change(leader, id) || self.outdated(leader, id);
        true
    }

    fn isr_change(&mut self, leader: NodeId, id: PartitionId) -> bool {
        let Some(request) = self.broker(leader).and_then(|broker| broker.isr_wait(id)) else {
            return false;
        };
        if !self.layout.schedule.features.alter_partition {
            self.add(Wait::new(WaitKind::IsrWrite, leader).about(id));
            self.reach_keeper(leader);
        } else if self.add(request.clone().on(&[]))
            && !self.reach_controller(leader)
            && let Some(sent) = request.connection
        {
            self.reach(&request, sent.server);
        }
        true
    }

    /// What keeps a follower from the leader's next records.
    pub(super) fn follower(&mut self, node: NodeId, leader: NodeId, id: PartitionId) -> bool {
        if self.stopped(node)
            || self.failed_disk(node, id)
            || self.add(self.cut(node, leader))
            || self.outdated(node, id)
            || self.add(self.throttle(node, id))
        {
            return true;
        }
        match self.broker(node).and_then(|broker| broker.fetch_wait(id, leader, self.now)) {
            Some(pause) if pause.kind == WaitKind::Backoff => self.add(pause),
            Some(fetch) if self.dead_connection(&fetch).is_some() => {
                self.through(fetch.clone(), |chain| chain.reach(&fetch, leader))
            }
            _ => self.slowness(node, leader),
        }
    }

    /// The lower of the throttles that hold a follower back.
    pub(super) fn throttle(&self, node: NodeId, id: PartitionId) -> Option<Wait> {
        let both = [self.broker(self.leader(id)?)?, self.broker(node)?];
        let waits = both.into_iter().filter_map(|own| own.throttle_wait(id, node, self.now));
        waits.min_by_key(|wait| wait.number)
    }

    /// What keeps a replica out of the ISR.
    fn joining(&mut self, node: NodeId, leader: NodeId, id: PartitionId) {
        let is_fenced = !self.world.metadata().is_active(node);
        if self.stopped(node)
            || self.add(self.cut(node, leader))
            || is_fenced && self.reach_keeper(node)
            || self.broker(node).is_some_and(|own| own.stranded().log(id).is_some())
                && self.failed_disk(node, id)
        {
            return;
        }
        let end = |broker| Some(self.broker(broker)?.partition(id)?.log.log_end_offset());
        let kind = if end(node) < end(leader) { WaitKind::CatchUp } else { WaitKind::IsrJoin };
        let is_proposed = self.broker(leader).is_some_and(|broker| broker.isr_wait(id).is_some());
        let is_open = !is_fenced
            && !is_proposed
            && self.registration(id).is_some_and(|state| !state.isr.contains(&node));
        self.add(
            (is_open || kind == WaitKind::CatchUp)
                .then(|| Wait::new(kind, node).on(&[leader]).about(id)),
        );
        self.follower(node, leader, id);
    }

    /// A restart or a reassignment goes on once the partition's replicas are in sync.
    pub(super) fn operation(&mut self, id: PartitionId) -> bool {
        let Some(state) = self.registration(id) else { return false };
        let is_stopping = |node: &&NodeId| {
            self.process(**node).is_some_and(|own| own.state() == Process::Stopping)
        };
        if let Some(&broker) = state.replicas.iter().find(is_stopping) {
            return self.add(Wait::new(WaitKind::Shutdown, broker)) | self.reach_controller(broker);
        }
        let is_missing =
            |node: &NodeId| !state.isr.contains(node) && !state.removing_replicas.contains(node);
        let missing: Vec<NodeId> = state.replicas.iter().copied().filter(is_missing).collect();
        !missing.is_empty()
            && self.add(
                Wait::new(WaitKind::InSync, self.layout.schedule.controller).on(&missing).about(id),
            )
            && self.partition(id, &|chain, leader| {
                missing.iter().for_each(|replica| chain.joining(*replica, leader, id));
                chain.isr_change(leader, id)
            })
    }
}
