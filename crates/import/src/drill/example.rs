//! A finding as a small script: one partition, the nodes that matter to it, and the failure.

use super::cluster::{Cluster, Placed};
use super::report::DrillCause as Cause;
use super::subject::{Role, Subject, server_setting};
use super::trials::{Key, Tally, Trial};
use crate::script::{self, Story};
use crate::setup::*;
use highwater_words::{Lang, texts};
use std::collections::BTreeSet;

/// The servers' settings that decide where and when something happens.
const KEPT: [&str; 4] = [
    "broker.rack",
    "broker.session.timeout.ms",
    "zookeeper.session.timeout.ms",
    "replica.lag.time.max.ms",
];

pub(crate) fn script(
    cluster: &Cluster,
    key: &Key,
    tally: &Tally,
    trial: &Trial,
    title: &str,
    lang: Lang,
) -> Option<String> {
    let partition = match key.cause {
        // The language refuses such a topic, as Kafka does.
        Cause::TooFewBrokers => return None,
        Cause::NoMajority => waiting_for_election(cluster, trial),
        _ => tally.witness.as_ref()?.2.clone(),
    };
    let subject = &cluster.subjects[partition.subject];
    // An only replica has no leader to lag behind. If it is out of sync, it is as good as down.
    let is_offline = |node: &usize| partition.replicas == [*node] && partition.isr.is_empty();
    let is_running = |node: &usize| !cluster.is_down_now(*node) && !is_offline(node);
    let out = partition.replicas.iter().copied().filter(|node| !partition.isr.contains(node));
    let lagging: Vec<usize> = out.filter(is_running).collect();
    let mut nodes: BTreeSet<usize> =
        partition.replicas.iter().chain(&tally.target).copied().collect();
    // Cutting a lagging node off would cut off its controller too.
    let has_voters = lagging.is_empty() || key.cause == Cause::NoMajority;
    nodes.extend(cluster.voters.iter().filter(|_| has_voters));
    // Clients need a broker that tells them what has happened.
    let stays = |node: &&usize| is_running(node) && !trial.nodes.contains(node);
    let staying = cluster.brokers.iter().filter(stays).copied();
    let staying = staying.min_by_key(|node| (!nodes.contains(node), lagging.contains(node)));
    nodes.extend(staying);
    let has_clients = subject.role != Role::Data && !tally.effect.loses && staying.is_some();
    let up = cluster.brokers.iter().filter(stays).filter(|it| !lagging.contains(it)).copied();
    let read_from =
        staying.filter(|_| has_clients).map_or(Vec::new(), |first| new_topic(cluster, first, up));
    nodes.extend(&read_from);
    let is_shown = |node: &&usize| nodes.contains(node);
    // The last member of an ISR is the last to go down.
    let stopped = nodes.iter().filter(|node| !is_running(node));
    let (last, down): (Vec<usize>, Vec<usize>) = stopped.partition(|it| partition.isr.contains(it));
    let mut failing: Vec<usize> =
        trial.nodes.iter().filter(is_shown).copied().filter(is_running).chain(last).collect();
    // Controllers alone stop nothing until an election is needed.
    let needs_more = key.cause == Cause::NoMajority && !failing.contains(&partition.replicas[0]);
    failing.extend(needs_more.then_some(partition.replicas[0]));
    let followers: Vec<usize> =
        partition.isr.iter().copied().filter(|it| !failing.contains(it)).collect();
    let (t, topic) = (texts(lang).drill, &subject.topic);
    let listed = topic.partitions.binary_search_by_key(&partition.number, |it| it.number).ok();
    let listed = listed.filter(|_| subject.unplaced == 0 && key.cause != Cause::NoMajority);
    let mut replicas = partition.replicas.clone();
    replicas.sort_by_key(|node| partition.leader.is_some_and(|leader| leader != *node));
    let story = Story {
        title,
        comment: match subject.role {
            _ if needs_more => Some(t.further_crash.to_owned()),
            Role::Data => {
                (partition.number > 0).then(|| t.is_partition(&partition.number.to_string()))
            }
            Role::Offsets if has_clients => Some(t.waits_for_coordinator.to_owned()),
            Role::Transactions if has_clients => None,
            _ => Some(t.stand_in.to_owned()),
        },
        topic: (&topic.name, topic.origin),
        replicas: (
            cluster.ids(&replicas),
            listed.map_or(Origin::Assumed, |at| Origin::File(topic.partitions[at].place)),
        ),
        settings: topic_settings(subject, key.cause),
        producer: producer(subject, key.cause),
        clients_use: cluster.ids(&read_from),
        lagging: cluster.ids(&lagging),
        down: cluster.ids(&down),
        behind: if key.cause == Cause::WeakAcks { cluster.ids(&followers) } else { Vec::new() },
        failing: cluster.ids(&failing),
        zookeeper_fails: false,
        target: cluster.ids(&tally.target),
    };
    Some(script::story(&small_setup(cluster, &nodes, has_voters), &story, lang))
}

/// As many replicas as a new topic gets, from a first broker on.
fn new_topic(cluster: &Cluster, first: usize, brokers: impl Iterator<Item = usize>) -> Vec<usize> {
    let factor = server_setting(cluster.setup, Role::Data.factor_setting()).number().unwrap_or(1);
    let others = brokers.filter(|broker| *broker != first);
    [first].into_iter().chain(others).take(factor.max(1) as usize).collect()
}

/// A leader's crash that a partition would get through if ZooKeeper were there.
pub(crate) fn without_zookeeper(cluster: &Cluster, lang: Lang) -> String {
    let (t, nodes) = (texts(lang).drill, &cluster.brokers[..cluster.brokers.len().min(3)]);
    let story = Story {
        title: t.zookeeper_down,
        comment: Some(t.further_crash.to_owned()),
        topic: ("events", Origin::Assumed),
        replicas: (cluster.ids(nodes), Origin::Assumed),
        settings: Vec::new(),
        producer: (vec![Setting::new("acks", "all", Origin::Assumed)], Origin::Assumed),
        clients_use: Vec::new(),
        lagging: Vec::new(),
        down: Vec::new(),
        behind: Vec::new(),
        failing: cluster.ids(&nodes[..1]),
        zookeeper_fails: true,
        target: Vec::new(),
    };
    script::story(&small_setup(cluster, &nodes.iter().copied().collect(), false), &story, lang)
}

fn topic_settings(subject: &Subject, cause: Cause) -> Vec<Setting> {
    // Nothing but the lost majority is to be in the way.
    let minimum = (cause != Cause::NoMajority).then_some(&subject.minimum);
    let is_set = subject.is_unclean() || subject.unclean.origin.place().is_some();
    minimum.into_iter().chain(is_set.then_some(&subject.unclean)).cloned().collect()
}

/// The weakest producer for a loss that it causes, and otherwise one that waits for all replicas.
fn producer(subject: &Subject, cause: Cause) -> (Vec<Setting>, Origin) {
    let weak =
        subject.weak.iter().filter_map(|client| Some((client, client.settings.get("acks")?)));
    match weak.min_by_key(|(_, acks)| &acks.value).filter(|_| cause == Cause::WeakAcks) {
        Some((client, acks)) => {
            let library = client.settings.get(CLIENT);
            (library.into_iter().chain([acks]).cloned().collect(), client.origin)
        }
        None => (vec![Setting::new("acks", "all", Origin::Assumed)], Origin::Assumed),
    }
}

/// A partition that would get through the trial if the controllers could elect a leader.
fn waiting_for_election(cluster: &Cluster, trial: &Trial) -> Placed {
    let fails = |node: &usize| trial.nodes.contains(node) || cluster.is_down_now(*node);
    let (failing, others): (Vec<usize>, Vec<usize>) =
        cluster.brokers.iter().partition(|it| fails(it));
    let replicas: Vec<usize> =
        failing.into_iter().take(1).chain(others.into_iter().take(2)).collect();
    let subject = cluster.subjects.iter().position(|it| it.role == Role::Data).unwrap_or(0);
    Placed { isr: replicas.clone(), ..cluster.settled(subject, 0, replicas) }
}

/// The cluster with only these nodes, and without topics or clients.
fn small_setup(cluster: &Cluster, nodes: &BTreeSet<usize>, has_voters: bool) -> Setup {
    let whole = cluster.setup;
    let kept = |settings: &Settings| {
        let mut settings = settings.clone();
        settings.retain(|setting| KEPT.contains(&setting.name));
        settings
    };
    let node = |index: &usize| {
        let node = cluster.node(*index);
        let roles = if has_voters { node.roles } else { node.roles.origin.of(Roles::Broker) };
        Node { roles, settings: kept(&node.settings), down: None, ..node.clone() }
    };
    Setup {
        files: whole.files.clone(),
        kafka: whole.kafka,
        metadata: whole.metadata,
        home: whole.home,
        voter_lists: Vec::new(),
        nodes: nodes.iter().map(node).collect(),
        cluster: kept(&whole.cluster),
        topics: Vec::new(),
        clients: Vec::new(),
        moves: Vec::new(),
        offsets: Vec::new(),
        notes: Vec::new(),
    }
}
