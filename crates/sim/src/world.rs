//! The world: every node, everything on its way, and the loop that lets time pass.
//!
//! A turn takes whatever is due first: an action of the schedule, something that arrives, or a
//! timer; in this order at equal times, arrivals in the order of sending, timers by place. A turn
//! steps at most one node. What it told stays in the outbox for the readers until
//! [`World::settle`] carries out what it wants done.

pub(crate) mod addressing;
pub(crate) mod connections;
mod deadlines;
mod faults;
mod health;
pub(crate) mod layout;
pub(crate) mod log_dirs;
pub mod network;
pub(crate) mod process;
pub(crate) mod queue;
pub mod rng;
mod rolling;
pub(crate) mod stage;
mod traffic;
pub mod view;

use crate::recording::trace::{Fact, TraceEvent, WorldEvent};
use crate::schedule::Action;
use crate::world::connections::Connections;
use crate::world::deadlines::Deadlines;
use crate::world::layout::{CONTROLLER, Layout};
use crate::world::network::Network;
use crate::world::process::{Disk, Machine, Phase};
use crate::world::queue::{Entry, Queue};
use crate::world::rng::Rng;
use highwater_protocol::controller::Controller;
use highwater_protocol::hint::{likely, unlikely};
use highwater_protocol::message::Envelope;
use highwater_protocol::metadata::MetadataImage;
use highwater_protocol::slab::{Place, Slab};
use highwater_protocol::zookeeper::ZooKeeper;
use highwater_protocol::{
    Command, Event, FactId, Input, Node, NodeId, Order, Outbox, OutgoingMessage, Time,
};
use std::collections::BTreeSet;

/// Something on its way that is not a message; messages lie in the outbox.
#[derive(Clone, Debug)]
pub(crate) struct Delivery {
    pub(crate) cause: FactId,
    pub(crate) content: Content,
}

#[derive(Clone, Debug)]
pub(crate) enum Content {
    /// The other half of the connection is closed.
    Closed,
    /// A process, started a while ago, makes its first move.
    Start {
        incarnation: u32,
    },
    Command(Command),
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Turn {
    /// The run is over; nothing was done.
    Over,
    /// Something happened that no node took notice of.
    Quiet,
    /// The node at this machine made a step.
    Stepped(usize),
}

/// Everything that a run's future depends on. Cloning it is taking a snapshot.
#[derive(Clone, Debug)]
pub(crate) struct World {
    pub(crate) now: Time,
    pub(crate) machines: Vec<Machine>,
    /// How many of the machines, the last ones, are controllers beside the first.
    other_controllers: usize,
    /// Faults of the active controller: the action that ends each, and the node.
    pub(crate) controller_faults: Vec<(Action, NodeId)>,
    pub(crate) queue: Queue,
    pub(crate) deliveries: Slab<Delivery>,
    pub(crate) network: Network,
    pub(crate) connections: Connections,
    /// What waits at a cut link, in the order of sending.
    pub(crate) held: Vec<Entry>,
    pub(crate) next_action: usize,
    /// Restarts that wait for other brokers, by their places in the schedule's actions.
    pub(crate) rolling: Vec<u32>,
    /// When the next action of the schedule is due, or the next restart that waited.
    action_due: Time,
    pub(crate) power: Rng,
    /// The partition that each producer's next batch of the script's own goes to.
    pub(crate) turns: Vec<u16>,
    /// Places whose disk has lost data: power loss, or a replaced disk.
    pub(crate) lossy: BTreeSet<usize>,
    /// What the node that stepped told and wants done.
    pub(crate) outbox: Outbox,
    /// The message that a node is reading; empty between steps.
    pub(crate) delivered: Place<OutgoingMessage>,
    pub(crate) news: Vec<(FactId, Fact)>,
    deadlines: Deadlines,
    /// Turns at this very instant, to find a node that does not move on.
    turns_at_now: u32,
}

/// No instant of a run has that many turns, unless a node goes in circles.
const TURNS_PER_INSTANT_MAX: u32 = 5_000_000;

impl World {
    pub(crate) fn new(
        layout: &Layout,
        machines: Vec<Machine>,
        network: Network,
        power: Rng,
    ) -> World {
        let mut world = World {
            now: Time::ZERO,
            queue: Queue::default(),
            deliveries: Slab::default(),
            network,
            connections: Connections::new(machines.len()),
            held: Vec::new(),
            controller_faults: Vec::new(),
            next_action: 0,
            rolling: Vec::new(),
            action_due: layout.action_due(0),
            power,
            turns: vec![0; layout.schedule.producers.len()],
            lossy: BTreeSet::new(),
            outbox: Outbox::default(),
            delivered: Place::default(),
            news: Vec::new(),
            deadlines: Deadlines::new(machines.len()),
            turns_at_now: 0,
            other_controllers: layout.controllers().count() - 1,
            machines,
        };
        (0..world.machines.len()).for_each(|machine| world.set_deadline(machine));
        world
    }

    pub(crate) fn next_time(&self) -> Time {
        self.action_due.min(self.queue.next_time()).min(self.deadlines.earliest().0)
    }

    /// What arrives in the next turn, if that is an arrival.
    pub(crate) fn next_arrival(&self) -> Option<Entry> {
        let first = self.queue.first().copied();
        let others = self.deadlines.earliest().0;
        first.filter(|entry| entry.time < self.action_due && entry.time <= others)
    }

    /// Takes one turn, if one is due until `end`.
    #[inline(always)]
    pub(crate) fn turn(&mut self, layout: &Layout, end: Time) -> Turn {
        debug_assert!(self.outbox.orders.is_empty() && self.news.is_empty(), "not settled");
        let arrival = self.queue.next_time();
        let (timer, machine) = self.deadlines.earliest();
        let time = arrival.min(timer);
        if unlikely(time >= self.action_due) {
            return self.act(layout, end);
        }
        if unlikely(time > end) {
            return Turn::Over;
        }
        self.pass_to(time);
        if arrival == time {
            self.arrive(layout)
        } else {
            self.step(machine, FactId::NONE, &Input::Timeout)
        }
    }

    /// Carries out the action that is due until `end`: the schedule's next, or a restart that
    /// waited.
    #[cold]
    fn act(&mut self, layout: &Layout, end: Time) -> Turn {
        if self.action_due > end || self.action_due == Time::NEVER {
            return Turn::Over;
        }
        self.pass_to(self.action_due);
        if layout.action_due(self.next_action) == self.now {
            self.carry_out(layout, self.next_action as u32);
            self.next_action += 1;
        } else {
            self.roll_on(layout);
        }
        self.expect_action(layout);
        Turn::Quiet
    }

    /// Updates when the next action is due, after a change of the schedule or of what a rolling
    /// restart waits for.
    #[cold]
    pub(crate) fn expect_action(&mut self, layout: &Layout) {
        self.action_due = layout.action_due(self.next_action).min(self.roll_due(layout));
    }

    fn pass_to(&mut self, time: Time) {
        debug_assert!(time >= self.now, "time runs forward");
        if likely(time > self.now) {
            self.now = time;
            self.turns_at_now = 1;
        } else {
            self.turns_at_now += 1;
            assert!(self.turns_at_now < TURNS_PER_INSTANT_MAX, "time doesn't advance after {time}");
        }
    }

    #[inline(always)]
    pub(crate) fn step(&mut self, machine: usize, cause: FactId, input: &Input<&Envelope>) -> Turn {
        self.outbox.begin(self.now, cause);
        let timeout = self.machines[machine].step(input, &mut self.outbox);
        self.stepped(machine, timeout)
    }

    /// Notes the next timeout of a node that has made a step.
    #[inline(always)]
    pub(crate) fn stepped(&mut self, machine: usize, timeout: Time) -> Turn {
        self.deadlines.set(machine, timeout.max(self.now));
        Turn::Stepped(machine)
    }

    /// Carries out what the node that has stepped wants done, and empties the outbox.
    #[inline(always)]
    pub(crate) fn settle(&mut self, layout: &Layout, machine: usize) {
        if unlikely(self.machines[machine].phase == Phase::Starting) && self.has_opened() {
            self.machines[machine].phase = Phase::Running;
        }
        let may_roll_on = self.may_roll_on();
        self.outbox.events.clear();
        self.outbox.changes.clear();
        self.outbox.removed.clear();
        for i in 0..self.outbox.orders.len() {
            debug_assert!(self.machines[machine].is_up(), "a process ends last of all");
            match self.outbox.orders[i] {
                Order::Send(slot) => self.send(layout, machine, slot),
                Order::Close(connection, cause) => self.close(layout, machine, cause, &connection),
                Order::Exit(cause) => self.exit(layout, machine, cause),
            }
        }
        self.outbox.orders.clear();
        if may_roll_on {
            self.expect_action(layout);
        }
        self.assert_invariants();
    }

    /// Whether the broker that has stepped is fully started.
    pub(crate) fn has_opened(&self) -> bool {
        self.outbox.events.iter().any(|(_, event)| *event == Event::BrokerRunning)
    }

    /// Brings the timer tree up to date with a node that has stopped or gone on.
    pub(crate) fn set_deadline(&mut self, machine: usize) {
        let deadline = self.machines[machine].deadline(self.now);
        self.deadlines.set(machine, deadline);
    }

    /// The process at a machine ends by itself. If a start was waiting for that, it happens now.
    #[cold]
    pub(crate) fn exit(&mut self, layout: &Layout, machine: usize, cause: FactId) {
        let next_start = self.machines[machine].next_start;
        self.end_process(layout, machine, cause);
        if let Some(start) = next_start {
            self.start(layout, machine, start);
        }
    }

    /// Ends the process at a machine that keeps running.
    pub(crate) fn end_process(&mut self, layout: &Layout, machine: usize, cause: FactId) {
        self.end(layout, machine, cause, true);
    }

    /// Ends the process at a machine, which has lost power unless it is `powered`.
    pub(crate) fn end(&mut self, layout: &Layout, machine: usize, cause: FactId, powered: bool) {
        self.machines[machine].powered = powered;
        self.machines[machine].next_start = None;
        if self.machines[machine].is_up() {
            let held = self.machines[machine].replicas_on_failed_disks();
            self.machines[machine].end_process();
            let cause = self.emit(layout, machine, cause, WorldEvent::ProcessDown);
            self.drop_failed(layout, machine, &held, cause);
            for (index, direction) in self.connections.process_died(machine, powered) {
                self.dispatch_close(index, direction, cause);
            }
        }
        for entry in std::mem::take(&mut self.machines[machine].waiting) {
            self.discard(entry);
        }
        self.connections.tidy();
        self.set_deadline(machine);
    }

    pub(crate) fn emit(
        &mut self,
        layout: &Layout,
        machine: usize,
        cause: FactId,
        event: WorldEvent,
    ) -> FactId {
        let id = self.outbox.number();
        let event = TraceEvent::World(event);
        self.news.push((id, Fact { time: self.now, node: layout.nodes[machine], cause, event }));
        id
    }

    /// What the controllers have committed, up or down; in ZooKeeper mode what ZooKeeper holds.
    pub(crate) fn metadata(&self) -> &MetadataImage {
        if let Some(zookeeper) = self.zookeeper() {
            return zookeeper.image();
        }
        let images = self.controllers().map(|(_, controller)| controller.image());
        images.max_by_key(|image| image.offset).expect("there is a controller")
    }

    /// Every controller's machine and state machine, up or down.
    pub(crate) fn controllers(&self) -> impl Iterator<Item = (&Machine, &Controller)> {
        let others = &self.machines[self.machines.len() - self.other_controllers..];
        let all = std::iter::once(&self.machines[CONTROLLER]).chain(others);
        all.filter_map(|machine| Some((machine, machine.controller()?)))
    }

    /// The controller that is active, and its place; where one stands for all, that one. `None`
    /// while there is none, or its process does not run.
    pub(crate) fn active_controller(&self) -> Option<(&Machine, &Controller)> {
        let runs =
            |(machine, _): &(&Machine, &Controller)| machine.node.is_some() && !machine.paused;
        let is_active =
            |controller: &Controller| controller.voter_view().is_none_or(|view| view.is_active);
        let active = self.controllers().filter(runs).filter(|(_, c)| is_active(c));
        active.max_by_key(|(_, c)| c.voter_view().map(|view| view.epoch))
    }

    pub(crate) fn zookeeper(&self) -> Option<&ZooKeeper> {
        let machine = &self.machines[CONTROLLER];
        match (&machine.node, &machine.disk) {
            (Some(Node::ZooKeeper(zookeeper)), _) => Some(zookeeper),
            (None, Some(Disk::ZooKeeper(zookeeper))) => Some(zookeeper),
            _ => None,
        }
    }

    pub(crate) fn has_lost_data(&self) -> bool {
        !self.lossy.is_empty()
    }

    fn assert_invariants(&self) {
        // The queue holds exactly what is in transit, so it never has stale entries.
        if cfg!(debug_assertions) {
            let deadline = |i: usize| self.machines[i].deadline(self.now);
            let known = |i: usize| self.deadlines.get(i).max(self.now);
            assert!((0..self.machines.len()).all(|i| deadline(i) == known(i)), "timers are known");
            let waiting: usize = self.machines.iter().map(|machine| machine.waiting.len()).sum();
            let queued = self.queue.len() + self.held.len() + waiting;
            let under_way = self.deliveries.len() + self.outbox.messages.len();
            assert_eq!(queued, under_way, "each thing on its way is queued once");
            let ordered = self.held.is_sorted_by_key(|entry| entry.sequence);
            assert!(ordered, "held in the order of sending");
        }
    }
}
