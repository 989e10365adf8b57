//! One account of a run: the last state, the three parts of a reason, steps that add up, and the
//! advice that follows from them. The scripts are in `scripts/`.

use super::two_lines::example;
use super::{Answer, ask};
use crate::tool::root;
use serde_json::Value;

pub(super) fn script(name: &str) -> String {
    let path = root().join(format!("crates/cli/tests/cli/answers/scripts/{name}.hw"));
    std::fs::read_to_string(path).unwrap()
}

pub(super) fn why(name: &str) -> Answer {
    ask("why", &script(name))
}

fn advice(name: &str) -> Answer {
    ask("advise", &script(name))
}

fn tone(name: &str) -> String {
    let report: Value = serde_json::from_str(&ask("run --json", &script(name)).0).unwrap();
    report["tone"].as_str().unwrap().to_owned()
}

#[test]
fn a_bad_last_state_has_its_line_and_is_not_green() {
    for (name, line) in [
        ("retention-while-away", "Retention has deleted 1,307 records that group billing has not"),
        ("late-group", "Group billing never gets the 461 records from before its start"),
        ("one-copy-left", "brokers 2 and 3 are down, and 799 records of orders/0 have only one"),
        ("reassigned-to-one", "orders/0 has one replica left, below min.insync.replicas (2)"),
        ("link-still-cut", "is still cut, and broker 3 is out of the ISR of audit/0"),
    ] {
        why(name).says(&[line]);
        assert_ne!(tone(name), "good", "{name}");
        advice(name).lacks("Nothing to prevent").lacks("change nothing").lacks("normal failover");
    }
    assert_eq!(tone("late-group"), "neutral");
}

#[test]
fn a_run_that_recovers_stays_green() {
    for name in ["follower-stops", "roll-by-zone", "replaced-broker", "short-zookeeper-cut"] {
        assert_eq!(tone(name), "good", "{name}");
        why(name).lacks("At the end");
    }
}

#[test]
fn line_two_has_the_state_and_the_rule() {
    for (name, parts) in [
        ("static-deploy", ["was down but kept its partitions", "A static member"]),
        ("leader-gc", ["waiting for broker 1, which had been replaced", "1 was paused"]),
        ("retired-too-early", ["(min.insync.replicas)", "Broker 2 had been stopped while"]),
        ("failed-disk", ["could commit nothing", "had failed on broker 1"]),
        ("zookeeper-away", ["No broker was the controller", "could not reach ZooKeeper"]),
        ("two-outages", ["(min.insync.replicas)", "Broker 3 was paused. Broker 1 was down"]),
        ("both-down", ["only broker 1 could be elected", "Broker 1 was down"]),
        ("two-disks", ["full on broker 3", "directory of broker 1 failed"]),
        ("slow-link", ["a delay of 800 ms", "acks=all waits for every replica"]),
        ("throttled-newcomer", ["throttled.rate", "Broker 4 was in the ISR"]),
    ] {
        why(name).line(2).says(&parts);
    }
}

#[test]
fn a_timer_that_did_not_fire_is_not_named() {
    why("static-deploy").lacks("session");
    why("leader-gc").line(2).lacks("timeout");
    why("slow-link").lacks("replica.lag.time.max.ms");
}

#[test]
fn each_large_phase_has_its_step() {
    let session = "broker.session.timeout.ms";
    let minimum = "needed 2 in-sync replicas (min.insync.replicas)";
    why("two-outages").begins("Writes stopped twice, for 26.3 s").says(&[
        "8–15.8 s",
        session,
        "32–39.4 s",
        session,
        "39.4–50 s",
        minimum,
    ]);
    why("one-away").begins("Writes stopped for 28.2 s").says(&[
        "15–23.6 s",
        session,
        "23.6–40 s",
        minimum,
    ]);
    why("both-down").says(&["at least 48.5 s", "20–28.1 s", session, "28.1–60 s"]);
    example("why", "rolling-restart").begins("19 writes failed").says(&[
        "gave up on 5 records",
        "On 5 occasions",
        "gave up on 7 records",
        "gave up on 7 records",
    ]);
}

#[test]
fn the_first_advice_comes_from_any_part_of_the_reason() {
    for (name, first) in [
        (
            "zookeeper-away",
            "Restore the connection to ZooKeeper. That reduces the time without writes",
        ),
        ("minimum-raised", "⚠ Set min.insync.replicas=2"),
        ("retired-too-early", "Stop the old brokers only after the reassignment has finished"),
        (
            "consumer-killed",
            "Set group.instance.id=s0. That reduces the time without reads from 44.9",
        ),
        ("static-deploy", "This is a healthy deploy"),
        ("sarama", "Allow unlimited retries (Producer.Retry.Max)"),
        ("two-controllers-down", "Run five controllers"),
        ("two-in-one-rack", "Add a broker in a new rack"),
        ("library-timeout", "Set message.timeout.ms="),
        ("member-crashes", "Set session.timeout.ms="),
    ] {
        advice(name).piece(1).begins(first);
    }
    advice("leader-gc").says(&["why broker 1 pauses", "request.timeout.ms="]);
    example("advise", "static-member").piece(1).begins("Set group.instance.id=");
}

#[test]
fn line_two_and_the_first_advice_belong_to_the_first_harm() {
    let answer = advice("short-stall-leads");
    answer.begins("Writes to orders/2 stopped").line(2).says(&["The only replica of orders/2"]);
    answer.piece(1).begins("Give orders 3 replicas");
    let answer = advice("upgrade-keeps-the-loss");
    answer.begins("54 acknowledged records were lost").line(2).begins("Broker 1 lost power");
    answer.piece(1).says(&["Nothing is lost then", "Against the divergence, upgrade"]);
    let answer = advice("limit-lowered");
    answer.begins("69 writes failed").line(2).says(&["max.message.bytes"]);
    answer.piece(1).begins("Set max.message.bytes=");
}

#[test]
fn a_harmless_run_says_what_absorbed_each_fault() {
    for (name, parts) in [
        ("follower-stops", ["Broker 3 was only a follower", "2 replicas stayed in sync"]),
        ("stop-without-zookeeper", ["ZooKeeper", "The handover of broker 3 took 35 s"]),
        ("roll-by-zone", ["6 brokers restarted, in 3 racks", "2 replicas stayed in sync"]),
        ("quorum-lost", ["crashed", "writes went on without a controller"]),
        ("replaced-broker", ["got an empty disk", "copied its partitions"]),
        ("short-zookeeper-cut", ["before any session expired", "Broker 3 was only a follower"]),
    ] {
        why(name).line(2).says(&parts).lacks("at once");
    }
    why("between-transactions")
        .says(&["left no transaction open", "Broker 3 handed its partitions"]);
}

#[test]
fn line_one_says_what_held() {
    for (name, held) in [
        ("exactly-once", "each output was written exactly once"),
        ("coordinator-fails-over", "none was processed twice"),
        ("coordinator-crashes-in-commit", "every committed transaction is intact"),
    ] {
        example("why", name).line(1).says(&[held]);
    }
    why("twice").line(1).says(&["but 29 outputs were written twice"]);
    why("consumer-killed").line(1).lacks("twice").lacks("transaction");
}

#[test]
fn records_that_nobody_read_are_as_bad_with_a_group_as_without() {
    assert_eq!([tone("missed"), tone("skipped")], ["bad", "bad"]);
}

#[test]
fn a_replica_that_had_flushed_some_records_is_not_said_to_have_lost_them() {
    why("all-lose-power").line(2).begins("Broker 2 lost power").says(&["broker 2 became leader"]);
}

#[test]
fn a_dead_connection_is_put_down_to_the_power_loss_and_not_to_a_later_fault() {
    let script = "kafka 0.8.2
        brokers 1..3
        topic t replicas=[3]
        producer p acks=0 rate=20/s
        consumer c
        at 8s power-loss broker 3 for 9s
        at 24s pause broker 3 for 5s
        run 32s";
    ask("run", script).says(&["broker 3, was without power", "loses power closes no connections"]);
    super::in_full(script)
        .says(&["trusted its connection to broker 3"])
        .lacks("replaced as leader");
}

#[test]
fn a_lasting_cure_comes_before_a_quicker_restart() {
    let script = "topic t replicas=[1,2] min.insync.replicas=2
        producer p rate=20/s
        at 2s crash broker 2
        run 20s";
    ask("advise", script).piece(1).begins("Give t 3 replicas");
}

#[test]
fn only_a_transactional_producer_that_is_down_is_told_to_restart() {
    let script = super::on_three(
        "topic u replicas=[2,3,1]
        producer p topic=t rate=20/s count=200
        consumer a topic=t group.id=g process.time=40ms session.timeout.ms=6s commit=after
        producer out topic=u input=a transactional.id=x
        at 7s pause consumer a for 10s
        run 50s",
    );
    ask("advise --all", &script).says(&["why consumer a pauses"]).lacks("restart producer");
}

#[test]
fn a_harm_is_not_called_normal_if_a_part_of_it_is_not() {
    let script = "brokers 1..4
        topic t replicas=[[2,3,4],[3,4,1]] min.insync.replicas=2
        producer p rate=6/s
        at 6s cut broker 4 <-> broker 2 for 45s
        at 14s power-loss broker 3 for 25s
        run 70s";
    ask("advise", script).lacks("normal").piece(1).says(&["the link", "the time without writes"]);
}

#[test]
fn steps_do_not_mislead() {
    why("throttled-return").says(&["70–75.9 s", "checks that only after a write"]);
    why("replaced-broker").says(&["in place of broker 2", "Broker 2 joined the ISR of orders/2"]);
    why("follower-stops").says(&["left the ISR", "→ [1, 2]", "joined the ISR"]);
    why("retired-too-early").says(&["100–196.2 s ", "Until the ISR became [3, 6]"]);
    example("why", "no-fsync").says(&["2 s ", "Broker 1 lost power"]);
    example("why", "keys").lacks(" ms instead of").lacks("more harms");
    example("why", "coordinator-down").lacks("orders/0");
    example("why", "record-too-large").lacks("without the script's faults");
    example("why", "lost-marker").lacks("min.insync.replicas (1)");
}

#[test]
fn the_examples_have_the_fact_that_decides() {
    for (name, fact) in [
        ("defaults", "One replica is Kafka's default"),
        ("election-by-recency", "the longest log is elected, which no Kafka does"),
        ("high-watermark-after-election", "Broker 4 couldn't fetch from broker 3"),
        ("log-dir-failure", "A log directory of broker 1 failed"),
        ("two-data-centres", "Brokers 1 and 2 were down"),
    ] {
        example("why", name).line(2).says(&[fact]);
    }
    example("why --all", "offset-beyond-the-log")
        .says(&["skipped 2 records", "has no leader epoch"]);
    example("why --all", "consumer-crosses-truncation").says(&["missed 5", "had already passed"]);
}

#[test]
fn the_chinese_reads_naturally() {
    let chinese = |name| ask("why --lang zh-Hans", &script(name));
    chinese("failed-disk").line(1).says(&["写入中断，最长 30.5 s"]);
    chinese("follower-stops")
        .says(&["离开 orders/0 的 ISR：[1, 2, 3] → [1, 2]", "加入 orders/0 的 ISR"]);
    let two_followers =
        super::on_three("producer p rate=10/s\nat 5s cut brokers 2..3 <-> broker 1\nrun 60s");
    ask("why --lang zh-Hans", &two_followers).line(2).says(&["连不上仍在 ISR 中的 broker 2 和 3"]);
}

/// The first two lines of every example, to be read when they change.
#[test]
fn each_example_has_its_reason_in_two_lines() {
    let mut all = String::new();
    for preset in highwater_scenario::presets::all() {
        let answer = example("why", preset.id);
        answer.line(2).lacks("can't tell why");
        all += &format!("{}\n  {}\n  {}\n", preset.id, answer.line(1).0, answer.line(2).0);
    }
    expect_test::expect_file!["two-lines.txt"].assert_eq(&all);
}
