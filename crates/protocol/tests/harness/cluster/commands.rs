//! The commands of the scripts about clusters.
//!
//! - `cluster replicas=1,2,3 KEY=VALUE..`: a new cluster with one partition, or more as
//!   `replicas=1,2,3/2,3,1`; `brokers=1,2,3,4`; `topic.KEY=VALUE`; `slow=1 fetch.send.time=300ms`
//!   for one broker; `with=a,b`, `without=a,b` (switches of `Features`), `zookeeper=on` (rules of
//!   2.2 to 2.6; `with=a,b` for later ones), 100 being ZooKeeper then; `controllers=101,102,103`,
//!   the first one active
//! - `run 2s`, `verbose on`, `state`, `metadata N` (what broker N knows), `fetches N` (what it has
//!   just sent to leaders)
//! - `produce`, `fetch`, `list-offsets`, `end-of-epoch`: a client's requests, each on a connection
//!   of its own
//! - `hold 1->2 2<->3 1->100:metadata`, `release ..`: what is sent waits; 100 is the controller,
//!   and a kind of connection may be named: `heartbeats`, `isr`, `metadata`, `fetches`, `control`,
//!   `zookeeper`
//! - `late-read 1->2 from=N epoch=E`: see there
//! - `crash N`, `power-loss N keep=K`, `wipe N`, `start N`, `stop N`, `pause N`, `resume N`
//! - `fail-log-dir N D`, `replace-log-dir N D`: the directory at place D of broker N, with
//!   `log.dirs=2` and `metadata.log.dir=D` of `cluster` (2: a directory of its own)
//! - `slow N write=200ms handling=10ms`: how long a write and a request take broker N, with
//!   `num.io.threads=1` of `cluster`; `slow N`: as good as no time
//! - `elect`, `reassign`, `config`: the administrator's, see `requests.rs`

use super::{ADMIN, CONTROLLER, Cluster, InTransit, Link, PARTITION, Process};
use crate::harness::print::{partition, plain};
use crate::harness::requests::{acks, administer, batch, create_topic, registration, switch};
use crate::harness::{Command, duration, nodes, number, set};
use highwater_protocol::admin::{Admin, AdminConfig};
use highwater_protocol::broker::{Broker, Pace, Storage};
use highwater_protocol::config::{BrokerConfig, ControllerConfig};
use highwater_protocol::controller::Controller;
use highwater_protocol::message::{
    Channel, Connection, FetchPartition, FetchRequest, IsolationLevel, ListOffsetsRequest,
    ListOffsetsTimestamp, Message, NewTopic, OffsetsForLeaderEpochRequest, ProducePartition,
    ProduceRequest, ReplicaState, SessionId,
};
use highwater_protocol::metadata::{BrokerRegistration, MetadataImage};
use highwater_protocol::one_or_many::OneOrMany;
use highwater_protocol::zookeeper::ZooKeeper;
use highwater_protocol::{Acks, Command as NodeCommand, Input, Micros, Node, NodeId, RecordBatch};
use std::mem::{replace, take};
use std::rc::Rc;

/// Rules for ISRs that came after 2.6, as far as they are switches.
const LATER: &str = "without=kraft,eligible_leader_replicas,alter_partition,maximal_isr,\
    pending_shrink_counts_old_isr,leader_checks_isr_members,isr_members_must_be_active,\
    isr_members_checked_by_epoch,high_watermark_frozen_below_min_isr";

impl Cluster {
    /// Carries out one command of a script and gives what it shows.
    pub(crate) fn run(&mut self, command: &Command) -> String {
        match command.name.as_str() {
            "cluster" => self.set_up(command),
            "run" => self.run_until(self.now + duration(command.word(0))),
            "verbose" => self.verbose = command.has("on"),
            "produce" | "fetch" | "list-offsets" | "end-of-epoch" => self.ask(command),
            "hold" => self.held.extend(links(command)),
            "release" => {
                let released = links(command);
                self.held.retain(|link| !released.contains(link));
            }
            "late-read" => self.read_late(command),
            "state" => self.show_state(),
            "metadata" => {
                let known = self.broker(command.node(0)).image().partition(PARTITION);
                let known = known.map_or("nothing known".to_owned(), |known| partition(known));
                self.text += &format!("broker {}: {known}\n", command.word(0));
            }
            "fetches" => {
                let from = command.node(0);
                for message in self.messages.iter().filter(|message| message.from == from) {
                    if let Input::Message(envelope) = &message.input
                        && let Message::FetchRequest(_) = &envelope.message
                    {
                        let Connection { server: to, channel, thread, .. } = envelope.connection;
                        let request = plain(&envelope.message);
                        self.text += &format!("to {to}, {channel:?}({thread}): {request}\n");
                    }
                }
            }
            "elect" | "reassign" | "config" => {
                self.step(ADMIN, Input::Command(NodeCommand::Admin(administer(command))));
            }
            _ => self.change_process(command),
        }
        take(&mut self.text)
    }

    /// Stops, starts, pauses or slows a process, or changes its disks.
    fn change_process(&mut self, command: &Command) {
        let id = command.node(0);
        let dir = || number(command.word(1));
        match command.name.as_str() {
            "crash" => self.bring_down(id),
            "start" => self.restart(id),
            "stop" => self.step(id, Input::Command(NodeCommand::Shutdown)),
            "power-loss" => {
                let kept = command.value("keep").unwrap_or(0);
                self.bring_down(id);
                if let Process::Down(storage) = self.process(id) {
                    storage.lose_unflushed(&mut |unflushed| kept.min(unflushed));
                }
            }
            "slow" => {
                let time = |key| command.option(key).map_or(Micros::ZERO, duration);
                let pace = Pace { write: time("write"), handling: time("handling") };
                self.broker(id).set_pace(pace);
            }
            "pause" | "resume" => {
                let process = replace(self.process(id), Process::Down(Default::default()));
                match process {
                    Process::Up(node) => *self.process(id) = Process::Paused(node, Vec::new()),
                    Process::Paused(node, inbox) => {
                        *self.process(id) = Process::Up(node);
                        inbox.into_iter().for_each(|input| self.step(id, input));
                    }
                    _ => panic!("node {id} does not run"),
                }
            }
            name => match (name, self.process(id)) {
                ("wipe", Process::Down(storage)) => *storage = Storage::empty([9_000]),
                ("fail-log-dir", Process::Down(storage)) => drop(storage.fail_log_dir(dir())),
                ("fail-log-dir", _) => self.broker(id).fail_log_dir(dir()),
                ("replace-log-dir", Process::Down(storage)) => {
                    drop(storage.replace_log_dir(dir(), 9_000 + u32::from(dir())));
                }
                ("replace-log-dir", _) => {
                    self.broker(id).replace_log_dir(dir(), 9_000 + u32::from(dir()));
                }
                _ => panic!("{name}: no such command, or not now"),
            },
        }
    }

    fn set_up(&mut self, command: &Command) {
        *self = Cluster::default();
        self.configure(command);
        let brokers = nodes(command.option("brokers").unwrap_or("1,2,3"));
        self.voters = nodes(command.option("controllers").unwrap_or_default());
        // A broker's first log directory has its own number, the next ones 100 more each.
        let log_dirs = u32::from(self.config.log_dirs);
        let directories = |id: u16| (0..log_dirs).map(move |i| u32::from(id) + 100 * i);
        let register = |id: &NodeId| registration(*id, directories(id.0));
        let registrations: Vec<_> = brokers.iter().map(register).collect();
        let topics = [create_topic(command, &MetadataImage::default())];
        if self.features.kraft {
            let controller = Controller::bootstrap(
                CONTROLLER,
                self.controller_config.clone(),
                self.features,
                &registrations,
                &topics,
                1,
                &mut self.outbox,
            );
            self.carry_out(CONTROLLER);
            let active = self.voters.first().map(|first| (*first, 1));
            for id in &brokers {
                self.add_broker(*id, controller.image(), active, None);
            }
            for node in controller.into_quorum(&self.voters, 1) {
                self.nodes.insert(node.id(), Process::Up(Node::Controller(Box::new(node))));
            }
        } else {
            let node = self.bootstrap_zookeeper(&registrations, &topics);
            self.nodes.insert(CONTROLLER, Process::Up(Node::ZooKeeper(Box::new(node))));
        }
        let controllers = if self.voters.is_empty() { &[CONTROLLER][..] } else { &self.voters };
        let admin = Admin::new(ADMIN, controllers, AdminConfig::default());
        self.nodes.insert(ADMIN, Process::Up(Node::Admin(Box::new(admin))));
        for id in brokers.into_iter().chain(self.voters.clone()) {
            self.step(id, Input::Start);
        }
    }

    fn bootstrap_zookeeper(
        &mut self,
        brokers: &[BrokerRegistration],
        topics: &[NewTopic],
    ) -> ZooKeeper {
        let timeout = self.config.zookeeper_session_timeout_ms;
        let brokers: Vec<_> = brokers.iter().map(|broker| (*broker, timeout)).collect();
        let config = self.controller_config.clone();
        let zookeeper =
            ZooKeeper::bootstrap(CONTROLLER, config, &brokers, topics, 1, &mut self.outbox);
        self.carry_out(CONTROLLER);
        let (controller, epoch) = zookeeper.controller();
        let image = Rc::new(zookeeper.image().clone());
        for session in zookeeper.sessions() {
            let active = controller.map(|controller| (controller, epoch));
            self.add_broker(session.broker, &image, active, Some(session.id));
        }
        zookeeper
    }

    /// Adds a broker that runs since long before.
    fn add_broker(
        &mut self,
        id: NodeId,
        image: &Rc<MetadataImage>,
        active: Option<(NodeId, i32)>,
        session: Option<SessionId>,
    ) {
        let (config, first) = (self.config_of(id), self.first_controller());
        let phase = u64::from(id.0) * 1_000;
        let broker = Broker::running(id, first, config, self.features, image, phase);
        let broker = self.introduce(broker, active, session);
        self.nodes.insert(id, Process::Up(Node::Broker(Box::new(broker))));
    }

    /// Kafka's settings by their names. Those that a script does not name are short, so that it
    /// need not run long.
    fn configure(&mut self, command: &Command) {
        self.config = BrokerConfig {
            replica_lag_time_max_ms: Micros::from_secs(10),
            broker_heartbeat_interval_ms: Micros::from_millis(500),
            zookeeper_session_timeout_ms: Micros::from_secs(6),
            ..BrokerConfig::default()
        };
        self.controller_config = ControllerConfig {
            broker_session_timeout_ms: Micros::from_secs(3),
            auto_leader_rebalance_enable: false,
            ..ControllerConfig::default()
        };
        if command.option("zookeeper") == Some("on") {
            switch(&mut self.features, &Command::parse(&format!("cluster {LATER}")));
        }
        switch(&mut self.features, command);
        self.slow_sender = command.value("slow").map(|id| {
            (NodeId(id), command.option("fetch.send.time").map_or(Micros::ZERO, duration))
        });
        for (key, value) in &command.options {
            match key.as_str() {
                "brokers" | "replicas" | "controllers" | "zookeeper" | "with" | "without" => {}
                "slow" | "fetch.send.time" => {}
                key if key.starts_with("topic.") => {}
                key => {
                    let field = self.config.setting(key);
                    set(field.or_else(|| self.controller_config.setting(key)), key, value);
                }
            }
        }
    }

    /// A client asks a broker.
    fn ask(&mut self, command: &Command) {
        let from = NodeId(command.value("from").unwrap_or(1));
        let current_leader_epoch = command.value("epoch").unwrap_or(-1);
        let message = match command.name.as_str() {
            "produce" => return self.produce(command),
            "fetch" => Message::FetchRequest(FetchRequest {
                replica: command
                    .value("as")
                    .map(|id| ReplicaState { replica_id: NodeId(id), replica_epoch: -1 }),
                max_wait: command.option("wait").map_or(Micros::ZERO, duration),
                min_bytes: 1,
                max_bytes: 1_000_000,
                isolation: IsolationLevel::ReadUncommitted,
                rack: None,
                partitions: OneOrMany::One(FetchPartition {
                    partition: PARTITION,
                    fetch_offset: command.value("offset").unwrap_or(0),
                    log_start_offset: 0,
                    current_leader_epoch,
                    last_fetched_epoch: command.value("last-epoch").unwrap_or(-1),
                    max_bytes: 1_000_000,
                }),
            }),
            "list-offsets" => Message::ListOffsetsRequest(ListOffsetsRequest {
                from_replica: command.option("as").is_some(),
                partition: PARTITION,
                current_leader_epoch,
                timestamp: match command.word(0) {
                    "earliest" => ListOffsetsTimestamp::Earliest,
                    _ => ListOffsetsTimestamp::Latest,
                },
            }),
            _ => Message::OffsetsForLeaderEpochRequest(OffsetsForLeaderEpochRequest {
                partition: PARTITION,
                current_leader_epoch,
                leader_epoch: number(command.word(0)),
            }),
        };
        self.request(from, message);
    }

    fn produce(&mut self, command: &Command) {
        let leader = self.image().partition(PARTITION).expect("created").leader;
        let Some(to) = command.value("to").map(NodeId).or(leader) else {
            self.text += "nobody leads\n";
            return;
        };
        let value = command.value("value").unwrap_or(self.next_value);
        let sequence = command.value("sequence");
        let batch = RecordBatch {
            base_sequence: sequence.unwrap_or(-1),
            producer_epoch: command.value("epoch").unwrap_or(if sequence.is_none() {
                -1
            } else {
                0
            }),
            ..batch(value, command.value("count").unwrap_or(1))
        };
        self.next_value = self.next_value.max(value + u64::from(batch.count));
        let acks = command.option("acks").map_or(Acks::All, acks);
        let timeout = command.option("timeout").map_or(Micros::from_secs(30), duration);
        let partitions = OneOrMany::One(ProducePartition { partition: PARTITION, batch });
        self.request(
            to,
            Message::ProduceRequest(ProduceRequest {
                acks,
                timeout,
                partitions,
                transaction: None,
            }),
        );
    }

    /// Fetch answers on their way over a link: what they carry from offset `from` on was read from
    /// the file when it was sent, and the leader had copied batches of `epoch` there by then.
    fn read_late(&mut self, command: &Command) {
        let from: i64 = command.value("from").expect("from=N");
        let links = links(command);
        let carried = |message: &&mut InTransit| links.iter().any(|link| link.carries(message));
        for message in self.messages.iter_mut().filter(carried) {
            let Input::Message(envelope) = &mut message.input else { continue };
            let Message::FetchResponse(response) = &mut envelope.message else { continue };
            let batches = response.partitions.iter_mut().flat_map(|p| p.records.iter_mut());
            for batch in batches.filter(|batch| batch.base_offset >= from) {
                batch.leader_epoch = command.value("epoch").expect("epoch=E");
            }
        }
    }

    fn show_state(&mut self) {
        let who = if self.features.kraft { "controller" } else { "zookeeper" };
        let registration = partition(self.image().partition(PARTITION).expect("created"));
        self.text += &format!("{who}: {registration}\n");
        for (id, process) in &self.nodes {
            let (down, replicas) = match process {
                Process::Up(Node::Broker(broker)) | Process::Paused(Node::Broker(broker), _) => {
                    (false, broker.replicas())
                }
                Process::Down(storage) => (true, storage.replicas()),
                Process::Up(Node::Controller(node)) | Process::Gone(Node::Controller(node)) => {
                    if let Some(view) = node.voter_view() {
                        let down = if let Process::Gone(_) = process { "down, " } else { "" };
                        self.text += &format!("controller {id}: {down}{}\n", plain(&view));
                    }
                    continue;
                }
                _ => continue,
            };
            let Some(view) = replicas.into_iter().find(|view| view.partition == PARTITION) else {
                self.text += &format!("broker {id}: no replica\n");
                continue;
            };
            let role = match view.is_leader {
                _ if down => "down".to_owned(),
                true => format!("leads in {}", view.leader_epoch),
                false => format!("follows in {}", view.leader_epoch),
            };
            let (end, high_watermark) = (view.log_end_offset, view.high_watermark);
            let epochs = view.epochs.iter().map(|(epoch, start)| format!(" {epoch}:{start}"));
            let epochs = epochs.collect::<String>();
            self.text += &format!(
                "broker {id}: {role}, log end {end}, high watermark {high_watermark}, \
                 epochs{epochs}\n"
            );
        }
    }
}

/// `1->2` or `1<->2`; `1->100:metadata` and the like for one kind of connection.
fn links(command: &Command) -> Vec<Link> {
    let mut links = Vec::new();
    for word in &command.words {
        let (link, channel) = word.split_once(':').unwrap_or((word, ""));
        let channel = match channel {
            "" => None,
            "heartbeats" => Some(Channel::Lifecycle),
            "isr" => Some(Channel::Forwarding),
            "metadata" => Some(Channel::MetadataLog),
            "control" => Some(Channel::Control),
            "zookeeper" => Some(Channel::ZooKeeper),
            "fetches" => Some(Channel::Fetcher),
            other => panic!("{other}: no such kind of connection"),
        };
        let (from, to) = link.split_once("->").unwrap_or_else(|| panic!("{word}: A->B"));
        let (one, other) = (NodeId(number(from.trim_end_matches('<'))), NodeId(number(to)));
        links.push(Link { from: one, to: other, channel });
        if from.ends_with('<') {
            links.push(Link { from: other, to: one, channel });
        }
    }
    links
}
