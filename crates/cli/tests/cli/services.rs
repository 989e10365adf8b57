//! `highwater test`, with this test program as the service. `e2e/clients` has real clients and the
//! whole catalogue.

mod evidence;
mod failures;
mod files;
mod gaps;
mod handlers;
pub(crate) mod program;

use crate::cluster::client::eventually;
use crate::folder::Folder;
use rustix::process::{Pid, Signal, kill_process, test_kill_process};
use serde_json::{Value, json};
use std::process::{Command, Stdio};
use std::thread;

const CLUSTER: &str = "brokers 1\ncluster offsets.topic.replication.factor=1 \
    offsets.topic.num.partitions=1\ntopic orders\ntopic other\n";
const KILL: &str = "at 0s after commit crash program app for 100ms\n";
const SINK: [&str; 4] = ["--input", "orders=order.json", "--results", "cat db"];
const SECRET: &str = "4111-1111";

struct Tested {
    folder: Folder,
    status: i32,
    printed: String,
    report: Value,
}

/// The database outlives each run, since it is in the working directory.
fn prepare(faults: &str, flags: &[&str], behaviour: &str) -> (Folder, Command) {
    let folder = Folder::with("a.hw", format!("{CLUSTER}{faults}"));
    folder.put("order.json", format!(r#"{{"id": "{{id}}", "card": "{SECRET}"}}"#));
    let mut command = folder.command(&["test", "a.hw", "--report", "a.json", "--out", "out"]);
    let dashes = (!flags.contains(&"--")).then_some("--");
    command.args(flags).args(dashes).args(program::command()).env(program::BEHAVIOUR, behaviour);
    (folder, command)
}

fn test(faults: &str, flags: &[&str], behaviour: &str) -> Tested {
    let (folder, command) = prepare(faults, flags, behaviour);
    finish(folder, command)
}

fn finish(folder: Folder, mut command: Command) -> Tested {
    let output = command.output().expect("the tool runs");
    let printed = String::from_utf8_lossy(&[output.stderr, output.stdout].concat()).into_owned();
    let report = serde_json::from_str(&folder.text("a.json")).expect("it is JSON");
    Tested { folder, status: output.status.code().expect("it exits"), printed, report }
}

/// The runs mostly wait, so they go side by side.
fn all<const N: usize>(cases: [(&str, &[&str], &str); N]) -> [Tested; N] {
    thread::scope(|scope| {
        let each = cases.map(|(faults, flags, own)| scope.spawn(move || test(faults, flags, own)));
        each.map(|run| run.join().expect("it doesn't panic"))
    })
}

impl Tested {
    #[track_caller]
    fn has(&self, status: i32, kinds: &[&str], words: &str) {
        let findings = self.report["findings"].as_array().expect("there is always a list");
        let found = Vec::from_iter(findings.iter().map(|it| it["kind"].as_str().unwrap_or("")));
        let is_right = (self.status, &found[..]) == (status, kinds) && self.printed.contains(words);
        assert!(is_right, "{}, {found:?}: {}", self.status, self.printed);
        assert_eq!(self.report["passed"], status == 0);
    }
}

#[test]
fn a_loss_a_repeat_and_a_stall_are_found_and_correct_services_are_not_accused() {
    let [brief, once] = [&["--wait", "6s"][..], &["--once"]].map(|more| [&SINK, more].concat());
    let unsaved = "at 0s before commit crash program app for 100ms\n\
        at 0s before commit evict program app\n";
    let [lost, repeated, stalled, correct, tolerated, dropping, filtered] = all([
        (KILL, &brief, "commits-first"),
        (unsaved, &once, "saves-first"),
        (KILL, &brief, "starts-once"),
        (KILL, &once, "saves-first"),
        (unsaved, &SINK, "saves-first"),
        (KILL, &brief, "filters"),
        (KILL, &[&brief[..], &["--filters"]].concat(), "filters"),
    ]);
    lost.has(1, &["lost"], "The commit came before the output");
    repeated.has(1, &["repeated"], "fetches that record again");
    stalled.has(1, &["stalled"], "The program is still running");
    correct.has(0, &[], "Longest outage tried: 100 ms");
    tolerated.has(0, &[], "`--once` makes them findings");
    assert!(tolerated.printed.contains("sessions") && !correct.printed.contains("sessions"));
    dropping.has(2, &[], "add `--filters`");
    filtered.has(0, &[], "gave no result even without a fault");
    assert!(lost.printed.starts_with("Your program will be started and killed many times."));
    assert!(lost.printed.lines().nth(1).is_some_and(|it| it.starts_with("This takes about 1 min")));
    assert_eq!(stalled.report["findings"][0]["usual_cause"], "", "the requests show no cause");

    let finding = &lost.report["findings"][0];
    let (id, page) = (finding["ids"][0].as_str(), finding["page"].as_str());
    let (id, page) = id.zip(page).expect("it has an id and a page");
    assert_eq!(finding["count"], json!(finding["ids"].as_array().map(Vec::len)));
    let was_fed_again = lost.printed.contains("got the same ids");
    assert_eq!(lost.folder.text("db").matches(id).count(), usize::from(was_fed_again));
    let html = lost.folder.text(page);
    assert!(html.contains(id) && html.matches("<svg").count() == 2 && !html.contains(SECRET));
    assert!(!html.contains("The cluster at"), "no broker has failed");
    assert!(html.contains("&lt;script&gt;") && !html.contains("<script"), "the output stays text");
    let journal = page.replace("lost.html", "run.journal");
    assert!(!lost.folder.text(&journal).contains(SECRET));
    let replayed = lost.folder.command(&["cluster", "--replay", &journal]).output();
    assert!(String::from_utf8_lossy(&replayed.expect("it runs").stderr).contains("same hash"));
}

#[test]
fn offsets_of_an_earlier_cluster_are_no_finding() {
    let flags = [&SINK[..], &["--wait", "6s"]].concat();
    let emptied = [&flags[..], &["--before", "rm -f offset"]].concat();
    let fault = "at 0s after fetch crash program app for 100ms\n";
    let [stale, fresh] =
        all([(fault, &flags, "stores-offset"), (fault, &emptied, "stores-offset")]);
    stale.has(2, &[], "--before");
    fresh.has(0, &[], "Passed.");
}

#[test]
fn only_an_id_whose_command_succeeded_must_arrive() {
    let send = "[ $(({number} % 4)) != 0 ] && echo {id} >> $HIGHWATER_DIR/inbox";
    let (flags, fault) = (["--send", send, "--wait", "6s"], "at 1ms crash program app for 1s\n");
    let [lost, correct, routed] = all([
        (fault, &flags, "forgets-inbox"),
        (fault, &flags, "relays-inbox"),
        (fault, &flags, "routes-inbox"),
    ]);
    routed.has(0, &[], "Passed.");
    lost.has(1, &["lost"], "`--send` succeeds for hw");
    correct.has(0, &[], "Passed.");
}

#[test]
fn the_last_id_of_a_slow_command_gets_its_time_too() {
    // Requests turn slow with the restart, and each reaches the service some time after its end.
    let send = "cd $HIGHWATER_DIR; [ $(wc -l < started) = 1 ] || sleep 1.2; echo {id} >> inbox";
    let fault = "at 0s after produce crash program app for 100ms\n";
    test(fault, &["--send", send], "relays-inbox-late").has(0, &[], "Passed.");
}

#[test]
fn a_job_must_write_as_much_as_when_healthy_or_fail() {
    let fault = "at 0s before produce disconnect program app\n";
    let [lost, loud, varying] =
        all([(fault, &[], "ignores-errors"), (fault, &[], "fails-loudly"), (fault, &[], "varies")]);
    lost.has(1, &["lost"], "1 of 5 records are missing, and the program exited with 0");
    loud.has(0, &[], "The program failed once (exit status: 101)");
    varying.has(2, &[], "Let the job do the same work each time");
}

#[test]
fn where_nothing_can_be_judged_it_says_what_to_change() {
    let flags = |more: &[&'static str]| [&["--wait", "3s"], more].concat();
    let [relay, sink] = [&SINK[..2], &SINK].map(flags);
    let broken = flags(&["--input", "orders=order.json", "--results", "echo no table >&2; false"]);
    let (other, refused) =
        (flags(&["--input", "bills=order.json"]), flags(&["--send", "false {id}"]));
    let never = "at 0s before produce crash program app for 1s\n";
    let cases: [(&str, &[&str], &str); 7] = [
        (KILL, &relay, "saves-first"),
        (KILL, &broken, "saves-first"),
        (KILL, &other, "saves-first"),
        (KILL, &flags(&[]), "saves-first"),
        (KILL, &refused, "relays-inbox"),
        (KILL, &sink, "fails-at-once"),
        (never, &sink, "saves-first"),
    ];
    let words = [
        "Add `--results`",
        "no table",
        "It reads orders",
        "--input orders=FILE",
        "`--send` failed",
        "It printed: error: no licence",
        "didn't send the request",
    ];
    for (tested, words) in all(cases).iter().zip(words) {
        tested.has(2, &[], words);
        assert!(tested.printed.contains("\nCan't tell. "), "{}", tested.printed);
    }
}

/// `highwater test` sends signals only to processes that it started, and stops them before it
/// exits.
#[test]
fn ctrl_c_ends_the_program_and_all_that_it_started_and_nothing_else() {
    let folder = Folder::with("a.hw", CLUSTER);
    let escape = if cfg!(target_os = "linux") { "setsid" } else { "" };
    let program = format!("{escape} sleep 600 & one=$!; sleep 600 & echo $$ $one $! > pids; wait");
    let mut other = Command::new("sleep").arg("600").spawn().expect("it runs");
    let mut tool = folder.command(&["test", "--report", "a.xml", "--out", "out", "--", "sh", "-c"]);
    let mut tool =
        tool.arg(program).stderr(Stdio::null()).stdout(Stdio::null()).spawn().expect("it runs");
    let pids = || std::fs::read_to_string(folder.path("pids")).unwrap_or_default();
    eventually(|| pids().ends_with('\n'));
    kill_process(Pid::from_child(&tool), Signal::INT).expect("it runs");
    assert_eq!(tool.wait().expect("it ends").code(), Some(2));
    for pid in pids().split_whitespace() {
        let stat = std::fs::read_to_string(format!("/proc/{pid}/stat")).unwrap_or_default();
        let pid = pid.parse().ok().and_then(Pid::from_raw).expect("it is a number");
        assert!(test_kill_process(pid).is_err() || stat.contains(") Z "), "{stat}");
    }
    assert!(folder.text("a.xml").contains("The test was interrupted"));
    assert!(other.try_wait().expect("it is ours").is_none());
    other.kill().and_then(|()| other.wait()).expect("it is ours");
}

#[test]
fn each_scenario_is_a_script_that_cluster_accepts() {
    let folder = Folder::with("order.json", "{id}");
    // Outside a live run, a line can only name a topic that is declared.
    folder.put("a.hw", "topic invoices\n");
    for name in highwater_live::service::names() {
        let printed =
            folder.call(&["test", "a.hw", "--input", "orders=order.json", "--print", name], 0);
        let compiled = highwater_scenario::compile_live(&printed.stdout);
        assert_eq!(compiled.diagnostics, [], "{}", printed.stdout);
        assert!(highwater_scenario::compile(&printed.stdout).plan.is_some(), "{name}");
        assert!(compiled.plan.is_some_and(|plan| !plan.schedule.actions.is_empty()), "{name}");
        assert_eq!(
            highwater_scenario::parse(&highwater_scenario::format(&printed.stdout)).0,
            compiled.script
        );
    }
}

#[test]
fn wrong_calls_are_refused_before_anything_runs_and_leave_no_pass() {
    let folder = Folder::with("a.hw", format!("{CLUSTER}{KILL}"));
    folder.put("order.json", "{id}");
    folder.put("a.record", "{id}");
    folder.put("b.hw", "at 5s after commit break dependency for 1s\n");
    for (flags, words) in [
        ("--input orders", "orders=order.json"),
        ("--input orders=missing.json", "can't read missing.json"),
        ("--input a=order.json --input a=order.json", "twice"),
        ("--only outag", "outage"),
        ("a.hw --only outage", "replace the scenarios"),
        ("--send true", "{id}"),
        ("--jobs 2 --port 9092", "leave out --jobs"),
        ("--wait 0s", "from 1s"),
        ("--break true", "--mend"),
        ("--only dependency-down", "add them"),
        ("b.hw", "b.hw needs commands"),
        ("--jobs 2 --kill true", "--kill could reach the other runs"),
        ("--input a=a.record", "a.record:1: this line is neither"),
    ] {
        folder.put("a.json", r#"{"format": 1, "passed": true}"#);
        let call = format!("test --report a.json {flags} -- touch ran");
        let told = folder.call(&Vec::from_iter(call.split(' ')), 2).stderr;
        assert!(told.contains(words) && !folder.text("a.json").contains("true"), "{flags}: {told}");
    }
    assert!(!folder.path("ran").exists());
    let call = ["test", "--input", "a=order.json", "--report", "order.json", "--", "true"];
    assert!(folder.call(&call, 2).stderr.contains("an input of this run"));
    assert_eq!(folder.text("order.json"), "{id}");
}
