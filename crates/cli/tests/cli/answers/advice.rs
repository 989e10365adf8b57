use super::{
    Answer, EMPTY_DISK, LAST_ONE_MISSING, PAUSED_LEADER, TOO_SLOW, ask, on_three, verdict,
};

fn advice(script: &str) -> Answer {
    let answer = ask("advise", script);
    assert!(answer.0.lines().count() <= 20, "{}", answer.0);
    answer.lacks("Little or no effect");
    answer
}

/// The first cure for the worst harm.
fn first(script: &str) -> Answer {
    advice(script).piece(1)
}

#[test]
fn an_added_broker_loses_power_with_its_peers() {
    let script = on_three("producer p rate=10/s\nat 10s power-loss brokers 1..3 for 10s\nrun 50s");
    ask("advise --all", &script)
        .says(&["lost", "Prevents it: flush.messages=1", "real disk"])
        .lacks("more broker");
}

#[test]
fn a_gain_by_chance_is_no_cure() {
    let answer = ask("advise --all", PAUSED_LEADER);
    let loss = Answer(answer.0.split("\nWrites").next().unwrap().to_owned());
    loss.says(&["Prevents it: acks=all"]).lacks("Reduces it");
}

#[test]
fn stopping_all_writes_is_no_cure() {
    let script = on_three(
        "producer p rate=10/s
        consumer c group.id=g
        at 5s stop broker 2 for 60s
        at 22s crash consumer c for 5s
        run 90s",
    );
    ask("advise --all", &script).says(&["records again"]).lacks("min.insync.replicas");
}

#[test]
fn a_consumer_that_keeps_up_comes_before_a_log_without_end() {
    first(TOO_SLOW).says(&["Make group g handle records faster"]);
    advice(TOO_SLOW).says(&["retention.bytes=-1", "more disk space"]);
}

#[test]
fn no_value_is_one_that_kafka_refuses() {
    let script = on_three(
        "producer p rate=5/s
        consumer c group.id=g group.protocol=consumer
        at 12s crash consumer c for 5s
        run 70s",
    );
    ask("advise --json", &script)
        .says(&["group.consumer.min.session.timeout.ms=10s"])
        .lacks(" session.timeout.ms=");
}

#[test]
fn two_sites_need_a_third() {
    let script = "brokers 1..2 broker.rack=east
        brokers 3..4 broker.rack=west
        controllers 101..102 broker.rack=east
        controller 103 broker.rack=west
        topic t replication.factor=4 min.insync.replicas=2
        producer p rate=2/s
        at 5s power-loss rack east for 150s
        run 190s";
    first(script).says(&["Move controller", "to a third site"]);
}

#[test]
fn a_newer_release_is_tried() {
    first(LAST_ONE_MISSING).says(&["Upgrade to Kafka 4.1", "KIP-966"]);
}

#[test]
fn an_election_by_hand_is_tried() {
    ask("advise --all", EMPTY_DISK)
        .says(&["Prevents it: force an unclean election", "Weaker durability"]);
}

#[test]
fn a_cluster_without_a_controller_gets_no_all_clear() {
    let script = on_three(
        "controllers 101..103
        producer p rate=2/s
        at 5s crash controllers 101..102
        run 30s",
    );
    advice(&script).says(&["majority"]).lacks("Nothing to prevent");
}

#[test]
fn a_rolling_restart_first_waits_for_the_isr() {
    let script = crate::tool::highwater("presets rolling-restart", "").stdout;
    first(&script).says(&["only when the last one is back in sync"]);
}

#[test]
fn a_shorter_session_has_its_price() {
    let script = on_three("producer p rate=5/s\nat 5s crash broker 3\nrun 30s");
    advice(&script).says(&["broker.session.timeout.ms=5s", "get a broker fenced"]).lacks("acks=1");
}

#[test]
fn crashes_are_no_planned_restart() {
    let script = on_three(
        "producer p rate=5/s
        at 3s stop broker 3 for 40s
        at 6s crash broker 2 for 40s
        at 25s crash broker 1 for 5s
        run 60s",
    );
    advice(&script).says(&["stopped"]).lacks("Restart each broker");
}

#[test]
fn a_fix_changes_every_producer_that_loses() {
    let script = crate::tool::highwater("presets sync-vs-async", "").stdout;
    ask("advise --all", &script).says(&[
        "of acks-1 were lost",
        "of acks-0 were lost",
        "Prevents it: acks=all for producers acks-1, acks-0.",
    ]);
    verdict(&script).says(&["acks=1 and acks=0 don't wait"]);
}

#[test]
fn a_fix_for_several_producers_can_be_half_of_a_pair() {
    let script = on_three(
        "producer a acks=1 rate=5/s
        producer b acks=0 rate=5/s
        at 2s stop brokers 2..3 for 12s
        at 10s crash broker 1
        at 11s wipe broker 1
        at 25s start broker 1
        run 40s",
    );
    ask("advise --all", &script)
        .says(&["acks=all for producers a, b together with min.insync.replicas=2"]);
}

#[test]
fn a_change_that_spares_one_producer_states_the_gain_of_that_one() {
    let script = "brokers 1..4\ntopic a replicas=[1]\ntopic b replicas=[2,3,4]
        producer web topic=a rate=5/s\nproducer till topic=b rate=5/s
        at 5s crash broker 1 for 25s\nat 5s slow broker 2 <-> broker 3 latency=40s\nrun 60s";
    let answer = advice(script).0;
    for gain in answer.split("reduces the time without writes from ").skip(1) {
        let (before, rest) = gain.split_once(" to ").unwrap();
        assert!(!rest.starts_with(before), "{answer}");
    }
}

#[test]
fn a_slowdown_that_turns_into_a_stop_has_the_figures_of_diff() {
    let script = on_three(
        "producer web rate=50/s\nat 5s crash broker 1 for 15s
        at 35s slow disk of broker 3 latency=1500ms for 20s\nrun 80s",
    );
    advice(&script).says(&["from 21 s to 0 s, but writes stop"]);
}

#[test]
fn the_backlogs_of_two_groups_are_not_added_up() {
    let script = on_three(
        "producer web rate=40/s\nat 10s produce web 1000\nrun 40s
        consumer a group.id=one process.time=24ms\nconsumer b group.id=two process.time=100ms",
    );
    let line = verdict(&script).0;
    let waited = line.split("fell behind: ").nth(1).unwrap().split(' ').next().unwrap();
    advice(&script).says(&[&format!("from {waited} to")]);
}

#[test]
fn a_layout_comes_before_the_cure_of_a_disk() {
    let script = "brokers 1..3
        topic t replicas=[1,2,3] min.insync.replicas=3
        producer p rate=10/s delivery.timeout.ms=20s request.timeout.ms=5s
        at 15s fill disk of broker 3
        run 70s";
    first(script).says(&["min.insync.replicas=2"]);
}

#[test]
fn every_hurried_restart_is_put_off() {
    let script = super::diagnosis::script("two-hurried-restarts");
    first(&script).says(&["Stop brokers 1 and 2 only when broker 3 is back", "to 8 s"]);
}

#[test]
fn a_throttle_that_left_no_spare_replica_is_raised() {
    first(&super::diagnosis::script("throttled-then-down")).says(&["Raise the throttle"]);
}

#[test]
fn flushing_weakens_no_durability() {
    let answer = ask("advise", &super::diagnosis::script("log-starts-anew"));
    answer.says(&["flush.messages=1"]).lacks("Weaker durability");
}

#[test]
fn the_price_of_an_upgrade_can_be_that_of_a_default() {
    let script = "kafka 0.10
        brokers 1..2
        topic t replicas=[1,2]
        producer p acks=all rate=10/s
        at 10s stop broker 2
        at 25s crash broker 1
        at 35s start broker 2
        at 55s start broker 1
        run 90s";
    ask("advise", script).says(&["Kafka 0.11", "The logs agree then, but", "changes defaults too"]);
}
