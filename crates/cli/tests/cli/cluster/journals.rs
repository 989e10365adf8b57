//! Journals: replayed where the run is the same, and otherwise shown without a verdict.
//! `stored/journals.rs` opens those that releases wrote.

use super::processes::{LINGER, READY};
use super::{Cluster, REQUEST, produce};
use crate::folder::Folder;
use serde_json::{Value, json};
use std::io::Write;
use std::net::TcpStream;
use std::process::Stdio;

const SCRIPT: &str = "topic orders replicas=[1,2,3]\nat 5h start broker 2 # password=hunter2\n";
const REPLAY: [&str; 5] = ["cluster", "--replay", "b.journal", "--report", "b.json"];
const NONE_LOST: &str = "The brokers acknowledged 3 records.";

/// A run that passes, with its journal as JSON.
fn passing() -> (Folder, Value) {
    let folder = Folder::with("a.hw", SCRIPT);
    let cluster = Cluster::start(&folder, &["a.hw", "--journal", "a.journal"]);
    assert!(cluster.responds(1, &produce(-1, 3)) && cluster.responds(1, REQUEST));
    assert!(!cluster.responds(1, b"\x16\x03\x01\x02\0"));
    assert_eq!(cluster.end().0, 0);
    let saved = contents(&folder.text("a.journal"));
    (folder, saved)
}

pub(crate) fn contents(journal: &str) -> Value {
    serde_json::from_str(journal.lines().nth(1).expect("it has two lines")).expect("it is JSON")
}

/// A journal as that version would have written it.
pub(crate) fn written_by(version: &str, saved: &Value) -> String {
    let json = saved.to_string();
    format!("highwater journal {version} {:08x}\n{json}\n", crc32fast::hash(json.as_bytes()))
}

/// A journal with other values at these JSON pointers.
fn changed(saved: &Value, changes: &[(&str, Value)]) -> Value {
    let mut saved = saved.clone();
    for (pointer, value) in changes {
        *saved.pointer_mut(pointer).expect("the journal has the field") = value.clone();
    }
    saved
}

/// Gives a changed journal the hash that its replay reaches, as `b.journal`.
fn put_with_its_hash(folder: &Folder, version: &str, saved: &Value) {
    folder.put("b.journal", written_by(version, &changed(saved, &[("/trace_hash", json!("0"))])));
    let told = folder.call(&REPLAY, 2).stderr;
    let hash = &told.split_once("reached hash ").expect("the hash differs").1[..16];
    folder.put("b.journal", written_by(version, &changed(saved, &[("/trace_hash", json!(hash))])));
}

#[test]
fn a_journal_of_another_version_gives_its_verdict_if_the_hash_matches() {
    let (folder, mut saved) = passing();
    assert_eq!(saved["result"]["status"], 0);
    assert!(!saved.to_string().contains("hunter2"), "{saved}");
    saved["field_of_a_later_version"] = json!(1);
    folder.put("b.journal", written_by("9.0.0", &saved).replace('\n', "\r\n"));
    let replayed = folder.call(&REPLAY, 0);
    assert_eq!(replayed.stdout, "");
    let verdict = saved["result"]["verdict"].as_array().expect("the journal has its verdict");
    for line in verdict.iter().filter_map(Value::as_str).chain([NONE_LOST, "TLS", "same hash"]) {
        assert!(replayed.stderr.contains(line), "{line}\n{}", replayed.stderr);
    }
}

#[test]
fn a_journal_that_cannot_be_replayed_is_shown_with_its_saved_result() {
    let (folder, saved) = passing();
    let unknown = json!({ "Teleport": { "to": 2 } });
    for (pointer, value, reason) in [
        ("/trace_hash", json!("0123456789abcdef"), "not 0123456789abcdef"),
        ("/script", json!(format!("{SCRIPT}teleport broker 1\n")), "script has errors"),
        ("/entries/2/input", unknown, "can't carry out"),
        // The simulator panics at entries that don't ascend.
        ("/entries/0/at", json!(u32::MAX), "can't carry out"),
    ] {
        folder.call(&["cluster", "--replay", "a.journal", "--report", "b.json"], 0);
        folder.put("b.journal", written_by("0.4.9", &changed(&saved, &[(pointer, value)])));
        let shown = folder.call(&REPLAY, 2);
        let saved_result = "Highwater 0.4.9 ended with exit status 0";
        for words in ["There is no verdict", reason, saved_result, NONE_LOST] {
            assert!(shown.stderr.contains(words), "{words}\n{}", shown.stderr);
        }
        for words in ["\ntopic orders replicas=[1,2,3]\n", "broker 1 #0  Produce {"] {
            assert!(shown.stdout.contains(words), "{words}\n{}", shown.stdout);
        }
        assert!(!shown.stderr.contains("panicked"), "{}", shown.stderr);
        assert_eq!(folder.text("b.json"), "", "the last replay's report is gone");
    }
    let (reader, writer) = std::io::pipe().expect("there is a pipe");
    drop(reader);
    let unread = folder.command(&REPLAY).stdout(writer).stderr(Stdio::null()).status();
    assert_eq!(unread.expect("the tool starts").code(), Some(2));
}

#[test]
fn a_replay_is_no_better_than_its_saved_result() {
    let (folder, saved) = passing();
    let failed = changed(&saved, &[("/result/status", json!(1))]);
    folder.put("b.journal", written_by("0.4.9", &failed));
    let told = folder.call(&["cluster", "--replay", "b.journal", "--report", "b.xml"], 1).stderr;
    assert!(told.contains("The run failed in Highwater 0.4.9"), "{told}");
    assert!(folder.text("b.xml").contains("failures=\"1\""));

    // A limit of events stops a run within an instant.
    let limit = [("/result/limit", json!(["events", 20])), ("/result/cut_short", json!(20))];
    put_with_its_hash(&folder, "0.4.9", &changed(&saved, &limit));
    let told = folder.call(&REPLAY, 2).stderr;
    assert!(told.contains("its limit of 20 events") && told.contains("same hash"), "{told}");
    assert!(!folder.text("b.json").contains(saved["trace_hash"].as_str().expect("it is text")));
}

#[test]
fn a_journal_without_a_result_shows_a_limit_by_its_sudden_end() {
    let (folder, saved) = passing();
    let saved = changed(&saved, &[("/result", Value::Null)]);
    folder.put("b.journal", written_by("0.4.0", &saved));
    folder.call(&REPLAY, 0);

    let entries = saved["entries"].as_array().expect("it has entries");
    let last = entries.iter().rfind(|it| it["input"].get("Request").is_some());
    let end = last.expect("it has requests")["at"].clone();
    put_with_its_hash(&folder, "0.4.0", &changed(&saved, &[("/end", end)]));
    let told = folder.call(&REPLAY, 2).stderr;
    assert!(told.contains("at one of its limits") && told.contains("same hash"), "{told}");
    assert!(folder.text("b.json").contains("\"passed\": false"));
}

#[test]
fn the_replay_of_a_run_that_stopped_at_its_limit_stops_there_too() {
    let folder = Folder::with("a.hw", "brokers 1\ntopic orders replicas=[1]\n");
    let program = format!("({LINGER}) & {READY}; wait");
    let cluster =
        Cluster::start(&folder, &["a.hw", "--journal", "b.journal", "--", "sh", "-c", &program]);
    let mut stream = TcpStream::connect(&cluster.servers[0]).expect("it listens");
    // Equal batches would be retries. The last one reaches the limit.
    let batches = (0..2_003).flat_map(|index| produce(1, 1_000_000 - index));
    stream.write_all(&Vec::from_iter(batches)).expect("it reads");
    let (status, told) = cluster.wait();
    let limit = "at its limit of 2,000,000,000 records";
    assert!(status == 2 && told.contains(limit) && !told.contains("survived"), "{told}");
    let told = folder.call(&REPLAY, 2).stderr;
    assert!(told.contains("Can't tell. The cluster stopped"), "{told}");
    assert!(told.contains(limit) && told.contains("same hash"), "{told}");
    assert!(folder.text("b.json").contains("\"passed\": false"));
}
