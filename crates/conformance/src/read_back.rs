//! Responses that clients got and records that they read, found in the run.

use crate::case::{Scenario, StepAction};
use crate::schedule::{AdminCall, CasePlan, Sent};
use crate::script;
use highwater_protocol::message::IsolationLevel;
use highwater_protocol::transaction::Decision;
use highwater_protocol::{
    Acks, BatchKind, ErrorCode, Event, Micros, NodeId, PartitionId, RecordBatch, Time,
};
use highwater_sim::schedule::ProducerSpec;
use highwater_sim::{Fact, Run, TraceEvent};
use serde_json::{Value, json};

/// The class of Kafka's exception for an error code; `ok` for none.
pub(crate) fn exception(error: ErrorCode) -> String {
    match error {
        ErrorCode::None => return "ok".into(),
        ErrorCode::RequestTimedOut => return "TimeoutException".into(),
        ErrorCode::MessageTooLarge => return "RecordTooLargeException".into(),
        ErrorCode::NetworkException => return "NetworkException".into(),
        ErrorCode::OutOfOrderSequenceNumber => return "OutOfOrderSequenceException".into(),
        ErrorCode::InvalidProducerIdMapping => return "InvalidPidMappingException".into(),
        ErrorCode::InvalidConfig => return "InvalidConfigurationException".into(),
        ErrorCode::UnknownServerError => return "UnknownServerException".into(),
        _ => {}
    }
    let words = error.name().split('_').map(|word| {
        let (first, rest) = word.split_at(1);
        format!("{first}{}", rest.to_lowercase())
    });
    format!("{}Exception", words.collect::<String>())
}

pub(crate) fn events(run: &Run, node: NodeId) -> impl Iterator<Item = (Time, Event)> {
    run.trace().facts.iter().filter_map(move |(_, fact): &(_, Fact)| match fact.event {
        TraceEvent::Node(event) if fact.node == node => Some((fact.time, event)),
        _ => None,
    })
}

/// The response to one produced record.
pub(crate) struct RecordAnswer {
    pub value: u64,
    pub time: Time,
    pub error: ErrorCode,
    pub partition: PartitionId,
}

/// What a recording says about one produced record.
struct RecordResult {
    value: u64,
    /// `ok`, or the class of the exception.
    result: String,
    /// `None` if the record failed or isn't in a log; -1 with acks=0.
    offset: Option<i64>,
}

impl RecordResult {
    /// Whether `next` has the next value, the same result and, if there is one, the next offset.
    fn continues_with(&self, next: &RecordResult) -> bool {
        let offset = self.offset.map(|offset| if offset < 0 { -1 } else { offset + 1 });
        next.value == self.value + 1 && next.result == self.result && next.offset == offset
    }
}

/// The responses to the records of each `produce` step, as runs with the same result. They are
/// grouped by producer, as in recordings.
pub(crate) fn produce_results(run: &Run, plan: &CasePlan, scenario: &Scenario) -> Vec<Value> {
    let mut results = Vec::new();
    for (index, ProducerSpec { name, config, .. }) in plan.schedule.producers.iter().enumerate() {
        let node = run.producer_node(index);
        let answers = producer_answers(run, node);
        let mut next = 0;
        for (step, action) in scenario.steps.iter().enumerate() {
            let count = match &action.action {
                StepAction::Produce(produce) if produce.producer == *name => produce.count,
                _ => continue,
            };
            let values = next..next + u64::from(count);
            next = values.end;
            let outcome = |&RecordAnswer { value, time, error, partition }: &RecordAnswer| {
                let offset = match error.is_none() {
                    true if config.acks == Acks::None => Some(-1),
                    true => offset_of(run, time, partition, node, value),
                    false => None,
                };
                RecordResult { value, result: exception(error), offset }
            };
            let own = answers.iter().filter(|answer| values.contains(&answer.value));
            let outcomes: Vec<RecordResult> = own.map(outcome).collect();
            let same = outcomes.chunk_by(RecordResult::continues_with);
            results.extend(same.map(|same| {
                let (first, last) = (&same[0], &same[same.len() - 1]);
                json!({
                    "step": step, "producer": name, "result": first.result,
                    "first_seq": first.value, "last_seq": last.value,
                    "first_offset": first.offset, "last_offset": last.offset,
                })
            }));
        }
    }
    results
}

pub(crate) fn producer_answers(run: &Run, node: NodeId) -> Vec<RecordAnswer> {
    let mut given = Vec::new();
    for (time, event) in events(run, node) {
        let (partition, first, count, error) = match event {
            Event::Acknowledged { partition, first, count, .. } => {
                (partition, first, count, ErrorCode::None)
            }
            Event::Refused { partition, first, count, error } => (partition, first, count, error),
            _ => continue,
        };
        let values = first..first + u64::from(count);
        given.extend(values.map(|value| RecordAnswer { value, time, error, partition }));
    }
    given.sort_by_key(|given| given.value);
    given
}

/// A record's offset in the leader's log at the time its producer got the response.
fn offset_of(
    run: &Run,
    time: Time,
    partition: PartitionId,
    producer: NodeId,
    value: u64,
) -> Option<i64> {
    let view = run.view_at(time)?;
    let mut found = None;
    for replica in view.brokers.iter().flat_map(|broker| &broker.replicas) {
        if replica.partition != partition {
            continue;
        }
        for batch in replica.records.iter() {
            let values = batch.first_value..batch.first_value + u64::from(batch.count);
            if batch.producer == producer && values.contains(&value) {
                let offset = batch.base_offset + (value - batch.first_value) as i64;
                if replica.is_leader || found.is_none() {
                    found = Some(offset);
                }
            }
        }
    }
    found
}

/// The name of a record's value: `<producer>-<seq>`, for a member's output `<producer>:<input>`, or
/// a marker with its producer epoch.
pub(crate) fn value_name(run: &Run, plan: &CasePlan, batch: &RecordBatch, offset: i64) -> String {
    if let BatchKind::Marker(decision) = batch.kind {
        let word = if decision == Decision::Commit { "commit" } else { "abort" };
        return format!("<{word} {}>", batch.producer_epoch);
    }
    let value = batch.first_value + (offset - batch.base_offset) as u64;
    let Some(index) = run.producer_index(batch.producer) else { return format!("?-{value}") };
    let ProducerSpec { name, config, .. } = &plan.schedule.producers[index];
    match config.input {
        Some(member) => {
            let input = input_name(run, plan, run.consumer_node(member.into()), value);
            format!("{name}:{}", input.as_deref().unwrap_or("?"))
        }
        None => format!("{name}-{value}"),
    }
}

/// The value of the record that a member processed after `skipped` others.
fn input_name(run: &Run, plan: &CasePlan, member: NodeId, mut skipped: u64) -> Option<String> {
    for (time, event) in events(run, member) {
        let Event::Processed { partition, first, count, leader_epoch } = event else { continue };
        if let Some(rest) = skipped.checked_sub(count.into()) {
            skipped = rest;
            continue;
        }
        let (view, offset) = (run.view_at(time)?, i64::from(first) + skipped as i64);
        let replicas = view.brokers.iter().flat_map(|broker| &broker.replicas);
        let mut batches =
            replicas.filter(|it| it.partition == partition).flat_map(|it| it.records.iter());
        let batch = batches.find(|it| {
            it.leader_epoch == leader_epoch && (it.base_offset..it.next_offset()).contains(&offset)
        })?;
        return Some(value_name(run, plan, batch, offset));
    }
    None
}

pub(crate) fn consume_results(run: &Run, plan: &CasePlan, scenario: &Scenario) -> Vec<Value> {
    let mut results = Vec::new();
    for (step, action) in scenario.steps.iter().enumerate() {
        let StepAction::Consume(reading) = &action.action else { continue };
        let reader = script::reader(reading);
        let mut readers = plan.schedule.consumers.iter();
        let index = readers.position(|consumer| consumer.name == reader).expect("it has a line");
        let from = plan.step_times[step];
        let until = from + Micros::from_millis(reading.duration_ms);
        let mut records = Vec::new();
        let mut error = None;
        for (time, event) in events(run, run.consumer_node(index)) {
            // A position that has failed fails every later call, until the application seeks.
            if let (Event::ConsumerFailed { error: code, .. }, true) = (event, time <= until) {
                error = Some(exception(code));
            }
            if time < from || time > until {
                continue;
            }
            if let Event::Consumed { partition, position, count } = event {
                let isolation = plan.schedule.consumers[index].config.isolation_level;
                let readable = readable(run, plan, (time, partition), position, isolation);
                records
                    .extend_from_slice(&readable[readable.len().saturating_sub(count as usize)..]);
            }
        }
        results.push(json!({
            "step": step, "consumer": reading.consumer, "records": records, "error": error,
        }));
    }
    results
}

/// The records below an offset that an application gets, with their values.
fn readable(
    run: &Run,
    plan: &CasePlan,
    (time, partition): (Time, PartitionId),
    end: i64,
    isolation: IsolationLevel,
) -> Vec<(i64, String)> {
    let Some(view) = run.view_at(time) else { return Vec::new() };
    let replicas = view.brokers.iter().flat_map(|broker| &broker.replicas);
    let mut holders: Vec<_> = replicas.filter(|r| r.partition == partition).collect();
    holders.sort_by_key(|replica| (!replica.is_leader, -replica.high_watermark));
    let Some(replica) = holders.first() else { return Vec::new() };
    let mut decision = replica.records.decider();
    let is_read = |batch: &&RecordBatch| {
        batch.kind.is_data()
            && (isolation == IsolationLevel::ReadUncommitted
                || decision(batch) != Some(Decision::Abort))
    };
    let values = replica.records.iter().filter(is_read).flat_map(|batch| {
        (batch.base_offset..batch.next_offset().min(end))
            .map(|offset| (offset, value_name(run, plan, batch, offset)))
    });
    values.collect()
}

/// The responses to each step's admin requests, in the order in which they were sent.
pub(crate) fn admin_answers(run: &Run, plan: &CasePlan) -> Vec<(usize, Vec<String>)> {
    let mut answers = events(run, run.admin_node()).filter_map(|(_, event)| match event {
        Event::AdminAnswered { error } => Some(exception(error)),
        _ => None,
    });
    let mut calls: Vec<_> = plan.admin_calls.iter().collect();
    calls.sort_by_key(|call| call.at);
    let answers_to = |call: &AdminCall| match call.outcome {
        Sent::Refused(exception) => vec![exception.to_string()],
        Sent::Requests(count) => answers.by_ref().take(count).collect(),
    };
    let steps: Vec<usize> = calls.iter().map(|call| call.step).collect();
    steps.into_iter().zip(calls.into_iter().map(answers_to)).collect()
}

pub(crate) fn admin_results(run: &Run, plan: &CasePlan, scenario: &Scenario) -> Vec<Value> {
    let mut answers = admin_answers(run, plan);
    answers.sort_by_key(|(step, _)| *step);
    let result = |(step, answers): (usize, Vec<String>)| {
        // Several settings of one step are several requests here. The first refusal counts.
        let refused = answers.iter().find(|answer| *answer != "ok").or(answers.last());
        let result = refused.map_or("no answer", String::as_str);
        let action = scenario.steps[step].action.admin_call();
        json!({ "step": step, "action": action, "result": result })
    };
    answers.into_iter().map(result).collect()
}
