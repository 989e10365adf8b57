//! Kafka's guarantees (`docs/protocol/guarantees.md`) over many random schedules. `SCHEDULES=N`
//! runs more, as `cargo xtask test extended` does; `cargo xtask soak` runs millions.

use highwater_protocol::config::Features;
use highwater_search::{Harm, Report, Search, Space, Weather};
use highwater_sim::{Recording, Run};

/// Tries random scripts on all cores, equally many in each weather.
fn search(count: u64, weathers: &[Weather], features: Option<Features>) -> Report {
    let threads = highwater_trials::pool::cores();
    let mut report = Report::default();
    for &weather in weathers {
        let space = Space::Random { weather, features };
        let search = Search { space, numbers: 0..count / weathers.len() as u64, findings_max: 1 };
        let mut part = search.run(threads, |_| {});
        for finding in &mut part.findings {
            *finding = search.shrunk(finding);
        }
        report.add(part);
    }
    report
}

#[test]
fn guarantees_hold() {
    let count = u64::from(highwater_testing::schedules(2_000));
    let report = search(count, &[Weather::Harsh], None);
    if let Some(finding) = report.findings.first() {
        panic!("{:?}\n{}", finding.harm, finding.script);
    }
    assert_eq!(report.schedules, count);
    let events = report.covered.events;
    assert!(events > count * 1_000, "{events} events: the schedules are idle");
}

/// With the fixes of `docs/reference/kafka-bugs-reports.md`, the checks excuse none of the three
/// losses.
#[test]
fn guarantees_hold_with_the_proposed_fixes() {
    let features = Features {
        known_metadata_keep_proposal: true,
        leader_learns_minimum_first: true,
        elr_drops_removed_replicas: true,
        ..Features::default()
    };
    if let Some(finding) =
        search(highwater_testing::cases(300).into(), &[Weather::Harsh], Some(features))
            .findings
            .first()
    {
        panic!("{:?}\n{}", finding.harm, finding.script);
    }
}

/// Goal: the search finds what it is for. Where brokers that are fenced or shutting down may join
/// the ISR (before KIP-841), the ISR soon has members that are not active. What every other rule is
/// for is shown by `crates/conformance/tests/mutation.rs`.
#[test]
fn a_rule_left_out_is_noticed() {
    let features = Features { isr_members_must_be_active: false, ..Features::default() };
    let report = search(2_000, &[Weather::Windy, Weather::Stormy], Some(features));
    let is_it = |harm: &Harm| matches!(harm, Harm::Violated(violation) if violation.check == "I16");
    let found = report.findings.iter().any(|finding| is_it(&finding.harm));
    assert!(found, "nobody missed R5.11 in 2,000 schedules");
}

/// Goal: a schedule that once led to a mistake of the simulator never does again.
#[test]
fn what_was_found_stays_mended() {
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/found");
    let mut count = 0;
    for entry in std::fs::read_dir(folder).expect("the folder is there") {
        let path = entry.expect("readable").path();
        let script = std::fs::read_to_string(&path).expect("a text");
        let plan = highwater_scenario::compile(&script).plan.expect("it compiles");
        let mut run = Run::checking(plan.schedule, Recording::Outcome);
        run.finish();
        assert_eq!(run.violations().first(), None, "{}", path.display());
        count += 1;
    }
    assert!(count > 0);
}
