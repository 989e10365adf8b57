//! A pass needs evidence that the fault happened, that the service made the results, and that it
//! went on afterwards.

use super::{CLUSTER, KILL, SINK, Tested, all, finish, prepare, program, test};
use crate::folder::Folder;
use std::thread;

const BRIEF: [&str; 2] = ["--wait", "6s"];
const FEED: &str = "producer source topic=orders sample=\"order.json\"";

fn brief<'a>(flags: &[&'a str]) -> Vec<&'a str> {
    [flags, &BRIEF].concat()
}

/// The launcher passes SIGTERM on. Without its variable, the tool doesn't know the service.
#[cfg(target_os = "linux")]
#[test]
fn a_service_that_the_signals_miss_does_not_pass() {
    let behind = |fault: &str, only: &[&str], start: &str| {
        let launcher = format!("{start} \"$@\" & trap 'kill $!' TERM; wait");
        let flags = brief(&SINK);
        let flags = [&flags[..], only, &["--", "sh", "-c", &launcher, "sh"]].concat();
        test(fault, &flags, "saves-first")
    };
    let pause = "at 0s after commit pause program app for 5s\n";
    thread::scope(|scope| {
        let missed = "env -u HIGHWATER_URL setsid";
        // This service is silent while its commit is held.
        let evicted = move || behind("", &["--only=evicted"], missed);
        scope.spawn(move || evicted().has(2, &[], "so the fault didn't happen"));
        for fault in [KILL, pause] {
            scope.spawn(move || {
                behind(fault, &[], missed).has(2, &[], "so the fault didn't happen")
            });
            scope.spawn(move || behind(fault, &[], "setsid").has(0, &[], "Passed."));
        }
    });
}

#[test]
fn a_kill_without_a_connection_must_last_until_a_survivor_would_connect() {
    let flags = brief(&["--send", "echo {id} >> $HIGHWATER_DIR/inbox"]);
    // At this time the program hasn't connected yet.
    let [short, long] = all([
        ("at 0s crash program app for 100ms\n", &flags, "relays-inbox"),
        ("at 0s crash program app for 6s\n", &flags, "relays-inbox"),
    ]);
    short.has(2, &[], "Keep it down for 4 s");
    long.has(0, &[], "Passed.");
}

#[test]
fn a_pause_must_last_until_a_survivor_would_show() {
    let flags = brief(&SINK);
    let [short, long] = all([
        ("at 1ms pause program app for 1s\n", &flags, "saves-first"),
        ("at 1ms pause program app for 4s\n", &flags, "saves-first"),
    ]);
    short.has(2, &[], "Keep it paused for 4 s");
    long.has(0, &[], "Passed.");
}

#[test]
fn input_is_no_result() {
    let (sender, kill) = (program::sender(), "at 1ms crash program app for 3s\n");
    let to_kafka = brief(&["--send", &sender]);
    let to_sink = [&to_kafka[..], &SINK[2..]].concat();
    let inbox = "echo {id} >> $HIGHWATER_DIR/inbox";
    let echo = brief(&["--send", inbox, "--results", "cat $HIGHWATER_DIR/inbox"]);
    // This command fails without the service, as a request by HTTP would.
    let receipt = format!("kill -0 $(cat $HIGHWATER_DIR/pid) && {inbox}");
    let receipts = brief(&["--send", &receipt, "--results", "cat $HIGHWATER_DIR/inbox"]);
    let log = format!("{receipt} && {sender}");
    let [unwritten, written, logged, idle, echoed, relay, sink, unheld] = all([
        (kill, &receipts, "saves-first"),
        (kill, &receipts, "relays-inbox"),
        (kill, &brief(&["--send", &log, "--results", "cat $HIGHWATER_DIR/inbox"]), "saves-first"),
        (kill, &to_kafka, "idles"),
        (kill, &echo, "relays-inbox"),
        (kill, &to_kafka, "forwards"),
        (kill, &to_sink, "saves-first"),
        ("at 1ms hold produce for 3s\n", &to_sink, "saves-first"),
    ]);
    unwritten.has(2, &[], "No id went through Kafka");
    written.has(2, &[], "To judge what reaches orders, leave out `--results`");
    logged.has(2, &[], "printed ids that nothing had read from Kafka");
    idle.has(2, &[], "Ids reached only orders, and they do that without the program");
    echoed.has(2, &[], "fed while the program was stopped");
    relay.has(0, &[], "Ids reach orders while the program is stopped");
    sink.has(0, &[], "Passed.");
    unheld.has(2, &[], "This line had no effect");
}

#[test]
fn a_service_must_work_and_commit_again() {
    let (sink, relay) = (brief(&SINK), brief(&SINK[..2]));
    let kill = "at 1ms crash program app for 100ms\ntopic dead\n";
    let [redoing, silent, seldom, aside, leaking] = all([
        (kill, &sink, "then-redoes"),
        (kill, &sink, "then-never-commits"),
        (kill, &sink, "commits-each-tenth"),
        (kill, &[&relay[..], &["--dead-letters=dead"]].concat(), "then-sets-aside"),
        (kill, &sink, "then-leaks"),
    ]);
    redoing.has(1, &["stalled"], "fetched records again and committed no new input");
    silent.has(2, &[], "but then none of its new input");
    seldom.has(0, &[], "Passed.");
    aside.has(2, &[], "New ids still went to dead after the fault");
    // The system's limit on open files may come before the tool's.
    leaking.has(2, &[], " clients");
}

#[test]
fn bursts_rates_and_the_length_of_a_run_are_as_written() {
    let sink = brief(&SINK[2..]);
    let kill = "at 2s crash program app for 100ms\n";
    let scripts = [
        format!("{FEED}\nat 1s produce source 300\n{kill}"),
        format!("{FEED} rate=10/s acks=1\n{kill}run 25s\n"),
        format!("{FEED}\nat 1s produce source 9500\n{kill}"),
        format!("{FEED}\nat 1s start broker 1\n{kill}"),
    ];
    let [burst, long, too_many, idle] =
        all(scripts.each_ref().map(|it| (&**it, &*sink, "saves-first")));
    let rows = |tested: &Tested| tested.folder.text("db").lines().count();
    burst.has(0, &[], "Passed.");
    long.has(0, &[], "Passed.");
    assert!(rows(&burst) > 360 && rows(&long) > 230, "{}, {}", rows(&burst), rows(&long));
    too_many.has(2, &[], "can follow 9,000 ids");
    idle.has(2, &[], "This line had no effect: at 1s start broker 1");
}

#[test]
fn a_line_that_cannot_run_is_refused_by_its_number() {
    let second = "producer bad topic=orders sample=\"bad.json\"";
    let other = "producer more topic=other sample=\"order.json\"";
    for (lines, flags, words) in [
        (format!("{FEED}\n{second}"), "", "orders has a sample already"),
        (format!("\n{second}"), "--input=orders=order.json ", "orders has a sample already"),
        (format!("\n{FEED} count=5"), "", "with `count`"),
        (format!("\n{FEED} keys=5"), "", "with `keys`"),
        (format!("\n{FEED} rate=3/s from 5s"), "", "with `from`"),
        (format!("\n{FEED} rate=0.5/s"), "", "at 0.5/s"),
        (format!("{FEED} rate=3/s\n{other} rate=5/s"), "", "at 5/s"),
        (format!("{FEED}\nat 5s produce source 3"), "", "has no fault"),
        (format!("{FEED}\nat 5s crash producer source for 1s"), "", "run all the time"),
        (format!("{FEED}\nexpect records lost = 0"), "", "`expect`"),
        (format!("{FEED}\nask \"Any?\" records lost = 0"), "", "`ask`"),
    ] {
        let folder = Folder::with("a.hw", format!("{CLUSTER}{lines}\n"));
        let call = format!("test a.hw {flags}-- touch ran");
        let told = folder.call(&Vec::from_iter(call.split(' ')), 2).stderr;
        assert!(told.contains("error: a.hw:6: ") && told.contains(words), "{lines}: {told}");
        assert!(!folder.path("ran").exists());
    }
}

#[test]
fn a_finding_outlives_its_files_and_its_readers() {
    let blocker =
        "for own in out/*/script; do [ -d $own ] && mkdir -p $own/lost.html; done; cat db";
    let blocked = brief(&["--input", "orders=order.json", "--results", blocker]);
    let unread = thread::spawn(|| {
        let (folder, mut command) = prepare(KILL, &brief(&SINK), "commits-first");
        let (reader, writer) = std::io::pipe().expect("there is a pipe");
        drop(reader);
        command.stderr(writer.try_clone().expect("it is a pipe")).stdout(writer);
        finish(folder, command)
    });
    let blocked = test(KILL, &blocked, "commits-first");
    blocked.has(1, &["lost"], "ids never reached the results");
    assert!(blocked.printed.contains("script: can't write"), "{}", blocked.printed);
    assert_eq!(blocked.report["findings"][0]["page"], "");
    unread.join().expect("it doesn't panic").has(1, &["lost"], "");
}
