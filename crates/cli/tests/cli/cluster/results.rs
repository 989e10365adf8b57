//! Passed, failed or can't tell: the same in the verdict, the reports, the status and a replay.

use super::client::{Client, eventually};
use super::{Cluster, produce};
use crate::folder::Folder;
use rustix::process::{Pid, Signal, kill_process};
use serde_json::Value;
use std::io::Write;
use std::net::TcpStream;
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

/// Checks how the verdict begins, and that the status follows it. Returns the report.
#[track_caller]
fn check(script: &[&str], work: impl Fn(&Cluster, Client), answer: &str) -> Value {
    let (result, wanted, junit) = match answer.split('.').next() {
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
    assert_eq!((status, &report["result"]), (wanted, &result.into()), "{told}");
    assert_eq!(report["passed"], wanted == 0);

    let told =
        folder.call(&["cluster", "--replay", "a.journal", "--report", "a.xml"], wanted).stderr;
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
    check(&[ONE], lose, "Failed. 3 of 3 acknowledged records were lost.");
    check(&[ONE, "expect records acknowledged = 3"], lose, "Failed. 3 of 3");
    check(&[ONE, "expect records lost < 3"], lose, "Failed. 3 of 3");
    check(&[ONE, "expect records lost <= 3"], lose, "Passed. 3 of 3");
    check(&[ONE, "expect records lost > 0"], lose, "Passed. 3 of 3");
    check(&[ONE, "expect records lost > 0"], write, "Failed.");
}

#[test]
fn an_expectation_whose_time_never_came_leaves_the_result_open() {
    for expect in ["leader of orders/0 = 1", "unclean elections = 0"] {
        check(&[ONE, &format!("expect {expect} at 1h")], write, "Can't tell.");
    }
}

#[test]
fn every_lasts_as_long_as_the_run_also_on_the_page_and_in_a_replay() {
    let lines = "producer web\nat 10ms produce web 1 every 1ms\n";
    let work = |cluster: &Cluster, client: Client| {
        write(cluster, client);
        for millis in [1_500, 3_500] {
            eventually(|| cluster.millis() > Some(millis));
            assert_eq!(cluster.post("produce web 1").0, 200);
            assert_eq!(json(&cluster.ask(("GET", "view/800/all"), "", "").1)["notice"], "");
        }
    };
    let report = check(&[ONE, lines], work, "Passed.");
    let actions = report["actions"].as_array().expect("it has actions");
    let rounds = actions.iter().filter(|action| action["line"] == 6).count() as u64;
    assert_eq!(rounds, report["end_us"].as_u64().expect("it has an end") / 1_000 - 9);
}

#[test]
fn writes_without_a_response_leave_the_result_open_after_a_fault() {
    let work = |cluster: &Cluster, mut client: Client| {
        let mut stream = TcpStream::connect(&cluster.servers[0]).expect("it listens");
        stream.write_all(&produce(0, 3)).expect("it reads");
        eventually(|| client.fetch(0));
    };
    let crash = "topic orders replicas=[1]\nat 1ms crash broker 2\n";
    check(&[ONE], work, "Passed.");
    check(&[crash], work, "Can't tell. With acks=0");
    check(&[crash, "expect records acknowledged = 3"], work, "Passed.");
}

#[test]
fn records_at_risk_leave_the_result_open() {
    let risk = |cluster: &Cluster, mut client: Client| {
        assert_eq!(cluster.post("cut broker 1 -> brokers 2..3").0, 200);
        assert!(client.write(1, 3));
        assert_eq!(cluster.post("crash broker 1").0, 200);
    };
    let three = "topic orders replicas=[1,2,3]\ncluster broker.session.timeout.ms=5m\n";
    check(&[three], risk, "Can't tell. 3 of 3 acknowledged records can still be lost");
    check(&[three, NONE_LOST], risk, "Can't tell. 3 of 3");
    check(&[three, "expect records lost <= 3"], risk, "Passed. 3 of 3");

    let clean_up = |cluster: &Cluster, mut client: Client| {
        assert!(client.write(-1, 2));
        risk(cluster, client);
        assert_eq!([(); 2].map(|()| cluster.post("delete topic orders").0), [200, 409]);
    };
    let report = check(&[three, NONE_LOST], clean_up, "Can't tell. 3 of 5");
    assert!(report["verdict"].to_string().contains("A topic was deleted before"), "{report}");
}

#[test]
fn a_fault_that_never_happened_leaves_the_result_open() {
    check(&[ONE, NONE_LOST, "at 1h crash broker 1"], write, "Can't tell. Line 6 never");
    let report = check(&[ONE, "at 1h crash broker 1 # password=hunter2"], write, "Can't tell.");
    assert!(!report.to_string().contains("hunter2"), "{report}");
    let repaired = "topic orders replicas=[1]\nat 1ms crash broker 2\nat 1h start broker 2\n";
    check(&[repaired], write, "Passed. No acknowledged record");
    check(&[repaired, "at 2ms pause broker 2"], write, "Can't tell. Line 4 had no effect");
}

#[test]
fn a_run_in_which_every_write_was_refused_leaves_the_result_open() {
    let refused = |_: &Cluster, mut client: Client| assert!(!client.write(-1, 500));
    check(&[ONE, NONE_LOST], refused, "Can't tell. The program sent records, but");
    check(&["brokers 1\n"], refused, "Can't tell. The program sent records, but");
    check(&[ONE, "expect records acknowledged = 0"], refused, "Passed. The program sent");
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
    check(&[ONE, NONE_LOST], freeze, "Can't tell. The clock jumped");
}

#[test]
fn a_commit_past_unread_records_fails_whoever_else_reads_them() {
    let skip = |cluster: &Cluster, mut client: Client| {
        assert!(client.write(-1, 1) && client.fetch(0) && client.write(-1, 90));
        client.commit(91);
        assert!(Client::new(cluster, "audit").fetch(0));
    };
    let report = check(&[ONE], skip, "Failed. Records that the program committed past");
    assert_eq!(report["skipped"], 90);
    check(&[ONE, "expect records skipped = 90"], skip, "Passed.");
}

#[test]
fn a_reader_with_the_same_client_id_gives_no_silent_pass() {
    let checks_afterwards = |cluster: &Cluster, mut client: Client| {
        assert!(client.write(-1, 1) && client.fetch(0) && client.write(-1, 90));
        client.commit(91);
        assert!(Client::new(cluster, "app").fetch(0));
    };
    let doubt = "Can't tell. Records that the program committed past, and fetched only later: 90.";
    check(&[ONE], checks_afterwards, doubt);
    check(&[ONE, "expect records skipped = 0"], checks_afterwards, doubt);
    check(&[ONE, "expect records skipped >= 0"], checks_afterwards, "Passed.");

    for id in ["app", "audit"] {
        let reads_first = |cluster: &Cluster, mut client: Client| {
            assert!(client.write(-1, 3) && Client::new(cluster, id).fetch(0) && client.fetch(0));
            client.commit(3);
        };
        let answer = if id == "app" { "Can't tell. Consumers with the same" } else { "Passed." };
        check(&[ONE], reads_first, answer);
        check(&[ONE, "expect records skipped >= 0"], reads_first, "Passed.");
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
        let verdict = check(&[ONE], reset, "Passed.")["verdict"].to_string();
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
    let report = check(&[ONE], suite, "Passed. No acknowledged record");
    assert_eq!(report["acknowledged"], 12);
}

#[test]
fn a_topic_that_never_exists_leaves_the_result_open() {
    let lines = "expect unclean elections of bills/0 = 0";
    let report = check(&[ONE, lines], write, "Can't tell.");
    assert!(report["verdict"].to_string().contains("never existed: bills."), "{report}");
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
        let answer = if is_so { "Can't tell. The program read orders" } else { "Passed." };
        let verdict = check(&[ONE], work, answer)["verdict"].to_string();
        let named = ["created again", "can return"].map(|words| verdict.contains(words));
        assert_eq!(named, [is_so; 2], "{verdict}");
    }
}

#[test]
fn a_transaction_whose_marker_is_deleted_leaves_the_result_open() {
    let delete = |cluster: &Cluster, mut client: Client| {
        client.write_and_abort();
        client.delete_records(3);
        assert_eq!(cluster.post("cut program app <-> broker 1").0, 200);
    };
    let report = check(&[ONE], delete, "Can't tell. Records of transactions");
    assert!(report["verdict"].to_string().contains("deleted before the end: 2."), "{report}");
    check(&[ONE, "expect records lost >= 0"], delete, "Passed.");
}

#[test]
fn a_program_that_writes_nothing_is_told_what_it_did() {
    let administer = |_: &Cluster, mut client: Client| client.create_topic();
    check(&["brokers 1\n"], administer, "Can't tell. The program connected");
    check(&["brokers 1\nexpect records acknowledged = 0"], administer, "Passed.");
    check(&["brokers 1\nexpect records lost = 0"], administer, "Can't tell. The program connected");
    let crash = "brokers 1..3\nat 1ms crash broker 3\n";
    check(&[crash], administer, "Can't tell. The program connected");
    check(&[crash, "expect unclean elections = 0"], administer, "Passed.");
    let read = |_: &Cluster, mut client: Client| eventually(|| client.fetch(0));
    check(&[ONE, "producer web rate=100/s"], read, "Passed. The program fetched");
    let starve = |_: &Cluster, mut client: Client| assert!(!client.fetch(0));
    let script = "topic orders replicas=[1]\nat 1ms crash broker 2\n";
    check(&[script], starve, "Can't tell. The program asked for records");
    check(&[ONE], |_, _| (), "Can't tell. Nothing connected");
}

#[test]
fn the_flag_strict_is_still_accepted() {
    let folder = Folder::with("a.hw", ONE);
    let cluster = Cluster::start(&folder, &[&["a.hw", "--strict"][..], &FILES].concat());
    lose(&cluster, Client::new(&cluster, "app"));
    assert_eq!(cluster.end().0, 1);
    assert_eq!(json(&folder.text("a.json"))["passed"], false);
    folder.call(&["cluster", "--replay", "a.journal", "--strict"], 1);
}

#[test]
fn no_earlier_pass_stays_and_no_input_is_overwritten() {
    let folder = Folder::with("wrong.hw", "teleport broker 1\n");
    folder.put("a.hw", ONE);
    let cluster = Cluster::start(&folder, &[&["a.hw"][..], &FILES].concat());
    let other = Cluster::start(&folder, &[]);
    write(&cluster, Client::new(&cluster, "app"));
    assert_eq!(cluster.end().0, 0);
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
    let (reader, writer) = std::io::pipe().expect("there is a pipe");
    drop(reader);
    let ended = folder.command(&["cluster", "--time-limit=1s"]).stdout(writer).output();
    assert_eq!(ended.expect("the tool starts").status.code(), Some(2));
}
