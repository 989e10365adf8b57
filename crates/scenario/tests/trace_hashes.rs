//! The trace hash of every preset. Goal: the same script gives the same run, natively, in wasm
//! (where `crates/wasm/tests/api.rs` reads the same file) and tomorrow. Method: a golden file;
//! only `UPDATE_TRACES=1` writes it anew, and `CHANGELOG.md` says why a run has changed.

use highwater_scenario::{compile, presets};
use highwater_sim::{Progress, Recording, Run};
use highwater_testing::examples;
use std::{env, fs};

const FROZEN: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/goldens/trace-hashes.txt");

fn run(script: &str, recording: Recording, slice: u64) -> String {
    let plan = compile(script).plan.expect("presets compile");
    let mut run = Run::recording(plan.schedule, recording);
    while run.advance(slice) == Progress::More {}
    format!("{:016x}", run.trace().hash)
}

#[test]
fn hashes_are_as_they_were() {
    let line = |preset: &presets::Preset| {
        format!("{} {}\n", preset.id, run(preset.script(), Recording::History, u64::MAX))
    };
    let hashes: String = presets::all().iter().map(line).collect();
    if env::var_os("UPDATE_TRACES").is_some() {
        fs::write(FROZEN, &hashes).expect("the file can be written");
    }
    assert_eq!(fs::read_to_string(FROZEN).expect("the file is there"), hashes);
}

#[test]
fn earlier_scripts_run_as_they_did() {
    let line = |(id, script)| format!("{id} {}\n", run(script, Recording::History, u64::MAX));
    assert_eq!(examples::all_earlier().map(line).collect::<String>(), examples::HASHES);
}

/// A run is the same however much of it is recorded, and however often the computation pauses.
#[test]
fn neither_recording_nor_slices_change_a_run() {
    let today = presets::all().iter().map(|preset| (preset.id, preset.script()));
    for (id, script) in today.chain(examples::all_earlier()) {
        let whole = run(script, Recording::History, u64::MAX);
        assert_eq!(run(script, Recording::Everything, 1_000), whole, "{id}");
        assert_eq!(run(script, Recording::Outcome, 7), whole, "{id}");
    }
}
