//! What the simulator made of a scenario, in the shape of a recording.

use crate::case::{Case, Result, StepAction};
use crate::schedule::CasePlan;
use crate::{groups, read_back, starts, stream, throttles, transactions, zookeeper};
use highwater_protocol::broker::ReplicaView;
use highwater_protocol::metadata::{MetadataImage, PartitionRegistration};
use highwater_protocol::{ChangeCause, Event, LeaderRecoveryState, NodeId, PartitionId, Time};
use highwater_sim::{ClusterView, Process, Recording, Run, Schedule, TraceEvent};
use serde_json::{Value, json};
use std::collections::BTreeMap;

#[derive(Clone, Debug)]
pub struct Actual {
    /// The sections of `expected.json`. All of the controller's log after time 0 is there, and the
    /// creation of partitions; of `placement_samples`, the topics that steps create.
    pub sections: Value,
    /// When each of the metadata events happened.
    pub event_times: Vec<Time>,
}

/// Plays the scenario of `case`.
///
/// # Errors
/// If the scenario asks for something that the model does not know.
pub fn play(case: &Case, seed: u64) -> Result<Actual> {
    play_schedule(case, seed, |_| {})
}

/// Plays the scenario of `case` under other circumstances: `change` is given what is to be run.
///
/// # Errors
/// If the scenario asks for something that the model does not know.
pub fn play_schedule(case: &Case, seed: u64, change: impl FnOnce(&mut Schedule)) -> Result<Actual> {
    let mut plan = CasePlan::new(case, seed)?;
    change(&mut plan.schedule);
    let mut run = Run::recording(plan.schedule.clone(), Recording::Everything);
    run.finish();
    let end = run.view();
    let scenario = &case.scenario;
    let final_logs = final_logs(&run, &plan, &end, scenario.recorder.batches);
    let (event_times, mut events): (_, Vec<Value>) =
        metadata_events(&run, &plan, case).into_iter().unzip();
    if scenario.cluster.zookeeper.is_some() {
        zookeeper::show_as_logged(case, &mut events);
    }
    let mut sections = json!({
        "metadata_events": events,
        "snapshots": snapshots(&run, &plan),
        "produce_results": read_back::produce_results(&run, &plan, scenario),
        "consume_results": read_back::consume_results(&run, &plan, scenario),
        "admin_results": read_back::admin_results(&run, &plan, scenario),
        "truncations": truncations(&run, &plan, &end.metadata),
        "stream_facts": stream::facts(&run, &plan, &final_logs),
        "starts": starts::stages(&run, &plan, scenario),
        "final_logs": final_logs,
        "placement_samples": placements(&plan, scenario.topics.len(), &end.metadata),
    });
    if !scenario.members.is_empty() || case.expected["group_results"].is_array() {
        groups::add_sections(&run, &plan, scenario, &mut sections);
    }
    groups::name_errors_as_libraries_do(&plan, &mut sections["produce_results"]);
    if plan.schedule.has_transactions() {
        transactions::add_sections(&run, &plan, case, &mut sections);
    }
    Ok(Actual { sections, event_times })
}

fn ids(nodes: &[NodeId]) -> Vec<u16> {
    nodes.iter().map(|node| node.0).collect()
}

pub(crate) fn name_of(plan: &CasePlan, registration: &PartitionRegistration) -> String {
    let PartitionRegistration { topic, index, .. } = *registration;
    let number = plan.schedule.partition_numbers(topic)[usize::from(index)];
    format!("{}-{number}", highwater_scenario::Names::new(&plan.schedule).topic(topic))
}

fn partition_name(plan: &CasePlan, image: &MetadataImage, partition: PartitionId) -> String {
    image.partition(partition).map_or("?".into(), |registration| name_of(plan, registration))
}

fn registration_value(plan: &CasePlan, registration: &PartitionRegistration) -> Value {
    json!({
        "partition": name_of(plan, registration),
        "leader": registration.leader.map_or(-1, |leader| i32::from(leader.0)),
        "leader_epoch": registration.leader_epoch,
        "partition_epoch": registration.partition_epoch,
        "isr": ids(&registration.isr),
        "elr": ids(&registration.elr),
        "last_known_elr": ids(&registration.last_known_elr),
        "leader_recovery_state": match registration.leader_recovery_state {
            LeaderRecoveryState::Recovered => "recovered",
            LeaderRecoveryState::Recovering => "recovering",
        },
        "replicas": ids(&registration.replicas),
        "adding": ids(&registration.adding_replicas),
        "removing": ids(&registration.removing_replicas),
    })
}

fn metadata_events(run: &Run, plan: &CasePlan, case: &Case) -> Vec<(Time, Value)> {
    let mut changes: Vec<_> = run.history().partitions.iter().flat_map(|p| &p.changes).collect();
    changes.sort_by_key(|(_, fact, _)| *fact);
    let mut changes = changes.into_iter();
    let mut settings = settings(run, plan, case).into_iter();
    let mut brokers = BTreeMap::new();
    let start = plan.step_times.first().copied().unwrap_or(Time::ZERO);
    let mut events = Vec::new();
    for (_, fact) in &run.trace().facts {
        let TraceEvent::Node(event) = fact.event else { continue };
        let value = match event {
            Event::PartitionChanged { .. } => {
                let (_, _, change) = changes.next().expect("a change for each event");
                let created = change.cause == ChangeCause::TopicCreated;
                let mut value = registration_value(plan, &change.registration);
                value["type"] =
                    json!(if created { "partition_created" } else { "partition_change" });
                if !created {
                    value["cause"] = json!(change.cause.to_string());
                }
                Some(value)
            }
            Event::BrokerRegistered { broker } | Event::BrokerNodeCreated { broker } => {
                let new = registration("broker_registered", broker, plan.schedule.features.kraft);
                brokers.insert(broker, new.clone());
                Some(new)
            }
            Event::BrokerFenced { broker } | Event::BrokerNodeDeleted { broker } => {
                change(&mut brokers, broker, "fenced", true)
            }
            Event::BrokerUnfenced { broker } => change(&mut brokers, broker, "fenced", false),
            Event::BrokerInControlledShutdown { broker } => {
                change(&mut brokers, broker, "in_controlled_shutdown", true)
            }
            Event::ConfigChanged { resource, key } if throttles::is_key(key.name()) => {
                throttles::record(run, fact.time, resource, key)
            }
            Event::ConfigChanged { .. } if fact.time >= start => settings.next(),
            _ => None,
        };
        let created = value.as_ref().is_some_and(|v| v["type"] == "partition_created");
        if let (Some(value), true) = (value, fact.time >= start || created) {
            events.push((fact.time, value));
        }
    }
    events
}

fn registration(kind: &str, broker: NodeId, fenced: bool) -> Value {
    json!({ "type": kind, "broker": broker.0, "fenced": fenced, "in_controlled_shutdown": false })
}

/// Notes a change of a registration; nothing to tell if it changes nothing.
fn change(all: &mut BTreeMap<NodeId, Value>, broker: NodeId, key: &str, on: bool) -> Option<Value> {
    let state = all.entry(broker).or_insert_with(|| registration("", broker, false));
    if state[key] == on {
        return None;
    }
    state["type"] = json!("broker_change");
    state[key] = json!(on);
    Some(state.clone())
}

/// The settings that the steps change and that were not refused, in order.
fn settings(run: &Run, plan: &CasePlan, case: &Case) -> Vec<Value> {
    let mut settings = Vec::new();
    for (step, answers) in read_back::admin_answers(run, plan) {
        let StepAction::AlterTopicConfig { topic, config } = &case.scenario.steps[step].action
        else {
            continue;
        };
        for (i, (key, value)) in config.iter().enumerate() {
            if !throttles::is_key(key) && answers.get(i).is_none_or(|answer| answer == "ok") {
                let value = value.as_str().map_or_else(|| value.to_string(), str::to_string);
                settings.push(json!({
                    "type": "config", "resource_type": "topic", "resource": topic, "key": key,
                    "value": value,
                }));
            }
        }
    }
    settings
}

fn snapshots(run: &Run, plan: &CasePlan) -> Vec<Value> {
    let before = |time: Time| run.view_at(Time(time.0 - 1)).expect("within the run");
    let views = plan.step_times.iter().map(|time| before(*time));
    views.enumerate().map(|(step, view)| snapshot(plan, step, &view)).collect()
}

fn snapshot(plan: &CasePlan, step: usize, view: &ClusterView) -> Value {
    let with = |wanted: &dyn Fn(Process) -> bool| -> Vec<u16> {
        let brokers = view.brokers.iter().filter(|broker| wanted(broker.process));
        brokers.map(|broker| broker.broker.0).collect()
    };
    let unfenced = view.metadata.brokers.iter().filter(|broker| !broker.fenced);
    let unfenced: Vec<u16> = unfenced.map(|broker| broker.broker.0).collect();
    let mut partitions = Vec::new();
    for (id, registration) in view.metadata.partitions.iter().enumerate() {
        let Some(registration) = registration else { continue };
        let id = PartitionId(id as u16);
        let mut leo = serde_json::Map::new();
        let mut hw = serde_json::Map::new();
        let mut files = serde_json::Map::new();
        for broker in &view.brokers {
            if let Some(replica) = broker.replicas.iter().find(|r| r.partition == id) {
                leo.insert(broker.broker.to_string(), json!(replica.log_end_offset));
                hw.insert(broker.broker.to_string(), json!(replica.high_watermark));
                files.extend(segment_files(replica).map(|it| (broker.broker.to_string(), it)));
            }
        }
        let mut value = registration_value(plan, registration);
        value["leo"] = Value::Object(leo);
        value["hw"] = Value::Object(hw);
        if !files.is_empty() {
            value["segment_files"] = Value::Object(files);
        }
        partitions.push(value);
    }
    let mut paused = with(&|process| process == Process::Paused);
    if view.controller == Process::Paused {
        paused.push(plan.schedule.controller.0);
    }
    let voters = view.voters.iter().filter(|voter| voter.process == Process::Paused);
    paused.extend(voters.map(|voter| voter.controller.0));
    paused.iter_mut().for_each(|id| *id = plan.schedule.node_id(NodeId(*id)).0);
    paused.sort_unstable();
    paused.dedup();
    json!({
        "before_step": step,
        "running": with(&|process| process != Process::Down),
        "paused": paused,
        "unfenced": unfenced,
        "partitions": partitions,
    })
}

/// The offsets that name a log's files, once it has another file than its very first.
fn segment_files(replica: &ReplicaView) -> Option<Value> {
    // A log without records has one empty file.
    let empty = [replica.log_start_offset];
    let files =
        if replica.segment_starts.is_empty() { &empty[..] } else { &replica.segment_starts };
    (files != [0]).then(|| json!(files))
}

fn truncations(run: &Run, plan: &CasePlan, image: &MetadataImage) -> Vec<Value> {
    let mut truncations = Vec::new();
    for (id, fact) in &run.trace().facts {
        if let TraceEvent::Node(Event::Truncated { partition, to, .. }) = fact.event {
            // Kafka logs no truncation when a follower starts anew beyond its own log end.
            if run.removed(*id).all(|(_, batch)| batch.next_offset() <= to) {
                continue;
            }
            let name = partition_name(plan, image, partition);
            truncations.push((fact.time, fact.node.0, table_place(&name), name, to));
        }
    }

    // What one answer shows to diverge is truncated in the order of a hash table.
    for answer in truncations.chunk_by_mut(|a, b| (a.0, a.1) == (b.0, b.1)) {
        answer.sort_by_key(|truncation| truncation.2);
    }
    let value =
        |(_, broker, _, name, to)| json!({ "partition": name, "broker": broker, "to_offset": to });
    truncations.into_iter().map(value).collect()
}

/// Where Scala's `mutable.HashMap` of up to eleven holds a `TopicPartition`: its place of sixteen,
/// and its hash within the place (class `AbstractFetcherThread`, `processFetchRequest`).
fn table_place(name: &str) -> (i32, i32) {
    let (topic, index) = name.rsplit_once('-').unwrap_or((name, "0"));
    let text = topic
        .encode_utf16()
        .fold(0i32, |hash, unit| hash.wrapping_mul(31).wrapping_add(i32::from(unit)));
    let index: i32 = index.parse().unwrap_or(0);
    let hash = (31 + index).wrapping_mul(31).wrapping_add(text);
    let hash = hash ^ (hash.cast_unsigned() >> 16).cast_signed();
    (hash & 15, hash)
}

fn final_logs(run: &Run, plan: &CasePlan, view: &ClusterView, with_batches: bool) -> Vec<Value> {
    let mut logs = Vec::new();
    for broker in &view.brokers {
        for replica in &broker.replicas {
            let mut segments: Vec<(i64, i64, i32)> = Vec::new();
            let mut values = Vec::new();
            for batch in replica.records.iter() {
                let offsets = batch.base_offset..batch.next_offset();
                let last = offsets.end - 1;
                // Batches name their epoch since KIP-101.
                let epoch =
                    if plan.schedule.features.leader_epoch_cache { batch.leader_epoch } else { -1 };
                match segments.last_mut() {
                    Some(segment) if segment.2 == epoch => segment.1 = last,
                    _ => segments.push((offsets.start, last, epoch)),
                }
                values.extend(offsets.map(|at| read_back::value_name(run, plan, batch, at)));
            }
            let partition = partition_name(plan, &view.metadata, replica.partition);
            let mut log = json!({
                "partition": partition,
                "broker": broker.broker.0,
                "leo": replica.log_end_offset,
                "segments": segments,
                "values": values,
                "epoch_checkpoint": replica.epochs,
            });
            if let Some(files) = segment_files(replica) {
                log["segment_files"] = files;
            }
            if with_batches {
                let runs = replica.records.read(
                    replica.log_start_offset,
                    replica.log_end_offset,
                    u64::MAX,
                );
                let batches = runs.chunk_by(|_, next| next.continues_batch);
                log["batches"] =
                    batches.map(|it| it.iter().map(|run| run.count).sum::<u32>()).collect();
            }
            logs.push((partition, broker.broker, log));
        }
    }
    logs.sort_by(|a, b| (&a.0, a.1).cmp(&(&b.0, b.1)));
    logs.into_iter().map(|(.., log)| log).collect()
}

fn placements(plan: &CasePlan, first: usize, image: &MetadataImage) -> Vec<Vec<Vec<u16>>> {
    let of_topic = |topic: usize| {
        let known = image.partitions.iter().flatten();
        let mut own: Vec<_> = known.filter(|it| usize::from(it.topic.0) == topic).collect();
        own.sort_by_key(|registration| registration.index);
        own.iter().map(|registration| ids(&registration.replicas)).collect()
    };
    (first..plan.schedule.topic_specs().count()).map(of_topic).collect()
}
