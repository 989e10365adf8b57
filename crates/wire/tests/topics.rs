//! Creating, growing and deleting topics (R6.53, R6.54, R6.55), and lines that name them.

use crate::bench::{Bench, ORDERS};
use crate::samples::{self, Batch, TRANSACTION, with};
use highwater_sim::ledger::Fate;
use highwater_sim::{TraceEvent, WorldEvent};
use highwater_wire::Notice;
use kafka_protocol::ResponseError::*;
use kafka_protocol::messages::metadata_response::MetadataResponseTopic;
use kafka_protocol::messages::*;
use uuid::Uuid;

fn create(bench: &mut Bench, name: &'static str, partitions: i32) -> (i16, String) {
    let mut request = samples::create(name, 1);
    request.topics[0].num_partitions = partitions;
    let own = bench.ask(1, 7, &request).topics.remove(0);
    (own.error_code, own.error_message.unwrap_or_default().to_string())
}

fn grow(bench: &mut Bench, request: &CreatePartitionsRequest) -> (i16, String) {
    let own = bench.ask(1, 3, request).results.remove(0);
    (own.error_code, own.error_message.unwrap_or_default().to_string())
}

fn delete(bench: &mut Bench, name: &'static str) -> i16 {
    bench.ask(2, 5, &samples::delete(name, 5)).responses[0].error_code
}

fn describe(bench: &mut Bench, broker: i32, name: &'static str) -> MetadataResponseTopic {
    let request = samples::metadata(name).with_allow_auto_topic_creation(false);
    bench.ask(broker, 12, &request).topics.remove(0)
}

/// Writes a record to a partition of `orders`. Returns the error and the offset.
fn write(bench: &mut Bench, (broker, partition): (i32, i32), acks: i16) -> (i16, i64) {
    let mut request = samples::produce(acks, Batch::of(&["a"]).bytes());
    request.topic_data[0].partition_data[0].index = partition;
    let own = bench.ask(broker, 9, &request).responses.remove(0).partition_responses.remove(0);
    (own.error_code, own.base_offset)
}

/// Whether a line of script was carried out.
fn is_done(bench: &mut Bench, line: &str) -> bool {
    let now = bench.cluster.run().now();
    bench.act(line);
    let mut facts = bench.cluster.run().trace().facts.iter().filter(|it| it.1.time > now);
    facts.any(|it| matches!(it.1.event, TraceEvent::World(WorldEvent::Action(_))))
}

#[test]
fn a_namesake_is_another_topic() {
    let mut bench = Bench::new(ORDERS);
    let old = describe(&mut bench, 1, "orders").topic_id;
    assert_eq!(write(&mut bench, (1, 0), -1), (0, 0));
    let by_id = with!(delete_topics_request::DeleteTopicState { topic_id: old });
    let by_id = with!(DeleteTopicsRequest { topics: vec![by_id] });
    assert_eq!(bench.ask(1, 6, &by_id).responses[0].name, Some(samples::TOPIC));
    assert_eq!(delete(&mut bench, "orders"), UnknownTopicOrPartition.code());
    assert_eq!(create(&mut bench, "orders", 1).0, 0);
    let new = describe(&mut bench, 1, "orders");
    assert_ne!(new.topic_id, old);
    assert_eq!(write(&mut bench, (new.partitions[0].leader_id.0, 0), -1), (0, 0));
    assert_eq!(bench.ask(1, 6, &by_id).responses[0].error_code, UnknownTopicId.code());
    let fetched = bench.ask(1, 13, &samples::fetch(0, old));
    assert_eq!(fetched.responses[0].partitions[0].error_code, UnknownTopicId.code());
    assert!(bench.cluster.run().ledger().partitions.iter().all(|own| own.stalled.is_empty()));
    let ledger = bench.end();
    assert_eq!([Fate::Expired, Fate::Kept, Fate::Lost].map(|it| ledger.count(it)), [1, 1, 0]);
}

#[test]
fn deletion_ends_waiting_fetches_and_writes() {
    let mut bench = Bench::new(ORDERS);
    bench.act("pause broker 3");
    let (reader, writer) = (bench.connect(1), bench.connect(1));
    bench.send(reader, 12, &samples::fetch(0, Uuid::nil()).with_max_wait_ms(10_000));
    bench.send(writer, 9, &samples::produce(-1, Batch::of(&["a"]).bytes()));
    assert_eq!(delete(&mut bench, "orders"), 0);
    let read = bench.response::<FetchRequest>(reader, 12).responses.remove(0);
    let written = bench.response::<ProduceRequest>(writer, 9).responses.remove(0);
    let errors = [read.partitions[0].error_code, written.partition_responses[0].error_code];
    assert_eq!(errors, [UnknownTopicOrPartition.code(); 2]);
    assert!(bench.cluster.run().now().0 < 200_000);
    bench.end();
}

fn write_in_transaction(bench: &mut Bench) -> (i32, (i64, i16)) {
    let coordinator = bench.ask(1, 3, &samples::find_coordinator(1, 3)).node_id.0;
    let own = bench.ask(coordinator, 5, &samples::init(Some(TRANSACTION)));
    let (id, epoch) = (own.producer_id.0, own.producer_epoch);
    let batch = Batch { producer: (id, epoch, 0), is_transactional: true, ..Batch::of(&["a"]) };
    let request = samples::produce(-1, batch.bytes()).with_transactional_id(Some(TRANSACTION));
    assert_eq!(bench.ask(1, 12, &request).responses[0].partition_responses[0].error_code, 0);
    (coordinator, (id, epoch))
}

#[test]
fn deletion_hides_no_hanging_transaction() {
    let mut bench = Bench::new(&ORDERS.replace("[1,2,3] min.insync.replicas=2", "[1]"));
    let (coordinator, producer) = write_in_transaction(&mut bench);
    assert_eq!(bench.ask(coordinator, 5, &samples::end(producer, true)).error_code, 0);
    for line in ["crash broker 1", "truncate orders/0 to 1 on broker 1", "start broker 1"] {
        bench.pass(1_000);
        bench.act(line);
    }
    bench.pass(10_000);
    assert!(bench.check("records hanging = 1").0);
    assert_eq!(delete(&mut bench, "orders"), 0);
    assert_eq!(bench.end().count(Fate::Hanging), 1);
}

#[test]
fn a_transaction_completes_without_its_deleted_partition() {
    let mut bench = Bench::new(ORDERS);
    let (coordinator, (id, epoch)) = write_in_transaction(&mut bench);
    assert_eq!(delete(&mut bench, "orders"), 0);
    assert_eq!(bench.ask(coordinator, 5, &samples::end((id, epoch), true)).error_code, 0);
    bench.pass(100);
    assert_eq!(bench.ask(coordinator, 5, &samples::init(Some(TRANSACTION))).error_code, 0);
    assert_eq!(bench.end().count(Fate::Expired), 1);
}

#[test]
fn deletion_hides_no_earlier_loss() {
    let mut bench = Bench::new(ORDERS);
    write(&mut bench, (1, 0), -1);
    bench.act("cut broker 1 <-> brokers 2..3");
    write(&mut bench, (1, 0), 1);
    bench.act("crash broker 1 for 5s");
    bench.pass(4_500);
    assert_eq!(delete(&mut bench, "orders"), 0);
    bench.pass(5_000);
    let ledger = bench.end();
    assert_eq!([Fate::Expired, Fate::Lost].map(|it| ledger.count(it)), [1, 1]);
}

#[test]
fn a_broker_serves_a_topic_until_it_hears_of_the_deletion() {
    let mut bench = Bench::new(ORDERS);
    bench.act("cut broker 1 <-> controller for 1s");
    assert_eq!(delete(&mut bench, "orders"), 0);
    assert_eq!(describe(&mut bench, 1, "orders").error_code, 0);
    assert_eq!(write(&mut bench, (1, 0), 1), (0, 0));
    bench.pass(1_500);
    assert_eq!(write(&mut bench, (1, 0), 1).0, UnknownTopicOrPartition.code());
    assert_eq!(bench.end().count(Fate::Expired), 1);
}

#[test]
fn a_topic_grows_past_later_topics() {
    let mut bench = Bench::new(ORDERS);
    assert_eq!(grow(&mut bench, &samples::grow("orders", 9).with_validate_only(true)).0, 0);
    assert_eq!(grow(&mut bench, &samples::grow("orders", 3)).0, 0);
    let last = describe(&mut bench, 1, "orders").partitions.remove(2);
    assert_eq!((last.partition_index, last.replica_nodes.len()), (2, 3));
    assert_eq!(write(&mut bench, (last.leader_id.0, 2), -1), (0, 0));
    assert!(bench.check("high watermark of orders/2 = 1").0);
    let same = (InvalidPartitions.code(), "Topic already has 3 partition(s).".to_owned());
    assert_eq!(grow(&mut bench, &samples::grow("orders", 3)), same);
    assert_eq!(grow(&mut bench, &samples::grow("other", 3)).0, UnknownTopicOrPartition.code());
    for (brokers, why) in [(vec![1], "1 replica(s)"), (vec![1, 2, 9], "broker 9, but no such")] {
        let mut request = samples::grow("orders", 4);
        let list = with!(create_partitions_request::CreatePartitionsAssignment {
            broker_ids: brokers.into_iter().map(BrokerId).collect()
        });
        request.topics[0].assignments = Some(vec![list]);
        let (error, message) = grow(&mut bench, &request);
        assert!(error == InvalidReplicaAssignment.code() && message.contains(why), "{message}");
    }
    bench.end();
}

#[test]
fn names_that_collide_or_come_twice_create_nothing() {
    let mut bench = Bench::new(ORDERS);
    assert_eq!(create(&mut bench, "x.a", 1).0, 0);
    let collision = "Topic 'x_a' collides with existing topic: x.a".to_owned();
    assert_eq!(create(&mut bench, "x_a", 1), (InvalidTopicException.code(), collision));
    let mut twice = samples::create("twice", 1);
    twice.topics.extend_from_within(..);
    let results = bench.ask(1, 7, &twice).topics;
    assert_eq!(Vec::from_iter(results.iter().map(|it| it.error_code)), [InvalidRequest.code()]);
    assert_eq!(delete(&mut bench, "__consumer_offsets"), PolicyViolation.code());
    let created = &bench.cluster.run().schedule().program().expect("it is live").topics;
    assert_eq!(Vec::from_iter(created.iter().map(|it| &it.name)), ["x.a"]);
    bench.end();
}

#[test]
fn a_refusal_names_the_room_that_is_left() {
    let mut bench = Bench::new(ORDERS);
    assert_eq!(create(&mut bench, "large", 1_900).0, 0);
    let (error, message) = create(&mut bench, "wanted", 98);
    assert_eq!(error, PolicyViolation.code());
    assert!(message.ends_with("There is room for 97 more."), "{message}");
    assert_eq!(bench.cluster.take_notices(), [Notice::NoRoomForPartitions(97)]);
    assert_eq!(create(&mut bench, "wanted", 97).0, 0);
    assert!(create(&mut bench, "last", 1).1.ends_with("There is room for 0 more."));
    assert_eq!(bench.cluster.take_notices(), []);
}

#[test]
fn deletion_makes_room() {
    let mut bench = Bench::new(ORDERS);
    assert_eq!(create(&mut bench, "large", 1_997).0, 0);
    bench.ask(1, 12, &samples::metadata("wanted"));
    assert_eq!(bench.cluster.take_notices(), [Notice::NoRoomForPartitions(0)]);
    assert_eq!(create(&mut bench, "wanted", 1).0, PolicyViolation.code());
    assert_eq!(delete(&mut bench, "large"), 0);
    assert_eq!(create(&mut bench, "wanted", 1).0, 0);
}

#[test]
fn ids_run_out_with_a_notice() {
    let mut bench = Bench::new("brokers 1..2\nat 0s pause broker 2\n");
    // A broker that is paused spends no time on its replicas.
    let list = |partition_index| {
        let own = create_topics_request::CreatableReplicaAssignment::default();
        own.with_partition_index(partition_index).with_broker_ids(vec![BrokerId(2)])
    };
    let mut request = samples::create("large", -1);
    request.topics[0].num_partitions = -1;
    request.topics[0].assignments = (0..2_000).map(list).collect();
    for _ in 0..32 {
        assert_eq!(bench.ask(1, 7, &request).topics[0].error_code, 0);
        bench.ask(1, 5, &samples::delete("large", 5));
    }
    assert_eq!(bench.ask(1, 7, &request).topics[0].error_code, PolicyViolation.code());
    assert_eq!(bench.cluster.take_notices(), [Notice::NoIdsForPartitions]);
}

#[test]
fn the_topics_of_one_request_are_committed_or_time_out_together() {
    let mut bench = Bench::new(ORDERS);
    let topics = ["a", "orders", "b", "?", "c"].map(|name| samples::create(name, 1).topics);
    let request = with!(CreateTopicsRequest { topics: topics.concat() });
    let errors = |response: CreateTopicsResponse| {
        Vec::from_iter(response.topics.iter().map(|it| it.error_code))
    };
    let (illegal, late) = (InvalidTopicException.code(), RequestTimedOut.code());
    assert_eq!(errors(bench.ask(1, 7, &request)), [0, TopicAlreadyExists.code(), 0, illegal, 0]);
    assert!(bench.cluster.run().now().0 < 50_000, "the controller lingers once");
    bench.act("pause controller");
    let socket = bench.connect(1);
    bench.send(socket, 7, &request);
    bench.pass(30_000);
    let response = bench.response::<CreateTopicsRequest>(socket, 7);
    assert_eq!(errors(response), [late, late, late, illegal, late]);
}

#[test]
fn a_line_means_the_topic_that_has_the_name_then() {
    let mut bench = Bench::new(&format!("{ORDERS}at 2s create topic late replicas=[3]\n"));
    for line in ["elect preferred own", "set topic own retention.ms=1h", "reassign orders/1 [1]"] {
        assert!(!is_done(&mut bench, line), "{line}");
    }
    for expected in
        ["leader of own/0 != 1", "unclean elections of own = 0", "isr of orders/1 = none"]
    {
        assert_eq!(bench.check(expected), (false, "unknown".to_owned()), "{expected}");
    }
    assert_eq!(create(&mut bench, "own", 1).0, 0);
    assert!(!is_done(&mut bench, "create topic own"));
    // Each of these waits for the answer to the one before.
    bench.act("delete topic own");
    bench.act("create topic own replicas=[1]");
    bench.act("grow topic own to 2");
    bench.act("reassign own/1 [2,3]");
    bench.pass(3_000);
    assert_eq!(describe(&mut bench, 1, "own").partitions[1].replica_nodes, [2, 3]);
    for expected in ["leader of own/0 = 1", "replicas of own/1 = [2,3]", "leader of late = 3"] {
        assert!(bench.check(expected).0, "{expected}");
    }
    bench.end();
}

#[test]
fn a_name_near_a_declared_one_gets_a_warning() {
    for (name, codes) in [("ordres", &["W0301"][..]), ("payments", &[])] {
        let script = format!("{ORDERS}at 1s delete topic {name}\n");
        let found = highwater_scenario::compile_live(&script).diagnostics;
        assert_eq!(Vec::from_iter(found.iter().map(|it| it.problem.code())), codes);
    }
}
