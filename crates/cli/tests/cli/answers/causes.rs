use super::{
    EMPTY_DISK, LAST_ONE_MISSING, PAUSED_LEADER, TOO_SLOW, ask, cause, in_full, on_three, verdict,
};
use serde_json::json;

#[test]
fn an_outage_with_changing_causes_is_told_piece_by_piece() {
    let script = on_three(
        "producer p rate=10/s
        at 5s pause broker 3 for 9s
        at 10s cut producer p <-> broker 1 for 12s
        run 30s",
    );
    ask("why", &script).says(&[
        "couldn't reach",
        "  5–",
        "paused",
        "–22 s",
        "couldn't reach",
        "was repaired",
    ]);
    let pieces = &cause(&script, "writes")["pieces"];
    assert_eq!([&pieces[0]["needed"], &pieces[1]["needed"]], [&json!([4]), &json!([5])]);
}

#[test]
fn every_needed_fault_is_named() {
    let script = on_three(
        "producer p acks=1 rate=20/s
        at 4s pause broker 3 for 4s
        at 6s crash broker 1 for 8s
        at 9.3s crash broker 2 for 2s
        run 50s",
    );
    in_full(&script).says(&["were lost", "paused from 4 s", "crashed at 6 s", "crashed at 9.3 s"]);
    assert_eq!(cause(&script, "lost")["lines"], json!([4, 5, 6]));
}

#[test]
fn faults_that_stand_in_for_each_other_are_both_named() {
    let script = on_three(
        "producer p acks=1 rate=40/s
        at 3s pause brokers 2..3 for 2s
        at 3s cut broker 1 <-> brokers 2..3 for 2s
        at 4s crash broker 1
        run 25s",
    );
    in_full(&script).says(&["paused", "were cut", "Either was enough: line 4, or line 5."]);
    let piece = &cause(&script, "lost")["pieces"][0];
    assert_eq!((&piece["needed"], &piece["either"]), (&json!([6]), &json!([[4], [5]])));
}

#[test]
fn a_cut_to_a_broker_without_a_replica_plays_no_part() {
    let script = "brokers 1..3
        topic t replicas=[1,3]
        producer p acks=1 rate=20/s
        at 6s cut broker 1 <-> broker 2 for 7s
        at 10s cut broker 1 <-> all for 13s
        run 35s";
    verdict(script).lacks("broker 2").lacks("Besides");
    ask("why --all", script).says(&["no smaller without line 4."]);
}

#[test]
fn a_harmless_crash_plays_no_part_beside_a_loss_with_an_outage() {
    let script = "brokers 1..4
        topic orders replicas=[1,2,3]
        producer web acks=1 rate=20/s
        at 2s crash broker 4 for 3s
        at 10s pause brokers 2..3 for 3s
        at 12s crash broker 1
        run 30s";
    ask("why --all", script).says(&["no smaller without line 4."]);
}

#[test]
fn a_setting_that_ends_an_outage_plays_a_part_and_has_its_step() {
    let script = "topic t replicas=[1,2,3] min.insync.replicas=2
        producer p rate=2/s
        at 5s stop brokers 2..3
        at 20s set topic t min.insync.replicas=1
        run 40s";
    ask("why", script).says(&["Until the administrator ran `set topic t"]);
    ask("why --all", script).lacks("no smaller without");
}

#[test]
fn each_client_has_its_own_causes() {
    let script = on_three(
        "producer p rate=5/s
        producer q rate=5/s
        at 5s cut producer p <-> all for 5s
        at 5s cut producer q <-> all for 5s
        run 15s",
    );
    let all = ask("why --all", &script).0;
    let of_p = all.split("\n\n").find(|it| it.contains("of producer p")).expect(&all);
    assert!(!of_p.contains("producer q"), "{of_p}");
    assert_eq!(cause(&script, "writes")["lines"], json!([5, 6]));
}

#[test]
fn zookeeper_out_of_reach_is_a_cause() {
    let script = "kafka 2.2
        brokers 1..3
        topic t replicas=[1,2,3]
        producer p acks=all rate=5/s
        at 5s cut broker 1 <-> all for 60s
        at 5s cut zookeeper <-> all for 60s
        run 90s";
    assert_eq!(cause(script, "writes")["lines"], json!([5, 6]));
    ask("why", script).says(&["Writes stopped", "ZooKeeper"]).lacks("client's trouble");
}

#[test]
fn acks_is_no_cause_if_every_replica_had_the_records() {
    let answer = ask("why", EMPTY_DISK);
    answer.says(&["200 acknowledged", "empty disk", "Broker 2 truncated"]);
    answer.lacks("acks");
    assert_eq!(cause(EMPTY_DISK, "lost")["settings"], json!([]));
}

#[test]
fn the_deciding_setting_is_named() {
    verdict(PAUSED_LEADER).says(&["were lost", "(acks=1)"]);
    assert_eq!(cause(PAUSED_LEADER, "lost")["settings"][0]["key"], "acks");
    verdict(TOO_SLOW).says(&["skipped", "handles only 20 of 50 records a second"]);
    let crashed = on_three(
        "producer p rate=5/s
        consumer c group.id=g
        at 12s crash consumer c for 5s
        run 70s",
    );
    ask("why --all", &crashed).says(&["stalled", "session.timeout.ms (45 s) ran out"]);
}

#[test]
fn a_number_that_depends_on_chance_says_so() {
    verdict(PAUSED_LEADER).says(&["depends on chance", "8 seeds"]);
    assert_eq!(cause(PAUSED_LEADER, "lost")["seeds"]["tried"], 8);
}

#[test]
fn a_setting_that_the_library_ignores_is_no_cause() {
    let script = "brokers 1..3 log.retention.check.interval.ms=1s
        topic t replicas=[1,2,3] retention.ms=10s segment.ms=3s
        producer p
        consumer c client=kafka-go GroupID=g StartOffset=LastOffset
        at 8s produce p 20
        at 10s stop consumer c for 30s
        at 14s produce p 40
        at 36s produce p 10
        run 48s";
    ask("why --all", script)
        .says(&["skipped 40", "as this library always does"])
        .lacks("auto.offset.reset");
}

#[test]
fn a_skip_is_explained_by_what_came_before_it() {
    let all = ask("why --all", TOO_SLOW).0;
    let seconds = |text: &str| text.split(" s").next()?.parse::<f64>().ok();
    let times = |words| {
        let rows = all.split("fell behind").next().unwrap().lines().filter(|it| it.contains(words));
        Vec::from_iter(rows.filter_map(|row| seconds(row.trim())))
    };
    let (deletions, resets) = (times("Retention had deleted"), times("was not in the log"));
    assert!(resets.len() > 1 && deletions.len() == resets.len(), "{all}");
    assert!(deletions.iter().zip(&resets).flat_map(|(a, b)| [a, b]).is_sorted(), "{all}");
}

#[test]
fn the_log_after_a_power_loss_is_not_what_the_leader_knew() {
    let script = on_three("producer p rate=20/s\nat 10s power-loss broker 3 for 30s\nrun 50s");
    ask("why --all", &script).says(&["down to offset 182", "stuck at 200", "without broker 3"]);
    ask("why --json", &script).lacks("only reached offset 182");
}

#[test]
fn brokers_outside_the_isr_cannot_lead() {
    let words = ["only broker 3 could be elected", "Brokers 1 and 2 ran, but were out of sync"];
    ask("why --all", LAST_ONE_MISSING).says(&words);
    ask("why --all", LAST_ONE_MISSING).says(&words);
}

#[test]
fn many_rows_are_cut_short_and_no_harm_is_hidden() {
    let faults =
        (1..=12).map(|it| format!("at {}s power-loss broker {} for 9s\n", it * 7, it % 3 + 1));
    let script = "brokers 1..3\ntopic t partitions=3 replication.factor=2\n\
        producer p acks=1 rate=10/s\nconsumer c group.id=g\nconsumer d\nrun 100s\n";
    let answer = ask("why", &(script.to_owned() + &faults.collect::<String>()));
    let is_row = |line: &&str| line.starts_with("  ") && line.as_bytes()[2].is_ascii_digit();
    assert!(answer.0.lines().filter(is_row).count() <= 11, "{}", answer.0);
    answer.says(&["60 records that were read", "Consumer d", "Group g", "why --all"]);
}

#[test]
fn a_lost_majority_is_not_put_down_to_one_of_its_faults() {
    let script = "brokers 1..3 process.roles=broker,controller
        topic t replicas=[1,2,3] min.insync.replicas=2
        producer p rate=5/s
        at 5s stop broker 3 for 40s
        at 20s pause broker 1 for 15s
        run 60s";
    in_full(script)
        .says(&["Controller 1 was paused. Controller 3 was down", "lost their majority"]);
    verdict(script).lacks("shut down");
}

#[test]
fn groups_of_failed_writes_add_up() {
    let script = "topic t replicas=[1,2]
        producer p client=kafkajs rate=10/s
        at 3s stop broker 2
        at 10s crash broker 1
        run 50s";
    ask("why", script).says(&["298 writes failed"]);
    ask("run", script).says(&["298 writes failed. "]).lacks("of them");
}

#[test]
fn a_fault_that_only_shifts_the_timing_is_not_in_the_story() {
    let script = "brokers 1..3
        network latency=3ms
        topic orders replicas=[1,2,3]
        producer web acks=1 rate=1000/s
        at 2.461s crash broker 2
        at 13.948s crash broker 1
        at 24s start broker 2
        run 34s";
    verdict(script)
        .says(&["Only broker 1 had them when it crashed", "without line 5 too"])
        .lacks("roker 2");
}
