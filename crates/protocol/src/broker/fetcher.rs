//! Following leaders (`AbstractFetcherThread`, `ReplicaFetcherThread`).

mod questions;

use super::requester::Requester;
use super::retention::move_log_start;
use super::{Broker, DeletedFiles, Throttles, Timer};
use super::{BrokerInfo, Hosted};
use crate::error_code::ErrorCode;
use crate::event::Event;
use crate::io::Outbox;
use crate::message::{
    Channel, Connection, Envelope, EpochEndOffset, FetchPartition, FetchPartitionResponse,
    FetchRequest, IsolationLevel, ListOffsetsRequest, ListOffsetsTimestamp, Message,
    OffsetsForLeaderEpochRequest, ReplicaState,
};
use crate::one_or_many::OneOrMany;
use crate::partition::{Partition, TruncationStep};
use crate::time::{Micros, Time};
use crate::types::{LeaderEpoch, NodeId, Offset, PartitionId, UNKNOWN_EPOCH};
use crate::wait::{Timeout, Wait, WaitKind};

/// One fetcher thread: everything that this broker follows of one leader, with one request under
/// way for all of it (R3.1).
#[derive(Clone, Debug)]
pub(super) struct Fetcher {
    pub requester: Requester,
    partitions: Vec<FetchState>,
    /// The next request's entry for each of `partitions`, which responses keep up to date. Any
    /// other change empties it, and the next request is built anew.
    pub next_request: Vec<FetchPartition>,
    /// The last partition of the request under way.
    last_asked: PartitionId,
}

#[derive(Clone, Debug)]
struct FetchState {
    partition: PartitionId,
    leader_epoch: LeaderEpoch,
    fetch_offset: Offset,
    delayed_until: Time,
    /// Where and in which epoch the request under way fetches.
    sent: Option<(Offset, LeaderEpoch)>,
    /// What the leader is to be asked before anything is fetched.
    asks: Option<Question>,
    /// Whether the last records reached the leader's high watermark; `None` before any response.
    is_in_sync: Option<bool>,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Question {
    /// Out of range: where its log ends or starts (R3.20).
    Offset(ListOffsetsTimestamp),
    /// Before 2.7, in a new epoch: where the newest epoch of this follower ends (R3.18).
    EndOfEpoch,
}

impl FetchState {
    fn request(&self, known: &BrokerInfo, hosted: &Hosted) -> FetchPartition {
        let (log, features) = (&hosted.get(self.partition).expect("hosted").log, &known.features);
        // KIP-595: the leader compares it with its own log (R3.6, R3.15).
        let last_fetched = log.latest_epoch().filter(|_| features.truncates_on_fetch);
        FetchPartition {
            partition: self.partition,
            fetch_offset: self.fetch_offset,
            log_start_offset: log.log_start_offset(),
            current_leader_epoch: features.request_epoch(self.leader_epoch),
            last_fetched_epoch: last_fetched.unwrap_or(UNKNOWN_EPOCH),
            max_bytes: known.config.replica_fetch_max_bytes,
        }
    }

    /// Whether the answer to the request under way is still wanted (R3.11).
    fn wants_answer(&self, now: Time) -> bool {
        self.sent == Some((self.fetch_offset, self.leader_epoch)) && self.delayed_until <= now
    }
}

impl Fetcher {
    fn partitions_mut(&mut self) -> &mut Vec<FetchState> {
        self.next_request.clear();
        &mut self.partitions
    }

    fn remove(&mut self, id: PartitionId) {
        if let Some(at) = self.place(id, 0) {
            self.partitions_mut().remove(at);
        }
    }

    fn leader(&self) -> NodeId {
        self.requester.connection.server
    }

    fn state(&mut self, partition: PartitionId) -> Option<&mut FetchState> {
        self.place(partition, 0).map(|at| &mut self.partitions_mut()[at])
    }

    /// Where a partition is in the list. Answers come in its order, so mostly at `expected` or
    /// later.
    fn place(&self, partition: PartitionId, expected: usize) -> Option<usize> {
        let is_it = |at: &usize| match self.next_request.get(*at) {
            Some(entry) => entry.partition == partition,
            None => self.partitions[*at].partition == partition,
        };
        let count = self.partitions.len();
        (expected..count).chain(0..expected.min(count)).find(is_it)
    }

    /// When there is something to do: a request overdue, or a pause over.
    fn next_timeout(&self) -> Time {
        if self.requester.in_flight {
            return self.requester.next_timeout();
        }
        let earliest = self.partitions.iter().map(|state| state.delayed_until).min();
        earliest.map_or(Time::NEVER, |at| at.max(self.requester.not_before))
    }
}

impl Broker {
    /// Follows `leader` from the log's end (R1.13).
    pub(super) fn start_fetching(&mut self, id: PartitionId, leader: NodeId, out: &mut Outbox) {
        let threads = self.known.config.num_replica_fetchers.max(1);
        let thread = id.0 % u16::from(threads);
        let partition = self.partitions.get_mut(id).expect("hosted");
        let features = &self.known.features;
        let asks = !features.truncates_on_fetch && partition.log.latest_epoch().is_some();
        let at_end = features.starts_at_log_end && partition.log.latest_epoch().is_some();
        if !at_end && !asks {
            cut(partition, &mut self.deleted, out, |partition| {
                partition.truncate(partition.log.high_watermark())
            });
        }
        let same = |f: &Fetcher| {
            let connection = f.requester.connection;
            connection.server == leader && connection.thread == thread
        };
        let i = self.fetchers.iter().position(same).unwrap_or_else(|| {
            let incarnation = self.lifecycle.incarnation;
            let connection =
                Connection::first(self.known.id, leader, Channel::Fetcher, incarnation);
            let requester = Requester::new(Connection { thread, ..connection });
            self.fetchers.push(Fetcher {
                requester,
                partitions: Vec::new(),
                next_request: Vec::new(),
                last_asked: id,
            });
            self.fetchers.len() - 1
        });
        self.fetchers[i].partitions_mut().push(FetchState {
            partition: id,
            leader_epoch: partition.leader_epoch,
            fetch_offset: partition.log.log_end_offset(),
            delayed_until: out.now(),
            sent: None,
            asks: asks.then_some(Question::EndOfEpoch),
            is_in_sync: None,
        });
    }

    /// Goes on as before in a new epoch of the same leader (before 2.1, R7.11).
    pub(super) fn go_on_fetching(&mut self, id: PartitionId, leader_epoch: LeaderEpoch) {
        let unfenced = !self.known.features.requests_fenced_by_leader_epoch;
        for state in self.fetchers.iter_mut().filter_map(|fetcher| fetcher.state(id)) {
            state.leader_epoch = leader_epoch;
            if let Some((_, epoch)) = state.sent.as_mut().filter(|_| unfenced) {
                *epoch = leader_epoch; // the answer under way does not know of epochs
            }
        }
    }

    pub(super) fn stop_fetching(&mut self, id: PartitionId) {
        for fetcher in &mut self.fetchers {
            fetcher.remove(id);
        }
    }

    /// Closes the connections of fetchers that have nothing to fetch any more.
    pub(super) fn retire_idle_fetchers(&mut self, out: &mut Outbox) {
        for fetcher in &mut self.fetchers {
            if fetcher.partitions.is_empty() && fetcher.requester.in_flight {
                out.close(fetcher.requester.connection);
                fetcher.requester.disconnected(out.now(), Micros::ZERO);
            }
        }
    }

    pub(super) fn poll_fetchers(&mut self, out: &mut Outbox) {
        let cause = out.cause();
        for i in 0..self.fetchers.len() {
            out.resume(cause);
            self.give_up_overdue_fetch(i, out);
            self.poll_fetcher(i, out);
        }
        let next = self.fetchers.iter().map(Fetcher::next_timeout).min().unwrap_or(Time::NEVER);
        self.set(Timer::Fetchers, next);
    }

    fn give_up_overdue_fetch(&mut self, i: usize, out: &mut Outbox) {
        let backoff = self.known.config.replica_fetch_backoff_ms;
        let fetcher = &mut self.fetchers[i];
        let peer = fetcher.leader();
        if fetcher.requester.give_up_if_overdue(backoff, out) {
            out.emit(Event::RequestTimedOut { peer });
            delay_all(fetcher, out.now() + backoff);
        }
    }

    fn poll_fetcher(&mut self, i: usize, out: &mut Outbox) {
        let now = out.now();
        let fetcher = &self.fetchers[i];
        if !fetcher.requester.is_ready(now) {
            return;
        }
        let timeout = self.known.config.request_timeout_ms;
        let asks = |state: &FetchState| state.asks.is_some() && state.delayed_until <= now;
        if fetcher.next_request.is_empty()
            && let Some(at) = fetcher.partitions.iter().position(asks)
        {
            self.ask(i, at, out);
        } else {
            let Some(request) = self.fetch_request(i, out) else { return };
            self.fetchers[i].requester.send(timeout, request, out);
        }
        self.timers.set_earliest(Timer::Fetchers as usize, now + timeout);
    }

    /// Sends the offset queries that must precede the next fetch (R3.18, R3.20).
    fn ask(&mut self, i: usize, at: usize, out: &mut Outbox) {
        let state = &mut self.fetchers[i].partitions[at];
        state.sent = Some((state.fetch_offset, state.leader_epoch));
        let FetchState { partition, asks, leader_epoch, .. } = *state;
        let current_leader_epoch = self.known.features.request_epoch(leader_epoch);
        let question = match asks.expect("checked by the caller") {
            Question::Offset(timestamp) => Message::ListOffsetsRequest(ListOffsetsRequest {
                from_replica: true,
                partition,
                current_leader_epoch,
                timestamp,
            }),
            Question::EndOfEpoch => {
                let hosted = self.partitions.get(partition).expect("hosted");
                let newest = hosted.log.latest_epoch().unwrap_or(UNKNOWN_EPOCH);
                Message::OffsetsForLeaderEpochRequest(OffsetsForLeaderEpochRequest {
                    partition,
                    current_leader_epoch,
                    leader_epoch: newest,
                })
            }
        };
        self.fetchers[i].requester.send(self.known.config.request_timeout_ms, question, out);
    }

    fn partitions_to_fetch(&mut self, i: usize, out: &mut Outbox) -> OneOrMany<FetchPartition> {
        let (fetcher, now) = (&mut self.fetchers[i], out.now());
        if !fetcher.next_request.is_empty() && self.throttles.is_none() {
            let anew =
                fetcher.partitions.iter().map(|own| own.request(&self.known, &self.partitions));
            debug_assert!(anew.eq(fetcher.next_request.iter().copied()), "it is up to date");
            return fetcher.next_request.clone().into();
        }
        let mut partitions = OneOrMany::default();
        for state in fetcher.partitions_mut() {
            // R3.21: `RemoteLeaderEndPoint.shouldFollowerThrottle`.
            let is_held = |own: &mut Throttles| {
                state.is_in_sync != Some(true)
                    && own.follower.holds_back(&self.known, (state.partition, self.known.id), out)
            };
            if state.delayed_until > now
                || state.asks.is_some()
                || self.throttles.as_deref_mut().is_some_and(is_held)
            {
                state.sent = None;
                continue;
            }
            state.sent = Some((state.fetch_offset, state.leader_epoch));
            partitions.push(state.request(&self.known, &self.partitions));
        }
        let least = usize::from(self.known.config.fetch_session_partitions);
        if partitions.len() >= least && partitions.len() == fetcher.partitions.len() {
            fetcher.next_request.extend_from_slice(&partitions);
        }
        partitions
    }

    fn fetch_request(&mut self, i: usize, out: &mut Outbox) -> Option<FetchRequest> {
        let partitions = self.partitions_to_fetch(i, out);
        let (config, now) = (&self.known.config, out.now());
        if partitions.is_empty() {
            // R3.3: the thread sleeps before it looks at throttled partitions again.
            let until = now + config.replica_fetch_backoff_ms.max(Micros::from_millis(1));
            let held = self.fetchers[i].partitions.iter_mut().filter(|it| it.delayed_until <= now);
            held.for_each(|state| state.delayed_until = until);
            return None;
        }
        self.fetchers[i].last_asked = partitions.last()?.partition;
        let (replica_id, replica_epoch) = (self.known.id, self.lifecycle.broker_epoch);
        Some(FetchRequest {
            replica: Some(ReplicaState { replica_id, replica_epoch }),
            max_wait: config.replica_fetch_wait_max_ms,
            min_bytes: config.replica_fetch_min_bytes,
            max_bytes: config.replica_fetch_response_max_bytes,
            isolation: IsolationLevel::ReadUncommitted,
            rack: None,
            partitions,
        })
    }

    pub(super) fn fetcher_disconnected(&mut self, connection: Connection, out: &mut Outbox) {
        let now = out.now();
        let backoff = self.known.config.replica_fetch_backoff_ms;
        let ours = |f: &&mut Fetcher| f.requester.connection == connection;
        if let Some(fetcher) = self.fetchers.iter_mut().find(ours) {
            fetcher.requester.disconnected(now, Micros::ZERO);
            if !fetcher.partitions.is_empty() {
                out.emit(Event::Disconnected { peer: connection.server });
                delay_all(fetcher, now + backoff); // R3.5
            }
            let next = fetcher.next_timeout();
            self.timers.set_earliest(Timer::Fetchers as usize, next);
        }
    }

    pub(super) fn fetch_answered(&mut self, envelope: &Envelope, out: &mut Outbox) {
        let ours = |f: &mut Fetcher| f.requester.answered_by(envelope);
        let Some(i) = self.fetchers.iter_mut().position(ours) else { return };
        let cause = out.cause();
        match &envelope.message {
            Message::FetchResponse(response) => {
                if response.partitions.len() < self.fetchers[i].partitions.len() {
                    self.note_omitted(i, &response.partitions, out.now());
                }
                let mut next = 0;
                for answer in &response.partitions {
                    out.resume(cause);
                    let Some(at) = self.fetchers[i].place(answer.partition, next) else { continue };
                    next = at + 1;
                    self.partition_answered(i, at, answer, out);
                    let Fetcher { partitions, next_request, .. } = &mut self.fetchers[i];
                    if let Some(entry) = next_request.get_mut(at) {
                        let state = &mut partitions[at];
                        state.sent = Some((state.fetch_offset, state.leader_epoch));
                        *entry = state.request(&self.known, &self.partitions);
                    }
                }
                // See `Broker::cause_if_idle`.
                if response
                    .partitions
                    .last()
                    .is_some_and(|last| last.partition != self.fetchers[i].last_asked)
                {
                    out.resume(cause);
                }
            }
            other => self.question_answered(i, other, out),
        }
        self.poll_fetcher(i, out);
        let next = self.fetchers[i].next_timeout();
        self.timers.set_earliest(Timer::Fetchers as usize, next);
    }

    /// A partition that a response leaves out counts as answered without records (R3.4). Only
    /// throttles and `flush.ms` can tell.
    fn note_omitted(&mut self, i: usize, answers: &[FetchPartitionResponse], now: Time) {
        if self.throttles.is_none()
            && self.known.config.log_flush_scheduler_interval_ms == Micros::FOREVER
        {
            return;
        }
        let asked = self.fetchers[i].partitions.iter().filter(|state| state.wants_answer(now));
        let is_omitted = |id: &PartitionId| answers.iter().all(|answer| answer.partition != *id);
        for id in Vec::from_iter(asked.map(|state| state.partition).filter(is_omitted)) {
            self.count_received(&FetchPartitionResponse::refused(id, ErrorCode::None), now);
            self.partitions.get_mut(id).expect("hosted").note_flush(now);
        }
    }

    /// Uses one partition's answer, if it is still wanted (R3.11).
    fn partition_answered(
        &mut self,
        i: usize,
        at: usize,
        answer: &FetchPartitionResponse,
        out: &mut Outbox,
    ) {
        let state = &self.fetchers[i].partitions[at];
        if !state.wants_answer(out.now()) {
            return;
        }
        match answer.error {
            // R3.12: the logs have diverged unnoticed, and this one ends within the leader's batch.
            ErrorCode::None
                if answer
                    .records
                    .first()
                    .is_some_and(|it| it.base_offset != state.fetch_offset) =>
            {
                self.fetch_failed(i, answer.partition, ErrorCode::UnknownServerError, out);
            }
            ErrorCode::None => self.use_answer(i, at, answer, out),
            ErrorCode::OffsetOutOfRange => {
                self.fetchers[i].partitions_mut()[at].asks =
                    Some(Question::Offset(ListOffsetsTimestamp::Latest));
                let (partition, leader) = (answer.partition, self.fetchers[i].leader());
                out.emit(Event::FetchFailed { partition, leader, error: answer.error });
            }
            error => self.fetch_failed(i, answer.partition, error, out),
        }
    }

    fn fetch_failed(&mut self, i: usize, id: PartitionId, error: ErrorCode, out: &mut Outbox) {
        let fetcher = &mut self.fetchers[i];
        let leader = fetcher.leader();
        out.emit(Event::FetchFailed { partition: id, leader, error });
        if error == ErrorCode::FencedLeaderEpoch {
            // R3.19: we are behind; only newer metadata help.
            fetcher.remove(id);
        } else if let Some(state) = fetcher.state(id) {
            state.delayed_until = out.now() + self.known.config.replica_fetch_backoff_ms;
        }
    }

    /// `at` is the index of the response's partition in fetcher `i`.
    fn use_answer(
        &mut self,
        i: usize,
        at: usize,
        answer: &FetchPartitionResponse,
        out: &mut Outbox,
    ) {
        let id = answer.partition;
        let writes = answer.diverging_epoch.is_some() || !answer.records.is_empty();
        let lacks_room = self.lacks_room(id, &answer.records, out.now());
        self.count_received(answer, out.now());
        let partition = self.partitions.get_mut(id).expect("hosted");
        if writes && (lacks_room || !self.dirs[usize::from(partition.dir)].takes_writes()) {
            self.fail_write(id, out);
            return; // R8.10: it is not followed any more
        }
        if let Some(leaders) = answer.diverging_epoch {
            return self.diverged(i, id, leaders, out);
        }
        let features = &self.known.features;
        let state = &mut self.fetchers[i].partitions[at];
        assert!(state.fetch_offset == partition.log.log_end_offset(), "R3.12: we fetch at the end");
        let epoch = state.leader_epoch;
        let count =
            partition.append_as_follower(&answer.records, epoch, features.ignores_newer_batches);
        let end = partition.log.log_end_offset();
        if !answer.contents.is_empty() {
            partition.log.contents_mut().copy(&answer.contents, state.fetch_offset..end);
        }
        partition.note_append(state.fetch_offset, out.now());
        state.fetch_offset = end;
        if count > 0 || state.is_in_sync.is_none() {
            state.is_in_sync = Some(end >= answer.high_watermark);
        }
        if count > 0 {
            out.emit(Event::Replicated { partition: id, end, count: count as u32 });
        }
        let moved = partition.log.update_high_watermark(answer.high_watermark);
        if moved {
            let high_watermark = partition.log.high_watermark();
            out.emit(Event::HighWatermark { partition: id, high_watermark });
        }
        if answer.log_start_offset > partition.log.log_start_offset() {
            move_log_start(partition, &mut self.deleted, answer.log_start_offset, out); // R8.13
        }
        if moved {
            // R3.13: consumers that read from this follower.
            self.complete_consumer_fetches(id, out);
        }
    }

    fn diverged(&mut self, i: usize, id: PartitionId, leaders: EpochEndOffset, out: &mut Outbox) {
        let (leader_epoch, end) = (leaders.leader_epoch, leaders.end_offset);
        out.emit(Event::Diverged { partition: id, leader_epoch, end });
        let asks_own_epochs = self.known.features.truncation_asks_own_epochs;
        let partition = self.partitions.get_mut(id).expect("hosted");
        let state = self.fetchers[i].state(id).expect("checked by the caller");
        let from = state.fetch_offset;
        let step = cut(partition, &mut self.deleted, out, |partition| {
            partition.truncate_to_diverging(leaders, from, asks_own_epochs)
        });
        state.fetch_offset = step.to;
    }

    /// Whether this broker follows a partition, and doesn't take itself for in sync.
    pub(super) fn lags(&self, id: PartitionId) -> bool {
        let mut all = self.fetchers.iter().flat_map(|fetcher| &fetcher.partitions);
        all.any(|state| state.partition == id && state.is_in_sync != Some(true))
    }

    /// A follower's fetch, or the pause before it. `None` if it doesn't follow this leader.
    pub fn fetch_wait(&self, partition: PartitionId, leader: NodeId, now: Time) -> Option<Wait> {
        let config = &self.known.config;
        self.fetchers.iter().filter(|fetcher| fetcher.leader() == leader).find_map(|fetcher| {
            let due = fetcher.partitions[fetcher.place(partition, 0)?].delayed_until;
            let pause =
                Timeout::until("replica.fetch.backoff.ms", config.replica_fetch_backoff_ms, due);
            Some(match now < due {
                true => Wait::new(WaitKind::Backoff, self.id()).on(&[leader]).until(pause),
                false => fetcher.requester.wait(Some(config.request_timeout_ms)),
            })
        })
    }
}

fn delay_all(fetcher: &mut Fetcher, until: Time) {
    for state in fetcher.partitions_mut() {
        state.delayed_until = state.delayed_until.max(until);
        state.sent = None;
    }
}

/// Truncates a log, and reports the removed records.
pub(super) fn cut(
    partition: &mut Partition,
    deleted: &mut DeletedFiles,
    out: &mut Outbox,
    cut: impl FnOnce(&mut Partition) -> TruncationStep,
) -> TruncationStep {
    let (held, segments) = (partition.log.records().clone(), partition.log.segments.clone());
    let step = cut(partition);
    deleted.note(partition, &segments, out.now());
    if step.removed > 0 || step.to != held.end() {
        let (id, removed) = (partition.id, step.removed as u32);
        let fact = out.emit(Event::Truncated { partition: id, to: step.to, removed });
        // A log that starts anew past its end has lost all that it had.
        let to = if step.to > held.end() { held.start() } else { step.to.max(held.start()) };
        out.removed.extend(held.since(to).map(|batch| (fact, id, batch)));
    }
    step
}
