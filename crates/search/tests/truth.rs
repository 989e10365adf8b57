//! Whatever Highwater says about a run is true of that run. Each test makes random scripts from
//! consecutive seeds, and lists the scripts for which a statement is false.
//!
//! `HIGHWATER_SCRIPTS=100000` tries more scripts. `HIGHWATER_SEEDS=35263,50001..60000` tries those
//! with these `seed` lines.

mod agreement;
mod diagnosis;
mod found;
mod green;
mod groups;
mod limits;
mod lives;
mod luck;
mod phases;
mod reasons;
mod records;
mod rows;
mod scripts;
mod series;
mod story;
mod subsets;
mod unfinished;
mod waits;
mod zones;

use highwater_explain::Analysis;
use highwater_explain::Diagnosed;
use highwater_explain::Verdict;
use highwater_scenario::Lang;
use highwater_sim::{Run, Schedule};
use highwater_trials::pool;
use std::cell::OnceCell;
use std::collections::{BTreeMap, BTreeSet};
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::rc::Rc;
use std::sync::Mutex;

/// A random script and its run.
struct Case {
    seed: u64,
    analysis: Rc<Analysis>,
    diagnosed: OnceCell<Diagnosed>,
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

impl std::ops::Deref for Case {
    type Target = Analysis;

    fn deref(&self) -> &Analysis {
        &self.analysis
    }
}

impl Case {
    fn diagnosed(&self) -> &Diagnosed {
        self.diagnosed.get_or_init(|| Diagnosed::new(&self.analysis))
    }

    fn verdict(&self) -> Verdict<'_> {
        Verdict::new(self.diagnosed(), Lang::En)
    }

    fn new(script: String) -> Case {
        let errors = || highwater_scenario::compile(&script).diagnostics;
        let analysis =
            Analysis::of_script(&script).unwrap_or_else(|| panic!("{script}{:?}", errors()));
        Case { seed: analysis.plan.schedule.seed - 1, analysis, diagnosed: OnceCell::new() }
    }
}

/// The seeds that the environment asks for: one in `every`, unless it lists them.
fn seeds(every: u64) -> Vec<u64> {
    let number = |text: &str| text.trim().parse::<u64>().expect("a number");
    let Ok(listed) = std::env::var("HIGHWATER_SEEDS") else {
        let usual = highwater_testing::cases(600).into();
        let scripts = std::env::var("HIGHWATER_SCRIPTS").map_or(usual, |it| number(&it));
        return (0..scripts / every).collect();
    };
    let ranges = listed.split(',').map(|it| it.split_once("..").unwrap_or((it, it)));
    ranges.flat_map(|(first, last)| number(first) - 1..number(last)).collect()
}

/// The false statements of one kind, by the `seed` lines of their scripts: the script, and then
/// each statement.
type Wrong = BTreeMap<u64, String>;

/// Checks one in `every` of the scripts. For each kind of false statement it shows the seeds, and
/// the shortest script.
fn for_scripts(every: u64, check: fn(&Case, &mut Claims)) {
    for_generated(scripts::script, every, check);
}

fn for_generated(script: fn(u64) -> String, every: u64, check: fn(&Case, &mut Claims)) {
    with_exceptions(script, every, check, &[]);
}

/// The same for a check that runs each script itself.
fn for_texts(script: fn(u64) -> String, check: fn(&str, &mut Claims)) {
    holds(script, 1, &check, &[]);
}

/// A script that is known to fail a check: its `seed` line, and the kind of statement.
type Exception = (u64, &'static str);

/// The exceptions are always tried, and must still fail. No other statement may be false.
fn with_exceptions(
    script: fn(u64) -> String,
    every: u64,
    check: fn(&Case, &mut Claims),
    exceptions: &[Exception],
) {
    holds(script, every, &|text, claims| check(&Case::new(text.to_owned()), claims), exceptions);
}

type Check<'a> = &'a (dyn Fn(&str, &mut Claims) + Sync);

fn holds(script: fn(u64) -> String, every: u64, check: Check, exceptions: &[Exception]) {
    let known = exceptions.iter().map(|(seed, _)| seed - 1);
    let seeds = Vec::from_iter(BTreeSet::from_iter(seeds(every).into_iter().chain(known)));
    let (checked, mut wrong) = examine(script, &seeds, check);
    let mut passing = exceptions.to_vec();
    passing.retain(|(seed, kind)| wrong.get_mut(kind).and_then(|it| it.remove(seed)).is_none());
    wrong.retain(|_, scripts| !scripts.is_empty());
    assert!(wrong.is_empty(), "of {checked} statements:\n{}", listed(&wrong));
    assert_eq!(passing, [], "these hold now: take them off the list of exceptions");
    assert!(checked >= seeds.len() as u64 / 20, "only {checked} statements were checked");
    #[expect(clippy::print_stderr, reason = "the figure of a long run, with `--nocapture`")]
    {
        eprintln!("{checked} statements were checked, with {} exceptions", exceptions.len());
    }
}

/// How many statements were checked, and the false ones by kind.
fn examine(
    script: fn(u64) -> String,
    seeds: &[u64],
    check: Check,
) -> (u64, BTreeMap<&'static str, Wrong>) {
    let cores = pool::cores();
    let threads =
        std::env::var("RUST_TEST_THREADS").map_or(cores, |it| it.parse().expect("a number"));
    let found = Mutex::new((0, BTreeMap::<&str, Wrong>::new()));
    let work = |(): &mut (), &seed: &u64| {
        let mut claims = Claims::default();
        let work = || check(&script(seed), &mut claims);
        if catch_unwind(AssertUnwindSafe(work)).is_err() {
            claims.check("no panic", false, &seed);
        }
        let (checked, wrong) = &mut *found.lock().unwrap();
        *checked += claims.checked;
        for (kind, detail) in claims.wrong {
            let shown = wrong.entry(kind).or_default().entry(seed + 1);
            shown.or_insert_with(|| script(seed)).extend([&detail, "\n"]);
        }
    };
    pool::map_with(threads, seeds, || (), work);
    found.into_inner().unwrap()
}

fn listed(wrong: &BTreeMap<&str, Wrong>) -> String {
    let list = wrong.iter().map(|(kind, scripts)| {
        let shortest = scripts.values().min_by_key(|shown| shown.len());
        format!("## {kind}: seeds {:?}\n{}", scripts.keys(), shortest.map_or("", String::as_str))
    });
    list.collect()
}

/// The properties that are about every script, on one run of it.
fn main_properties(case: &Case, claims: &mut Claims) {
    records::fates(case, claims);
    reasons::statements(case, claims);
    agreement::figures(case, claims);
}

#[test]
#[ignore = "repeats three other tests with fewer runs, for many scripts"]
fn main_properties_hold() {
    for_scripts(1, main_properties);
}

#[test]
fn main_properties_hold_with_an_administrator() {
    for_generated(scripts::with_administrator, 3, main_properties);
}

#[test]
fn main_properties_hold_with_limits() {
    for_generated(scripts::with_limits, 3, main_properties);
}

#[test]
fn main_properties_hold_with_keys() {
    for_generated(scripts::with_keys, 5, main_properties);
}

#[test]
fn main_properties_hold_with_roles() {
    for_generated(|seed| scripts::add_roles(seed, scripts::script(seed)), 5, main_properties);
}

#[test]
fn main_properties_hold_with_zones() {
    for_generated(|seed| scripts::with_zones(2 * seed), 10, main_properties);
}
