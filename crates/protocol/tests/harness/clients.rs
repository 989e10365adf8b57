//! Tests of a producer, a consumer or an administrator. The script acts as the brokers: it sets the
//! leaders, stops brokers and answers each request. The output shows the client's requests and
//! events.
//!
//! - `producer` or `consumer`, with settings, `brokers=1,2,3` (those in `silent=` paused),
//!   `partitions=N` and for each partition a leader, `leader=1@0,2@0`: the client starts
//! - `admin`, with settings: an administrator of controller 1; `elect preferred p0` and the like
//! - `produce P N`: N records for partition P in one go; `rate 10ms N`: one each 10 ms, N in all
//! - `leader P B@E`: from now on metadata say that broker B leads P in epoch E (`none@E`: nobody)
//! - `down B`, `up B`, `silent B`: the process dies, is back, is paused; `reset B`: the connection
//!   to a living broker is closed by the network
//! - `fenced B`: metadata no longer contain the broker; `unfenced B`: they do again
//! - `answer B`: broker B answers its oldest request; with `error=NAME` it refuses, naming the
//!   leader with `leader=B@E`; `records=0-4@1`, `preferred=B` in a fetch; `epoch=E end=N` where an
//!   epoch ends; `offset=N` where the log starts or ends
//! - `wait 100ms`; `pause`, `resume`: a consumer stops reading, goes on
//! - `positions`: where the consumer stands

use super::requests::{acks, administer, batch, switch};
use super::{Command, duration, nodes, number, print, set};
use highwater_protocol::admin::{Admin, AdminConfig};
use highwater_protocol::config::{AutoOffsetReset, ConsumerConfig, Features, ProducerConfig};
use highwater_protocol::consumer::Consumer;
use highwater_protocol::message::{
    AdminResponse, ApiVersionsResponse, Connection, Envelope, EpochEndOffset, FetchPartition,
    FetchPartitionResponse, FetchResponse, LeaderAndEpoch, ListOffsetsResponse, Message,
    MetadataResponse, OffsetsForLeaderEpochResponse, ProducePartitionResponse, ProduceResponse,
};
use highwater_protocol::producer::Producer;
use highwater_protocol::{
    Command as NodeCommand, ErrorCode, Event, FactId, Input, Micros, Node, NodeId, Order, Outbox,
    PartitionId, RecordBatch, Time,
};
use std::collections::VecDeque;
use std::mem::take;

const CLIENT: NodeId = NodeId(100);

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Health {
    /// It answers handshakes and metadata requests at once; the rest as the script says.
    Up,
    /// Its process is gone: connections are refused.
    Down,
    /// It is paused: it takes everything and says nothing.
    Silent,
}

#[derive(Clone, Debug)]
pub(crate) struct Broker {
    id: NodeId,
    pub health: Health,
    /// Requests that wait for the script's answer, oldest first.
    pub requests: VecDeque<Envelope>,
    connection: Option<Connection>,
    is_listed: bool,
}

#[derive(Default)]
pub(crate) struct World {
    pub client: Option<Node>,
    now: Time,
    brokers: Vec<Broker>,
    pub leaders: Vec<LeaderAndEpoch>,
    outbox: Outbox,
    /// What reaches the client at this instant, in order.
    inbox: VecDeque<Input>,
    text: String,
    pub events: Vec<Event>,
}

/// Carries out one command; returns what happened.
pub(crate) fn run(world: &mut World, command: &Command) -> String {
    let input = match command.name.as_str() {
        "producer" | "consumer" | "admin" => {
            world.start(command);
            Input::Start
        }
        "elect" | "config" => Input::Command(NodeCommand::Admin(administer(command))),
        "produce" => {
            let (partition, count) = (command.partition(0), number(command.word(1)));
            Input::Command(NodeCommand::Produce { partition, count })
        }
        "rate" => {
            let (interval, count) = (Some(duration(command.word(0))), number(command.word(1)));
            Input::Command(NodeCommand::SetRate { interval, fraction: 0, count })
        }
        "pause" | "resume" => Input::Command(NodeCommand::SetConsuming(command.name == "resume")),
        _ => {
            world.play_brokers(command);
            return take(&mut world.text);
        }
    };
    world.input(input);
    take(&mut world.text)
}

/// `3@2`: broker 3 leads in epoch 2.
fn leader_and_epoch(text: &str) -> LeaderAndEpoch {
    let (leader, epoch) = text.split_once('@').expect("a leader is written BROKER@EPOCH");
    let leader = (leader != "none").then(|| NodeId(number(leader)));
    LeaderAndEpoch { leader, leader_epoch: number(epoch) }
}

impl World {
    /// Settings go by Kafka's names. Those that a script does not name are Kafka's defaults, but
    /// backoff is constant, for round numbers: without room to grow there is no jitter.
    fn start(&mut self, command: &Command) {
        let mut producer = ProducerConfig::default();
        producer.retry_backoff_max_ms = producer.retry_backoff_ms;
        producer.reconnect_backoff_max_ms = producer.reconnect_backoff_ms;
        let mut consumer = ConsumerConfig::default();
        consumer.retry_backoff_max_ms = consumer.retry_backoff_ms;
        consumer.reconnect_backoff_max_ms = consumer.reconnect_backoff_ms;
        let mut admin = AdminConfig::default();
        for (key, value) in &command.options {
            match (key.as_str(), value.as_str()) {
                ("brokers" | "silent" | "partitions" | "leader" | "seed" | "without", _) => {}
                ("acks", text) => producer.acks = acks(text),
                ("auto.offset.reset", policy) => {
                    consumer.auto_offset_reset = match policy {
                        "earliest" => AutoOffsetReset::Earliest,
                        "latest" => AutoOffsetReset::Latest,
                        _ => AutoOffsetReset::None,
                    };
                }
                ("client.rack", rack) => consumer.client_rack = Some(number(rack)),
                (key, value) => {
                    let field = match command.name.as_str() {
                        "producer" => producer.setting(key),
                        "consumer" => consumer.setting(key),
                        _ => admin.setting(key),
                    };
                    set(field, key, value);
                }
            }
        }
        let brokers = nodes(command.option("brokers").unwrap_or("1,2,3"));
        let silent = nodes(command.option("silent").unwrap_or_default());
        let broker = |id: &NodeId| Broker {
            id: *id,
            health: if silent.contains(id) { Health::Silent } else { Health::Up },
            requests: VecDeque::new(),
            connection: None,
            is_listed: true,
        };
        self.brokers = brokers.iter().map(broker).collect();
        let leaders = command.option("leader").unwrap_or("1@0").split(',');
        self.leaders = leaders.map(leader_and_epoch).collect();
        let partitions = (0..command.value("partitions").unwrap_or(1)).map(PartitionId).collect();
        let seed = command.value("seed").unwrap_or(1);
        let mut features = Features::default();
        switch(&mut features, command);
        self.client = Some(match command.name.as_str() {
            "producer" => Node::Producer(Box::new(Producer::new(
                CLIENT, producer, features, partitions, brokers, seed,
            ))),
            "consumer" => Node::Consumer(Box::new(Consumer::new(
                CLIENT, consumer, features, partitions, brokers, seed,
            ))),
            _ => Node::Admin(Box::new(Admin::new(CLIENT, &brokers[..1], admin))),
        });
    }

    fn play_brokers(&mut self, command: &Command) {
        let broker = || command.node(0);
        match command.name.as_str() {
            "leader" => {
                let partition = usize::from(command.partition(0).0);
                self.leaders[partition] = leader_and_epoch(command.word(1));
            }
            "down" => {
                self.broker(broker()).health = Health::Down;
                self.disconnect(broker());
            }
            "up" => self.wake(broker()),
            "silent" => self.broker(broker()).health = Health::Silent,
            "reset" => self.disconnect(broker()),
            "fenced" | "unfenced" => {
                self.broker(broker()).is_listed = command.name == "unfenced";
            }
            "answer" => self.answer(broker(), command),
            "wait" => self.pass(duration(command.word(0))),
            "positions" => {
                let Some(Node::Consumer(consumer)) = &self.client else { panic!("no consumer") };
                for (partition, offset) in consumer.positions() {
                    self.text += &format!("p{}@{offset}\n", partition.0);
                }
            }
            name => panic!("{name}: not a command"),
        }
    }

    pub(crate) fn broker(&mut self, id: NodeId) -> &mut Broker {
        let broker = self.brokers.iter_mut().find(|broker| broker.id == id);
        broker.unwrap_or_else(|| panic!("there is no broker {id}"))
    }

    /// Gives the client an input, and what follows from it at this instant.
    fn input(&mut self, input: Input) {
        self.inbox.push_back(input);
        self.rest();
    }

    fn rest(&mut self) {
        let mut steps = 0;
        while let Some(input) = self.inbox.pop_front() {
            steps += 1;
            assert!(steps < 1_000, "the client does not come to rest");
            self.step(input);
        }
    }

    fn step(&mut self, input: Input) {
        let client = self.client.as_mut().expect("a script begins with its client");
        self.outbox.begin(self.now, FactId::NONE);
        client.step(&input.map(|envelope| envelope), &mut self.outbox);
        for (_, event) in take(&mut self.outbox.events) {
            self.line(&print::plain(&event));
            self.events.push(event);
        }
        for order in take(&mut self.outbox.orders) {
            match order {
                Order::Send(slot) => {
                    let envelope = self.outbox.messages.remove(slot).envelope;
                    let to = envelope.connection.server;
                    self.line(&format!("-> {to} {}", request(&envelope)));
                    self.receive(envelope);
                }
                Order::Close(connection, _) => {
                    self.line(&format!("-> {} closes", connection.server));
                    let broker = self.broker(connection.server);
                    broker.connection = None;
                    broker.requests.clear();
                }
                Order::Exit(_) => unreachable!("clients do not end"),
            }
        }
    }

    fn line(&mut self, text: &str) {
        self.text += &format!("{:<10}{text}\n", self.now.to_string());
    }

    fn receive(&mut self, envelope: Envelope) {
        let connection = envelope.connection;
        let broker = self.broker(connection.server);
        if broker.health == Health::Down {
            self.inbox.push_back(Input::Disconnected(connection));
            return;
        }
        broker.connection = Some(connection);
        broker.requests.push_back(envelope);
        self.serve(connection.server);
    }

    /// Answers handshakes and metadata requests, as far as they are first in line (R2.1).
    fn serve(&mut self, id: NodeId) {
        let metadata = MetadataResponse {
            brokers: self.brokers.iter().filter(|b| b.is_listed).map(|b| b.id).collect(),
            partitions: (0..).map(PartitionId).zip(self.leaders.iter().copied()).collect(),
        };
        while self.broker(id).health == Health::Up {
            let requests = &mut self.broker(id).requests;
            let message = match requests.front().map(|request| &request.message) {
                Some(Message::ApiVersionsRequest(_)) => {
                    Message::ApiVersionsResponse(ApiVersionsResponse)
                }
                Some(Message::MetadataRequest(_)) => Message::MetadataResponse(metadata.clone()),
                _ => return,
            };
            let request = requests.pop_front().expect("it was just looked at");
            self.inbox.push_back(Input::Message(Envelope { message, ..request }));
        }
    }

    /// Answers the oldest request that a broker holds.
    pub(crate) fn answer(&mut self, broker: NodeId, command: &Command) {
        let request = self.broker(broker).requests.pop_front();
        let request = request.unwrap_or_else(|| panic!("broker {broker} was not asked anything"));
        let message = answer(command, &request.message);
        self.inbox.push_back(Input::Message(Envelope { message, ..request }));
        self.serve(broker);
        self.rest();
    }

    /// Brings a broker back, or lets it go on with what has reached it meanwhile.
    fn wake(&mut self, broker: NodeId) {
        self.broker(broker).health = Health::Up;
        self.serve(broker);
        self.rest();
    }

    /// The process of a broker is gone, or its connection was reset.
    fn disconnect(&mut self, broker: NodeId) {
        let broker = self.broker(broker);
        broker.requests.clear();
        if let Some(connection) = broker.connection.take() {
            self.input(Input::Disconnected(connection));
        }
    }

    /// Lets time pass; the client wakes when it wants to.
    pub(crate) fn pass(&mut self, length: Micros) {
        let next = |world: &World| world.client.as_ref().expect("it is there").next_timeout();
        let end = self.now + length;
        while next(self).max(self.now) <= end {
            let before = self.now;
            self.now = next(self).max(self.now);
            self.input(Input::Timeout);
            assert!(before < self.now || next(self) > self.now, "a timer that does not stop");
        }
        self.now = end;
    }
}

/// A request as a script shows it: batches by the numbers of their values, fetches by offset.
fn request(envelope: &Envelope) -> String {
    match &envelope.message {
        Message::ProduceRequest(request) => {
            let mut text = format!("Produce acks={}", request.acks);
            for produce in &request.partitions {
                let batch = produce.batch;
                let last = batch.first_value + u64::from(batch.count) - 1;
                text += &format!(" p{}:{}-{last}", produce.partition.0, batch.first_value);
                if batch.base_sequence >= 0 {
                    text +=
                        &format!(" (seq {} epoch {})", batch.base_sequence, batch.producer_epoch);
                }
            }
            text
        }
        Message::FetchRequest(request) => {
            let partitions = request.partitions.iter().map(|fetch| {
                let (at, le) = (fetch.fetch_offset, fetch.current_leader_epoch);
                format!(" p{}@{at} le={le}", fetch.partition.0)
            });
            format!("Fetch{}", partitions.collect::<String>())
        }
        Message::AdminRequest(request) => {
            format!("request {}: {}", envelope.correlation, print::plain(request))
        }
        message => print::plain(message),
    }
}

/// How a script has a broker answer.
fn answer(command: &Command, request: &Message) -> Message {
    let current_leader = command.option("leader").map(leader_and_epoch);
    let error = command.error();
    match request {
        Message::ProduceRequest(request) => {
            let base_offset = if error.is_none() { 0 } else { -1 };
            let partitions = request.partitions.iter().map(|produce| produce.partition);
            let outcome = |partition| ProducePartitionResponse {
                partition,
                error,
                base_offset,
                current_leader,
            };
            Message::ProduceResponse(ProduceResponse {
                partitions: partitions.map(outcome).collect(),
            })
        }
        Message::FetchRequest(request) => {
            let only = command.value("p").map(PartitionId);
            let outcome = |fetch: &FetchPartition| {
                let id = fetch.partition;
                let read = FetchPartitionResponse {
                    high_watermark: 1_000,
                    log_start_offset: 0,
                    current_leader,
                    preferred_read_replica: command.value("preferred").map(NodeId),
                    ..FetchPartitionResponse::refused(id, ErrorCode::None)
                };
                match only.is_none_or(|only| only == id) {
                    true => {
                        FetchPartitionResponse { error, records: records(command).into(), ..read }
                    }
                    false => read,
                }
            };
            let partitions = request.partitions.iter().map(outcome).collect();
            Message::FetchResponse(FetchResponse { partitions })
        }
        Message::ListOffsetsRequest(request) => Message::ListOffsetsResponse(ListOffsetsResponse {
            partition: request.partition,
            error,
            offset: command.value("offset").unwrap_or(-1),
            leader_epoch: -1,
        }),
        Message::OffsetsForLeaderEpochRequest(request) => {
            let end = EpochEndOffset {
                leader_epoch: command.value("epoch").unwrap_or(-1),
                end_offset: command.value("end").unwrap_or(-1),
            };
            let partition = request.partition;
            let response = OffsetsForLeaderEpochResponse { partition, error, end };
            Message::OffsetsForLeaderEpochResponse(response)
        }
        Message::AdminRequest(_) => Message::AdminResponse(AdminResponse { error }),
        other => panic!("{}: the brokers answer it by themselves", other.name()),
    }
}

/// `records=0-4@1,5@2`: offsets 0 to 4 of epoch 1 and offset 5 of epoch 2.
fn records(command: &Command) -> Vec<RecordBatch> {
    let run = |run: &str| {
        let (offsets, epoch) = run.split_once('@').expect("records are written FROM-TO@EPOCH");
        let (first, last) = offsets.split_once('-').unwrap_or((offsets, offsets));
        let (first, last) = (number::<i64>(first), number::<i64>(last));
        let batch = batch(first as u64, (last - first + 1) as u32);
        RecordBatch { base_offset: first, leader_epoch: number(epoch), ..batch }
    };
    let runs = command.option("records").unwrap_or_default().split(',');
    runs.filter(|text| !text.is_empty()).map(run).collect()
}
