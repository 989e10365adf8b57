//! Named checks: what must hold in every run, by the ids of `docs/protocol/guarantees.md`.
//!
//! Checks read; they never change a run.

mod availability;
mod committed;
mod consumers;
mod context;
mod durability;
mod groups;
mod guarantees;
mod high_watermark;
mod logs;
mod per_partition;
mod preconditions;
mod proposals;
mod quorum;
mod registrations;
#[cfg(test)]
mod tests;
mod touched;
mod transactions;

pub use guarantees::{GUARANTEES, TRANSACTION_GUARANTEES, guarantees_of, is_guaranteed, name};

use crate::outcome::Outcome;
use crate::recording::recorder::is_routine;
use crate::world::layout::Layout;
use crate::world::{Turn, World};
use context::{CheckContext, Scene};
use core::hint::cold_path;
use highwater_protocol::config::Features;
use highwater_protocol::log::UnifiedLog;
use highwater_protocol::message::{Channel, Connection, Envelope, Message};
use highwater_protocol::{
    Acks, ChangeCause, Event, NodeId, Offset, Order, PartitionChange, PartitionId, Time,
};

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Violation {
    /// Which invariant, e.g. `I7`.
    pub check: &'static str,
    pub time: Time,
    /// The node that caused it; the controller if its metadata records are wrong.
    pub node: NodeId,
    /// 0 if it concerns no partition.
    pub partition: PartitionId,
    pub what: String,
}

/// All checks, on one run.
///
/// A step's events are checked at once. The resulting state is checked a little later, and only for
/// the partitions that were touched.
#[derive(Clone, Debug)]
pub(crate) struct Checks {
    context: CheckContext,
    registrations: registrations::Registrations,
    high_watermarks: high_watermark::HighWatermarks,
    logs: logs::Logs,
    durability: durability::Durability,
    committed: committed::Committed,
    proposals: proposals::Proposals,
    availability: availability::Availability,
    quorum: quorum::Quorum,
    groups: groups::Groups,
    metadata_offset: i64,
    /// The broker whose process ended with the last step.
    ended: Option<usize>,
    turns: u64,
}

/// Turns between two checks of what has changed.
const INSPECTION_INTERVAL: u64 = 200;

impl Checks {
    /// Checks the guarantees of these rules, from this state of the world on.
    pub(crate) fn new(guaranteed: Features, layout: &Layout, world: &World) -> Checks {
        let mut checks = Checks {
            context: CheckContext::new(guaranteed),
            registrations: Default::default(),
            high_watermarks: Default::default(),
            logs: Default::default(),
            durability: Default::default(),
            committed: Default::default(),
            proposals: Default::default(),
            availability: Default::default(),
            quorum: Default::default(),
            groups: Default::default(),
            metadata_offset: -1,
            ended: None,
            turns: 0,
        };
        let node = layout.schedule.controller;
        for (id, registration) in world.metadata().partitions.iter().enumerate() {
            let Some(registration) = registration.clone() else { continue };
            let (partition, cause) = (PartitionId(id as u16), ChangeCause::TopicCreated);
            let change = PartitionChange { partition, cause, registration };
            checks.context.preconditions.read_change(layout, world, &change);
            checks.logs.read_change(&change);
            let scene = &mut Scene { layout, world, node, context: &mut checks.context };
            checks.registrations.read_change(scene, &change);
            checks.proposals.read_change(scene, &change);
        }
        checks
    }

    /// What was found so far, in the order found.
    pub(crate) fn violations(&self) -> &[Violation] {
        &self.context.violations
    }

    /// Whether a guarantee was not checked to the end: after some event it no longer applied, or
    /// could no longer be judged. The quorum's guarantee is only checked if there is a quorum.
    pub(crate) fn is_suspended(&self, layout: &Layout, world: &World, id: &str) -> bool {
        if id == "I25" {
            return layout.schedule.voters.is_empty();
        }
        if !transactions::applies(&layout.schedule, id) {
            return true;
        }
        let mut partitions = (0..world.metadata().partitions.len() as u16).map(PartitionId);
        partitions
            .any(|partition| !self.context.preconditions.is_judged(layout, world, id, partition))
    }

    /// Reads a turn before the world carries out its orders.
    #[inline]
    pub(crate) fn read_turn(&mut self, layout: &Layout, world: &World, turn: Turn) {
        self.turns += 1;
        if let Some(process) = self.ended.take() {
            self.read_disk(layout, world, process);
        }
        // Read the step's events first, because the world's state already includes their effects.
        if let Turn::Stepped(process) = turn {
            self.read_step(layout, world, process);
        }
        if !world.news.is_empty() {
            self.read_news(layout, world);
        }
        if self.turns.is_multiple_of(INSPECTION_INTERVAL) || turn == Turn::Quiet {
            self.inspect(layout, world);
        }
    }

    #[inline(never)]
    fn read_step(&mut self, layout: &Layout, world: &World, process: usize) {
        let (node, outbox) = (layout.node(process), &world.outbox);
        if outbox.settings_read {
            self.proposals.informed(node);
        }
        if outbox.events.iter().any(|(_, event)| !is_routine(event)) {
            self.read_losses(layout, world, process);
        }
        let scene = &mut Scene { layout, world, node, context: &mut self.context };
        let (own, mut changes) = (&world.processes[process], outbox.changes.iter());
        for (_, event) in &outbox.events {
            let touched = match *event {
                Event::Appended { partition, .. } => partition,
                Event::HighWatermark { partition, high_watermark } => {
                    self.high_watermarks.moved(scene, partition, high_watermark);
                    if let Some(hosted) = own.partition(partition) {
                        self.committed.advance(scene, hosted, high_watermark);
                        if !hosted.is_leader() && self.logs.allows_high_watermark(&hosted.log) {
                            continue;
                        }
                    }
                    partition
                }
                Event::Acknowledged { partition, first, count, acks: Acks::All } => {
                    self.durability.acknowledged(node, partition, (first, count));
                    partition
                }
                Event::Replicated { partition, .. } => {
                    own.partition(partition).inspect(|own| proposals::check_epoch(scene, own));
                    partition
                }
                Event::Processed { .. }
                | Event::PassedOver { .. }
                | Event::CommitAcknowledged { .. } => {
                    self.groups.read_event(scene, event);
                    continue;
                }
                _ if is_routine(event) => continue,
                Event::PartitionChanged { partition, .. } => {
                    cold_path();
                    if let Some(change) = changes.next() {
                        self.registrations.read_change(scene, change);
                        self.proposals.read_change(scene, change);
                    }
                    partition
                }
                _ => {
                    cold_path();
                    self.registrations.read_event(scene, event);
                    self.high_watermarks.read_event(scene, event);
                    self.proposals.read_event(scene, event);
                    self.groups.read_event(scene, event);
                    self.durability.read_event(scene, event, &mut self.committed);
                    let Some(partition) = touched::touched_by(event) else { continue };
                    partition
                }
            };
            scene.context.touched.add(touched);
        }
        for order in &outbox.orders {
            match *order {
                Order::Send(slot) => {
                    self.read_message(layout, world, node, &outbox.messages.get(slot).envelope);
                }
                Order::Exit(_) => self.ended = Some(process),
                Order::Close(..) => {}
            }
        }
    }

    /// Reads what the other checks depend on: where nothing is guaranteed any more, and which
    /// records logs have lost.
    #[cold]
    fn read_losses(&mut self, layout: &Layout, world: &World, process: usize) {
        let node = layout.node(process);
        for (_, event) in &world.outbox.events {
            self.context.preconditions.read_event(event);
            self.logs.read_event(node, event);
            match *event {
                Event::Truncated { partition, to, .. } => {
                    // A log that starts anew past its end has lost all that it had.
                    let log = world.log(process, partition);
                    let starts_anew = log.is_some_and(|log| log.log_start_offset() >= to);
                    self.cut(partition, node, if starts_anew { 0 } else { to });
                }
                Event::ReplicaDeleted { partition } | Event::ReplicaOffline { partition } => {
                    self.cut(partition, node, 0);
                }
                Event::BrokerRunning => self.touch_all(world),
                Event::ConfigChanged { .. } => {
                    self.context.preconditions.read_settings(layout, world)
                }
                _ => {}
            }
        }
        for change in world.outbox.changes.iter().filter(|it| it.cause != ChangeCause::TopicDeleted)
        {
            self.context.preconditions.read_change(layout, world, change);
            self.logs.read_change(change);
        }
    }

    #[inline(always)]
    fn read_message(&mut self, layout: &Layout, world: &World, node: NodeId, envelope: &Envelope) {
        let Connection { client, channel, .. } = envelope.connection;
        if channel == Channel::Fetcher {
            return;
        }
        let scene = &mut Scene { layout, world, node, context: &mut self.context };
        match &envelope.message {
            Message::ProduceResponse(response) => durability::check_answer(scene, client, response),
            Message::FetchResponse(response) if channel == Channel::Client => {
                cold_path();
                consumers::check_answer(scene, response);
                self.committed.check_read(scene, response);
            }
            Message::AlterPartitionRequest(request) => {
                cold_path();
                self.proposals.sent(scene, request);
            }
            Message::AlterPartitionResponse(response) => {
                cold_path();
                self.proposals.answered(client, response);
            }
            _ => {}
        }
    }

    /// The world has done something to processes or disks: it may concern any partition.
    #[cold]
    fn read_news(&mut self, layout: &Layout, world: &World) {
        for (_, fact) in &world.news {
            if let Some(process) = layout.process(fact.node) {
                self.read_disk(layout, world, process);
            }
        }
        self.touch_all(world);
    }

    /// A disk may have lost something, with its power, its process or for good.
    #[cold]
    fn read_disk(&mut self, layout: &Layout, world: &World, process: usize) {
        for partition in (0..world.metadata().partitions.len() as u16).map(PartitionId) {
            let end = world.log(process, partition).map_or(0, UnifiedLog::log_end_offset);
            self.cut(partition, layout.node(process), end);
        }
    }

    /// A broker's log has lost everything from an offset on.
    fn cut(&mut self, partition: PartitionId, broker: NodeId, to: Offset) {
        self.logs.cut(partition, broker, to);
        self.committed.cut(partition, broker, to);
    }

    fn touch_all(&mut self, world: &World) {
        self.context.touched.add_all(world.metadata().partitions.len());
    }

    /// Checks what can only be judged at the end of a run.
    pub(crate) fn read_outcome(&mut self, layout: &Layout, world: &World, outcome: &Outcome) {
        for (id, partition, what) in transactions::findings(layout, outcome) {
            if !self.is_suspended(layout, world, id) {
                let node = layout.schedule.controller;
                Scene { layout, world, node, context: &mut self.context }
                    .report(id, partition, what);
            }
        }
    }

    /// Looks at what has changed since the last time.
    #[inline(never)]
    pub(crate) fn inspect(&mut self, layout: &Layout, world: &World) {
        let (node, metadata) = (layout.schedule.controller, world.metadata());
        let touched = self.context.touched.take();
        let scene = &mut Scene { layout, world, node, context: &mut self.context };
        if core::mem::replace(&mut self.metadata_offset, metadata.offset) != metadata.offset {
            self.registrations.inspect(scene);
        }
        self.availability.inspect(scene);
        self.proposals.inspect(scene);
        if !layout.schedule.voters.is_empty() {
            self.quorum.inspect(scene);
        }
        for partition in touched {
            self.logs.inspect(scene, partition);
            let Some(registration) = metadata.partition(partition) else { continue };
            if let Some(leader) = registration.leader {
                self.durability.check_leader(scene, partition, leader, &mut self.committed);
                self.groups.check_leader(scene, partition, leader);
            }
            self.committed.check_members(scene, partition, registration);
        }
    }
}
