//! The core asserts on its input, so no request that reaches it may break one of its assumptions.

mod changes;

use crate::bench::{Bench, frame};
use crate::frames::offered;
use crate::samples::{self, Batch, TRANSACTION, with};
use bytes::Bytes;
use kafka_protocol::messages::consumer_group_heartbeat_request::TopicPartitions;
use kafka_protocol::messages::describe_configs_request::DescribeConfigsResource;
use kafka_protocol::messages::{DescribeConfigsRequest, GroupId};
use kafka_protocol::protocol::StrBytes;
use uuid::Uuid;

struct Dice(u64);

impl Dice {
    fn below(&mut self, end: usize) -> usize {
        self.0 = self.0.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1);
        (self.0 >> 33) as usize % end
    }

    fn pick<T: Clone>(&mut self, all: &[T]) -> T {
        all[self.below(all.len())].clone()
    }
}

/// Goes on after a panic, to name every seed that fails.
fn for_seeds(test: fn(u64, Dice)) {
    let fails = |&seed: &u64| {
        let dice = Dice(seed.wrapping_mul(0x9e37_79b9_7f4a_7c15));
        std::panic::catch_unwind(|| test(seed, dice)).is_err()
    };
    let failed = Vec::from_iter((1..=highwater_testing::cases(10).into()).filter(fails));
    assert!(failed.is_empty(), "these seeds fail: {failed:?}");
}

/// No request from a client, however damaged, ends a run. A run with a real program can be repeated
/// exactly from its journal, by the same version. Trials never use a journal.
#[test]
fn damaged_requests_never_end_the_run() {
    for_seeds(|seed, mut dice| {
        let ((mut bench, all), mut closed) = (offered(""), 0);
        for _ in 0..1_000 {
            let mut bytes = dice.pick(&all).1.0.to_vec();
            for _ in 0..dice.below(4) {
                let (at, length, any) = (dice.below(bytes.len()), dice.below(9), dice.below(256));
                let value = dice.pick(&[0, 1, 2, 0x7f, 0x80, 0xff, any as u8]);
                match dice.below(12) {
                    0 => bytes.truncate(at + 1),
                    1..=3 => bytes.iter_mut().skip(at).take(length).for_each(|byte| *byte = value),
                    _ => bytes[at] = value,
                }
            }
            let socket = bench.connect(dice.pick(&[1, 1, 2, 3]));
            bench.cluster.receive(socket, bytes.into());
            closed += u32::from(matches!(bench.within(12, socket), Some(Err(Some(_)))));
            bench.cluster.close(socket);
        }
        assert!((100..750).contains(&closed), "seed {seed}: {closed} were unreadable");
        assert_eq!(bench.ask(2, 12, &samples::metadata("orders")).topics[0].error_code, 0);
        bench.end();
    });
}

/// A request that is well formed, from a client that has lost track of everything.
fn confused(dice: &mut Dice, members: &[StrBytes]) -> Bytes {
    let producer = (dice.pick(&[1, 1, 1, 2, 9]), dice.pick(&[0, 0, 1, 1, 2, 3, i16::MAX]));
    let member = (&dice.pick(members), dice.pick(&[-1, 1, 2, 3, 4]));
    let offset = dice.pick(&[i64::MIN, -3, -2, -1, 0, 1, 5, 5_001, i64::MAX]);
    match dice.below(12) {
        0..=3 => {
            let sequence = dice.pick(&[0, 0, 1, 2, 3, 4, i32::MAX - 2]);
            let mut batch = Batch::of(dice.pick(&[&["a"][..], &["b"], &["a", "b"]]));
            if dice.below(4) > 0 {
                batch.producer = (producer.0, producer.1, sequence);
                batch.is_transactional = dice.below(2) == 0;
            }
            let request = samples::produce(dice.pick(&[0, 1, -1]), batch.bytes());
            let request = request.with_timeout_ms(dice.pick(&[-1, 0, 50]));
            frame(dice.pick(&[9, 12]), &request.with_transactional_id(Some(TRANSACTION)))
        }
        4 => frame(dice.pick(&[3, 5]), &samples::end(producer, dice.below(2) == 0)),
        5 => frame(5, &samples::init(dice.pick(&[None, None, Some(TRANSACTION)]))),
        6 => {
            frame(12, &samples::fetch(offset, Uuid::nil()).with_isolation_level(dice.pick(&[0, 1])))
        }
        7 => frame(8, &samples::list_offsets(offset)),
        8 => {
            let request = samples::join(member.0, &["range"], dice.pick(&["a", "b"]));
            frame(dice.pick(&[3, 5]), &request.with_rebalance_timeout_ms(dice.pick(&[0, 50])))
        }
        9 => frame(3, &samples::sync(member, &[(&dice.pick(members), "part")])),
        10 => frame(3, &samples::heartbeat(member)),
        _ => frame(8, &samples::commit(member, offset)),
    }
}

/// The same from a static member, or one with `group.protocol=consumer`.
fn confused_member(dice: &mut Dice, members: &[StrBytes], topic: Uuid) -> Bytes {
    let (name, pod) = (dice.pick(&["one", "two"]), dice.pick(&[None, Some("pod")]));
    let (id, epoch) = (dice.pick(members), dice.pick(&[-2, -1, 1, 2, 3, 4, 5]));
    let (group, instance) = (GroupId(dice.pick(&["audit", "modern"]).into()), pod.map(Into::into));
    let heartbeat = match dice.below(8) {
        0 => {
            let request = samples::join(&id, &["range"], samples::OF_ORDERS).with_group_id(group);
            return frame(
                9,
                &request.with_group_instance_id(instance).with_rebalance_timeout_ms(50),
            );
        }
        1 => return frame(5, &samples::leave(&id, pod).with_group_id(group)),
        2 => return frame(9, &samples::commit((&name.into(), epoch), 1).with_group_id(group)),
        3..=4 => {
            samples::enter(name).with_server_assignor(dice.pick(&[None, Some("range".into())]))
        }
        _ => {
            let partitions = dice.pick(&[&[][..], &[0], &[1], &[0, 1, 9]]).to_vec();
            let owned = with!(TopicPartitions { topic_id: topic, partitions: partitions });
            samples::report(name, epoch).with_topic_partitions(Some(vec![owned]))
        }
    };
    frame(1, &heartbeat.with_group_id(group).with_instance_id(instance))
}

const FAULTS: &[&str] = &[
    "crash controller for 1s",
    "cut controller -> broker 1 for 2s",
    "crash broker 2 for 11s",
    "crash broker 1 for 1s",
    "power-loss brokers 1..3 for 1s",
    "stop broker 1 for 3s",
    "pause brokers 2..3 for 1s",
    "cut program app -> all for 1s",
    "reassign orders/0 [3,2]",
];

/// What sets the clusters apart.
const CLUSTERS: &[&str] = &[
    "",
    "controllers 7..9",
    "kafka 3.5",
    "producer web topic=orders rate=2/s\nconsumer reader topic=orders group.id=readers",
    "cluster log.retention.check.interval.ms=1s log.retention.ms=3s log.roll.ms=1s",
];

/// The settings that the cluster describes as changeable, and the rates of throttles.
fn settings(bench: &mut Bench) -> Vec<changes::Setting> {
    let rate = |side| (4, format!("{side}.replication.throttled.rate"));
    let mut all = vec![rate("leader"), rate("follower")];
    for (kind, name) in [(2, "orders"), (4, "1")] {
        let of = with!(DescribeConfigsResource {
            resource_type: kind,
            resource_name: name.into(),
            configuration_keys: None,
        });
        let response = bench.ask(1, 4, &with!(DescribeConfigsRequest { resources: vec![of] }));
        let open = response.results[0].configs.iter().filter(|it| !it.read_only);
        all.extend(open.map(|it| (kind, it.name.to_string())));
    }
    all
}

#[test]
fn requests_in_any_order_and_under_faults_never_end_the_run() {
    for_seeds(|seed, mut dice| {
        let cluster = CLUSTERS[seed as usize % CLUSTERS.len()];
        let (mut bench, all) = offered(cluster);
        let mut id = || bench.ask(1, 5, &samples::join(&"".into(), &["range"], "")).member_id;
        let (members, settings) = ([id(), id(), "".into()], settings(&mut bench));
        let topic = bench.ask(1, 12, &samples::metadata("orders")).topics[0].topic_id;
        let mut sockets = [1, 1, 1, 2, 3].map(|broker| bench.connect(broker));
        for step in 0..1_500 {
            let socket = &mut sockets[dice.below(5)];
            let request = match dice.below(300) {
                0..=1 if step > 100 => {
                    bench.act(dice.pick(FAULTS));
                    continue;
                }
                2 => {
                    bench.pass(12_000);
                    continue;
                }
                3..=40 => {
                    bench.cluster.close(*socket);
                    *socket = bench.connect(socket.broker.0.into());
                    continue;
                }
                41..=100 => dice.pick(&all).1.0,
                101..=160 if step > 300 => changes::any(&mut dice, &settings),
                161..=195 => confused_member(&mut dice, &members, topic),
                _ => confused(&mut dice, &members),
            };
            bench.cluster.receive(*socket, request);
            bench.pass(dice.pick(&[0, 1, 10, 30]));
        }
        let violations = bench.violations();
        assert!(bench.end().acknowledged() > 0);
        // With another `cleanup.policy` for `__consumer_offsets`, retention deletes commits.
        let is_excused = |found: &&String| cluster.contains("retention") && found.contains("I26");
        assert_eq!(violations.iter().find(|it| !is_excused(it)), None, "seed {seed}");
    });
}
