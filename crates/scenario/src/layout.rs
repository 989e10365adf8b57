//! The nodes that depend on where replicas and leaders are: `replicas of orders/0`, and
//! `rack of leader of orders/0` with its like.
//!
//! They stand for several nodes, and a run can only look up one broker. So the start of the run
//! decides them, and a script is refused if they can have changed by their action's time.

use crate::ast::{Action, Content, Ids, NodeRef, Relation, Script, Statement, TopicRef};
use crate::diagnostic::{Problem, Sink};
use crate::lower;
use crate::span::Spanned;
use highwater_protocol::{NodeId, Time, order};
use highwater_sim::schedule::Role;
use highwater_sim::{PartitionHistory, Run};
use std::borrow::Cow;

/// Every choice of brokers or of a rack that `node` leaves in the present state of a run. A script
/// means the first. Empty if the cluster has no such node.
pub fn meanings(run: &Run, node: &NodeRef) -> Vec<NodeRef> {
    let brokers = |ids: Vec<NodeId>| {
        let ids = order::distinct(ids.into_iter().map(|id| id.0));
        (!ids.is_empty()).then(|| NodeRef::Brokers(Ids::of(ids)))
    };
    let each = |ids: Vec<NodeId>| ids.into_iter().filter_map(|id| brokers(vec![id])).collect();
    let but = |ids: Vec<NodeId>, one| Vec::from_iter(ids.into_iter().filter(|id| Some(*id) != one));
    let followers = |partition: &Spanned<TopicRef>| {
        but(replicas(run, &partition.value), broker(run, &NodeRef::Leader(partition.clone())))
    };
    match node {
        NodeRef::Replicas(partition) => Vec::from_iter(brokers(replicas(run, &partition.value))),
        NodeRef::Follower(partition) => each(followers(partition)),
        NodeRef::Followers(partition) => Vec::from_iter(brokers(followers(partition))),
        NodeRef::Relative(relation, own) => {
            let Some(own) = broker(run, own) else { return Vec::new() };
            let others = but(run.schedule().brokers.iter().map(|it| it.id).collect(), Some(own));
            let racks = |has_it: bool| {
                let all = run.schedule().racks().map(|(_, rack)| rack);
                let chosen = all.filter(|rack| rack.nodes.contains(&own) == has_it);
                chosen.map(|rack| NodeRef::rack(&rack.name)).collect()
            };
            match relation {
                Relation::RackOf => racks(true),
                Relation::RackWithout => racks(false),
                Relation::OtherBroker => each(others),
                Relation::OtherBrokers => Vec::from_iter(brokers(others)),
            }
        }
        _ => vec![node.clone()],
    }
}

fn partition<'a>(run: &'a Run, name: &TopicRef) -> Option<&'a PartitionHistory> {
    let mut topics = (0..).zip(run.schedule().topic_specs());
    let (topic, spec) = topics.find(|(_, spec)| spec.name == name.topic)?;
    let index = name.partition.or((spec.partitions == 1).then_some(0))?;
    run.history().partitions.iter().find(|it| (it.topic.0, it.index) == (topic, index))
}

/// In the order of their assignment.
fn replicas(run: &Run, name: &TopicRef) -> Vec<NodeId> {
    let change = partition(run, name).and_then(|own| own.changes.last());
    change.map(|(.., change)| change.registration.replicas.to_vec()).unwrap_or_default()
}

fn broker(run: &Run, node: &NodeRef) -> Option<NodeId> {
    let place = |name| partition(run, name).map(|own| (own.topic.0, own.index));
    let role = match node {
        NodeRef::Brokers(ids) => {
            return Some(run.schedule().broker(NodeId(ids.iter().next()?))?.id);
        }
        NodeRef::Leader(name) => {
            place(&name.value).map(|(topic, partition)| Role::Leader { topic, partition })
        }
        NodeRef::Follower(name) => {
            place(&name.value).map(|(topic, partition)| Role::Follower { topic, partition })
        }
        NodeRef::Coordinator(group) => Some(Role::Coordinator(group.value.clone())),
        _ => None,
    };
    run.holder(&role?)
}

/// The script with brokers and racks in the place of these nodes, where that is certain.
pub(crate) fn settled<'a>(
    script: &'a Script,
    text: &str,
    live_at: Option<Time>,
    sink: &mut Sink,
) -> Cow<'a, Script> {
    let mut nodes = actions(script).flat_map(|(_, action)| action.nodes());
    if !nodes.any(|node| node.value.needs_layout()) {
        return Cow::Borrowed(script);
    }
    let rest = without_them(script);
    let mut errors = Sink::default();
    let plan = lower::lower(&rest, text, live_at, &mut errors);
    if errors.has_errors() {
        return Cow::Owned(rest);
    }
    let start = Run::new(plan.schedule);
    let first = |is_it: fn(&Action) -> bool| {
        actions(script).filter(|(_, action)| is_it(action.bare())).map(|(time, _)| time).min()
    };
    let (first_fault, first_move) = (first(can_move_leaders), first(moves_replicas));
    let mut settled = script.clone();
    for line in &mut settled.lines {
        let Content::Statement(Statement::At { time, action, .. }) = &mut line.content else {
            continue;
        };
        let last = if action.every().is_some() { u64::MAX } else { time.value.micros };
        let mut is_sound = true;
        for node in action.nodes_mut().into_iter().filter(|node| node.value.needs_layout()) {
            let changed = match &node.value {
                NodeRef::Relative(_, broker) => first_fault.filter(|_| broker.is_role()),
                NodeRef::Followers(_) => first_fault,
                _ => first_move,
            };
            match meanings(&start, &node.value).into_iter().next() {
                _ if changed.is_some_and(|since| since < last) => {}
                Some(meant) => node.value = meant,
                None => {
                    sink.report(node.span, Problem::RoleIsVacant { node: node.value.to_string() });
                    is_sound = false;
                }
            }
        }
        if !is_sound {
            line.content = Content::Blank;
        }
    }
    Cow::Owned(settled)
}

fn actions(script: &Script) -> impl Iterator<Item = (u64, &Action)> {
    script.statements().filter_map(|(_, statement)| match statement {
        Statement::At { time, action, .. } => Some((time.value.micros, action)),
        _ => None,
    })
}

fn moves_replicas(action: &Action) -> bool {
    matches!(action, Action::Reassign { .. } | Action::ThrottledMove { .. })
}

fn can_move_leaders(action: &Action) -> bool {
    use Action::{Commit, CreateTopic, Produce, Rate, Transaction};
    let is_client = |node: &NodeRef| matches!(node, NodeRef::Producer(_) | NodeRef::Consumer(_));
    !matches!(action, Produce { .. } | Rate { .. } | Commit { .. } | Transaction { .. })
        && !matches!(action, CreateTopic(_))
        && !action.nodes().iter().any(|node| is_client(&node.value))
}

/// The lines that have no such node.
fn without_them(script: &Script) -> Script {
    let mut rest = script.clone();
    for line in &mut rest.lines {
        if let Content::Statement(Statement::At { action, .. }) = &line.content
            && action.nodes().iter().any(|node| node.value.needs_layout())
        {
            line.content = Content::Blank;
        }
    }
    // They can be about a time that only those lines reach.
    rest.lines.retain(|line| {
        use Statement::{Ask, Expect};
        !matches!(line.content, Content::Statement(Expect(_) | Ask(_)))
    });
    rest
}
