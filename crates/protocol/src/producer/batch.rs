//! A batch on its way from `send` to its outcome (class `ProducerBatch`).

use crate::client::BrokerIndex;
use crate::config::ProducerConfig;
use crate::event::FactId;
use crate::time::Time;
use crate::types::{LeaderEpoch, UNKNOWN_EPOCH, sequence_after};

/// No sequence number yet, or none at all.
pub(super) const NO_SEQUENCE: i32 = -1;

/// Records of one partition that are sent, acknowledged and repeated together. Their values count
/// up from `first_value` with gaps only for the keys of other partitions.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub(super) struct Batch {
    pub first_value: u64,
    /// Invariant: above 0.
    pub count: u32,
    /// How many values between its first and its last are not its own.
    pub gaps: u64,
    pub attempts: u32,
    /// When its first record came; `delivery.timeout.ms` counts from here.
    pub created: Time,
    /// When the last attempt failed; at first when it was created. `linger.ms` counts from here.
    pub last_attempt: Time,
    /// When the backoff after the last failure ends. Kafka draws the jitter anew at each look,
    /// here it is drawn once.
    pub retry_at: Time,
    /// Sequence of the first record, from the first time it is drained (KIP-98).
    pub base_sequence: i32,
    pub producer_epoch: i16,
    /// Its sequence was given anew by an epoch bump (R2.40).
    pub sequence_reset: bool,
    pub closed: bool,
    /// It is a part of a batch that was too large (R2.46).
    pub is_split: bool,
    /// Newest leader epoch known when it was last looked at.
    leader_epoch: LeaderEpoch,
    /// Attempts that had failed when that leader epoch was first seen.
    attempts_at_leader_change: u32,
    /// Why it is in its present state: its first record, or its last failure.
    pub cause: FactId,
}

impl Batch {
    pub(crate) fn new(now: Time, first_value: u64, cause: FactId) -> Batch {
        Batch {
            first_value,
            created: now,
            last_attempt: now,
            base_sequence: NO_SEQUENCE,
            producer_epoch: -1,
            leader_epoch: UNKNOWN_EPOCH,
            cause,
            ..Default::default()
        }
    }

    /// The value after its last one.
    pub(crate) fn end_value(&self) -> u64 {
        self.first_value + u64::from(self.count) + self.gaps
    }

    pub(crate) fn add(&mut self, first_value: u64, count: u32) {
        self.gaps += first_value - self.end_value();
        self.count += count;
    }

    /// When it fails if it is still in the queue (R2.34).
    pub(crate) fn queue_deadline(&self, config: &ProducerConfig) -> Time {
        if !config.expires_in_queue {
            return self.delivery_deadline(config);
        }
        let pause = if self.attempts == 0 { config.linger_ms } else { config.retry_backoff_ms };
        self.last_attempt + pause + config.request_timeout_ms
    }

    /// When it fails wherever it is.
    pub(crate) fn delivery_deadline(&self, config: &ProducerConfig) -> Time {
        if config.expires_in_queue {
            Time::NEVER
        } else {
            self.created + config.delivery_timeout_ms
        }
    }

    pub(crate) fn has_sequence(&self) -> bool {
        self.base_sequence != NO_SEQUENCE
    }

    /// Sequence of the record after the last, wrapping from 2^31-1 to 0.
    pub(crate) fn next_sequence(&self) -> i32 {
        debug_assert!(self.has_sequence());
        sequence_after(self.base_sequence, self.count.into())
    }

    pub(crate) fn last_sequence(&self) -> i32 {
        debug_assert!(self.has_sequence() && self.count > 0);
        sequence_after(self.base_sequence, i64::from(self.count) - 1)
    }

    pub(crate) fn note_leader_epoch(&mut self, leader_epoch: LeaderEpoch) {
        if leader_epoch > self.leader_epoch {
            self.leader_epoch = leader_epoch;
            self.attempts_at_leader_change = self.attempts;
        }
    }

    /// Whether it waits after a failure: until the backoff has passed, or until a newer leader
    /// epoch is known than at the failed attempt (R2.31, KIP-951).
    pub(crate) fn is_backing_off(&self, now: Time) -> bool {
        self.attempts > 0 && self.attempts != self.attempts_at_leader_change && now < self.retry_at
    }

    pub(crate) fn failed(&mut self, now: Time, retry_at: Time, cause: FactId) {
        debug_assert!(retry_at >= now);
        self.attempts += 1;
        self.last_attempt = now;
        self.retry_at = retry_at;
        self.cause = cause;
    }
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct InFlightBatch {
    pub batch: Batch,
    pub broker: BrokerIndex,
    /// Its request's number on that connection.
    pub correlation: u32,
    /// It expired meanwhile (R2.34): only the sequences still care about the answer.
    pub done: bool,
}
