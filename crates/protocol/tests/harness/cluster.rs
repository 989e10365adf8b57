//! A cluster in a test tube: real brokers and a real controller, a client that sends what the
//! script says, and a network with one millisecond of latency whose links a script can hold.

mod commands;

use super::print;
use highwater_protocol::broker::{Broker, Storage};
use highwater_protocol::config::{BrokerConfig, ControllerConfig, Features};
use highwater_protocol::message::{Channel, Connection, Envelope, Message, SessionId};
use highwater_protocol::metadata::MetadataImage;
use highwater_protocol::{
    Event, FactId, Input, Micros, Node, NodeId, Order, Outbox, PartitionId, Time,
};
use std::collections::{BTreeMap, VecDeque};
use std::mem::{replace, take};

/// The controller, or ZooKeeper in its place.
const CONTROLLER: NodeId = NodeId(100);
const ADMIN: NodeId = NodeId(0);
const CLIENT: NodeId = NodeId(1000);
const PARTITION: PartitionId = PartitionId(0);
const LATENCY: Micros = Micros::from_millis(1);

#[derive(Default)]
pub(crate) struct Cluster {
    now: Time,
    nodes: BTreeMap<NodeId, Process>,
    messages: VecDeque<InTransit>,
    held: Vec<Link>,
    open: Vec<Connection>,
    outbox: Outbox,
    config: BrokerConfig,
    controller_config: ControllerConfig,
    features: Features,
    /// The controllers, if there are several.
    voters: Vec<NodeId>,
    /// One broker's `fetch_send_time`.
    slow_sender: Option<(NodeId, Micros)>,
    requests: u32,
    next_value: u64,
    incarnation: u32,
    verbose: bool,
    text: String,
}

/// What goes from one node to another, on all connections or on one kind.
#[derive(Clone, Copy, PartialEq, Eq)]
struct Link {
    from: NodeId,
    to: NodeId,
    channel: Option<Channel>,
}

// One of each node at most: size does not matter here.
#[allow(clippy::large_enum_variant)]
enum Process {
    Up(Node),
    Paused(Node, Vec<Input>),
    /// A broker is down, and its disks are there.
    Down(Storage),
    /// A controller or ZooKeeper is down, and will be made anew from what it had.
    Gone(Node),
}

struct InTransit {
    from: NodeId,
    to: NodeId,
    arrives: Time,
    input: Input,
}

impl Link {
    fn carries(&self, message: &InTransit) -> bool {
        let channel = match &message.input {
            Input::Message(envelope) => Some(envelope.connection.channel),
            Input::Disconnected(connection) => Some(connection.channel),
            _ => None,
        };
        (self.from, self.to) == (message.from, message.to)
            && (self.channel.is_none() || self.channel == channel)
    }
}

fn peer(connection: Connection, of: NodeId) -> NodeId {
    if connection.client == of { connection.server } else { connection.client }
}

impl Cluster {
    fn process(&mut self, id: NodeId) -> &mut Process {
        self.nodes.get_mut(&id).unwrap_or_else(|| panic!("no node {id}"))
    }

    fn run_until(&mut self, end: Time) {
        loop {
            let timer = self.next_timer().unwrap_or((Time::NEVER, CLIENT));
            let message = self.next_message();
            let arrives = message.map_or(Time::NEVER, |i| self.messages[i].arrives);
            if arrives.min(timer.0) > end {
                break;
            }
            self.now = self.now.max(arrives.min(timer.0));
            match message.filter(|_| arrives <= timer.0).and_then(|i| self.messages.remove(i)) {
                Some(message) => self.deliver(message),
                None => self.step(timer.1, Input::Timeout),
            }
        }
        self.now = end;
    }

    fn next_timer(&self) -> Option<(Time, NodeId)> {
        let up = self.nodes.iter().filter_map(|(id, process)| match process {
            Process::Up(node) => Some((node.next_timeout(), *id)),
            _ => None,
        });
        up.min()
    }

    /// The first message in the order of sending among those that arrive first and are not held.
    fn next_message(&self) -> Option<usize> {
        let free = |m: &InTransit| !self.held.iter().any(|link| link.carries(m));
        let candidates = self.messages.iter().enumerate().filter(|(_, m)| free(m));
        candidates.min_by_key(|(_, m)| m.arrives).map(|(i, _)| i)
    }

    fn deliver(&mut self, message: InTransit) {
        let InTransit { from, to, input, .. } = message;
        let request = match &input {
            Input::Message(envelope) if envelope.message.is_request() => Some(envelope.connection),
            _ => None,
        };
        let is_refused = match self.nodes.get_mut(&to) {
            None => return self.tell_client(input),
            Some(Process::Up(node)) => request.is_some() && !node.is_listening(),
            Some(Process::Paused(_, inbox)) => return inbox.push(input),
            Some(Process::Down(_) | Process::Gone(_)) => true,
        };
        if !is_refused {
            self.step(to, input);
        } else if let Some(connection) = request {
            self.open.retain(|open| *open != connection);
            self.post(to, from, Input::Disconnected(connection));
        }
    }

    fn post(&mut self, from: NodeId, to: NodeId, input: Input) {
        let arrives = self.now + LATENCY;
        self.messages.push_back(InTransit { from, to, arrives, input });
    }

    fn step(&mut self, id: NodeId, input: Input) {
        self.outbox.begin(self.now, FactId::NONE);
        if let Some(Process::Up(node)) = self.nodes.get_mut(&id) {
            node.step(&input.map(|envelope| envelope), &mut self.outbox);
        }
        self.carry_out(id);
    }

    /// Shows what a step of `id` has told, and does what it has left to be done.
    fn carry_out(&mut self, id: NodeId) {
        let mut changes = take(&mut self.outbox.changes).into_iter();
        for (_, event) in take(&mut self.outbox.events) {
            let text = match event {
                Event::PartitionChanged { .. } => {
                    let change = changes.next().expect("a change for each event");
                    format!("{} <- {}", print::partition(&change.registration), change.cause)
                }
                Event::Appended { .. }
                | Event::Replicated { .. }
                | Event::Fetched { .. }
                | Event::HighWatermark { .. }
                | Event::Worked { .. }
                    if !self.verbose =>
                {
                    continue;
                }
                event => print::plain(&event),
            };
            let who = match id {
                ADMIN => "admin".to_owned(),
                CONTROLLER if !self.features.kraft => "zookeeper".to_owned(),
                CONTROLLER => "controller".to_owned(),
                voter if self.voters.contains(&id) => format!("controller {voter}"),
                broker => format!("broker {broker}"),
            };
            self.line(&who, &text);
        }
        for order in take(&mut self.outbox.orders) {
            match order {
                Order::Send(slot) => {
                    let envelope = self.outbox.messages.remove(slot).envelope;
                    if !self.open.contains(&envelope.connection) {
                        self.open.push(envelope.connection);
                    }
                    self.post(envelope.sender(), envelope.receiver(), Input::Message(envelope));
                }
                Order::Close(connection, _) => {
                    self.open.retain(|open| *open != connection);
                    self.post(id, peer(connection, id), Input::Disconnected(connection));
                }
                Order::Exit(_) => self.bring_down(id),
            }
        }
    }

    fn line(&mut self, who: &str, what: &str) {
        self.text += &format!("{:>6} ms  {who}: {what}\n", self.now.0 / 1_000);
    }

    fn tell_client(&mut self, input: Input) {
        let (broker, text) = match &input {
            Input::Disconnected(connection) => (connection.server, "hung up".to_owned()),
            Input::Message(Envelope { connection, message, .. }) => {
                self.open.retain(|open| open != connection);
                (connection.server, print::plain(message))
            }
            other => unreachable!("{other:?} is not for a client"),
        };
        self.line("client", &format!("broker {broker}: {text}"));
    }

    /// Ends the process, and notifies the nodes connected to it.
    fn bring_down(&mut self, id: NodeId) {
        let process = replace(self.process(id), Process::Down(Storage::default()));
        *self.process(id) = match process {
            Process::Up(Node::Broker(broker)) | Process::Paused(Node::Broker(broker), _) => {
                let mut storage = broker.into_storage();
                storage.drop_failed();
                Process::Down(storage)
            }
            Process::Up(node) | Process::Paused(node, _) => Process::Gone(node),
            Process::Down(_) | Process::Gone(_) => panic!("node {id} is down already"),
        };
        // What it has said to ZooKeeper last is heard: that it closes its session.
        self.messages.retain(|m| {
            let to_zookeeper = !self.features.kraft && m.to == CONTROLLER;
            m.from != id || to_zookeeper || matches!(m.input, Input::Disconnected(_))
        });
        for connection in take(&mut self.open) {
            if connection.server == id || connection.client == id {
                self.post(id, peer(connection, id), Input::Disconnected(connection));
            } else {
                self.open.push(connection);
            }
        }
    }

    fn restart(&mut self, id: NodeId) {
        self.incarnation += 1;
        let process = replace(self.process(id), Process::Down(Storage::default()));
        let node = match process {
            Process::Down(storage) => {
                let (config, first) = (self.config_of(id), self.first_controller());
                let incarnation = self.incarnation;
                let broker =
                    Broker::starting(id, first, config, self.features, storage, incarnation);
                Node::Broker(Box::new(self.introduce(broker, None, None)))
            }
            Process::Gone(Node::ZooKeeper(node)) => Node::ZooKeeper(node),
            Process::Gone(Node::Controller(node)) => {
                Node::Controller(Box::new(node.restart(self.now)))
            }
            _ => panic!("node {id} is up"),
        };
        *self.process(id) = Process::Up(node);
        self.step(id, Input::Start);
    }

    fn config_of(&self, id: NodeId) -> BrokerConfig {
        let slow = self.slow_sender.filter(|(slow, _)| *slow == id);
        let fetch_send_time = slow.map_or(Micros::ZERO, |(_, wait)| wait);
        BrokerConfig { fetch_send_time, ..self.config.clone() }
    }

    fn first_controller(&self) -> NodeId {
        self.voters.first().copied().unwrap_or(CONTROLLER)
    }

    /// Tells a broker of ZooKeeper, or of the controllers if there are several.
    fn introduce(
        &self,
        broker: Broker,
        active: Option<(NodeId, i32)>,
        session: Option<SessionId>,
    ) -> Broker {
        let seed = broker.id().0.into();
        if self.features.kraft {
            return broker.with_voters(&self.voters, active, seed);
        }
        broker.with_zookeeper(CONTROLLER, self.controller_config.clone(), active, session)
    }

    fn broker(&mut self, id: NodeId) -> &mut Broker {
        match self.process(id) {
            Process::Up(Node::Broker(broker)) | Process::Paused(Node::Broker(broker), _) => broker,
            _ => panic!("{id} is no broker that is up"),
        }
    }

    /// The committed metadata, as the controller that knows most of them has them.
    fn image(&self) -> &MetadataImage {
        let images = self.nodes.values().filter_map(|process| match process {
            Process::Up(Node::Controller(node)) | Process::Gone(Node::Controller(node)) => {
                Some(&**node.image())
            }
            Process::Up(Node::ZooKeeper(node)) | Process::Gone(Node::ZooKeeper(node)) => {
                Some(node.image())
            }
            _ => None,
        });
        images.max_by_key(|image| image.offset).expect("there is a controller")
    }

    /// Sends a client's request on a connection of its own.
    fn request(&mut self, to: NodeId, message: Message) {
        self.requests += 1;
        let (correlation, generation) = (self.requests, self.requests);
        let channel = Channel::Client;
        let connection = Connection { client: CLIENT, server: to, channel, thread: 0, generation };
        self.open.push(connection);
        self.post(CLIENT, to, Input::Message(Envelope { connection, correlation, message }));
    }
}
