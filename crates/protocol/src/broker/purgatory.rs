//! Requests that wait for something (classes `DelayedProduce`, `DelayedFetch`).

use super::hosted::{Hosted, SessionId};
use super::{Broker, Timer};
use crate::error_code::ErrorCode;
use crate::event::Event;
use crate::io::Outbox;
use crate::message::{
    Channel, Connection, FetchRequest, ProducePartitionResponse, ProduceResponse, RequestId,
};
use crate::one_or_many::OneOrMany;
use crate::time::Time;
use crate::types::{Acks, Offset, PartitionId, UNKNOWN_OFFSET};
use crate::wait::{Wait, WaitKind};
use std::mem::take;

/// Parked requests, in order of arrival.
#[derive(Clone, Debug, Default)]
pub(super) struct Purgatory {
    produces: Vec<DelayedProduce>,
    fetches: Vec<DelayedFetch>,
}

/// A produce request that waits for other replicas, with acks=all for the high watermark (R2.6).
#[derive(Clone, Debug)]
pub(super) struct DelayedProduce {
    pub to: RequestId,
    pub acks: Acks,
    pub expires: Time,
    pub partitions: OneOrMany<DelayedPartition>,
}

#[derive(Clone, Copy, Debug)]
pub(super) struct DelayedPartition {
    /// The high watermark must reach this.
    pub required_offset: Offset,
    pub waiting: bool,
    pub response: ProducePartitionResponse,
}

/// A fetch that waits for data (R3.8).
#[derive(Clone, Debug)]
pub(super) struct DelayedFetch {
    pub to: RequestId,
    pub expires: Time,
    /// In a session, only with the active partitions.
    pub request: FetchRequest,
    pub session: Option<SessionId>,
    /// Whether the broker chooses the order of the partitions when room is short (R3.2).
    pub takes_turns: bool,
}

impl DelayedFetch {
    /// Adds the partitions that have become active. None becomes idle while a fetch is parked.
    fn refresh(&mut self, hosted: &Hosted) {
        if let Some(active) = self.session.map(|id| hosted.active(id))
            && active.len() > self.request.partitions.len()
        {
            self.request.partitions = active.collect();
        }
    }
}

impl DelayedProduce {
    fn concerns(&self, partition: PartitionId) -> bool {
        self.partitions.iter().any(|p| p.waiting && p.response.partition == partition)
    }
}

impl Broker {
    /// Parks a produce request unless it is done already.
    pub(super) fn park_produce(&mut self, mut produce: DelayedProduce, out: &mut Outbox) {
        if self.try_complete_produce(&mut produce) {
            self.answer_produce(&produce, out);
            return;
        }
        self.timers.set_earliest(Timer::Purgatory as usize, produce.expires);
        self.purgatory.produces.push(produce);
    }

    /// Answers a produce request, and emits an event for each batch that was appended but failed.
    fn answer_produce(&mut self, produce: &DelayedProduce, out: &mut Outbox) {
        for DelayedPartition { response, .. } in produce.partitions.iter() {
            let ProducePartitionResponse { partition, error, base_offset: base, .. } = *response;
            if !error.is_none()
                && base != UNKNOWN_OFFSET
                && produce.to.connection.channel != Channel::Transaction
            {
                out.emit(Event::AppendUnconfirmed { partition, base, error });
            }
        }
        let partitions = produce.partitions.iter().map(|p| p.response).collect();
        self.respond_to_produce(produce.to, ProduceResponse { partitions }, out);
    }

    pub(super) fn park_fetch(&mut self, fetch: DelayedFetch) {
        self.timers.set_earliest(Timer::Purgatory as usize, fetch.expires);
        self.purgatory.fetches.push(fetch);
    }

    /// A session starts anew, so a fetch from its earlier connection waits without it.
    pub(super) fn detach_parked_fetch(&mut self, id: SessionId) {
        for fetch in self.purgatory.fetches.iter_mut().filter(|fetch| fetch.session == Some(id)) {
            fetch.request.partitions.clone_from(&self.partitions.whole_request(id).partitions);
            fetch.session = None;
        }
    }

    /// Looks again at all fetches that wait for `partition`: its log or its role has changed.
    pub(super) fn complete_fetches(&mut self, partition: PartitionId, out: &mut Outbox) {
        self.complete_fetches_of(partition, true, out);
    }

    /// Looks again at the consumers' fetches that wait for `partition`: its high watermark has
    /// moved. Followers do not wait for that (R3.9).
    pub(super) fn complete_consumer_fetches(&mut self, partition: PartitionId, out: &mut Outbox) {
        if self.purgatory.fetches.iter().any(|fetch| fetch.request.replica.is_none()) {
            self.complete_fetches_of(partition, false, out);
        }
    }

    fn complete_fetches_of(
        &mut self,
        partition: PartitionId,
        followers_too: bool,
        out: &mut Outbox,
    ) {
        let mut fetches = take(&mut self.purgatory.fetches);
        fetches.retain_mut(|fetch| {
            if !followers_too && fetch.request.replica.is_some()
                || fetch.session.is_some_and(|id| !self.partitions.may_watch(id, partition))
            {
                return true;
            }
            fetch.refresh(&self.partitions);
            let request = &fetch.request;
            let concerned = request.partitions.iter().any(|p| p.partition == partition);
            let is_done = concerned && self.is_fetch_complete(request, out.now());
            if is_done {
                self.answer_parked_fetch(fetch, out);
            }
            !is_done
        });
        self.purgatory.fetches = fetches;
    }

    /// Looks again at the produce requests and the commits that wait for `partition`.
    pub(super) fn complete_produces(&mut self, partition: PartitionId, out: &mut Outbox) {
        self.coordinate(partition, out);
        let mut produces = take(&mut self.purgatory.produces);
        produces.retain_mut(|produce| {
            let is_done = produce.concerns(partition) && self.try_complete_produce(produce);
            if is_done {
                self.answer_produce(produce, out);
            }
            !is_done
        });
        self.purgatory.produces = produces;
    }

    /// Completes the partitions that are ready (R2.7). Returns whether all are complete.
    fn try_complete_produce(&self, produce: &mut DelayedProduce) -> bool {
        let mut waits = false;
        for waiting in produce.partitions.iter_mut().filter(|p| p.waiting) {
            let Some(error) = self.settled(produce.acks, waiting) else {
                waits = true;
                continue;
            };
            waiting.waiting = false;
            waiting.response.error = error;
            if error == ErrorCode::NotLeaderOrFollower {
                waiting.response.current_leader = self.hint(waiting.response.partition, error);
            }
        }
        !waits
    }

    /// The result for one partition of a produce request; `None` while it waits.
    fn settled(&self, acks: Acks, waiting: &DelayedPartition) -> Option<ErrorCode> {
        let id = waiting.response.partition;
        match self.partition(id) {
            Some(partition) => {
                let features = &self.known.features;
                partition.check_enough_replicas(waiting.required_offset, acks, features)
            }
            None if self.is_offline(id) => Some(ErrorCode::KafkaStorageError),
            None if self.known.image.has_deleted(id) => Some(ErrorCode::UnknownTopicOrPartition),
            None => Some(ErrorCode::NotLeaderOrFollower),
        }
    }

    /// Answers what has waited long enough (R2.8, R3.9).
    pub(super) fn expire_requests(&mut self, out: &mut Outbox) {
        let now = out.now();
        let cause = out.cause();
        while let Some(i) = self.purgatory.fetches.iter().position(|f| f.expires <= now) {
            let mut fetch = self.purgatory.fetches.remove(i);
            fetch.refresh(&self.partitions);
            out.resume(cause);
            self.answer_parked_fetch(&fetch, out);
        }
        while let Some(i) = self.purgatory.produces.iter().position(|p| p.expires <= now) {
            let mut produce = self.purgatory.produces.remove(i);
            for waiting in produce.partitions.iter_mut().filter(|p| p.waiting) {
                waiting.response.error = ErrorCode::RequestTimedOut;
            }
            out.resume(cause);
            self.answer_produce(&produce, out);
        }
        let fetches = self.purgatory.fetches.iter().map(|f| f.expires);
        let produces = self.purgatory.produces.iter().map(|p| p.expires);
        let next = fetches.chain(produces).min().unwrap_or(Time::NEVER);
        self.set(Timer::Purgatory, next);
    }

    /// The write to another partition by which a connection is muted.
    pub fn connection_wait(&self, connection: Connection, partition: PartitionId) -> Option<Wait> {
        let parked =
            self.purgatory.produces.iter().find(|produce| produce.to.connection == connection)?;
        let other = parked
            .partitions
            .iter()
            .find(|own| own.waiting)
            .filter(|_| !parked.concerns(partition))?;
        Some(Wait::new(WaitKind::EarlierRequest, self.id()).about(other.response.partition))
    }
}
