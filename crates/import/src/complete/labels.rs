//! Racks, groups and transactions have names that people choose, and some choose a host's.

use crate::allowed::LABELS;
use crate::reader::Reader;
use highwater_protocol::group::OFFSETS_TOPIC;
use std::collections::{BTreeMap, BTreeSet};

/// Enough to find a name for any of a few hundred partitions.
const TRIES_MAX: usize = 2_000;

/// Replaces each name that could be a host's by a numbered one. Equal names stay equal, and a
/// group stays in its listed partition of `__consumer_offsets`.
pub(crate) fn hide_hosts(reader: &mut Reader) {
    let Reader { hosts, nodes, cluster, clients, offsets, topics, .. } = reader;
    let listed = topics.iter().find(|it| it.name == OFFSETS_TOPIC && !it.partitions.is_empty());
    let partition = |name: &str| listed?.partition_of(name);
    let all = nodes.values_mut().map(|node| &mut node.settings);
    let all = all.chain(clients.iter_mut().map(|client| &mut client.settings)).chain([cluster]);
    let settings =
        all.flat_map(|settings| settings.iter_mut()).filter(|it| LABELS.contains(&it.name));
    let groups = offsets.iter_mut().filter_map(|offset| offset.group.as_mut());
    let labels: Vec<&mut String> =
        settings.map(|setting| &mut setting.value).chain(groups).collect();
    let taken: BTreeSet<String> = labels.iter().map(|label| (**label).clone()).collect();
    let mut numbers = 1u64..;
    let mut replace = |old: &str| {
        let mut free = numbers.by_ref().map(|number| format!("name-{number}"));
        let mut fitting = free.by_ref().take(TRIES_MAX).filter(|new| !taken.contains(new));
        let new = fitting.find(|new| partition(new) == partition(old));
        new.or_else(|| free.find(|new| !taken.contains(new))).unwrap_or_default()
    };
    let mut replaced = BTreeMap::new();
    for label in labels.into_iter().filter(|label| !is_plain(label, hosts)) {
        let new = replaced.entry(label.clone()).or_insert_with(|| replace(label));
        label.clone_from(new);
    }
}

/// Whether a name is one short word, without a dot and without the name of a known host.
fn is_plain(label: &str, hosts: &BTreeSet<String>) -> bool {
    let is_legal = |c: char| c.is_ascii_alphanumeric() || "-_".contains(c);
    if !(1..=40).contains(&label.len()) || !label.chars().all(is_legal) {
        return false;
    }
    let label = label.to_ascii_lowercase();
    let cuts = || label.match_indices(['-', '_']).map(|(at, _)| at);
    let has_host = |start: usize| {
        cuts().chain([label.len()]).any(|end| start < end && hosts.contains(&label[start..end]))
    };
    !cuts().map(|at| at + 1).chain([0]).any(has_host)
}
