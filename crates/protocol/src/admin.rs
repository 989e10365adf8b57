//! The administrator's client.

use crate::broker::Requester;
pub use crate::config::AdminConfig;
use crate::controller::is_not_controller;
use crate::error_code::ErrorCode;
use crate::event::Event;
use crate::io::{Command, Input, Outbox};
use crate::message::{AdminRequest, Channel, Connection, Message};
use crate::time::Time;
use crate::types::NodeId;
use std::collections::VecDeque;

/// An administrator (class `KafkaAdminClient`), talking to the controller (KIP-919). Calls are made
/// one after the other. A lost connection or a late answer is no end: the call is tried again until
/// its time is over, and told as REQUEST_TIMED_OUT then.
#[derive(Clone, Debug)]
pub struct Admin {
    /// All known controllers. Requests go to the first, which moves to the end when it fails.
    controllers: VecDeque<NodeId>,
    config: AdminConfig,
    requester: Requester,
    /// What was commanded, and until when it is retried. The first call is being made.
    calls: VecDeque<(AdminRequest, Time)>,
    finished: u32,
}

impl Admin {
    /// An administrator of the cluster that one of `controllers` controls.
    pub fn new(id: NodeId, controllers: &[NodeId], config: AdminConfig) -> Admin {
        let connection = Connection::first(id, controllers[0], Channel::Admin, 0);
        Admin {
            controllers: controllers.iter().copied().collect(),
            config,
            requester: Requester::new(connection),
            calls: VecDeque::new(),
            finished: 0,
        }
    }

    pub(crate) fn step(&mut self, input: Input, out: &mut Outbox) {
        let now = out.now();
        match input {
            Input::Command(Command::Admin(request)) => {
                self.calls.push_back((request, now + self.config.default_api_timeout_ms));
            }
            Input::Message(envelope) if self.requester.awaits(&envelope) => {
                if is_not_controller(&envelope.message) {
                    self.give_up(out);
                } else if let Message::AdminResponse(response) = envelope.message {
                    self.finish(response.error, out);
                }
            }
            Input::Disconnected(connection) if connection == self.requester.connection => {
                self.lost(now);
            }
            _ => {}
        }
        let is_over = |admin: &Admin| admin.calls.front().is_some_and(|call| call.1 <= now);
        if self.requester.is_overdue(now) || (self.requester.in_flight && is_over(self)) {
            self.give_up(out);
        }
        while is_over(self) {
            self.finish(ErrorCode::RequestTimedOut, out);
        }
        if let Some((request, _)) = self.calls.front().filter(|_| self.requester.is_ready(now)) {
            self.requester.send(self.config.request_timeout_ms, request.clone(), out);
        }
    }

    /// How many calls have ended.
    pub fn finished(&self) -> u32 {
        self.finished
    }

    /// When it gives a try or a call up, or tries again.
    pub(crate) fn next_timeout(&self) -> Time {
        let call = self.calls.front();
        call.map_or(Time::NEVER, |(_, deadline)| self.requester.next_timeout().min(*deadline))
    }

    fn give_up(&mut self, out: &mut Outbox) {
        out.close(self.requester.connection);
        self.lost(out.now());
    }

    /// The connection is gone, and with it the request under way.
    fn lost(&mut self, now: Time) {
        if self.requester.in_flight {
            let doubled = self.config.retry_backoff_ms * (1 << self.requester.failures.min(16));
            self.requester.disconnected(now, doubled.min(self.config.retry_backoff_max_ms));
        } else {
            self.requester.reopen();
        }
        self.controllers.rotate_left(1);
        self.requester.connection.server = self.controllers[0];
    }

    fn finish(&mut self, error: ErrorCode, out: &mut Outbox) {
        self.calls.pop_front();
        self.finished += 1;
        self.requester.in_flight = false;
        self.requester.not_before = out.now();
        self.requester.failures = 0;
        out.emit(Event::AdminAnswered { error });
    }
}
