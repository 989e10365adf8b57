//! Which partitions a picture counts. Those of Kafka's own topics are shown only on request: the
//! marks of groups and transactions have what matters about them.

use highwater_protocol::PartitionId;
use highwater_sim::{History, PartitionHistory};

/// The partitions of all other topics.
pub(crate) fn ordinary(history: &History) -> impl DoubleEndedIterator<Item = &PartitionHistory> {
    history.partitions.iter().filter(|it| is_ordinary(history, it))
}

pub(crate) fn is_ordinary(history: &History, partition: &PartitionHistory) -> bool {
    !history.is_internal(partition.partition)
}

/// The partition to show if none is named: the first that isn't an internal one.
pub fn first_partition(history: &History) -> PartitionId {
    ordinary(history).next().map_or(PartitionId(0), |first| first.partition)
}
