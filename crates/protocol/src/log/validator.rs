//! What a leader checks in the records of a batch, and the time that it gives them (class
//! `LogValidator`; R2.47, R2.48).

use crate::error_code::ErrorCode;
use crate::time::Time;
use crate::types::{NodeId, PartitionId, RecordBatch};
use std::collections::VecDeque;

/// What a leader would read in a batch's bytes. Times of day are since 1970.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct BatchSummary {
    /// The batch's producer, its partition and its first value.
    pub name: (NodeId, PartitionId, u64),
    pub defect: Option<Defect>,
    pub bytes: u32,
    /// Its size without compression.
    pub plain_bytes: u32,
    pub lacks_key: bool,
    /// The earliest and the latest of its records that have one, in milliseconds.
    pub timestamps: Option<(i64, i64)>,
    /// The time of day at the run's time zero, in microseconds.
    pub clock: i64,
}

/// Why the records of a batch can't be read.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum Defect {
    /// They aren't compressed as the header says.
    Undecodable,
    /// They exceed the limit on decompression.
    TooLarge,
    /// Their lengths or their count are wrong.
    Malformed,
}

/// The summaries of the batches that are on their way to a leader, by name. They go beside their
/// requests, since a modelled producer's records have neither bytes nor timestamps.
#[derive(Clone, Debug, Default)]
pub struct Summaries(VecDeque<BatchSummary>);

impl Summaries {
    pub fn add(&mut self, summary: BatchSummary) {
        self.0.insert(self.0.partition_point(|own| own.name <= summary.name), summary);
    }

    pub(crate) fn take(&mut self, id: PartitionId, batch: &RecordBatch) -> Option<BatchSummary> {
        let name = (batch.producer, id, batch.first_value);
        let place = self.0.binary_search_by_key(&name, |own| own.name).ok()?;
        self.0.remove(place)
    }
}

/// The latest timestamp of a batch in a log.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Stamp {
    /// Microseconds after the run's time zero.
    pub latest: i64,
    /// With `LogAppendTime`, the same as a time of day in milliseconds.
    pub append_time: Option<i64>,
}

/// A topic's settings for the records of a batch.
pub(crate) struct Validator {
    pub max_message_bytes: u64,
    pub segment_bytes: u64,
    /// `compression.type=uncompressed`.
    pub decompresses: bool,
    pub needs_keys: bool,
    pub sets_time: bool,
    /// How many milliseconds a timestamp may be before the broker's clock, and after it.
    pub leeway: (i64, i64),
}

impl Validator {
    /// The batch's stamp, unless no record has a timestamp.
    pub(crate) fn check(
        &self,
        batch: &BatchSummary,
        now: Time,
    ) -> Result<Option<Stamp>, ErrorCode> {
        let today = batch.clock.saturating_add_unsigned(now.0) / 1_000;
        let is_out_of_range = |(first, last): (i64, i64)| {
            today.saturating_sub(first) > self.leeway.0
                || last.saturating_sub(today) > self.leeway.1
        };
        let stored = u64::from(if self.decompresses { batch.plain_bytes } else { batch.bytes });
        if u64::from(batch.bytes) > self.max_message_bytes {
            Err(ErrorCode::MessageTooLarge)
        } else if let Some(defect) = batch.defect {
            Err(match defect {
                Defect::Undecodable => ErrorCode::UnknownServerError,
                Defect::TooLarge => ErrorCode::MessageTooLarge,
                Defect::Malformed => ErrorCode::InvalidRecord,
            })
        } else if self.needs_keys && batch.lacks_key {
            Err(ErrorCode::InvalidRecord)
        } else if !self.sets_time && batch.timestamps.is_some_and(is_out_of_range) {
            Err(ErrorCode::InvalidTimestamp)
        } else if stored > self.max_message_bytes {
            Err(ErrorCode::MessageTooLarge)
        } else if stored > self.segment_bytes {
            Err(ErrorCode::RecordListTooLarge)
        } else {
            let append_time = self.sets_time.then_some(today);
            let latest = append_time.or(batch.timestamps.map(|own| own.1)).filter(|it| *it >= 0);
            let in_run = |time: i64| time.saturating_mul(1_000).saturating_sub(batch.clock);
            Ok(latest.map(|time| Stamp { latest: in_run(time), append_time }))
        }
    }
}
