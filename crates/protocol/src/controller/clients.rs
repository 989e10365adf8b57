//! A quorum without brokers serves producers itself: its log contains their records, as that of any
//! service built on Raft. No Kafka has this; it serves to compare Raft with Kafka's replication.

use super::{Controller, Outcome};
use crate::error_code::ErrorCode;
use crate::io::Outbox;
use crate::log::SequenceCheck;
use crate::message::{
    LeaderAndEpoch, Message, MetadataResponse, ProducePartition, ProducePartitionResponse,
    ProduceRequest, ProduceResponse,
};
use crate::metadata::MetadataRecord;
use crate::types::{PartitionId, RecordBatch, UNKNOWN_OFFSET};

impl Controller {
    /// Whoever leads the quorum leads all partitions.
    pub(super) fn describe_leader(&self) -> MetadataResponse {
        let mut response = self.image().describe();
        if let Some(voter) = self.voter_view() {
            let known = LeaderAndEpoch { leader: voter.leader, leader_epoch: voter.epoch };
            response.partitions.iter_mut().for_each(|(_, leader)| *leader = known);
        }
        response
    }

    /// Writes what is not in the log yet.
    pub(super) fn take_batches(&mut self, request: &ProduceRequest, out: &Outbox) -> Outcome {
        let taken = request.batches().map(|(ProducePartition { partition, batch }, runs)| {
            let producers = self.log.latest().producers.get(usize::from(partition.0));
            let check = producers.map_or(SequenceCheck::Append, |known| known.check(&batch));
            let error = match check {
                SequenceCheck::Refuse(error) => error,
                SequenceCheck::Duplicate { .. } => ErrorCode::None,
                SequenceCheck::Append => {
                    for run in runs {
                        let run = RecordBatch { base_offset: self.log.end_offset(), ..run.batch };
                        self.append(MetadataRecord::Batch(partition, run), None, out);
                    }
                    ErrorCode::None
                }
            };
            answer(partition, error)
        });
        let partitions = taken.collect();
        Outcome::Committed(ProduceResponse { partitions }.into())
    }
}

/// How a voter that does not lead answers a producer, or takes back the answer that waited.
pub(super) fn not_leader(partitions: impl Iterator<Item = PartitionId>) -> Message {
    let partitions = partitions.map(|id| answer(id, ErrorCode::NotLeaderOrFollower)).collect();
    ProduceResponse { partitions }.into()
}

fn answer(partition: PartitionId, error: ErrorCode) -> ProducePartitionResponse {
    let (base_offset, current_leader) = (UNKNOWN_OFFSET, None);
    ProducePartitionResponse { partition, error, base_offset, current_leader }
}
