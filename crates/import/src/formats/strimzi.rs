//! Strimzi's `Kafka`, `KafkaNodePool` and `KafkaTopic`.

use super::{connect, server};
use crate::allowed::node_id;
use crate::deployment::Tool;
use crate::note::Problem;
use crate::reader::{NODES_MAX, Reader};
use crate::setup::{Metadata, Node, Notation, Origin, Roles, Sourced};
use crate::spelling::letters;
use crate::syntax::Entry;
use crate::syntax::yaml::Yaml;
use std::collections::BTreeSet;

const KINDS: [&str; 4] = ["Kafka", "KafkaNodePool", "KafkaTopic", "KafkaConnect"];

/// The starts of the settings that the operator keeps for itself, as far as they are read here,
/// and those that it lets through all the same. From `KafkaClusterSpec`.
const FORBIDDEN: [&str; 6] =
    ["broker.", "controller.", "log.dir", "metadata.log.dir", "node.id", "process.roles"];
const EXCEPTIONS: [&str; 6] = [
    "broker.session.timeout.ms",
    "broker.heartbeat.interval.ms",
    "controller.socket.timeout.ms",
    "controller.quorum.election.backoff.max.ms",
    "controller.quorum.election.timeout.ms",
    "controller.quorum.fetch.timeout.ms",
];

/// Strimzi's resources in a document, which may be a list that `kubectl` printed. Those whose kind
/// has other capitals are among them, so that they get a note.
pub(crate) fn resources(document: &Yaml) -> Vec<Yaml> {
    let is_own = |resource: &&Yaml| {
        resource.text_at("apiVersion").is_none_or(|api| api.starts_with("kafka.strimzi.io"))
            && resource
                .text_at("kind")
                .is_some_and(|kind| KINDS.map(letters).contains(&letters(kind)))
    };
    let all = document.get("items").map_or(std::slice::from_ref(document), Yaml::items);
    all.iter().filter(is_own).cloned().collect()
}

pub(crate) fn cluster_of(resource: &Yaml) -> Option<&str> {
    match resource.text_at("kind") {
        Some("KafkaConnect") => None,
        Some("Kafka") => resource.text_at("metadata.name"),
        _ => resource.at("metadata.labels")?.get("strimzi.io/cluster")?.text(),
    }
}

pub(crate) fn read(resources: &[Yaml], reader: &mut Reader) {
    let is = |resource: &Yaml, kind| resource.text_at("kind") == Some(kind);
    let mut all: Vec<&Yaml> = resources.iter().filter(|resource| is(resource, "Kafka")).collect();
    all.retain(|it| reader.is_chosen(cluster_of(it).unwrap_or_default(), it.place));
    let kafka = all.first().copied();
    let cluster = kafka.or(resources.first()).and_then(cluster_of);
    let mut pools = Vec::new();
    for resource in resources {
        let differs =
            |own: Option<&str>, chosen| own.zip(chosen).is_some_and(|(own, it)| own != it);
        let namespace = kafka.and_then(|it| it.text_at("metadata.namespace"));
        let is_apart = differs(cluster_of(resource), cluster)
            || differs(resource.text_at("metadata.namespace"), namespace)
                && reader.clusters.len() > 1;
        if is_apart && (kafka.is_some() || !is(resource, "KafkaTopic")) {
            reader.leave_out(resource.place);
        } else if is(resource, "KafkaConnect") {
            connect::topics(&resource.entries_at("spec.config"), reader);
            reader.account_for(&resource.entries_at("spec.config"));
        } else if is(resource, "KafkaNodePool") {
            pools.push(resource);
        } else if is(resource, "KafkaTopic") {
            topic(resource, reader);
        } else if let Some(kind) = resource.entry_at("kind").filter(|it| it.value != "Kafka") {
            reader.unusable(&kind);
        }
    }
    // The operator gives ids to the pools in the order of their names.
    pools.sort_by_key(|pool| pool.text_at("metadata.name"));
    let names: Vec<Entry> =
        pools.iter().filter_map(|pool| pool.entry_at("metadata.name")).collect();
    if let Some([_, again]) = names.windows(2).find(|pair| pair[0].value == pair[1].value) {
        reader.note(again.place, Problem::PoolTwice { name: again.value.clone() });
    }
    let mut taken = pools.iter().flat_map(|pool| own_ids(pool)).map(|id| id.value).collect();
    for pool in &pools {
        let list = pool.at("spec.roles");
        let names = list.iter().flat_map(|list| list.items()).filter_map(Yaml::text);
        let roles = server::roles(&names.collect::<String>()).unwrap_or(Roles::Broker);
        let roles = list.map_or(Origin::Assumed, |list| Origin::File(list.place)).of(roles);
        add_nodes(pool, "spec", roles, &mut taken, reader);
    }
    match (kafka, pools.first()) {
        (Some(kafka), _) => read_kafka(kafka, !pools.is_empty(), reader),
        (None, Some(pool)) => reader.note(pool.place, Problem::NeedsResource { kind: "Kafka" }),
        (None, None) => {}
    }
}

fn read_kafka(kafka: &Yaml, has_pools: bool, reader: &mut Reader) {
    let version =
        ["spec.kafka.version", "status.kafkaVersion"].iter().find_map(|it| kafka.entry_at(it));
    match version {
        Some(version) if version.is_unresolved() => reader.unusable(&version),
        Some(version) => reader.version(&version.value, Origin::File(version.place)),
        None => {}
    }
    let is_forbidden = |entry: &Entry| {
        FORBIDDEN.iter().any(|it| entry.key.starts_with(it)) && !EXCEPTIONS.contains(&&*entry.key)
    };
    let (ignored, entries): (Vec<_>, Vec<_>) =
        kafka.entries_at("spec.kafka.config").into_iter().partition(is_forbidden);
    for entry in ignored {
        reader.note(entry.place, Problem::IgnoredByStrimzi { name: entry.name() });
    }
    let server = server::Server::read(&entries, &str::to_owned, reader);
    reader.cluster.set_all(server.settings);
    reader.account_for(&entries);
    reader.settings_are_at(kafka.place, Notation::Strimzi);
    hold(kafka).into_iter().for_each(|it| reader.cluster.deployed_by(it));
    let annotation = |name| kafka.at("metadata.annotations")?.get(name)?.text();
    let is_kraft = annotation("strimzi.io/kraft") == Some("enabled");
    let zookeeper = kafka.at("spec.zookeeper").filter(|_| !is_kraft);
    if let Some(zookeeper) = zookeeper {
        reader.metadata = Some(Origin::File(zookeeper.place).of(Metadata::ZooKeeper));
        note_storage(zookeeper, false, reader);
        if let Some(count) =
            zookeeper.entry_at("replicas").filter(|it| ["1", "2"].contains(&&*it.value))
        {
            reader.note_zookeeper(count.place);
        }
    }
    let uses_pools = zookeeper.is_none() || annotation("strimzi.io/node-pools") == Some("enabled");
    let lacks_brokers = !has_pools && (uses_pools || kafka.at("spec.kafka.replicas").is_none());
    let lacks_controllers =
        zookeeper.is_none() && reader.nodes.values().all(|it| it.roles.value == Roles::Broker);
    if lacks_brokers || lacks_controllers && !reader.has_unread_nodes() {
        reader.note(kafka.place, Problem::NeedsResource { kind: "KafkaNodePool" });
    }
    if !has_pools {
        let roles = Origin::Assumed.of(Roles::Broker);
        add_nodes(kafka, "spec.kafka", roles, &mut BTreeSet::new(), reader);
    }
    if let Some(rack) = kafka.at("spec.kafka.rack") {
        reader.unnamed_racks = Some((3, rack.place));
    }
}

/// The nodes that the map at `path` asks for. `taken` are the ids of all pools so far.
fn add_nodes(
    resource: &Yaml,
    path: &str,
    roles: Sourced<Roles>,
    taken: &mut BTreeSet<u32>,
    reader: &mut Reader,
) {
    let Some(spec) = resource.at(path) else { return };
    let Some(count) = reader.count(spec.entry_at("replicas").as_ref(), 0..=NODES_MAX) else {
        return;
    };
    note_storage(spec, roles.value != Roles::Controller, reader);
    let is_claim = |volume: &Yaml| volume.text_at("type") == Some("persistent-claim");
    let volumes = spec.at("storage.volumes").or(spec.get("storage"));
    let lasts = volumes.is_some_and(|all| all.one_or_more().iter().all(is_claim));
    reader.cluster.deployed_by(if lasts { Tool::Strimzi } else { Tool::WithoutVolume });
    if roles.value != Roles::Broker {
        reader.metadata = Some(roles.origin.of(Metadata::KRaft));
    }
    // The order of Strimzi's `NodeIdAssignor`.
    let lowest = (0..).map(|id| Origin::Default("Strimzi").of(id));
    let new = next_ids(resource).into_iter().flatten().chain(lowest);
    let ids = own_ids(resource).chain(new.filter(|id| taken.insert(id.value)));
    for id in ids.take(count.value as usize) {
        reader.add_node(Node { origin: count.origin, is_described: true, ..Node::new(id, roles) });
    }
    reader.has_all_nodes = true;
}

fn own_ids(pool: &Yaml) -> impl Iterator<Item = Sourced<u32>> {
    let all = pool.items_at("status.nodeIds").iter();
    all.filter_map(|id| Some(Origin::File(id.place).of(node_id(id.text()?)?)))
}

/// The ids in an annotation such as `[3, 10-19, 29-20]`. The operator ignores one with an error.
fn next_ids(pool: &Yaml) -> Option<impl Iterator<Item = Sourced<u32>>> {
    let list = pool.at("metadata.annotations")?.get("strimzi.io/next-node-ids")?;
    let range = |item: &str| {
        let (first, last) = item.split_once('-').unwrap_or((item, item));
        let (first, last) = (node_id(first.trim())?, node_id(last.trim())?);
        Some((first..=last).chain((last..=first).rev()))
    };
    let items = list.text()?.trim().strip_prefix('[')?.strip_suffix(']')?.split(',');
    let ids = items.map(range).collect::<Option<Vec<_>>>()?.into_iter().flatten();
    Some(ids.map(|id| Origin::File(list.place).of(id)))
}

fn note_storage(spec: &Yaml, is_broker: bool, reader: &mut Reader) {
    let storage = spec.get("storage").map(Yaml::flatten).unwrap_or_default();
    if let Some(entry) = storage.iter().find(|entry| entry.value == "ephemeral") {
        reader.note(entry.place, Problem::ephemeral(is_broker));
        reader.cluster.deployed_by(Tool::WithoutVolume);
    }
    if let Some(volumes) = spec.at("storage.volumes").filter(|it| it.items().len() > 1) {
        reader.note(volumes.place, Problem::NotTaken { name: "storage.volumes".to_owned() });
    }
}

fn topic(resource: &Yaml, reader: &mut Reader) {
    let name = resource.entry_at("spec.topicName").or(resource.entry_at("metadata.name"));
    let Some(name) = name else { return reader.note(resource.place, Problem::UnreadableLine) };
    let counts = ["spec.partitions", "spec.replicas"].map(|path| resource.entry_at(path));
    let config = resource.entries_at("spec.config");
    let counts = counts.each_ref().map(Option::as_ref);
    let topic = reader.create_topic(&name, counts, &config, Tool::StrimziTopic);
    if let Some((topic, hold)) = topic.zip(hold(resource)) {
        topic.settings.deployed_by(hold);
    }
}

/// The annotation for which the operator leaves a resource's changes alone.
fn hold(resource: &Yaml) -> Option<Tool> {
    let all = [("strimzi.io/pause-reconciliation", "true"), ("strimzi.io/managed", "false")];
    let annotations = resource.at("metadata.annotations")?;
    let is_set = |(name, value): &(&str, &str)| {
        annotations.get(name).and_then(Yaml::text).is_some_and(|it| it.eq_ignore_ascii_case(value))
    };
    all.into_iter().find(is_set).map(|(name, _)| Tool::Held(name))
}
