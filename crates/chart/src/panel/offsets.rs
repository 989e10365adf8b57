//! What is committed, how far the logs reach, what consumers have read, and what went wrong.
//!
//! Committed records are an area. The leader's log end runs above it, and the strip below the chart
//! shows the difference on a scale of its own.

mod ends;
mod groups;
mod lines;
mod magnifier;
mod marks;
mod stable;
mod strip;

use super::CLOCK_ROW;
use crate::frame::Frame;
use crate::look::text::text_width;
use crate::place::{LINE, Room};
use crate::scale::ValueScale;
use crate::scene::{Anchor, Class, Item, Rect, Shape};
use crate::topics::ordinary;
use highwater_sim::PartitionHistory;

/// A lower chart has no room for the strip.
const STRIP_FROM: f64 = 130.0;

pub(crate) fn heights(frame: &Frame) -> (f64, f64) {
    let row = if frame.extras.has_clock { CLOCK_ROW } else { 0.0 };
    (if frame.is_track() { 19.0 } else { 56.0 + row }, if frame.compact { 230.0 } else { 280.0 })
}

/// The chart above the strip, while it is drawn.
struct Plot<'a, 'f> {
    frame: &'a mut Frame<'f>,
    partition: &'f PartitionHistory,
    scale: ValueScale,
    room: Room,
    /// Those of the marks, to be drawn over the marks' lines.
    plates: Vec<Item>,
}

pub(crate) fn draw(frame: &mut Frame, index: usize) {
    let whole = frame.picture.panels[index].rect;
    let Some(partition) = frame.partition else { return };
    frame.picture.push(Class::OffsetsPlot, Shape::Rect(whole));
    if frame.has_headings {
        frame.heading(whole, frame.words.offsets, frame.words.records);
    } else {
        // The name stands between the scale of the ISR and that of the offsets.
        let y = whole.y + if frame.is_track() { whole.height / 2.0 + 4.0 } else { 11.0 };
        frame.text(Class::Heading, whole.x - 8.0, y, Anchor::End, frame.words.offsets);
    }
    let row = frame.clock_row().map_or(0.0, |row| row.height);
    let whole = Rect { y: whole.y + row, height: whole.height - row, ..whole };
    let has_strip = whole.height >= STRIP_FROM && strip::has_backlog(frame, partition, whole);
    let height = if has_strip { (whole.height / 5.0).floor().clamp(14.0, 64.0) } else { 0.0 };
    let strip = Rect { y: whole.bottom() - height, height, ..whole };
    let rect = Rect { height: whole.height - height - (height / 8.0).floor(), ..whole };
    let (low, high) = lines::extent(frame, partition);
    // Room above the lines for their names, and for outages.
    let least = if frame.has_headings || frame.is_track() { 2.0 } else { 18.0 - row };
    let top = rect.y + ((rect.height - 40.0) / 5.0).min(18.0).max(least);
    let scale = ValueScale::around(low, high, top, rect.bottom());
    frame.picture.panels[index].scale = Some(scale);
    if !frame.is_track() {
        frame.value_axis(index, scale, (rect.height / 6.0).clamp(14.0, 44.0));
    }
    let mut plot = Plot { frame, partition, scale, room: Room::new(rect), plates: Vec::new() };
    let earlier = plot.frame.ghost_partition().map(|it| &it.high_watermark);
    let ghost = earlier.map(|series| plot.frame.draw_ghost(series, &scale, &mut plot.room));
    let ends = plot.draw_lines();
    // The first to be placed get the best places.
    plot.draw_marks();
    if !plot.frame.is_track() {
        ends.iter().for_each(|end| plot.name_line(end));
    }
    if let Some(line) = ghost {
        plot.frame.name_ghost(&line, &mut plot.room);
    }
    if !plot.frame.has_headings && !plot.frame.extras.has_clock {
        plot.name_partition();
    }
    if has_strip {
        strip::draw(frame, partition, strip);
    }
}

/// The part of a step line from `left` to `right`. Before it begins, it is at `start`.
fn part(line: &[(f64, f64)], left: f64, right: f64, start: f64) -> Vec<(f64, f64)> {
    let [from, to] = [left, right].map(|x| line.partition_point(|point| point.0 <= x));
    let before = |index: usize| line[..index].last().map_or(start, |point| point.1);
    [&[(left, before(from))], &line[from..to], &[(right, before(to))]].concat()
}

impl Plot<'_, '_> {
    /// A line that is outside the scale runs along its edge.
    fn y_of(&self, offset: i64) -> f64 {
        self.scale.y_of(offset).clamp(self.room.rect.y, self.room.rect.bottom())
    }

    fn name_partition(&mut self) {
        let (rect, frame) = (self.room.rect, &mut *self.frame);
        if ordinary(frame.names.history).all(|it| std::ptr::eq(it, self.partition)) {
            return;
        }
        let text = frame.names.partition(self.partition.partition);
        let width = text_width(&text, 11.0, true);
        let wanted = Rect { x: rect.x + 4.0, y: rect.y, width, height: LINE };
        if let Some(place) = self.room.slide(wanted, 2.0 * LINE) {
            frame.text(Class::Heading, place.x, place.y + 10.5, Anchor::Start, text);
        }
    }
}
