//! The core asserts on its input, so no request that reaches it may break one of its assumptions.

use crate::bench::{Bench, frame};
use crate::frames::offered;
use crate::operations::requests;
use crate::samples::{self, Batch, TRANSACTION};
use bytes::Bytes;
use kafka_protocol::messages::TopicName;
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

fn seeds() -> impl Iterator<Item = (u64, Dice)> {
    let all = 1..=u64::from(highwater_testing::cases(10));
    all.map(|seed| (seed, Dice(seed.wrapping_mul(0x9e37_79b9_7f4a_7c15))))
}

#[test]
fn damaged_requests_never_end_the_run() {
    for (seed, mut dice) in seeds() {
        let ((mut bench, all), mut closed) = (offered(), 0);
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
    }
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

/// The same from an operator.
fn reckless(dice: &mut Dice) -> Bytes {
    let topic = TopicName(dice.pick(&TOPICS).into());
    match dice.below(4) {
        0 => frame(2, &requests::elect(dice.pick(&[0, 1]), dice.pick(&[None, Some(&[0, 0][..])]))),
        1 | 2 => {
            let target = dice.pick(&[&[1][..], &[2], &[1, 3], &[3, 2], &[1, 2, 3], &[0]]);
            let mut request = requests::reassign((dice.below(4) > 0).then_some(target));
            request.topics[0].name = topic;
            // A second change of the partition is committed together with the first.
            let again = requests::reassign(dice.pick(&[None, Some(&[1, 2][..])])).topics;
            request.topics.extend(again.into_iter().take(dice.below(2)));
            frame(1, &request)
        }
        _ => {
            let mut request = requests::abort((dice.pick(&[1, 2]), dice.pick(&[0, 1, i16::MAX])));
            let marker = &mut request.markers[0];
            (marker.topics[0].name, marker.transaction_result) = (topic, dice.below(2) == 0);
            marker.coordinator_epoch = dice.pick(&[-1, 0, i32::MAX]);
            frame(1, &request)
        }
    }
}

const TOPICS: [&str; 5] = ["orders", "orders", "new", "__consumer_offsets", "__transaction_state"];

const FAULTS: &[&str] = &[
    "crash controller for 1s",
    "crash broker 1 for 1s",
    "power-loss brokers 1..3 for 1s",
    "stop broker 1 for 3s",
    "pause brokers 2..3 for 1s",
    "cut program app -> all for 1s",
    "reassign orders/0 [3,2]",
];

#[test]
fn requests_in_any_order_and_under_faults_never_end_the_run() {
    for (_, mut dice) in seeds() {
        let (mut bench, all): (Bench, _) = offered();
        let mut id = || bench.ask(1, 5, &samples::join(&"".into(), &["range"], "")).member_id;
        let members = [id(), id(), "".into()];
        let mut sockets = [1, 1, 1, 2, 3].map(|broker| bench.connect(broker));
        for _ in 0..1_000 {
            let socket = &mut sockets[dice.below(5)];
            match dice.below(300) {
                0 => bench.act(dice.pick(FAULTS)),
                1 => bench.pass(12_000),
                2..=40 => {
                    bench.cluster.close(*socket);
                    *socket = bench.connect(socket.broker.0.into());
                }
                41..=100 => bench.cluster.receive(*socket, dice.pick(&all).1.0),
                101..=115 => bench.cluster.receive(*socket, reckless(&mut dice)),
                _ => bench.cluster.receive(*socket, confused(&mut dice, &members)),
            }
            bench.pass(dice.pick(&[0, 1, 10]));
        }
        assert!(bench.end().acknowledged() > 0);
    }
}
