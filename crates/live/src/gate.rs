//! Between the sockets and the brokers: where requests and responses are held, and where they set
//! off a script's `before` and `after`. Each connection keeps its order in both directions.

use bytes::Bytes;
use highwater_sim::journal::Socket;
use highwater_sim::schedule::Traffic;
use highwater_wire::{Served, request_kind};
use std::collections::{BTreeSet, VecDeque};
use tokio::sync::OwnedSemaphorePermit;

pub(crate) enum Parcel {
    /// Its connection is read further when the permit is dropped.
    Request(Bytes, OwnedSemaphorePermit),
    /// The program has closed the connection. What it wrote before still arrives.
    End(Option<String>),
    Response(Bytes, Option<Served>),
}

pub(crate) enum Passage {
    Passes(Socket, Parcel),
    /// The actions of these lines are due before the next parcel passes.
    SetsOff(Vec<u32>),
}

/// A line of the script that is about some traffic.
struct Rule {
    traffic: Traffic,
    line: u32,
    /// If not, it waits for the next such parcel.
    holds: bool,
    has_caught: bool,
}

#[derive(Default)]
pub(crate) struct Gate {
    queue: VecDeque<(Socket, Parcel)>,
    rules: Vec<Rule>,
    /// Connections to which no rule applies.
    pub spared: BTreeSet<Socket>,
}

impl Parcel {
    fn is_response(&self) -> bool {
        matches!(self, Parcel::Response(..))
    }

    fn traffic(&self) -> Option<Traffic> {
        let request = match self {
            Parcel::Request(frame, _) => request_kind(frame)?,
            Parcel::Response(_, served) => served.as_ref()?.request,
            Parcel::End(_) => return None,
        };
        Some(Traffic { request, is_response: self.is_response() })
    }

    /// `after` waits for a success.
    fn can_set_off(&self) -> bool {
        !matches!(self, Parcel::Response(_, Some(Served { has_succeeded: false, .. })))
    }
}

impl Gate {
    pub(crate) fn push(&mut self, socket: Socket, parcel: Parcel) {
        self.queue.push_back((socket, parcel));
    }

    /// Drops all that waits on a connection.
    pub(crate) fn close(&mut self, socket: Socket) {
        self.queue.retain(|(own, _)| *own != socket);
        self.spared.remove(&socket);
    }

    pub(crate) fn hold(&mut self, traffic: Traffic, line: u32) {
        self.rules.push(Rule { traffic, line, holds: true, has_caught: false });
    }

    pub(crate) fn watch(&mut self, traffic: Traffic, line: u32) {
        self.rules.push(Rule { traffic, line, holds: false, has_caught: false });
    }

    /// Gives the lines that never held anything; `None` if no line holds this traffic.
    pub(crate) fn release(&mut self, traffic: Traffic) -> Option<Vec<u32>> {
        let ended =
            Vec::from_iter(self.rules.extract_if(.., |it| it.holds && it.traffic == traffic));
        let idle = ended.iter().filter(|rule| !rule.has_caught).map(|rule| rule.line);
        (!ended.is_empty()).then(|| idle.collect())
    }

    /// The connection of the oldest parcel that waits.
    pub(crate) fn first_held(&self) -> Option<Socket> {
        self.queue.front().map(|(socket, _)| *socket)
    }

    /// The lines whose traffic hasn't come yet.
    pub(crate) fn waiting_lines(&self) -> impl Iterator<Item = u32> {
        self.rules.iter().filter(|rule| !rule.has_caught).map(|rule| rule.line)
    }

    pub(crate) fn next(&mut self) -> Option<Passage> {
        let mut blocked = Vec::new();
        for (index, (socket, parcel)) in self.queue.iter().enumerate() {
            let way = (*socket, parcel.is_response());
            let traffic = parcel.traffic().filter(|_| !self.spared.contains(socket));
            if blocked.contains(&way) {
                continue;
            }
            let is_due =
                |it: &mut Rule| !it.holds && Some(it.traffic) == traffic && parcel.can_set_off();
            let lines = Vec::from_iter(self.rules.extract_if(.., is_due).map(|rule| rule.line));
            if !lines.is_empty() {
                return Some(Passage::SetsOff(lines));
            }
            let holding =
                self.rules.iter_mut().filter(|it| it.holds && Some(it.traffic) == traffic);
            if holding.map(|rule| rule.has_caught = true).count() == 0 {
                return self.queue.remove(index).map(|(socket, own)| Passage::Passes(socket, own));
            }
            blocked.push(way);
        }
        None
    }
}
