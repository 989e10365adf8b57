//! What coordinators and members report about their groups, and where logs start.

use super::Historian;
use crate::recording::history::{GroupHistory, GroupPartition};
use crate::recording::series::Series;
use crate::world::layout::Layout;
use highwater_protocol::group::GroupId;
use highwater_protocol::{Event, Offset, PartitionId, Time, order};

pub(super) fn at_start(layout: &Layout) -> Vec<GroupHistory> {
    let group = |(id, _)| {
        let members = layout.schedule.members(id);
        let of = |(index, _)| layout.partitions_of_consumer(usize::from(index));
        let mut ids: Vec<PartitionId> = members.flat_map(of).collect();
        order::sort(&mut ids);
        ids.dedup();
        let empty = |partition| GroupPartition { partition, ..GroupPartition::default() };
        GroupHistory {
            offsets_partition: layout.group_key(id).partition,
            partitions: ids.into_iter().map(empty).collect(),
            ..GroupHistory::default()
        }
    };
    layout.schedule.groups().map(group).collect()
}

impl Historian {
    fn group_partition(&mut self, group: GroupId, id: PartitionId) -> &mut GroupPartition {
        let partitions = &mut self.history.groups[usize::from(group.0)].partitions;
        let index = partitions.binary_search_by_key(&id, |own| own.partition);
        &mut partitions[index.expect("a group has the partitions of its members")]
    }

    /// Whether a broker leads a partition, in its own view and the controller's.
    pub(super) fn leads(&self, partition: PartitionId, broker: usize) -> bool {
        self.slot(partition, broker).is_some_and(|slot| self.slots[slot].leads)
    }

    pub(super) fn note_coordinator(&mut self, time: Time, broker: usize, event: &Event) {
        let scripted = self.history.groups.len();
        match *event {
            Event::OffsetCommitted { partition, group, offset }
            | Event::OffsetLoaded { partition, group, offset }
                if usize::from(group.0) >= scripted =>
            {
                let commits = &mut self.history.program.commits;
                commits.entry((partition, group)).or_default().push(time, offset);
            }
            Event::RebalanceStarted { group } | Event::RebalanceCompleted { group, .. }
                if usize::from(group.0) >= scripted => {}
            Event::CoordinatorLoaded { partition } if self.leads(partition, broker) => {
                let groups = self.history.groups.iter_mut();
                for group in groups.filter(|group| group.offsets_partition == Some(partition)) {
                    let known = group.partitions.iter_mut().filter(|own| !own.committed.is_empty());
                    known.for_each(|own| own.committed.push(time, -1));
                    end_rebalance(group, time);
                }
            }
            Event::OffsetLoaded { partition, group, offset } => {
                let own = self.history.groups[usize::from(group.0)].offsets_partition;
                if own.is_some_and(|own| self.leads(own, broker)) {
                    self.group_partition(group, partition).committed.push(time, offset);
                }
            }
            Event::OffsetCommitted { partition, group, offset } => {
                self.group_partition(group, partition).committed.push(time, offset);
            }
            Event::RebalanceStarted { group } => {
                let rebalances = &mut self.history.groups[usize::from(group.0)].rebalances;
                if rebalances.last().is_none_or(|(_, end)| *end != Time::NEVER) {
                    rebalances.push((time, Time::NEVER));
                }
            }
            Event::RebalanceCompleted { group, .. } => {
                end_rebalance(&mut self.history.groups[usize::from(group.0)], time);
            }
            Event::LogStartMoved { partition, start, .. } if self.leads(partition, broker) => {
                let starts = &mut self.history.log_starts;
                let found = starts.binary_search_by_key(&partition, |(own, _)| *own);
                let index = found.unwrap_or_else(|index| {
                    starts.insert(index, (partition, Series::default()));
                    index
                });
                starts[index].1.push(time, start);
            }
            _ => {}
        }
    }

    pub(super) fn note_member(&mut self, time: Time, group: GroupId, consumer: u16, event: &Event) {
        match *event {
            Event::Processed { partition, first, count, .. } => {
                let end = Offset::from(first) + Offset::from(count);
                self.group_partition(group, partition).position.push(time, end);
                let processed = &mut self.history.groups[usize::from(group.0)].processed;
                processed.push(time, processed.last().unwrap_or(0) + i64::from(count));
            }
            Event::PassedOver { partition, first, count } => {
                let end = Offset::from(first) + Offset::from(count);
                self.group_partition(group, partition).position.push(time, end);
            }
            Event::Resumed { partition, offset }
            | Event::PositionReset { partition, to: offset } => {
                self.group_partition(group, partition).position.push(time, offset);
            }
            Event::Assigned { partition } => {
                self.group_partition(group, partition).owners.push((time, Some(consumer)));
            }
            Event::Revoked { partition, .. } => {
                let owners = &mut self.group_partition(group, partition).owners;
                if owners.last().is_some_and(|(_, owner)| *owner == Some(consumer)) {
                    owners.push((time, None));
                }
            }
            _ => {}
        }
    }

    /// A member's process has ended, so it has no partitions any more.
    pub(super) fn note_member_down(&mut self, time: Time, group: GroupId, consumer: u16) {
        let partitions = &self.history.groups[usize::from(group.0)].partitions;
        for partition in partitions.iter().map(|own| own.partition).collect::<Vec<_>>() {
            self.note_member(time, group, consumer, &Event::Revoked { partition, lost: true });
        }
    }
}

fn end_rebalance(group: &mut GroupHistory, time: Time) {
    if let Some((_, end)) = group.rebalances.last_mut() {
        *end = time.min(*end);
    }
}
