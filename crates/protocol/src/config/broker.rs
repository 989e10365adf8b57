//! Settings of brokers and controllers.

use super::ms;
use crate::metadata::ConfigKey;
#[cfg(doc)]
use crate::metadata::LOG_DIRS_MAX;
use crate::time::Micros;

config! {
    BrokerConfig {
        /// `replica.lag.time.max.ms`: how long a follower may lag before it leaves the ISR.
        replica_lag_time_max_ms: Micros = ms(30_000),
        /// `replica.lag.max.messages`: how many records a follower may lag (up to 0.8.2, R7.8).
        replica_lag_max_messages: u64 = 4_000,
        /// `replica.fetch.wait.max.ms`: how long a leader may hold a follower's fetch.
        replica_fetch_wait_max_ms: Micros = ms(500),
        replica_fetch_min_bytes: u32 = 1,
        /// `replica.fetch.max.bytes`, per partition.
        replica_fetch_max_bytes: u32 = 1_048_576,
        replica_fetch_response_max_bytes: u32 = 10_485_760,
        /// A fetch of at least so many partitions gets a session (R3.4). Any value gives the same
        /// run.
        fetch_session_partitions: u16 = 8,
        /// `message.max.bytes`: the largest batch, unless the topic has its own limit (R2.46).
        message_max_bytes: u64 = 1_048_588,
        /// `replica.fetch.backoff.ms`: how long a follower waits after a failed fetch of a
        /// partition.
        replica_fetch_backoff_ms: Micros = ms(1_000),
        /// `num.replica.fetchers`: fetcher threads for each leader.
        num_replica_fetchers: u8 = 1,
        replica_socket_timeout_ms: Micros = ms(30_000),
        /// `num.io.threads`: how many requests a broker works on at a time (R8.12).
        num_io_threads: u16 = 8,
        /// `request.timeout.ms` of the broker's own requests.
        request_timeout_ms: Micros = ms(30_000),
        replica_high_watermark_checkpoint_interval_ms: Micros = ms(5_000),
        /// `log.flush.interval.messages`; `u64::MAX` for never.
        log_flush_interval_messages: u64 = u64::MAX,
        /// `log.flush.interval.ms`: flush a log after this time, unless the topic has its own
        /// value. `None` stands for `log.flush.scheduler.interval.ms`.
        log_flush_interval_ms: Option<Micros> = None,
        /// `log.flush.scheduler.interval.ms`: how often the broker looks for logs to flush;
        /// [`Micros::FOREVER`] for never.
        log_flush_scheduler_interval_ms: Micros = Micros::FOREVER,
        log_flush_offset_checkpoint_interval_ms: Micros = ms(60_000),
        /// `log.cleaner.backoff.ms`: how often the log cleaner looks at the log directories.
        log_cleaner_backoff_ms: Micros = ms(15_000),
        /// `log.dirs`: how many directories hold logs, from 1 to [`LOG_DIRS_MAX`].
        log_dirs: u8 = 1,
        /// `metadata.log.dir`: the place in `log.dirs` of the directory that holds the metadata log
        /// too; [`BrokerConfig::log_dirs`] if it has one of its own.
        metadata_log_dir: u8 = 0,
        /// `log.dir.failure.timeout.ms`: a broker stops if it can't report a failed directory to
        /// the controller for this long (R8.10).
        log_dir_failure_timeout_ms: Micros = ms(30_000),
        /// Whether a power loss takes all unflushed data, not a random part. Not a Kafka setting.
        power_loss_takes_all: bool = false,
        broker_heartbeat_interval_ms: Micros = ms(2_000),
        controlled_shutdown_enable: bool = true,
        /// `broker.rack`, a number per distinct name.
        broker_rack: Option<u16> = None,
        /// `min.insync.replicas`, unless topic or cluster have their own value (R6.34).
        min_insync_replicas: u16 = 1,
        /// `replica.selector.class` is RackAwareReplicaSelector (KIP-392).
        rack_aware_replica_selector: bool = false,
        /// `unclean.leader.election.enable` as brokers know it, unless the topic has its own value
        /// (R7.11).
        unclean_leader_election_enable: bool = false,
        /// How long a starting broker needs to load its logs. Not a Kafka setting.
        log_load_time: Micros = ms(300),
        /// Bytes a second that a thread recovers; 0 if that takes no time. Not a Kafka setting.
        log_recovery_rate: u64 = 0,
        num_recovery_threads_per_data_dir: u16 = 2,
        /// Bytes of logs that fit into each log directory; 0 for no limit. Not a Kafka setting.
        disk_size: u64 = 0,
        /// How long the rest of a start takes: from the first metadata, with which the broker
        /// checks its directories, to its request to be unfenced. Not a Kafka setting.
        startup_rest_time: Micros = Micros::ZERO,
        /// Whether the simulator draws that time where it can decide an election (R8.11).
        startup_varies: bool = true,
        /// Whether logs can be searched by time, as few consumers do (R9.7). No Kafka setting.
        indexes_times: bool = false,
        /// `zookeeper.session.timeout.ms` (R7.1).
        zookeeper_session_timeout_ms: Micros = ms(18_000),
        /// `controlled.shutdown.max.retries` (R7.6).
        controlled_shutdown_max_retries: u16 = 3,
        /// `controlled.shutdown.retry.backoff.ms` (R7.6).
        controlled_shutdown_retry_backoff_ms: Micros = ms(5_000),
        /// How long a fetch response waits before it is sent. The records are read only then
        /// (KAFKA-18723). Not a Kafka setting.
        fetch_send_time: Micros = Micros::ZERO,
        /// `log.retention.ms`, `.minutes` or `.hours`; [`Micros::FOREVER`] for no limit.
        log_retention_ms: Micros = Micros::from_secs(168 * 3_600),
        /// `log.retention.bytes`; `i64::MAX` for no limit.
        log_retention_bytes: u64 = i64::MAX as u64,
        log_retention_check_interval_ms: Micros = ms(300_000),
        log_segment_bytes: u64 = 1 << 30,
        log_segment_delete_delay_ms: Micros = ms(60_000),
        /// Its defaults for the settings of topics that have no field here, such as
        /// `log.cleanup.policy`. A later entry wins.
        log_defaults: Vec<(ConfigKey, i64)> = Vec::new(),
        /// `log.roll.ms` or `log.roll.hours`.
        log_roll_ms: Micros = Micros::from_secs(168 * 3_600),
        offsets_topic_replication_factor: u16 = 3,
        offsets_topic_num_partitions: u16 = 50,
        /// `offsets.commit.timeout.ms`: how long a coordinator waits for the high watermark.
        offsets_commit_timeout_ms: Micros = ms(5_000),
        group_initial_rebalance_delay_ms: Micros = ms(3_000),
        /// A program's shorter session is refused. A script is only warned of one.
        group_min_session_timeout_ms: Micros = ms(6_000),
        group_consumer_session_timeout_ms: Micros = ms(45_000),
        group_consumer_heartbeat_interval_ms: Micros = ms(5_000),
        transaction_state_log_replication_factor: u16 = 3,
        transaction_state_log_num_partitions: u16 = 50,
        transaction_state_log_min_isr: u16 = 2,
        transaction_max_timeout_ms: Micros = ms(900_000),
        transaction_abort_timed_out_transaction_cleanup_interval_ms: Micros = ms(10_000),
        transaction_partition_verification_enable: bool = true,
    }
}

config! {
    ControllerConfig {
        broker_session_timeout_ms: Micros = ms(9_000),
        /// `unclean.leader.election.enable`, unless topic or cluster have their own value (R6.14).
        unclean_leader_election_enable: bool = false,
        /// `unclean.leader.election.interval.ms` (internal).
        unclean_leader_election_interval_ms: Micros = ms(300_000),
        auto_leader_rebalance_enable: bool = true,
        leader_imbalance_check_interval_seconds: Micros = Micros::from_secs(300),
        /// `leader.imbalance.per.broker.percentage`, only with ZooKeeper (R7.7).
        leader_imbalance_per_broker_percentage: u16 = 10,
        /// `min.insync.replicas`, the cluster's default (R6.34).
        min_insync_replicas: u16 = 1,
        default_replication_factor: u16 = 1,
        /// `controller.quorum.append.linger.ms`: how long records wait for others before the
        /// commit.
        controller_quorum_append_linger_ms: Micros = ms(25),
        /// How long a voter waits for its leader's responses before an election (R6.61).
        controller_quorum_fetch_timeout_ms: Micros = ms(2_000),
        /// How long an election may take at least; twice that at most (R6.61).
        controller_quorum_election_timeout_ms: Micros = ms(1_000),
        controller_quorum_election_backoff_max_ms: Micros = ms(1_000),
        controller_quorum_request_timeout_ms: Micros = ms(2_000),
        /// Whether a voter votes once an epoch (R6.63). Not a Kafka setting, and always so there.
        votes_once: bool = true,
        /// Whether it votes for nobody with less of the log (R6.63). Likewise.
        votes_for_longest_log: bool = true,
        /// Whether a leader commits nothing before something of its own epoch (R6.65). Likewise.
        commits_own_epoch_first: bool = true,
        /// How long the controller can hold a broker's fetch of the metadata log.
        metadata_fetch_max_wait_ms: Micros = ms(500),
        /// `metadata.max.idle.interval.ms`: how often it writes a no-op record; 0 for never (R6.2).
        metadata_max_idle_interval_ms: Micros = ms(500),
        /// `tickTime` of ZooKeeper: sessions expire at ticks.
        zookeeper_tick_time: Micros = ms(2_000),
    }
}
