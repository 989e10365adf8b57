//! `highwater cluster`: what a program gets from the tool, and the journals that releases wrote.

use super::calls::{add_fields, broken};
use super::{TOOL, entries, hold_in, read, records_with};
use crate::cluster::journals::{contents, written_by};
use crate::cluster::{Cluster, REQUEST, produce};
use crate::folder::Folder;
use crate::tool::root;
use serde_json::Value;
use std::collections::BTreeSet;
use std::io::Write;
use std::path::Path;
use std::process::{Command, Stdio};

const SCRIPT: &str = "topic orders replicas=[1]\nstartup 10ms\n";
/// Notes its variables, and ends with the status that it reads.
const PROGRAM: &str = "env > variables; echo $KAFKA_BOOTSTRAP_SERVERS; \
    echo $HIGHWATER_URL; read status; exit $status";
pub const FIELD: &str = "field ";

/// The runs of `releases/program.cjs` that a record keeps, each with the program's exit status.
const RUNS: [(&str, &str); 2] = [("passed", "0"), ("failed", "3")];

fn start(tool: &Path, folder: &Folder, arguments: &[&str]) -> Cluster {
    let mut command = Command::new(tool);
    command.arg("cluster").args(arguments).current_dir(folder.path("")).stdin(Stdio::piped());
    command.env_clear().env("PATH", std::env::var_os("PATH").expect("the shell is somewhere"));
    Cluster::of(command)
}

/// Lets the program end with this status, and gives the tool's.
fn end_with(mut cluster: Cluster, status: u8) -> i32 {
    writeln!(cluster.tool.stdin.take().expect("it is piped"), "{status}").expect("it reads");
    cluster.wait().0
}

/// An address without its ports and its secret path.
fn form(value: &str) -> String {
    let one = |address: &str| {
        let (host, rest) = address.rsplit_once(':').expect("it has a port");
        let path = rest.trim_start_matches(|it: char| it.is_ascii_digit());
        let end = if path.ends_with('/') { "/" } else { "" };
        format!("{host}:PORT{}{end}", if path.len() > 1 { "/PATH" } else { "" })
    };
    value.split(',').map(one).collect::<Vec<_>>().join(",")
}

/// A line for each variable, route, exit status and JSON field.
pub fn of(tool: &Path) -> BTreeSet<String> {
    let (folder, mut lines) = (Folder::with("a.hw", SCRIPT), BTreeSet::new());
    let with_program =
        |own: &[&str]| start(tool, &folder, &[own, &["--", "sh", "-c", PROGRAM]].concat());
    let mut fields = BTreeSet::new();

    folder.put("late.hw", format!("{SCRIPT}at 5h crash broker 2\n"));
    let cluster = with_program(&["late.hw", "--report", "a.json"]);
    let variables = folder.text("variables");
    let given = variables.lines().filter(|line| line.contains("127.0.0.1:"));
    let given = given.filter_map(|line| line.split_once('='));
    lines.extend(given.map(|(name, value)| format!("variable {name}={}", form(value))));
    assert!(cluster.responds(1, &produce(1, 3)));
    for (method, path, body) in [
        ("GET", "", ""),
        ("GET", "report", ""),
        ("GET", "missing", ""),
        ("POST", "script", "crash broker 1"),
        ("POST", "script", "start broker 3"),
        ("POST", "script", "wipe broker 1"),
        ("POST", "script", "crash broker 9"),
    ] {
        let status = cluster.ask((method, path), "", body).0;
        lines.insert(format!("route {method} ${{HIGHWATER_URL}}{path} `{body}` {status}"));
    }
    let parse = |json: &str| serde_json::from_str::<Value>(json).expect("it is JSON");
    add_fields("report", &parse(&cluster.ask(("GET", "report"), "", "").1), &mut fields);
    let status = end_with(cluster, 0);
    let report = parse(&folder.text("a.json"));
    add_fields("--report", &report, &mut fields);
    lines.insert(format!("status {status} with {} lost records and no expect", report["lost"]));

    for (case, expect, own) in [
        ("an expect that holds", "1", 0),
        ("an expect that fails", "2", 0),
        ("a program that fails", "1", 3),
    ] {
        folder.put("b.hw", format!("{SCRIPT}expect leader of orders/0 = {expect}\n"));
        let cluster = with_program(&["b.hw", "--report", "b.xml"]);
        assert!(cluster.responds(1, REQUEST));
        lines.insert(format!("status {} with {case}", end_with(cluster, own)));
        let is_green = !folder.text("b.xml").contains("<failure");
        lines.insert(format!("junit {} with {case}", if is_green { "passes" } else { "fails" }));
    }
    lines.insert(format!("status {} if nothing connects", end_with(with_program(&[]), 0)));

    let cluster = start(tool, &folder, &["a.hw"]);
    let printed = [cluster.servers.join(","), cluster.url.clone()].map(|it| form(&it));
    lines.insert(format!("prints {} without a command", printed.join(" and ")));
    assert!(cluster.responds(1, &produce(1, 3)));
    lines.insert(format!("status {} after SIGTERM without a command", cluster.end().0));
    lines.into_iter().chain(fields.iter().map(|field| format!("{FIELD}{field}"))).collect()
}

/// Has the tool write the journal and the report of each run. `checkout` has KafkaJS.
pub fn store(tool: &Path, checkout: &Path, stored: &Path) {
    for (name, status) in RUNS {
        let mut command = Command::new(tool);
        command.args(["cluster", "program.hw", "--journal"]);
        command.arg(stored.join(format!("{name}.journal"))).arg("--report");
        command.arg(stored.join(format!("{name}.json")));
        command.args(["--", "node", "../program.cjs", status]);
        command.current_dir(root().join("releases/files"));
        let ended = command.env("NODE_PATH", checkout.join("node_modules")).status();
        assert_eq!(ended.expect("the tool starts").code(), Some(1), "{name}");
    }
}

/// Asserts that each line of the records' file `name` is among today's. Fields may become `null`.
pub fn hold_lines(name: &str, today: &BTreeSet<String>) {
    let fields = today.iter().filter_map(|line| line.strip_prefix(FIELD));
    let fields = fields.map(str::to_owned).collect();
    hold_in(&records_with(name), name, |recorded, _| {
        let problem = |line: &str| match line.strip_prefix(FIELD) {
            Some(field) => broken(field, &fields),
            None => (!today.contains(line)).then(|| format!("{line} is gone")),
        };
        entries(recorded).filter_map(problem).collect()
    });
}

#[test]
fn a_program_gets_the_same_variables_routes_and_statuses() {
    hold_lines("cluster.txt", &of(Path::new(TOOL)));
}

/// Whether the tool has told the exit status and the verdict that a journal has saved.
pub fn shows_its_result(saved: &Value, told: &str) -> bool {
    let result = &saved["result"];
    let mut verdict = result["verdict"].as_array().expect("it has a verdict").iter();
    told.contains(&format!("ended with exit status {}", result["status"]))
        && verdict.all(|line| told.contains(line.as_str().expect("it is text")))
}

/// Asserts that a journal gives the `original` report's result again, or is shown whole without
/// a verdict. Returns whether it was replayed.
fn opens(journal: &str, original: &Value) -> bool {
    let (folder, saved) = (Folder::with("a.journal", journal), contents(journal));
    let mut replay = folder.command(&["cluster", "--replay", "a.journal", "--report", "a.json"]);
    let output = replay.output().expect("the tool starts");
    let [shown, told] = [&output.stdout, &output.stderr].map(|it| String::from_utf8_lossy(it));
    if let Some(status) = saved["failure"].as_str() {
        assert!(told.contains(status), "the program's failure is forgotten: {told}");
    }
    if let Ok(report) = serde_json::from_str::<Value>(&folder.text("a.json")) {
        let has_failed = original["passed"] == false || original["lost"] != 0;
        assert_eq!(output.status.code(), Some(has_failed.into()), "{told}");
        for field in ["trace_hash", "end_us", "acknowledged", "lost", "fetched"] {
            assert_eq!(report[field], original[field], "{field}");
        }
        return true;
    }
    assert_eq!((output.status.code(), &*folder.text("a.json")), (Some(2), ""), "{told}");
    // A released script never has errors.
    let has_reason = told.contains("reached hash") || told.contains("can't carry out");
    assert!(told.contains("There is no verdict") && has_reason, "{told}");
    // Version 0.4.0 saved no result.
    assert!(saved["result"].is_null() || shows_its_result(&saved, &told), "{told}");
    let (script, requests) = shown.split_once("# Requests\n").expect("it lists the requests");
    assert!(script.contains(saved["script"].as_str().expect("it is text")), "{script}");
    assert_eq!(Some(requests.lines().count()), saved["entries"].as_array().map(Vec::len));
    assert!(requests.contains("  Produce {"), "{requests}");
    false
}

/// A change of the simulator decides which way a journal opens, so this test takes both.
#[test]
fn journals_are_replayed_or_shown_without_a_verdict() {
    for record in records_with("stored/passed.journal") {
        for (name, _) in RUNS {
            let file = |ending| read(record.join(format!("stored/{name}.{ending}")));
            let journal = file("journal");
            let original = serde_json::from_str(&file("json")).expect("it is JSON");
            opens(&journal, &original);

            let mut other = contents(&journal);
            other["trace_hash"] = "0123456789abcdef".into();
            let version = journal.split(' ').nth(2).expect("the heading has a version");
            assert!(!opens(&written_by(version, &other), &original));
        }
    }
}
