//! What voters ask each other.

use super::{Batch, RaftEpoch};
use crate::error_code::ErrorCode;
use crate::metadata::WrittenRecord;
use crate::types::{NodeId, Offset};

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum RaftRequest {
    /// Vote for the sender in `epoch`; with `pre_vote`, say whether you would in the next one.
    Vote { epoch: RaftEpoch, last_epoch: RaftEpoch, end_offset: Offset, pre_vote: bool },
    /// The sender leads in `epoch`.
    BeginQuorumEpoch { epoch: RaftEpoch },
    /// The sender resigned as leader. The first successor should start an election first.
    EndQuorumEpoch { epoch: RaftEpoch, successors: Vec<NodeId> },
    /// What comes next in the log?
    Fetch {
        epoch: RaftEpoch,
        fetch_offset: Offset,
        last_fetched_epoch: RaftEpoch,
        /// As far as the sender knows; an answer that moves it is not held back (KIP-1166).
        high_watermark: Option<Offset>,
    },
}

impl RaftRequest {
    /// Kafka's name of the request.
    pub(crate) fn name(&self) -> &'static str {
        match self {
            RaftRequest::Vote { .. } => "VoteRequest",
            RaftRequest::BeginQuorumEpoch { .. } => "BeginQuorumEpochRequest",
            RaftRequest::EndQuorumEpoch { .. } => "EndQuorumEpochRequest",
            RaftRequest::Fetch { .. } => "FetchRequest",
        }
    }
}

/// An answer, with what its sender knows of the epoch.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct RaftResponse {
    /// `FencedLeaderEpoch`, `UnknownLeaderEpoch`, `NotLeaderOrFollower` or `None`.
    pub error: ErrorCode,
    pub epoch: RaftEpoch,
    pub leader: Option<NodeId>,
    pub answer: RaftAnswer,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum RaftAnswer {
    Vote {
        granted: bool,
    },
    BeginQuorumEpoch,
    EndQuorumEpoch,
    Fetch {
        high_watermark: Option<Offset>,
        /// Where the leader's log ends in the newest epoch that both may share: cut there first.
        diverging: Option<(RaftEpoch, Offset)>,
        batches: Vec<Batch>,
    },
}

impl RaftResponse {
    /// The records that it brings.
    pub(crate) fn records(&self) -> impl Iterator<Item = &WrittenRecord> {
        let batches = match &self.answer {
            RaftAnswer::Fetch { batches, .. } => &batches[..],
            _ => &[],
        };
        batches.iter().flat_map(|batch| batch.records.iter())
    }

    /// Kafka's name of the response.
    pub(crate) fn name(&self) -> &'static str {
        match self.answer {
            RaftAnswer::Vote { .. } => "VoteResponse",
            RaftAnswer::BeginQuorumEpoch => "BeginQuorumEpochResponse",
            RaftAnswer::EndQuorumEpoch => "EndQuorumEpochResponse",
            RaftAnswer::Fetch { .. } => "FetchResponse",
        }
    }
}
