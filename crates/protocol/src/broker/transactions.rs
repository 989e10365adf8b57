//! The transaction coordinator: the leader of a partition of `__transaction_state` keeps the ids
//! that are stored there (classes `TransactionCoordinator`, `TransactionStateManager`; R11.1).

use super::coordinator::Coordinator;
use super::markers::{Marker, Unmarked};
use super::peers::Peers;
use super::verification::Verifier;
use super::{Broker, BrokerState, RECONNECT_BACKOFF, Timer};
use crate::error_code::ErrorCode;
use crate::event::Event;
use crate::internal::Content;
use crate::io::Outbox;
use crate::message::{
    Connection, Envelope, RequestId, TransactionCall, TransactionRequest, TransactionResponse,
};
use crate::time::{Micros, Time};
use crate::transaction::{self, Transaction, TransactionState, TransactionalId, Transition};
use crate::types::{Acks, LeaderEpoch, Offset, PartitionId};
use crate::wait::{Timeout, Wait, WaitKind};
use std::ops::Range;

/// All that a broker does for transactions.
#[derive(Clone, Debug)]
pub(super) struct Transactions {
    pub coordinator: Coordinator<Ids>,
    pub markers: Peers<Vec<Marker>>,
    pub verifier: Verifier,
    /// When it next looks for transactions that have timed out; `None` before its first step.
    next_check: Option<Time>,
    /// Whether something waits for the high watermark or for another broker.
    pub is_busy: bool,
}

pub(super) type Shard = super::coordinator::Shard<Ids>;

/// The transactional ids of one partition.
#[derive(Clone, Debug)]
pub(super) struct Ids {
    /// The leader epoch in which they were loaded.
    pub coordinator_epoch: LeaderEpoch,
    pub entries: Vec<Entry>,
}

#[derive(Clone, Debug)]
pub(super) struct Entry {
    pub stored: Transaction,
    pending: Option<Pending>,
    /// The partitions of a decided transaction that lack their marker.
    pub unmarked: Vec<Unmarked>,
    /// When to try again to write that it is complete.
    retry_at: Time,
}

/// A state that is in the log, and waits for the high watermark.
#[derive(Clone, Debug)]
struct Pending {
    next: Transaction,
    required: Offset,
    expires: Time,
    reply: Option<(RequestId, TransactionResponse)>,
}

impl Entry {
    fn new(stored: Transaction) -> Entry {
        let is_decided = matches!(stored.state, TransactionState::Prepare(_));
        let partitions = stored.partitions.iter().filter(|_| is_decided);
        let unmarked = partitions.copied().map(Unmarked::new).collect();
        Entry { stored, pending: None, unmarked, retry_at: Time::ZERO }
    }

    fn is_busy(&self) -> bool {
        self.pending.is_some() || matches!(self.stored.state, TransactionState::Prepare(_))
    }

    fn times(&self) -> impl Iterator<Item = Time> {
        let markers = self.unmarked.iter().map(|it| it.not_before);
        markers.chain(self.pending.as_ref().map(|it| it.expires)).chain([self.retry_at])
    }
}

impl Ids {
    pub(crate) fn entry(&mut self, id: TransactionalId) -> Option<&mut Entry> {
        self.entries.iter_mut().find(|entry| entry.stored.id == id)
    }
}

impl Broker {
    /// Makes it take part in transactions, and coordinate those of these partitions of
    /// `__transaction_state` that it leads.
    #[must_use]
    pub fn with_transactions(mut self, partitions: Range<u16>) -> Broker {
        let (id, incarnation) = (self.known.id, self.lifecycle.incarnation);
        self.transactions = Some(Box::new(Transactions {
            coordinator: Coordinator::new(partitions),
            markers: Peers::new(id, incarnation, 0),
            verifier: Verifier::new(Peers::new(id, incarnation, 1)),
            next_check: None,
            is_busy: false,
        }));
        self
    }

    pub(super) fn transactions(&mut self) -> &mut Transactions {
        let own = self.transactions.as_mut().expect("the run has transactions");
        own.is_busy = true;
        own
    }

    /// Reads a partition's log anew in each leader epoch (R11.6).
    pub(super) fn load_transactions(&mut self, id: PartitionId, out: &mut Outbox) {
        if !self.transactions.as_ref().is_some_and(|own| own.coordinator.is_about(id)) {
            return;
        }
        if let Some(earlier) = self.transactions().coordinator.take(id) {
            self.resign_transactions(earlier, out);
        }
        let Some(partition) = self.partition(id) else { return };
        let log = partition.log.records();
        let mut entries: Vec<Entry> =
            transaction::stored(log).into_iter().map(Entry::new).collect();
        if !self.known.features.markers_are_sent_again {
            entries.iter_mut().for_each(|entry| entry.unmarked.clear());
        }
        let state = Ids { coordinator_epoch: partition.leader_epoch, entries };
        let shard = Shard::loading(id, log, state, out.now());
        out.emit(Event::TransactionsLoaded { partition: id });
        self.transactions().coordinator.shards.push(shard);
    }

    fn resign_transactions(&mut self, shard: Shard, out: &mut Outbox) {
        for pending in shard.state.entries.into_iter().filter_map(|entry| entry.pending) {
            self.reply(pending.reply, ErrorCode::NotCoordinator, out);
        }
    }

    /// Sends a response, with `error` in its place if there is one.
    fn reply(
        &mut self,
        reply: Option<(RequestId, TransactionResponse)>,
        error: ErrorCode,
        out: &mut Outbox,
    ) {
        let Some((to, response)) = reply else { return };
        let error = if error.is_none() { response.error } else { error };
        self.respond(to, TransactionResponse { error, ..response }, out);
    }

    pub(super) fn coordinates(&self, shard: &Shard) -> bool {
        let partition = self.partition(shard.partition).filter(|it| it.is_leader());
        partition.is_some_and(|it| it.leader_epoch == shard.state.coordinator_epoch)
    }

    pub(super) fn handle_transaction(
        &mut self,
        to: RequestId,
        request: &TransactionRequest,
        out: &mut Outbox,
    ) {
        let mut response = request.call.response(ErrorCode::None);
        if request.call == TransactionCall::FindCoordinator {
            response.coordinator = self.live_leader(request.key.partition);
            let error = response
                .coordinator
                .map_or(ErrorCode::CoordinatorNotAvailable, |_| ErrorCode::None);
            return self.reply(Some((to, response)), error, out);
        }
        let longest = self.known.config.transaction_max_timeout_ms;
        if matches!(request.call, TransactionCall::InitProducerId(timeout) if timeout > longest) {
            return self.reply(Some((to, response)), ErrorCode::InvalidTransactionTimeout, out);
        }
        let shard = request.key.partition.and_then(|id| self.transactions().coordinator.take(id));
        let Some(mut shard) = shard else {
            return self.reply(Some((to, response)), ErrorCode::NotCoordinator, out);
        };
        let written = self.transition(&mut shard, request, &mut response, out).and_then(|next| {
            response.producer = Some(next.producer);
            let entry = shard.state.entry(request.key.id).expect("it has a transition");
            self.write_transaction((shard.partition, entry), next, Some((to, response)), out)
        });
        if let Err(error) = written {
            response.producer = shard.state.entry(request.key.id).map(|it| it.stored.producer);
            self.respond(to, TransactionResponse { error, ..response }, out);
        }
        self.transactions().coordinator.shards.push(shard);
    }

    /// What a request makes of its id. `response` is what to say once that is committed.
    fn transition(
        &self,
        shard: &mut Shard,
        request: &TransactionRequest,
        response: &mut TransactionResponse,
        out: &mut Outbox,
    ) -> Transition {
        if !self.coordinates(shard) {
            return Err(ErrorCode::NotCoordinator);
        }
        shard.check_loaded(out.now())?;
        let TransactionRequest { key, producer, ref call } = *request;
        let Some(Entry { stored, pending, .. }) = shard.state.entry(key.id) else {
            let TransactionCall::InitProducerId(timeout) = *call else {
                return Err(ErrorCode::InvalidProducerIdMapping);
            };
            let first = Transaction::new(key.id, timeout, out);
            shard.state.entries.push(Entry::new(first.clone()));
            return Ok(first);
        };
        match call {
            TransactionCall::Verify(partitions) => Err(stored.verify(producer, partitions)),
            _ if pending.is_some() => Err(ErrorCode::ConcurrentTransactions),
            TransactionCall::InitProducerId(_) if stored.state == TransactionState::Ongoing => {
                out.emit(Event::TransactionFenced { id: key.id });
                response.error = ErrorCode::ConcurrentTransactions;
                Ok(stored.fence(self.known.features.transactions_bump_epochs, out))
            }
            TransactionCall::InitProducerId(timeout) => stored.init(producer, *timeout, out),
            TransactionCall::AddPartitions(partitions) => {
                stored.add(producer, partitions, out.now())
            }
            TransactionCall::AddOffsets(partition) => {
                stored.add(producer, &[*partition], out.now())
            }
            TransactionCall::End(decision) => {
                stored.end(producer, (*decision, key.bumps_epoch), out)
            }
            TransactionCall::FindCoordinator => unreachable!("any broker answers it"),
        }
    }

    fn write_transaction(
        &mut self,
        (id, entry): (PartitionId, &mut Entry),
        next: Transaction,
        reply: Option<(RequestId, TransactionResponse)>,
        out: &mut Outbox,
    ) -> Result<(), ErrorCode> {
        let required =
            self.write_state(id, (Content::Transaction(next.clone()), None), Acks::All, out)?;
        entry.pending = Some(Pending { expires: out.now() + next.timeout, next, required, reply });
        Ok(())
    }

    /// Does what has become possible in this step.
    #[inline]
    pub(super) fn poll_transactions(&mut self, out: &mut Outbox) {
        let is_due = |own: &Transactions| own.is_busy || own.next_check <= Some(out.now());
        if self.transactions.as_deref().is_some_and(is_due)
            && self.halted.is_none()
            && self.lifecycle.state != BrokerState::ShuttingDown
        {
            let cause = out.cause();
            self.work_on_transactions(out);
            out.resume(cause);
        }
    }

    fn work_on_transactions(&mut self, out: &mut Outbox) {
        let (now, phase) = (out.now(), self.phase);
        let period = self.known.config.transaction_abort_timed_out_transaction_cleanup_interval_ms;
        let next_check =
            self.transactions().next_check.get_or_insert(now + (period - Micros(phase % period.0)));
        let checks = *next_check <= now;
        if checks {
            *next_check = now + period;
        }
        self.poll_verifications(out);
        let mut shards = std::mem::take(&mut self.transactions().coordinator.shards);
        for lost in shards.extract_if(.., |shard| !self.coordinates(shard)).collect::<Vec<_>>() {
            self.resign_transactions(lost, out);
        }
        for shard in shards.iter_mut().filter(|shard| shard.loaded_at <= now) {
            for entry in &mut shard.state.entries {
                self.advance_transaction((shard.partition, entry), checks, out);
            }
        }
        self.transactions().coordinator.shards = shards;
        self.send_markers(out);
        let own = self.transactions();
        let shards = &own.coordinator.shards;
        let entries = || shards.iter().flat_map(|shard| &shard.state.entries);
        own.is_busy = entries().any(Entry::is_busy) || own.verifier.is_busy();
        let times = entries().flat_map(Entry::times).chain(shards.iter().map(|it| it.loaded_at));
        let times =
            times.chain(own.markers.times()).chain(own.verifier.times()).chain(own.next_check);
        let next = times.filter(|time| *time > now).min().unwrap_or(Time::NEVER);
        self.set(Timer::Transactions, next);
    }

    /// Takes up each state that is committed, and writes the next one if the coordinator has one.
    fn advance_transaction(
        &mut self,
        (id, entry): (PartitionId, &mut Entry),
        checks: bool,
        out: &mut Outbox,
    ) {
        while self.settle_transaction((id, entry), out) && entry.retry_at <= out.now() {
            self.skip_leaderless(entry, out);
            let next = match entry.stored.state {
                TransactionState::Prepare(decision) if entry.unmarked.is_empty() => {
                    entry.stored.complete(decision)
                }
                _ if checks && entry.stored.is_overdue(out.now()) => {
                    out.emit(Event::TransactionTimedOut { id: entry.stored.id }); // R11.3
                    entry.stored.fence(self.known.features.transactions_bump_epochs, out)
                }
                _ => return,
            };
            if self.write_transaction((id, entry), next, None, out).is_err() {
                entry.retry_at = out.now() + RECONNECT_BACKOFF;
            }
        }
    }

    /// Ends the wait for the high watermark, if it is over. Returns whether nothing waits now.
    fn settle_transaction(
        &mut self,
        (id, entry): (PartitionId, &mut Entry),
        out: &mut Outbox,
    ) -> bool {
        let Some(pending) = &entry.pending else { return true };
        let features = &self.known.features;
        let result = self
            .partition(id)
            .and_then(|it| it.check_enough_replicas(pending.required, Acks::All, features));
        let Some(pending) = entry.pending.take_if(|it| result.is_some() || it.expires <= out.now())
        else {
            return false;
        };
        if result != Some(ErrorCode::None) {
            // The record stays in the log, but only the next coordinator will read it.
            entry.retry_at = out.now() + RECONNECT_BACKOFF;
            self.reply(pending.reply, ErrorCode::CoordinatorNotAvailable, out);
            return true;
        }
        let Transaction { id, state, producer, .. } = pending.next;
        out.emit(Event::TransactionChanged { id, state, producer_epoch: producer.epoch });
        *entry = Entry::new(pending.next);
        self.reply(pending.reply, ErrorCode::None, out);
        true
    }

    /// Takes the response of another broker, or of this one.
    pub(super) fn transaction_answered(&mut self, envelope: &Envelope, out: &mut Outbox) {
        self.markers_answered(envelope, out);
        self.verification_answered(envelope, out);
    }

    pub(super) fn transaction_disconnected(&mut self, connection: Connection, out: &mut Outbox) {
        if let Some(markers) = self.transactions().markers.lost(connection, out.now()) {
            self.markers_lost(&markers, out);
        }
        self.verification_disconnected(connection, out);
    }

    /// What the selected transaction waits for, if this broker coordinates it. A wait for the
    /// coordinator is one for its own log. Of the missing markers, that of `partition` counts.
    pub fn transaction_wait(
        &self,
        is_selected: &dyn Fn(&Transaction) -> bool,
        partition: Option<PartitionId>,
    ) -> Option<Wait> {
        let own = self.transactions.as_ref()?;
        let mut entries = own.coordinator.shards.iter().flat_map(|shard| &shard.state.entries);
        let entry = entries.find(|entry| is_selected(&entry.stored))?;
        let awaited = entry.unmarked.iter().find(|it| Some(it.partition) == partition);
        Some(match awaited.or(entry.unmarked.first()) {
            Some(unmarked) => Wait::new(WaitKind::Marker, self.id()).about(unmarked.partition),
            None if entry.is_busy() || entry.stored.state != TransactionState::Ongoing => {
                Wait::new(WaitKind::TransactionCoordinator, self.id())
            }
            None => {
                let checks = (
                    own.next_check?,
                    self.known.config.transaction_abort_timed_out_transaction_cleanup_interval_ms,
                );
                let Transaction { timeout, started, .. } = entry.stored;
                Wait::new(WaitKind::TransactionEnd, self.id()).until(Timeout::checked(
                    "transaction.timeout.ms",
                    timeout,
                    started,
                    checks,
                ))
            }
        })
    }

    /// The request for a partition's marker that is in flight, or else the next one.
    pub fn marker_wait(&self, partition: PartitionId) -> Option<Wait> {
        let (markers, timeout) =
            (&self.transactions.as_ref()?.markers, self.known.config.request_timeout_ms);
        let leader = self.live_leader(Some(partition));
        let sent =
            markers.busy_with(|sent| sent.iter().any(|marker| marker.partition == partition));
        markers.wait(sent.or(leader)?, timeout)
    }
}
