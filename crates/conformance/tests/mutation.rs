//! Every rule is there for a reason: switched off, something notices.
//!
//! Each switch of `Features` has a row below, with the rule that it stands for and the recorded
//! cases and text scripts that fail without it. A rule that nobody would miss is a rule that nobody
//! has tested.

#![allow(clippy::print_stdout)] // which witness told what is worth reading: `--nocapture`

use highwater_conformance::{Case, compare, play_schedule};
use highwater_protocol::config::Features;
use std::cell::RefCell;
use std::panic::{
    AssertUnwindSafe, PanicHookInfo, catch_unwind, resume_unwind, set_hook, take_hook,
};
use std::path::{Path, PathBuf};
use std::sync::Once;

mod scripts;

/// Each switch, its rule, and the test that fails without it.
fn mutations() -> impl Iterator<Item = (&'static str, &'static str, Vec<&'static str>)> {
    let rows = include_str!("mutation/rules.txt").lines().filter(|line| !line.starts_with('#'));
    rows.map(|row| {
        let [switch, rule, witnesses] = row.split(" | ").collect::<Vec<_>>()[..] else {
            panic!("three columns are wanted: {row}")
        };
        (switch, rule, witnesses.split(' ').collect())
    })
}

/// Every switch has a row, and its witnesses fail without it.
#[test]
fn every_rule_has_witnesses() {
    let rows: Vec<&str> = mutations().map(|(switch, ..)| switch).collect();
    assert_eq!(rows, Features::NAMES, "a row for each switch, in the order of the fields");
    let mut problems = String::new();
    for (switch, rule, witnesses) in mutations() {
        let output = witnesses.iter().map(|name| (*name, difference(name, Some(switch))));
        let output: Vec<_> = output.collect();
        for (name, difference) in &output {
            match difference {
                Some(text) => println!("{rule} ({switch}): {name}: {text}"),
                None => problems += &format!("{switch}: {name} does not notice\n"),
            }
        }
        if !output.iter().any(|(_, difference)| difference.is_some()) {
            let others = everything();
            // A script may ask for what is not there without the rule: that is no answer.
            let ask = |name: &str| catch_unwind(|| difference(name, Some(switch))).ok().flatten();
            let noticed = others.iter().filter(|name| ask(name).is_some());
            let noticed: Vec<_> = noticed.map(String::as_str).collect();
            let found = match noticed.is_empty() {
                true => "nothing does: the rule is unprotected".to_string(),
                false => format!("these do: {}", noticed.join(", ")),
            };
            problems += &format!("{switch}: {found}\n");
        }
    }
    assert!(problems.is_empty(), "\n{problems}");
}

/// With all rules in force no witness has anything to tell.
#[test]
fn witnesses_are_content() {
    for name in mutations().flat_map(|(_, _, witnesses)| witnesses) {
        assert_eq!(difference(name, None), None, "{name}");
    }
}

fn everything() -> Vec<String> {
    let folders = highwater_conformance::cases_in(&cases()).expect("the recorded cases");
    let name = |folder: &PathBuf| folder.file_name().expect("a name").to_string_lossy().into();
    folders.iter().map(name).chain(scripts::all()).collect()
}

fn cases() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("cases")
}

/// What the witness `name` has to say with `switch` off: the first difference, or a broken
/// assertion of the protocol itself.
fn difference(name: &str, switch: Option<&str>) -> Option<String> {
    let ask = || match name.contains('/') {
        true if name.ends_with(".hw") => script_difference(name, switch),
        true => scripts::difference(name, switch),
        false => case_difference(name, switch),
    };
    // A broken assertion below is an answer too, and need not be printed; one of the harness is
    // a mistake of ours.
    static HOOK: Once = Once::new();
    HOOK.call_once(|| {
        let usual = take_hook();
        set_hook(Box::new(move |panic| match below(panic) {
            Some(text) => BROKEN.set(Some(text)),
            None => usual(panic),
        }));
    });
    BROKEN.set(None);
    match catch_unwind(AssertUnwindSafe(ask)) {
        Ok(difference) => difference,
        Err(panic) => Some(BROKEN.take().unwrap_or_else(|| resume_unwind(panic))),
    }
}

/// The first expectation that fails in a script of `crates/scenario/tests`.
fn script_difference(name: &str, switch: Option<&str>) -> Option<String> {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("../scenario/tests").join(name);
    let off = switch.map(|switch| format!("feature {}=off\n", switch.replace('_', "-")));
    let text = std::fs::read_to_string(path).expect("a script") + &off.unwrap_or_default();
    let plan = highwater_scenario::compile(&text).plan;
    if name.starts_with("refused/") {
        return plan.map(|_| "it is accepted".to_owned());
    }
    let plan = plan.expect("it has no errors");
    let mut run = highwater_sim::Run::new(plan.schedule);
    run.finish();
    let checked = highwater_scenario::expect::check(&plan.expectations, &run);
    checked.into_iter().find(|it| !it.holds).map(|it| format!("{}: {}", it.text, it.observed))
}

thread_local! {
    /// What the last panic of the model said.
    static BROKEN: RefCell<Option<String>> = const { RefCell::new(None) };
}

/// What a panic says, if it comes from the model itself.
fn below(panic: &PanicHookInfo<'_>) -> Option<String> {
    let file = panic.location()?.file().replace('\\', "/");
    let ours = file.contains("protocol/src/") || file.contains("sim/src/");
    ours.then(|| panic.to_string().replace('\n', " "))
}

fn case_difference(name: &str, switch: Option<&str>) -> Option<String> {
    let case = Case::read(&cases().join(name)).expect("a case that can be read");
    let actual = play_schedule(&case, 1, |schedule| {
        if let Some(switch) = switch {
            *schedule.features.switch(switch).expect("a switch of this name") = false;
        }
    });
    let verdict = compare(&case, &actual.expect("a scenario that can be played"));
    (!verdict.passed()).then(|| verdict.to_string())
}
