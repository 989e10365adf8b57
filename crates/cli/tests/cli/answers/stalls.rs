//! Waits that no error announces, or that a setting seems to excuse.

use super::stories::with_minimum;
use super::{ask, in_full, verdict};

#[test]
fn a_transaction_that_times_out_excuses_no_wait() {
    let script = &with_minimum(
        "producer p rate=8/s transactional.id=t transaction.timeout.ms=10s transaction.interval=30s
        consumer c isolation.level=read_committed
        run 70s",
    );
    ask("why", script).says(&["got nothing 4 times"]);
    ask("why", &script.replace("=10s", "=60s")).lacks("got nothing");
}

#[test]
fn a_commit_is_stuck_before_it_times_out() {
    let script = &with_minimum(
        "topic __consumer_offsets replicas=[3,2,1]
        producer p rate=8/s
        consumer c group.id=g auto.offset.reset=earliest
        at 22s power-loss broker 3
        run 70s",
    );
    in_full(script).says(&["Commits of group g were stuck", "request.timeout.ms (30 s)"]);
}

#[test]
fn a_commit_is_stuck_even_if_it_never_fails() {
    for member in ["", "process.time=100ms", "process.time=100ms client=librdkafka"] {
        let script = &with_minimum(&format!(
            "topic __consumer_offsets replicas=[3,2,1]
            producer p rate=8/s
            consumer c group.id=g auto.offset.reset=earliest {member}
            at 22s cut consumer c <-> broker 3 for 20s
            run 70s"
        ));
        ask("why", script).says(&["Commits of group g were stuck"]);
    }
}

#[test]
fn a_commit_is_stuck_if_its_member_reads_on_in_other_partitions() {
    let script = "brokers 1..4\ntopic t replicas=[[1,2,3],[1,2,3],[1,2,3]]
        topic __consumer_offsets replicas=[4]\nproducer p rate=6/m
        consumer c group.id=g process.time=20ms auto.offset.reset=earliest\nrun 100s\n";
    ask("why", script).lacks("No commit");
    let cut = format!("{script}at 40s cut consumer c <-> broker 4 for 22s");
    ask("why", &cut).says(&["Commits of group g were stuck"]);
}

/// The tone of the whole verdict. Its parts have theirs further in.
const GREEN: &str = "\n  \"tone\": \"good\"";
/// A remark on the model alone gives this tone, without any harm.
const NEUTRAL: &str = "\n  \"tone\": \"neutral\"";

#[test]
fn a_slow_disk_holds_up_both_coordinators() {
    let group = "topic __consumer_offsets replicas=[4]
        producer p rate=5/s\nconsumer c group.id=g commit=after";
    let transactions = "topic __transaction_state replicas=[4,1,2]
        producer p transactional.id=p rate=5/s\nconsumer c isolation.level=read_committed";
    for clients in [group, transactions] {
        let script = format!(
            "brokers 1..4\ntopic t replicas=[1,2,3]\n{clients}
            at 20s slow disk of broker 4 latency=4s for 24s\nrun 70s"
        );
        ask("why", &script).says(&["disk of broker 4"]).lacks("can't tell");
        ask("run --json", &script).lacks(GREEN).lacks(NEUTRAL);
        ask("run --json", &script.replace("=4s", "=5ms")).says(&[GREEN]);
    }
}

#[test]
fn no_fault_of_a_broker_is_harmless_to_those_who_need_it() {
    let writer = "topic t replicas=[1,2,3]\nproducer p rate=2/s";
    let member = format!("{writer}\ntopic __consumer_offsets replicas=[4]\nconsumer c group.id=g");
    let late = "auto.offset.reset=earliest commit=never from 12s";
    let roles = [
        "topic t replicas=[4,1,2]\nproducer p acks=0 rate=2/s\nconsumer c".to_owned(),
        "topic t replicas=[1,2,4]\nproducer p acks=1 rate=2/s\nconsumer c".to_owned(),
        format!("{member} process.time=50ms"),
        format!("{member} {late}"),
        format!("{member} group.protocol=consumer {late}"),
        format!("{writer} transactional.id=p\ntopic __transaction_state replicas=[4,1,2]"),
    ];
    let faults = [
        "power-loss broker 4",
        "pause broker 4",
        "slow disk of broker 4 latency=15s",
        "slow broker 4 by 10000",
        "fill disk of broker 4",
    ];
    for role in &roles {
        for fault in faults {
            let script = format!("brokers 1..4\n{role}\nat 10s {fault}\nrun 45s");
            let answer = ask("run --json", &script);
            answer.says(&["\"verdict\""]).lacks(GREEN);
            // A coordinator's slow disk always gets a remark.
            if role.contains("topic __") {
                answer.lacks(NEUTRAL);
            }
        }
    }
}

#[test]
fn a_long_poll_is_no_stuck_commit() {
    let script = &with_minimum(
        "topic __consumer_offsets replicas=[3,2,1]
        producer p rate=8/s
        consumer c group.id=g auto.offset.reset=earliest process.time=100ms from 30s
        run 90s",
    );
    ask("why", script).lacks("No commit");
}

#[test]
fn a_stall_that_outlasts_a_join_counts_from_the_start() {
    let script = &with_minimum(
        "topic __consumer_offsets replicas=[3]
        producer p rate=8/s
        consumer c group.id=g auto.offset.reset=earliest
        at 15s stop broker 3 for 50s
        at 25s stop consumer c for 5s
        run 100s",
    );
    in_full(script).says(&["stalled for 70 s, from 30 s", "ran out at 55 s"]);
    ask("why", &script.replace("at 15s stop broker 3 for 50s", "")).lacks("stalled");
}

#[test]
fn a_leader_that_times_out_names_the_setting() {
    let script = &with_minimum(
        "producer p client=librdkafka rate=20/s request.timeout.ms=2s
        at 10s slow broker 1 <-> brokers 2..3 latency=1500ms for 20s
        run 60s",
    );
    in_full(script).says(&["request.timeout.ms (2 s)"]);
}

#[test]
fn reads_are_interrupted_while_replication_stalls_under_acks_1() {
    let script = "topic t replicas=[1,2,3]
        producer p acks=1 rate=20/s
        consumer a group.id=g
        at 7s cut broker 1 <-> broker 3 for 10s";
    ask("run", script).begins("Group g stalled for 10 s").lacks("Reads were not");
}

#[test]
fn slow_links_do_not_excuse_the_wait_for_a_crashed_follower() {
    let script = |fault| {
        format!(
            "link broker 1 <-> brokers 2..3 latency=400ms\ntopic t replicas=[1,2,3]
            producer p acks=all rate=2/s\n{fault}\nrun 24s"
        )
    };
    verdict(&script("at 4s crash broker 3")).says(&["Writes stopped"]).lacks("not interrupted");
    verdict(&script("")).says(&["Writes were not interrupted."]);
}

#[test]
fn a_follower_that_is_only_far_away_is_not_blamed() {
    let script = "link broker 1 <-> brokers 2..3 latency=500ms\ntopic t replicas=[1,2,3]
        producer p acks=all rate=2/s\nat 1.2s crash broker 1\nrun 20s";
    ask("why", script).says(&["had a delay of 500 ms"]).lacks("still in the ISR");
}
