//! What the files say, as plain data. It holds no password, key or host name.

use crate::deployment::{Deployment, Tool};
use crate::note::{Note, Problem};
use highwater_protocol::group::{OFFSETS_TOPIC, offsets_partition};
use highwater_scenario::generation::Generation;
use highwater_scenario::libraries::Library;

/// The setting that names a client's library.
pub(crate) const CLIENT: &str = "client";
/// Stands for a topic's name that is a variable.
pub(crate) const UNNAMED: &str = "topic-of-line";
pub(crate) const MIN_ISR: &str = "min.insync.replicas";
pub(crate) const UNCLEAN: &str = "unclean.leader.election.enable";

/// A cluster with its topics and clients. It has at least one broker, topic and producer.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Setup {
    pub files: Vec<File>,
    pub kafka: Sourced<Generation>,
    /// `None` if the files don't say.
    pub metadata: Option<Sourced<Metadata>>,
    /// `None` if no file has the servers' settings.
    pub home: Option<Home>,
    /// Each `controller.quorum.voters`, without its value: that has addresses.
    pub voter_lists: Vec<Setting>,
    /// In the order of their ids.
    pub nodes: Vec<Node>,
    /// The settings of every node that doesn't have its own value.
    pub cluster: Settings,
    pub topics: Vec<Topic>,
    pub clients: Vec<Client>,
    /// A planned reassignment.
    pub moves: Vec<Move>,
    pub offsets: Vec<GroupOffset>,
    /// What the reader should know, in the order of files and lines.
    pub notes: Vec<Note>,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct File {
    pub name: String,
    /// `None` if nothing in it could be read.
    pub format: Option<Format>,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Format {
    Properties,
    /// The settings that a Java client or a broker logs at its start.
    Log,
    /// Calls of `kcat`, `kafka-topics --create` or `helm install`.
    Commands,
    Compose,
    /// Variables for a Compose file: `.env`, or an `env_file`.
    Variables,
    /// What Kafka's tools print about topics, brokers, groups or a reassignment.
    Listing,
    SpringYaml,
    SpringProperties,
    Strimzi,
    HelmValues,
    Msk,
    /// StatefulSets, Deployments, Jobs and ConfigMaps.
    Kubernetes,
    Terraform,
    Quarkus,
    /// `zoo.cfg`, or the output of `zkCli.sh config`.
    ZooKeeper,
    /// Highwater's own.
    Script,
}

/// Where the files have the servers' settings: another one belongs there too.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Home {
    pub place: Place,
    pub notation: Notation,
}

/// How a file writes a server's settings.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Notation {
    Properties,
    /// As variables whose names start with this.
    Variables(&'static str),
    Strimzi,
    Msk,
    /// In the values of these versions of Bitnami's chart.
    HelmUntil23,
    HelmUntil29,
    HelmUntil31,
    HelmSince32,
    Script,
    /// As a container's variables whose names start with this.
    Kubernetes(&'static str),
    Terraform,
    /// As options of `kafka-server-start`.
    Overrides,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub struct Place {
    /// An index into [`Setup::files`].
    pub file: usize,
    /// From 1.
    pub line: u32,
}

/// Where a value comes from.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Origin {
    /// It is written there.
    File(Place),
    /// The default of an image, a chart, a client or Kafka, by its name.
    Default(&'static str),
    /// It isn't written anywhere, but this line suggests it.
    Inferred(Place),
    Assumed,
    /// The caller chose it.
    Chosen,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Sourced<T> {
    pub value: T,
    pub origin: Origin,
}

/// Who keeps the cluster's metadata.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Metadata {
    ZooKeeper,
    KRaft,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Setting {
    /// Kafka's name; for a client, the Java client's.
    pub name: &'static str,
    pub value: String,
    pub origin: Origin,
    /// Its name in the file, if that is another: `KAFKA_MIN_INSYNC_REPLICAS`.
    pub written: Option<String>,
}

/// Settings with different names, in the order in which they were read.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Settings(Stored);

#[derive(Clone, PartialEq, Eq, Debug, Default)]
struct Stored {
    list: Vec<Setting>,
    /// Of a topic in its own settings, and of all nodes in [`Setup::cluster`].
    deployment: Deployment,
    listeners: Vec<Listener>,
}

/// An address that a broker gives to clients.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Listener {
    pub advertised: Option<u16>,
    /// The port of the container's host that leads to it.
    pub published: Option<u16>,
    pub is_local: bool,
    /// With TLS or SASL.
    pub is_secured: bool,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Roles {
    Broker,
    Controller,
    Both,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Node {
    pub id: Sourced<u32>,
    pub roles: Sourced<Roles>,
    /// Where it is described or mentioned.
    pub origin: Origin,
    /// Whether a file has its settings. Otherwise it is taken to be like those that are described.
    pub is_described: bool,
    /// In a Compose file, what the names of its variables start with.
    pub variable_prefix: Option<&'static str>,
    pub settings: Settings,
    /// Why it is taken to be down now.
    pub down: Option<Origin>,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Topic {
    pub name: String,
    pub origin: Origin,
    pub partition_count: Sourced<u32>,
    pub replication_factor: Sourced<u32>,
    pub settings: Settings,
    /// Those that a listing shows, in the order of their numbers.
    pub partitions: Vec<Partition>,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Partition {
    pub number: u32,
    pub place: Place,
    /// During a reassignment, the old and the new ones.
    pub replicas: Vec<u32>,
    /// `None` if the file has only the assignment.
    pub state: Option<PartitionState>,
}

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct PartitionState {
    pub leader: Option<u32>,
    pub isr: Vec<u32>,
    pub elr: Vec<u32>,
    pub adding: Vec<u32>,
    pub removing: Vec<u32>,
    /// Confluent Server's replicas that don't join the ISR.
    pub observers: Vec<u32>,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Move {
    pub topic: String,
    pub partition: u32,
    pub replicas: Vec<u32>,
    pub place: Place,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct GroupOffset {
    /// Old listings don't name it.
    pub group: Option<String>,
    pub topic: String,
    pub partition: u32,
    pub committed: Option<u64>,
    pub log_end: Option<u64>,
    pub place: Place,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ClientKind {
    Producer,
    Consumer,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Client {
    pub kind: ClientKind,
    pub origin: Origin,
    pub topic: Option<Sourced<String>>,
    /// With `client`, unless it is the Java client. A producer always has `acks`.
    pub settings: Settings,
}

impl Setup {
    pub fn brokers(&self) -> impl Iterator<Item = &Node> {
        self.nodes.iter().filter(|node| node.roles.value != Roles::Controller)
    }

    pub fn controllers(&self) -> impl Iterator<Item = &Node> {
        self.nodes.iter().filter(|node| node.roles.value != Roles::Broker)
    }

    /// Whether controllers keep the metadata.
    pub fn is_kraft(&self) -> bool {
        self.metadata.map_or(self.kafka.value.features().kraft, |it| it.value == Metadata::KRaft)
    }

    pub(crate) fn node(&self, id: u32) -> Option<&Node> {
        let index = self.nodes.binary_search_by_key(&id, |node| node.id.value).ok()?;
        Some(&self.nodes[index])
    }

    /// The names of the consumers' groups, in order. A name can come more than once.
    pub(crate) fn groups(&self) -> impl Iterator<Item = &str> {
        self.clients.iter().filter_map(|client| Some(&*client.settings.get("group.id")?.value))
    }

    pub(crate) fn has_note(&self, is: impl Fn(&Problem) -> bool) -> bool {
        self.notes.iter().any(|note| is(&note.problem))
    }

    /// A node's own value, or else the cluster's.
    pub fn setting<'a>(&'a self, node: &'a Node, name: &str) -> Option<&'a Setting> {
        node.settings.get(name).or(self.cluster.get(name))
    }
}

impl Origin {
    pub(crate) fn place(self) -> Option<Place> {
        match self {
            Origin::File(place) | Origin::Inferred(place) => Some(place),
            _ => None,
        }
    }

    pub(crate) fn of<T>(self, value: T) -> Sourced<T> {
        Sourced { value, origin: self }
    }
}

impl Setting {
    pub(crate) fn new(name: &'static str, value: impl ToString, origin: Origin) -> Setting {
        Setting { name, value: value.to_string(), origin, written: None }
    }

    pub(crate) fn number(&self) -> Option<u64> {
        self.value.parse().ok()
    }
}

impl Settings {
    pub fn get(&self, name: &str) -> Option<&Setting> {
        self.0.list.iter().find(|setting| setting.name == name)
    }

    pub fn iter(&self) -> impl Iterator<Item = &Setting> {
        self.0.list.iter()
    }

    pub(crate) fn iter_mut(&mut self) -> impl Iterator<Item = &mut Setting> {
        self.0.list.iter_mut()
    }

    /// Only a value from a file replaces an earlier one.
    pub fn set(&mut self, setting: Setting) {
        match self.0.list.iter_mut().find(|old| old.name == setting.name) {
            Some(old) if matches!(setting.origin, Origin::File(_)) => *old = setting,
            Some(_) => {}
            None => self.0.list.push(setting),
        }
    }

    pub(crate) fn set_all(&mut self, settings: Settings) {
        settings.0.list.into_iter().for_each(|setting| self.set(setting));
        self.0.listeners.extend(settings.0.listeners);
    }

    pub fn listeners(&mut self) -> &mut Vec<Listener> {
        &mut self.0.listeners
    }

    pub(crate) fn set_defaults(&mut self, of: &'static str, defaults: &[(&'static str, &str)]) {
        for (name, value) in defaults {
            self.set(Setting::new(name, value, Origin::Default(of)));
        }
    }

    pub fn retain(&mut self, keep: impl FnMut(&Setting) -> bool) {
        self.0.list.retain(keep);
    }

    pub(crate) fn deployment(&self) -> &Deployment {
        &self.0.deployment
    }

    pub(crate) fn deployed_by(&mut self, tool: Tool) {
        self.0.deployment.tools.insert(tool);
    }

    pub(crate) fn add_fragile(&mut self, definition: u64) {
        self.0.deployment.fragile.push(definition);
    }
}

impl Node {
    /// A node of which only the id is known.
    pub(crate) fn new(id: Sourced<u32>, roles: Sourced<Roles>) -> Node {
        let (origin, settings) = (id.origin, Settings::default());
        Node { id, roles, origin, is_described: false, variable_prefix: None, settings, down: None }
    }
}

impl Client {
    /// Its own value, or else its library's default if that isn't the Java client's.
    pub(crate) fn setting(&self, name: &'static str) -> Option<Setting> {
        self.settings.get(name).cloned().or_else(|| {
            let library = Library::find(&self.settings.get(CLIENT)?.value)?;
            let role = if self.kind == ClientKind::Producer { "producer" } else { "consumer" };
            let (_, value) = library.written_defaults(role).find(|(own, _)| *own == name)?;
            Some(Setting::new(name, value, Origin::Default(library.name)))
        })
    }
}

impl Topic {
    /// One without settings, whose partitions aren't listed.
    pub(crate) fn new(name: &str, origin: Origin, counts: [Sourced<u32>; 2]) -> Topic {
        let [partition_count, replication_factor] = counts;
        let (name, settings, partitions) = (name.to_owned(), Settings::default(), Vec::new());
        Topic { name, origin, partition_count, replication_factor, settings, partitions }
    }

    /// The number of the partition that holds a group, if this is `__consumer_offsets`.
    pub(crate) fn partition_of(&self, group: &str) -> Option<u32> {
        let count = u16::try_from(self.partition_count.value).ok()?;
        (self.name == OFFSETS_TOPIC).then(|| offsets_partition(group, count).into())
    }

    /// Whether a listing of the running cluster has it.
    pub(crate) fn is_listed(&self) -> bool {
        self.partitions.iter().any(|partition| partition.state.is_some())
    }

    /// Whether it exists before any application starts.
    pub fn is_provided(&self) -> bool {
        let is_created = self.settings.deployment().tools.iter().any(|it| *it != Tool::Application);
        !self.partitions.is_empty() || is_created && !self.name.starts_with(UNNAMED)
    }

    pub fn is_internal(&self) -> bool {
        self.name.starts_with('_')
    }
}

impl Partition {
    /// The replicas that can be in sync, without those that a reassignment is adding.
    pub(crate) fn members(&self) -> Vec<u32> {
        let Some(state) = &self.state else { return self.replicas.clone() };
        let counts = |id: &u32| !state.adding.contains(id) && !state.observers.contains(id);
        let members: Vec<u32> = self.replicas.iter().copied().filter(counts).collect();
        if members.is_empty() { self.replicas.clone() } else { members }
    }
}
