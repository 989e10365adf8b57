//! What the scenarios of `docs/protocol/scenarios.md` come to, to the record and the offset.

use highwater_scenario::ast::{Content, Era, Statement};
use highwater_scenario::edit::set_release;
use highwater_scenario::presets::{self, Preset};
use highwater_scenario::{compile, parse};
use highwater_series::metrics::Metric;

fn expects(preset: &Preset, release: &str) -> Vec<String> {
    let plan = compile(&set_release(preset.script(), release)).plan.expect("presets compile");
    plan.expectations.into_iter().map(|expectation| expectation.text).collect()
}

// Goal: the numbers of the scenarios are those of the reference. Method: the scripts must expect
// them, and `presets_hold` runs the scripts, with twenty seeds.
#[test]
fn scenarios_come_to_what_is_known_of_them() {
    let mut scenarios = 0;
    let lines = include_str!("outcomes.txt").lines().filter(|line| !line.starts_with('#'));
    let lines: Vec<&str> = lines.collect();
    for outcome in lines.chunk_by(|_, next| next.starts_with(' ')) {
        let (scenario, releases) = outcome[0].split_once(' ').unwrap_or((outcome[0], ""));
        scenarios += 1;
        assert_eq!(scenario, std::format!("S{scenarios}"), "every scenario, in order");
        let preset = presets::find(scenario).expect("a preset of this number");
        assert_eq!(preset.releases.join(" "), releases, "{scenario}");
        let script = parse(preset.script()).0;
        let own = script.releases().next().expect("presets name their release");
        let sides = [("  older: ", preset.releases.first()), ("  newer: ", preset.releases.last())];
        for (side, release) in sides {
            let found = expects(preset, release.copied().unwrap_or(own));
            for text in outcome.iter().filter_map(|line| line.strip_prefix(side)) {
                assert!(found.iter().any(|known| known == text), "{scenario}: {text}: {found:#?}");
            }
        }
    }
    let numbered = presets::all().iter().filter(|preset| preset.scenario.is_some());
    assert_eq!(numbered.count(), scenarios);
}

// Goal: a pair of releases differs by the outcome alone. Method: no line but `expect` and comments
// belongs to one release.
#[test]
fn both_releases_are_told_the_same_story() {
    for preset in presets::all() {
        for line in &parse(preset.script()).0.lines {
            if let Some(Era::Since(_) | Era::Before(_)) = line.era {
                let is_expect = matches!(line.content, Content::Statement(Statement::Expect(_)));
                assert!(is_expect, "{}: line {}", preset.id, line.number);
            }
        }
    }
}

// Goal: brokers report a metric from the release on that has it.
#[test]
fn metrics_are_as_old_as_in_kafka() {
    let old = compile("kafka 0.11\ntopic t replicas=[1]\nrun 20s").plan.expect("it compiles");
    let born = |plan: &highwater_scenario::Plan| {
        let names = Metric::of(plan.generation, false).map(Metric::mbean);
        names.filter(|name| name.contains("name=OfflineLogDirectoryCount")).count()
    };
    let newer = compile("kafka 1.0\ntopic t replicas=[1]\nrun 20s").plan.expect("it compiles");
    assert_eq!((born(&old), born(&newer)), (0, 1));
}
