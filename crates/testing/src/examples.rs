//! The earlier scripts of the examples. Most write too fast to watch, which tests need too.

use std::fs;
use std::sync::LazyLock;

const FOLDER: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../scenario/presets/earlier");

/// A line for each script: its example's id, and its trace hash.
pub const HASHES: &str = include_str!("../../scenario/presets/earlier/trace-hashes.txt");

static SCRIPTS: LazyLock<Vec<(&str, String)>> = LazyLock::new(|| {
    let ids = HASHES.lines().filter_map(|line| line.split(' ').next());
    ids.map(|id| (id, fs::read_to_string(format!("{FOLDER}/{id}.hw")).expect(id))).collect()
});

/// Each script, after its example's id.
pub fn all_earlier() -> impl Iterator<Item = (&'static str, &'static str)> {
    SCRIPTS.iter().map(|(id, script)| (*id, script.as_str()))
}

/// `None` if the example hasn't changed.
pub fn earlier(id: &str) -> Option<&'static str> {
    all_earlier().find(|(own, _)| *own == id).map(|(_, script)| script)
}
