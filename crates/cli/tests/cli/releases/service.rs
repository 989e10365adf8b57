//! `highwater test`: its exit statuses, the variables that it sets, and what it writes.

use super::calls::add_fields;
use super::cluster::{FIELD, hold_lines, shows_its_result};
use super::{TOOL, read, records_with};
use crate::cluster::journals::{contents, written_by};
use crate::folder::Folder;
use crate::services::{CLUSTER, KILL, SINK, program};
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::{env, fs, thread};

struct Case {
    name: &'static str,
    fault: &'static str,
    flags: &'static [&'static str],
    behaviour: &'static str,
}

const LOSS: Case = Case { name: "a loss", fault: KILL, flags: &SINK, behaviour: "commits-first" };
const DOUBT: Case =
    Case { name: "a program that fails", fault: KILL, flags: &SINK, behaviour: "fails-at-once" };
/// Each of its commands notes its variables.
const PASS: Case = Case {
    name: "a correct service",
    fault: "at 1ms crash program app for 1s\n",
    flags: &[
        "--before=env >> before.env",
        r#"--send=env >> send.env; eval "$SENDER" # $HIGHWATER_ID"#,
        "--results=env >> results.env; cat db",
    ],
    behaviour: "saves-first",
};

/// What a record keeps of the files of a finding.
const STORED: [&str; 2] = ["scenario.hw", "run.journal"];

/// Gives the working folder and the exit status.
fn run(tool: &Path, case: &Case, report: &str) -> (Folder, i32) {
    let folder = Folder::with("a.hw", format!("{CLUSTER}{}", case.fault));
    folder.put("order.json", r#"{"id": "{id}"}"#);
    let mut command = Command::new(tool);
    command.current_dir(folder.path("")).env_clear();
    command.env("PATH", env::var_os("PATH").expect("the shell is somewhere"));
    command.env(program::BEHAVIOUR, case.behaviour);
    command.env("SENDER", program::sender().replace("{id}", "$HIGHWATER_ID"));
    command.args(["test", "a.hw", "--wait", "6s", "--out", "out", "--report", report]);
    command.args(case.flags).args(["--", "sh", "-c", r#"env >> program.env; exec "$@""#, "sh"]);
    let output = command.args(program::command()).output().expect("the tool starts");
    (folder, output.status.code().expect("it exits"))
}

fn files_in(folder: &Path) -> Vec<PathBuf> {
    let paths = fs::read_dir(folder).expect("it is a folder").flatten().map(|it| it.path());
    paths.flat_map(|path| if path.is_dir() { files_in(&path) } else { vec![path] }).collect()
}

/// The paths under `--out`, with `*` for what is random in the name of the test's own folder.
fn kept(folder: &Folder) -> Vec<String> {
    let out = folder.path("out");
    let name = |path: &PathBuf| {
        let path = path.strip_prefix(&out).expect("it is within").to_string_lossy();
        let (own, rest) = path.split_once('/').expect("each test has a folder");
        format!("{}-*/{rest}", own.rsplit_once('-').expect("it has a prefix").0)
    };
    files_in(&out).iter().map(name).collect()
}

fn variables(folder: &Folder) -> Vec<String> {
    let mut lines = Vec::new();
    for command in ["program", "before", "send", "results"] {
        let all = folder.text(&format!("{command}.env"));
        let names = all.lines().filter_map(|line| Some(line.split_once('=')?.0));
        let own = names.filter(|name| name.contains("HIGHWATER") || name.contains("KAFKA"));
        let own = own.filter(|name| *name != program::BEHAVIOUR);
        lines.extend(own.map(|name| format!("variable {name} for {command}")));
    }
    lines
}

/// Each attribute of each element, and each test case with what is in it.
fn junit(xml: &str, case: &str) -> Vec<String> {
    let (mut lines, mut test) = (Vec::new(), "");
    let tags = xml.split('<').filter_map(|rest| Some(rest.split_once('>')?.0));
    for tag in tags.filter(|tag| !tag.starts_with(['/', '?'])) {
        let (element, attributes) = tag.split_once(' ').unwrap_or((tag, ""));
        let parts = Vec::from_iter(attributes.split('"'));
        for pair in parts.chunks_exact(2) {
            let name = pair[0].trim().trim_end_matches('=');
            lines.push(format!("junit attribute {name} of {element}"));
            if (element, name) == ("testcase", "name") {
                test = pair[1];
            }
        }
        if ["testcase", "failure", "error"].contains(&element) {
            lines.push(format!("junit {element} for {test} with {case}"));
        }
    }
    lines
}

fn describe(tool: &Path, case: &Case, report: &str) -> Vec<String> {
    let ((folder, status), name) = (run(tool, case, report), case.name);
    let mut lines = vec![format!("status {status} with {name}")];
    if report.ends_with(".xml") {
        lines.extend(junit(&folder.text(report), name));
        return lines;
    }
    let mut fields = BTreeSet::new();
    let json = serde_json::from_str(&folder.text(report)).expect("it is JSON");
    add_fields("--report", &json, &mut fields);
    lines.extend(fields.iter().map(|field| format!("{FIELD}{field}")));
    lines.push(format!("result {} with {name}", json["result"]));
    lines.extend(kept(&folder).iter().map(|path| format!("file {path} with {name}")));
    if name == PASS.name {
        lines.extend(variables(&folder));
    }
    lines
}

/// A line for each exit status, variable, JSON field, part of the JUnit and file under `--out`.
pub fn of(tool: &Path) -> BTreeSet<String> {
    // The runs mostly wait, so they go side by side.
    thread::scope(|scope| {
        let runs = [&LOSS, &DOUBT, &PASS].map(|case| {
            ["a.json", "a.xml"].map(|report| scope.spawn(move || describe(tool, case, report)))
        });
        runs.into_iter().flatten().flat_map(|run| run.join().expect("it doesn't panic")).collect()
    })
}

/// Has the tool find a loss, and keeps its script and its journal.
pub fn store(tool: &Path, stored: &Path) {
    let (folder, status) = run(tool, &LOSS, "a.json");
    assert_eq!(status, 1, "{}", folder.text("a.json"));
    let files = files_in(&folder.path("out"));
    fs::create_dir(stored.join("test")).expect("it is new");
    for name in STORED {
        let file = files.iter().find(|path| path.ends_with(name)).expect("a finding has it");
        fs::copy(file, stored.join("test").join(name)).expect("it can be copied");
    }
}

#[test]
fn a_test_has_the_same_statuses_variables_and_files() {
    hold_lines("test.txt", &of(Path::new(TOOL)));
}

#[test]
fn the_script_and_the_journal_of_a_finding_still_open() {
    for record in records_with("stored/test") {
        let [script, journal] = STORED.map(|name| read(record.join("stored/test").join(name)));
        assert_eq!(highwater_scenario::compile_live(&script).diagnostics, [], "{script}");

        let mut saved = contents(&journal);
        let folder = Folder::with("a.journal", &journal);
        let replay = ["cluster", "--replay", "a.journal"];
        let output = folder.command(&replay).output().expect("the tool starts");
        let told = String::from_utf8_lossy(&output.stderr);
        assert!(told.contains("same hash") || shows_its_result(&saved, &told), "{told}");

        saved["trace_hash"] = "0123456789abcdef".into();
        let version = journal.split(' ').nth(2).expect("the heading has a version");
        folder.put("a.journal", written_by(version, &saved));
        let told = folder.call(&replay, 2).stderr;
        assert!(shows_its_result(&saved, &told), "{told}");
    }
}
