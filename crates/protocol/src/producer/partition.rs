//! The batches of one partition: waiting and in flight.

use super::batch::{Batch, InFlightBatch};
use crate::client::BrokerIndex;
use crate::event::FactId;
use crate::time::{Micros, Time};
use crate::types::PartitionId;
use std::collections::VecDeque;

#[derive(Clone, Debug, Default)]
pub(super) struct Partition {
    pub id: PartitionId,
    /// Batches to be sent, the next one first. Invariant: those with a sequence come first, in
    /// the order of their sequences; only the last may be open.
    pub queue: VecDeque<Batch>,
    /// The length of `queue` right after a batch was last sent.
    pub left_waiting: usize,
    /// The records of the last batch that was too large, if none was acknowledged since.
    pub too_many: u32,
    /// Whether the last attempt since then was refused for its sequence.
    pub is_out_of_sequence: bool,
    /// Batches that were sent and not answered, in the order they were sent.
    pub in_flight: VecDeque<InFlightBatch>,
    /// Producer epoch of the present sequences; -1 before the first (class `TxnPartitionEntry`).
    pub producer_epoch: i16,
    pub next_sequence: i32,
    /// Sequence of the last acknowledged record; -1 before the first.
    pub last_acked_sequence: i32,
    /// After batches expired that had been sent: the sequence that follows them. No new batch is
    /// drained until it is known whether the broker has them (R2.36).
    pub unresolved: Option<i32>,
    /// The next epoch bump starts this partition's sequences again (R2.40).
    pub restart_sequences: bool,
}

impl Partition {
    pub(crate) fn new(id: PartitionId) -> Partition {
        Partition { id, producer_epoch: -1, last_acked_sequence: -1, ..Default::default() }
    }

    /// Puts as many of `count` records as fit into the open batch; their values begin with
    /// `first_value`. Returns how many; 0 if there is no open batch that they continue.
    pub(crate) fn append_to_open(
        &mut self,
        first_value: u64,
        count: u32,
        capacity: u32,
        continues: impl Fn(&Batch) -> bool,
    ) -> u32 {
        let Some(open) = self.queue.back_mut().filter(|batch| !batch.closed) else { return 0 };
        let room = capacity.saturating_sub(open.count);
        if !continues(open) || room == 0 {
            open.closed = true;
            return 0;
        }
        let fit = count.min(room);
        open.add(first_value, fit);
        fit
    }

    /// Opens a batch for records whose values begin with `first_value`; returns how many fit.
    pub(crate) fn open(
        &mut self,
        now: Time,
        first_value: u64,
        count: u32,
        capacity: u32,
        cause: FactId,
    ) -> u32 {
        debug_assert!(count > 0 && capacity > 0);
        let mut batch = Batch::new(now, first_value, cause);
        batch.count = count.min(capacity);
        self.queue.push_back(batch);
        batch.count
    }

    /// Whether the last batch still waits for more records, as it does for `linger`.
    pub(crate) fn is_batching(&self, now: Time, linger: Micros) -> bool {
        self.queue.back().is_some_and(|batch| !batch.closed && now <= batch.created + linger)
    }

    /// Takes the batch that went to `broker` as part of request `correlation`.
    pub(crate) fn take_in_flight(
        &mut self,
        broker: BrokerIndex,
        correlation: u32,
    ) -> Option<InFlightBatch> {
        let sent = |b: &InFlightBatch| b.correlation == correlation && b.broker == broker;
        // Nearly always the oldest.
        if self.in_flight.front().is_some_and(sent) {
            return self.in_flight.pop_front();
        }
        let at = self.in_flight.iter().position(sent)?;
        self.in_flight.remove(at)
    }

    /// Puts a failed batch back: in sequence order if it has a sequence, else first, so that
    /// without idempotence later batches in flight overtake it (R2.35, R2.36).
    pub(crate) fn requeue(&mut self, batch: Batch) {
        let before = |b: &Batch| b.has_sequence() && b.base_sequence < batch.base_sequence;
        let at = self.queue.iter().take_while(|b| before(b)).count();
        self.queue.insert(at, batch);
    }

    #[cfg(debug_assertions)]
    pub(crate) fn assert_invariants(&self, idempotent: bool) {
        let mut sequences = self.queue.iter().map(|b| b.base_sequence);
        if idempotent {
            let sequenced = self.queue.iter().take_while(|b| b.has_sequence()).count();
            assert!(sequences.all(|s| s >= 0 || sequenced < self.queue.len()));
            let head = self.queue.iter().take(sequenced).map(|b| b.base_sequence);
            assert!(head.is_sorted(), "waiting batches are in sequence order");
            assert!(!self.queue.iter().skip(sequenced).any(Batch::has_sequence));
            assert!(self.in_flight.iter().all(|b| b.batch.has_sequence()));
        } else {
            assert!(sequences.all(|s| s < 0), "sequences belong to idempotence");
        }
        for batch in &self.queue {
            assert!(batch.count > 0, "batches hold records");
        }
    }
}
