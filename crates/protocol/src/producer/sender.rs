//! From the queues to requests (classes `RecordAccumulator`, `Sender`).

use super::batch::InFlightBatch;
use super::{Producer, Timer};
use crate::client::BrokerIndex;
use crate::event::Event;
use crate::io::Outbox;
use crate::message::{Message, ProducePartition, ProduceRequest};
use crate::one_or_many::OneOrMany;
use crate::time::Time;
use crate::types::{Acks, BatchKind, RecordBatch, UNKNOWN_EPOCH, UNKNOWN_OFFSET, sequence_after};
use core::mem::replace;

/// Whether a partition's first batch can be sent.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Readiness {
    Now(BrokerIndex),
    At(Time),
    /// Nobody leads the partition, as far as known.
    NoLeader,
    Muted,
}

impl Producer {
    /// Sends at most one batch per partition, in one request per broker (R2.30). Returns whether
    /// anything was sent.
    pub(super) fn send_round(&mut self, out: &mut Outbox) -> bool {
        self.timers.stop(Timer::Ready as usize);
        if self.active.is_empty() {
            return false;
        }
        if self.config.counts_unsent_attempts && !self.idempotent() {
            self.try_unreachable(out);
        }
        self.ready.clear();
        for i in 0..self.active.len() {
            match self.readiness(out.now(), usize::from(self.active[i])) {
                Readiness::Now(broker) if self.ready.contains(&broker) => {}
                Readiness::Now(broker) => self.ready.push(broker),
                Readiness::At(time) => self.timers.set_earliest(Timer::Ready as usize, time),
                Readiness::NoLeader => self.network.metadata.requested = true,
                Readiness::Muted => {}
            }
        }
        let mut sent = false;
        for i in 0..self.ready.len() {
            let broker = self.ready[i];
            if self.network.ready(broker, out) {
                sent |= self.send_to(broker, out);
            }
        }
        sent
    }

    /// Whether the first batch of the partition at `place` can be sent (R2.30, R2.31).
    fn readiness(&mut self, now: Time, place: usize) -> Readiness {
        let muted = self.is_muted(place);
        let metadata = &self.network.metadata;
        let partition = &mut self.partitions[place];
        // A second batch behind it makes a batch full.
        let followed = partition.queue.len() > 1;
        let first = partition.queue.front_mut().expect("active partitions have batches");
        first.note_leader_epoch(metadata.leader_epoch(place));
        let Some(leader) = metadata.leader(place) else { return Readiness::NoLeader };
        if muted {
            return Readiness::Muted;
        }
        if first.is_backing_off(now) {
            return Readiness::At(first.retry_at);
        }
        let bytes = self.config.batch_bytes(first.count);
        let lingered = first.last_attempt + self.config.linger_ms;
        let full = followed || first.closed || bytes >= u64::from(self.config.batch_size);
        // Blocked calls wait for memory: whatever there is goes out.
        let is_flushing = || self.transactions.as_ref().is_some_and(|own| own.is_flushing());
        if full || lingered <= now || !self.blocked.is_empty() || is_flushing() {
            Readiness::Now(leader)
        } else {
            Readiness::At(lingered)
        }
    }

    /// Sends the first batch of every partition that `broker` leads, those that still linger
    /// included. Returns whether there was any.
    fn send_to(&mut self, broker: BrokerIndex, out: &mut Outbox) -> bool {
        let mut partitions = OneOrMany::default();
        let (mut emptied, mut bytes) = (false, 0);
        for i in 0..self.active.len() {
            let place = usize::from(self.active[i]);
            if !self.may_drain(out.now(), place, broker) {
                continue;
            }
            bytes += self.config.batch_bytes(self.partitions[place].queue[0].count);
            if bytes > self.config.max_request_size.into() && !partitions.is_empty() {
                self.active.rotate_left(i); // R2.46: the next request begins with this partition
                break;
            }
            self.drain(place, broker, &mut partitions, out);
            emptied |= self.partitions[place].queue.is_empty();
        }
        if emptied {
            let partitions = &self.partitions;
            self.active.retain(|place| !partitions[usize::from(*place)].queue.is_empty());
        }
        if partitions.is_empty() {
            return false;
        }
        self.transmit(broker, partitions, out);
        true
    }

    fn may_drain(&self, now: Time, place: usize, broker: BrokerIndex) -> bool {
        let partition = &self.partitions[place];
        let Some(first) = partition.queue.front() else { return false };
        if self.network.metadata.leader(place) != Some(broker) || self.is_muted(place) {
            return false;
        }
        let in_turn = !self.idempotent() || !partition.must_wait_for_sequences(self.producer_epoch);
        let is_added = self.transactions.as_ref().is_none_or(|own| own.may_send_to(partition.id));
        in_turn && is_added && !first.is_backing_off(now)
    }

    /// Whether the partition waits for its only request in flight (`max.in.flight=1`, R2.35).
    pub(super) fn is_muted(&self, place: usize) -> bool {
        (self.config.max_in_flight_requests_per_connection == 1 || self.config.mutes_partitions)
            && !self.partitions[place].in_flight.is_empty()
    }

    /// Takes the first batch of a partition into the request to come.
    fn drain(
        &mut self,
        place: usize,
        broker: BrokerIndex,
        request: &mut OneOrMany<ProducePartition>,
        out: &mut Outbox,
    ) {
        let idempotent = self.idempotent();
        let correlation = self.network.next_correlation(broker);
        let partition = &mut self.partitions[place];
        let mut batch = partition.queue.pop_front().expect("it was just looked at");
        batch.closed = true;
        let before = replace(&mut partition.left_waiting, partition.queue.len());
        self.has_backlog |= batch.attempts == 0 && (1..partition.left_waiting).contains(&before);
        if idempotent && !batch.has_sequence() {
            partition.assign_sequence(&mut batch, self.producer_epoch);
        }
        let id = partition.id;
        let (first, attempt) = (batch.first_value, batch.attempts + 1);
        out.emit_because(Event::Sent { partition: id, first, attempt }, batch.cause);
        if self.config.acks != Acks::None {
            partition.in_flight.push_back(InFlightBatch {
                batch,
                broker,
                correlation,
                done: false,
            });
        }
        let producer = self.transactions.as_ref().and_then(|own| own.producer);
        let mut base_sequence = batch.base_sequence;
        for (first_value, count) in self.keys.runs(place, batch) {
            let batch = RecordBatch {
                base_offset: UNKNOWN_OFFSET,
                first_value,
                count,
                leader_epoch: UNKNOWN_EPOCH,
                base_sequence,
                record_size: self.config.record_size,
                producer: self.network.id,
                producer_epoch: batch.producer_epoch,
                producer_id: producer.map(|it| it.id).unwrap_or_default(),
                kind: if producer.is_some() { BatchKind::Transactional } else { BatchKind::Data },
                continues_batch: first_value > first,
            };
            request.push(ProducePartition { partition: id, batch });
            base_sequence = sequence_after(base_sequence, count.into());
        }
    }

    fn transmit(
        &mut self,
        broker: BrokerIndex,
        partitions: OneOrMany<ProducePartition>,
        out: &mut Outbox,
    ) {
        let acks = self.config.acks;
        let timeout = self.config.ack_timeout_ms.unwrap_or(self.config.request_timeout_ms);
        let transaction = self.transactions.as_ref().map(|own| own.key);
        // Each branch makes its own request, so that this one is written in place.
        if acks != Acks::None {
            self.network.send(
                broker,
                ProduceRequest { acks, timeout, partitions, transaction }.into(),
                out,
            );
            return;
        }
        let request = ProduceRequest { acks, timeout, partitions, transaction };
        // No response will come, so a batch counts as done once it is sent (R2.41).
        let sent = out.cause();
        for ProducePartition { partition, batch } in &request.partitions {
            let RecordBatch { first_value: first, count, .. } = *batch;
            out.emit(Event::Acknowledged { partition: *partition, first, count, acks });
            if !batch.continues_batch {
                self.release_memory();
            }
        }
        out.resume(sent);
        self.note_unanswered(broker, out.now());
        self.network.send_unanswered(broker, Message::ProduceRequest(request), out);
    }
}
