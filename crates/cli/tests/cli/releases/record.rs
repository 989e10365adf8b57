//! Makes the record of a release from its tool, its package and its source.

use super::{calls, documents, element, entries, examples, figure, flags, read, schemas};
use super::{setups, single, typescript};
use crate::tool::root;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::{env, fs};

/// Files that users keep, each with the call that prints it.
const PRINTED: [(&str, &str); 6] = [
    ("both-link.txt", "link safe.hw --before loss.hw"),
    ("sweep.csv", calls::SWEEP_AS_CSV),
    ("baseline.json", "drill cluster.txt --plan plan.json --json"),
    ("doubts.json", "drill doubts --json"),
    ("link.txt", "link loss.hw --at 6.5s"),
    ("plain-link.txt", "link loss.hw --codec p --at 6.5s"),
];

/// Searches whose parts users keep, each with its folder.
const SEARCHES: [(&str, &str); 3] = [
    ("found", "search weak.hw --schedules 40"),
    ("nothing", "search safe.hw --faults crash=1 --schedules 10"),
    ("random", "search --schedules 4 --weather windy"),
];

#[test]
#[ignore = "writes a new record: see releases/README.md"]
fn record_a_release() {
    let given = |name| PathBuf::from(env::var_os(name).unwrap_or_else(|| panic!("set {name}")));
    let [name, checkout, tool, package] =
        ["RELEASE", "RELEASE_SOURCE", "RELEASE_TOOL", "RELEASE_PACKAGE"].map(given);
    let record = root().join("releases").join(name);
    assert!(!record.exists(), "{} is frozen", record.display());
    store(&tool, &record.join("stored"));
    let write = |file: &str, text: String| fs::write(record.join(file), text).expect("it is new");
    write("flags.txt", lines(flags::of(&tool)));
    write("examples.txt", lines(examples::of(&tool)));
    write("element.txt", lines(element::of(&checkout)));
    write("setups.txt", lines(setups::of(&tool)));
    write("stored/single.html", single::of(&tool));
    #[cfg(unix)]
    {
        write("cluster.txt", lines(super::cluster::of(&tool)));
        super::cluster::store(&tool, &checkout, &record.join("stored"));
        write("test.txt", lines(super::service::of(&tool)));
        super::service::store(&tool, &record.join("stored"));
    }
    let calls = read(root().join("releases/calls.txt"));
    let played = calls::play(&tool, &record, entries(&calls), &mut calls::Answers::new());
    write("calls.txt", lines(played.agreed));
    write("fields.txt", lines(played.fields));
    for file in schemas::FILES {
        write(file, read(checkout.join("docs").join(file)));
    }
    write("site.txt", site(&tool));
    write("package.d.ts", typescript::plain(&read(package.join("highwater_wasm.d.ts"))));
    write("high-water.js.txt", read(package.join("high-water.js")));
    write("figure-calls.txt", lines(figure::calls(&package)));
    write("crates.rs", documentation(&checkout));
    let commit = Command::new("git").args(["rev-parse", "HEAD"]).current_dir(&checkout).output();
    write("commit.txt", String::from_utf8(commit.expect("git starts").stdout).expect("a hash"));
    add_to("documents.txt", documents::of(&checkout));
    add_to("anchors.txt", documents::anchors_of(&checkout));
}

fn add_to(list: &str, found: impl IntoIterator<Item = String>) {
    let list = root().join("releases").join(list);
    let listed = read(&list);
    let new = found.into_iter().filter(|it| entries(&listed).all(|old| old != it));
    fs::write(&list, format!("{listed}{}", lines(new))).expect("it can be written");
}

/// The list that `highwater site` keeps of its files. `e2e/tests/site.mjs` reads it.
fn site(tool: &Path) -> String {
    let folder = tempfile::tempdir().expect("there is room for temporary files");
    calls::call(tool, folder.path(), "site .");
    read(folder.path().join(".highwater-site"))
}

fn lines(all: impl IntoIterator<Item = impl AsRef<str>>) -> String {
    all.into_iter().map(|line| format!("{}\n", line.as_ref())).collect()
}

/// Has the tool write what users keep. A release that can't share a search writes no parts.
fn store(tool: &Path, stored: &Path) {
    fs::create_dir_all(stored).expect("it is new");
    let files = root().join("releases/files");
    for (file, call) in PRINTED {
        fs::write(stored.join(file), calls::call(tool, &files, call).stdout).expect("it is new");
    }
    let stored = stored.strip_prefix(root()).expect("it is in the checkout");
    for (folder, search) in SEARCHES {
        for part in 1..=2 {
            let out = Path::new("../..").join(stored).join(folder);
            let call = format!("{search} --shard {part}/2 --out {}", out.display());
            calls::call(tool, &files, &call);
        }
    }
}

/// The example at the top of each crate's documentation, as a test.
fn documentation(checkout: &Path) -> String {
    let crates = fs::read_dir(checkout.join("crates")).expect("it is a folder");
    let mut crates: Vec<PathBuf> = crates.map(|it| it.expect("it can be read").path()).collect();
    crates.sort();
    let mut tests = Vec::new();
    for folder in crates {
        let source = fs::read_to_string(folder.join("src/lib.rs")).unwrap_or_default();
        let name = folder.file_name().expect("it has a name").display();
        // A fence with a word after it holds something that doesn't run.
        let blocks = source.split("//! ```").skip(1).step_by(2);
        for (number, example) in (1..).zip(blocks.filter_map(|block| block.strip_prefix('\n'))) {
            let line = |line: &str| line.replacen("//!", "   ", 1).trim_end().to_owned();
            let body = lines(example.lines().map(line));
            tests.push(format!("#[test]\nfn {name}_{number}() {{\n{body}}}\n"));
        }
    }
    tests.join("\n")
}
