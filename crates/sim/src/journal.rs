//! What comes into a run from a real program.
//!
//! A run is a function of its schedule and its journal. The journal has no payloads, and grows
//! while the run goes on. With another fault the program would have sent other requests, so no
//! trial may use a journal.

mod held;

use crate::ledger::{ProgramLedger, ProgramNotes};
use crate::run::Run;
use crate::schedule::{Schedule, TimedAction};
use crate::world::layout::Layout;
use crate::world::{Turn, World};
use highwater_protocol::broker::Broker;
use highwater_protocol::log::BatchSummary;
use highwater_protocol::message::{
    ApiVersionsRequest, Channel, Connection, FetchRequest, GroupRequest, ListOffsetsRequest,
    Message, OffsetsForLeaderEpochRequest, ProduceRequest, RequestId, TransactionRequest,
};
use highwater_protocol::program::{Handle, Query};
use highwater_protocol::{FactId, Input, Node, NodeId, Time};

#[derive(Clone, PartialEq, Eq, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Entry {
    pub at: Time,
    pub input: Outside,
}

#[derive(Clone, PartialEq, Eq, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum Outside {
    /// With its correlation id. The first one on a socket opens the connection.
    Request(Socket, u32, Request),
    Closed(Socket),
    /// The client id of a connection, before its first fetch or request to a group.
    Client(Socket, Handle),
    /// What is in the batches of the next request.
    Batches(Vec<BatchSummary>),
    /// It takes the next group id.
    Group(String),
}

/// One of the program's connections.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Socket {
    pub broker: NodeId,
    /// No two open sockets share one.
    pub slot: u16,
    /// How many sockets came before.
    pub serial: u32,
}

impl From<Connection> for Socket {
    fn from(Connection { server, thread, generation, .. }: Connection) -> Socket {
        Socket { broker: server, slot: thread, serial: generation }
    }
}

/// The messages that a program can send.
#[derive(Clone, PartialEq, Eq, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum Request {
    ApiVersions,
    Produce(ProduceRequest),
    Fetch(FetchRequest),
    ListOffsets(ListOffsetsRequest),
    OffsetsForLeaderEpoch(OffsetsForLeaderEpochRequest),
    Group(Box<GroupRequest>),
    Transaction(Box<TransactionRequest>),
    Markers(Box<ProduceRequest>),
    Query(Box<Query>),
}

impl From<Request> for Message {
    fn from(request: Request) -> Message {
        match request {
            Request::ApiVersions => ApiVersionsRequest.into(),
            Request::Produce(request) => request.into(),
            Request::Fetch(request) => Message::SessionlessFetchRequest(Box::new(request)),
            Request::ListOffsets(request) => request.into(),
            Request::OffsetsForLeaderEpoch(request) => request.into(),
            Request::Group(request) => request.into(),
            Request::Transaction(request) => request.into(),
            Request::Markers(request) => request.into(),
            Request::Query(request) => request.into(),
        }
    }
}

impl World {
    /// Hands the journal's next entry to the program's stand-in.
    pub(crate) fn take_input(&mut self, layout: &Layout) -> Turn {
        let process = layout.program.expect("a run with a journal has a program");
        let connection = |&Socket { broker, slot, serial }: &Socket| Connection {
            client: layout.node(process),
            server: broker,
            channel: Channel::Program,
            thread: slot,
            generation: serial,
        };
        self.next_input += 1;
        match &layout.journal[self.next_input - 1 - layout.forgotten].input {
            Outside::Request(socket, correlation, request) => {
                let id = RequestId { connection: connection(socket), correlation: *correlation };
                self.step(process, FactId::NONE, &Input::Message(&id.answer(request.clone())))
            }
            Outside::Batches(all) => {
                all.iter().for_each(|summary| self.outbox.summaries.add(*summary));
                Turn::Quiet
            }
            Outside::Closed(socket) => {
                self.step(process, FactId::NONE, &Input::Disconnected(connection(socket)))
            }
            Outside::Group(_) | Outside::Client(..) => Turn::Quiet,
        }
    }

    /// The input of a process's last step, if the process is the program's stand-in.
    pub(crate) fn program_input(&self, process: usize) -> Option<&Input> {
        let Some(Node::Program(stand_in)) = &self.processes[process].node else { return None };
        Some(&stand_in.last)
    }
}

impl Run {
    /// The entries that aren't forgotten.
    pub fn journal(&self) -> &[Entry] {
        &self.layout.journal
    }

    /// Whether a line that creates, grows or deletes a topic still awaits the controller's answer.
    pub fn is_changing_topics(&self) -> bool {
        self.world.is_changing_topics(&self.layout)
    }

    /// Whether anything has come from the program.
    pub fn is_connected(&self) -> bool {
        self.recorder.notes.program.is_some()
    }

    /// Gives up going back to instants before `time`, or without snapshots to any instant. Returns
    /// the entries of the journal that the run no longer needs.
    pub fn forget_before(&mut self, time: Time) -> Vec<Entry> {
        let first = self.snapshots.as_mut().map_or(&self.world, |all| all.forget_before(time));
        let before = std::mem::replace(&mut self.layout.forgotten, first.next_input);
        self.visited.take();
        self.waypoint.take();
        self.layout.journal.drain(..first.next_input - before).collect()
    }

    /// Adds an entry to the journal. The run is then the same as one that had it from the start.
    ///
    /// # Panics
    /// If there is no program, or the entry is not after [`Run::now`] or is before the last one.
    pub fn append(&mut self, entry: Entry) {
        assert!(entry.at > self.now(), "the past is over");
        let node = self.program_node().expect("there is a program");
        let notes =
            self.recorder.notes.program.get_or_insert_with(|| Box::new(ProgramNotes::new(node)));
        if let Outside::Client(socket, id) = entry.input {
            notes.note_client(socket, id);
        }
        self.layout.append(entry);
        self.world.expect_action(&self.layout);
        if let Some(snapshots) = &mut self.snapshots {
            snapshots
                .expect_input(&self.layout, self.layout.forgotten + self.layout.journal.len() - 1);
        }
        self.visited.take();
        self.waypoint.take();
    }

    /// Goes on with the actions of this run's schedule, to which some were added. The run is then
    /// the same as one that had them from the start. Does nothing, and gives `false`, if one of
    /// them is not after [`Run::now`].
    pub fn add_actions(&mut self, schedule: &Schedule) -> bool {
        let (written, now) = (self.schedule().as_written(), self.now());
        let own = &written.actions;
        let is_past = |timed: &&TimedAction| timed.at <= now;
        let is_same =
            own.iter().take_while(is_past).eq(schedule.actions.iter().take_while(is_past));
        if is_same {
            if let Some((own, new)) =
                self.layout.schedule.environment.program.as_mut().zip(schedule.program())
            {
                own.topic_names.clone_from(&new.topic_names);
            }
            self.layout.schedule.environment.repeats.clone_from(&schedule.environment.repeats);
            let done = self.schedule().actions.len() - self.future().len();
            self.set_future(schedule.actions[done..].iter().cloned());
        }
        is_same
    }

    /// Runs on to `time`, and shows `read` what the program's stand-in sends and gets.
    pub fn advance_showing(&mut self, time: Time, mut read: impl FnMut(&Input)) {
        let mut read = |_: &Layout, world: &World, process| {
            world.program_input(process).into_iter().for_each(&mut read);
        };
        self.go_to(time, u32::MAX, Some(&mut read));
    }

    /// When something happens next, unless the journal grows.
    pub fn next_time(&self) -> Time {
        self.world.next_time()
    }

    /// Makes the present the end of the run.
    pub fn stop(&mut self) {
        self.layout.schedule.end = self.now();
        self.end(self.now());
    }

    pub fn program_node(&self) -> Option<NodeId> {
        self.layout.program.map(|process| self.layout.node(process))
    }

    /// A broker as it is now, if its process runs.
    pub fn running_broker(&self, id: NodeId) -> Option<&Broker> {
        self.world.broker_process(&self.layout, id)?.broker()
    }

    /// Whether the program would learn at once that a broker takes no connections. A host without
    /// power or behind a cut link doesn't say so.
    pub fn refuses_connections(&self, broker: NodeId) -> bool {
        let (layout, world) = (&self.layout, &self.world);
        layout.server(broker).zip(self.program_node()).is_some_and(|(process, program)| {
            !world.processes[process].is_listening()
                && world.host_of(process).powered
                && !world.is_cut_between(layout, program, broker)
        })
    }

    /// The program's part of the ledger, for a caller that has no use for the rest.
    pub fn program_ledger(&self) -> ProgramLedger {
        if self.is_connected() { self.ledger().program } else { ProgramLedger::default() }
    }
}
