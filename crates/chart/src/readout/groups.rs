//! What the picture says of a consumer group at one instant.

use super::high_watermark;
use crate::names::Names;
use highwater_protocol::group::GroupId;
use highwater_protocol::{NodeId, Offset, PartitionId, Time};
use highwater_sim::history::{GroupHistory, GroupPartition};
use highwater_sim::{History, Schedule};
use highwater_words::{Lang, count as thousands};

/// One group in one partition.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct GroupReadout {
    pub group: GroupId,
    /// Where the group goes on after a restart; `None` if its coordinator has no such offset.
    pub committed_offset: Option<Offset>,
    /// The high watermark less the committed offset. It is negative if the log has lost records
    /// that the group has committed.
    pub lag: Option<Offset>,
    /// The consumer that has the partition, by its index in the schedule.
    pub member: Option<u16>,
    /// The next offset to process, by the member that was last at work.
    pub position: Option<Offset>,
    /// By the controller.
    pub coordinator: Option<NodeId>,
    pub is_rebalancing: bool,
}

/// The groups that read a partition, by id.
pub(crate) fn groups_at(history: &History, id: PartitionId, time: Time) -> Vec<GroupReadout> {
    let each = (0..).zip(&history.groups).filter_map(|(index, group)| {
        let own = group.partition(id)?;
        let offsets = group.offsets_partition.and_then(|id| history.partition(id));
        let change = offsets.and_then(|partition| partition.changes_until(time).last());
        let owners = &own.owners[..own.owners.partition_point(|(from, _)| *from <= time)];
        Some(GroupReadout {
            group: GroupId(index),
            committed_offset: own.committed_at(time),
            lag: lag(history, own, time),
            member: owners.last().and_then(|(_, owner)| *owner),
            position: own.position.at(time),
            coordinator: change.and_then(|(.., change)| change.registration.leader),
            is_rebalancing: group.rebalances.iter().any(|(from, to)| (*from..*to).contains(&time)),
        })
    });
    each.collect()
}

/// From the committed offset to the high watermark that is shown.
fn lag(history: &History, own: &GroupPartition, time: Time) -> Option<Offset> {
    Some(high_watermark(history.partition(own.partition)?, time)? - own.committed_at(time)?)
}

/// In all partitions that have a committed offset.
pub(crate) fn total_lag(history: &History, group: &GroupHistory, time: Time) -> Option<Offset> {
    group.partitions.iter().filter_map(|own| lag(history, own, time)).reduce(|sum, next| sum + next)
}

impl GroupReadout {
    /// `group audit`, and what there is to say of it: its offset, its member, its coordinator.
    pub fn words(
        &self,
        history: &History,
        schedule: &Schedule,
        lang: Lang,
    ) -> (String, [String; 3]) {
        let words = highwater_words::chart(lang);
        let names = Names { history, schedule, words };
        let offset = match self.committed_offset {
            Some(offset) => {
                words.offset_and_lag(&thousands(offset), &thousands(self.lag.unwrap_or(0)))
            }
            None => words.no_offset.to_string(),
        };
        let name = self.member.map(|index| names.consumer(usize::from(index)));
        let mut member = match (name, self.position) {
            (Some(name), Some(position)) => words.member_at(name, &thousands(position)),
            (Some(name), None) => words.member(name),
            (None, _) => words.no_member.to_string(),
        };
        if self.is_rebalancing {
            member = words.listed(words.rebalance, &member);
        }
        let coordinator = match self.coordinator {
            Some(broker) => words.coordinator(&broker.to_string()),
            None => words.no_coordinator.to_string(),
        };
        (words.group(names.group(usize::from(self.group.0))), [offset, member, coordinator])
    }
}
