//! The protocol's text scripts, played under other rules.

use crate::harness;
use std::path::{Path, PathBuf};

fn testdata() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../protocol/testdata")
}

/// Every script as `folder/name.txt`.
pub(crate) fn all() -> impl Iterator<Item = String> {
    harness::FOLDERS.into_iter().flat_map(|folder| {
        let entries = testdata().join(folder).read_dir().expect("a folder of scripts");
        let name = |entry: std::io::Result<std::fs::DirEntry>| entry.expect("an entry").file_name();
        entries.map(move |entry| format!("{folder}/{}", name(entry).to_string_lossy()))
    })
}

/// Plays a script with `switch` off; the first line that comes out otherwise than written, if any.
///
/// To turn the switch off, the first command of the script gets `without=<switch>`.
pub(crate) fn difference(name: &str, switch: Option<&str>) -> Option<String> {
    let text = std::fs::read_to_string(testdata().join(name)).expect("a readable script");
    let written = switch.map_or(text.clone(), |switch| without(&text, switch));
    let played = harness::play(name.split('/').next().expect("a folder"), &written);
    let mut lines = written.lines().zip(played.lines());
    match lines.find(|(expected, actual)| expected != actual) {
        Some((expected, actual)) => Some(format!("`{expected}` became `{actual}`")),
        None => (written != played).then(|| "its length differs".to_string()),
    }
}

/// `text` with the switch named in the lines that set up a cluster or a client.
fn without(text: &str, switch: &str) -> String {
    let sets_up = |line: &str| {
        let word = line.split(' ').next().unwrap_or_default();
        ["cluster", "bootstrap", "producer", "consumer"].contains(&word)
    };
    let change = |line: &str| match sets_up(line) {
        true => format!("{line} without={switch}\n"),
        false => format!("{line}\n"),
    };
    text.lines().map(change).collect()
}
