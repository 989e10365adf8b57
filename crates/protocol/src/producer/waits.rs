//! What a producer's oldest unanswered record waits for.

use super::Producer;
use super::transactions::State;
use crate::time::Time;
use crate::types::{PartitionId, RecordBatch};
use crate::wait::{Wait, WaitKind};

impl Producer {
    /// In one partition, or else in that of the oldest record. If no record waits, the answer is
    /// that for the next one.
    pub fn wait(&self, partition: Option<PartitionId>, now: Time) -> Wait {
        let place = partition.and_then(|id| self.network.metadata.place_of(id));
        let place = place.or_else(|| self.place_of_oldest_batch()).unwrap_or(0);
        let own = &self.partitions[place];
        if let Some((_, limit)) = self.config.exceeded_limit() {
            return Wait::new(WaitKind::RecordSize, self.id()).with(limit);
        }
        if own.is_out_of_sequence {
            return Wait::new(WaitKind::Sequence, self.id());
        }
        if let Some(sent) = own.in_flight.front() {
            return self.network.wait_for(Some(sent.broker), now).about(own.id);
        }
        if self.fatal_error().is_some() {
            let kind = if self.gets_successor() { WaitKind::Abort } else { WaitKind::ClientFailed };
            return Wait::new(kind, self.id());
        }
        if let Some(wait) = self.call_wait() {
            return wait;
        }
        if self.transactions.as_ref().is_some_and(|own| own.current.error.is_some()) {
            return Wait::new(WaitKind::Abort, self.id());
        }
        if self.transactions.as_ref().is_some_and(|own| own.calls.to_repeat.is_some())
            && !self.has_unanswered_batch()
        {
            return Wait::new(WaitKind::RepeatedCall, self.id());
        }
        let is_blocked = own.queue.is_empty() && !self.blocked.is_empty();
        if let Some(other) = self.place_of_oldest_batch().filter(|_| is_blocked) {
            return Wait::new(WaitKind::EarlierRecords, self.id()).about(self.partitions[other].id);
        }
        let leader = self.network.metadata.leader(place);
        let sending = leader
            .filter(|_| self.config.acks == crate::Acks::None)
            .and_then(|broker| self.network.sending_to(broker));
        let mut wait = sending.unwrap_or_else(|| self.network.wait_for(leader, now));
        if let Some(first) = own.queue.front().filter(|batch| batch.is_backing_off(now)) {
            let settings = ["retry.backoff.ms", "retry.backoff.max.ms"];
            let pause =
                self.network.config.retry_backoff.timeout(settings, first.attempts, first.retry_at);
            wait.timeout = wait.timeout.or(pause);
        }
        wait.about(own.id)
    }

    /// The keys that keep records from going to another partition.
    pub fn keys_wait(&self, id: PartitionId) -> Option<Wait> {
        let keys = self.keys.count_in(self.network.metadata.place_of(id)?);
        (keys > 0 && self.partitions.len() > 1)
            .then(|| Wait::new(WaitKind::Keys, self.id()).about(id).with(keys))
    }

    /// A batch as large as the one that the leader has refused, or else of one record.
    pub fn smallest_batch(&self, id: PartitionId) -> RecordBatch {
        let place = self.network.metadata.place_of(id);
        let count = place.map_or(1, |place| self.partitions[place].too_many.max(1));
        RecordBatch { count, record_size: self.config.record_size, ..RecordBatch::default() }
    }

    pub fn metadata_wait(&self, now: Time) -> Wait {
        self.network.metadata_wait(now)
    }

    pub fn transaction_key(&self) -> Option<crate::transaction::TransactionKey> {
        self.transactions.as_ref().map(|own| own.key)
    }

    fn place_of_oldest_batch(&self) -> Option<usize> {
        let oldest = self.partitions.iter().enumerate().filter_map(|(place, own)| {
            let sent = own.in_flight.front().map(|sent| &sent.batch);
            Some((sent.or(own.queue.front())?.first_value, place))
        });
        oldest.min().map(|(_, place)| place)
    }

    pub fn has_unanswered_batch(&self) -> bool {
        self.place_of_oldest_batch().is_some()
    }

    pub fn waits_for_its_id(&self) -> bool {
        self.transactions.as_ref().is_some_and(|own| matches!(own.state, State::Initializing))
    }
}
