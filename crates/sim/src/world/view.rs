//! The whole cluster at one instant, for people to look at.

use crate::recording::history::Process;
use crate::world::World;
use crate::world::layout::Layout;
use crate::world::process::NodeProcess;
use crate::world::queue::{Entry, Payload};
use highwater_protocol::broker::{Pace, ReplicaView};
use highwater_protocol::consumer::Consumer;
use highwater_protocol::controller::{Controller, VoterView};
use highwater_protocol::message::Message;
use highwater_protocol::metadata::MetadataImage;
use highwater_protocol::order;
use highwater_protocol::zookeeper::{Session, ZooKeeper};
use highwater_protocol::{Micros, NodeId, Offset, OutgoingMessage, PartitionId, Time};

/// Everything there is to see at one instant.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ClusterView {
    pub time: Time,
    pub metadata: MetadataImage,
    /// Whether the controller runs, or one of several is active; with ZooKeeper, whether that runs.
    pub controller: Process,
    /// Every voter of the controllers' quorum, if the schedule has voters, in its order.
    pub voters: Vec<ControllerView>,
    /// Which broker is the controller and which sessions are open, in ZooKeeper mode.
    pub zookeeper: Option<ZooKeeperView>,
    pub brokers: Vec<BrokerView>,
    /// Next offset to read of each consumer, in the order of the schedule.
    pub consumers: Vec<Vec<(PartitionId, Offset)>>,
    pub messages: Vec<MessageView>,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct ControllerView {
    pub controller: NodeId,
    pub process: Process,
    /// From its disk while it is down.
    pub voter: VoterView,
}

/// What ZooKeeper holds beside the metadata.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ZooKeeperView {
    pub controller: Option<NodeId>,
    pub controller_epoch: i32,
    /// Brokers that act as the controller, and in which epoch: more than one while a deposed
    /// controller hasn't noticed yet.
    pub controlling: Vec<(NodeId, i32)>,
    /// The open sessions, by broker; a broker has two until the session of its previous process
    /// expires.
    pub sessions: Vec<SessionView>,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct SessionView {
    pub broker: NodeId,
    pub session: u64,
    pub connected: bool,
    pub last_contact: Time,
    /// Without a request for this long, it expires at the next tick.
    pub timeout: Micros,
    /// Whether it owns `/brokers/ids/N`.
    pub owns_broker: bool,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct BrokerView {
    pub broker: NodeId,
    pub process: Process,
    /// How long its work takes, where it is slow or has a slow disk.
    pub pace: Pace,
    /// Its replicas, by partition id; from its disk while it is down.
    pub replicas: Vec<ReplicaView>,
    /// Replicas that the process cannot reach since their disk failed, by partition id.
    pub offline: Vec<PartitionId>,
    /// Its log directories by index, if the schedule names them.
    pub log_dirs: Vec<LogDirView>,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct LogDirView {
    pub name: String,
    /// Whether its disk has failed and was not replaced.
    pub failed: bool,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct MessageView {
    pub from: NodeId,
    pub to: NodeId,
    /// Kafka's name of the request or response.
    pub name: &'static str,
    pub sent: Time,
    /// When it arrives; [`Time::NEVER`] while its link is cut.
    pub arrives: Time,
    /// For a fetch response, the end offset of its records in each partition.
    pub records: Vec<(PartitionId, Offset)>,
}

/// Where the records end that a response to a fetch contains.
fn fetched(message: &Message) -> Vec<(PartitionId, Offset)> {
    let Message::FetchResponse(response) = message else { return Vec::new() };
    let ends = response.partitions.iter().filter_map(|fetched| {
        let last = fetched.records.iter().last()?;
        Some((fetched.partition, last.next_offset()))
    });
    ends.collect()
}

impl World {
    pub(crate) fn view(&self, layout: &Layout) -> ClusterView {
        let brokers = layout.brokers().map(|process| BrokerView {
            broker: layout.node(process),
            process: self.processes[process].state(),
            pace: self.host_of(process).pace,
            replicas: self.replicas(process),
            offline: self.offline_replicas(process),
            log_dirs: self.log_dir_views(layout, process),
        });
        let consumers = layout.consumers().map(|process| {
            self.processes[process].consumer().map_or_else(Vec::new, Consumer::positions)
        });
        ClusterView {
            time: self.now,
            metadata: self.metadata().clone(),
            controller: self.controller_process(layout),
            voters: self.voter_views(),
            zookeeper: self.zookeeper().map(|zookeeper| self.zookeeper_view(layout, zookeeper)),
            brokers: brokers.collect(),
            consumers: consumers.collect(),
            messages: self.messages(layout),
        }
    }

    fn controller_process(&self, layout: &Layout) -> Process {
        match (layout.schedule.voters.is_empty(), self.active_controller()) {
            (true, _) => self.processes[layout.first_controller()].state(),
            (false, Some(_)) => Process::Running,
            (false, None) => Process::Down,
        }
    }

    fn voter_views(&self) -> Vec<ControllerView> {
        let view = |(process, controller): (&NodeProcess, &Controller)| {
            let voter = controller.voter_view()?;
            let (controller, process) = (controller.id(), process.state());
            Some(ControllerView { controller, process, voter })
        };
        self.controllers().filter_map(view).collect()
    }

    fn offline_replicas(&self, process: usize) -> Vec<PartitionId> {
        let Some(broker) = self.processes[process].broker() else { return Vec::new() };
        let known = self.metadata().partitions.len();
        let offline = broker.offline_replicas().iter().copied();
        let mut offline: Vec<_> = offline.filter(|id| usize::from(id.0) < known).collect();
        order::sort(&mut offline);
        offline
    }

    fn log_dir_views(&self, layout: &Layout, process: usize) -> Vec<LogDirView> {
        let Some(spec) = layout.broker_spec(process) else { return Vec::new() };
        let failed = |dir| self.log_dir_has_failed(layout, process, dir).unwrap_or(false);
        let names = (0u8..).zip(&spec.log_dirs);
        names.map(|(dir, name)| LogDirView { name: name.clone(), failed: failed(dir) }).collect()
    }

    fn zookeeper_view(&self, layout: &Layout, zookeeper: &ZooKeeper) -> ZooKeeperView {
        let (controller, controller_epoch) = zookeeper.controller();
        let controlling = layout.brokers().filter_map(|process| {
            let broker = self.processes[process].broker()?;
            Some((broker.id(), broker.controls_in()?))
        });
        let session = |session: &Session| SessionView {
            broker: session.broker,
            session: session.id,
            connected: session.connection.is_some(),
            last_contact: session.last_contact,
            timeout: session.timeout,
            owns_broker: session.owns_broker,
        };
        ZooKeeperView {
            controller,
            controller_epoch,
            controlling: controlling.collect(),
            sessions: zookeeper.sessions().iter().map(session).collect(),
        }
    }

    /// Messages on their way, in the order of sending.
    fn messages(&self, layout: &Layout) -> Vec<MessageView> {
        let mut all: Vec<&Entry> = self.queue.entries().chain(&self.held).collect();
        order::sort_by_key(&mut all, |entry| entry.sequence);
        let message = |entry: &Entry| {
            let Payload::Message(slot) = entry.payload else { return None };
            let OutgoingMessage { sent, envelope, .. } = self.outbox.messages.get(slot);
            let (index, direction) = entry.route.connection()?;
            let (from, to) = self.connections.get(index).ends(direction);
            let cut = self.network.is_cut(self.link(from, to), direction);
            Some(MessageView {
                from: layout.node(from),
                to: layout.node(to),
                name: envelope.message.name(),
                sent: *sent,
                arrives: if cut { Time::NEVER } else { entry.time },
                records: fetched(&envelope.message),
            })
        };
        all.into_iter().filter_map(message).collect()
    }
}
