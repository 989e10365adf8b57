//! Settings of producers and consumers.

use super::{Features, ms};
use crate::client::{ExponentialBackoff, NetworkConfig};
use crate::group::GroupProtocol;
use crate::message::IsolationLevel;
use crate::time::Micros;
use crate::types::{Acks, BATCH_OVERHEAD};

config! {
    /// Settings of a producer (class `ProducerConfig`).
    ProducerConfig {
        acks: Acks = Acks::All,
        /// `enable.idempotence`, as Kafka decides it: off if acks is not all or retries is 0.
        enable_idempotence: bool = true,
        /// `batch.size`, bytes.
        batch_size: u32 = 16_384,
        linger_ms: Micros = ms(5),
        max_in_flight_requests_per_connection: u16 = 5,
        retries: u32 = 2_147_483_647,
        retry_backoff_ms: Micros = ms(100),
        retry_backoff_max_ms: Micros = ms(1_000),
        reconnect_backoff_ms: Micros = ms(50),
        reconnect_backoff_max_ms: Micros = ms(1_000),
        request_timeout_ms: Micros = ms(30_000),
        /// How long the leader may wait for its followers, if not `request.timeout.ms` (R2.32).
        ack_timeout_ms: Option<Micros> = None,
        delivery_timeout_ms: Micros = ms(120_000),
        max_block_ms: Micros = ms(60_000),
        metadata_max_age_ms: Micros = ms(300_000),
        /// `metadata.recovery.strategy` is `rebootstrap` (R2.43).
        rebootstraps: bool = true,
        /// Whether a batch fails once it has waited unsent for `request.timeout.ms`, and not at
        /// `delivery.timeout.ms` (R2.34).
        expires_in_queue: bool = false,
        /// Whether a batch fails for good if the leader lacks those before it (R2.40).
        fails_at_gap: bool = false,
        /// Whether a batch whose last request times out fails as if its connection broke (R2.32).
        hides_timeouts: bool = false,
        /// `buffer.memory`, bytes.
        buffer_memory: u64 = 33_554_432,
        /// Bytes per record (key, value and overhead). Not a Kafka setting.
        record_size: u32 = 100,
        /// How many keys its records have in turn; 0 for none (R2.45). Not a Kafka setting.
        keys: u32 = 0,
        /// Whether the keys go to the partitions in turn, and not by their hashes.
        places_in_turn: bool = false,
        /// Whether the library's default partitioner is Java's. No rule reads it.
        places_by_murmur2: bool = true,
        max_request_size: u32 = 1_048_576,
        /// Whether a batch ends at `max.request.size`, even if `batch.size` is larger.
        caps_batches: bool = false,
        /// Whether a batch that the leader finds too large is split and sent again (R2.46).
        splits_batches: bool = true,
        /// Whether its parts get smaller than `batch.size`.
        halves_batches: bool = true,
        /// Whether it connects to every broker as soon as it knows them, so that it can always get
        /// metadata from another one. Not a Kafka setting: Kafka's clients connect when they need
        /// to.
        connects_to_all: bool = false,
        /// The client library whose defaults these are. No rule reads it.
        client: &'static str = "java",
        /// Whether it is Kafka's own client, and so as old as the release that is simulated.
        is_of_release: bool = true,
        /// Whether it goes to the leader that an error names (KIP-951, R2.3).
        takes_hints: bool = true,
        /// Whether it may ask for metadata where a request has just timed out (R2.32).
        asks_silent_broker: bool = false,
        /// Whether a partition has one request in flight, however many a connection has (R2.35).
        mutes_partitions: bool = false,
        /// Whether a missing leader or a refused connection uses up one of the `retries`, unless it
        /// is idempotent.
        counts_unsent_attempts: bool = false,
        /// With that and `acks=0`: whether it loses one batch in a connection that was closed.
        writes_to_closed_connections: bool = false,
        /// `transactional.id`, a number per distinct name.
        transactional_id: Option<u16> = None,
        transaction_timeout_ms: Micros = ms(60_000),
        /// How long after its first record the application commits a transaction; `None` if it
        /// waits for the script. Not a Kafka setting.
        transaction_interval: Option<Micros> = Some(ms(500)),
        /// Whether the application begins a transaction only when the script says so.
        waits_for_begin: bool = false,
        /// Whether the library knows version 2 of transactions (KIP-890).
        bumps_epochs: bool = true,
        /// Whether transactional calls throw after `max.block.ms` (R11.11).
        calls_time_out: bool = true,
        /// Whether batches wait while partitions or offsets are added to the transaction (R11.12).
        sends_in_one_thread: bool = true,
        /// Whether an abort is enough after INVALID_PRODUCER_ID_MAPPING (R11.13).
        survives_lost_id: bool = false,
        /// Whether offsets in a transaction carry the member's generation (KIP-447).
        sends_generation: bool = true,
        /// Whether a new producer takes over after a fatal error (R11.14).
        is_replaced: bool = false,
        /// Whether a gap in the leader's sequences is fatal without transactions (R11.14).
        stops_at_gap: bool = false,
        /// The consumer whose output it writes, by its index in the schedule. No rule reads it.
        input: Option<u16> = None,
        /// Whether that consumer goes back after an abort (R11.8). Not a Kafka setting.
        rewind: bool = true,
    }
}

impl ProducerConfig {
    /// How many records fit into a batch.
    pub fn batch_capacity(&self) -> u32 {
        let cap = if self.caps_batches { self.max_request_size } else { u32::MAX };
        self.records_within(self.batch_size.min(cap))
    }

    pub(crate) fn records_within(&self, bytes: u32) -> u32 {
        (bytes.saturating_sub(BATCH_OVERHEAD) / self.record_size.max(1)).max(1)
    }

    /// The size of a batch of so many records.
    pub fn batch_bytes(&self, count: u32) -> u64 {
        u64::from(count) * u64::from(self.record_size) + u64::from(BATCH_OVERHEAD)
    }

    /// The setting by which `send` refuses its records, and its value (R2.46). Java reckons 21
    /// bytes for a record's length, attributes, timestamp and offset.
    pub fn exceeded_limit(&self) -> Option<(&'static str, u64)> {
        let length = (1..5).find(|bytes| self.record_size < (1 << (7 * bytes - 1)) + bytes);
        let estimate = self.batch_bytes(1) + 21 - 3 - u64::from(length.unwrap_or(5));
        let limits = [
            ("max.request.size", self.max_request_size.into()),
            ("buffer.memory", self.buffer_memory),
        ];
        limits.into_iter().find(|(_, limit)| estimate > *limit)
    }
}

/// What a client's connections need to know of its settings, by the names that all clients share.
macro_rules! network {
    ($($config:ident)*) => {
        $(impl $config {
            pub(crate) fn network(
                &self,
                max_in_flight: usize,
                features: &Features,
            ) -> NetworkConfig {
                let longest = match features.exponential_backoff || !self.is_of_release {
                    true => self.retry_backoff_max_ms,
                    false => self.retry_backoff_ms, // always the same, before KIP-580
                };
                NetworkConfig {
                    max_in_flight,
                    request_timeout: self.request_timeout_ms,
                    reconnect_backoff: ExponentialBackoff::new(
                        self.reconnect_backoff_ms,
                        self.reconnect_backoff_max_ms,
                    ),
                    retry_backoff: ExponentialBackoff::new(self.retry_backoff_ms, longest),
                    metadata_max_age: self.metadata_max_age_ms,
                    rebootstraps: self.rebootstraps,
                    connects_to_all: self.connects_to_all,
                    takes_hints: self.takes_hints,
                    asks_silent_broker: self.asks_silent_broker,
                }
            }
        })*
    };
}

network! { ProducerConfig ConsumerConfig }

/// What a consumer does without a valid position (`auto.offset.reset`).
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum AutoOffsetReset {
    /// Start at the log start.
    Earliest,
    /// Start at the high watermark.
    Latest,
    /// Stop with an error.
    None,
}

/// When a member of a group commits (R10.20).
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum CommitMode {
    /// Every `auto.commit.interval.ms`, before a rebalance, and when it is closed.
    Automatic,
    /// After processing the records of a poll. It waits for the answer.
    After,
    /// Before processing them. It waits for the answer, and drops them if the commit fails.
    Before,
    /// Only when it is told to.
    Never,
    /// In the transaction that has the output of a poll's records (R11.8).
    Transaction,
}

config! {
    /// Settings of a consumer (class `ConsumerConfig`).
    ConsumerConfig {
        /// Whether it starts at the latest offset, which it requests first (`seekToEnd`, or
        /// `latest` without a committed offset). Otherwise it starts at offset 0.
        starts_at_latest: bool = false,
        auto_offset_reset: AutoOffsetReset = AutoOffsetReset::Latest,
        isolation_level: IsolationLevel = IsolationLevel::ReadUncommitted,
        fetch_min_bytes: u32 = 1,
        fetch_max_wait_ms: Micros = ms(500),
        fetch_max_bytes: u32 = 52_428_800,
        max_partition_fetch_bytes: u32 = 1_048_576,
        request_timeout_ms: Micros = ms(30_000),
        retry_backoff_ms: Micros = ms(100),
        retry_backoff_max_ms: Micros = ms(1_000),
        reconnect_backoff_ms: Micros = ms(50),
        reconnect_backoff_max_ms: Micros = ms(1_000),
        metadata_max_age_ms: Micros = ms(300_000),
        /// As [`ProducerConfig::rebootstraps`].
        rebootstraps: bool = true,
        /// `client.rack`, a number per distinct name.
        client_rack: Option<u16> = None,
        /// As [`ProducerConfig::connects_to_all`].
        connects_to_all: bool = false,
        /// As [`ProducerConfig::client`].
        client: &'static str = "java",
        /// As [`ProducerConfig::is_of_release`].
        is_of_release: bool = true,
        /// As [`ProducerConfig::takes_hints`].
        takes_hints: bool = true,
        /// As [`ProducerConfig::asks_silent_broker`].
        asks_silent_broker: bool = false,
        /// Whether it waits `retry.backoff.ms` after a failed fetch, even for a new leader (R9.9).
        pauses_after_failed_fetch: bool = false,
        /// Whether `earliest` goes back one minute after a truncation that it can't locate (R9.7).
        goes_back_a_minute: bool = false,
        /// Whether it checks its position against a new leader's log, where Kafka can (KIP-320).
        checks_positions: bool = true,
        /// Whether it waits for the log to reach a position beyond its end, instead of resetting.
        waits_for_offset: bool = false,
        /// Whether markers and aborted records are kept from the application (R11.14).
        filters_transactions: bool = true,

        /// `group.id`, a number per distinct name. The settings below count only in a group.
        group: Option<u16> = None,
        group_protocol: GroupProtocol = GroupProtocol::Classic,
        /// Makes it a static member (R10.15).
        group_instance_id: Option<String> = None,
        session_timeout_ms: Micros = ms(45_000),
        heartbeat_interval_ms: Micros = ms(3_000),
        max_poll_interval_ms: Micros = ms(300_000),
        max_poll_records: u32 = 500,
        /// `default.api.timeout.ms`: how long `commitSync` tries.
        default_api_timeout_ms: Micros = ms(60_000),
        /// `enable.auto.commit`, and what the application does without it.
        commit: CommitMode = CommitMode::Automatic,
        auto_commit_interval_ms: Micros = ms(5_000),
        /// Whether a commit holds the leader epoch of the last record (R10.22).
        commit_epoch: bool = true,
        /// How long the application works on a record. Not a Kafka setting.
        process_time: Micros = Micros::ZERO,
        /// The application's argument to `poll`. Not a Kafka setting.
        poll_timeout: Micros = ms(100),
        /// Whether a record counts for the next commit once it is handed to the application. If
        /// not, it counts once it is processed.
        enable_auto_offset_store: bool = true,
        /// Whether it counts only from the next poll on.
        stores_at_next_poll: bool = false,
        /// Whether a timer makes the automatic commits. If not, `poll` does.
        commits_in_background: bool = false,
        /// Whether it commits a position without having read anything since the last commit.
        commits_unchanged: bool = true,
        /// Whether a commit includes the markers behind the last record (R11.14).
        commits_past_markers: bool = true,
        /// Whether a new owner waits for offsets that are in an open transaction (KIP-447).
        requires_stable_offsets: bool = true,
        /// Whether it leaves the group after `max.poll.interval.ms` without a poll.
        leaves_when_slow: bool = true,
        /// Whether a poll spends its whole timeout on looking for a missing coordinator (R10.21).
        poll_waits_for_coordinator: bool = true,
        /// Whether it checks a committed offset that has a leader epoch (R10.22).
        checks_commits: bool = true,
        /// Whether it commits at once where `latest` puts a group that has no committed offset.
        commits_first_position: bool = false,
        /// Whether it erases a committed offset that is out of range, by committing -1.
        erases_invalid_commit: bool = false,
        /// Whether `close` waits for the fetches in flight before it leaves the group.
        closes_after_fetch: bool = false,
        /// Whether the application closes it when a poll throws. Not a Kafka setting.
        closes_after_error: bool = false,
    }
}

impl ConsumerConfig {
    /// Whether it checks its position against a new leader's log (R9.6).
    pub fn validates(&self, features: &Features) -> bool {
        self.checks_positions && (features.consumers_check_positions || !self.is_of_release)
    }
}

config! {
    /// Settings of an administrator (class `AdminClientConfig`).
    #[derive(Copy)]
    AdminConfig {
        /// `default.api.timeout.ms`: how long a call may take with all its tries.
        default_api_timeout_ms: Micros = ms(60_000),
        /// `request.timeout.ms`: how long one try may take.
        request_timeout_ms: Micros = ms(30_000),
        /// `retry.backoff.ms`: the pause before the first repetition; it doubles with each.
        retry_backoff_ms: Micros = ms(100),
        retry_backoff_max_ms: Micros = ms(1_000),
    }
}
