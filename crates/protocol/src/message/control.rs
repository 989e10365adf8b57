//! What a controller in a broker says to brokers, and what they ask of it (before KRaft).

use crate::error_code::ErrorCode;
use crate::metadata::{BrokerRegistration, PartitionRegistration};
use crate::types::{BrokerEpoch, NodeId, PartitionId};
use std::rc::Rc;

/// A request of the controller to a broker (R7.2, R7.4).
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ControlRequest {
    pub controller: NodeId,
    /// Counts controllers; a request of an earlier one is refused.
    pub controller_epoch: i32,
    /// The registration of the receiver that is meant (KIP-380); -1 before 2.2.
    pub broker_epoch: BrokerEpoch,
    pub kind: ControlKind,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum ControlKind {
    /// Take up these roles; an epoch that is not newer than the replica's is passed over.
    LeaderAndIsr {
        partitions: Vec<(PartitionId, Rc<PartitionRegistration>)>,
        /// The leaders among them that live.
        leaders: Vec<BrokerRegistration>,
    },
    /// Know this of the cluster; it changes no role.
    UpdateMetadata {
        brokers: Vec<BrokerRegistration>,
        partitions: Vec<(PartitionId, Rc<PartitionRegistration>)>,
    },
    /// Stop to follow, and maybe delete the replicas.
    StopReplica { partitions: Vec<PartitionId>, delete: bool },
}

impl ControlKind {
    pub(crate) fn name(&self) -> &'static str {
        match self {
            ControlKind::LeaderAndIsr { .. } => "LeaderAndIsrRequest",
            ControlKind::UpdateMetadata { .. } => "UpdateMetadataRequest",
            ControlKind::StopReplica { .. } => "StopReplicaRequest",
        }
    }
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct ControlResponse {
    /// `StaleControllerEpoch` or `StaleBrokerEpoch`, or `None`.
    pub error: ErrorCode,
}

/// A broker asks the controller for leave to stop (R7.6).
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct ControlledShutdownRequest {
    pub broker: NodeId,
    /// Its registration (KIP-380).
    pub broker_epoch: BrokerEpoch,
}

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct ControlledShutdownResponse {
    pub error: ErrorCode,
    pub partitions_remaining: Vec<PartitionId>,
}
