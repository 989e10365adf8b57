//! The ZooKeeper servers of nodes in containers: whether the files run them, and how many.

use super::{Kafka, Service};
use crate::formats::ensemble;
use crate::formats::server::{self, LOCAL, ZOOKEEPER};
use crate::reader::Reader;
use crate::setup::Metadata;
use crate::syntax::find;

/// The variables in which the images of ZooKeeper take all servers of their ensemble.
const ENSEMBLE: [&str; 2] = ["ZOO_SERVERS", "ZOOKEEPER_SERVERS"];

/// Notes servers that the files don't run, or that one failure leaves the nodes without ZooKeeper.
pub fn check(services: &[Service], node: &Kafka, reader: &mut Reader) {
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
    let mut lists = counted.iter().flat_map(|it| ENSEMBLE.map(|name| find(&it.variables, name)));
    if let Some(1..=2) = copies(&counted) {
        reader.note_zookeeper(counted[0].place);
    } else if let Some(list) =
        lists.find_map(|it| it.filter(|it| ensemble::has_no_spare(&it.value)))
    {
        reader.note_zookeeper(list.place);
    }
    let Some(running) = copies(&all) else { return };
    // A server can have any image, so a container of its name counts too. So does the node's own.
    let has_container = |host: &&String| {
        services.iter().any(|it| it.answers_to(host))
            || LOCAL.contains(&host.as_str()) && !node.service.has_other_network
    };
    let is_other = |host: &&String| !all.iter().any(|it| it.answers_to(host));
    let of_other_images = hosts.iter().filter(has_container).filter(is_other).count();
    if let Some(list) = list
        && hosts.len() > running + of_other_images
        && !hosts.iter().all(|host| has_container(&host))
    {
        reader.named.outside = Some((ZOOKEEPER, list.place));
    }
    for (service, name) in counted.iter().flat_map(|it| ENSEMBLE.map(|name| (it, name))) {
        let Some(list) = find(&service.variables, name) else { continue };
        let members = ensemble::hosts(&list.value);
        if members.len() > running && !members.iter().all(|host| has_container(&host)) {
            reader.named.outside.get_or_insert((name, list.place));
        }
    }
}

/// `None` if a number isn't known.
fn copies(services: &[&Service]) -> Option<usize> {
    let of = |it: &&Service| it.replicas.as_ref().map_or(Some(1), |it| it.value.parse().ok());
    services.iter().map(of).try_fold(0_usize, |sum, own| sum.checked_add(own?))
}
