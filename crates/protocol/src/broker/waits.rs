//! What a broker's writes, reads and start wait for. Its parts answer for their own requests.

use super::{Broker, BrokerState, Timer};
use crate::time::{Micros, Time};
use crate::types::{Acks, NO_BROKER_EPOCH, Offset, PartitionId, RecordBatch};
use crate::wait::{Timeout, Wait, WaitKind};

impl Broker {
    /// What keeps the leader from acknowledging a write.
    pub fn write_wait(&self, id: PartitionId, acks: Acks, now: Time) -> Option<Wait> {
        let checks = (self.timers.get(Timer::IsrTick as usize), self.known.isr_tick_period());
        self.partition(id)?.wait(acks, &self.known.context(now), checks)
    }

    /// The limit above which the leader refuses this batch.
    pub fn size_wait(&self, id: PartitionId, batch: RecordBatch) -> Option<Wait> {
        let own = self.partition(id).filter(|own| own.is_too_large(batch, &self.known.features))?;
        Some(
            Wait::new(WaitKind::BatchSize, self.id())
                .about(id)
                .with(own.settings.max_message_bytes),
        )
    }

    /// The leader's request for another ISR.
    pub fn isr_wait(&self, id: PartitionId) -> Option<Wait> {
        self.partition(id)?.leading.as_ref()?.isr.pending.as_ref()?;
        let request =
            self.alter_partition.requester.wait(Some(self.known.config.request_timeout_ms));
        Some(Wait { kind: WaitKind::IsrChange, ..request }.about(id))
    }

    /// The transaction that keeps a reader of committed records at a position.
    pub fn stable_wait(&self, id: PartitionId, position: Offset) -> Option<Wait> {
        let log = &self.partition(id)?.log;
        let stable = log.last_stable_offset();
        let first = log
            .records()
            .run_at(stable)
            .filter(|_| stable <= position && stable < log.high_watermark())?;
        let wait = Wait::new(WaitKind::OpenTransaction, self.id()).on(&[first.producer]);
        Some(wait.about(id).with(first.producer_id.0.into()))
    }

    /// What a new process waits for, other than the controller's usual answers.
    pub fn start_wait(&self) -> Option<Wait> {
        if let Some(recovery) = self.recovery {
            let kind = match recovery.is_repeated {
                true => WaitKind::RepeatedRecovery,
                false => WaitKind::UncleanRecovery,
            };
            return Some(Wait::new(kind, self.id()).with(recovery.bytes));
        }
        let (lifecycle, load_time) = (&self.lifecycle, self.known.config.log_load_time);
        let is_loading = !self.observer.logs_loaded && !self.loading_awaits_metadata();
        if is_loading && load_time > Micros::from_secs(1) {
            let due = self.timers.get(Timer::LogLoad as usize);
            return Some(Wait::new(WaitKind::LogRecovery, self.id()).until(Timeout::until(
                "log.load.time",
                load_time,
                due,
            )));
        }
        let has_tried = match self.zookeeper {
            Some(_) => lifecycle.state == BrokerState::Recovery,
            None => lifecycle.broker_epoch == NO_BROKER_EPOCH && lifecycle.failed_attempts > 0,
        };
        has_tried.then(|| Wait::new(WaitKind::Registration, self.id()))
    }
}
