//! Every expectation of the worked examples holds.

use highwater_report::expect;
use highwater_scenario::edit::set_release;
use highwater_scenario::presets::{self, Preset};
use highwater_scenario::{compile, eras, parse};

/// The preset's script, once for each release that it is about.
fn scripts(preset: &Preset) -> Vec<String> {
    match preset.releases {
        [] => vec![preset.script().to_owned()],
        releases => releases.iter().map(|release| set_release(preset.script(), release)).collect(),
    }
}

// Goal: the expectations of a preset hold. Method: run it and check every `expect`.
#[test]
fn presets_hold() {
    let broken: Vec<String> = presets::all().iter().flat_map(|preset| broken(preset, 1)).collect();
    assert!(broken.is_empty(), "{broken:#?}");
}

#[test]
fn earlier_scripts_hold() {
    for (id, script) in highwater_testing::examples::all_earlier() {
        assert_eq!(broken_in(id, script, 1), [""; 0]);
    }
}

// Goal: a preset shows a rule, not a coincidence. Method: other seeds, hence other jitter, phases
// of timers and other placements.
#[test]
fn presets_hold_for_other_seeds() {
    let all = presets::all().iter();
    let broken: Vec<String> = all
        .flat_map(|preset| {
            (2..2 + u64::from(highwater_testing::cases(19))).flat_map(|seed| broken(preset, seed))
        })
        .collect();
    assert!(broken.is_empty(), "{broken:#?}");
}

/// The failed expectations of a preset, with the rules of each of its releases.
fn broken(preset: &Preset, seed: u64) -> Vec<String> {
    scripts(preset).iter().flat_map(|script| broken_in(preset.id, script, seed)).collect()
}

fn broken_in(id: &str, script: &str, seed: u64) -> Vec<String> {
    let release = eras::release(&parse(script).0);
    let plan = compile(script).plan.expect("presets compile");
    let mut run = highwater_sim::Run::new(highwater_sim::Schedule { seed, ..plan.schedule });
    run.finish();
    let verdicts = expect::check(&plan.expectations, &run).into_iter();
    let broken = verdicts.filter(|verdict| !verdict.held);
    let failures = broken.map(|verdict| {
        let (text, line) = (verdict.text, verdict.line);
        format!("{id}:{line} Kafka {release} seed {seed}: {text}, but {}", verdict.found)
    });
    failures.collect()
}
