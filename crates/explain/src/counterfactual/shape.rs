//! Changes of a cluster's shape: controllers, brokers and replicas.

use super::{Change, racks};
use highwater_protocol::message::Assignment;
use highwater_protocol::{NodeId, Time};
use highwater_scenario::Names;
use highwater_sim::schedule::{Action, Endpoint, TopicSpec};
use highwater_sim::{ActionKind, ActionTarget, Recording, Run, Schedule};

/// The changes of shape that are worth a try for a topic.
pub(super) fn changes(schedule: &Schedule, topic: &TopicSpec) -> Vec<Change> {
    let all = [
        more_controllers(schedule),
        reassign(schedule, topic),
        racks::spread(schedule, topic),
        racks::more(schedule, topic),
        one_more_replica(schedule, topic),
    ];
    all.into_iter().flatten().collect()
}

/// Three if there are fewer and something happens to one of them; five if two of them fail.
fn more_controllers(schedule: &Schedule) -> Option<Change> {
    let now = schedule.controller_ids();
    let is_controller = |node: NodeId| schedule.broker(node).is_none() || now.contains(&node);
    let is_end = |end: Endpoint| matches!(end, Endpoint::Node(node) if is_controller(node));
    let is_other = |end: Endpoint| is_end(end) || end == Endpoint::Everyone;
    let (wanted, failures) = if schedule.voters.len() < 3 { (3, 1) } else { (5, 2) };
    let hits = |action: &Action| match (action.kind(), action.target()) {
        (ActionKind::Crash | ActionKind::Stop | ActionKind::Pause, _) => {
            action.node().is_some_and(is_controller)
        }
        (ActionKind::Cut | ActionKind::Slowdown, ActionTarget::Link(link)) => {
            let is_within = is_other(link.from) && is_other(link.to);
            (is_end(link.from) || is_end(link.to)) && (wanted == 3 || is_within)
        }
        _ => false,
    };
    let hit = schedule.actions.iter().filter(|timed| hits(&timed.action)).count();
    // What takes all controllers at once would take further ones too.
    let takes_all = schedule.actions.chunk_by(|a, b| a.at == b.at).any(|same| {
        let is_hit =
            |id: &NodeId| same.iter().any(|it| hits(&it.action) && it.action.node() == Some(*id));
        now.len() > 1 && now.iter().all(is_hit)
    });
    if !schedule.features.kraft || schedule.voters.len() >= wanted || hit < failures || takes_all {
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
fn reassign(schedule: &Schedule, topic: &TopicSpec) -> Option<Change> {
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

/// On a broker that stays, or on a new one if every broker has a replica already.
pub(super) fn one_more_replica(schedule: &Schedule, topic: &TopicSpec) -> Option<Change> {
    let brokers: Vec<u16> = staying(schedule).iter().map(|broker| broker.0).collect();
    let (factor, topic) = (topic.replication_factor() + 1, topic.name.clone());
    if usize::from(factor) <= brokers.len() {
        return Some(Change::ReplicationFactor { topic, factor, brokers });
    }
    let has_racks = schedule.brokers.iter().any(|spec| spec.config.broker_rack.is_some());
    let broker = free_ids(schedule, schedule.brokers.last()?.id.0).next()?;
    let is_whole = brokers.len() == schedule.brokers.len() && !has_racks;
    is_whole.then_some(Change::AnotherBroker { topic, factor, broker })
}
