//! Whether a changed setup is safe to roll out on the cluster that the old one describes.

use super::changes::USUAL;
use super::cluster::{Cluster, Health, Placed};
use super::part;
use super::subject::{Role, Subject, is_weak, server_setting};
use crate::deployment::{self, Risk, Tool};
use crate::note::Problem;
use crate::setup::{Client, Origin, Settings, Setup, Topic};
use highwater_words::DrillTexts;
use std::collections::{BTreeMap, BTreeSet};

const ROLES: [Role; 3] = [Role::Data, Role::Offsets, Role::Transactions];

/// The risk of a difference between two setups that isn't on the list of safe edits. One line can
/// reach several tools, so this compares what was read, and not what an edit was meant for.
pub(crate) fn risk(old: &Setup, new: &Setup) -> Option<Risk> {
    let nodes = old.cluster.deployment();
    if nodes.fragile != new.cluster.deployment().fragile {
        return Some(Risk::Of(Tool::WithoutVolume));
    }
    let defaults = of_nodes(new).filter_map(|it| it.get(Role::Data.factor_setting()));
    let defaults: BTreeSet<Origin> = defaults.map(|it| it.origin).collect();
    let of_topic = |(old, new): (&Topic, &Topic)| {
        let (own, [from, to]) =
            (old.settings.deployment(), [old, new].map(|it| it.replication_factor));
        let is_default = defaults.contains(&to.origin) && !own.tools.contains(&Tool::MskTopic);
        let replicas = deployment::replicas(from.value as usize, to.value as usize);
        let replicas = (from.value != to.value && !is_default).then_some(replicas);
        changed(&old.settings, &new.settings).chain(replicas).find_map(|name| own.risk(name))
    };
    changed_on_nodes(old, new)
        .find_map(|name| nodes.risk(name))
        .or_else(|| old.topics.iter().zip(&new.topics).find_map(of_topic))
        .or_else(|| waits_for_listing(old, new).then_some(Risk::Acks))
}

/// Whether `new` lacks a weak producer of `old` whose topics may refuse `acks=all`. Lines move with
/// an edit, so producers are counted by their file and their topic.
fn waits_for_listing(old: &Setup, new: &Setup) -> bool {
    let key = |it: &Client| {
        (it.origin.place().map(|at| at.file), it.topic.as_ref().map(|topic| topic.value.clone()))
    };
    let count = |setup: &Setup, like: &Client| {
        setup.clients.iter().filter(|it| is_weak(it) && key(it) == key(like)).count()
    };
    let mut changed =
        old.clients.iter().filter(|it| is_weak(it) && count(new, it) < count(old, it));
    changed.any(|producer| !Cluster::of(old).takes_acks_all(producer))
}

fn of_nodes(setup: &Setup) -> impl Iterator<Item = &Settings> {
    [&setup.cluster].into_iter().chain(setup.nodes.iter().map(|node| &node.settings))
}

fn changed_on_nodes<'a>(old: &'a Setup, new: &'a Setup) -> impl Iterator<Item = &'static str> {
    of_nodes(old).zip(of_nodes(new)).flat_map(|(old, new)| changed(old, new))
}

/// The names of the settings that differ, or that only one side has.
fn changed<'a>(old: &'a Settings, new: &'a Settings) -> impl Iterator<Item = &'static str> {
    let value = |all: &'a Settings, name: &str| all.get(name).map(|it| &it.value);
    let names = old.iter().chain(new.iter()).map(|it| it.name);
    names.filter(move |name| value(old, name) != value(new, name))
}

/// Whether `new` has the same nodes and topics, and no partition fares worse under any failure that
/// a drill tries. That must hold for the topics that exist, which keep their replicas, and also
/// once they have the replicas that the files ask for.
pub(crate) fn is_safe(old: &Setup, new: &Setup) -> bool {
    let nodes = |setup: &Setup| {
        Vec::from_iter(setup.nodes.iter().map(|node| (node.id.value, node.roles.value)))
    };
    let topics = |setup: &Setup| Vec::from_iter(setup.topics.iter().map(|it| it.name.clone()));
    if nodes(old) != nodes(new) || topics(old) != topics(new) {
        return false;
    }
    let [mut before, mut existing, mut reassigned] = [old, new, new].map(Cluster::of);
    // Another setup with the same file may have the listing that this one lacks.
    let minimums = |it: &Cluster| {
        BTreeMap::from_iter(it.subjects.iter().map(|it| (name(it).to_owned(), it.minimum())))
    };
    let (from, to) = (minimums(&before), minimums(&existing));
    if !before.shows_all_topics() && from.iter().any(|(name, old)| to.get(name) > Some(old)) {
        return false;
    }
    keep_replicas(&mut existing, &before);
    if is_worse(&existing, &before) {
        return false;
    }
    before.reassign();
    reassigned.reassign();
    !is_worse(&reassigned, &before)
}

/// Whether `new` raises a broker's replication factor above the known number of brokers. In a part
/// of a cluster, so does a topic's.
pub(crate) fn needs_unknown_brokers(old: &Setup, new: &Setup) -> bool {
    let is_too_wide = |(from, to): (&Topic, &Topic)| {
        let factor = to.replication_factor.value;
        factor > from.replication_factor.value && may_lack_brokers(old, factor.into())
    };
    part::is_part(old) && old.topics.iter().zip(&new.topics).any(is_too_wide)
        || ROLES.into_iter().any(|role| {
            let factor = |setup| server_setting(setup, role.factor_setting()).number().unwrap_or(1);
            factor(new) > factor(old) && may_lack_brokers(old, factor(new))
        })
}

/// Whether the brokers are assumed, and none of their settings asks for this many replicas already.
fn may_lack_brokers(setup: &Setup, replicas: u64) -> bool {
    let shows_enough = |role: Role| {
        let factor = server_setting(setup, role.factor_setting());
        matches!(factor.origin, Origin::File(_)) && factor.number() >= Some(replicas)
    };
    let are_assumed = part::is_part(setup) && setup.brokers().any(|it| !it.is_described)
        || setup.has_note(|it| matches!(it, Problem::BrokersAssumed { .. } | Problem::NoCluster));
    are_assumed && !ROLES.into_iter().any(shows_enough)
}

/// The checks before a rollout that only the operator can make.
pub(crate) fn checks(
    old: &Setup,
    new: &Setup,
    adds_replicas: bool,
    t: &DrillTexts,
) -> Vec<&'static str> {
    let restarts_all = old.cluster.deployment().tools.contains(&Tool::Compose)
        && old.nodes.len() > 1
        && changed_on_nodes(old, new).next().is_some();
    let all = [
        (adds_replicas && may_lack_brokers(old, USUAL as u64), t.check_brokers),
        (restarts_all, t.one_node_at_a_time),
    ];
    all.into_iter().filter(|(applies, _)| *applies).map(|(_, text)| text).collect()
}

/// Without a listing, any topic that the old files could create may exist.
fn keep_replicas(cluster: &mut Cluster, before: &Cluster) {
    if before.shows_all_topics() {
        return;
    }
    let old = before.subjects.iter().filter(|subject| !subject.is_impossible);
    let factors: BTreeMap<_, _> = old.map(|it| (name(it), it.topic.replication_factor)).collect();
    for subject in cluster.subjects.iter_mut().filter(|subject| subject.unplaced > 0) {
        if let Some(factor) = factors.get(name(subject)) {
            subject.topic.to_mut().replication_factor = *factor;
        }
    }
}

fn name<'a>(subject: &'a Subject) -> &'a str {
    if subject.is_default() { "" } else { &subject.topic.name }
}

fn is_worse(after: &Cluster, before: &Cluster) -> bool {
    let before = outcomes(before);
    outcomes(after).iter().any(|(partition, new)| {
        before.get(partition).is_some_and(|old| {
            // A producer that now waits for `acks=all` stops where it could write before.
            let stops_more = new.weak_producers < old.weak_producers;
            let is_weakened = old.needs_follower && !new.needs_follower;
            let mut pairs = new.worst.into_iter().zip(old.worst);
            is_weakened && old.worst[0] == Health::Fine
                || pairs.any(|(new, old)| new > old || new == Health::NoWrites && stops_more)
        })
    })
}

struct Outcome {
    /// As the cluster is now, with any node down, and with any rack down.
    worst: [Health; 3],
    weak_producers: usize,
    /// Whether a write with `acks=all` must reach two replicas.
    needs_follower: bool,
}

/// By topic and partition. The partitions in unknown places have no number.
fn outcomes<'a>(cluster: &'a Cluster) -> BTreeMap<(&'a str, Option<u32>), Outcome> {
    let all_nodes = 0..cluster.on_node.len();
    let failures: [Vec<Vec<usize>>; 3] = [
        vec![Vec::new()],
        all_nodes.map(|node| vec![node]).collect(),
        cluster.racks.iter().map(|(_, nodes)| nodes.clone()).collect(),
    ];
    let mut all = BTreeMap::new();
    let start = |subject: &Subject, health| Outcome {
        worst: [health; 3],
        weak_producers: subject.weak.len(),
        needs_follower: subject.minimum() > 1 && subject.topic.replication_factor.value > 1,
    };
    for subject in cluster.subjects.iter().filter(|subject| subject.is_impossible) {
        all.insert((name(subject), None), start(subject, Health::NoLeader));
    }
    for (kind, failures) in failures.iter().enumerate() {
        for nodes in failures {
            let is_down = |node| cluster.is_down_now(node) || nodes.contains(&node);
            let mut count = |partition: &Placed, number| {
                let subject = &cluster.subjects[partition.subject];
                let own = all.entry((name(subject), number));
                let worst = &mut own.or_insert(start(subject, Health::Fine)).worst[kind];
                *worst = cluster.health(partition, &is_down).max(*worst);
            };
            let is_hit =
                |it: &&Placed| kind == 0 || it.replicas.iter().any(|it| nodes.contains(it));
            for partition in cluster.partitions.iter().filter(is_hit) {
                count(partition, Some(partition.number));
            }
            for partition in cluster.worst_partitions(&|node| is_down(node).into()) {
                count(&partition, None);
            }
        }
    }
    all
}
