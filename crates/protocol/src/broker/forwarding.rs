//! Requests that a broker passes on to the controller (classes
//! `ForwardingManagerImpl`, `DefaultAutoTopicCreationManager`; R6.53).

use super::requester::Requester;
use super::{Broker, RECONNECT_BACKOFF, Timer};
use crate::error_code::ErrorCode;
use crate::io::Outbox;
use crate::message::{Channel, Connection, Envelope, Message, RequestId};
use crate::operations::{ControllerAnswer, ControllerQuery};
use crate::program::{Query, QueryAnswer};
use crate::time::Time;
use std::collections::VecDeque;

#[derive(Clone, Debug)]
pub(super) struct Forwarder {
    requester: Requester,
    /// Each with its request and its deadline. The first one is being sent.
    queue: VecDeque<(Query, RequestId, Time)>,
}

fn is_awaited(query: &Query) -> bool {
    !matches!(query, Query::Unawaited(_))
}

fn answer(query: &Query, error: ErrorCode) -> Box<QueryAnswer> {
    let name = match query {
        Query::Unawaited(request) => request.names().1,
        Query::Controller(query @ ControllerQuery::Changes(all)) => {
            let errors = ControllerAnswer::Errors(vec![error; all.len()]);
            return Box::new(QueryAnswer::Controller(query.names().1, errors));
        }
        Query::Controller(query) => query.names().1,
        _ => unreachable!("a broker answers the others itself"),
    };
    Box::new(QueryAnswer::Admin(name, error))
}

impl Broker {
    pub(super) fn forward(&mut self, to: RequestId, query: &Query, out: &mut Outbox) {
        let controller = self.observer.requester.connection.server;
        let incarnation = self.lifecycle.incarnation;
        let connection = Connection::first(self.known.id, controller, Channel::Admin, incarnation);
        let new = || Forwarder { requester: Requester::new(connection), queue: VecDeque::new() };
        let queue = &mut self.forwarder.get_or_insert_with(|| Box::new(new())).queue;
        if is_awaited(query) || queue.iter().all(|(other, ..)| other != query) {
            let deadline = out.now() + self.known.config.request_timeout_ms;
            queue.push_back((query.clone(), to, deadline));
        }
        if !is_awaited(query) {
            self.respond(to, answer(query, ErrorCode::None), out);
        }
        self.poll_forwarder(out);
    }

    pub(super) fn poll_forwarder(&mut self, out: &mut Outbox) {
        let now = out.now();
        while let Some(own) = &mut self.forwarder {
            let Some((query, _, deadline)) = own.queue.front() else {
                return self.set(Timer::Forwarding, Time::NEVER);
            };
            if *deadline <= now {
                own.requester.give_up_if_overdue(RECONNECT_BACKOFF, out);
                self.finish_forwarding(None, out);
                continue;
            }
            if let Some(quorum) = &self.quorum {
                quorum.aim(&mut own.requester, out);
            }
            if own.requester.is_ready(now) {
                let message: Message = match query.clone() {
                    Query::Unawaited(request) => request.into(),
                    other => Box::new(other).into(),
                };
                own.requester.send(deadline.since(now), message, out);
            }
            let next = own.requester.next_timeout().min(*deadline);
            return self.set(Timer::Forwarding, next);
        }
    }

    pub(super) fn forwarding_answered(&mut self, envelope: &Envelope, out: &mut Outbox) {
        if self.forwarder.as_mut().is_some_and(|own| own.requester.answered_by(envelope)) {
            self.finish_forwarding(Some(&envelope.message), out);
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

    fn finish_forwarding(&mut self, response: Option<&Message>, out: &mut Outbox) {
        let first = self.forwarder.as_mut().and_then(|own| own.queue.pop_front());
        if let Some((query, to, _)) = first.filter(|(query, ..)| is_awaited(query)) {
            let answer = match response {
                Some(Message::QueryAnswer(answer)) => answer.clone(),
                Some(Message::AdminResponse(response)) => answer(&query, response.error),
                _ => answer(&query, ErrorCode::RequestTimedOut),
            };
            self.respond(to, answer, out);
        }
    }
}
