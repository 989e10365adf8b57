//! A space-time diagram: a line a node, a message an arrow from sender to receiver, what nodes did
//! as dots. For a short window of a run; what happens all the time is drawn faintly.

mod arrow;
mod caption;
mod drawing;
mod node_action;
mod occupied;
mod subject;

use crate::frame::Frame;
use crate::hit::distance;
use crate::options::Options;
use crate::pyramid::Cache;
use crate::shapes::Chart;
use drawing::Drawing;
use highwater_protocol::{FactId, NodeId, PartitionId, Time};
use highwater_sim::{Fact, Mail, Node, Run};
use subject::Subject;

/// What a picture of messages is drawn from.
#[derive(Clone, Copy, Debug)]
struct Traffic<'a> {
    nodes: &'a [(NodeId, Node)],
    mail: &'a [Mail],
    facts: &'a [(FactId, Fact)],
    routine: bool,
}

/// Which messages are drawn.
#[derive(Clone, Copy, Debug)]
pub struct Selection<'a> {
    /// Partitions that are drawn; only `Options::partition` if there are none.
    pub partitions: &'a [PartitionId],
    /// Whether heartbeats and fetches without news are drawn, faintly.
    pub routine: bool,
    /// If the window has more messages than this, nothing is drawn.
    pub most: usize,
}

/// A picture of messages, and where to point in it.
#[derive(Clone, PartialEq, Debug)]
pub struct SpaceTime {
    pub picture: Chart,
    /// What can be pointed at, in the order of drawing.
    pub marks: Vec<Mark>,
}

/// Something that can be pointed at: a message, or a dot, whose points are then one.
#[derive(Clone, PartialEq, Debug)]
pub struct Mark {
    /// From point to point: a message from its sender's line to its receiver's.
    pub points: Vec<(f64, f64)>,
    pub note: String,
    /// The fact that a dot stands for, or because of which a message was sent; none for what came
    /// of a timer.
    pub cause: Option<FactId>,
    /// The first fact that a message brought about.
    pub effect: Option<FactId>,
}

impl Mark {
    /// The fact to show for a click at a point: near its end a message stands for what it brought
    /// about, elsewhere for what brought it about.
    pub fn fact_at(&self, x: f64, y: f64) -> Option<FactId> {
        let (Some(first), Some(last)) = (self.points.first(), self.points.last()) else {
            return self.cause;
        };
        let near = |point: &(f64, f64)| (point.0 - x).abs() + (point.1 - y).abs();
        match near(last) < near(first) {
            true => self.effect.or(self.cause),
            false => self.cause.or(self.effect),
        }
    }
}

impl SpaceTime {
    /// Farthest that a pointer may be from what it means, in CSS pixels.
    const REACH: f64 = 6.0;

    /// The most messages that a picture in a file has room for.
    pub const MESSAGES_MAX: usize = 5_000;

    /// Lays out the messages of `options.window` (the whole run without one) that are about the
    /// partitions, with the controller's. A message about several is one arrow. Width, language and
    /// id count too. Returns the number of messages in the window, and the picture unless they are
    /// too many.
    pub fn new(run: &Run, selection: Selection<'_>, options: &Options) -> (usize, Option<Self>) {
        let Selection { partitions, routine, most } = selection;
        let (from, to) = options.window.unwrap_or((Time::ZERO, run.now()));
        let mail = &run.mail_between(from, to);
        let picture = (mail.len() <= most).then(|| {
            let (nodes, facts) = (&run.nodes(), &run.facts_between(from, to));
            let mut cache = Cache::default();
            let frame = Frame::new(run.history(), run.schedule(), options, &mut cache);
            let shown = [frame.partition.map_or(options.partition, |shown| shown.partition)];
            let subject = if partitions.is_empty() { &shown } else { partitions };
            let subject = Subject::new(frame.names, subject);
            Drawing::new(frame, Traffic { nodes, mail, facts, routine }, subject).draw()
        });
        (mail.len(), picture)
    }

    /// What is at a point, or nearest to it within [`SpaceTime::REACH`]; dots before messages.
    pub fn hit(&self, x: f64, y: f64) -> Option<&Mark> {
        let reach = SpaceTime::REACH * SpaceTime::REACH;
        let near = self
            .marks
            .iter()
            .map(|mark| (mark.points.len() > 1, distance(&mark.points, x, y), mark));
        let near = near.filter(|(_, distance, _)| *distance <= reach);
        near.min_by(|a, b| a.0.cmp(&b.0).then(a.1.total_cmp(&b.1))).map(|(_, _, mark)| mark)
    }
}
