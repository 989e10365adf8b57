//! An upgrade moves no replica. A new cluster of the later release might place them elsewhere, and
//! be spared by luck.

use super::change::with_replicas;
use super::groups::with_topic;
use super::shape::assignment;
use highwater_protocol::internal::TopicRole;
use highwater_scenario::{compile, edit};
use highwater_sim::Schedule;
use highwater_sim::schedule::TopicSpec;

/// The script for another release, with the replicas written out that would move.
pub(super) fn upgraded(text: &str, release: &str) -> String {
    let mut script = edit::set_release(text, release);
    let Some(old) = compile(text).plan.map(|plan| plan.schedule) else { return script };
    for topic in &old.topics {
        // Where a topic goes can depend on those before it.
        let Some(new) = compile(&script).plan.map(|plan| plan.schedule) else { break };
        let placed = assignment(&old, topic);
        let stays = |it| assignment(&new, it) == placed;
        if placed.is_empty() || new.topics.iter().any(|it| it.name == topic.name && stays(it)) {
            continue;
        }
        script = pinned(&script, &old, topic);
    }
    script
}

/// The script with a topic's replicas written out as they are placed in a schedule.
pub(super) fn pinned(script: &str, schedule: &Schedule, topic: &TopicSpec) -> String {
    let placed = assignment(schedule, topic);
    if placed.is_empty() {
        return script.to_owned();
    }
    let mut lists: Vec<Vec<u16>> =
        placed.iter().map(|list| list.iter().map(|id| id.0).collect()).collect();
    let own = [
        (TopicRole::Offsets, &schedule.environment.groups),
        (TopicRole::Transactions, &schedule.environment.transactions),
    ];
    // Kafka's own topics run with only their used partitions. A script lists one, or all.
    if let Some((_, keys)) = own.iter().find(|(role, _)| role.name() == topic.name)
        && lists.len() > 1
    {
        let used = keys.used_partitions();
        let list = |number| lists[used.binary_search(&number).unwrap_or(0)].clone();
        lists = (0..keys.partitions).map(list).collect();
    }
    with_replicas(with_topic(script, &topic.name), &topic.name, Some(&lists))
}
