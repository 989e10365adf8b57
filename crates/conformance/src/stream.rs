//! What holds of all records of a scenario with a `stream`, as the recorder folds it.

use crate::compare::entries;
use crate::read_back::{RecordAnswer, exception, producer_answers};
use crate::schedule::CasePlan;
use highwater_sim::Run;
use serde_json::{Value, json};
use std::collections::BTreeSet;

/// What holds of all records that were sent. As in recordings, what is said of "the log" is said of
/// the longest of all, the first in the list if there are several.
pub(crate) fn facts(run: &Run, plan: &CasePlan, logs: &[Value]) -> Value {
    let mut errors = BTreeSet::new();
    let mut acked = Vec::new();
    let mut sent = 0;
    for (index, producer) in plan.schedule.producers.iter().enumerate() {
        for RecordAnswer { value, error, .. } in producer_answers(run, run.producer_node(index)) {
            sent += 1;
            if error.is_none() {
                acked.push(format!("{}-{value}", producer.name));
            } else {
                errors.insert(exception(error));
            }
        }
    }
    let longest = logs.iter().map(|log| log["leo"].as_i64()).max();
    let log = logs.iter().find(|log| Some(log["leo"].as_i64()) == longest).unwrap_or(&Value::Null);
    let values: Vec<&str> = entries(&log["values"]).iter().filter_map(Value::as_str).collect();
    let held: BTreeSet<&str> = values.iter().copied().collect();
    let number = |value: &&str| value.rsplit_once('-').and_then(|(_, seq)| seq.parse().ok());
    let sequence: Vec<u64> = values.iter().filter_map(number).collect();
    let missing = acked.iter().filter(|value| !held.contains(value.as_str()));
    let epochs: Vec<&Value> = entries(&log["segments"]).iter().map(|part| &part[2]).collect();
    let same =
        |pair: &[Value]| ["values", "segments"].iter().all(|key| pair[0][key] == pair[1][key]);
    json!({
        "sent": sent,
        "acked": acked.len(),
        "errors": errors,
        "acked_missing_from_log": missing.count(),
        "duplicates_in_log": values.len() - held.len(),
        // The values of a producer stand in the order of sending.
        "in_order": sequence.is_sorted(),
        "epochs_in_log": epochs,
        "logs_identical": logs.windows(2).all(same),
    })
}
