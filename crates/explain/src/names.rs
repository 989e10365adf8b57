//! What nodes, links and partitions are called in a language.

mod roster;

pub use roster::Roster;

use crate::figures::{count, duration, list, short_instant};
use highwater_protocol::TopicId;
use highwater_protocol::{ErrorCode, Micros, NodeId, PartitionId, Time, order};
use highwater_scenario::Lang;
use highwater_sim::Run;
use highwater_sim::schedule::{ACTIVE_CONTROLLER, CombinedNode, Endpoint, LinkSpec, Rack, Role};
use highwater_words::{WhyTexts as Texts, why as texts};
use std::ops::Deref;
use std::rc::Rc;

/// The names of a run's things in one language; those that are the same in all of them are the
/// [`Roster`]'s.
#[derive(Clone, Debug)]
pub struct Names {
    pub(crate) texts: &'static Texts,
    pub(crate) lang: Lang,
    roster: Rc<Roster>,
}

/// The method of a text that joins the last two items of a list.
type Pair = fn(&Texts, &str, &str) -> String;

/// What can stand in a sentence: it knows how it is written there.
pub(crate) trait Say {
    fn say(&self, names: &Names) -> String;
}

macro_rules! say {
    ($($type:ty => |$value:tt, $names:tt| $text:expr;)*) => {
        $(impl Say for $type {
            fn say(&self, $names: &Names) -> String {
                let $value = self;
                $text
            }
        })*
    };
}

say! {
    NodeId => |node, names| names.node(*node);
    PartitionId => |partition, names| names.partition(*partition).to_owned();
    Vec<NodeId> => |nodes, _| list(nodes);
    Time => |time, _| short_instant(*time);
    Micros => |length, _| duration(*length);
    ErrorCode => |error, _| error.name().to_owned();
    i32 => |number, _| count(*number);
    i64 => |number, _| count(*number);
    u16 => |number, _| number.to_string();
    u32 => |number, _| count(*number);
    u64 => |number, _| count(*number);
    String => |text, _| text.clone();
    &str => |text, _| (*text).to_owned();
}

/// Nothing is written where there is none.
impl<T: Say> Say for Option<T> {
    fn say(&self, names: &Names) -> String {
        self.as_ref().map(|value| value.say(names)).unwrap_or_default()
    }
}

impl Deref for Names {
    type Target = Roster;

    fn deref(&self) -> &Roster {
        &self.roster
    }
}

impl Names {
    pub fn new(run: &Run, lang: Lang) -> Names {
        Names::of(Rc::new(Roster::new(run)), lang)
    }

    pub fn of(roster: Rc<Roster>, lang: Lang) -> Names {
        Names { texts: texts(lang), lang, roster }
    }

    /// A node, within a sentence: `the controller`.
    pub fn node(&self, node: NodeId) -> String {
        self.named(node, self.texts.controller, self.texts.administrator)
    }

    /// A node, where the name stands alone: `controller`.
    pub fn label(&self, node: NodeId) -> String {
        self.named(node, self.texts.controller_alone, self.texts.administrator_alone)
    }

    fn named(&self, node: NodeId, controller: &str, administrator: &str) -> String {
        if self.roster.voters.contains(&node) {
            let id = CombinedNode::node_id(&self.roster.combined, node);
            return self.texts.one_controller(&id.to_string());
        }
        if node == self.roster.controller || node == ACTIVE_CONTROLLER {
            return if self.zookeeper() { "ZooKeeper" } else { controller }.to_owned();
        }
        if node == self.administrator {
            return administrator.to_owned();
        }
        if let Some(name) = name_in(self.program.as_slice(), node) {
            return self.texts.program(name);
        }
        // A member and its output are one node.
        let consumer = name_in(&self.consumers, node).map(|name| self.texts.consumer(name));
        consumer
            .or_else(|| name_in(&self.producers, node).map(|name| self.texts.producer(name)))
            .unwrap_or_else(|| self.texts.broker(&node.to_string()))
    }

    /// A role, within a sentence. With only one partition, that is just `the leader`.
    pub(crate) fn role(&self, role: &Role) -> String {
        match role {
            Role::Leader { .. } if self.roster.has_one_partition => {
                self.texts.the_leader.to_owned()
            }
            Role::Leader { topic, partition } => {
                self.texts.leader_of(&format!("{}/{partition}", self.topic(TopicId(*topic))))
            }
            Role::Follower { topic, partition } => {
                self.texts.follower_of(&format!("{}/{partition}", self.topic(TopicId(*topic))))
            }
            Role::Coordinator(group) => self.texts.coordinator_of(group),
        }
    }

    /// The bare name of the producer in a node.
    pub(crate) fn producer_name(&self, node: NodeId) -> &str {
        name_in(&self.producers, node).unwrap_or("?")
    }

    /// Several nodes: `brokers 1, 2 and 3`.
    pub(crate) fn nodes(&self, nodes: &[NodeId]) -> String {
        self.all(Texts::brokers, Texts::and, nodes)
    }

    /// One or two partitions by their names, and more by their number.
    pub(crate) fn partitions(&self, ids: &[PartitionId]) -> String {
        match ids.len() {
            ..=2 => self.list(ids.iter().map(|id| self.partition(*id).to_owned()).collect()),
            many => highwater_words::texts(self.lang).verdict.partitions(&count(many)),
        }
    }

    /// Racks by their names: `rack a`, `racks a and b`.
    pub(crate) fn whole_racks(&self, racks: &[&Rack]) -> String {
        match racks {
            [rack] => self.texts.rack(&rack.name),
            _ => self.texts.racks(&self.list(racks.iter().map(|it| it.name.clone()).collect())),
        }
    }

    /// One of several nodes: `broker 1 or 2`.
    pub(crate) fn any_of(&self, nodes: &[NodeId]) -> String {
        self.all(Texts::broker, Texts::or, nodes)
    }

    fn all(&self, brokers: fn(&Texts, &str) -> String, last_two: Pair, nodes: &[NodeId]) -> String {
        match nodes {
            [] => self.texts.nobody.to_owned(),
            [node] => self.node(*node),
            several if several.iter().all(|node| self.is_broker(*node)) => {
                let numbers = several.iter().map(NodeId::to_string).collect();
                brokers(self.texts, &self.joined(self.texts.list, last_two, numbers))
            }
            several => self.joined(
                self.texts.list,
                last_two,
                several.iter().map(|node| self.node(*node)).collect(),
            ),
        }
    }

    /// A list: `a, b and c`.
    pub(crate) fn list(&self, parts: Vec<String>) -> String {
        self.joined(self.texts.list, Texts::and, parts)
    }

    /// Clauses with verbs of their own, which Chinese joins by commas alone.
    pub(crate) fn clauses(&self, parts: Vec<String>) -> String {
        self.joined(self.texts.clause_list, Texts::clause_and, parts)
    }

    fn joined(&self, between: &str, last_two: Pair, mut parts: Vec<String>) -> String {
        let last = parts.pop().unwrap_or_default();
        if parts.is_empty() { last } else { last_two(self.texts, &parts.join(between), &last) }
    }

    /// A producer, by its index in the schedule.
    pub fn producer(&self, index: u16) -> String {
        self.endpoint(Endpoint::Producer(index))
    }

    /// A consumer, by its index in the schedule.
    pub fn consumer(&self, index: u16) -> String {
        self.endpoint(Endpoint::Consumer(index))
    }

    /// A link: `from broker 2 to the controller`.
    pub(crate) fn link(&self, link: LinkSpec) -> String {
        self.between(link.both, &self.endpoint(link.from), &self.endpoint(link.to))
    }

    /// Several links; with one end in common: `between broker 1 and brokers 2 and 3`.
    pub(crate) fn links(&self, links: &[LinkSpec]) -> String {
        let ends = |end: fn(&LinkSpec) -> Endpoint| {
            let node = |link| if let Endpoint::Node(node) = end(link) { Some(node) } else { None };
            let rack = |link| {
                if let Endpoint::Rack(rack) = end(link) {
                    self.racks.get(usize::from(rack))
                } else {
                    None
                }
            };
            let racks = links
                .iter()
                .map(rack)
                .collect::<Option<Vec<&Rack>>>()
                .map(|all| self.whole_racks(&all));
            racks.or(links
                .iter()
                .map(node)
                .collect::<Option<Vec<NodeId>>>()
                .map(|all| self.nodes(&all)))
        };
        if let [first, _, ..] = links
            && links.iter().all(|link| link.both == first.both)
        {
            let (from, to) = (self.endpoint(first.from), self.endpoint(first.to));
            if let Some(others) =
                ends(|link| link.to).filter(|_| links.iter().all(|link| link.from == first.from))
            {
                return self.between(first.both, &from, &others);
            }
            // Each of some nodes with each of some others.
            let side = |end: fn(&LinkSpec) -> Endpoint| {
                let node =
                    |link| if let Endpoint::Node(node) = end(link) { Some(node) } else { None };
                links.iter().map(node).collect::<Option<Vec<NodeId>>>().map(order::distinct)
            };
            if let Some((ones, others)) = side(|link| link.from).zip(side(|link| link.to))
                && others.len() > 1
                && ones.len() * others.len() == links.len()
            {
                return self.between(first.both, &self.nodes(&ones), &self.nodes(&others));
            }
            if let Some(others) =
                ends(|link| link.from).filter(|_| links.iter().all(|link| link.to == first.to))
            {
                return if first.both {
                    self.between(true, &to, &others)
                } else {
                    self.between(false, &others, &to)
                };
            }
        }
        self.list(links.iter().map(|link| self.link(*link)).collect())
    }

    /// A link in both directions, or from `one` to the `other`.
    fn between(&self, both: bool, one: &str, other: &str) -> String {
        if both { self.texts.link_between(one, other) } else { self.texts.link_from_to(one, other) }
    }

    fn endpoint(&self, end: Endpoint) -> String {
        let client = |list: &[(NodeId, String)], index: u16| {
            list.get(usize::from(index)).map_or_else(|| "?".to_owned(), |(id, _)| self.node(*id))
        };
        match end {
            Endpoint::Node(node) => self.node(node),
            Endpoint::Everyone => self.texts.everyone.to_owned(),
            Endpoint::Rack(rack) => {
                self.texts.rack(self.racks.get(usize::from(rack)).map_or("?", |rack| &rack.name))
            }
            Endpoint::Producer(index) => client(&self.producers, index),
            Endpoint::Consumer(index) => client(&self.consumers, index),
            Endpoint::Program => client(self.program.as_slice(), 0),
        }
    }

    /// A node; a member with an output by the name of that producer.
    pub(crate) fn writer(&self, node: NodeId) -> String {
        name_in(&self.producers, node)
            .map_or_else(|| self.node(node), |name| self.texts.producer(name))
    }
}

fn name_in(list: &[(NodeId, String)], node: NodeId) -> Option<&str> {
    list.iter().find(|(id, _)| *id == node).map(|(_, name)| name.as_str())
}
