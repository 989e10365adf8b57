//! How a leader serves a fetch (`Partition.fetchRecords`).

use super::{Context, Partition};
use crate::error_code::ErrorCode;
use crate::message::{FetchPartition, FetchPartitionResponse, ReplicaState};
use crate::transaction::Decision;
use crate::types::{BatchKind, NodeId, Offset, UNKNOWN_EPOCH};

/// What a follower's fetch changed at the leader.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct FollowerFetch {
    /// The follower's log end offset changed, so that the high watermark may rise.
    pub moved: bool,
    pub is_member: bool,
}

impl Partition {
    /// Checks a client's or follower's view of the leadership (R3.6 steps 2 and 3).
    pub(crate) fn check_leader_epoch(
        &self,
        requested: i32,
        must_lead: bool,
    ) -> Result<(), ErrorCode> {
        if requested != self.leader_epoch && requested != UNKNOWN_EPOCH {
            return Err(match requested > self.leader_epoch {
                true => ErrorCode::UnknownLeaderEpoch,
                false => ErrorCode::FencedLeaderEpoch,
            });
        }
        if must_lead && !self.is_leader() {
            return Err(ErrorCode::NotLeaderOrFollower);
        }
        Ok(())
    }

    /// Reads for a follower, steps 2 to 7 of R3.6.
    pub(crate) fn read_for_follower(
        &self,
        follower: NodeId,
        fetch: &FetchPartition,
        max_bytes: u64,
    ) -> FetchPartitionResponse {
        if let Err(error) = self.check_leader_epoch(fetch.current_leader_epoch, true) {
            return FetchPartitionResponse::refused(fetch.partition, error);
        }
        let leading = self.leading.as_ref().expect("leadership was checked");
        if leading.remote(follower).is_none() {
            let error = ErrorCode::UnknownLeaderEpoch;
            return FetchPartitionResponse::refused(fetch.partition, error);
        }
        self.read(fetch, self.log.log_end_offset(), max_bytes)
    }

    /// Whether a follower gets only the high watermark, because it fetches from the end of an equal
    /// log. If this is false, [`Partition::read_for_follower`] can still find nothing new.
    pub(crate) fn has_nothing_for(&self, follower: NodeId, fetch: &FetchPartition) -> bool {
        let same_epoch = || self.log.latest_epoch() == Some(fetch.last_fetched_epoch);
        fetch.fetch_offset == self.log.log_end_offset()
            && self.check_leader_epoch(fetch.current_leader_epoch, true).is_ok()
            && self.leading.as_ref().is_some_and(|leading| leading.remote(follower).is_some())
            && (fetch.last_fetched_epoch == UNKNOWN_EPOCH || same_epoch())
    }

    /// Whether the same fetch would get this empty answer again, and change nothing but the time of
    /// the follower's last fetch (R3.4).
    pub(crate) fn is_idle_after(
        &self,
        follower: Option<ReplicaState>,
        fetch: &FetchPartition,
        answer: &FetchPartitionResponse,
    ) -> bool {
        let log = &self.log;
        let is_known = |follower: ReplicaState| {
            let remote = self.leading.as_ref().and_then(|own| own.remote(follower.replica_id));
            self.has_nothing_for(follower.replica_id, fetch)
                && remote.is_some_and(|remote| {
                    remote.in_maximal_isr
                        && remote.broker_epoch == Some(follower.replica_epoch)
                        && remote.log_start_offset == fetch.log_start_offset
                        && remote.log_end_offset == fetch.fetch_offset
                        && remote.last_fetch_leader_log_end_offset >= fetch.fetch_offset
                })
        };
        answer.records.is_empty()
            && !answer.is_urgent()
            && fetch.fetch_offset >= log.high_watermark()
            && (answer.high_watermark, answer.log_start_offset)
                == (log.high_watermark(), log.log_start_offset())
            && follower.is_none_or(is_known)
    }

    /// Reads for a consumer, up to the high watermark (R9.1, R9.2). A follower may serve it too,
    /// unless `must_lead` (R9.3).
    pub(crate) fn read_for_consumer(
        &self,
        fetch: &FetchPartition,
        must_lead: bool,
        max_bytes: u64,
    ) -> FetchPartitionResponse {
        match self.check_leader_epoch(fetch.current_leader_epoch, must_lead) {
            Err(error) => FetchPartitionResponse::refused(fetch.partition, error),
            Ok(()) => self.read(fetch, self.log.high_watermark(), max_bytes),
        }
    }

    /// The same up to the last stable offset, with the aborted batches marked as such (R11.7).
    pub(crate) fn read_committed(
        &self,
        fetch: &FetchPartition,
        must_lead: bool,
        max_bytes: u64,
    ) -> FetchPartitionResponse {
        if let Err(error) = self.check_leader_epoch(fetch.current_leader_epoch, must_lead) {
            return FetchPartitionResponse::refused(fetch.partition, error);
        }
        let mut response = self.read(fetch, self.log.last_stable_offset(), max_bytes);
        let mut decision = self.log.records().decider();
        for batch in response.records.iter_mut() {
            if decision(batch) == Some(Decision::Abort) {
                batch.kind = BatchKind::Aborted;
            }
        }
        response
    }

    /// High watermark and log start are those from before the read (R3.7).
    fn read(&self, fetch: &FetchPartition, end: Offset, max_bytes: u64) -> FetchPartitionResponse {
        let log = &self.log;
        let mut result = FetchPartitionResponse {
            high_watermark: log.high_watermark(),
            log_start_offset: log.log_start_offset(),
            ..FetchPartitionResponse::refused(fetch.partition, ErrorCode::None)
        };
        if fetch.last_fetched_epoch != UNKNOWN_EPOCH {
            let ours = log.end_offset_for_epoch(fetch.last_fetched_epoch);
            if ours.end_offset < 0 || fetch.fetch_offset < log.log_start_offset() {
                result.error = ErrorCode::OffsetOutOfRange;
                return result;
            }
            if ours.leader_epoch < fetch.last_fetched_epoch || ours.end_offset < fetch.fetch_offset
            {
                result.diverging_epoch = Some(ours);
                return result;
            }
        }
        let known = log.log_start_offset()..=log.log_end_offset();
        if !known.contains(&fetch.fetch_offset) {
            result.error = ErrorCode::OffsetOutOfRange;
        } else if fetch.fetch_offset < end {
            let max_bytes = max_bytes.min(u64::from(fetch.max_bytes));
            result.records = log.read(fetch.fetch_offset, end, max_bytes);
            result.contents = log.records().contents.clone();
        }
        result
    }

    /// Notes a follower's fetch that was answered without error or divergence, step 8 of R3.6.
    /// `leader_end` is the log end offset from before the read. Returns `None` if the fetch does
    /// not count; if it does, the follower may now join the ISR (R3.6 step 9).
    ///
    /// # Errors
    /// `NotLeaderOrFollower` for a fetch by an incarnation older than the registered one
    /// (KIP-903, R1.6).
    pub fn note_follower_fetch(
        &mut self,
        follower: ReplicaState,
        fetch: &FetchPartition,
        leader_end: Offset,
        context: &Context<'_>,
    ) -> Result<Option<FollowerFetch>, ErrorCode> {
        if context.is_stale(follower) {
            return Err(ErrorCode::NotLeaderOrFollower);
        }
        let Some(leading) = &mut self.leading else { return Ok(None) };
        let remote = leading.remotes.iter_mut().find(|r| r.broker == follower.replica_id);
        let Some(remote) = remote else { return Ok(None) };
        let moved = remote.fetched(
            fetch.fetch_offset,
            fetch.log_start_offset,
            follower.replica_epoch,
            leader_end,
            context.now,
            context.features,
        );
        Ok(Some(FollowerFetch { moved, is_member: remote.in_maximal_isr }))
    }
}

impl Context<'_> {
    /// Whether a fetch comes from an older incarnation than the registered one (KIP-903, R1.6).
    pub(crate) fn is_stale(&self, follower: ReplicaState) -> bool {
        follower.replica_epoch >= 0
            && self.features.isr_members_checked_by_epoch
            && self
                .image
                .broker(follower.replica_id)
                .is_some_and(|b| !b.fenced && b.epoch > follower.replica_epoch)
    }
}
