//! Today's build against the frozen record of each release: `releases/README.md`.
//!
//! No test here writes to a record, with or without `UPDATE_EXPECT`.

mod calls;
#[cfg(unix)]
mod cluster;
mod documents;
mod element;
mod examples;
mod figure;
mod flags;
mod record;
mod schemas;
#[cfg(unix)]
mod service;
mod setups;
mod shape;
mod single;
mod texts;
mod typescript;

use crate::tool::root;
use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

/// Today's command line tool.
const TOOL: &str = env!("CARGO_BIN_EXE_highwater");

/// The folder of each release's record.
fn records() -> Vec<PathBuf> {
    let entries = fs::read_dir(root().join("releases")).expect("it is a folder");
    let folders = entries.map(|entry| entry.expect("it can be read").path());
    let records: Vec<PathBuf> = folders
        .filter(|it| it.is_dir() && !it.ends_with("files") && !it.ends_with("api"))
        .collect();
    assert!(records.len() >= 2, "records are never removed");
    records
}

/// The records of the releases that had what this file holds.
fn records_with(name: &str) -> Vec<PathBuf> {
    let records = Vec::from_iter(records().into_iter().filter(|it| it.join(name).exists()));
    assert!(!records.is_empty(), "no record has {name}");
    records
}

fn read(path: impl AsRef<Path>) -> String {
    let path = path.as_ref();
    fs::read_to_string(path).unwrap_or_else(|error| panic!("{}: {error}", path.display()))
}

/// The lines of a file that are neither empty nor comments.
fn entries(text: &str) -> impl Iterator<Item = &str> {
    text.lines().filter(|line| !line.is_empty() && !line.starts_with('#'))
}

/// Asserts that nothing is broken but what `releases/exceptions.txt` lists. `broken` gets the text
/// of the file `name` in each record, and the record's folder.
fn hold(name: &str, broken: impl Fn(&str, &Path) -> Vec<String>) {
    hold_in(&records(), name, broken);
}

fn hold_in(records: &[PathBuf], name: &str, broken: impl Fn(&str, &Path) -> Vec<String>) {
    assert!(!records.is_empty(), "no record has {name}");
    let exceptions = read(root().join("releases/exceptions.txt"));
    let mut problems = Vec::new();
    for record in records {
        let release = record.file_name().expect("it has a name").display();
        let start = format!("{release}/{name}: ");
        let known = entries(&exceptions).filter_map(|line| line.strip_prefix(&start));
        let known: BTreeSet<String> = known.map(str::to_owned).collect();
        let found = BTreeSet::from_iter(broken(&read(record.join(name)), record));
        problems.extend(found.difference(&known).map(|it| format!("{start}{it}")));
        let stale = known.difference(&found);
        problems.extend(stale.map(|it| format!("remove from exceptions.txt: {start}{it}")));
    }
    assert!(problems.is_empty(), "this worked in a release:\n{}", problems.join("\n"));
}

/// The recorded lines that aren't among today's.
fn gone(recorded: &str, today: &BTreeSet<String>) -> Vec<String> {
    entries(recorded)
        .filter(|line| !today.contains(*line))
        .map(|it| format!("{it} is gone"))
        .collect()
}

/// The examples in the documentation of each release's crates, against today's crates.
macro_rules! documentation {
    ($($module:ident: $release:literal),* $(,)?) => {
        $(#[allow(dead_code, deprecated)]
        mod $module {
            include!(concat!("../../../../releases/", $release, "/crates.rs"));
        })*

        #[test]
        fn the_documentation_of_every_release_is_compiled() {
            for record in records() {
                let is_listed = [$($release),*].iter().any(|name| record.ends_with(name));
                assert!(is_listed, "add {} to `documentation!`", record.display());
            }
        }
    };
}

documentation! {
    crates_1b3b6b4: "1b3b6b4",
    crates_d7591ff9: "d7591ff9",
    crates_0_2_0: "0.2.0",
    crates_0_3_0: "0.3.0",
    crates_0_4_0: "0.4.0",
    crates_0_5_0: "0.5.0",
}
