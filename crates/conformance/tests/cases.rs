//! Every recorded case, how a case is played, and what a comparison reports.

mod recordings;

use highwater_conformance::{Case, check_seeds, compare, play};
use serde_json::{Value, json};
use std::path::Path;

fn read(name: &str) -> Case {
    Case::read(&Path::new(env!("CARGO_MANIFEST_DIR")).join("cases").join(name)).expect("the case")
}

#[test]
fn the_simulator_agrees_with_recorded_clusters() {
    let replays = recordings::replay_all();
    recordings::assert_as_listed(&replays);
    recordings::assert_counted(&replays);
}

/// The stable facts of a case do not depend on the seed. `SOAK_SEEDS` says how many are tried;
/// beyond 16, producers have other connections, which changes some outcomes.
#[test]
#[ignore = "takes minutes"]
fn the_simulator_agrees_with_recorded_clusters_for_many_seeds() {
    let seeds = std::env::var("SOAK_SEEDS").map_or(16, |text| text.parse().expect("a number"));
    let fails = |recording: &recordings::Recording| {
        let agrees = |seed: &u64| highwater_conformance::check(&recording.folder, *seed).passed();
        let passed = (1..=seeds).filter(agrees).count() as u64;
        // Seeds past the eighth vary a start, which may outlast a directory's report (R8.11).
        match recording.name.ends_with(" l1") {
            true => passed * 100 < seeds * 40,
            false => !recording.is_enough(passed, seeds),
        }
    };
    let failed: Vec<_> = recordings::all().into_iter().filter(fails).map(|it| it.name).collect();
    assert!(failed.is_empty(), "{failed:?}");
}

#[test]
fn a_case_is_played_as_its_release() {
    let mut case = read("b2-min-insync-replicas-elr-off");
    let mut agrees_as = |version: &str| {
        case.expected["kafka_version"] = json!(version);
        play(&case, 1).map(|actual| compare(&case, &actual).passed()).map_err(|error| error.0)
    };
    assert_eq!(agrees_as("3.9.2"), Ok(true));
    assert_eq!(agrees_as("3.6.2"), Ok(false), "its high watermark advances below the minimum");
    assert!(agrees_as("9.9.9").is_err_and(|error| error.starts_with("kafka 9.9.9: ")));
}

/// The real producer went on writing to a leader that was cut off from the controller.
#[test]
fn later_seeds_try_a_producer_with_few_connections() {
    let mut case = read("f3-producer-that-only-knows-its-leader");
    case.scenario.recorder.watch.clear();
    let agrees = |seed| compare(&case, &play(&case, seed).expect("it can be played")).passed();
    assert!(!agrees(1) && (17..=32).any(agrees));
}

/// As `differing/README.md` says, all that remains is the age of one follower's checkpoint.
#[test]
fn idle_producers_can_lose_the_recorded_records() {
    let case = read("../differing/chaos-06");
    let verdict = compare(&case, &play(&case, 23).expect("it can be played"));
    let paths: Vec<&str> = verdict.differences.iter().map(|it| it.path.as_str()).collect();
    assert!(paths.len() == 4 && paths.iter().all(|path| path.ends_with("/hw/4")), "{paths:?}");
}

/// As `differing/README.md` says, only the order in which the partitions take turns is another.
#[test]
fn a_throttle_lets_as_much_through_as_the_recorded_one() {
    let case = read("../differing/th4-throttle-over-many-partitions");
    let actual = play(&case, 1).expect("it can be played");
    let copied = |snapshots: &Value| -> Vec<i64> {
        let sum = |snapshot: &Value| {
            let partitions = snapshot["partitions"].as_array().expect("a list").iter();
            partitions.filter_map(|own| own["leo"]["2"].as_i64()).sum()
        };
        snapshots.as_array().expect("a list").iter().map(sum).collect()
    };
    assert!(copied(&case.expected["snapshots"]).ends_with(&[0, 12, 24, 48]));
    assert_eq!(copied(&actual.sections["snapshots"]), copied(&case.expected["snapshots"]));
    let differences = compare(&case, &actual).differences;
    assert!(differences.iter().all(|it| it.path.starts_with("/snapshots/")), "{differences:?}");
}

#[test]
fn starts_batches_throttles_and_transactions_are_compared() {
    for (name, path) in [
        ("rc1-killed-during-recovery", "/starts/0/stages/1"),
        ("sz2-batch-is-split", "/final_logs/0/batches/1"),
        ("th1-throttled-move", "/metadata_events/3/value"),
        ("rw2-replaced-member-aborts", "/member_results/0/transactions/1"),
    ] {
        let mut case = read(name);
        let actual = play(&case, 1).expect("it can be played");
        assert!(compare(&case, &actual).passed(), "{name}");
        *case.expected.pointer_mut(path).expect(path) = json!("changed");
        assert!(!compare(&case, &actual).passed(), "{name}");
    }
}

/// Both real brokers took about 8 s to start, so the second restart was played late.
#[test]
fn starts_take_as_long_as_they_did() {
    let case = read("b1-min-insync-replicas");
    let actual = play(&case, 1).expect("it can be played");
    let mut runs = case.expected["timing"].as_array().expect("times").iter();
    let run = runs.find(|run| run["run"] == case.expected["recorded_run"]).expect("its run");
    let events = actual.event_times.iter().enumerate();
    let late_ms: Vec<u64> = events
        .filter(|(i, _)| actual.sections["metadata_events"][i]["type"] == "broker_registered")
        .map(|(i, at)| (at.0 / 1_000 - 3_000).abs_diff(run["event_ms"][i].as_u64().expect("ms")))
        .collect();
    assert!(matches!(late_ms[..], [0..100, 0..100]), "{late_ms:?}");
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

#[test]
fn a_case_that_cannot_be_read_fails_and_says_why() {
    let verdict = highwater_conformance::check(Path::new("no/such/case"), 1);
    assert!(!verdict.passed());
    assert!(verdict.to_string().contains("scenario.json"), "{verdict}");
}

/// Goal: the comparison can fail. One number of a recording is changed in memory.
#[test]
fn a_changed_recording_is_noticed() {
    let mut case = read("a1-seed-example");
    let actual = play(&case, 1).expect("a scenario that can be played");
    assert!(compare(&case, &actual).passed());
    case.expected["metadata_events"][3]["leader_epoch"] = json!(2);
    let verdict = compare(&case, &actual);
    assert_eq!(verdict.differences[0].path, "/metadata_events/3");
}
