//! Serving requests: one at a time per connection (R2.1, class `SocketServer`'s muting).

use super::{Broker, BrokerState};
use crate::io::Outbox;
use crate::message::{ApiVersionsResponse, Connection, Envelope, Message, RequestId};
use crate::program;
use std::collections::VecDeque;

/// Connections that clients and followers have opened.
#[derive(Clone, Debug, Default)]
pub(super) struct Server {
    connections: Vec<Accepted>,
    /// Where to look first in `connections`, by client id modulo 32.
    places: [u8; 32],
    /// Whether some connection may have a request to be served next.
    ready: bool,
}

#[derive(Clone, Debug)]
struct Accepted {
    connection: Connection,
    /// A request is being worked on; the next are not read.
    muted: bool,
    waiting: VecDeque<Envelope>,
}

impl Server {
    fn place(&mut self, connection: &Connection) -> Option<usize> {
        let is_it = |accepted: &Accepted| accepted.connection == *connection;
        let guess = &mut self.places[usize::from(connection.client.0) % self.places.len()];
        if self.connections.get(usize::from(*guess)).is_some_and(is_it) {
            return Some(usize::from(*guess));
        }
        self.connections.iter().position(is_it).inspect(|place| *guess = *place as u8)
    }

    /// The connection's state; a newer connection of the same client and channel replaces an
    /// older one. `None` for one that was replaced.
    fn accepted(&mut self, connection: &Connection) -> Option<&mut Accepted> {
        let i = self.place(connection).or_else(|| self.accept(*connection))?;
        Some(&mut self.connections[i])
    }

    /// Accepts a new connection, which replaces an older one if there is one. Returns its index.
    fn accept(&mut self, connection: Connection) -> Option<usize> {
        let accepted = Accepted { connection, muted: false, waiting: VecDeque::new() };
        let is_replaced =
            |a: &Accepted| a.connection.is_like(&connection) && !connection.can_be_overtaken();
        let Some(i) = self.connections.iter().position(is_replaced) else {
            self.connections.push(accepted);
            return Some(self.connections.len() - 1);
        };
        let is_newer = self.connections[i].connection.generation < connection.generation;
        is_newer.then(|| {
            self.connections[i] = accepted;
            i
        })
    }

    /// The connection was closed: what waits in it is never read.
    pub(crate) fn forget(&mut self, connection: Connection) {
        self.connections.retain(|accepted| accepted.connection != connection);
    }

    /// Requests that wait behind another one on their connection.
    pub(crate) fn waiting(&self) -> impl Iterator<Item = &Envelope> {
        self.connections.iter().flat_map(|accepted| &accepted.waiting)
    }

    pub(crate) fn close(&mut self) {
        self.connections.clear();
    }

    fn next(&mut self) -> Option<Envelope> {
        for accepted in &mut self.connections {
            if !accepted.muted
                && let Some(envelope) = accepted.waiting.pop_front()
            {
                accepted.muted = true;
                return Some(envelope);
            }
        }
        None
    }
}

impl Broker {
    /// Serves a request now, or once those before it on its connection are answered.
    pub(super) fn receive_request(&mut self, envelope: &Envelope, out: &mut Outbox) {
        let Some(accepted) = self.server.accepted(&envelope.connection) else {
            return; // left over from a connection that the client has closed
        };
        if accepted.muted {
            accepted.waiting.push_back(envelope.clone());
            return;
        }
        accepted.muted = true;
        self.handle(envelope, out);
    }

    /// Serves a request at once, unless that takes time.
    fn handle(&mut self, envelope: &Envelope, out: &mut Outbox) {
        if self.handlers.is_some() {
            return self.queue_request(envelope.clone(), out);
        }
        self.serve(envelope, out);
    }

    /// Serves what has been waiting behind requests answered in this step.
    pub(super) fn serve_waiting(&mut self, out: &mut Outbox) {
        while self.server.ready {
            match self.server.next() {
                Some(envelope) => self.handle(&envelope, out),
                None => self.server.ready = false,
            }
        }
    }

    /// Serves what the broker has sent to itself in this step, as a controller or a coordinator.
    pub(super) fn serve_itself(&mut self, out: &mut Outbox) {
        loop {
            self.poll_transactions(out);
            if !self.server.ready {
                let Some(envelope) = out.take_local() else { break };
                if self.lifecycle.state == BrokerState::ShuttingDown {
                    continue;
                }
                self.receive(&envelope, out);
            }
            self.serve_waiting(out);
        }
        if self.zookeeper.is_some() && self.lifecycle.state != BrokerState::ShuttingDown {
            self.set_zookeeper_timer();
        }
    }

    /// Works on a request.
    pub(super) fn serve(&mut self, envelope: &Envelope, out: &mut Outbox) {
        if self.is_locked(envelope) {
            return self.block(envelope.clone());
        }
        if self.transactions.is_some() && self.waits_for_verification(envelope, out) {
            return;
        }
        let to = envelope.id();
        match &envelope.message {
            Message::ProduceRequest(request) => self.handle_produce(to, request, &[], out),
            Message::FetchRequest(request) => self.handle_fetch(to, request, out),
            Message::SessionlessFetchRequest(request) => self.handle_sessionless(to, request, out),
            other => self.serve_seldom(to, other, out),
        }
    }

    /// Serves every other request. They are rare.
    fn serve_seldom(&mut self, to: RequestId, request: &Message, out: &mut Outbox) {
        match request {
            Message::ApiVersionsRequest(_) => self.respond(to, ApiVersionsResponse, out),
            Message::ListOffsetsRequest(request) => {
                self.respond(to, self.list_offsets(*request), out);
            }
            Message::OffsetsForLeaderEpochRequest(request) => {
                self.respond(to, self.offsets_for_leader_epoch(*request), out);
            }
            Message::MetadataRequest(_) => self.respond(to, self.known.image.describe(), out),
            Message::Query(query) if program::CAN_CONNECT => self.handle_query(to, query, out),
            Message::GroupRequest(request) => self.handle_group(to, request, out),
            Message::TransactionRequest(request) => self.handle_transaction(to, request, out),
            Message::WriteTxnMarkersRequest(request) => self.handle_produce(to, request, &[], out),
            Message::ControlRequest(request) => {
                self.handle_control(to, (**request).clone(), out);
            }
            request @ (Message::ControlledShutdownRequest(_)
            | Message::AlterPartitionRequest(_)) => {
                self.ask_controller(to, request.clone(), out);
            }
            other => unreachable!("a broker does not serve {}", other.name()),
        }
    }

    /// Answers a request; its connection is read again.
    pub(super) fn respond(&mut self, to: RequestId, message: impl Into<Message>, out: &mut Outbox) {
        out.send(to.answer(message));
        self.unmute(to.connection);
    }

    /// The request under way on `connection` is done: the next may be read.
    pub(super) fn unmute(&mut self, connection: Connection) {
        if let Some(place) = self.server.place(&connection) {
            let accepted = &mut self.server.connections[place];
            accepted.muted = false;
            self.server.ready |= !accepted.waiting.is_empty();
        }
    }
}
