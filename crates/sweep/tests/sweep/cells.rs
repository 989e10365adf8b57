//! What one cell says.

use crate::{ZONES, finished, planned, words};
use expect_test::{expect, expect_file};
use highwater_sim::pause::at_once;
use highwater_sweep::Failure;
use highwater_words::Lang;

#[test]
fn every_failure_has_a_name_and_sound_lines() {
    for failure in Failure::usual() {
        assert_eq!(failure.problem(Lang::En), None);
        assert_ne!(failure.name(Lang::ZhHans), failure.id);
    }
}

#[test]
fn a_row_that_does_not_apply_says_why() {
    let alone = "brokers 1\ntopic orders\nproducer web rate=5/s\n";
    let one_zone = "brokers 1..2 broker.rack=a\ntopic orders\nproducer web rate=5/s\n";
    let asked = "failure=other-crash,follower-slow,other-zone-power,controller-and-leader,own";
    expect![[r#"
        doesn't apply: only one broker
        writes go on; a single copy for 96 s
        doesn't apply: no follower
        doesn't apply: no follower
        doesn't apply: no zones
        doesn't apply: only one zone
        doesn't apply: no controllers are listed
        doesn't apply: no controllers are listed
        doesn't apply: no faults of its own
        doesn't apply: no faults of its own"#]]
    .assert_eq(&words(&finished(asked, &[alone, one_zone], &[])).join("\n"));
}

#[test]
fn writes_with_a_single_copy_are_told() {
    let two = ZONES.replace("[1,2,3] min.insync.replicas=2", "[1,2]");
    let weak = ZONES.replace("acks=all", "acks=1");
    let cut = "pause brokers other than leader for 8s";
    let table = finished("failure=leader-crash", &[ZONES, &two, &weak], &[cut]);
    expect![[r#"
        no writes for 8.9 s
        no writes for 8.9 s; a single copy for 53 s
        no writes for 8.4 s; no loss this time
        no writes for 8 s
        no writes for 8 s
        writes go on; a single copy for 7 s"#]]
    .assert_eq(&words(&table).join("\n"));
}

#[test]
fn a_loss_that_was_only_missed_is_no_good_news() {
    let table = finished("failure=leader-crash", &[ZONES, &ZONES.replace("=all", "=1")], &[]);
    expect!["A lost nothing in 1 failure. Can't tell whether B can lose records: see the cells."]
        .assert_eq(&table.grid().headline[0]);
}

#[test]
fn each_broker_or_zone_that_differs_is_tried_once() {
    let tried = |design: &str, id: &str| {
        let table = planned(&format!("failure={id}"), &[design], &[]).unwrap();
        at_once(table.job(0).scripts(Lang::En)).len() / 3
    };
    let even = "brokers 1..30\ntopic orders partitions=60 replication.factor=3\nproducer web\n";
    assert_eq!(tried(ZONES, "other-zone-power"), 2);
    assert_eq!(tried(&ZONES.replace("replicas=[", "partitions=3 replicas=["), "leader-crash"), 3);
    assert_eq!(tried(even, "leader-crash"), 1);
    assert_eq!(tried(even, "other-crash"), 3);
}

#[test]
fn the_one_broker_that_groups_need_is_found() {
    let design = "brokers 1..9 offsets.topic.replication.factor=1
        topic orders replicas=[1,2,3]
        producer web rate=5/s
        consumer app group.id=billing";
    expect!["no writes for 9.5 s; other runs: no commits for 63.3 s"]
        .assert_eq(&words(&finished("failure=other-crash", &[design], &[]))[0]);
}

#[test]
fn a_run_lasts_until_its_records_have_an_outcome() {
    let table = finished("failure=none", &[ZONES], &["crash replicas", "crash replicas for 5m"]);
    expect![[r#"
        7 ms a write (median)
        no writes for ≥ 155.2 s; 327 failed; not over when the run ends
        979 failed; no writes for 302.6 s"#]]
    .assert_eq(&words(&table).join("\n"));
}

#[test]
fn a_producer_that_stops_does_not_hide_a_failure() {
    let design = "topic orders replicas=[1,2,3]\nproducer web\nproducer few rate=9/s count=3\n";
    let table = finished("failure=leader-hang", &[design, "topic orders replicas=[1,2,3]"], &[]);
    assert_eq!(words(&table), ["no writes for 20 s"; 2]);
    assert!(table.grid().notes[1].starts_with("A and B: producers write without a break"));
}

#[test]
fn clients_that_lose_power_are_not_called_unharmed() {
    let design = ZONES.replace("acks=all", "rack=a");
    let table = finished(
        "failure=zone-power,zone-cut",
        &[&design.replace("web rack=a", "web rack=b"), &design],
        &[],
    );
    expect![[r#"
        no writes for 30 s
        clients are down too; 1 failed; no leader for 8.3 s
        no writes for 60.1 s
        no writes for 60.1 s"#]]
    .assert_eq(&words(&table).join("\n"));
}

#[test]
fn bounds_on_harm_are_checked_in_every_cell_and_other_expectations_in_none() {
    let design = format!(
        "{ZONES}expect records lost = 0\nexpect write outage < 15s\nexpect leader of orders = 1\n"
    );
    let table = finished("failure=leader-crash,leader-hang,replicas-power", &[&design], &[]);
    assert!(table.grid().headline[1].ends_with("Your limits fail in 2 of 3 cells."));
    let failed = table.report().runs.into_iter().map(|run| run.tried.unwrap().failed_limits.len());
    assert_eq!(Vec::from_iter(failed), [0, 1, 2]);
    assert_eq!(words(&table)[1], "no writes for 20 s; fails: write outage < 15s");
    assert!(table.breaks_limits());
}

#[test]
fn limits_hold_only_where_they_were_tested() {
    let design = format!("{ZONES}expect write outage of web < 15s\n");
    let (weak, other) = (ZONES.replace("replicas=2", "replicas=3"), ZONES.replace("web", "app"));
    let table = finished("failure=leader-crash", &[&design, &other], &[]);
    assert!(table.grid().headline[0].ends_with(". A kept your limits in every run."));
    assert!(!table.breaks_limits() && table.untested().is_none());
    assert!(finished("failure=leader-crash", &[&design, &weak], &[]).breaks_limits());
    assert_eq!(finished("failure=none", &[&design], &["crash broker 9"]).untested(), Some(1));
    assert_eq!(finished("failure=controller-and-leader", &[&design], &[]).untested(), Some(0));
}

#[test]
fn a_users_failure_moves_as_a_whole() {
    let lines = "# Flaps\nat 1s pause follower until 2s every 5s until 12s";
    let table = finished("failure=none", &[ZONES], &[lines]);
    assert_eq!(table.grid().rows[1], "Flaps");
    let scripts = at_once(table.job(1).scripts(Lang::En));
    assert!(
        scripts[0].contains("at 11s pause broker 2 until 12s every 5s until 22s"),
        "{scripts:?}"
    );
}

#[test]
fn a_wrong_failure_or_too_many_cells_get_a_reason() {
    let problem = |lines| Failure::of_user(lines).problem(Lang::En).unwrap();
    let refusal = |asked| planned(asked, &[ZONES], &[]).unwrap_err();
    assert!(refusal("failure=fire").starts_with("`fire` is none of the failures: none, leader-"));
    let all = [
        problem("crush leader"),
        problem("topic more"),
        problem("# nothing"),
        refusal("failure linger.ms=1..100"),
        refusal("failure failure"),
    ];
    expect_file!["refusals.txt"].assert_eq(&all.join("\n"));
}

#[test]
fn with_zookeeper_the_controller_is_a_broker() {
    let design = "kafka 2.8\ntopic orders replicas=[2,3,1]\nproducer web rate=5/s\n";
    let script = finished("failure=controller-and-leader", &[design], &[]).script(0).unwrap();
    assert!(script.contains("crash broker 1 for 60s"), "{script}");
}

#[test]
fn each_try_has_another_active_controller() {
    let combined = ZONES.replacen("1..3", "1..3 process.roles=broker,controller", 1);
    let apart = format!("{ZONES}controllers 101..103\ncontroller 101 broker.rack=a\n");
    let table = finished("failure=controller-and-leader", &[&combined, &apart], &[]);
    expect![[r#"
        no writes for 72.8 s
        no writes for 14.3 s"#]]
    .assert_eq(&words(&table).join("\n"));
    assert!(at_once(table.job(1).scripts(Lang::En))[2].contains("controllers 103,101..102"));
}

#[test]
fn a_minimum_of_one_loses_records_with_the_last_disk() {
    let weak = ZONES.replace("replicas=2", "replicas=1");
    let table = finished("failure=followers-then-disk", &[ZONES, &weak], &[]);
    expect![[r#"
        no writes for 43.1 s
        207 lost; 815 failed; no writes for 259.3 s; a single copy for 30 s"#]]
    .assert_eq(&words(&table).join("\n"));
}

#[test]
fn two_outages_are_not_told_as_one() {
    let limited = format!("{ZONES}expect write outage < 8s\n");
    let twice = "pause leader for 5s\nat 15s pause leader for 6s";
    let table = finished("failure=none", &[ZONES, &limited], &[twice]);
    expect![[r#"
        no writes for 11 s in all
        no writes for 11 s in all, at most 6 s at a time"#]]
    .assert_eq(&words(&table)[2..].join("\n"));
}

#[test]
fn a_loss_within_the_limits_says_that_kafka_can_lose_more() {
    let warns = |acks: &str, limit: &str| {
        let design = format!("{}{limit}\n", ZONES.replace("acks=all", acks));
        let notes = finished("failure=leader-hang", &[&design], &[]).grid().notes;
        notes.iter().any(|note| note.contains("Real Kafka can lose more"))
    };
    assert!(warns("acks=1", "expect records lost < 900"));
    assert!(!warns("acks=1", "expect records lost = 0"));
    assert!(!warns("acks=1", ""));
    assert!(!warns("acks=all", "expect records lost < 900"));
}

#[test]
fn the_notes_say_which_limits_each_design_has() {
    let strict = format!("{ZONES}expect records lost = 0\nexpect p99 latency < 1s\n");
    let lax = format!("{ZONES}expect records lost < 5000\n");
    let notes = finished("failure=none", &[&strict, &lax, ZONES], &[]).grid().notes;
    assert_eq!(
        Vec::from_iter(notes.iter().filter(|note| note.starts_with("Limits"))),
        [
            "Limits of A and C: acknowledged records lost = 0; p99 latency < 1s.",
            "Limits of B: acknowledged records lost < 5000."
        ]
    );
}
