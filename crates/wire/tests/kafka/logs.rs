//! The questions about topics and their records.

use super::batches::{Records, TODAY};
use super::probe::{Probe, text};
use crate::samples::{self, with};
use kafka_protocol::messages::fetch_response::PartitionData;
use kafka_protocol::messages::*;
use serde_json::{Value, json};

pub(crate) const PARTS: [fn(&mut Probe) -> Value; 9] =
    [batches, limits, sequences, fetches, offsets, settings, topics, timestamps, retention];

const ONE: Records = Records::of(1);
const MINUTE: i64 = 60_000;

fn to_partition(index: i32) -> impl FnOnce(&mut ProduceRequest) {
    move |request| request.topic_data[0].partition_data[0].index = index
}

fn batches(probe: &mut Probe) -> Value {
    let (plain, one) = (probe.fresh("").write(ONE), ONE.bytes());
    let damaged = [&one[..one.len() - 2], b"y\0"].concat();
    json!({
        "produce plain": [plain.error_code, plain.base_offset, plain.log_append_time_ms],
        "produce log_start": plain.log_start_offset,
        "produce acks=2": probe.produce(one.clone(), |it| it.acks = 2).error_code,
        "produce unknown partition": probe.produce(one.clone(), to_partition(5)).error_code,
        "produce bad crc": probe.produce(damaged.into(), |_| ()).error_code,
        "produce two batches": probe.produce(one.repeat(2).into(), |_| ()).error_code,
        "produce no bytes": probe.produce("".into(), |_| ()).error_code,
        "produce empty batch": probe.error(Records::of(0)),
        "produce count wrong": probe.error(Records { claimed: 5, ..Records::of(2) }),
        "produce not gzip":
            probe.error(Records { compress: |_| "plain text".into(), ..ONE.gzip() }),
        "produce control": probe.error(Records { attributes: 0x20, ..ONE }),
        "produce null key compact": probe.fresh("cleanup.policy=compact").error(ONE),
        "produce min isr 2 rf1": probe.fresh("min.insync.replicas=2").error(ONE),
        "produce unknown topic": probe.on("nope").error(ONE),
        "produce internal": probe.on("__consumer_offsets").error(ONE),
    })
}

/// R2.47, R2.48
fn timestamps(probe: &mut Probe) -> Value {
    let at = |at| Records { at, ..ONE };
    json!({
        "produce ts +2h": probe.fresh("").error(at(TODAY + 120 * MINUTE)),
        "produce ts micros": probe.error(at(TODAY * 1_000)),
        "produce ts +30m": probe.error(at(TODAY + 30 * MINUTE)),
        "produce ts -1": probe.error(at(-1)),
        "produce ts seconds": probe.error(at(TODAY / 1_000)),
        "produce ts before.max":
            probe.fresh("message.timestamp.before.max.ms=1000").error(at(TODAY - 99_000)),
        "produce LogAppendTime":
            probe.fresh("message.timestamp.type=LogAppendTime").write(ONE).log_append_time_ms > 0,
    })
}

fn limits(probe: &mut Probe) -> Value {
    let sized = |size| Records { size, ..ONE };
    let above = |probe: &mut Probe, records: Records, by: usize| {
        probe.fresh(&format!("max.message.bytes={}", records.bytes().len() - by)).error(records)
    };
    json!({
        "produce too large": probe.fresh("").error(sized(1_048_600)),
        "produce at limit": above(probe, sized(5_000), 0),
        "produce limit+1": above(probe, sized(5_000), 1),
        "produce limit+500, 1000 records":
            above(probe, Records { size: 5, ..Records::of(1_000) }, 500),
        "produce > segment":
            probe.fresh("max.message.bytes=3000000 segment.bytes=1048576").error(sized(1_100_000)),
        "produce gzip to uncompressed topic":
            probe.fresh("compression.type=uncompressed").error(sized(2_000_000).gzip()),
    })
}

fn sequences(probe: &mut Probe) -> Value {
    // Each batch has an epoch, a sequence and a count.
    let mut write = |batches: &[(i16, i32, i32)]| {
        let id = probe.fresh("").bench.ask(1, 1, &samples::init(None)).producer_id.0;
        Vec::from_iter(batches.iter().map(|&(epoch, first, count)| {
            let own = probe.write(Records { producer: (id, epoch, first), ..Records::of(count) });
            (own.error_code, own.base_offset)
        }))
    };
    json!({
        "idem retry": write(&[(0, 0, 2), (0, 0, 2), (0, 2, 1)]),
        "idem gap": write(&[(0, 0, 2), (0, 5, 2)]),
        "idem first nonzero": write(&[(0, 7, 2)]),
        "idem old retry": write(&[0, 1, 2, 3, 4, 5, 6, 0, 2].map(|it| (0, it, 1)))[7..],
        "idem epoch bump": write(&[(0, 0, 1), (1, 0, 1), (0, 1, 1), (2, 3, 1)]),
        "idem other size": write(&[(0, 0, 2), (0, 0, 1)]),
        "idem wrap": write(&[(0, i32::MAX - 1, 2), (0, 0, 1)]),
    })
}

fn fields(own: PartitionData) -> Value {
    let aborted = own.aborted_transactions.iter().flatten().map(|it| it.first_offset);
    json!([
        own.error_code,
        own.high_watermark,
        own.last_stable_offset,
        own.log_start_offset,
        Vec::from_iter(aborted),
        own.preferred_read_replica.0,
        own.records.map(|it| format!("b'{}'", it.escape_ascii())),
    ])
}

fn fetches(probe: &mut Probe) -> Value {
    let large = Records { size: 100_000, ..ONE }.bytes();
    assert_eq!(probe.create("", 20, 1), 0);
    (0..20).for_each(|index| drop(probe.produce(large.clone(), to_partition(index))));
    let whole = |probe: &mut Probe, partitions: i32, most, each| {
        let all = probe.fetch(0, |request| {
            let one = request.topics[0].partitions.remove(0).with_partition_max_bytes(each);
            let all = (0..partitions).map(|index| one.clone().with_partition(index));
            (request.topics[0].partitions, request.max_bytes) = (all.collect(), most);
        });
        all.into_iter().map(|it| it.records.unwrap_or_default().len() / large.len()).sum::<usize>()
    };
    let waits = |probe: &mut Probe, partitions, offset, least| {
        let start = probe.now();
        probe.fetch(offset, |request| {
            request.topics[0].partitions.truncate(partitions);
            (request.max_wait_ms, request.min_bytes) = (1_500, least);
        });
        probe.now() - start > 1_300
    };
    let beyond = fields(probe.read(9));
    let early = probe.fetch(0, |it| it.topics[0].partitions[0].current_leader_epoch = 9);
    json!({
        "fetch max_bytes 150k of 20x100k": whole(probe, 20, 150_000, 1 << 20),
        "fetch each 1k of 20x100k": whole(probe, 20, 50 << 20, 1_000),
        "fetch first always": whole(probe, 1, 10, 10),
        "fetch all": whole(probe, 20, 50 << 20, 1 << 20),
        "fetch beyond": beyond[0],
        "fetch beyond hw field": [beyond[1], beyond[2], beyond[3]],
        "fetch negative": probe.read(-5).error_code,
        "fetch at end": fields(probe.read(1)),
        "fetch future epoch": early[0].error_code,
        "fetch waits": waits(probe, 1, 1, 1),
        "fetch min bytes": waits(probe, 1, 0, 500_000),
        "fetch none waits": waits(probe, 0, 0, 1),
        "fetch min 0": waits(probe, 1, 1, 0),
        "fetch unknown": fields(probe.on("nope").read(0)),
        "fetch __consumer_offsets": probe.on("__consumer_offsets").read(0).error_code,
    })
}

fn offsets(probe: &mut Probe) -> Value {
    use offset_for_leader_epoch_request::{OffsetForLeaderPartition, OffsetForLeaderTopic};
    let ten = Records { step: 10, ..Records::of(10) };
    let find = |probe: &mut Probe, records, after| {
        probe.fresh("").write(records);
        let (error, time, offset, epoch) = probe.offset(TODAY + after, 0);
        (error, if time > 0 { time - TODAY } else { time }, (offset, epoch))
    };
    probe.fresh("");
    let empty = [-1, -2, 0].map(|time| probe.offset(time, 0));
    probe.write(ONE);
    let ends = [-1, 0, 5].map(|epoch| {
        let own = vec![with!(OffsetForLeaderPartition { leader_epoch: epoch })];
        let topic = with!(OffsetForLeaderTopic { topic: probe.topic.clone(), partitions: own });
        let request = with!(OffsetForLeaderEpochRequest { topics: vec![topic] });
        let own = probe.bench.ask(1, 2, &request).topics.remove(0).partitions.remove(0);
        [(own.error_code, own.partition, own.leader_epoch, own.end_offset)]
    });
    json!({
        "offsets empty": empty,
        "epoch end": ends,
        "offsets -3 in v5": probe.offset(-3, 0).0,
        "offsets by time": find(probe, ten, 45),
        "offsets by time gzip": find(probe, ten.gzip(), 45),
        "offsets after end": find(probe, ten, 999),
        "offsets unknown": probe.on("nope").offset(-1, 0),
    })
}

fn settings(probe: &mut Probe) -> Value {
    let all = "min.insync.replica=2 log.retention.ms=1000 min.insync.replicas=0 \
        min.insync.replicas=-1 min.insync.replicas=two cleanup.policy=compacted \
        compression.type=zip retention.ms=-5 retention.ms=-1 segment.bytes=1000 segment.ms=0 \
        max.message.bytes=-1 flush.messages=0 flush.ms=0 retention.bytes=-2 \
        unclean.leader.election.enable=TRUE";
    let ask = |own| (format!("create {own}"), probe.on_new_name().create(own, 1, 1));
    all.split(' ').map(ask).collect()
}

fn topics(probe: &mut Probe) -> Value {
    let metadata = |probe: &mut Probe, name, creates| {
        let request = samples::metadata(name).with_allow_auto_topic_creation(creates);
        probe.bench.ask(1, 4, &request).topics[0].error_code
    };
    let none = probe.bench.ask(1, 4, &with!(MetadataRequest { topics: Some(Vec::new()) })).topics;
    let name = probe.fresh("").topic.0.clone();
    let configs = probe.describe((2, name), "", 1).configs;
    let retention = configs.iter().filter(|it| &*it.name == "retention.ms");
    let retention = retention
        .map(|it| (&*it.name, it.value.as_deref(), u8::from(it.read_only), it.config_source));
    let (long, pair) = ("x".repeat(250), ["a.b", "a_b"]);
    let illegal = ["", "..", "a b", "é", &long];
    json!({
        "create twice": probe.create("", 1, 1),
        "create 0 partitions": probe.on_new_name().create("", 0, 1),
        "create rf 3": probe.on_new_name().create("", 1, 3),
        "create defaults": probe.on_new_name().create("", -1, -1),
        "create collision": pair.map(|name| probe.on(name).create("", 1, 1)),
        "create bad names": illegal.map(|name| probe.on(name).create("", 1, 1)),
        "metadata unknown": metadata(probe, "nope", false),
        "metadata bad": metadata(probe, "a b", true),
        "metadata auto": metadata(probe, "auto", true),
        "metadata none": Vec::from_iter(none.iter().map(|it| it.error_code)),
        "configs count": configs.len(),
        "configs retention": Vec::from_iter(retention),
        "configs unknown": probe.describe((2, text("nope")), "", 1).error_code,
    })
}

/// R8.13
fn retention(probe: &mut Probe) -> Value {
    let mut start = |retention: i64, at| {
        probe.fresh(&format!("retention.ms={retention}")).write(Records { at, ..Records::of(10) });
        probe.bench.pass(36_000);
        probe.log_start()
    };
    json!({
        "retention short": start(2_000, TODAY),
        "retention old timestamps": start(1_440 * MINUTE, TODAY - 30 * 1_440 * MINUTE),
        "retention future timestamps": start(2_000, TODAY + 30 * MINUTE),
    })
}
