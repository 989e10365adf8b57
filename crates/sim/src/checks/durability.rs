//! What acks=all guarantees: I10, I11.

use super::committed::Committed;
use super::context::Scene;
use super::logs::record;
use super::per_partition::PerPartition;
use crate::recording::value_runs::ValueRuns;
use highwater_protocol::log::UnifiedLog;
use highwater_protocol::message::ProduceResponse;
use highwater_protocol::{Acks, Event, NodeId, Offset, PartitionId};

/// Records acknowledged with acks=all, by partition.
#[derive(Clone, Debug, Default)]
pub(super) struct Durability {
    partitions: PerPartition<Vec<Acknowledged>>,
}

#[derive(Clone, Debug)]
pub(super) struct Acknowledged {
    pub(super) producer: NodeId,
    pub(super) values: ValueRuns,
    /// Those that were not found among what is committed yet: first value and count.
    open: Vec<(u64, u32)>,
}

impl Durability {
    /// The producer of this step got a success response for some records.
    pub(super) fn acknowledged(
        &mut self,
        producer: NodeId,
        partition: PartitionId,
        (first, count): (u64, u32),
    ) {
        let all = self.partitions.of(partition);
        let known = all.iter().position(|own| own.producer == producer);
        let i = known.unwrap_or_else(|| {
            all.push(Acknowledged { producer, values: ValueRuns::default(), open: Vec::new() });
            all.len() - 1
        });
        all[i].values.insert(first, u64::from(count));
        all[i].open.push((first, count));
    }

    /// A broker has become leader: it is looked at right then.
    pub(super) fn read_event(
        &mut self,
        scene: &mut Scene,
        event: &Event,
        committed: &mut Committed,
    ) {
        let Event::BecameLeader { partition, leader_epoch, .. } = *event else { return };
        let current = scene.world.metadata().partition(partition);
        // A broker can learn of its election after another leader has been elected.
        if current.map(|r| (r.leader, r.leader_epoch)) == Some((Some(scene.node), leader_epoch)) {
            self.check_leader(scene, partition, scene.node, committed);
        }
    }

    pub(super) fn of(&mut self, partition: PartitionId) -> &mut [Acknowledged] {
        self.partitions.of(partition)
    }

    /// I11: whatever was acknowledged is in the log of whoever the controller lets lead. Who has
    /// all that is committed has it, but for what is not.
    pub(super) fn check_leader(
        &mut self,
        scene: &mut Scene,
        partition: PartitionId,
        leader: NodeId,
        committed: &mut Committed,
    ) {
        if !scene.is_trusted(partition) || scene.has_lost_leader(leader, partition) {
            return;
        }
        let Some(log) = scene.log(leader, partition) else { return };
        let has_committed = committed.check_leader(scene, partition, leader, log);
        let prefix = committed.prefix(partition);
        for own in self.of(partition) {
            own.open.retain(|(first, count)| !prefix.has(own.producer, *first, *count));
            let is_there = has_committed && own.open.is_empty();
            if !is_there && !scene.is_broken("I11", partition) {
                check_values(scene, partition, log, own);
            }
        }
    }
}

/// Looks for everything that was acknowledged to a producer in the whole log.
pub(super) fn check_values(
    scene: &mut Scene,
    partition: PartitionId,
    log: &UnifiedLog,
    acknowledged: &Acknowledged,
) {
    let Acknowledged { producer, values, .. } = acknowledged;
    let mut present = ValueRuns::default();
    let own = log.records().iter().filter(|batch| batch.producer == *producer);
    own.for_each(|batch| present.insert(batch.first_value, u64::from(batch.count)));
    // Where retention has deleted records, I8 checks those that are left.
    if log.log_start_offset() > 0 {
        return;
    }
    let lost = values.without(&present);
    if lost.len() > 0 {
        let lost = lost.to_runs();
        let what = format!("acknowledged to {producer} and not there: {lost:?}");
        scene.report("I11", partition, what);
    }
}

/// I10: at the time of the answer every member of the maximal ISR has the records.
pub(super) fn check_answer(scene: &mut Scene, client: NodeId, response: &ProduceResponse) {
    if acks(scene, client) != Some(Acks::All) {
        return;
    }
    for part in &response.partitions {
        let (partition, offset) = (part.partition, part.base_offset);
        if !part.error.is_none() || offset < 0 || !scene.is_judged("I10", partition) {
            continue;
        }
        let Some(hosted) = scene.hosted(scene.node, partition) else { continue };
        if offset < hosted.log.log_start_offset() {
            continue; // a duplicate of a batch that has expired
        }
        let Some(wanted) = record_at(&hosted.log, offset) else {
            let what = format!("acknowledged {offset} without having it");
            scene.report("I10", partition, what);
            continue;
        };
        // A replica that was just dropped is deleted, perhaps before the leader hears of it.
        let registered = scene.world.metadata().partition(partition);
        let (Some(registered), Some(leading)) = (registered, &hosted.leading) else { continue };
        // It may even have been added again by then, with an empty log.
        let is_added_again = |member: &NodeId| {
            hosted.leader_epoch < registered.leader_epoch
                && registered.adding_replicas.contains(member)
                && !registered.isr.contains(member)
        };
        for member in registered.replicas.iter().filter(|member| !is_added_again(member)) {
            let log = scene.log(*member, partition);
            let has = || log.and_then(|log| record_at(log, offset));
            let has_expired = log.is_some_and(|log| offset < log.log_start_offset());
            if *member != scene.node
                && !has_expired
                && has() != Some(wanted)
                && leading.isr.is_in_maximal(*member)
            {
                let what = format!("acknowledged {offset} while {member} lacks it");
                scene.report("I10", partition, what);
            }
        }
    }
}

fn record_at(log: &UnifiedLog, offset: Offset) -> Option<(i32, NodeId, u64)> {
    log.records().run_at(offset).map(|batch| record(batch, offset))
}

fn acks(scene: &Scene, client: NodeId) -> Option<Acks> {
    let producer = scene.layout.producer_index(client)?;
    Some(scene.layout.schedule.producers[producer].config.acks)
}
