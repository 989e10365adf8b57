//! The service's own failures: malformed records, backlogs, SIGTERM and a dependency that is down.

use super::handlers::STOPPABLE;
use super::{KILL, SINK, Tested, all, finish, prepare, test};
use std::thread;

const BREAK: &str = "at 1ms break dependency for 4s\n";
const DATABASE: [&str; 4] =
    ["--break", "touch $HIGHWATER_DIR/down", "--mend", "rm $HIGHWATER_DIR/down; touch mended"];

fn sink<'a>(flags: &[&'a str]) -> Vec<&'a str> {
    [&SINK[..], &["--wait", "6s"], flags].concat()
}

impl Tested {
    fn page(&self) -> String {
        self.folder.text(self.report["findings"][0]["page"].as_str().expect("it has a page"))
    }

    fn first_id(&self) -> &str {
        self.report["findings"][0]["ids"][0].as_str().expect("it has an id")
    }
}

/// Whether a text has these parts, in this order.
fn has_in_order(text: &str, parts: &[&str]) -> bool {
    parts.iter().try_fold(text, |rest, part| Some(rest.split_once(part)?.1)).is_some()
}

#[test]
fn a_malformed_record_may_be_skipped_and_a_stop_at_it_can_be_declared() {
    let (flags, declared) =
        (sink(&["--only=malformed"]), sink(&["--only=malformed", "--stops-at-malformed"]));
    let [stalled, lost, correct, excused, still_lost] = all([
        ("", &flags, "handler-fails-at-malformed"),
        ("", &flags, "handler-drops-batch"),
        ("", &flags, "handler-correct"),
        ("", &declared, "handler-fails-at-malformed"),
        ("", &declared, "handler-drops-batch"),
    ]);
    stalled.has(1, &["stalled"], "never got past the malformed record in orders/0");
    assert!(stalled.printed.contains("add `--stops-at-malformed`"));
    assert!(has_in_order(&stalled.page(), &["fetches that record", "billing.js:7", "<svg"]));
    lost.has(1, &["lost"], "came in one fetch with a malformed one");
    correct.has(0, &[], "Tried: malformed.");
    assert!(!correct.printed.contains("Longest outage"));
    excused.has(0, &[], "That blocks this partition.");
    still_lost.has(1, &["lost"], "came in one fetch with a malformed one");
}

#[test]
fn a_backlog_shows_commits_at_sigterm_and_commits_out_of_order() {
    let deployed = sink(&["--only=deployment", "--", "sh", "-c", STOPPABLE, "sh"]);
    let killed = sink(&["--only=backlog-kill"]);
    let [left, finished, disordered, ordered] = all([
        ("", &deployed, "handler-leaves-batch"),
        ("", &deployed, "handler-finishes-batch"),
        ("", &killed, "handler-commits-out-of-order"),
        ("", &killed, "handler-correct"),
    ]);
    left.has(1, &["lost"], " after SIGTERM. At shutdown");
    finished.has(0, &[], "Tried: deployment.");
    disordered.has(1, &["lost"], "A commit for orders/0 went backwards");
    ordered.has(0, &[], "Tried: backlog-kill.");
}

#[test]
fn a_record_that_was_dropped_before_a_kill_is_not_blamed_on_the_kill() {
    let tested = test("at 15s crash program app for 100ms\n", &sink(&[]), "handler-drops-once");
    tested.has(1, &["lost"], "committed past this record well before any fault");
    assert!(!tested.printed.contains("came before the output"));
}

#[test]
fn results_that_end_after_so_many_rows_are_no_loss() {
    let flags = ["--input=orders=order.json", "--results=tail -n 150 db", "--wait=6s"];
    let flags = [&flags[..], &["--only=backlog-kill"]].concat();
    test("", &flags, "handler-correct").has(2, &[], "Check that `--results` prints all rows");
}

#[test]
fn a_record_must_outlive_its_dependency_or_become_a_dead_letter() {
    let database = sink(&DATABASE);
    let failing = sink(&["--break=echo no >&2; false", "--mend=touch mended"]);
    // Each reading is older than the latest commits.
    let slow_results = ["--input=orders=order.json", "--results=cat db; sleep 0.7", "--wait=6s"];
    let unused = [&slow_results[..], &["--break=true", "--mend=true"]].concat();
    let [lost, correct, undeclared, aside, unaffected, failed] = all([
        (BREAK, &database, "handler-swallows"),
        (BREAK, &database, "handler-correct"),
        (BREAK, &database, "handler-dead-letters"),
        (BREAK, &[&database[..], &["--dead-letters=other"]].concat(), "handler-dead-letters"),
        ("at 1ms break dependency for 8s\n", &unused, "handler-swallows"),
        (BREAK, &failing, "handler-correct"),
    ]);
    lost.has(1, &["lost"], "while its dependency was down");
    let saving = format!("<mark>saving {}</mark>", lost.first_id());
    let story =
        ["The story of", "fetches that", &saving, "database is down", "commits past", "<svg"];
    assert!(has_in_order(&lost.page(), &story), "{}", lost.page());
    correct.has(0, &[], "Longest outage tried: 4 s");
    assert!(!correct.printed.contains("A crash in between"));
    aside.has(0, &[], "Ids that went to other, and don't count as lost");
    undeclared.has(2, &[], "add `--dead-letters other`");
    unaffected.has(2, &[], "still gave its usual results");
    failed.has(2, &[], "`--break` failed (exit status: 1; no)");
    assert!(failed.folder.path("mended").exists(), "a part of the command may have worked");
}

#[test]
fn a_dead_letter_that_cannot_be_read_is_no_loss() {
    let flags = sink(&DATABASE);
    let [encoded, hidden, open] = all([
        (&format!("topic dlq\n{BREAK}"), &flags, "handler-encodes-letters"),
        (BREAK, &flags, "handler-hides-letters"),
        (BREAK, &[&flags[..], &["--dead-letters=other"]].concat(), "handler-stays-open"),
    ]);
    encoded.has(0, &[], "Ids that went to dlq, and don't count as lost");
    hidden.has(2, &[], "They may be in other, whose records have no id");
    open.has(2, &[], "New ids still went to other after the fault");
}

#[test]
fn a_log_topic_or_an_unread_retry_topic_is_not_taken_for_dead_letters() {
    let (flags, script) = (sink(&DATABASE), format!("topic retry\ntopic dlq\n{BREAK}"));
    let declared = [&flags[..], &["--dead-letters=retry"]].concat();
    let [logged, named, wrapped, kept, unread, handed_over, routed] = all([
        (&script, &flags, "handler-logs-to-topic"),
        (&script, &flags, "handler-logs-to-dlq"),
        (&script, &flags, "handler-wraps-letters"),
        (&script, &flags, "handler-logs-and-keeps"),
        (&script, &flags, "handler-never-retries"),
        (&script, &declared, "handler-never-retries"),
        ("", &sink(&["--only=backlog-kill"]), "handler-routes-rarely"),
    ]);
    logged.has(2, &[], "If that topic is only a log");
    named.has(2, &[], "lack parts of your sample");
    wrapped.has(0, &[], "Ids that went to dlq, and don't count as lost");
    assert!(!logged.printed.contains("don't count as lost"));
    kept.has(0, &[], "Ids that went to dlq, and don't count as lost");
    unread.has(2, &[], "the program didn't read that topic");
    handed_over.has(0, &[], "Ids that went to retry, and don't count as lost");
    routed.has(0, &[], "Ids that went to other, and don't count as lost");
}

#[test]
fn a_record_that_is_dropped_after_its_retries_does_not_pass() {
    let (flags, script) = (sink(&DATABASE), format!("topic retry\n{BREAK}"));
    let declared = [&flags[..], &["--dead-letters=other"]].concat();
    let crash = "at 1ms break dependency for 8s\nat 5s crash program app for 100ms\n";
    let [requeued, lost, unclear, logged, exposed, forgotten] = all([
        (BREAK, &flags, "handler-requeues-once"),
        (&script, &flags, "handler-retries-from-retry"),
        (BREAK, &flags, "handler-retries-from-other"),
        (BREAK, &declared, "handler-retries-from-other"),
        (BREAK, &flags, "handler-retries-in-memory"),
        (crash, &flags, "handler-retries-in-memory"),
    ]);
    lost.has(1, &["lost"], "last retry in retry,");
    assert!(has_in_order(&lost.page(), &["writes it to retry.", "<mark>giving up", "<svg"]));
    requeued.has(1, &["lost"], "last retry in orders,");
    unclear.has(2, &[], "add `--dead-letters other`");
    logged.has(0, &[], "Ids that went to other, and don't count as lost");
    exposed.has(2, &[], "A crash in between would lose them");
    forgotten.has(1, &["lost"], "while its dependency was down");
}

#[test]
fn an_interrupted_test_mends_the_dependency_and_leaves_it_running() {
    let mend = "--mend=(sleep 600 & echo $! > daemon)";
    let flags = sink(&["--break=kill -s INT $PPID", mend]);
    let tested = test("at 1ms break dependency for 1h\n", &flags, "handler-correct");
    tested.has(2, &[], "The test was interrupted");
    let daemon = tested.folder.text("daemon");
    let killed = std::process::Command::new("sh").args(["-c", &format!("kill {daemon}")]).status();
    assert!(killed.expect("it runs").success());
}

/// As in `a_service_that_the_signals_miss_does_not_pass`. The launcher ends at once at SIGTERM.
#[cfg(target_os = "linux")]
#[test]
fn a_command_can_stand_in_for_the_signal_and_needs_the_same_evidence() {
    let launcher = "env -u HIGHWATER_URL setsid \"$@\" & trap 'kill $!; exit' TERM; wait";
    let behind = |kill| sink(&[kill, "--", "sh", "-c", launcher, "sh"]);
    let (real, idle, failing) = (
        behind("--kill=kill -s KILL $(cat $HIGHWATER_DIR/pid)"),
        behind("--kill=true"),
        behind("--kill=false"),
    );
    let paused = [&["--only=evicted"], &real[..]].concat();
    let [lost, correct, survived, failed, unpaused] = all([
        (KILL, &real, "commits-first"),
        (KILL, &real, "saves-first"),
        ("at 0s after commit crash program app for 4s\n", &idle, "saves-first"),
        (KILL, &failing, "saves-first"),
        ("", &paused, "saves-first"),
    ]);
    lost.has(1, &["lost"], "The commit came before the output");
    correct.has(0, &[], "Passed.");
    survived.has(2, &[], "Check that `--kill` ends the service");
    failed.has(2, &[], "`--kill` failed (exit status: 1)");
    unpaused.has(2, &[], "`--kill` can't pause a service");
}

#[test]
fn a_service_that_cannot_start_is_told_why() {
    let with_key = thread::spawn(|| {
        let flags = ["--input=orders=order.record", "--results=cat db"];
        let (folder, command) = prepare(KILL, &flags, "handler-needs-long-key");
        folder
            .put("order.record", "key: {long}\r\nheader: type=order\r\n\r\n{\"id\": \"{id}\"}\r\n");
        finish(folder, command)
    });
    let send = ["--wait=2s", "--send=echo first {id} >&2; echo more >&2; echo last >&2; false"];
    let [ignored, stuck, topicless, unsent] = all([
        (KILL, &sink(&[]), "handler-needs-header"),
        (KILL, &["--input=orders=order.json", "--wait=3s"], "handler-needs-long-key"),
        (KILL, &SINK, "handler-needs-topic"),
        (KILL, &send, "relays-inbox"),
    ]);
    stuck.has(2, &[], "It fetched orders/0 at offset 0, and never got past it");
    stuck.has(2, &[], "Its most frequent error: Caused by: the key is no long");
    assert!(!stuck.printed.contains("Add `--results`"));
    ignored.has(2, &[], "If it needs another key or a header");
    topicless.has(2, &[], "topics that didn't exist: invoices");
    unsent.has(2, &[], "x … last)");
    with_key.join().expect("it doesn't panic").has(0, &[], "Passed.");
}
