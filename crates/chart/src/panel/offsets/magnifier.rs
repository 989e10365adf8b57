//! A loss that is too small to see, drawn again on axes of its own in free room of the chart.

use super::Plot;
use super::lines::committed;
use crate::account::Records;
use crate::look::text::text_width;
use crate::place::Room;
use crate::scale::{TimeAxis, ValueScale};
use crate::scene::{Anchor, Class, Glyph, Rect, Shape};
use highwater_protocol::{Offset, Time};
use highwater_words::count as thousands;

/// A loss that is this many pixels high needs no magnifier.
const VISIBLE: f64 = 6.0;
const PADDING: f64 = 5.0;
/// The width of the lines, the height of the box, and whether the lines have names; the best first.
const SIZES: [(f64, f64, bool); 6] = [
    (130.0, 84.0, true),
    (110.0, 62.0, true),
    (100.0, 48.0, true),
    (50.0, 62.0, true),
    (50.0, 48.0, true),
    (50.0, 48.0, false),
];

impl Plot<'_, '_> {
    /// Returns `None` if the loss needs no magnifier, or there is no room for one.
    pub(super) fn magnify(&mut self, lost: &Records) -> Option<()> {
        let ((low, high), axis) = (lost.offsets?, self.frame.picture.axis);
        if self.scale.y_of(low) - self.scale.y_of(high) >= VISIBLE {
            return None;
        }
        let (from, to) = self.frame.window_of(lost);
        let text = self.frame.words.mark_lost(&thousands(lost.count));
        let title = format!("{} – {}", self.frame.time_text(from), self.frame.time_text(to));
        let levels = self.levels((low, high), to, &text);
        let padded = |text: &str| text_width(text, 11.0, false).ceil() + 2.0 * PADDING;
        let values = padded(&thousands(high));
        let names = levels.iter().fold(0.0, |most, level| padded(&level.1).max(most));
        let (x, y) = (axis.x_clamped(lost.written.1), self.y_of(high));
        let (place, names) = SIZES.iter().find_map(|&(lines, height, has_names)| {
            let names = if has_names { names } else { 0.0 };
            let width = (values + lines + names).max(padded(&title));
            // A larger box keeps more distance from the lines.
            let margin = ((height - 48.0) / 5.0).floor();
            let outer = (width + 2.0 * margin, height + 2.0 * margin);
            let (x, y) = (x - outer.0 / 2.0, y - outer.1 - 8.0);
            let found = self.room.nearest_clear(Rect { x, y, width: outer.0, height: outer.1 })?;
            Some((Rect { x: found.x + margin, y: found.y + margin, width, height }, names))
        })?;
        self.stem(place, Rect { x: x - 3.0, y: y - 3.0, width: 6.0, height: 6.0 });
        let frame = &mut *self.frame;
        frame.picture.push(Class::Stem, Shape::Glyph(Glyph::Ring, x, y));
        frame.noted(Class::Magnifier, Shape::Rect(place), frame.during(&text, from, to));
        frame.offer_zoom(place, (from, to), &text);
        frame.text(Class::Caption, place.x + PADDING, place.y + 11.0, Anchor::Start, title);
        let (x0, x1) = (place.x + values, place.right() - names);
        let (top, bottom) = (place.y + 19.0, place.bottom() - 7.0);
        let scale = ValueScale { low: (2 * low - high) as f64, high: high as f64, bottom, top };
        let mut free = top;
        for (offset, name) in levels {
            let y = scale.y_of(offset);
            if free - 0.5 <= y && y <= bottom {
                frame.text(Class::Caption, x0 - PADDING, y + 4.0, Anchor::End, thousands(offset));
                if names > 0.0 && !name.is_empty() {
                    let class = if offset == high { Class::FaultLabel } else { Class::EndName };
                    frame.text(class, x1 + PADDING, y + 4.0, Anchor::Start, name);
                }
                free = y + 11.0;
            }
        }
        let room = Room::new(Rect::from_edges(x0, top - 4.0, x1, place.bottom()));
        let end = std::mem::replace(&mut frame.end, to);
        frame.picture.axis = TimeAxis { from, to, x0, x1 };
        Plot { frame, partition: self.partition, scale, room, plates: Vec::new() }.close_up(lost);
        (self.frame.picture.axis, self.frame.end) = (axis, end);
        Some(())
    }

    /// Both ends of the lost records and the high watermark, each with what is there at `time`.
    fn levels(
        &self,
        (low, high): (Offset, Offset),
        time: Time,
        lost: &str,
    ) -> [(Offset, String); 3] {
        let words = self.frame.words;
        let (mut with, mut without) = (Vec::new(), Vec::new());
        for replica in &self.partition.replicas {
            match replica.log_end_offset.at(time) {
                Some(end) if end > low => with.push(replica.broker.to_string()),
                Some(end) if end == low => without.push(replica.broker.to_string()),
                _ => {}
            }
        }
        let upper = match &with[..] {
            [only] => words.only(&words.broker(only)),
            _ => lost.to_string(),
        };
        let lower = match without.len() {
            0 => String::new(),
            count => words.named_brokers(&without.join(", "), &thousands(count)),
        };
        let is_plain = !self.frame.has_groups() && !self.has_transactions();
        let name = if is_plain { words.committed_short } else { words.high_watermark };
        let committed = self.partition.high_watermark.at(time).unwrap_or(0);
        [(high, upper), (low, lower), (committed, name.to_string())]
    }

    fn close_up(&mut self, lost: &Records) {
        let window = (self.frame.picture.axis.from, self.frame.end);
        let marks = self.points(committed(self.partition), window, 0.0);
        self.frame.picture.fill_below(Class::Committed, &marks, self.room.rect.bottom());
        self.line_within_scale(Class::HighWatermark, None, marks, self.frame.words.high_watermark);
        for replica in &self.partition.replicas {
            let broker = Some(replica.broker);
            let class = if broker == lost.leader { Class::LeaderLogEnd } else { Class::LogEnd };
            let points = self.log_points(replica, window, 0.0);
            let note = self.frame.words.log_end(&replica.broker.to_string());
            self.line_within_scale(class, broker, points, &note);
        }
        let (outline, _) = self.outline(lost, 0.0);
        self.frame.picture.push(Class::Lost, Shape::Area(outline));
    }
}
