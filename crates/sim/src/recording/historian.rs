//! Writes the history: turns events into series, states and lists.

mod controllers;
mod groups;
mod partitions;
mod processes;
mod transactions;
mod zookeeper;

use crate::recording::history::{
    BrokerHistory, ConsumerHistory, History, Process, ProducerHistory, ProgramHistory,
    ReplicaHistory,
};
use crate::recording::series::Series;
use crate::world::layout::Layout;
use core::ops::Range;
use highwater_protocol::{Event, LeaderEpoch, NodeId, Offset, PartitionId, Time, UNKNOWN_EPOCH};

/// The history, with lookup tables for writing it quickly.
#[derive(Clone, Debug)]
pub(crate) struct Historian {
    pub(crate) history: History,
    brokers: usize,
    /// One slot per replica, at partition times `brokers` plus the broker's index.
    slots: Vec<ReplicaSlot>,
}

/// Where a replica's history is stored, and what its broker believes.
#[derive(Clone, Copy, Debug)]
struct ReplicaSlot {
    /// Index into the partition's replicas.
    index: u16,
    /// The epoch in which the broker believes that it leads.
    leads_in: LeaderEpoch,
    leads: bool,
    offline: bool,
}

const NO_REPLICA: ReplicaSlot =
    ReplicaSlot { index: u16::MAX, leads_in: UNKNOWN_EPOCH, leads: false, offline: false };

impl Historian {
    pub(crate) fn new(layout: &Layout) -> Historian {
        let schedule = &layout.schedule;
        let broker = |broker: NodeId| BrokerHistory {
            broker,
            states: vec![(Time::ZERO, Process::Running, false)],
        };
        let consumer = |index: usize| {
            let read = layout.partitions_of_consumer(index).into_iter();
            let positions = read.map(|id| (id, Series::default())).collect();
            ConsumerHistory { positions, read: Series::default() }
        };
        let history = History {
            now: Time::ZERO,
            partitions: Vec::new(),
            brokers: schedule.brokers.iter().map(|spec| broker(spec.id)).collect(),
            producers: vec![ProducerHistory::default(); schedule.producers.len()],
            consumers: (0..schedule.consumers.len()).map(consumer).collect(),
            controllers: controllers::at_start(schedule),
            zookeeper: (!schedule.features.kraft).then(|| zookeeper::at_start(schedule)),
            actions: Vec::new(),
            groups: groups::at_start(layout),
            log_starts: Vec::new(),
            holdups: Vec::new(),
            program: ProgramHistory::at_start(schedule),
            transactions: transactions::at_start(layout),
            last_stable: transactions::last_stable_at_start(layout),
        };
        let brokers = schedule.brokers.len();
        Historian { history, brokers, slots: Vec::new() }
    }

    /// Records an event other than a partition's change.
    pub(crate) fn note_event(
        &mut self,
        layout: &Layout,
        time: Time,
        process: usize,
        event: &Event,
    ) {
        let roles = layout.roles(process);
        if let Some(broker) = roles.broker {
            self.note_replica(time, broker, event);
            self.note_coordinator(time, broker, event);
        }
        if let Some(producer) = roles.producer {
            self.note_producer(time, producer, event);
        }
        if let Some(consumer) = roles.consumer {
            self.note_consumer(time, consumer, event);
            if let Some(group) = layout.group_of(process) {
                self.note_member(time, group, consumer as u16, event);
            }
        }
        self.note_transaction(time, roles.producer, event);
        self.note_cluster(layout, time, layout.node(process), event);
    }

    /// Records an event about a replica. Here and below, `broker` is an index in the schedule.
    fn note_replica(&mut self, time: Time, broker: usize, event: &Event) {
        match *event {
            Event::LogLoaded { partition, end } => {
                self.note_end(time, broker, partition, end);
                self.note_offline(time, broker, partition, false);
            }
            Event::Truncated { partition, to, removed } => {
                self.note_truncated(time, broker, partition, to, removed);
            }
            Event::ReplicaDeleted { partition } => {
                if let Some(replica) = self.replica(partition, broker) {
                    replica.log_end_offset.push(time, 0);
                    replica.high_watermark.push(time, 0);
                }
            }
            Event::DiskFull { .. } | Event::RecoveryStarted { .. } => {
                self.history.holdups.push((time, self.history.brokers[broker].broker, *event));
            }
            Event::Throttled { replica, .. } => self.history.holdups.push((time, replica, *event)),
            Event::ReplicaOffline { partition } | Event::ReplicaStranded { partition } => {
                if matches!(event, Event::ReplicaOffline { .. }) {
                    self.note_gone(time, broker, partition);
                }
                self.note_leading(time, broker, partition, UNKNOWN_EPOCH);
                self.note_offline(time, broker, partition, true);
            }
            Event::BecameLeader { partition, leader_epoch, .. } => {
                self.note_leading(time, broker, partition, leader_epoch);
                self.note_offline(time, broker, partition, false);
            }
            Event::BecameFollower { partition, .. } => {
                self.note_leading(time, broker, partition, UNKNOWN_EPOCH);
                self.note_offline(time, broker, partition, false);
            }
            _ => {}
        }
    }

    /// Records an event about registrations, sessions or the active controller.
    fn note_cluster(&mut self, layout: &Layout, time: Time, node: NodeId, event: &Event) {
        match *event {
            Event::BrokerRegistered { broker } | Event::BrokerFenced { broker } => {
                self.note_fenced(layout, time, broker, true);
            }
            Event::BrokerUnfenced { broker } => self.note_fenced(layout, time, broker, false),
            Event::BrokerNodeCreated { broker } => self.note_fenced(layout, time, broker, false),
            Event::BrokerNodeDeleted { broker } => self.note_fenced(layout, time, broker, true),
            Event::SessionCreated { .. }
            | Event::SessionClosed { .. }
            | Event::SessionExpired { .. } => self.note_session(time, event),
            Event::ControllerElected { .. }
            | Event::ControllerNodeDeleted { .. }
            | Event::ControllerElectionStarted { .. }
            | Event::ControllerActivated { .. }
            | Event::ControllerDeactivated { .. } => {
                self.note_controller(time, node, event);
            }
            _ => {}
        }
    }

    fn note_consumer(&mut self, time: Time, consumer: usize, event: &Event) {
        let (Event::Consumed { partition, position, .. }
        | Event::Resumed { partition, offset: position }
        | Event::PositionReset { partition, to: position }) = *event
        else {
            return;
        };
        let consumer = &mut self.history.consumers[consumer];
        if let Event::Consumed { count, .. } = *event {
            let before = consumer.read.at(time).unwrap_or(0);
            consumer.read.push(time, before + i64::from(count));
        }
        if let Ok(index) = consumer.positions.binary_search_by_key(&partition, |(id, _)| *id) {
            consumer.positions[index].1.push(time, position);
        }
    }

    #[inline(always)]
    pub(crate) fn note_end(
        &mut self,
        time: Time,
        broker: usize,
        partition: PartitionId,
        end: Offset,
    ) {
        if let Some(replica) = self.replica(partition, broker) {
            replica.log_end_offset.push(time, end);
        }
    }

    /// Records that a log was truncated to `to`.
    fn note_truncated(
        &mut self,
        time: Time,
        broker: usize,
        partition: PartitionId,
        to: Offset,
        removed: u32,
    ) {
        let Some(replica) = self.replica(partition, broker) else { return };
        replica.log_end_offset.push(time, to);
        replica.truncations.push((time, to, removed));
        // The high watermark is never above the log's end, and no event reports this change (R1.1).
        if replica.high_watermark.at(time).is_some_and(|known| known > to) {
            replica.high_watermark.push(time, to);
        }
    }

    /// Records a replica's high watermark, which may be its partition's.
    #[inline(always)]
    pub(crate) fn note_high_watermark(
        &mut self,
        time: Time,
        broker: usize,
        partition: PartitionId,
        high_watermark: Offset,
    ) {
        let slot = self.slots.get(self.place(partition, broker));
        let Some(&ReplicaSlot { index, leads, .. }) = slot else { return };
        let history = &mut self.history.partitions[usize::from(partition.0)];
        let Some(replica) = history.replicas.get_mut(usize::from(index)) else { return };
        replica.high_watermark.push(time, high_watermark);
        if leads {
            history.high_watermark.push(time, high_watermark);
        }
    }

    /// Records what a producer has sent, or the response.
    #[inline(always)]
    pub(crate) fn note_producer(&mut self, time: Time, producer: usize, event: &Event) {
        let producer = &mut self.history.producers[producer];
        let (series, more) = match *event {
            Event::Produced { count, .. } => (&mut producer.produced, count),
            Event::Acknowledged { count, .. } => (&mut producer.acknowledged, count),
            Event::Refused { count, .. } => (&mut producer.refused, count),
            Event::Retried { .. } => (&mut producer.retries, 1),
            _ => return,
        };
        series.push(time, series.last().unwrap_or(0) + i64::from(more));
    }

    fn slot(&self, partition: PartitionId, broker: usize) -> Option<usize> {
        let at = self.place(partition, broker);
        (self.slots.get(at)?.index != u16::MAX).then_some(at)
    }

    /// The index in `slots` of a broker's replica of a partition.
    fn place(&self, partition: PartitionId, broker: usize) -> usize {
        self.slots_of(partition).start + broker
    }

    /// Where the slots of a partition are, in the order of the brokers.
    fn slots_of(&self, partition: PartitionId) -> Range<usize> {
        let first = usize::from(partition.0) * self.brokers;
        first..first + self.brokers
    }

    fn replica(&mut self, partition: PartitionId, broker: usize) -> Option<&mut ReplicaHistory> {
        let index = self.slots.get(self.place(partition, broker))?.index;
        self.history.partitions[usize::from(partition.0)].replicas.get_mut(usize::from(index))
    }
}
