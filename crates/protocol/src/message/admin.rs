//! Requests of an administrator.

use crate::error_code::ErrorCode;
use crate::metadata::{ConfigKey, ConfigResource};
use crate::topic::{Creation, Growth, TopicKey};
use crate::types::{NodeId, PartitionId, TopicId};

/// The kind of leader election (KIP-460).
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum ElectionType {
    /// The first replica of the assignment, if it is in sync.
    Preferred,
    /// Any live replica, for a partition without leader.
    Unclean,
}

/// What an administrator asks of the controller.
#[derive(Clone, PartialEq, Eq, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum AdminRequest {
    /// Elects a leader (R6.14).
    ElectLeaders {
        election_type: ElectionType,
        partitions: Vec<PartitionId>,
        /// Whether the request named no partition. Then those that need no election are left out of
        /// the response.
        all: bool,
    },
    /// Sets or (with `None`) deletes a setting.
    IncrementalAlterConfigs {
        resource: ConfigResource,
        key: ConfigKey,
        /// Its value; booleans are 0 and 1, times are microseconds.
        value: Option<i64>,
    },
    /// Moves replicas, or (with `None`) cancels a move (KIP-455, R6.40).
    AlterPartitionReassignments {
        partition: PartitionId,
        /// The replicas wanted, the preferred leader first.
        replicas: Option<Vec<NodeId>>,
    },
    CreateTopics(NewTopic),
    CreateTopic(Box<Creation>),
    CreatePartitions(Box<Growth>),
    DeleteTopic(TopicKey),
    Throttle(crate::throttle::Throttle),
    AlterConfigs(crate::metadata::Alteration),
}

impl AdminRequest {
    /// Kafka's names of the request and of its response.
    pub(crate) fn names(&self) -> (&'static str, &'static str) {
        match self {
            Self::ElectLeaders { .. } => ("ElectLeadersRequest", "ElectLeadersResponse"),
            Self::IncrementalAlterConfigs { .. } | Self::Throttle(_) | Self::AlterConfigs(_) => {
                ("IncrementalAlterConfigsRequest", "IncrementalAlterConfigsResponse")
            }
            Self::AlterPartitionReassignments { .. } => {
                ("AlterPartitionReassignmentsRequest", "AlterPartitionReassignmentsResponse")
            }
            Self::CreatePartitions(_) => ("CreatePartitionsRequest", "CreatePartitionsResponse"),
            Self::DeleteTopic(_) => ("DeleteTopicsRequest", "DeleteTopicsResponse"),
            Self::CreateTopics(_) | Self::CreateTopic(_) => {
                ("CreateTopicsRequest", "CreateTopicsResponse")
            }
        }
    }
}

/// A topic to be created. Its number and those of its partitions are given out by the world.
#[derive(Clone, PartialEq, Eq, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct NewTopic {
    pub topic: TopicId,
    pub partitions: Vec<PartitionId>,
    pub assignment: Assignment,
    pub configs: Vec<(ConfigKey, i64)>,
}

/// Where a new topic's replicas go.
#[derive(Clone, PartialEq, Eq, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum Assignment {
    /// As listed, a list a partition, the preferred leader first (R6.51).
    Manual(Vec<Vec<NodeId>>),
    /// Striped over the brokers (R6.50).
    Automatic {
        /// Replicas a partition; 0 (Kafka: -1) for the controller's `default.replication.factor`.
        replication_factor: u16,
    },
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct AdminResponse {
    pub error: ErrorCode,
}
