//! DeleteRecords (`Partition.deleteRecordsOnLeader`, class `DelayedDeleteRecords`; R8.15).

use super::retention::move_log_start;
use super::{Broker, Timer};
use crate::error_code::ErrorCode;
use crate::io::Outbox;
use crate::message::RequestId;
use crate::metadata::Policy;
use crate::program::QueryAnswer;
use crate::time::{Micros, Time};
use crate::types::{Offset, PartitionId, UNKNOWN_EPOCH, UNKNOWN_OFFSET};

/// In a request, it stands for the high watermark.
const HIGH_WATERMARK: Offset = -1;

/// A request that waits for the followers to delete the records too.
#[derive(Clone, Debug)]
pub(super) struct DelayedDeletion {
    to: RequestId,
    expires: Time,
    /// Each partition with the start that its replicas must reach.
    wanted: Vec<(PartitionId, Offset)>,
    /// The error and the low watermark of each. It counts as timed out while it waits.
    results: Vec<(ErrorCode, Offset)>,
}

impl Broker {
    pub(super) fn delete_records(
        &mut self,
        to: RequestId,
        (partitions, timeout): (&[(PartitionId, Offset)], Micros),
        out: &mut Outbox,
    ) {
        let (cause, mut wanted, mut results) = (out.cause(), partitions.to_vec(), Vec::new());
        for (id, start) in &mut wanted {
            out.resume(cause);
            let error = self.delete_before(*id, start, out).err();
            results.push((error.unwrap_or(ErrorCode::RequestTimedOut), UNKNOWN_OFFSET));
        }
        self.deletions.push(DelayedDeletion { to, expires: out.now() + timeout, wanted, results });
        self.complete_deletions(out);
    }

    fn delete_before(
        &mut self,
        id: PartitionId,
        start: &mut Offset,
        out: &mut Outbox,
    ) -> Result<(), ErrorCode> {
        let high_watermark = self.led(id, UNKNOWN_EPOCH)?.log.high_watermark();
        let topic = self.known.image.partition(id).ok_or(ErrorCode::UnknownTopicOrPartition)?.topic;
        let has = |policy| self.known.has_policy(topic, policy);
        if has(Policy::Compact) && !has(Policy::Delete) {
            return Err(ErrorCode::PolicyViolation);
        }
        if *start == HIGH_WATERMARK {
            *start = high_watermark;
        }
        if !(0..=high_watermark).contains(start) {
            return Err(ErrorCode::OffsetOutOfRange);
        }
        move_log_start(self.partitions.get_mut(id).expect("led"), &mut self.deleted, *start, out);
        Ok(())
    }

    /// The lowest log start of the replicas on live brokers, in the ISR or not.
    fn low_watermark(&self, id: PartitionId) -> Result<Offset, ErrorCode> {
        let partition = self.led(id, UNKNOWN_EPOCH)?;
        let remotes = partition.leading.as_ref().map_or(&[][..], |own| &own.remotes).iter();
        let is_alive = |broker| self.known.image.broker(broker).is_some_and(|own| !own.fenced);
        let starts = remotes.filter(|own| is_alive(own.broker)).map(|own| own.log_start_offset);
        Ok(starts.fold(partition.log.log_start_offset(), Offset::min))
    }

    /// Answers the requests that are done, or have waited long enough.
    pub(super) fn complete_deletions(&mut self, out: &mut Outbox) {
        let waits = |result: &(ErrorCode, Offset)| result.0 == ErrorCode::RequestTimedOut;
        for mut own in std::mem::take(&mut self.deletions) {
            for (&(id, start), result) in own.wanted.iter().zip(&mut own.results) {
                *result = match self.low_watermark(id) {
                    _ if !waits(result) => continue,
                    Ok(low) if low < start => (ErrorCode::RequestTimedOut, low),
                    Ok(low) => (ErrorCode::None, low),
                    Err(error) => (error, UNKNOWN_OFFSET),
                };
            }
            if own.results.iter().any(waits) && out.now() < own.expires {
                self.timers.set_earliest(Timer::Deletions as usize, own.expires);
                self.deletions.push(own);
            } else {
                self.respond(own.to, Box::new(QueryAnswer::DeleteRecords(own.results)), out);
            }
        }
    }
}
