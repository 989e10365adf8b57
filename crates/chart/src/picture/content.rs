//! What the picture shows at one instant: words, states and offsets, but no pixels.

mod brokers;
mod controllers;
mod epochs;
pub(crate) mod grid;
mod harm;
mod instant;
mod links;
mod log;
mod note;
mod pointers;
mod producers;
mod program;
mod readers;
mod records;
mod replaced;
mod returns;
mod transactions;
mod waits;

pub(crate) use instant::Instant;
pub(crate) use note::{Note, Rank};

use super::rendered::{Node, Party};
use highwater_protocol::{NodeId, Offset};
use std::ops::Range;

/// A client, a group, the controllers, or the brokers without a replica.
pub(crate) struct Card {
    pub node: Option<Node>,
    pub title: Note,
    pub members: Vec<Member>,
    pub notes: Vec<Note>,
}

/// A process that has no card of its own.
pub(crate) struct Member {
    pub node: Node,
    pub name: String,
    /// What is wrong with its process.
    pub trouble: Option<Note>,
    /// The active controller, or the consumer that has the partition.
    pub is_active: bool,
}

/// What a cell's colour and shape say of its records.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum State {
    Committed,
    Uncommitted,
    /// Acknowledged, and in no other log.
    Alone,
    Lost,
    /// At the offsets of lost or truncated records, while those are in sight.
    Newer,
    /// In a log that is out of reach.
    Down,
    /// Removed by retention.
    Deleted,
    /// Removed from the end of a log a moment ago.
    Truncated,
    /// Not what the leader has there, visible although it was aborted, or missing from an output.
    Wrong,
    Duplicate,
    OutOfOrder,
    Repeated,
    Skipped,
    /// In a transaction that has no marker yet.
    Open,
    Aborted,
    CommitMarker,
    AbortMarker,
}

pub(crate) type Span = (Range<Offset>, State);

/// One partition.
#[derive(Default)]
pub(crate) struct Log {
    pub rows: Vec<Row>,
    pub high_watermark: Option<(Offset, Note)>,
    pub last_stable: Option<(Offset, Note)>,
    /// What is said about some records, the most important first.
    pub brackets: Vec<Bracket>,
    pub replaced: Option<Replaced>,
    pub readers: Vec<Reading>,
    pub numbers: Option<Numbers>,
    pub writes: Vec<Write>,
    /// The verdict's harm, for when no other note gets to name it.
    pub harm: Option<Note>,
    /// The records that the harm concerns.
    pub focus: Option<Range<Offset>>,
    /// Whether records arrive too fast to read their offsets.
    pub is_fast: bool,
}

/// One replica.
pub(crate) struct Row {
    pub broker: NodeId,
    pub role: Note,
    pub is_in_isr: bool,
    pub leads: bool,
    pub end: Offset,
    /// A later span lies over an earlier one.
    pub spans: Vec<Span>,
    /// Where the truncated records end whose places are still empty; `end` without any.
    pub former_end: Offset,
    pub source: Option<Source>,
    /// The records that it lacks, if those are more than usual.
    pub behind: Option<Bracket>,
    /// Acknowledged records that are neither committed nor in another log.
    pub alone: Option<Bracket>,
    /// The latest leader epochs of its records, the oldest first.
    pub epochs: Vec<Bracket>,
    /// The most urgent first.
    pub notes: Vec<Note>,
}

/// The broker that a follower copies from.
#[derive(Clone, Copy)]
pub(crate) struct Source {
    pub broker: NodeId,
    pub is_cut: bool,
    /// Whether the follower is asking for the record after its last.
    pub is_asked: bool,
}

/// Offsets at which the leader has other records than some replicas have, or just had.
pub(crate) struct Replaced {
    pub bracket: Bracket,
    pub older: Vec<NodeId>,
    pub newer: Vec<NodeId>,
}

/// Where a client sends its records.
pub(crate) struct Write {
    pub from: Party,
    pub to: NodeId,
    pub is_cut: bool,
    pub is_refused: bool,
}

#[derive(Clone)]
pub(crate) struct Bracket {
    pub offsets: Range<Offset>,
    pub note: Note,
}

/// A consumer or a group in one partition.
#[derive(Default)]
pub(crate) struct Reading {
    pub members: Vec<u16>,
    pub position: Option<(Offset, Note)>,
    pub committed: Option<(Offset, Note)>,
    pub lag: Option<Bracket>,
    /// Records that it skipped or repeated.
    pub misread: Vec<Bracket>,
}

/// A producer's own numbers of its records, which show duplicates and order.
pub(crate) struct Numbers {
    pub name: Note,
    /// Offsets, and the number at the first of them.
    pub runs: Vec<(Range<Offset>, u64)>,
    /// Where its records follow each other.
    pub stretches: Vec<Range<Offset>>,
}
