//! Where a consumer stands in a partition (classes `SubscriptionState`, `FetchPosition`).

use crate::client::BrokerIndex;
use crate::config::ConsumerConfig;
use crate::group::CommittedOffset;
use crate::message::ListOffsetsTimestamp;
use crate::time::{Micros, Time};
use crate::types::{LeaderEpoch, Offset, PartitionId, RecordBatch, UNKNOWN_EPOCH};
use std::collections::VecDeque;

/// The next offset to read, and by whose log it is meant (KIP-320).
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct FetchPosition {
    pub offset: Offset,
    /// Leader epoch of the last batch read; -1 if the position was not reached by reading.
    pub offset_epoch: LeaderEpoch,
    pub leader: Option<BrokerIndex>,
    pub leader_epoch: LeaderEpoch,
}

/// Whether the position can be read from (class `FetchState`).
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum FetchState {
    Fetching,
    /// Not until the leader has told where the position's epoch ends.
    AwaitValidation,
    /// The position is not valid: the log's start or end is to be asked for.
    AwaitReset(ListOffsetsTimestamp),
    /// The application got an error, and the partition is no longer read.
    Failed,
    /// Another member of the group has the partition, or nobody does.
    Unassigned,
    /// The coordinator has yet to tell the group's committed offset.
    AwaitCommitted,
}

#[derive(Clone, Debug)]
pub(super) struct Partition {
    pub id: PartitionId,
    pub position: FetchPosition,
    pub state: FetchState,
    pub retry_at: Time,
    /// The request of validation or reset in flight, and the position it is about.
    pub request: Option<(BrokerIndex, u32, FetchPosition)>,
    /// The follower to read from, and until when (KIP-392).
    pub preferred: Option<(BrokerIndex, Time)>,
    /// A member's records that wait for a poll. They begin at the position.
    pub buffer: VecDeque<RecordBatch>,
    /// Whether the position is a committed offset that the leader has yet to accept.
    pub resumes: bool,
    /// Whether a poll has returned records since the position was set.
    pub was_read: bool,
    /// When a fetch last brought records.
    pub last_read: Option<Time>,
    /// The position behind the last of the polled records, before any markers.
    pub after_record: Option<CommittedOffset>,
    /// What a member's next commit will say, and the offset of its last successful one.
    pub stored: Option<CommittedOffset>,
    pub committed: Option<Offset>,
}

impl Partition {
    /// Begins at offset 0, as after `seek`; or `at_latest`, as after `seekToEnd`.
    pub(crate) fn new(id: PartitionId, at_latest: bool) -> Partition {
        Partition {
            id,
            position: FetchPosition {
                offset: 0,
                offset_epoch: UNKNOWN_EPOCH,
                leader: None,
                leader_epoch: UNKNOWN_EPOCH,
            },
            state: match at_latest {
                true => FetchState::AwaitReset(ListOffsetsTimestamp::Latest),
                false => FetchState::Fetching,
            },
            retry_at: Time::ZERO,
            request: None,
            preferred: None,
            buffer: VecDeque::new(),
            resumes: false,
            was_read: false,
            last_read: None,
            after_record: None,
            stored: None,
            committed: None,
        }
    }

    /// Forgets all about the partition, which is no longer this member's.
    pub(crate) fn revoke(&mut self) {
        *self = Partition { state: FetchState::Unassigned, ..Partition::new(self.id, false) };
    }

    /// The position is about to jump: a commit must not say the old one.
    pub(crate) fn forget_progress(&mut self) {
        (self.resumes, self.was_read, self.stored) = (false, false, None);
        self.after_record = None;
    }

    /// The position, as a commit would say it.
    pub(crate) fn consumed(&self) -> CommittedOffset {
        let FetchPosition { offset, offset_epoch: leader_epoch, .. } = self.position;
        CommittedOffset { partition: self.id, offset, leader_epoch }
    }

    /// How far the polls have come, as the library counts for a commit (R11.14).
    pub(crate) fn progress(&self, config: &ConsumerConfig) -> Option<CommittedOffset> {
        if config.commits_past_markers { Some(self.consumed()) } else { self.after_record }
    }

    /// Compares the position with the leader that metadata name. A new leader or epoch calls for
    /// validation, unless the position has no epoch or nobody `checks` (R9.6).
    pub(crate) fn follow_leader(
        &mut self,
        leader: BrokerIndex,
        leader_epoch: LeaderEpoch,
        checks: bool,
    ) {
        let same =
            self.position.leader == Some(leader) && self.position.leader_epoch == leader_epoch;
        match self.state {
            FetchState::AwaitReset(_) | FetchState::Failed => return,
            FetchState::Unassigned | FetchState::AwaitCommitted => return,
            FetchState::Fetching | FetchState::AwaitValidation if same => return,
            FetchState::Fetching | FetchState::AwaitValidation => {}
        }
        self.position.leader = Some(leader);
        self.position.leader_epoch = leader_epoch;
        self.preferred = None;
        self.retry_at = Time::ZERO;
        self.request = None;
        let known = checks && self.position.offset_epoch >= 0 && leader_epoch >= 0;
        self.state = if known { FetchState::AwaitValidation } else { FetchState::Fetching };
    }

    /// Takes a position that needs no validation.
    pub(crate) fn seek(&mut self, position: FetchPosition) {
        debug_assert!(position.offset >= 0);
        self.position = position;
        self.buffer.clear();
        self.state = FetchState::Fetching;
        self.retry_at = Time::ZERO;
        self.request = None;
    }

    /// The position is not valid: it is to be set anew.
    pub(crate) fn await_reset(&mut self, timestamp: ListOffsetsTimestamp) {
        self.state = FetchState::AwaitReset(timestamp);
        self.forget_progress();
        self.buffer.clear();
        self.retry_at = Time::ZERO;
        self.request = None;
    }

    /// The application gets an error, and the partition is no longer read.
    pub(crate) fn fail(&mut self) {
        self.state = FetchState::Failed;
        self.forget_progress();
        self.buffer.clear();
        self.request = None;
    }

    /// The request of validation or reset was refused: another one in a while.
    pub(crate) fn refused(&mut self, now: Time, backoff: Micros) {
        self.request = None;
        self.retry_at = now + backoff;
    }
}
