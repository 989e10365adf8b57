//! What groups committed, were assigned and processed, in the shape of a recording.

use crate::actual::name_of;
use crate::case::{Scenario, StepAction};
use crate::compare::entries;
use crate::read_back::{events, producer_answers, value_name};
use crate::schedule::CasePlan;
use highwater_protocol::group::{
    GroupId, GroupProtocol, OFFSETS_TOPIC, assignments, committed_offsets,
};
use highwater_protocol::transaction::Ending;
use highwater_protocol::{Event, Offset, PartitionId, RecordBatch, Time};
use highwater_sim::schedule::ConsumerSpec;
use highwater_sim::{ClusterView, Run, TraceEvent};
use serde_json::{Map, Value, json};
use std::collections::BTreeMap;

/// A record that a member has processed.
struct Processed {
    consumer: u16,
    /// How many processes of the member had ended before.
    process: usize,
    time: Time,
    partition: u16,
    offset: Offset,
    value: String,
}

/// Adds the sections of a scenario with members, and shortens the others as the recorder does.
pub(crate) fn add_sections(run: &Run, plan: &CasePlan, scenario: &Scenario, sections: &mut Value) {
    let views: Vec<ClusterView> =
        plan.step_times.iter().filter_map(|at| run.view_at(*at)).collect();
    let processed = processed(run, plan, &views);
    let mut groups: Vec<(GroupId, &str)> = plan.schedule.groups().collect();
    groups.sort_by_key(|(_, name)| *name);
    let described = scenario.steps.iter().zip(&views).enumerate();
    let described =
        described.filter(|(_, (step, _))| matches!(step.action, StepAction::DescribeGroups));
    let results = described.flat_map(|(step, (_, view))| {
        let processed = &processed;
        groups.iter().map(move |group| describe(run, plan, (step, view), *group, processed))
    });
    sections["group_results"] = results.collect();
    let members = (0..).zip(&plan.schedule.consumers).filter(|(_, spec)| spec.group().is_some());
    let member = |(index, spec): (u16, &ConsumerSpec)| {
        let own = processed.iter().filter(|record| record.consumer == index);
        json!({
            "member": spec.name, "processed": ranges(own.collect()),
            "transactions": transactions(run, index),
        })
    };
    sections["member_results"] = members.map(member).collect();
    sections["group_totals"] = groups.iter().map(|group| totals(run, *group, &processed)).collect();

    let is_data =
        |entry: &&Value| !entry["partition"].as_str().unwrap_or("").starts_with(OFFSETS_TOPIC);
    let anew = logs_started_anew(run, plan);
    let truncations = entries(&sections["truncations"]).iter().filter(is_data);
    sections["truncations"] = truncations.filter(|it| !anew.contains(it)).cloned().collect();
    let shorten = |log: &Value| {
        let mut log = log.clone();
        log["values"] =
            json!(value_ranges(entries(&log["values"]).iter().filter_map(Value::as_str)));
        log
    };
    sections["final_logs"] =
        entries(&sections["final_logs"]).iter().filter(is_data).map(shorten).collect();
}

/// How the transactions of a member's output ended. A process that is killed reports nothing, and
/// a fatal error allows no abort.
fn transactions(run: &Run, member: u16) -> Vec<&'static str> {
    let Some(output) = run.schedule().output_of(member) else { return Vec::new() };
    let mut aborts = false;
    let outcome = |(_, event)| match event {
        Event::TransactionFailed { is_fatal, .. } => {
            aborts = !is_fatal;
            None
        }
        Event::TransactionEnded { ending: Ending::Committed, .. } => Some("committed"),
        Event::TransactionEnded { .. } => std::mem::take(&mut aborts).then_some("aborted"),
        _ => None,
    };
    events(run, run.producer_node(output)).filter_map(outcome).collect()
}

/// Truncations to beyond the log end, of followers that retention has passed. A recording doesn't
/// list them: it shows them in `segment_files`.
fn logs_started_anew(run: &Run, plan: &CasePlan) -> Vec<Value> {
    let anew = run.trace().facts.iter().filter_map(|(_, fact)| {
        let TraceEvent::Node(Event::Truncated { partition, to, .. }) = fact.event else {
            return None;
        };
        let before = run.view_at(Time(fact.time.0.saturating_sub(1)))?;
        let broker = before.brokers.iter().find(|it| it.broker == fact.node)?;
        let replica = broker.replicas.iter().find(|it| it.partition == partition)?;
        let name = name_of(plan, before.metadata.partition(partition)?);
        let entry = json!({ "partition": name, "broker": fact.node.0, "to_offset": to });
        (replica.log_end_offset < to).then_some(entry)
    });
    anew.collect()
}

/// A library, Java's exception, and the type of the error that the library returns in its place.
const ERRORS: [(&str, &str, &str); 5] = [
    ("librdkafka", "OutOfOrderSequenceException", "OUT_OF_ORDER_SEQUENCE_NUMBER"),
    ("librdkafka", "FatalException", "_FATAL"),
    ("sarama", "NetworkException", "errors.errorString"),
    ("sarama", "NotEnoughReplicasException", "sarama.KError"),
    ("kafka-go", "NotEnoughReplicasException", "kafka.Error"),
];

pub(crate) fn name_errors_as_libraries_do(plan: &CasePlan, results: &mut Value) {
    for result in results.as_array_mut().into_iter().flatten() {
        let producer = plan.schedule.producers.iter().find(|it| result["producer"] == it.name);
        let library = producer.map(|it| it.config.client);
        let row =
            ERRORS.iter().find(|(of, java, _)| Some(*of) == library && result["result"] == *java);
        if let Some((.., own)) = row {
            result["result"] = json!(own);
        }
    }
}

/// Every record that a member has processed. Its value is found in the logs at some step, or among
/// the records that retention has deleted.
fn processed(run: &Run, plan: &CasePlan, views: &[ClusterView]) -> Vec<Processed> {
    let replicas = views.iter().flat_map(|view| &view.brokers).flat_map(|broker| &broker.replicas);
    let batches = replicas.flat_map(|own| own.records.iter().map(|batch| (own.partition, *batch)));
    let batches: Vec<(PartitionId, RecordBatch)> =
        batches.chain(run.expired().iter().copied()).collect();
    let mut all = Vec::new();
    for consumer in 0..plan.schedule.consumers.len() {
        let node = run.consumer_node(consumer);
        let facts = run.trace().facts.iter().map(|(_, fact)| fact);
        let ends = facts.filter(|fact| fact.node == node && fact.event.name() == "process_down");
        let ends: Vec<Time> = ends.map(|fact| fact.time).collect();
        for (time, event) in events(run, node) {
            let Event::Processed { partition, first, count, leader_epoch } = event else {
                continue;
            };
            for offset in (first..first + count).map(Offset::from) {
                let holds = |(id, batch): &&(PartitionId, RecordBatch)| {
                    (*id, batch.leader_epoch) == (partition, leader_epoch)
                        && (batch.base_offset..batch.next_offset()).contains(&offset)
                };
                let batch = batches.iter().find(holds).map(|(_, batch)| batch);
                all.push(Processed {
                    consumer: consumer as u16,
                    process: ends.partition_point(|end| *end < time),
                    time,
                    partition: run.history().partitions[usize::from(partition.0)].index,
                    offset,
                    value: match batch {
                        Some(batch) if batch.kind.is_data() => value_name(run, plan, batch, offset),
                        Some(_) => "<binary>".into(),
                        None => "?".into(),
                    },
                });
            }
        }
    }
    all
}

/// What the cluster would say of a group at a step, and how much its members have processed.
fn describe(
    run: &Run,
    plan: &CasePlan,
    (step, view): (usize, &ClusterView),
    (id, name): (GroupId, &str),
    processed: &[Processed],
) -> Value {
    let history = &run.history().groups[usize::from(id.0)];
    let coordinator = history.offsets_partition.and_then(|it| view.metadata.partition(it)?.leader);
    let broker = view.brokers.iter().find(|broker| Some(broker.broker) == coordinator);
    let mut replicas = broker.into_iter().flat_map(|broker| &broker.replicas);
    let replica = replicas.find(|replica| Some(replica.partition) == history.offsets_partition);
    let mut committed = Map::new();
    for commit in
        replica.map_or(Vec::new(), |it| committed_offsets(&it.records, it.high_watermark, id))
    {
        let partition = view.metadata.partition(commit.partition).expect("it was read");
        committed.insert(name_of(plan, partition), json!([commit.offset, commit.leader_epoch]));
    }
    let (mut owners, mut counts) = (Map::new(), Map::new());
    let assigned = replica.map_or(Vec::new(), |it| assignments(&it.records, it.high_watermark, id));
    for (index, spec) in plan.schedule.members(id) {
        let own = assigned.iter().filter(|(it, _)| it.consumer == run.consumer_node(index.into()));
        let held = own.flat_map(|(_, partitions)| partitions);
        let held: Vec<u16> =
            held.map(|id| run.history().partitions[usize::from(id.0)].index).collect();
        owners.extend((!held.is_empty()).then(|| (client_id(plan, id, spec), json!(held))));
        let count =
            processed.iter().filter(|it| it.consumer == index && it.time <= view.time).count();
        counts.extend((count > 0).then(|| (spec.name.clone(), json!(count))));
    }
    json!({
        "step": step, "group": name, "coordinator": coordinator.map(|broker| broker.0),
        "owners": owners, "committed": committed, "processed": counts,
    })
}

/// The name under which Kafka lists a member. In the classic protocol, the successor of a static
/// member inherits it.
fn client_id(plan: &CasePlan, group: GroupId, member: &ConsumerSpec) -> String {
    let instance = &member.config.group_instance_id;
    let inherits = instance.is_some() && member.config.group_protocol == GroupProtocol::Classic;
    let all = plan.schedule.members(group).map(|(_, spec)| spec);
    let namesakes = all.filter(|spec| inherits && spec.config.group_instance_id == *instance);
    namesakes.min_by_key(|spec| spec.start).unwrap_or(member).name.clone()
}

/// Whether a value is the next one of the same producer.
fn follows(value: &str, before: &str) -> bool {
    let number =
        before.rsplit_once('-').and_then(|(name, it)| Some((name, it.parse::<u64>().ok()?)));
    number.is_some_and(|(producer, number)| value == format!("{producer}-{}", number + 1))
}

/// `p-0`, `p-1`, `p-2`, `p-7` as `p-0..p-2`, `p-7`.
fn value_ranges<'a>(values: impl Iterator<Item = &'a str>) -> Vec<String> {
    let values: Vec<&str> = values.collect();
    let range = |range: &[&str]| match range {
        [first, .., last] => format!("{first}..{last}"),
        one => one[0].to_owned(),
    };
    values.chunk_by(|before, value| follows(value, before)).map(range).collect()
}

/// By partition. A range ends where offsets or values jump, and where the member starts again.
fn ranges(mut records: Vec<&Processed>) -> Vec<Value> {
    records.sort_by_key(|record| record.partition);
    let goes_on = |one: &&Processed, next: &&Processed| {
        (one.partition, one.process, one.offset + 1) == (next.partition, next.process, next.offset)
            && follows(&next.value, &one.value)
    };
    let range = |range: &[&Processed]| {
        let (first, last) = (range[0], range[range.len() - 1]);
        json!({
            "partition": first.partition, "first_offset": first.offset, "last_offset": last.offset,
            "first_value": first.value, "last_value": last.value,
        })
    };
    records.chunk_by(goes_on).map(range).collect()
}

/// The two counts are the ledger's own, so that the account is held against the real one too.
fn totals(run: &Run, (id, name): (GroupId, &str), processed: &[Processed]) -> Value {
    let schedule = run.schedule();
    let mut times: BTreeMap<&str, u32> = BTreeMap::new();
    let is_own = |it: &&Processed| schedule.consumers[usize::from(it.consumer)].group() == Some(id);
    processed.iter().filter(is_own).for_each(|it| *times.entry(&it.value).or_default() += 1);
    let mut acknowledged = Vec::new();
    let producers = schedule.producers.iter().enumerate();
    for (index, spec) in producers.filter(|(_, spec)| spec.config.input.is_none()) {
        let answers = producer_answers(run, run.producer_node(index)).into_iter();
        let ok = answers.filter(|answer| answer.error.is_none());
        acknowledged.extend(ok.map(|answer| format!("{}-{}", spec.name, answer.value)));
    }
    let with = |is_wanted: fn(u32) -> bool| {
        let values = acknowledged.iter().map(String::as_str);
        value_ranges(values.filter(|value| is_wanted(times.get(value).copied().unwrap_or(0))))
    };
    let sums = run.outcome().groups[usize::from(id.0)];
    json!({
        "group": name, "processed": sums.processed, "repeats": sums.repeated,
        "repeated": with(|times| times > 1), "never_processed": with(|times| times == 0),
    })
}

/// What is compared of a recorded description of a group: what the cluster could say, and who has
/// which partitions unless a rebalance is under way.
pub(crate) fn comparable(recorded: &Value) -> Vec<(&'static str, Value)> {
    let mut fields: Vec<(&str, Value)> = Vec::new();
    for key in ["step", "group", "coordinator", "committed", "processed"] {
        fields.extend(recorded.get(key).map(|value| (key, value.clone())));
    }
    if recorded["state"] == "Stable" || recorded["state"] == "Empty" {
        let members = entries(&recorded["members"]).iter();
        let owners = members.filter(|member| !entries(&member["partitions"]).is_empty());
        let owner = |it: &Value| {
            (it["member"].as_str().unwrap_or("?").to_owned(), it["partitions"].clone())
        };
        fields.push(("owners", Value::Object(owners.map(owner).collect())));
    }
    fields
}
