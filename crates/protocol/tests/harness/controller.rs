//! Tests of the controller. The script acts as the brokers and the administrator. The output shows
//! every record that the controller writes and every response that it sends.
//!
//! A command waits for its answer; with `no-wait` it does not. With `at T` it happens at T. Brokers
//! that are alive send heartbeats by themselves and have applied whatever is committed.
//!
//! | command | meaning |
//! |---|---|
//! | `bootstrap brokers=1,2,3 replicas=1,2,3/2,3,1 topic.KEY=VALUE KEY=VALUE..` | see below |
//! | `tick to T` | time passes |
//! | `sleep to T` | the controller is paused until then, and looks at nothing |
//! | `crash N`, `alive N` | N stops, or goes on, sending heartbeats |
//! | `heartbeat N [offset=K] [epoch=E] [offline=D] [want-fence] [want-shut-down]` | one by hand |
//! | `register N incarnation=I [previous-epoch=E] [directory=D,E]` | N asks to be registered |
//! | `alter-partition N p0 isr=1,2:5 leader-epoch=L partition-epoch=P [recovering]` | below |
//! | `elect`, `reassign`, `config` | the administrator's, see `requests.rs` |
//! | `create-topic replicas=1,2` or `create-topic partitions=6 replication-factor=3` | likewise |
//! | `assign-directory N p0 directory=D` | N says where its replica is |
//! | `fetch-metadata N offset=K` | N reads the metadata log |
//! | `disconnect N lifecycle` | a connection of N closes |
//! | `restart-controller` | the controller dies, another takes over |
//! | `show` | all partitions |
//! | `show-causes` | from now on every fact is shown with the fact that led to it |
//!
//! `bootstrap` makes a new cluster with one topic; `with=a,b` and `without=a,b` are switches of
//! `Features`. With `alter-partition` the leader N asks for an ISR; `2:5` is broker 2 at epoch 5.

use super::requests::{administer, create_topic, registration, switch};
use super::{Command, duration, nodes, number, print, set};
use highwater_protocol::config::{ControllerConfig, Features};
use highwater_protocol::controller::Controller;
use highwater_protocol::message::{
    AdminRequest, AlterPartition, AlterPartitionRequest, AssignReplicasToDirsRequest,
    BrokerHeartbeatRequest, BrokerRegistrationRequest, Channel, Connection, Envelope, Message,
    MetadataFetchRequest,
};
use highwater_protocol::metadata::{
    BrokerRegistration, Directories, MetadataImage, MetadataRecord,
};
use highwater_protocol::{
    BrokerEpoch, Event, FactId, Input, LeaderRecoveryState, Micros, NodeId, Order, Outbox, Time,
};
use std::collections::BTreeMap;
use std::mem::take;

const CONTROLLER: NodeId = NodeId(100);
const ADMIN: NodeId = NodeId(200);
/// Reads the metadata log along, so that a script sees every record.
const READER: NodeId = NodeId(300);

pub(crate) struct World {
    pub controller: Controller,
    pub now: Time,
    /// Epoch, and whether it sends heartbeats.
    pub brokers: BTreeMap<NodeId, (BrokerEpoch, bool)>,
    outbox: Outbox,
    shows_causes: bool,
    facts: usize,
    heartbeat_interval: Micros,
    next_heartbeats: Time,
    correlation: u32,
    /// The request whose answer is waited for.
    awaited: Option<u32>,
    /// Records read so far.
    read: i64,
    text: String,
}

/// Carries out one command; returns what came of it.
pub(crate) fn run(world: &mut Option<World>, command: &Command) -> String {
    let world = match command.name.as_str() {
        "bootstrap" => world.insert(World::new(command)),
        _ => world.as_mut().expect("bootstrap comes first"),
    };
    if let Some(at) = time_after(command, "at") {
        world.tick_to(at);
    }
    world.carry_out(command);
    take(&mut world.text)
}

fn time_after(command: &Command, word: &str) -> Option<Time> {
    let at = command.words.iter().position(|known| known == word)?;
    Some(Time::ZERO + duration(command.word(at + 1)))
}

fn directories(command: &Command, key: &str) -> Option<Directories> {
    Some(command.option(key)?.split(',').map(number::<u32>).collect())
}

fn metadata_fetch(broker: NodeId, fetch_offset: i64) -> Message {
    Message::MetadataFetchRequest(MetadataFetchRequest { broker, fetch_offset, leader_epoch: 0 })
}

fn connection(client: NodeId, message: &Message) -> Connection {
    let channel = match message {
        Message::MetadataFetchRequest(_) => Channel::MetadataLog,
        Message::AdminRequest(_) => Channel::Admin,
        Message::AlterPartitionRequest(_) | Message::AssignReplicasToDirsRequest(_) => {
            Channel::Forwarding
        }
        _ => Channel::Lifecycle,
    };
    Connection { client, server: CONTROLLER, channel, thread: 0, generation: 0 }
}

impl World {
    /// The controller does not balance leaders unless asked to.
    fn new(command: &Command) -> World {
        let mut config =
            ControllerConfig { auto_leader_rebalance_enable: false, ..Default::default() };
        let mut features = Features::default();
        switch(&mut features, command);
        let mut heartbeat_interval = Micros::from_secs(2);
        for (key, value) in &command.options {
            match key.as_str() {
                "brokers" | "racks" | "replicas" | "seed" | "with" | "without" => {}
                "broker.heartbeat.interval.ms" => heartbeat_interval = duration(value),
                key if key.starts_with("topic.") => {}
                key => set(config.setting(key), key, value),
            }
        }
        let mut racks = command.option("racks").into_iter().flat_map(|racks| racks.split(','));
        let register = |broker: NodeId| BrokerRegistration {
            incarnation: 1,
            rack: racks.next().map(number),
            ..registration(broker, [broker.0.into()])
        };
        let brokers = nodes(command.option("brokers").expect("brokers=1,2,3"));
        let brokers: Vec<_> = brokers.into_iter().map(register).collect();
        let topic = |_| create_topic(command, &MetadataImage::default());
        let topics: Vec<_> = command.option("replicas").map(topic).into_iter().collect();
        let seed = command.value("seed").unwrap_or(1);
        let mut outbox = Outbox::default();
        let controller = Controller::bootstrap(
            CONTROLLER,
            config,
            features,
            &brokers,
            &topics,
            seed,
            &mut outbox,
        );
        let registered = controller.image().brokers.iter();
        let mut world = World {
            brokers: registered.map(|b| (b.broker, (b.epoch, true))).collect(),
            controller,
            now: Time::ZERO,
            outbox,
            shows_causes: false,
            facts: 0,
            heartbeat_interval,
            next_heartbeats: Time::ZERO + heartbeat_interval,
            correlation: 0,
            awaited: None,
            read: 0,
            text: String::new(),
        };
        world.tell();
        // Of what was there before the run, a script shows its partitions.
        let created = world.text.lines().filter(|line| line.contains("topic_created"));
        world.text = created.map(|line| format!("{line}\n")).collect();
        world
    }

    fn carry_out(&mut self, command: &Command) {
        match command.name.as_str() {
            "bootstrap" => {}
            "tick" => self.tick_to(time_after(command, "to").expect("tick to T")),
            "sleep" => self.sleep_to(time_after(command, "to").expect("sleep to T")),
            "crash" => self.broker(command.node(0)).1 = false,
            "alive" => self.broker(command.node(0)).1 = true,
            "disconnect" => {
                let mut connection = connection(command.node(0), &metadata_fetch(ADMIN, 0));
                if command.word(1) == "lifecycle" {
                    connection.channel = Channel::Lifecycle;
                }
                self.step(Input::Disconnected(connection));
            }
            "restart-controller" => {
                self.controller = self.controller.clone().restart(self.now);
                self.tell();
            }
            "show" => {
                let partitions = self.controller.image().partitions.iter().flatten().enumerate();
                for (id, partition) in partitions {
                    self.text += &format!("p{id} {}\n", print::partition(partition));
                }
            }
            "show-causes" => self.shows_causes = true,
            _ => {
                let (client, message) = self.request(command);
                self.correlation += 1;
                self.awaited = Some(self.correlation);
                self.send(client, self.correlation, message);
                let give_up = self.now + Micros::from_secs(2);
                while !command.has("no-wait") && self.awaited.is_some() && self.now < give_up {
                    self.advance(give_up);
                }
            }
        }
    }

    /// Who asks the controller for what.
    fn request(&mut self, command: &Command) -> (NodeId, Message) {
        let broker = || command.node(0);
        let message = match command.name.as_str() {
            "heartbeat" => {
                let own = self.heartbeat(broker());
                Message::BrokerHeartbeatRequest(BrokerHeartbeatRequest {
                    broker_epoch: command.value("epoch").unwrap_or(own.broker_epoch),
                    current_metadata_offset: command
                        .value("offset")
                        .unwrap_or(own.current_metadata_offset),
                    want_fence: command.has("want-fence"),
                    want_shut_down: command.has("want-shut-down"),
                    offline_directories: directories(command, "offline").unwrap_or_default(),
                    ..own
                })
            }
            "register" => Message::BrokerRegistrationRequest(BrokerRegistrationRequest {
                broker: broker(),
                incarnation: command.value("incarnation").expect("incarnation=I"),
                previous_broker_epoch: command.value("previous-epoch").unwrap_or(-1),
                directories: directories(command, "directory")
                    .unwrap_or(Directories::one(broker().0.into())),
                rack: command.value("rack"),
            }),
            "alter-partition" => self.alter_partition(command),
            "assign-directory" => {
                Message::AssignReplicasToDirsRequest(AssignReplicasToDirsRequest {
                    broker: broker(),
                    broker_epoch: self.broker(broker()).0,
                    partitions: vec![(
                        command.partition(1),
                        command.value("directory").expect("directory=D"),
                    )],
                })
            }
            "fetch-metadata" => {
                metadata_fetch(broker(), command.value("offset").expect("offset=K"))
            }
            "create-topic" => {
                let topic = create_topic(command, self.controller.image());
                let request = AdminRequest::CreateTopics(topic);
                return (ADMIN, Message::AdminRequest(request));
            }
            _ => return (ADMIN, Message::AdminRequest(administer(command))),
        };
        (broker(), message)
    }

    fn alter_partition(&mut self, command: &Command) -> Message {
        let members = command.option("isr").expect("isr=..").split(',');
        let member = |member: &str| match member.split_once(':') {
            Some((id, epoch)) => (NodeId(number(id)), number(epoch)),
            None => (NodeId(number(member)), self.broker(NodeId(number(member))).0),
        };
        let new_isr = members.map(member).collect();
        let broker = command.node(0);
        let proposal = AlterPartition {
            partition: command.partition(1),
            leader_epoch: command.value("leader-epoch").expect("leader-epoch=L"),
            partition_epoch: command.value("partition-epoch").expect("partition-epoch=P"),
            new_isr,
            leader_recovery_state: match command.has("recovering") {
                true => LeaderRecoveryState::Recovering,
                false => LeaderRecoveryState::Recovered,
            },
        };
        Message::AlterPartitionRequest(AlterPartitionRequest {
            broker,
            broker_epoch: command.value("epoch").unwrap_or(self.broker(broker).0),
            partitions: vec![proposal],
        })
    }

    /// What a broker that is well says by itself.
    fn heartbeat(&mut self, broker: NodeId) -> BrokerHeartbeatRequest {
        BrokerHeartbeatRequest {
            broker,
            broker_epoch: self.broker(broker).0,
            current_metadata_offset: self.controller.image().offset,
            want_fence: false,
            want_shut_down: false,
            offline_directories: Directories::default(),
            log_ends: Vec::new(),
        }
    }

    pub(crate) fn broker(&mut self, id: NodeId) -> &mut (BrokerEpoch, bool) {
        self.brokers.entry(id).or_insert((-1, false))
    }

    pub(crate) fn tick_to(&mut self, end: Time) {
        assert!(end >= self.now, "time runs forward: it is {} already", self.now);
        while self.now < end {
            self.advance(end);
        }
    }

    /// Pauses the controller: what is due meanwhile it does when it is woken, by whatever comes
    /// first. Heartbeats of brokers that are alive have come to nothing then.
    fn sleep_to(&mut self, end: Time) {
        assert!(end >= self.now, "time runs forward: it is {} already", self.now);
        self.now = end;
        while self.next_heartbeats < end {
            self.next_heartbeats += self.heartbeat_interval;
        }
    }

    /// Goes on to the next thing that happens by itself, at most to `end`.
    fn advance(&mut self, end: Time) {
        let timeout = self.controller.next_timeout();
        self.now = timeout.min(self.next_heartbeats).min(end);
        if timeout <= self.now {
            self.step(Input::Timeout);
        }
        if self.next_heartbeats <= self.now {
            self.next_heartbeats += self.heartbeat_interval;
            for (id, (_, alive)) in self.brokers.clone() {
                if alive {
                    let heartbeat = self.heartbeat(id);
                    self.send(id, 0, Message::BrokerHeartbeatRequest(heartbeat));
                }
            }
        }
    }

    fn send(&mut self, client: NodeId, correlation: u32, message: Message) {
        let connection = connection(client, &message);
        self.step(Input::Message(Envelope { connection, correlation, message }));
    }

    fn step(&mut self, input: Input) {
        self.outbox.begin(self.now, FactId::NONE);
        self.controller.step(input, &mut self.outbox);
        self.tell();
    }

    /// Writes down what the last step did: what it told, what it committed, what it answered.
    fn tell(&mut self) {
        for (cause, event) in take(&mut self.outbox.events) {
            let told = print::plain(&event);
            match event {
                _ if self.shows_causes => {
                    let because = self.because(cause);
                    self.line(&format!("fact {}: {told}{because}", self.facts));
                }
                Event::SessionExpired { .. }
                | Event::RegistrationRefused { .. }
                | Event::AdminAnswered { .. } => self.line(&told),
                _ => {}
            }
            self.facts += 1;
        }
        let mut changes = take(&mut self.outbox.changes).into_iter();
        for record in self.new_records() {
            let text = match &record {
                MetadataRecord::Partition(id, p) | MetadataRecord::PartitionChange(id, p) => {
                    let cause = changes.next().expect("every change has an event").cause;
                    format!("p{} {} <- {cause}", id.0, print::partition(p))
                }
                record => print::plain(record),
            };
            self.line(&format!("record {}: {text}", self.read));
            self.read += 1;
        }
        assert!(changes.next().is_none(), "only committed changes have events");
        for order in take(&mut self.outbox.orders) {
            let Order::Send(slot) = order else { panic!("it only sends: {order:?}") };
            let message = self.outbox.messages.remove(slot);
            self.answered(message.envelope, message.cause);
        }
    }

    /// Notes an answer. One to a broker's own heartbeat is only shown if it says something new.
    fn answered(&mut self, envelope: Envelope, cause: FactId) {
        let Envelope { connection, correlation, message } = envelope;
        self.awaited.take_if(|awaited| *awaited == correlation);
        let text = match &message {
            Message::BrokerHeartbeatResponse(r)
                if correlation == 0 && !r.should_shut_down && !r.is_fenced =>
            {
                return;
            }
            Message::MetadataFetchResponse(r) => {
                let (count, committed) = (r.records().count(), r.image.offset);
                format!("{count} records from {} on, {committed} committed", r.base_offset)
            }
            message => print::plain(message),
        };
        if let Message::BrokerRegistrationResponse(response) = message
            && response.error.is_none()
        {
            self.broker(connection.client).0 = response.broker_epoch;
        }
        let name = match connection.client {
            ADMIN => "admin".to_owned(),
            broker => broker.to_string(),
        };
        let because = self.because(cause);
        self.line(&format!("-> {name}: {text}{because}"));
    }

    /// Reads the committed records that were not read before, as any observer would.
    fn new_records(&mut self) -> Vec<MetadataRecord> {
        if self.controller.image().offset == self.read {
            return Vec::new();
        }
        let message = metadata_fetch(READER, self.read);
        let mut out = Outbox::default();
        out.begin(self.now, FactId::NONE);
        out.told.clone_from(&self.outbox.told);
        let connection = connection(READER, &message);
        self.controller
            .step(Input::Message(Envelope { connection, correlation: 0, message }), &mut out);
        let answer = out.messages.iter().next().expect("there is news").1;
        let Message::MetadataFetchResponse(response) = &answer.envelope.message else {
            panic!("it answers a fetch")
        };
        response.records().cloned().collect()
    }

    /// ` because of fact 3`, or nothing for what the script itself set off.
    fn because(&self, cause: FactId) -> String {
        match self.shows_causes && cause != FactId::NONE {
            true => format!(" because of fact {}", cause.0),
            false => String::new(),
        }
    }

    fn line(&mut self, text: &str) {
        let time = if self.now == Time::ZERO { "0s".to_owned() } else { self.now.to_string() };
        self.text += &format!("{time:<8} {text}\n");
    }
}
