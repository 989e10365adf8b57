//! The obstacles of a run: the phases of all its outages, grouped by the root of their chains.

use highwater_protocol::{Micros, NodeId, PartitionId, Time, order};
use highwater_sim::ledger::Interval;
use highwater_sim::ledger::harms::Kind;
use highwater_sim::waits::{Ending, Outage, Phase, Wait, WaitKind, Waiter};

use super::loss::both;
use super::{Because, Fault, FaultKind, Reason, Row, Why, each_once};

/// A start, a last fetch or a retry that takes no longer belongs to the obstacle before it.
pub(crate) const SEQUEL: Micros = Micros::from_millis(2_500);

/// A phase of one outage.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Hold {
    pub kind: Kind,
    pub outage: Outage,
    pub phase: Phase,
    /// The wait that has given it its row. A sequel has none.
    pub wait: Option<Wait>,
}

/// One thing that was in the way, with everyone whom it held up.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Obstacle {
    pub row: Row,
    /// Those that were waited for.
    pub nodes: Vec<NodeId>,
    pub when: Interval,
    pub holds: Vec<Hold>,
    /// The script's faults at the root of its chains.
    pub faults: Vec<Fault>,
    /// For [`Row::Hurried`]: the stop, and the replica that was not in the ISR then.
    pub hurried: Option<(Fault, NodeId)>,
    /// The bug by which a follower had come into the ISR.
    pub bug: Option<Reason>,
}

impl Hold {
    pub fn find(&self, kinds: &[WaitKind]) -> Option<&Wait> {
        self.phase.chain.iter().find(|wait| kinds.contains(&wait.kind))
    }

    /// The first fault of its chain, and the others of that kind.
    pub fn states(&self) -> Vec<&Wait> {
        let all = self.phase.chain.iter().filter(|wait| wait.kind.is_fault());
        let first = all.clone().min_by_key(|wait| wait.kind == WaitKind::Starting);
        all.filter(|wait| first.is_some_and(|first| first.kind == wait.kind)).collect()
    }

    /// The partition that its root is about. That can be a coordinator's, or one that writes queue
    /// behind.
    pub fn partition(&self) -> PartitionId {
        let chain = &self.phase.chain;
        let root = chain.iter().position(|wait| Some(wait) == self.wait.as_ref());
        let before = chain.iter().take(root.map_or(chain.len(), |place| place + 1));
        before.rev().find_map(|wait| wait.partition).unwrap_or(self.outage.partition)
    }
}

impl Obstacle {
    pub fn length(&self) -> Micros {
        self.when.1.since(self.when.0)
    }

    /// The last timer of Kafka's that ran out, and when. Those of attempts don't count.
    pub fn expired(&self) -> Option<(&Wait, Time)> {
        let timers = self.holds.iter().filter_map(|hold| match &hold.phase.ending {
            Ending::Timeout(wait) if Row::of_wait(wait.kind).is_some() => {
                Some((&**wait, hold.phase.to))
            }
            _ => None,
        });
        timers.max_by_key(|(wait, time)| (wait.kind != WaitKind::Heartbeat, *time))
    }

    fn take_in(&mut self, other: Obstacle) {
        self.when = both(self.when, other.when);
        self.nodes = order::distinct(self.nodes.iter().chain(&other.nodes).copied());
        self.faults = each_once(self.faults.iter().chain(&other.faults).copied());
        self.holds.extend(other.holds);
    }

    fn first_wait(&self) -> Option<&Wait> {
        self.holds.iter().find_map(|hold| hold.wait.as_ref())
    }

    /// Whether the next phase of an outage has more of the same.
    fn goes_on_in(&self, next: &Obstacle) -> bool {
        let kind = |own: &Obstacle| own.first_wait().map(|wait| wait.kind);
        self.row == next.row
            && (!matches!(self.row, Row::TooFew | Row::Slow | Row::Unlisted)
                || kind(self) == kind(next))
    }

    /// Whether it is the same for another client or partition.
    fn is_shared_by(&self, other: &Obstacle) -> bool {
        let has_same_node = self.nodes.iter().any(|node| other.nodes.contains(node));
        let is_of_operation = |own: &Obstacle| own.holds[0].outage.waiter == Waiter::Operation;
        is_of_operation(self) == is_of_operation(other)
            && (self.row == other.row && self.bug.is_some() == other.bug.is_some())
            && (self.when.0 <= other.when.1 && other.when.0 <= self.when.1)
            && (has_same_node || self.nodes == other.nodes || self.row == Row::Rebalance)
            && (self.row == Row::Rebalance || self.goes_on_in(other))
    }
}

/// The first row that a wait of the chain has.
fn root(phase: &Phase) -> Option<(Row, &Wait)> {
    let rows = phase.chain.iter().filter_map(|wait| Some((Row::of_wait(wait.kind)?, wait)));
    let is_on_its_way = |wait: &Wait| {
        matches!(wait.kind, WaitKind::IsrJoin | WaitKind::Starting | WaitKind::CatchUp)
    };
    let is_sequel = phase.is_retry() || phase.obstacles().next_back().is_some_and(is_on_its_way);
    // A follower that the leader has removed didn't need its session to expire.
    let has_lagged = matches!(&phase.ending, Ending::Timeout(it) if it.kind == WaitKind::Followers);
    let rows = rows.filter(|(row, _)| !has_lagged || *row != Row::BrokerSession);
    // A client can't turn to a new leader before there is one, or while it is cut off itself.
    let client = phase.chain.first().map(|wait| wait.node);
    let is_held = phase.chain.iter().any(|wait| match Row::of_wait(wait.kind) {
        Some(Row::NewSession | Row::BrokerSession) => {
            phase.chain.iter().all(|it| it.kind != WaitKind::NewLeader)
        }
        _ => wait.kind == WaitKind::Cut && Some(wait.node) == client,
    });
    let rows = rows.filter(|(row, _)| !is_held || *row != Row::OldLeader);
    // Of a row's waits, the one with the timer says most.
    let first = rows.min_by_key(|(row, wait)| {
        (*row, wait.kind == WaitKind::NewLeader, *row == Row::Rebalance && !is_session(wait))
    });
    first.filter(|_| !is_sequel || phase.length() > SEQUEL)
}

fn is_session(wait: &Wait) -> bool {
    use WaitKind::{BrokerSession, MemberSession, NewBrokerSession, OldMemberSession};
    matches!(wait.kind, BrokerSession | NewBrokerSession | MemberSession | OldMemberSession)
}

impl Why<'_> {
    /// In order of time.
    pub(super) fn obstacles_in(&self, outages: Vec<(Kind, Outage)>) -> Vec<Obstacle> {
        let mut each: Vec<Obstacle> =
            outages.into_iter().flat_map(|(kind, own)| self.obstacles_of(kind, own)).collect();
        order::sort_by_key(&mut each, |own| own.when);
        let mut all: Vec<Obstacle> = Vec::new();
        for own in each {
            match all.iter_mut().rfind(|known| known.is_shared_by(&own)) {
                Some(known) => known.take_in(own),
                None => all.push(own),
            }
        }
        all
    }

    fn obstacles_of(&self, kind: Kind, outage: Outage) -> Vec<Obstacle> {
        let mut all: Vec<Obstacle> = Vec::new();
        for phase in self.phases(outage) {
            let found = root(&phase).map(|(row, wait)| (row, wait.clone()));
            let (row, wait) = found.map_or((Row::Unlisted, None), |(row, it)| (row, Some(it)));
            let is_sequel = wait.is_none() && phase.length() <= SEQUEL;
            let next = self.obstacle(row, Hold { kind, outage, phase, wait });
            match all.last_mut() {
                Some(last) if is_sequel || last.goes_on_in(&next) => last.take_in(next),
                Some(last) if last.first_wait().is_none() && last.length() <= SEQUEL => {
                    let prelude = std::mem::replace(last, next);
                    last.take_in(prelude);
                }
                _ => all.push(next),
            }
        }
        all.iter_mut().for_each(|own| self.refine(own));
        all
    }

    fn obstacle(&self, row: Row, hold: Hold) -> Obstacle {
        let Phase { from, to, seen, .. } = hold.phase;
        let states = if hold.wait.is_some() { hold.states() } else { Vec::new() };
        let own = hold
            .wait
            .iter()
            .filter(|wait| wait.kind.is_fault() || wait.kind == WaitKind::OldMemberSession);
        let faults = states.iter().copied().chain(own).filter_map(|it| self.fault_of(it, seen));
        let faults = each_once(faults);
        let nodes = hold.wait.as_ref().map(|wait| self.awaited(row, &hold, wait));
        let nodes = order::distinct(nodes.unwrap_or_default());
        Obstacle {
            row,
            nodes,
            when: (from, to),
            holds: vec![hold],
            faults,
            hurried: None,
            bug: None,
        }
    }

    fn awaited(&self, row: Row, hold: &Hold, wait: &Wait) -> Vec<NodeId> {
        let chain = &hold.phase.chain;
        let peers = |kinds| hold.find(kinds).map(|own| own.peers.clone()).unwrap_or_default();
        let failed: Vec<NodeId> = hold.states().iter().map(|state| state.node).collect();
        match row {
            Row::BrokerSession | Row::NewSession => {
                let silent = chain.iter().filter(|own| is_session(own)).flat_map(|it| &it.peers);
                let both: Vec<NodeId> =
                    silent.clone().filter(|node| failed.contains(node)).copied().collect();
                let first = silent.chain(&failed).next().copied();
                if both.is_empty() { Vec::from_iter(first) } else { both }
            }
            Row::TooFew if wait.kind != WaitKind::EligibleReplica => {
                let state = self.registration(hold.partition(), hold.phase.seen);
                let replicas = state.into_iter().flat_map(|state| &state.replicas);
                replicas.filter(|node| !wait.peers.contains(node)).copied().collect()
            }
            Row::TooFew | Row::Follower | Row::Rebalance | Row::TakenOver => wait.peers.clone(),
            Row::OldLeader => peers(&[WaitKind::Response, WaitKind::Retry, WaitKind::Sending]),
            Row::OpenTransaction | Row::LostMarker => peers(&[WaitKind::OpenTransaction]),
            Row::Quorum => Vec::new(),
            _ => chain.iter().filter(|own| own.kind == wait.kind).map(|own| own.node).collect(),
        }
    }

    /// Tells rows apart that have the same waits.
    fn refine(&self, obstacle: &mut Obstacle) {
        let Some(hold) = obstacle.holds.iter().find(|hold| hold.wait.is_some()) else { return };
        let (id, seen) = (hold.partition(), hold.phase.seen);
        let Some((wait, state)) = hold.wait.as_ref().zip(self.registration(id, seen)) else {
            return;
        };
        if obstacle.row == Row::Follower && hold.find(&[WaitKind::BrokerSession]).is_none() {
            let joined = wait.peer().and_then(|it| self.last_change(id, seen, |c| c.lets_join(it)));
            let mut wrongs = joined.iter().flat_map(|change| self.wrongly_joined(change));
            let is_down = hold.find(&[WaitKind::Down, WaitKind::PowerOff]).is_some();
            obstacle.bug =
                wrongs.find(|own| is_down && matches!(own.because, Because::FencedJoins { .. }));
        }
        if obstacle.row != Row::TooFew {
            return;
        }
        let needed = if wait.kind == WaitKind::EligibleReplica { 1 } else { wait.number };
        if state.replicas.len() as u64 <= needed {
            obstacle.row = Row::NoSpare;
        } else if wait.kind == WaitKind::MinIsr
            || wait.kind == WaitKind::EligibleReplica
                && obstacle.holds.iter().all(|own| own.find(&[WaitKind::OutOfSync]).is_none())
        {
            obstacle.hurried = self.hurried_stop(id, seen);
            obstacle.row = if obstacle.hurried.is_some() { Row::Hurried } else { Row::TooFew };
        }
    }

    /// The planned stop that last made the ISR smaller, if another replica was missing already.
    fn hurried_stop(&self, id: PartitionId, time: Time) -> Option<(Fault, NodeId)> {
        let change = self.last_change(id, time, |it| it.after.isr.len() < it.before.isr.len())?;
        let left = change.before.isr.iter().find(|node| !change.after.isr.contains(node))?;
        let stop = self.faults.at(*left, (change.time, change.time))?;
        let before = self.registration(id, Time(stop.time.0.checked_sub(1)?))?;
        let missing = before.replicas.iter().find(|node| !before.isr.contains(node))?;
        let is_planned = matches!(stop.kind, FaultKind::Stopped(_) | FaultKind::Restarted(_));
        is_planned.then_some((stop, *missing))
    }
}
