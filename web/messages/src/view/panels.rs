//! The panels that open below the charts.

use crate::AttrValue;
use crate::msg::Msg;
use highwater_protocol::PartitionId;
use serde::{Deserialize, Serialize};
use std::rc::Rc;

/// The comparison with other replication schemes under the same failures.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct Comparison {
    pub stage: Compared,
    /// The partition to compare next.
    pub partition: String,
    /// The partition compared; empty before the comparison.
    pub of: String,
    pub subject: String,
    /// The number of finished schemes, and of all schemes.
    pub count: [usize; 2],
    pub rows: Vec<Scheme>,
    pub notes: Vec<String>,
}

#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub enum Compared {
    #[default]
    Idle,
    Nothing,
    /// How much is done, in thousandths, and the scheme that is running.
    Running(u64, String),
    Stopped,
    Done,
    Stale,
}

/// The results of a replication scheme.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Scheme {
    pub id: String,
    pub name: String,
    pub own: bool,
    pub lost: u64,
    /// Its figures in the order of the columns: the class, the value, and a line below, which can
    /// be empty.
    pub cells: Vec<(AttrValue, String, String)>,
}

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct MessageOptions {
    /// The length of the window around the instant shown, as an index of [`Messages::lengths`].
    pub length: usize,
    /// Whether heartbeats and empty fetches are drawn.
    pub routine: bool,
    pub others: Vec<PartitionId>,
    /// Width of the picture in CSS pixels.
    pub width: u32,
}

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Messages {
    /// `None` if the width is 0, or if there are too many messages.
    pub svg: Option<Rc<str>>,
    pub count: usize,
    pub width: f64,
    /// The place of the instant shown, in per cent of the width.
    pub now: f64,
    pub lengths: Vec<String>,
    /// The choices: a name, its partitions, and whether they are drawn.
    pub partitions: Vec<(String, Vec<PartitionId>, bool)>,
}

/// The message at the pointer.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct MessageNote {
    pub words: String,
    pub why: Option<Msg>,
}
