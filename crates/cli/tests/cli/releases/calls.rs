//! Calls of the tool: their exit statuses, and the fields of the JSON that they print.

use super::{TOOL, entries, hold_in, read, records, records_with};
use crate::tool::root;
use serde_json::Value;
use std::cell::RefCell;
use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;
use std::process::{Command, ExitStatus, Output};

/// What came of a list of calls, each a line with its exit status and its arguments.
#[derive(Default)]
pub struct Played<'a> {
    /// The lines whose status was the one listed.
    pub agreed: Vec<&'a str>,
    pub differences: Vec<String>,
    /// Lines such as `run.producers[].lost number`.
    pub fields: BTreeSet<String>,
}

/// What came of one call.
pub struct Answer {
    status: ExitStatus,
    /// `None` if it printed no JSON.
    fields: Option<BTreeSet<String>>,
}

/// By a call's arguments, and the contents of the stored files that they name.
pub type Answers = BTreeMap<(String, Vec<Vec<u8>>), Answer>;

/// Makes the calls in a folder with `releases/files` and the record's `stored` files. A call that
/// is among the `answers` isn't made again.
pub fn play<'a>(
    tool: &Path,
    record: &Path,
    calls: impl Iterator<Item = &'a str>,
    answers: &mut Answers,
) -> Played<'a> {
    let folder = tempfile::tempdir().expect("there is room for temporary files");
    let folder = folder.path();
    copy(&root().join("releases/files"), folder);
    copy(&record.join("stored"), &folder.join("stored"));
    let mut played = Played::default();
    for line in calls {
        let (status, arguments) = line.split_once(' ').expect("a status and arguments");
        let stored = arguments.split(' ').filter(|word| word.contains("stored"));
        let stored = stored.flat_map(|path| contents(&folder.join(path))).collect();
        let answer = answers.entry((arguments.to_owned(), stored)).or_insert_with(|| {
            let output = call(tool, folder, arguments);
            let fields = serde_json::from_slice(&output.stdout).ok().map(|json| {
                let mut fields = BTreeSet::new();
                add_fields(arguments.split(' ').next().unwrap_or_default(), &json, &mut fields);
                fields
            });
            Answer { status: output.status, fields }
        });
        if answer.status.code() != status.parse().ok() {
            played.differences.push(format!("`{arguments}` had {status}, now {}", answer.status));
            continue;
        }
        played.agreed.push(line);
        if prints_json(line) {
            played.fields.extend(answer.fields.clone().expect("it prints JSON"));
        }
    }
    played
}

/// A file's bytes, or those of each file in a folder.
fn contents(path: &Path) -> Vec<Vec<u8>> {
    let Ok(inside) = fs::read_dir(path) else { return Vec::from_iter(fs::read(path)) };
    let paths: BTreeSet<_> = inside.map(|it| it.expect("it can be read").path()).collect();
    paths.iter().flat_map(|path| contents(path)).collect()
}

pub fn call(tool: &Path, folder: &Path, arguments: &str) -> Output {
    let cases = root().join("crates/conformance/cases");
    let logs = root().join("crates/incident/tests/cases");
    let words = arguments.split(' ').map(|word| {
        word.replace("$CASES", &cases.to_string_lossy()).replace("$LOGS", &logs.to_string_lossy())
    });
    Command::new(tool).args(words).current_dir(folder).output().expect("the tool starts")
}

fn prints_json(call: &str) -> bool {
    call.contains("--json") && !call.starts_with('2')
}

fn copy(from: &Path, to: &Path) {
    fs::create_dir_all(to).expect("there is room for temporary files");
    for entry in fs::read_dir(from).expect("it is a folder") {
        let entry = entry.expect("it can be read");
        let (from, to) = (entry.path(), to.join(entry.file_name()));
        if from.is_dir() {
            copy(&from, &to);
        } else {
            fs::copy(from, to).expect("it can be copied");
        }
    }
}

pub fn add_fields(path: &str, value: &Value, fields: &mut BTreeSet<String>) {
    let kind = match value {
        Value::Null => "null",
        Value::Bool(_) => "boolean",
        Value::Number(_) => "number",
        Value::String(_) => "string",
        Value::Array(items) => {
            items.iter().for_each(|item| add_fields(&format!("{path}[]"), item, fields));
            "array"
        }
        // Its keys are the errors that happened in the run.
        Value::Object(_) if path.ends_with(".errors") => "object",
        Value::Object(all) => {
            all.iter().for_each(|(key, it)| add_fields(&format!("{path}.{key}"), it, fields));
            "object"
        }
    };
    fields.insert(format!("{path} {kind}"));
}

/// What is wrong with a recorded field. A run's results can change, so a field can now be `null`,
/// or be in a list that is now empty. The schemas cover those.
pub fn broken(field: &str, today: &BTreeSet<String>) -> Option<String> {
    let (path, kind) = field.split_once(' ').expect("a path and a type");
    let start = format!("{path} ");
    let kinds: Vec<&str> = today.iter().filter_map(|line| line.strip_prefix(&start)).collect();
    if kinds.is_empty() {
        let parent = path.rsplit_once('.').filter(|_| !path.ends_with("[]"))?.0;
        return today.contains(&format!("{parent} object")).then(|| format!("{path} is gone"));
    }
    let fits = kind == "null" || kinds == ["null"] || kinds.contains(&kind);
    (!fits).then(|| format!("{path} was {kind}, now {}", kinds.join(" or ")))
}

/// Each distinct call is made once, and held against every record that has it.
#[test]
fn calls_have_the_same_exit_status_and_json_fields() {
    let (mut records, answers) = (records(), RefCell::default());
    // Some calls read what an earlier one wrote, so the longest list is played first, and whole.
    records.sort_by_cached_key(|record| Reverse(read(record.join("calls.txt")).len()));
    hold_in(&records, "calls.txt", |calls, record| {
        let played = play(Path::new(TOOL), record, entries(calls), &mut answers.borrow_mut());
        hold_in(&[record.to_owned()], "fields.txt", |fields, _| {
            entries(fields).filter_map(|field| broken(field, &played.fields)).collect()
        });
        played.differences
    });
}

pub const SWEEP_AS_CSV: &str = "sweep loss.hw acks=1,all --format csv";

#[test]
fn a_sweep_has_the_same_columns() {
    let today = call(Path::new(TOOL), &root().join("releases/files"), SWEEP_AS_CSV).stdout;
    hold_in(&records_with("stored/sweep.csv"), "stored/sweep.csv", |recorded, _| {
        let header = recorded.lines().next().expect("it has a header");
        Vec::from_iter((!today.starts_with(header.as_bytes())).then(|| header.to_owned()))
    });
}
