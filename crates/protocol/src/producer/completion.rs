//! What becomes of a batch that was sent (class `Sender`).

use super::batch::{Batch, InFlightBatch};
use super::{Producer, Timer};
use crate::client::{Answer, LostRequest};
use crate::error_code::ErrorCode;
use crate::event::Event;
use crate::io::Outbox;
use crate::message::{Message, ProducePartitionResponse};
use crate::time::Time;

impl Producer {
    pub(super) fn handle_answer(&mut self, answer: Answer<'_>, out: &mut Outbox) {
        let Answer { broker, correlation, message } = answer;
        let Message::ProduceResponse(response) = message else {
            return self.call_answered(message, out);
        };
        for outcome in &response.partitions {
            let ProducePartitionResponse { partition, error, current_leader, .. } = *outcome;
            let place = self.network.metadata.place_of(partition);
            let place = place.expect("brokers answer what was asked");
            let sent = self.partitions[place].take_in_flight(broker, correlation);
            let sent = sent.expect("a batch is in flight until its request is answered");
            self.complete(place, sent, error, out);
            if matches!(error, ErrorCode::NotLeaderOrFollower | ErrorCode::FencedLeaderEpoch) {
                // KIP-951: go to the new leader without a metadata round trip.
                self.network.take_hint(place, current_leader);
            }
        }
    }

    /// Handles a produce request that will get no response (R2.32).
    pub(super) fn handle_lost(&mut self, lost: LostRequest, out: &mut Outbox) {
        if self.transactions.is_some() {
            self.lose_call(lost, out.now());
        }
        for place in 0..self.partitions.len() {
            let partition = &mut self.partitions[place];
            if let Some(sent) = partition.take_in_flight(lost.broker, lost.correlation) {
                let error = match sent.batch.attempts >= self.config.retries {
                    true if self.config.hides_timeouts => ErrorCode::NetworkException,
                    _ => lost.error,
                };
                self.complete(place, sent, error, out);
            }
        }
    }

    /// Acknowledges, repeats or refuses a batch (R2.33).
    fn complete(&mut self, place: usize, sent: InFlightBatch, error: ErrorCode, out: &mut Outbox) {
        let batch = sent.batch;
        // The broker already has the batch. That counts as success, with an unknown offset.
        let success = error.is_none() || error == ErrorCode::DuplicateSequenceNumber;
        if success && self.idempotent() && !(sent.done && self.transactions.is_some()) {
            self.partitions[place].acked(batch.last_sequence());
        }
        if sent.done {
            // The application got the error long ago (R2.34), but the memory is only free now.
            self.release_memory();
        } else if success {
            self.acknowledge(place, &batch, out);
        } else {
            self.fail_attempt(place, batch, error, out);
        }
        if self.config.expires_in_queue
            && let Some(next) = self.partitions[place].queue.front()
        {
            // It may have been spared while it waited behind this one.
            self.timers.set_earliest(Timer::Delivery as usize, next.queue_deadline(&self.config));
        }
        if error.is_invalid_metadata() {
            self.network.metadata.requested = true;
        }
    }

    pub(super) fn fail_attempt(
        &mut self,
        place: usize,
        batch: Batch,
        error: ErrorCode,
        out: &mut Outbox,
    ) {
        let own = &mut self.partitions[place];
        own.is_out_of_sequence =
            error == ErrorCode::OutOfOrderSequenceNumber && (own.too_many > 0 || batch.is_split);
        if error == ErrorCode::MessageTooLarge {
            own.too_many = batch.count;
            if batch.count > 1 && self.config.splits_batches {
                return self.split(place, batch, out);
            }
        }
        if self.may_retry(out.now(), place, &batch, error) {
            self.retry(place, batch, error, out);
        } else {
            self.refuse(place, &batch, error, out);
            self.release_memory();
            if self.transactions.is_some() {
                self.record_failed(batch.first_value, error, out);
            } else if self.config.stops_at_gap
                && error == ErrorCode::OutOfOrderSequenceNumber
                && self.partitions[place].has_gap_before(&batch)
            {
                self.stop_at_gap(error, out);
            } else if self.idempotent() {
                self.sequence_lost(place, &batch, error);
            }
        }
    }

    fn may_retry(&mut self, now: Time, place: usize, batch: &Batch, error: ErrorCode) -> bool {
        let expired = batch.delivery_deadline(&self.config) <= now;
        if expired || batch.attempts >= self.config.retries || self.fatal_error().is_some() {
            return false;
        }
        if self.idempotent() {
            return self.idempotent_retry(place, batch, error);
        }
        error.is_retriable()
    }

    pub(super) fn acknowledge(&mut self, place: usize, batch: &Batch, out: &mut Outbox) {
        let cause = out.cause();
        let partition = self.partitions[place].id;
        for (first, count) in self.keys.runs(place, *batch) {
            out.emit(Event::Acknowledged { partition, first, count, acks: self.config.acks });
            out.resume(cause);
        }
        let own = &mut self.partitions[place];
        (own.too_many, own.is_out_of_sequence) = (0, false);
        self.release_memory();
    }

    fn retry(&mut self, place: usize, mut batch: Batch, error: ErrorCode, out: &mut Outbox) {
        let now = out.now();
        let cause = out.cause();
        let partition = self.partitions[place].id;
        let first = batch.first_value;
        let fact = out.emit(Event::Retried { partition, first, error });
        out.resume(cause);
        let backoff = self.network.config.retry_backoff; // R2.31
        let delay = backoff.delay(batch.attempts, &mut self.network.rng);
        batch.failed(now, now + delay, fact);
        if self.partitions[place].queue.is_empty() {
            self.active.push(place as u16);
        }
        self.partitions[place].requeue(batch);
        let deadline = batch.queue_deadline(&self.config);
        self.timers.set_earliest(Timer::Delivery as usize, deadline);
    }

    fn refuse(&mut self, place: usize, batch: &Batch, error: ErrorCode, out: &mut Outbox) {
        let cause = out.cause();
        let partition = self.partitions[place].id;
        for (first, count) in self.keys.runs(place, *batch) {
            out.emit(Event::Refused { partition, first, count, error });
            out.resume(cause);
        }
    }

    /// Fails the waiting batches that were never sent, or `all` that wait. Returns whether there
    /// were any.
    pub(super) fn drop_unsent(&mut self, error: ErrorCode, all: bool, out: &mut Outbox) -> bool {
        let mut has_dropped = false;
        for place in self.active.clone().into_iter().map(usize::from) {
            let queue = &mut self.partitions[place].queue;
            let kept = queue.iter().take_while(|batch| !all && batch.has_sequence()).count();
            for batch in queue.split_off(kept) {
                self.refuse(place, &batch, error, out);
                self.release_memory();
                has_dropped = true;
            }
        }
        let partitions = &self.partitions;
        self.active.retain(|place| !partitions[usize::from(*place)].queue.is_empty());
        has_dropped
    }

    /// Gives up batches whose time is up (R2.34).
    pub(super) fn expire_batches(&mut self, out: &mut Outbox) {
        let now = out.now();
        if now < self.timers.get(Timer::Delivery as usize) {
            return;
        }
        self.timers.stop(Timer::Delivery as usize);
        for place in 0..self.partitions.len() {
            if self.config.expires_in_queue && self.is_muted(place) {
                continue; // nothing fails before the batch in flight
            }
            while let Some(batch) = self.partitions[place].queue.front().copied() {
                let deadline = batch.queue_deadline(&self.config);
                if now < deadline {
                    self.timers.set_earliest(Timer::Delivery as usize, deadline);
                    break;
                }
                self.partitions[place].queue.pop_front();
                self.expire(place, &batch, out);
                self.release_memory();
            }
            for i in 0..self.partitions[place].in_flight.len() {
                let sent = &mut self.partitions[place].in_flight[i];
                let deadline = sent.batch.delivery_deadline(&self.config);
                if sent.done {
                    continue;
                }
                if now < deadline {
                    self.timers.set_earliest(Timer::Delivery as usize, deadline);
                    break;
                }
                sent.done = true;
                let batch = sent.batch;
                self.expire(place, &batch, out);
            }
        }
        let partitions = &self.partitions;
        self.active.retain(|place| !partitions[usize::from(*place)].queue.is_empty());
    }

    fn expire(&mut self, place: usize, batch: &Batch, out: &mut Outbox) {
        let cause = out.cause();
        out.resume(batch.cause);
        self.refuse(place, batch, ErrorCode::RequestTimedOut, out);
        out.resume(cause);
        if self.transactions.is_some() && self.config.fails_at_gap && batch.attempts > 0 {
            self.fail_for_good(ErrorCode::RequestTimedOut, out); // R11.13
        } else if self.transactions.is_some() {
            self.record_failed(batch.first_value, ErrorCode::RequestTimedOut, out);
        } else if self.idempotent() && batch.attempts > 0 {
            self.mark_unresolved(place, batch);
        }
    }
}
