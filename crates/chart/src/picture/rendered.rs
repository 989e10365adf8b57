//! The picture of the cluster for a page on which its parts can be clicked.

use crate::claims::Claim;
use crate::severity::Severity;
use crate::shapes::Rect;
use crate::terms::Term;
use highwater_protocol::{NodeId, Offset, PartitionId};

/// Where a message comes from or goes to. Clients are named by their index in the schedule.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum Party {
    Producer(u16),
    Broker(NodeId),
    Consumer(u16),
    /// The active controller, or ZooKeeper.
    Controller,

    Program,
}

/// A part of the picture that has faults or settings.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum Node {
    Broker(NodeId),
    /// By its address. In ZooKeeper mode, ZooKeeper.
    Controller(NodeId),
    Rack(u16),
    Producer(u16),
    Consumer(u16),
    Group(u16),
    Link(Party, Party),
    /// The buttons of a broker.
    Crash(NodeId),
    Start(NodeId),
    More(NodeId),
    /// The count of the lost records.
    Lost,
    /// The button "Send 1" of a producer.
    Send(u16),
    /// A part of the whole cluster, by the partition that it opens.
    Partition(PartitionId),
    /// The cells of a replica, and the record at an offset there.
    Log(NodeId),
    Record(NodeId, Offset),
    /// All of the cluster, as the place where parts are added.
    Cluster,
    /// A real program.
    Program,
}

#[derive(Clone, PartialEq, Debug)]
pub struct Target {
    pub node: Node,
    /// Its `data-node`, such as `broker-1`.
    pub mark: String,
    pub name: String,
    /// All notes on it, also those without room. Empty while the run plays.
    pub hint: String,
    /// In CSS pixels.
    pub rect: Rect,
    /// Its `data-state`: `down`, `paused` or nothing; of a replica, its role.
    pub state: &'static str,
    /// The replicas in a column of the whole cluster.
    pub parts: Vec<Target>,
}

#[derive(Clone, PartialEq, Debug, Default)]
pub struct RenderedCluster {
    /// An `<svg>` element for a page that has the rules of `picture/style.css`.
    pub svg: String,
    /// More than was asked for if the picture doesn't fit into that.
    pub height: u32,
    pub targets: Vec<Target>,
    /// For each cell or stack of each log: its right edge as a share of the log's target, and its
    /// last offset.
    pub cells: Vec<(NodeId, Vec<(f64, Offset)>)>,
    /// What explains each label, and where that is. A later one lies over an earlier one.
    pub terms: Vec<(Term, Rect)>,
    /// Those of its labels and tooltips.
    pub claims: Vec<Claim>,
}

/// What is happening, in a line.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Caption {
    pub text: String,
    pub severity: Severity,
    /// Whether the text is a step of the record that is followed.
    pub is_step: bool,
    /// How fast the clock goes; empty at the usual speed.
    pub speed: String,
}
