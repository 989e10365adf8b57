//! The course of events in a run, without their times. A search uses it to place failures, and to
//! count the different courses that it has covered.

use crate::recording::digest::Digest;
use highwater_protocol::metadata::PartitionRegistration;
use highwater_protocol::{Event, NodeId, PartitionChange};
use std::rc::Rc;

#[derive(Clone, Debug, Default)]
pub struct Course {
    /// Changes of leaders, ISRs and logs. A failure matters most close to one.
    pub turning_points: u32,
    /// New leaders.
    pub elections: u32,
    /// Changes of an ISR.
    pub isr_changes: u32,
    /// Logs that were truncated by a record or more.
    pub truncations: u32,
    /// The latest state of each partition.
    partitions: Vec<Option<Rc<PartitionRegistration>>>,
    way: Digest,
}

impl Course {
    /// Equal for runs in which the same things happened to partitions and logs in the same order.
    pub fn hash(&self) -> u64 {
        self.way.value()
    }

    /// New leaders and changes of ISRs.
    pub fn changes(&self) -> u32 {
        self.elections + self.isr_changes
    }

    pub(crate) fn note(&mut self, node: NodeId, event: &Event) {
        let way = match *event {
            Event::Truncated { partition, removed, .. } => {
                self.truncations += u32::from(removed > 0);
                [1, u64::from(partition.0), u64::from(removed > 0)]
            }
            Event::LogLoaded { partition, .. } => [2, u64::from(partition.0), 0],
            Event::BecameLeader { partition, .. } => [3, u64::from(partition.0), 0],
            Event::BecameFollower { partition, .. } => [4, u64::from(partition.0), 0],
            Event::IsrShrinkProposed { partition, replica, .. } => {
                [5, u64::from(partition.0), u64::from(replica.0)]
            }
            Event::IsrExpandProposed { partition, replica, .. } => {
                [6, u64::from(partition.0), u64::from(replica.0)]
            }
            Event::BrokerRunning => [7, 0, 0],
            _ => return,
        };
        self.turning_points += 1;
        self.way.mix(u64::from(node.0));
        way.into_iter().for_each(|word| self.way.mix(word));
    }

    pub(crate) fn note_change(&mut self, change: &PartitionChange) {
        let (index, now) = (usize::from(change.partition.0), &change.registration);
        if index >= self.partitions.len() {
            self.partitions.resize(index + 1, None);
        }
        let Some(before) = self.partitions[index].replace(now.clone()) else { return };
        self.elections += u32::from(now.leader.is_some() && now.leader != before.leader);
        self.isr_changes += u32::from(now.isr != before.isr);
        self.turning_points += 1;
        self.way.change(change);
    }
}
