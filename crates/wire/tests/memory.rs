//! The bytes of deleted records are freed, but not while anybody can still get them.

use crate::bench::Bench;
use crate::samples::{self, Batch};
use highwater_sim::ledger::Fate;
use kafka_protocol::messages::{FetchRequest, FetchResponse};
use uuid::Uuid;

const SHORT_LIVED: &str = "\
controller broker.session.timeout.ms=3s
brokers 1..3 broker.heartbeat.interval.ms=500ms log.retention.check.interval.ms=1s
cluster offsets.topic.num.partitions=1 transaction.state.log.num.partitions=1
topic orders replicas=[1,2] retention.ms=5s unclean.leader.election.enable=true
";
/// A broker that starts again first checks retention after 30 s.
const UNTIL_DELETED: u64 = 33_000;

fn write(bench: &mut Bench, batch: Batch) -> i64 {
    let response = bench.ask(1, 9, &samples::produce(-1, batch.bytes()));
    response.responses[0].partition_responses[0].base_offset
}

fn assert_has(response: &FetchResponse, batch: Batch) {
    let records = response.responses[0].partitions[0].records.as_ref().expect("there are some");
    assert_eq!(records[16..], batch.bytes()[16..]);
}

#[test]
fn retention_frees_the_bytes_and_joins_the_notes() {
    let mut bench = Bench::new(SHORT_LIVED);
    for _ in 0..10 {
        write(&mut bench, Batch::of(&["a"]));
        write(&mut bench, Batch::of(&["longer", "ones"]));
    }
    assert!(bench.cluster.payload_bytes() > 0);
    bench.pass(UNTIL_DELETED);
    assert_eq!(bench.cluster.payload_bytes(), 0);
    assert!(bench.cluster.run().expired().len() <= 2, "one run for each replica");
    let ledger = bench.end();
    assert_eq!((ledger.runs.len(), ledger.count(Fate::Expired)), (1, 30));
}

#[test]
fn the_disk_of_a_crashed_replica_keeps_only_its_own_records() {
    let (mut bench, old) = (Bench::new(SHORT_LIVED), Batch::of(&["old"]));
    write(&mut bench, old);
    bench.act("crash broker 2");
    write(&mut bench, Batch::of(&["new"]));
    bench.pass(UNTIL_DELETED);
    assert_eq!(bench.cluster.payload_bytes(), old.bytes().len() as u64);
    bench.act("crash broker 1");
    bench.act("start broker 2");
    bench.pass(10_000);
    assert_has(&bench.ask(2, 12, &samples::fetch(0, Uuid::nil())), old);
    bench.pass(UNTIL_DELETED);
    assert_eq!(bench.cluster.payload_bytes(), 0);
    bench.end();
}

#[test]
fn a_response_on_its_way_keeps_its_records() {
    let (mut bench, batch) = (Bench::new(SHORT_LIVED), Batch::of(&["a"]));
    write(&mut bench, batch);
    let socket = bench.connect(1);
    bench.send(socket, 12, &samples::fetch(1, Uuid::nil()));
    bench.response::<FetchRequest>(socket, 12);
    bench.act("cut broker 1 -> program app for 35s");
    bench.send(socket, 12, &samples::fetch(0, Uuid::nil()));
    bench.pass(UNTIL_DELETED);
    assert!(!bench.cluster.run().expired().is_empty());
    assert_has(&bench.response::<FetchRequest>(socket, 12), batch);
    bench.pass(1_000);
    assert_eq!(bench.cluster.payload_bytes(), 0);
    bench.end();
}

#[test]
fn a_retry_of_a_freed_batch_is_the_same_batch() {
    let mut bench = Bench::new(SHORT_LIVED);
    let id = bench.ask(1, 4, &samples::init(None)).producer_id.0;
    let batch = Batch { producer: (id, 0, 0), ..Batch::of(&["a", "b"]) };
    write(&mut bench, batch);
    bench.pass(UNTIL_DELETED);
    assert_eq!((bench.cluster.payload_bytes(), write(&mut bench, batch)), (0, 0));
    let ledger = bench.end();
    assert_eq!((ledger.acknowledged(), ledger.count(Fate::Lost)), (2, 0));
}

#[test]
fn a_skip_counts_if_it_came_before_the_deletion() {
    for (wait, skipped) in [(0, 2), (UNTIL_DELETED, 0)] {
        let mut bench = Bench::new(SHORT_LIVED);
        bench.ask(1, 12, &samples::fetch(0, Uuid::nil()));
        write(&mut bench, Batch::of(&["a", "b"]));
        bench.pass(wait);
        let coordinator = bench.ask(1, 3, &samples::find_coordinator(0, 3)).node_id.0;
        bench.ask(coordinator, 8, &samples::commit((&"".into(), -1), 2));
        bench.pass(UNTIL_DELETED);
        assert_eq!(bench.end().skipped, skipped);
    }
}

#[test]
fn a_deleted_topic_frees_its_bytes_and_hides_no_skip() {
    let mut bench = Bench::new(SHORT_LIVED);
    bench.ask(1, 12, &samples::fetch(0, Uuid::nil()));
    write(&mut bench, Batch::of(&["a", "b"]));
    let coordinator = bench.ask(1, 3, &samples::find_coordinator(0, 3)).node_id.0;
    bench.ask(coordinator, 8, &samples::commit((&"".into(), -1), 2));
    bench.ask(1, 5, &samples::delete("orders", 5));
    bench.pass(500);
    assert_eq!(bench.cluster.payload_bytes(), 0);
    assert_eq!(bench.end().skipped, 2);
}
