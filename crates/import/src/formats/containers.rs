//! Which containers are Kafka's nodes, and with which settings: in Compose and in Kubernetes.

mod service;
mod start;
mod surroundings;
mod zookeeper;

pub(crate) use service::{Mounted, Service, Volume, command};

use super::image::{self, Defaults, Image};
use super::server::{self, Server};
use super::{commands, deciding, listeners};
use crate::deployment::Tool;
use crate::note::Problem;
use crate::reader::{NODES_MAX, Reader};
use crate::setup::{File, Format, Metadata, Notation, Origin, Roles};
use crate::spelling::variable;
use crate::syntax::{Entry, find};
use start::Start;
use std::collections::BTreeSet;

/// Settings that only a node has.
const OF_NODES: [&str; 6] = [
    "broker.id",
    "node.id",
    "listeners",
    "advertised.listeners",
    "advertised.host.name",
    "process.roles",
];

/// A service that runs Kafka.
struct Kafka<'a> {
    service: &'a Service,
    image: &'static Image,
    /// `None` if the image is unknown.
    tag: Option<&'a str>,
    start: Start,
}

/// False if the services say nothing about Kafka.
pub(crate) fn read(services: &[Service], reader: &mut Reader) -> bool {
    let before = reader.topics.len();
    let guests = guests(services);
    let is_node = |service: &Service| service.is_node() && !guests.contains(&service.name);
    let clusters = clusters(services.iter().filter(|it| is_node(it)).filter_map(Kafka::of));
    for nodes in &clusters {
        if reader.is_chosen(&nodes[0].service.name, nodes[0].service.place) {
            reader.has_all_nodes = true;
            nodes.iter().for_each(|node| node.add(reader));
            zookeeper::check(services, &nodes[0], reader);
            surroundings::add_hosts(nodes, reader);
            surroundings::check_voters(nodes, services, reader);
            surroundings::check_cluster_ids(nodes, reader);
            surroundings::check_volumes(nodes, reader);
        }
    }
    let mut is_unclear = false;
    for service in services {
        if service.is_unclear() && !service.is_node() {
            is_unclear = true;
            service.note_missing_files(reader);
            match &service.image {
                Some(image) if image.is_unresolved() => reader.unusable(image),
                Some(image) if Image::find(&image.value).is_some() => {
                    reader.not_followed(service.place, "command")
                }
                _ if service.missing_files.is_empty() => {
                    reader.note(service.place, Problem::UnknownImage);
                }
                _ => {}
            }
        }
        service.hosts.iter().for_each(|host| reader.add_hosts(host));
        // ZooKeeper can share an `env_file` with the nodes, and has several folders.
        if service.is_zookeeper() {
            reader.cluster.add_fragile(service.definition());
        }
        let is_server = is_node(service) || service.is_zookeeper();
        reader.servers.extend(is_server.then(|| service.name.clone()));
        if !is_node(service) {
            service.read_program(reader);
        }
    }
    !clusters.is_empty() || is_unclear || reader.topics.len() > before
}

/// The names of the services that look like nodes only because they share a node's variables.
pub(crate) fn guests(services: &[Service]) -> Vec<String> {
    let all: Vec<Kafka> = services.iter().filter_map(Kafka::of).collect();
    let guests = all.iter().filter(|it| !it.is_certain() && all.iter().any(|host| it.shares(host)));
    guests.map(|it| it.service.name.clone()).collect()
}

/// The nodes of one cluster share an address of their ZooKeeper or controllers, and no id.
fn clusters<'a>(nodes: impl Iterator<Item = Kafka<'a>>) -> Vec<Vec<Kafka<'a>>> {
    let mut clusters: Vec<(BTreeSet<String>, BTreeSet<u32>, Vec<Kafka>)> = Vec::new();
    for node in nodes {
        let (own, id) = (server::peers(&node.start.entries), node.id());
        // A workload replaces one of its name, and a short address stays in its namespace.
        let is_apart = |other: &Kafka| {
            let (one, other) = (node.service, other.service);
            one.name == other.name
                || one.namespace != other.namespace
                    && own.iter().all(|it| it.matches('.').count() < 2)
        };
        let fitting = clusters.iter().position(|(peers, ids, others)| {
            let shares =
                peers.is_empty() || own.is_empty() || own.iter().any(|it| peers.contains(it));
            shares && !others.iter().any(is_apart) && id.is_none_or(|id| !ids.contains(&id))
        });
        let index = fitting.unwrap_or(clusters.len());
        clusters.resize_with(clusters.len().max(index + 1), Default::default);
        let (peers, ids, nodes) = &mut clusters[index];
        peers.extend(own);
        ids.extend(id);
        nodes.push(node);
    }
    clusters.into_iter().map(|(.., nodes)| nodes).collect()
}

impl Kafka<'_> {
    fn of(service: &Service) -> Option<Kafka<'_>> {
        let known = service.image.as_ref().and_then(|image| Image::find(&image.value));
        let has_cfg = service.variables.iter().any(|entry| entry.key.starts_with("KAFKA_CFG_"));
        let other = if has_cfg { &image::OTHER_LIKE_BITNAMI } else { &image::OTHER };
        let image = known.map_or(other, |(image, _)| image);
        let start = Start::of(service, image);
        // Kafka's images also run its tools, such as the one that creates topics.
        let runs = |part: &str| service.runs(part);
        let is_node = start.is_called && known.is_some()
            || runs("kafka-server-start")
            || OF_NODES.iter().any(|key| find(&start.entries, key).is_some())
                && !runs("kafka-topics")
            || known.is_some() && service.commands.is_empty();
        // It may share an `env_file` with the nodes.
        let is_node = is_node && !service.is_zookeeper();
        let is_other_product = known.is_none()
            && !service.is_unclear()
            && !runs("kafka-server-start")
            && server::peers(&start.entries).is_empty()
            && service.missing_files.is_empty();
        let tag = known.map(|(_, tag)| tag);
        (is_node && !is_other_product).then_some(Kafka { service, image, tag, start })
    }

    /// Whether more than its variables suggest that it is a node.
    fn is_certain(&self) -> bool {
        self.tag.is_some()
            || self.start.is_direct
            || self.start.file.is_some()
            || self.service.is_unclear()
    }

    /// Whether all that makes it look like a node is a real one's, as from a common `env_file`.
    fn shares(&self, host: &Kafka) -> bool {
        let places = |node: &Kafka| OF_NODES.map(|key| Some(find(&node.start.entries, key)?.place));
        let mut both = places(self).into_iter().zip(places(host));
        host.is_certain() && both.all(|(own, other)| own.is_none() || own == other)
    }

    fn id(&self) -> Option<u32> {
        let entries = &self.start.entries;
        find(entries, "node.id").or(find(entries, "broker.id"))?.value.parse().ok()
    }

    /// Notes what keeps its settings from being known, and the variables without an effect.
    fn check(&self, reader: &mut Reader) {
        let Kafka { service, image, start, .. } = self;
        if start.is_direct {
            let is_unused =
                |it: &Entry| deciding::kind(&it.key).is_some() && !service.runs(&it.name());
            for entry in image.settings(&service.variables).into_iter().filter(is_unused) {
                reader.note(entry.place, Problem::NoVariables { name: entry.name() });
            }
        } else {
            image.check(&service.variables, reader);
        }
        service.note_missing_files(reader);
        // A pasted file has no folder, so it was read by itself.
        let is_pasted = |it: &File| it.format == Some(Format::Properties) && !it.name.contains('/');
        let is_given = service.files.is_empty() && reader.files.iter().any(is_pasted);
        match (service.missing_properties, start.unknown) {
            (Some(_), _) if is_given => {}
            (Some(place), _) => {
                reader.note(place, Problem::NeedsFile { name: "server.properties".to_owned() })
            }
            (None, Some(place)) => reader.not_followed(place, "command"),
            (None, None) => {}
        }
        let is_quorum =
            |it: &&Entry| it.key.starts_with("controller.quorum.") && it.value.contains(',');
        let is_standalone =
            !start.is_direct && self.tag.is_some_and(|tag| image.is_standalone(tag));
        if let Some(voters) = start.entries.iter().find(is_quorum).filter(|_| is_standalone) {
            reader.note(voters.place, Problem::Standalone);
        }
        surroundings::check_data(self, reader);
    }

    fn add(&self, reader: &mut Reader) {
        let Kafka { service, image, start, .. } = self;
        let (entries, defaults, is_pod) =
            (&start.entries, start.defaults, service.namespace.is_some());
        self.read_version(reader);
        self.check(reader);
        let notation = match start.file {
            Some(_) => Notation::Properties,
            None if start.is_direct => Notation::Overrides,
            None if is_pod => Notation::Kubernetes(image.prefix),
            None => Notation::Variables(image.prefix),
        };
        let home = start.file.unwrap_or(service.place);
        reader.settings_are_at(home, notation);
        let of_image = Origin::Default(image.names[0]);
        let copies =
            reader.count(service.replicas.as_ref(), 0..=NODES_MAX).map_or(1, |it| it.value);
        // A pod takes its id from its name.
        let is_id = |entry: &&Entry| ["node.id", "broker.id"].contains(&&*entry.key);
        let is_left_out =
            |it: &&Entry| is_pod && is_id(it) && (copies > 1 || it.value.parse::<i32>().is_err());
        let entries: Vec<Entry> = entries.iter().filter(|it| !is_left_out(it)).cloned().collect();
        for _ in 0..copies {
            let mut server = Server::read(&entries, &|name| variable(image.prefix, name), reader);
            *server.settings.listeners() = listeners::read(&entries, &service.ports);
            if defaults != Defaults::None {
                server.settings.set_defaults(image.names[0], image::SHIPPED);
            }
            if defaults == Defaults::SingleNode {
                server.id =
                    server.id.or((copies == 1 && start.unknown.is_none()).then(|| of_image.of(1)));
                server.roles.get_or_insert(of_image.of(Roles::Both));
                reader.metadata.get_or_insert(of_image.of(Metadata::KRaft));
            }
            // The mounted file has the id, and is that node already.
            if server.id.is_none()
                && service.missing_properties.is_some()
                && !reader.nodes.is_empty()
            {
                continue;
            }
            let origin = Origin::File(if is_pod { service.place } else { home });
            server.add(origin, Some(image.prefix), reader);
        }
        let first_topic = reader.topics.len();
        create_listed_topics(&service.variables, image.topics, reader);
        for (text, place) in service.commands.iter().chain(&service.hooks) {
            commands::read_in_container(text, *place, &service.variables, reader);
        }
        if copies == 0 {
            return;
        }
        reader.account_for(&entries);
        reader.cluster.deployed_by(service.tool);
        if !surroundings::keeps_data(self) {
            reader.cluster.deployed_by(Tool::WithoutVolume);
            reader.cluster.add_fragile(service.definition());
            let own = reader.topics[first_topic..].iter_mut();
            own.for_each(|topic| topic.settings.deployed_by(Tool::WithoutVolume));
        }
    }

    fn read_version(&self, reader: &mut Reader) {
        let place = self.service.image.as_ref().map_or(self.service.place, |image| image.place);
        let Some(tag) = self.tag else {
            // Whatever the image, a whole file counts unless variables compete with it.
            let of_variables = self.image.settings(&self.service.variables);
            let competes = !self.start.is_direct
                && of_variables.iter().any(|it| deciding::kind(&it.key).is_some());
            if self.start.file.is_none() || competes {
                reader.note(place, Problem::UnknownImage);
            }
            return;
        };
        match (self.image.kafka_version(tag), self.image.last_version) {
            (Some(version), _) => reader.version(&version, Origin::File(place)),
            (None, last) => {
                if let Some(image) = self.service.image.as_ref().filter(|_| tag.contains('$')) {
                    reader.note(image.place, Problem::Unresolved { name: "tag".to_owned() });
                    return;
                }
                reader.version(last.unwrap_or("latest"), Origin::Inferred(place));
            }
        }
    }
}

/// The variable `name` has a list such as `orders:partitions:replicas:cleanup.policy,...`.
fn create_listed_topics(variables: &[Entry], name: Option<&str>, reader: &mut Reader) {
    let Some(list) = name.and_then(|name| find(variables, name)) else { return };
    let separator = find(variables, "KAFKA_CREATE_TOPICS_SEPARATOR");
    let separates =
        |c: char| c == ',' || c == '\n' || separator.is_some_and(|it| it.value.contains(c));
    for topic in list.value.split(separates).map(|topic| topic.trim_matches([' ', '"', '\''])) {
        let parts: Vec<Entry> = topic.split(':').map(|part| list.with_value(part)).collect();
        let policy = parts.get(3).map(|policy| policy.renamed("cleanup.policy"));
        if !topic.is_empty() {
            let counts = [parts.get(1), parts.get(2)];
            reader.create_topic(&parts[0], counts, policy.as_slice(), Tool::Creator);
        }
    }
}
