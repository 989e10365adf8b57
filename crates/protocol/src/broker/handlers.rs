//! Request handler threads, and what delays them: a slow disk or a slow host (R8.12, classes
//! `RequestChannel` and `KafkaRequestHandlerPool`).
//!
//! Where nothing is slow, requests and answers are handled as they arrive, and none of this is
//! there. What takes time is handled once that has passed, in one step.

use super::{Broker, BrokerState, Timer};
use crate::event::{Event, FactId, Work};
use crate::io::Outbox;
use crate::message::{
    Connection, Envelope, FetchPartition, FetchPartitionResponse, FetchRequest, GroupRequest,
    Message, ProducePartition, ProduceRequest, TransactionCall,
};
use crate::metadata::MetadataRecord;
use crate::partition::Partition;
use crate::program::MemberCall;
use crate::time::{Micros, Time};
use crate::types::{NodeId, PartitionId};
use crate::wait::{Wait, WaitKind};
use std::collections::VecDeque;

/// How long a broker's work takes; zero if it is negligible.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Pace {
    /// One write to a log, and one flush.
    pub write: Micros,
    /// A thread's work on one request or answer, beside writing.
    pub handling: Micros,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Handlers {
    pace: Pace,
    /// Requests that no thread has taken, in the order of their arrival.
    queue: VecDeque<Job>,
    /// What request handlers, fetchers and the reader of the metadata log work on.
    busy: Vec<Job>,
    /// When the current write to each partition ends. Other partitions are not locked.
    locks: Vec<(PartitionId, Time)>,
    /// The check for slow followers waits for a lock.
    isr_tick_waits: bool,
}

#[derive(Clone, Debug)]
struct Job {
    envelope: Envelope,
    cause: FactId,
    arrived: Time,
    taken: Time,
    done: Time,
    /// An answer's connection was closed meanwhile, which its thread will notice afterwards.
    disconnected: bool,
}

impl Handlers {
    /// Writes to a log as soon as its lock is free, from `at` on. Returns when that is done.
    fn write(&mut self, partition: PartitionId, at: Time, writes: u64) -> Time {
        let done = self.free_from(partition, at) + self.pace.write * writes;
        self.locks.retain(|(held, _)| *held != partition);
        self.locks.push((partition, done));
        done
    }

    fn free_from(&self, partition: PartitionId, at: Time) -> Time {
        let held = self.locks.iter().find(|(held, _)| *held == partition);
        held.map_or(at, |(_, until)| at.max(*until))
    }

    /// Whether the ISR of a partition cannot change now, since its leader writes. If so, the check
    /// for slow followers continues after the write.
    pub(crate) fn holds_up_isr_tick(&mut self, partition: PartitionId, now: Time) -> bool {
        let is_held = self.free_from(partition, now) > now;
        self.isr_tick_waits |= is_held;
        is_held
    }

    /// Requests and responses that wait for a thread, or that a thread works on.
    pub(crate) fn jobs(&self) -> impl Iterator<Item = &Envelope> {
        self.queue.iter().chain(&self.busy).map(|job| &job.envelope)
    }

    fn is_idle(&self) -> bool {
        self.queue.is_empty() && self.busy.is_empty()
    }
}

impl Broker {
    /// Changes how long work takes. Requests that a thread already works on are not affected.
    pub fn set_pace(&mut self, pace: Pace) {
        self.handlers.get_or_insert_default().pace = pace;
        self.dismiss_handlers();
    }

    /// Whether it runs at normal speed, with no delayed work left.
    pub fn is_at_usual_pace(&self) -> bool {
        self.handlers.is_none()
    }

    fn dismiss_handlers(&mut self) {
        let over = |h: &mut Box<Handlers>| h.pace == Pace::default() && h.is_idle();
        self.handlers.take_if(over);
    }

    /// Puts a request into the queue of the request handlers.
    pub(super) fn queue_request(&mut self, envelope: Envelope, out: &mut Outbox) {
        let now = out.now();
        let handlers = self.handlers.as_mut().expect("looked at by the caller");
        let (cause, disconnected) = (out.cause(), false);
        let job = Job { envelope, cause, arrived: now, taken: now, done: now, disconnected };
        handlers.queue.push_back(job);
        self.take_requests(out);
    }

    /// Gives waiting requests to the handlers that are free (`num.io.threads`).
    fn take_requests(&mut self, out: &mut Outbox) {
        let now = out.now();
        let threads = usize::from(self.known.config.num_io_threads);
        while let Some(handlers) = &mut self.handlers {
            let is_request = |job: &&Job| job.envelope.message.is_request();
            if handlers.busy.iter().filter(is_request).count() >= threads {
                return;
            }
            let Some(job) = handlers.queue.pop_front() else { return };
            let done = self.time_for(now, &job.envelope.message);
            self.work_until(Job { taken: now, done, ..job }, out);
        }
    }

    fn work_until(&mut self, job: Job, out: &mut Outbox) {
        if job.done <= out.now() {
            return self.finish(job, out);
        }
        self.timers.set_earliest(Timer::Handlers as usize, job.done);
        self.handlers.as_mut().expect("somebody works").busy.push(job);
    }

    /// Whether an answer to one of this broker's own requests takes time. If so, its thread is busy
    /// from now on, and sends no other request.
    pub(super) fn works_on_answer(&mut self, envelope: &Envelope, out: &mut Outbox) -> bool {
        let now = out.now();
        let done = self.time_for(now, &envelope.message);
        if done <= now {
            return false;
        }
        let connection = envelope.connection;
        let fetchers = self.fetchers.iter_mut().map(|fetcher| &mut fetcher.requester);
        let others = [&mut self.observer.requester, &mut self.alter_partition.requester];
        let requesters = fetchers.chain(others);
        let own = requesters.filter(|requester| requester.connection == connection);
        own.for_each(|requester| requester.wait_until(done));
        let (cause, envelope) = (out.cause(), envelope.clone());
        let job = Job { envelope, cause, arrived: now, taken: now, done, disconnected: false };
        self.work_until(job, out);
        true
    }

    /// Whether a thread works on a response from this closed connection. It handles the disconnect
    /// afterwards.
    pub(super) fn will_notice_disconnect(&mut self, connection: Connection) -> bool {
        let busy = self.handlers.iter_mut().flat_map(|handlers| &mut handlers.busy);
        let mut own = busy.filter(|job| job.envelope.connection == connection);
        own.next().map(|job| job.disconnected = true).is_some()
    }

    /// Handles the messages whose delay is over.
    pub(super) fn finish_work(&mut self, out: &mut Outbox) {
        while let Some(handlers) = &mut self.handlers {
            let first = handlers.busy.iter().enumerate().min_by_key(|(_, job)| job.done);
            let Some((i, done)) = first.map(|(i, job)| (i, job.done)) else { break };
            if done > out.now() {
                self.set(Timer::Handlers, done);
                break;
            }
            let job = handlers.busy.remove(i);
            self.finish(job, out);
        }
        if self.handlers.as_mut().is_some_and(|h| std::mem::take(&mut h.isr_tick_waits)) {
            self.isr_tick(out);
        }
        self.take_requests(out);
        self.dismiss_handlers();
    }

    fn finish(&mut self, job: Job, out: &mut Outbox) {
        let now = out.now();
        if self.halted.is_some() || self.lifecycle.state == BrokerState::ShuttingDown {
            return;
        }
        let Job { envelope, arrived, taken, disconnected, .. } = job;
        out.resume(job.cause);
        let worked = u32::try_from(now.since(taken).0).unwrap_or(u32::MAX);
        if now > arrived {
            let (work, waited) = (work(&envelope.message), taken.since(arrived));
            out.emit(Event::Worked { work, waited, worked });
        }
        if envelope.message.is_request() {
            return self.serve(&envelope, out);
        }
        let connection = envelope.connection;
        self.use_response(&envelope, out);
        if disconnected {
            self.disconnected(connection, out);
        }
    }

    /// When a thread that begins now is done with a message.
    fn time_for(&mut self, now: Time, message: &Message) -> Time {
        let Some(mut handlers) = self.handlers.take() else { return now };
        handlers.locks.retain(|(_, until)| *until > now);
        let begun = now + handlers.pace.handling;
        let done = match message {
            Message::ProduceRequest(request) => self.time_to_write(&mut handlers, begun, request),
            Message::WriteTxnMarkersRequest(request) => {
                self.time_to_write(&mut handlers, begun, request)
            }
            Message::FetchResponse(response) => {
                let written = |answer: &&FetchPartitionResponse| {
                    answer.diverging_epoch.is_some() || !answer.records.is_empty()
                };
                response.partitions.iter().filter(written).fold(begun, |at, answer| {
                    let count = answer.records.iter().map(|batch| batch.count).sum();
                    let writes = self.writes_for(answer.partition, count);
                    handlers.write(answer.partition, at, writes)
                })
            }
            _ => match self.coordinators_write(message) {
                Some((id, count)) => handlers.write(id, begun, self.writes_for(id, count)),
                None => self.waits_for_writers(&handlers, now, begun, message),
            },
        };
        self.handlers = Some(handlers);
        done
    }

    fn time_to_write(
        &self,
        handlers: &mut Handlers,
        begun: Time,
        request: &ProduceRequest,
    ) -> Time {
        let written = |produce: &ProducePartition| {
            let partition = self.partition(produce.partition);
            partition.is_some_and(|p| p.check_append(request.acks, &self.known.features).is_ok())
        };
        request.batches().map(|(whole, _)| whole).filter(written).fold(begun, |at, produce| {
            let writes = self.writes_for(produce.partition, produce.batch.count);
            handlers.write(produce.partition, at, writes)
        })
    }

    /// The internal partition to which this broker appends for a request as its coordinator, and
    /// about how many records.
    fn coordinators_write(&self, message: &Message) -> Option<(PartitionId, u32)> {
        let (id, count) = match message {
            Message::GroupRequest(request) => (request.group.partition?, records_of(request)),
            Message::TransactionRequest(request) => match request.call {
                TransactionCall::FindCoordinator | TransactionCall::Verify(_) => return None,
                _ => (request.key.partition?, 1),
            },
            _ => return None,
        };
        (count > 0 && self.partition(id)?.is_leader()).then_some((id, count as u32))
    }

    /// When a thread is done that changes roles or an ISR: it has to wait until nobody writes
    /// (`leaderIsrUpdateLock`, `partitionMapLock`).
    fn waits_for_writers(
        &self,
        handlers: &Handlers,
        now: Time,
        begun: Time,
        message: &Message,
    ) -> Time {
        match message {
            Message::MetadataFetchResponse(response) => {
                let read = match response.records().next() {
                    Some(_) => begun + handlers.pace.write,
                    None if response.has_no_op => now + handlers.pace.write,
                    None => now,
                };
                let touched = response.records().flat_map(MetadataRecord::touched).copied();
                touched.fold(read, |at, partition| handlers.free_from(partition, at))
            }
            Message::AlterPartitionResponse(response) => {
                let partitions = response.partitions.iter().map(|answer| answer.partition);
                partitions.fold(now, |at, partition| handlers.free_from(partition, at))
            }
            Message::FetchRequest(FetchRequest { replica: Some(follower), partitions, .. }) => {
                let joins = |fetch: &&FetchPartition| {
                    let partition = self.partition(fetch.partition);
                    partition.is_some_and(|p| p.may_join(follower.replica_id, fetch.fetch_offset))
                };
                let joined = partitions.iter().filter(joins).map(|fetch| fetch.partition);
                joined.fold(begun, |at, partition| handlers.free_from(partition, at))
            }
            Message::ControlRequest(_) => {
                handlers.locks.iter().fold(begun, |at, (_, until)| at.max(*until))
            }
            _ => begun,
        }
    }

    /// How often a log's disk is written to for so many records: once, and once more if they are
    /// flushed at once.
    fn writes_for(&self, partition: PartitionId, count: u32) -> u64 {
        let flushes = |partition: &Partition| {
            let unflushed = partition.log.log_end_offset() - partition.log.flushed_offset();
            unflushed as u64 + u64::from(count) >= partition.settings.flush_messages
        };
        1 + u64::from(self.partition(partition).is_some_and(flushes))
    }

    /// The slow work on a request of the peer, or on a response from it.
    pub fn work_wait(&self, peer: NodeId) -> Option<Wait> {
        let handlers = self.handlers.as_ref()?;
        handlers
            .jobs()
            .find(|job| [job.connection.client, job.connection.server].contains(&peer))?;
        let Pace { write, handling } = handlers.pace;
        let kind = match write.max(handling) {
            Micros::ZERO => WaitKind::Backlog,
            longest if longest == write => WaitKind::SlowDisk,
            _ => WaitKind::SlowBroker,
        };
        Some(Wait::new(kind, self.id()).with(write.max(handling).0))
    }
}

/// How many records a group's coordinator appends for a request, whatever the group's state is.
fn records_of(request: &GroupRequest) -> usize {
    match &request.call {
        // With KIP-848, a member joins with epoch 0, and leaves with a negative one.
        MemberCall::Report(_) => usize::from(request.generation <= 0),
        MemberCall::Commit(offsets, _) => offsets.len(),
        MemberCall::Sync(assignment) => assignment.len().min(1),
        _ => 0,
    }
}

fn work(message: &Message) -> Work {
    match message {
        Message::ProduceRequest(_) => Work::Produce,
        Message::FetchRequest(request) if request.replica.is_some() => Work::FollowerFetch,
        Message::FetchRequest(_) | Message::SessionlessFetchRequest(_) => Work::ConsumerFetch,
        Message::MetadataFetchResponse(_) | Message::AlterPartitionResponse(_) => Work::Metadata,
        request if request.is_request() => Work::Other,
        _ => Work::Replication,
    }
}
