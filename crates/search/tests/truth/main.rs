//! Whatever Highwater says about a run is true of that run. Each test makes random scripts from
//! consecutive seeds, and lists the scripts for which a statement is false.
//!
//! `HIGHWATER_SCRIPTS=100000 cargo test --release -p highwater-search --test truth` tries more.

mod agreement;
mod reasons;
mod records;
mod scripts;

use highwater_sim::{Run, Schedule};
use std::collections::BTreeMap;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::Mutex;

/// A random script and its run.
struct Case {
    seed: u64,
    script: String,
    plan: highwater_scenario::Plan,
    run: Run,
}

/// The false statements of one case, and how many were checked.
#[derive(Default)]
struct Claims {
    checked: u64,
    wrong: Vec<(&'static str, String)>,
}

impl Claims {
    fn check(&mut self, kind: &'static str, is_true: bool, detail: &dyn std::fmt::Debug) {
        self.checked += 1;
        if !is_true {
            self.wrong.push((kind, format!("{detail:?}")));
        }
    }
}

fn finished(schedule: Schedule) -> Run {
    let mut run = Run::new(schedule);
    run.finish();
    run
}

fn case(seed: u64) -> Case {
    let script = scripts::script(seed);
    let compiled = highwater_scenario::compile(&script);
    let plan = compiled.plan.unwrap_or_else(|| panic!("{script}{:?}", compiled.diagnostics));
    Case { seed, run: finished(plan.schedule.clone()), script, plan }
}

/// Checks one in `every` of the scripts. For each kind of false statement it shows how often it was
/// made, and the shortest script.
fn for_scripts(every: u64, check: fn(&Case, &mut Claims)) {
    let scripts =
        std::env::var("HIGHWATER_SCRIPTS").map_or(600, |it| it.parse().expect("a number"));
    let threads = std::thread::available_parallelism().map_or(1, usize::from);
    let found = Mutex::new((0, BTreeMap::<&str, (u64, String)>::new()));
    std::thread::scope(|scope| {
        for thread in 0..threads {
            let found = &found;
            scope.spawn(move || {
                for seed in (thread as u64..scripts / every).step_by(threads) {
                    let mut claims = Claims::default();
                    let work = AssertUnwindSafe(|| check(&case(seed), &mut claims));
                    if catch_unwind(work).is_err() {
                        claims.check("no panic", false, &seed);
                    }
                    let (checked, wrong) = &mut *found.lock().unwrap();
                    *checked += claims.checked;
                    for (kind, detail) in claims.wrong {
                        let shown = format!("{}{detail}", scripts::script(seed));
                        let (count, shortest) = wrong.entry(kind).or_insert((0, shown.clone()));
                        *count += 1;
                        if shown.len() < shortest.len() {
                            *shortest = shown;
                        }
                    }
                }
            });
        }
    });
    let (checked, wrong) = found.into_inner().unwrap();
    let list = wrong.iter().map(|(kind, (count, shown))| format!("## {kind}: {count}\n{shown}\n"));
    assert!(wrong.is_empty(), "of {checked} statements:\n{}", list.collect::<String>());
    assert!(checked >= scripts / every / 20, "only {checked} statements were checked");
}
