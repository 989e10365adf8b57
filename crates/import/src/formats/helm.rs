//! Bitnami's chart: its values, and `helm install` with `--set`.

mod surroundings;

use super::deciding;
use super::image::{self, BITNAMI};
use super::server::Server;
use crate::Input;
use crate::deployment::Tool;
use crate::note::Problem;
use crate::paths;
use crate::reader::{NODES_MAX, Reader};
use crate::setup::{Format, Metadata, Node, Notation, Origin, Place, Roles, Settings, Sourced};
use crate::spelling::variable;
use crate::syntax::{Entry, below, find, properties, shell};
use highwater_protocol::group::OFFSETS_TOPIC;
use highwater_scenario::secrets::is_secret;
use std::collections::BTreeMap;

const CHART: &str = "oci://registry-1.docker.io/bitnamicharts/kafka";
/// The first version of the chart with each version of Kafka, from the history of its `Chart.yaml`.
const KAFKA_VERSIONS: &[([u32; 3], &str)] = &[
    ([0, 0, 0], "2.1"),
    ([1, 8, 2], "2.2"),
    ([3, 0, 10], "2.3"),
    ([7, 0, 5], "2.4"),
    ([10, 2, 2], "2.5"),
    ([11, 7, 3], "2.6"),
    ([12, 4, 1], "2.7"),
    ([12, 17, 4], "2.8"),
    ([15, 0, 0], "3.0"),
    ([15, 0, 1], "3.1"),
    ([17, 0, 0], "3.2"),
    ([19, 0, 0], "3.3"),
    ([21, 0, 0], "3.4"),
    ([23, 0, 0], "3.5"),
    ([26, 0, 0], "3.6"),
    ([27, 0, 0], "3.7"),
    ([30, 0, 0], "3.8"),
    ([31, 0, 0], "3.9"),
    ([32, 0, 0], "4.0.0"),
];

/// The values that stand for one setting each, up to version 23.
const SETTINGS_UNTIL_23: [(&str, &str); 13] = [
    ("defaultReplicationFactor", "default.replication.factor"),
    ("offsetsTopicReplicationFactor", "offsets.topic.replication.factor"),
    ("transactionStateLogReplicationFactor", "transaction.state.log.replication.factor"),
    ("transactionStateLogMinIsr", "transaction.state.log.min.isr"),
    ("numPartitions", "num.partitions"),
    ("numIoThreads", "num.io.threads"),
    ("logFlushIntervalMessages", "log.flush.interval.messages"),
    ("logFlushIntervalMs", "log.flush.interval.ms"),
    ("logRetentionHours", "log.retention.hours"),
    ("logRetentionBytes", "log.retention.bytes"),
    ("logSegmentBytes", "log.segment.bytes"),
    ("logRetentionCheckIntervalMs", "log.retention.check.interval.ms"),
    ("autoCreateTopicsEnable", "auto.create.topics.enable"),
];
const DEFAULTS_UNTIL_23: &[(&str, &str)] = &[
    ("log.flush.interval.messages", "10000"),
    ("log.flush.interval.ms", "1000"),
    ("log.retention.bytes", "1073741824"),
];

/// The starts of the keys that give a generation of the chart away.
const SINCE_32: &[&str] = &["overrideConfiguration", "kraftVersion", "brokerRackAwareness."];
const UNTIL_31: &[&str] = &["extraConfig", "kraft.", "zookeeper.", "externalZookeeper."];
const SINCE_24: &[&str] = &["controller.", "broker.", "listeners.client.", "extraConfig"];

#[derive(Clone, Copy, PartialEq, PartialOrd)]
enum Chart {
    Until21,
    Until23,
    /// Before 29.2, which brought `extraConfigYaml`.
    Until29,
    Until31,
    Since32,
}

/// The key of the chart's own value for a setting, up to version 23.
pub(crate) fn value_until_23(setting: &str) -> Option<&'static str> {
    SETTINGS_UNTIL_23.iter().find(|(_, name)| *name == setting).map(|(key, _)| *key)
}

impl Chart {
    fn of(version: [u32; 3]) -> Chart {
        match version[0] {
            ..22 => Chart::Until21,
            22..24 => Chart::Until23,
            24..32 if version < [29, 2, 0] => Chart::Until29,
            24..32 => Chart::Until31,
            _ => Chart::Since32,
        }
    }

    /// Whether a value belongs to other versions.
    fn ignores(self, entry: &Entry) -> bool {
        let (key, is_new) = (of_any_group(&entry.key), self > Chart::Until23);
        let is_old = entry.key == "replicaCount" || SETTINGS_UNTIL_23.iter().any(|it| it.0 == key);
        is_new && is_old
            || !is_new && key != entry.key && key == "replicaCount"
            || (!is_new || self == Chart::Since32) && key.starts_with("extraConfig")
            || self == Chart::Until29 && key.starts_with("extraConfigYaml")
            || self < Chart::Since32 && key.starts_with("overrideConfiguration")
    }

    fn notation(self) -> Notation {
        match self {
            Chart::Until21 | Chart::Until23 => Notation::HelmUntil23,
            Chart::Until29 => Notation::HelmUntil29,
            Chart::Until31 => Notation::HelmUntil31,
            Chart::Since32 => Notation::HelmSince32,
        }
    }

    fn name(self) -> &'static str {
        match self {
            Chart::Until21 => "bitnami/kafka (Helm, ≤ 21)",
            Chart::Until23 => "bitnami/kafka (Helm, 22–23)",
            Chart::Until29 => "bitnami/kafka (Helm, 24–29.1)",
            Chart::Until31 => "bitnami/kafka (Helm, 24–31)",
            Chart::Since32 => "bitnami/kafka (Helm, ≥ 32)",
        }
    }
}

/// What all files say of one installation.
#[derive(Default)]
pub(crate) struct Release {
    values: Vec<Entry>,
    /// The pairs of `--set` as they are written. They win over `values`.
    set: Vec<(String, Place)>,
    /// As the command names it.
    chart: Option<Entry>,
    version: Option<Entry>,
    /// What the command names with `--values`.
    files: Vec<Entry>,
    /// Where the last file of values begins, or else the command.
    place: Option<Place>,
    /// Whether the values are those of a chart that includes this one.
    is_included: bool,
    /// The parts of the commands whose values aren't read.
    unread: Vec<Entry>,
}

fn of_any_group(key: &str) -> &str {
    key.trim_start_matches("controller.").trim_start_matches("broker.")
}

/// Such as `values.yaml`, `values-prod.yaml` and `prod.values.yml`.
pub(crate) fn is_values_file(name: &str) -> bool {
    paths::base(name).contains("values") && (name.ends_with(".yaml") || name.ends_with(".yml"))
}

impl Release {
    /// False if the entries aren't this chart's. They may be those of a chart that includes it.
    pub(crate) fn add_values(&mut self, entries: Vec<Entry>, input: &Input) -> bool {
        let included = below(&entries, "kafka.");
        let names_kafka =
            [input.name, input.text].iter().any(|it| it.to_lowercase().contains("kafka"));
        // Values that change those of another file may have nothing that gives the chart away.
        let is_layer = self.place.is_some() && is_values_file(input.name)
            || self.files.iter().any(|it| paths::base(&it.value) == paths::base(input.name));
        let own = if self.is_included { &included } else { &entries };
        let values = match (is_chart(&included, names_kafka), is_chart(&entries, names_kafka)) {
            (true, _) => &included,
            (_, true) => &entries,
            _ if is_layer && !own.is_empty() => own,
            _ => return false,
        };
        self.is_included |= std::ptr::eq(values, &included);
        self.place = Some(values[0].place);
        self.values.extend_from_slice(values);
        true
    }

    /// The files that the command names, and the one with the version of an included chart.
    pub(crate) fn references(&self) -> impl Iterator<Item = String> {
        let parent = self.is_included.then(|| "Chart.yaml".to_owned());
        self.files.iter().map(|file| file.value.clone()).chain(parent)
    }

    /// False if the text doesn't install the chart.
    pub(crate) fn add_command(&mut self, text: &str, start: Place) -> bool {
        let is_chart = |word: &shell::Word| {
            word.text.contains("bitnami") && word.text.ends_with("/kafka")
                || text.contains("bitnami") && archive_version(word).is_some()
        };
        let installs =
            |word: &shell::Word| ["install", "upgrade", "template"].contains(&&*word.text);
        let calls = shell::calls(text, start, &["helm"]).into_iter();
        let mut calls = calls.filter(|call| call.iter().any(is_chart) && call.iter().any(installs));
        let Some(call) = calls.next() else { return false };
        self.place.get_or_insert(call[0].place);
        let values = |call: &[shell::Word]| {
            let all =
                ["-f", "--values", "--set", "--set-string"].map(|it| shell::options(call, it));
            Vec::from_iter(all.concat().into_iter().map(|it| it.value))
        };
        let other = calls.find(|other| values(other) != values(&call));
        self.unread.extend(other.map(|other| Entry::new("helm", "", other[0].place)));
        self.unread
            .extend(["--set-file", "--set-json"].iter().flat_map(|it| shell::options(&call, it)));
        self.chart =
            call.iter().find(|it| is_chart(it)).map(|it| Entry::new("", &it.text, it.place));
        let version = shell::options(&call, "--version").pop();
        let version = version.map(|it| shell::assigned_in(it, text, start));
        self.version = version.or_else(|| call.iter().find_map(archive_version));
        self.files = ["-f", "--values"].iter().flat_map(|it| shell::options(&call, it)).collect();
        for list in ["--set", "--set-string"].iter().flat_map(|it| shell::options(&call, it)) {
            // A comma that belongs to a value has a backslash, and so has a dot in a name.
            let pairs = list.value.replace("\\,", "\0");
            self.set.extend(pairs.split(',').map(|pair| (pair.replace('\0', "\\,"), list.place)));
        }
        true
    }

    /// The command that renders it. Passwords decide nothing, so they are left out.
    fn command(&self, parent: Option<&str>, reader: &Reader) -> String {
        let name = |place: Place| &reader.files[place.file].name;
        let chart = match (&self.chart, parent) {
            (Some(it), _) if it.value.ends_with(".tgz") && !it.value.contains("://") => {
                shell::quoted(&paths::beside(name(it.place), &it.value))
            }
            (Some(it), _) if !is_secret(&it.value) => shell::quoted(&it.value),
            (None, Some(folder)) => shell::quoted(folder) + " --dependency-update",
            _ => CHART.to_owned(),
        };
        let version =
            self.version.iter().map(|it| format!(" --version {}", shell::quoted(&it.value)));
        let files = reader.files.iter().filter(|it| it.format == Some(Format::HelmValues));
        // A pasted text has no path.
        let files = files.map(|it| if it.name.contains('.') { &it.name } else { "values.yaml" });
        let files = files.map(|name| format!(" -f {}", shell::quoted(name)));
        let set = self.set.iter().filter(|(pair, _)| !is_secret(&pair.replace(['[', ']'], "")));
        let set = set.map(|(pair, _)| format!(" --set {}", shell::quoted(pair)));
        format!("helm template kafka {chart}")
            + &version.chain(files).chain(set).collect::<String>()
    }
}

/// A range such as `31.x` stands for its last version.
fn version(written: &str) -> Option<[u32; 3]> {
    let numbers = crate::release::numbers(written.trim_start_matches(['v', '^', '~']));
    let number = |at: usize| numbers.get(at).map_or(u32::MAX, |it| u32::from(*it));
    (!numbers.is_empty()).then(|| [0, 1, 2].map(number))
}

/// The version in the name of a downloaded chart: `kafka-31.1.1.tgz`.
fn archive_version(word: &shell::Word) -> Option<Entry> {
    let version = word.text.rsplit('/').next()?.strip_prefix("kafka-")?.strip_suffix(".tgz")?;
    version
        .starts_with(|c: char| c.is_ascii_digit())
        .then(|| Entry::new("--version", version, word.place))
}

fn is_chart(values: &[Entry], names_kafka: bool) -> bool {
    let has = |start: &&str| values.iter().any(|entry| entry.key.starts_with(start));
    let own = ["kraft.", "listeners.client.", "controller.controllerOnly", "provisioning.topics"];
    let counts = ["controller.replicaCount", "broker.replicaCount"];
    let common = ["zookeeper.", "externalZookeeper.", "externalAccess.", "auth.clientProtocol"];
    let repository = find(values, "image.repository").map(|entry| &entry.value);
    match repository.filter(|name| !name.is_empty()) {
        Some(name) => name.contains("bitnami") && name.ends_with("kafka"),
        None if find(values, "image").is_some() || find(values, "kind").is_some() => false,
        None => {
            own.iter().chain(SINCE_32).any(has)
                || SETTINGS_UNTIL_23[..4].iter().any(|(key, _)| has(key))
                || counts.iter().all(has)
                || names_kafka && counts.iter().chain(&["extraConfig"]).any(has)
                || names_kafka && has(&"replicaCount") && common.iter().any(has)
        }
    }
}

pub(crate) fn read(release: Release, reader: &mut Reader) {
    let Some(place) = release.place else { return };
    release.unread.iter().for_each(|it| reader.not_followed(it.place, &it.key));
    // One pasted file of values can have any name.
    let is_pasted = release.files.len() == 1 && !release.values.is_empty();
    let read = reader.files.iter().filter(|it| it.format.is_some());
    let given: Vec<String> = read.map(|it| paths::base(&it.name).to_owned()).collect();
    let is_missing =
        |file: &&Entry| !is_pasted && given.iter().all(|it| it != paths::base(&file.value));
    for file in release.files.iter().filter(is_missing) {
        reader.note(file.place, Problem::NeedsFile { name: file.value.clone() });
    }
    let parent = reader.choice.parent_chart.clone().filter(|_| release.is_included);
    let folder = release.is_included.then(|| paths::folder(&reader.files[place.file].name));
    let folder = parent.as_ref().map(|it| &*it.0).or(folder.as_deref());
    reader.helm = Some(release.command(folder, reader));
    let plain = |pair: &str| pair.replace("\\,", ",").replace("\\.", ".");
    let set = release.set.iter().filter_map(|(pair, place)| Entry::split(&plain(pair), *place));
    let entries: Vec<Entry> = release.values.into_iter().chain(set).collect();
    let written = release.version.as_ref();
    let given = written.and_then(|it| Some(Origin::File(it.place).of(version(&it.value)?)));
    let version = given.unwrap_or(Origin::Inferred(place).of(guess_version(&entries)));
    let chart = Chart::of(version.value);
    let tag = find(&entries, "image.tag");
    match tag.and_then(|tag| Some((BITNAMI.kafka_version(&tag.value)?, tag.place))) {
        Some((kafka, place)) => reader.version(&kafka, Origin::File(place)),
        None => {
            let row = KAFKA_VERSIONS.iter().rfind(|(first, _)| *first <= version.value);
            reader.version(row.unwrap_or(&KAFKA_VERSIONS[0]).1, version.origin);
        }
    }
    reader.settings_are_at(place, chart.notation());
    let values = Values { entries, chart };
    values.check_version(release.version.map(|it| it.value).or(parent.map(|it| it.1)), reader);
    values.note_ignored(reader);
    values.add_nodes(reader);
    reader.cluster.deployed_by(if values.keeps_data() { Tool::Chart } else { Tool::WithoutVolume });
    values.hold().into_iter().for_each(|it| reader.cluster.deployed_by(it));
    values.add_topics(reader);
    let is_free = |it: &&Entry| {
        ["extraDeploy", "Commands[", "Script"].iter().any(|part| it.key.contains(part))
    };
    reader.account_for(&Vec::from_iter(values.entries.iter().filter(is_free).cloned()));
}

/// The newest version of the chart that has these values.
fn guess_version(values: &[Entry]) -> [u32; 3] {
    let has = |starts: &[&str]| {
        values.iter().any(|it| {
            starts
                .iter()
                .any(|own| it.key.starts_with(own) || of_any_group(&it.key).starts_with(own))
        })
    };
    let is_old = SETTINGS_UNTIL_23.iter().any(|(key, _)| has(&[key]))
        || find(values, "replicaCount").is_some();
    let tag = find(values, "image.tag").map_or("", |tag| &tag.value);
    let major = match () {
        () if has(SINCE_32) || tag.starts_with("4.") => 32,
        () if is_old && !has(SINCE_24) && has(&["kraft."]) => 23,
        () if is_old && !has(SINCE_24) => 21,
        () if has(UNTIL_31) || tag.starts_with("3.") => 31,
        () => 32,
    };
    [major, u32::MAX, 0]
}

struct Values {
    entries: Vec<Entry>,
    chart: Chart,
}

impl Values {
    fn get(&self, key: &str) -> Option<&Entry> {
        find(&self.entries, key).filter(|entry| !entry.value.is_empty())
    }

    fn default<T>(&self, value: T) -> Sourced<T> {
        Origin::Default(self.chart.name()).of(value)
    }

    fn flag(&self, key: &str, default: bool) -> Sourced<bool> {
        let read = |it: &Entry| Origin::File(it.place).of(it.value.eq_ignore_ascii_case("true"));
        self.get(key).map_or(self.default(default), read)
    }

    /// The maps in the list at a key.
    fn list(&self, key: &str) -> Vec<Vec<Entry>> {
        let mut items: BTreeMap<u32, Vec<Entry>> = BTreeMap::new();
        for entry in &self.entries {
            let item =
                entry.key.strip_prefix(key).and_then(|it| it.strip_prefix('[')?.split_once("]."));
            if let Some((Ok(index), name)) = item.map(|(index, name)| (index.parse(), name)) {
                items.entry(index).or_default().push(entry.renamed(name));
            }
        }
        items.into_values().collect()
    }

    /// Settings at a key, as a map or as the text of a properties file.
    fn settings(&self, key: &str) -> Vec<Entry> {
        let text = self.get(key).map(|text| properties::parse(&text.value, text.place).0);
        text.unwrap_or_else(|| below(&self.entries, &format!("{key}.")))
    }

    fn variables(&self, key: &str) -> Vec<Entry> {
        let variable = |item: Vec<Entry>| {
            let name = find(&item, "name")?;
            let value = find(&item, "value").cloned().unwrap_or(name.with_value("${}"));
            Some(Entry::new(&name.value, &value.value, value.place))
        };
        self.list(key).into_iter().filter_map(variable).collect()
    }

    /// Helm installs the version that the files name, or else the newest. Notes a value that counts
    /// only in the version that is guessed from the keys.
    fn check_version(&self, named: Option<String>, reader: &mut Reader) {
        let possible = match named.as_deref().map(version) {
            None => vec![Chart::Since32],
            Some(Some(version)) => vec![Chart::of(version)],
            Some(None) => vec![Chart::Until31, Chart::Since32],
        };
        let may_be_ignored = |entry: &&Entry| possible.iter().any(|chart| chart.ignores(entry));
        let mut read =
            self.entries.iter().filter(|it| !it.value.is_empty() && !self.chart.ignores(it));
        if let Some(entry) = read.find(may_be_ignored) {
            let name = of_any_group(&entry.key).split('.').next().unwrap_or_default().to_owned();
            let command = shell::drilled(reader.helm.as_deref().unwrap_or_default());
            reader.note(entry.place, Problem::OtherChart { name, command });
        } else if named.is_none() && self.chart == Chart::Until31 {
            reader.note(reader.home.map(|home| home.place), Problem::ChartGuessed);
        }
    }

    fn note_ignored(&self, reader: &mut Reader) {
        let is_new = self.chart > Chart::Until23;
        let mut ignored = self.entries.clone();
        ignored.retain(|entry| self.chart.ignores(entry));
        // These versions mount `server.properties`. The image's `setup.sh` then reads no variable.
        for key in ["extraEnvVars", "controller.extraEnvVars", "broker.extraEnvVars"] {
            ignored.extend(BITNAMI.settings(&self.variables(key)).into_iter().filter(|_| is_new));
        }
        for entry in ignored.iter().filter(|entry| !entry.value.is_empty()) {
            let (name, chart) = (entry.name(), self.chart.name());
            reader.note(entry.place, Problem::IgnoredByChart { name, chart });
        }
        for entry in self.entries.iter().filter(|it| !it.value.is_empty()) {
            let is_open = match of_any_group(&entry.key) {
                "extraEnvVarsCM" | "extraEnvVarsSecret" => !is_new,
                "command[0]" => entry.value != "/scripts/setup.sh",
                "secretConfig" => !deciding::find(&entry.value, entry.place).is_empty(),
                key => ["existingSecretConfig", "args[0]"].contains(&key),
            };
            if is_open {
                reader.not_followed(entry.place, entry.key.trim_end_matches("[0]"));
            }
        }
        for key in ["existingConfigmap", "controller.existingConfigmap", "broker.existingConfigmap"]
        {
            if let Some(entry) = self.get(key) {
                reader
                    .note(entry.place, Problem::NeedsFile { name: "server.properties".to_owned() });
            }
        }
    }

    fn add_nodes(&self, reader: &mut Reader) {
        let kraft = match self.chart {
            Chart::Until21 => self.default(false),
            Chart::Since32 => self.default(true),
            _ => self.flag("kraft.enabled", true),
        };
        let metadata = if kraft.value { Metadata::KRaft } else { Metadata::ZooKeeper };
        let roles = kraft.origin.of(if kraft.value { Roles::Both } else { Roles::Broker });
        if self.chart <= Chart::Until23 {
            let settings = self.settings_until_23(reader);
            let first = if self.get("minBrokerId").is_some() { "minBrokerId" } else { "minId" };
            self.add_group(("replicaCount", 1), (first, 0), roles, &settings, reader);
        } else {
            let only = self.flag("controller.controllerOnly", false);
            let roles = if only.value { only.origin.of(Roles::Controller) } else { roles };
            let settings = self.settings_since_24("controller", reader);
            let count = ("controller.replicaCount", if kraft.value { 3 } else { 0 });
            self.add_group(count, ("controller.minId", 0), roles, &settings, reader);
            let (roles, settings) =
                (self.default(Roles::Broker), self.settings_since_24("broker", reader));
            let count = ("broker.replicaCount", 0);
            self.add_group(count, ("broker.minId", 100), roles, &settings, reader);
        }
        self.note_storage(reader);
        reader.metadata = Some(kraft.origin.of(metadata));
        self.count_zookeepers(reader);
        self.count_controllers(reader);
        reader.has_all_nodes = true;
        let aware = self.get("brokerRackAwareness.enabled").filter(|entry| entry.value == "true");
        if let Some(entry) = aware.or(self.get("brokerRackAssignment")) {
            reader.unnamed_racks = Some((3, entry.place));
        }
    }

    /// `count` and `first` are the keys of the number of nodes and of the first id, with defaults.
    fn add_group(
        &self,
        count: (&str, u32),
        first: (&str, u32),
        roles: Sourced<Roles>,
        settings: &Settings,
        reader: &mut Reader,
    ) {
        let count = reader.count(self.get(count.0), 0..=NODES_MAX).unwrap_or(self.default(count.1));
        let first = reader.count(self.get(first.0), 0..1 << 30).unwrap_or(self.default(first.1));
        for id in first.value..first.value + count.value {
            let (node, settings) = (Node::new(first.origin.of(id), roles), settings.clone());
            reader.add_node(Node { origin: count.origin, is_described: true, settings, ..node });
        }
    }

    fn settings_until_23(&self, reader: &mut Reader) -> Settings {
        // `config` replaces the file that the image would make.
        let mut entries = self.settings("config");
        if !entries.is_empty() {
            return Server::read(&entries, &str::to_owned, reader).settings;
        }
        for (key, name) in SETTINGS_UNTIL_23 {
            // An underscore keeps Helm from writing a large number with an exponent.
            let setting =
                |it: &Entry| it.renamed(name).with_value(it.value.trim_start_matches('_'));
            entries.extend(self.get(key).map(setting));
        }
        let variables = self.variables("extraEnvVars");
        BITNAMI.check(&variables, reader);
        entries.extend(BITNAMI.settings(&variables));
        let mut settings =
            Server::read(&entries, &|it| variable(BITNAMI.prefix, it), reader).settings;
        settings.set_defaults(self.chart.name(), image::SHIPPED);
        settings.set_defaults(self.chart.name(), DEFAULTS_UNTIL_23);
        settings
    }

    fn settings_since_24(&self, group: &str, reader: &mut Reader) -> Settings {
        let own = |key: &str| self.settings(&format!("{group}.{key}"));
        let mut entries =
            Some(own("config")).filter(|it| !it.is_empty()).unwrap_or(self.settings("config"));
        let added: &[&str] = match self.chart {
            Chart::Since32 => &["overrideConfiguration"],
            Chart::Until29 if entries.is_empty() => &["extraConfig"],
            _ if entries.is_empty() => &["extraConfig", "extraConfigYaml"],
            _ => &[],
        };
        entries.extend(added.iter().flat_map(|key| [self.settings(key), own(key)].concat()));
        Server::read(&entries, &str::to_owned, reader).settings
    }

    fn add_topics(&self, reader: &mut Reader) {
        if !self.flag("provisioning.enabled", false).value {
            return;
        }
        for topic in self.list("provisioning.topics") {
            let Some(name) = find(&topic, "name") else { continue };
            if name.value == OFFSETS_TOPIC {
                reader.note(name.place, Problem::Provisioned);
            }
            let count = |own, all| find(&topic, own).or(self.get(all));
            let partitions = count("partitions", "provisioning.numPartitions");
            let factor = count("replicationFactor", "provisioning.replicationFactor");
            let config = below(&topic, "config.");
            if let Some(topic) =
                reader.create_topic(name, [partitions, factor], &config, Tool::Creator)
            {
                for count in [&mut topic.partition_count, &mut topic.replication_factor] {
                    if count.value == 0 {
                        *count = self.default(1);
                    }
                }
            }
        }
    }
}
