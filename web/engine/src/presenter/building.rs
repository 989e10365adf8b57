//! The entries of the picture's menus that add, move and remove parts of the cluster.

use super::Snapshot;
use crate::msg::{Build, Control, Msg, Node, Owner};
use crate::view::{Entry, Icon};
use highwater_protocol::group::GroupId;
use highwater_protocol::internal::TopicRole;
use highwater_protocol::message::Assignment;
use highwater_protocol::metadata::PartitionRegistration;
use highwater_protocol::throttle::{LISTS, Throttle};
use highwater_protocol::{NodeId, Time};
use highwater_scenario::Names;
use highwater_scenario::literal::written_size;
use highwater_sim::Action;
use highwater_words::bytes;

/// A menu offers so many topics, groups, or brokers to move a replica to.
const OFFERED: usize = 4;

pub(super) fn entry(id: &str, icon: Icon, (words, help): (&str, &str), msg: Msg) -> Entry {
    Entry { id: id.to_owned(), icon, words: words.to_owned(), help: help.to_owned(), msg }
}

fn addition(id: &str, words: (&str, &str), build: Build) -> Entry {
    entry(id, Icon::New, words, Msg::Build(build))
}

impl Snapshot<'_> {
    pub(super) fn building(&self, node: Node, name: &str) -> Vec<Entry> {
        let (schedule, x, mut entries) = (&self.done.plan.schedule, self.x, Vec::new());
        let consumer = |index: usize| Owner::Consumer(schedule.consumers[index].name.clone());
        let group = match node {
            Node::Group(group) => Some(GroupId(group)),
            Node::Consumer(index) => schedule.consumers[usize::from(index)].group(),
            _ => None,
        };
        entries.extend(group.and_then(|group| self.joining(group)));
        let removal = match node {
            Node::Cluster => return self.additions(),
            Node::Broker(id) => {
                entries.extend(self.last_record(id));
                if schedule.brokers.len() == 1 {
                    return entries;
                }
                entries.append(&mut self.moves(id).unwrap_or_default());
                let is_other = |nodes: &[NodeId]| {
                    !nodes.contains(&id)
                        && nodes.iter().any(|node| schedule.broker(*node).is_some())
                };
                for (_, rack) in
                    schedule.racks().filter(|(_, rack)| is_other(&rack.nodes)).take(OFFERED)
                {
                    let msg = Msg::Build(Build::Rack(id.0, rack.name.clone()));
                    entries.push(entry(
                        "MoveBroker",
                        Icon::Next,
                        (&x.move_to_rack(&rack.name), x.from_start),
                        msg,
                    ));
                }
                Build::RemoveBroker(id.0)
            }
            Node::Rack(rack) => Build::RemoveRack(schedule.rack_name(rack).to_owned()),
            Node::Producer(index) => {
                let spec = &schedule.producers[usize::from(index)];
                Build::Remove(vec![
                    spec.config.input.map_or(Owner::Producer(spec.name.clone()), |member| {
                        consumer(member.into())
                    }),
                ])
            }
            Node::Consumer(index) => Build::Remove(vec![consumer(index.into())]),
            Node::Group(group) => Build::Remove(
                schedule
                    .members(GroupId(group))
                    .map(|(_, own)| Owner::Consumer(own.name.clone()))
                    .collect(),
            ),
            _ => return entries,
        };
        let help = if matches!(node, Node::Rack(_)) { x.racks_help } else { x.remove_help };
        entries.push(entry("Remove", Icon::Delete, (&x.remove(name), help), Msg::Build(removal)));
        entries
    }

    fn joining(&self, group: GroupId) -> Option<Entry> {
        let schedule = &self.done.plan.schedule;
        let build = Build::Join(
            schedule.members(group).next()?.1.name.clone(),
            Time(self.time.0 / 1_000 * 1_000),
        );
        Some(addition("Join", (&self.x.join_now(schedule.group_name(group)), ""), build))
    }

    fn additions(&self) -> Vec<Entry> {
        let (schedule, x, mut all) = (&self.done.plan.schedule, self.x, Vec::new());
        for (group, name) in schedule.groups().take(OFFERED) {
            let like = schedule.members(group).next().map(|(_, own)| own.name.clone());
            all.push(entry(
                "AddMember",
                Icon::New,
                (&x.add_member_of(name), ""),
                Msg::AddMember(like),
            ));
            all.extend(self.joining(group));
        }
        let mut topics: Vec<&String> = schedule
            .topic_specs()
            .map(|own| &own.name)
            .filter(|name| TopicRole::of_name(name).is_none())
            .collect();
        let (count, shown) = (topics.len(), self.done.roster.partition(self.partition));
        topics.retain(|topic| count <= OFFERED || shown.starts_with(&format!("{topic}/")));
        for topic in topics.iter().copied() {
            all.push(addition(
                "AddProducer",
                (&x.add_producer(topic), ""),
                Build::Producer(topic.clone()),
            ));
            all.push(addition(
                "AddPartition",
                (&x.add_partition(topic), x.placed_anew),
                Build::More(Control::Partitions, topic.clone()),
            ));
        }
        all.push(addition("AddTopic", (x.add_topic, ""), Build::Topic));
        all.push(addition(
            "AddBroker",
            (x.add_broker, x.placed_anew),
            Build::More(Control::Brokers, String::new()),
        ));
        if schedule.racks().count() < schedule.brokers.len() {
            all.push(addition(
                "AddRack",
                (x.add_rack, x.racks_help),
                Build::More(Control::Racks, String::new()),
            ));
        }
        for topic in topics.into_iter().filter(|_| count > 1) {
            let msg = Msg::Build(Build::Remove(vec![Owner::Topic(topic.clone())]));
            all.push(entry(
                "RemoveTopic",
                Icon::Delete,
                (&x.remove_topic(topic), x.remove_help),
                msg,
            ));
        }
        all.push(entry("Undo", Icon::Start, (x.undo, ""), Msg::Undo));
        all.push(entry("Redo", Icon::End, (x.redo, ""), Msg::Redo));
        all
    }

    /// The first move with a throttle that is too low. During a move, other throttles and none.
    fn throttles(&self, own: &PartitionRegistration, first: Option<&Entry>) -> Vec<Entry> {
        let (schedule, x) = (&self.done.plan.schedule, self.x);
        let act = |id, words: &str, action| entry(id, Icon::Slow, (words, ""), Msg::Act(action));
        let low = 10_u64.pow(schedule.inflow(own.topic.0).max(1_000).ilog10());
        let names = Names::new(schedule);
        let mut all = Vec::new();
        if own.is_reassigning() {
            let mut replicas = own.replicas.clone();
            replicas.retain(|id| !own.removing_replicas.contains(id));
            for rate in [low, 10 * low, 100 * low] {
                let (topic, index, replicas) = (own.topic, own.index, replicas.clone());
                let change =
                    Action::Throttle(Throttle::Move { topic, index, replicas, rate: rate as i64 });
                all.push(act("Throttle", &x.throttle_move(&bytes(rate)), names.action(&change)));
            }
        } else if let Some(Entry { words, msg: Msg::Act(action), .. }) = first {
            let action = format!("{action} throttle={}/s", written_size(low));
            all.push(act("ThrottledMove", &x.throttled_move(words, &bytes(low)), action));
        }
        let is_set = |key| self.view.metadata.topic_config(own.topic, key).is_some();
        if LISTS.into_iter().any(is_set) {
            let keys = LISTS.map(|key| key.name()).join(" ");
            all.push(act(
                "Unthrottle",
                x.unthrottle,
                format!("unset topic {} {keys}", names.topic(own.topic)),
            ));
        }
        all
    }

    /// The ways for a replica of the partition shown to come to a broker, or to leave it.
    fn moves(&self, broker: NodeId) -> Option<Vec<Entry>> {
        let (schedule, x, own) =
            (&self.done.plan.schedule, self.x, self.view.metadata.partition(self.partition)?);
        let (name, topic) = (
            self.done.roster.partition(self.partition),
            schedule.topic_specs().nth(own.topic.0.into())?,
        );
        let replicas: Vec<NodeId> =
            own.replicas.iter().copied().filter(|id| !own.removing_replicas.contains(id)).collect();
        let reassign = |id: &str, icon, words: String, from: Option<NodeId>, to: Option<NodeId>| {
            let new =
                replicas.iter().filter_map(|id| if Some(*id) == from { to } else { Some(*id) });
            let new: Vec<String> =
                new.chain(to.filter(|_| from.is_none())).map(|id| id.to_string()).collect();
            entry(id, icon, (&words, ""), Msg::Act(format!("reassign {name} [{}]", new.join(","))))
        };
        let is_here = replicas.contains(&broker);
        let mut all = Vec::new();
        for other in schedule
            .brokers
            .iter()
            .filter(|other| replicas.contains(&other.id) != is_here)
            .take(OFFERED)
        {
            let (from, to) = if is_here { (broker, other.id) } else { (other.id, broker) };
            all.push(reassign(
                "MoveReplica",
                Icon::Next,
                x.move_replica(name, &from.to_string(), &to.to_string()),
                Some(from),
                Some(to),
            ));
        }
        all.extend(self.throttles(own, all.first()));
        let can_list = matches!(&topic.assignment, Assignment::Manual(lists)
            if lists.len() == 1 && !lists[0].contains(&broker));
        all.push(match is_here {
            true if replicas.len() == 1 => return Some(all),
            true => {
                reassign("RemoveReplica", Icon::Close, x.remove_replica(name), Some(broker), None)
            }
            false if can_list => addition(
                "AddReplica",
                (&x.add_replica(name), x.from_start),
                Build::Replica(topic.name.clone(), broker.0),
            ),
            false => reassign("AddReplica", Icon::New, x.add_replica(name), None, Some(broker)),
        });
        Some(all)
    }
}
