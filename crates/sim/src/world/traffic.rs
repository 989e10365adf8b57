//! Messages in transit: from an outbox onto a link, and from a link to a process.

use crate::world::connections::{Arrival, ConnectionIndex, Direction, Receiver, Sender};
use crate::world::layout::Layout;
use crate::world::process::Phase;
use crate::world::queue::{Entry, Payload, Route};
use crate::world::{Content, Delivery, Turn, World};
use highwater_protocol::message::Connection;
use highwater_protocol::slab::Slot;
use highwater_protocol::{Command, FactId, Input, Time};

impl World {
    /// Sends a message from `process`, and opens the connection if necessary. The message stays in
    /// its slot of the outbox.
    #[inline(always)]
    pub(crate) fn send(&mut self, layout: &Layout, process: usize, slot: Slot) {
        let World { outbox, connections, processes, .. } = self;
        // Read in place: copying a message right after it was written is slow.
        let name = &outbox.messages.get(slot).envelope.connection;
        let incarnation = processes[process].incarnation;
        let way = ends(layout, process, name).and_then(|(ends, direction)| {
            let index = match connections.held(ends, name, direction, incarnation) {
                None if direction == Direction::Server => {
                    connections.open(ends, *name, incarnation)
                }
                held => held?,
            };
            Some((index, direction))
        });
        match way {
            Some((index, direction)) => self.dispatch(index, direction, Payload::Message(slot)),
            // A message on a closed connection is dropped.
            None => drop(self.outbox.messages.remove(slot)),
        }
    }

    #[cold]
    pub(crate) fn close(
        &mut self,
        layout: &Layout,
        process: usize,
        cause: FactId,
        name: &Connection,
    ) {
        let incarnation = self.processes[process].incarnation;
        let Some((ends, direction)) = ends(layout, process, name) else { return };
        let held = self.connections.held(ends, name, direction, incarnation);
        let Some(index) = held else { return };
        if self.connections.close(index, direction) {
            self.dispatch_close(index, direction, cause);
        }
        self.drop_unsent(None);
    }

    /// Notifies the other end that one half of a connection is closed.
    pub(crate) fn dispatch_close(
        &mut self,
        index: ConnectionIndex,
        direction: Direction,
        cause: FactId,
    ) {
        let delivery = self.deliveries.insert(Delivery { cause, content: Content::Closed });
        self.dispatch(index, direction, Payload::Delivery(delivery));
    }

    /// Sends a message or a close notification along a connection.
    #[inline(always)] // once for messages, which is what a run is made of
    fn dispatch(&mut self, index: ConnectionIndex, direction: Direction, payload: Payload) {
        let (from, to) = self.connections.get(index).ends(direction);
        let (link, route) = (self.link(from, to), Route::along(index, direction, to));
        let connection = self.connections.get_mut(index);
        connection.depart();
        let sequence = self.queue.next_sequence();
        if self.network.is_cut(link, direction) {
            self.held.push(Entry { time: Time::NEVER, sequence, payload, route });
            return;
        }
        let messages = &self.outbox.messages;
        let bytes = || match payload {
            Payload::Message(slot) => messages.get(slot).envelope.message.payload_bytes(),
            Payload::Delivery(_) => 0,
        };
        let arrival = self.network.arrival(link, self.now, bytes);
        let time = connection.keep_order(direction, arrival);
        self.queue.push(Entry { time, sequence, payload, route });
    }

    /// Hands something to a process from outside the cluster, at `time`.
    pub(crate) fn hand(&mut self, process: usize, time: Time, cause: FactId, content: Content) {
        let sequence = self.queue.next_sequence();
        let payload = Payload::Delivery(self.deliveries.insert(Delivery { cause, content }));
        self.queue.push(Entry { time, sequence, payload, route: Route::outside(process) });
    }

    pub(crate) fn discard(&mut self, entry: Entry) {
        match entry.payload {
            Payload::Message(slot) => drop(self.outbox.messages.remove(slot)),
            Payload::Delivery(slot) => drop(self.deliveries.remove(slot)),
        }
        if let Some((index, _)) = entry.route.connection() {
            self.connections.landed(index);
        }
    }

    /// Releases what was held back at links that are now healed, in the order of sending.
    pub(crate) fn release_held(&mut self) {
        for entry in std::mem::take(&mut self.held) {
            let Some((index, direction)) = entry.route.connection() else {
                unreachable!("what comes from outside crosses no link")
            };
            let (from, to) = self.connections.get(index).ends(direction);
            let link = self.link(from, to);
            if self.network.is_cut(link, direction) {
                self.held.push(entry);
                continue;
            }
            let arrival = self.network.arrival(link, self.now, || 0);
            let time = self.connections.get_mut(index).keep_order(direction, arrival);
            self.queue.push(Entry { time, ..entry });
        }
    }

    #[inline(always)]
    pub(crate) fn arrive(&mut self, layout: &Layout) -> Turn {
        let Some(entry) = self.queue.pop() else { unreachable!("something is due") };
        let (index, direction) = match (entry.route.connection(), entry.payload) {
            (Some(connection), _) => connection,
            (None, Payload::Delivery(slot)) => {
                return self.arrive_from_outside(layout, entry, slot);
            }
            (None, Payload::Message(_)) => unreachable!("messages travel on connections"),
        };
        let connection = self.connections.get(index);
        let (from, to) = (connection.ends(direction).0, entry.route.process());
        if self.network.is_cut(self.link(from, to), direction) {
            let is_orphan = connection.sender(direction) != Sender::Process;
            let at = self.held.partition_point(|earlier| earlier.sequence < entry.sequence);
            self.held.insert(at, Entry { time: Time::NEVER, ..entry });
            if is_orphan {
                self.drop_unsent(None);
            }
            return Turn::Quiet;
        }
        let process = &self.processes[to];
        if process.paused || !connection.is_open(direction, process.incarnation) {
            return self.arrive_unexpected(entry, index, direction);
        }
        match entry.payload {
            Payload::Message(slot) => self.deliver(to, index, slot),
            Payload::Delivery(slot) => self.arrive_closed(to, index, direction, slot),
        }
    }

    #[inline(always)]
    fn deliver(&mut self, process: usize, index: ConnectionIndex, slot: Slot) -> Turn {
        self.connections.landed(index);
        let World { outbox, delivered, processes, now, .. } = self;
        outbox.messages.swap_out(slot, delivered);
        let Some(message) = &**delivered else { unreachable!("the slot was in use") };
        outbox.begin(*now, message.cause);
        let timeout = processes[process].step(&Input::Message(&message.envelope), outbox);
        **delivered = None;
        self.stepped(process, timeout)
    }

    fn receiver(&self, index: usize) -> Receiver {
        let process = &self.processes[index];
        Receiver {
            powered: self.host_of(index).powered,
            incarnation: process.is_up().then_some(process.incarnation),
            listening: process.is_listening(),
        }
    }

    /// Handles the notification that the other half of a connection is closed.
    #[cold]
    fn arrive_closed(
        &mut self,
        process: usize,
        index: ConnectionIndex,
        direction: Direction,
        slot: Slot,
    ) -> Turn {
        let Delivery { cause, .. } = self.deliveries.remove(slot);
        let receiver = self.receiver(process);
        let arrival = self.connections.close_arrives(index, direction, receiver);
        let name = self.connections.get(index).name;
        self.connections.landed(index);
        match arrival {
            Arrival::Deliver => self.step(process, cause, &Input::Disconnected(name)),
            Arrival::Drop | Arrival::Reset => Turn::Quiet,
        }
    }

    /// Something arrives at a process that is paused, gone, or does not know the connection yet.
    #[cold]
    fn arrive_unexpected(
        &mut self,
        entry: Entry,
        index: ConnectionIndex,
        direction: Direction,
    ) -> Turn {
        let to = entry.route.process();
        let receiver = self.receiver(to);
        let arrival = match entry.payload {
            Payload::Delivery(_) => Arrival::Deliver,
            Payload::Message(_) => self.connections.message_arrives(index, direction, receiver),
        };
        match (arrival, entry.payload) {
            (Arrival::Deliver, _) if self.processes[to].paused => {
                self.processes[to].waiting.push_back(entry);
                return Turn::Quiet;
            }
            (Arrival::Deliver, Payload::Message(slot)) => return self.deliver(to, index, slot),
            (Arrival::Deliver, Payload::Delivery(slot)) => {
                return self.arrive_closed(to, index, direction, slot);
            }
            (Arrival::Reset, Payload::Message(slot)) => {
                let cause = self.outbox.messages.get(slot).cause;
                self.dispatch_close(index, direction.back(), cause);
            }
            (Arrival::Reset | Arrival::Drop, _) => {}
        }
        self.discard(entry);
        Turn::Quiet
    }

    #[cold]
    fn arrive_from_outside(&mut self, layout: &Layout, entry: Entry, slot: Slot) -> Turn {
        let at = entry.route.process();
        let process = &mut self.processes[at];
        if process.paused {
            process.waiting.push_back(entry);
            return Turn::Quiet;
        }
        let Delivery { cause, content } = self.deliveries.remove(slot);
        match content {
            Content::Start { incarnation } => {
                if !process.is_up() || process.incarnation != incarnation {
                    return Turn::Quiet;
                }
                self.wake(layout, at);
                self.wake_client(layout, at, cause);
                self.step(at, cause, &Input::Start)
            }
            // It was meant for an earlier incarnation of the process.
            Content::Command(Command::Shutdown | Command::Kill)
                if process.phase != Phase::Stopping =>
            {
                Turn::Quiet
            }
            Content::Command(command) if process.node.is_some() => {
                self.step(at, cause, &Input::Command(command))
            }
            // A process that is asked to stop before its first step ends at once.
            Content::Command(Command::Shutdown) => {
                self.exit(layout, at, cause);
                Turn::Quiet
            }
            Content::Command(_) => Turn::Quiet,
            Content::Closed => unreachable!("connections are closed along connections"),
        }
    }
}

/// Client and server of a connection, and the direction in which `process` sends on it.
fn ends(layout: &Layout, process: usize, name: &Connection) -> Option<((usize, usize), Direction)> {
    let ends = (layout.process(name.client)?, layout.process(name.server)?);
    debug_assert!(ends.0 == process || ends.1 == process, "a node uses connections of its own");
    Some((ends, if ends.0 == process { Direction::Server } else { Direction::Client }))
}
