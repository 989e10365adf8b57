//! The names of the lines. A name touches its line; at the line's end it has the last value.

use super::{Plot, part};
use crate::look::text::{shortened, text_width};
use crate::scene::{Anchor, Class, Rect, Shape};
use crate::words::says;
use highwater_protocol::NodeId;
use highwater_words::count as thousands;

const HEIGHT: f64 = 11.0;
/// How far a name may step aside for lines that run along its own.
const REACH: f64 = 6.0;
/// How much a line may rise beside a name, and beside one with a value.
const RISE: f64 = 44.0;
const RISE_AT_END: f64 = 26.0;
/// From one place that is tried along a line to the next.
const STEP: f64 = 20.0;

pub(super) struct End {
    /// The last piece of the line; a single point for one that ends below the scale.
    pub line: Vec<(f64, f64)>,
    pub of: Of,
    pub value: Option<i64>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Of {
    Committed,
    Leader(NodeId),
    Follower(NodeId),
    /// By its index.
    Consumer(usize),
    /// A group's committed offset. The first group has a colour.
    Offset {
        group: usize,
        is_first: bool,
    },
    /// The position of the first group's member. Those of other groups would crowd the plot.
    Position {
        group: usize,
    },
    LogStart,
    LastStable,
}

impl Plot<'_, '_> {
    /// What a line is called, the longest name first.
    fn names_of(&self, end: &End) -> Vec<String> {
        let words = self.frame.words;
        let name_of = |group| shortened(self.frame.names.group(group), 11.0, false, 110.0);
        match end.of {
            // A marker takes an offset, and a transaction has a commit of its own.
            Of::Committed if self.has_transactions() => vec![words.high_watermark.to_string()],
            Of::Committed if self.frame.has_groups() => {
                vec![words.committed_records.to_string(), words.high_watermark.to_string()]
            }
            Of::Committed => vec![words.committed.to_string(), words.committed_short.to_string()],
            Of::Leader(_) => {
                vec![words.leader_log_end.to_string(), words.log_end_short.to_string()]
            }
            Of::Follower(broker) => vec![words.broker(&broker.to_string())],
            Of::Consumer(index) => {
                let name = shortened(self.frame.names.consumer(index), 11.0, false, 110.0);
                vec![words.read_by(&name)]
            }
            Of::Offset { group, .. } => {
                vec![words.group_offset(&name_of(group)), words.offset_short(&name_of(group))]
            }
            Of::Position { group } => vec![words.position(&name_of(group))],
            Of::LogStart => vec![words.log_start.to_string()],
            Of::LastStable => vec![words.last_stable.to_string(), words.stable_short.to_string()],
        }
    }

    /// A name that can't touch its line without covering another is left out.
    pub(super) fn name_line(&mut self, end: &End) {
        let (class, broker) = match end.of {
            Of::Committed | Of::LastStable => (Class::EndNameStrong, None),
            Of::Leader(broker) | Of::Follower(broker) => (Class::EndName, Some(broker)),
            Of::Offset { is_first: true, .. } | Of::Position { .. } => (Class::GroupEndName, None),
            _ => (Class::EndName, None),
        };
        let (names, Some((last, _))) = (self.names_of(end), end.line.last()) else { return };
        let value = end.value.unwrap_or(0);
        let arrow = if (value as f64) < self.scale.low { "↓ " } else { "" };
        let valued = names.iter().filter(|_| !self.frame.extras.has_clock);
        let valued =
            valued.map(|name| says(self.frame.words, name, format!("{arrow}{}", thousands(value))));
        let valued: Vec<(String, f64, f64)> =
            valued.map(|text| (text, *last, RISE_AT_END)).collect();
        let rights =
            (0..).map(|step| last - STEP * f64::from(step)).take_while(|x| *x > end.line[0].0);
        let plain =
            rights.flat_map(|right| names.iter().map(move |name| (name.clone(), right, RISE)));
        for (text, right, rise) in valued.into_iter().chain(plain) {
            let width = text_width(&text, 11.0, class.is_bold());
            if let Some(place) = self.beside(end, (right - 3.0 - width, right - 3.0), rise) {
                let text =
                    Shape::Text { x: place.right(), y: place.y + 9.0, anchor: Anchor::End, text };
                return self.frame.of_broker(class, broker, text, None);
            }
        }
    }

    /// Takes the place right below a stretch of a line, or right above it. The leader's name
    /// belongs above its line, since the high watermark runs below that.
    fn beside(&mut self, end: &End, (left, right): (f64, f64), rise: f64) -> Option<Rect> {
        let heights = part(&end.line, left, right, end.line[0].1).into_iter().map(|point| point.1);
        let (top, bottom) =
            heights.fold((f64::MAX, f64::MIN), |(top, bottom), y| (top.min(y), bottom.max(y)));
        if bottom - top > rise || left < self.room.rect.x {
            return None;
        }
        let at = |y: f64| Rect { x: left, y, width: right - left, height: HEIGHT };
        let mut sides = [(at(bottom + 3.0), REACH), (at(top - HEIGHT - 2.0), -REACH)];
        let is_upper = end.of == Of::Committed && self.has_transactions();
        if is_upper || matches!(end.of, Of::Leader(_) | Of::LogStart) {
            sides.reverse();
        }
        sides.into_iter().find_map(|(place, reach)| self.room.slide(place, reach))
    }
}
