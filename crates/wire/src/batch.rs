//! Reading the bytes of a record batch (classes `DefaultRecordBatch`, `DefaultRecord`). The codec's
//! own reader copies each record's headers, and accepts bytes that are left over.

mod codecs;

use bytes::{Buf, BufMut, Bytes};
use highwater_protocol::log::{BatchSummary, Defect};
use highwater_protocol::{BATCH_OVERHEAD, Offset};
use kafka_protocol::ResponseError;
use kafka_protocol::records::{BatchDecodeInfo, RecordBatchDecoder};

/// Bytes that the batches of one request may have once they are decompressed.
pub(crate) const DECOMPRESSED_MAX: usize = 100 << 20;
/// Records of a batch: the most that librdkafka allows.
const COUNT_MAX: i32 = 1_000_000;

/// Where fields begin in a batch's header. The checksum covers what follows it.
pub(crate) const LEADER_EPOCH: usize = 12;
pub(crate) const MAGIC: usize = 16;
pub(crate) const CHECKSUM: usize = 17;
const ATTRIBUTES: usize = 21;
const LAST_OFFSET_DELTA: usize = 23;
const BASE_TIMESTAMP: usize = 27;
pub(crate) const MAX_TIMESTAMP: usize = 35;
pub(crate) const PRODUCER_ID: usize = 43;
pub(crate) const RECORD_COUNT: usize = 57;
const RECORDS: usize = BATCH_OVERHEAD as usize;

/// Bits in the second byte of the attributes.
const CODEC: u8 = 0b0111;
const LOG_APPEND_TIME: u8 = 0b1000;

const NO_TIMESTAMP: i64 = -1;

/// The header of the one batch that a request has for a partition.
pub(crate) fn header(bytes: &Bytes) -> Result<BatchDecodeInfo, ResponseError> {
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
    let is_valid = has_producer && is_whole && !info.control && info.min_offset == 0;
    is_valid.then_some(info).ok_or(ResponseError::InvalidRecord)
}

/// Reads the records of a batch that has a [`header`]. Like a leader, it corrects the header's
/// latest timestamp, which not every client sets. `room` is what may still be decompressed.
pub(crate) fn summarise(bytes: &mut Bytes, room: &mut usize) -> BatchSummary {
    let mut summary = BatchSummary { bytes: bytes.len() as u32, ..BatchSummary::default() };
    let read = records(bytes, room, |time, record| {
        summary.lacks_key |= record.key.is_none();
        if time != NO_TIMESTAMP {
            let (first, last) = summary.timestamps.unwrap_or((time, time));
            summary.timestamps = Some((first.min(time), last.max(time)));
        }
    });
    match read {
        Ok(size) => summary.plain_bytes = (RECORDS + size) as u32,
        Err(defect) => summary.defect = Some(defect),
    }
    let latest = summary.timestamps.map_or(NO_TIMESTAMP, |(_, last)| last.max(NO_TIMESTAMP));
    if (&bytes[MAX_TIMESTAMP..]).get_i64() != latest || bytes[ATTRIBUTES + 1] & LOG_APPEND_TIME != 0
    {
        let mut corrected = bytes.to_vec();
        corrected[ATTRIBUTES + 1] &= !LOG_APPEND_TIME;
        set_max_timestamp(&mut corrected, latest);
        *bytes = corrected.into();
    }
    summary
}

/// Consumers then take this time for each of the batch's records.
pub(crate) fn set_append_time(batch: &mut [u8], time: i64) {
    batch[ATTRIBUTES + 1] |= LOG_APPEND_TIME;
    set_max_timestamp(batch, time);
}

fn set_max_timestamp(batch: &mut [u8], time: i64) {
    (&mut batch[MAX_TIMESTAMP..]).put_i64(time);
    let checksum = crc_fast::crc32_iscsi(&batch[ATTRIBUTES..]);
    (&mut batch[CHECKSUM..]).put_u32(checksum);
}

/// The offset and the timestamp of a stored batch's first record that is before neither of these.
pub(crate) fn first_from(batch: &[u8], (start, time): (Offset, i64)) -> Option<(Offset, i64)> {
    let (mut offset, mut room, mut found) = ((&batch[..8]).get_i64(), DECOMPRESSED_MAX, None);
    let visit = |own, _: Record| {
        found = found.or((offset >= start && own >= time).then_some((offset, own)));
        offset += 1;
    };
    records(batch, &mut room, visit).ok().and(found)
}

/// The contents of one record.
#[derive(Clone, Copy)]
pub struct Record<'a> {
    pub key: Option<&'a [u8]>,
    pub value: Option<&'a [u8]>,
    /// Their names and values, with the lengths between them.
    pub headers: &'a [u8],
}

/// Shows `visit` each record with its timestamp. Gives the size of them all.
pub(crate) fn records(
    batch: &[u8],
    room: &mut usize,
    mut visit: impl FnMut(i64, Record),
) -> Result<usize, Defect> {
    let plain = codecs::decompress(batch[ATTRIBUTES + 1] & CODEC, &batch[RECORDS..], room)?;
    let (base, mut rest) = ((&batch[BASE_TIMESTAMP..]).get_i64(), Fields(&plain));
    for _ in 0..(&batch[RECORD_COUNT..]).get_i32() {
        let (delta, record) = rest.record().ok_or(Defect::Malformed)?;
        visit(base.wrapping_add(delta), record);
    }
    rest.0.is_empty().then_some(plain.len()).ok_or(Defect::Malformed)
}

/// Bytes that are yet to be read. Each method gives `None` if they don't have its field.
struct Fields<'a>(&'a [u8]);

impl<'a> Fields<'a> {
    /// With its timestamp's distance from the batch's first.
    fn record(&mut self) -> Option<(i64, Record<'a>)> {
        let (_attributes, rest) = self.bytes()??.split_first()?;
        let mut own = Fields(rest);
        let (time, _offset) = (own.number()?, own.number()?);
        let record = Record { key: own.bytes()?, value: own.bytes()?, headers: own.0 };
        for _ in 0..u32::try_from(own.number()?).ok()? {
            let _header = (own.bytes()??, own.bytes()?);
        }
        own.0.is_empty().then_some((time, record))
    }

    /// Bytes after their length, which is negative for null.
    fn bytes(&mut self) -> Option<Option<&'a [u8]>> {
        let Ok(length) = usize::try_from(self.number()?) else { return Some(None) };
        self.0.split_off(..length).map(Some)
    }

    /// A varint in zigzag encoding.
    fn number(&mut self) -> Option<i64> {
        let mut bits = 0;
        for place in 0..10 {
            let byte = *self.0.split_off_first()?;
            bits |= u64::from(byte & 0x7f) << (7 * place);
            if byte < 0x80 {
                return Some((bits >> 1).cast_signed() ^ -(bits & 1).cast_signed());
            }
        }
        None
    }
}
