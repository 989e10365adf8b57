//! Compose files: which services are Kafka's nodes, and with which variables.

mod service;

use super::commands;
use super::image::{self, Defaults, Image};
use super::server::{self, Server};
use crate::note::Problem;
use crate::reader::{NODES_MAX, Reader};
use crate::setup::{Format, Metadata, Notation, Origin, Place, Roles};
use crate::syntax::yaml::Yaml;
use crate::syntax::{Entry, find, lines, shell};
use service::Service;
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
/// What the images' commands that start a node contain.
const STARTS: [&str; 5] = ["kafka-server-start", "docker/run", "run.sh", "start-kafka", "/launch"];

/// The map of services, if the document is a Compose file. The oldest have them at the top.
pub fn services(document: &Yaml) -> Vec<Yaml> {
    let has = |map: &Yaml, keys: &[&str]| {
        map.pairs().iter().any(|(_, service)| keys.iter().any(|key| service.get(key).is_some()))
    };
    let is_old =
        |(_, it): &(String, Yaml)| it.text_at("image").is_some() && it.get("environment").is_some();
    match document.get("services") {
        Some(map) if has(map, &["image", "build", "environment", "extends"]) => vec![map.clone()],
        _ if document.pairs().iter().any(is_old) => vec![document.clone()],
        _ => Vec::new(),
    }
}

/// The variables of a file such as `.env`.
pub fn variables(text: &str, start: Place) -> Option<Vec<Entry>> {
    let is_name = |name: &str| name.chars().all(|c| c.is_ascii_alphanumeric() || c == '_');
    let variable = |(place, line): (Place, &str)| {
        let entry = Entry::split(line.trim().trim_start_matches("export "), place)?;
        let value = entry.value.split(" #").next()?.trim().trim_matches(['"', '\'']);
        is_name(&entry.key).then(|| entry.with_value(value))
    };
    let variables: Vec<Entry> = lines(text, start).filter_map(variable).collect();
    (!variables.is_empty()).then_some(variables)
}

/// A service that runs Kafka.
struct Kafka<'a> {
    service: &'a Service,
    image: &'static Image,
    /// `None` if the image is unknown.
    tag: Option<&'a str>,
    entries: Vec<Entry>,
}

pub fn read(maps: &[Yaml], variable_files: &[(usize, Vec<Entry>)], reader: &mut Reader) {
    let services = service::collect(maps, variable_files, &reader.files);
    let nodes: Vec<Kafka> = services.iter().filter_map(Kafka::of).collect();
    if nodes.is_empty() {
        for service in services.iter().filter(|service| service.name.contains("kafka")) {
            service.note_missing_files(reader);
        }
        maps.iter().for_each(|map| reader.refuse(map.place.file, Problem::NoKafkaService));
        variable_files.iter().for_each(|(file, _)| reader.refuse(*file, Problem::Unrecognised));
        return;
    }
    reader.has_all_nodes = true;
    let (mut peers, mut ids) = (BTreeSet::new(), BTreeSet::new());
    for node in nodes {
        let own = server::peers(&node.entries);
        let id = find(&node.entries, "node.id").or(find(&node.entries, "broker.id"));
        let id = id.and_then(|id| id.value.parse::<u32>().ok());
        let is_apart =
            !peers.is_empty() && !own.is_empty() && !own.iter().any(|it| peers.contains(it));
        if is_apart || id.is_some_and(|id| !ids.insert(id)) {
            reader.note(node.service.place, Problem::OtherCluster);
            continue;
        }
        peers.extend(own);
        node.add(reader);
    }
    for service in &services {
        // The file that it extends may make it a node.
        if service.image.is_none() && service.missing_files.iter().any(|it| it.key != "env_file") {
            service.note_missing_files(reader);
        }
        service.hosts.iter().for_each(|host| reader.add_hosts(host));
        for (command, place) in &service.commands {
            commands::create_topics(command, *place, reader);
        }
    }
}

impl Kafka<'_> {
    fn of(service: &Service) -> Option<Kafka<'_>> {
        let known = service.image.as_ref().and_then(|image| Image::find(&image.value));
        let has_cfg = service.variables.iter().any(|entry| entry.key.starts_with("KAFKA_CFG_"));
        let other = if has_cfg { &image::OTHER_LIKE_BITNAMI } else { &image::OTHER };
        let image = known.map_or(other, |(image, _)| image);
        let mut entries = image.settings(&service.variables);
        for (command, place) in &service.commands {
            for call in shell::calls(command, *place, &["kafka-server-start"]) {
                entries.extend(shell::pairs(&call, "--override"));
            }
        }
        // Kafka's images also run its tools, such as the one that creates topics.
        let runs = |part: &str| service.commands.iter().any(|(command, _)| command.contains(part));
        let is_node = STARTS.into_iter().any(runs) && known.is_some()
            || runs("kafka-server-start")
            || OF_NODES.iter().any(|key| find(&entries, key).is_some()) && !runs("kafka-topics")
            || known.is_some() && service.commands.is_empty();
        let is_other_product = known.is_none()
            && !runs("kafka-server-start")
            && server::peers(&entries).is_empty()
            && service.missing_files.is_empty();
        let tag = known.map(|(_, tag)| tag);
        (is_node && !is_other_product).then_some(Kafka { service, image, tag, entries })
    }

    fn add(&self, reader: &mut Reader) {
        let Kafka { service, image, entries, .. } = self;
        self.read_version(reader);
        reader.settings_are_at(service.place, Notation::Variables(image.prefix));
        image.check(&service.variables, reader);
        service.note_missing_files(reader);
        let has_properties = reader.files.iter().any(|it| it.format == Some(Format::Properties));
        if let Some(place) = service.mounted_properties.filter(|_| !has_properties) {
            reader.note(place, Problem::NeedsFile { name: "server.properties".to_owned() });
        }
        // A mounted file replaces the image's own.
        let defaults = match image.defaults {
            _ if service.mounted_properties.is_some() => Defaults::None,
            Defaults::SingleNodeIfUnset if entries.iter().all(is_for_java) => Defaults::SingleNode,
            Defaults::SingleNodeIfUnset => Defaults::None,
            defaults => defaults,
        };
        let of_image = Origin::Default(image.names[0]);
        let copies =
            reader.count(service.replicas.as_ref(), 0..=NODES_MAX).map_or(1, |it| it.value);
        for _ in 0..copies {
            let mut server = Server::read(entries, &|name| image.variable(name), reader);
            if defaults != Defaults::None {
                server.settings.set_defaults(image.names[0], image::SHIPPED);
            }
            if defaults == Defaults::SingleNode {
                server.id.get_or_insert(of_image.of(1));
                server.roles.get_or_insert(of_image.of(Roles::Both));
                reader.metadata.get_or_insert(of_image.of(Metadata::KRaft));
            }
            // The mounted file has the id, and is that node already.
            if server.id.is_none()
                && service.mounted_properties.is_some()
                && !reader.nodes.is_empty()
            {
                continue;
            }
            server.add(Origin::File(service.place), Some(image.prefix), reader);
        }
        if image.names == ["wurstmeister/kafka"] || self.tag.is_none() {
            create_listed_topics(&service.variables, reader);
        }
    }

    fn read_version(&self, reader: &mut Reader) {
        let place = self.service.image.as_ref().map_or(self.service.place, |image| image.place);
        let Some(tag) = self.tag else { return reader.note(place, Problem::UnknownImage) };
        match (self.image.kafka_version(tag), self.image.last_version) {
            (Some(version), _) => reader.version(&version, Origin::File(place)),
            (None, last) => {
                if let Some(image) = self.service.image.as_ref().filter(|_| tag.contains('$')) {
                    reader.unusable(image);
                    return;
                }
                reader.version(last.unwrap_or("latest"), Origin::Inferred(place));
            }
        }
    }
}

/// Whether a variable is for the JVM, so that Apache's image makes no setting of it.
fn is_for_java(entry: &Entry) -> bool {
    entry.key.ends_with("opts")
        || entry.key.contains("log4j")
        || ["version", "jmx.hostname"].contains(&&*entry.key)
}

/// wurstmeister's `KAFKA_CREATE_TOPICS=name:partitions:replicas:cleanup.policy,...`
fn create_listed_topics(variables: &[Entry], reader: &mut Reader) {
    let Some(list) = find(variables, "KAFKA_CREATE_TOPICS") else { return };
    let separator = find(variables, "KAFKA_CREATE_TOPICS_SEPARATOR");
    let separates =
        |c: char| c == ',' || c == '\n' || separator.is_some_and(|it| it.value.contains(c));
    for topic in list.value.split(separates).map(|topic| topic.trim_matches([' ', '"', '\''])) {
        let parts: Vec<Entry> = topic.split(':').map(|part| list.with_value(part)).collect();
        let policy = parts.get(3).map(|policy| policy.renamed("cleanup.policy"));
        if !topic.is_empty() {
            reader.create_topic(&parts[0], [parts.get(1), parts.get(2)], policy.as_slice());
        }
    }
}
