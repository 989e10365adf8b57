//! The simulator's metrics, against what real brokers answered over JMX once a second.

use highwater_conformance::{Case, cases_in, play_schedule};
use highwater_protocol::{NodeId, Time};
use highwater_scenario::Plan;
use highwater_series::metrics;
use highwater_sim::{Run, Series};
use serde_json::Value;
use std::ops::RangeInclusive;
use std::path::Path;

const METRICS: [&str; 4] = [
    "UnderReplicatedPartitions",
    "UnderMinIsrPartitionCount",
    "IsrShrinksPerSec",
    "IsrExpandsPerSec",
];

/// Time 0 of a recording in the simulator, in milliseconds.
const ORIGIN: u64 = 3_000;

/// By so many milliseconds a change may be early or late. A leader looks for lagging followers at
/// that interval, with a phase that is chance.
const SLACK: u64 = 1_500;

fn simulated(case: &Case, seed: u64) -> (Plan, Run) {
    // The table of metrics depends on the plan's release.
    let mut plan = highwater_scenario::compile("kafka 4.3\ntopic t").plan.expect("a valid script");
    play_schedule(case, seed, |schedule| plan.schedule = schedule.clone())
        .expect("it can be played");
    let mut run = Run::new(plan.schedule.clone());
    run.finish();
    (plan, run)
}

/// So many changes of an ISR are in the controller's log, and not in a leader's count. Kafka counts
/// a change when the controller's response arrives, unless the new metadata has arrived first
/// (`Partition.submitAlterPartition`). The simulator counts every change.
const MISSED: [(&str, u64, &str, i64); 6] = [
    ("mx1-", 1, "IsrExpandsPerSec", 1),
    ("mx2-", 1, "IsrShrinksPerSec", 1),
    ("mx3-", 1, "IsrShrinksPerSec", 1),
    ("mx4-", 2, "IsrShrinksPerSec", 1),
    ("t3-", 1, "IsrShrinksPerSec", 2),
    ("t3-", 1, "IsrExpandsPerSec", 1),
];

/// In this case the leader's disk is slow, and its JMX showed a shrink so many milliseconds after
/// the controller's log. The simulator's metrics follow that log.
const LATE: (&str, u64) = ("t9-", 4_000);

/// Whether a series has one of these values at about that time of a recording.
fn is_near(series: &Series, values: RangeInclusive<i64>, millis: u64, late: u64) -> bool {
    let [from, to] = [(ORIGIN + millis).saturating_sub(late), ORIGIN + millis + SLACK]
        .map(|it| Time(it * 1_000));
    let changes = series.iter().filter(|(time, _)| (from..to).contains(time)).map(|it| it.1);
    changes.chain(series.at(from)).any(|value| values.contains(&value))
}

/// Each value of a sample that the simulator doesn't have.
fn differences(case: &Case, samples: &[Value], seed: u64) -> Vec<String> {
    let (plan, run) = simulated(case, seed);
    let (id, timelines, mut found) = (&case.id, metrics::all(&plan, &run), Vec::new());
    let late = if id.starts_with(LATE.0) { LATE.1 } else { SLACK };
    for (sample, name) in samples.iter().flat_map(|it| METRICS.map(|name| (it, name))) {
        let [millis, broker] = ["t_ms", "broker"].map(|it| sample[it].as_u64().expect("a number"));
        // A broker that starts answers before it has all of its metrics.
        let Some(real) = sample[name].as_i64() else { continue };
        let missed =
            MISSED.iter().find(|it| id.starts_with(it.0) && (it.1, it.2) == (broker, name));
        let values = real..=real + missed.map_or(0, |it| it.3);
        let mut own = timelines.iter().filter(|it| it.broker == Some(NodeId(broker as u16)));
        let own = own.find(|it| it.metric.mbean().ends_with(&format!("={name}")));
        if !own.map_or(real == 0, |it| is_near(&it.values, values, millis, late)) {
            found.push(format!("{id}, seed {seed}: {name} of {broker} was {real} at {millis} ms"));
        }
    }
    found
}

fn samples(folder: &Path) -> Vec<Value> {
    let trace = std::fs::read_to_string(folder.join("trace.jsonl")).unwrap_or_default();
    let lines = trace.lines().filter(|line| line.contains("\"metrics\""));
    lines.map(|line| serde_json::from_str(line).expect("JSON")).collect()
}

#[test]
fn metrics_agree_with_the_jmx_of_real_brokers() {
    let (mut cases, mut values, mut above_zero, mut wrong) = (0, 0, [0; METRICS.len()], Vec::new());
    for folder in cases_in(&Path::new(env!("CARGO_MANIFEST_DIR")).join("../conformance/cases"))
        .expect("cases")
    {
        let (case, samples) = (Case::read(&folder).expect("the case"), samples(&folder));
        if samples.is_empty() {
            continue;
        }
        cases += 1;
        for (name, count) in METRICS.into_iter().zip(&mut above_zero) {
            values += samples.iter().filter(|it| it[name].is_i64()).count();
            *count += samples.iter().filter(|it| it[name].as_i64() > Some(0)).count();
        }
        wrong.extend((1..=4).flat_map(|seed| differences(&case, &samples, seed)));
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    assert!(above_zero.iter().all(|count| *count > 20), "{above_zero:?}");
    // The figures of docs/reference/evidence.md.
    assert_eq!((cases, values), (12, 3_456));
}
