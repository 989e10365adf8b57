//! The ZooKeeper ensemble of clusters before KRaft (R7.1-R7.7).
//!
//! One node stands for the whole ensemble, as one stands for the quorum of KRaft controllers: its
//! servers and their elections are not modelled apart. It keeps sessions, the ephemeral nodes that
//! hang on them, and the state of partitions with the version of each. What Kafka does to znodes
//! comes as typed requests, see [`ZooKeeperRequest`].

mod admin;
pub(crate) mod assignment;
mod client;
mod partitions;
mod sessions;

pub(crate) use client::{Answer, ZooKeeperClient};
pub use sessions::Session;

use crate::config::ControllerConfig;
use crate::event::Event;
use crate::io::{Input, Outbox};
use crate::message::{
    AdminRequest, AdminResponse, ClusterState, Connection, Envelope, Message, NewPartition,
    NewTopic, SessionId, Watch, ZooKeeperRequest, ZooKeeperResponse,
};
use crate::metadata::{BrokerRegistration, MetadataImage, MetadataRecord};
use crate::order;
use crate::time::{Micros, Time};
use crate::types::{NodeId, PartitionId};
use crate::wait::{Timeout, Wait, WaitKind};
use assignment::Assigner;
use sessions::Sessions;

#[derive(Clone, Debug)]
pub struct ZooKeeper {
    id: NodeId,
    config: ControllerConfig,
    /// Brokers ever registered (without a node: fenced), states of partitions, settings. Its
    /// offset counts writes, as the zxid does.
    image: MetadataImage,
    controller: Option<NodeId>,
    controller_epoch: i32,
    /// Assigned, without state.
    new: Vec<NewPartition>,
    admin: Vec<(u64, AdminRequest)>,
    admin_requests: u64,
    isr_changes: Vec<PartitionId>,
    sessions: Sessions,
    assigner: Assigner,
}

impl ZooKeeper {
    /// A running cluster: a session and a node for each of `brokers` (each with its session
    /// timeout), the first of them controller in epoch 1, `topics` created and led. `seed` serves
    /// placement.
    ///
    /// Epochs in `brokers` are not looked at. A topic that the tools would refuse is left out, and
    /// the refusal told as [`Event::AdminAnswered`].
    pub fn bootstrap(
        id: NodeId,
        config: ControllerConfig,
        brokers: &[(BrokerRegistration, Micros)],
        topics: &[NewTopic],
        seed: u64,
        out: &mut Outbox,
    ) -> ZooKeeper {
        let sessions = Sessions::new(config.zookeeper_tick_time);
        let mut zookeeper = ZooKeeper {
            id,
            config,
            image: MetadataImage::default(),
            controller: brokers.first().map(|broker| broker.0.broker),
            controller_epoch: 1,
            new: Vec::new(),
            admin: Vec::new(),
            admin_requests: 0,
            isr_changes: Vec::new(),
            sessions,
            assigner: Assigner::new(seed),
        };
        for (broker, session_timeout) in brokers {
            let epoch = zookeeper.image.offset;
            let live = BrokerRegistration { epoch, fenced: false, ..*broker };
            zookeeper.image.apply(&MetadataRecord::RegisterBroker(live));
            zookeeper.sessions.open_at_start(broker.broker, *session_timeout);
        }
        for topic in topics {
            if let Err(error) = zookeeper.create_topic(topic, out) {
                out.emit(Event::AdminAnswered { error });
            }
        }
        zookeeper.lead_everything(out);
        zookeeper
    }

    /// What it holds: states of partitions, settings, brokers. Those without a node are fenced.
    pub fn image(&self) -> &MetadataImage {
        &self.image
    }

    pub fn controller(&self) -> (Option<NodeId>, i32) {
        (self.controller, self.controller_epoch)
    }

    pub fn sessions(&self) -> &[Session] {
        &self.sessions.sessions
    }

    pub(crate) fn step(&mut self, input: Input, out: &mut Outbox) {
        match input {
            // After a crash everything was on disk, sessions too, and each has its whole timeout
            // before it again.
            Input::Start => self.sessions.restart(out.now()),
            Input::Message(envelope) => self.receive(envelope, out),
            Input::Timeout => self.expire_sessions(out),
            Input::Disconnected(connection) => self.sessions.disconnected(connection),
            Input::Command(_) => {}
        }
    }

    pub(crate) fn next_timeout(&self) -> Time {
        self.sessions.next_expiry()
    }

    fn receive(&mut self, envelope: Envelope, out: &mut Outbox) {
        let to = envelope.id();
        match envelope.message {
            Message::AdminRequest(request) => {
                let error = self.administer(request, out).err().unwrap_or_default();
                out.send(to.answer(AdminResponse { error }));
            }
            Message::ZooKeeperRequest(request) => {
                let response = self.serve(to.connection, *request, out);
                response.into_iter().for_each(|response| out.send(to.answer(Box::new(response))));
            }
            _ => {} // not for ZooKeeper
        }
    }

    /// Serves a request of a session. Nothing is said on a connection that the session has left
    /// for another.
    fn serve(
        &mut self,
        connection: Connection,
        request: ZooKeeperRequest,
        out: &mut Outbox,
    ) -> Option<ZooKeeperResponse> {
        if let ZooKeeperRequest::Connect { session, timeout } = request {
            return Some(self.connect(connection, session, timeout, out));
        }
        let Some(session) = self.sessions.touch(out.now(), connection) else {
            out.close(connection);
            return None;
        };
        let broker = connection.client;
        Some(match request {
            ZooKeeperRequest::Connect { .. } => unreachable!("taken care of"),
            ZooKeeperRequest::Ping => ZooKeeperResponse::Pong,
            ZooKeeperRequest::Close => {
                out.emit(Event::SessionClosed { broker });
                self.end_session(session, out);
                ZooKeeperResponse::Closed
            }
            ZooKeeperRequest::CreateBroker(node) => self.create_broker(session, node, out),
            ZooKeeperRequest::ElectController => self.elect_controller(session, broker, out),
            ZooKeeperRequest::WritePartitions { controller_epoch, writes } => {
                self.write_partitions(controller_epoch, writes, out)
            }
            ZooKeeperRequest::WriteIsr(write) => {
                ZooKeeperResponse::IsrWritten(self.write_isr(broker, &write, out))
            }
            ZooKeeperRequest::NotifyIsrChange(partitions) => {
                self.isr_changes.extend(partitions);
                self.fire(Watch::IsrChanges, out);
                ZooKeeperResponse::Notified
            }
            read => self.read(session, read),
        })
    }

    /// Reads, and sets the watches that go with it.
    fn read(&mut self, session: SessionId, request: ZooKeeperRequest) -> ZooKeeperResponse {
        let mut watch = |watch| self.sessions.watch(session, watch);
        match request {
            ZooKeeperRequest::ReadCluster => {
                let all = [Watch::Brokers, Watch::Topics, Watch::Admin, Watch::IsrChanges];
                all.into_iter().for_each(&mut watch);
                self.isr_changes.clear();
                ZooKeeperResponse::Cluster(ClusterState {
                    image: self.image.clone(),
                    new: self.new.clone(),
                    admin: self.admin.clone(),
                })
            }
            ZooKeeperRequest::ReadBrokers => {
                watch(Watch::Brokers);
                let live = self.image.brokers.iter().filter(|broker| !broker.fenced);
                ZooKeeperResponse::Brokers(live.copied().collect())
            }
            ZooKeeperRequest::ReadTopics => {
                watch(Watch::Topics);
                ZooKeeperResponse::Topics(self.new.clone())
            }
            ZooKeeperRequest::ReadAdmin { done } => {
                watch(Watch::Admin);
                self.admin.retain(|(number, _)| *number > done);
                ZooKeeperResponse::Admin(self.admin.clone())
            }
            ZooKeeperRequest::ReadIsrChanges => {
                watch(Watch::IsrChanges);
                let mut changed = std::mem::take(&mut self.isr_changes);
                order::sort(&mut changed);
                changed.dedup();
                ZooKeeperResponse::IsrChanges(self.image.states(changed))
            }
            ZooKeeperRequest::ReadConfigs => {
                watch(Watch::Configs);
                ZooKeeperResponse::Configs(self.image.configs.clone())
            }
            ZooKeeperRequest::ReadStates(ids) => ZooKeeperResponse::States(self.image.states(ids)),
            ZooKeeperRequest::ReadPartition(id) => {
                watch(Watch::Partition(id));
                let state = self.image.partition(id).expect("only partitions with state are read");
                ZooKeeperResponse::Partition(id, state.clone())
            }
            _ => unreachable!("this request is not a read"),
        }
    }

    /// R7.1: the node of a broker belongs to one session; until that is gone, nobody else's is
    /// created.
    fn create_broker(
        &mut self,
        session: SessionId,
        node: BrokerRegistration,
        out: &mut Outbox,
    ) -> ZooKeeperResponse {
        let broker = node.broker;
        if let Some(owner) = self.sessions.owner_of_broker(broker) {
            let epoch = self.image.broker(broker).map_or(-1, |b| b.epoch);
            return match owner == session {
                true => ZooKeeperResponse::BrokerCreated(epoch),
                false => ZooKeeperResponse::NodeExists,
            };
        }
        let epoch = self.image.offset;
        let live =
            BrokerRegistration { epoch, fenced: false, in_controlled_shutdown: false, ..node };
        self.image.apply(&MetadataRecord::RegisterBroker(live));
        self.sessions.own_broker(session);
        out.emit(Event::BrokerNodeCreated { broker });
        self.fire(Watch::Brokers, out);
        ZooKeeperResponse::BrokerCreated(epoch)
    }

    /// R7.2: the first to create the node is controller, in the next epoch.
    fn elect_controller(
        &mut self,
        session: SessionId,
        broker: NodeId,
        out: &mut Outbox,
    ) -> ZooKeeperResponse {
        self.sessions.watch(session, Watch::Controller);
        let controller = *self.controller.get_or_insert_with(|| {
            self.controller_epoch += 1;
            let controller_epoch = self.controller_epoch;
            out.emit(Event::ControllerElected { broker, controller_epoch });
            broker
        });
        if controller == broker {
            self.sessions.own_controller(session);
        }
        let controller_epoch = self.controller_epoch;
        ZooKeeperResponse::Controller { broker: controller, controller_epoch }
    }

    /// The ephemeral nodes of a session go with it.
    fn end_session(&mut self, id: SessionId, out: &mut Outbox) {
        let cause = out.cause();
        let Some(session) = self.sessions.end(id) else { return };
        let broker = session.broker;
        if session.owns_broker {
            let node = *self.image.broker(broker).expect("it was created");
            let gone = BrokerRegistration { fenced: true, ..node };
            self.image.apply(&MetadataRecord::BrokerRegistrationChange(gone));
            out.emit(Event::BrokerNodeDeleted { broker });
            self.fire(Watch::Brokers, out);
            out.resume(cause);
        }
        if session.owns_controller {
            self.controller = None;
            out.emit(Event::ControllerNodeDeleted { broker });
            self.fire(Watch::Controller, out);
            out.resume(cause);
        }
    }

    fn fire(&mut self, watch: Watch, out: &mut Outbox) {
        for connection in self.sessions.fire(watch) {
            let message = Message::WatchedEvent(watch);
            out.send(Envelope { connection, correlation: 0, message });
        }
    }

    /// The session that keeps a broker registered, or makes it the controller.
    pub fn session_wait(&self, broker: NodeId) -> Option<Wait> {
        let own = self
            .sessions()
            .iter()
            .find(|own| own.broker == broker && (own.owns_broker || own.owns_controller))?;
        let (length, since, due) = (own.timeout, own.last_contact, self.sessions.expiry(own));
        let timeout = Timeout { setting: "zookeeper.session.timeout.ms", length, since, due };
        let kind = if Some(since) == self.sessions.renewed {
            WaitKind::NewBrokerSession
        } else {
            WaitKind::BrokerSession
        };
        Some(Wait::new(kind, self.id).on(&[broker]).until(timeout))
    }
}
