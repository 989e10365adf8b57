//! One connection to one broker.

use super::backoff::ExponentialBackoff;
use crate::message::{Channel, Connection};
use crate::random::SplitMix64;
use crate::time::Time;
use crate::types::NodeId;
use std::collections::VecDeque;

/// How far a connection is open (class `ConnectionState`).
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum State {
    /// Closed; may be opened again at the time given (`reconnect.backoff.ms`).
    Disconnected { until: Time },
    /// The handshake is under way.
    Connecting,
    /// Requests may be sent.
    Ready,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Purpose {
    ApiVersions,
    /// The client's own upkeep of its metadata.
    Metadata,
    /// A request of the client's owner.
    Owner,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct InFlight {
    pub correlation: u32,
    pub expires: Time,
    pub purpose: Purpose,
}

#[derive(Clone, Debug)]
pub(super) struct BrokerConnection {
    pub broker: NodeId,
    pub state: State,
    /// Oldest first. Invariant: empty while disconnected; correlations ascend.
    pub in_flight: VecDeque<InFlight>,
    generation: u32,
    pub next_correlation: u32,
    /// Connections lost in a row without one that became ready.
    pub failures: u32,
    /// When it was last given up or lost; decides between brokers to try.
    pub last_attempt: Time,
}

impl BrokerConnection {
    /// `incarnation` counts the processes of the client, so that no name is used twice.
    pub(crate) fn new(broker: NodeId, incarnation: u32) -> BrokerConnection {
        BrokerConnection {
            broker,
            state: State::Disconnected { until: Time::ZERO },
            in_flight: VecDeque::new(),
            generation: Connection::first(broker, broker, Channel::Client, incarnation).generation,
            next_correlation: 0,
            failures: 0,
            last_attempt: Time::ZERO,
        }
    }

    pub(crate) fn name(&self, client: NodeId, thread: u16) -> Connection {
        let first = Connection::first(client, self.broker, Channel::Client, 0);
        Connection { generation: self.generation, thread, ..first }
    }

    /// Whether `connection` is this one in its present generation.
    pub(crate) fn is(&self, connection: Connection) -> bool {
        connection.channel == Channel::Client
            && connection.server == self.broker
            && connection.generation == self.generation
            && !matches!(self.state, State::Disconnected { .. })
    }

    pub(crate) fn can_connect(&self, now: Time) -> bool {
        matches!(self.state, State::Disconnected { until } if until <= now)
    }

    /// The handshake is answered: failures are forgotten.
    pub(crate) fn opened(&mut self) {
        debug_assert_eq!(self.state, State::Connecting);
        self.state = State::Ready;
        self.failures = 0;
    }

    /// Takes the request that `correlation` answers, if it is still awaited.
    pub(crate) fn complete(&mut self, correlation: u32) -> Option<InFlight> {
        // A broker answers a connection's requests in order (R2.1), so it is the oldest.
        self.in_flight.pop_front_if(|oldest| oldest.correlation == correlation)
    }

    /// It was lost or given up at `now`: the next one waits for the reconnect backoff. The
    /// requests in flight stay for the caller to fail.
    pub(crate) fn lost(&mut self, now: Time, backoff: &ExponentialBackoff, rng: &mut SplitMix64) {
        let until = now + backoff.delay(self.failures, rng);
        self.failures = self.failures.saturating_add(1);
        self.last_attempt = now;
        self.close(until);
    }

    /// It is closed without a failure and may be opened again from `until` on.
    pub(crate) fn close(&mut self, until: Time) {
        debug_assert!(!matches!(self.state, State::Disconnected { .. }));
        self.state = State::Disconnected { until };
        self.generation += 1;
        self.next_correlation = 0;
    }
}
