//! Answers that change no log: offsets, epochs, and what a program asks any broker.

use super::Broker;
use crate::error_code::ErrorCode;
use crate::io::Outbox;
use crate::message::{
    EpochEndOffset, ListOffsetsRequest, ListOffsetsResponse, ListOffsetsTimestamp,
    OffsetsForLeaderEpochRequest, OffsetsForLeaderEpochResponse, RequestId,
};
use crate::partition::Partition;
use crate::program::{Query, QueryAnswer};
use crate::types::{PartitionId, UNKNOWN_EPOCH, UNKNOWN_OFFSET};

impl Broker {
    pub(super) fn led(&self, id: PartitionId, epoch: i32) -> Result<&Partition, ErrorCode> {
        let partition = self.partition(id).ok_or_else(|| self.unknown_partition(id))?;
        partition.check_leader_epoch(epoch, true)?;
        Ok(partition)
    }

    pub(super) fn handle_query(&mut self, to: RequestId, query: &Query, out: &mut Outbox) {
        let answer = match query {
            Query::Metadata => QueryAnswer::Metadata(self.known.image.clone()),
            Query::LogDirs => QueryAnswer::LogDirs(self.describe_log_dirs(out.now())),
            Query::Producers(id) => QueryAnswer::Producers(self.describe_producers(*id)),
            Query::Transactions(key) => {
                QueryAnswer::Transactions(self.describe_transactions(*key, out.now()))
            }
            Query::ProducerId => QueryAnswer::ProducerId(out.new_producer_id()),
            Query::Batches(request) => {
                let end = self.list_offsets(*request);
                let log = self.partition(request.partition).filter(|_| end.error.is_none());
                let read =
                    log.map(|it| it.log.read(it.log.log_start_offset(), end.offset, u64::MAX));
                let contents = log.map(|it| it.log.records().contents.clone()).unwrap_or_default();
                QueryAnswer::Batches(end, read.unwrap_or_default().to_vec(), contents)
            }
            Query::DeleteRecords(partitions, timeout) => {
                return self.delete_records(to, (partitions, *timeout), out);
            }
            Query::LastStableOffsets(all) => {
                let of = |id: &PartitionId| Some(self.partition(*id)?.log.last_stable_offset());
                QueryAnswer::LastStableOffsets(all.iter().map(of).collect())
            }
            Query::Groups => QueryAnswer::Groups(self.list_groups(out.now())),
            Query::Controller(_) | Query::Unawaited(_) => {
                return self.forward(to, query, out);
            }
        };
        self.respond(to, Box::new(answer), out);
    }

    /// ListOffsets (R9.5, KIP-207).
    pub(super) fn list_offsets(&self, request: ListOffsetsRequest) -> ListOffsetsResponse {
        let answer = self.led(request.partition, request.current_leader_epoch).and_then(|p| {
            let log = &p.log;
            let epoch_start = p.leading.as_ref().map_or(0, |leading| leading.epoch_start);
            let waits = self.known.features.latest_offset_waits_for_epoch_start;
            let offset = match request.timestamp {
                ListOffsetsTimestamp::Earliest => {
                    let first = log.epochs().entries().first();
                    let epoch = first.map_or(p.leader_epoch, |(epoch, _)| *epoch);
                    return Ok((log.log_start_offset(), epoch));
                }
                ListOffsetsTimestamp::Latest if request.from_replica => log.log_end_offset(),
                _ if waits && epoch_start > log.high_watermark() => {
                    return Err(ErrorCode::OffsetNotAvailable);
                }
                ListOffsetsTimestamp::Latest => log.high_watermark(),
                ListOffsetsTimestamp::LastStable => log.last_stable_offset(),
                ListOffsetsTimestamp::Since(time) => {
                    let first = log.segments.first_since(time).unwrap_or(log.high_watermark());
                    first.min(log.high_watermark()).max(log.log_start_offset())
                }
            };
            Ok((offset, p.leader_epoch))
        });
        let (offset, leader_epoch) = answer.unwrap_or((UNKNOWN_OFFSET, UNKNOWN_EPOCH));
        let error = answer.err().unwrap_or_default();
        ListOffsetsResponse { partition: request.partition, error, offset, leader_epoch }
    }

    /// OffsetsForLeaderEpoch (R3.17).
    pub(super) fn offsets_for_leader_epoch(
        &self,
        request: OffsetsForLeaderEpochRequest,
    ) -> OffsetsForLeaderEpochResponse {
        let answer = self
            .led(request.partition, request.current_leader_epoch)
            .map(|p| p.log.end_offset_for_epoch(request.leader_epoch));
        let undefined = EpochEndOffset { leader_epoch: UNKNOWN_EPOCH, end_offset: UNKNOWN_OFFSET };
        OffsetsForLeaderEpochResponse {
            partition: request.partition,
            error: answer.err().unwrap_or_default(),
            end: answer.unwrap_or(undefined),
        }
    }
}
