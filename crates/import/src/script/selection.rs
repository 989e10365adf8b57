//! The part of a setup that a script shows, under ids and names that the language takes.

use crate::setup::{Client, MIN_ISR, Node, Partition, Setting, Setup, Topic, UNCLEAN};
use highwater_protocol::group::OFFSETS_TOPIC;
use std::collections::{BTreeMap, BTreeSet};

/// Up to these, a script has everything. The first two are lower than the language's limits, so
/// that the script can be read, and a search ends soon.
const PARTITIONS_MAX: usize = 300;
const REPLICAS_MAX: usize = 3_000;
const BROKERS_MAX: usize = 200;
const CONTROLLERS_MAX: usize = 9;
const CLIENTS_MAX: usize = 8;
/// In a reduced script, the partitions of a topic whose placement is unknown.
const UNPLACED_MAX: usize = 12;
/// The simulator's ids have 16 bits, and it needs some above the nodes' for the clients.
const ID_MAX: u32 = 60_000;

pub(crate) struct Selection<'a> {
    pub brokers: Vec<&'a Node>,
    pub controllers: Vec<&'a Node>,
    /// The first is what clients use that name no topic.
    pub parts: Vec<Part<'a>>,
    pub clients: Vec<&'a Client>,
    /// The first `group.id` of these clients.
    pub group: Option<&'a Setting>,
    /// The nodes' ids in the script, by their real ones.
    pub ids: BTreeMap<u32, u32>,
}

/// A topic of the script. A real one is split if its partitions differ in the number of replicas.
pub(crate) struct Part<'a> {
    pub name: String,
    pub topic: &'a Topic,
    pub count: usize,
    pub factor: usize,
    /// Empty if the placement is unknown.
    pub listed: Vec<&'a Partition>,
}

/// A listed partition, or a whole topic whose placement is unknown.
type Piece<'a> = (usize, Option<&'a Partition>);

impl<'a> Selection<'a> {
    pub(crate) fn of(setup: &'a Setup) -> Selection<'a> {
        let mut clients: Vec<&Client> = setup.clients.iter().collect();
        clients.sort_by_key(|client| client.kind as u8);
        clients.truncate(CLIENTS_MAX);
        let (mut pieces, unplaced_max) = choose(setup, &clients);
        let group = clients.iter().find_map(|client| client.settings.get("group.id"));
        group.into_iter().for_each(|group| keep_coordinators(setup, &group.value, &mut pieces));
        let used = pieces.iter().filter_map(|(_, listed)| *listed).flat_map(Partition::members);
        let mut used: BTreeSet<u32> = used.collect();
        for broker in setup.brokers() {
            if used.len() < BROKERS_MAX {
                used.insert(broker.id.value);
            }
        }
        let brokers: Vec<&Node> = used.iter().filter_map(|id| setup.node(*id)).collect();
        let controllers: Vec<&Node> = setup.controllers().take(CONTROLLERS_MAX).collect();
        let parts = parts(setup, &pieces, unplaced_max, brokers.len());
        let real: BTreeSet<u32> =
            brokers.iter().chain(&controllers).map(|it| it.id.value).collect();
        let mut free = (1..).filter(|id| !real.contains(id));
        let small = |id: &u32| (*id, if *id <= ID_MAX { *id } else { free.next().unwrap_or(0) });
        let ids: BTreeMap<u32, u32> = real.iter().map(small).collect();
        Selection { brokers, controllers, parts, clients, group, ids }
    }

    pub(crate) fn id(&self, node: &Node) -> u32 {
        self.ids[&node.id.value]
    }

    /// Whether a part is `__consumer_offsets` in a script with groups.
    pub(crate) fn holds_groups(&self, part: &Part) -> bool {
        self.group.is_some() && part.name == OFFSETS_TOPIC
    }

    /// The part that a client writes to or reads from.
    pub(crate) fn part_of(&self, client: &Client) -> &Part<'a> {
        let is_named =
            |part: &&Part| client.topic.as_ref().is_some_and(|it| it.value == part.topic.name);
        self.parts.iter().find(is_named).unwrap_or(&self.parts[0])
    }
}

#[derive(Default)]
struct Chosen<'a> {
    pieces: BTreeMap<(usize, u32), Piece<'a>>,
    partitions: usize,
    replicas: usize,
    brokers: BTreeSet<u32>,
}

impl<'a> Chosen<'a> {
    /// False if the script has no room for it.
    fn add(&mut self, piece: Piece<'a>, topic: &Topic, unplaced_max: usize) -> bool {
        let members = piece.1.map(Partition::members).unwrap_or_default();
        let (count, factor) = match piece.1 {
            Some(_) => (1, members.len()),
            None => (unplaced(topic, unplaced_max), topic.replication_factor.value as usize),
        };
        let replicas = count * factor.min(BROKERS_MAX);
        let new = members.iter().filter(|id| !self.brokers.contains(id)).count();
        let fits = self.partitions + count <= PARTITIONS_MAX
            && self.replicas + replicas <= REPLICAS_MAX
            && self.brokers.len() + new <= BROKERS_MAX;
        if fits {
            self.pieces.insert((piece.0, piece.1.map_or(0, |listed| listed.number)), piece);
            (self.partitions, self.replicas) = (self.partitions + count, self.replicas + replicas);
            self.brokers.extend(members);
        }
        fits
    }
}

fn unplaced(topic: &Topic, most: usize) -> usize {
    (topic.partition_count.value as usize).min(most)
}

/// All pieces if they fit. Otherwise one of each shape, and one on each broker. Also returns how
/// many partitions a topic without a placement may have.
fn choose<'a>(setup: &'a Setup, clients: &[&Client]) -> (Vec<Piece<'a>>, usize) {
    let pieces = || {
        setup.topics.iter().enumerate().flat_map(|(index, topic)| {
            let whole = topic.partitions.is_empty().then_some((index, None));
            topic.partitions.iter().map(move |listed| (index, Some(listed))).chain(whole)
        })
    };
    let mut all = Chosen::default();
    if pieces().all(|piece| all.add(piece, &setup.topics[piece.0], PARTITIONS_MAX + 1)) {
        return (all.pieces.into_values().collect(), PARTITIONS_MAX);
    }
    let moved: BTreeSet<(&str, u32)> =
        setup.moves.iter().map(|it| (&*it.topic, it.partition)).collect();
    let (mut chosen, mut shapes) = (Chosen::default(), BTreeSet::new());
    for piece in pieces() {
        let topic = &setup.topics[piece.0];
        let is_used =
            |client: &&Client| client.topic.as_ref().is_some_and(|it| it.value == topic.name);
        let name =
            (clients.iter().any(is_used) || topic.name.starts_with("__")).then_some(&topic.name);
        let moves = piece.1.is_some_and(|listed| moved.contains(&(&topic.name, listed.number)));
        if shapes.insert((name, moves, shape(setup, topic, piece.1))) {
            chosen.add(piece, topic, UNPLACED_MAX);
        }
    }
    for piece in pieces() {
        let is_new =
            |listed: &Partition| listed.members().iter().any(|id| !chosen.brokers.contains(id));
        if piece.1.is_some_and(is_new) {
            chosen.add(piece, &setup.topics[piece.0], UNPLACED_MAX);
        }
    }
    (chosen.pieces.into_values().collect(), UNPLACED_MAX)
}

/// A group's name says which partition of `__consumer_offsets` it needs, so these can't be numbered
/// anew. A script has all of them, or else the one of `group`, which then stands for all.
fn keep_coordinators<'a>(setup: &'a Setup, group: &str, pieces: &mut Vec<Piece<'a>>) {
    let Some(index) = setup.topics.iter().position(|it| it.name == OFFSETS_TOPIC) else { return };
    let (topic, own) = (&setup.topics[index], || pieces.iter().filter(|piece| piece.0 == index));
    let factors: BTreeSet<usize> = own().filter_map(|it| Some(it.1?.members().len())).collect();
    let is_whole = factors.len() == 1 && own().count() == topic.partition_count.value as usize;
    let Some(first) = topic.partitions.first() else { return };
    if is_whole && setup.groups().any(|other| other != group) {
        return;
    }
    let is_groups = |listed: &&Partition| Some(listed.number) == topic.partition_of(group);
    pieces.retain(|piece| piece.0 != index);
    pieces.push((index, Some(topic.partitions.iter().find(is_groups).unwrap_or(first))));
}

/// What decides how a partition takes a failure.
fn shape<'a>(setup: &'a Setup, topic: &'a Topic, listed: Option<&Partition>) -> impl Ord + use<'a> {
    let value = |setting: &'a Setting| &setting.value;
    let settings = [MIN_ISR, UNCLEAN].map(|name| topic.settings.get(name).map(value));
    let members = listed.map(Partition::members);
    let nodes = members.iter().flatten().filter_map(|id| setup.node(*id));
    let racks: BTreeSet<_> =
        nodes.map(|node| node.settings.get("broker.rack").map(value)).collect();
    let factor = members.as_ref().map_or(topic.replication_factor.value as usize, Vec::len);
    let state = listed.and_then(|listed| listed.state.as_ref());
    (settings, factor, racks.len(), state.map(|state| (state.isr.len(), state.leader.is_some())))
}

fn parts<'a>(setup: &'a Setup, pieces: &[Piece<'a>], most: usize, brokers: usize) -> Vec<Part<'a>> {
    let mut parts: Vec<Part> = Vec::new();
    for of_topic in pieces.chunk_by(|a, b| a.0 == b.0) {
        let topic = &setup.topics[of_topic[0].0];
        let mut by_factor: BTreeMap<usize, Vec<&Partition>> = BTreeMap::new();
        for listed in of_topic.iter().filter_map(|piece| piece.1) {
            by_factor.entry(listed.members().len()).or_default().push(listed);
        }
        if by_factor.is_empty() {
            let factor = (topic.replication_factor.value as usize).min(brokers);
            let (name, count) = (topic.name.clone(), unplaced(topic, most));
            parts.push(Part { name, topic, count, factor, listed: Vec::new() });
        }
        for (index, (factor, listed)) in by_factor.into_iter().enumerate() {
            let is_free = |name: &String| {
                setup.topics.iter().all(|it| it.name != *name)
                    && parts.iter().all(|it| it.name != *name)
            };
            let others =
                || (2..).map(|number| format!("{:.240}-{number}", topic.name)).find(is_free);
            let name = if index == 0 { topic.name.clone() } else { others().unwrap_or_default() };
            parts.push(Part { name, topic, count: listed.len(), factor, listed });
        }
    }
    // The topic that takes a failure worst comes first.
    let weakness = |part: &Part| {
        let state = part.listed.iter().filter_map(|listed| listed.state.as_ref());
        (part.topic.is_internal(), state.map(|state| state.isr.len()).min().unwrap_or(part.factor))
    };
    if let Some(weakest) = (0..parts.len()).min_by_key(|index| weakness(&parts[*index])) {
        parts[..=weakest].rotate_right(1);
    }
    parts
}
