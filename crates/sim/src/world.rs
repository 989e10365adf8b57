//! The world: hosts, processes, everything in transit, and the loop that advances time.
//!
//! A turn handles whatever is due first: an action of the schedule, an entry of the journal, an
//! arrival or a timer. Ties go in that order, then by order of sending for arrivals and by process
//! index for timers. A turn steps at most one node. Its events stay in the outbox, for the recorder
//! and the checks, until [`World::settle`] carries out its orders.

mod addressing;
mod clients;
mod commands;
pub(crate) mod connections;
mod deadlines;
mod faults;
mod health;
pub(crate) mod host;
pub(crate) mod layout;
pub(crate) mod log_dirs;
pub(crate) mod network;
pub(crate) mod process;
pub(crate) mod queue;
pub mod rng;
mod rolling;
mod space;
pub(crate) mod stage;
mod topics;
mod traffic;
mod unsent;
pub mod view;

use crate::recording::trace::{Fact, TraceEvent, WorldEvent};
use crate::schedule::Action;
use crate::world::connections::Connections;
use crate::world::deadlines::Deadlines;
use crate::world::host::{Host, HostId};
use crate::world::layout::Layout;
use crate::world::network::{LinkIndex, Network};
use crate::world::process::{NodeProcess, Phase};
use crate::world::queue::{Entry, Queue};
use crate::world::rng::Rng;
use highwater_protocol::controller::Controller;
use highwater_protocol::hint::{likely, unlikely};
use highwater_protocol::message::Envelope;
use highwater_protocol::metadata::MetadataImage;
use highwater_protocol::slab::{Place, Slab};
use highwater_protocol::sorted::SortedSet;

use highwater_protocol::program;
use highwater_protocol::{
    Command, Event, FactId, Input, NodeId, Order, Outbox, OutgoingMessage, Time,
};
use std::rc::Rc;

/// Something in transit other than a message. Messages are stored in the outbox.
#[derive(Clone, Debug)]
pub(crate) struct Delivery {
    pub(crate) cause: FactId,
    pub(crate) content: Content,
}

#[derive(Clone, Debug)]
pub(crate) enum Content {
    /// The other half of the connection is closed.
    Closed,
    /// A process has finished launching, and takes its first step.
    Start {
        incarnation: u32,
    },
    Command(Command),
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Turn {
    /// The run is over, or a role must be looked up first; nothing was done.
    Over,
    /// Something happened, but no node was stepped.
    Quiet,
    /// The node of this process was stepped.
    Stepped(usize),
}

/// Everything that a run's future depends on. Cloning it is taking a snapshot.
#[derive(Clone, Debug)]
pub(crate) struct World {
    pub(crate) now: Time,
    pub(crate) hosts: Vec<Host>,
    pub(crate) processes: Vec<NodeProcess>,
    /// A copy of [`Layout::controllers`], so that the metadata can be read without the layout.
    controllers: Rc<[usize]>,
    /// Faults of the active controller: the action that ends each, and the node.
    pub(crate) controller_faults: Vec<(Action, NodeId)>,
    pub(crate) queue: Queue,
    pub(crate) deliveries: Slab<Delivery>,
    pub(crate) network: Network,
    pub(crate) connections: Connections,
    /// What waits at a cut link, in the order of sending.
    pub(crate) held: Vec<Entry>,
    pub(crate) next_action: usize,
    /// An index into the journal.
    pub(crate) next_input: usize,
    /// Restarts that wait for other brokers, and requests that wait for a change of topics, as
    /// indices into the schedule's actions.
    pub(crate) rolling: Vec<u32>,
    /// Calls given to the admin client, and the number of the last one that changes topics.
    admin_calls: u32,
    last_topic_call: u32,
    /// When the next action of the schedule is due, the next restart that waited, or the journal's
    /// next entry.
    pub(crate) action_due: Time,
    pub(crate) power: Rng,
    /// For each producer, the partition that its next `produce` action goes to (round robin).
    pub(crate) turns: Vec<u16>,
    /// Hosts that have lost data, through a power loss or a failed or replaced disk.
    pub(crate) lossy: SortedSet<HostId>,
    /// The events and orders that the last step emitted.
    pub(crate) outbox: Outbox,
    /// The message that a node is reading; empty between steps.
    pub(crate) delivered: Place<OutgoingMessage>,
    pub(crate) news: Vec<(FactId, Fact)>,
    deadlines: Deadlines,
    /// The number of turns at the current instant, to detect a livelock.
    turns_at_now: u32,
}

/// More turns than this at one instant mean a livelock.
const TURNS_PER_INSTANT_MAX: u32 = 5_000_000;

impl World {
    pub(crate) fn new(
        layout: &Layout,
        processes: Vec<NodeProcess>,
        network: Network,
        power: Rng,
    ) -> World {
        let mut world = World {
            now: Time::ZERO,
            queue: Queue::default(),
            deliveries: Slab::default(),
            network,
            connections: Connections::new(processes.len()),
            held: Vec::new(),
            controller_faults: Vec::new(),
            next_action: 0,
            next_input: 0,
            rolling: Vec::new(),
            admin_calls: 0,
            last_topic_call: 0,
            action_due: layout.action_due(0).min(layout.input_due(0)),
            power,
            turns: vec![0; layout.schedule.producers.len()],
            lossy: SortedSet::new(),
            outbox: Outbox::default(),
            delivered: Place::default(),
            news: Vec::new(),
            deadlines: Deadlines::new(processes.len()),
            turns_at_now: 0,
            controllers: layout.controllers().collect(),
            hosts: vec![Host::default(); layout.host_count()],
            processes,
        };
        (0..world.processes.len()).for_each(|process| world.set_deadline(process));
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

    /// Takes one turn, if one is due by `end`.
    #[inline(always)]
    pub(crate) fn turn(&mut self, layout: &Layout, end: Time) -> Turn {
        debug_assert!(self.outbox.orders.is_empty() && self.news.is_empty(), "not settled");
        let arrival = self.queue.next_time();
        let (timer, process) = self.deadlines.earliest();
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
            self.step(process, FactId::NONE, &Input::Timeout)
        }
    }

    /// Carries out the action that is due by `end`: the schedule's next, the journal's next entry,
    /// or a restart that waited.
    #[cold]
    fn act(&mut self, layout: &Layout, end: Time) -> Turn {
        // Only the run can write the holder of a role into the schedule.
        if self.action_due > end || self.action_due >= layout.lookups.due() {
            return Turn::Over;
        }
        self.pass_to(self.action_due);
        let mut turn = Turn::Quiet;
        if layout.action_due(self.next_action) == self.now {
            self.carry_out(layout, self.next_action as u32);
            self.next_action += 1;
        } else if program::CAN_CONNECT && layout.input_due(self.next_input) == self.now {
            turn = self.take_input(layout);
        } else {
            self.roll_on(layout);
        }
        self.expect_action(layout);
        turn
    }

    /// Updates when the next action is due, after a change of the schedule, of the journal or of
    /// what a rolling restart waits for.
    #[cold]
    pub(crate) fn expect_action(&mut self, layout: &Layout) {
        let next = layout.action_due(self.next_action).min(layout.input_due(self.next_input));
        self.action_due = next.min(self.roll_due(layout));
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
    pub(crate) fn step(&mut self, process: usize, cause: FactId, input: &Input<&Envelope>) -> Turn {
        self.outbox.begin(self.now, cause);
        let timeout = self.processes[process].step(input, &mut self.outbox);
        self.stepped(process, timeout)
    }

    /// Sets the next timeout of a node after its step.
    #[inline(always)]
    pub(crate) fn stepped(&mut self, process: usize, timeout: Time) -> Turn {
        self.deadlines.set(process, timeout.max(self.now));
        Turn::Stepped(process)
    }

    /// Carries out the orders of the last step, and empties the outbox.
    #[inline(always)]
    pub(crate) fn settle(&mut self, layout: &Layout, process: usize) {
        if unlikely(self.processes[process].phase == Phase::Starting) && self.has_opened() {
            self.processes[process].phase = Phase::Running;
        }
        let may_roll_on = self.may_roll_on();
        self.outbox.events.clear();
        self.outbox.changes.clear();
        self.outbox.removed.clear();
        let mut exit = None;
        for i in 0..self.outbox.orders.len() {
            match self.outbox.orders[i] {
                Order::Send(slot) => self.send(layout, process, slot),
                Order::Close(connection, cause) => self.close(layout, process, cause, &connection),
                Order::Exit(cause) => exit = exit.or(Some(cause)),
            }
        }
        // A step can go on to send after it has decided to exit, so the process ends last.
        if let Some(cause) = exit {
            self.exit(layout, process, cause);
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

    /// Brings the timer tree up to date after a process was paused, resumed or ended.
    pub(crate) fn set_deadline(&mut self, process: usize) {
        let deadline = self.processes[process].deadline(self.now);
        self.deadlines.set(process, deadline);
    }

    /// A process exits by itself. If a start was waiting for that, it happens now. A combined node
    /// shuts down its broker first, and then its controller (class `KafkaRaftServer`).
    #[cold]
    pub(crate) fn exit(&mut self, layout: &Layout, process: usize, cause: FactId) {
        let next_start = self.processes[process].next_start;
        let is_orderly = self.processes[process].phase == Phase::Stopping;
        self.end_process(layout, process, cause);
        match layout.all_roles(process).find(|role| self.processes[*role].is_up()) {
            Some(controller) if is_orderly => self.stop(layout, controller, cause),
            Some(controller) => self.end_process(layout, controller, cause),
            None => {}
        }
        if let Some(start) = next_start {
            self.start(layout, process, start);
        }
    }

    /// Ends a process. If its host has power, the kernel closes the process's connections.
    pub(crate) fn end_process(&mut self, layout: &Layout, process: usize, cause: FactId) {
        self.processes[process].next_start = None;
        let is_killed = self.processes[process].phase != Phase::Stopping;
        if self.processes[process].is_up() {
            let held = self.processes[process].replicas_on_failed_disks();
            let host = &mut self.hosts[layout.host(process).0];
            let powered = host.powered;
            self.processes[process].end(&mut host.disk);
            let cause = self.emit(layout, process, cause, WorldEvent::ProcessDown);
            self.drop_failed(layout, process, &held, cause);
            for (index, direction) in self.connections.process_died(process, powered) {
                self.dispatch_close(index, direction, cause);
            }
        }
        for entry in std::mem::take(&mut self.processes[process].waiting) {
            self.discard(entry);
        }
        if !self.host_of(process).powered {
            self.connections.power_lost(process);
        }
        self.drop_unsent(is_killed.then_some(process));
        self.connections.tidy();
        self.set_deadline(process);
    }

    pub(crate) fn emit(
        &mut self,
        layout: &Layout,
        process: usize,
        cause: FactId,
        event: WorldEvent,
    ) -> FactId {
        let id = self.outbox.number();
        let event = TraceEvent::World(event);
        self.news.push((id, Fact { time: self.now, node: layout.node(process), cause, event }));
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

    /// The process and the state machine of every controller, up or down.
    pub(crate) fn controllers(&self) -> impl Iterator<Item = (&NodeProcess, &Controller)> {
        let both = |index: &usize| Some((&self.processes[*index], self.controller(*index)?));
        self.controllers.iter().filter_map(both)
    }

    /// The active controller and its process. A single node that models the whole quorum is always
    /// active. `None` if no controller is active, or if its process is paused or down.
    pub(crate) fn active_controller(&self) -> Option<(&NodeProcess, &Controller)> {
        let runs =
            |(process, _): &(&NodeProcess, &Controller)| process.node.is_some() && !process.paused;
        let is_active =
            |controller: &Controller| controller.voter_view().is_none_or(|view| view.is_active);
        let active = self.controllers().filter(runs).filter(|(_, c)| is_active(c));
        active.max_by_key(|(_, c)| c.voter_view().map(|view| view.epoch))
    }

    /// The link from the host of one process to the host of another.
    pub(crate) fn link(&self, from: usize, to: usize) -> LinkIndex {
        self.network.link(self.processes[from].host.0, self.processes[to].host.0)
    }

    pub(crate) fn has_lost_data(&self) -> bool {
        !self.lossy.is_empty()
    }

    fn assert_invariants(&self) {
        // The queue holds exactly what is in transit, so it never has stale entries.
        if cfg!(debug_assertions) {
            let deadline = |i: usize| self.processes[i].deadline(self.now);
            let known = |i: usize| self.deadlines.get(i).max(self.now);
            assert!((0..self.processes.len()).all(|i| deadline(i) == known(i)), "timers are known");
            let waiting: usize = self.processes.iter().map(|process| process.waiting.len()).sum();
            let queued = self.queue.len() + self.held.len() + waiting;
            let under_way = self.deliveries.len() + self.outbox.messages.len();
            assert_eq!(queued, under_way, "each thing on its way is queued once");
            let ordered = self.held.is_sorted_by_key(|entry| entry.sequence);
            assert!(ordered, "held in the order of sending");
        }
    }
}
