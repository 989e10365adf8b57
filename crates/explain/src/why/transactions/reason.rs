//! The reasons that have to do with transactions, outputs and order, as data.

use crate::why::explanation::named;
use highwater_protocol::transaction::Decision;
use highwater_protocol::{ErrorCode, NodeId, PartitionId};

named! {
    /// `state` is always a transactional id's partition of `__transaction_state`.
    #[derive(Clone, Copy, PartialEq, Eq, Debug)]
    pub enum InTransaction {
        /// A new leader of that partition lacked records that had been committed (R11.6).
        StateLost { state: PartitionId, coordinator: NodeId },
        /// A new leader had a transaction's records, but not its marker.
        MarkerLost { leader: NodeId },
        /// No coordinator knows of the transaction any more (R11.5).
        NoMarkerComes,
        /// The marker of a later transaction decided these records too (R11.7).
        DecidedByNext { decision: Decision },
        /// The coordinator took a decision that the application had not asked for (R11.9).
        LateRequest { decision: Decision },
        /// The records were appended after their transaction had ended (R11.4).
        LateWrite,
        TransactionTimedOut,
        /// Another process took over the transactional id (R11.2).
        TakenOver,
        /// The application got an error (R11.5).
        TransactionFailed { client: NodeId, error: ErrorCode },
        ReadsUncommitted,
        /// A member went on after an abort (R11.8).
        NoRewind,
        /// Offsets and output were not committed together (R11.8).
        OffsetsApart,
        /// A batch was sent again after a later one.
        Overtaken { producer: NodeId },
        /// The coordinator sent no marker to a partition without a leader (R11.10).
        MarkerSkipped { coordinator: NodeId, partition: PartitionId },
        /// This and the next four are rules of a library (R11.14). It hands out aborted records.
        NoAbortFilter { library: &'static str },
        /// It sends offsets without the member's generation.
        NoGeneration { library: &'static str },
        /// It starts from offsets that an open transaction may still change.
        UnstableOffsets { library: &'static str },
        /// It gives up when the leader lacks acknowledged records.
        StopsAtGap { library: &'static str },
        /// It went on with the next poll after its producer was fenced.
        PollDropped,
        /// A member waits for a commit after at most so many records (R11.8).
        TransactionPerPoll { records: u32 },
    }
}

impl InTransaction {
    pub(in crate::why) fn rules(&self) -> &'static [&'static str] {
        use InTransaction::*;
        match self {
            TakenOver => &["R11.2"],
            TransactionTimedOut => &["R11.3"],
            LateWrite => &["R11.4"],
            NoMarkerComes | TransactionFailed { .. } => &["R11.5"],
            StateLost { .. } => &["R11.6"],
            MarkerLost { .. } | DecidedByNext { .. } | ReadsUncommitted => &["R11.7"],
            NoRewind | OffsetsApart | TransactionPerPoll { .. } => &["R11.8"],
            LateRequest { .. } => &["R11.9"],
            MarkerSkipped { .. } => &["R11.10"],
            NoAbortFilter { .. }
            | NoGeneration { .. }
            | UnstableOffsets { .. }
            | StopsAtGap { .. }
            | PollDropped => &["R11.14"],
            Overtaken { .. } => &[],
        }
    }

    pub(in crate::why) fn kips(&self) -> &'static [u16] {
        match self {
            InTransaction::LateRequest { .. } | InTransaction::LateWrite => &[890],
            _ => &[98],
        }
    }
}
