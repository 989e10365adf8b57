//! What users stored with earlier releases opens whole: `stored/README.md`.

#[cfg(unix)]
mod journals;
mod outputs;

use crate::folder::Folder;
use crate::tool::root;
use serde_json::Value;
use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

/// Files that only the page or a tool with the page can open, and the tests that do.
const OPENED_ELSEWHERE: [(&str, &str); 6] = [
    ("links/lesson.txt", "web/engine/tests/stored.rs"),
    ("browser/storage.txt", "web/engine/tests/stored.rs"),
    ("browser/scripts-2.txt", "web/engine/tests/stored.rs"),
    ("site/single.html", "crates/cli/src/site/single.rs"),
    ("scripts/single.hw", "crates/cli/src/site/single.rs"),
    ("site/list.txt", "crates/cli/src/site/folder.rs"),
];

/// The folder `stored`, which notes each file that is read or given to the tool.
struct Stored {
    root: PathBuf,
    opened: BTreeSet<PathBuf>,
}

impl Stored {
    fn text(&mut self, name: &str) -> String {
        let path = self.root.join(name);
        let text = fs::read_to_string(&path).unwrap_or_else(|error| panic!("{name}: {error}"));
        self.opened.insert(path);
        text
    }

    fn json(&mut self, name: &str) -> Value {
        serde_json::from_str(&self.text(name)).unwrap_or_else(|error| panic!("{name}: {error}"))
    }

    /// What the tool prints for these arguments, which have spaces between them.
    #[track_caller]
    fn call(&mut self, arguments: &str, status: i32) -> String {
        let mut command = Command::new(env!("CARGO_BIN_EXE_highwater"));
        command.args(arguments.split(' ')).current_dir(&self.root);
        let output = command.output().expect("the tool starts");
        let complaint = String::from_utf8_lossy(&output.stderr);
        assert_eq!(output.status.code(), Some(status), "{arguments}\n{complaint}");
        for argument in arguments.split(' ') {
            self.opened.extend(files_in(&self.root.join(argument)));
        }
        String::from_utf8(output.stdout).expect("it writes text")
    }
}

/// The file at a path, or all files below it.
fn files_in(path: &Path) -> Vec<PathBuf> {
    match fs::read_dir(path) {
        Ok(entries) => entries.flatten().flat_map(|entry| files_in(&entry.path())).collect(),
        Err(_) if path.is_file() => vec![path.to_owned()],
        Err(_) => Vec::new(),
    }
}

fn list(value: &Value) -> &[Value] {
    value.as_array().expect("it is a list")
}

/// A script's lines, without the spaces and empty lines that only lay it out.
fn without_layout(script: &str) -> String {
    let lines = script.lines().filter(|line| !line.trim().is_empty());
    lines.map(|line| Vec::from_iter(line.split_whitespace()).join(" ") + "\n").collect()
}

#[test]
fn every_stored_file_opens() {
    let mut stored = Stored { root: root().join("stored"), opened: BTreeSet::new() };
    let files = unchanged_files(&mut stored);

    open_scripts(&mut stored);
    open_examples(&mut stored);
    open_lesson(&mut stored);
    open_searches(&mut stored);
    open_baselines(&mut stored);
    open_table(&mut stored);
    outputs::open(&mut stored);
    #[cfg(unix)]
    journals::open(&mut stored);
    #[cfg(not(unix))]
    stored.opened.extend(files_in(&stored.root.join("journals")));
    for (name, test) in OPENED_ELSEWHERE {
        let source = fs::read_to_string(root().join(test)).expect("the test is there");
        assert!(source.contains(&format!("stored/{name}")), "{test} doesn't open {name}");
        stored.opened.insert(stored.root.join(name));
    }

    let unopened = Vec::from_iter(files.difference(&stored.opened));
    assert!(unopened.is_empty(), "no test opens {unopened:?}");
}

/// All stored files. Asserts that they are exactly those of `checksums.txt`.
fn unchanged_files(stored: &mut Stored) -> BTreeSet<PathBuf> {
    let mut files = BTreeSet::from_iter(files_in(&stored.root));
    files.remove(&stored.root.join("README.md"));
    files.remove(&stored.root.join("checksums.txt"));
    let line_of = |path: &PathBuf| {
        let checksum = crc32fast::hash(&fs::read(path).expect("it can be read"));
        let name = path.strip_prefix(&stored.root).expect("it is in the folder");
        format!("{checksum:08x} {}", name.to_string_lossy().replace('\\', "/"))
    };
    let found: BTreeSet<String> = files.iter().map(line_of).collect();
    let listed = BTreeSet::from_iter(stored.text("checksums.txt").lines().map(str::to_owned));
    let damaged = Vec::from_iter(listed.difference(&found));
    assert!(damaged.is_empty(), "restore these missing or changed files: {damaged:#?}");
    let new = Vec::from_iter(found.difference(&listed));
    assert!(new.is_empty(), "add these lines to stored/checksums.txt: {new:#?}");
    files
}

fn open_scripts(stored: &mut Stored) {
    for (file, script) in [
        ("scripts/version-1.hw", "scripts/version-1.hw"),
        ("scripts/notes.hw", "scripts/notes.hw"),
        ("links/d1.txt", "scripts/loss.hw"),
        ("links/p.txt", "scripts/loss.hw"),
        ("links/before.txt", "scripts/safe.hw"),
        ("links/notes.txt", "scripts/notes.hw"),
        ("pictures/notes.svg", "scripts/notes.hw"),
        ("pictures/notes.png", "scripts/notes.hw"),
    ] {
        let opened = stored.call(&format!("fmt {file}"), 0);
        assert_eq!(without_layout(&opened), without_layout(&stored.text(script)), "{file}");
        // The status says that the script has no errors, and that its expectations hold.
        stored.call(&format!("run {file}"), 0);
    }

    // The formatter leaves out quotes that aren't needed.
    let scenario = stored.text("scripts/scenario.hw").replace('"', "");
    assert_eq!(without_layout(&stored.call("fmt scripts/scenario.hw", 0)), scenario);
    stored.call("check scripts/scenario.hw", 0);

    let compared = stored.call("diff scripts/loss.hw scripts/safe.hw --json", 0);
    assert_eq!(stored.call("diff links/before.txt --json", 0), compared);
    for picture in ["pictures/notes.svg", "pictures/notes.png"] {
        let card = stored.call(&format!("render {picture} --view card -o -"), 0);
        assert!(card.contains("Note 2 of 3, at 5.9 s"), "{picture} opens at another instant");
    }
}

fn open_table(stored: &mut Stored) {
    let table = stored.call("sweep links/table.txt failure=none", 0);
    for part in
        ["A · loss.hw: 3 replicas", "B · safe.hw: as A, but acks=all", "\nA follower hangs "]
    {
        assert!(table.contains(part), "{part} is missing:\n{table}");
    }
}

/// Each line has an example's name, its group, its scenario's number or `-`, and its link.
fn open_examples(stored: &mut Stored) {
    let today: Value = serde_json::from_str(&stored.call("presets --json", 0)).expect("it is JSON");
    // The checksums are those of all the scripts in a file, without their layout.
    for (file, checksum) in
        [("links/examples-1b3b6b4.txt", 0x0bae_6145), ("links/examples-0.5.0.txt", 0x9ea7_e8a9)]
    {
        let mut links = Vec::new();
        for line in stored.text(file).lines() {
            let [name, _, scenario, link] = Vec::from_iter(line.split(' '))[..] else {
                panic!("{line} doesn't have four columns")
            };
            let example = list(&today).iter().find(|example| example["id"] == name);
            let example = example.unwrap_or_else(|| panic!("preset:{name} is gone"));
            assert!(scenario == "-" || example["scenario"] == scenario, "{scenario} was {name}");
            links.push(link.to_owned());
        }
        stored.call(&format!("check {}", links.join(" ")), 0);
        let scripts = without_layout(&stored.call(&format!("fmt {}", links.join(" ")), 0));
        assert_eq!(crc32fast::hash(scripts.as_bytes()), checksum, "{file}:\n{scripts}");
    }
}

/// The tool prints no prose of a lesson, so `web/engine/tests/stored.rs` checks that.
fn open_lesson(stored: &mut Stored) {
    let played = stored.call("lesson scripts/lesson.md", 0);
    for part in [
        "1. Who takes over?",
        "Which broker leads in the end?",
        "2. Have broker 3 take over",
        "leader of orders/0 = 3",
        "records lost = 0",
        "2 hints",
    ] {
        assert!(played.contains(part), "{part} is missing:\n{played}");
    }
}

fn open_searches(stored: &mut Stored) {
    let found = stored.call("search merge search/found", 1);
    assert!(found.contains("producer web acks=1 rate=100/s") && found.contains("12 schedules"));
    let nothing = stored.call("search merge search/nothing", 0);
    for part in ["10 schedules", "one crash", "election: 1", "ISR change: 1", "of events: 3"] {
        assert!(nothing.contains(part), "{part} is missing:\n{nothing}");
    }
    assert!(stored.call("search merge search/random", 0).contains("4 random schedules"));
}

/// Each finding and each doubt of a baseline is accepted, so the drill passes only with it.
fn open_baselines(stored: &mut Stored) {
    let reassignment = "drill/cluster.txt --plan drill/plan.json";
    for (setup, baseline, status_without) in [
        (reassignment, "drill/baseline-0.2.0.json", 1),
        (reassignment, "drill/baseline-0.3.0.json", 1),
        ("drill/two-clusters", "drill/two-clusters-0.3.0.json", 1),
        ("drill/doubts", "drill/doubts-0.4.0.json", 2),
    ] {
        stored.call(&format!("drill {setup}"), status_without);
        let report = stored.call(&format!("drill {setup} --baseline {baseline} --json"), 0);
        let report: Value = serde_json::from_str(&report).expect("it is JSON");
        let accepted = list(&report["findings"]).iter().filter(|finding| finding["new"] == false);
        assert_eq!(accepted.count(), list(&stored.json(baseline)["findings"]).len(), "{baseline}");
    }
}

/// Version 0.3.0 named both clusters after the first file.
#[test]
fn a_stored_finding_of_one_cluster_does_not_hide_that_of_another() {
    let drill = root().join("stored/drill");
    let baseline = fs::read_to_string(drill.join("two-clusters-0.3.0.json")).expect("it is there");
    let setups = drill.join("two-clusters").display().to_string();
    for cluster in ["billing", "search"] {
        let folder = Folder::with("known.json", baseline.replace(&format!("({cluster})"), "(a)"));
        let report = folder.call(&["drill", &setups, "--baseline", "known.json", "--json"], 1);
        let report: Value = serde_json::from_str(&report.stdout).expect("it is JSON");
        let new = list(&report["findings"]).iter().filter(|finding| finding["new"] == true);
        let named = Vec::from_iter(new.filter_map(|finding| finding["setup"].as_str()));
        assert_eq!(named, [format!("{cluster}.yaml")]);
    }
}
