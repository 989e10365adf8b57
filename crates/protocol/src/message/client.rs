//! Requests that clients and followers send to brokers.

use crate::error_code::ErrorCode;
use crate::log::Contents;
use crate::one_or_many::OneOrMany;
use crate::time::Micros;
use crate::transaction::TransactionKey;
use crate::types::{Acks, BrokerEpoch, LeaderEpoch, NodeId, Offset, PartitionId, RecordBatch};

/// Appends batches to partitions that the receiver leads. Carries no leader epoch (R2.2).
#[derive(Clone, PartialEq, Eq, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct ProduceRequest {
    pub acks: Acks,
    /// How long the broker may wait for replication (`request.timeout.ms` of the producer).
    pub timeout: Micros,
    /// At most one batch a partition. Base offset and leader epoch are the leader's to fill in.
    /// A batch of records with keys has an entry for each run of values.
    pub partitions: OneOrMany<ProducePartition>,
    /// The `transactional.id` of the producer.
    pub transaction: Option<TransactionKey>,
}

impl ProduceRequest {
    /// Each batch, with the count of all its records, and the runs that it consists of.
    pub(crate) fn batches(&self) -> impl Iterator<Item = (ProducePartition, &[ProducePartition])> {
        self.partitions.chunk_by(|_, next| next.batch.continues_batch).map(|runs| {
            let mut whole = runs[0];
            whole.batch.count = runs.iter().map(|run| run.batch.count).sum();
            (whole, runs)
        })
    }
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct ProducePartition {
    pub partition: PartitionId,
    pub batch: RecordBatch,
}

/// Outcome of a [`ProduceRequest`], a line a partition. With acks=0 none is sent (R2.6).
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ProduceResponse {
    /// Outcomes, in the request's order.
    pub partitions: OneOrMany<ProducePartitionResponse>,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct ProducePartitionResponse {
    pub partition: PartitionId,
    /// `None` when appended (and, with acks=all, committed).
    pub error: ErrorCode,
    /// Offset of the batch's first record, -1 on error.
    pub base_offset: Offset,
    /// The leader known to the answering broker when it is not the leader itself (KIP-951).
    pub current_leader: Option<LeaderAndEpoch>,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct LeaderAndEpoch {
    pub leader: Option<NodeId>,
    pub leader_epoch: LeaderEpoch,
}

/// Who fetches as a replica, and in which incarnation (KIP-903).
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct ReplicaState {
    pub replica_id: NodeId,
    /// Its broker epoch, -1 until it has registered.
    pub replica_epoch: BrokerEpoch,
}

/// What a consumer may read up to (`isolation.level`): the high watermark, or the last stable
/// offset.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum IsolationLevel {
    #[default]
    ReadUncommitted,
    ReadCommitted,
}

/// Reads records: from a follower for replication, from a consumer to read.
#[derive(Clone, PartialEq, Eq, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct FetchRequest {
    /// The follower that fetches; `None` for a consumer.
    pub replica: Option<ReplicaState>,
    /// How long the broker may hold the request while there is too little to return.
    pub max_wait: Micros,
    /// Least bytes to return before `max_wait` has passed.
    pub min_bytes: u32,
    /// Most bytes to return over all partitions.
    pub max_bytes: u32,
    /// Where a consumer's read ends.
    pub isolation: IsolationLevel,
    /// The consumer's rack, a number per distinct `client.rack` (KIP-392); `None` if not set.
    pub rack: Option<u16>,
    pub partitions: OneOrMany<FetchPartition>,
}

impl FetchRequest {
    /// The `rack` of a request before version 11, which has no field for one (R9.3).
    pub const WITHOUT_CLIENT_METADATA: u16 = u16::MAX;
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct FetchPartition {
    pub partition: PartitionId,
    pub fetch_offset: Offset,
    /// The follower's log start offset; -1 for a consumer.
    pub log_start_offset: Offset,
    /// The leader epoch known to the fetcher, -1 if none (KIP-320).
    pub current_leader_epoch: LeaderEpoch,
    /// Leader epoch of the last record the follower has, -1 if none (KIP-595).
    pub last_fetched_epoch: LeaderEpoch,
    pub max_bytes: u32,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct FetchResponse {
    pub partitions: OneOrMany<FetchPartitionResponse>,
}

/// A leader epoch and the offset after its last record (R1.5); -1 each where undefined.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct EpochEndOffset {
    /// The largest epoch not above the one asked for, -1 if none.
    pub leader_epoch: LeaderEpoch,
    /// Where it ends, exclusive, -1 if undefined.
    pub end_offset: Offset,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct FetchPartitionResponse {
    pub partition: PartitionId,
    /// `None` unless the fetch was refused.
    pub error: ErrorCode,
    /// The leader's high watermark from before this fetch's own contribution (R3.7).
    pub high_watermark: Offset,
    pub log_start_offset: Offset,
    /// Where the fetcher's log parts from the leader's: truncate first (R3.15).
    pub diverging_epoch: Option<EpochEndOffset>,
    /// A better informed broker's hint of the leader (KIP-951).
    pub current_leader: Option<LeaderAndEpoch>,
    /// The replica this consumer should read from instead (KIP-392).
    pub preferred_read_replica: Option<NodeId>,
    pub records: OneOrMany<RecordBatch>,
    /// What the records hold, if a coordinator has written them.
    pub contents: Contents,
}

impl FetchPartitionResponse {
    /// Nothing was read because of `error`.
    pub fn refused(partition: PartitionId, error: ErrorCode) -> FetchPartitionResponse {
        FetchPartitionResponse {
            partition,
            error,
            high_watermark: -1,
            log_start_offset: -1,
            diverging_epoch: None,
            current_leader: None,
            preferred_read_replica: None,
            records: OneOrMany::default(),
            contents: Contents::default(),
        }
    }

    /// Whether it tells something that must not wait for more records (R3.8).
    pub fn is_urgent(&self) -> bool {
        !self.error.is_none()
            || self.diverging_epoch.is_some()
            || self.preferred_read_replica.is_some()
    }
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum ListOffsetsTimestamp {
    /// -2: the log start offset.
    Earliest,
    /// -1: the high watermark for clients, the log end offset for replicas (R9.5).
    Latest,
    /// -1 with `read_committed`: the last stable offset (R11.7).
    LastStable,
    /// The first record from this time on, or else the high watermark (R9.7).
    Since(crate::time::Time),
}

/// Asks for the earliest or latest offset of a partition.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct ListOffsetsRequest {
    pub from_replica: bool,
    pub partition: PartitionId,
    /// The leader epoch known to the asker, -1 if none.
    pub current_leader_epoch: LeaderEpoch,
    pub timestamp: ListOffsetsTimestamp,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct ListOffsetsResponse {
    pub partition: PartitionId,
    pub error: ErrorCode,
    /// The offset, -1 on error.
    pub offset: Offset,
    /// The leader epoch at that offset, -1 if unknown.
    pub leader_epoch: LeaderEpoch,
}

/// Asks where a leader epoch ends (KIP-101, R3.17).
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct OffsetsForLeaderEpochRequest {
    pub partition: PartitionId,
    /// The leader epoch known to the asker, -1 if none.
    pub current_leader_epoch: LeaderEpoch,
    pub leader_epoch: LeaderEpoch,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct OffsetsForLeaderEpochResponse {
    pub partition: PartitionId,
    pub error: ErrorCode,
    /// The answer (R1.5).
    pub end: EpochEndOffset,
}

/// The first request of a client on a new connection: which versions does the broker speak? There
/// is one version here; what counts is that nothing else is sent before the answer (class
/// `NetworkClient`), so that a batch is never spent on a connection that cannot be opened.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct ApiVersionsRequest;

/// Answer to an [`ApiVersionsRequest`], given at once by every broker that listens.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct ApiVersionsResponse;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct MetadataRequest;

/// What the answering broker knows of the cluster.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct MetadataResponse {
    /// Unfenced brokers, ascending.
    pub brokers: Vec<NodeId>,
    pub partitions: Vec<(PartitionId, LeaderAndEpoch)>,
}
