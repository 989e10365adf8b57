//! The bytes that consumers put into JoinGroup and SyncGroup. A coordinator reads them to guard a
//! group's offsets, and to let both protocols share a group.

use crate::topics::{Topic, Topics};
use bytes::{Buf, Bytes};
use highwater_protocol::{PartitionId, order};
use kafka_protocol::messages::consumer_protocol_assignment::TopicPartition;
use kafka_protocol::messages::{ConsumerProtocolAssignment, ConsumerProtocolSubscription};
use kafka_protocol::protocol::{Decodable, Encodable, Message};
use std::collections::BTreeMap;
use uuid::Uuid;

/// The bytes begin with their version. A later one only adds fields.
fn read<M: Decodable + Message>(bytes: &Bytes) -> Option<M> {
    let mut rest = bytes.clone();
    let version = rest.try_get_i16().ok()?.min(M::VERSIONS.max);
    M::decode(&mut rest.clone(), version).or_else(|_| M::decode(&mut rest, 0)).ok()
}

impl Topics {
    /// The names of a subscription's topics, and the partitions that its sender has.
    pub(crate) fn read_subscription(
        &self,
        bytes: &Bytes,
    ) -> Option<(Vec<String>, Vec<PartitionId>)> {
        let own: ConsumerProtocolSubscription = read(bytes)?;
        let owned = own.owned_partitions.iter();
        let owned = self.ids(owned.map(|it| ((it.topic.as_str(), Uuid::nil()), &it.partitions)));
        Some((order::distinct(own.topics.iter().map(ToString::to_string)), owned))
    }

    /// No partitions if the bytes aren't a consumer's.
    pub(crate) fn read_assignment(&self, bytes: &Bytes) -> Vec<PartitionId> {
        let all = read::<ConsumerProtocolAssignment>(bytes).unwrap_or_default().assigned_partitions;
        self.ids(all.iter().map(|it| ((it.topic.as_str(), Uuid::nil()), &it.partitions)))
    }

    /// In version 0: all versions have the same fields.
    pub(crate) fn write_assignment(&self, partitions: &[PartitionId]) -> Bytes {
        let topics = self.numbers(partitions).map(|(topic, numbers)| {
            TopicPartition::default().with_topic(topic.name.clone()).with_partitions(numbers)
        });
        let own = ConsumerProtocolAssignment::default().with_assigned_partitions(topics.collect());
        let mut bytes = vec![0, 0];
        own.encode(&mut bytes, 0).expect("the names of topics are short");
        bytes.into()
    }

    /// The ids of those partitions that exist, ascending.
    pub(crate) fn ids<'a>(
        &self,
        topics: impl Iterator<Item = ((&'a str, Uuid), &'a Vec<i32>)>,
    ) -> Vec<PartitionId> {
        order::distinct(topics.flat_map(|(topic, numbers)| {
            numbers.iter().filter_map(move |number| self.partition(topic, *number).ok())
        }))
    }

    /// The topics of some partitions, each with the numbers of its own.
    pub(crate) fn numbers(
        &self,
        partitions: &[PartitionId],
    ) -> impl Iterator<Item = (&Topic, Vec<i32>)> {
        let mut topics = BTreeMap::new();
        for (topic, number) in
            partitions.iter().filter(|id| self.has_seen(**id)).map(|id| self.of(*id))
        {
            topics.entry(topic.id).or_insert((topic, Vec::new())).1.push(number);
        }
        topics.into_values()
    }
}
