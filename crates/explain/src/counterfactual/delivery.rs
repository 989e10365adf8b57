//! What might have helped transactions and the outputs of groups.

use super::candidates::{more_in_sync, unclean};
use super::settings::topic_of;
use super::{Change, Harm, HarmKind, Measure, Owner};
use highwater_protocol::Micros;
use highwater_protocol::config::CommitMode;
use highwater_protocol::group::GroupId;
use highwater_protocol::message::IsolationLevel;
use highwater_scenario::libraries::Library;
use highwater_sim::ActionKind;
use highwater_sim::Schedule;
use highwater_sim::schedule::{ConsumerSpec, ProducerSpec};

/// The timeout that Kafka Streams gives its transactions.
const SHORT_TIMEOUT: Micros = Micros::from_secs(10);

fn set(producer: &ProducerSpec, key: &'static str, value: &str) -> Change {
    Change::Setting { key, value: value.to_owned(), of: Owner::Producer(producer.name.clone()) }
}

fn on_cluster(key: &'static str, value: String) -> Change {
    Change::Setting { key, value, of: Owner::Cluster }
}

pub(super) fn candidates(schedule: &Schedule, Harm { kind, of }: Harm) -> Vec<Change> {
    let mut members = schedule.members(GroupId(of));
    match kind {
        HarmKind::Unread => against_waits(schedule, schedule.consumers.get(usize::from(of))),
        HarmKind::Idle => {
            let member = members.next().map(|(_, spec)| spec);
            let found = against_waits(schedule, member);
            let has_own = member.is_some_and(|spec| spec.config.commit == CommitMode::Transaction);
            if found.is_empty() && has_own { for_producer(schedule, kind) } else { found }
        }
        HarmKind::Unwritten | HarmKind::WrittenAgain | HarmKind::Repeated => {
            for_output(schedule, GroupId(of))
        }
        HarmKind::Lost
        | HarmKind::Misdecided
        | HarmKind::Waited
        | HarmKind::Failed
        | HarmKind::Aborted => {
            let producer = &schedule.producers[usize::from(of)];
            let Some(id) = producer.config.transactional_id else { return Vec::new() };
            let sharing =
                schedule.producers.iter().filter(|it| it.config.transactional_id == Some(id));
            let own_id = format!(
                "{}-{}",
                schedule.environment.transactions.names[usize::from(id)],
                producer.name
            );
            let is_no_zombie =
                schedule.actions.iter().all(|timed| timed.action.kind() == ActionKind::Workload);
            let apart = (!kind.is_of_data()
                && sharing.filter(|it| it.config.input.is_some() || is_no_zombie).count() > 1)
                .then(|| set(producer, "transactional.id", &own_id));
            apart
                .into_iter()
                .chain(longer_timeout(schedule, producer).filter(|_| !kind.is_of_data()))
                .chain(shorter_transactions(schedule, producer))
                .chain(for_producer(schedule, kind))
                .collect()
        }
        _ => Vec::new(),
    }
}

fn for_producer(schedule: &Schedule, kind: HarmKind) -> Vec<Change> {
    let has = |key| !schedule.environment.omitted.not_in_release.contains(&key);
    let (version, factor) = ("transaction.version", "transaction.state.log.replication.factor");
    let brokers = schedule.brokers.len().min(3);
    let replicas =
        schedule.brokers.first().map_or(0, |it| it.config.transaction_state_log_replication_factor);
    let minimum = schedule.brokers.first().map_or(0, |it| it.config.transaction_state_log_min_isr);
    let fewer = (!kind.is_of_data() && minimum >= replicas.max(2))
        .then(|| on_cluster("transaction.state.log.min.isr", (replicas.max(2) - 1).to_string()));
    // A script that declares the topic has its replicas there.
    let state = schedule
        .topic_specs()
        .find(|spec| spec.name == "__transaction_state")
        .filter(|spec| spec.replication_factor() < replicas);
    let more = state.and_then(|spec| super::shape::one_more_replica(schedule, spec));
    let is_old = kind.is_of_data()
        && !schedule.features.transactions_bump_epochs
        && has(version)
        && schedule
            .producers
            .iter()
            .any(|it| it.config.transactional_id.is_some() && it.config.bumps_epochs);
    let other = (usize::from(replicas) != brokers).then(|| on_cluster(factor, brokers.to_string()));
    is_old
        .then(|| on_cluster(version, "2".to_owned()))
        .into_iter()
        .chain(other)
        .chain(fewer)
        .chain(more)
        .collect()
}

fn against_waits(schedule: &Schedule, reader: Option<&ConsumerSpec>) -> Vec<Change> {
    let reader = reader.filter(|it| it.config.isolation_level == IsolationLevel::ReadCommitted);
    let is_writer = |it: &&ProducerSpec| {
        it.config.transactional_id.is_some() && reader.is_some_and(|own| own.topic == it.topic)
    };
    let mut writers = schedule.producers.iter().filter(is_writer);
    let slow = writers.clone().filter(|it| it.config.transaction_timeout_ms * 2 > SHORT_TIMEOUT);
    let shorter = |own: &ProducerSpec| {
        if own.config.transaction_timeout_ms > SHORT_TIMEOUT * 2 { "10s" } else { "5s" }
    };
    let mut found: Vec<Change> =
        slow.map(|it| set(it, "transaction.timeout.ms", shorter(it))).collect();
    if let Some(topic) = writers.next().and_then(|it| topic_of(schedule, it)) {
        found.extend(for_producer(schedule, HarmKind::Unread));
        found.push(on_cluster(
            "transaction.abort.timed.out.transaction.cleanup.interval.ms",
            "1s".to_owned(),
        ));
        found.extend(
            unclean(schedule, topic, false).into_iter().chain(more_in_sync(schedule, topic)),
        );
    }
    found
}

fn for_output(schedule: &Schedule, group: GroupId) -> Vec<Change> {
    let outputs = schedule.members(group).filter_map(|(index, member)| {
        Some((member, &schedule.producers[schedule.output_of(index)?]))
    });
    let apart =
        outputs.clone().filter(|(member, _)| member.config.commit != CommitMode::Transaction);
    let pairs: Vec<(String, String)> =
        apart.map(|(member, output)| (member.name.clone(), output.name.clone())).collect();
    let exists = !schedule.environment.omitted.not_in_release.contains(&"transactional.id")
        && outputs.clone().all(|(_, output)| {
            Library::find(output.config.client).is_none_or(|it| !it.lacks("transactional.id"))
        });
    let together =
        (exists && !pairs.is_empty()).then_some(Change::Measure(Measure::ExactlyOnce(pairs)));
    let longer = outputs.clone().filter_map(|(_, output)| longer_timeout(schedule, output));
    let forgetful = outputs.filter(|(_, output)| !output.config.rewind);
    forgetful
        .map(|(_, output)| set(output, "rewind", "true"))
        .chain(together)
        .chain(longer)
        .collect()
}

/// Outlasts the run, as far as brokers allow that. A timeout above their limit comes down to it.
fn longer_timeout(schedule: &Schedule, producer: &ProducerSpec) -> Option<Change> {
    let most = schedule.brokers.first()?.config.transaction_max_timeout_ms;
    let seconds = (schedule.end.0.div_ceil(60_000_000) * 60).min(most.0 / 1_000_000);
    let fits =
        (Micros::from_secs(seconds)..=most).contains(&producer.config.transaction_timeout_ms);
    (!fits && seconds > 0 && producer.config.transactional_id.is_some())
        .then(|| set(producer, "transaction.timeout.ms", &format!("{seconds}s")))
}

fn shorter_transactions(schedule: &Schedule, producer: &ProducerSpec) -> Option<Change> {
    match producer.config.input {
        Some(member) => {
            super::groups::fewer_records(schedule, schedule.consumers[usize::from(member)].group()?)
        }
        None => (producer.config.transaction_interval? > Micros::from_secs(1))
            .then(|| set(producer, "transaction.interval", "1s")),
    }
}
