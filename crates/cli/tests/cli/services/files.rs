//! The variables that `highwater test` sets, and the files that it writes.

use super::{CLUSTER, KILL, SINK, program};
use crate::folder::Folder;
use std::{fs, thread};

/// Runs a test that ends with this status. Returns its working folder.
fn run(fault: &str, flags: &[&str], behaviour: &str, status: i32) -> Folder {
    let folder = Folder::with("a.hw", format!("{CLUSTER}{fault}"));
    folder.put("order.json", r#"{"id": "{id}"}"#);
    let mut command = folder.command(&["test", "a.hw", "--wait", "6s", "--out", "out"]);
    command.args(["--report", "a.xml"]).args(flags).env(program::BEHAVIOUR, behaviour);
    command.args(["--", "sh", "-c", r#"env > program.env; exec "$@""#, "sh"]);
    let output = command.args(program::command()).output().expect("the tool runs");
    assert_eq!(output.status.code(), Some(status), "{}", String::from_utf8_lossy(&output.stdout));
    folder
}

#[test]
fn commands_get_their_variables_and_each_scenario_its_files_and_its_case_in_junit() {
    let send = format!("--send=env > send.env; {}", program::sender());
    let commands = ["--before=env > before.env", &send, "--results=env > results.env; cat db"];
    let (lost, correct) = thread::scope(|scope| {
        let lost = scope.spawn(|| run(KILL, &SINK, "commits-first", 1));
        let correct = run("at 1ms crash program app for 1s\n", &commands, "saves-first", 0);
        (lost.join().expect("it doesn't panic"), correct)
    });

    for (command, variables) in [
        ("program", "HIGHWATER_DIR HIGHWATER_URL"),
        ("program", "KAFKA_BOOTSTRAP_SERVERS SPRING_KAFKA_BOOTSTRAP_SERVERS"),
        ("before", "HIGHWATER_DIR"),
        ("send", "HIGHWATER_DIR HIGHWATER_ID KAFKA_BOOTSTRAP_SERVERS"),
        ("results", "HIGHWATER_DIR"),
    ] {
        let given = correct.text(&format!("{command}.env"));
        for variable in variables.split(' ') {
            let is_set = given.lines().any(|line| line.starts_with(&format!("{variable}=")));
            assert!(is_set, "{command} doesn't get {variable}");
        }
    }

    let out = fs::read_dir(lost.path("out")).expect("it is a folder").flatten().next();
    let out = out.expect("the test has a folder").path();
    assert!(out.join("healthy/program.log").is_file());
    for file in ["program.log", "scenario.hw", "control/program.log", "lost.html", "run.journal"] {
        assert!(out.join("script").join(file).is_file(), "{file} is missing");
    }

    for (folder, has_failure) in [(lost, true), (correct, false)] {
        let junit = folder.text("a.xml");
        let case = |name| {
            let mut cases = junit.split("<testcase ").skip(1);
            cases.find(|case| case.contains(&format!(" name=\"{name}\""))).expect("it is a case")
        };
        let fails = ["healthy", "script"].map(|name| case(name).contains("<failure"));
        assert_eq!(fails, [false, has_failure], "{junit}");
        assert!(junit.contains(" name=\"verdict\""), "{junit}");
    }
}

#[test]
fn a_program_that_fails_at_once_is_an_error_in_junit() {
    let junit = run(KILL, &SINK, "fails-at-once", 2).text("a.xml");
    assert!(junit.contains("<error") && !junit.contains("<failure"), "{junit}");
}
