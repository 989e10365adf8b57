//! What a line's action does, in the simulator's terms.

use super::Lowering;
use super::configs::{Change, config_key};
use super::limits::PRODUCE_MAX;
use super::settings::{given, was_ignored};
use super::throttles::throttle_key;
use crate::ast::{
    Action as Written, ConfigTarget, LinkRef, LinkVerb, NodeRef, ProcessVerb, Setting, TopicRef,
};
use crate::diagnostic::{Problem, Thing, Wanted};
use crate::keys::Levels;
use crate::literal::Rate;
use crate::parse::NEW_BROKER;
use crate::span::{Span, Spanned};
use highwater_protocol::message::ElectionType;
use highwater_protocol::metadata::ConfigResource;
use highwater_protocol::throttle::Throttle;
use highwater_protocol::{NodeId, TopicId};
use highwater_sim::schedule::{
    ACTIVE_CONTROLLER, Action, Aimed, Client, ClientVerb, Endpoint, LinkSettings, LinkSpec,
};

/// An action, and what undoes it.
pub(super) type Doing = (Action, Option<Action>);

pub(super) fn with_undo(action: Action) -> Doing {
    let undo = action.undo();
    (action, undo)
}

impl Lowering<'_> {
    pub(super) fn action(&mut self, action: &Written) -> Vec<Doing> {
        let simple = |action: Option<Action>| action.map(with_undo).into_iter().collect();
        match action {
            Written::Process { verb, node } => self.process(*verb, node),
            Written::Roll { node, settings } => self.roll("roll", node, settings),
            Written::Restart { node, settings } => self.restart(node, settings),
            Written::Timed(timed) => self.action(&timed.action),
            Written::Link { verb: LinkVerb::Slow, link, settings } => {
                let latency = self.latency(link.to.span, settings);
                let links = self.links(link).into_iter();
                let slow = |link| Some(with_undo(Action::Slow(link, latency?)));
                links.filter_map(slow).collect()
            }
            Written::Link { verb: LinkVerb::Cut, link, .. } => {
                self.links(link).into_iter().map(Action::Cut).map(with_undo).collect()
            }
            Written::Link { verb: LinkVerb::Heal, link, .. } => {
                self.links(link).into_iter().map(Action::Heal).map(with_undo).collect()
            }
            Written::LogDir { verb, dir, node } => self.log_dir(*verb, dir, node),
            Written::DeleteShutdownFile { node } => self.delete_shutdown_file(node),
            Written::Truncate { partition, to, node } => self.truncate(partition, to.value, node),
            Written::SlowDisk { .. }
            | Written::SlowBroker { .. }
            | Written::SlowConsumer { .. }
            | Written::HealNode { .. } => self.slowness(action),
            Written::HealAll => vec![(Action::HealAll, None)],
            Written::Elect { unclean, subject } => {
                Vec::from_iter(self.elect(*unclean, subject.as_ref()))
            }
            Written::Space { fills, dir, node } => self.space(*fills, dir.as_ref(), node),
            Written::Reassign { partition, replicas } => {
                simple(self.reassign(partition, replicas.as_deref()))
            }
            Written::ThrottledMove { partition, replicas, settings } => {
                let reassign = self.reassign(partition, Some(replicas));
                self.throttled(reassign, settings)
            }
            Written::Set { target, settings } => {
                self.configure(target, |own, level| own.sets(settings, level))
            }
            Written::Unset { target, keys } => {
                self.configure(target, |own, level| own.unsets(keys, level))
            }
            Written::Produce { producer, count, settings } => {
                simple(self.produce(producer, count, settings))
            }
            Written::Rate { producer, rate } => Vec::from_iter(self.rate(producer, *rate)),
            Written::Commit { consumer } => simple(self.commit(consumer)),
            Written::Transaction { verb, producer } => {
                Vec::from_iter(self.transaction(*verb, producer))
            }
            Written::CreateTopic(line) => simple(self.create_topic(line)),
            Written::DeleteTopic(topic) => {
                simple(self.changeable_topic(topic).map(Action::DeleteTopic))
            }
            Written::GrowTopic { topic, count } => simple(self.grow_topic(topic, count)),
            Written::Program { action, name, then } => {
                // It is lowered again when it happens. This only finds its errors.
                for then in then.iter() {
                    self.roles_in(then).map(|_| self.action(then));
                }
                self.program_action(*action, name.as_ref().map(|it| (&*it.value, it.span)))
            }
        }
    }

    fn rate(&mut self, producer: &Spanned<String>, rate: Option<Rate>) -> Option<Doing> {
        let index = self.own_producer("rate", &producer.value, producer.span)?;
        let usual = self.producers[usize::from(index)].period();
        let set = |period| Action::set_rate(index, period);
        Some((set(rate.map(|rate| rate.period())), Some(set(usual))))
    }

    fn reassign(
        &mut self,
        partition: &Spanned<TopicRef>,
        replicas: Option<&[Spanned<u16>]>,
    ) -> Option<Action> {
        let found = self.one_partition(partition);
        let replicas = replicas.map(|ids| self.replicas(ids));
        found.map(|(topic, partition)| Action::Reassign { topic, partition, replicas })
    }

    fn elect(&mut self, unclean: bool, subject: Option<&Spanned<TopicRef>>) -> Option<Doing> {
        // `elect preferred leaders`
        let is_noun = |name: &str| {
            name == "leaders"
                && !self.is_live()
                && self.topics.iter().all(|it| it.spec.name != name)
        };
        let (topic, partition) = match subject.filter(|it| !is_noun(&it.value.to_string())) {
            None => (None, None),
            Some(subject) => self.place_of(subject).map(|(topic, number)| (Some(topic), number))?,
        };
        let election_type = if unclean { ElectionType::Unclean } else { ElectionType::Preferred };
        Some((Action::ElectLeaders { election_type, topic, partition }, None))
    }

    fn commit(&mut self, consumer: &Spanned<String>) -> Option<Action> {
        let index = self.member("commit", &consumer.value, consumer.span)?;
        Some(Action::Client(Client::Consumer(index), ClientVerb::Commit))
    }

    pub(super) fn process(&mut self, verb: ProcessVerb, node: &Spanned<NodeRef>) -> Vec<Doing> {
        match &node.value {
            NodeRef::Producer(_) | NodeRef::Consumer(_) => self.client_process(verb, node),
            NodeRef::Program(name) => match super::program::process_action(verb) {
                Some(own) => {
                    self.program_action(Spanned::new(own, node.span), Some((name, node.span)))
                }
                None => self.not_possible(verb.word(), Thing::Program, node.span),
            },
            NodeRef::Racks(names) if verb == ProcessVerb::Wipe => {
                let brokers = self.rack_brokers(verb.word(), names).into_iter();
                brokers.map(Action::Wipe).map(with_undo).collect()
            }
            NodeRef::Brokers(ids) if verb == ProcessVerb::Start && self.are_new(ids) => {
                self.report(node.span, Problem::NotModelled { hint: NEW_BROKER });
                Vec::new()
            }
            other => {
                let is_broker =
                    other.is_role() || matches!(other, NodeRef::Brokers(_) | NodeRef::AllBrokers);
                if *other == NodeRef::All || verb == ProcessVerb::Wipe && !is_broker {
                    return self.not_possible(verb.word(), Thing::Node, node.span);
                }
                let nodes = self.nodes(node).into_iter();
                let own = nodes.map(|node| with_undo(process_action(verb, node)));
                own.chain(self.with_racks(verb, other)).collect()
            }
        }
    }

    /// `stop` ends the process of a group's member. Other clients only stop sending or reading.
    fn client_process(&mut self, verb: ProcessVerb, node: &Spanned<NodeRef>) -> Vec<Doing> {
        let (thing, name) = match &node.value {
            NodeRef::Producer(name) => (Thing::Producer, name),
            NodeRef::Consumer(name) => (Thing::Consumer, name),
            _ => unreachable!("it is a client"),
        };
        let index = match thing {
            Thing::Producer => self.own_producer(verb.word(), name, node.span),
            _ => self.index_of(thing, name, node.span),
        };
        let Some(index) = index else { return Vec::new() };
        let client = if thing == Thing::Producer {
            Client::Producer(index)
        } else {
            Client::Consumer(index)
        };
        let of = |verb| Action::Client(client, verb);
        let (mut start, stop) = match client {
            Client::Producer(_) => {
                let usual = self.producers[usize::from(index)].period();
                (Action::set_rate(index, usual), Action::set_rate(index, None))
            }
            _ if self.consumers[usize::from(index)].group().is_some() => {
                (of(ClientVerb::Start), of(ClientVerb::Stop))
            }
            _ => [true, false].map(|on| Action::SetConsuming { consumer: index, on }).into(),
        };
        if self.crashed_clients.contains(&client) {
            start = of(ClientVerb::Start);
        }
        match verb {
            ProcessVerb::Stop => vec![(stop, Some(start))],
            ProcessVerb::Start => vec![(start, Some(stop))],
            ProcessVerb::Crash => vec![with_undo(of(ClientVerb::Crash))],
            ProcessVerb::Pause => vec![with_undo(of(ClientVerb::Pause))],
            ProcessVerb::Resume => vec![with_undo(of(ClientVerb::Resume))],
            ProcessVerb::PowerLoss | ProcessVerb::Wipe => {
                self.not_possible(verb.word(), thing, node.span)
            }
        }
    }

    /// The brokers, the controllers or ZooKeeper that are meant; reports what is not there.
    fn nodes(&mut self, node: &Spanned<NodeRef>) -> Vec<NodeId> {
        match &node.value {
            NodeRef::Brokers(ids) => self.known_brokers(ids, node.span),
            NodeRef::Racks(names) => self.rack_nodes(names),
            NodeRef::AllBrokers => self.brokers.iter().map(|spec| spec.id).collect(),
            role if role.is_role() => vec![Aimed::PLACEHOLDER],
            // The layout has settled all that it can.
            open if open.needs_layout() => {
                self.report(node.span, Problem::RoleMayHaveMoved { node: open.to_string() });
                Vec::new()
            }
            other if !self.is_here(*other == NodeRef::ZooKeeper, node.span) => Vec::new(),
            NodeRef::Controllers(ids) => self.known_controllers(ids, node.span),
            _ if self.voters.is_empty() => vec![self.node_id(self.controller)],
            _ => vec![ACTIVE_CONTROLLER],
        }
    }

    /// The brokers that are meant, where nothing else will do.
    pub(super) fn brokers_of(&mut self, verb: &str, node: &Spanned<NodeRef>) -> Vec<NodeId> {
        let thing = match &node.value {
            NodeRef::Brokers(_) | NodeRef::AllBrokers => return self.nodes(node),
            role if role.is_role() || role.needs_layout() => return self.nodes(node),
            NodeRef::Racks(names) => return self.rack_brokers(verb, names),
            NodeRef::Producer(_) => Thing::Producer,
            NodeRef::Consumer(_) => Thing::Consumer,
            NodeRef::Program(_) => Thing::Program,
            _ => Thing::Node,
        };
        self.not_possible(verb, thing, node.span);
        Vec::new()
    }

    pub(super) fn not_possible(&mut self, verb: &str, thing: Thing, span: Span) -> Vec<Doing> {
        self.report(span, Problem::NotPossibleFor { verb: verb.to_owned(), thing });
        Vec::new()
    }

    fn links(&mut self, link: &LinkRef) -> Vec<LinkSpec> {
        let (from, to) = (self.endpoints(&link.from), self.endpoints(&link.to));
        let has_role = link.from.value.is_role() || link.to.value.is_role();
        let has_all = [&link.from, &link.to].iter().any(|end| end.value == NodeRef::AllBrokers);
        let mut links = Vec::new();
        for from in from {
            for to in to.iter().filter(|to| !has_all || from != **to) {
                let is_loop = from == *to && !has_role;
                let racks = &self.environment.racks;
                if is_loop || from.surrounds(racks, *to) || to.surrounds(racks, from) {
                    self.report(link.from.span.to(link.to.span), Problem::SelfLink);
                    return Vec::new();
                }
                links.push(LinkSpec { from, to: *to, both: link.both });
            }
        }
        links
    }

    fn endpoints(&mut self, node: &Spanned<NodeRef>) -> Vec<Endpoint> {
        let (thing, name, end): (_, _, fn(u16) -> Endpoint) = match &node.value {
            NodeRef::Producer(name) => (Thing::Producer, name, Endpoint::Producer),
            NodeRef::Consumer(name) => (Thing::Consumer, name, Endpoint::Consumer),
            NodeRef::Program(name) => {
                return Vec::from_iter(
                    self.check_program(name, node.span).then_some(Endpoint::Program),
                );
            }
            NodeRef::All => return vec![Endpoint::Everyone],
            NodeRef::Racks(names) => {
                return self.known_racks(names).into_iter().map(Endpoint::Rack).collect();
            }
            _ => return self.nodes(node).into_iter().map(Endpoint::Node).collect(),
        };
        self.index_of(thing, name, node.span).map(end).into_iter().collect()
    }

    /// A link that differs from the others for the whole run.
    pub(super) fn link(&mut self, link: &LinkRef, settings: &[Setting]) {
        let is_role = |end: &&Spanned<NodeRef>| end.value.is_role() || end.value.needs_layout();
        if let Some(role) = [&link.from, &link.to].into_iter().find(is_role) {
            return self.report(role.span, Problem::RoleNeedsTime);
        }
        let reads = self.read_settings(settings, Levels::LINK);
        if settings.is_empty() {
            let wanted = Wanted::Latency;
            self.report(link.to.span, Problem::Missing { wanted });
        }
        let micros = |name| given(&reads, name).map(|read| read.value.micros());
        let (latency, jitter) = (micros("latency"), micros("jitter"));
        let bandwidth = given(&reads, "bandwidth").map(|read| read.value.number());
        for link in self.links(link) {
            let settings = LinkSettings { link, latency, jitter, bandwidth };
            self.environment.links.push(settings);
        }
    }

    /// Settings that change while the cluster runs; without a value, the default holds again.
    fn configure(
        &mut self,
        target: &ConfigTarget,
        read: impl FnOnce(&mut Self, Levels) -> Vec<Change>,
    ) -> Vec<Doing> {
        use ConfigResource::{Broker, Cluster, Topic};
        let (resources, level) = match target {
            ConfigTarget::Cluster => (vec![Cluster], Levels::BROKER.and(Levels::CONTROLLER)),
            ConfigTarget::Brokers(node) => {
                (self.brokers_of("set", node).into_iter().map(Broker).collect(), Levels::BROKER)
            }
            ConfigTarget::Topic(name) => match self.topic_index(&name.value, name.span) {
                None => return Vec::new(),
                Some(topic) => (vec![Topic(TopicId(topic))], Levels::TOPIC),
            },
        };
        let mut actions = Vec::new();
        for (name, values, span) in read(self, level) {
            let Some(key) = config_key(name) else {
                if was_ignored(name) {
                    self.ignore(&Spanned::new(name.to_owned(), span));
                } else {
                    self.report(span, Problem::NotDynamic { key: name.to_owned() });
                }
                continue;
            };
            let value = values.first().copied();
            for &resource in &resources {
                let action = match resource {
                    _ if throttle_key(name).is_some() => {
                        Action::Throttle(Throttle::Set { resource, key, values: values.clone() })
                    }
                    Topic(TopicId(topic)) => Action::SetTopicConfig { topic, key, value },
                    Cluster => Action::SetClusterConfig { key, value },
                    _ => {
                        self.report(span, Problem::NotPerBroker { key: name.to_owned() });
                        break;
                    }
                };
                actions.push((action, None));
            }
        }
        actions
    }

    fn produce(
        &mut self,
        name: &Spanned<String>,
        count: &Spanned<u64>,
        settings: &[Setting],
    ) -> Option<Action> {
        let reads = self.read_settings(settings, Levels::PRODUCE);
        let producer = self.own_producer("produce", &name.value, name.span)?;
        let topic = self.producers[usize::from(producer)].topic;
        let partition = match given(&reads, "partition") {
            Some(read) if self.topics.len() > usize::from(topic) => {
                let partition = read.value.number();
                let known = self.check_partition(topic, partition, read.span);
                Some(u16::try_from(partition).ok().filter(|_| known)?)
            }
            _ => None,
        };
        if !(1..=PRODUCE_MAX).contains(&count.value) {
            let found = count.value.to_string();
            self.report(count.span, Problem::Wrong { wanted: Wanted::Records, found });
            return None;
        }
        Some(Action::Produce { producer, partition, count: count.value as u32 })
    }

    fn replicas(&mut self, ids: &[Spanned<u16>]) -> Vec<NodeId> {
        let list: Vec<u16> = ids.iter().map(|id| id.value).collect();
        let ends = ids.first().zip(ids.last());
        let span = ends.map_or(Span::default(), |(first, last)| first.span.to(last.span));
        self.check_replica_list(&list, span);
        list.into_iter().map(NodeId).collect()
    }

    /// The index of a topic, producer or consumer by name; reports if there is none.
    pub(super) fn index_of(&mut self, thing: Thing, name: &str, span: Span) -> Option<u16> {
        let names: Vec<&str> = match thing {
            Thing::Topic => self.topics.iter().map(|topic| &*topic.spec.name).collect(),
            Thing::Producer => self.producers.iter().map(|producer| &*producer.name).collect(),
            Thing::Group => self.environment.groups.names.iter().map(String::as_str).collect(),
            _ => self.consumers.iter().map(|consumer| &*consumer.name).collect(),
        };
        let found = names.iter().position(|known| *known == name);
        if found.is_none() {
            let nearest = self.sink.nearest(name, names);
            self.unknown_name(thing, name, span, nearest);
        }
        found.map(|index| index as u16)
    }
}

fn process_action(verb: ProcessVerb, node: NodeId) -> Action {
    match verb {
        ProcessVerb::Crash => Action::Crash(node),
        ProcessVerb::PowerLoss => Action::PowerLoss(node),
        ProcessVerb::Stop => Action::Stop(node),
        ProcessVerb::Start => Action::Start(node),
        ProcessVerb::Pause => Action::Pause(node),
        ProcessVerb::Resume => Action::Resume(node),
        ProcessVerb::Wipe => Action::Wipe(node),
    }
}
