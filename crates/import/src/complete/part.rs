//! Whether the files show only a part of a cluster: they name voters or ZooKeeper servers that they
//! don't run.
//!
//! Servers are counted, and voters are matched by their ids. So it doesn't matter under which name
//! or address the nodes of a whole cluster reach each other.

use crate::ENOUGH;
use crate::formats::ensemble::Ensemble;
use crate::formats::server::{BOOTSTRAP, LOCAL, VOTERS, ZOOKEEPER};
use crate::note::Problem;
use crate::reader::Reader;
use crate::setup::{Metadata, Node, Origin, Place, Roles, Topic};
use std::collections::{BTreeMap, BTreeSet};

/// The servers that the nodes name, and those that the files run. Hosts are in lower case.
#[derive(Default)]
pub(crate) struct Servers {
    /// The host of each id in `controller.quorum.voters`.
    pub voters: BTreeMap<u32, String>,
    /// The host of each address in `controller.quorum.bootstrap.servers`.
    pub bootstrap: Vec<String>,
    /// The host of each address in `zookeeper.connect`, for each node.
    pub zookeepers: Vec<(Vec<String>, Place)>,
    /// The lists of ZooKeeper's servers in its own files and containers.
    pub ensembles: Vec<Ensemble>,
    /// A server of ZooKeeper that may be in none of those, or can't reach the others.
    pub stray: Option<Place>,
    /// The node that gives each address to its clients.
    pub advertised: BTreeMap<String, u32>,
    /// The hosts in the nodes' listeners, and the names of their Services.
    pub own_hosts: BTreeSet<String>,
    /// The hosts that only these files can start, whether or not they do.
    pub containers: BTreeSet<String>,
    /// A setting whose servers a reader has looked for, and not found.
    pub outside: Option<(&'static str, Place)>,
}

/// Notes a part of a cluster, unless a listing shows the rest. The nodes have their ids by now.
///
/// Returns whether the files are a part.
pub(crate) fn check(reader: &mut Reader) -> bool {
    let is_kraft = reader.metadata.is_some_and(|it| it.value == Metadata::KRaft);
    let found = match reader.metadata {
        Some(_) if is_kraft => outside_controllers(reader),
        Some(_) => outside_zookeepers(reader),
        None => None,
    };
    let Some((name, place)) = reader.named.outside.or(found) else { return false };
    // These would take the part for the whole.
    reader.forget(|it| matches!(it, Problem::OneZooKeeper | Problem::UnknownVoters { .. }));
    reader.has_all_nodes &= !is_kraft;
    // A dynamic quorum needn't name all its members, and no listing shows them.
    if let Some((count, _)) = reader.voter_count.as_mut().filter(|_| name == BOOTSTRAP) {
        *count = ENOUGH.max(*count);
    }
    let is_listed = !reader.running.is_empty() || reader.topics.iter().any(Topic::is_listed);
    // What wasn't read may have the other servers.
    if !is_listed && !reader.has_unread_nodes() {
        let has_no_server = reader.named.ensembles.is_empty() && reader.named.stray.is_none();
        let lacks_only_ensemble =
            name == ZOOKEEPER && has_no_server && described(reader).count() >= ENOUGH;
        reader.note(place, Problem::PartOfCluster { name, lacks_only_ensemble });
    }
    true
}

fn described(reader: &Reader) -> impl Iterator<Item = &Node> {
    reader.nodes.values().filter(|node| node.is_described)
}

fn outside_controllers(reader: &Reader) -> Option<(&'static str, Place)> {
    // A combined node's properties without an id hold for all nodes.
    let is_for_all = |it: &Node| it.id.origin == Origin::Assumed && it.roles.value == Roles::Both;
    if !reader.has_all_nodes && described(reader).any(is_for_all) {
        return None;
    }
    let named = &reader.named;
    let is_outside = |id: &u32| {
        !described(reader).any(|node| node.id.value == *id)
            && named.voters.get(id).is_none_or(|host| !named.containers.contains(host))
    };
    if let Some((_, place)) = reader.voters.iter().find(|(id, _)| is_outside(id)) {
        return Some((VOTERS, *place));
    }
    let (count, place) = reader.voter_count.filter(|_| reader.voters.is_empty())?;
    let controllers = described(reader).filter(|it| it.roles.value != Roles::Broker).count();
    let mut others = named.bootstrap.iter().filter(|host| !named.containers.contains(*host));
    let is_own = |host: &String| {
        let short = host.split('.').next().unwrap_or_default();
        LOCAL.contains(&&**host)
            || [host.as_str(), short].iter().any(|it| named.own_hosts.contains(*it))
    };
    // One address is enough to join a dynamic quorum.
    let is_part = others.any(|host| count > controllers || controllers < ENOUGH && !is_own(host));
    is_part.then_some((BOOTSTRAP, place))
}

/// Properties never run ZooKeeper, so its own files must list the servers that they name. For one
/// broker's file, the number of brokers is noted as unknown already.
fn outside_zookeepers(reader: &mut Reader) -> Option<(&'static str, Place)> {
    let named = &reader.named;
    let (hosts, place) = named.zookeepers.iter().min_by_key(|it| it.0.len())?;
    let (is_alone, place, brokers) = (hosts.len() == 1, *place, described(reader).count());
    if reader.has_all_nodes || brokers < 2 {
        return None;
    }
    if brokers < ENOUGH || !named.lists_zookeepers() {
        return Some((ZOOKEEPER, place));
    }
    let weak = named.ensembles.iter().find(|it| it.has_no_spare()).map(|it| it.place);
    weak.or(is_alone.then_some(place)).into_iter().for_each(|it| reader.note_zookeeper(it));
    None
}

impl Servers {
    /// Whether ZooKeeper's lists have every host that the nodes name, perhaps without its domain.
    pub(crate) fn lists_zookeepers(&self) -> bool {
        let is_short = |short: &str, long: &str| long.split('.').next() == Some(short);
        let is_listed = |host: &String| {
            let mut listed = self.ensembles.iter().flat_map(Ensemble::hosts);
            listed.any(|it| it == host || is_short(it, host) || is_short(host, it))
        };
        self.zookeepers.iter().flat_map(|it| &it.0).all(is_listed)
    }
}
