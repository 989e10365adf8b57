//! What the cluster's own metadata say, and how much of it a report has.

use crate::{folder, text};
use highwater_incident::IncidentReport;
use serde_json::Value;
use std::collections::BTreeMap;

/// For each partition, its leaders and sorted ISRs in order.
pub(crate) type States = BTreeMap<String, Vec<(i64, Vec<i64>)>>;

pub(crate) fn json(case: &str) -> Value {
    serde_json::from_str(&text(&folder(case).join("truth.json"))).expect("it is JSON")
}

pub(crate) fn states(case: &str) -> States {
    let number = |value: &Value| value.as_i64().expect("a number");
    let list = |value: &Value| value.as_array().expect("a list").clone();
    let state = |it: &Value| (number(&it["leader"]), list(&it["isr"]).iter().map(number).collect());
    let truth = json(case);
    let all = truth["changes"].as_object().expect("an object").iter();
    all.map(|(name, states)| (name.clone(), list(states).iter().map(state).collect())).collect()
}

pub(crate) fn reported(report: &IncidentReport) -> States {
    let mut all = States::new();
    for state in report.changes.iter().map(|it| &it.change.registration) {
        let mut isr: Vec<i64> = state.isr.iter().map(|id| i64::from(*id)).collect();
        isr.sort_unstable();
        let own = all.entry(format!("{}-{}", state.topic, state.partition)).or_default();
        own.push((state.leader.into(), isr));
        own.dedup();
    }
    all
}

/// How many of the true states a report has, and how many there are.
///
/// # Panics
/// If it has a state that never was, or one out of order.
pub(crate) fn found(case: &str, what: &str, report: &IncidentReport) -> (usize, usize) {
    let (truth, reported) = (states(case), reported(report));
    for (name, states) in &reported {
        let mut rest = truth[name].iter();
        let is_true = states.iter().all(|state| rest.any(|it| it == state));
        assert!(is_true, "{case}, {what}, {name}: {states:?} is no part of {:?}", truth[name]);
    }
    let count = |all: &States| all.values().map(Vec::len).sum();
    (count(&reported), count(&truth))
}
