//! The ZooKeeper servers of nodes in containers: whether the files run them, how many, and whether
//! they know each other.

use super::{Kafka, Service};
use crate::ENOUGH;
use crate::formats::ensemble::Ensemble;
use crate::formats::server::{self, LOCAL, ZOOKEEPER};
use crate::reader::Reader;
use crate::setup::{Metadata, Place};
use crate::syntax::{find, shell};
use std::collections::BTreeSet;

/// The variables in which the images of ZooKeeper take all servers of their ensemble.
const ENSEMBLE: [&str; 2] = ["ZOO_SERVERS", "ZOOKEEPER_SERVERS"];
/// Those for a server's own id.
const IDS: [&str; 3] = ["ZOO_MY_ID", "ZOO_SERVER_ID", "ZOOKEEPER_SERVER_ID"];

/// Notes servers that the files don't run, or that one failure leaves the nodes without ZooKeeper.
pub(crate) fn check(services: &[Service], node: &Kafka, reader: &mut Reader) {
    if reader.metadata.is_none_or(|it| it.value != Metadata::ZooKeeper) {
        return;
    }
    let mut all: Vec<&Service> = services.iter().filter(|service| service.is_zookeeper()).collect();
    if all.iter().any(|it| it.namespace == node.service.namespace) {
        all.retain(|it| it.namespace == node.service.namespace);
    }
    let list = find(&node.start.entries, ZOOKEEPER);
    let hosts = list.map_or(Vec::new(), |it| server::hosts(&it.value));
    let is_named = |service: &&Service| hosts.iter().any(|host| service.hosts.contains(host));
    let counted = match all.iter().copied().find(is_named) {
        Some(only) if hosts.len() == 1 => vec![only],
        _ => all.clone(),
    };
    // A server can have any image.
    let is_other_server = |it: &&Service| is_named(it) && !it.is_zookeeper() && !it.is_node();
    let others = services.iter().filter(is_other_server);
    let servers = Vec::from_iter(counted.iter().copied().chain(others));
    let own = Vec::from_iter(servers.iter().flat_map(|it| lists(it)));
    reader.named.stray = stray(&servers, services, reader);
    reader.named.ensembles.extend(own.iter().cloned());
    let weak = reader.named.ensembles.iter().find(|it| it.has_no_spare());
    let weak = weak.filter(|_| !own.is_empty() || reader.named.lists_zookeepers());
    if let Some(1..=2) = copies(&servers) {
        reader.note_zookeeper(servers[0].place);
    } else if let Some(list) = weak {
        reader.note_zookeeper(list.place);
    }
    let Some(running) = copies(&all) else { return };
    // A server can have any image, so a container of its name counts too. So does the node's own.
    let has_container = |host: &str| {
        services.iter().any(|it| it.answers_to(host))
            || LOCAL.contains(&host) && !node.service.has_other_network
    };
    let is_other = |host: &&String| !all.iter().any(|it| it.answers_to(host));
    let of_other_images = hosts.iter().filter(|it| has_container(it)).filter(is_other).count();
    let Some(list) = list else { return };
    if hosts.len() > running + of_other_images && !hosts.iter().all(|host| has_container(host)) {
        // Without a server here, ZooKeeper's own files can show the rest.
        let brokers = reader.nodes.values().chain(&reader.unnumbered).filter(|it| it.is_described);
        if !servers.is_empty() || brokers.count() < ENOUGH || !reader.named.lists_zookeepers() {
            reader.named.outside = Some((ZOOKEEPER, list.place));
        }
    } else if servers.is_empty() && !reader.named.lists_zookeepers() {
        // It runs in the nodes' own containers, if anywhere.
        reader.named.stray = Some(list.place);
    }
    let is_wider = |it: &&Ensemble| it.hosts().count() > running && !it.hosts().all(has_container);
    if let Some(list) = own.iter().find(is_wider) {
        let is_set = |name: &&str| servers.iter().any(|it| find(&it.variables, name).is_some());
        let name = ENSEMBLE.into_iter().find(is_set).unwrap_or("zoo.cfg");
        reader.named.outside.get_or_insert((name, list.place));
    }
}

/// Those in a server's variables, and in the files that it mounts.
fn lists(server: &Service) -> Vec<Ensemble> {
    let variables = server.all_variables();
    let given = ENSEMBLE.iter().filter_map(|name| find(&variables, name));
    let given = given.map(|list| Ensemble::of_list(&list.value, list.place));
    let mounted = server.files.iter().filter_map(|it| Ensemble::of_file(&it.text, it.start));
    // Its script can add the list to a file without one.
    given.chain(mounted).filter(|it| !it.is_standalone()).collect()
}

/// A server that has no list, has another's id, or can't reach those in its list.
fn stray(servers: &[&Service], services: &[Service], reader: &Reader) -> Option<Place> {
    let mut ids = BTreeSet::new();
    let mut is_stray = |server: &Service| {
        let (own, variables) = (lists(server), server.all_variables());
        let id = IDS.iter().find_map(|name| find(&variables, name)?.value.parse::<u32>().ok());
        let mut of_files = reader.named.ensembles.iter().flat_map(Ensemble::hosts);
        let has_list = !own.is_empty()
            || of_files.any(|host| server.answers_to(host))
            || reader.named.lists_zookeepers()
            || writes_list(server);
        !has_list
            || id.is_some_and(|id| !ids.insert(id) || copies(&[server]) > Some(1))
            || id.is_some_and(|id| own.iter().any(|list| is_misplaced(server, id, list, services)))
            || own.iter().any(|list| is_cut_off(server, list, services))
    };
    servers.iter().find(|it| is_stray(it)).map(|it| it.place)
}

/// Whether a server's list lacks its id, or gives that id to another container.
fn is_misplaced(server: &Service, id: u32, list: &Ensemble, services: &[Service]) -> bool {
    list.host_of(id).is_none_or(|host| {
        !server.answers_to(host) && services.iter().any(|other| other.answers_to(host))
    })
}

/// The script in Kubernetes' image of ZooKeeper lists the first `--servers` pods of its set.
fn writes_list(server: &Service) -> bool {
    let calls = server.calls(&["start-zookeeper"]);
    let count = calls.iter().find_map(|call| shell::options(call, "--servers").pop());
    count.is_some_and(|it| it.value.parse().ok() == copies(&[server]))
}

/// Whether a list has hosts that lead to no other container on Compose's network.
fn is_cut_off(server: &Service, list: &Ensemble, services: &[Service]) -> bool {
    // Compose also calls a container `project-service-1`.
    let is_unknown = |host: &str| {
        let mut known = services.iter().flat_map(|it| &it.hosts);
        !host.contains(['.', ':', '$']) && !known.any(|it| host.contains(&it.to_lowercase()))
    };
    let (local, others): (Vec<_>, Vec<_>) = list.hosts().partition(|it| LOCAL.contains(it));
    server.namespace.is_none()
        && !server.has_other_network
        && (local.len() > 1 || others.into_iter().any(is_unknown))
}

/// `None` if a number isn't known.
fn copies(services: &[&Service]) -> Option<usize> {
    let of = |it: &&Service| it.replicas.as_ref().map_or(Some(1), |it| it.value.parse().ok());
    services.iter().map(of).try_fold(0_usize, |sum, own| sum.checked_add(own?))
}
