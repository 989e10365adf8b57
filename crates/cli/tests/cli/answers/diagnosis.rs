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
fn line_two_has_the_fault_the_rule_and_the_end() {
    for (name, parts) in [
        ("static-deploy", ["shut down", "A static member keeps its partitions", "pod0 returned"]),
        ("leader-gc", ["was paused", "waiting for broker 1, the former leader", "1 resumed"]),
        ("retired-too-early", ["was stopped", "min.insync.replicas (2)", "broker 6 had caught up"]),
        ("failed-disk", ["directory of broker 1 failed", "high watermark", "lag.time.max.ms (30"]),
        ("zookeeper-away", ["ZooKeeper and every other node was cut", "no controller", "repaired"]),
        ("two-outages", ["while broker 3 was paused", "min.insync.replicas (2)", "3 resumed"]),
        ("both-down", ["while broker 2 was down", "Both replicas", "until the run ended"]),
        ("two-disks", ["broker 3 filled up", "broker 1 failed", "min.insync.replicas (2)"]),
        ("slow-link", ["was slow", "waited for broker 3", "until the link was repaired"]),
        ("throttled-newcomer", ["`reassign invoices/0", "waited for broker 4", "throttled.rate"]),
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
    let minimum = "min.insync.replicas (2)";
    why("two-outages").begins("Writes stopped for 26.3 s").says(&[
        "8–15.8 s",
        session,
        "32–39.4 s",
        session,
        "39.4–50.6 s",
        minimum,
    ]);
    why("one-away").begins("Writes stopped for 28.2 s").says(&[
        "15–23.6 s",
        session,
        "23.6–43.2 s",
        minimum,
    ]);
    why("both-down").says(&["5–13.5 s", session, "20–28.1 s", session, "28.1–60 s", "48.5 s"]);
    example("why", "rolling-restart").begins("19 writes failed").says(&[
        "gave up on 5 records",
        "3 times",
        "gave up on 14 records",
    ]);
}

#[test]
fn the_first_advice_comes_from_any_part_of_the_reason() {
    for (name, first) in [
        ("zookeeper-away", "Restore the connection to ZooKeeper. That reduces the wait of writes"),
        ("minimum-raised", "⚠ Set min.insync.replicas=2"),
        ("retired-too-early", "Stop the old brokers only after the reassignment has finished"),
        ("consumer-killed", "Set group.instance.id=s0. That reduces the wait of reads from 44.9"),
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
    answer.begins("Writes to orders/2 stopped").line(2).says(&["has only one replica"]);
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
    ask("run", script).says(&["Broker 3 lost power at 8 s. A power failure"]);
    ask("why", script).says(&["a dead connection to broker 3"]).lacks("former leader");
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
    ask("advise", script).lacks("normal").piece(1).says(&["the link", "the wait of writes"]);
}

#[test]
fn steps_do_not_mislead() {
    why("throttled-return").says(&["70–75.9 s", "check its high watermark again"]);
    why("replaced-broker").says(&["left 3 ISRs", "rejoined 3 ISRs"]);
    why("follower-stops").says(&["left the ISR, which is now [1, 2]", "rejoined the ISR"]);
    why("retired-too-early").says(&["\n  196.2 s ", "Broker 6 joined the ISR"]);
    example("why", "no-fsync").says(&["2 s ", "Broker 1 lost power"]);
    example("why", "keys").lacks(" ms instead of").lacks("more harms");
    example("why", "coordinator-down").says(&["left the ISR of orders/0"]);
    example("why", "record-too-large").lacks("without the script's faults");
    example("why", "lost-marker").lacks("min.insync.replicas (1)");
}

#[test]
fn the_examples_have_the_fact_that_decides() {
    for (name, fact) in [
        ("defaults", "only one replica, which is Kafka's default"),
        ("election-by-recency", "the longest log is elected, which no Kafka does"),
        ("high-watermark-after-election", "The high watermark of broker 3, the new leader"),
        ("log-dir-failure", "A log directory of broker 1 failed"),
        ("two-data-centres", "Brokers 1 and 2 crashed at 20 s"),
    ] {
        example("why", name).line(2).says(&[fact]);
    }
    example("why", "offset-beyond-the-log").says(&["skipped 2 records", "has no leader epoch"]);
    example("why", "consumer-crosses-truncation").says(&["missed 5", "had already passed"]);
}

#[test]
fn the_chinese_reads_naturally() {
    let chinese = |name| ask("why --lang zh-Hans", &script(name));
    chinese("failed-disk").line(1).says(&["写入中断，最长 30.5 s"]);
    chinese("follower-stops").says(&["被移出 ISR，ISR 变为 [1, 2]", "重新加入 ISR"]);
    let two_followers =
        super::on_three("producer p rate=10/s\nat 5s cut brokers 2..3 <-> broker 1\nrun 60s");
    ask("why --lang zh-Hans", &two_followers).line(2).says(&["broker 2 和 3，直到它们被移出"]);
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
