//! The layout of the cluster at one instant: one row per broker, with logs aligned by offset.

use super::Entry;
use highwater_protocol::{NodeId, Offset, Time};
use serde::{Deserialize, Serialize};

/// The stage. Places are percentages of the width: `37.2%`.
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
    pub committed: Label,
    pub zoom: Zoom,
    pub lanes: Vec<Lane>,
    /// Brokers without a replica.
    pub others: Vec<Lane>,
    /// The position of each consumer: its index in the script, and the offset.
    pub readers: Vec<(usize, Offset, Label)>,
    pub ticks: Vec<Label>,
}

/// How much of the log is shown.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub enum Zoom {
    /// From offset 0 to the end of the longest log in the whole run, so that bars grow with time.
    #[default]
    Whole,
    Tail,
}

/// A text at an offset.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Label {
    pub at: String,
    pub early: bool,
    pub words: String,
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
    pub remark: String,
    pub quick: Entry,
    pub is_menu_open: bool,
    pub high_watermark: Offset,
    /// `None` if it has no replica.
    pub log: Option<Log>,
}

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Log {
    pub label: String,
    pub end: Offset,
    pub end_at: String,
    pub committed_at: String,
    pub own_committed_at: Option<String>,
    pub segments: Vec<Segment>,
}

/// A part of a log, written in one leader epoch.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Segment {
    /// Whether it is committed, for the style sheet.
    pub part: String,
    pub next: bool,
    /// Its left edge and its width.
    pub at: (String, String),
    /// The leader epoch, in long and short form.
    pub epoch: [String; 2],
    pub title: String,
}
