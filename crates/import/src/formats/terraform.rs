//! Terraform: clusters of Amazon MSK, as resources or by the two usual modules, and topics.

mod values;

use super::deciding::{self, Kind};
use super::msk::{self, Cluster, Configuration};
use super::others::mentions_kafka;
use crate::allowed::is_legal_topic;
use crate::deployment::Tool;
use crate::note::Problem;
use crate::reader::Reader;
use crate::setup::{Notation, Origin, Place};
use crate::syntax::yaml::Yaml;
use crate::syntax::{Entry, properties};
use std::collections::{BTreeMap, BTreeSet};
use values::{Modules, Value, blocks};

const CLUSTER: &str = "resource.aws_msk_cluster.";
const CONFIGURATION: &str = "resource.aws_msk_configuration.";
const LOCAL_FILE: &str = "data.local_file.";
const OWN_FOLDER: &str = "${path.module}/";
const KAFKA_TOPIC: &str = "resource.kafka_topic.";
const MSK_TOPIC: &str = "resource.aws_msk_topic.";
const IGNORED: Tool = Tool::Held("ignore_changes");

pub(crate) fn is_terraform(name: &str, text: &str) -> bool {
    let is_block = |line: &str| ["resource \"", "module \""].iter().any(|it| line.starts_with(it));
    name.ends_with(".tf") || name.ends_with(".tfvars") || text.lines().any(is_block)
}

/// The folders of the local modules that a file calls.
pub(crate) fn references(file: &Yaml) -> impl Iterator<Item = String> {
    let sources = blocks(file, "module.").filter_map(|(_, module)| module.text_at("source"));
    sources.filter(|source| source.starts_with('.')).map(str::to_owned)
}

/// The files from which configurations may take their settings.
pub(crate) fn loaded(file: &Yaml) -> impl Iterator<Item = String> {
    file.flatten().into_iter().filter_map(|entry| {
        match &*entry.key {
            key if key.starts_with(LOCAL_FILE) => Some(&*entry.value),
            key if key.ends_with("properties") => path_in(&entry.value),
            _ => None,
        }
        .map(|path| path.trim_start_matches(OWN_FOLDER).to_owned())
    })
}

/// The path in a call of `file` or `templatefile`.
fn path_in(value: &str) -> Option<&str> {
    let call = value.strip_prefix("${")?.trim_start_matches("template");
    call.strip_prefix("file(\"")?.split('"').next()
}

/// The reference in `join("\n", [for key, value in var.map : ...])`, which writes a map as lines.
fn joined_map(value: &str) -> Option<&str> {
    let (map, line) =
        value.strip_prefix("${join(\"\\n\", [for ")?.split_once(" in ")?.1.split_once(':')?;
    let map = map.trim().trim_start_matches("keys(").trim_end_matches(')');
    [" if ", "?"].iter().all(|it| !line.contains(it)).then_some(map)
}

/// False if the files say nothing about Kafka.
pub(crate) fn read(documents: &[Yaml], loaded: &[(usize, String)], reader: &mut Reader) -> bool {
    let files = reader.files.clone();
    let all = Modules::new(documents, loaded, &files);
    let resources = all.blocks(CLUSTER).into_iter().map(|it| (all.cluster(&it), it));
    let calls = all.blocks("module.").into_iter().filter_map(|it| Some((all.module(&it)?, it)));
    let (clusters, owners): (Vec<Cluster>, Vec<Value>) = resources.chain(calls).unzip();
    let are_spare = clusters.iter().all(|it| it.configuration.is_none());
    let spare = all.blocks(CONFIGURATION).into_iter().filter(|_| are_spare);
    let spare: Vec<_> = spare.filter_map(|it| all.settings(&it, "server_properties")).collect();
    let resources = [(KAFKA_TOPIC, Tool::TerraformTopic), (MSK_TOPIC, Tool::MskTopic)];
    let of_kind = |(start, tool)| all.blocks(start).into_iter().map(move |it| (it, tool));
    let mut topics: Vec<(Value, Tool)> = resources.into_iter().flat_map(of_kind).collect();
    if clusters.is_empty() && spare.is_empty() && topics.is_empty() {
        return false;
    }
    let chosen = reader.choice.cluster.unwrap_or(0).checked_sub(reader.clusters.len());
    msk::read(&clusters, spare, Notation::Terraform, reader);
    if let Some(own) = chosen.and_then(|index| owners.get(index)) {
        if all.blocks(CONFIGURATION).iter().chain([own]).any(|it| ignores_edits(it.node)) {
            reader.cluster.deployed_by(IGNORED);
        }
        // A topic in another cluster's module belongs to that one.
        let is_in = |topic: &Value, it: &Value| topic.scope.path.starts_with(&it.scope.path);
        topics.retain(|(topic, _)| is_in(topic, own) || !owners.iter().any(|it| is_in(topic, it)));
        all.at(own, "topics").iter().for_each(|map| note_default(map, reader));
        let of_module = match all.at(own, "topics") {
            Some(map) if map.node.text().is_some_and(|it| !it.is_empty()) => vec![map],
            map => map.iter().flat_map(Value::children).collect(),
        };
        topics.extend(of_module.into_iter().map(|topic| (topic, Tool::MskTopic)));
    }
    let (reassigns, mut uses) = (reassigns(documents, reader), Uses::new());
    for (topic, tool) in topics {
        let is_reassigning = tool == Tool::TerraformTopic && reassigns;
        let tool = if is_reassigning { Tool::ReassigningTopic } else { tool };
        all.add_topic(topic, tool, &mut uses, reader);
    }
    all.account_for_others(&mut uses, reader);
    all.note_default_elements(reader);
    for topic in &mut reader.topics {
        let users = topic.replication_factor.origin.place().and_then(|place| uses.get(&place));
        users.into_iter().flatten().for_each(|tool| topic.settings.deployed_by(*tool));
    }
    if documents.iter().any(has_trigger) {
        reader.cluster.deployed_by(Tool::Unknown);
        reader.topics.iter_mut().for_each(|topic| topic.settings.deployed_by(Tool::Unknown));
    }
    let overrides = documents.iter().filter(|it| all.name(it).ends_with("override.tf"));
    let is_provider = |key: &str| key == "terraform" || key.starts_with("provider.");
    let replaced = overrides.flat_map(Yaml::pairs).find(|(key, _)| !is_provider(key));
    replaced.into_iter().for_each(|(key, block)| reader.not_followed(block.place, key));
    all.skipped.into_iter().for_each(|place| reader.not_followed(place, "module"));
    true
}

/// Notes topics or clusters that only a variable's default lists.
fn note_default(all: &Value, reader: &mut Reader) {
    if let Some(name) = all.scope.default_of {
        reader.note(all.node.place, Problem::OnlyDefault { name: name.to_owned() });
    }
}

/// Whether a change of some other resource can have a topic or a cluster replaced.
fn has_trigger(file: &Yaml) -> bool {
    blocks(file, "resource.").any(|(name, resource)| {
        ["kafka", "msk"].iter().any(|it| name.contains(it))
            && resource.flatten().iter().any(|it| it.key.contains("replace_triggered_by"))
    })
}

/// Whether Terraform leaves an existing resource as it is when its settings or replicas change.
fn ignores_edits(resource: &Yaml) -> bool {
    const STARTS: [&str; 4] = ["all", "config", "server_properties", "replication_factor"];
    let ignored = resource.at("lifecycle.ignore_changes").map_or(Vec::new(), Yaml::flatten);
    let mut names = ignored.iter().map(|it| it.value.trim_start_matches("${"));
    names.any(|name| STARTS.iter().any(|start| name.starts_with(start)))
}

/// Whether the files show that `kafka_topic` changes its replicas in place. Mongey's provider does
/// since 0.3, on Kafka 2.4 or later. Otherwise that provider replaces the topic.
fn reassigns(documents: &[Yaml], reader: &Reader) -> bool {
    let is_since = |version: &str, first: [u16; 2]| {
        crate::release::numbers(version.trim_matches(['~', '>', '=', ' '])).get(..2)
            >= Some(&first[..])
    };
    let is_new = |provider: &Yaml| {
        provider.text_at("source").is_some_and(|it| it.to_lowercase().ends_with("mongey/kafka"))
            && provider.text_at("version").is_none_or(|it| is_since(it, [0, 3]))
    };
    let all = documents.iter().flat_map(|file| blocks(file, "terraform"));
    let providers: Vec<&Yaml> = all.filter_map(|it| it.1.at("required_providers.kafka")).collect();
    let kafka = reader.kafka.as_ref().filter(|it| matches!(it.origin, Origin::File(_)));
    kafka.is_some_and(|it| is_since(&it.value, [2, 4]))
        && !providers.is_empty()
        && providers.into_iter().all(is_new)
}

/// What takes its value from a line. One variable can give several resources their replicas.
type Uses = BTreeMap<Place, BTreeSet<Tool>>;

impl<'a> Modules<'a> {
    fn add_topic(&self, topic: Value<'a>, tool: Tool, uses: &mut Uses, reader: &mut Reader) {
        let label = Some(topic.label()).filter(|it| is_legal_topic(it)).unwrap_or("${}".into());
        let topic = &self.resolved(topic);
        if topic.node.text().is_some() {
            return reader.not_followed(topic.node.place, "topics");
        }
        let name = self.entry(topic, "name").filter(|it| is_legal_topic(&it.value));
        let name = name.unwrap_or(Entry::new("name", &label, topic.node.place));
        let partitions = self.entry(topic, "partitions").or(self.entry(topic, "partition_count"));
        let factor = self.entry(topic, "replication_factor");
        for place in factor.iter().flat_map(Entry::places) {
            uses.entry(place).or_default().insert(tool);
        }
        let config = self.settings(topic, "config").or(self.settings(topic, "configs"));
        if let Some(open) = config.as_ref().filter(|it| it.text.is_unresolved()) {
            let name = "min.insync.replicas".to_owned();
            reader.note(open.text.place, Problem::Unresolved { name });
        }
        config.iter().for_each(|it| reader.note_default(&it.text));
        let config = config.map_or(Vec::new(), |it| it.entries);
        let created =
            reader.create_topic(&name, [partitions.as_ref(), factor.as_ref()], &config, tool);
        if let Some(created) = created.filter(|_| ignores_edits(topic.node)) {
            created.settings.deployed_by(IGNORED);
        }
    }

    fn note_default_elements(&self, reader: &mut Reader) {
        let is_kafkas = |(call, _): &(&Yaml, Value)| {
            let source = call.text_at("source").unwrap_or_default();
            ["kafka", "msk", "topic"].iter().any(|word| source.contains(word))
        };
        let resources = [CLUSTER, KAFKA_TOPIC, MSK_TOPIC].map(|it| self.repeated(it)).concat();
        let calls = self.repeated("module.").into_iter().filter(is_kafkas);
        calls.chain(resources).for_each(|(_, elements)| note_default(&elements, reader));
    }

    /// Resources of other providers, and modules that aren't here, can have topics or clusters.
    fn account_for_others(&self, uses: &mut Uses, reader: &mut Reader) {
        let is_read = |it: &Value| {
            let key = format!("resource.{}", it.key);
            [CLUSTER, CONFIGURATION, KAFKA_TOPIC, MSK_TOPIC]
                .iter()
                .any(|start| key.starts_with(start))
                || self.source(it.node).is_some()
                || self.module(it).is_some()
        };
        let all = [self.blocks("resource."), self.blocks("module.")].concat();
        for block in all.iter().filter(|it| !is_read(it)) {
            let mut entries = Vec::new();
            for argument in block.children() {
                let (key, value) = (argument.key.to_owned(), self.resolved(argument));
                let own = Yaml::of_map(vec![(key, value.node.clone())], value.node.place);
                entries.extend(own.flatten().into_iter().map(|it| self.filled(it, &value.scope)));
            }
            if block.key.contains("kafka_topic") {
                // Aiven's name for the factor.
                let factors = entries.iter_mut().filter(|it| it.key == "replication");
                factors.for_each(|it| *it = it.renamed("replication_factor"));
            }
            for place in entries.iter().flat_map(Entry::places) {
                uses.entry(place).or_default().insert(Tool::Unknown);
            }
            let is_cluster = |it: &Entry| match it.key.rsplit('.').next() {
                Some("chart") => it.value.ends_with("kafka"),
                Some("kind") => ["Kafka", "KafkaTopic"].contains(&&*it.value),
                _ => it.key == "kafka_version" || it.value.contains("kind: Kafka"),
            };
            let is_kafkas = |it: &Entry| {
                mentions_kafka(block.key, &it.value)
                    || [&it.key, &it.value].iter().any(|it| it.contains("topic"))
            };
            // A module for topics can have any name for their replicas, and any default.
            let source = block.node.text_at("source").unwrap_or_default();
            let hides_replicas = source.contains("topic")
                && ["kafka", "msk"].iter().any(|it| source.contains(it))
                && entries.iter().all(|it| deciding::kind(&it.key) != Some(Kind::Replicas));
            if hides_replicas || entries.iter().any(is_cluster) {
                reader.not_followed(block.node.place, block.key);
            } else if entries.iter().any(is_kafkas) {
                reader.account_for(&entries);
            }
        }
    }

    /// A map, or the text of a properties file. Its `text` is unresolved if some are unknown.
    fn settings(&self, block: &Value<'a>, key: &'a str) -> Option<Configuration> {
        let value = self.at(block, key)?;
        let text = value.node.text().unwrap_or_default();
        let map = joined_map(text).and_then(|it| self.named(it, &value.scope));
        let Value { node, scope, .. } =
            map.filter(|it| it.node.items().is_empty()).unwrap_or(value);
        let of_data = || {
            let name =
                text.strip_prefix("${")?.strip_prefix(LOCAL_FILE)?.strip_suffix(".content}")?;
            let is_it = |it: &Value| it.key == name && it.scope.path == scope.path;
            self.blocks(LOCAL_FILE).into_iter().find(is_it)?.node.text_at("filename")
        };
        let path = path_in(text).or_else(of_data);
        let loaded = path.and_then(|path| self.load(node, path.trim_start_matches(OWN_FOLDER)));
        let node = loaded.as_ref().unwrap_or(node);
        let mut entries: Vec<Entry> = match node.text() {
            Some(text) => properties::parse(text, node.place).0,
            None => node.pairs().iter().map(|(name, value)| value.entry(name)).collect(),
        };
        let is_open = entries.iter().any(|it| it.key.contains(['$', '%', '(', '{']));
        entries.retain(|_| !is_open);
        let text = Entry::new("server_properties", if is_open { "${}" } else { "" }, node.place);
        Some(Configuration {
            text: Entry { default_of: scope.default_of.map(Into::into), ..text },
            entries: entries.into_iter().map(|it| self.filled(it, &scope)).collect(),
        })
    }

    fn subnets(&self, block: &Value<'a>, path: &'a str) -> Option<(usize, Place)> {
        let list = self.at(block, path)?;
        // A default says nothing of the deployment's zones.
        let count = if list.scope.default_of.is_some() { 0 } else { list.node.items().len() };
        Some((count, list.node.place))
    }

    /// The configuration that an ARN refers to, if that is exactly one.
    fn attached(&self, arn: &Value<'a>) -> Option<Configuration> {
        let (text, mut all) = (arn.node.text()?, self.blocks(CONFIGURATION));
        let names =
            |name: String| ['.', '['].iter().any(|it| text.contains(&format!("{name}{it}")));
        let element =
            arn.label().strip_prefix(&format!("{}{}", arn.scope.path, arn.key))?.to_owned();
        all.retain(|it| match it.scope.path.strip_prefix(&arn.scope.path) {
            Some("") if text.contains("[each.key]") && !it.label().ends_with(&element) => false,
            Some("") => {
                names(format!("aws_msk_configuration.{}", it.key)) && !text.contains("data.")
            }
            Some(call) => names(format!("module.{}", call.trim_end_matches('.'))),
            None => false,
        });
        let [only] = &all[..] else { return None };
        self.settings(only, "server_properties")
    }

    fn cluster(&self, block: &Value<'a>) -> Cluster {
        let uses = block.children().find(|it| it.key.ends_with("configuration_info"));
        let paths = ["arn", "content.arn", "for_each"].into_iter();
        let mut arns = paths.filter_map(|path| self.at(uses.as_ref()?, path));
        Cluster {
            name: block.label(),
            place: block.node.place,
            version: self.entry(block, "kafka_version"),
            brokers: self.entry(block, "number_of_broker_nodes"),
            subnets: self.subnets(block, "broker_node_group_info.client_subnets"),
            instance: self.entry(block, "broker_node_group_info.instance_type"),
            storage_mode: self.entry(block, "storage_mode"),
            uses_configuration: uses.as_ref().map(|it| it.node.place),
            configuration: arns.find_map(|arn| self.attached(&arn)),
            revision: uses.as_ref().and_then(|uses| {
                let paths = ["revision", "content.revision"];
                let value = paths.into_iter().find_map(|path| self.at(uses, path))?;
                Some(value.node.entry("revision"))
            }),
        }
    }

    /// By the variables of `terraform-aws-modules/msk-kafka-cluster` and of Cloud Posse's
    /// `msk-apache-kafka-cluster`.
    fn module(&self, call: &Value<'a>) -> Option<Cluster> {
        let (source, place) = (call.node.text_at("source")?, call.node.place);
        let is_posse = source.contains("msk-apache-kafka-cluster");
        let is_other = source.starts_with('.') || source.contains("//modules");
        if is_other || !is_posse && !source.contains("msk-kafka-cluster") {
            return None;
        }
        let key = |usual, posse| if is_posse { posse } else { usual };
        let subnets = self.subnets(call, key("broker_node_client_subnets", "subnet_ids"));
        let in_zones = || {
            let each = self.entry(call, "broker_per_zone");
            let each = each.unwrap_or(Entry::new("broker_per_zone", "1", place));
            let all = each.value.parse::<u16>().ok().zip(subnets.filter(|it| it.0 > 0));
            let all = all.map(|(each, (zones, _))| (usize::from(each) * zones).to_string());
            each.with_value(all.as_deref().unwrap_or("${}"))
        };
        let foreign = self.entry(call, "create_configuration").filter(|it| it.value != "true");
        Some(Cluster {
            name: call.label(),
            place,
            version: self.entry(call, "kafka_version"),
            brokers: is_posse.then(in_zones).or(self.entry(call, "number_of_broker_nodes")),
            subnets,
            instance: self.entry(call, key("broker_node_instance_type", "broker_instance_type")),
            storage_mode: self.entry(call, "storage_mode"),
            uses_configuration: foreign.as_ref().map(|it| it.place),
            revision: self.at(call, "configuration_revision").map(|it| it.node.entry("revision")),
            configuration: match foreign {
                Some(_) => self.at(call, "configuration_arn").and_then(|arn| self.attached(&arn)),
                None => self.settings(call, key("configuration_server_properties", "properties")),
            },
        })
    }
}
