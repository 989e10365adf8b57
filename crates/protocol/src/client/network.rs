//! Connections and requests of a client, and the upkeep of its metadata (class `NetworkClient`).

use super::BrokerIndex;
use super::backoff::ExponentialBackoff;
use super::connection::{BrokerConnection, InFlight, Purpose, State};
use super::metadata::Metadata;
use crate::error_code::ErrorCode;
use crate::event::Event;
use crate::io::Outbox;
use crate::message::{ApiVersionsRequest, Connection, Envelope, LeaderAndEpoch, Message};
use crate::random::SplitMix64;
use crate::time::{Micros, Time};
use crate::timer::TimerTable;
use crate::types::{NodeId, PartitionId};
use std::collections::VecDeque;

/// Settings of a [`NetworkClient`], by the names that producers and consumers share.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct NetworkConfig {
    /// `max.in.flight.requests.per.connection`; 100 in a consumer.
    pub max_in_flight: usize,
    pub request_timeout: Micros,
    pub reconnect_backoff: ExponentialBackoff,
    /// `retry.backoff.ms` and its maximum, for metadata.
    pub retry_backoff: ExponentialBackoff,
    pub metadata_max_age: Micros,
    /// `metadata.recovery.strategy` is `rebootstrap`.
    pub rebootstraps: bool,
    /// Whether it connects to every broker as soon as it knows them.
    pub connects_to_all: bool,
    /// Whether it goes to the leader that an error names.
    pub takes_hints: bool,
    /// Whether it may ask for metadata where a request has just timed out.
    pub asks_silent_broker: bool,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct LostRequest {
    pub broker: BrokerIndex,
    pub correlation: u32,
    /// `RequestTimedOut` if its own time had passed, else `NetworkException` (R2.32).
    pub error: ErrorCode,
}

pub(crate) struct Answer<'a> {
    pub broker: BrokerIndex,
    pub correlation: u32,
    pub message: &'a Message,
}

#[derive(Clone, Copy)]
pub(super) enum Timer {
    Request,
    Metadata,
    /// A connection that somebody waits for may be opened again.
    Reconnect,
}

/// Connections to brokers and what is in flight on them.
#[derive(Clone, Debug)]
pub(crate) struct NetworkClient {
    pub id: NodeId,
    pub config: NetworkConfig,
    pub(super) connections: Vec<BrokerConnection>,
    pub metadata: Metadata,
    pub(super) updating: Option<BrokerIndex>,
    /// The only broker that it asks for metadata, and how many more timeouts it waits there.
    pub(super) insists: Option<(BrokerIndex, u8)>,
    /// Requests of the owner that will not be answered, for it to take.
    pub lost: VecDeque<LostRequest>,
    pub(super) timers: TimerTable<3>,
    pub rng: SplitMix64,
    pub(crate) incarnation: u32,
    /// The `thread` of its connections.
    pub(crate) thread: u16,
}

impl NetworkClient {
    /// A client that knows the addresses of `bootstrap` and cares about `partitions`.
    pub(crate) fn new(
        id: NodeId,
        config: NetworkConfig,
        partitions: Vec<PartitionId>,
        bootstrap: &[NodeId],
        seed: u64,
    ) -> NetworkClient {
        let connections: Vec<_> = bootstrap.iter().map(|b| BrokerConnection::new(*b, 0)).collect();
        let brokers = (0..connections.len()).map(|i| BrokerIndex(i as u16)).collect();
        let metadata =
            Metadata::new(partitions, brokers, config.retry_backoff, config.metadata_max_age);
        NetworkClient {
            id,
            config,
            connections,
            metadata,
            updating: None,
            insists: None,
            lost: VecDeque::new(),
            timers: TimerTable::default(),
            rng: SplitMix64::new(seed),
            incarnation: 0,
            thread: 0,
        }
    }

    /// Makes a new client that of a later process, which names its connections differently.
    pub(crate) fn set_incarnation(&mut self, incarnation: u32) {
        self.incarnation = incarnation;
        for connection in &mut self.connections {
            *connection = BrokerConnection::new(connection.broker, incarnation);
        }
    }

    /// Takes a leader hint in a broker's refusal (KIP-951).
    pub(crate) fn take_hint(&mut self, partition: usize, hint: Option<LeaderAndEpoch>) {
        let hint = hint.filter(|_| self.config.takes_hints);
        if let Some(LeaderAndEpoch { leader: Some(leader), leader_epoch }) = hint {
            let broker = self.index_of(leader);
            self.metadata.update_leadership(partition, broker, leader_epoch);
        }
    }

    pub(crate) fn index_of(&mut self, broker: NodeId) -> BrokerIndex {
        index_of(&mut self.connections, broker, self.incarnation)
    }

    /// The brokers that it can ask for metadata (R2.43).
    pub(crate) fn known_brokers(&self) -> Vec<NodeId> {
        self.metadata.brokers.iter().map(|at| self.connections[at.position()].broker).collect()
    }

    /// Brokers seen so far.
    pub(crate) fn brokers(&self) -> impl ExactSizeIterator<Item = BrokerIndex> + use<> {
        (0..self.connections.len()).map(|at| BrokerIndex(at as u16))
    }

    pub(crate) fn next_timeout(&self) -> Time {
        self.timers.next_timeout()
    }

    /// Takes a message. Returns the answer to a request of the owner; handles its own.
    pub(crate) fn receive<'a>(
        &mut self,
        envelope: &'a Envelope,
        out: &mut Outbox,
    ) -> Option<Answer<'a>> {
        let at = self.connections.iter().position(|c| c.is(envelope.connection))?;
        let request = self.connections[at].complete(envelope.correlation)?;
        match (request.purpose, &envelope.message) {
            (Purpose::Owner, message) => {
                let correlation = envelope.correlation;
                return Some(Answer { broker: BrokerIndex(at as u16), correlation, message });
            }
            (Purpose::ApiVersions, Message::ApiVersionsResponse(_)) => {
                self.connections[at].opened();
            }
            (Purpose::Metadata, Message::MetadataResponse(response)) => {
                (self.updating, self.insists) = (None, None);
                self.take_metadata(response, out);
            }
            (purpose, message) => {
                unreachable!("{} does not answer a request for {purpose:?}", message.name())
            }
        }
        None
    }

    /// The other side, or the network, closed `connection`, or it could not be opened.
    pub(crate) fn disconnected(&mut self, connection: Connection, out: &mut Outbox) {
        if let Some(at) = self.connections.iter().position(|c| c.is(connection)) {
            self.insists.take_if(|(broker, _)| broker.position() == at);
            self.drop_connection(at, out);
        }
    }

    /// Closes connections with an overdue request (R2.32).
    pub(crate) fn expire_requests(&mut self, out: &mut Outbox) {
        if out.now() >= self.timers.get(Timer::Request as usize) {
            self.close_overdue(out);
        }
    }

    fn close_overdue(&mut self, out: &mut Outbox) {
        let now = out.now();
        self.timers.stop(Timer::Request as usize);
        for at in 0..self.connections.len() {
            let Some(oldest) = self.connections[at].in_flight.front() else { continue };
            if now < oldest.expires {
                self.timers.set_earliest(Timer::Request as usize, oldest.expires);
                continue;
            }
            let peer = self.connections[at].broker;
            out.emit(Event::RequestTimedOut { peer });
            out.close(self.connections[at].name(self.id, self.thread));
            self.drop_connection(at, out);
            if self.config.asks_silent_broker {
                self.choose_after_timeout(BrokerIndex(at as u16), now);
            }
        }
    }

    /// Fails what is in flight on a connection that is gone.
    fn drop_connection(&mut self, at: usize, out: &mut Outbox) {
        let now = out.now();
        let broker = BrokerIndex(at as u16);
        let connection = &mut self.connections[at];
        out.emit(Event::Disconnected { peer: connection.broker });
        while let Some(request) = connection.in_flight.pop_front() {
            let InFlight { correlation, expires, purpose } = request;
            let error = match expires <= now {
                true => ErrorCode::RequestTimedOut,
                false => ErrorCode::NetworkException,
            };
            if purpose == Purpose::Owner {
                self.lost.push_back(LostRequest { broker, correlation, error });
            }
        }
        connection.lost(now, &self.config.reconnect_backoff, &mut self.rng);
        let due = self.updating.is_none() && self.metadata.due() <= now;
        if due || self.updating == Some(broker) {
            self.updating = None;
            self.metadata.failed(now, &mut self.rng);
        }
        // The connection may be lost because leaders have moved.
        self.metadata.requested = true;
    }

    /// Whether a request can be sent to `broker` now; if not, opens the connection if it may.
    /// Metadata that are due go first.
    pub(crate) fn ready(&mut self, broker: BrokerIndex, out: &mut Outbox) -> bool {
        let now = out.now();
        if self.can_send(broker) {
            return self.updating.is_some() || now < self.metadata.due();
        }
        match self.connections[broker.position()].state {
            State::Disconnected { until } if now < until => {
                self.timers.set_earliest(Timer::Reconnect as usize, until);
            }
            State::Disconnected { .. } => self.connect(broker, out),
            State::Connecting | State::Ready => {}
        }
        false
    }

    /// Whether the connection was lost or refused, and it is too early to open another.
    pub(crate) fn has_just_failed(&self, broker: BrokerIndex, now: Time) -> bool {
        let state = self.connections[broker.position()].state;
        matches!(state, State::Disconnected { until } if now < until)
    }

    pub(super) fn can_send(&self, broker: BrokerIndex) -> bool {
        let connection = &self.connections[broker.position()];
        connection.state == State::Ready && connection.in_flight.len() < self.config.max_in_flight
    }

    pub(super) fn connect(&mut self, broker: BrokerIndex, out: &mut Outbox) {
        let connection = &mut self.connections[broker.position()];
        connection.state = State::Connecting;
        connection.last_attempt = out.now();
        self.transmit(broker, ApiVersionsRequest.into(), Purpose::ApiVersions, out);
    }

    pub(crate) fn next_correlation(&self, broker: BrokerIndex) -> u32 {
        self.connections[broker.position()].next_correlation
    }

    /// Sends a request to a broker that is ready. Returns its number.
    pub(crate) fn send(&mut self, broker: BrokerIndex, message: Message, out: &mut Outbox) -> u32 {
        debug_assert!(self.can_send(broker));
        self.transmit(broker, message, Purpose::Owner, out)
    }

    /// Sends a request that will not be answered (acks=0, R2.41).
    pub(crate) fn send_unanswered(
        &mut self,
        broker: BrokerIndex,
        message: Message,
        out: &mut Outbox,
    ) {
        debug_assert!(self.can_send(broker));
        self.transmit(broker, message, Purpose::Owner, out);
        self.connections[broker.position()].in_flight.pop_back();
    }

    pub(super) fn transmit(
        &mut self,
        broker: BrokerIndex,
        message: Message,
        purpose: Purpose,
        out: &mut Outbox,
    ) -> u32 {
        debug_assert!(message.is_request());
        let connection = &mut self.connections[broker.position()];
        let correlation = connection.next_correlation;
        connection.next_correlation += 1;
        let expires = out.now() + self.config.request_timeout;
        connection.in_flight.push_back(InFlight { correlation, expires, purpose });
        self.timers.set_earliest(Timer::Request as usize, expires);
        out.send(Envelope {
            connection: connection.name(self.id, self.thread),
            correlation,
            message,
        });
        correlation
    }
}

/// The index of `broker` in the table, which grows when a broker is first heard of.
pub(super) fn index_of(
    connections: &mut Vec<BrokerConnection>,
    broker: NodeId,
    incarnation: u32,
) -> BrokerIndex {
    let at = connections.iter().position(|c| c.broker == broker).unwrap_or_else(|| {
        connections.push(BrokerConnection::new(broker, incarnation));
        connections.len() - 1
    });
    BrokerIndex(at as u16)
}
