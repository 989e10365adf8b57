//! The producer client.
//!
//! Records go through `send` into open batches, with one queue per partition (`accumulator`); ready
//! batches are drained into requests, with one attempt in flight per batch (`sender`); responses
//! acknowledge, retry or fail them (`completion`); sequence numbers keep retries in order
//! (`idempotence`).

mod accumulator;
mod batch;
mod calls;
mod completion;
mod coordinators;
mod fatal;
mod idempotence;
mod keys;
mod output;
mod pace;
mod partition;
mod sender;
mod splitting;
mod transactions;
mod unreachable;
mod waits;

use crate::client::{BrokerIndex, NetworkClient};
use crate::config::{Features, ProducerConfig};
use crate::error_code::ErrorCode;
use crate::event::Event;
use crate::io::{Command, Input, Outbox};
use crate::message::Envelope;
use crate::time::Time;
use crate::timer::TimerTable;
use crate::types::{Acks, NodeId, PartitionId};
use accumulator::BlockedSend;
use keys::Keys;
use pace::Pace;
use partition::Partition;
use std::collections::VecDeque;

#[derive(Clone, Copy)]
enum Timer {
    Pace,
    /// A batch has lingered or backed off long enough.
    Ready,
    /// A batch may have reached `delivery.timeout.ms`.
    Delivery,
    /// A blocked `send` may have reached `max.block.ms`.
    Block,
    /// A transaction is to be committed, or a request about it to be repeated.
    Transaction,
}

/// A producer (classes `KafkaProducer`, `RecordAccumulator`, `Sender`, `TransactionManager`).
#[derive(Clone, Debug)]
pub struct Producer {
    config: ProducerConfig,
    /// Kept, because it takes a division.
    batch_capacity: u32,
    /// Its records are above its own limits (R2.46).
    refuses_records: bool,
    keys: Keys,
    pub(crate) network: NetworkClient,
    partitions: Vec<Partition>,
    /// Indices of the partitions with waiting batches. Invariant: exactly those whose queue is not
    /// empty, each once.
    active: Vec<u16>,
    /// Number of the next value handed to `send`.
    next_value: u64,
    /// The partition that unaddressed records stick to, and how many it got (KIP-794).
    sticky: u16,
    sticky_count: u32,
    /// Set when a partition's queue grows between two requests, cleared when all queues are empty.
    has_backlog: bool,
    pace: Pace,
    /// Calls of `send` that wait for metadata or memory, oldest first.
    blocked: VecDeque<BlockedSend>,
    /// What is left of `buffer.memory`, bytes.
    free_memory: u64,
    /// Parts of split batches. They take nothing of `buffer.memory`.
    split_batches: usize,
    /// The producer's epoch, -1 without idempotence.
    producer_epoch: i16,
    /// A fault asks for a new epoch before anything else is sent (R2.40).
    epoch_bump_required: bool,
    /// Whether a producer without transactions has had a fatal error.
    has_stopped: bool,
    /// Indices of partitions with unresolved sequences (R2.36).
    unresolved: Vec<u16>,
    timers: TimerTable<5>,
    transactions: Option<Box<transactions::Transactions>>,
    ready: Vec<BrokerIndex>,
    unread: Vec<unreachable::Unread>,
}

impl Producer {
    /// A producer for `partitions`, which it fills in turn, one batch each (KIP-794, simplified: in
    /// order, where Kafka chooses at random). It knows `bootstrap` and begins with
    /// [`Input::Start`]. `seed` serves the jitter of its retries (R2.31) and the choice of whom to
    /// ask for metadata.
    pub fn new(
        id: NodeId,
        config: ProducerConfig,
        features: Features,
        partitions: Vec<PartitionId>,
        bootstrap: Vec<NodeId>,
        seed: u64,
    ) -> Producer {
        assert!(!partitions.is_empty(), "a producer writes somewhere");
        assert!(config.max_in_flight_requests_per_connection > 0);
        let idempotent = config.enable_idempotence && config.acks == Acks::All;
        let in_flight = usize::from(config.max_in_flight_requests_per_connection);
        let network = config.network(in_flight, &features);
        let mut network = NetworkClient::new(id, network, partitions.clone(), &bootstrap, seed);
        network.metadata.sees_deletions = features.kraft;
        Producer {
            partitions: partitions.iter().map(|id| Partition::new(*id)).collect(),
            keys: Keys::new(&config, partitions.len()),
            refuses_records: config.exceeded_limit().is_some(),
            split_batches: 0,
            network,
            active: Vec::new(),
            next_value: 0,
            sticky: 0,
            sticky_count: 0,
            has_backlog: false,
            pace: Pace::default(),
            blocked: VecDeque::new(),
            free_memory: config.buffer_memory,
            producer_epoch: if idempotent { 0 } else { -1 },
            epoch_bump_required: false,
            has_stopped: false,
            unresolved: Vec::new(),
            timers: TimerTable::default(),
            transactions: None,
            ready: Vec::new(),
            unread: Vec::new(),
            batch_capacity: config.batch_capacity(),
            config,
        }
    }

    /// Makes a new producer the successor of one that has crashed. It goes on counting values, and
    /// without transactions a higher epoch stands for its new producer id.
    #[must_use]
    pub fn succeeding(mut self, earlier: &Producer, incarnation: u32) -> Producer {
        self.network.set_incarnation(incarnation);
        self.next_value = earlier.next_value;
        if let Some(own) = &self.transactions {
            let key = own.key;
            return self.with_transactions(key);
        }
        if self.idempotent() {
            self.producer_epoch = earlier.producer_epoch.saturating_add(1);
        }
        self
    }

    pub(crate) fn id(&self) -> NodeId {
        self.network.id
    }

    /// Records handed to `send` so far; the next one gets this number as its value.
    pub fn next_value(&self) -> u64 {
        self.next_value
    }

    /// The records without a response so far, in no order: partition, first value and count.
    pub fn unanswered(&self) -> impl Iterator<Item = (PartitionId, u64, u32)> {
        let batches = self.partitions.iter().enumerate().flat_map(move |(place, partition)| {
            let sent = partition.in_flight.iter().filter(|sent| !sent.done);
            let all = sent.map(|sent| &sent.batch).chain(&partition.queue);
            let runs = all.flat_map(move |batch| self.keys.runs(place, *batch));
            runs.map(|(first, count)| (partition.id, first, count))
        });
        let blocked = self.blocked.iter().map(|call| {
            (self.partitions[usize::from(call.place)].id, call.first_value, call.count)
        });
        batches.chain(blocked)
    }

    pub(crate) fn step(&mut self, input: &Input<&Envelope>, out: &mut Outbox) {
        match input {
            Input::Start | Input::Timeout => {}
            Input::Message(envelope) => {
                if let Some(answer) = self.network.receive(envelope, out) {
                    self.handle_answer(answer, out);
                }
            }
            Input::Command(Command::Kill) => return self.die(out),
            other => self.take_seldom(other, out),
        }
        self.run(out);
    }

    /// What the process held in memory is gone, and nobody learns what became of the rest.
    pub(crate) fn die(&self, out: &mut Outbox) {
        let (cause, error) = (out.cause(), ErrorCode::ProducerCrashed);
        for (partition, first, count) in self.unanswered() {
            out.emit_because(Event::Refused { partition, first, count, error }, cause);
        }
        out.resume(cause);
        self.leave_transactions(out);
        out.resume(cause);
        out.exit();
    }

    fn take_seldom(&mut self, input: &Input<&Envelope>, out: &mut Outbox) {
        match input {
            Input::Disconnected(connection) => {
                self.note_closed(connection.server);
                self.network.disconnected(*connection, out);
            }
            &Input::Command(Command::Produce { partition, count }) => {
                let place = self.network.metadata.place_of(partition);
                let place = place.expect("commands name partitions of the producer's own topic");
                self.send(place, count, out);
            }
            &Input::Command(Command::ProduceByKey(count)) => self.send_by_key(count, out),
            &Input::Command(Command::SetRate { interval, fraction, count }) => {
                self.set_pace(Pace::new(out.now(), interval, fraction, count));
            }
            Input::Command(Command::BeginTransaction) => self.own().is_begun = true,
            Input::Command(Command::EndTransaction(decision)) => self.ask_to_end(*decision, out),
            _ => unreachable!("this input is not for a producer"),
        }
    }

    pub(crate) fn next_timeout(&self) -> Time {
        self.timers.next_timeout().min(self.network.next_timeout())
    }

    /// Does what is due; one turn of Kafka's sender thread (`Sender.runOnce`).
    pub(crate) fn run(&mut self, out: &mut Outbox) {
        let cause = out.cause();
        self.expire_call(out);
        self.send_at_pace(out);
        self.unblock(out);
        self.network.expire_requests(out);
        while let Some(lost) = self.network.lost.pop_front() {
            self.handle_lost(lost, out);
        }
        if !self.holds_batches(out.now()) {
            self.send_overdue(out);
            self.expire_batches(out);
        }
        self.resolve_sequences();
        self.bump_epoch_if_required(out);
        out.resume(cause);
        self.network.maybe_update_metadata(out);
        if self.transactions.is_some() {
            self.transact(out);
        }
        while !self.holds_batches(out.now()) && self.send_round(out) {}
        out.resume(cause);
        // Sending may have found that a leader is unknown.
        self.network.maybe_update_metadata(out);
        #[cfg(debug_assertions)]
        self.assert_invariants();
    }

    fn idempotent(&self) -> bool {
        self.producer_epoch >= 0
    }

    #[cfg(debug_assertions)]
    fn assert_invariants(&self) {
        assert_eq!(self.batch_capacity, self.config.batch_capacity());
        let waiting = self.partitions.iter().filter(|p| !p.queue.is_empty()).count();
        assert_eq!(self.active.len(), waiting, "active partitions are those with batches");
        for place in &self.active {
            assert!(!self.partitions[usize::from(*place)].queue.is_empty());
        }
        for partition in &self.partitions {
            partition.assert_invariants(self.idempotent());
        }
    }
}
