//! What a leader reads in a batch, its timestamps, and DeleteRecords.

use crate::bench::ORDERS;
use crate::kafka::{Probe, Records};
use crate::samples;
use highwater_protocol::RecordBatch;
use highwater_protocol::partition::Partition;
use highwater_sim::ledger::Fate;
use kafka_protocol::ResponseError;
use kafka_protocol::records::{RecordBatchDecoder, TimestampType};
use ruzstd::encoding::{CompressionLevel, compress_to_vec};
use std::io::Write;

const TEN: Records = Records { step: 1, has_key: true, ..Records::of(10) };

/// Broker 1 takes over when broker 2 fails.
const FOLLOWING: &str = "\
brokers 1..3 log.retention.check.interval.ms=1s
topic orders replicas=[2,1,3]
";

fn snappy(plain: &[u8]) -> Vec<u8> {
    snap::raw::Encoder::new().compress_vec(plain).expect("it is short")
}

fn xerial(plain: &[u8]) -> Vec<u8> {
    let blocks = plain.chunks(50).map(snappy);
    let sized = blocks.flat_map(|it| (it.len() as u32).to_be_bytes().into_iter().chain(it));
    b"\x82SNAPPY\0\0\0\0\x01\0\0\0\x01".iter().copied().chain(sized).collect()
}

fn lz4(plain: &[u8]) -> Vec<u8> {
    let mut encoder = lz4_flex::frame::FrameEncoder::new(Vec::new());
    encoder.write_all(plain).expect("it is in memory");
    encoder.finish().expect("it is in memory")
}

fn zstd(plain: &[u8]) -> Vec<u8> {
    plain.chunks(100).flat_map(|it| compress_to_vec(it, CompressionLevel::Fastest)).collect()
}

fn in_every_codec() -> [Records; 6] {
    let of = |attributes, compress: fn(&[u8]) -> Vec<u8>| Records { attributes, compress, ..TEN };
    [TEN, TEN.gzip(), of(2, snappy), of(2, xerial), of(3, lz4), of(4, zstd)]
}

/// R2.47
#[test]
fn keys_counts_and_timestamps_are_read_in_every_codec() {
    let mut probe = Probe::new("brokers 1\n");
    for good in in_every_codec() {
        probe.fresh("cleanup.policy=compact");
        for (wrong, error) in [
            (Records { has_key: false, ..good }, ResponseError::InvalidRecord),
            (Records { claimed: 9, ..good }, ResponseError::InvalidRecord),
            (Records { claimed: 11, ..good }, ResponseError::InvalidRecord),
            (Records { step: 420_000, ..good }, ResponseError::InvalidTimestamp),
        ] {
            assert_eq!(probe.error(wrong), error.code(), "codec {}", good.attributes);
        }
        assert_eq!(probe.error(good), 0);
        assert_eq!(probe.offset(good.at + 6, 0), (0, good.at + 6, 6, 0));
    }
    assert_eq!(probe.bench.end().acknowledged(), 60);
}

/// The fuzzer's damage rarely gets past a batch's checksum.
#[test]
fn damaged_records_under_a_good_checksum_get_an_answer() {
    use ResponseError::{InvalidRecord, MessageTooLarge, UnknownServerError};
    let mut probe = Probe::new("brokers 1\ntopic orders\n");
    let errors = [0, InvalidRecord.code(), MessageTooLarge.code(), UnknownServerError.code()];
    for good in in_every_codec().map(Records::bytes) {
        for (place, bits) in (61..good.len()).flat_map(|place| [(place, 1), (place, 0x80)]) {
            let mut bytes = good.to_vec();
            bytes[place] ^= bits;
            let checksum = crc_fast::crc32_iscsi(&bytes[21..]);
            bytes[17..21].copy_from_slice(&checksum.to_be_bytes());
            let error = probe.produce(bytes.into(), |_| ()).error_code;
            assert!(errors.contains(&error), "error {error} at byte {place}");
        }
    }
}

#[test]
fn decompression_has_a_limit() {
    let mut probe = Probe::new(ORDERS);
    // A frame of blocks that each repeat one byte 131,072 times, and a block that only claims 1 GB.
    let zstd = |_: &[u8]| [b"\x28\xb5\x2f\xfd\0\x38".to_vec(), b"\x02\0\x10x".repeat(900)].concat();
    let snappy = Records { attributes: 2, compress: |_| b"\x80\x80\x80\x80\x04".to_vec(), ..TEN };
    for records in [Records { attributes: 4, compress: zstd, ..TEN }, snappy] {
        assert_eq!(probe.error(records), ResponseError::MessageTooLarge.code());
    }
}

#[test]
fn the_latest_timestamp_is_that_of_the_records_whatever_the_header_says() {
    let mut probe = Probe::new(ORDERS);
    probe.write(Records { step: -1, ..TEN });
    assert_eq!(probe.offset(TEN.at, 0), (0, TEN.at, 0, 0));
    RecordBatchDecoder::decode(&mut probe.read(0).records.unwrap()).expect("the checksum fits");
}

#[test]
fn timestamps_are_compared_with_the_time_of_day_however_long_the_run_has_waited() {
    let (mut probe, tomorrow) = (Probe::new(ORDERS), Records { at: TEN.at + 86_400_000, ..TEN });
    assert_eq!(probe.error(tomorrow), ResponseError::InvalidTimestamp.code());
    probe.bench.cluster.set_clock(tomorrow.at * 1_000);
    assert_eq!(probe.error(tomorrow), 0);
    probe.bench.end();
}

/// R2.48
#[test]
fn the_time_of_an_append_outlives_its_leader_and_the_setting() {
    let mut probe = Probe::new(FOLLOWING);
    probe.alter("orders message.timestamp.type=LogAppendTime");
    let id = probe.bench.ask(1, 4, &samples::init(None)).producer_id.0;
    let (records, before) = (Records { at: 1_000, producer: (id, 0, 0), ..TEN }, probe.now());
    let response = probe.bench.ask(2, 9, &samples::produce(-1, records.bytes()));
    let time = response.responses[0].partition_responses[0].log_append_time_ms;
    assert!((before..=probe.now()).contains(&time));
    probe.bench.act("crash broker 2");
    probe.bench.pass(12_000);
    assert_eq!(probe.write(records).log_append_time_ms, time, "a retry");
    probe.alter("orders message.timestamp.type");
    assert_eq!(probe.write(TEN).log_append_time_ms, -1);
    let mut bytes = probe.read(0).records.expect("there are records");
    assert_eq!(bytes[35..43], time.to_be_bytes());
    let batches = RecordBatchDecoder::decode_batch_info(&mut bytes).expect("the checksums fit");
    let kinds = Vec::from_iter(batches.iter().map(|it| it.timestamp_type));
    assert_eq!(kinds, [TimestampType::LogAppend, TimestampType::Creation]);
    assert_eq!(probe.offset(before, 0), (0, time, 0, 0));
    probe.bench.end();
}

/// R8.13
#[test]
fn a_follower_retains_by_the_timestamps_too() {
    let mut probe = Probe::new(FOLLOWING);
    probe.alter("orders retention.ms=1000");
    probe.bench.ask(2, 9, &samples::produce(-1, Records { at: TEN.at + 20_000, ..TEN }.bytes()));
    probe.bench.act("crash broker 2");
    for start in [0, 10] {
        probe.bench.pass(12_000);
        assert_eq!(probe.log_start(), start);
    }
}

/// The error and the low watermark.
fn delete(probe: &mut Probe, broker: i32, offset: i64) -> (i16, i64) {
    let response = probe.bench.ask(broker, 2, &samples::delete_records(offset));
    let own = &response.topics[0].partitions[0];
    (own.error_code, own.low_watermark)
}

/// R8.15
#[test]
fn deleted_records_are_gone_and_not_lost() {
    let (mut probe, out_of_range) = (Probe::new(ORDERS), ResponseError::OffsetOutOfRange.code());
    probe.write(TEN);
    let whole = probe.read(0).records;
    let results = [4, 2, 11, -2].map(|offset| delete(&mut probe, 1, offset));
    assert_eq!(results, [(0, 4), (0, 4), (out_of_range, -1), (out_of_range, -1)]);
    assert_eq!(delete(&mut probe, 2, 5).0, ResponseError::NotLeaderOrFollower.code());
    assert_eq!((probe.read(3).error_code, probe.read(4).records), (out_of_range, whole));
    assert_eq!(probe.offset(0, 0), (0, TEN.at + 4, 4, 0));
    assert_eq!(probe.write(TEN).log_start_offset, 4);
    assert_eq!(delete(&mut probe, 1, -1), (0, 20));
    probe.alter("orders cleanup.policy=compact");
    assert_eq!(delete(&mut probe, 1, -1).0, ResponseError::PolicyViolation.code());
    let ledger = probe.bench.end();
    assert_eq!((ledger.acknowledged(), ledger.count(Fate::Expired)), (20, 20));
}

/// R8.15. With so many partitions, the followers have fetch sessions.
#[test]
fn a_deletion_waits_for_every_follower_that_is_not_fenced() {
    let replicas = ["[1,2,3]"; 10].join(",");
    let mut probe = Probe::new(&format!("brokers 1..3\ntopic orders replicas=[{replicas}]\n"));
    probe.write(TEN);
    probe.bench.pass(3_000);
    assert_eq!(delete(&mut probe, 1, 2), (0, 2));
    probe.bench.act("crash broker 3");
    assert_eq!(delete(&mut probe, 1, 5), (ResponseError::RequestTimedOut.code(), 2));
    assert_eq!(probe.log_start(), 5);
    probe.bench.pass(10_000);
    assert_eq!(delete(&mut probe, 1, 6), (0, 6));
    probe.bench.act("start broker 3");
    probe.bench.pass(10_000);
    assert_eq!(delete(&mut probe, 1, 7), (0, 7));
    let ledger = probe.bench.end();
    assert_eq!((ledger.count(Fate::Expired), ledger.count(Fate::Kept)), (7, 3));
}

/// R8.15
#[test]
fn a_follower_that_starts_inside_a_batch_takes_the_rest_of_it() {
    let mut follower = Partition::default();
    follower.restart_at(4);
    let whole = RecordBatch { count: 10, ..RecordBatch::default() };
    assert_eq!(follower.append_as_follower(&[whole], 0, true), 6);
    assert_eq!(Vec::from_iter(follower.log.records().iter()), [&whole.slice(4, 10)]);
}
