//! Requests to the coordinator of a transactional id.

use crate::error_code::ErrorCode;
use crate::time::Micros;
use crate::transaction::{Decision, Identity, TransactionKey};
use crate::types::{NodeId, PartitionId};

#[derive(Clone, PartialEq, Eq, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct TransactionRequest {
    pub key: TransactionKey,
    /// `None` from a producer that has only just started.
    pub producer: Option<Identity>,
    pub call: TransactionCall,
}

#[derive(Clone, PartialEq, Eq, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum TransactionCall {
    /// Any broker answers it.
    FindCoordinator,
    /// With the producer's `transaction.timeout.ms`.
    InitProducerId(Micros),
    /// From the producer or, with version 2, from a leader.
    AddPartitions(Vec<PartitionId>),
    /// With the partition of `__consumer_offsets` that holds the group.
    AddOffsets(PartitionId),
    /// A leader asks whether partitions belong to the open transaction.
    Verify(Vec<PartitionId>),
    End(Decision),
}

impl TransactionCall {
    /// Kafka's names of the request and of its response.
    pub(crate) fn names(&self) -> (&'static str, &'static str) {
        match self {
            Self::FindCoordinator => ("FindCoordinatorRequest", "FindCoordinatorResponse"),
            Self::InitProducerId(_) => ("InitProducerIdRequest", "InitProducerIdResponse"),
            Self::AddPartitions(_) | Self::Verify(_) => {
                ("AddPartitionsToTxnRequest", "AddPartitionsToTxnResponse")
            }
            Self::AddOffsets(_) => ("AddOffsetsToTxnRequest", "AddOffsetsToTxnResponse"),
            Self::End(_) => ("EndTxnRequest", "EndTxnResponse"),
        }
    }

    /// A response that holds nothing but an error code.
    pub(crate) fn response(&self, error: ErrorCode) -> TransactionResponse {
        TransactionResponse { name: self.names().1, error, producer: None, coordinator: None }
    }
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct TransactionResponse {
    pub name: &'static str,
    pub error: ErrorCode,
    /// What the producer calls itself from now on.
    pub producer: Option<Identity>,
    pub coordinator: Option<NodeId>,
}
