//! Kafka's requests and responses list partitions by topic, where brokers have one list of ids.

use crate::call::State;
use crate::topics::Slot;
use highwater_protocol::PartitionId;
use kafka_protocol::messages::TopicName;
use std::collections::{BTreeMap, BTreeSet};
use uuid::Uuid;

/// A topic of a request, with its partitions.
pub(super) type Named = (TopicName, Vec<Slot>);

pub(super) fn named(
    state: &State,
    name: &TopicName,
    numbers: impl IntoIterator<Item = i32>,
) -> Named {
    let slot = |number| (number, state.topics.partition((name, Uuid::nil()), number));
    (name.clone(), numbers.into_iter().map(slot).collect())
}

/// The partitions that exist, in the order of the request.
pub(super) fn ids(topics: &[Named]) -> impl Iterator<Item = PartitionId> {
    topics.iter().flat_map(|it| &it.1).filter_map(|slot| slot.1.ok())
}

/// Groups what a broker says of partitions. `entry` gets each with the partition's number.
pub(super) fn grouped<T, E>(
    state: &State,
    all: impl IntoIterator<Item = (PartitionId, T)>,
    entry: impl Fn(i32, T) -> E,
) -> impl Iterator<Item = (TopicName, Vec<E>)> {
    let mut topics = BTreeMap::<TopicName, Vec<E>>::new();
    for (id, own) in all {
        let (topic, number) = state.topics.of(id);
        topics.entry(topic.name.clone()).or_default().push(entry(number, own));
    }
    topics.into_iter()
}

/// The partitions that a request asks about; `None` for all.
pub(super) struct Selection(Option<BTreeSet<PartitionId>>);

impl Selection {
    pub(crate) fn new(topics: Option<impl Iterator<Item = Named>>) -> Selection {
        Selection(topics.map(|all| ids(&Vec::from_iter(all)).collect()))
    }

    pub(crate) fn has(&self, id: PartitionId) -> bool {
        self.0.as_ref().is_none_or(|all| all.contains(&id))
    }
}
