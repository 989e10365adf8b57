//! The settings of one broker or controller, whichever file they come from.

use crate::allowed::{Level, node_id};
use crate::note::Problem;
use crate::reader::{Reader, Spell};
use crate::setup::*;
use crate::syntax::{Entry, find};
use std::collections::BTreeSet;

pub(crate) const VOTERS: &str = "controller.quorum.voters";
pub(crate) const BOOTSTRAP: &str = "controller.quorum.bootstrap.servers";
pub(crate) const ZOOKEEPER: &str = "zookeeper.connect";
/// The hosts that are a node's own, wherever it runs.
pub(crate) const LOCAL: [&str; 5] = ["", "localhost", "127.0.0.1", "0.0.0.0", "::1"];
/// Settings that hold addresses.
const ADDRESSES: [&str; 7] = [
    "listeners",
    "advertised.listeners",
    "host.name",
    "advertised.host.name",
    ZOOKEEPER,
    VOTERS,
    BOOTSTRAP,
];

pub(crate) struct Server {
    pub id: Option<Sourced<u32>>,
    pub roles: Option<Sourced<Roles>>,
    pub settings: Settings,
}

impl Server {
    /// Reads a node's entries, and what they say of the whole cluster.
    pub(crate) fn read(entries: &[Entry], spell: Spell, reader: &mut Reader) -> Server {
        let given = |key| find(entries, key).filter(|entry| !entry.value.is_empty());
        ADDRESSES.into_iter().filter_map(given).for_each(|entry| reader.add_hosts(&entry.value));
        reader.peers.extend(peers(entries));
        for entry in ADDRESSES[..4].iter().copied().filter_map(given) {
            reader.named.own_hosts.extend(list(&entry.value).map(host));
        }
        let roles = given("process.roles").and_then(|entry| {
            let roles = roles(&entry.value);
            if roles.is_none() {
                reader.unusable(entry);
            }
            Some(Origin::File(entry.place).of(roles?))
        });
        if let Some(roles) = roles {
            reader.metadata = Some(roles.origin.of(Metadata::KRaft));
            read_quorum(entries, reader);
        } else if let Some(entry) = given(ZOOKEEPER) {
            reader.named.zookeepers.push((hosts(&entry.value), entry.place));
            reader.metadata.get_or_insert(Origin::File(entry.place).of(Metadata::ZooKeeper));
        }
        if let Some(entry) = given("inter.broker.protocol.version") {
            reader.version(&entry.value, Origin::Inferred(entry.place));
        }
        // With -1, the cluster gives the broker its id.
        let id = ["node.id", "broker.id"].into_iter().filter_map(given).find(|id| id.value != "-1");
        let id = reader.count(id, 0..=i32::MAX as u32);
        check_addresses(entries, id, reader);
        Server { id, roles, settings: reader.settings(Level::Server, entries, spell) }
    }

    /// Adds it as a node that is described at `origin`.
    pub(crate) fn add(
        self,
        origin: Origin,
        variable_prefix: Option<&'static str>,
        reader: &mut Reader,
    ) {
        let id = self.id.unwrap_or(Origin::Assumed.of(0));
        let plain = Node::new(id, self.roles.unwrap_or(Origin::Assumed.of(Roles::Broker)));
        let settings = self.settings;
        let node = Node { origin, is_described: true, variable_prefix, settings, ..plain };
        match self.id {
            Some(_) => reader.add_node(node),
            None => reader.unnumbered.push(node),
        }
    }
}

/// Notes an address that stands for several servers: in one list, or as that of several nodes.
fn check_addresses(entries: &[Entry], id: Option<Sourced<u32>>, reader: &mut Reader) {
    let note = |entry: &Entry, reader: &mut Reader| {
        reader.note(entry.place, Problem::SameAddress { name: entry.name() });
    };
    for entry in ADDRESSES[4..].iter().filter_map(|key| find(entries, key)) {
        let mut seen = BTreeSet::new();
        if !list(&entry.value).all(|it| seen.insert(plain(it))) {
            note(entry, reader);
        }
    }
    let advertised = find(entries, "advertised.listeners").filter(|it| !it.is_unresolved());
    let Some((entry, id)) = advertised.zip(id) else { return };
    // Without a host, each node gives its own name.
    for address in list(&entry.value).filter(|it| !host(it).is_empty()) {
        if *reader.named.advertised.entry(plain(address)).or_insert(id.value) != id.value {
            note(entry, reader);
        }
    }
}

/// `host:port`, the same for each way to write an address. Only ZooKeeper's may lack its port.
fn plain(address: &str) -> String {
    let host = Some(host(address)).filter(|it| !LOCAL.contains(&&**it)).unwrap_or_default();
    let rest = address.rsplit([']', '@']).next().and_then(|it| it.rsplit_once(':'));
    format!("{host}:{}", rest.and_then(|it| it.1.split('/').next()).unwrap_or("2181"))
}

/// Whether a mounted file has a server's settings. Other programs have a `server.properties` too.
pub(crate) fn is_file(path: &str, text: &str) -> bool {
    let keys = [
        "process.roles",
        "broker.id",
        "log.dirs",
        "default.replication.factor",
        "min.insync.replicas",
    ];
    let has = |key: &str| text.lines().any(|line| line.trim_start().starts_with(key));
    path.contains(".properties") && keys.into_iter().any(has)
        || path.ends_with("server.properties") && has("zookeeper.connect")
}

/// The roles that a text names.
pub(crate) fn roles(text: &str) -> Option<Roles> {
    let text = text.to_ascii_lowercase();
    match (text.contains("broker"), text.contains("controller")) {
        (true, true) => Some(Roles::Both),
        (true, false) => Some(Roles::Broker),
        (false, true) => Some(Roles::Controller),
        (false, false) => None,
    }
}

fn read_quorum(entries: &[Entry], reader: &mut Reader) {
    if let Some(entry) = find(entries, VOTERS) {
        reader.note_default(entry);
        let setting = Setting::new(VOTERS, "", Origin::File(entry.place));
        reader.voter_lists.push(Setting { written: entry.written.clone(), ..setting });
        for voter in list(&entry.value) {
            match voter.split_once('@').and_then(|(id, _)| node_id(id)) {
                Some(id) => {
                    reader.voters.entry(id).or_insert(entry.place);
                    reader.named.voters.insert(id, host(voter));
                }
                None => reader.unusable(entry),
            }
        }
    }
    if let Some(entry) = find(entries, BOOTSTRAP)
        && reader.named.bootstrap.len() < list(&entry.value).count()
    {
        reader.named.bootstrap = hosts(&entry.value);
        reader.voter_count = Some((reader.named.bootstrap.len(), entry.place));
    }
}

/// The host of each address in a list, which can end with a path in ZooKeeper.
pub(crate) fn hosts(addresses: &str) -> Vec<String> {
    list(addresses).map(host).collect()
}

/// In lower case, from `host:port`, `1@host:port` or `NAME://host:port`.
fn host(address: &str) -> String {
    let address = address.rsplit("://").next().unwrap_or(address);
    let address = address.rsplit('@').next().unwrap_or(address);
    let host = match address.strip_prefix('[') {
        Some(rest) => rest.split(']').next(),
        None => address.split([':', '/']).next(),
    };
    host.unwrap_or_default().to_ascii_lowercase()
}

pub(crate) fn list(value: &str) -> impl Iterator<Item = &str> {
    value.split(',').map(|item| item.trim_matches([' ', '"', '\''])).filter(|it| !it.is_empty())
}

/// The addresses of a node's ZooKeeper or controllers. Nodes of one cluster share at least one.
pub(crate) fn peers(entries: &[Entry]) -> Vec<String> {
    let mut peers = Vec::new();
    for entry in ADDRESSES[4..].iter().filter_map(|key| find(entries, key)) {
        // Clusters can share a ZooKeeper under different paths.
        let (addresses, path) = entry.value.split_once('/').unwrap_or((&entry.value, ""));
        let host = |address: &str| {
            let host = address.rsplit('@').next().unwrap_or(address).split(':').next();
            format!("{}/{path}", host.unwrap_or(address).to_ascii_lowercase())
        };
        peers.extend(list(addresses).map(host));
    }
    peers
}
