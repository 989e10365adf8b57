//! Runs that pass only because of where or when their faults struck.

use super::{ask, on_three, verdict};
use serde_json::{Value, json};

/// The group's offsets are on broker 3 alone. The faults begin in line 6.
fn with_one_coordinator(faults: &str) -> String {
    format!(
        "kafka 3.9
        brokers 1..3 offsets.topic.replication.factor=1
        topic mail partitions=3 replication.factor=3
        producer site rate=10/s
        consumer sender group.id=senders
        {faults}
        run 90s"
    )
}

const CLEAN_STOP: &str = "kafka 2.8
    brokers 1..2
    topic ticks replicas=[1,2]
    producer feed acks=1 rate=5/s
    at 10s stop broker 1
    run 30s";

fn luck(command: &str, script: &str) -> Value {
    let report: Value = serde_json::from_str(&ask(&format!("{command} --json"), script).0).unwrap();
    report["luck"].clone()
}

/// The script with the offered lines.
fn offered(command: &str, script: &str) -> String {
    let (luck, mut lines) = (luck(command, script), Vec::from_iter(script.lines()));
    for changed in luck["lines"].as_array().unwrap() {
        lines[changed["line"].as_u64().unwrap() as usize - 1] = changed["text"].as_str().unwrap();
    }
    lines.join("\n")
}

#[test]
fn a_single_replica_of_the_offsets_is_named() {
    let script = with_one_coordinator("at 10s  stop broker 1 # for a new disk");
    for answer in [ask("why", &script), verdict(&script)] {
        answer.says(&[
            "This run was lucky: __consumer_offsets/32 has only one replica, on broker 3.",
            "In a trial that hit broker 3 instead of broker 1, commits of group senders were stuck",
            "for 78 s",
            "To see that run, write `at 10s stop broker 3` in line 6.",
        ]);
    }
    assert_eq!(luck("run", &script)["harm"], "commits_stuck");
    assert_eq!(luck("why", &script), luck("run", &script));
    ask("why", &offered("run", &script)).begins("Commits of group senders were stuck for 78 s");
}

#[test]
fn a_single_replica_of_the_transactions_is_named() {
    let script = |broker| {
        format!(
            "brokers 1..3 transaction.state.log.replication.factor=1 transaction.state.log.min.isr=1
            topic t replicas=[1,2,3]
            producer p rate=5/s transactional.id=x
            at 10s stop broker {broker}
            run 60s"
        )
    };
    let texts = [1, 2, 3].map(|broker| luck("run", &script(broker))["text"].to_string());
    let named = texts.iter().filter(|text| text.contains("lucky: __transaction_state/"));
    assert_eq!(named.count(), 2, "{texts:#?}");
}

#[test]
fn a_group_can_be_lucky_beside_a_failover() {
    ask("why", &with_one_coordinator("at 10s crash broker 1"))
        .says(&["It could have been worse: __consumer_offsets/32 has only one replica"]);
    ask("why", &with_one_coordinator("at 10s crash broker 3")).lacks("In a trial");
}

#[test]
fn the_spelling_of_a_fault_does_not_matter() {
    let spellings = [
        "at 10s stop broker 1 for 30s",
        "at 10s stop broker 1 until 40s",
        "at 10s stop leader of mail/1 for 30s",
        "at 10s stop broker 1\nat 40s start broker 1",
    ];
    let all = spellings.map(|faults| luck("run", &with_one_coordinator(faults)));
    assert!(all[0]["text"].is_string());
    assert!(all.iter().all(|own| own["text"] == all[0]["text"]), "{all:#?}");
    let repair = json!({ "line": 7, "text": "at 40s start broker 3" });
    assert_eq!(all[3]["lines"][1], repair);
}

#[test]
fn the_seed_of_the_command_holds_in_the_trial() {
    let script = with_one_coordinator("at 10s stop broker 2");
    ask("why --seed 4", &script).says(&["has only one replica, on broker 1."]);
    ask("why --seed 4", &offered("why --seed 4", &script)).begins("Commits of group senders");
}

#[test]
fn a_clean_stop_can_lose_a_record_with_acks_1() {
    ask("why", CLEAN_STOP).says(&[
        "This run was lucky: acks=1 doesn't wait for followers.",
        "earlier, 1 acknowledged record was lost.",
    ]);
    ask("why", &offered("run", CLEAN_STOP)).begins("1 acknowledged record was lost.");
    assert_eq!(luck("run", &CLEAN_STOP.replace("acks=1", "acks=all")), Value::Null);
}

#[test]
fn an_ordinary_failover_is_no_matter_of_luck() {
    let script = "brokers 1..4\ntopic t replicas=[1,2,3]\nproducer p rate=2/s
        at 5s crash broker 4 for 20s\nrun 60s";
    ask("why", script)
        .says(&["In a trial that hit broker", "instead of broker 4, writes stopped for"])
        .lacks("lucky");
}

#[test]
fn a_safe_layout_gets_no_remark() {
    for faults in ["", "at 5s stop broker 2 for 10s", "at 5s roll brokers 1..3"] {
        let script = on_three(&format!("producer p rate=10/s\n{faults}\nrun 60s"));
        assert_eq!(luck("run", &script), Value::Null, "{faults}");
    }
}
