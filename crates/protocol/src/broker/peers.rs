//! A broker's connections to other brokers for one purpose, each with at most one request in flight
//! (class `InterBrokerSendThread`).

use super::{RECONNECT_BACKOFF, Requester};
use crate::io::Outbox;
use crate::message::{Channel, Connection, Envelope, Message};
use crate::time::{Micros, Time};
use crate::types::NodeId;
use crate::wait::Wait;

/// `J` is what a request is about.
#[derive(Clone, Debug)]
pub(super) struct Peers<J> {
    /// The name of each first connection, but for its server.
    first: Connection,
    all: Vec<(Requester, Option<J>)>,
}

impl<J> Peers<J> {
    pub(crate) fn new(own: NodeId, incarnation: u32, thread: u16) -> Peers<J> {
        let first = Connection::first(own, own, Channel::Transaction, incarnation);
        Peers { first: Connection { thread, ..first }, all: Vec::new() }
    }

    fn index(&self, to: NodeId) -> Option<usize> {
        self.all.iter().position(|(requester, _)| requester.connection.server == to)
    }

    pub(crate) fn is_ready(&self, to: NodeId, now: Time) -> bool {
        self.index(to).is_none_or(|index| self.all[index].0.is_ready(now))
    }

    pub(crate) fn send(
        &mut self,
        (to, timeout): (NodeId, Micros),
        message: Message,
        job: J,
        out: &mut Outbox,
    ) {
        let index = self.index(to).unwrap_or_else(|| {
            self.all.push((Requester::new(Connection { server: to, ..self.first }), None));
            self.all.len() - 1
        });
        self.all[index].0.send(timeout, message, out);
        self.all[index].1 = Some(job);
    }

    pub(crate) fn answered(&mut self, envelope: &Envelope) -> Option<J> {
        self.all
            .iter_mut()
            .find_map(|(requester, job)| job.take_if(|_| requester.answered_by(envelope)))
    }

    pub(crate) fn lost(&mut self, connection: Connection, now: Time) -> Option<J> {
        let (requester, job) = self.all.iter_mut().find(|it| it.0.connection == connection)?;
        requester.disconnected(now, RECONNECT_BACKOFF);
        job.take()
    }

    /// Gives up one request whose response is overdue.
    pub(crate) fn overdue(&mut self, out: &mut Outbox) -> Option<J> {
        self.all.iter_mut().find_map(|(requester, job)| {
            job.take_if(|_| requester.give_up_if_overdue(RECONNECT_BACKOFF, out))
        })
    }

    pub(crate) fn times(&self) -> impl Iterator<Item = Time> {
        self.all.iter().map(|(requester, _)| requester.next_timeout())
    }

    pub(crate) fn wait(&self, to: NodeId, timeout: Micros) -> Option<Wait> {
        let (requester, _) =
            self.all.iter().find(|(requester, _)| requester.connection.server == to)?;
        Some(requester.wait(Some(timeout)))
    }

    /// The broker that has such a job.
    pub(crate) fn busy_with(&self, is_it: impl Fn(&J) -> bool) -> Option<NodeId> {
        let (requester, _) = self.all.iter().find(|(_, job)| job.as_ref().is_some_and(&is_it))?;
        Some(requester.connection.server)
    }
}
