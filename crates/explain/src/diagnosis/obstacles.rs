//! The obstacles of a run: the phases of all its outages, grouped by the rule that blocked.

use highwater_protocol::order::each_once;
use std::sync::Arc;

use highwater_protocol::{Micros, NodeId, PartitionId, Time, order};
use highwater_sim::ledger::Interval;
use highwater_sim::ledger::harms::{Harm, Kind};
use highwater_sim::waits::{Ending, Outage, Phase, Wait, WaitKind, Waiter};

use super::Rule;
use crate::why::{Because, Fault, FaultKind, Reason, Why, both};

/// A start, a last fetch or a retry that takes no longer belongs to the obstacle before it.
pub(super) const SEQUEL: Micros = Micros::from_millis(2_500);

/// Further outages of a harm are only counted.
const OUTAGES_MAX: usize = 400;

/// A phase of one client's outage in one partition.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ClientPhase {
    pub kind: Kind,
    pub outage: Outage,
    pub phase: Phase,
    /// The wait that has the rule. A sequel has none.
    pub wait: Option<Wait>,
    /// The script's faults behind its chain, in order of time.
    pub faults: Vec<Fault>,
}

/// One thing that was in the way, with everyone whom it held up.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Obstacle {
    pub rule: Rule,
    /// Those that were waited for.
    pub nodes: Vec<NodeId>,
    /// What they were to the partitions that waited.
    pub role: Option<Role>,
    pub when: Interval,
    pub phases: Vec<ClientPhase>,
    /// For [`Rule::Hurried`]: the stop, and the replica that was not in the ISR then.
    pub hurried: Option<(Fault, NodeId)>,
    /// Whether a reassignment was still under way at that stop.
    pub is_during_move: bool,
    /// The bug by which a follower had come into the ISR.
    pub bug: Option<Reason>,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Role {
    Leader,
    Follower,
    /// Of some partitions the one, and of others the other.
    Both,
}

impl ClientPhase {
    pub(crate) fn find(&self, kinds: &[WaitKind]) -> Option<&Wait> {
        self.phase.chain.iter().find(|wait| kinds.contains(&wait.kind))
    }

    /// The first state of a node or a link in its chain, and the others of that kind.
    pub(crate) fn states(&self) -> Vec<&Wait> {
        let all = self.phase.chain.iter().filter(|wait| wait.kind.is_fault());
        let first = all.clone().min_by_key(|wait| wait.kind == WaitKind::Starting);
        all.filter(|wait| first.is_some_and(|first| first.kind == wait.kind)).collect()
    }

    /// The partition that its rule is about. That can be a coordinator's, or one that writes queue
    /// behind.
    pub fn partition(&self) -> PartitionId {
        let chain = &self.phase.chain;
        let place = chain.iter().position(|wait| Some(wait) == self.wait.as_ref());
        let before = chain.iter().take(place.map_or(chain.len(), |place| place + 1));
        before.rev().find_map(|wait| wait.partition).unwrap_or(self.outage.partition)
    }

    /// The wait whose timer ended it.
    pub(crate) fn expired(&self) -> Option<&Wait> {
        if let Ending::Timeout(wait) = &self.phase.ending { Some(wait) } else { None }
    }
}

impl Obstacle {
    pub(crate) fn length(&self) -> Micros {
        self.when.1.since(self.when.0)
    }

    pub fn faults(&self) -> Vec<Fault> {
        each_once(self.phases.iter().flat_map(|phase| phase.faults.iter().copied()))
    }

    pub(crate) fn has_wait(&self, kind: WaitKind) -> bool {
        self.phases.iter().any(|phase| phase.find(&[kind]).is_some())
    }

    pub(crate) fn first_wait(&self) -> Option<&Wait> {
        self.phases.iter().find_map(|phase| phase.wait.as_ref())
    }

    fn take_in(&mut self, other: Obstacle) {
        self.when = both(self.when, other.when);
        self.nodes = order::distinct(self.nodes.iter().chain(&other.nodes).copied());
        self.phases.extend(other.phases);
    }

    /// Whether the next phase of an outage has more of the same.
    fn goes_on_in(&self, next: &Obstacle) -> bool {
        let kind = |obstacle: &Obstacle| obstacle.first_wait().map(|wait| wait.kind);
        let has_other_node = !self.nodes.iter().any(|node| next.nodes.contains(node));
        self.rule == next.rule
            && match self.rule {
                Rule::TooFew | Rule::Hurried | Rule::Slow | Rule::Unlisted => {
                    kind(self) == kind(next)
                }
                Rule::BrokerSession | Rule::Follower => !has_other_node || next.nodes.is_empty(),
                _ => true,
            }
    }

    /// Whether it is the same for another client or partition.
    fn is_shared_by(&self, other: &Obstacle) -> bool {
        let has_same_node = self.nodes.iter().any(|node| other.nodes.contains(node));
        let is_of_operation = |it: &Obstacle| it.phases[0].outage.waiter == Waiter::Operation;
        let overlaps = self.when.0 <= other.when.1 && other.when.0 <= self.when.1;
        let is_alike = (has_same_node || self.nodes == other.nodes) && self.goes_on_in(other);
        self.rule == other.rule
            && self.bug.is_some() == other.bug.is_some()
            && is_of_operation(self) == is_of_operation(other)
            && overlaps
            && (is_alike || self.rule == Rule::Rebalance)
    }
}

/// The rule that blocked in a phase, and the wait that has it.
fn blocking_rule(phase: &Phase) -> Option<(Rule, &Wait)> {
    use WaitKind::{CatchUp, Cut, Down, Followers, IsrJoin, NewLeader, Paused, PowerOff, Starting};
    let has = |kinds: &[WaitKind]| phase.chain.iter().any(|wait| kinds.contains(&wait.kind));
    let is_on_its_way = |wait: &Wait| matches!(wait.kind, IsrJoin | Starting | CatchUp);
    let is_sequel = phase.is_retry() || phase.obstacles().next_back().is_some_and(is_on_its_way);
    if is_sequel && phase.length() <= SEQUEL {
        return None;
    }
    // The session of a follower matters only if it expired, or if the follower wasn't running.
    let is_lagging = match &phase.ending {
        Ending::Timeout(wait) if wait.kind == Followers => true,
        Ending::Timeout(wait) if is_session(wait) => false,
        _ => has(&[Followers]) && !has(&[Down, PowerOff, Paused, Starting]),
    };
    // A client can't turn to a new leader before there is one, or while it is cut off itself.
    let client = phase.chain.first().map(|wait| wait.node);
    let cannot_turn = phase.chain.iter().any(|wait| match Rule::of_wait(wait.kind) {
        Some(Rule::NewSession | Rule::BrokerSession) => !has(&[NewLeader]),
        _ => wait.kind == Cut && Some(wait.node) == client,
    });
    let rules = phase.chain.iter().filter_map(|wait| Some((Rule::of_wait(wait.kind)?, wait)));
    let rules = rules.filter(|(rule, _)| match rule {
        Rule::BrokerSession => !is_lagging,
        Rule::OldLeader => !cannot_turn,
        _ => true,
    });
    // Of a rule's waits, the one with the timer says most.
    rules.min_by_key(|(rule, wait)| {
        let has_no_timer = wait.kind == NewLeader || *rule == Rule::Rebalance && !is_session(wait);
        (rule.part(), *rule, has_no_timer)
    })
}

pub(super) fn is_session(wait: &Wait) -> bool {
    use WaitKind::{BrokerSession, MemberSession, NewBrokerSession, OldMemberSession};
    matches!(wait.kind, BrokerSession | NewBrokerSession | MemberSession | OldMemberSession)
}

fn longest_outages(harm: &Harm) -> Vec<Outage> {
    let mut all = Vec::from_iter(harm.parts.iter().filter_map(|part| Outage::of(harm.kind, part)));
    order::sort_by_key(&mut all, |outage| std::cmp::Reverse(outage.length()));
    all.truncate(OUTAGES_MAX);
    all
}

impl Why<'_> {
    /// The longest outages of each harm, and those that its figure is about.
    pub(super) fn outages_of_harms(&self) -> Vec<(Kind, Outage)> {
        let outages = self.assessment().harms.iter().flat_map(|harm| {
            let stated = self.stated_outages(harm).into_iter().take(OUTAGES_MAX);
            let all = order::distinct(longest_outages(harm).into_iter().chain(stated));
            all.into_iter().map(|outage| (harm.kind, outage))
        });
        outages.collect()
    }

    /// In order of time.
    pub(super) fn obstacles_in(&self, outages: Vec<(Kind, Outage)>) -> Vec<Arc<Obstacle>> {
        let each = outages.into_iter().flat_map(|(kind, outage)| self.obstacles_of(kind, outage));
        let mut each: Vec<Obstacle> = each.collect();
        order::sort_by_key(&mut each, |obstacle| obstacle.when);
        let mut all: Vec<Obstacle> = Vec::new();
        for obstacle in each {
            match all.iter_mut().rfind(|known| known.is_shared_by(&obstacle)) {
                Some(known) => known.take_in(obstacle),
                None => all.push(obstacle),
            }
        }
        all.into_iter().map(|it| Arc::new(Obstacle { role: self.role_in(&it), ..it })).collect()
    }

    fn obstacles_of(&self, kind: Kind, outage: Outage) -> Vec<Obstacle> {
        let mut all: Vec<Obstacle> = Vec::new();
        for phase in self.phases(outage) {
            let next = self.obstacle(kind, outage, phase);
            let is_sequel = next.first_wait().is_none() && next.length() <= SEQUEL;
            match all.last_mut() {
                Some(last) if is_sequel || last.goes_on_in(&next) => last.take_in(next),
                Some(last) if last.first_wait().is_none() && last.length() <= SEQUEL => {
                    let prelude = std::mem::replace(last, next);
                    last.take_in(prelude);
                }
                _ => all.push(next),
            }
        }
        all.iter_mut().for_each(|obstacle| self.refine(obstacle));
        all
    }

    fn obstacle(&self, kind: Kind, outage: Outage, phase: Phase) -> Obstacle {
        let found = blocking_rule(&phase);
        let mut rule = found.map_or(Rule::Unlisted, |(rule, _)| rule);
        let wait = found.map(|(_, wait)| wait.clone());
        let when = (phase.from, phase.to);
        let mut phase = ClientPhase { kind, outage, phase, wait, faults: Vec::new() };
        let mut nodes = Vec::new();
        if let Some(wait) = phase.wait.clone() {
            let mut faults = self.faults_in_phase(&phase, &wait);
            // The chain ends at ZooKeeper, which knows of no controller, and doesn't say why.
            let at_zookeeper = self.faults_at_zookeeper(phase.phase.seen);
            if wait.kind == WaitKind::NoController && !at_zookeeper.is_empty() {
                rule = Rule::Quorum;
                faults.extend(at_zookeeper);
            }
            order::sort_by_key(&mut faults, |fault| (fault.time, fault.action));
            phase.faults = each_once(faults.into_iter());
            nodes = order::distinct(self.awaited(rule, &phase, &wait));
        }
        Obstacle {
            rule,
            nodes,
            role: None,
            when,
            phases: vec![phase],
            hurried: None,
            is_during_move: false,
            bug: None,
        }
    }

    fn faults_in_phase(&self, phase: &ClientPhase, wait: &Wait) -> Vec<Fault> {
        let seen = phase.phase.seen;
        let is_state =
            |wait: &&Wait| wait.kind.is_fault() || wait.kind == WaitKind::OldMemberSession;
        let states = phase.phase.chain.iter().filter(is_state);
        let mut faults = Vec::from_iter(states.filter_map(|state| self.fault_of(state, seen)));
        // A partition without a leader lacks its other replicas too.
        if wait.kind == WaitKind::EligibleReplica {
            let state = self.registration(phase.partition(), seen);
            let replicas = state.into_iter().flat_map(|state| &state.replicas);
            faults.extend(replicas.filter_map(|node| self.faults().at(*node, (seen, seen))));
        }
        faults
    }

    fn faults_at_zookeeper(&self, time: Time) -> Vec<Fault> {
        let schedule = self.run().schedule();
        let brokers = schedule.brokers.iter().filter(|_| !schedule.features.kraft);
        let running = brokers.filter(|spec| self.faults().at(spec.id, (time, time)).is_none());
        let between = |broker| self.faults().between(broker, schedule.controller, (time, time));
        running.filter_map(|spec| between(spec.id)).filter(|it| !it.kind.is_slow()).collect()
    }

    fn awaited(&self, rule: Rule, phase: &ClientPhase, wait: &Wait) -> Vec<NodeId> {
        let chain = &phase.phase.chain;
        let peers = |kinds| phase.find(kinds).map(|wait| wait.peers.clone()).unwrap_or_default();
        match rule {
            Rule::BrokerSession | Rule::NewSession => {
                let failed: Vec<NodeId> = phase.states().iter().map(|state| state.node).collect();
                let silent = chain.iter().filter(|it| is_session(it)).flat_map(|it| &it.peers);
                let both = Vec::from_iter(silent.clone().filter(|it| failed.contains(it)).copied());
                let first = silent.chain(&failed).next().copied();
                if both.is_empty() { Vec::from_iter(first) } else { both }
            }
            Rule::TooFew if wait.kind != WaitKind::EligibleReplica => {
                let state = self.registration(phase.partition(), phase.phase.seen);
                let replicas = state.into_iter().flat_map(|state| &state.replicas);
                replicas.filter(|node| !wait.peers.contains(node)).copied().collect()
            }
            Rule::TooFew | Rule::Follower | Rule::Rebalance | Rule::TakenOver => wait.peers.clone(),
            Rule::OldLeader => peers(&[WaitKind::Response, WaitKind::Retry, WaitKind::Sending]),
            Rule::OpenTransaction | Rule::LostMarker => peers(&[WaitKind::OpenTransaction]),
            Rule::Quorum | Rule::TooLarge => Vec::new(),
            _ => chain.iter().filter(|it| it.kind == wait.kind).map(|it| it.node).collect(),
        }
    }

    fn role_in(&self, obstacle: &Obstacle) -> Option<Role> {
        let phases = obstacle.phases.iter().filter(|phase| phase.wait.is_some());
        let roles = phases.flat_map(|phase| {
            let state = self.registration(phase.partition(), phase.phase.seen);
            let is_awaited = |it: &&NodeId| phase.phase.chain.iter().any(|w| w.peers.contains(it));
            obstacle.nodes.iter().filter(is_awaited).filter_map(move |node| match state? {
                state if state.leader == Some(*node) => Some(Role::Leader),
                state => state.isr.contains(node).then_some(Role::Follower),
            })
        });
        roles.reduce(|all, next| if all == next { all } else { Role::Both })
    }

    /// Tells rules apart that have the same waits.
    fn refine(&self, obstacle: &mut Obstacle) {
        let Some(phase) = obstacle.phases.iter().find(|it| it.wait.is_some()) else { return };
        let id = phase.partition();
        let seen = phase.phase.seen;
        let Some((wait, state)) = phase.wait.as_ref().zip(self.registration(id, seen)) else {
            return;
        };
        if obstacle.rule == Rule::Follower
            && phase.find(&[WaitKind::BrokerSession]).is_none()
            && phase.find(&[WaitKind::Down, WaitKind::PowerOff]).is_some()
        {
            let joined = wait.peer().and_then(|it| self.last_change(id, seen, |c| c.lets_join(it)));
            let mut wrongs = joined.iter().flat_map(|change| self.wrongly_joined(change));
            obstacle.bug = wrongs.find(|it| matches!(it.because, Because::FencedJoins { .. }));
        }
        if obstacle.rule != Rule::TooFew {
            return;
        }
        let is_leaderless = wait.kind == WaitKind::EligibleReplica;
        let needed = if is_leaderless { 1 } else { wait.number };
        if state.replicas.len() as u64 <= needed {
            obstacle.rule = Rule::NoSpare;
        } else if wait.kind == WaitKind::MinIsr || is_leaderless {
            // A running replica that is out of sync has its own remedies, except during a roll.
            let has_stale_replica = is_leaderless && obstacle.has_wait(WaitKind::OutOfSync);
            obstacle.hurried = self.hurried_stop(id, seen).filter(|(stop, _)| {
                !has_stale_replica || matches!(stop.kind, FaultKind::Restarted(_))
            });
            let at_stop = obstacle.hurried.and_then(|(stop, _)| self.registration(id, stop.time));
            obstacle.is_during_move = at_stop.is_some_and(|state| state.is_reassigning());
            obstacle.rule = if obstacle.hurried.is_some() { Rule::Hurried } else { Rule::TooFew };
        }
    }

    /// The planned stop that last made the ISR smaller, if another replica was missing already.
    pub(crate) fn hurried_stop(&self, id: PartitionId, time: Time) -> Option<(Fault, NodeId)> {
        let change = self.last_change(id, time, |it| it.after.isr.len() < it.before.isr.len())?;
        let left = change.before.isr.iter().find(|node| !change.after.isr.contains(node))?;
        let stop = self.faults().at(*left, (change.time, change.time))?;
        let before = self.registration(id, Time(stop.time.0.checked_sub(1)?))?;
        let missing = before.replicas.iter().find(|node| !before.isr.contains(node))?;
        stop.kind.is_planned().then_some((stop, *missing))
    }
}
