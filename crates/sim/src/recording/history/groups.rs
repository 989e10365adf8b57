//! Consumer groups over time.

use super::{History, Interval};
use crate::recording::series::Series;
use highwater_protocol::{NodeId, Offset, PartitionId, Time};

#[derive(Clone, Debug, Default)]
pub struct GroupHistory {
    /// Its partition of `__consumer_offsets`; `None` if that topic couldn't be created.
    pub offsets_partition: Option<PartitionId>,
    /// The partitions that its members may read, ascending by id.
    pub partitions: Vec<GroupPartition>,
    /// Records processed from the start of the run, counting repeats.
    pub processed: Series,
    /// From the start of each rebalance to its end, which is [`Time::NEVER`] while it lasts.
    pub rebalances: Vec<Interval>,
}

#[derive(Clone, Debug, Default)]
pub struct GroupPartition {
    pub partition: PartitionId,
    /// The group's committed offset, as its coordinator has it; -1 once it has none any more.
    pub committed: Series,
    /// The next offset to process, by the member that was last at work.
    pub position: Series,
    /// The consumer that was last given the partition, by its index; `None` once it has given it
    /// up.
    pub owners: Vec<(Time, Option<u16>)>,
}

impl GroupHistory {
    pub fn partition(&self, id: PartitionId) -> Option<&GroupPartition> {
        let index = self.partitions.binary_search_by_key(&id, |own| own.partition).ok()?;
        Some(&self.partitions[index])
    }

    /// Each coordinator and its interval, according to the controller.
    pub fn coordinators(&self, history: &History) -> Vec<(Interval, Option<NodeId>)> {
        let partition = self.offsets_partition.and_then(|id| history.partition(id));
        let never = || vec![((Time::ZERO, history.now), None)];
        partition.map_or_else(never, |partition| partition.leaderships(history.now))
    }
}

impl GroupPartition {
    pub fn committed_at(&self, time: Time) -> Option<Offset> {
        self.committed.at(time).filter(|offset| *offset >= 0)
    }

    /// The high watermark less the committed offset, as `kafka-consumer-groups` shows it. It is
    /// negative if the log has lost records that the group has committed.
    pub fn lag(&self, history: &History, time: Time) -> Option<Offset> {
        history.partition(self.partition)?.change_at(time)?;
        Some(
            history.partition(self.partition)?.high_watermark.at(time)?
                - self.committed_at(time)?,
        )
    }
}

impl History {
    /// The log start offset of a partition over time; `None` if it has stayed at 0.
    pub fn log_start(&self, id: PartitionId) -> Option<&Series> {
        let index = self.log_starts.binary_search_by_key(&id, |(own, _)| *own).ok()?;
        Some(&self.log_starts[index].1)
    }
}
