//! A container as Compose and Kubernetes both describe it.

use super::Kafka;
use crate::allowed::Level;
use crate::deployment::Tool;
use crate::formats::image::{self, Image};
use crate::formats::others::mentions_kafka;
use crate::formats::{commands, programs, server};
use crate::note::Problem;
use crate::paths;
use crate::reader::Reader;
use crate::setup::{Place, Roles};
use crate::syntax::yaml::Yaml;
use crate::syntax::{Entry, find, shell};
use std::hash::{DefaultHasher, Hash, Hasher};

/// What the commands of a container with Kafka's tools contain.
const OF_TOOLS: [&str; 9] = [
    "kafka-topics",
    "kafka-con",
    "kafka-producer",
    "kafka-acls",
    "connect-",
    "sleep",
    "tail ",
    "zookeeper-server-start",
    "kafka_exporter",
];

/// A service of Compose, or a container of a pod.
pub(crate) struct Service {
    pub name: String,
    pub tool: Tool,
    pub place: Place,
    pub image: Option<Entry>,
    /// Of two with the same name, the later counts.
    pub variables: Vec<Entry>,
    /// Its `entrypoint` and `command`.
    pub commands: Vec<(String, Place)>,
    /// Commands beside those, such as `postStart` or a health check.
    pub hooks: Vec<(String, Place)>,
    pub replicas: Option<Entry>,
    pub hosts: Vec<String>,
    pub ports: Vec<String>,
    /// Whether it resolves host names in a way that the files don't show.
    pub has_other_network: bool,
    /// Those of Compose that it joins.
    pub networks: Vec<String>,
    /// `None` in Compose.
    pub namespace: Option<String>,
    pub volumes: Vec<Volume>,
    /// The paths of its `tmpfs` mounts.
    pub in_memory: Vec<String>,
    /// Whether its workload claims a volume that no container mounts.
    pub has_unused_claim: bool,
    pub files: Vec<Mounted>,
    /// Where it gets a `server.properties` that isn't among its `files`.
    pub missing_properties: Option<Place>,
    /// The files that it needs and that weren't given, as values.
    pub missing_files: Vec<Entry>,
    /// With any, it starts only if one of them is on.
    pub profiles: Vec<String>,
}

pub(crate) struct Volume {
    pub path: String,
    pub place: Place,
    /// Whether its content outlasts the container.
    pub lasts: bool,
    /// Whether that is certain: it is a claim, or in Compose a named volume or a folder on a disk.
    pub is_persistent: bool,
    pub is_read_only: bool,
    /// In Compose, its name or its path on the host.
    pub source: Option<String>,
}

/// A file in a container.
pub(crate) struct Mounted {
    pub path: String,
    pub text: String,
    pub start: Place,
}

impl Service {
    /// Adds the mounted scripts that its commands run to those commands.
    pub(crate) fn with_scripts(mut self) -> Service {
        for commands in [&mut self.commands, &mut self.hooks] {
            let named = || commands.iter().flat_map(|(text, _)| shell::paths(text));
            let is_run = |it: &&Mounted| {
                it.path.ends_with(".sh")
                    && named().any(|path| paths::base(path) == paths::base(&it.path))
            };
            let scripts = self.files.iter().filter(is_run).map(|it| (it.text.clone(), it.start));
            commands.extend(scripts.collect::<Vec<_>>());
        }
        self
    }

    pub(crate) fn runs(&self, part: &str) -> bool {
        let mut lines =
            self.commands.iter().flat_map(|(text, _)| text.lines().map(str::trim_start));
        lines.any(|it| !it.starts_with('#') && format!(" {it}").contains(part))
    }

    /// Reads the topics and the producers of a container that is no node.
    pub(crate) fn read_program(&self, reader: &mut Reader) {
        let is_last = |it: &&Entry| {
            find(&self.variables, &it.key).is_some_and(|last| std::ptr::eq(*it, last))
        };
        let variables: Vec<Entry> = self.variables.iter().filter(is_last).cloned().collect();
        programs::read(self.image.as_ref(), &variables, reader);
        let is_kafkas = |it: &Entry| {
            mentions_kafka(&it.key, &it.value)
                || ["BOOTSTRAP", "BROKER", "TOPIC", "ACKS"].iter().any(|part| it.key.contains(part))
        };
        if self.runs("kafka") || variables.iter().chain(&self.image).any(is_kafkas) {
            for (text, place) in self.commands.iter().chain(&self.hooks) {
                commands::read_in_container(text, *place, &variables, reader);
            }
            // It may share an `env_file` with the nodes.
            let is_nodes = |it: &Entry| {
                let name = it.key.to_ascii_lowercase().replace('_', ".");
                let name = name.strip_prefix("kafka.").unwrap_or_default();
                Level::Server.find(name.trim_start_matches("cfg.")).is_some()
            };
            reader.account_for(&Vec::from_iter(variables.into_iter().filter(|it| !is_nodes(it))));
        }
    }

    /// Whether a folder is known to outlast the container. The innermost mount decides.
    pub(crate) fn keeps(&self, folder: &str) -> bool {
        let holds = |path: &str| path.starts_with('/') && paths::is_within(folder, path);
        let volumes = self.volumes.iter().map(|it| (&it.path, it.is_persistent));
        let mounts = volumes.chain(self.in_memory.iter().map(|path| (path, false)));
        let innermost = mounts.filter(|it| holds(it.0)).max_by_key(|it| (it.0.len(), !it.1));
        let removed = self.calls(&["rm"]).concat();
        innermost.is_some_and(|(_, is_persistent)| is_persistent)
            && !removed.iter().any(|it| holds(it.text.trim_end_matches(['/', '*'])))
            // Compose gives each new container another name.
            && (self.namespace.is_some() || !folder.contains("HOSTNAME"))
    }

    /// A hash of what a patch could change, and so have the container replaced.
    pub(crate) fn definition(&self) -> u64 {
        let mut hasher = DefaultHasher::new();
        self.variables.iter().for_each(|it| (&it.key, &it.value).hash(&mut hasher));
        self.commands.iter().chain(&self.hooks).for_each(|(text, _)| text.hash(&mut hasher));
        hasher.finish()
    }

    pub(crate) fn note_missing_files(&self, reader: &mut Reader) {
        for file in &self.missing_files {
            reader.note(file.place, Problem::NeedsFile { name: file.value.clone() });
        }
    }

    pub(crate) fn is_node(&self) -> bool {
        Kafka::of(self).is_some()
    }

    pub(crate) fn is_only_controller(&self) -> bool {
        let roles = |it: Kafka| server::roles(&find(&it.start.entries, "process.roles")?.value);
        Kafka::of(self).and_then(roles) == Some(Roles::Controller)
    }

    /// Whether a host in lower case is this container, or one of this workload's pods.
    pub(crate) fn answers_to(&self, host: &str) -> bool {
        let short = host.split('.').next().unwrap_or_default();
        let is_own = |own: &String| {
            own.eq_ignore_ascii_case(host)
                || self.namespace.is_some() && own.split('.').any(|it| it == short)
        };
        self.hosts.iter().any(is_own) || self.pod_number(host).is_some()
    }

    /// The number of this StatefulSet's pod in a host of the form `pod.service`.
    pub(crate) fn pod_number(&self, host: &str) -> Option<u32> {
        let mut labels = host.split('.');
        let (set, number) = labels.next()?.rsplit_once('-')?;
        let name = format!("{set}.{}", labels.next()?);
        number.parse().ok().filter(|_| self.namespace.is_some() && self.hosts.contains(&name))
    }

    pub(crate) fn is_zookeeper(&self) -> bool {
        self.image.as_ref().is_some_and(|it| image::is_zookeeper(&it.value))
            || self.runs("zookeeper-server-start") && !self.runs("kafka-server-start")
    }

    /// Its variables, and then those that its command exports.
    pub(crate) fn all_variables(&self) -> Vec<Entry> {
        let exported = self.commands.iter().flat_map(|(text, place)| shell::exports(text, *place));
        // Pods work these out from their names.
        let is_computed = |it: &Entry| {
            it.is_unresolved() && ["_VOTERS", "_ID"].iter().any(|end| it.key.ends_with(end))
        };
        self.variables.iter().cloned().chain(exported.filter(|it| !is_computed(it))).collect()
    }

    /// Whether it may be a node although nothing that was read makes it one.
    pub(crate) fn is_unclear(&self) -> bool {
        let is_named = |name: &str| {
            let name = name.trim_end_matches(|c: char| c.is_ascii_digit() || "-_".contains(c));
            ["kafka", "broker"].iter().any(|end| name.ends_with(end))
                && !["init-", "setup-", "-to-"].iter().any(|part| name.contains(part))
        };
        match &self.image {
            _ if !is_named(&self.name) && OF_TOOLS.iter().any(|it| self.runs(it)) => false,
            Some(image) if Image::find(&image.value).is_some() => {
                is_named(&self.name) && !OF_TOOLS.iter().any(|it| self.runs(it))
            }
            Some(image) if image.is_unresolved() => is_named(&self.name),
            Some(image) => {
                let has_name = ["kafka", "broker"].iter().any(|it| self.name.starts_with(it));
                (has_name && is_named(&self.name) || is_named(image::repository(&image.value)))
                    && image.value.contains("kafka")
            }
            None if self.missing_files.iter().any(|it| it.key == "file") => true,
            None => is_named(&self.name) && self.name.contains("kafka"),
        }
    }
}

/// A command that is one text or a list of words, and where its last word begins.
pub(crate) fn command(node: &Yaml) -> Option<(String, Place)> {
    let words = node.one_or_more();
    let text = words.iter().filter_map(Yaml::text).collect::<Vec<_>>().join(" ");
    Some((text.trim().to_owned(), words.last()?.place)).filter(|(text, _)| !text.is_empty())
}
