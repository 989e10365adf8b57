//! What the controller has registered: partitions, their replicas, who leads, which settings hold.

use super::{Historian, NO_REPLICA};
use crate::recording::history::{PartitionHistory, ReplicaHistory, ReplicaState, Role};
use crate::recording::series::Series;
use crate::world::World;
use crate::world::layout::Layout;
use highwater_protocol::metadata::PartitionRegistration;
use highwater_protocol::{FactId, LeaderEpoch, NodeId, PartitionChange, PartitionId, Time};

impl Historian {
    /// Records a partition's new registration.
    pub(crate) fn note_change(
        &mut self,
        layout: &Layout,
        time: Time,
        id: FactId,
        change: &PartitionChange,
    ) {
        let at = usize::from(change.partition.0);
        let registration = &change.registration;
        while self.history.partitions.len() <= at {
            let next = PartitionId(self.history.partitions.len() as u16);
            self.history.partitions.push(empty_partition(layout, next, registration));
            self.slots.resize(self.slots.len() + self.brokers, NO_REPLICA);
        }
        for replica in &registration.replicas {
            self.add_replica(layout, time, change.partition, *replica);
        }
        let history = &mut self.history.partitions[at];
        if history.changes.is_empty() {
            history.high_watermark.push(time, 0);
        }
        history.isr_size.push(time, registration.isr.len() as i64);
        history.changes.push((time, id, change.clone()));
        self.agree(change.partition);
        self.note_roles(time, change.partition);
    }

    fn add_replica(&mut self, layout: &Layout, time: Time, partition: PartitionId, broker: NodeId) {
        let Some(position) = layout.broker_index(broker) else { return };
        if self.slot(partition, position).is_some() {
            return;
        }
        let history = &mut self.history.partitions[usize::from(partition.0)];
        let index = history.replicas.partition_point(|replica| replica.broker < broker);
        let start: Series = [(time, 0)].into_iter().collect();
        history.replicas.insert(
            index,
            ReplicaHistory {
                broker,
                log_end_offset: start.clone(),
                high_watermark: start,
                states: Vec::new(),
                truncations: Vec::new(),
            },
        );
        let own = self.slots_of(partition);
        let slots = &mut self.slots[own];
        let later =
            slots.iter_mut().filter(|s| s.index != u16::MAX && usize::from(s.index) >= index);
        later.for_each(|slot| slot.index += 1);
        slots[position].index = index as u16;
    }

    pub(super) fn note_leading(
        &mut self,
        time: Time,
        broker: usize,
        partition: PartitionId,
        leads_in: LeaderEpoch,
    ) {
        let Some(at) = self.slot(partition, broker) else { return };
        self.slots[at].leads_in = leads_in;
        self.agree(partition);
        let history = &self.history.partitions[usize::from(partition.0)];
        let replica = &history.replicas[usize::from(self.slots[at].index)];
        if let Some(high_watermark) = replica.high_watermark.last() {
            self.note_high_watermark(time, broker, partition, high_watermark);
        }
    }

    /// Records whether the disk of a replica has failed.
    pub(super) fn note_offline(
        &mut self,
        time: Time,
        broker: usize,
        partition: PartitionId,
        offline: bool,
    ) {
        let Some(at) = self.slot(partition, broker) else { return };
        if self.slots[at].offline != offline {
            self.slots[at].offline = offline;
            self.note_roles(time, partition);
        }
    }

    /// Recomputes which broker leads a partition, in its own view and the controller's.
    fn agree(&mut self, partition: PartitionId) {
        let history = &self.history.partitions[usize::from(partition.0)];
        let Some((_, _, change)) = history.changes.last() else { return };
        let PartitionRegistration { leader, leader_epoch, .. } = *change.registration;
        let own = self.slots_of(partition);
        for (slot, broker) in self.slots[own].iter_mut().zip(&self.history.brokers) {
            slot.leads = slot.leads_in == leader_epoch && leader == Some(broker.broker);
        }
    }

    /// Writes the states of a partition's replicas, where they have changed.
    pub(super) fn note_roles(&mut self, time: Time, partition: PartitionId) {
        let slots = &self.slots[self.slots_of(partition)];
        let history = &mut self.history.partitions[usize::from(partition.0)];
        if history.deleted_at().is_some_and(|deleted| deleted < time) {
            return;
        }
        let Some((_, _, change)) = history.changes.last() else { return };
        for replica in &mut history.replicas {
            let brokers = &self.history.brokers;
            let Ok(index) = brokers.binary_search_by_key(&replica.broker, |b| b.broker) else {
                unreachable!("a replica is on a broker")
            };
            let Some((_, process, fenced)) = brokers[index].states.last().copied() else {
                unreachable!("a broker has a state from the start")
            };
            let role = Role::of(replica.broker, &change.registration);
            let state = ReplicaState { process, fenced, offline: slots[index].offline, role };
            if replica.states.last().is_some_and(|(_, last)| *last == state) {
                continue;
            }
            replica.states.pop_if(|(at, _)| *at == time);
            replica.states.push((time, state));
        }
    }

    /// Records the effective `min.insync.replicas` of the partitions that a broker leads, after it
    /// has reloaded its settings.
    pub(crate) fn note_min_isr(&mut self, layout: &Layout, world: &World, process: usize) {
        let Some(index) = layout.roles(process).broker else { return };
        let Some(broker) = world.processes[process].broker() else { return };
        for hosted in broker.partitions() {
            let Some(history) = self.history.partitions.get_mut(usize::from(hosted.id.0)) else {
                continue;
            };
            let leader = history.changes.last().and_then(|(.., change)| change.registration.leader);
            // It applies the minimum even if it hasn't heard of its newest leader epoch yet.
            if hosted.is_leader() && leader == Some(self.history.brokers[index].broker) {
                let minimum = hosted.effective_min_isr(&layout.schedule.features);
                history.min_insync_replicas.push(world.now, minimum as i64);
            }
        }
    }
}

/// The controller's ids leave no gaps, so a partition that the schedule hasn't numbered is `new`.
fn empty_partition(
    layout: &Layout,
    partition: PartitionId,
    new: &PartitionRegistration,
) -> PartitionHistory {
    let of =
        layout.topics.iter().find(|t| (t.first..t.first + t.partitions).contains(&partition.0));
    let (topic, index) = of.map_or((new.topic, new.index), |of| (of.id, partition.0 - of.first));
    PartitionHistory {
        partition,
        topic,
        index: match layout.schedule.role(topic).is_some() {
            true => layout.schedule.partition_numbers(topic)[usize::from(index)],
            false => index,
        },
        changes: Vec::new(),
        isr_size: Series::default(),
        min_insync_replicas: Series::default(),
        high_watermark: Series::default(),
        hides_lower_mark: layout.schedule.features.latest_offset_waits_for_epoch_start,
        replicas: Vec::new(),
    }
}
