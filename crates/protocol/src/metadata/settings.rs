//! The table of settings that the controller keeps: all those of topics, and those of brokers that
//! can change while they run (classes `LogConfig`, `DynamicBrokerConfig`; R8.16).

use super::values::ValueKind::{self, *};

/// Declares the settings. A topic's has its name, its values, its default in Kafka 4.3, and the
/// brokers' settings that it falls back on, in their order. A row without them is of brokers,
/// or of groups.
macro_rules! settings {
    ($(
        $(#[$doc:meta])*
        $key:ident ($name:literal, $kind:expr $(, $default:expr, $synonyms:literal)?)
    )*) => {
        /// Settings that can be changed while the cluster runs.
        #[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
        #[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
        pub enum ConfigKey {
            $($(#[$doc])* $key,)*
        }

        impl ConfigKey {
            pub const ALL: &[ConfigKey] = &[$(Self::$key),*];

            pub fn name(self) -> &'static str {
                match self {
                    $(Self::$key => $name,)*
                }
            }

            pub fn kind(self) -> ValueKind {
                const KINDS: &[ValueKind] = &[$($kind),*];
                KINDS[self as usize]
            }

            /// `None` if topics don't have this setting.
            pub fn topic_default(self) -> Option<&'static str> {
                match self {
                    $($(Self::$key => Some($default),)?)*
                    _ => None,
                }
            }

            /// Its names among a broker's settings. The first can change while it runs.
            pub fn broker_names(self) -> impl Iterator<Item = &'static str> + Clone {
                let names = match self {
                    $($(Self::$key => $synonyms,)?)*
                    _ if Self::OF_GROUPS.contains(&self) => "",
                    _ => self.name(),
                };
                names.split_ascii_whitespace()
            }
        }
    };
}

const ANY: i32 = i32::MAX;
const NEVER: &str = "9223372036854775807";
const WEEK: &str = "604800000";

/// The values of `compression.type`. The first five are in the order of a batch's attributes.
const CODECS: &[&str] = &["uncompressed", "gzip", "snappy", "lz4", "zstd", "producer"];

/// The smallest `segment.bytes` since Kafka 4.0. Scripts may have smaller segments.
pub(crate) const SEGMENT_BYTES_MIN: i32 = 1 << 20;

// Trace hashes have a key's place, so a new row goes to the end.
settings! {
    MinInsyncReplicas("min.insync.replicas", Int(1, ANY), "1", "min.insync.replicas")
    UncleanLeaderElectionEnable(
        "unclean.leader.election.enable", Bool, "false", "unclean.leader.election.enable"
    )
    /// `flush.messages` (topic), `log.flush.interval.messages` (broker).
    FlushMessages("flush.messages", Long(1), NEVER, "log.flush.interval.messages")
    /// `flush.ms` (topic), `log.flush.interval.ms` (broker).
    FlushMs(
        "flush.ms", Millis(0), NEVER, "log.flush.interval.ms log.flush.scheduler.interval.ms"
    )
    /// `retention.ms` (topic), `log.retention.ms` (broker); `i64::MAX` for no limit.
    RetentionMs(
        "retention.ms", Millis(-1), WEEK,
        "log.retention.ms log.retention.minutes log.retention.hours"
    )
    /// `retention.bytes` (topic), `log.retention.bytes` (broker); `i64::MAX` for no limit.
    RetentionBytes("retention.bytes", Limit, "-1", "log.retention.bytes")
    /// `segment.ms` (topic), `log.roll.ms` (broker).
    SegmentMs("segment.ms", Millis(1), WEEK, "log.roll.ms log.roll.hours")
    /// `segment.bytes` (topic), `log.segment.bytes` (broker).
    SegmentBytes(
        "segment.bytes", Int(SEGMENT_BYTES_MIN, ANY), "1073741824", "log.segment.bytes"
    )
    MaxMessageBytes("max.message.bytes", Int(0, ANY), "1048588", "message.max.bytes")
    LeaderThrottledRate("leader.replication.throttled.rate", Long(0))
    FollowerThrottledRate("follower.replication.throttled.rate", Long(0))
    LeaderThrottledReplicas("leader.replication.throttled.replicas", Replicas, "", "")
    FollowerThrottledReplicas("follower.replication.throttled.replicas", Replicas, "", "")
    FileDeleteDelayMs("file.delete.delay.ms", Millis(0), "60000", "log.segment.delete.delay.ms")
    CleanupPolicy("cleanup.policy", Policies, "delete", "log.cleanup.policy")
    CompressionType("compression.type", Choice(CODECS), "producer", "compression.type")
    TimestampType(
        "message.timestamp.type", Choice(&["CreateTime", "LogAppendTime"]), "CreateTime",
        "log.message.timestamp.type"
    )
    TimestampBeforeMaxMs(
        "message.timestamp.before.max.ms", Millis(0), NEVER,
        "log.message.timestamp.before.max.ms"
    )
    TimestampAfterMaxMs(
        "message.timestamp.after.max.ms", Millis(0), "3600000",
        "log.message.timestamp.after.max.ms"
    )
    GzipLevel("compression.gzip.level", Int(-1, 9), "-1", "compression.gzip.level")
    Lz4Level("compression.lz4.level", Int(1, 17), "9", "compression.lz4.level")
    ZstdLevel("compression.zstd.level", Int(-131_072, 22), "3", "compression.zstd.level")
    DeleteRetentionMs(
        "delete.retention.ms", Millis(0), "86400000", "log.cleaner.delete.retention.ms"
    )
    IndexIntervalBytes("index.interval.bytes", Int(0, ANY), "4096", "log.index.interval.bytes")
    LocalRetentionBytes("local.retention.bytes", Long(-2), "-2", "log.local.retention.bytes")
    LocalRetentionMs("local.retention.ms", Millis(-2), "-2", "log.local.retention.ms")
    MaxCompactionLagMs(
        "max.compaction.lag.ms", Millis(1), NEVER, "log.cleaner.max.compaction.lag.ms"
    )
    MinCleanableDirtyRatio(
        "min.cleanable.dirty.ratio", Ratio, "0.5", "log.cleaner.min.cleanable.ratio"
    )
    MinCompactionLagMs(
        "min.compaction.lag.ms", Millis(0), "0", "log.cleaner.min.compaction.lag.ms"
    )
    Preallocate("preallocate", Bool, "false", "log.preallocate")
    RemoteLogCopyDisable("remote.log.copy.disable", Bool, "false", "")
    RemoteLogDeleteOnDisable("remote.log.delete.on.disable", Bool, "false", "")
    RemoteStorageEnable("remote.storage.enable", Bool, "false", "")
    SegmentIndexBytes(
        "segment.index.bytes", Int(4, ANY), "10485760", "log.index.size.max.bytes"
    )
    SegmentJitterMs(
        "segment.jitter.ms", Millis(0), "0", "log.roll.jitter.ms log.roll.jitter.hours"
    )
    LogDirsThrottledRate("replica.alter.log.dirs.io.max.bytes.per.second", Long(0))
    BackgroundThreads("background.threads", Int(1, ANY))
    LogCleanerBackoffMs("log.cleaner.backoff.ms", Millis(0))
    LogCleanerThreads("log.cleaner.threads", Int(0, ANY))
    MaxConnections("max.connections", Int(0, ANY))
    MaxConnectionsPerIp("max.connections.per.ip", Int(0, ANY))
    NumIoThreads("num.io.threads", Int(1, ANY))
    NumNetworkThreads("num.network.threads", Int(1, ANY))
    NumRecoveryThreads("num.recovery.threads.per.data.dir", Int(1, ANY))
    NumReplicaFetchers("num.replica.fetchers", Int(1, ANY))
    ProducerIdExpirationMs("producer.id.expiration.ms", Int(1, ANY))
    ConsumerSessionTimeoutMs("consumer.session.timeout.ms", Int(1, ANY))
    ConsumerHeartbeatIntervalMs("consumer.heartbeat.interval.ms", Int(1, ANY))
}

impl ConfigKey {
    /// In milliseconds. The brokers' names for them begin with `group.`.
    pub const OF_GROUPS: [ConfigKey; 2] =
        [Self::ConsumerSessionTimeoutMs, Self::ConsumerHeartbeatIntervalMs];

    /// Whether its values are microseconds.
    pub fn is_time(self) -> bool {
        matches!(self.kind(), Millis(_))
    }

    pub fn of_topics() -> impl Iterator<Item = ConfigKey> {
        Self::ALL.iter().copied().filter(|key| key.topic_default().is_some())
    }

    pub fn of_topic(name: &str) -> Option<ConfigKey> {
        Self::of_topics().find(|key| key.name() == name)
    }

    pub fn of_broker(name: &str) -> Option<ConfigKey> {
        Self::ALL.iter().copied().find(|key| key.broker_names().next() == Some(name))
    }

    /// Whether a rule reads it. The others are only kept and described.
    pub fn is_simulated(self) -> bool {
        self <= Self::TimestampAfterMaxMs || Self::OF_GROUPS.contains(&self)
    }

    /// Whether a controller takes this value.
    pub fn accepts(self, value: i64) -> bool {
        match self {
            Self::SegmentBytes | Self::SegmentMs if value >= 1 => true,
            Self::GzipLevel if value == 0 => false,
            _ => self.kind().contains(self.kind().number(value)),
        }
    }
}
