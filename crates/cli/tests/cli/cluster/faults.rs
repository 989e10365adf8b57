//! What a script does to the program and to its requests, and what it feeds the program.

use super::client::{Client, eventually};
use super::{Cluster, produce};
use crate::folder::Folder;
use serde_json::{Value, json};
use std::io::{Read, Write};
use std::net::TcpStream;

const ONE_BROKER: &str = "brokers 1\ncluster offsets.topic.replication.factor=1 \
    offsets.topic.num.partitions=1\ntopic orders\n";

fn start(lines: &str, more: &[&str]) -> (Folder, Cluster) {
    let folder = Folder::with("a.hw", format!("{ONE_BROKER}{lines}"));
    folder.put("order.json", "\u{feff}{\"id\": \"{id}\"}\r\n");
    let files = ["a.hw", "--report", "a.json", "--journal", "a.journal"];
    let cluster = Cluster::start(&folder, &[&files, more].concat());
    (folder, cluster)
}

fn report(cluster: &Cluster) -> Value {
    serde_json::from_str(&cluster.ask(("GET", "report"), "", "").1).expect("it is JSON")
}

/// Sends three records, and leaves the response to the caller.
fn write(cluster: &Cluster) -> TcpStream {
    let mut stream = TcpStream::connect(&cluster.servers[0]).expect("it listens");
    stream.write_all(&produce(-1, 3)).expect("it reads");
    stream
}

fn has_response(mut stream: TcpStream) -> bool {
    stream.read_exact(&mut [0; 8]).is_ok()
}

fn await_catch(cluster: &Cluster) {
    eventually(|| !report(cluster)["verdict"].to_string().contains("hasn't happened yet"));
}

#[test]
fn samples_have_ids_and_other_records_their_keys_sizes_and_times() {
    let feed = "producer feed rate=100/s count=3 sample=\"order.json\"\n";
    let web = "producer web rate=100/s count=3 keys=2 record.size=20\n";
    for (line, key, value) in
        [(feed, "hw000002x", r#"{"id": "hw000002x"}"#), (web, "key-0", "web 2               ")]
    {
        let (_folder, cluster) = start(line, &[]);
        let mut client = Client::new(&cluster, "reader");
        eventually(|| client.read(0).len() == 3);
        let records = client.read(0);
        assert_eq!((&records[2].key, &records[2].value), (&Some(key.into()), &Some(value.into())));
        assert_eq!(records[2].timestamp - records[0].timestamp, 20);
        assert_eq!(client.read(0), records);
    }
    let folder = Folder::with("a.hw", format!("{ONE_BROKER}{feed}"));
    assert!(folder.call(&["cluster", "a.hw"], 2).stderr.contains("can't read order.json"));
    let outside = Folder::with("secret", "");
    let line = feed.replace("order.json", &outside.path("secret").display().to_string());
    folder.put("a.hw", format!("{ONE_BROKER}{line}"));
    assert!(folder.call(&["cluster", "a.hw"], 2).stderr.contains("outside its folder"));
}

#[test]
fn a_held_request_arrives_when_it_is_released_and_never_after_a_disconnect() {
    for (end, records) in [("release produce", 3), ("disconnect program app\nrelease produce", 0)] {
        let (_folder, cluster) = start("", &[]);
        let mut reader = Client::new(&cluster, "reader");
        assert!(!reader.fetch(0));
        assert_eq!(cluster.post("hold produce").0, 200);
        let held = write(&cluster);
        await_catch(&cluster);
        assert!(!reader.fetch(0), "other requests pass");
        assert_eq!(cluster.post(end).0, 200);
        assert_eq!(has_response(held), records > 0);
        assert_eq!(Client::new(&cluster, "reader").read(0).len(), records);
    }
}

#[test]
fn before_drops_the_request_and_after_only_its_response_and_both_replay() {
    for (moment, records) in [("before", 0), ("after", 3)] {
        let (folder, cluster) = start("", &[]);
        assert_eq!(cluster.post(&format!("{moment} produce disconnect program app")).0, 200);
        assert!(!has_response(write(&cluster)));
        assert_eq!(Client::new(&cluster, "reader").read(0).len(), records);
        assert!(has_response(write(&cluster)), "it happens once");
        let (status, told) = cluster.end();
        assert_eq!(status, 0, "{told}");
        let saved: Value = serde_json::from_str(&folder.text("a.json")).expect("it is JSON");
        assert_eq!(saved["actions"][1]["action"], "disconnect program app");
        let replayed = folder.call(&["cluster", "--replay", "a.journal"], 0).stderr;
        assert!(replayed.contains(saved["trace_hash"].as_str().expect("it is text")), "{replayed}");
    }
}

#[test]
fn a_fault_whose_request_never_came_is_no_pass() {
    for (lines, words) in [
        ("before commit disconnect program app", "its request didn't come"),
        ("hold commit responses\nrelease commit responses", "had no effect"),
        ("crash program app", "had no effect"),
    ] {
        let (folder, cluster) = start("", &[]);
        assert!(has_response(write(&cluster)));
        cluster.post(lines);
        let (status, told) = cluster.end();
        assert!(status == 2 && told.contains(words), "{lines}: {told}");
        assert!(folder.call(&["cluster", "--replay", "a.journal"], 2).stderr.contains(words));
    }
}

#[test]
fn the_program_is_crashed_stopped_and_started_and_the_run_ends_if_it_stays_down() {
    let program = "[ -f starts ] || { echo $KAFKA_BOOTSTRAP_SERVERS; echo $HIGHWATER_URL; }
        trap 'echo stopped >> starts; exit' TERM; echo started >> starts; sleep 600 & wait";
    let (folder, cluster) = start("", &["--", "sh", "-c", program]);
    let sees = |wanted: &str| {
        eventually(|| std::fs::read_to_string(folder.path("starts")).is_ok_and(|it| it == wanted));
    };
    sees("started\n");
    assert_eq!(cluster.post("start program app").0, 409);
    assert_eq!(cluster.post("crash program app for 10ms").0, 200);
    sees("started\nstarted\n");
    assert_eq!(cluster.post("pause program app").0, 200);
    assert_eq!(cluster.post("stop program app for 10ms").0, 200);
    sees("started\nstarted\nstopped\nstarted\n");
    assert!(has_response(write(&cluster)));
    // The run could end before the response to a line that crashes the program at once.
    assert_eq!(cluster.post("before produce crash program app").0, 200);
    assert!(!has_response(write(&cluster)));
    let (status, told) = cluster.wait();
    assert!(status == 2 && told.contains("may not have finished"), "{told}");
}

#[test]
fn a_consumers_verdict_has_its_reads_and_commits_and_a_script_can_expect_its_lag() {
    for (offset, status, words) in [(3, 0, "committed 3, and its lag is 0"), (1, 1, "was 2")] {
        let lines = "producer web rate=100/s count=3\nexpect lag of group billing = 0\n";
        let (folder, cluster) = start(lines, &[]);
        let mut client = Client::new(&cluster, "reader");
        eventually(|| client.read(0).len() == 3);
        client.commit(offset);
        let (own, told) = cluster.end();
        assert!(own == status && told.contains(words), "{told}");
        let saved: Value = serde_json::from_str(&folder.text("a.json")).expect("it is JSON");
        let group = json!({ "group": "billing", "committed": offset, "lag": 3 - offset });
        assert_eq!(saved["groups"], json!([group]));
    }
    let (_folder, cluster) = start("expect lag of group biling = 0\n", &[]);
    Client::new(&cluster, "reader").commit(0);
    assert_eq!(cluster.end().0, 1, "a misspelt group has no lag");
}

#[test]
fn an_expectation_that_also_counts_the_scripts_producers_gets_a_warning() {
    for (subject, is_warned) in [("", true), (" of app", false)] {
        let lines = format!("producer web\nexpect records{subject} acknowledged = 3\n");
        let (_folder, cluster) = start(&lines, &[]);
        assert_eq!(cluster.end().1.contains("W0711"), is_warned);
    }
}
