//! What became of commits and aborts, and the last stable offsets, in the shape of a recording.

use crate::case::{Case, StepAction};
use crate::compare::entries;
use crate::read_back::{events, exception};
use crate::schedule::CasePlan;
use highwater_protocol::internal::TRANSACTIONS_TOPIC;
use highwater_protocol::transaction::BlockingCall;
use highwater_protocol::{ErrorCode, Event};
use highwater_scenario::Names;
use highwater_sim::Run;
use serde_json::{Value, json};

/// Adds the sections of a scenario with transactions. A recording has no coordinator's log.
pub(crate) fn add_sections(run: &Run, plan: &CasePlan, case: &Case, sections: &mut Value) {
    let mut results: Vec<Value> =
        (0..plan.schedule.producers.len()).flat_map(|it| results(run, plan, case, it)).collect();
    results.sort_by_key(|result| result["step"].as_u64());
    sections["transaction_results"] = results.into();
    let steps = case.scenario.steps.iter().zip(&plan.step_times).enumerate();
    let offsets = steps.filter_map(|(step, (own, time))| {
        let StepAction::LastStableOffset { topic, partition } = &own.action else { return None };
        let id = Names::new(&plan.schedule)
            .find_partition(run.history(), &format!("{topic}/{partition}"))?;
        let offset = run.history().last_stable(id)?.at(*time);
        Some(json!({ "step": step, "partition": format!("{topic}-{partition}"), "offset": offset }))
    });
    sections["stable_offsets"] = offsets.collect();
    let is_data =
        |entry: &&Value| !entry["partition"].as_str().unwrap_or("").starts_with(TRANSACTIONS_TOPIC);
    for name in ["truncations", "final_logs"] {
        sections[name] = entries(&sections[name]).iter().filter(is_data).cloned().collect();
    }
}

/// A commit throws the first error of its transaction. An abort throws only a fatal one, and after
/// that so does every call. A call that has timed out keeps its result until it is repeated.
fn results(run: &Run, plan: &CasePlan, case: &Case, index: usize) -> Vec<Value> {
    let name = &plan.schedule.producers[index].name;
    let mut events = events(run, run.producer_node(index)).map(|(_, event)| event);
    let (mut results, mut fatal) = (Vec::new(), None);
    let (mut first, mut has_ended, mut to_repeat) = (None, false, None);
    for (step, own) in case.scenario.steps.iter().enumerate() {
        let wanted = match &own.action {
            StepAction::CommitTransaction { producer } if producer == name => BlockingCall::Commit,
            StepAction::AbortTransaction { producer } if producer == name => BlockingCall::Abort,
            _ => continue,
        };
        let (mut thrown, is_in_turn) = (None, to_repeat.is_none_or(|call| call == wanted));
        while thrown.is_none() && !(is_in_turn && (has_ended || fatal.is_some())) {
            match events.next() {
                Some(Event::TransactionFailed { error, is_fatal: true }) => fatal = Some(error),
                Some(Event::TransactionFailed { error, .. }) => first = first.or(Some(error)),
                Some(Event::TransactionCallFailed { call, error }) if call == wanted => {
                    thrown = Some(exception(error))
                }
                Some(event) => has_ended |= matches!(event, Event::TransactionEnded { .. }),
                None => break,
            }
        }
        to_repeat = to_repeat.or(Some(wanted)).filter(|_| thrown.is_some());
        let result = thrown.unwrap_or_else(|| {
            let abortable = first.take().filter(|_| wanted == BlockingCall::Commit);
            match (abortable, fatal, std::mem::take(&mut has_ended)) {
                (Some(error), ..) => abortable_exception(error, case),
                // Before 2.5, an expired batch is fatal, with no class of its own.
                (_, Some(ErrorCode::RequestTimedOut), _) => "KafkaException".to_owned(),
                (_, Some(error), _) => exception(error),
                (.., true) => exception(ErrorCode::None),
                (.., false) => "pending".to_owned(),
            }
        });
        results.push(json!({ "step": step, "producer": name, "result": result }));
    }
    results
}

/// Since 4.1, Java's producer wraps the errors that an application might otherwise retry.
fn abortable_exception(error: ErrorCode, case: &Case) -> String {
    let version = case.expected["kafka_version"].as_str().unwrap_or_default();
    let wraps = version.split('.').filter_map(|part| part.parse::<u32>().ok()).ge([4, 1]);
    match wraps && (error.is_retriable() || error == ErrorCode::InvalidTxnState) {
        true => "TransactionAbortableException".to_owned(),
        false => exception(error),
    }
}
