//! A setup in the form in which it is counted, and the rule for one partition.
//!
//! Nodes are named by their index in [`Setup::nodes`].

use super::subject::{self, Role, Subject};
use crate::note::Problem;
use crate::setup::{Client, Format, Node, Notation, Partition, Roles, Setup};
use highwater_protocol::config::Features;
use std::collections::BTreeMap;

/// Says whether a node is down.
pub(crate) type Down<'a> = &'a dyn Fn(usize) -> bool;

/// How a partition is doing once the failover is over, from good to bad.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) enum Health {
    Fine,
    /// It has a leader, but no write with `acks=all` succeeds.
    NoWrites,
    NoLeader,
    /// A replica that was out of sync has become its leader.
    Unclean,
}

#[derive(Clone, Debug)]
pub(crate) struct Placed {
    /// An index into [`Cluster::subjects`].
    pub subject: usize,
    pub number: u32,
    pub replicas: Vec<usize>,
    pub isr: Vec<usize>,
    pub elr: Vec<usize>,
    pub leader: Option<usize>,
}

pub(crate) struct Cluster<'a> {
    pub setup: &'a Setup,
    pub features: Features,
    pub brokers: Vec<usize>,
    /// Empty if the files don't name the controllers.
    pub voters: Vec<usize>,
    /// Each rack's name and nodes.
    pub racks: Vec<(&'a str, Vec<usize>)>,
    /// For each node, an index into `racks`.
    pub rack_of: Vec<Option<usize>>,
    pub subjects: Vec<Subject<'a>>,
    /// The subjects that have partitions in unknown places.
    pub unplaced: Vec<usize>,
    /// In the order of their subjects and numbers.
    pub partitions: Vec<Placed>,
    /// For each node, the partitions that have a replica on it.
    pub on_node: Vec<Vec<usize>>,
}

impl<'a> Cluster<'a> {
    pub(crate) fn of(setup: &'a Setup) -> Cluster<'a> {
        let those = |not: Roles| -> Vec<usize> {
            (0..setup.nodes.len()).filter(|at| setup.nodes[*at].roles.value != not).collect()
        };
        let mut racks: BTreeMap<&str, Vec<usize>> = BTreeMap::new();
        for (index, node) in setup.nodes.iter().enumerate() {
            if let Some(rack) = setup.setting(node, "broker.rack") {
                racks.entry(&rack.value).or_default().push(index);
            }
        }
        let mut rack_of = vec![None; setup.nodes.len()];
        for (rack, nodes) in racks.values().enumerate() {
            nodes.iter().for_each(|node| rack_of[*node] = Some(rack));
        }
        let subjects = subject::all(setup);
        let is_unplaced = |at: &usize| subjects[*at].unplaced > 0 && !subjects[*at].is_impossible;
        let mut cluster = Cluster {
            setup,
            features: setup.kafka.value.features(),
            brokers: those(Roles::Controller),
            voters: those(Roles::Broker),
            racks: racks.into_iter().collect(),
            rack_of,
            unplaced: (0..subjects.len()).filter(is_unplaced).collect(),
            subjects,
            partitions: Vec::new(),
            on_node: Vec::new(),
        };
        let of_subject = |(subject, topic): (usize, &'a crate::Topic)| {
            topic.partitions.iter().map(move |listed| (subject, listed))
        };
        let listed = setup.topics.iter().enumerate().flat_map(of_subject);
        cluster.partitions = listed.map(|(subject, it)| cluster.listed(subject, it)).collect();
        cluster.index_partitions();
        cluster
    }

    /// Whether the files show the replicas of every topic that exists. A listing of all topics has
    /// `__consumer_offsets`, and a script starts a new cluster.
    pub(crate) fn shows_all_topics(&self) -> bool {
        let mut offsets = self.subjects.iter().filter(|subject| subject.role == Role::Offsets);
        self.is_script()
            || offsets.any(|it| it.topic.is_listed())
                && !self.setup.has_note(|it| matches!(it, Problem::CutShort { .. }))
    }

    pub(crate) fn is_script(&self) -> bool {
        self.setup.home.is_some_and(|home| home.notation == Notation::Script)
    }

    /// Whether a listing shows that a weak producer's topics would take its writes with `acks=all`,
    /// also with a follower down. A minimum that no listing shows may be 2.
    pub(crate) fn takes_acks_all(&self, producer: &Client) -> bool {
        let is_named = |it: &Subject| it.topic.is_listed() || it.topic.origin.place().is_some();
        let is_own = |it: &&Subject| is_named(it) && it.weak.contains(&producer);
        let has_room = |subject: &Subject| {
            let source = subject.minimum.origin.place().map(|at| &self.setup.files[at.file]);
            let is_seen = source.is_some_and(|it| it.format == Some(Format::Listing));
            let minimum = subject.minimum().max(if is_seen { 1 } else { 2 });
            let mut states = subject.topic.partitions.iter().map(|it| it.state.as_ref());
            subject.topic.is_listed()
                && states
                    .all(|state| state.is_some_and(|it| minimum == 1 || it.isr.len() > minimum))
        };
        let mut own = self.subjects.iter().filter(is_own).peekable();
        self.is_script() || self.shows_all_topics() && own.peek().is_some() && own.all(has_room)
    }

    pub(crate) fn node(&self, index: usize) -> &'a Node {
        &self.setup.nodes[index]
    }

    pub(crate) fn index(&self, id: u32) -> Option<usize> {
        self.setup.nodes.binary_search_by_key(&id, |node| node.id.value).ok()
    }

    pub(crate) fn ids(&self, nodes: &[usize]) -> Vec<u32> {
        nodes.iter().map(|node| self.node(*node).id.value).collect()
    }

    pub(crate) fn is_down_now(&self, node: usize) -> bool {
        self.node(node).down.is_some()
    }

    pub(crate) fn down_now(&self) -> Vec<usize> {
        (0..self.setup.nodes.len()).filter(|node| self.is_down_now(*node)).collect()
    }

    fn indices(&self, ids: &[u32]) -> Vec<usize> {
        ids.iter().filter_map(|id| self.index(*id)).collect()
    }

    fn listed(&self, subject: usize, listed: &Partition) -> Placed {
        let mut replicas = self.indices(&listed.members());
        let Some(state) = &listed.state else {
            return self.settled(subject, listed.number, replicas);
        };
        let isr = self.indices(&state.isr);
        // An added replica or an observer can be in sync too.
        let others: Vec<usize> = isr.iter().copied().filter(|it| !replicas.contains(it)).collect();
        replicas.extend(others);
        let (elr, leader) = (self.indices(&state.elr), state.leader.and_then(|id| self.index(id)));
        Placed { subject, number: listed.number, replicas, isr, elr, leader }
    }

    /// A partition whose replicas are in sync on every broker that runs.
    pub(crate) fn settled(&self, subject: usize, number: u32, replicas: Vec<usize>) -> Placed {
        let isr: Vec<usize> =
            replicas.iter().copied().filter(|it| !self.is_down_now(*it)).collect();
        Placed { subject, number, leader: isr.first().copied(), replicas, isr, elr: Vec::new() }
    }

    fn index_partitions(&mut self) {
        self.on_node = vec![Vec::new(); self.setup.nodes.len()];
        for (index, partition) in self.partitions.iter().enumerate() {
            partition.replicas.iter().for_each(|node| self.on_node[*node].push(index));
        }
    }

    /// Carries out the planned reassignments. Returns those that can't finish, as partitions with
    /// their targets: a replica can't catch up on a broker that is down, or without a leader.
    pub(crate) fn reassign(&mut self) -> Vec<(usize, Vec<usize>)> {
        let topics = self.setup.topics.iter().enumerate();
        let subjects: BTreeMap<&str, usize> = topics.map(|(at, it)| (&*it.name, at)).collect();
        let mut stuck = Vec::new();
        for planned in &self.setup.moves {
            let key = (subjects[&*planned.topic], planned.partition);
            let found = self.partitions.binary_search_by_key(&key, |it| (it.subject, it.number));
            let Ok(index) = found else { continue };
            let (old, target) = (&self.partitions[index], self.indices(&planned.replicas));
            let is_missing = |node: &usize| !old.replicas.contains(node) && self.is_down_now(*node);
            if old.leader.is_none() || target.iter().any(is_missing) {
                stuck.push((index, target));
                continue;
            }
            let mut new = self.settled(key.0, key.1, target);
            new.isr.retain(|node| old.isr.contains(node) || !old.replicas.contains(node));
            new.leader = old.leader.filter(|it| new.isr.contains(it)).or(new.isr.first().copied());
            self.partitions[index] = new;
        }
        self.index_partitions();
        stuck
    }

    /// A partition of an unplaced topic, in the worst place that Kafka can choose. Kafka takes the
    /// racks in turn (R6.50). Within that rule, this takes brokers with the highest `harm` first.
    fn worst_replicas(&self, factor: usize, harm: &dyn Fn(usize) -> u8) -> Vec<usize> {
        let mut racks: BTreeMap<Option<usize>, Vec<usize>> = BTreeMap::new();
        self.brokers
            .iter()
            .for_each(|node| racks.entry(self.rack_of[*node]).or_default().push(*node));
        let mut turns = Vec::new();
        for mut nodes in racks.into_values() {
            nodes.sort_by_key(|node| std::cmp::Reverse(harm(*node)));
            turns.extend(nodes.into_iter().take(factor).enumerate());
        }
        turns.sort_by_key(|(turn, node)| (*turn, std::cmp::Reverse(harm(*node))));
        turns.into_iter().take(factor).map(|(_, node)| node).collect()
    }

    /// One such partition for each unplaced topic.
    pub(crate) fn worst_partitions(&self, harm: &dyn Fn(usize) -> u8) -> Vec<Placed> {
        let mut by_factor = BTreeMap::new();
        let placed = |subject: &usize| {
            let factor = self.subjects[*subject].topic.replication_factor.value as usize;
            let replicas =
                by_factor.entry(factor).or_insert_with(|| self.worst_replicas(factor, harm));
            self.settled(*subject, 0, replicas.clone())
        };
        self.unplaced.iter().map(placed).collect()
    }

    pub(crate) fn has_majority(&self, is_down: Down) -> bool {
        let running = self.voters.iter().filter(|voter| !is_down(**voter)).count();
        self.voters.is_empty() || 2 * running > self.voters.len()
    }

    /// How many in-sync replicas a write with `acks=all` needs (R2.3).
    pub(crate) fn needed(&self, partition: &Placed) -> usize {
        let minimum = self.subjects[partition.subject].minimum();
        self.features.effective_min_isr(minimum, partition.replicas.len())
    }

    /// With a working controller (R6.12 to R6.14). Replicas that are out of sync stay so.
    pub(crate) fn health(&self, partition: &Placed, is_down: Down) -> Health {
        let running = |nodes: &[usize]| nodes.iter().filter(|node| !is_down(**node)).count();
        let left = match running(&partition.isr) {
            0 => running(&partition.elr).min(1),
            left => left,
        };
        let may_be_unclean = self.subjects[partition.subject].is_unclean()
            && (!self.setup.is_kraft() || self.features.unclean_election_by_config);
        match left {
            _ if partition.leader.is_none() => Health::NoLeader,
            0 if may_be_unclean && running(&partition.replicas) > 0 => Health::Unclean,
            0 => Health::NoLeader,
            _ if left < self.needed(partition) => Health::NoWrites,
            _ => Health::Fine,
        }
    }

    /// Without the controllers' majority, no leader is elected and no ISR shrinks.
    pub(crate) fn health_without_majority(&self, partition: &Placed, is_down: Down) -> Health {
        if partition.leader.is_none_or(is_down) {
            Health::NoLeader
        } else if partition.isr.iter().any(|node| is_down(*node)) {
            Health::NoWrites
        } else {
            self.health(partition, is_down)
        }
    }
}
