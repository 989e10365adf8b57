//! What runs come to, and what monitoring shows of them: `cases.txt` has scripts, whose
//! expectations and Kafka's guarantees hold, and the values that Kafka's metrics take in them, at a
//! broker or at the controller.

use expect_test::expect_file;
use highwater_report::expect;
use highwater_scenario::edit::set_release;
use highwater_scenario::{Plan, compile, presets};
use highwater_series::metrics;
use highwater_sim::{Recording, Run};

/// The values of a metric, by the end of its name.
fn values(plan: &Plan, run: &Run, metric: &str) -> String {
    let (name, broker) = metric.split_once(" at ").unwrap_or((metric, ""));
    let broker = broker.strip_prefix("broker ").map(|id| id.parse::<u16>().expect("a broker"));
    let found = metrics::all(plan, run).into_iter().find(|timeline| {
        timeline.first_change().is_some()
            && timeline.metric.mbean().contains(&format!("name={name}"))
            && timeline.broker.map(|broker| broker.0) == broker
    });
    let values = found.iter().flat_map(|timeline| timeline.values.iter());
    values.map(|(_, value)| format!(" {value}")).collect()
}

/// The script as it stands, or that of a preset, as of a release.
fn script(text: &str) -> String {
    let Some(preset) = text.lines().find_map(|line| line.strip_prefix("preset ")) else {
        return text.to_owned();
    };
    let (id, release) = preset.split_once(" as of ").expect("a preset and a release");
    set_release(presets::find(id).expect("it is there").script(), release)
}

#[test]
fn cases_are_as_written() {
    let cases = include_str!("cases.txt").split("\n\n").map(|case| {
        let mut parts = case.split("--- ");
        let text = parts.next().expect("a script");
        let compiled = compile(&script(text));
        let plan = compiled.plan.unwrap_or_else(|| panic!("{text}{:?}", compiled.diagnostics));
        let mut run = Run::checking(plan.schedule.clone(), Recording::default());
        run.finish();
        assert_eq!(run.violations(), [], "{text}");
        for verdict in expect::check(&plan.expectations, &run) {
            assert!(verdict.held, "{text}{}, but {}", verdict.text, verdict.found);
        }
        let metrics = parts.filter_map(|part| part.lines().next()?.split(':').next());
        let line = |metric| format!("--- {metric}:{}\n", values(&plan, &run, metric));
        text.trim_end().to_owned() + "\n" + &metrics.map(line).collect::<String>()
    });
    expect_file!["cases.txt"].assert_eq(&cases.collect::<Vec<_>>().join("\n"));
}
