//! A listing counts only for the cluster that it is of, and only for what it shows.

use crate::accounting::{OPEN, PASS, SAFE, check, compose, msk, repository};
use crate::one_file;
use crate::surveys::report;

fn listing(ids: &str) -> String {
    let leader = ids.split(',').next().unwrap();
    format!("Topic: t Partition: 0 Leader: {leader} Replicas: {ids} Isr: {ids}\n")
}

fn pool(name: &str, role: &str, count: u8, next: &str) -> String {
    format!(
        "---\nkind: KafkaNodePool\n\
         metadata: {{ name: {name}, annotations: {{ strimzi.io/next-node-ids: '{next}' }} }}\n\
         spec: {{ replicas: {count}, roles: [{role}] }}\n"
    )
}

/// With three controllers in the second pool.
fn strimzi(brokers: u8, next: &str) -> String {
    "kind: Kafka\nspec: { kafka: { config: { default.replication.factor: 3 } } }\n".to_owned()
        + &pool("a", "broker", brokers, next)
        + &pool("b", "controller", 3, "")
}

#[test]
fn pools_get_the_ids_that_strimzi_gives_them() {
    let ids = |text: &str| {
        let setup = one_file(text);
        let of = |nodes: Vec<&highwater_import::Node>| {
            Vec::from_iter(nodes.iter().map(|it| it.id.value))
        };
        [of(setup.brokers().collect()), of(setup.controllers().collect())]
    };
    for (next, expected) in [
        ("[100-199]", [[100, 101, 102], [0, 1, 2]]),
        (" [ 7 , 30 - 20 ] ", [[7, 29, 30], [0, 1, 2]]),
        ("[1, 1, 5]", [[0, 1, 5], [2, 3, 4]]),
        ("100-199", [[0, 1, 2], [3, 4, 5]]),
        ("[100, x]", [[0, 1, 2], [3, 4, 5]]),
    ] {
        assert_eq!(ids(&strimzi(3, next)), expected, "{next}");
    }
    let running = strimzi(3, "") + "status: { nodeIds: [0, 2, 9] }\n";
    assert_eq!(ids(&running), [[1, 3, 4], [0, 2, 9]]);
}

#[test]
fn a_listing_adds_no_broker_to_a_whole_cluster() {
    let with = |name, text: &str, ids, expected| {
        check(&[(name, text), ("cluster.txt", &listing(ids))], expected);
    };
    with("kafka.yaml", &strimzi(2, "[100-199]"), "100,101", "TooFewBrokers");
    with("kafka.yaml", &strimzi(3, "[100-199]"), "100,101,102", PASS);
    with("kafka.yaml", &strimzi(2, ""), "100,101", OPEN);
    with("kafka.yaml", &strimzi(3, ""), "3,4,5", OPEN);
    let values = "overrideConfiguration: { default.replication.factor: 3 }\n";
    for (name, text, own) in [
        ("compose.yml", compose(SAFE, ""), "1,2,3"),
        ("values.yaml", values.to_owned(), "0,1,2"),
        ("main.tf", msk("3", ""), "1,2,3"),
    ] {
        with(name, &text, own, PASS);
        with(name, &text, "1,2,7", OPEN);
    }
    let server = "broker.id=1\ndefault.replication.factor=3\n";
    with("server.properties", server, "1,2,3", PASS);
    with("server.properties", server, "4,5,6", OPEN);
    let files = [("kafka.yaml", &*strimzi(2, "")), ("cluster.txt", &listing("100,101"))];
    assert!(report(&repository(&files), None).cannot_tell[0].contains("don't run: 100..101"));
}

#[test]
fn unnamed_zones_need_the_list_of_brokers() {
    let kafka = strimzi(3, "").replace("config:", "rack: { topologyKey: zone }, config:");
    let kafka = kafka.replace("factor: 3", "factor: 3, min.insync.replicas: 2");
    check(&[("kafka.yaml", &kafka)], OPEN);
    for (racks, expected) in [(["a", "b", "c"], PASS), (["a", "b", "a"], "SameRack")] {
        let line = |(id, rack)| format!("h:1 (id: {id} rack: {rack}) -> (\n");
        let brokers: String = (0..3).zip(racks).map(line).collect();
        check(&[("kafka.yaml", &kafka), ("brokers.txt", &brokers)], expected);
    }
}

#[test]
fn a_listing_must_show_the_minimum_and_the_topic_of_groups() {
    let rows = listing("1,2");
    let new = format!("Topic: t PartitionCount: 1 ReplicationFactor: 2 Configs:\n{rows}");
    check(&[("cluster.txt", &new)], PASS);
    for hiding in [&rows, &new.replace("Count: ", "Count:")] {
        let file = ("cluster.txt", &**hiding);
        check(&[file], OPEN);
        for (minimum, expected) in [(1, PASS), (2, "HighMinimum")] {
            let server = format!("default.replication.factor=2\nmin.insync.replicas={minimum}");
            check(&[file, ("server.properties", &server)], expected);
        }
    }
    let consumer = ("consumer.properties", "group.id=audit\nauto.offset.reset=earliest");
    check(&[("cluster.txt", &new), consumer], OPEN);
    let all = new.clone() + &new.replace(": t ", ": __consumer_offsets ");
    check(&[("cluster.txt", &all), consumer], PASS);
}

#[test]
fn groups_need_as_many_brokers_as_their_topic() {
    let brokers = |ids: &[u8]| {
        ids.iter().map(|id| format!("h:1 (id: {id} rack: null) -> (\n")).collect::<String>()
    };
    let server = ("server.properties", "broker.id=1\ndefault.replication.factor=2\n");
    check(&[server, ("cluster.txt", &listing("1,2"))], OPEN);
    check(&[server, ("cluster.txt", &(listing("1,2") + &brokers(&[1, 2])))], "TooFewBrokers");
    check(&[server, ("cluster.txt", &(listing("1,2") + &brokers(&[1, 2, 3])))], PASS);
}
