//! The protocol reference, `docs/protocol`: what is cited has an entry there, and a test shows it.

use super::Problem;
use super::files::File;
use super::ids::{Found, Id, ids, number, plain, steps};
use std::collections::{BTreeMap, BTreeSet};

/// Where the entries are.
const FOLDER: &str = "docs/protocol/";
/// Gives every rule its place in the model.
const EVIDENCE: &str = "docs/protocol/features.md";
/// Begins the line of an entry that says why no test shows it.
const REASON: &str = "Not modelled: ";

/// A rule, a scenario or a guarantee.
struct Entry<'a> {
    file: &'a str,
    line: usize,
    steps: BTreeSet<u32>,
    has_reason: bool,
}

/// Citations of what has no entry or no such step, entries that no test names, reasons that are not
/// needed any more, and rules that the evidence leaves out.
pub(crate) fn problems(files: &[File]) -> Vec<Problem> {
    let mut problems = Vec::new();
    let mut entries = BTreeMap::new();
    for file in files.iter().filter(|file| file.path.starts_with(FOLDER)) {
        read(file, &mut entries, &mut problems);
    }
    let evidence = files.iter().find(|file| file.path == EVIDENCE);
    let placed = evidence.map(|file| ids(&plain(&file.text)));
    let mut shown = BTreeSet::new();
    for file in files.iter().filter(|file| cites(file)) {
        problems.extend(wrong_citations(file, &entries));
        if file.path.starts_with("crates/") {
            shown.extend(ids(&plain(tests_of(file))).iter().map(|found| found.id));
        }
    }
    for (id, entry) in &entries {
        let is_placed = |placed: &Vec<Found>| placed.iter().any(|found| found.id == *id);
        if id.is_rule() && !placed.as_ref().is_none_or(is_placed) {
            let message = format!("{EVIDENCE} does not name {id}");
            problems.push(Problem { file: entry.file.to_owned(), line: entry.line, message });
        }
        let message = match (shown.contains(id), entry.has_reason) {
            (false, false) => format!("no test names {id}: add one, or a line `{REASON}...`"),
            (true, true) => format!("a test names {id}: remove the line `{REASON}...`"),
            _ => continue,
        };
        problems.push(Problem { file: entry.file.to_owned(), line: entry.line, message });
    }
    problems
}

/// Whether a file's ids are those of the reference. Recorded cases have none, and the tests of this
/// very check cite what is not there.
fn cites(file: &File) -> bool {
    !file.path.contains("/cases/") && !file.path.starts_with("xtask/") && !file.is_generated()
}

/// Reads the entries of a file. Each begins with a heading or a row of a table that begins with its
/// id. Its steps are a numbered list, or rows that begin with a number.
fn read<'a>(file: &'a File, entries: &mut BTreeMap<Id, Entry<'a>>, problems: &mut Vec<Problem>) {
    let mut current = None;
    for (line, text) in (1..).zip(file.text.lines()) {
        let row = text.strip_prefix("| ");
        let heading = text.starts_with('#').then(|| text.trim_start_matches('#').trim_start());
        if let Some((id, _)) = row.or(heading).and_then(Id::at_start) {
            let steps = BTreeSet::new();
            let entry = Entry { file: &file.path, line, steps, has_reason: false };
            if entries.insert(id, entry).is_some() {
                let message = format!("{id} has two entries");
                problems.push(Problem { file: file.path.clone(), line, message });
            }
            current = Some(id);
        } else if heading.is_some() {
            current = None;
        } else if let Some(entry) = current.and_then(|id| entries.get_mut(&id)) {
            entry.has_reason |= text.starts_with(REASON);
            let (step, end) = match row {
                Some(cells) => (number(cells), " |"),
                None => (number(text), ". "),
            };
            entry.steps.extend(step.filter(|(_, rest)| rest.starts_with(end)).map(|step| step.0));
        }
    }
}

/// What a file cites and the reference does not have.
fn wrong_citations(file: &File, entries: &BTreeMap<Id, Entry>) -> Vec<Problem> {
    let text = plain(&file.text);
    let cited: BTreeSet<Id> =
        ids(&text).iter().filter(|found| !found.within).map(|found| found.id).collect();
    let unknown = cited.iter().filter(|id| !entries.contains_key(id));
    let mut messages: Vec<String> =
        unknown.map(|id| format!("{id} has no entry in {FOLDER}")).collect();
    for (id, step) in steps(&text) {
        if entries.get(&id).is_some_and(|entry| !entry.steps.contains(&step)) {
            messages.push(format!("{id} has no step {step}"));
        }
    }
    let problem = |message| Problem { file: file.path.clone(), line: 0, message };
    messages.into_iter().map(problem).collect()
}

/// The part of a file that tests: tests, scripts, unit tests at the end of a source file.
fn tests_of(file: &File) -> &str {
    if file.path.split('/').any(|folder| ["tests", "testdata"].contains(&folder)) {
        return &file.text;
    }
    file.text.find("#[cfg(test)]").map_or("", |start| &file.text[start..])
}
