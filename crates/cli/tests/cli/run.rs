//! `highwater run`: reports of all examples agree with themselves.

use crate::tool::highwater;
use highwater_scenario::presets;
use serde_json::Value;

fn json(arguments: &str, script: &str) -> Value {
    let outcome = highwater(arguments, script);
    assert_eq!(outcome.stderr, "", "{arguments}");
    serde_json::from_str(&outcome.stdout).expect("it writes JSON")
}

/// Replaying a run to any instant gives the state that the history recorded for that instant.
#[test]
fn world_and_history_agree() {
    let agree = |file: &str, script: &str| {
        let end = json(&format!("run --json {file}"), script)["end_us"].clone();
        let report = json(&format!("run --json --at {end}us {file}"), script);
        assert_eq!(report["state"]["partitions"], report["partitions"], "{file}");
        assert_eq!(report["state"]["brokers"], report["brokers"], "{file}");
    };
    for id in presets::all().iter().map(|preset| preset.id) {
        agree(&format!("preset:{id}"), "");
    }
    // What a disk loses takes the high watermark with it, even if the broker never starts again.
    let cluster = "topic orders replicas=[1,2,3]\nproducer web rate=10/s\n";
    agree("-", &format!("{cluster}at 2s power-loss brokers 1..3\nrun 20s\n"));
}

/// The fates of records add up, for every preset: each record is counted once.
#[test]
fn fates_add_up() {
    for id in presets::all().iter().map(|preset| preset.id) {
        let report = json(&format!("run --json --all-records preset:{id}"), "");
        let records = report["records"].as_array().expect("records are a list");
        for producer in report["producers"].as_array().expect("producers are a list") {
            let own = || records.iter().filter(|run| run["producer"] == producer["name"]);
            let number = |value: &Value| value.as_u64().expect("a count");
            let sum = |selected: &dyn Fn(&Value) -> bool| -> u64 {
                own().filter(|run| selected(run)).map(|run| number(&run["count"])).sum()
            };
            let fate = |word: &str| {
                let has =
                    |run: &Value| run["fates"].as_array().is_some_and(|f| f.contains(&word.into()));
                sum(&has)
            };
            assert_eq!(sum(&|_| true), number(&producer["produced"]), "{id}");
            for answer in ["acknowledged", "refused", "timed_out", "pending"] {
                let output = sum(&|run| run["answer"] == answer);
                assert_eq!(output, number(&producer[answer]), "{id}: {answer}");
            }
            for word in ["lost", "late", "reordered", "read_and_gone", "failed_but_present"] {
                assert_eq!(fate(word), number(&producer[word]), "{id}: {word}");
            }
            let failed = number(&producer["refused"]) + number(&producer["timed_out"]);
            let answered = number(&producer["acknowledged"]) + failed;
            assert_eq!(answered + number(&producer["pending"]), sum(&|_| true), "{id}");
            let errors = producer["errors"].as_object().expect("errors are an object");
            assert_eq!(errors.values().map(number).sum::<u64>(), failed, "{id}: {producer}");
            let lost = producer["lost_values"].as_array().expect("values are a list");
            let lost: u64 = lost.iter().map(|run| number(&run[1])).sum();
            assert_eq!(lost, number(&producer["lost"]), "{id}: {producer}");
            let mut next = 0;
            for run in own() {
                assert_eq!(number(&run["first"]), next, "{id}: {run}");
                next += number(&run["count"]);
            }
        }
        let one_or_many = json(&format!("run --json preset:{id}"), "");
        let odd = |run: &&Value| {
            let is_visible =
                matches!(run["transaction"].as_str(), None | Some("committed" | "open"));
            !run["fates"].as_array().is_some_and(Vec::is_empty) || !is_visible
        };
        let odd: Vec<&Value> = records.iter().filter(odd).collect();
        assert_eq!(
            one_or_many["records"].as_array().expect("a list").iter().collect::<Vec<_>>(),
            odd,
            "{id}"
        );
    }
}
