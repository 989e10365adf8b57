//! Where a failure can strike a design: one choice for each broker or zone that differs.

use crate::failure::{Actions, Failure};
use highwater_protocol::metadata::PartitionRegistration;
use highwater_protocol::{NodeId, order};
use highwater_scenario::ast::{Ids, NodeRef, Relation, Statement};
use highwater_scenario::edit::{self, Replacement};
use highwater_scenario::layout::meanings;
use highwater_scenario::{Names, parse};
use highwater_sim::schedule::Endpoint;
use highwater_sim::{PartitionHistory, Run};
use highwater_words::Lang;

/// A failure with the brokers and racks that it strikes. Only `leader` is still a role.
pub(crate) struct Place<'a> {
    pub actions: Actions,
    pub partition: &'a PartitionHistory,
}

pub(crate) enum NoPlace {
    /// The failure doesn't apply, for this reason.
    Lacks(&'static str),
    Error(String),
}

/// `run` is the design without faults, and has all its topics.
pub(crate) fn places<'a>(
    run: &'a Run,
    failure: &Failure,
    lang: Lang,
) -> Result<Vec<Place<'a>>, NoPlace> {
    let t = highwater_words::sweep(lang);
    let (cluster, names) = (Cluster::new(run), Names::new(run.schedule()));
    let (mut all, mut seen, mut lack) = (Vec::new(), Vec::new(), t.no_topic);
    for partition in cluster.written_partitions() {
        let mut actions =
            failure.actions(&names.partition(partition), lang).map_err(NoPlace::Error)?;
        let schedule = run.schedule();
        let lists_controllers = schedule.voters.len() + schedule.environment.combined.len() > 0;
        if !schedule.features.kraft {
            // With ZooKeeper, the first broker is the controller at the start.
            let first =
                NodeRef::Brokers(Ids::of(schedule.brokers.iter().take(1).map(|it| it.id.0)));
            actions = replaced(&actions, &NodeRef::Controller, &first);
        }
        let has_controller = nodes(&actions.text).iter().any(|(_, it)| *it == NodeRef::Controller);
        if failure.is_usual && has_controller && !lists_controllers {
            return Err(NoPlace::Lacks(t.no_controllers));
        }
        let mut open = vec![actions];
        while let Some(actions) = open.pop() {
            let Some(node) = first_open(&actions) else {
                // Without `leader`, the partition that led here makes no difference.
                if is_first(&mut seen, actions.clone()) {
                    all.push(Place { actions, partition });
                }
                continue;
            };
            let choices = cluster.distinct(meanings(run, &node), partition);
            if choices.is_empty() {
                lack = lacking(run, &node, lang);
            }
            open.extend(choices.iter().rev().map(|choice| replaced(&actions, &node, choice)));
        }
    }
    if all.is_empty() { Err(NoPlace::Lacks(lack)) } else { Ok(all) }
}

fn lacking(run: &Run, node: &NodeRef, lang: Lang) -> &'static str {
    let t = highwater_words::sweep(lang);
    match node {
        NodeRef::Relative(Relation::OtherBroker | Relation::OtherBrokers, _) => t.one_broker,
        NodeRef::Relative(Relation::RackWithout, _) if run.schedule().racks().count() == 1 => {
            t.one_zone
        }
        NodeRef::Relative(..) => t.no_zones,
        NodeRef::Follower(_) | NodeRef::Followers(_) => t.no_follower,
        _ => t.no_topic,
    }
}

fn nodes(text: &str) -> Vec<(std::ops::Range<usize>, NodeRef)> {
    let script = parse(text).0;
    let each = script.statements().flat_map(|(_, statement)| match statement {
        Statement::At { action, .. } => action.nodes(),
        _ => Vec::new(),
    });
    each.map(|node| (node.span.range(), node.value.clone())).collect()
}

/// The next node to choose. A follower comes before what is relative to it.
fn first_open(actions: &Actions) -> Option<NodeRef> {
    let all = nodes(&actions.text).into_iter().map(|(_, node)| node);
    all.chain(actions.clients_in.clone()).find_map(|node| match node {
        NodeRef::Relative(_, broker) if matches!(*broker, NodeRef::Follower(_)) => Some(*broker),
        NodeRef::Follower(_) => Some(node),
        _ => node.needs_layout().then_some(node),
    })
}

fn replaced(actions: &Actions, old: &NodeRef, new: &NodeRef) -> Actions {
    let changed = |node: &NodeRef| match node {
        NodeRef::Relative(relation, broker) if **broker == *old => {
            NodeRef::Relative(*relation, Box::new(new.clone()))
        }
        _ if node == old => new.clone(),
        _ => node.clone(),
    };
    let each = nodes(&actions.text).into_iter();
    let each = each.map(|(range, node)| Replacement { range, text: changed(&node).to_string() });
    let text = edit::replace(&actions.text, &mut Vec::from_iter(each));
    Actions { text, clients_in: actions.clients_in.as_ref().map(changed) }
}

/// Tells which brokers of a design are alike.
struct Cluster<'a> {
    run: &'a Run,
    /// For each broker, the first one that is like it.
    likes: Vec<(NodeId, NodeId)>,
}

fn registration(partition: &PartitionHistory) -> Option<&PartitionRegistration> {
    partition.changes.last().map(|(.., change)| &*change.registration)
}

impl<'a> Cluster<'a> {
    fn new(run: &'a Run) -> Cluster<'a> {
        let schedule = run.schedule();
        let controllers = schedule.controller_ids();
        let traits = Vec::from_iter(schedule.brokers.iter().map(|spec| {
            let duties = run.history().partitions.iter().filter_map(|partition| {
                let own = registration(partition).filter(|it| it.replicas.contains(&spec.id))?;
                // Each of Kafka's own partitions is here because a client needs it.
                let index =
                    run.history().is_internal(partition.partition).then_some(partition.index);
                Some((partition.topic, index, own.leader == Some(spec.id), own.replicas.len()))
            });
            let mut ends =
                schedule.environment.links.iter().flat_map(|it| [it.link.from, it.link.to]);
            let own_links = ends.any(|end| end == Endpoint::Node(spec.id)).then_some(spec.id);
            let voter = controllers.iter().position(|id| *id == spec.id).map(|place| place == 0);
            (order::distinct(duties), own_links, voter, &spec.config)
        }));
        let like = |(index, own)| {
            let first = traits.iter().position(|other| other == own).unwrap_or(index);
            (schedule.brokers[index].id, schedule.brokers[first].id)
        };
        Cluster { run, likes: traits.iter().enumerate().map(like).collect() }
    }

    fn like(&self, broker: NodeId) -> NodeId {
        self.likes.iter().find(|(own, _)| *own == broker).map_or(broker, |(_, like)| *like)
    }

    /// One for each topic and each way in which its replicas are placed.
    fn written_partitions(&self) -> Vec<&'a PartitionHistory> {
        let is_written = |partition: &&PartitionHistory| {
            self.run.schedule().producers.iter().any(|spec| {
                spec.topic == partition.topic.0
                    && spec.partition.is_none_or(|index| index == partition.index)
            })
        };
        let mut seen = Vec::new();
        let is_new = |partition: &&PartitionHistory| {
            let Some(own) = registration(partition) else { return false };
            let likes = own.replicas.iter().map(|id| self.like(*id));
            let mut likes = Vec::from_iter(likes);
            order::sort(likes.get_mut(1..).unwrap_or_default());
            is_first(&mut seen, (partition.topic, likes))
        };
        self.run.history().partitions.iter().filter(is_written).filter(is_new).collect()
    }

    /// Leaves out each broker that is like an earlier one, and stands alike to the partition.
    fn distinct(&self, mut choices: Vec<NodeRef>, partition: &PartitionHistory) -> Vec<NodeRef> {
        let mut seen = Vec::new();
        choices.retain(|choice| {
            let NodeRef::Brokers(ids) = choice else { return true };
            let broker = NodeId(ids.runs[0].0);
            let replicas = registration(partition).map(|own| &own.replicas[..]).unwrap_or_default();
            // The second replica is the next leader.
            let place = replicas.iter().position(|id| *id == broker).map(|place| place.min(2));
            is_first(&mut seen, (self.like(broker), place))
        });
        choices
    }
}

fn is_first<T: PartialEq>(seen: &mut Vec<T>, item: T) -> bool {
    let is_new = !seen.contains(&item);
    seen.extend(is_new.then_some(item));
    is_new
}
