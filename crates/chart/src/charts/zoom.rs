//! The parts of a picture that lead to a closer look at a loss.

use crate::account::Records;
use crate::frame::Frame;
use crate::shapes::Rect;
use highwater_protocol::Time;
use highwater_sim::PartitionHistory;
use highwater_sim::ledger::Interval;

/// The label of a loss.
#[derive(Clone, PartialEq, Debug)]
pub struct Zoom {
    pub rect: Rect,
    /// The window that shows how the records were written.
    pub window: (Time, Time),
    /// `6 lost (3.981 s – 4.007 s)`, for the name of a button.
    pub name: String,
}

impl Frame<'_> {
    /// The time in which records were written, with up to twice as many before them.
    fn window_of(&self, partition: &PartitionHistory, records: &Records) -> Interval {
        let (first, last) = records.written;
        let log = records.leader.and_then(|leader| partition.replica(leader));
        let lead = log.zip(records.offsets).and_then(|(log, (low, high))| {
            let ends = &log.log_end_offset;
            let earlier = (0..ends.count_until(first)).rev().map(|index| ends.get(index));
            let (since, _) =
                earlier.take_while(|(_, end)| *end >= low - 2 * (high - low)).last()?;
            // What was written at that instant can be a burst, which would flatten them.
            Some(first.since(since).0 * 3 / 4)
        });
        let from = first.0.saturating_sub(lead.unwrap_or(last.since(first).0).max(5_000));
        let length = (last.0 - from).max(5_000);
        // So would the burst that a new leader takes.
        let to = records.until.0.saturating_sub(1).clamp(last.0 + length / 8, last.0 + length);
        (Time(from), Time(to).min(self.names.history.now))
    }

    /// Offers a zoom to some records, unless the picture shows that already.
    pub(crate) fn offer_zoom(
        &mut self,
        rect: Rect,
        of: &PartitionHistory,
        records: &Records,
        text: &str,
    ) {
        let window = self.window_of(of, records);
        if window != (self.picture.axis.from, self.picture.axis.to) {
            self.overlay.zooms.push(Zoom {
                rect,
                window,
                name: self.during(text, window.0, window.1),
            });
        }
    }
}
