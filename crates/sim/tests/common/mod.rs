//! Schedules to run in tests.

#![allow(dead_code)] // every test takes what it needs

use highwater_protocol::config::{
    AutoOffsetReset, BrokerConfig, ConsumerConfig, ControllerConfig, Features, ProducerConfig,
};
use highwater_protocol::message::Assignment;
use highwater_protocol::metadata::ConfigKey;
use highwater_protocol::{Acks, Event, Micros, NodeId, Time};
use highwater_sim::schedule::{
    Action, BrokerSpec, ConsumerSpec, Endpoint, Environment, LinkSpec, ProducerSpec, Schedule,
    TimedAction, TopicSpec,
};
use highwater_sim::{Progress, Recording, Run, TraceEvent};
use proptest::prelude::*;
use proptest::strategy::ValueTree;
use proptest::test_runner::TestRunner;

pub(crate) const CONTROLLER: NodeId = NodeId(100);

pub(crate) fn ms(millis: u64) -> Time {
    Time::ZERO + Micros::from_millis(millis)
}

/// Brokers 1 to `brokers` with the topic `orders` of one partition, all replicas in order, and
/// nothing that happens for ten seconds.
pub(crate) fn cluster(brokers: u16) -> Schedule {
    let ids: Vec<NodeId> = (1..=brokers).map(NodeId).collect();
    Schedule {
        seed: 1,
        end: ms(10_000),
        features: Features::default(),
        controller: CONTROLLER,
        voters: Vec::new(),
        controller_config: ControllerConfig::default(),
        brokers: ids
            .iter()
            .map(|id| BrokerSpec { id: *id, config: BrokerConfig::default(), log_dirs: Vec::new() })
            .collect(),
        topics: vec![topic("orders", vec![ids])],
        producers: vec![],
        consumers: vec![],
        environment: Environment::default(),
        actions: vec![],
        limits: vec![],
    }
}

/// A topic with these replicas, a list a partition.
pub(crate) fn topic(name: &str, lists: Vec<Vec<NodeId>>) -> TopicSpec {
    TopicSpec {
        name: name.to_owned(),
        partitions: lists.len() as u16,
        assignment: Assignment::Manual(lists),
        configs: vec![],
    }
}

/// Sets `min.insync.replicas` of the first topic.
pub(crate) fn min_insync_replicas(schedule: &mut Schedule, value: i64) {
    schedule.topics[0].configs.push((ConfigKey::MinInsyncReplicas, value));
}

/// Adds a producer to the first topic, with its records per second, each in its own batch.
pub(crate) fn produce(schedule: &mut Schedule, acks: Acks, per_second: u64) {
    let config = ProducerConfig {
        acks,
        enable_idempotence: acks == Acks::All,
        linger_ms: Micros::ZERO,
        ..ProducerConfig::default()
    };
    schedule.producers.push(ProducerSpec {
        name: format!("p{}", schedule.producers.len()),
        topic: 0,
        partition: None,
        config,
        interval: Some(Micros(1_000_000 / per_second)),
        fraction: 0,
        start: Time::ZERO,
        count: u64::MAX,
    });
}

/// Adds a consumer of the first topic, from the beginning.
pub(crate) fn consume(schedule: &mut Schedule) {
    let config = ConsumerConfig {
        auto_offset_reset: AutoOffsetReset::Earliest,
        ..ConsumerConfig::default()
    };
    schedule.consumers.push(ConsumerSpec {
        name: format!("c{}", schedule.consumers.len()),
        topic: 0,
        partition: None,
        config,
        start: Time::ZERO,
    });
}

pub(crate) fn at(schedule: &mut Schedule, millis: u64, action: Action) {
    schedule.actions.push(TimedAction { at: ms(millis), action });
    schedule.actions.sort_by_key(|timed| timed.at);
}

pub(crate) fn link(from: u16, to: u16, both: bool) -> LinkSpec {
    let end = |id| Endpoint::Node(NodeId(id));
    LinkSpec { from: end(from), to: end(to), both }
}

/// The whole run, with what is to be kept of it.
pub(crate) fn recorded(schedule: &Schedule, recording: Recording) -> Run {
    let mut run = Run::recording(schedule.clone(), recording);
    run.finish();
    run
}

/// The whole run, with every fact.
pub(crate) fn finished(schedule: Schedule) -> Run {
    recorded(&schedule, Recording::Everything)
}

/// A run is a function of its schedule, whatever is kept of it, checked or not, and in slices of
/// any size. Looking back shows what was.
pub(crate) fn check_function(
    schedule: &Schedule,
    times: impl IntoIterator<Item = Time>,
) -> Result<(), TestCaseError> {
    let run = recorded(schedule, Recording::History);
    let mut sliced = Run::checking(schedule.clone(), Recording::History);
    while sliced.advance(997) == Progress::More {}
    let everything = recorded(schedule, Recording::Everything);
    prop_assert_eq!(everything.trace().facts.len() as u64, everything.trace().count);
    for again in [recorded(schedule, Recording::Outcome), everything, sliced] {
        prop_assert_eq!((again.trace().hash, again.events()), (run.trace().hash, run.events()));
        prop_assert_eq!(again.outcome(), run.outcome());
    }
    for time in times {
        let short = recorded(&Schedule { end: time, ..schedule.clone() }, Recording::Outcome);
        prop_assert_eq!(run.view_at(time), Some(short.view()));
        prop_assert_eq!(short.now(), time);
    }
    prop_assert_eq!(run.view_at(run.now()), Some(run.view()));
    prop_assert_eq!(run.view_at(run.now() + Micros(1)), None);
    Ok(())
}

/// Schedules of a strategy, always the same ones.
pub(crate) fn samples(strategy: impl Strategy<Value = Schedule>) -> impl Iterator<Item = Schedule> {
    let mut runner = TestRunner::deterministic();
    std::iter::repeat_with(move || {
        strategy.new_tree(&mut runner).expect("a schedule can be made").current()
    })
}

/// What the nodes of a run told, and when.
pub(crate) fn events(run: &Run) -> impl Iterator<Item = (Time, NodeId, Event)> {
    run.trace().facts.iter().filter_map(|(_, fact)| match fact.event {
        TraceEvent::Node(event) => Some((fact.time, fact.node, event)),
        TraceEvent::World(_) => None,
    })
}
