//! Each outage divided by what was in the way, as the charts show it and the rows number it.

use highwater_protocol::{NodeId, PartitionId, order};
use highwater_sim::ledger::Interval;
use highwater_sim::ledger::harms::Kind;
use highwater_sim::waits::{Outage, WaitKind};

use super::blame::SEQUEL;
use super::rows::{Block, Blocker, Row, Shown};
use super::{Diagnosis, RootCause};

/// A part of one client's outage in which the same was in the way.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct OutagePhase {
    pub outage: Outage,
    pub when: Interval,
    /// That of its row.
    pub number: Option<usize>,
    /// `None` if there is no short name for it.
    pub holdup: Option<Holdup>,
}

/// What was in the way, as far as a label can say.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Holdup {
    /// None is elected, or the process of the elected one doesn't work.
    NoLeader,
    /// The partition waits for these brokers.
    Brokers(Vec<NodeId>),
    /// The client itself waits for this broker, or can't reach it.
    Destination(NodeId),
    CutLink,
    TooFewReplicas,
    /// A coordinator's partition, or one that the writes queue behind.
    Partition(PartitionId),
    NoController,
    NoCoordinator,
    NoMember,
    SilentMember,
    Rebalance,
    OpenTransaction,
    Throttle,
    SlowProcessing,
    TooLarge,
    TopicDeleted,
}

/// `first` has the rows of the first harm. A brief phase without a number joins the one before.
pub(super) fn of(outage: Outage, rows: &[Row], first: &Shown) -> Vec<OutagePhase> {
    let mut all: Vec<OutagePhase> = Vec::new();
    for row in rows {
        let Some(waited) = row.waited() else { continue };
        let when = row.when();
        let is_same = |shown: &&&Row| {
            let is_then = shown.times.iter().any(|it| it.0 < when.1 && when.0 < it.1);
            let own = shown.waited().filter(|_| is_then);
            own.is_some_and(|it| (it.waiter, &it.block) == (waited.waiter, &waited.block))
        };
        let number = first.rows.iter().find(is_same).and_then(|shown| first.number(shown));
        let holdup = holdup(&waited.block, outage);
        let is_brief = row.length() <= SEQUEL;
        match all.last_mut().filter(|last| last.number.or(number).is_none()) {
            Some(last) if is_brief || last.holdup == holdup => last.when.1 = when.1,
            Some(last) if last.when.1.since(last.when.0) <= SEQUEL => {
                (last.when.1, last.holdup) = (when.1, holdup);
            }
            _ => all.push(OutagePhase { outage, when, number, holdup }),
        }
    }
    all
}

impl Diagnosis {
    /// The actions of the schedule behind the first harm's waits, or else behind any wait. If
    /// trials have been run, also those that they blame for the first harm.
    pub fn harmful_actions(&self) -> Vec<u32> {
        let is_first = |cause: &RootCause| cause.kind == self.first_kind();
        let has_own = self.waits.iter().any(is_first);
        let waits = self.waits.iter().filter(|it| !has_own || is_first(it)).flat_map(|it| &it.wait);
        let faults = waits.flat_map(|it| &it.faults);
        let awaited = order::distinct(faults.map(|fault| fault.action));
        let blamed = self.script.iter().filter(|event| {
            self.first_kind().is_some_and(|kind: Kind| event.blamed_for.contains(&kind))
                && event.actions.iter().all(|action| !awaited.contains(action))
        });
        order::distinct(blamed.map(|event| event.actions[0]).chain(awaited.iter().copied()))
    }
}

fn holdup(block: &Block, outage: Outage) -> Option<Holdup> {
    use WaitKind::*;
    let has = |kinds: &[WaitKind]| {
        block.rule().into_iter().chain(&block.besides).any(|wait| kinds.contains(&wait.kind))
    };
    Some(match &block.by {
        Blocker::Retry { .. } | Blocker::Unknown => return None,
        Blocker::MemberOut { .. } => Holdup::SilentMember,
        Blocker::Pace { .. } => Holdup::SlowProcessing,
        Blocker::Rule(wait) if wait.kind == InternalTopic => Holdup::NoCoordinator,
        Blocker::Rule(wait) if wait.kind == NoMember => Holdup::NoMember,
        Blocker::Rule(wait) if wait.kind == OldMemberSession => Holdup::SilentMember,
        Blocker::Rule(wait) if wait.kind == OpenTransaction => Holdup::OpenTransaction,
        Blocker::Rule(wait) if wait.kind == Processing => Holdup::SlowProcessing,
        Blocker::Rule(wait) if wait.kind == TopicDeleted => Holdup::TopicDeleted,
        Blocker::Rule(wait) if matches!(wait.kind, Rebalance | InitialRebalance) => {
            Holdup::Rebalance
        }
        _ if has(&[RecordSize, BatchSize, Sequence]) => Holdup::TooLarge,
        _ if has(&[Quorum, Controller, NoController]) => Holdup::NoController,
        _ if has(&[LeaderThrottle, FollowerThrottle]) => Holdup::Throttle,
        _ if block.partition != outage.partition => Holdup::Partition(block.partition),
        Blocker::LeaderOut { .. } | Blocker::OnlyReplica { .. } => Holdup::NoLeader,
        Blocker::LeaderCutOff { leader: broker, .. }
        | Blocker::OldLeader { former: broker, .. } => Holdup::Destination(*broker),
        Blocker::FollowersOut { followers, .. }
        | Blocker::FollowersCut { followers, .. }
        | Blocker::SlowDisks { followers, .. }
        | Blocker::Followers { followers } => Holdup::Brokers(followers.clone()),
        Blocker::Rule(wait) => match wait.kind {
            EligibleReplica => Holdup::NoLeader,
            MinIsr => Holdup::TooFewReplicas,
            Cut | RequestsCut | ResponsesCut => Holdup::CutLink,
            DeadConnection => Holdup::Destination(wait.peer()?),
            RecentFollowers => Holdup::Brokers(wait.peers.clone()),
            SlowDisk | SlowBroker | DiskFull | LogDirFailed => Holdup::Brokers(vec![wait.node]),
            _ => return None,
        },
    })
}
