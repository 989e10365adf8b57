//! What the settings of a schedule come to, defaults included, and whether others are weaker.

use crate::settings::default_value;
use highwater_protocol::Micros;
use highwater_protocol::message::ElectionType;
use highwater_protocol::metadata::ConfigKey;
use highwater_scenario::literal::Duration;
use highwater_sim::Schedule;
use highwater_sim::schedule::{Action, ProducerSpec, TopicSpec};

pub(super) fn topic_of<'a>(schedule: &'a Schedule, of: &ProducerSpec) -> Option<&'a TopicSpec> {
    schedule.topic_specs().nth(usize::from(of.topic))
}

pub(super) fn topic_named<'a>(schedule: &'a Schedule, name: &str) -> Option<&'a TopicSpec> {
    schedule.topic_specs().find(|topic| topic.name == name)
}

/// Fewest in-sync replicas for acks=all of a topic's partitions at the start of the run.
pub(super) fn min_insync_replicas(schedule: &Schedule, topic: &TopicSpec) -> u16 {
    let wanted = schedule.min_insync_replicas(topic).max(1) as usize;
    let replicas = topic.replication_factor().max(1).into();
    schedule.features.effective_min_isr(wanted, replicas) as u16
}

/// Whether a later failure may take more with `after` than with `before`, the same schedule with
/// other settings: a producer waits for fewer replicas, fewer have to be in sync, one that is not
/// may be elected, or less is on disk.
pub(super) fn weakens_durability(before: &Schedule, after: &Schedule) -> bool {
    let levels = durability(before).into_iter().zip(durability(after));
    levels.into_iter().any(|(before, after)| after < before)
}

/// What keeps acknowledged records safe, in a fixed order: the higher, the safer.
fn durability(schedule: &Schedule) -> Vec<i64> {
    let unclean = |action: &Action| {
        matches!(action, Action::ElectLeaders { election_type: ElectionType::Unclean, .. })
    };
    let forced = schedule.actions.iter().filter(|timed| unclean(&timed.action)).count();
    let mut levels = vec![schedule.features.eligible_leader_replicas.into(), -(forced as i64)];
    levels.extend(
        schedule.producers.iter().map(|producer| {
            producer.config.acks.count().map_or(i64::MAX, |replicas| replicas as i64)
        }),
    );
    for (index, topic) in schedule.topic_specs().enumerate() {
        let held = |key| extremes(schedule, index as u16, topic, key);
        let (fewest, most) = held(ConfigKey::MinInsyncReplicas);
        let (never, ever) = held(ConfigKey::UncleanLeaderElectionEnable);
        let (soonest, latest) = held(ConfigKey::FlushMessages);
        levels.extend([
            topic.replication_factor().into(),
            fewest,
            most,
            -never,
            -ever,
            -soonest,
            -latest,
        ]);
    }
    levels
}

/// The least and the greatest value that a topic's setting has in the course of the run.
pub(super) fn extremes(
    schedule: &Schedule,
    index: u16,
    topic: &TopicSpec,
    key: ConfigKey,
) -> (i64, i64) {
    let default = default_value(schedule, key);
    let mut own = topic.configs.iter().find(|(own, _)| *own == key).map(|(_, value)| *value);
    let mut of_cluster = None;
    let first = own.unwrap_or(default);
    let (mut least, mut greatest) = (first, first);
    for timed in &schedule.actions {
        match timed.action {
            Action::SetTopicConfig { topic, key: other, value }
                if (topic, other) == (index, key) =>
            {
                own = value;
            }
            Action::SetClusterConfig { key: other, value } if other == key => of_cluster = value,
            _ => continue,
        }
        let now = own.or(of_cluster).unwrap_or(default);
        (least, greatest) = (least.min(now), greatest.max(now));
    }
    (least, greatest)
}

/// Whether a setting is a length of time.
pub(super) fn is_timeout(key: &str) -> bool {
    key.ends_with(".ms") || key.ends_with(".seconds")
}

/// The shortest length that people write for a timeout, and that is at least this long.
pub(super) fn round_length(least: Micros) -> Micros {
    const MILLIS: [u64; 6] = [10, 20, 50, 100, 200, 500];
    const SECONDS: [u64; 12] = [1, 2, 3, 5, 10, 15, 30, 60, 120, 300, 600, 1_800];
    let mut all = MILLIS.map(Micros::from_millis).into_iter().chain(SECONDS.map(Micros::from_secs));
    let hours = Micros(least.0.next_multiple_of(Micros::from_secs(3_600).0));
    all.find(|length| *length >= least).unwrap_or(hours)
}

/// A length as in a script.
pub(super) fn written(length: Micros) -> String {
    Duration::from_micros(length.0).to_string()
}
