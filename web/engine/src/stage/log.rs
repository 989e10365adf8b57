//! One log as segments to draw, and where it departs from the leader's.

use highwater_protocol::broker::ReplicaView;
use highwater_protocol::order;
use highwater_protocol::{LeaderEpoch, Offset, RecordBatch};
use std::ops::Range;

/// What is to be said of a stretch of a log.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Part {
    Committed,
    /// Written, not committed yet.
    Above,
    /// Acknowledged, and missing from the leader's log later in the run.
    Lost,
    /// Not what the leader's log holds at these offsets: it will be cut.
    Differs,
}

/// A stretch of a log, written in one leader epoch, all of it one [`Part`].
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Segment {
    pub from: Offset,
    /// Offset after the last.
    pub to: Offset,
    pub epoch: LeaderEpoch,
    pub part: Part,
}

/// Cuts a replica's log where the epoch changes, at the high watermark, where it departs from the
/// leader's log (`agrees_to`), and around the `lost` offsets of each epoch.
pub fn segments(
    replica: &ReplicaView,
    high_watermark: Offset,
    agrees_to: Option<Offset>,
    lost: &dyn Fn(LeaderEpoch) -> Range<Offset>,
) -> Vec<Segment> {
    let (start, end) = (replica.log_start_offset, replica.log_end_offset);
    let differs_from = agrees_to.unwrap_or(end).clamp(start, end);
    let mut out = Vec::new();
    for (epoch, from, to) in epochs(replica) {
        let lost = lost(epoch);
        let bounds = [from, high_watermark, differs_from, lost.start, lost.end, to];
        let mut bounds = bounds.map(|at| at.clamp(from, to)).to_vec();
        order::sort(&mut bounds);
        for pair in bounds.windows(2).filter(|pair| pair[0] < pair[1]) {
            let part = match pair[0] {
                at if at >= differs_from => Part::Differs,
                at if lost.contains(&at) => Part::Lost,
                at if at >= high_watermark => Part::Above,
                _ => Part::Committed,
            };
            out.push(Segment { from: pair[0], to: pair[1], epoch, part });
        }
    }
    out
}

fn epochs(replica: &ReplicaView) -> Vec<(LeaderEpoch, Offset, Offset)> {
    let end = replica.log_end_offset;
    // Before 0.11, Kafka doesn't know which epoch its records are of.
    let unknown = [(replica.leader_epoch, replica.log_start_offset)];
    let epochs = if replica.epochs.is_empty() { &unknown } else { &replica.epochs[..] };
    let ends = epochs.iter().skip(1).map(|(_, start)| *start).chain([end]);
    let intervals = epochs
        .iter()
        .zip(ends)
        .map(|((epoch, start), to)| (*epoch, (*start).max(replica.log_start_offset), to.min(end)));
    intervals.filter(|(_, from, to)| from < to).collect()
}

/// The first offset at which two logs do not hold the same record: a record is the same if
/// producer, value and leader epoch are. Where one ends the other is not compared any more.
pub fn agree_up_to<'a>(
    ours: impl Iterator<Item = &'a RecordBatch>,
    theirs: impl Iterator<Item = &'a RecordBatch>,
) -> Option<Offset> {
    let (mut ours, mut theirs) = (ours.peekable(), theirs.peekable());
    let mut at = ours.peek()?.base_offset.max(theirs.peek()?.base_offset);
    loop {
        while ours.next_if(|b| b.next_offset() <= at).is_some() {}
        while theirs.next_if(|b| b.next_offset() <= at).is_some() {}
        let (Some(a), Some(b)) = (ours.peek(), theirs.peek()) else { return Some(at) };
        if record(a, at) != record(b, at) {
            return Some(at);
        }
        at = a.next_offset().min(b.next_offset());
    }
}

/// What is written at an offset; `None` where the run does not reach.
fn record(batch: &RecordBatch, at: Offset) -> Option<(u16, u64, LeaderEpoch)> {
    let ahead = u64::try_from(at - batch.base_offset).ok()?;
    Some((batch.producer.0, batch.first_value + ahead, batch.leader_epoch))
}
