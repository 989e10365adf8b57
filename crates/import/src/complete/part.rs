//! Whether the files show only a part of a cluster: they name voters or ZooKeeper servers that they
//! don't run.
//!
//! Servers are counted, and voters are matched by their ids. So it doesn't matter under which name
//! or address the nodes of a whole cluster reach each other.

use crate::ENOUGH;
use crate::formats::server::{BOOTSTRAP, LOCAL, VOTERS, ZOOKEEPER};
use crate::note::Problem;
use crate::reader::Reader;
use crate::setup::{Metadata, Node, Origin, Place, Roles, Topic};
use std::collections::{BTreeMap, BTreeSet};

/// The servers that the nodes name, and those that the files run. Hosts are in lower case.
#[derive(Default)]
pub struct Servers {
    /// The host of each id in `controller.quorum.voters`.
    pub voters: BTreeMap<u32, String>,
    /// The host of each address in `controller.quorum.bootstrap.servers`.
    pub bootstrap: Vec<String>,
    /// The number of addresses in `zookeeper.connect`.
    pub zookeepers: Option<(usize, Place)>,
    /// The hosts in the nodes' listeners, and the names of their Services.
    pub own_hosts: BTreeSet<String>,
    /// The hosts that only these files can start, whether or not they do.
    pub containers: BTreeSet<String>,
    /// A setting whose servers a reader has looked for, and not found.
    pub outside: Option<(&'static str, Place)>,
}

/// Notes a part of a cluster, unless a listing shows the rest. The nodes have their ids by now.
pub fn check(reader: &mut Reader) {
    let is_kraft = reader.metadata.is_some_and(|it| it.value == Metadata::KRaft);
    let found = match reader.metadata {
        Some(_) if is_kraft => outside_controllers(reader),
        Some(_) => outside_zookeepers(reader),
        None => None,
    };
    let Some((name, place)) = reader.named.outside.or(found) else { return };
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
        reader.note(place, Problem::PartOfCluster { name });
    }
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

/// Properties never run ZooKeeper. They count as whole with three brokers that name three servers.
/// For one broker's file, the number of brokers is noted as unknown already.
fn outside_zookeepers(reader: &Reader) -> Option<(&'static str, Place)> {
    let (count, place) = reader.named.zookeepers.filter(|_| !reader.has_all_nodes)?;
    let brokers = described(reader).count();
    (brokers > 1 && brokers.min(count) < ENOUGH).then_some((ZOOKEEPER, place))
}
