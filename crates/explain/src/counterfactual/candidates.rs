//! What might have helped: the settings that bear on a harm, as far as they are otherwise.

use super::Owner;
use super::settings::{is_timeout, min_insync_replicas, topic_of, topic_with, value};
use super::{Change, Harm, HarmKind, delivery, groups, measures, shape};
use highwater_protocol::group::GroupId;
use highwater_protocol::metadata::ConfigKey;
use highwater_protocol::{Acks, Micros, PartitionId};
use highwater_scenario::Plan;
use highwater_sim::Schedule;
use highwater_sim::schedule::ProducerSpec;
use highwater_sim::schedule::{Action, RollWait, TopicSpec};
use highwater_words::Thing;

/// What [`Change::RequestTimeout`] sets.
const REQUEST_TIMEOUT: Micros = Micros::from_secs(5);
/// What [`Change::ReplicaLag`] sets.
const REPLICA_LAG: Micros = Micros::from_secs(10);

/// For each harm the changes to try, in the order of trying. Every `blamed` setting is among them:
/// a timeout for each harm that takes time, any other for the first harm unless one has it already.
pub(super) fn all(plan: &Plan, harms: &[Harm], blamed: &[Change]) -> Vec<Vec<Change>> {
    let schedule = &plan.schedule;
    let has = |all: &[Change], change| all.iter().any(|own| own.is_of_same_setting(change));
    let mut all: Vec<Vec<Change>> = harms.iter().map(|harm| candidates(schedule, *harm)).collect();
    for (harm, own) in harms.iter().zip(&mut all).filter(|(harm, _)| !harm.kind.is_of_data()) {
        for change in blamed.iter().filter(|change| {
            is_timeout(change.setting().0)
                || change.setting().0 == "batch.size"
                || matches!(change, Change::Measure(_))
        }) {
            if may_affect(schedule, change, *harm) && !has(own, change) {
                own.push(change.clone());
            }
        }
    }
    let downgrade = Change::Measure(measures::Measure::Downgrade);
    for own in all.iter_mut().filter(|own| blamed.contains(&downgrade) && !own.contains(&downgrade))
    {
        own.insert(0, downgrade.clone());
    }
    for change in blamed {
        if !all.iter().any(|own| has(own, change)) {
            let first = harms.iter().position(|harm| may_affect(schedule, change, *harm));
            all.get_mut(first.unwrap_or(0)).into_iter().for_each(|own| own.push(change.clone()));
        }
    }
    for (harm, own) in harms.iter().zip(&mut all) {
        own.splice(..0, super::records::candidates(schedule, *harm));
        own.extend(delivery::candidates(schedule, *harm));
        own.extend(measures::all(plan, harm.kind, harm.of));
        own.retain(|change| {
            change.library(schedule).is_none_or(|it| !it.lacks(change.setting().0))
        });
    }
    // Nothing but another throttle, or none, helps a throttled replica.
    for (_, own) in harms.iter().zip(&mut all).filter(|it| it.0.kind == HarmKind::Throttled) {
        own.retain(|change| matches!(change.setting().0, "throttle" | "unset"));
    }
    // A harm without changes of its own may go with the worst one.
    let first = all.iter().find(|own| !own.is_empty()).cloned().unwrap_or_default();
    all.iter_mut().filter(|own| own.is_empty()).for_each(|own| own.clone_from(&first));
    all
}

/// A client's setting affects only that client's harms.
fn may_affect(schedule: &Schedule, change: &Change, harm: Harm) -> bool {
    let index = usize::from(harm.of);
    match (change.whose(), harm.kind) {
        (Some(_), HarmKind::Throttled) => false,
        (Some((Thing::Group, _)), kind) => kind.is_of_group(),
        (Some((Thing::Producer | Thing::Consumer, _)), HarmKind::Leaderless) => false,
        (Some((Thing::Producer | Thing::Consumer, _)), kind) if kind.is_of_group() => false,
        (Some((Thing::Consumer, name)), HarmKind::Unread) => schedule.consumers[index].name == name,
        (Some((Thing::Consumer, _)), _) | (Some((Thing::Producer, _)), HarmKind::Unread) => false,
        (Some((Thing::Producer, name)), _) => schedule.producers[index].name == name,
        _ => true,
    }
}

/// The changes that can help against a kind of harm, whatever its reasons are.
fn candidates(schedule: &Schedule, harm: Harm) -> Vec<Change> {
    if harm.kind.is_of_group() {
        return groups::candidates(schedule, harm.kind, GroupId(harm.of));
    }
    let available = |topic: Option<&TopicSpec>| {
        topic.map(|topic| for_availability(schedule, topic)).unwrap_or_default()
    };
    let topic = match harm.kind {
        HarmKind::Leaderless => topic_with(schedule, PartitionId(harm.of)),
        HarmKind::Unread => {
            let own = schedule.consumers.get(usize::from(harm.of));
            own.and_then(|own| schedule.topic_specs().nth(usize::from(own.topic)))
        }
        _ => None,
    };
    if topic.is_some() {
        let mut found = available(topic);
        found.extend(restart_in_sync(schedule));
        return found;
    }
    let Some(own) = schedule.producers.get(usize::from(harm.of)) else { return Vec::new() };
    let (topic, by_all) = (topic_of(schedule, own), own.config.acks == Acks::All);
    let producer = || own.name.clone();
    let acks = |acks| Change::Acks { producer: producer(), acks };
    let mut found = Vec::new();
    match harm.kind {
        HarmKind::Lost | HarmKind::AtRisk | HarmKind::Misdecided => {
            found.extend((!by_all).then(|| acks(Acks::All)));
            let Some(topic) = topic else { return found };
            found.extend(more_in_sync(schedule, topic));
            found.extend(unclean(schedule, topic, false));
            found.extend(no_elect_unclean(schedule));
            found.extend(restart_in_sync(schedule));
            found.extend(shape::changes(schedule, topic));
            found.push(elr(schedule));
            found.extend(flush(schedule, topic));
        }
        HarmKind::Duplicated | HarmKind::Reordered => {
            if !own.config.enable_idempotence || !by_all {
                found.push(Change::Idempotence { producer: producer(), acks: !by_all });
            }
            found.extend((!by_all).then(|| acks(Acks::All)));
        }
        _ => {
            found.extend(restart_in_sync(schedule));
            if own.config.retries < i32::MAX as u32 && harm.kind == HarmKind::Failed {
                found.push(Change::Retries { producer: producer() });
            }
            found.extend(back_to_defaults(schedule, own, harm.kind));
            if leaves_unanswered(schedule) {
                if own.config.request_timeout_ms > REQUEST_TIMEOUT {
                    found.push(Change::RequestTimeout { producer: producer() });
                }
                let mut lags = schedule.brokers.iter().map(|it| it.config.replica_lag_time_max_ms);
                // Where brokers differ, somebody has thought about it.
                if let Some(lag) = lags.next().filter(|lag| by_all && *lag > REPLICA_LAG)
                    && lags.all(|other| other == lag)
                {
                    found.push(Change::ReplicaLag);
                }
            }
            let waits_for_others = own.config.acks.count().is_none_or(|count| count > 1);
            found.extend((waits_for_others && !by_all).then(|| acks(Acks::All)));
            let has_transactions = own.config.transactional_id.is_some();
            found.extend((waits_for_others && !has_transactions).then(|| acks(Acks::Leader)));
            // Such a producer also fails if it is fenced or its application ends. Changes of a
            // healthy cluster would only shift the timing, and seem to help.
            if !has_transactions || !topic.is_some_and(|topic| stays_healthy(schedule, topic)) {
                found.extend(available(topic));
            }
        }
    }
    found
}

/// Whether only clients fail, and the topic has enough replicas for its minimum.
fn stays_healthy(schedule: &Schedule, topic: &TopicSpec) -> bool {
    min_insync_replicas(schedule, topic) <= topic.replication_factor()
        && schedule.actions.iter().all(|timed| matches!(timed.action, Action::Client(..)))
}

/// Whether a request may get no response though its connection stays.
pub(super) fn leaves_unanswered(schedule: &Schedule) -> bool {
    use highwater_sim::ActionKind::{Crash, Cut, Pause, Slowdown};
    use highwater_sim::ActionTarget::{Host, Link};
    let silences = |it: &Action| {
        matches!(
            (it.kind(), it.target()),
            (Cut | Pause, _) | (Crash, Host(_)) | (Slowdown, Link(_))
        ) && !matches!(it, Action::Client(..))
    };
    schedule.actions.iter().any(|timed| silences(&timed.action))
}

pub(super) fn for_availability(schedule: &Schedule, topic: &TopicSpec) -> Vec<Change> {
    let mut found = Vec::new();
    // One less first: what is given up is less, too.
    let wanted = min_insync_replicas(schedule, topic);
    let mut fewer = vec![wanted.saturating_sub(1), 1];
    fewer.dedup();
    for value in fewer.into_iter().filter(|value| (1..wanted).contains(value)) {
        found.push(Change::MinInsyncReplicas { topic: topic.name.clone(), value });
    }
    found.extend(unclean(schedule, topic, true));
    found.extend(shape::changes(schedule, topic));
    found.push(elr(schedule));
    found
}

fn is_changed(schedule: &Schedule, key: ConfigKey) -> bool {
    schedule.actions.iter().any(|timed| match timed.action {
        Action::SetTopicConfig { key: own, .. } | Action::SetClusterConfig { key: own, .. } => {
            own == key
        }
        _ => false,
    })
}

pub(super) fn more_in_sync(schedule: &Schedule, topic: &TopicSpec) -> Option<Change> {
    let value = min_insync_replicas(schedule, topic) + 1;
    (value <= topic.replication_factor())
        .then(|| Change::MinInsyncReplicas { topic: topic.name.clone(), value })
}

pub(super) fn unclean(schedule: &Schedule, topic: &TopicSpec, enable: bool) -> Option<Change> {
    let key = ConfigKey::UncleanLeaderElectionEnable;
    let now = value(schedule, topic, key) != 0;
    (now != enable || is_changed(schedule, key))
        .then(|| Change::UncleanLeaderElection { topic: topic.name.clone(), enable })
}

/// A broker restarted before the last one is in sync leaves too few that are.
fn restart_in_sync(schedule: &Schedule) -> Option<Change> {
    let hurries =
        |action: &Action| matches!(action, Action::Restart { wait: RollWait::Fixed(_), .. });
    let mut actions = schedule.actions.iter();
    actions.any(|timed| hurries(&timed.action)).then_some(Change::RestartInSync)
}

pub(super) fn no_elect_unclean(schedule: &Schedule) -> Option<Change> {
    use highwater_protocol::message::ElectionType::Unclean;
    let is_one =
        |action: &Action| matches!(action, Action::ElectLeaders { election_type: Unclean, .. });
    let mut actions = schedule.actions.iter();
    actions.any(|timed| is_one(&timed.action)).then_some(Change::NoElectUnclean)
}

fn elr(schedule: &Schedule) -> Change {
    Change::EligibleLeaderReplicas { on: !schedule.features.eligible_leader_replicas }
}

/// Where a disk loses what was not flushed, flushing may help.
fn flush(schedule: &Schedule, topic: &TopicSpec) -> Option<Change> {
    let mut actions = schedule.actions.iter();
    let loses = actions.any(|timed| matches!(timed.action, Action::PowerLoss(_)));
    let flushed = value(schedule, topic, ConfigKey::FlushMessages) == 1;
    (loses && !flushed).then(|| Change::FlushEveryRecord { topic: topic.name.clone() })
}

/// Settings that prolong an outage, or let writes fail in one, and whose defaults don't.
fn back_to_defaults(schedule: &Schedule, producer: &ProducerSpec, kind: HarmKind) -> Vec<Change> {
    const BUFFER: u64 = 32 << 20;
    let is_abrupt = schedule.brokers.iter().any(|spec| !spec.config.controlled_shutdown_enable);
    let is_small = kind == HarmKind::Failed && producer.config.buffer_memory < BUFFER;
    let all = [
        (is_abrupt, "controlled.shutdown.enable", "true".to_owned(), Owner::Cluster),
        (is_small, "buffer.memory", BUFFER.to_string(), Owner::Producer(producer.name.clone())),
    ];
    all.into_iter()
        .filter_map(|(applies, key, value, of)| {
            applies.then_some(Change::Setting { key, value, of })
        })
        .collect()
}
