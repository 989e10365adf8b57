//! Several changes of one resource's settings, which succeed or fail together
//! (`ConfigurationControlManager.incrementalAlterConfigs`, `legacyAlterConfigs`; R8.17).

use super::values::{entries, with_entry};
use super::{ConfigKey, ConfigResource, MetadataImage, Policy};
use crate::error_code::ErrorCode;
use crate::message::AdminRequest;
use crate::throttle::{ALL_REPLICAS, LISTS, Throttle};

#[derive(Clone, PartialEq, Eq, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Alteration {
    pub resource: ConfigResource,
    /// No key comes twice. To set no values deletes the setting.
    pub changes: Vec<(ConfigKey, Operation, Vec<i64>)>,
    /// Whether all other settings are deleted, as with AlterConfigs.
    pub replaces: bool,
    pub only_validates: bool,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum Operation {
    Set,
    /// This and the next are only for lists.
    Append,
    Subtract,
}

impl Alteration {
    /// Checks it as a whole, and gives a request for each setting that it changes.
    pub(crate) fn requests(
        &self,
        image: &MetadataImage,
        has_elr: bool,
    ) -> Result<Vec<AdminRequest>, ErrorCode> {
        let (resource, mut requests, mut after) = (self.resource, Vec::new(), Vec::new());
        for &key in ConfigKey::ALL {
            let old = image.values(resource, key);
            let values = match self.changes.iter().find(|change| change.0 == key) {
                Some((_, operation, given)) => operation.apply(key, old, given),
                None if self.replaces && !old.is_empty() => Vec::new(),
                None => {
                    after.extend(old.first().map(|value| (key, *value)));
                    continue;
                }
            };
            let value = values.first().copied();
            image.check_config((resource, key, value), has_elr)?;
            if values.len() > 1 && values.contains(&ALL_REPLICAS) {
                return Err(ErrorCode::InvalidConfig);
            }
            after.extend(value.map(|value| (key, value)));
            requests.push(match LISTS.contains(&key) {
                true => AdminRequest::Throttle(Throttle::Set { resource, key, values }),
                false => AdminRequest::IncrementalAlterConfigs { resource, key, value },
            });
        }
        if conflict(&after).is_some() {
            return Err(ErrorCode::InvalidConfig);
        }
        Ok(if self.only_validates { Vec::new() } else { requests })
    }
}

impl Operation {
    /// A list that isn't set counts as Kafka's default, whatever the brokers' own is.
    fn apply(self, key: ConfigKey, mut list: Vec<i64>, given: &[i64]) -> Vec<i64> {
        if self == Operation::Set {
            return given.to_vec();
        }
        let (is_policy, mut given) = (key == ConfigKey::CleanupPolicy, given.to_vec());
        if is_policy {
            list = entries(list.pop().unwrap_or(Policy::Delete as i64)).collect();
            given = entries(given.pop().unwrap_or(0)).collect();
        }
        for entry in given {
            match (self, list.iter().position(|own| *own == entry)) {
                (Operation::Append, None) => list.push(entry),
                (Operation::Subtract, Some(place)) => drop(list.remove(place)),
                _ => {}
            }
        }
        if is_policy { vec![list.into_iter().fold(0, with_entry)] } else { list }
    }
}

/// The setting that is in its range, and yet doesn't fit the others or the cluster
/// (`LogConfig.validateTopicLogConfigValues`).
pub fn conflict(settings: &[(ConfigKey, i64)]) -> Option<ConfigKey> {
    use ConfigKey::{MaxCompactionLagMs, MinCompactionLagMs, RemoteStorageEnable};
    let of = |key: ConfigKey| Some(key.kind().number(settings.iter().find(|it| it.0 == key)?.1));
    if of(MaxCompactionLagMs).is_some_and(|most| of(MinCompactionLagMs) > Some(most)) {
        return Some(MinCompactionLagMs);
    }
    (of(RemoteStorageEnable) == Some(1)).then_some(RemoteStorageEnable)
}

impl MetadataImage {
    /// A setting's value at one resource only, or the entries of a list of replicas.
    pub fn values(&self, resource: ConfigResource, key: ConfigKey) -> Vec<i64> {
        let first = self.configs.partition_point(|row| (row.0, row.1) < (resource, key));
        let rows = self.configs[first..].iter().take_while(|row| (row.0, row.1) == (resource, key));
        rows.map(|row| row.2).collect()
    }

    /// Whether a setting may get this value, or with `None` be deleted.
    pub(crate) fn check_config(
        &self,
        (resource, key, value): (ConfigResource, ConfigKey, Option<i64>),
        has_elr: bool,
    ) -> Result<(), ErrorCode> {
        if let ConfigResource::Topic(topic) = resource
            && !self.partitions.iter().flatten().any(|state| state.topic == topic)
        {
            return Err(ErrorCode::UnknownTopicOrPartition);
        }
        // R6.34: with ELR the cluster's value always exists, and brokers have none of their own.
        let forbidden = has_elr
            && key == ConfigKey::MinInsyncReplicas
            && match resource {
                ConfigResource::Topic(_) => false,
                ConfigResource::Cluster => value.is_none(),
                ConfigResource::Broker(_) | ConfigResource::Group(_) => true,
            };
        match value.is_none_or(|value| key.accepts(value)) && !forbidden {
            true => Ok(()),
            false => Err(ErrorCode::InvalidConfig),
        }
    }
}
