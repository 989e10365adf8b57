//! The client side of a connection between nodes: one request at a time.

use crate::io::Outbox;
use crate::message::{Connection, Envelope, Message, RequestId};
use crate::time::{Micros, Time};
use crate::types::NodeId;
use crate::wait::{Timeout, Wait, WaitKind};

/// A connection that this node opens, with at most one request in flight.
#[derive(Clone, Debug)]
pub(crate) struct Requester {
    pub connection: Connection,
    correlation: u32,
    pub in_flight: bool,
    deadline: Time,
    /// When the next request may be sent.
    pub not_before: Time,
    pub failures: u32,
}

impl Requester {
    pub(crate) fn new(connection: Connection) -> Requester {
        Requester {
            connection,
            correlation: 0,
            in_flight: false,
            deadline: Time::NEVER,
            not_before: Time::ZERO,
            failures: 0,
        }
    }

    /// Talks to another server from now on; what was under way is not answered any more.
    pub(crate) fn turn_to(&mut self, server: NodeId, out: &mut Outbox) {
        out.close(self.connection);
        self.connection.server = server;
        self.reopen();
    }

    /// The next request opens another connection; the one under way is not answered any more.
    pub(crate) fn reopen(&mut self) {
        self.connection.generation += 1;
        self.in_flight = false;
    }

    pub(crate) fn is_ready(&self, now: Time) -> bool {
        !self.in_flight && self.not_before <= now
    }

    pub(crate) fn is_overdue(&self, now: Time) -> bool {
        self.in_flight && self.deadline <= now
    }

    /// When an answer is overdue, or else when sending is allowed again.
    pub(crate) fn next_timeout(&self) -> Time {
        if self.in_flight { self.deadline } else { self.not_before }
    }

    pub(crate) fn send(&mut self, timeout: Micros, message: impl Into<Message>, out: &mut Outbox) {
        let now = out.now();
        out.send(self.request(now, timeout, message));
    }

    /// A request to be sent now.
    pub(crate) fn request(
        &mut self,
        now: Time,
        timeout: Micros,
        message: impl Into<Message>,
    ) -> Envelope {
        assert!(!self.in_flight, "one request at a time");
        self.correlation = self.correlation.wrapping_add(1);
        self.in_flight = true;
        self.deadline = now + timeout;
        RequestId { connection: self.connection, correlation: self.correlation }.answer(message)
    }

    /// Whether `envelope` answers the request under way.
    pub(crate) fn awaits(&self, envelope: &Envelope) -> bool {
        self.in_flight
            && envelope.connection == self.connection
            && envelope.correlation == self.correlation
    }

    /// As [`Requester::awaits`]; then there is no request under way any more.
    pub(crate) fn answered_by(&mut self, envelope: &Envelope) -> bool {
        let ours = self.awaits(envelope);
        if ours {
            self.in_flight = false;
            self.failures = 0;
        }
        ours
    }

    /// The connection is gone; the next request opens another, not before `backoff` has passed.
    pub(crate) fn disconnected(&mut self, now: Time, backoff: Micros) {
        self.reopen();
        self.failures += 1;
        self.not_before = now + backoff;
    }

    /// Postpones the timeout: the response has arrived, and a thread works on it until `time`.
    pub(crate) fn wait_until(&mut self, time: Time) {
        self.deadline = self.deadline.max(time + Micros(1));
    }

    /// Closes the connection if the answer is overdue. Returns whether it was.
    pub(crate) fn give_up_if_overdue(&mut self, backoff: Micros, out: &mut Outbox) -> bool {
        let overdue = self.is_overdue(out.now());
        if overdue {
            out.close(self.connection);
            self.disconnected(out.now(), backoff);
        }
        overdue
    }

    /// The request in flight, or else the pause. `timeout` is the node's `request.timeout.ms`.
    pub(crate) fn wait(&self, timeout: Option<Micros>) -> Wait {
        let timeout =
            timeout.map(|length| Timeout::until("request.timeout.ms", length, self.deadline));
        match self.in_flight {
            true => Wait::response(self.connection, timeout),
            false => {
                Wait::new(WaitKind::Retry, self.connection.client).on(&[self.connection.server])
            }
        }
    }
}
