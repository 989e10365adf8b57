//! Pictures of a real cluster: its history has gaps, and its times are those of a wall clock.

use crate::account::Account;
use crate::frame::Frame;
use crate::look::text::text_width;
use crate::options::{Options, PanelKind};
use crate::place::Occupied;
use crate::pyramid::Cache;
use crate::scale::ValueScale;
use crate::scene::{Anchor, Class, Glyph, Picture, Rect, Shape};
use highwater_protocol::{NodeId, Time};
use highwater_sim::ledger::{Availability, Interval, clipped};
use highwater_sim::{History, Schedule};
use highwater_words::count as thousands;

const DAY: u64 = 86_400_000_000;
pub(crate) const OFFSETS_HEIGHTS: (f64, f64) = (56.0, 110.0);

/// What a picture of a real cluster needs besides its history. Time 0 is a midnight. The history's
/// offsets are single points, its pauses are silences, and its actions are inferred.
pub struct Observed<'a> {
    /// One for each partition, as are the times about which nothing is known.
    pub availability: Vec<Availability>,
    pub unknown: Vec<Vec<Interval>>,
    /// The date of a day, counted from time 0.
    pub date: &'a dyn Fn(u64) -> String,
}

impl Picture {
    /// Lays out what is known of a real cluster. `schedule` has the topics' names and the actions.
    pub fn observed(
        history: &History,
        schedule: &Schedule,
        observed: &Observed,
        options: &Options,
    ) -> Picture {
        let window = options.window.unwrap_or((Time::ZERO, history.now));
        let account = Account::observed(history, observed, window);
        let mut cache = Cache::default();
        let mut frame = Frame::new(history, schedule, options, &mut cache);
        (frame.account, frame.observed) = (Some(&account), Some(observed));
        frame.lay_out().0
    }
}

/// Internal: `23:37:48`, exact to `step` microseconds.
pub fn time_of_day(time: Time, step: u64) -> String {
    let (seconds, millis) = (time.0 % DAY / 1_000_000, time.0 / 1_000 % 1_000);
    let mut label = format!("{:02}:{:02}", seconds / 3_600, seconds / 60 % 60);
    if step < 60_000_000 {
        label += &format!(":{:02}", seconds % 60);
    }
    if step < 1_000_000 {
        label += &format!(".{millis:03}");
    }
    label
}

impl Observed<'_> {
    /// `23:37:48`, exact to `step`, and after its date in a window of more than a day.
    pub(crate) fn label(&self, time: Time, step: u64, (from, to): Interval) -> String {
        let label = time_of_day(time, step);
        if to.0 - from.0 > DAY { format!("{} {label}", (self.date)(time.0 / DAY)) } else { label }
    }
}

/// Covers what the panels of one partition show where the logs say nothing.
pub(crate) fn cover_unknown(frame: &mut Frame) {
    let (Some(observed), Some(partition)) = (frame.observed, frame.partition) else { return };
    let (axis, word) = (frame.picture.axis, frame.words.unknown);
    let unknown = &observed.unknown[usize::from(partition.partition.0)];
    for kind in [PanelKind::Replicas, PanelKind::Isr] {
        let Some(panel) = frame.picture.panel(kind).map(|panel| panel.rect) else { continue };
        for (from, to) in clipped(unknown, (axis.from, frame.end)) {
            let rect = Rect::from_edges(axis.x_of(from), panel.y, axis.x_of(to), panel.bottom());
            let note = frame.during(word, from, to);
            frame.noted(Class::Track, Shape::Rect(rect), note);
            if text_width(word, 11.0, false) + 6.0 <= rect.width {
                let (x, y) = (rect.x + rect.width / 2.0, rect.y + rect.height / 2.0 + 4.0);
                frame.text(Class::Caption, x, y, Anchor::Middle, word);
            }
        }
    }
}

/// A ring for each log end that a line gives, and a cross for each truncation. No line joins them.
pub(crate) fn draw_offsets(frame: &mut Frame, index: usize) {
    let (rect, words, axis) = (frame.picture.panels[index].rect, frame.words, frame.picture.axis);
    let Some(partition) = frame.partition else { return };
    let mut points: Vec<(Time, i64, NodeId, Option<u32>)> = Vec::new();
    for replica in &partition.replicas {
        let (broker, cuts) = (replica.broker, &replica.truncations);
        points.extend(cuts.iter().map(|(time, to, count)| (*time, *to, broker, Some(*count))));
        points.extend(replica.log_end_offset.iter().map(|(time, end)| (time, end, broker, None)));
    }
    points.retain(|(time, ..)| (axis.from..=frame.end).contains(time));
    frame.picture.push(Class::OffsetsPlot, Shape::Rect(rect));
    let remark = if points.is_empty() { words.no_known_offsets } else { words.known_offsets };
    if frame.has_headings {
        frame.heading(rect, words.offsets, remark);
    } else {
        frame.text(Class::Caption, rect.x + 6.0, rect.y + 11.0, Anchor::Start, remark);
        frame.text(Class::Heading, rect.x - 8.0, rect.y + 11.0, Anchor::End, words.offsets);
    }
    let offsets = || points.iter().map(|(_, offset, ..)| *offset);
    let Some((low, high)) = offsets().min().zip(offsets().max()) else { return };
    let top = rect.y + if frame.has_headings { 8.0 } else { 18.0 };
    let scale = ValueScale::around(low, high, top, rect.bottom() - 6.0);
    frame.value_axis(index, scale, 26.0);
    let mut occupied = Occupied::default();
    // Truncations choose the places of their labels first.
    highwater_protocol::order::sort_by_key(&mut points, |(.., cut)| cut.is_none());
    for (time, offset, broker, cut) in points {
        let (x, y) = (axis.x_of(time), scale.y_of(offset));
        let name = frame.broker_name(broker);
        let (glyph, text) = match cut {
            Some(_) => (Glyph::Cross, words.truncates_to(&name, &thousands(offset))),
            None => (Glyph::Ring, words.says(&name, &thousands(offset))),
        };
        let note = words.happens_at(&frame.time_text(time), &text);
        frame.of_broker(Class::LeaderLogEnd, broker, Shape::Glyph(glyph, x, y), Some(note));
        let width = text_width(&text, 11.0, false);
        let places =
            [x + 7.0, x - 7.0 - width].map(|x| Rect { x, y: y - 6.0, width, height: 12.0 });
        let inside = places.into_iter().filter(|it| it.x >= rect.x && it.right() <= rect.right());
        if let Some(place) = occupied.place(&inside.collect::<Vec<_>>()) {
            let label = Shape::Text { x: place.x, y: y + 4.0, anchor: Anchor::Start, text };
            frame.of_broker(Class::EndName, broker, label, None);
        }
    }
}
