//! The settings of replication throttles (KIP-73; R3.21, R3.23).

use crate::error_code::ErrorCode;
use crate::metadata::{ConfigKey, ConfigResource, MetadataImage, MetadataRecord};
use crate::types::{NodeId, PartitionId, TopicId};

/// The leader's setting, then the follower's.
pub const RATES: [ConfigKey; 2] =
    [ConfigKey::LeaderThrottledRate, ConfigKey::FollowerThrottledRate];
pub const LISTS: [ConfigKey; 2] =
    [ConfigKey::LeaderThrottledReplicas, ConfigKey::FollowerThrottledReplicas];

/// `*` in a list of throttled replicas.
pub const ALL_REPLICAS: i64 = i64::MAX;

/// `partition:broker` in such a list.
pub fn list_entry(index: u16, broker: NodeId) -> i64 {
    i64::from(index) << 16 | i64::from(broker.0)
}

/// A setting's value, or the entries of a list, as Kafka writes them.
pub fn written(key: ConfigKey, values: &[i64]) -> String {
    values.iter().map(|value| key.kind().write(*value)).collect::<Vec<_>>().join(",")
}

/// An administrator's change of throttles.
#[derive(Clone, PartialEq, Eq, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum Throttle {
    /// Sets a rate, or the entries of a list. Without values, it deletes the setting.
    Set { resource: ConfigResource, key: ConfigKey, values: Vec<i64> },
    /// What `kafka-reassign-partitions --throttle` sets before it asks for a move (R3.23).
    Move { topic: TopicId, index: u16, replicas: Vec<NodeId>, rate: i64 },
}

/// A setting with its new values.
type Change = (ConfigResource, ConfigKey, Vec<i64>);

impl Throttle {
    /// The records for each setting. A topic gets none for a list that it has already.
    pub(crate) fn records(
        &self,
        image: &MetadataImage,
    ) -> Result<Vec<Vec<MetadataRecord>>, ErrorCode> {
        if let Throttle::Set { resource: ConfigResource::Topic(topic), .. }
        | Throttle::Move { topic, .. } = self
            && !image.partitions.iter().flatten().any(|state| state.topic == *topic)
        {
            return Err(ErrorCode::UnknownTopicOrPartition);
        }
        let changes = match self {
            Throttle::Set { resource, key, values } => vec![(*resource, *key, values.clone())],
            Throttle::Move { topic, index, replicas, rate } => {
                of_move(image, (*topic, *index), replicas, *rate)
            }
        };
        let records = |(resource, key, values): Change| {
            let deletion = (values.is_empty() || LISTS.contains(&key)).then_some(None);
            let values = deletion.into_iter().chain(values.into_iter().map(Some));
            values.map(|value| MetadataRecord::Config { resource, key, value }).collect()
        };
        let is_news = |(resource, key, values): &Change| {
            let old = image.values(*resource, *key);
            RATES.contains(key)
                || old.len() != values.len()
                || old.iter().any(|entry| !values.contains(entry))
        };
        Ok(changes.into_iter().filter(is_news).map(records).collect())
    }
}

/// The tool throttles the moves that are under way too (`calculateProposedMoveMap`).
fn of_move(image: &MetadataImage, moved: (TopicId, u16), to: &[NodeId], rate: i64) -> Vec<Change> {
    let mut changes: Vec<Change> = Vec::new();
    let mut add = |resource, key, value: Option<i64>| match changes
        .iter_mut()
        .find(|known| (known.0, known.1) == (resource, key))
    {
        Some((.., values)) => values.extend(value.filter(|value| !values.contains(value))),
        None => changes.push((resource, key, Vec::from_iter(value))),
    };
    for state in image.partitions.iter().flatten() {
        let targets = match (state.topic, state.index) == moved {
            true => to,
            false if state.is_reassigning() => &state.adding_replicas,
            false => continue,
        };
        let topic = ConfigResource::Topic(state.topic);
        LISTS.into_iter().for_each(|list| add(topic, list, None));
        let is_source =
            |id: &&NodeId| state.replicas.contains(id) && !state.adding_replicas.contains(id);
        for broker in state.replicas.iter().filter(is_source).chain(targets) {
            let list = LISTS[usize::from(!is_source(&broker))];
            add(topic, list, Some(list_entry(state.index, *broker)));
            RATES.into_iter().for_each(|key| add(ConfigResource::Broker(*broker), key, Some(rate)));
        }
    }
    changes
}

impl MetadataImage {
    /// A list has a row in `configs` for each entry. A record adds one, or deletes them all.
    pub(crate) fn change_list(&mut self, of: ConfigResource, list: ConfigKey, entry: Option<i64>) {
        match entry.map(|entry| (of, list, entry)) {
            Some(row) => self.configs.insert(self.configs.partition_point(|own| *own < row), row),
            None => self.configs.retain(|row| (row.0, row.1) != (of, list)),
        }
    }

    pub(crate) fn lists(&self, list: ConfigKey, id: PartitionId, broker: NodeId) -> bool {
        self.partition(id).is_some_and(|state| {
            let topic = ConfigResource::Topic(state.topic);
            let has = |entry| self.configs.binary_search(&(topic, list, entry)).is_ok();
            has(ALL_REPLICAS) || has(list_entry(state.index, broker))
        })
    }
}
