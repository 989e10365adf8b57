//! Serving producers (`KafkaApis.handleProduceRequest`, `ReplicaManager.appendRecords`).

use super::Broker;
use super::purgatory::{DelayedPartition, DelayedProduce};
use crate::error_code::ErrorCode;
use crate::event::Event;
use crate::io::Outbox;
use crate::log::Stamp;
use crate::message::{
    Channel, ProducePartition, ProducePartitionResponse, ProduceRequest, ProduceResponse, RequestId,
};
use crate::one_or_many::OneOrMany;
use crate::partition::Appended;
use crate::types::{Acks, BatchKind, PartitionId, UNKNOWN_OFFSET};

impl Broker {
    /// `refused` has the partitions for which the transaction's coordinator has not agreed.
    pub(super) fn handle_produce(
        &mut self,
        to: RequestId,
        request: &ProduceRequest,
        refused: &[(PartitionId, ErrorCode)],
        out: &mut Outbox,
    ) {
        let cause = out.cause();
        let mut partitions = OneOrMany::default();
        for (produce, runs) in request.batches() {
            out.resume(cause);
            let refusal = refused.iter().find(|it| it.0 == produce.partition).map(|it| it.1);
            partitions.push(self.append_batch(&produce, runs, (request.acks, refusal), out));
        }
        let failed = |p: &DelayedPartition| !p.response.error.is_none();
        let waits = request.acks != Acks::Leader && !partitions.iter().all(failed);
        match request.acks {
            Acks::None => {
                if partitions.iter().any(failed) {
                    out.close(to.connection); // R2.6: the only way to tell
                    self.server.forget(to.connection);
                } else {
                    self.unmute(to.connection);
                }
            }
            acks if waits => {
                let expires = out.now() + request.timeout;
                self.park_produce(DelayedProduce { to, acks, expires, partitions }, out);
            }
            _ => {
                let partitions = partitions.iter().map(|p| p.response).collect();
                self.respond_to_produce(to, ProduceResponse { partitions }, out);
            }
        }
    }

    /// Markers are appended like any batch, but their response has a name of its own.
    #[inline(always)]
    pub(super) fn respond_to_produce(
        &mut self,
        to: RequestId,
        response: ProduceResponse,
        out: &mut Outbox,
    ) {
        match to.connection.channel {
            Channel::Transaction => self.respond(to, Box::new(response), out),
            _ => self.respond(to, response, out),
        }
    }

    /// Checks a batch's records, as far as they are known (R2.47).
    fn validate(
        &self,
        &ProducePartition { partition: id, batch }: &ProducePartition,
        out: &mut Outbox,
    ) -> Result<Option<Stamp>, ErrorCode> {
        let Some(summary) = out.summaries.take(id, &batch) else { return Ok(None) };
        let validator = self.partition(id).and_then(|own| self.known.validator(id, &own.settings));
        validator.map_or(Ok(None), |validator| validator.check(&summary, out.now()))
    }

    /// Appends one batch, steps 2 to 7 of R2.3.
    fn append_batch(
        &mut self,
        produce: &ProducePartition,
        runs: &[ProducePartition],
        (acks, refusal): (Acks, Option<ErrorCode>),
        out: &mut Outbox,
    ) -> DelayedPartition {
        let (id, producer) = (produce.partition, produce.batch.producer);
        let mut response = ProducePartitionResponse {
            partition: id,
            error: ErrorCode::None,
            base_offset: UNKNOWN_OFFSET,
            current_leader: None,
        };
        let lacks_room = self.lacks_room(id, std::slice::from_ref(&produce.batch), out.now());
        let validated = self.validate(produce, out);
        let hosted = self.partitions.get_mut(id);
        let features = &self.known.features;
        let known = acks.count().is_none_or(|count| count <= 1);
        let appended = match hosted {
            _ if !known && features.acks_are_all_one_or_none => Err(ErrorCode::InvalidRequiredAcks),
            Some(ref partition) if !partition.is_leader() => {
                response.current_leader = self.known.hint(partition);
                Err(ErrorCode::NotLeaderOrFollower)
            }
            Some(_) if refusal.is_some() => Err(refusal.unwrap_or_default()),
            Some(partition) => {
                let failing = lacks_room || !self.dirs[usize::from(partition.dir)].takes_writes();
                let intact = failing.then(|| Box::new(partition.log.clone()));
                let mut batch = produce.batch;
                if !features.duplicates_are_recognised && batch.kind == BatchKind::Data {
                    batch.producer_epoch = -1; // nothing is known of producers
                }
                let before = partition.log.log_end_offset();
                let appended = partition.append_runs(batch, runs, validated, acks, features);
                let writes = appended.is_ok_and(|appended| !appended.duplicate);
                if let Some(log) = intact.filter(|_| writes) {
                    partition.log = *log;
                    self.fail_write(id, out);
                    Err(ErrorCode::KafkaStorageError) // R8.10
                } else {
                    if writes {
                        partition.note_append(before, out.now());
                        let (end, count) = (partition.log.log_end_offset(), batch.count);
                        out.emit(Event::Appended { partition: id, end, count });
                        if let BatchKind::Marker(decision) = batch.kind {
                            self.transactions().verifier.note_marker(id, batch.producer_id);
                            self.note_marker_for_groups(id, (end, batch.producer_id, decision));
                        }
                        self.advance(id, out); // wakes who waits for it (R2.5)
                    }
                    appended
                }
            }
            None => Err(self.unknown_partition(id)),
        };
        match appended {
            Ok(Appended { base_offset, required_offset, duplicate }) => {
                if duplicate {
                    let base = base_offset;
                    out.emit(Event::DuplicateDropped { partition: id, producer, base });
                    // `Partition.appendRecordsToLeader` checks the high watermark after a duplicate
                    // batch too (R4.1).
                    self.advance(id, out);
                }
                response.base_offset = base_offset;
                DelayedPartition { required_offset, waiting: true, response }
            }
            Err(error) => {
                response.error = error;

                if produce.batch.kind.is_data() {
                    out.emit(Event::ProduceRefused { partition: id, producer, error });
                }
                DelayedPartition { required_offset: UNKNOWN_OFFSET, waiting: false, response }
            }
        }
    }

    /// After an attempted write, the high watermark may advance, and parked fetches may complete.
    pub(super) fn advance(&mut self, id: PartitionId, out: &mut Outbox) {
        let context = self.known.context(out.now());
        let partition = self.partitions.get_mut(id).expect("hosted");
        if partition.advance(&context) {
            let high_watermark = partition.log.high_watermark();
            out.emit(Event::HighWatermark { partition: id, high_watermark });
            self.complete_produces(id, out);
        }
        self.complete_fetches(id, out);
    }

    /// Why a partition that is not hosted here cannot be served.
    pub(super) fn unknown_partition(&self, partition: PartitionId) -> ErrorCode {
        if self.is_offline(partition) {
            return ErrorCode::KafkaStorageError; // R8.10
        }
        match self.known.image.partition(partition) {
            Some(_) => ErrorCode::NotLeaderOrFollower,
            None => ErrorCode::UnknownTopicOrPartition,
        }
    }
}
