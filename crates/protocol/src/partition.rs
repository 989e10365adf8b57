//! One partition on one broker: its log and the role the broker plays for it (class `Partition`).

mod fetch;
mod follower;
mod high_watermark;
mod isr;
mod leader;
mod remote_replica;

pub use fetch::FollowerFetch;
pub(crate) use follower::TruncationStep;
pub use isr::IsrAnswer;
pub(crate) use isr::IsrState;
pub use leader::Appended;
pub(crate) use leader::LeaderState;
pub(crate) use remote_replica::RemoteReplica;

use crate::config::Features;
use crate::log::{Retention, UnifiedLog};
use crate::message::LeaderAndEpoch;
use crate::metadata::{MetadataImage, PartitionRegistration};
use crate::time::{Micros, Time};
use crate::types::{LeaderEpoch, NodeId, Offset, PartitionEpoch, PartitionId};

/// What a partition needs to know of its broker to follow a rule.
#[derive(Clone, Copy, Debug)]
pub struct Context<'a> {
    pub broker: NodeId,
    /// What the broker knows of the cluster (its metadata cache).
    pub image: &'a MetadataImage,
    pub features: &'a Features,
    pub replica_lag_time_max: Micros,
    pub replica_lag_max_messages: u64,
    pub now: Time,
}

/// A replica as the broker holds it.
///
/// Invariants: `leading` is there exactly while this broker believes that it leads, and then
/// `leader` names this broker; the leader's log has an epoch entry for its epoch unless nothing
/// was written before a later epoch began at the same offset.
#[derive(Clone, Debug, Default)]
pub struct Partition {
    pub id: PartitionId,
    /// Where its log is: the place of the directory in the broker's `log.dirs`.
    pub dir: u8,
    pub log: UnifiedLog,
    pub leader: Option<NodeId>,
    /// In which epoch; -1 before the first metadata.
    pub leader_epoch: LeaderEpoch,
    /// Version of the registration applied last; -1 before the first.
    pub partition_epoch: PartitionEpoch,
    pub leading: Option<LeaderState>,
    pub settings: TopicSettings,
    /// The size of the ISR and the effective `min.insync.replicas` when the high watermark last
    /// rose, for inspection.
    pub isr_when_risen: (usize, usize),
    /// When the log was flushed last, or opened.
    pub flushed_at: Time,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct TopicSettings {
    /// `min.insync.replicas`, before the cap of R2.3.
    pub min_insync_replicas: u16,
    pub flush_messages: u64,
    /// `flush.ms`.
    pub flush_interval: Micros,
    /// `None` if the broker doesn't keep track of segments.
    pub retention: Option<Retention>,
    pub max_message_bytes: u64,
}

impl Default for TopicSettings {
    fn default() -> Self {
        TopicSettings {
            min_insync_replicas: 1,
            flush_messages: u64::MAX,
            flush_interval: Micros::FOREVER,
            retention: None,
            max_message_bytes: u64::MAX,
        }
    }
}

impl Partition {
    pub fn new(id: PartitionId, log: UnifiedLog) -> Partition {
        Partition { id, log, leader_epoch: -1, partition_epoch: -1, ..Default::default() }
    }

    /// Whether this broker believes that it leads.
    pub fn is_leader(&self) -> bool {
        self.leading.is_some()
    }

    /// Who leads, for hints to clients (KIP-951).
    pub(crate) fn leader_and_epoch(&self) -> LeaderAndEpoch {
        LeaderAndEpoch { leader: self.leader, leader_epoch: self.leader_epoch }
    }

    /// Becomes leader, or applies changes as the leader (R1.10). Returns whether the leader epoch
    /// is new, and whether the high watermark rose.
    pub fn make_leader(
        &mut self,
        registration: &PartitionRegistration,
        context: &Context<'_>,
    ) -> RoleChange {
        assert_eq!(registration.leader, Some(context.broker), "we are the leader");
        if registration.partition_epoch < self.partition_epoch {
            return RoleChange::default(); // R1.9
        }
        let was_leader = self.leading.is_some();
        let new_epoch = registration.leader_epoch > self.leader_epoch;
        let nothing_new = registration.partition_epoch == self.partition_epoch;
        let leading = self.leading.get_or_insert_with(LeaderState::default);
        let keeps = nothing_new && !new_epoch && context.features.known_metadata_keep_proposal;
        let kept = leading.isr.pending.take_if(|_| keeps);
        let forgotten = leading.isr.joining().filter(|_| nothing_new);
        leading.assign(registration, context.broker);
        if kept.is_some() {
            leading.set_isr(registration.isr.clone(), kept);
        }
        if new_epoch {
            if context.features.epoch_entry_on_election {
                self.log.start_epoch(registration.leader_epoch);
            }
            let end = self.log.log_end_offset();
            leading.epoch_start = end;
            for replica in &mut leading.remotes {
                let in_isr = registration.isr.contains(&replica.broker);
                replica.reset(in_isr, was_leader, end, context.now);
            }
        }
        self.leader_epoch = registration.leader_epoch;
        self.partition_epoch = registration.partition_epoch;
        self.leader = registration.leader;
        let high_watermark_rose = self.maybe_increment_high_watermark(context);
        self.assert_invariants();
        RoleChange { new_epoch, high_watermark_rose, forgotten }
    }

    /// Becomes a follower, or applies changes as a follower (R1.11).
    pub fn make_follower(&mut self, registration: &PartitionRegistration) -> RoleChange {
        if registration.partition_epoch < self.partition_epoch {
            return RoleChange::default(); // R1.9
        }
        let new_epoch = registration.leader_epoch > self.leader_epoch;
        self.leading = None;
        self.leader = registration.leader;
        self.leader_epoch = registration.leader_epoch;
        self.partition_epoch = registration.partition_epoch;
        self.assert_invariants();
        RoleChange { new_epoch, ..RoleChange::default() }
    }

    /// After an append: whether it was flushed at once (`flush.messages`).
    pub(crate) fn note_flush(&mut self, now: Time) {
        if self.log.flushed_offset() == self.log.log_end_offset() {
            self.flushed_at = now;
        }
    }

    /// After an append to a log that ended at `start`: notes the flush and the segment.
    pub(crate) fn note_append(&mut self, start: Offset, now: Time) {
        self.note_flush(now);
        if let Some(retention) = &self.settings.retention {
            self.log.note_segment(start, now, retention);
        }
    }

    /// Checked after every change of role and in tests.
    pub(crate) fn assert_invariants(&self) {
        if let Some(leading) = &self.leading {
            leading.assert_invariants();
            assert!(self.leader_epoch >= 0, "a leader has an epoch");
            assert!(leading.epoch_start <= self.log.log_end_offset(), "an epoch starts in the log");
        }
    }
}

#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct RoleChange {
    pub new_epoch: bool,
    pub high_watermark_rose: bool,
    /// The replica that the leader had proposed to add to the ISR, if metadata without changes have
    /// cancelled the proposal (R1.10).
    pub forgotten: Option<NodeId>,
}
