//! Which records the cells of the logs stand for, and their numbers.

use super::draw::Drawer;
use super::layout::middle;
use super::logs::is_down;
use super::parts::Part;
use super::sketch::{Layer, Pen, rounded};
use crate::scale::nice_step;
use crate::scene::{Anchor, Rect};
use highwater_protocol::{BatchKind, NodeId, Offset, Time};
use highwater_sim::{Action, Series};

/// The room for a digit in a cell.
const DIGIT: f64 = 6.2;
/// Once a log is longer than its box, so many cells at the left stand for all that is earlier. The
/// last of them is a gap.
pub(super) const STUB: i64 = 3;
/// Free cells at the right, for the records that arrive next.
const SPARE: i64 = 2;

/// Which offsets the cells stand for.
pub(super) struct Cells {
    left: f64,
    pub pitch: f64,
    pub count: i64,
    /// Records in a cell.
    pub unit: i64,
    /// How many cells of the logs are left out.
    pub skipped: i64,
    /// How many of the last digits of a record's number fit, and how many the longest has.
    pub digits: (usize, usize),
}

impl Cells {
    /// The number of cells that the records before an offset take.
    pub fn before(&self, offset: Offset) -> i64 {
        (offset + self.unit - 1) / self.unit
    }

    /// Where the records before an offset end, in cells from the left.
    pub fn place(&self, offset: Offset) -> i64 {
        let least = if self.skipped > 0 { STUB } else { 0 };
        (self.before(offset) - self.skipped).clamp(least, self.count)
    }

    pub fn x(&self, place: i64) -> f64 {
        self.left + place as f64 * self.pitch
    }
}

impl Drawer<'_> {
    pub(super) fn cells(&self, log: Rect) -> Cells {
        let needed = self.flow.usual_backlog * 11 / 10 + STUB + SPARE + 1;
        let produced = self.run.history().producers.iter().map(|own| own.produced.highest());
        let (longest, letter) =
            (produced.max().unwrap_or(0).to_string().len(), usize::from(self.letter(0).is_some()));
        let margin = if self.shows(Part::Details) { 5.0 } else { 8.0 };
        let liked = (longest.clamp(2, 3) + letter) as f64 * DIGIT + margin;
        let (few, many) = ((log.width / liked) as i64, (log.width / 6.0) as i64);
        // While their numbers fit, narrower cells show the whole of an odd log, or its last oddity.
        let end = self.now.replicas.iter().filter_map(|own| own.log_end_offset).max().unwrap_or(0);
        let odd = self.flow.copies.odd.iter().rfind(|own| own.since <= self.now.time);
        let with_odd = odd.and_then(|own| {
            [end + SPARE, end - own.offsets.start + STUB + SPARE + 1]
                .into_iter()
                .find(|cells| *cells as f64 * 15.0 <= log.width)
        });
        let count = needed.max(with_odd.unwrap_or(0)).clamp(few, many).max(10);
        let unit = nice_step(((needed + count - 1) / count) as u64) as i64;
        let pitch = (log.width / count as f64 * 10.0).floor() / 10.0;
        let fitting = (((pitch - 2.5) / DIGIT) as usize).saturating_sub(letter);
        // Numbers that scroll faster than a cell in a glimpse can't be read.
        let glimpsed = Time(self.now.time.0.saturating_sub(self.motion.glimpse().0));
        let growth =
            |log: &Series| log.at(self.now.time).unwrap_or(0) - log.at(glimpsed).unwrap_or(0);
        let is_calm =
            self.flow.history(self.run).replicas.iter().all(|own| growth(&own.log_end_offset) <= 2);
        // A part of a number is worth the clutter only where there is a record to look for.
        let is_sent_by_hand = self
            .run
            .schedule()
            .actions
            .iter()
            .any(|own| matches!(own.action, Action::Produce { .. }));
        let is_wanted =
            is_sent_by_hand || !self.flow.copies.odd.is_empty() || self.flow.losses.end().is_some();
        let least = if is_wanted { 2 } else { 3 };
        let digits = (
            if unit == 1 && is_calm && fitting >= longest.min(least) { fitting } else { 0 },
            longest,
        );
        let mut cells = Cells { left: log.x, pitch, count, unit, skipped: 0, digits };
        // The logs move left a little after they have grown, so that slow motion shows them grow.
        let earlier = Time(self.now.time.0.saturating_sub(10_000));
        let (mut live, mut longest) = (0, 0);
        for (replica, history) in
            self.now.replicas.iter().zip(&self.flow.history(self.run).replicas)
        {
            let end = cells.before(replica.log_end_offset.unwrap_or(0));
            let before = cells.before(history.log_end_offset.at(earlier).unwrap_or(0));
            let edge = end.max(before.min(end) + SPARE);
            longest = longest.max(edge);
            if !is_down(replica) || self.now.leader == Some(replica.broker) {
                live = live.max(edge);
            }
        }
        let edge = if live == 0 { longest } else { longest.min(live + count / 2) };
        cells.skipped = (edge - count).max(0);
        cells
    }

    /// The letter before the numbers of a producer's records, if the partition has several
    /// producers.
    pub(super) fn letter(&self, producer: usize) -> Option<char> {
        let here = self.flow.cast.writers.iter().filter(|own| own.elsewhere.is_none());
        ('a'..='z').cycle().nth(producer).filter(|_| !self.flow.cast.is_whole && here.count() > 1)
    }

    /// Writes the number of the record at an offset into its cell, whose classes are given.
    pub(super) fn number(
        &mut self,
        (broker, offset): (NodeId, Offset),
        cell: Rect,
        class: &str,
        digits: usize,
    ) -> Option<()> {
        let record = self.probe.record(broker, self.flow.partition, offset)?;
        let producer = self
            .run
            .producer_index(record.producer)
            .filter(|_| matches!(record.kind, BatchKind::Data | BatchKind::Transactional))?;
        let (number, oddity) = (record.first_value.to_string(), self.flow.copies.oddity(&record));
        let mut text = String::from_iter(self.letter(producer))
            + &number[number.len().saturating_sub(digits)..];
        text.extend(oddity.filter(|own| own.is_duplicate).map(|_| '\''));
        let ink = if oddity.is_some() || class.contains("f-new") || class.contains("f-aborted") {
            "f-ink".to_owned()
        } else {
            class.replace("f-cells", "f-on")
        };
        if let Some(odd) = oddity {
            let class = if odd.is_duplicate { "f-box f-odd f-group" } else { "f-box f-odd f-warn" };
            self.sketch.add(Layer::Signs, rounded(class, cell, 1.0));
        }
        if digits > 0 {
            let size = if self.shows(Part::Details) { 9.5 } else { 12.0 };
            let pen = Pen { size, ..Pen::new(&ink).anchored(Anchor::Middle) };
            self.sketch.text(
                pen,
                (cell.x + cell.width / 2.0, middle(cell) + if size < 10.0 { 3.4 } else { 4.3 }),
                cell.width + 1.0,
                &text,
            );
        }
        Some(())
    }
}
