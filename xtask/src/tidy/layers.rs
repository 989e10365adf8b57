//! The modules of `explain` depend one way, and whatever shows a run is handed its analysis.

use super::Problem;
use super::files::File;

const EXPLAIN: &str = "crates/explain/src/";
/// The code that words or draws a run.
const VIEWS: [&str; 8] = [
    "crates/chart/",
    "crates/cli/",
    "crates/lesson/",
    "crates/report/",
    "crates/series/",
    "crates/sweep/",
    "crates/wasm/",
    "web/",
];
const MEASUREMENTS: [&str; 4] = [".ledger()", ".ledger_", "Harms::new(", "harms::of("];

pub(crate) fn problems(files: &[File]) -> Vec<Problem> {
    let root = files.iter().find(|file| file.path.strip_prefix(EXPLAIN) == Some("lib.rs"));
    let root = root.map_or("", |file| &file.text);
    let sources =
        files.iter().filter(|file| file.extension() == "rs" && !file.path.contains("test"));
    let mut problems = Vec::new();
    for file in sources {
        for (line, text) in (1..).zip(file.text.lines()) {
            let message = upward(root, &file.path, text).or_else(|| measuring(&file.path, text));
            problems.extend(message.map(|message| Problem {
                file: file.path.clone(),
                line,
                message,
            }));
        }
    }
    problems
}

fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|letter: char| !letter.is_alphanumeric() && letter != '_')
        .filter(|word| !word.is_empty())
}

/// The line of `lib.rs` that declares this module, or the module of this exported item.
fn place(root: &str, name: &str) -> Option<usize> {
    let mut exports = root.lines().filter_map(|line| line.strip_prefix("pub use "));
    let export = exports.find(|export| words(export).any(|word| word == name));
    let module = export.and_then(|export| words(export).next()).unwrap_or(name);
    root.lines().position(|line| line.ends_with(&format!("mod {module};")))
}

fn upward(root: &str, path: &str, line: &str) -> Option<String> {
    let module = words(path.strip_prefix(EXPLAIN)?).next()?;
    let limit = place(root, module)?;
    let mut used = line
        .split("crate::")
        .skip(1)
        .flat_map(|rest| words(rest).take(if rest.starts_with('{') { usize::MAX } else { 1 }));
    let later = used.find(|name| place(root, name) > Some(limit))?;
    Some(format!("`{module}` must not use `{later}`, which comes later in lib.rs"))
}

fn measuring(path: &str, line: &str) -> Option<String> {
    let is_view = VIEWS.iter().any(|folder| path.starts_with(folder));
    let measures = is_view && MEASUREMENTS.iter().any(|call| line.contains(call));
    measures.then(|| "a run is measured once: read its `Analysis`".to_owned())
}
