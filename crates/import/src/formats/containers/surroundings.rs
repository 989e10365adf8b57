//! Whether the nodes' settings fit their containers: the voters' names, and the data's volume.

use super::{Kafka, Service, Volume};
use crate::formats::image::Defaults;
use crate::formats::server::{self, VOTERS};
use crate::note::Problem;
use crate::paths;
use crate::reader::Reader;
use crate::syntax::{Entry, find};
use std::collections::BTreeSet;

/// Records the names that lead to the nodes' containers, also to those that aren't started.
pub(crate) fn add_hosts(nodes: &[Kafka], reader: &mut Reader) {
    let named = &mut reader.named;
    for service in nodes.iter().map(|node| node.service) {
        let own = service.hosts.iter().map(|host| host.to_ascii_lowercase());
        if service.namespace.is_none() {
            named.containers.extend(own);
            continue;
        }
        named.own_hosts.extend(own.flat_map(|it| Vec::from_iter(it.split('.').map(str::to_owned))));
        named.own_hosts.insert(format!("{}-0", service.name));
        // A pod that does run here can have a namesake in another Kubernetes cluster.
        let copies = service.replicas.as_ref().map_or(Some(1), |it| it.value.parse::<u32>().ok());
        let is_scaled_away = |host: &&String| {
            service.pod_number(host).zip(copies).is_some_and(|(number, all)| number >= all)
        };
        let all = named.voters.values().chain(&named.bootstrap);
        named.containers.extend(all.filter(is_scaled_away).cloned());
    }
}

/// Notes the voters of a cluster whose address doesn't lead to their node.
pub(crate) fn check_voters(nodes: &[Kafka], services: &[Service], reader: &mut Reader) {
    let hosts = || services.iter().flat_map(|service| &service.hosts);
    for node in nodes.iter().filter(|node| !node.service.has_other_network) {
        let Some(list) = find(&node.start.entries, VOTERS) else { continue };
        let voters: Vec<_> =
            server::list(&list.value).filter_map(|it| it.split_once('@')).collect();
        let is_unknown = |(id, address): &&(&str, &str)| {
            let host = address.split(':').next().unwrap_or_default().to_ascii_lowercase();
            if node.service.namespace.is_some() {
                let hosts: Vec<&String> = hosts().collect();
                return is_no_pod(&host, node, &hosts)
                    || voters.len() > 1 && misses_pod(&host, node.service, &hosts);
            }
            // Compose also calls a container `project-service-1`.
            let is_named = |own: &String| {
                let (own, host) = (own.to_ascii_lowercase(), &host);
                own == *host
                    || ['-', '_'].iter().any(|it| host.ends_with(&format!("{it}{own}{it}1")))
                    || own.contains('$')
            };
            // A voter that no service runs counts as down.
            let has_id = |it: &&Kafka| it.id().is_some_and(|own| own.to_string() == *id);
            let Some(voter) = nodes.iter().find(has_id) else { return false };
            let has_host = |it: &Kafka| it.service.hosts.contains(&host);
            match &*host {
                "localhost" | "127.0.0.1" => voters.len() > 1 && node.id() != id.parse().ok(),
                _ if has_host(voter) => has_other_port(voter, address) || is_cut_off(voter, nodes),
                _ if nodes.iter().any(has_host) => {
                    !voter.service.has_other_network && !voter.service.hosts.iter().any(is_named)
                }
                _ => !host.is_empty() && !host.contains(['.', '[']) && !hosts().any(is_named),
            }
        };
        let count = voters.iter().filter(is_unknown).count();
        if count > 0 && !list.is_unresolved() {
            return reader.note(list.place, Problem::UnknownVoters { count, all: voters.len() });
        }
    }
}

/// Whether it is certain that a voter's controller doesn't listen at the port of its address.
fn has_other_port(voter: &Kafka, address: &str) -> bool {
    let port = |address: &str| address.rsplit(':').next()?.parse::<u16>().ok();
    let known = |key| find(&voter.start.entries, key).filter(|it| !it.is_unresolved());
    let Some((all, names)) = known("listeners").zip(known("controller.listener.names")) else {
        return false;
    };
    let is_own = |it: &&str| server::list(&names.value).any(|name| it.starts_with(name));
    let ports: Vec<u16> = server::list(&all.value).filter(is_own).filter_map(port).collect();
    !is_open(voter)
        && !voter.service.runs("sed ")
        && !ports.is_empty()
        && port(address).is_some_and(|it| !ports.contains(&it))
}

/// Whether a voter shares a network with no other node. Two files can have two names for one.
fn is_cut_off(voter: &Kafka, nodes: &[Kafka]) -> bool {
    let own = voter.service;
    let may_reach = |other: &Service| {
        other.has_other_network
            || other.place.file != own.place.file
            || other.networks.iter().any(|it| own.networks.contains(it) || it.contains('$'))
    };
    nodes.len() > 1
        && !own.has_other_network
        && nodes.iter().filter(|it| may_reach(it.service)).count() == 1
}

/// Whether a host names a pod of this StatefulSet, but not with its Service and its namespace.
fn misses_pod(host: &str, set: &Service, hosts: &[&String]) -> bool {
    let [pod, rest @ ..] = &host.split('.').collect::<Vec<_>>()[..] else { return false };
    let Some((_, own)) = set.hosts.iter().find_map(|it| it.split_once('.')) else { return false };
    let is_own = |(name, number): (&str, &str)| name == set.name && number.parse::<u32>().is_ok();
    // A manifest without a namespace can be applied to any.
    let given = set.namespace.as_deref().filter(|it| *it != "default" && !it.contains(['$', '{']));
    pod.rsplit_once('-').is_some_and(is_own)
        && !hosts.iter().any(|it| it == pod || it.contains(['$', '{']))
        && match rest {
            [] => true,
            [service] => ![own, "local", "internal", "lan"].contains(service),
            [_, namespace, "svc", ..] => given.is_some_and(|it| it != *namespace),
            _ => false,
        }
}

/// Whether a host has the form `pod.service` of a StatefulSet's pod, but no StatefulSet has it.
/// Only a controller's own list is checked: other nodes may name pods of another folder.
fn is_no_pod(host: &str, node: &Kafka, hosts: &[&String]) -> bool {
    let [pod, service, rest @ ..] = &host.split('.').collect::<Vec<_>>()[..] else { return false };
    let Some((_, own)) = node.service.hosts.iter().find_map(|it| it.split_once('.')) else {
        return false;
    };
    let set = pod.rsplit_once('-').map_or(*pod, |(set, _)| set);
    let is_pods = rest.get(1) == Some(&"svc") || rest.is_empty() && *service == own;
    let roles = find(&node.start.entries, "process.roles");
    is_pods
        && roles.is_some_and(|it| it.value.contains("controller"))
        && !hosts.iter().any(|it| **it == format!("{set}.{service}") || it.contains(['$', '{']))
}

pub(crate) fn check_cluster_ids(nodes: &[Kafka], reader: &mut Reader) {
    const NAMES: [&str; 3] = ["KAFKA_KRAFT_CLUSTER_ID", "CLUSTER_ID", "KAFKA_CLUSTER_ID"];
    let id = |node: &Kafka| {
        find(&node.start.entries, "process.roles")?;
        let variables = node.service.all_variables();
        let id = NAMES.iter().find_map(|name| find(&variables, name))?;
        Some(id.with_value(id.value.trim_matches(['"', '\''])))
    };
    let ids: Vec<Entry> = nodes.iter().filter_map(id).filter(|it| !it.is_unresolved()).collect();
    if let Some(other) = ids.iter().find(|it| it.value != ids[0].value) {
        reader.note(other.place, Problem::OtherClusterId);
    }
}

/// Whether a node can have settings that weren't read.
fn is_open(Kafka { service, start, .. }: &Kafka) -> bool {
    start.unknown.is_some()
        || !service.missing_files.is_empty()
        || service.missing_properties.is_some()
}

/// The folders that a node is known to write its data to, as values.
fn data_folders(node: &Kafka) -> Vec<Entry> {
    let Kafka { service, start, .. } = node;
    if is_open(node) || service.runs("ln -s") || service.runs("sed ") && service.runs("log.dir") {
        return Vec::new();
    }
    let volume = service.volumes.iter().find(|it| it.lasts && is_for_data(it));
    let of_image = Entry::new("", node.image.data, volume.map_or(service.place, |it| it.place));
    let data = match find(&start.entries, "log.dirs").or(find(&start.entries, "log.dir")) {
        None if node.tag.is_none() || start.is_direct || start.file.is_some() => None,
        None if start.defaults == Defaults::SingleNode => None,
        given => given.or(Some(&of_image)),
    };
    let lists = data.into_iter().chain(find(&start.entries, "metadata.log.dir"));
    lists
        .flat_map(|list| server::list(&list.value).map(|it| list.with_value(&paths::normal(it))))
        .collect()
}

/// Whether all of a node's data is known to outlast its container.
pub(crate) fn keeps_data(node: &Kafka) -> bool {
    let folders = data_folders(node);
    !folders.is_empty() && folders.iter().all(|folder| node.service.keeps(&folder.value))
}

/// Notes data in a volume that a node can't write, shares with another node, or deletes.
pub(crate) fn check_volumes(nodes: &[Kafka], reader: &mut Reader) {
    let mut taken = BTreeSet::new();
    for node in nodes {
        let folders: BTreeSet<String> = data_folders(node).into_iter().map(|it| it.value).collect();
        for folder in folders.iter().filter(|it| !it.contains(['$', '{'])) {
            let holds = |path: &str| path.starts_with('/') && paths::is_within(folder, path);
            let around = node.service.volumes.iter().filter(|it| it.lasts && holds(&it.path));
            let Some(volume) = around.max_by_key(|it| it.path.len()) else { continue };
            let source = volume.source.as_ref().filter(|it| !it.contains(['$', '{']));
            let on_host = source.map(|it| format!("{it}{}", &folder[volume.path.len()..]));
            if volume.is_read_only
                || on_host.is_some_and(|it| !taken.insert((volume.place.file, it)))
            {
                reader.note(volume.place, Problem::UnusableVolume);
            }
            let removed = node.service.calls(&["rm"]).concat();
            if let Some(word) =
                removed.iter().find(|it| holds(it.text.trim_end_matches(['/', '*'])))
            {
                reader.note(word.place, Problem::RemovesData);
            }
        }
    }
}

/// Notes a node that keeps its data in memory, or has a volume for it and writes it elsewhere.
pub(crate) fn check_data(node: &Kafka, reader: &mut Reader) {
    let service = node.service;
    let lasting = || service.volumes.iter().filter(|volume| volume.lasts);
    let has_volume = service.has_unused_claim || lasting().any(is_for_data);
    let is_outside = |folder: &str| {
        // Only the part before a variable is known.
        let known = folder.split_once(['$', '{']).map(|(start, _)| start);
        let holds = |it: &Volume| {
            paths::is_within(folder, &it.path)
                || it.path.contains('$')
                || known.is_some_and(|start| it.path.starts_with(start))
        };
        // Bitnami's image links its own folder to the volume.
        folder.starts_with('/')
            && !folder.starts_with("/opt/bitnami/kafka/data")
            && (has_volume || service.in_memory.iter().any(|it| paths::is_within(folder, it)))
            && !lasting().any(holds)
    };
    if let Some(folder) = data_folders(node).iter().find(|it| is_outside(&it.value)) {
        reader.note(folder.place, Problem::OutsideVolume);
    }
}

/// By its path. Others hold settings, keys, or the logs that people read.
fn is_for_data(volume: &Volume) -> bool {
    let name = paths::base(&volume.path);
    let is_other = ["/etc/", "/var/log/"].iter().any(|it| volume.path.starts_with(it));
    let is_data = name.contains("data")
        || ["stor", "disk", "persist", "vol"].iter().any(|it| name.starts_with(it))
        || name.ends_with("-logs")
        || ["kafka", "bitnami"].contains(&name);
    is_data && !is_other && !name.contains('.')
}
