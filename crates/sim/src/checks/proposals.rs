//! What leader and controller tell each other of the ISR, and what followers take: I19, I20, I21.

use super::context::Scene;
use super::touched::Touched;
use highwater_protocol::message::{AlterPartition, AlterPartitionRequest, AlterPartitionResponse};
use highwater_protocol::metadata::PartitionRegistration;
use highwater_protocol::partition::Partition;
use highwater_protocol::sorted::{SortedMap, SortedSet};
use highwater_protocol::{
    ChangeCause, Event, LeaderEpoch, NodeId, PartitionChange, PartitionEpoch, PartitionId,
};

#[derive(Clone, Debug, Default)]
pub(super) struct Proposals {
    /// The last that a broker sent, until it is answered or the broker takes another role.
    sent: SortedMap<(PartitionId, NodeId), AlterPartition>,
    epochs: SortedMap<PartitionId, PartitionEpoch>,
    /// Partitions whose leader may wait for others than before.
    moving: Touched,
    informed: SortedSet<NodeId>,
}

impl Proposals {
    pub(super) fn read_event(&mut self, scene: &mut Scene, event: &Event) {
        match *event {
            Event::BecameLeader { partition, .. }
            | Event::BecameFollower { partition, .. }
            | Event::ReplicaDeleted { partition }
            | Event::ReplicaOffline { partition }
            | Event::ReplicaStranded { partition }
            | Event::LogLoaded { partition, .. } => {
                self.sent.remove(&(partition, scene.node));
                self.moving.add(partition);
            }
            Event::IsrShrinkProposed { partition, .. }
            | Event::IsrExpandProposed { partition, .. } => self.moving.add(partition),
            _ => {}
        }
    }

    pub(super) fn read_change(&mut self, scene: &mut Scene, change: &PartitionChange) {
        let PartitionChange { partition, registration, cause } = change;
        self.moving.add(*partition);
        let before = self.epochs.insert(*partition, registration.partition_epoch);
        let asked = matches!(
            cause,
            ChangeCause::IsrShrink | ChangeCause::IsrExpand | ChangeCause::LeaderRecovered
        );
        // If a proposal completes a reassignment, the change is reported as a reassignment.
        let Some(leader) = registration.leader.filter(|_| asked) else { return };
        let Some(proposal) = self.sent.get(&(*partition, leader)) else { return };
        if before.is_some_and(|before| before != proposal.partition_epoch) {
            let made = proposal.partition_epoch;
            let what = format!("made of version {made}, accepted after {before:?}");
            scene.report("I20", *partition, what);
        }
        if !scene.layout.schedule.features.kraft {
            // What a leader says to the controller in itself is not seen: the next may be such.
            self.sent.remove(&(*partition, leader));
        }
    }

    pub(super) fn sent(&mut self, scene: &mut Scene, request: &AlterPartitionRequest) {
        request.partitions.iter().for_each(|proposal| self.proposed(scene, proposal));
    }

    /// The controller answers. Late metadata may have made the leader forget what is accepted here
    /// (R1.10); it may propose anew, then, of the version that it knows.
    pub(super) fn answered(&mut self, leader: NodeId, response: &AlterPartitionResponse) {
        for answer in &response.partitions {
            self.sent.remove(&(answer.partition, leader));
        }
    }

    /// A broker has applied metadata: it may wait for others wherever it leads.
    pub(super) fn informed(&mut self, broker: NodeId) {
        self.informed.insert(broker);
    }

    /// Looks at the leaders that may wait for others than before.
    pub(super) fn inspect(&mut self, scene: &mut Scene) {
        let metadata = scene.world.metadata();
        let informed = core::mem::take(&mut self.informed);
        if !informed.is_empty() {
            for (id, registration) in metadata.partitions.iter().enumerate() {
                let leader = registration.as_ref().and_then(|registration| registration.leader);
                if leader.is_some_and(|leader| informed.contains(&leader)) {
                    self.moving.add(PartitionId(id as u16));
                }
            }
        }
        for partition in self.moving.take() {
            let Some(registration) = metadata.partition(partition) else { continue };
            let leader = registration.leader.and_then(|leader| scene.hosted(leader, partition));
            let Some(hosted) = leader else { continue };
            check_quorum(scene, partition, registration, hosted);
            // Nobody tells when the leader hears the answer.
            if hosted.leading.as_ref().is_some_and(|leading| leading.isr.pending.is_some()) {
                self.moving.add(partition);
            }
        }
    }

    fn proposed(&mut self, scene: &mut Scene, proposal: &AlterPartition) {
        let key = (proposal.partition, scene.node);
        let Some(last) = self.sent.insert(key, proposal.clone()) else { return };
        let same_version = last.leader_epoch == proposal.leader_epoch
            && last.partition_epoch == proposal.partition_epoch;
        if same_version && last.new_isr != proposal.new_isr {
            let what = "a second proposal before the first was answered".to_owned();
            scene.report("I20", proposal.partition, what);
        }
    }
}

/// I19: a leader that is not deposed waits for everyone who could be elected in its place.
pub(super) fn check_quorum(
    scene: &mut Scene,
    partition: PartitionId,
    registration: &PartitionRegistration,
    hosted: &Partition,
) {
    let Some(leader) = registration.leader else { return };
    let Some(leading) = &hosted.leading else { return };
    if hosted.leader_epoch != registration.leader_epoch {
        return;
    }
    // Metadata of the version that a proposal was made from, late by a slow link, make the leader
    // forget the proposal (R1.10); until it hears of the answer's version it knows less.
    let proposed = leading.isr.pending.as_ref().is_some_and(|pending| {
        let mut members = pending.new_isr.iter().map(|(member, _)| member);
        members.len() == registration.isr.len() && members.all(|m| registration.isr.contains(m))
    });
    if !proposed && hosted.partition_epoch < registration.partition_epoch {
        return;
    }
    let quorum = hosted.replication_quorum(&scene.layout.schedule.features);
    let sufficient =
        leading.isr.committed.len() >= hosted.effective_min_isr(&scene.layout.schedule.features);
    // A minimum that is raised is known to the controller before the leader (case u1).
    let sufficient = sufficient && scene.is_clean(partition);
    // Replicas that a reassignment has dropped may stay in the ELR for a while (case j4).
    let assigned = |member: &&NodeId| registration.replicas.contains(member);
    let eligible = registration.elr.iter().filter(|_| sufficient).filter(assigned);
    let mut candidates = registration.isr.iter().chain(eligible);
    let left_out = candidates.find(|c| **c != leader && !quorum.contains(c)).copied();
    if let Some(left_out) = left_out {
        scene.node = leader;
        let what = format!("{left_out} may be elected and does not count: {quorum:?} do");
        scene.report("I19", partition, what);
    }
}

/// I21: a follower takes no batch that is newer than the leader epoch it knows.
pub(super) fn check_epoch(scene: &mut Scene, hosted: &Partition) {
    if let Some(newest) = newer_than_own(hosted) {
        scene.report("I21", hosted.id, format!("took a batch of epoch {newest}, which is newer"));
    }
}

/// The epoch of the last batch, if it is newer than the partition's own.
fn newer_than_own(hosted: &Partition) -> Option<LeaderEpoch> {
    hosted.log.records().last_epoch().filter(|newest| *newest > hosted.leader_epoch)
}

#[cfg(test)]
mod tests {
    use super::*;
    use highwater_protocol::log::UnifiedLog;
    use highwater_protocol::{NodeId, RecordBatch};

    /// S16: an answer in epoch 0 with a batch of epoch 1, before and after KAFKA-18723.
    #[test]
    fn a_batch_newer_than_its_follower_is_noticed() {
        let batch = RecordBatch {
            base_offset: 0,
            first_value: 0,
            count: 1,
            leader_epoch: 1,
            base_sequence: -1,
            record_size: 100,
            producer: NodeId(1000),
            producer_epoch: -1,
            ..RecordBatch::default()
        };
        for (ignores_newer, noticed) in [(true, None), (false, Some(1))] {
            let mut partition = Partition::new(PartitionId(0), UnifiedLog::default());
            partition.leader_epoch = 0;
            partition.append_as_follower(&[batch], 0, ignores_newer);
            assert_eq!(newer_than_own(&partition), noticed, "{ignores_newer}");
        }
    }
}
