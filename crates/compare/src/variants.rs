//! Each scheme as a schedule of the simulator, made from the one that is compared.

use crate::Scheme;
use crate::scheme::OwnAcks;
use highwater_protocol::config::ProducerConfig;
use highwater_protocol::message::Assignment;
use highwater_protocol::metadata::ConfigKey;
use highwater_protocol::{Acks, Micros, NodeId, Period};
use highwater_sim::Schedule;
use highwater_sim::schedule::{Action, TopicSpec};

/// The partition that is compared.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Subject<'a> {
    /// Index of its topic: those of the start, then those created.
    pub topic: u16,
    /// Its number within the topic.
    pub index: u16,
    /// The brokers of its replicas, in the order of assignment.
    pub copies: &'a [NodeId],
}

impl Subject<'_> {
    /// What each producer of its topic asks for.
    fn acks(&self, schedule: &Schedule) -> impl Iterator<Item = Acks> {
        let writers = schedule.producers.iter().filter(|spec| spec.topic == self.topic);
        writers.map(|spec| spec.config.acks)
    }

    fn min_insync_replicas(&self, schedule: &Schedule) -> u16 {
        let topic = schedule.topic_specs().nth(usize::from(self.topic));
        topic.map_or(1, |topic| schedule.min_insync_replicas(topic) as u16)
    }

    /// Among how many partitions this producer divides its records, one of them the subject.
    pub(crate) fn shares(&self, schedule: &Schedule, producer: u16) -> Option<u16> {
        let spec = &schedule.producers[usize::from(producer)];
        let topic = schedule.topic_specs().nth(usize::from(self.topic))?;
        let divides = spec.topic == self.topic && spec.partition.is_none() && topic.partitions > 1;
        divides.then_some(topic.partitions)
    }
}

/// Every scheme with its schedule, Kafka's settings first.
pub(crate) fn variants(schedule: &Schedule, subject: Subject<'_>) -> Vec<(Scheme, Schedule)> {
    let schedule = &schedule.without_roles();
    let mut variants = kafka(schedule, subject);
    variants.extend([
        (Scheme::MajorityQuorum, majority_quorum(schedule, subject)),
        (Scheme::Asynchronous, asynchronous(schedule)),
        (Scheme::Synchronous, synchronous(schedule)),
    ]);
    variants
}

/// The settings that Kafka lets the user choose from (B1): those of the subject's topic and its
/// producers, and the three that every comparison shows. Those that are the same are marked, not
/// run twice.
fn kafka(schedule: &Schedule, subject: Subject<'_>) -> Vec<(Scheme, Schedule)> {
    let majority = (subject.copies.len() / 2 + 1) as u16;
    let own_min = subject.min_insync_replicas(schedule);
    let mut settings =
        vec![(Acks::All, Some(1)), (Acks::All, Some(majority)), (Acks::Leader, None)];
    settings.dedup();
    let mut variants: Vec<(Scheme, Schedule)> = settings
        .into_iter()
        .map(|(acks, min_insync_replicas)| {
            let as_written = subject.acks(schedule).all(|written| written == acks)
                && min_insync_replicas.is_none_or(|min| min == own_min);
            let changed = match as_written {
                true => schedule.clone(),
                false => with(schedule, acks, min_insync_replicas),
            };
            (Scheme::Kafka { acks, min_insync_replicas, as_written }, changed)
        })
        .collect();
    let is_written =
        |(scheme, _): &(Scheme, Schedule)| matches!(scheme, Scheme::Kafka { as_written: true, .. });
    if !variants.iter().any(is_written) {
        let acks = OwnAcks::new(|acks| subject.acks(schedule).any(|written| written == acks));
        let written = Scheme::KafkaAsWritten { acks, min_insync_replicas: own_min };
        variants.insert(0, (written, schedule.clone()));
    }
    variants
}

/// The replicas are the voters of a quorum whose log takes the records. Like a broker, a leader
/// counts as gone after `broker.session.timeout.ms`.
///
/// Since one log holds all partitions, producers could not turn to another one when this one has no
/// leader. They send it their share instead.
fn majority_quorum(schedule: &Schedule, subject: Subject<'_>) -> Schedule {
    let mut changed = with(schedule, Acks::All, None);
    let shares = |producer| subject.shares(schedule, producer);
    changed.actions.retain(|timed| match timed.action {
        Action::Produce { producer, partition: Some(index), .. } => {
            index == subject.index || shares(producer).is_none()
        }
        _ => true,
    });
    for timed in &mut changed.actions {
        timed.action = timed.action.with_controller(schedule.controller);
        if let Action::SetRate { producer, interval: Some(whole), fraction } = timed.action {
            let period = Period { whole, fraction }.times(shares(producer).unwrap_or(1).into());
            timed.action = Action::set_rate(producer, Some(period));
        }
    }
    for (producer, spec) in (0..).zip(&mut changed.producers) {
        let Some(shares) = shares(producer).map(u32::from) else { continue };
        spec.partition = Some(subject.index);
        spec.set_period(spec.period().map(|period| period.times(shares)));
        let shares = u64::from(shares);
        spec.count = if spec.count == u64::MAX { u64::MAX } else { spec.count / shares };
    }
    let copies = subject.copies;
    for topic in topics(&mut changed) {
        topic.assignment = Assignment::Manual(vec![copies.to_vec(); topic.partitions.into()]);
    }
    changed.features.kraft = true;
    changed.controller = copies[0];
    changed.voters = copies.to_vec();
    changed.brokers.clear();
    changed.environment.combined.clear();
    changed.consumers.clear();
    changed.limits.clear();
    changed.environment.groups.names.clear();
    let config = &mut changed.controller_config;
    config.controller_quorum_fetch_timeout_ms = config.broker_session_timeout_ms;
    config.controller_quorum_append_linger_ms = Micros::ZERO;
    config.broker_session_timeout_ms = never(schedule);
    changed
}

/// The primary answers at once, and any backup may take its place.
fn asynchronous(schedule: &Schedule) -> Schedule {
    let mut changed = with(schedule, Acks::Leader, Some(1));
    changed.features.unclean_election_by_config = true;
    set(&mut changed, ConfigKey::UncleanLeaderElectionEnable, 1);
    changed
}

/// The primary waits for every backup that the controller counts as alive, however slow it is.
fn synchronous(schedule: &Schedule) -> Schedule {
    let mut changed = with(schedule, Acks::All, Some(1));
    // Slow heartbeats count too, unless a backup must give them up to find another controller.
    changed.features.heartbeats_time_out_within_session &= !changed.voters.is_empty();
    set(&mut changed, ConfigKey::UncleanLeaderElectionEnable, 0);
    for broker in &mut changed.brokers {
        broker.config.replica_lag_time_max_ms = never(schedule);
    }
    changed
}

/// Longer than the run.
fn never(schedule: &Schedule) -> Micros {
    Micros(schedule.end.0 * 2) + Micros::from_secs(1)
}

/// The schedule with every producer and topic set alike.
fn with(schedule: &Schedule, acks: Acks, min_insync_replicas: Option<u16>) -> Schedule {
    let mut changed = schedule.clone();
    for producer in &mut changed.producers {
        if producer.config.acks != acks {
            let usual = ProducerConfig::default().enable_idempotence;
            producer.config.acks = acks;
            producer.config.enable_idempotence = usual && acks == Acks::All;
        }
    }
    if let Some(wanted) = min_insync_replicas.map(i64::from)
        && changed.topic_specs().any(|topic| schedule.min_insync_replicas(topic) != wanted)
    {
        set(&mut changed, ConfigKey::MinInsyncReplicas, wanted);
    }
    changed
}

fn set(schedule: &mut Schedule, key: ConfigKey, value: i64) {
    for topic in topics(schedule) {
        topic.configs.retain(|(known, _)| *known != key);
        topic.configs.push((key, value));
    }
}

fn topics(schedule: &mut Schedule) -> impl Iterator<Item = &mut TopicSpec> {
    let created = schedule.actions.iter_mut().filter_map(|timed| match &mut timed.action {
        Action::CreateTopic(spec) => Some(spec),
        _ => None,
    });
    schedule.topics.iter_mut().chain(created)
}
