//! Every recorded case, over several seeds: network jitter and the phases of periodic tasks vary,
//! what a real cluster did does not.

use highwater_conformance::{CaseVerdict, check_seeds};
use std::path::Path;

const SEEDS: std::ops::RangeInclusive<u64> = 1..=5;

#[test]
fn the_simulator_agrees_with_recorded_clusters() {
    let differing = without_chance(differing(SEEDS), *SEEDS.end());
    let line = |verdict: &CaseVerdict| format!("{}: {:?}", verdict.id, verdict.differences.first());
    let lines: Vec<String> = differing.iter().map(line).collect();
    assert!(lines.is_empty(), "{} differ:\n{}", lines.len(), lines.join("\n"));
}

/// A case, how many percent of the seeds may differ, and why.
type Chance = (&'static str, u64, &'static str);

/// Cases whose recorded runs agree though Kafka may differ: how many runs of a hundred may, and
/// why.
const CHANCE: [Chance; 7] = [
    ("f1-zombie-leader", 20, "an idle client may ask the paused leader for metadata, and wait"),
    (
        "s1-two-die-at-once-min-isr-moves",
        80,
        "who dies in one moment is fenced in any order (R6.5)",
    ),
    ("u6-controller-down-while-two-die", 90, "who is dead when a controller starts, in any order"),
    ("u7-controller-paused", 90, "of brokers that count as silent any is fenced first (R6.5)"),
    (
        "w1-late-metadata-forgets-proposal",
        25,
        "the leader may hear of the expansion, and ask for a shrink, before it dies",
    ),
    ("u9-unclean-set-while-offline", 80, "two brokers truncate in any order"),
    (
        "t9-slow-leader-disk-one-handler-past-the-limit",
        80,
        "two followers wait to return, and either may be first (R5.12)",
    ),
];

/// The same for seeds past the eighth alone, which vary how long a start takes.
const CHANCE_OF_STARTS: Chance =
    ("l1-disk-loss-follower", 60, "a start may outlast the wait of a directory's report (R8.11)");

/// What differs in more seeds than chance explains.
fn without_chance(differing: Vec<CaseVerdict>, seeds: u64) -> Vec<CaseVerdict> {
    let mut chance = CHANCE.to_vec();
    if seeds > 8 {
        chance.push(CHANCE_OF_STARTS);
    }
    for (case, percent, why) in &chance {
        let count = differing.iter().filter(|verdict| verdict.id == *case).count() as u64;
        assert!(count * 100 <= seeds * percent, "{case}: {count} of {seeds}, too many for: {why}");
    }
    let by_chance = |id: &str| chance.iter().any(|(case, ..)| *case == id);
    differing.into_iter().filter(|verdict| !by_chance(&verdict.id)).collect()
}

/// Where nobody asks for a seed, chance has several tries, and the outcome tells which agreed.
#[test]
fn chance_has_several_tries() {
    let cases = Path::new(env!("CARGO_MANIFEST_DIR")).join("cases");
    let case = cases.join("s1-two-die-at-once-min-isr-moves");
    let outcome = check_seeds(&case, false);
    let seeds: Vec<u64> = (1..=outcome.tried)
        .filter(|seed| highwater_conformance::check(&case, *seed).passed())
        .collect();
    assert_eq!(outcome.passed, seeds);
    assert!(outcome.passes(false) && !outcome.passes(true), "{outcome}");
    let title = "Two of four replicas crash at once, and min.insync.replicas changes";
    let told = format!("(with {} of {} seeds: ", seeds.len(), outcome.tried);
    assert!(outcome.line(false).starts_with(&format!("pass {title} {told}")));
    let strict = outcome.line(true);
    assert!(strict.starts_with(&format!("FAIL {title} {told}")), "{strict}");
    let certain = check_seeds(&cases.join("a1-seed-example"), true);
    assert_eq!((certain.passes(true), certain.tried), (true, 8));
    let unknown = check_seeds(Path::new("no/such/case"), false);
    assert!(!unknown.passes(false) && unknown.tried == 1);
}

/// The stable facts of a case do not depend on the seed. `SOAK_SEEDS` says how many are tried.
#[test]
#[ignore = "takes minutes"]
fn the_simulator_agrees_with_recorded_clusters_for_many_seeds() {
    let seeds = std::env::var("SOAK_SEEDS").ok().map(|text| text.parse().expect("a number"));
    let seeds: u64 = seeds.unwrap_or(20);
    let differing = without_chance(differing(1..=seeds), seeds);
    assert!(differing.is_empty(), "{} differ: {differing:#?}", differing.len());
}

fn differing(seeds: std::ops::RangeInclusive<u64>) -> Vec<CaseVerdict> {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("cases");
    let cases = highwater_conformance::cases_in(&folder).expect("the recorded cases");
    assert!(cases.len() >= 41, "{} cases, some are missing", cases.len());
    let verdicts = cases
        .iter()
        .flat_map(|case| seeds.clone().map(move |seed| highwater_conformance::check(case, seed)));
    verdicts.filter(|verdict| !verdict.passed()).collect()
}

#[test]
fn a_case_that_cannot_be_read_fails_and_says_why() {
    let verdict = highwater_conformance::check(Path::new("no/such/case"), 1);
    assert!(!verdict.passed());
    assert!(verdict.to_string().contains("scenario.json"), "{verdict}");
}

/// Goal: the comparison can fail. One number of a recording is changed in memory.
#[test]
fn a_changed_recording_is_noticed() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("cases/a1-seed-example");
    let mut case = highwater_conformance::Case::read(&folder).expect("the case");
    let actual = highwater_conformance::play(&case, 1).expect("a scenario that can be played");
    assert!(highwater_conformance::compare(&case, &actual).passed());
    case.expected["metadata_events"][3]["leader_epoch"] = serde_json::json!(2);
    let verdict = highwater_conformance::compare(&case, &actual);
    assert_eq!(verdict.differences[0].path, "/metadata_events/3");
}
