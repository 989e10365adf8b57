//! The view "Logs": the cells of the cluster's picture, and a table with a row for each broker.

use super::{Bounds, Entry};
use crate::msg::Term;
use highwater_protocol::{NodeId, Offset, Time};
use serde::{Deserialize, Serialize};
use std::rc::Rc;

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Stage {
    pub time: Time,
    pub partition: String,
    /// -1 for none.
    pub leader: i32,
    pub leader_epoch: i32,
    /// Such as `1,2`.
    pub isr: String,
    pub high_watermark: Offset,
    pub svg: Rc<str>,
    pub terms: Rc<[(Term, Bounds)]>,
    pub zoom: Zoom,
    /// Those without a replica are last.
    pub lanes: Vec<Lane>,
}

/// How much of the log is shown.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub enum Zoom {
    /// Stacks for all but the last few records.
    #[default]
    Whole,
    /// As many single records as fit.
    Tail,
}

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Lane {
    pub broker: NodeId,
    /// Its role for the partition, for style sheets and tests.
    pub status: String,
    pub words: String,
    pub sign: String,
    /// The state of its process, for style sheets and tests.
    pub process: String,
    /// What takes long there; can be empty.
    pub slow: String,
    pub quick: Entry,
    pub is_menu_open: bool,
    /// `None` if it has no replica.
    pub log: Option<Log>,
}

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Log {
    pub end: Offset,
    /// What this replica knows.
    pub high_watermark: Offset,
    /// Such as `0: 0–8; 1: 9–12`.
    pub epochs: String,
}
