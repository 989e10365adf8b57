//! What goes into a node's step, and what comes out of it.

use crate::event::{Event, FactId, PartitionChange};
use crate::log::Summaries;
use crate::message::{AdminRequest, Connection, Envelope};
use crate::slab::{Slab, Slot};
use crate::time::{Micros, Time};
use crate::transaction::Decision;
use crate::types::{PartitionId, ProducerId, RecordBatch};

/// The input of one step. `M` is a message, or a reference to one.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Input<M = Envelope> {
    /// The process starts now (it was built from what its disk holds).
    Start,
    Message(M),
    /// [`crate::Node::next_timeout`] has come.
    Timeout,
    /// The connection was closed by the other side or by the network, or could not be opened.
    Disconnected(Connection),
    /// The operator or the script asks for something.
    Command(Command),
}

impl<M> Input<M> {
    /// The same input, with its message in another form.
    pub fn map<'a, N>(&'a self, convert: impl FnOnce(&'a M) -> N) -> Input<N> {
        match self {
            Input::Start => Input::Start,
            Input::Message(message) => Input::Message(convert(message)),
            Input::Timeout => Input::Timeout,
            Input::Disconnected(connection) => Input::Disconnected(*connection),
            Input::Command(command) => Input::Command(command.clone()),
        }
    }
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Command {
    /// A broker: begin a controlled shutdown (SIGTERM). A member of a group: close.
    Shutdown,
    /// A producer: send `count` records now, as one batch where they fit.
    Produce { partition: PartitionId, count: u32 },
    /// A producer: send records at a steady pace from now on, round robin over its partitions;
    /// no interval stops it.
    SetRate {
        interval: Option<Micros>,
        /// Added to the interval; see [`Period`](crate::Period).
        fraction: u32,
        /// How many in all; `u64::MAX` for no end.
        count: u64,
    },
    /// A consumer: read on (it starts so), or stop reading.
    SetConsuming(bool),
    /// An administrator: send this request to the controller.
    Admin(AdminRequest),
    /// A member of a group: commit its positions before the next poll, and wait for the answer.
    Commit,
    /// A producer: report the records that have no response, and exit (SIGKILL).
    Kill,
    /// A transactional producer: the next records belong to a transaction.
    BeginTransaction,
    /// A transactional producer: end the transaction of the records so far.
    EndTransaction(Decision),
    /// A producer: send so many records now, each to the partition of its key.
    ProduceByKey(u32),
}

/// What is to be done, and the fact that caused it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[repr(u8)] // a tag of its own is faster to read
pub enum Order {
    /// Send the message at this place of [`Outbox::messages`], opening its connection if need be.
    Send(Slot),
    /// Close the connection from this side; the other side sees it as closed.
    Close(Connection, FactId),
    /// The process has ended by itself (end of a controlled shutdown).
    Exit(FactId),
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct OutgoingMessage {
    /// For people to look at.
    pub sent: Time,
    pub cause: FactId,
    pub envelope: Envelope,
}

/// Where a step leaves what it did. One outbox serves every step of a run; the world empties it
/// after each.
///
/// Messages are written once, where they stay until they are delivered: copying one right after it
/// was written costs more than handling it.
#[derive(Clone, Debug, Default)]
pub struct Outbox {
    /// What is to be done, in order.
    pub orders: Vec<Order>,
    pub messages: Slab<OutgoingMessage>,
    /// Facts, in order; each with the fact that caused it. They are numbered from `next_fact`.
    pub events: Vec<(FactId, Event)>,
    /// Registrations after each [`Event::PartitionChanged`] of this step, in order. The controller
    /// leaves `change` 0; the world numbers them.
    pub changes: Vec<PartitionChange>,
    /// Records that went from a log in this step, with the fact that tells it: of each
    /// [`Event::Truncated`], [`Event::ReplicaDeleted`] and [`Event::LogStartMoved`] what was there.
    pub removed: Vec<(FactId, PartitionId, RecordBatch)>,
    /// The fact that reported each committed record of the metadata log, in order. Kept for the
    /// whole run: only the first controller that sees a record committed reports it.
    pub told: Vec<FactId>,
    /// Whether the broker of this step has read the settings of its partitions anew.
    pub settings_read: bool,
    pub summaries: Summaries,
    now: Time,
    /// The cause of what is emitted next: at first the cause of the step itself.
    cause: FactId,
    next_fact: u32,
    producer_ids: u16,
}

impl Outbox {
    /// Makes ready for a step at `now`, caused by `cause`. What the last step left must have been
    /// taken.
    pub fn begin(&mut self, now: Time, cause: FactId) {
        debug_assert!(self.orders.is_empty() && self.events.is_empty());
        self.now = now;
        self.cause = cause;
        self.settings_read = false;
    }

    /// The time of this step.
    pub(crate) fn now(&self) -> Time {
        self.now
    }

    pub(crate) fn cause(&self) -> FactId {
        self.cause
    }

    pub fn next_fact(&self) -> FactId {
        FactId(self.next_fact)
    }

    /// An id that no producer has. It stands for the blocks of ids that the controller gives out.
    pub(crate) fn new_producer_id(&mut self) -> ProducerId {
        self.producer_ids = self.producer_ids.checked_add(1).unwrap_or(1);
        ProducerId(self.producer_ids)
    }

    /// Takes the next number for a fact of the world's own, between two steps.
    pub fn number(&mut self) -> FactId {
        debug_assert!(self.events.is_empty(), "facts are numbered in the order of their events");
        let id = FactId(self.next_fact);
        self.next_fact += 1;
        id
    }

    /// Tells what happened; it becomes the cause of what follows in this step.
    pub(crate) fn emit(&mut self, event: Event) -> FactId {
        self.emit_because(event, self.cause)
    }

    /// Tells what happened and why; it becomes the cause of what follows in this step.
    pub(crate) fn emit_because(&mut self, event: Event, cause: FactId) -> FactId {
        let id = FactId(self.next_fact);
        self.next_fact += 1;
        self.events.push((cause, event));
        self.cause = id;
        id
    }

    /// Returns to an earlier cause, after the events of one branch of the step.
    pub(crate) fn resume(&mut self, cause: FactId) {
        self.cause = cause;
    }

    /// Sends `envelope`. A node that sends to itself takes it back with [`Outbox::take_local`].
    #[inline(always)] // the message is made where it is to lie
    pub(crate) fn send(&mut self, envelope: Envelope) {
        let Outbox { now: sent, cause, .. } = *self;
        let slot = self.messages.insert(OutgoingMessage { sent, cause, envelope });
        self.orders.push(Order::Send(slot));
    }

    pub(crate) fn close(&mut self, connection: Connection) {
        self.orders.push(Order::Close(connection, self.cause));
    }

    pub(crate) fn exit(&mut self) {
        self.orders.push(Order::Exit(self.cause));
    }

    /// Takes the next message that the node of this step has sent to itself; what caused it is the
    /// cause of what follows.
    pub(crate) fn take_local(&mut self) -> Option<Envelope> {
        let is_local = |Connection { client, server, .. }| client == server;
        let (at, slot) = self.orders.iter().enumerate().find_map(|(at, order)| match *order {
            Order::Send(slot) if is_local(self.messages.get(slot).envelope.connection) => {
                Some((at, slot))
            }
            _ => None,
        })?;
        self.orders.remove(at);
        let OutgoingMessage { cause, envelope, .. } = self.messages.remove(slot);
        self.cause = cause;
        Some(envelope)
    }

    /// The messages of this step, while they have not set off.
    pub fn posted(&self) -> impl Iterator<Item = &Envelope> {
        self.orders.iter().filter_map(|order| match order {
            Order::Send(slot) => Some(&self.messages.get(*slot).envelope),
            Order::Close(..) | Order::Exit(_) => None,
        })
    }

    pub(crate) fn partition_changed(&mut self, change: PartitionChange) {
        let partition = change.partition;
        self.changes.push(change);
        self.emit(Event::PartitionChanged { partition, change: 0 });
    }
}
