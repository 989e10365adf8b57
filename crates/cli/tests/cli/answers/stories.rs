//! An outage is told as its phases, a harm to records as their life, and advice as what was run.

use super::{Answer, ask, cause, in_full, verdict};
use crate::tool::highwater;
use serde_json::{Value, json};

pub(crate) fn with_minimum(rest: &str) -> String {
    format!("brokers 1..3\ntopic t replicas=[1,2,3] min.insync.replicas=2\n{rest}")
}

/// Runs a command whose `FILE` has this text, with a script on standard input.
fn with_file(command: &str, (name, text): (&str, &str), script: &str) -> Answer {
    let path = format!("{}/stories-{name}", env!("CARGO_TARGET_TMPDIR"));
    std::fs::write(&path, text).unwrap();
    Answer(highwater(&command.replace("FILE", &path), script).stdout)
}

#[test]
fn a_dead_leader_is_kept_for_its_session() {
    let script = &with_minimum(
        "producer p rate=8/s
        at 6s crash broker 1
        run 25s",
    );
    ask("why --all", script).says(&[
        "was down",
        "Broker 2 was elected",
        "broker.session.timeout.ms (9 s) ran out",
    ]);
    let report: Value = serde_json::from_str(&ask("why --json", script).0).unwrap();
    let first = ["client", "partition", "from_us", "to_us", "wait", "setting"]
        .map(|field| report["phases"][0][field].clone());
    assert_eq!(
        json!(first),
        json!(["p", "t/0", 6_000_000, 13_500_000, "broker_session", "broker.session.timeout.ms"])
    );
}

#[test]
fn a_power_loss_leaves_an_old_connection_and_an_only_replica() {
    let script = "topic t replicas=[1]
        producer p rate=8/s
        at 12s power-loss broker 1 for 14s
        run 50s";
    in_full(script).says(&[
        "were lost",
        "only replica",
        "flush",
        "Writes stopped",
        "closes no connections",
        "request.timeout.ms (30 s) ran out",
    ]);
}

#[test]
fn a_controller_that_returns_gives_a_new_session() {
    let script = &with_minimum(
        "producer p rate=8/s
        at 4s crash controller for 20s
        at 8s crash broker 1
        run 45s",
    );
    ask("why --all", script).says(&[
        "Without the controller",
        "was started",
        "a whole new session",
        "broker.session.timeout.ms (9 s) ran out",
    ]);
}

#[test]
fn so_does_one_that_is_elected_after_a_split() {
    let script = &with_minimum(
        "controllers 101..103
        producer p rate=8/s
        at 3s cut controller 101 <-> all for 20s
        at 3s cut controller 103 <-> all for 20s
        at 8s crash broker 1
        run 45s",
    );
    ask("why --all", script).says(&[
        "No majority",
        "the link was repaired",
        "a whole new session",
        "broker.session.timeout.ms (9 s) ran out",
    ]);
}

#[test]
fn a_new_replica_holds_writes_up_from_outside_the_isr() {
    let script = "brokers 1..2
        link broker 1 -> broker 2 bandwidth=100kB/s
        topic t replicas=[1]
        producer p rate=50/s record.size=1kB
        at 40s reassign t/0 [2]
        at 50s crash broker 1 for 30s
        run 150s";
    ask("why --all", script).says(&["outside the ISR counts too"]).lacks("which was in its ISR");
    let pieces = cause(script, "writes")["pieces"].clone();
    assert_eq!(pieces.as_array().unwrap().last().unwrap()["needed"], json!([5]));
}

#[test]
fn held_up_responses_lead_to_duplicates() {
    let script = &with_minimum(
        "producer p rate=8/s enable.idempotence=false request.timeout.ms=4s
        at 5s cut broker 1 -> producer p for 10s
        run 25s",
    );
    ask("why --all", script)
        .says(&[
            "reached broker 1, but the cut held the responses up",
            "request.timeout.ms (4 s)",
            "retried without idempotence",
        ])
        .lacks("could not reach");
}

#[test]
fn each_partition_of_an_isolated_zone_is_told() {
    let script = "brokers 1..3 process.roles=broker,controller
        broker 1 broker.rack=x
        broker 2 broker.rack=y
        broker 3 broker.rack=z
        topic t partitions=3 replication.factor=3 min.insync.replicas=2
        producer p rate=30/s
        at 7s cut rack x <-> racks y,z for 45s
        run 70s";
    ask("why --all", script).says(&[
        "rack x",
        "racks y and z",
        "elect an active one",
        "a whole new session",
    ]);
    for partition in ["t/0", "t/1", "t/2"] {
        ask("why --all", script).says(&[partition]);
    }
}

#[test]
fn an_isolated_leader_acknowledges_after_its_time() {
    let script = &with_minimum(
        "producer p acks=1 rate=10/s
        at 10s cut broker 1 <-> controller for 25s
        at 10s cut broker 1 <-> brokers 2..3 for 25s
        run 50s",
    );
    ask("why", script).says(&[
        "250 acknowledged",
        "accepted 81",
        "became leader",
        "accepted 169",
        "truncated 250",
    ]);
    ask("advise --all", script).says(&["acks=all", "no writes 0 s → 25 s"]);
}

#[test]
fn an_isolated_leader_cannot_commit_and_is_replaced() {
    let script = &with_minimum(
        "producer p rate=8/s
        at 4s cut broker 1 <-> brokers 2..3
        at 4s cut broker 1 <-> controller
        run 50s",
    );
    ask("why --all", script).says(&[
        "could commit nothing",
        "broker.session.timeout.ms (9 s) ran out",
        "Broker 2 led t/0, but",
    ]);
}

#[test]
fn refused_writes_expire() {
    let script = "topic t replicas=[1,2] min.insync.replicas=2
        producer p rate=8/s delivery.timeout.ms=35s
        at 5s stop broker 2 for 50s
        run 70s";
    ask("why", script).says(&[
        "writes failed",
        "needed 2 in-sync replicas (min.insync.replicas)",
        "delivery.timeout.ms (35 s)",
    ]);
    ask("why --all", script).says(&["NOT_ENOUGH_REPLICAS"]);
}

#[test]
fn a_leader_waits_until_its_followers_are_fenced() {
    let script = &with_minimum(
        "producer p rate=8/s
        at 4s crash broker 3
        at 4s crash broker 2 for 20s
        run 40s",
    );
    ask("why --all", script).says(&[
        "without brokers 2 and 3",
        "broker.session.timeout.ms (9 s) ran out",
        "min.insync.replicas",
        "was started",
        "became [1, 2]",
    ]);
}

#[test]
fn a_cut_follower_lags_out() {
    let script = &with_minimum(
        "producer p rate=8/s
        at 4s cut broker 2 <-> broker 1
        run 60s",
    );
    ask("why --all", script).says(&[
        "replica.lag.time.max.ms (30 s) ran out",
        "became [1, 3]",
        "next check",
    ]);
}

#[test]
fn advice_names_the_request_that_it_leaves_out() {
    let script = &with_minimum(
        "producer p rate=8/s
        at 5s crash brokers 2..3 for 45s
        at 20s set topic t min.insync.replicas=1
        at 40s power-loss broker 1
        at 60s elect unclean t/0
        run 85s",
    );
    ask("advise", script)
        .says(&["\n\n  Leave out `at 20s set topic t"])
        .lacks("min.insync.replicas=3");
    ask("why --all", script).says(&["a leader checks that only after"]);
}

#[test]
fn slow_writes_are_not_stopped_ones() {
    let script = &with_minimum(
        "producer p rate=200/s
        at 5s slow disk of broker 2 latency=2s for 30s
        run 50s",
    );
    verdict(script)
        .begins("Writes were slow for 30")
        .says(&["Broker 2 had a slow disk (2 s a write)"]);
    ask("advise --all", script).says(&["stop broker 2 at 10 s"]);
}

#[test]
fn a_burst_sends_a_slow_member_round_in_circles() {
    let script = &with_minimum(
        "producer p rate=1/s
        consumer c group.id=g process.time=250ms max.poll.interval.ms=20s enable.auto.commit=false
        at 10s produce p 160
        run 170s",
    );
    in_full(script).says(&["stuck in a loop", "produce p 160", "max.poll.interval.ms (20 s)"]);
    ask("advise --all", script)
        .says(&["Prevents it: max.poll.records=", "no reads"])
        .lacks("knows no change");
}

#[test]
fn a_long_stall_comes_before_a_few_repeats() {
    let script = &with_minimum(
        "producer p rate=8/s
        consumer a group.id=g
        consumer b group.id=g
        at 19s crash consumer a
        run 80s",
    );
    in_full(script).begins("Group g stalled").says(&["session.timeout.ms (45 s) ran out"]);
    Answer(highwater("sweep - session.timeout.ms=10s,45s", script).stdout)
        .says(&["10s", "no reads", "45s", "no reads"]);
}

#[test]
fn so_does_a_long_outage_of_writes() {
    let script = &with_minimum(
        "producer p rate=2/s
        consumer a group.id=g session.timeout.ms=7s
        at 10s crash consumer a for 2s
        at 25s cut producer p <-> all for 60s
        run 95s",
    );
    verdict(script).begins("Writes stopped for 60 s").says(&["again"]);
}

#[test]
fn visible_records_of_an_aborted_transaction_are_worse() {
    let script = "topic t replicas=[1,2]
        topic __transaction_state replicas=[3,2,1]
        producer p transactional.id=x request.timeout.ms=3s
        consumer c isolation.level=read_committed
        at 1s begin transaction p
        at 1s produce p 4
        at 2s slow producer p -> broker 3 latency=9s for 2s
        at 3s commit transaction p
        at 8s begin transaction p
        at 8s produce p 4
        at 14s abort transaction p
        run 22s";
    let older = format!("feature transaction.version=1\n{script}");
    with_file("diff FILE -", ("newer.hw", script), &older)
        .begins("The change makes it worse (wrongly visible: 0 → 4)");
}

#[test]
fn a_trade_off_of_one_producer_is_not_hidden_by_another() {
    let script = &with_minimum(
        "producer p acks=1 rate=8/s
        producer q rate=8/s
        at 5s pause brokers 2..3 for 4s
        at 8s crash broker 1
        run 30s",
    );
    ask("advise --all", script).says(&["acks=all for producer p", "Trade-off: no writes (p)"]);
}

#[test]
fn advice_uses_the_names_of_the_library() {
    let script = &with_minimum(
        "producer p client=librdkafka rate=8/s
        at 5s power-loss broker 1
        run 80s",
    );
    ask("why", script).says(&["(socket.timeout.ms, 60 s)"]).lacks("request.timeout.ms");
    ask("advise --all", script)
        .says(&["Reduces it", "socket.timeout.ms="])
        .lacks("request.timeout.ms");
}

#[test]
fn the_assumed_fault_of_a_replay_is_not_called_checked() {
    let log = "\
[2025-02-03 11:00:02,000] INFO [Partition t-0 broker=1] Shrinking ISR from 1,2,3 to 1,2. \
Leader: (highWatermark: 70, endOffset: 95).
[2025-02-03 11:00:02,030] INFO [Partition t-0 broker=1] ISR updated to 1,2 and version updated to 4
";
    let answer = with_file("why FILE", ("server.log", log), "");
    answer.says(&["are assumed", "other faults may fit"]).lacks("was checked");
}

#[test]
fn a_deposed_leader_has_a_row_for_what_it_accepted() {
    let script = "kafka 2.5
        seed 990701
        brokers 1..2
        topic t partitions=2 replication.factor=2
        producer p acks=0 rate=16/s
        topic __transaction_state replication.factor=2 min.insync.replicas=1
        consumer c
        producer x topic=t transactional.id=x rate=10/s transaction.timeout.ms=3s
        consumer r topic=t isolation.level=read_committed
        at 5700ms cut broker 2 -> zookeeper for 19374ms
        at 10528ms crash producer x for 13837ms
        run 32s";
    ask("why", script).says(&["s  Broker 2, no longer the leader, accepted"]);
}

#[test]
fn a_broker_that_is_elected_and_fenced_at_once_is_not_called_the_leader() {
    let script = &with_minimum(
        "broker 1 broker.rack=a
        controllers 101..103
        controller 101 broker.rack=a
        producer p acks=1 rate=5/s rack=a
        seed 2
        at 10.7s cut rack a <-> all for 30s",
    );
    ask("run", script).says(&["broker 2 elected leader", "broker 3 elected leader"]);
    ask("why --all", script).says(&["Broker 3 became leader without"]);
}
