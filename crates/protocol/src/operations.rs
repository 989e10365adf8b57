//! What an operator's tools ask about a cluster, and what they are told.

use crate::error_code::ErrorCode;
use crate::message::{AdminRequest, ElectionType};
use crate::metadata::PartitionRegistration;
use crate::raft::RaftEpoch;
use crate::time::Time;
use crate::transaction::Identity;
use crate::types::{NodeId, Offset, PartitionId, RecordBatch};
use std::rc::Rc;

/// A request that a broker forwards, and whose response says more than one error (R6.71, R6.72).
#[derive(Clone, PartialEq, Eq, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum ControllerQuery {
    /// Several parts of one request, such as its topics. They are committed together.
    Changes(Vec<AdminRequest>),
    /// In these partitions, or else wherever it is needed.
    Elect(ElectionType, Option<Vec<PartitionId>>),
    Reassign {
        /// A partition without a target has its reassignment cancelled.
        targets: Vec<(PartitionId, Option<Vec<NodeId>>)>,
        keeps_replication_factor: bool,
    },
    Reassignments,
    Quorum,
}

impl ControllerQuery {
    /// Kafka's names of the request and of its response.
    pub(crate) fn names(&self) -> (&'static str, &'static str) {
        match self {
            Self::Changes(all) => all.first().map(AdminRequest::names).unwrap_or_default(),
            Self::Elect(..) => ("ElectLeadersRequest", "ElectLeadersResponse"),
            Self::Reassign { .. } => {
                ("AlterPartitionReassignmentsRequest", "AlterPartitionReassignmentsResponse")
            }
            Self::Reassignments => {
                ("ListPartitionReassignmentsRequest", "ListPartitionReassignmentsResponse")
            }
            Self::Quorum => ("DescribeQuorumRequest", "DescribeQuorumResponse"),
        }
    }
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum ControllerAnswer {
    /// One for each change.
    Errors(Vec<ErrorCode>),
    /// In the order of the request.
    Results(Vec<(PartitionId, ErrorCode)>),
    Reassignments(Vec<(PartitionId, Rc<PartitionRegistration>)>),
    Quorum(QuorumDescription),
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct QuorumDescription {
    pub leader: NodeId,
    pub epoch: RaftEpoch,
    pub high_watermark: Offset,
    pub voters: Vec<Progress>,
    pub observers: Vec<Progress>,
}

/// What the active controller knows of one copy of the metadata log.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Progress {
    pub id: NodeId,
    /// Everything below is in its log.
    pub end: Option<Offset>,
    pub fetched: Option<Time>,
    /// When it last fetched from the end of the log.
    pub caught_up: Option<Time>,
}

impl Progress {
    pub(crate) fn new(id: NodeId) -> Progress {
        Progress { id, end: None, fetched: None, caught_up: None }
    }

    pub(crate) fn note_fetch(&mut self, now: Time, offset: Offset, log_end: Offset) {
        (self.end, self.fetched) = (Some(offset), Some(now));
        if offset >= log_end {
            self.caught_up = Some(now);
        }
    }
}

/// A log directory that is online.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct LogDirDescription {
    /// The bytes of each log.
    pub logs: Vec<(PartitionId, u64)>,
    /// `None` on a disk without a size.
    pub total_bytes: Option<u64>,
    pub usable_bytes: Option<u64>,
}

/// What a replica knows of a producer.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct ProducerDescription {
    pub producer: Identity,
    /// -1 if its epoch has no batch yet.
    pub last_sequence: i32,
    /// Of its last marker; -1 without one.
    pub coordinator_epoch: i32,
    /// The first offset of its open transaction.
    pub open: Option<Offset>,
    /// Its last batch of an application's records, unless that is deleted.
    pub last_batch: Option<RecordBatch>,
}
