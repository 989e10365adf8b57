//! The rule that blocked in one phase, read from that phase's chain of waits.

use std::mem::{Discriminant, discriminant};

use highwater_protocol::{Micros, NodeId, PartitionId, order};
use highwater_sim::ledger::harms::owner_at;
use highwater_sim::waits::{Outage, Phase, Wait, WaitKind};

use super::waits::steady;
use crate::why::{FaultKind, Why};

/// So many further waits belong to a row. The others are only in its evidence.
const BESIDES_MAX: usize = 6;
const SECOND: u64 = 1_000_000;

/// What was in the way. It has no timer: that belongs to the row's end.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Block {
    pub by: Blocker,
    /// The partition that the rule is about. It can be a coordinator's, or one that writes queue
    /// behind.
    pub partition: PartitionId,
    /// The states and rules that explain it further.
    pub besides: Vec<Wait>,
}

/// A `state` is that of a process that doesn't serve.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Blocker {
    LeaderOut {
        leader: NodeId,
        state: WaitKind,
    },
    /// The client and the leader couldn't reach each other.
    LeaderCutOff {
        client: NodeId,
        leader: NodeId,
    },
    /// They were in the ISR.
    FollowersOut {
        followers: Vec<NodeId>,
        state: WaitKind,
    },
    /// The same for followers that couldn't fetch. `both` if the cut was in both directions.
    FollowersCut {
        leader: NodeId,
        followers: Vec<NodeId>,
        both: bool,
    },
    /// The same for followers whose disks took so long for a write.
    SlowDisks {
        followers: Vec<NodeId>,
        latency: Micros,
    },
    /// The same for any other reason, which is among the further waits if it is known.
    Followers {
        followers: Vec<NodeId>,
    },
    OnlyReplica {
        broker: NodeId,
        state: WaitKind,
    },
    /// A client stayed with a broker that no longer led.
    OldLeader {
        client: NodeId,
        former: NodeId,
        stay: Stay,
    },
    /// A member of a group kept its partitions.
    MemberOut {
        member: NodeId,
        state: WaitKind,
    },
    /// A member took `each` for a record, while `rate` records a second were committed in its
    /// partitions.
    Pace {
        member: NodeId,
        each: Micros,
        rate: u64,
    },
    /// A wait whose own sentence names the rule.
    Rule(Wait),
    /// Nothing was in the way but the time until a client's next attempt.
    Retry {
        client: NodeId,
    },
    Unknown,
}

impl Blocker {
    /// Equal for the same rule and state, whichever nodes they are about.
    pub(super) fn without_nodes(&self) -> (Discriminant<Blocker>, Option<WaitKind>) {
        let kind = match self {
            Blocker::LeaderOut { state, .. }
            | Blocker::FollowersOut { state, .. }
            | Blocker::OnlyReplica { state, .. }
            | Blocker::MemberOut { state, .. } => Some(*state),
            Blocker::Rule(wait) => Some(wait.kind),
            _ => None,
        };
        (discriminant(self), kind)
    }
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Stay {
    Waiting,
    /// With `acks=0`.
    Sending,
    /// It was cut off from all other brokers.
    Confined,
}

pub(super) fn is_out(kind: WaitKind) -> bool {
    matches!(kind, WaitKind::Down | WaitKind::PowerOff | WaitKind::Paused | WaitKind::Starting)
}

fn is_cut(kind: WaitKind) -> bool {
    matches!(kind, WaitKind::Cut | WaitKind::RequestsCut | WaitKind::ResponsesCut)
}

/// Whether a wait only says why a client needs another node or partition.
fn is_context(kind: WaitKind) -> bool {
    use WaitKind::*;
    matches!(kind, Commit | GroupCoordinator | TransactionCoordinator | Output | ReadReplica)
        || matches!(kind, EarlierRequest | EarlierRecords | Keys)
}

/// Whether a wait says no more than its row's rule and end do.
fn goes_without_saying(kind: WaitKind) -> bool {
    use WaitKind::*;
    kind.is_attempt()
        || matches!(kind, BrokerSession | NewBrokerSession | MemberSession | ControllerElection)
        || matches!(kind, TransactionEnd | Heartbeat | MetadataUpdate | LogRecovery | NewLeader)
        || matches!(kind, Commit | GroupCoordinator | TransactionCoordinator | Rebalance)
}

/// A wait without what changes from moment to moment, and isn't said.
fn lasting(wait: &Wait) -> Wait {
    use WaitKind::{OldMemberSession, OpenTransaction, Processing};
    let is_unsaid = matches!(wait.kind, Processing | OpenTransaction | OldMemberSession);
    let number = if is_unsaid { 0 } else { wait.number };
    Wait { timeout: None, connection: None, number, ..wait.clone() }
}

/// A chain, and the waits of it that a rule's own sentence has said.
struct Reading<'a> {
    chain: &'a [Wait],
    said: Vec<&'a Wait>,
}

impl<'a> Reading<'a> {
    fn find(&self, is_it: impl Fn(WaitKind) -> bool) -> Option<&'a Wait> {
        self.chain.iter().find(|wait| is_it(wait.kind))
    }

    /// The first wait that is wanted, and the nodes of all that are like it. They count as said.
    fn take(&mut self, is_it: impl Fn(&Wait) -> bool) -> Option<(&'a Wait, Vec<NodeId>)> {
        let first = self.chain.iter().find(|wait| is_it(wait))?;
        let is_like = |it: &&Wait| is_it(it) && (it.kind, it.number) == (first.kind, first.number);
        let like = self.chain.iter().filter(is_like);
        self.said.extend(like.clone());
        Some((first, order::distinct(like.map(|wait| wait.node))))
    }

    /// Whether a further wait says more than that a follower was behind.
    fn has_reason_to_lag(&self, node: NodeId) -> bool {
        use WaitKind::{FollowerThrottle, LeaderThrottle, LogDirFailed, LogDirOffline};
        let mut own = self.chain.iter().filter(|wait| wait.node == node);
        own.any(|it| {
            matches!(it.kind, LeaderThrottle | FollowerThrottle | LogDirFailed | LogDirOffline)
        })
    }

    fn take_state(&mut self, node: NodeId) -> Option<WaitKind> {
        self.take(|wait| wait.node == node && is_out(wait.kind)).map(|(wait, _)| wait.kind)
    }

    fn of_followers(&mut self, wait: &Wait) -> Blocker {
        let is_follower = |it: &Wait| wait.peers.contains(&it.node);
        if let Some((state, followers)) = self.take(|it| is_follower(it) && is_out(it.kind)) {
            return Blocker::FollowersOut { followers, state: state.kind };
        }
        let is_cut_off = |it: &Wait| is_follower(it) && is_cut(it.kind) && it.peers == [wait.node];
        if let Some((cut, followers)) = self.take(is_cut_off) {
            let both = cut.kind == WaitKind::Cut;
            return Blocker::FollowersCut { leader: wait.node, followers, both };
        }
        let has_slow_disk = |it: &Wait| is_follower(it) && it.kind == WaitKind::SlowDisk;
        if let Some((disk, followers)) = self.take(has_slow_disk) {
            return Blocker::SlowDisks { followers, latency: Micros(disk.number) };
        }
        // The others may only be a fetch behind.
        let held = self.chain.iter().filter(|it| is_follower(it)).map(|it| it.node);
        let held = Some(order::distinct(held)).filter(|nodes| !nodes.is_empty());
        Blocker::Followers { followers: held.unwrap_or_else(|| wait.peers.clone()) }
    }
}

impl Why<'_> {
    pub(super) fn block(&self, outage: Outage, phase: &Phase) -> Block {
        use WaitKind::*;
        let mut reading = Reading { chain: &phase.chain, said: Vec::new() };
        let is_obstacle = |kind: WaitKind| !kind.is_attempt() && !is_context(kind);
        let first = reading.find(is_obstacle).filter(|_| !phase.is_retry());
        let is_of_group = |it: &&Wait| matches!(it.kind, OpenTransaction | NoMember | Processing);
        let has_moved = reading.find(|kind| kind == NewLeader).is_some();
        // Whatever else is in the way, these are enough to keep every request from a partition.
        let decisive = first
            .filter(is_of_group)
            .or_else(|| reading.find(|kind| matches!(kind, EligibleReplica | OldMemberSession)))
            .or_else(|| reading.find(|kind| kind == MemberSession))
            .or_else(|| {
                phase
                    .chain
                    .iter()
                    .skip_while(|it| it.kind != NewLeader)
                    .find(|it| it.kind == MinIsr)
            })
            .or_else(|| reading.find(|kind| kind == NewLeader).filter(|_| first.is_some()))
            .or(first);
        let partition = phase.partition_of(decisive).unwrap_or(outage.partition);
        reading.said.extend(decisive.filter(|wait| !wait.kind.is_fault()));
        let by = match (decisive, phase.chain.first()) {
            (Some(wait), _) => self.blocker(&mut reading, wait, partition, phase),
            (None, Some(wait)) => Blocker::Retry { client: wait.node },
            (None, None) => Blocker::Unknown,
        };
        let is_relevant = |wait: &&Wait| match &by {
            Blocker::Rule(rule) if wait.kind == TransactionCoordinator => {
                (rule.kind, rule.node) == (OpenTransaction, wait.node)
            }
            _ if goes_without_saying(wait.kind) || reading.said.contains(wait) => false,
            Blocker::OldLeader { .. } if reading.find(|it| it == DeadConnection).is_some() => {
                wait.kind == DeadConnection
            }
            _ if wait.kind == Down && phase.chain.contains(&Wait::new(DiskFull, wait.node)) => {
                false
            }
            _ if wait.kind == CatchUp && reading.has_reason_to_lag(wait.node) => false,
            Blocker::OldLeader { former, stay, .. } => {
                let is_unaware = self.is_with_controller(wait) && *stay != Stay::Confined;
                wait.node == *former && (is_out(wait.kind) || is_unaware)
                    || matches!(wait.kind, Backoff | MetadataAge)
                    || is_cut(wait.kind) && wait.node == phase.chain[0].node
            }
            // What the former leader waited for is beside the point.
            Blocker::Rule(rule) if has_moved && rule.kind == MinIsr => {
                let mut later = phase.chain.iter().skip_while(|it| it.kind != NewLeader);
                is_out(wait.kind) || later.any(|it| it == *wait)
            }
            _ if wait.kind == DeadConnection => {
                reading.find(|kind| kind == EligibleReplica || is_out(kind)).is_none()
            }
            Blocker::Rule(_) => true,
            // A silent broker's link to the controller only decides how the wait ends.
            _ => {
                !self.is_with_controller(wait)
                    || reading.find(|it| matches!(it, IsrChange | NoController)).is_some()
            }
        };
        // A node that is out gets no requests, whichever direction is cut.
        let as_said = |wait: &Wait| match wait.kind {
            ResponsesCut
                if phase.chain.iter().any(|it| is_out(it.kind) && wait.peers == [it.node]) =>
            {
                Wait { kind: Cut, ..lasting(wait) }
            }
            _ => lasting(wait),
        };
        let besides = phase.chain.iter().filter(is_relevant).map(as_said).take(BESIDES_MAX);
        Block { besides: besides.collect(), by, partition }
    }

    fn is_with_controller(&self, wait: &Wait) -> bool {
        let controllers = self.run().schedule().controller_ids();
        wait.kind.is_fault() && wait.peer().is_some_and(|peer| controllers.contains(&peer))
    }

    fn blocker<'c>(
        &self,
        reading: &mut Reading<'c>,
        wait: &'c Wait,
        partition: PartitionId,
        phase: &Phase,
    ) -> Blocker {
        use WaitKind::*;
        let state = self.registration(partition, steady(phase));
        let leader = state.and_then(|state| state.leader);
        let is_of_former = matches!(wait.kind, Followers | MinIsr) && Some(wait.node) != leader;
        // A leader that is cut off from the controller can have an ISR of its own.
        let is_agreed = state.is_some_and(|it| wait.peers.iter().all(|peer| it.isr.contains(peer)));
        let found = match wait.kind {
            Followers if !is_of_former && is_agreed => Some(reading.of_followers(wait)),
            EligibleReplica if state.is_some_and(|state| state.replicas == wait.peers) => {
                let only = wait.peer().filter(|_| wait.peers.len() == 1);
                only.and_then(|broker| {
                    Some(Blocker::OnlyReplica { broker, state: reading.take_state(broker)? })
                })
            }
            NewLeader => self.old_leader(reading, wait, phase).or_else(|| {
                let is_its = |it: &Wait| it.node == wait.node && it.peer() == leader;
                reading.take(|it| it.kind == Cut && is_its(it))?;
                leader.map(|leader| Blocker::LeaderCutOff { client: wait.node, leader })
            }),
            MemberSession => wait.peer().and_then(|member| {
                Some(Blocker::MemberOut { member, state: reading.take_state(member)? })
            }),
            Processing => self.pace(wait.node, phase),
            Cut if wait.peer() == leader && self.run().schedule().broker(wait.node).is_none() => {
                reading.said.push(wait);
                leader.map(|leader| Blocker::LeaderCutOff { client: wait.node, leader })
            }
            _ if wait.kind.is_fault() || is_of_former => leader.and_then(|leader| {
                Some(Blocker::LeaderOut { leader, state: reading.take_state(leader)? })
            }),
            _ => None,
        };
        // Without the member's own state, its cut link says why the group waited for it.
        let cut = reading.find(is_cut).filter(|_| wait.kind == MemberSession);
        found.unwrap_or_else(|| {
            let rule = cut.unwrap_or(wait);
            reading.said.push(rule);
            Blocker::Rule(lasting(rule))
        })
    }

    fn old_leader(&self, reading: &mut Reading, moved: &Wait, phase: &Phase) -> Option<Blocker> {
        let client = moved.node;
        let is_own = |wait: &&Wait| wait.kind.is_attempt() && wait.node == client;
        let attempt = reading.chain.iter().rfind(is_own)?;
        let former = attempt.peer().filter(|peer| Some(*peer) != moved.peer())?;
        self.last_change(moved.partition?, phase.seen, |it| it.before.leader == Some(former))?;
        let instant = (phase.seen, phase.seen + Micros(1));
        let is_cut_off = |broker| {
            let fault = self.faults().between(client, broker, instant);
            fault.is_some_and(|fault| matches!(fault.kind, FaultKind::Cut(_)))
        };
        let mut brokers = self.run().schedule().brokers.iter().map(|spec| spec.id);
        let is_running = !reading.chain.iter().any(|it| it.node == former && is_out(it.kind))
            && reading.find(|kind| kind == WaitKind::DeadConnection).is_none();
        let stay = match attempt.kind {
            _ if is_running && brokers.all(|it| is_cut_off(it) != (it == former)) => Stay::Confined,
            WaitKind::Sending => Stay::Sending,
            _ => Stay::Waiting,
        };
        Some(Blocker::OldLeader { client, former, stay })
    }

    /// `None` unless more records came than the member could process.
    fn pace(&self, member: NodeId, phase: &Phase) -> Option<Blocker> {
        let run = self.run();
        let index = run.consumer_index(member)?;
        let slowed = self.faults().slowing(member, (phase.seen, phase.seen));
        let usual = run.schedule().consumers[index].config.process_time;
        let each = slowed.and_then(|fault| fault.kind.latency()).unwrap_or(usual);
        let group = &run.history().groups[usize::from(self.group_of(member)?.0)];
        // A member that has left the group still works on its last poll.
        let own = group.partitions.iter().filter(|it| {
            [phase.from, phase.seen].iter().any(|time| owner_at(it, *time) == Some(index as u16))
        });
        let committed = own.filter_map(|read| {
            let marks = &run.history().partition(read.partition)?.high_watermark;
            u64::try_from(marks.at(phase.to)? - marks.at(phase.from).unwrap_or(0)).ok()
        });
        let length = phase.length().0.max(1);
        let rate = (committed.sum::<u64>() * SECOND + length / 2) / length;
        (rate * each.0 > SECOND).then_some(Blocker::Pace { member, each, rate })
    }
}

impl Block {
    /// The wait of the rule, if it has no wording but that wait's.
    pub fn rule(&self) -> Option<&Wait> {
        if let Blocker::Rule(wait) = &self.by { Some(wait) } else { None }
    }

    pub(crate) fn is_rule(&self, kind: WaitKind) -> bool {
        self.rule().is_some_and(|wait| wait.kind == kind)
    }

    /// Whether it names anything that was in the way.
    pub(crate) fn is_known(&self) -> bool {
        !matches!(self.by, Blocker::Retry { .. } | Blocker::Unknown)
    }

    /// The one node that its sentence is about.
    pub(crate) fn subject(&self) -> Option<NodeId> {
        match &self.by {
            _ if !self.besides.is_empty() => None,
            Blocker::LeaderOut { leader: node, .. } | Blocker::MemberOut { member: node, .. } => {
                Some(*node)
            }
            Blocker::FollowersOut { followers, .. } | Blocker::SlowDisks { followers, .. } => {
                followers.first().copied().filter(|_| followers.len() == 1)
            }
            _ => None,
        }
    }
}
