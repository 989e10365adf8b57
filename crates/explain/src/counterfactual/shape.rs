//! Changes of a cluster's shape: controllers, brokers and replicas.

use super::Change;
use highwater_protocol::message::Assignment;
use highwater_protocol::{NodeId, Time};
use highwater_scenario::Names;
use highwater_sim::schedule::{Action, TopicSpec};
use highwater_sim::{Recording, Run, Schedule};

/// Three if there are fewer, or else five.
pub(super) fn more_controllers(schedule: &Schedule) -> Option<Change> {
    let now = schedule.controller_ids();
    let wanted = if schedule.voters.len() < 3 { 3 } else { 5 };
    // What takes all controllers at once would take further ones too.
    let takes_all = schedule.actions.chunk_by(|a, b| a.at == b.at).any(|same| {
        let is_hit = |id: &NodeId| {
            same.iter().any(|it| it.action.undo().is_some() && it.action.node() == Some(*id))
        };
        now.len() > 1 && now.iter().all(is_hit)
    });
    if !schedule.features.kraft || schedule.voters.len() >= wanted || takes_all {
        return None;
    }
    let mut ids: Vec<u16> = now.iter().map(|id| id.0).collect();
    let more = free_ids(schedule, ids.iter().max().copied()?).take(wanted - ids.len());
    ids.extend(more);
    Some(Change::MoreControllers { ids })
}

/// The ids above one that no broker or controller has.
pub(super) fn free_ids(schedule: &Schedule, above: u16) -> impl Iterator<Item = u16> {
    let is_free = |id: &u16| {
        let id = NodeId(*id);
        schedule.broker(id).is_none() && id != schedule.controller && !schedule.voters.contains(&id)
    };
    (above + 1..u16::MAX).filter(is_free)
}

/// When a broker is stopped and never started again, as when it is removed from the cluster.
fn removed_at(schedule: &Schedule, broker: NodeId) -> Option<Time> {
    let last = schedule.actions.iter().rev().find_map(|timed| match timed.action {
        Action::Stop(node) if node == broker => Some(Some(timed.at)),
        Action::Start(node) | Action::Restart { node, .. } if node == broker => Some(None),
        _ => None,
    });
    last.flatten()
}

fn staying(schedule: &Schedule) -> Vec<NodeId> {
    let all = schedule.brokers.iter().map(|broker| broker.id);
    all.filter(|broker| removed_at(schedule, *broker).is_none()).collect()
}

/// Moves the replicas of removed brokers to the brokers that stay, when the first is stopped.
pub(super) fn reassign(schedule: &Schedule, topic: &TopicSpec) -> Option<Change> {
    let staying = staying(schedule);
    let removed = schedule.brokers.iter().map(|it| it.id).filter(|it| !staying.contains(it));
    let at = removed.clone().filter_map(|broker| removed_at(schedule, broker)).min()?;
    let index = schedule.topic_specs().position(|other| other.name == topic.name)? as u16;
    let mut moves = Vec::new();
    for (partition, replicas) in (0..).zip(assignment(schedule, topic)) {
        let mut kept: Vec<NodeId> =
            replicas.iter().copied().filter(|it| staying.contains(it)).collect();
        if kept.len() == replicas.len() {
            continue;
        }
        let spare = staying.iter().cycle().skip(usize::from(partition)).take(staying.len());
        let spare = spare.filter(|broker| !replicas.contains(broker));
        kept.extend(spare.take(replicas.len() - kept.len()));
        if kept.len() < replicas.len() {
            return None;
        }
        let action = Action::Reassign { topic: index, partition, replicas: Some(kept) };
        moves.push((at, Names::new(schedule).action(&action)));
    }
    let brokers = removed.map(|broker| broker.0).collect();
    (!moves.is_empty()).then_some(Change::Reassign { brokers, moves })
}

/// The replicas of each partition of a topic at the start.
pub(super) fn assignment(schedule: &Schedule, topic: &TopicSpec) -> Vec<Vec<NodeId>> {
    if let Assignment::Manual(lists) = &topic.assignment {
        return lists.clone();
    }
    let start = Run::recording(schedule.clone(), Recording::Outcome);
    let index = schedule.topic_specs().position(|other| other.name == topic.name);
    let own = start.partitions().filter(|partition| Some(usize::from(partition.topic.0)) == index);
    own.map(|partition| partition.replicas.clone()).collect()
}
