//! A program's requests for new topics, on their way to the controller (classes
//! `ForwardingManagerImpl`, `DefaultAutoTopicCreationManager`; R6.53).

use super::requester::Requester;
use super::{Broker, RECONNECT_BACKOFF, Timer};
use crate::error_code::ErrorCode;
use crate::io::Outbox;
use crate::message::{Channel, Connection, Envelope, Message, RequestId};
use crate::program::{Creation, Query, QueryAnswer};
use crate::time::Time;
use std::collections::VecDeque;

#[derive(Clone, Debug)]
pub(super) struct Forwarder {
    requester: Requester,
    /// Each with its request and its deadline. The first one is being sent.
    queue: VecDeque<(Creation, RequestId, Time)>,
}

impl Broker {
    pub(super) fn forward(&mut self, to: RequestId, creation: &Creation, out: &mut Outbox) {
        let controller = self.observer.requester.connection.server;
        let incarnation = self.lifecycle.incarnation;
        let connection = Connection::first(self.known.id, controller, Channel::Admin, incarnation);
        let new = || Forwarder { requester: Requester::new(connection), queue: VecDeque::new() };
        let queue = &mut self.forwarder.get_or_insert_with(|| Box::new(new())).queue;
        if !creation.is_automatic || queue.iter().all(|(other, ..)| other != creation) {
            let deadline = out.now() + self.known.config.request_timeout_ms;
            queue.push_back((creation.clone(), to, deadline));
        }
        if creation.is_automatic {
            self.respond(to, Box::new(QueryAnswer::CreateTopic(ErrorCode::None)), out);
        }
        self.poll_forwarder(out);
    }

    pub(super) fn poll_forwarder(&mut self, out: &mut Outbox) {
        let now = out.now();
        while let Some(own) = &mut self.forwarder {
            let Some((creation, _, deadline)) = own.queue.front() else {
                return self.set(Timer::Forwarding, Time::NEVER);
            };
            if *deadline <= now {
                own.requester.give_up_if_overdue(RECONNECT_BACKOFF, out);
                self.finish_forwarding(ErrorCode::RequestTimedOut, out);
                continue;
            }
            if let Some(quorum) = &self.quorum {
                quorum.aim(&mut own.requester, out);
            }
            if own.requester.is_ready(now) {
                let query = Box::new(Query::CreateTopic(creation.clone()));
                own.requester.send(deadline.since(now), query, out);
            }
            let next = own.requester.next_timeout().min(*deadline);
            return self.set(Timer::Forwarding, next);
        }
    }

    pub(super) fn forwarding_answered(&mut self, envelope: &Envelope, out: &mut Outbox) {
        if let Message::AdminResponse(response) = envelope.message
            && self.forwarder.as_mut().is_some_and(|own| own.requester.answered_by(envelope))
        {
            self.finish_forwarding(response.error, out);
            self.poll_forwarder(out);
        }
    }

    pub(super) fn forwarding_disconnected(&mut self, connection: Connection, out: &mut Outbox) {
        if let Some(own) =
            self.forwarder.as_mut().filter(|it| it.requester.connection == connection)
        {
            own.requester.disconnected(out.now(), RECONNECT_BACKOFF);
            self.poll_forwarder(out);
        }
    }

    fn finish_forwarding(&mut self, error: ErrorCode, out: &mut Outbox) {
        let first = self.forwarder.as_mut().and_then(|own| own.queue.pop_front());
        if let Some((_, to, _)) = first.filter(|(creation, ..)| !creation.is_automatic) {
            self.respond(to, Box::new(QueryAnswer::CreateTopic(error)), out);
        }
    }
}
