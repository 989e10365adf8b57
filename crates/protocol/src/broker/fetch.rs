//! Serving fetches of followers and consumers (`KafkaApis.handleFetchRequest`,
//! `ReplicaManager.fetchMessages`).

use super::Broker;
use super::fetch_limits::Room;
use super::hosted::SessionId;
use super::purgatory::DelayedFetch;
use crate::FactId;
use crate::error_code::ErrorCode;
use crate::event::Event;
use crate::io::Outbox;
use crate::message::{
    Connection, FetchPartition, FetchPartitionResponse, FetchRequest, IsolationLevel,
    LeaderAndEpoch, ReplicaState, RequestId,
};
use crate::one_or_many::OneOrMany;
use crate::time::{Micros, Time};
use crate::types::{NodeId, Offset, PartitionId, UNKNOWN_EPOCH};
use std::borrow::Cow;

impl Broker {
    pub(super) fn handle_fetch(&mut self, to: RequestId, request: &FetchRequest, out: &mut Outbox) {
        match self.fetch_session(to, request, out.now()) {
            None => self.serve_fetch(to, Cow::Borrowed(request), (None, true), out),
            Some(id) => {
                let active =
                    FetchRequest { partitions: self.partitions.active(id).collect(), ..*request };
                self.serve_fetch(to, Cow::Owned(active), (Some(id), true), out);
            }
        }
    }

    /// The fetcher chooses the order of its partitions (`SessionlessFetchContext`).
    pub(super) fn handle_sessionless(
        &mut self,
        to: RequestId,
        request: &FetchRequest,
        out: &mut Outbox,
    ) {
        self.serve_fetch(to, Cow::Borrowed(request), (None, false), out);
    }

    /// Continues the fetcher's session, or opens one if that is worth it (R3.4).
    fn fetch_session(
        &mut self,
        to: RequestId,
        request: &FetchRequest,
        now: Time,
    ) -> Option<SessionId> {
        let earlier = self.partitions.session_of(&to.connection);
        match earlier {
            Some(id) => {
                let is_stale =
                    request.replica.is_some_and(|own| self.known.context(now).is_stale(own));
                if !is_stale && self.partitions.continue_session(id, to.connection, request, now) {
                    return earlier;
                }
                self.detach_parked_fetch(id);
            }
            None if self.can_have_session(request) => {}
            None => return None,
        }
        Some(self.partitions.open_session(earlier, to.connection, request))
    }

    /// An idle follower must stay in sync whenever it fetched last, and one that starts over must
    /// show that by its leader epoch.
    fn can_have_session(&self, request: &FetchRequest) -> bool {
        let features = &self.known.features;
        request.partitions.len() >= self.known.config.fetch_session_partitions.into()
            && match request.replica {
                Some(_) => {
                    features.lag_by_time_only
                        && features.at_log_end_is_in_sync
                        && features.requests_fenced_by_leader_epoch
                }
                None => self.other_rack(request).is_none(),
            }
    }

    fn serve_fetch(
        &mut self,
        to: RequestId,
        asked: Cow<FetchRequest>,
        (session, takes_turns): (Option<SessionId>, bool),
        out: &mut Outbox,
    ) {
        let request = &*asked;
        let quiet = self.cause_if_idle(session, out);
        let wait =
            request.max_wait > Micros::ZERO && (quiet.is_some() || !request.partitions.is_empty());
        if !(wait && self.brings_nothing(request, out)) {
            let (partitions, is_short) = self.read_partitions(&to.connection, request, true, out);
            let is_enough = || partitions.iter().map(size).sum::<u64>() >= request.min_bytes.into();
            // R3.8
            if !wait || partitions.iter().any(|answer| answer.is_urgent()) || is_enough() {
                self.count_sent(request, &partitions, out.now());
                self.turns.note(to.connection, &partitions, is_short && takes_turns);
                out.resume(quiet.unwrap_or(out.cause()));
                return self.answer_fetch(to, session, partitions, out);
            }
        }
        out.resume(quiet.unwrap_or(out.cause()));
        let (expires, request) = (out.now() + request.max_wait, asked.into_owned());
        self.park_fetch(DelayedFetch { to, expires, request, session, takes_turns });
    }

    /// What follows a fetch is caused by the last fact about its last partition. If that one is
    /// idle, this is the present cause, so that facts are the same with and without a session.
    fn cause_if_idle(&self, session: Option<SessionId>, out: &Outbox) -> Option<FactId> {
        session.filter(|id| self.partitions.ends_idle(*id)).map(|_| out.cause())
    }

    /// Fast path for a follower's fetch with nothing to read: records it without building a
    /// response. Returns false, and changes nothing, if the log has to be read first.
    fn brings_nothing(&mut self, request: &FetchRequest, out: &mut Outbox) -> bool {
        let Some(follower) = request.replica.filter(|_| request.min_bytes > 0) else {
            return false;
        };
        let nothing = |fetch: &FetchPartition| {
            let partition = self.partition(fetch.partition);
            partition.is_some_and(|p| p.has_nothing_for(follower.replica_id, fetch))
        };
        if !request.partitions.iter().all(nothing) {
            return false;
        }
        let cause = out.cause();
        for fetch in &request.partitions {
            out.resume(cause);
            // An old incarnation counts for no partition, so this is the first one.
            if self.count_follower_fetch(follower, fetch, out).is_err() {
                return false;
            }
        }
        true
    }

    /// Answers a fetch that was parked: reads again, without counting it a second time (R3.9).
    pub(super) fn answer_parked_fetch(&mut self, fetch: &DelayedFetch, out: &mut Outbox) {
        let DelayedFetch { to, request, .. } = fetch;
        // Most parked fetches are a follower's, for one partition. Reading that without a list
        // saves some 5 % of a run's time.
        if let ([one], Some(follower)) = (&*request.partitions, request.replica)
            && self.throttles.is_none()
            && let Some(partition) = self.partition(one.partition)
        {
            let most = u64::from(request.max_bytes).max(1);
            let answer = partition.read_for_follower(follower.replica_id, one, most);
            if answer.error.is_none() {
                self.turns.note(to.connection, std::slice::from_ref(&answer), false);
                return self.answer_fetch(*to, fetch.session, OneOrMany::One(answer), out);
            }
        }
        let (partitions, is_short) = self.read_partitions(&to.connection, request, false, out);
        self.count_sent(request, &partitions, out.now());
        self.turns.note(to.connection, &partitions, is_short && fetch.takes_turns);
        self.answer_fetch(*to, fetch.session, partitions, out);
    }

    /// Reads every partition of a request, and tells whether one lacked room. `counts`: whether a
    /// follower's fetch moves the leader's view of it.
    fn read_partitions(
        &mut self,
        to: &Connection,
        request: &FetchRequest,
        counts: bool,
        out: &mut Outbox,
    ) -> (OneOrMany<FetchPartitionResponse>, bool) {
        let (cause, now) = (out.cause(), out.now());
        let mut by_turn = self.rooms_by_turn(to, request, now).into_iter().flatten();
        let (mut room, mut is_short) = (Room::of(request), false);
        let read = |fetch: &FetchPartition| {
            out.resume(cause);
            room = by_turn.next().unwrap_or(room);
            let mut answer = self.read_partition(request, fetch, room.bytes);
            self.note_fetch(request, fetch, &mut answer, counts, out);
            if answer.records.is_empty() {
                return answer;
            }
            if !room.admits(fetch, &answer) {
                is_short = true;
                answer.records.clear();
            }
            room.take(fetch, &answer, self.readable_end(request, fetch.partition, now));
            answer
        };
        (request.partitions.iter().map(read).collect(), is_short)
    }

    /// Counts a follower's fetch, and takes the records out of an answer that may not have them.
    fn note_fetch(
        &mut self,
        request: &FetchRequest,
        fetch: &FetchPartition,
        answer: &mut FetchPartitionResponse,
        counts: bool,
        out: &mut Outbox,
    ) {
        if let Some(follower) = request.replica {
            if counts
                && answer.error.is_none()
                && answer.diverging_epoch.is_none()
                && let Err(error) = self.count_follower_fetch(follower, fetch, out)
            {
                answer.error = error;
                answer.records.clear();
            }
            if !answer.records.is_empty()
                && self.withholds(fetch.partition, follower.replica_id, out)
            {
                answer.records.clear(); // R3.21
            }
        } else if let Some(replica) = self.preferred_read_replica(request, fetch, answer.error) {
            answer.preferred_read_replica = Some(replica);
            answer.records.clear();
        }
        if !answer.error.is_none() {
            answer.current_leader = self.hint(answer.partition, answer.error);
        }
    }

    pub(super) fn read_partition(
        &self,
        request: &FetchRequest,
        fetch: &FetchPartition,
        max_bytes: u64,
    ) -> FetchPartitionResponse {
        let id = fetch.partition;
        let Some(partition) = self.partition(id) else {
            return FetchPartitionResponse::refused(id, self.unknown_partition(id));
        };
        match request.replica {
            Some(follower) => partition.read_for_follower(follower.replica_id, fetch, max_bytes),
            None => {
                let must_lead = self.must_lead(request);
                match request.isolation {
                    IsolationLevel::ReadUncommitted => {
                        partition.read_for_consumer(fetch, must_lead, max_bytes)
                    }
                    IsolationLevel::ReadCommitted => {
                        partition.read_committed(fetch, must_lead, max_bytes)
                    }
                }
            }
        }
    }

    /// `FetchParams.fetchOnlyLeader` (R9.3).
    fn must_lead(&self, request: &FetchRequest) -> bool {
        request.replica.is_some()
            || request.rack == Some(FetchRequest::WITHOUT_CLIENT_METADATA)
            || !self.known.features.consumers_read_from_followers
    }

    /// Up to where a fetch can read a partition now.
    pub(super) fn readable_end(
        &self,
        request: &FetchRequest,
        id: PartitionId,
        now: Time,
    ) -> Offset {
        let Some(partition) = self.partition(id) else { return 0 };
        match request.replica {
            Some(own) if self.would_withhold(id, own.replica_id, now) => 0,
            Some(_) => partition.log.log_end_offset(),
            None if request.isolation == IsolationLevel::ReadCommitted => {
                partition.log.last_stable_offset()
            }
            None => partition.log.high_watermark(),
        }
    }

    /// Steps 8 to 10 of R3.6: the fetch tells how far the follower is.
    ///
    /// # Errors
    /// See [`crate::partition::Partition::note_follower_fetch`]; then nothing has changed.
    fn count_follower_fetch(
        &mut self,
        follower: ReplicaState,
        fetch: &FetchPartition,
        out: &mut Outbox,
    ) -> Result<(), ErrorCode> {
        let own_epoch = self.lifecycle.broker_epoch;
        let context = self.known.context(out.now());
        let Some(partition) = self.partitions.get_for_fetch(fetch.partition) else { return Ok(()) };
        let end = partition.log.log_end_offset();
        let noted = partition.note_follower_fetch(follower, fetch, end, &context)?;
        let Some(noted) = noted else { return Ok(()) };
        if noted.moved {
            let (partition, offset) = (fetch.partition, fetch.fetch_offset);
            out.emit(Event::Fetched { partition, replica: follower.replica_id, offset });
        }
        let proposal = match noted.is_member {
            true => None,
            false => partition.propose_expand(follower.replica_id, own_epoch, &context),
        };
        let rose = noted.moved && partition.advance(&context);
        let high_watermark = partition.log.high_watermark();
        if let Some(proposal) = proposal {
            let cause = out.cause();
            let (partition, replica) = (fetch.partition, follower.replica_id);
            let offset = fetch.fetch_offset;
            out.emit(Event::IsrExpandProposed { partition, replica, offset });
            self.submit_alter_partition(proposal, out);
            out.resume(cause);
        }
        if rose {
            self.partitions.activate(fetch.partition);
            out.emit(Event::HighWatermark { partition: fetch.partition, high_watermark });
            self.complete_consumer_fetches(fetch.partition, out);
        }
        if rose || (noted.moved && self.known.counts_replicas()) {
            self.complete_produces(fetch.partition, out);
        }
        Ok(())
    }

    /// The leader hint for a fetcher or producer that contacted the wrong broker (KIP-951).
    pub(super) fn hint(&self, partition: PartitionId, error: ErrorCode) -> Option<LeaderAndEpoch> {
        let misled = matches!(error, ErrorCode::NotLeaderOrFollower | ErrorCode::FencedLeaderEpoch);
        let partition = self.partition(partition).filter(|_| misled)?;
        self.known.hint(partition)
    }

    /// Whether a parked fetch need not wait any longer (R3.9).
    pub(super) fn is_fetch_complete(&self, request: &FetchRequest, now: Time) -> bool {
        let enough = u64::from(request.min_bytes);
        let mut bytes = 0;
        for fetch in &request.partitions {
            let Some(partition) = self.partition(fetch.partition) else { return true };
            let (log, end) = (&partition.log, self.readable_end(request, fetch.partition, now));
            // Mostly there are records, so they are looked for first.
            if fetch.fetch_offset < end {
                bytes += log.records().bytes_between(fetch.fetch_offset, end, enough);
                if bytes >= enough {
                    return true;
                }
            }
            let must_lead = self.must_lead(request);
            if partition.check_leader_epoch(fetch.current_leader_epoch, must_lead).is_err() {
                return true;
            }
            if fetch.fetch_offset > log.log_end_offset() {
                return true;
            }
            if fetch.last_fetched_epoch != UNKNOWN_EPOCH {
                let ours = log.end_offset_for_epoch(fetch.last_fetched_epoch);
                let diverges = ours.leader_epoch < fetch.last_fetched_epoch;
                if diverges || ours.end_offset < fetch.fetch_offset {
                    return true;
                }
            }
        }
        false
    }

    /// The consumer's rack, if this broker may send the consumer to a replica there.
    fn other_rack(&self, request: &FetchRequest) -> Option<u16> {
        let config = &self.known.config;
        request.rack.filter(|rack| {
            config.rack_aware_replica_selector
                && !self.must_lead(request)
                && config.broker_rack != Some(*rack)
        })
    }

    /// Where a consumer should read instead (KIP-392, R9.8: RackAwareReplicaSelector).
    pub(super) fn preferred_read_replica(
        &self,
        request: &FetchRequest,
        fetch: &FetchPartition,
        error: ErrorCode,
    ) -> Option<NodeId> {
        let rack = self.other_rack(request).filter(|_| error.is_none())?;
        let remotes = self.partitions.remotes(self.partition(fetch.partition)?);
        let in_rack = remotes.iter().filter(|remote| {
            let registration = self.known.image.broker(remote.broker);
            remote.in_committed_isr
                && registration.is_some_and(|b| b.rack == Some(rack) && !b.fenced)
                && remote.log_end_offset >= fetch.fetch_offset
                && remote.log_start_offset <= fetch.fetch_offset
        });
        in_rack
            .max_by_key(|r| (r.log_end_offset, r.last_caught_up_time, r.broker))
            .map(|remote| remote.broker)
    }
}

pub(super) fn size(answer: &FetchPartitionResponse) -> u64 {
    answer.records.iter().map(|batch| batch.bytes()).sum()
}
