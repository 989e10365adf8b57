//! Consumers that wait for records which were acknowledged, but not committed.

use super::{ask, cause, in_full, on_three, verdict};
use crate::tool::highwater;

const FOR_GOOD: &str = "brokers 1..2
    topic events replicas=[1,2] min.insync.replicas=2
    producer app client=sarama rate=30/s
    consumer dash
    at 10s stop broker 2
    run 120s";

#[test]
fn a_high_watermark_that_is_stuck_for_good_is_a_harm() {
    ask("run", FOR_GOOD)
        .begins("Consumer dash got nothing for 110 s, from 10 s to the end of the run")
        .says(&["min.insync.replicas is 2", "has only 2 replicas"])
        .says(&["3,299 more above the high watermark"])
        .lacks("request.timeout.ms");
    in_full(FOR_GOOD).says(&["high watermark of events/0 stood still", "min.insync.replicas is 2"]);
    ask("advise --all", FOR_GOOD).says(&["Prevents it"]);
    let group = "dash group.id=g\ntopic __consumer_offsets replicas=[1]";
    verdict(&FOR_GOOD.replace("dash", group)).begins("Group g stalled for 110 s");
}

#[test]
fn a_stuck_high_watermark_has_its_faults_its_phases_and_its_row() {
    let script = "brokers 1..3
        topic events replicas=[1,2,3] min.insync.replicas=2
        producer app acks=1 rate=30/s
        consumer dash
        at 10s stop broker 2 for 60s
        at 20s stop broker 3 for 30s
        run 90s";
    ask("why", script).begins("Consumer dash got nothing for 32.3 s").says(&[
        "Broker 3 had been stopped while broker 2 was out of the ISR",
        "20–50 s",
        "Brokers 2 and 3 were down",
    ]);
    assert_eq!(cause(script, "reads")["harm"], "reads");
    let folder = tempfile::tempdir().unwrap();
    let other = folder.path().join("other.hw");
    std::fs::write(&other, script.replace("replicas=2", "replicas=1")).unwrap();
    let diff = highwater(&format!("diff - {}", other.display()), script).stdout;
    assert!(diff.contains("no reads: 32.3 s → 0 s"), "{diff}");
}

#[test]
fn nobody_waits_for_records_that_were_refused_or_lost() {
    let refused = FOR_GOOD.replace("client=sarama", "acks=all");
    verdict(&refused).lacks("got nothing");
    let lost = on_three(
        "producer p acks=1\nconsumer c\nat 3s cut broker 1 <-> brokers 2..3\nat 3s produce p 5
        at 4s power-loss broker 1\nrun 30s",
    );
    verdict(&lost).begins("5 acknowledged records were lost").lacks("got nothing");
}

#[test]
fn work_on_other_partitions_excuses_no_member_that_does_none() {
    let script = "brokers 1..3\ntopic t replicas=[[1,2],[1,2],[1,2]]
        topic __consumer_offsets replicas=[3]
        producer p acks=1 rate=10/s
        consumer c group.id=g process.time=40ms
        at 15s cut broker 2 <-> broker 1 for 10s
        run 50s";
    verdict(script).begins("Group g stalled on 3 partitions");
}

#[test]
fn reads_that_never_stop_can_still_fall_behind() {
    let script = |bandwidth| {
        format!(
            "brokers 1..2 replica.fetch.max.bytes=20kB\ntopic t replicas=[1,2]
            link broker 1 -> broker 2 bandwidth={bandwidth}
            producer p acks=1 rate=100/s record.size=1kB\nconsumer c\nrun 25s"
        )
    };
    verdict(&script("50kB/s")).begins("Consumer c fell behind").says(&["waited for up to 1"]);
    verdict(&script("500kB/s")).begins("No acknowledged record was lost.");
    let narrow = script("50kB/s").replace("-> broker 2", "-> consumer c");
    verdict(&narrow.replace("consumer c\nrun", "consumer c max.partition.fetch.bytes=20kB\nrun"))
        .begins("Consumer c fell behind")
        .says(&["waited for up to 1"]);
}

#[test]
fn an_earlier_stop_hides_no_slow_reads() {
    let restarted = "brokers 1..2 replica.fetch.max.bytes=20kB\ntopic t replicas=[1,2]
        link broker 1 -> broker 2 bandwidth=50kB/s
        producer p acks=1 rate=100/s record.size=1kB\nconsumer c
        at 1s stop consumer c for 1s\nrun 25s";
    verdict(restarted).begins("Consumer c fell behind").says(&["waited for up to 1"]);
    let group = |stopped| {
        on_three(&format!(
            "producer p\nconsumer c group.id=g process.time=100ms
            consumer d group.id=g process.time=100ms
            at 8s stop consumer d\n{stopped}\nat 20s produce p 400\nrun 70s"
        ))
    };
    verdict(&group("")).begins("Group g fell behind");
    verdict(&group("at 15s stop consumer c")).lacks("fell behind");
}

#[test]
fn the_work_on_a_record_is_no_wait_for_it() {
    let slow = "producer p rate=5/m\nconsumer c group.id=g process.time=8s\nrun 100s";
    verdict(&on_three(slow)).begins("No acknowledged record was lost.");
    verdict(&on_three(&slow.replace("5/m", "10/m"))).lacks("Reads were not interrupted");
}

#[test]
fn records_with_acks_0_can_wait_on_their_way() {
    let cut = "producer p acks=0 rate=20/s\nconsumer c\nat 5s cut producer p -> broker 1 for 12s";
    verdict(&on_three(cut))
        .begins("Consumer c fell behind")
        .says(&["waited for up to 1", "didn't reach broker 1"])
        .lacks("Reads were not interrupted");
    let slow = "producer p acks=0 rate=20/s\nat 5s slow disk of broker 1 latency=200ms\nrun 30s";
    verdict(&on_three(slow)).says(&["records with acks=0 had not reached a log"]);
    verdict(&on_three("producer p acks=0 rate=20/s\nconsumer c\nrun 30s"))
        .begins("No acknowledged");
}

#[test]
fn neither_a_declared_latency_nor_a_burst_hides_a_long_wait() {
    for rest in [
        "link broker 1 -> broker 3 latency=4s\nproducer p acks=1 rate=5/s\nconsumer c\nrun 40s",
        "producer p\nconsumer c group.id=g process.time=100ms\nat 10s produce p 400\nrun 60s",
    ] {
        verdict(&on_three(rest)).says(&["fell behind"]);
    }
}

#[test]
fn a_reset_without_an_election_blames_no_new_leader() {
    let script = "kafka 2.3
        brokers 1
        topic orders replicas=[1]
        producer web rate=10/s count=100
        consumer audit auto.offset.reset=earliest
        at 15s crash broker 1 for 10s
        at 16s truncate orders/0 to 90 on broker 1
        run 40s";
    in_full(script).says(&["moved from offset 100"]).lacks("new leader").lacks("KIP-320");
}

#[test]
fn a_backlog_is_blamed_on_the_slowdown_that_built_it_up() {
    let script = "brokers 1..3\ntopic orders partitions=2 replicas=[1,2,3]\nproducer web rate=20/s
        consumer a group.id=g process.time=20ms\nconsumer b group.id=g process.time=20ms
        at 10s slow consumer a process.time=300ms for 30s
        at 20s crash consumer b for 10s\nrun 120s";
    in_full(script).says(&["300 ms"]).lacks("takes 20 ms");
}
