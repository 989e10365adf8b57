//! Terraform: clusters of Amazon MSK, as resources or by the two usual modules, and topics.
//!
//! A variable has the value that the module's caller, a `.tfvars` file or its default gives it.
//! Functions and conditions are not evaluated.

use super::msk::{self, Cluster, Configuration};
use crate::note::Problem;
use crate::paths;
use crate::reader::Reader;
use crate::setup::{File, Notation, Place};
use crate::syntax::yaml::Yaml;
use crate::syntax::{Entry, properties};

/// The longest chain of variables that is followed.
const DEPTH_MAX: usize = 8;
const TOPICS: [&str; 2] = ["resource.kafka_topic.", "resource.aws_msk_topic."];

pub fn is_terraform(name: &str, text: &str) -> bool {
    let is_block = |line: &str| ["resource \"", "module \""].iter().any(|it| line.starts_with(it));
    name.ends_with(".tf") || name.ends_with(".tfvars") || text.lines().any(is_block)
}

/// The folders of the local modules that a file calls.
pub fn references(file: &Yaml) -> impl Iterator<Item = String> {
    let sources = blocks(file, "module.").filter_map(|(_, module)| module.text_at("source"));
    sources.filter(|source| source.starts_with('.')).map(str::to_owned)
}

fn blocks<'a>(file: &'a Yaml, start: &'a str) -> impl Iterator<Item = (&'a str, &'a Yaml)> {
    file.pairs().iter().filter_map(move |(key, block)| Some((key.strip_prefix(start)?, block)))
}

/// False if the files say nothing about Kafka.
pub fn read(documents: &[Yaml], reader: &mut Reader) -> bool {
    let files = reader.files.clone();
    let all = Modules { documents, files: &files };
    let mut clusters: Vec<Cluster> =
        all.blocks("resource.aws_msk_cluster.").map(|(name, it)| all.cluster(name, it)).collect();
    clusters.extend(all.blocks("module.").filter_map(|(name, it)| all.module(name, it)));
    let configurations =
        all.blocks("resource.aws_msk_configuration.").filter(|_| clusters.is_empty());
    let spare: Vec<_> =
        configurations.filter_map(|(_, it)| all.configuration(it, "server_properties")).collect();
    let mut found = !clusters.is_empty() || !spare.is_empty();
    msk::read(&clusters, spare, Notation::Terraform, reader);
    for (label, topic) in TOPICS.iter().flat_map(|start| all.blocks(start)) {
        let name = all.entry(topic, "name").unwrap_or(Entry::new("name", label, topic.place));
        let partitions = all.entry(topic, "partitions").or(all.entry(topic, "partition_count"));
        let counts = [partitions, all.entry(topic, "replication_factor")];
        let config = all.configuration(topic, "config").or(all.configuration(topic, "configs"));
        if let Some(config) =
            config.as_ref().filter(|it| it.text.value.contains("insync") && it.entries.is_empty())
        {
            reader.note(
                config.text.place,
                Problem::Unresolved { name: "min.insync.replicas".into() },
            );
        }
        let config = config.map_or(Vec::new(), |it| it.entries);
        reader.create_topic(&name, [counts[0].as_ref(), counts[1].as_ref()], &config);
        found = true;
    }
    found
}

/// The expression in a value that is nothing else.
fn reference(value: &str) -> Option<&str> {
    value.strip_prefix("${")?.strip_suffix('}')
}

struct Modules<'a> {
    documents: &'a [Yaml],
    files: &'a [File],
}

impl<'a> Modules<'a> {
    fn blocks(&self, start: &'a str) -> impl Iterator<Item = (&'a str, &'a Yaml)> {
        self.documents.iter().flat_map(move |file| blocks(file, start))
    }

    fn name(&self, place: Place) -> &str {
        &self.files[place.file].name
    }

    /// What `var.name` or `local.name` stands for in a file, and the key that it has there.
    fn lookup(&self, reference: &'a str, from: Place) -> Option<(&'a str, &'a Yaml)> {
        let folder = paths::folder(self.name(from));
        let is_here = |node: &Yaml| paths::folder(self.name(node.place)) == folder;
        let (kind, name) = reference.split_once('.')?;
        let is_call = |module: &&Yaml| {
            let source = module.text_at("source").filter(|source| source.starts_with('.'));
            source.is_some_and(|source| paths::beside(self.name(module.place), source) == folder)
        };
        if kind == "local" {
            let mut all = self.blocks("locals").filter(|(_, locals)| is_here(locals));
            return all.find_map(|(_, locals)| Some((name, locals.get(name)?)));
        }
        let declared = self.blocks("variable.").find(|(own, it)| *own == name && is_here(it));
        let given = match self.blocks("module.").map(|(_, module)| module).find(is_call) {
            Some(call) => call.get(name),
            None => {
                let all =
                    self.documents.iter().filter(|it| self.name(it.place).ends_with(".tfvars"));
                all.rev().find_map(|file| file.get(name))
            }
        };
        let default = || Some(("default", declared?.1.get("default")?));
        given.map(|value| (name, value)).or_else(default).filter(|_| kind == "var")
    }

    /// Follows a value that is one reference.
    fn follow(&self, mut found: (&'a str, &'a Yaml)) -> (&'a str, &'a Yaml) {
        for _ in 0..DEPTH_MAX {
            let variable = found.1.text().and_then(reference);
            let Some(next) = variable.and_then(|it| self.lookup(it, found.1.place)) else { break };
            found = next;
        }
        found
    }

    /// A value that is one reference stands where that is set.
    fn filled(&self, entry: Entry) -> Entry {
        let mut found = entry.clone();
        for _ in 0..DEPTH_MAX {
            let Some(variable) = reference(&found.value) else { break };
            let Some((key, value)) = self.lookup(variable, found.place) else { break };
            found = found.following(variable, &value.entry(key));
        }
        if found.is_unresolved() { entry } else { found }
    }

    fn entry(&self, block: &'a Yaml, path: &'a str) -> Option<Entry> {
        let (key, node) = (path.rsplit('.').next()?, block.at(path)?);
        let entry = self.filled(node.entry(key));
        // What is missing has the name that the reader looks for.
        Some(if entry.is_unresolved() { self.follow((key, node)).1.entry(key) } else { entry })
    }

    /// Settings as a map, or as the text of a properties file.
    fn configuration(&self, block: &'a Yaml, key: &'a str) -> Option<Configuration> {
        let (_, node) = self.follow((key, block.get(key)?));
        let entries = match node.text() {
            Some(text) if text.starts_with("${") => Vec::new(),
            Some(text) => properties::parse(text, node.place).0,
            None => node.pairs().iter().map(|(name, value)| value.entry(name)).collect(),
        };
        let written = node.text().map_or(String::new(), |it| {
            if entries.is_empty() { it.replace('=', " ") } else { String::new() }
        });
        let text = Entry::new("server_properties", &written, node.place);
        Some(Configuration {
            text,
            entries: entries.into_iter().map(|it| self.filled(it)).collect(),
        })
    }

    fn subnets(&self, block: &'a Yaml, path: &'a str) -> Option<(usize, Place)> {
        let (_, list) = self.follow((path, block.at(path)?));
        Some((list.items().len(), list.place))
    }

    fn cluster(&self, name: &str, block: &'a Yaml) -> Cluster {
        let arn = block.text_at("configuration_info.arn").unwrap_or_default();
        let all: Vec<_> = self.blocks("resource.aws_msk_configuration.").collect();
        let is_named = |own: &str| {
            ['.', '['].iter().any(|it| arn.contains(&format!("aws_msk_configuration.{own}{it}")))
        };
        // An only configuration is meant for the cluster, however it gets there.
        let named =
            all.iter().find(|(own, _)| is_named(own)).or(all.first().filter(|_| all.len() == 1));
        let uses = block.get("configuration_info").or(block.get("dynamic.configuration_info"));
        Cluster {
            name: name.to_owned(),
            place: block.place,
            version: self.entry(block, "kafka_version"),
            brokers: self.entry(block, "number_of_broker_nodes"),
            subnets: self.subnets(block, "broker_node_group_info.client_subnets"),
            instance: self.entry(block, "broker_node_group_info.instance_type"),
            storage_mode: self.entry(block, "storage_mode"),
            uses_configuration: uses.map(|it| it.place),
            configuration: named.and_then(|(_, it)| self.configuration(it, "server_properties")),
        }
    }

    /// By the variables of `terraform-aws-modules/msk-kafka-cluster` and of Cloud Posse's
    /// `msk-apache-kafka-cluster`.
    fn module(&self, name: &str, call: &'a Yaml) -> Option<Cluster> {
        let source = call
            .text_at("source")
            .filter(|it| !it.starts_with('.') && !it.contains("//modules"))?;
        let is_posse = source.contains("msk-apache-kafka-cluster");
        if !is_posse && !source.contains("msk-kafka-cluster") {
            return None;
        }
        let key = |usual, posse| if is_posse { posse } else { usual };
        let subnets = self.subnets(call, key("broker_node_client_subnets", "subnet_ids"));
        let in_zones = || {
            let each = self.entry(call, "broker_per_zone");
            let each = each.unwrap_or(Entry::new("broker_per_zone", "1", call.place));
            let all = each.value.parse::<u16>().ok().zip(subnets.filter(|it| it.0 > 0));
            each.with_value(
                &all.map_or("${}".to_owned(), |(each, it)| (usize::from(each) * it.0).to_string()),
            )
        };
        Some(Cluster {
            name: name.to_owned(),
            place: call.place,
            version: self.entry(call, "kafka_version"),
            brokers: if is_posse {
                Some(in_zones())
            } else {
                self.entry(call, "number_of_broker_nodes")
            },
            subnets,
            instance: self.entry(call, key("broker_node_instance_type", "broker_instance_type")),
            storage_mode: self.entry(call, "storage_mode"),
            uses_configuration: call.get("configuration_arn").map(|it| it.place),
            configuration: self
                .configuration(call, key("configuration_server_properties", "properties")),
        })
    }
}
