//! Tries each failure, and sorts what it does by cause.

use super::cluster::{Cluster, Down, Health, Placed};
use super::report::{DrillActivity as Activity, DrillCause as Cause, DrillWhen as When};
use super::subject::Role;
use std::collections::{BTreeMap, BTreeSet};

#[derive(Clone, Debug)]
pub(crate) struct Trial {
    pub when: When,
    /// The nodes that fail, in ascending order. Those that are down now stay down.
    pub nodes: Vec<usize>,
    pub rack: Option<usize>,
    pub effect: Effect,
}

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(crate) struct Effect {
    pub stops: BTreeSet<Activity>,
    pub loses: bool,
    pub without_writes: u64,
    pub without_leader: u64,
}

/// What sets one finding apart from the others.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) struct Key {
    pub cause: Cause,
    pub when: When,
    pub role: Role,
    /// The numbers of replicas and of needed ones, where the cause's sentence has them.
    pub shape: (usize, usize),
}

/// A partition that is counted.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) enum Member {
    /// An index into [`Cluster::partitions`].
    Placed(usize),
    /// All partitions of this subject whose place is unknown.
    Unplaced(usize),
}

/// All that one cause does.
#[derive(Default)]
pub(crate) struct Tally {
    /// Indices of trials.
    pub trials: BTreeSet<usize>,
    pub members: BTreeSet<Member>,
    pub effect: Effect,
    /// The partition that fares worst, with its trial.
    pub witness: Option<(Health, usize, Placed)>,
    /// Where the witness of a stuck plan is to go.
    pub target: Vec<usize>,
}

pub(crate) type Tallies = BTreeMap<Key, Tally>;

/// The state now, then the plan, then the failures: `down`, or else each node and each rack. The
/// cluster is left as the plan makes it.
pub(crate) fn run(cluster: &mut Cluster, mut down: Vec<usize>) -> (Vec<Trial>, Tallies) {
    let mut counter = Counter::default();
    counter.state(cluster, When::Now);
    if !cluster.setup.moves.is_empty() {
        let stuck = cluster.reassign();
        counter.state(cluster, When::Plan);
        counter.stuck(cluster, stuck);
    }
    let before = counter.trials[counter.trials.len() - 1].effect.clone();
    let mut fail = |when, nodes, rack| {
        counter.failure(cluster, Trial { when, nodes, rack, effect: before.clone() });
    };
    if down.is_empty() {
        for node in (0..cluster.on_node.len()).filter(|node| !cluster.is_down_now(*node)) {
            fail(When::Node, vec![node], None);
        }
        for (rack, (_, nodes)) in cluster.racks.iter().enumerate() {
            fail(When::Rack, nodes.clone(), Some(rack));
        }
    } else {
        down.sort_unstable();
        down.dedup();
        fail(When::Down, down, None);
    }
    (counter.trials, counter.tallies)
}

impl Effect {
    /// Adds partitions that go from one health to another.
    fn add(&mut self, role: Role, count: u64, before: Health, after: Health) {
        if after <= before {
            return;
        }
        if after == Health::Unclean {
            self.loses = true;
            return;
        }
        self.without_writes += if before == Health::Fine { count } else { 0 };
        self.without_leader += if after == Health::NoLeader { count } else { 0 };
        self.stops.extend(match (role, after) {
            (Role::Data, Health::NoLeader) => &[Activity::Writes, Activity::Reads][..],
            (Role::Data, _) => &[Activity::Writes],
            (Role::Offsets, _) => &[Activity::Groups],
            (Role::Transactions, _) => &[Activity::Transactions],
        });
    }
}

impl Member {
    pub(crate) fn subject(self, cluster: &Cluster) -> usize {
        match self {
            Member::Placed(index) => cluster.partitions[index].subject,
            Member::Unplaced(subject) => subject,
        }
    }

    pub(crate) fn count(self, cluster: &Cluster) -> u64 {
        match self {
            Member::Placed(_) => 1,
            Member::Unplaced(subject) => cluster.subjects[subject].unplaced,
        }
    }
}

#[derive(Default)]
struct Counter {
    trials: Vec<Trial>,
    tallies: Tallies,
}

impl Counter {
    /// What doesn't work although nothing else fails.
    fn state(&mut self, cluster: &Cluster, when: When) {
        let mut trial = Trial { when, nodes: Vec::new(), rack: None, effect: Effect::default() };
        let is_down = |node| cluster.is_down_now(node);
        let has_majority = cluster.has_majority(&is_down);
        if !has_majority {
            self.lose_majority(cluster, &mut trial);
        }
        let worst = cluster.worst_partitions(&|node| is_down(node).into());
        let placed = cluster.partitions.iter().enumerate().map(|(at, it)| (Member::Placed(at), it));
        let unplaced = worst.iter().map(|it| (Member::Unplaced(it.subject), it));
        for (member, partition) in placed.chain(unplaced) {
            let health = [Health::Fine, health(cluster, partition, &is_down, has_majority)];
            self.partition(cluster, &mut trial, member, partition, health);
        }
        for (index, subject) in cluster.subjects.iter().enumerate().filter(|it| it.1.is_impossible)
        {
            let shape = (subject.topic.replication_factor.value as usize, cluster.brokers.len());
            let key = Key { cause: Cause::TooFewBrokers, when, role: subject.role, shape };
            trial.effect.add(subject.role, subject.unplaced, Health::Fine, Health::NoLeader);
            let partition = cluster.settled(index, 0, cluster.brokers.clone());
            self.record(key, subject.role, Member::Unplaced(index), &partition, Health::NoLeader);
        }
        self.trials.push(trial);
    }

    fn stuck(&mut self, cluster: &Cluster, stuck: Vec<(usize, Vec<usize>)>) {
        let key =
            Key { cause: Cause::StuckPlan, when: When::Plan, role: Role::Data, shape: (0, 0) };
        let trial = self.trials.len() - 1;
        for (index, target) in stuck {
            let tally = self.tallies.entry(key).or_default();
            tally.trials.insert(trial);
            tally.members.insert(Member::Placed(index));
            if tally.witness.is_none() {
                tally.witness = Some((Health::Fine, trial, cluster.partitions[index].clone()));
                tally.target = target;
            }
        }
    }

    /// Looks only at the partitions on the nodes that fail.
    fn failure(&mut self, cluster: &Cluster, mut trial: Trial) {
        let nodes = trial.nodes.clone();
        let was_down = |node| cluster.is_down_now(node);
        let fails = |node| !was_down(node) && nodes.binary_search(&node).is_ok();
        let is_down = |node| was_down(node) || fails(node);
        let majority = [cluster.has_majority(&was_down), cluster.has_majority(&is_down)];
        if majority == [true, false] {
            self.lose_majority(cluster, &mut trial);
        }
        let worst =
            cluster.worst_partitions(&|node| u8::from(is_down(node)) + u8::from(fails(node)));
        let unplaced = worst.iter().map(|it| (Member::Unplaced(it.subject), it));
        let placed = nodes.iter().flat_map(|node| {
            let on_node = cluster.on_node[*node].iter().map(|at| (*at, &cluster.partitions[*at]));
            // A partition on several of the nodes counts at the first.
            on_node
                .filter(|(_, it)| it.replicas.iter().copied().find(|it| fails(*it)) == Some(*node))
        });
        for (member, partition) in placed.map(|(at, it)| (Member::Placed(at), it)).chain(unplaced) {
            let before = health(cluster, partition, &was_down, majority[0]);
            let after = health(cluster, partition, &is_down, majority[1]);
            self.partition(cluster, &mut trial, member, partition, [before, after]);
            // With `acks=0`, a record counts as acknowledged even if no leader takes it.
            let weak = &cluster.subjects[partition.subject].weak;
            let mut acks = weak.iter().filter_map(|client| client.settings.get("acks"));
            if partition.leader.is_some_and(fails)
                && acks.any(|acks| after != Health::NoLeader || acks.value == "0")
            {
                let (cause, when) = (Cause::WeakAcks, trial.when);
                trial.effect.loses = true;
                let key = Key { cause, when, role: Role::Data, shape: (0, 0) };
                self.record(key, Role::Data, member, partition, Health::Unclean);
            }
        }
        self.trials.push(trial);
    }

    fn lose_majority(&mut self, cluster: &Cluster, trial: &mut Trial) {
        trial.effect.stops.insert(Activity::Elections);
        let key = majority_key(cluster, trial);
        if self.shown_before(key).is_none() {
            let tally = self.tallies.entry(key).or_default();
            tally.trials.insert(self.trials.len());
            tally.effect.stops.insert(Activity::Elections);
        }
    }

    /// Counts a partition whose health goes from `before` to `after`, under each cause of that.
    fn partition(
        &mut self,
        cluster: &Cluster,
        trial: &mut Trial,
        member: Member,
        partition: &Placed,
        [before, after]: [Health; 2],
    ) {
        if after <= before {
            return;
        }
        let role = cluster.subjects[partition.subject].role;
        trial.effect.add(role, member.count(cluster), before, after);
        let fails = |node| trial.nodes.binary_search(&node).is_ok();
        let is_down = |node| cluster.is_down_now(node) || fails(node);
        let majority = majority_key(cluster, trial);
        if !cluster.has_majority(&is_down) && self.tallies.contains_key(&majority) {
            self.record(majority, role, member, partition, after);
        }
        let own = cluster.health(partition, &is_down).min(after);
        if own > before {
            let (cause, shape) = cause(cluster, partition, own, trial.when, &fails);
            let kind = if cause == Cause::OnlyBroker { Role::Data } else { role };
            let key = Key { cause, when: trial.when, role: kind, shape };
            self.record(key, role, member, partition, own);
        }
    }

    /// Adds a partition to a finding of the trial under way, unless a smaller failure has shown it.
    fn record(&mut self, key: Key, role: Role, member: Member, partition: &Placed, health: Health) {
        if self.shown_before(key).is_some_and(|tally| tally.members.contains(&member)) {
            return;
        }
        let (trial, tally) = (self.trials.len(), self.tallies.entry(key).or_default());
        tally.trials.insert(trial);
        tally.members.insert(member);
        tally.effect.add(role, 0, Health::Fine, health);
        if tally.witness.as_ref().is_none_or(|(worst, ..)| health > *worst) {
            tally.witness = Some((health, trial, partition.clone()));
        }
    }

    /// The same finding for a smaller failure: a node's for a rack's, and today's for the plan's.
    fn shown_before(&self, key: Key) -> Option<&Tally> {
        let when = match key.when {
            When::Plan => When::Now,
            When::Rack => When::Node,
            _ => return None,
        };
        self.tallies.get(&Key { when, ..key })
    }
}

fn health(cluster: &Cluster, partition: &Placed, is_down: Down, has_majority: bool) -> Health {
    match has_majority {
        true => cluster.health(partition, is_down),
        false => cluster.health_without_majority(partition, is_down),
    }
}

/// A listing with one broker may be part of a larger cluster.
fn is_only_broker(cluster: &Cluster) -> bool {
    matches!(cluster.brokers[..], [only] if cluster.node(only).is_described)
}

fn majority_key(cluster: &Cluster, trial: &Trial) -> Key {
    let is_alone = is_only_broker(cluster) && cluster.voters == cluster.brokers;
    let cause = if is_alone { Cause::OnlyBroker } else { Cause::NoMajority };
    Key { cause, when: trial.when, role: Role::Data, shape: (0, 0) }
}

/// Why a partition has this health, and the finding's shape.
fn cause(
    cluster: &Cluster,
    partition: &Placed,
    health: Health,
    when: When,
    fails: Down,
) -> (Cause, (usize, usize)) {
    let (replicas, needed) = (partition.replicas.len(), cluster.needed(partition));
    // What would be left if every replica were in sync now.
    let left = partition.replicas.iter().filter(|node| !fails(**node)).count();
    let cause = match () {
        () if health == Health::Unclean => Cause::UncleanElection,
        () if health == Health::NoWrites && needed >= replicas => {
            return (Cause::HighMinimum, (replicas, cluster.subjects[partition.subject].minimum()));
        }
        () if is_only_broker(cluster) => Cause::OnlyBroker,
        () if replicas == 1 => Cause::OneReplica,
        () if left >= needed || left > 0 && health == Health::NoLeader => Cause::OutOfSync,
        () if when == When::Rack => Cause::SameRack,
        () if when == When::Down => Cause::TooManyDown,
        () => Cause::OutOfSync,
    };
    (cause, (0, 0))
}
