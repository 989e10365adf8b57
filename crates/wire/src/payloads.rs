//! The bytes of record batches. Each is kept once, under the number of its first record, and is
//! never encoded again. Logs hold only that number.

use crate::batch::{CHECKSUM, LEADER_EPOCH, MAGIC, MAX_TIMESTAMP, PRODUCER_ID, RECORD_COUNT};
use crate::call::State;
use bytes::{Buf, BufMut, Bytes, BytesMut};
use highwater_protocol::{
    BATCH_OVERHEAD, BatchKind, NodeId, Offset, PartitionId, ProducerId, RecordBatch, UNKNOWN_EPOCH,
    UNKNOWN_OFFSET,
};
use highwater_sim::journal::Socket;
use kafka_protocol::records::{
    BatchDecodeInfo, Compression, RecordBatchEncoder, RecordEncodeOptions,
};
use std::collections::{BTreeMap, HashMap};
use std::hash::{DefaultHasher, Hasher};
use std::ops::Range;

/// Records of a run. Events count them in 32 bits.
pub(crate) const RECORDS_MAX: u64 = 2_000_000_000;

/// Batches of one producer and partition that a broker recognises when they come again.
const RETRIED_MAX: usize = 5;

#[derive(Default)]
pub(crate) struct Payloads {
    /// By the number of the first record.
    batches: BTreeMap<u64, Bytes>,
    /// How many records each partition has got; see [`first_value`].
    counts: HashMap<PartitionId, u64>,
    records: u64,
    /// The batches that a retry can repeat, by partition and [`identity`]: those of idempotent
    /// producers, and those that failed. Any other equal batch has records of its own.
    repeatable: HashMap<(PartitionId, u64), u64>,
    /// The last freed batches of each idempotent producer, with their numbers, descending.
    freed: HashMap<(PartitionId, i64), Vec<(Fingerprint, u64)>>,
    /// Batches without idempotence that wait for a response.
    unanswered: BTreeMap<u64, (Socket, PartitionId)>,
}

/// The number of a partition's first record. Its others follow, so that logs and the ledger can
/// join them into runs.
fn first_value(partition: PartitionId) -> u64 {
    u64::from(partition.0) << 32
}

impl Payloads {
    pub(crate) fn bytes(&self) -> u64 {
        self.batches.values().map(|bytes| bytes.len() as u64).sum()
    }

    pub(crate) fn records(&self) -> u64 {
        self.records
    }

    /// The batch that has a record, with the number of its first one.
    pub(crate) fn containing(&self, value: u64) -> Option<(u64, &Bytes)> {
        let (first, bytes) = self.batches.range(..=value).next_back()?;
        values(*first, bytes).contains(&value).then_some((*first, bytes))
    }

    /// Every batch that is kept, with the number of its first record.
    pub(crate) fn all(&self) -> impl Iterator<Item = (u64, &Bytes)> {
        self.batches.iter().map(|(first, bytes)| (*first, bytes))
    }

    /// Frees a partition's batches that lie below the number `end`, unless they are held. Returns
    /// whether any of them is.
    pub(crate) fn free(
        &mut self,
        id: PartitionId,
        end: u64,
        is_held: impl Fn(Range<u64>) -> bool,
    ) -> bool {
        let mut remains = false;
        let is_free = |first: &u64, bytes: &mut Bytes| {
            let own = values(*first, bytes);
            let (is_below, is_held) = (own.end <= end, is_held(own));
            remains |= is_below && is_held;
            is_below && !is_held
        };
        let freed = Vec::from_iter(self.batches.extract_if(first_value(id)..end, is_free));
        for (first, bytes) in freed.into_iter().rev() {
            let key = (id, identity(&bytes));
            if self.repeatable.get(&key) == Some(&first) {
                self.repeatable.remove(&key);
            }
            let producer @ 0.. = (&bytes[PRODUCER_ID..]).get_i64() else { continue };
            let latest = self.freed.entry((id, producer)).or_default();
            let place = latest.partition_point(|(_, own)| *own > first);
            if place < RETRIED_MAX && latest.get(place).is_none_or(|(_, own)| *own != first) {
                latest.insert(place, (fingerprint(&bytes), first));
                latest.truncate(RETRIED_MAX);
            }
        }
        remains
    }

    /// The number of the freed batch that these bytes repeat.
    fn freed_as(&self, bytes: &[u8], producer: (PartitionId, i64)) -> Option<u64> {
        let mut latest = self.freed.get(&producer)?.iter();
        let is_same = |(own, hash)| own == identity(bytes) && hash == fingerprint(bytes).1;
        latest.find(|(own, _)| is_same(*own)).map(|(_, first)| *first)
    }

    /// Keeps a batch whose header is valid, and returns what the brokers get in its place.
    pub(crate) fn add(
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
        let earlier = earlier.filter(|first| self.batches[first][compared..] == bytes[compared..]);
        let earlier = earlier.or_else(|| self.freed_as(&bytes, (partition, info.producer_id)));
        let first_value = earlier.unwrap_or_else(|| {
            let own = self.counts.entry(partition).or_default();
            self.records += u64::from(count);
            *own += u64::from(count);
            first_value(partition) + *own - u64::from(count)
        });
        // A slice would keep its whole frame.
        self.batches.entry(first_value).or_insert_with(|| Bytes::copy_from_slice(&bytes));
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
    pub(crate) fn sent(&mut self, batch: &RecordBatch, to: (Socket, PartitionId)) {
        if batch.producer_id == ProducerId::NONE {
            self.unanswered.insert(batch.first_value, to);
        }
    }

    pub(crate) fn answered(&mut self, first: u64, has_failed: bool) {
        if let Some((_, partition)) = self.unanswered.remove(&first).filter(|_| has_failed)
            && let Some(bytes) = self.batches.get(&first)
        {
            self.repeatable.insert((partition, identity(bytes)), first);
        }
    }

    pub(crate) fn closed(&mut self, socket: Socket) {
        let own = self.unanswered.iter().filter(|(_, to)| to.0 == socket).map(|(first, _)| *first);
        own.collect::<Vec<_>>().into_iter().for_each(|first| self.answered(first, true));
    }
}

/// The numbers of a batch's records.
fn values(first: u64, batch: &[u8]) -> Range<u64> {
    first..first + u64::from((&batch[RECORD_COUNT..]).get_u32())
}

/// A batch's [`identity`], and a hash of what an idempotent retry repeats.
type Fingerprint = (u64, u64);

fn fingerprint(batch: &[u8]) -> Fingerprint {
    let mut hasher = DefaultHasher::new();
    hasher.write(&batch[PRODUCER_ID..]);
    (identity(batch), hasher.finish())
}

/// A batch's producer id, epoch and sequence, or without idempotence its checksum.
fn identity(batch: &[u8]) -> u64 {
    match (&batch[PRODUCER_ID..]).get_i64() {
        ..=-1 => (&batch[CHECKSUM..]).get_u32().into(),
        // An id has only its last two bytes.
        _ => (&batch[PRODUCER_ID + 6..]).get_u64(),
    }
}

impl State {
    /// The bytes of a batch in a log, if they came from the program.
    fn payload(&self, batch: &RecordBatch) -> Option<&Bytes> {
        let is_own = Some(batch.producer) == self.run.program_node();
        self.payloads.containing(batch.first_value).filter(|_| is_own).map(|(_, bytes)| bytes)
    }

    /// Writes a batch as a consumer gets it. A leader sets two fields outside the checksum.
    pub(crate) fn write_batch(&self, batch: &RecordBatch, out: &mut BytesMut) {
        let Some(bytes) = self.payload(batch) else {
            let options = RecordEncodeOptions { version: 2, compression: Compression::None };
            let written = RecordBatchEncoder::encode(out, &self.made_up(batch), &options);
            return written.expect("the records are well formed");
        };
        // A log can start inside a batch, which is still served whole (R8.15).
        out.put_i64(batch.next_offset() - Offset::from((&bytes[RECORD_COUNT..]).get_i32()));
        out.put_slice(&bytes[8..LEADER_EPOCH]);
        out.put_i32(batch.leader_epoch);
        out.put_slice(&bytes[MAGIC..]);
    }

    pub(crate) fn max_timestamp(&self, batch: &RecordBatch) -> i64 {
        let scripted = || self.made_at(batch, batch.count - 1);
        self.payload(batch).map_or_else(scripted, |bytes| (&bytes[MAX_TIMESTAMP..]).get_i64())
    }
}
