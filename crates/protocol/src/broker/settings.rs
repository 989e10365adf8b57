//! The settings that are in force for a topic on this broker (class `LogConfig`; R8.16).

use super::BrokerInfo;
use crate::log::{Retention, Validator};
use crate::metadata::{ConfigKey, ConfigResource, Policy, SEGMENT_BYTES_MIN};
use crate::partition::TopicSettings;
use crate::time::Micros;
use crate::types::{PartitionId, TopicId};

/// The default of `message.timestamp.after.max.ms`.
const HOUR: i64 = 3_600_000;

impl BrokerInfo {
    /// The topic's value, or this broker's, or the cluster's, or one of its `log_defaults`.
    pub(super) fn setting(&self, topic: TopicId, key: ConfigKey) -> Option<i64> {
        use ConfigResource::{Broker, Cluster, Topic};
        let mut resources = [Topic(topic), Broker(self.id), Cluster].into_iter();
        let set = resources.find_map(|resource| self.image.config(resource, key));
        set.or_else(|| Some(self.config.log_defaults.iter().rfind(|own| own.0 == key)?.1))
    }

    pub(super) fn has_policy(&self, topic: TopicId, policy: Policy) -> bool {
        policy.is_in(self.setting(topic, ConfigKey::CleanupPolicy))
    }

    pub(super) fn settings_of(&self, topic: TopicId) -> TopicSettings {
        let set = |key| self.setting(topic, key).map(i64::cast_unsigned);
        let config = &self.config;
        TopicSettings {
            min_insync_replicas: set(ConfigKey::MinInsyncReplicas)
                .map_or(config.min_insync_replicas, |value| value.try_into().unwrap_or(u16::MAX)),
            flush_messages: set(ConfigKey::FlushMessages)
                .unwrap_or(config.log_flush_interval_messages),
            flush_interval: set(ConfigKey::FlushMs)
                .map(Micros)
                .or(config.log_flush_interval_ms)
                .unwrap_or(config.log_flush_scheduler_interval_ms),
            retention: self.retention_of(topic),
            max_message_bytes: set(ConfigKey::MaxMessageBytes).unwrap_or(config.message_max_bytes),
        }
    }

    /// R8.13: the limits hold only with the policy `delete`.
    fn retention_of(&self, topic: TopicId) -> Option<Retention> {
        let set = |key| self.setting(topic, key).map(i64::cast_unsigned);
        let limit = |key| match self.has_policy(topic, Policy::Delete) {
            true => set(key),
            false => Some(i64::MAX as u64),
        };
        let config = &self.config;
        let needs_sizes = config.disk_size > 0 || config.log_recovery_rate > 0;
        (self.deletes_segments || needs_sizes || config.indexes_times).then(|| Retention {
            time: limit(ConfigKey::RetentionMs).map_or(config.log_retention_ms, Micros),
            bytes: limit(ConfigKey::RetentionBytes).unwrap_or(config.log_retention_bytes),
            segment_time: set(ConfigKey::SegmentMs).map_or(config.log_roll_ms, Micros),
            segment_bytes: set(ConfigKey::SegmentBytes).unwrap_or(config.log_segment_bytes),
            indexes_times: config.indexes_times,
        })
    }

    pub(super) fn validator(&self, id: PartitionId, settings: &TopicSettings) -> Option<Validator> {
        let topic = self.image.partition(id)?.topic;
        let set = |key: ConfigKey| Some(key.kind().number(self.setting(topic, key)?));
        let segment_bytes = settings.retention.map_or(u64::MAX, |own| own.segment_bytes);
        Some(Validator {
            max_message_bytes: settings.max_message_bytes,
            // A script's smaller segments only make retention quick.
            segment_bytes: segment_bytes.max(SEGMENT_BYTES_MIN as u64),
            decompresses: set(ConfigKey::CompressionType) == Some(0),
            needs_keys: self.has_policy(topic, Policy::Compact),
            sets_time: set(ConfigKey::TimestampType) == Some(1),
            leeway: (
                set(ConfigKey::TimestampBeforeMaxMs).unwrap_or(i64::MAX),
                set(ConfigKey::TimestampAfterMaxMs).unwrap_or(HOUR),
            ),
        })
    }
}
