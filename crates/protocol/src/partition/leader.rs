//! What a leader keeps, and what it does with a producer's batch.

use super::{Context, IsrState, Partition, RemoteReplica};
use crate::config::Features;
use crate::error_code::ErrorCode;
use crate::log::{SequenceCheck, Stamp};
use crate::message::AlterPartition;
use crate::message::ProducePartition;
use crate::metadata::PartitionRegistration;
use crate::types::{Acks, LeaderRecoveryState, NodeId, Offset, RecordBatch};

/// A leader's state, from its election to its deposition.
///
/// Invariant: `remotes` are the assigned replicas other than this broker, in assignment order.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct LeaderState {
    /// Log end offset at the election: where this leader epoch starts.
    pub epoch_start: Offset,
    /// In-sync replicas, with what is proposed and not confirmed yet.
    pub isr: IsrState,
    pub remotes: Vec<RemoteReplica>,
    /// What the controller has registered; the leader reports `Recovered` with its next proposal.
    pub registered_recovery_state: LeaderRecoveryState,
}

/// A producer's batch is in the leader's log.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Appended {
    pub base_offset: Offset,
    /// With acks=all the high watermark must reach this.
    pub required_offset: Offset,
    /// It was there already (R2.20).
    pub duplicate: bool,
}

impl LeaderState {
    /// Takes over assignment and ISR from the controller, which ends any proposal (R1.10).
    pub(crate) fn assign(&mut self, registration: &PartitionRegistration, broker: NodeId) {
        let known = std::mem::take(&mut self.remotes);
        self.remotes = registration
            .replicas
            .iter()
            .filter(|replica| **replica != broker)
            .map(|replica| {
                let same = known.iter().find(|remote| remote.broker == *replica);
                same.cloned().unwrap_or_else(|| RemoteReplica::new(*replica))
            })
            .collect();
        self.registered_recovery_state = registration.leader_recovery_state;
        self.set_isr(registration.isr.clone(), None);
    }

    pub(crate) fn set_isr(&mut self, committed: Vec<NodeId>, pending: Option<AlterPartition>) {
        let isr = IsrState { committed, pending };
        for remote in &mut self.remotes {
            remote.in_committed_isr = isr.committed.contains(&remote.broker);
            remote.in_maximal_isr = isr.is_in_maximal(remote.broker);
        }
        self.isr = isr;
    }

    pub fn remote(&self, broker: NodeId) -> Option<&RemoteReplica> {
        self.remotes.iter().find(|remote| remote.broker == broker)
    }

    /// Members of the ISR that have everything below `offset`, this one included (R7.10).
    fn with_records(&self, offset: Offset) -> usize {
        let has = |r: &&RemoteReplica| r.in_committed_isr && r.log_end_offset >= offset;
        self.remotes.iter().filter(has).count() + 1
    }

    pub(super) fn assert_invariants(&self) {
        for (i, remote) in self.remotes.iter().enumerate() {
            let again = self.remotes[i + 1..].iter().any(|other| other.broker == remote.broker);
            assert!(!again, "a replica is assigned once");
            assert!(remote.in_maximal_isr || !remote.in_committed_isr, "maximal covers committed");
        }
    }
}

impl Partition {
    /// Fewest in-sync replicas for acks=all.
    pub fn effective_min_isr(&self, features: &Features) -> usize {
        let assigned = self.leading.as_ref().map_or(0, |leading| leading.remotes.len() + 1);
        features.effective_min_isr(self.settings.min_insync_replicas.into(), assigned)
    }

    /// Whether a producer's batch may be written, steps 4 and 5 of R2.3.
    ///
    /// # Errors
    /// This broker doesn't lead, or the ISR is too small.
    pub(crate) fn check_append(&self, acks: Acks, features: &Features) -> Result<(), ErrorCode> {
        self.leading.as_ref().ok_or(ErrorCode::NotLeaderOrFollower)?;
        // R2.4: the committed ISR counts here, never the maximal one.
        if self.is_below_min_isr(features) && acks == Acks::All {
            return Err(ErrorCode::NotEnoughReplicas);
        }
        Ok(())
    }

    /// Appends a producer's batch as the leader, steps 4 to 7 of R2.3 but for the high watermark.
    ///
    /// # Errors
    /// Why it is refused.
    pub fn append_as_leader(
        &mut self,
        batch: RecordBatch,
        acks: Acks,
        features: &Features,
    ) -> Result<Appended, ErrorCode> {
        let runs = [ProducePartition { partition: self.id, batch }];
        self.append_runs(batch, &runs, Ok(None), acks, features)
    }

    /// Whether a producer's batch  is above `max.message.bytes` (R2.46). In the
    /// format without leader epochs, the limit is for each record.
    pub(crate) fn is_too_large(&self, batch: RecordBatch, features: &Features) -> bool {
        let bytes =
            if features.leader_epoch_cache { batch.bytes() } else { batch.record_size.into() };
        bytes > self.settings.max_message_bytes && batch.kind.is_data()
    }

    /// Appends a batch whose values are those of `runs`. `validated` is the result for its records.
    pub(crate) fn append_runs(
        &mut self,
        mut batch: RecordBatch,
        runs: &[ProducePartition],
        validated: Result<Option<Stamp>, ErrorCode>,
        acks: Acks,
        features: &Features,
    ) -> Result<Appended, ErrorCode> {
        self.check_append(acks, features)?;
        if self.is_too_large(batch, features) {
            return Err(ErrorCode::MessageTooLarge);
        }
        let stamp = validated?;
        match self.log.producers().check(&batch) {
            SequenceCheck::Duplicate { base_offset, next_offset } => {
                return Ok(Appended { base_offset, required_offset: next_offset, duplicate: true });
            }
            SequenceCheck::Refuse(error) => return Err(error),
            SequenceCheck::Append => {}
        }
        batch.base_offset = self.log.log_end_offset();
        let (leader_epoch, producer_epoch) = (self.leader_epoch, batch.producer_epoch);
        for run in runs {
            let base_offset = self.log.log_end_offset();
            let run = RecordBatch { base_offset, leader_epoch, producer_epoch, ..run.batch };
            self.log.append(run, self.settings.flush_messages);
        }
        let required_offset = batch.next_offset();
        if let Some(stamp) = stamp {
            self.log.contents_mut().stamp(required_offset - 1, stamp);
        }
        Ok(Appended { base_offset: batch.base_offset, required_offset, duplicate: false })
    }

    /// Whether a waiting request is finished for this partition, and with which error (R2.7);
    /// `None` while it waits.
    pub(crate) fn check_enough_replicas(
        &self,
        required_offset: Offset,
        acks: Acks,
        features: &Features,
    ) -> Option<ErrorCode> {
        let Some(leading) = &self.leading else { return Some(ErrorCode::NotLeaderOrFollower) };
        let all = leading.isr.committed.len();
        if let Some(wanted) = acks.count() {
            return (leading.with_records(required_offset) >= wanted).then_some(ErrorCode::None);
        }
        if !features.acks_all_waits_for_high_watermark {
            return (leading.with_records(required_offset) >= all).then_some(ErrorCode::None);
        }
        if self.log.high_watermark() < required_offset {
            return None;
        }
        let maximal_isr = leading.remotes.iter().filter(|remote| remote.in_maximal_isr).count() + 1;
        match self.effective_min_isr(features) <= maximal_isr {
            true => Some(ErrorCode::None),
            false => Some(ErrorCode::NotEnoughReplicasAfterAppend),
        }
    }

    /// Moves the high watermark if the rules allow (R4). Returns whether it rose.
    pub fn advance(&mut self, context: &Context<'_>) -> bool {
        self.leading.is_some() && self.maybe_increment_high_watermark(context)
    }
}
