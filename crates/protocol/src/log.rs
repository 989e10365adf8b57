//! One replica's log and what Kafka keeps beside it.

mod batch_starts;
mod batch_store;
mod contents;
mod leader_epoch_cache;
mod newest;
mod producer_state;
mod records;
mod segments;
mod unified;
mod validator;

pub use contents::Contents;
pub(crate) use leader_epoch_cache::LeaderEpochCache;
pub(crate) use producer_state::ProducerStates;
pub(crate) use producer_state::SequenceCheck;
pub use records::Records;
pub use segments::Retention;
pub(crate) use segments::Segments;
pub use unified::UnifiedLog;
pub(crate) use validator::Summaries;
pub use validator::{BatchSummary, Defect};
pub(crate) use validator::{Stamp, Validator};

/// Records whose values and sequences are numbered like their offsets.
#[cfg(test)]
fn batch(base_offset: crate::types::Offset, count: u32) -> crate::types::RecordBatch {
    crate::types::RecordBatch {
        base_offset,
        first_value: base_offset as u64,
        count,
        leader_epoch: 0,
        base_sequence: base_offset as i32,
        record_size: 100,
        producer: crate::types::NodeId(1000),
        producer_epoch: 0,
        ..Default::default()
    }
}
