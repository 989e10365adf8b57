//! The cluster of a replay: its nodes, the partitions that fared worst, and their settings.
//! `import` writes the lines.

use crate::fact::Place;
use crate::history::Incident;
use crate::history::cluster::{MIN_ISR, UNCLEAN};
use crate::history::partitions::Partition;
use crate::history::states::State;
use highwater_import::{self as import, Client, ClientKind, Failure, Node, Origin, Roles, Setting};
use highwater_import::{Settings, Setup, Sourced, Topic};
use highwater_protocol::NodeId;
use highwater_scenario::ast::Ids;
use highwater_scenario::{compile, keys};
use highwater_words::Lang;
use std::collections::{BTreeMap, BTreeSet};

/// A replay is there to be read and changed, so it stays small.
const TOPICS_MAX: usize = 4;
const PARTITIONS_MAX: usize = 24;
/// In a larger cluster, it has only the brokers of its partitions.
const BROKERS_MAX: usize = 12;
const CONTROLLERS_MAX: usize = 9;

pub(crate) struct Stage<'a> {
    pub incident: &'a Incident,
    /// The script's lines up to its actions.
    pub text: String,
    /// In the order of the run's partitions.
    pub parts: Vec<Part<'a>>,
    /// The ids in the script, by the real ones. A combined node is in both.
    pub brokers: BTreeMap<u32, NodeId>,
    pub controllers: BTreeMap<u32, NodeId>,
}

pub(crate) struct Part<'a> {
    pub real: &'a Partition,
    /// In the script.
    pub name: String,
    /// Its first state that is known in full.
    pub first: &'a State,
    /// Its assignment at the start, in real ids.
    pub replicas: Vec<u32>,
}

impl<'a> Part<'a> {
    fn of(real: &'a Partition) -> Option<Part<'a>> {
        let first = real.states.iter().find(|state| state.whole().is_some())?;
        let mut replicas =
            first.replicas.clone().unwrap_or_else(|| real.brokers().into_iter().collect());
        replicas.retain(|id| !first.adding.contains(id));
        // A run starts with the first replica as the leader, and elects the first that is in sync.
        let in_sync = replicas.iter().position(|id| first.isr.iter().flatten().any(|it| it == id));
        let leader = replicas.iter().position(|id| Some(*id) == first.leader.node());
        if let Some((from, to)) = in_sync.zip(leader).filter(|(from, to)| from < to) {
            replicas[from..=to].rotate_right(1);
        }
        let is_usable = (1..=BROKERS_MAX).contains(&replicas.len());
        is_usable.then(|| Part { real, name: String::new(), first, replicas })
    }
}

impl<'a> Stage<'a> {
    /// Brokers as the script lists them: `1,3`.
    pub(crate) fn ids(&self, real: impl IntoIterator<Item = u32>) -> String {
        let each = real.into_iter().filter_map(|id| Some(self.brokers.get(&id)?.to_string()));
        each.collect::<Vec<_>>().join(",")
    }

    /// `None` if no partition's leader and ISR are known.
    pub(crate) fn of(incident: &'a Incident, lang: Lang) -> Option<Stage<'a>> {
        let mut topics = choose(incident);
        let (cluster, ids) = (&incident.cluster, incident.small_ids());
        let used: BTreeSet<u32> =
            topics.iter().flatten().flat_map(|it| it.real.brokers()).collect();
        let brokers = if cluster.brokers.len() <= BROKERS_MAX { &cluster.brokers } else { &used };
        let mut voters: Vec<u32> =
            cluster.controllers.iter().copied().take(CONTROLLERS_MAX).collect();
        voters.retain(|_| !cluster.has_zookeeper);
        let origin = Origin::Inferred(topics.first()?[0].first.place.into());
        let mut setup = cluster.setup.clone();
        setup.nodes = nodes(&mut setup, brokers, &voters, &ids, origin);
        setup.topics = topics.iter().map(|parts| topic(incident, parts, &ids)).collect();
        setup.clients = producers(&setup);
        setup.moves.clear();
        let script = import::script(&setup, Failure::None, lang).text;
        let schedule = compile(&script).plan?.schedule;
        for (parts, topic) in topics.iter_mut().zip(&schedule.topics) {
            for (index, part) in parts.iter_mut().enumerate() {
                part.name = format!("{}/{index}", topic.name);
            }
        }
        // The script's first controller is active at the start, so the one that was comes first.
        let active = incident.faults.first().and_then(|first| incident.controller_at(first.time));
        voters.sort_by_key(|id| (Some(*id) != active, ids[id]));
        let in_order = Ids::of(voters.iter().map(|id| ids[id].0));
        let reorder = |line: &str| match line.split_once("  #") {
            Some((words, source)) if words.starts_with("controllers ") && !words.contains('=') => {
                format!("controllers {in_order}  #{source}")
            }
            _ => line.to_owned(),
        };
        let lines = script.lines().skip(1).filter(|line| !line.starts_with("run ")).map(reorder);
        Some(Stage {
            incident,
            text: lines.collect::<Vec<_>>().join("\n").trim().to_owned(),
            parts: topics.into_iter().flatten().collect(),
            brokers: brokers.iter().map(|id| (*id, ids[id])).collect(),
            controllers: voters.into_iter().map(|id| (id, ids[&id])).collect(),
        })
    }
}

/// The partitions by topic. In a script, those of one topic have the same number of replicas.
fn choose(incident: &Incident) -> Vec<Vec<Part<'_>>> {
    let mut ranked = incident.ranked();
    ranked.sort_by_key(|it| it.topic.starts_with("__") && !it.loses_committed());
    let (mut topics, mut count) = (Vec::<Vec<Part>>::new(), 0);
    for part in ranked.into_iter().filter_map(Part::of) {
        let has_room = topics.len() < TOPICS_MAX;
        match topics.iter_mut().find(|parts| parts[0].real.topic == part.real.topic) {
            _ if count == PARTITIONS_MAX => break,
            Some(parts) if parts[0].replicas.len() == part.replicas.len() => parts.push(part),
            None if has_room => topics.push(vec![part]),
            _ => continue,
        }
        count += 1;
    }
    topics.iter_mut().for_each(|parts| parts.sort_by_key(|part| part.real.index));
    topics
}

/// The nodes with what the files say about them. Settings of a node without an id hold for all.
fn nodes(
    setup: &mut Setup,
    brokers: &BTreeSet<u32>,
    voters: &[u32],
    ids: &BTreeMap<u32, NodeId>,
    origin: Origin,
) -> Vec<Node> {
    // The others would only add warnings to the script.
    let simulated = |all: &Settings| {
        let mut kept = Settings::default();
        all.iter().filter(|it| keys::find(it.name).is_some()).for_each(|it| kept.set(it.clone()));
        kept
    };
    let (unnumbered, known): (Vec<Node>, Vec<Node>) =
        setup.nodes.drain(..).partition(|node| node.id.origin == Origin::Assumed);
    for setting in unnumbered.iter().flat_map(|node| node.settings.iter()) {
        setup.cluster.set(setting.clone());
    }
    setup.cluster = simulated(&setup.cluster);
    let node = |real: u32| {
        let value = match (brokers.contains(&real), voters.contains(&real)) {
            (true, true) => Roles::Both,
            (true, false) => Roles::Broker,
            (false, _) => Roles::Controller,
        };
        let known = known.iter().find(|node| node.id.value == real);
        let origin = known.map_or(origin, |node| node.origin);
        Node {
            id: Sourced { value: ids[&real].0.into(), origin },
            roles: Sourced { value, origin },
            origin,
            is_described: known.is_some_and(|node| node.is_described),
            variable_prefix: None,
            settings: known.map(|node| simulated(&node.settings)).unwrap_or_default(),
            down: None,
        }
    };
    let all: BTreeSet<u32> = brokers.iter().chain(voters).copied().collect();
    let mut nodes: Vec<Node> = all.into_iter().map(node).collect();
    nodes.sort_by_key(|node| node.id.value);
    nodes
}

fn topic(incident: &Incident, parts: &[Part], ids: &BTreeMap<u32, NodeId>) -> Topic {
    let name = &parts[0].real.topic;
    let origin = Origin::File(parts[0].first.place.into());
    let partition = |part: &Part| import::Partition {
        number: part.real.index.into(),
        place: part.first.place.into(),
        replicas: part.replicas.iter().map(|id| ids[id].0.into()).collect(),
        state: None,
    };
    let count = incident.partitions.iter().filter(|it| it.topic == *name).map(|it| it.index).max();
    Topic {
        // Scripts keep Kafka's own topics for their own use.
        name: name.strip_prefix("__").map_or(name.clone(), |rest| format!("internal_{rest}")),
        origin,
        partition_count: Sourced { value: u32::from(count.unwrap_or(0)) + 1, origin },
        replication_factor: Sourced { value: parts[0].replicas.len() as u32, origin },
        settings: topic_settings(incident, parts),
        partitions: parts.iter().map(partition).collect(),
    }
}

fn topic_settings(incident: &Incident, parts: &[Part]) -> Settings {
    let (cluster, name) = (&incident.cluster, &parts[0].real.topic);
    let listed = cluster.setup.topics.iter().find(|topic| topic.name == *name);
    let mut settings = listed.map(|topic| topic.settings.clone()).unwrap_or_default();
    let mut set =
        |name, value: String, origin| settings.set(Setting { name, value, origin, written: None });
    let read = |place: &Place| Origin::File((*place).into());
    let logged = cluster.topics.get(name);
    if let Some((_, count, place)) = logged.and_then(|it| it.min_isr.first()) {
        set(MIN_ISR, count.to_string(), read(place));
    }
    if let Some((allows, place)) = logged.and_then(|it| it.allows_unclean.as_ref()) {
        set(UNCLEAN, allows.to_string(), read(place));
    }
    let by_default = keys::find(UNCLEAN).map(|key| cluster.setup.kafka.value.default_of(key));
    let mut unclean = parts.iter().flat_map(|part| incident.unclean_elections(part.real));
    if let Some(state) =
        unclean.next().filter(|_| cluster.given(UNCLEAN).or(by_default) != Some("true"))
    {
        set(UNCLEAN, true.to_string(), Origin::Inferred(state.place.into()));
    }
    settings
}

/// One for each topic, since a follower falls behind only while there are writes. It has the
/// settings of any producer among the files.
fn producers(setup: &Setup) -> Vec<Client> {
    let is_given = |it: &&Client| it.kind == ClientKind::Producer && it.origin != Origin::Assumed;
    let given = || setup.clients.iter().filter(is_given);
    let mut assumed = Settings::default();
    let value = "all".to_owned();
    assumed.set(Setting { name: "acks", value, origin: Origin::Assumed, written: None });
    let producer = |topic: &Topic| {
        let is_its = |it: &&Client| it.topic.as_ref().is_some_and(|own| own.value == topic.name);
        let given = given().find(is_its).or(given().next());
        Client {
            kind: ClientKind::Producer,
            origin: given.map_or(Origin::Assumed, |client| client.origin),
            topic: Some(Sourced { value: topic.name.clone(), origin: Origin::Assumed }),
            settings: given.map_or(&assumed, |client| &client.settings).clone(),
        }
    };
    // No client writes to Kafka's own topics, but a partition without records shows little.
    let is_own = |topic: &Topic| topic.name.starts_with("__");
    let has_others = !setup.topics.iter().all(is_own);
    setup.topics.iter().filter(|topic| !has_others || !is_own(topic)).map(producer).collect()
}
