//! Chains of waits, and the phases of an outage.
//!
//! A chain follows the nodes' own answers from a client to a fault or a timer: the producer waits
//! for the leader, the leader for a follower, and the follower is paused. It goes on with whatever
//! will clear the obstacle, such as the follower's session at the controller. Nodes are asked only
//! in a replay, so a run pays nothing.

mod clients;
mod controllers;
mod coordinators;
mod links;
mod phases;
mod replay;
mod replicas;

use highwater_protocol::broker::Broker;
use highwater_protocol::group::GroupId;
use highwater_protocol::metadata::PartitionRegistration;
pub use highwater_protocol::wait::{Timeout, Wait, WaitKind};
use highwater_protocol::{Acks, NodeId, PartitionId, Time};
pub use links::SLOW_MESSAGE;
pub use phases::{Ending, Phase};
pub use replay::{Outage, Replay};

use crate::ledger::harms::{Kind, Owner};
use crate::world::World;
use crate::world::layout::Layout;
use crate::world::process::NodeProcess;

/// Where a chain begins. Clients are named by their indices in the schedule.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Waiter {
    Producer(u16),
    Consumer(u16),
    Group(GroupId),
    /// The commits of a group.
    Commits(GroupId),
    /// A write with `acks=all` that went straight to the leader.
    Partition,
    /// A rolling restart or a reassignment.
    Operation,
}

impl Waiter {
    /// Who waited in a harm of the owner with this index; `None` if the harm is no wait.
    pub fn of(kind: Kind, index: u16) -> Option<Waiter> {
        kind.is_wait().then_some(match (kind, kind.owner()) {
            (Kind::CommitsStuck, _) => Waiter::Commits(GroupId(index)),
            (Kind::Unfinished, _) => Waiter::Operation,
            (_, Owner::Producer) => Waiter::Producer(index),
            (_, Owner::Consumer) => Waiter::Consumer(index),
            (_, Owner::Group) => Waiter::Group(GroupId(index)),
            (_, Owner::Partition) => Waiter::Partition,
        })
    }
}

/// The chain of a waiter in a partition; empty if nobody can say what is in the way.
pub(crate) fn chain(
    layout: &Layout,
    world: &World,
    now: Time,
    (waiter, id): (Waiter, PartitionId),
) -> Vec<Wait> {
    let mut chain = Chain { layout, world, now, waits: Vec::new() };
    match waiter {
        Waiter::Producer(index) => chain.producer(layout.producer_node(index.into()), Some(id)),
        Waiter::Consumer(index) => {
            chain.consumer(layout.consumer_node(index.into()), id) || chain.unconfirmed_writes(id)
        }
        Waiter::Group(group) => chain.group(group, id) || chain.unconfirmed_writes(id),
        Waiter::Commits(group) => chain.commits(group, id),
        Waiter::Partition => {
            chain.partition(id, &|chain, leader| chain.write(leader, id, Acks::All))
        }
        Waiter::Operation => chain.operation(id),
    };
    let missing = &layout.schedule.environment.omitted.not_in_release;
    for timeout in chain.waits.iter_mut().filter_map(|wait| wait.timeout.as_mut()) {
        if missing.contains(&timeout.setting) {
            timeout.setting = "";
        }
    }
    chain.waits
}

/// The throttle that holds a follower back, whether or not anybody waits for that follower.
pub(crate) fn throttle(
    layout: &Layout,
    world: &World,
    now: Time,
    (node, id): (NodeId, PartitionId),
) -> Option<Wait> {
    Chain { layout, world, now, waits: Vec::new() }.throttle(node, id)
}

/// Each method that follows a wait adds what it finds, and returns whether that is an obstacle.
struct Chain<'a> {
    layout: &'a Layout,
    world: &'a World,
    now: Time,
    waits: Vec<Wait>,
}

/// Follows a request on, within the broker that has got it.
type Serve<'s, 'a> = &'s dyn Fn(&mut Chain<'a>, NodeId) -> bool;

impl<'a> Chain<'a> {
    /// With `acks=0`, a reader can wait for acknowledged records that no broker has yet.
    fn unconfirmed_writes(&mut self, id: PartitionId) -> bool {
        let layout = self.layout;
        let topic = self.world.metadata().partition(id).map(|partition| partition.topic.0);
        let mut producers = layout.schedule.producers.iter().enumerate();
        producers.any(|(index, spec)| {
            let known = self.waits.len();
            let is_held = (Some(spec.topic), spec.config.acks) == (topic, Acks::None)
                && self.producer(layout.producer_node(index), Some(id));
            if !is_held {
                self.waits.truncate(known);
            }
            is_held
        })
    }

    fn has(&self, wait: &Wait) -> bool {
        self.waits.iter().any(|known| known.is_same(wait))
    }

    /// Returns whether there was a wait to add.
    fn add(&mut self, wait: impl Into<Option<Wait>>) -> bool {
        let Some(wait) = wait.into() else { return false };
        if !self.has(&wait) {
            self.waits.push(wait);
        }
        true
    }

    /// Adds a wait only if `follow` finds an obstacle behind it. A cycle of waits ends here.
    fn through(&mut self, wait: Wait, follow: impl FnOnce(&mut Self) -> bool) -> bool {
        let length = self.waits.len();
        let is_blocked = self.has(&wait) || self.add(wait) && follow(self);
        if !is_blocked {
            self.waits.truncate(length);
        }
        is_blocked
    }

    /// An empty chain, to look for an obstacle without adding it.
    fn aside(&self) -> Chain<'a> {
        Chain { waits: Vec::new(), ..*self }
    }

    fn process(&self, node: NodeId) -> Option<&'a NodeProcess> {
        Some(&self.world.processes[self.layout.process(node)?])
    }

    /// Only a process that runs can answer.
    fn running(&self, node: NodeId) -> Option<&'a NodeProcess> {
        self.process(node).filter(|process| process.node.is_some() && !process.paused)
    }

    fn broker(&self, node: NodeId) -> Option<&'a Broker> {
        self.running(node)?.broker()
    }

    fn registration(&self, id: PartitionId) -> Option<&'a PartitionRegistration> {
        self.world.metadata().partition(id).map(AsRef::as_ref)
    }

    fn leader(&self, id: PartitionId) -> Option<NodeId> {
        self.registration(id)?.leader
    }
}

impl crate::Schedule {
    /// The name of a client or a group.
    pub fn waiter_name(&self, waiter: Waiter) -> Option<&str> {
        match waiter {
            Waiter::Producer(index) => Some(&self.producers[usize::from(index)].name),
            Waiter::Consumer(index) => Some(&self.consumers[usize::from(index)].name),
            Waiter::Group(group) | Waiter::Commits(group) => Some(self.group_name(group)),
            Waiter::Partition | Waiter::Operation => None,
        }
    }
}
