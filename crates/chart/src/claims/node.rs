//! What is claimed of a node in every partition: its process, its machine and its links.

use super::{Phrasing, Statement};
use crate::scale::length_label;
use highwater_protocol::{Micros, NodeId, PartitionId};
use highwater_sim::Process;
use highwater_sim::probe::Countdown;
use highwater_sim::waits::WaitKind;
use highwater_words::{Wordings, by_kind, bytes, count};

#[derive(Clone, PartialEq, Debug)]
pub enum OfNode {
    Process(Process),
    /// Of a broker at the controller or at ZooKeeper.
    Session(Countdown),
    NoSession,
    /// So many bytes of its logs.
    Recovers(u64, Countdown),
    StartsIn(Countdown),
    ResumesIn(Countdown),
    /// In per cent.
    DiskUse(u64),
    /// How long a write takes.
    SlowDisk(Micros),
    /// How many times longer a request takes.
    Slowed(u64),
    CutFrom(Peer),
    CutFromBrokers(Vec<NodeId>),
    Latency(Peer, Micros),
    /// In bytes a second.
    Bandwidth(Peer, u64),
    Waits {
        kind: WaitKind,
        peers: Vec<NodeId>,
        partition: PartitionId,
    },
    /// It is the coordinator of a group that reads the partition.
    Coordinates,
    /// The rack of a client's machine.
    Rack(u16),
}

/// The other end of a link, by what it is called.
#[derive(Clone, Copy, PartialEq, Debug)]
pub enum Peer {
    Leader(NodeId),
    /// The controller, or ZooKeeper.
    SessionKeeper(NodeId),
    Broker(NodeId),
}

impl Peer {
    pub fn id(self) -> NodeId {
        let (Peer::Leader(id) | Peer::SessionKeeper(id) | Peer::Broker(id)) = self;
        id
    }

    fn name(self, with: &Phrasing) -> String {
        match self {
            Peer::Leader(_) => with.flow.the_leader.to_owned(),
            Peer::SessionKeeper(_) if !with.names.schedule.features.kraft => "ZooKeeper".to_owned(),
            Peer::SessionKeeper(_) => with.flow.the_controller.to_owned(),
            Peer::Broker(id) => with.broker(id),
        }
    }
}

impl OfNode {
    pub(crate) fn of(self, node: NodeId) -> Statement {
        Statement::Node(node, self)
    }

    pub(super) fn wordings(&self, with: &Phrasing) -> Wordings {
        let Phrasing { flow, chart, .. } = with;
        match *self {
            OfNode::Process(process) => process_name(process, with).into(),
            OfNode::Session(timer) if with.is_over(timer) => flow.session_over_wordings(),
            OfNode::Session(timer) => flow.session_wordings(&with.left(timer)),
            OfNode::NoSession => flow.no_session.into(),
            OfNode::Recovers(size, timer) => {
                flow.recovery_wordings(&bytes(size), &with.left(timer))
            }
            OfNode::StartsIn(timer) => flow.starts_in(&with.left(timer)).into(),
            OfNode::ResumesIn(timer) => flow.resumes_in(&with.left(timer)).into(),
            OfNode::DiskUse(100) => chart.disk_full.into(),
            OfNode::DiskUse(used) => flow.disk_use_wordings(&count(used)),
            OfNode::SlowDisk(write) => flow.slow_disk_wordings(&length_label(write)),
            OfNode::Slowed(factor) => flow.slow_broker(&count(factor)).into(),
            OfNode::CutFrom(peer) => flow.cut_off_wordings(&peer.name(with)),
            OfNode::CutFromBrokers(ref ids) => flow.cut_off_wordings(&with.brokers(ids)),
            OfNode::Latency(peer, latency) => {
                flow.slow_link_wordings(&peer.name(with), &length_label(latency))
            }
            OfNode::Bandwidth(peer, rate) => {
                flow.slow_link_wordings(&peer.name(with), &format!("{}/s", bytes(rate)))
            }
            OfNode::Waits { kind, ref peers, partition } => {
                let (whom, partition) = (with.brokers(peers), with.names.partition(partition));
                by_kind::note(with.lang, kind.name(), ["", &whom, &partition, "", ""])
            }
            OfNode::Coordinates => flow.coordinates_wordings(),
            OfNode::Rack(rack) => chart.rack(with.names.schedule.rack_name(rack)).into(),
        }
    }
}

pub(super) fn process_name(process: Process, with: &Phrasing) -> &'static str {
    match process {
        Process::Down => with.chart.down,
        Process::Paused => with.chart.paused,
        Process::Starting => with.chart.starting,
        Process::Stopping => with.chart.stopping,
        Process::Running => with.flow.running,
    }
}
