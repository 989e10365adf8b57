//! The bytes of record batches. Each is kept once, under the number of its first record, and is
//! never encoded again. Logs hold only that number.

use crate::call::State;
use bytes::{Buf, BufMut, Bytes, BytesMut};
use highwater_protocol::transaction::Decision;
use highwater_protocol::{
    BATCH_OVERHEAD, BatchKind, NodeId, Offset, PartitionId, ProducerId, RecordBatch, UNKNOWN_EPOCH,
    UNKNOWN_OFFSET,
};
use highwater_sim::journal::Socket;
use kafka_protocol::ResponseError;
use kafka_protocol::records::{
    BatchDecodeInfo, Compression, Record, RecordBatchDecoder, RecordBatchEncoder,
    RecordEncodeOptions, TimestampType,
};
use std::collections::{BTreeMap, HashMap};

/// Records of a run. Events count them in 32 bits.
pub(crate) const RECORDS_MAX: u64 = 2_000_000_000;
/// Records of a batch: the most that librdkafka allows. A compressed batch can claim any number.
const COUNT_MAX: i32 = 1_000_000;

/// Where fields begin in a batch's header. The checksum covers what follows it.
const LEADER_EPOCH: usize = 12;
const MAGIC: usize = 16;
const CHECKSUM: usize = 17;
const LAST_OFFSET_DELTA: usize = 23;
const MAX_TIMESTAMP: usize = 35;
const PRODUCER_ID: usize = 43;

#[derive(Default)]
pub(crate) struct Payloads {
    /// Ascending by the number of the first record.
    batches: Vec<(u64, Bytes)>,
    next: u64,
    bytes: u64,
    /// The batches that a retry can repeat, by partition and [`identity`]: those of idempotent
    /// producers, and those that failed. Any other equal batch has records of its own.
    repeatable: HashMap<(PartitionId, u64), u64>,
    /// Batches without idempotence that wait for a response.
    unanswered: BTreeMap<u64, (Socket, PartitionId)>,
}

/// Bytes of a batch's entries in the tables.
const ENTRY: u64 = 100;

impl Payloads {
    pub fn bytes(&self) -> u64 {
        self.bytes
    }

    pub fn records(&self) -> u64 {
        self.next
    }

    fn get(&self, first: u64) -> &Bytes {
        &self.batches[self.batches.partition_point(|(own, _)| *own < first)].1
    }

    /// Keeps a batch that has passed [`check`], and returns what the brokers get in its place.
    pub fn add(
        &mut self,
        (bytes, info): (Bytes, BatchDecodeInfo),
        (producer, partition): (NodeId, PartitionId),
    ) -> RecordBatch {
        let (key, count) = ((partition, identity(&bytes)), info.record_count.unsigned_abs());
        let record_size = (bytes.len() as u32 - BATCH_OVERHEAD) / count;
        let earlier = self.repeatable.remove(&key);
        let is_idempotent = info.producer_id >= 0;
        // KafkaJS gives a retry new timestamps. It is the same batch, and keeps the first ones.
        let compared = if is_idempotent { PRODUCER_ID } else { CHECKSUM };
        let earlier = earlier.filter(|first| self.get(*first)[compared..] == bytes[compared..]);
        let first_value = earlier.unwrap_or_else(|| {
            // A slice would keep its whole frame.
            self.batches.push((self.next, Bytes::copy_from_slice(&bytes)));
            self.bytes += ENTRY + bytes.len() as u64;
            self.next += u64::from(count);
            self.next - u64::from(count)
        });
        if is_idempotent {
            self.repeatable.insert(key, first_value);
        }
        RecordBatch {
            base_offset: UNKNOWN_OFFSET,
            first_value,
            count,
            leader_epoch: UNKNOWN_EPOCH,
            base_sequence: if is_idempotent { info.base_sequence } else { -1 },
            record_size,
            producer,
            producer_epoch: if is_idempotent { info.producer_epoch } else { -1 },
            producer_id: ProducerId(info.producer_id.try_into().unwrap_or(0)),
            kind: if info.transactional { BatchKind::Transactional } else { BatchKind::Data },
            continues_batch: false,
        }
    }

    /// A batch waits for a response.
    pub fn sent(&mut self, batch: &RecordBatch, to: (Socket, PartitionId)) {
        if batch.producer_id == ProducerId::NONE {
            self.unanswered.insert(batch.first_value, to);
        }
    }

    pub fn answered(&mut self, first: u64, has_failed: bool) {
        if let Some((_, partition)) = self.unanswered.remove(&first).filter(|_| has_failed) {
            self.repeatable.insert((partition, identity(self.get(first))), first);
        }
    }

    pub fn closed(&mut self, socket: Socket) {
        let own = self.unanswered.iter().filter(|(_, to)| to.0 == socket).map(|(first, _)| *first);
        own.collect::<Vec<_>>().into_iter().for_each(|first| self.answered(first, true));
    }
}

/// A batch's producer id, epoch and sequence, or without idempotence its checksum.
fn identity(batch: &[u8]) -> u64 {
    match (&batch[PRODUCER_ID..]).get_i64() {
        ..=-1 => (&batch[CHECKSUM..]).get_u32().into(),
        // An id has only its last two bytes.
        _ => (&batch[PRODUCER_ID + 6..]).get_u64(),
    }
}

/// The one batch that a request has for a partition, as a leader checks it (class `LogValidator`).
/// The records within are not read.
pub(crate) fn check(bytes: Bytes) -> Result<(Bytes, BatchDecodeInfo), ResponseError> {
    if bytes.get(MAGIC) != Some(&2) {
        return Err(ResponseError::InvalidRecord);
    }
    let mut rest = bytes.clone();
    let all = RecordBatchDecoder::decode_batch_info(&mut rest);
    let all = all.map_err(|_| ResponseError::CorruptMessage)?;
    let (Ok([info]), true) = (<[_; 1]>::try_from(all), rest.is_empty()) else {
        return Err(ResponseError::InvalidRecord);
    };
    let has_producer = match info.producer_id {
        ..=-1 => !info.transactional,
        1..=0xffff => info.producer_epoch >= 0 && info.base_sequence >= 0,
        _ => return Err(ResponseError::UnknownProducerId),
    };
    let is_whole = (1..=COUNT_MAX).contains(&info.record_count)
        && (&bytes[LAST_OFFSET_DELTA..]).get_i32() == info.record_count - 1;
    let is_valid = has_producer && is_whole && !info.control;
    is_valid.then_some((bytes, info)).ok_or(ResponseError::InvalidRecord)
}

impl State {
    /// The bytes of a batch in a log, if they came from the program.
    fn payload(&self, batch: &RecordBatch) -> Option<&Bytes> {
        let is_own = Some(batch.producer) == self.run.program_node();
        is_own.then(|| self.payloads.get(batch.first_value))
    }

    /// Writes a batch as a consumer gets it. A leader sets two fields outside the checksum.
    pub fn write_batch(&self, batch: &RecordBatch, out: &mut BytesMut) {
        let Some(bytes) = self.payload(batch) else {
            let options = RecordEncodeOptions { version: 2, compression: Compression::None };
            let written = RecordBatchEncoder::encode(out, &self.made_up(batch), &options);
            return written.expect("the records are well formed");
        };
        out.put_i64(batch.base_offset);
        out.put_slice(&bytes[8..LEADER_EPOCH]);
        out.put_i32(batch.leader_epoch);
        out.put_slice(&bytes[MAGIC..]);
    }

    /// A marker, or the records of one of the script's producers: `web 0`, `web 1` and so on.
    fn made_up(&self, batch: &RecordBatch) -> Vec<Record> {
        let producer = self.run.producer_index(batch.producer);
        let name = producer.map_or("", |index| &self.run.schedule().producers[index].name);
        let has_id = batch.producer_id != ProducerId::NONE;
        let record = |index: u32| {
            let value = batch.first_value + u64::from(index);
            let (key, value): (Option<Bytes>, Bytes) = match batch.kind {
                // Each begins with its version. The value is the epoch of the coordinator.
                BatchKind::Marker(decision) => (
                    Some(vec![0, 0, 0, u8::from(decision == Decision::Commit)].into()),
                    value.to_be_bytes()[2..].to_vec().into(),
                ),
                _ => (None, format!("{name} {value}").into()),
            };
            Record {
                transactional: batch.kind != BatchKind::Data,
                control: key.is_some(),
                delete_horizon: false,
                partition_leader_epoch: batch.leader_epoch,
                producer_id: if has_id { batch.producer_id.0.into() } else { -1 },
                producer_epoch: if has_id { batch.producer_epoch } else { -1 },
                timestamp_type: TimestampType::Creation,
                offset: batch.base_offset + Offset::from(index),
                sequence: (if has_id { batch.base_sequence } else { -1 })
                    .wrapping_add_unsigned(index),
                timestamp: self.made,
                key,
                value: Some(value),
                headers: Default::default(),
            }
        };
        (0..batch.count).map(record).collect()
    }

    pub fn max_timestamp(&self, batch: &RecordBatch) -> i64 {
        self.payload(batch).map_or(self.made, |bytes| (&bytes[MAX_TIMESTAMP..]).get_i64())
    }

    /// The offset and the timestamp of a batch's first record from `time` on. Nothing is
    /// decompressed, so in a compressed batch that is its first record.
    pub fn first_from(&self, batch: &RecordBatch, time: i64) -> (Offset, i64) {
        let set =
            self.payload(batch).and_then(|it| RecordBatchDecoder::decode(&mut it.clone()).ok());
        let mut records = (batch.base_offset..).zip(set.into_iter().flat_map(|set| set.records));
        let found = records.find(|(_, record)| record.timestamp >= time);
        found.map_or((batch.base_offset, self.max_timestamp(batch)), |(at, it)| (at, it.timestamp))
    }
}
