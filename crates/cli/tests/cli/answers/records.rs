//! Whole batches, keys, and limits on sizes.

use super::{ask, on_three};
use crate::tool::highwater;

/// The script's `expect` lines hold.
#[track_caller]
fn holds(script: &str) {
    let outcome = highwater("run -", script);
    assert_eq!(outcome.status, 0, "{script}\n{}{}", outcome.stdout, outcome.stderr);
}

fn outcome(script: &str) -> highwater_sim::Outcome {
    let plan = highwater_scenario::compile(script).plan.unwrap();
    let mut run = highwater_sim::Run::new(plan.schedule);
    run.finish();
    run.outcome()
}

/// R8.2.
#[test]
fn a_power_loss_takes_a_batch_whole_or_not_at_all() {
    let lost = |kafka: &str| {
        std::collections::BTreeSet::from_iter((1..=40).map(|seed| {
            let script = format!(
                "kafka {kafka}
                seed {seed}
                brokers 1
                topic orders replicas=[1]
                producer web acks=1
                at 1s produce web 10
                at 2s power-loss broker 1 for 2s
                run 30s"
            );
            outcome(&script).producers[0].lost
        }))
    };
    assert_eq!(lost("4.3"), [0, 10].into());
    assert!(lost("0.10.2").len() > 2, "the old format has no batches");
}

#[test]
fn a_batch_that_is_retried_after_a_power_loss_is_there_once() {
    for seed in 1..=8 {
        for (replicas, keys) in [("[1]", 0), ("[[1],[1]]", 100)] {
            let script = format!(
                "seed {seed}
                brokers 1
                topic orders replicas={replicas}
                producer web keys={keys}
                at 0.5s produce web 1
                at 0.9s cut broker 1 -> producer web for 50s
                at 1s produce web 10
                at 2s power-loss broker 1 for 2s
                run 100s"
            );
            let own = &outcome(&script).producers[0];
            assert_eq!((own.acknowledged, own.duplicated), (11, 0), "{script}");
        }
    }
}

/// R2.45.
#[test]
fn keys_wait_for_their_partition() {
    let script = "topic t replicas=[[1],[2],[3]]
        producer p rate=10/s keys=100 request.timeout.ms=5s delivery.timeout.ms=10s
        at 5s stop broker 1 for 20s
        run 40s";
    ask("why --all", script).says(&["t/0 has", "of the keys of producer p"]);
    ask("advise --all", script).says(&["keys=0", "lose their order"]);
}

/// One batch for each record would fill the buffer, and take minutes over this link.
#[test]
fn records_of_different_keys_share_a_batch() {
    holds(
        "network latency=50ms
        topic t partitions=3 replication.factor=3
        producer p keys=100 buffer.memory=1MB
        at 1s produce p 3000
        run 5s
        expect records acknowledged = 3000
        expect records reordered = 0",
    );
}

#[test]
fn order_is_judged_for_each_key() {
    let reordered = [0, 1, 4, 100].map(|keys| {
        let script = format!(
            "topic t replicas=[1,2] min.insync.replicas=2
            producer p enable.idempotence=false keys={keys}
            link producer p -> broker 1 latency=200ms
            at 0s produce p 1
            at 1s stop broker 2
            at 4700ms produce p 3
            at 4850ms produce p 3
            at 5s set topic t min.insync.replicas=1
            run 20s"
        );
        outcome(&script).producers[0].reordered
    });
    assert_eq!(reordered, [3, 3, 2, 0]);
}

#[test]
fn another_partitioner_is_not_passed_off_as_javas() {
    let script = |client| on_three(&format!("producer p client={client} keys=9 rate=1/s\nrun 2s"));
    ask("run", &script("sarama")).says(&["can send records to other partitions"]);
    ask("run", &script("kafkajs")).lacks("other partitions");
}

/// R2.46.
#[test]
fn the_limit_that_refused_a_record_is_named() {
    let script = |settings| on_three(&format!("producer p {settings}\nat 1s produce p 3\nrun 5s"));
    let both = &script("record.size=1048576");
    holds(&format!("{both}\nexpect records acknowledged = 0"));
    ask("why", both).says(&["max.request.size (1", "producer p"]);
    ask("advise", both).says(&["max.request.size=2097152", "max.message.bytes=2097152"]);
    for settings in
        ["record.size=2MB max.request.size=3MB", "record.size=2MB client=kafkajs acks=0"]
    {
        ask("why", &script(settings)).says(&["max.message.bytes (1", "the leader"]);
    }
    ask("why", &script("record.size=2kB buffer.memory=1kB")).says(&["buffer.memory=1"]);
    holds(&(script("record.size=1000000") + "\nexpect records acknowledged = 3"));
}

#[test]
fn a_large_batch_is_halved_since_kafka_4_2() {
    let fates = [("4.2", "java"), ("4.1", "java"), ("4.2", "librdkafka")].map(|(kafka, client)| {
        let script = format!(
            "kafka {kafka}
            topic t replicas=[[1],[2]] max.message.bytes=1000
            producer p client={client} keys=7 request.timeout.ms=1s delivery.timeout.ms=2s
            at 1s produce p 100
            run 5s"
        );
        let own = &outcome(&script).producers[0];
        (own.acknowledged, own.timed_out, own.refused, own.reordered)
    });
    assert_eq!(fates, [(100, 0, 0, 0), (0, 100, 0, 0), (0, 0, 100, 0)]);
}

/// R2.21: a leader that doesn't know the producer accepts any sequence.
#[test]
fn the_parts_of_a_first_batch_can_be_overtaken() {
    let script = "topic t replicas=[1] max.message.bytes=10000
        producer p linger.ms=0
        at 1s produce p 200
        run 20s";
    ask("why", script).says(&["as out of sequence"]).lacks("which are above");
}

#[test]
fn the_verdict_names_a_limit_behind_another_harm() {
    let script = "topic t
        topic out max.message.bytes=10kB
        producer p topic=t rate=10/s count=10
        consumer c topic=t group.id=g auto.offset.reset=earliest
        producer o topic=out input=c record.size=20kB
        run 20s";
    super::verdict(script).says(&["missing from its output", "max.message.bytes (10,000)"]);
}

#[test]
fn a_batch_that_is_refused_waits_for_no_timeout() {
    let script = "kafka 4.1\ntopic t max.message.bytes=500\nproducer p\nat 1s produce p 9\nrun 3s";
    super::verdict(script).says(&["max.message.bytes"]).lacks("request.timeout.ms");
}

#[test]
fn a_fetch_that_would_get_stuck_is_no_all_clear() {
    let script = |kafka| {
        format!(
            "kafka {kafka}
            topic t replicas=[1,2] max.message.bytes=5MB
            producer p rate=1/s record.size=2MB max.request.size=5MB
            run 3s"
        )
    };
    super::verdict(&script("0.9")).says(&["replica.fetch.max.bytes", "get stuck"]);
    super::verdict(&script("0.10.1")).lacks("get stuck");
}

#[test]
fn a_leader_did_not_have_the_records_alone_if_a_follower_had_copied_some() {
    let script = |cut| {
        format!(
            "topic t replicas=[1,2,3]
            link broker 1 <-> brokers 2..3 latency=500ms
            producer web acks=1 rate=2/s
            at 4s cut broker 1 <-> {cut}
            at 10s crash broker 1
            run 30s"
        )
    };
    let copied = "Broker 3 had some of them (acks=1), but Kafka elected broker 2";
    super::in_full(&script("broker 2")).says(&[copied]).lacks("Only broker 1").lacks("had none");
    let down = script("broker 2") + "\nat 9s crash broker 3 for 13s";
    super::verdict(&down).says(&["became leader without them, although broker 3 had copied some"]);
    super::verdict(&script("brokers 2..3")).says(&["Only broker 1 had them when it crashed"]);
}
