//! The menu of each part of the cluster's picture: its faults, and its settings.

use super::Snapshot;
use super::building::entry;
use crate::engine::{self, Script};
use crate::msg::{Msg, Node, Overlay, Owner};
use crate::text::figures::short_instant;
use crate::view::{Entry, Icon, NodeMenu, View};
use highwater_chart::Party;
use highwater_protocol::NodeId;
use highwater_protocol::group::GroupId;
use highwater_scenario::Names;
use highwater_sim::Action;
use highwater_sim::schedule::{Client, ClientVerb, Endpoint, LinkSpec};

const OF_BROKER: [&str; 3] = ["replica.lag.time.max.ms", "disk.size", "log.recovery.rate"];
const OF_PRODUCER: [&str; 8] = [
    "acks",
    "client",
    "rate",
    "enable.idempotence",
    "retries",
    "max.in.flight.requests.per.connection",
    "delivery.timeout.ms",
    "transactional.id",
];
const OF_TRANSACTIONAL: [&str; 5] =
    ["transactional.id", "client", "transaction.timeout.ms", "transaction.interval", "rate"];
const OF_MEMBER: [&str; 9] = [
    "group.id",
    "isolation.level",
    "client",
    "commit",
    "auto.offset.reset",
    "process.time",
    "session.timeout.ms",
    "max.poll.interval.ms",
    "group.protocol",
];

/// A menu offers so many links. "Add a fault" has all.
const LINKS_MAX: usize = 8;

type Wanted = Vec<(Owner, &'static str)>;

fn of(owner: &Owner, keys: &[&'static str]) -> Wanted {
    keys.iter().map(|key| (owner.clone(), *key)).collect()
}

impl Snapshot<'_> {
    /// Nothing if the run has no such node any more.
    pub fn node_menu(&self, node: Node, script: &Script) -> View {
        if let Node::Record(broker, offset) = node {
            return self.life(broker, offset).map_or(View::Nothing, View::NodeMenu);
        }
        let node = if let Node::More(id) = node { Node::Broker(id) } else { node };
        let flowing = self.flowing();
        let Some(((entries, wanted), flowing)) = self.offers(node).zip(flowing) else {
            return View::Nothing;
        };
        let name = flowing.flow.name_of(&self.done.run, node);
        let links = self.links(node).unwrap_or_default().into_iter().map(|link| {
            let words = self.x.link_menu(&flowing.flow.name_of(&self.done.run, link));
            entry("Link", Icon::Cut, (&words, ""), Msg::Open(Some(Overlay::Node(link))))
        });
        let title = if node == Node::Cluster {
            self.x.build.to_owned()
        } else {
            self.x.node_at(&name, &short_instant(self.time))
        };
        View::NodeMenu(NodeMenu {
            title,
            entries,
            further: links.chain(self.sending(node)).chain(self.building(node, &name)).collect(),
            fields: engine::fields(script, &wanted, self.lang),
        })
    }

    /// A low picture has no producer's card, so the leader's menu sends a record too.
    fn sending(&self, node: Node) -> Option<Entry> {
        let (run, known) = (&self.done.run, self.view.metadata.partition(self.partition)?);
        known.leader.filter(|id| node == Node::Broker(*id))?;
        let topic = run.history().partition(self.partition)?.topic;
        let mut producers = (0..).zip(&run.schedule().producers);
        let (index, _) =
            producers.find(|(_, it)| it.topic == topic.0 && it.config.input.is_none())?;
        let (words, who) =
            (highwater_words::flow(self.lang).send_one, self.done.names(self.lang).producer(index));
        Some(entry("SendOne", Icon::Next, (words, &who), Msg::SendOne(index)))
    }

    /// The links of a node that the partition shown depends on. Each begins at the node.
    fn links(&self, node: Node) -> Option<Vec<Node>> {
        let (schedule, known) =
            (self.done.run.schedule(), self.view.metadata.partition(self.partition)?);
        let own = match node {
            Node::Broker(id) => Party::Broker(id),
            Node::Controller(_) => Party::Controller,
            Node::Producer(index) => Party::Producer(index),
            Node::Consumer(index) => Party::Consumer(index),
            _ => return None,
        };
        let mut others: Vec<Party> = known.replicas.iter().map(|id| Party::Broker(*id)).collect();
        if let Party::Broker(id) = own {
            others.push(Party::Controller);
            if known.leader == Some(id) {
                others.extend((0..schedule.producers.len() as u16).map(Party::Producer));
                others.extend((0..schedule.consumers.len() as u16).map(Party::Consumer));
            }
        }
        let others = others.into_iter().filter(|other| *other != own).take(LINKS_MAX);
        Some(others.map(|other| Node::Link(own, other)).collect())
    }

    fn offers(&self, node: Node) -> Option<(Vec<Entry>, Wanted)> {
        let (schedule, x) = (&self.done.plan.schedule, self.x);
        let topic = self.done.roster.partition(self.partition).rsplit_once('/')?.0;
        let (topic, cluster) = (Owner::Topic(topic.to_owned()), Owner::Cluster);
        let add = |id: &str, words: &str, like: Option<&String>| Entry {
            id: id.to_owned(),
            icon: Icon::New,
            words: words.to_owned(),
            help: x.from_start.to_owned(),
            msg: Msg::AddMember(like.cloned()),
        };
        let new_group = add("AddGroup", highwater_words::flow(self.lang).new_group, None);
        Some(match node {
            Node::Broker(id) => {
                let broker = self.view.brokers.iter().find(|it| it.broker == id)?;
                let wanted = [of(&topic, &["min.insync.replicas"]), of(&cluster, &OF_BROKER)];
                (self.broker_faults(broker), wanted.concat())
            }
            Node::Controller(address) => {
                let session = if schedule.features.kraft {
                    "broker.session.timeout.ms"
                } else {
                    "zookeeper.session.timeout.ms"
                };
                let wanted = of(&cluster, &[session, "auto.leader.rebalance.enable"]);
                (
                    self.controller_faults(address),
                    [wanted, of(&topic, &["unclean.leader.election.enable"])].concat(),
                )
            }
            Node::Rack(rack) => {
                let link = self.link_owner(Endpoint::Rack(rack), Endpoint::Everyone)?;
                (self.rack_faults(rack, &self.view.brokers), of(&link, &["latency"]))
            }
            Node::Producer(index) => self.of_producer(index)?,
            Node::Consumer(index) => {
                let spec = schedule.consumers.get(usize::from(index))?;
                let mut entries = self.client_faults(Client::Consumer(index), self.view.time);
                entries
                    .extend(spec.group().map(|_| add("AddMember", x.add_member, Some(&spec.name))));
                let keys = if spec.group().is_some() { &OF_MEMBER[..] } else { &OF_MEMBER[..3] };
                (entries, of(&Owner::Consumer(spec.name.clone()), keys))
            }
            Node::Group(group) => {
                let members = schedule.members(GroupId(group)).map(|(_, spec)| &spec.name);
                let entries =
                    vec![add("AddMember", x.add_member, members.clone().next()), new_group];
                let each = members
                    .take(3)
                    .map(|name| of(&Owner::Consumer(name.clone()), &OF_MEMBER[2..5]));
                (entries, each.flatten().collect())
            }
            Node::Link(one, other) => {
                let (one, other) = (self.endpoint(one), self.endpoint(other));
                (
                    self.link_faults(one, other),
                    of(&self.link_owner(one, other)?, &["latency", "bandwidth"]),
                )
            }
            Node::Cluster => (vec![new_group], Vec::new()),
            _ => return None,
        })
    }

    /// The output of a member fails with that member, and has no pace of its own.
    fn of_producer(&self, index: u16) -> Option<(Vec<Entry>, Wanted)> {
        let (schedule, x) = (&self.done.plan.schedule, self.x);
        let spec = schedule.producers.get(usize::from(index))?;
        let (own, input) = (Client::Producer(index), spec.config.input);
        let mut entries = self.client_faults(input.map_or(own, Client::Consumer), self.view.time);
        if input.is_none() {
            let words = highwater_words::flow(self.lang).send_one;
            entries.push(entry("SendOne", Icon::Next, (words, ""), Msg::SendOne(index)));
        }
        let mut keys = OF_PRODUCER.to_vec();
        if spec.config.transactional_id.is_some() {
            let calls = [
                ("AbortTransaction", ClientVerb::AbortTransaction, x.do_abort_transaction_help),
                ("CommitTransaction", ClientVerb::CommitTransaction, x.do_commit_transaction_help),
            ];
            for (id, verb, help) in calls.into_iter().take(if input.is_some() { 1 } else { 2 }) {
                entries.extend(self.entry(
                    id,
                    Names::new(schedule).action(&Action::Client(own, verb)),
                    help,
                ));
            }
            keys = OF_TRANSACTIONAL.to_vec();
            keys.extend(input.map(|_| "rewind"));
        }
        keys.retain(|key| input.is_none() || !["rate", "transaction.interval"].contains(key));
        // The limits are offered once the records have a size that can reach them.
        let is_large = spec.config.record_size > 1_000;
        keys.extend(
            ["keys", "record.size"].into_iter().chain(is_large.then_some("max.request.size")),
        );
        let mut wanted = of(&Owner::Producer(spec.name.clone()), &keys);
        let topic = Owner::Topic(schedule.topics[usize::from(spec.topic)].name.clone());
        wanted.extend(is_large.then_some((topic, "max.message.bytes")));
        Some((entries, wanted))
    }

    fn endpoint(&self, party: Party) -> Endpoint {
        match party {
            Party::Producer(index) => Endpoint::Producer(index),
            Party::Consumer(index) => Endpoint::Consumer(index),
            Party::Program => Endpoint::Program,
            Party::Broker(id) => Endpoint::Node(id),
            Party::Controller => {
                let active = self.done.run.probe(self.view.time, |probe| probe.session_keeper());
                let schedule = &self.done.plan.schedule;
                Endpoint::Node(schedule.node_id(active.unwrap_or(schedule.controller)))
            }
        }
    }

    fn link_owner(&self, from: Endpoint, to: Endpoint) -> Option<Owner> {
        let cut = Names::new(&self.done.plan.schedule).action(&Action::Cut(LinkSpec {
            from,
            to,
            both: true,
        }));
        let (one, other) = cut.strip_prefix("cut ")?.split_once(" <-> ")?;
        Some(Owner::Link(one.to_owned(), other.to_owned()))
    }

    fn controller_faults(&self, address: NodeId) -> Vec<Entry> {
        let process = self.done.run.probe(self.view.time, |probe| probe.process(address));
        let id = self.done.plan.schedule.node_id(address);
        let mut entries = self.process_faults(process, id);
        let link = LinkSpec { from: Endpoint::Node(id), to: Endpoint::Everyone, both: true };
        entries.extend(self.entries([(Action::Cut(link), self.x.do_cut_help)]));
        entries
    }
}
