//! The picture of the cluster and its caption.

use super::Bounds;
use crate::AttrValue;
use crate::msg::{Node, Term};
use highwater_protocol::{NodeId, Offset};
use serde::{Deserialize, Serialize};
use std::rc::Rc;

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Cluster {
    pub svg: Rc<str>,
    pub targets: Rc<[Target]>,
    /// For each log, the right edge of each cell from 0 to 1, and its offset.
    pub cells: Vec<(NodeId, Vec<(f64, Offset)>)>,
    pub terms: Rc<[(Term, Bounds)]>,
    /// It can be more than was asked for.
    pub height: u32,
}

/// What can be clicked in the picture.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Target {
    pub node: Node,
    /// Its `data-node`, such as `broker-1`.
    pub mark: AttrValue,
    pub name: AttrValue,
    /// Its notes in full.
    pub hint: Option<AttrValue>,
    pub place: Bounds,
    /// `down` or `paused`, or the role of a replica.
    pub state: Option<AttrValue>,
    /// The replicas in a column of the whole cluster.
    pub parts: Vec<Target>,
}

#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Caption {
    /// The name of the partition that the charts show.
    pub partition: String,
    pub text: String,
    /// `bad`, `step`, or nothing.
    pub class: AttrValue,
    /// How fast the clock goes; empty at the usual speed.
    pub speed: String,
}
