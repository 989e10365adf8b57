//! Files go in, and scripts and notes come out.

mod accounting;
mod agreement;
mod cases;
mod compose;
mod defaults;
mod drills;
mod ensembles;
mod limits;
mod listed;
mod parts;
mod patches;
mod random;
mod refusals;
mod saving;
mod secrets;
mod skipped;
mod steps;
mod surveys;
mod weakening;

use highwater_import::{Failure, Input, Setup, read, script};
use highwater_scenario::{Lang, Plan, compile};

/// Names and texts.
type Files = Vec<(String, String)>;

fn inputs(files: &Files) -> Vec<Input<'_>> {
    files.iter().map(|(name, text)| Input { name, text }).collect()
}

fn setup_of(files: &Files) -> Setup {
    read(&inputs(files), None)
}

fn one_file(text: &str) -> Setup {
    read(&[Input { name: "file", text }], None)
}

/// The script, if a file was read, and then the notes.
fn output(setup: &Setup, lang: Lang) -> String {
    let script = script(setup, Failure::Example, lang);
    let is_read = setup.files.iter().any(|file| file.format.is_some());
    let notes = setup.notes.iter().chain(&script.notes).filter(|it| is_read || it.place.is_some());
    let notes: String = notes.map(|it| format!("! {}\n", it.message(&setup.files, lang))).collect();
    if is_read { script.text + &notes } else { notes }
}

/// Panics if the setup's script has an error.
fn plan_of(setup: &Setup) -> Plan {
    let text = script(setup, Failure::Example, Lang::En).text;
    let compiled = compile(&text);
    let errors: Vec<String> = compiled.diagnostics.iter().map(ToString::to_string).collect();
    compiled.plan.unwrap_or_else(|| panic!("{text}\n{}", errors.join("\n")))
}
