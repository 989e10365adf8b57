//! Kafka's own topics, and what their records hold.

use crate::group::{self, OFFSETS_TOPIC};
use crate::transaction::{Decision, Identity, Transaction};
use crate::types::{BatchKind, LeaderEpoch, NodeId, RecordBatch, UNKNOWN_EPOCH, UNKNOWN_OFFSET};

/// The topic in which Kafka keeps the state of each transactional id.
pub const TRANSACTIONS_TOPIC: &str = "__transaction_state";

/// What a topic of Kafka's own is for. The leader of each partition is a coordinator.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum TopicRole {
    Offsets,
    Transactions,
}

impl TopicRole {
    pub const ALL: [TopicRole; 2] = [TopicRole::Offsets, TopicRole::Transactions];

    pub fn name(self) -> &'static str {
        match self {
            TopicRole::Offsets => OFFSETS_TOPIC,
            TopicRole::Transactions => TRANSACTIONS_TOPIC,
        }
    }

    pub fn of_name(name: &str) -> Option<TopicRole> {
        TopicRole::ALL.into_iter().find(|role| role.name() == name)
    }
}

/// What a coordinator writes in one batch.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum Content {
    Group(group::GroupId, group::Record),
    Transaction(Transaction),
}

/// Stands for the producer of a batch that a coordinator has written.
const COORDINATOR: NodeId = NodeId(u16::MAX);

/// Bytes of a coordinator's record, about those of a commit.
const SIZE: u32 = 60;

/// The marker that ends a producer's transaction in one partition.
pub fn marker(decision: Decision, of: Identity, coordinator_epoch: LeaderEpoch) -> RecordBatch {
    batch(BatchKind::Marker(decision), 1, coordinator_epoch.unsigned_abs().into(), Some(of))
}

/// A coordinator's batch of `count` records, in the name of a transaction's producer or of nobody.
pub(crate) fn batch(kind: BatchKind, count: u32, value: u64, of: Option<Identity>) -> RecordBatch {
    RecordBatch {
        base_offset: UNKNOWN_OFFSET,
        first_value: value,
        count,
        leader_epoch: UNKNOWN_EPOCH,
        base_sequence: -1,
        record_size: SIZE,
        producer: COORDINATOR,
        producer_epoch: of.map_or(-1, |it| it.epoch),
        producer_id: of.map(|it| it.id).unwrap_or_default(),
        kind,
        continues_batch: false,
    }
}
