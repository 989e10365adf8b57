//! An answer has two lines, what each client saw, the rows of the largest harm, and the last state.
//! No sentence joins parts of several rows.

use super::ask;
use super::diagnosis::{script, why};

#[test]
fn each_outage_has_the_rule_that_blocked_it() {
    why("worked-example").begins(
        "Writes stopped twice, for 17.9 s in all. No acknowledged record was lost.
The leader, broker 1, was down, and no other was elected before its session expired.

  1  5–13.5 s   Broker 2 was down but still in the ISR, so nothing could be committed.
                Until its session expired (broker.session.timeout.ms, 9 s). The ISR became [1, 3].
  2  25–33.8 s  The leader, broker 1, was down.
                Until its session expired (broker.session.timeout.ms, 9 s). Broker 3 was \
elected, and the ISR became [3].
     Shorter waits: 643 ms.

At the end, broker 1 is down, and the ISR is [2, 3].
",
    );
}

#[test]
fn every_harm_of_every_client_is_listed() {
    why("zone-cut").says(&[
        "Writes stopped for 60 s. No acknowledged record was lost.\n",
        "Producer pay could reach only broker 1, which had been replaced as leader.\n",
        "Producer pay   no writes for 60 s\n",
        "Group ledger   stalled for 3 s; 99 records processed again; couldn't commit for 37 s\n",
        "1  20–33 s  Broker 1 couldn't reach brokers 2 and 3, which were in the ISR, so nothing",
        "Broker 2 was elected",
        "2  33–80 s  Producer pay could reach only broker 1",
        "Until the link was repaired.",
    ]);
    why("slow-then-down").says(&[
        "Broker 3 was down but still in the ISR, and acks=all waits for every replica in the ISR.",
        "Producer web    no writes for 9 s; slow writes for 15 s\n",
        "Group billing   couldn't commit for 9.1 s\n",
    ]);
}

#[test]
fn a_loss_has_stages() {
    why("last-replica-36").says(&[
        "90 acknowledged records were lost, despite acks=all.\nOnly broker 1, the last ISR member",
        "Producer bank   90 records lost; no writes for 43 s\n",
        "18.2–20 s  Broker 1 acknowledged 90 records with the ISR [1, 2]",
        "22 s       Broker 1 lost power before flushing 90 records.",
        "47.3 s     Broker 1 became leader without 90 records.",
        "62.3 s     Broker 2 truncated 90 records.",
        "The number depends on chance: 8 seeds give 79 to 993.",
    ]);
}

#[test]
fn the_fault_the_rule_and_the_end_of_a_row_belong_together() {
    ask("why --all", &script("last-replica-36")).says(&[
        "Writes stopped for 43 s.",
        "The ISR of ledger/0 was [1], but acks=all needed 2",
        "The leader, broker 1, was without power.",
        "ledger/0 had no leader",
    ]);
    why("offsets-one-replica").says(&[
        "couldn't commit for at least 109 s",
        "1  29.9–80 s",
        "The only replica of __consumer_offsets/1 was on broker 3, which was down.",
        "Until broker 3 was started.",
        "2  82.3–127.3 s  Consumer app had come back as a new member",
        "Until the old member's session expired (session.timeout.ms, 45 s).",
    ]);
    let all = ask("why --all", &script("offsets-one-replica"));
    all.says(&["processed 357 records again.", "The only replica of", "couldn't commit its work"]);
    all.lacks("No heartbeat of consumer app");
}

#[test]
fn a_slowdown_names_the_rule_that_makes_clients_wait() {
    why("move-to-slow-broker").says(&[
        "Writes were slow for the last 96.6 s",
        "\nBroker 4 had a slow disk (800 ms a write) but was in the ISR, and acks=all waits",
        "slow writes for at least 96.6 s; no writes for 1.6 s",
    ]);
    why("slow-database").says(&[
        "Group billing fell behind",
        "\nConsumer billing could handle 2 records a second (500 ms each), while 20 arrived.\n",
    ]);
}

#[test]
fn the_rows_show_what_set_the_size_of_a_loss() {
    why("fire-and-forget").says(&[
        "\nProducer filebeat kept sending to broker 1, which had been replaced as leader.",
        "A machine",
        "15–23.6 s  The leader, broker 1, was without power.",
        "23.6–45 s  Producer filebeat kept sending to broker 1",
    ]);
}

#[test]
fn the_json_and_the_full_answer_have_the_same_rows() {
    for name in ["worked-example", "zone-cut", "last-replica-36", "fire-and-forget"] {
        let words = |text: &str| Vec::from_iter(text.split_whitespace()).join(" ");
        let [short, full] = ["why", "why --all"].map(|it| words(&ask(it, &script(name)).0));
        let json: serde_json::Value =
            serde_json::from_str(&ask("why --json", &script(name)).0).unwrap();
        let steps = json["story"]["steps"].as_array().unwrap();
        assert!(steps.len() > 1, "{name}");
        for text in steps.iter().map(|step| step["text"].as_str().unwrap()) {
            assert!(short.contains(text) && full.contains(text), "{name}: {text}");
        }
    }
}

#[test]
fn only_waits_for_the_same_broker_share_a_row() {
    let script = super::on_three(
        "producer web rate=10/s\nat 5s pause broker 2 for 2s\nat 10s pause broker 3 for 2s
        at 15s pause broker 1 for 3s\nat 20s pause broker 1 for 3s\nrun 30s",
    );
    ask("why", &script).says(&[
        "1  5–7 s",
        "Broker 2 was paused",
        "2  10–12 s",
        "Broker 3 was paused",
        "3  15–23 s",
        "The leader, broker 1, was paused.",
        "Twice, for 6 s in all.",
    ]);
}

#[test]
fn a_restarted_consumer_is_not_down() {
    why("restart-without-coordinator")
        .lacks("is down")
        .lacks("repeated instead of 0")
        .says(&["The only replica of __consumer_offsets", "Give __consumer_offsets 3 replicas"]);
}

#[test]
fn the_end_of_a_run_names_each_defect_and_claims_no_more() {
    why("failed-then-full").says(&[
        "Writes to 2 partitions stopped for up to 60 s, and not all had resumed",
        "broker 3 is down and disks of brokers 2 and 3 are still out of use",
    ]);
    why("target-dies").says(&["Bring broker 4 back"]);
}

#[test]
fn a_backlog_is_blamed_on_the_slow_member() {
    why("one-slow-member").says(&["\nConsumer m1 ", "3 s"]).lacks("m2 takes");
}

#[test]
fn a_lost_majority_names_a_cut_too() {
    why("cut-then-paused").says(&["No majority", "Controller 2 was paused", "could not reach"]);
}

#[test]
fn a_gain_that_other_seeds_lack_says_so() {
    why("site-without-power").says(&["third site", "with this seed"]);
}

#[test]
fn a_broker_that_was_elected_without_power_is_not_the_one_whose_log_counts() {
    why("elected-without-power")
        .says(&["Then broker 3 became leader", "52 s", "Broker 3 became leader"])
        .lacks("roker 2 became");
}

#[test]
fn records_that_only_a_former_leader_has_are_no_copies() {
    why("unclean-and-away").says(&["600 records of docs/0 have only one copy"]);
}

#[test]
fn records_that_went_with_one_disk_have_one_reason() {
    why("lowered-then-wiped").says(&["\nBroker 1 lost them with its disk. Then broker 1 became"]);
}

#[test]
fn one_pause_does_not_end_a_long_wait() {
    why("retries-at-old-leader").says(&["backed off"]).lacks("Until retry.backoff.ms");
}

#[test]
fn clients_that_restart_together_have_not_just_shut_down() {
    let script = super::on_three(
        "producer p rate=5/s\nconsumer a\nconsumer b
        at 10s restart consumer a\nat 10s restart consumer b\nrun 20s",
    );
    ask("why", &script).says(&["restarted"]).lacks("shut down");
}

#[test]
fn records_that_were_read_late_are_those_beside_a_stall() {
    why("member-dies-with-work").says(&["stalled for 42.9 s", "59 records read late outside of"]);
    ask("why --all", &script("member-dies-with-work")).lacks("takes 10 ms");
}

#[test]
fn new_records_below_the_start_of_a_group_are_skipped_too() {
    why("log-starts-anew").says(&["1,261 records skipped"]);
}

#[test]
fn a_planned_stop_is_not_said_to_hold_nobody_up() {
    let script =
        "producer p rate=5/s\nconsumer c group.id=g\nat 10s stop consumer c for 15s\nrun 40s";
    ask("why", &super::on_three(script)).says(&["counts as no outage"]).lacks("nobody");
}

#[test]
fn a_paused_broker_that_crashes_has_not_resumed() {
    let script = super::on_three(
        "producer p rate=10/s\nat 5s pause broker 1\nat 6s pause broker 2 for 1800ms
        at 8s crash broker 1\nrun 30s",
    );
    ask("why --all", &script).says(&["broker 1, was paused"]).lacks("roker 1 resumed");
}

#[test]
fn a_link_has_its_new_delay_only_once_it_is_slowed() {
    let script = "kafka 0.8.1\nseed 910135\nbrokers 1..2 replica.lag.time.max.ms=4s
        topic t partitions=2 replication.factor=2
        producer p acks=1 rate=22/s\nproducer q acks=all rate=21/s\nnetwork latency=200ms
        at 13126ms slow broker 2 -> broker 1 latency=751ms for 11803ms\nrun 31s";
    let all = ask("why --all", script).0;
    let rows = all.lines().filter(|it| it.contains("a delay of 751 ms") && it.starts_with("  "));
    let starts = rows.filter_map(|row| row.split_once('–')?.0.rsplit(' ').next()?.parse().ok());
    let starts: Vec<f64> = starts.collect();
    assert!(!starts.is_empty() && starts.iter().all(|from| *from >= 13.0), "{all}");
}

#[test]
fn each_duplicate_has_its_evidence_beneath_a_row_of_its_time() {
    let script = super::on_three(
        "producer p enable.idempotence=false rate=10/s request.timeout.ms=2s
        at 10s cut broker 1 -> producer p for 3s\nat 40s cut broker 1 -> producer p for 3s
        run 60s",
    );
    let all = ask("why --all", &script).0;
    let (_, copies) = all.split_once("without idempotence").unwrap();
    let (early, _) = copies.split_once("\n  40").unwrap();
    assert!(early.contains("at 10.") && !early.contains("at 40."), "{all}");
}
