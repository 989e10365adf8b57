//! Which remedies are advised, in which order, and with what cost.

use super::{Answer, ask, on_three};
use serde_json::Value;

/// The pieces of advice, one a line.
fn advice(script: &str) -> Answer {
    let all = ask("advise", script).0;
    Answer(all.split_inclusive('\n').filter_map(|line| line.strip_prefix("  ")).collect())
}

/// The script of the first change that prevents the worst harm.
fn cured(script: &str) -> String {
    let report: Value = serde_json::from_str(&ask("advise --json", script).0).unwrap();
    let trials = ["pairs", "singles"].map(|key| report["advice"][0][key].as_array().unwrap());
    let cure = trials.into_iter().flatten().find(|trial| trial["helps"] == "fully");
    cure.unwrap_or_else(|| panic!("{report:#}"))["script"].as_str().unwrap().to_owned()
}

fn with_slow_start(rest: &str) -> String {
    format!(
        "startup 25s\nbrokers 1..3
        topic orders partitions=3 replication.factor=3 min.insync.replicas=2
        producer web acks=all rate=10/s\n{rest}"
    )
}

#[test]
fn hurried_restarts_wait_for_the_isr_however_they_are_written() {
    for restarts in [
        "at 10s restart broker 1\nat 25s restart broker 2\nat 40s restart broker 3",
        "at 10s stop broker 1 for 3s\nat 25s stop broker 2 for 3s\nat 40s stop broker 3 for 3s",
        "at 10s roll brokers 1..3 wait=15s",
        "at 10s restart broker 1\nat 25s roll broker 2",
    ] {
        advice(&with_slow_start(&format!("{restarts}\nrun 110s")))
            .begins("Restart each broker only when the last one is back in sync. Writes aren't");
    }
}

#[test]
fn a_trial_runs_until_every_broker_has_had_its_restart() {
    let script = with_slow_start("at 5s roll brokers 1..3 wait=5s\nrun 45s");
    advice(&script).begins("Restart each broker only").lacks("longer than this run");
    assert!(!cured(&script).contains("run 45s"));
}

#[test]
fn a_cut_link_is_repaired() {
    let script = on_three(
        "producer p acks=1 rate=10/s\nconsumer c\nrun 100s
        at 10s cut broker 3 <-> broker 1 until 80s",
    );
    advice(&script)
        .begins("Find out why the link fails, and repair it. Reads don't stop then.")
        .lacks("change nothing");
}

#[test]
fn a_crash_loop_is_cured() {
    let script = on_three("producer p rate=5/s\nat 5s crash broker 1 for 12s every 30s\nrun 90s");
    advice(&script).begins("Find out why broker 1 keeps crashing, and cure that.");
}

#[test]
fn a_fault_of_several_brokers_is_cured_for_all() {
    let script = on_three("producer p rate=5/s\nat 5s pause brokers 2..3 for 6s\nrun 20s");
    advice(&script).begins("Find out why brokers 2 and 3 pause, and cure that. Writes aren't");
}

#[test]
fn no_change_follows_the_advice_to_change_nothing() {
    let script = on_three("producer p rate=5/s\nat 5s crash broker 1 for 20s\nrun 50s");
    assert_eq!(advice(&script).0, "This is a normal failover: change nothing.\n");
}

#[test]
fn normal_failovers_leave_only_the_repair() {
    let script = on_three(
        "producer web acks=all rate=5/s
        at 5s crash broker 2\nat 25s crash broker 1\nat 45s start broker 2\nrun 70s",
    );
    ask("why", &script).says(&["\nThese are normal failovers. Bring broker 1 back.\n"]);
}

#[test]
fn a_quicker_return_is_no_remedy_for_a_layout() {
    let two_sites = "brokers 1..2 broker.rack=main\nbrokers 3..4 broker.rack=backup
        controllers 101..102 broker.rack=main\ncontroller 103 broker.rack=backup
        topic orders replicas=[1,3,2,4] min.insync.replicas=2\nproducer web rate=5/s
        at 20s crash rack main until 90s\nrun 140s";
    let two_replicas = "brokers 1..3\ntopic t replicas=[1,2]\nproducer p rate=5/s
        at 5s crash broker 2\nat 20s crash broker 1\nrun 60s";
    for (script, layout) in [(two_sites, "Move controller 102"), (two_replicas, "Give t 3")] {
        advice(script).begins(layout);
        ask("advise --all", script).lacks("sooner");
    }
}

#[test]
fn a_cure_comes_before_a_quicker_return() {
    let script = "brokers 1..3\ntopic t replicas=[1,2,3] min.insync.replicas=2\nproducer p rate=5/s
        at 2s crash broker 2 for 50s\nat 20s pause broker 3 for 25s\nrun 70s";
    advice(script).says(&["why broker 3 pauses", "Bring broker 2 back sooner"]);
}

#[test]
fn retries_come_with_the_timeout_that_they_need() {
    let script = "kafka 0.11\nbrokers 1..3\ntopic meters replicas=[2,3,1]
        producer gateway acks=1 retries=0 request.timeout.ms=800ms rate=300/s
        at 8s power-loss broker 2\nrun 70s";
    advice(script)
        .says(&["unlimited retries", "request.timeout.ms=30s. No write fails then"])
        .lacks("2147483647")
        .lacks("only slow");
    ask("advise --json", script).says(&["\"retries\"", "\"2147483647\""]);
}

#[test]
fn a_failure_is_not_moved_past_the_end() {
    let script = |end| {
        format!(
            "kafka 0.10\nbrokers 1..3\ntopic clicks partitions=6 replication.factor=3
            producer shop acks=1 retries=0 request.timeout.ms=1s metadata.max.age.ms=15s rate=60/s
            at 6s power-loss broker 1\nrun {end}"
        )
    };
    // The second run ends before the longer timeout does.
    for end in ["60s", "25s"] {
        ask("advise --all", &script(end)).lacks("Prevents it: request.timeout.ms");
        let longer = cured(&script(end)).replace(&format!("run {end}"), "run 300s");
        ask("why", &longer).lacks("failed");
    }
}

#[test]
fn records_that_wait_for_ever_are_not_saved() {
    let script = "brokers 1\ntopic t replicas=[1]\nproducer p rate=5/s delivery.timeout.ms=40s
        at 5s crash broker 1\nrun 70s";
    ask("advise --all", script).says(&["Little or no effect on its own: delivery.timeout.ms="]);
}

#[test]
fn a_cost_compares_the_same_records() {
    let script = "brokers 1..3\ntopic events replicas=[1,2,3] min.insync.replicas=2
        producer app acks=all rate=10/s delivery.timeout.ms=45000
        at 10s fill disk of broker 1\nat 40s fill disk of broker 2
        at 120s free disk of broker 2\nat 125s start broker 2\nrun 170s";
    advice(script).says(&["Set delivery.timeout.ms=120s. No write fails then. "]);
    ask("advise --all", script).lacks("median latency");
}

#[test]
fn a_setting_that_slows_every_write_has_that_cost() {
    let script = on_three(
        "link broker 1 <-> broker 3 latency=40ms\nproducer p acks=1 rate=50/s
        at 5s pause brokers 2..3 for 2s\nat 6s crash broker 1\nrun 30s",
    );
    ask("advise --all", &script).says(&["Prevents it: acks=all", "median latency"]);
}

#[test]
fn an_upgrade_is_not_charged_with_a_newer_default() {
    let script = "kafka 3.6\nbrokers 1..3\ntopic ledger replicas=[1,2,3] min.insync.replicas=2
        producer bank acks=all rate=50/s
        at 10s stop broker 3 until 60s\nat 20s stop broker 2 until 60s
        at 22s power-loss broker 1 until 45s\nrun 100s";
    advice(script).begins("Upgrade to Kafka 4.1 or later (KIP-966). Nothing is lost then.\n");
}

#[test]
fn the_script_of_a_remedy_keeps_its_roles() {
    let script = on_three(
        "producer p acks=1 rate=50/s
        at 5s pause brokers 2..3 for 2s\nat 6s crash leader of t/0\nrun 30s",
    );
    Answer(cured(&script)).says(&["acks=all", "crash leader of t/0"]);
}

#[test]
fn a_cost_that_other_timings_lack_is_left_out() {
    // In this run, writes stop for 13.3 s instead of 11 s.
    let script = "brokers 1..3 broker.heartbeat.interval.ms=300ms
        controller broker.session.timeout.ms=3s
        topic orders replicas=[1,2,3]\nproducer web acks=1 rate=10/s
        at 2s pause brokers 2..3 until 13s\nat 12s crash broker 1 until 20s
        at 12500ms wipe broker 1\nrun 40s";
    advice(script).begins("Set acks=all and min.insync.replicas=2. Nothing is lost then.\n");
}
