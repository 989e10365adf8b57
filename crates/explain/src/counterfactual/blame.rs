//! The settings that the reasons of a run name, each with another value to try.

use super::Measure;
use super::groups::WEEK;
use super::{Change, Owner};
use crate::why::{Setting, Subject, Value, Why};
use highwater_protocol::{Acks, Event, Micros, Time};
use highwater_scenario::keys::{self, Levels};
use highwater_scenario::literal::Duration;
use highwater_sim::schedule::BrokerSpec;
use highwater_sim::waits::{Phase, WaitKind};
use highwater_sim::{Run, Schedule, TraceEvent};
use std::mem::discriminant;

/// So many subjects of each kind and client are explained at most. More of them name no other
/// settings, and a large run has thousands.
const ALIKE_MAX: usize = 24;

/// One change for each setting that a reason names and for each of its owners, in order of time.
pub(super) fn changes(why: &Why<'_>) -> Vec<Change> {
    let mut kinds = Vec::new();
    let mut changes = super::storage::changes(why.run());
    // What might help a group follows from its members' settings: see `groups`.
    let is_of_group = |subject: &Subject| {
        subject.what.group().or_else(|| why.group_of(subject.what.client()?)).is_some()
            || subject.partition.is_some_and(|id| why.run().history().is_internal(id))
    };
    for subject in why.subjects().iter().filter(|subject| {
        !is_of_group(subject) || subject.what.group().is_some() && why.outage_of(subject).is_some()
    }) {
        let kind = (discriminant(&subject.what), subject.what.client(), subject.what.error());
        if kinds.iter().filter(|known| **known == kind).count() == ALIKE_MAX {
            continue;
        }
        kinds.push(kind);
        let explanation = why.explain_from_history(subject);
        let settings = explanation
            .settings()
            .into_iter()
            .filter(|setting| !is_of_group(subject) || GROUP_TIMERS.contains(&setting.key))
            .filter_map(|setting| other_value(why.run(), subject, &setting));
        let mut waits = explanation
            .reasons
            .iter()
            .filter_map(|reason| reason.phase())
            .flat_map(|told| &told.phase.chain);
        let is_slow = waits.any(|wait| {
            matches!(wait.kind, WaitKind::SlowDisk | WaitKind::SlowBroker | WaitKind::SlowLink)
        });
        let producer = subject
            .what
            .client()
            .and_then(|node| why.run().producer_index(node))
            .filter(|_| is_slow);
        let settings = settings.chain(producer.map(|index| Change::Setting {
            key: "batch.size",
            value: "1000000".to_owned(),
            of: Owner::Producer(why.run().schedule().producers[index].name.clone()),
        }));
        for change in settings.chain(
            explanation.reasons.iter().filter_map(|reason| intervention(&reason.phase()?.phase)),
        ) {
            if !changes.iter().any(|known| known.is_of_same_setting(&change)) {
                changes.push(change);
            }
        }
    }
    let mut facts = why.run().trace().facts.iter();
    if facts.any(|(_, fact)| matches!(fact.event, TraceEvent::Node(Event::MarkerSkipped { .. }))) {
        changes.push(Change::Measure(Measure::Downgrade));
    }
    changes
}

fn other_value(run: &Run, subject: &Subject, setting: &Setting) -> Option<Change> {
    let (schedule, key) = (run.schedule(), setting.key);
    let length = |length: Micros| Duration::from_micros(length.0).to_string();
    let value = match (key, setting.value) {
        ("acks", now) => {
            let acks = if matches!(now, Value::Word(_)) { Acks::Leader } else { Acks::All };
            let index = run.producer_index(subject.what.client()?)?;
            return Some(Change::Acks { producer: schedule.producers[index].name.clone(), acks });
        }
        ("transaction.timeout.ms", _) => return None, // see `delivery`
        ("retries", _) => i32::MAX.to_string(),
        ("auto.offset.reset", Value::Word("earliest")) => "latest".to_owned(),
        ("auto.offset.reset", _) => "earliest".to_owned(),
        ("retention.ms", _) => WEEK.to_owned(),
        ("retention.bytes", _) => "-1".to_owned(),
        ("fetch.send.time", _) => length(Micros::ZERO),
        ("replica.lag.max.messages", Value::Number(now)) => now.saturating_mul(100).to_string(),
        ("eligible.leader.replicas.version", Value::Number(now)) => {
            return Some(Change::EligibleLeaderReplicas { on: now == 0 });
        }
        // These must outlast the failure; the others should notice it sooner.
        (
            "delivery.timeout.ms" | "max.block.ms" | "leader.imbalance.check.interval.seconds",
            Value::Duration(now),
        ) => length(Micros((now + schedule.end.since(Time::ZERO)).0.next_multiple_of(MINUTE))),
        // A session must outlast a heartbeat, and the limit of a lag a fetch.
        (_, Value::Duration(now)) if now.0 / 2 <= floor(schedule, key).0 => return None,
        (_, Value::Duration(now)) => length(Micros((now.0 / 2_000).max(1) * 1_000)),
        (_, Value::Flag(now)) => (!now).to_string(),
        (_, Value::Number(1)) => "2".to_owned(),
        (_, Value::Number(_)) => "1".to_owned(),
        (_, Value::Word(_)) => return None,
    };
    let client = subject.what.client();
    let producer = client.and_then(|node| run.producer_index(node));
    let consumer = client.and_then(|node| run.consumer_index(node));
    let topic = subject.partition.and_then(|id| run.history().partition(id));
    let topic = topic.and_then(|known| schedule.topic_specs().nth(usize::from(known.topic.0)));
    let levels = keys::find(key)?.levels;
    let of = match (producer, consumer, topic) {
        _ if levels.meets(Levels::CONSUMER)
            && let Some(group) = subject.what.group() =>
        {
            Owner::Group(schedule.group_name(group).to_owned())
        }
        (Some(index), ..) if levels.meets(Levels::PRODUCER) => {
            Owner::Producer(schedule.producers[index].name.clone())
        }
        (_, Some(index), _) if levels.meets(Levels::CONSUMER) => {
            Owner::Consumer(schedule.consumers[index].name.clone())
        }
        (.., Some(topic)) if levels.meets(Levels::TOPIC) => Owner::Topic(topic.name.clone()),
        _ => Owner::Cluster,
    };
    Some(Change::Setting { key, value, of })
}

fn floor(schedule: &Schedule, key: &str) -> Micros {
    let of = |spec: &BrokerSpec| match key {
        "broker.session.timeout.ms" => spec.config.broker_heartbeat_interval_ms,
        "replica.lag.time.max.ms" => spec.config.replica_fetch_wait_max_ms,
        _ => Micros::ZERO,
    };
    schedule.brokers.iter().map(of).max().unwrap_or_default()
}

const MINUTE: u64 = 60_000_000;

/// How soon an operator can act on a wait.
pub(super) const REACTION: Micros = Micros::from_secs(5);

/// Shuts down a broker that runs, and keeps its session, but holds a client up: the one follower
/// that is behind, or else the leader. Starts an election that is only waiting for its turn.
fn intervention(phase: &Phase) -> Option<Change> {
    let at = Time((phase.from + REACTION).0 / 1_000_000 * 1_000_000);
    if phase.chain.iter().any(|wait| wait.kind == WaitKind::UncleanElection) {
        return (at < phase.to).then_some(Change::Measure(Measure::ElectByHand(at)));
    }
    let follower = phase.chain.iter().find(|wait| {
        matches!(wait.kind, WaitKind::Followers | WaitKind::RecentFollowers)
            && wait.peers.len() == 1
    });
    let has_fault = phase.obstacles().any(|wait| wait.kind.is_fault());
    let broker = follower
        .or(phase.chain.iter().rfind(|wait| has_fault && wait.kind == WaitKind::Response))?
        .peer()?;
    let is_fenced_soon = phase.chain.iter().any(|wait| {
        matches!(
            wait.kind,
            WaitKind::BrokerSession
                | WaitKind::NewLeader
                | WaitKind::Starting
                | WaitKind::Down
                | WaitKind::Paused
                | WaitKind::PowerOff
        )
    });
    (!is_fenced_soon && at < phase.to)
        .then_some(Change::Measure(Measure::StopBlocking { broker: broker.0, at }))
}

/// The timers of a group's waits that `groups` doesn't try.
const GROUP_TIMERS: [&str; 6] = [
    "broker.session.timeout.ms",
    "zookeeper.session.timeout.ms",
    "replica.lag.time.max.ms",
    "request.timeout.ms",
    "heartbeat.interval.ms",
    "group.initial.rebalance.delay.ms",
];
