//! What might have helped records that are too large, or that their keys tie to a partition.

use super::settings::{extremes, topic_of};
use super::{Change, Harm, HarmKind, Owner};
use highwater_protocol::metadata::ConfigKey;
use highwater_sim::Schedule;

pub(super) fn candidates(schedule: &Schedule, harm: Harm) -> Vec<Change> {
    let is_of_writes = matches!(
        harm.kind,
        HarmKind::Failed | HarmKind::Waited | HarmKind::Lost | HarmKind::Reordered
    );
    let producer = schedule.producers.get(usize::from(harm.of)).filter(|_| is_of_writes);
    let Some((spec, topic)) = producer.and_then(|spec| Some((spec, topic_of(schedule, spec)?)))
    else {
        return Vec::new();
    };
    let (config, key) = (&spec.config, ConfigKey::MaxMessageBytes);
    let own = |key, value: u64| Change::Setting {
        key,
        value: value.to_string(),
        of: Owner::Producer(spec.name.clone()),
    };
    let limit = extremes(schedule, spec.topic, topic, key).0.unsigned_abs();
    let largest = config.batch_bytes(config.batch_capacity());
    // A round limit, with room for the producer's estimate.
    let enough = (largest + 21).next_power_of_two();
    let mut found = Vec::from_iter(config.exceeded_limit().map(|(key, _)| own(key, enough)));
    if largest > limit {
        found.extend((config.batch_bytes(1) <= limit).then(|| own("batch.size", limit)));
        found.push(Change::Setting {
            key: key.name(),
            value: enough.to_string(),
            of: Owner::Topic(topic.name.clone()),
        });
    }
    let is_tied = config.keys > 0 && topic.partitions > 1 && spec.partition.is_none();
    found.extend(
        (is_tied && matches!(harm.kind, HarmKind::Failed | HarmKind::Waited))
            .then(|| own("keys", 0)),
    );
    found
}
