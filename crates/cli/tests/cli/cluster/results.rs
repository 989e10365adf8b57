//! Passed, failed or can't tell: the same in the verdict, the reports, the status and a replay.

use super::client::{Client, eventually};
use super::{Cluster, REQUEST};
use crate::folder::Folder;
use rustix::process::{Pid, Signal, kill_process};
use serde_json::Value;
use std::thread;
use std::time::Duration;

const ONE: &str = "brokers 1\ntopic orders replicas=[1] max.message.bytes=2000\n\
    cluster offsets.topic.replication.factor=1 transaction.state.log.replication.factor=1\n\
    cluster transaction.state.log.min.isr=1\n";
const NONE_LOST: &str = "expect acknowledged records lost = 0\n";
const FILES: [&str; 4] = ["--report", "a.json", "--journal", "a.journal"];

/// A script's faults are either due by then, or hours away.
const EARLY_MILLIS: u64 = 2;

fn json(text: &str) -> Value {
    serde_json::from_str(text).expect("it is JSON")
}

/// Checks how the verdict begins, and the status without `--strict`. Returns the report.
#[track_caller]
fn check(script: &[&str], work: impl Fn(&Cluster, Client), answer: &str, lenient: i32) -> Value {
    let (result, strict, junit) = match answer.split('.').next() {
        Some("Passed") => ("passed", 0, "failures=\"0\" errors=\"0\""),
        Some("Failed") => ("failed", 1, "<failure"),
        _ => ("cant_tell", 2, "<error"),
    };
    let folder = Folder::with("a.hw", script.concat());
    let cluster = Cluster::start(&folder, &[&["a.hw"][..], &FILES].concat());
    work(&cluster, Client::new(&cluster, "app"));
    // On a fast machine the work is done before the first fault. Without a request, no time passes.
    eventually(|| cluster.millis().is_none_or(|now| now >= EARLY_MILLIS));
    let ((status, told), report) = (cluster.end(), json(&folder.text("a.json")));
    assert!(told.contains(&format!("\n{answer}")), "{told}");
    assert_eq!((status, &report["result"]), (lenient, &result.into()), "{told}");
    assert_eq!(report["passed"], lenient == 0);

    let replay = ["cluster", "--replay", "a.journal", "--report", "a.xml", "--strict"];
    folder.call(&replay[..5], lenient);
    assert_eq!(folder.text("a.xml").contains("failures=\"0\" errors=\"0\""), lenient == 0);
    let told = folder.call(&replay, strict).stderr;
    assert!(told.contains(answer) && folder.text("a.xml").contains(junit), "{told}");
    report
}

fn write(_: &Cluster, mut client: Client) {
    assert!(client.write(-1, 3));
}

fn lose(cluster: &Cluster, client: Client) {
    write(cluster, client);
    assert_eq!((cluster.post("crash broker 1").0, cluster.post("wipe broker 1").0), (200, 200));
}

#[test]
fn a_loss_fails_unless_an_expectation_allows_it() {
    check(&[ONE], lose, "Failed. 3 of 3 acknowledged records were lost.", 0);
    check(&[ONE, "expect records acknowledged = 3"], lose, "Failed. 3 of 3", 0);
    check(&[ONE, "expect records lost < 3"], lose, "Failed. 3 of 3", 1);
    check(&[ONE, "expect records lost <= 3"], lose, "Passed. 3 of 3", 0);
}

#[test]
fn records_at_risk_leave_the_result_open() {
    let risk = |cluster: &Cluster, mut client: Client| {
        assert_eq!(cluster.post("cut broker 1 -> brokers 2..3").0, 200);
        assert!(client.write(1, 3));
        assert_eq!(cluster.post("crash broker 1").0, 200);
    };
    let three = "topic orders replicas=[1,2,3]\ncluster broker.session.timeout.ms=5m\n";
    check(&[three], risk, "Can't tell. 3 of 3 acknowledged records can still be lost", 0);
    check(&[three, NONE_LOST], risk, "Can't tell. 3 of 3", 1);
    check(&[three, "expect records lost <= 3"], risk, "Passed. 3 of 3", 0);

    let clean_up = |cluster: &Cluster, mut client: Client| {
        assert!(client.write(-1, 2));
        risk(cluster, client);
        assert_eq!([(); 2].map(|()| cluster.post("delete topic orders").0), [200, 409]);
    };
    let report = check(&[three, NONE_LOST], clean_up, "Can't tell. 3 of 5", 1);
    assert!(report["verdict"].to_string().contains("A topic was deleted before"), "{report}");
}

#[test]
fn a_fault_that_never_happened_leaves_the_result_open() {
    check(&[ONE, NONE_LOST, "at 1h crash broker 1"], write, "Can't tell. Line 6 never", 0);
    let repaired = "topic orders replicas=[1]\nat 1ms crash broker 2\nat 1h start broker 2\n";
    check(&[repaired], write, "Passed. No acknowledged record", 0);
    check(&[repaired, "at 2ms pause broker 2"], write, "Can't tell. Line 4 had no effect", 0);
}

#[test]
fn a_run_in_which_every_write_was_refused_leaves_the_result_open() {
    let refused = |_: &Cluster, mut client: Client| assert!(!client.write(-1, 500));
    check(&[ONE, NONE_LOST], refused, "Can't tell. The program sent records, but", 0);
    check(&["brokers 1\n"], refused, "Can't tell. The program sent records, but", 0);
    check(&[ONE, "expect records acknowledged = 0"], refused, "Passed. The program sent", 0);
}

#[test]
fn a_clock_that_jumps_across_a_fault_leaves_the_result_open() {
    let freeze = |cluster: &Cluster, client| {
        write(cluster, client);
        let soon = cluster.millis().expect("the run has begun") + 2_000;
        assert_eq!(cluster.post(&format!("at {soon}ms pause broker 1 for 10ms")).0, 200);
        let send = |signal| kill_process(Pid::from_child(&cluster.tool), signal).expect("it runs");
        send(Signal::STOP);
        // The length of the jump.
        thread::sleep(Duration::from_millis(3_100));
        send(Signal::CONT);
    };
    check(&[ONE, NONE_LOST], freeze, "Can't tell. The clock jumped", 0);
}

#[test]
fn a_commit_past_unread_records_fails_whoever_else_reads_them() {
    let skip = |cluster: &Cluster, mut client: Client| {
        assert!(client.write(-1, 1) && client.fetch(0) && client.write(-1, 90));
        client.commit(91);
        assert!(Client::new(cluster, "audit").fetch(0));
    };
    let report = check(&[ONE], skip, "Failed. Records that the program committed past", 0);
    assert_eq!(report["skipped"], 90);
    check(&[ONE, "expect records skipped = 90"], skip, "Passed.", 0);
}

#[test]
fn a_reader_with_the_same_client_id_gives_no_silent_pass() {
    let checks_afterwards = |cluster: &Cluster, mut client: Client| {
        assert!(client.write(-1, 1) && client.fetch(0) && client.write(-1, 90));
        client.commit(91);
        assert!(Client::new(cluster, "app").fetch(0));
    };
    let doubt = "Can't tell. Records that the program committed past, and fetched only later: 90.";
    check(&[ONE], checks_afterwards, doubt, 0);
    check(&[ONE, "expect records skipped = 0"], checks_afterwards, doubt, 0);
    check(&[ONE, "expect records skipped >= 0"], checks_afterwards, "Passed.", 0);

    for id in ["app", "audit"] {
        let reads_first = |cluster: &Cluster, mut client: Client| {
            assert!(client.write(-1, 3) && Client::new(cluster, id).fetch(0) && client.fetch(0));
            client.commit(3);
        };
        let verdict = check(&[ONE], reads_first, "Passed.", 0)["verdict"].to_string();
        assert_eq!(verdict.contains("can hide a skip"), id == "app", "{verdict}");
    }
}

#[test]
fn records_that_a_reset_passes_over_are_named() {
    for offset in [1, 5] {
        let reset = |cluster: &Cluster, mut client: Client| {
            assert!(client.write(-1, 1) && client.fetch(0) && client.write(-1, 4));
            client.commit(1);
            Client::new(cluster, "admin").commit(offset);
        };
        let verdict = check(&[ONE], reset, "Passed.", 0)["verdict"].to_string();
        assert_eq!(verdict.contains("from outside"), offset == 5, "{verdict}");
        assert_eq!(verdict.contains("from outside: 4."), offset == 5, "{verdict}");
    }
}

#[test]
fn a_suite_that_tests_refusals_seeks_and_aborts_passes() {
    let suite = |_: &Cluster, mut client: Client| {
        assert!(!client.write(-1, 500) && client.write(-1, 1) && client.fetch(0));
        client.commit(1);
        assert!(client.write(-1, 5) && client.write(-1, 4) && client.fetch(6));
        client.write_and_abort();
    };
    let report = check(&[ONE], suite, "Passed. No acknowledged record", 0);
    assert_eq!(report["acknowledged"], 12);
}

#[test]
fn a_topic_that_never_exists_keeps_the_status_of_an_error() {
    let create = |_: &Cluster, mut client: Client| client.create_topic();
    for (lines, status) in [
        ("at 5h delete topic bills", 2),
        ("at 5h delete topic orders", 0),
        ("at 4h create topic bills replicas=[1]\nat 5h delete topic bills", 0),
    ] {
        check(&["brokers 1\n", lines], create, "Can't tell.", status);
    }
}

#[test]
fn a_topic_that_is_created_again_and_a_crash_after_a_deletion_are_named() {
    for is_so in [true, false] {
        let work = |cluster: &Cluster, mut client: Client| {
            assert!(client.write(-1, 3) && client.fetch(0));
            if is_so {
                assert_eq!(cluster.post("delete topic orders").0, 200);
                client.create_topic();
                eventually(|| client.write(-1, 3) && client.fetch(0));
            }
            client.delete_records(1);
            if is_so {
                assert_eq!(cluster.post("crash broker 1").0, 200);
            }
        };
        let verdict = check(&[ONE], work, "Passed.", 0)["verdict"].to_string();
        let named = ["created again", "can return"].map(|words| verdict.contains(words));
        assert_eq!(named, [is_so; 2], "{verdict}");
    }
}

#[test]
fn a_transaction_whose_marker_is_deleted_is_named_as_unchecked() {
    let delete = |cluster: &Cluster, mut client: Client| {
        client.write_and_abort();
        client.delete_records(3);
        assert_eq!(cluster.post("cut program app <-> broker 1").0, 200);
    };
    let report = check(&[ONE], delete, "Passed.", 0);
    assert!(report["verdict"].to_string().contains("deleted before the end: 2."), "{report}");
}

#[test]
fn a_program_that_writes_nothing_is_told_what_it_did() {
    let administer = |_: &Cluster, mut client: Client| client.create_topic();
    check(&["brokers 1\n"], administer, "Passed. The program connected", 0);
    let crash = "brokers 1..3\nat 1ms crash broker 3\n";
    check(&[crash], administer, "Can't tell. The program connected", 0);
    check(&[crash, "expect unclean elections = 0"], administer, "Passed.", 0);
    let read = |_: &Cluster, mut client: Client| eventually(|| client.fetch(0));
    check(&[ONE, "producer web rate=100/s"], read, "Passed. The program fetched", 0);
    let starve = |_: &Cluster, mut client: Client| assert!(!client.fetch(0));
    let script = "topic orders replicas=[1]\nat 1ms crash broker 2\n";
    check(&[script], starve, "Can't tell. The program asked for records", 0);
    check(&[ONE], |_, _| (), "Can't tell. Nothing connected", 1);
}

#[test]
fn the_replay_of_a_strict_run_is_strict() {
    let folder = Folder::with("a.hw", ONE);
    let cluster = Cluster::start(&folder, &[&["a.hw", "--strict"][..], &FILES].concat());
    lose(&cluster, Client::new(&cluster, "app"));
    assert_eq!(cluster.end().0, 1);
    assert_eq!(json(&folder.text("a.json"))["passed"], false);
    folder.call(&["cluster", "--replay", "a.journal"], 1);
}

#[test]
fn no_earlier_pass_stays_and_no_input_is_overwritten() {
    let folder = Folder::with("wrong.hw", "teleport broker 1\n");
    let (cluster, other) = (Cluster::start(&folder, &FILES), Cluster::start(&folder, &[]));
    assert!(cluster.responds(1, REQUEST) && cluster.end().0 == 0);
    let passed = ["a.json", "a.journal"].map(|name| (name, folder.text(name)));
    let call = |words: &str| {
        passed.iter().for_each(|(name, text)| folder.put(name, text));
        folder.call(&Vec::from_iter(["cluster"].into_iter().chain(words.split(' '))), 2);
        passed.each_ref().map(|(name, _)| folder.text(name).is_empty())
    };
    let taken = other.servers[0].replace("127.0.0.1:", "--port ");
    for wrong in ["wrong.hw", "missing.hw", &taken, "-- ./missing", "--time-limit soon"] {
        assert_eq!(call(&format!("--report=a.json --journal a.journal {wrong}")), [true; 2]);
    }
    assert_eq!(call("--report wrong.hw --journal a.journal"), [false, true]);
    assert_eq!(call("--replay missing --report a.json"), [true, false]);
    for mixed_up in [
        "a.journal --journal ./a.journal",
        "--replay a.json --report ./a.json",
        "--replay --journal a.journal",
        "--report new --journal ./new",
    ] {
        assert_eq!(call(mixed_up), [false; 2], "{mixed_up}");
    }
}

#[test]
fn a_run_whose_addresses_nobody_reads_does_not_pass() {
    let folder = Folder::with("empty", "");
    for (flag, status) in [("--lang=en", 1), ("--strict", 2)] {
        let (reader, writer) = std::io::pipe().expect("there is a pipe");
        drop(reader);
        let ended = folder.command(&["cluster", "--time-limit=1s", flag]).stdout(writer).output();
        assert_eq!(ended.expect("the tool starts").status.code(), Some(status));
    }
}
