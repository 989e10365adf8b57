//! How many replicas are in sync, who, and whether they are enough.

use crate::columns::step_points;
use crate::frame::Frame;
use crate::place::Occupied;
use crate::pyramid::Pyramid;
use crate::readout::leaderships;
use crate::scale::ValueScale;
use crate::scene::{Anchor, Class, Rect, Shape};
use crate::text::text_width;
use highwater_protocol::{NodeId, Time};
use highwater_sim::history::Interval;
use highwater_sim::{PartitionHistory, Series};

pub(crate) fn heights(frame: &Frame) -> (f64, f64) {
    let levels = frame.partition.map_or(1, levels) as f64;
    ((levels * 11.0 + 6.0).clamp(34.0, 70.0), (levels * 17.0 + 6.0).clamp(44.0, 96.0))
}

/// Greatest number that the axis must reach.
fn levels(partition: &PartitionHistory) -> i64 {
    let sizes = partition.isr_size.iter().chain(partition.min_insync_replicas.iter());
    sizes.map(|point| point.1).max().unwrap_or(1).max(1)
}

pub(crate) fn draw(frame: &mut Frame, index: usize) {
    let rect = frame.picture.panels[index].rect;
    let Some(partition) = frame.partition else { return };
    frame.heading(rect, frame.words.isr, "");
    let top = rect.y + 5.0;
    let levels = levels(partition);
    let scale = ValueScale { low: 0.0, high: levels as f64, bottom: rect.bottom() - 1.0, top };
    frame.picture.panels[index].scale = Some(scale);
    for level in 0..=levels {
        let y = scale.y_of(level);
        frame.picture.push(Class::Grid, Shape::Line(vec![(rect.x, y), (rect.right(), y)]));
        if levels <= 4 || level % 2 == 0 || level == levels {
            frame.text(Class::TickLabel, rect.x - 8.0, y + 4.0, Anchor::End, level.to_string());
        }
    }
    let (axis, end) = (frame.picture.axis, frame.end);
    let span = (axis.from, end);
    let line = |series: &Series| step_points(series, &Pyramid::new(series), &axis, &scale, span);
    let sizes = line(&partition.isr_size);
    let mins = line(&partition.min_insync_replicas);
    frame.picture.fill_below(Class::IsrArea, &sizes, scale.bottom);
    let below = partition.below_min_isr(end).into_iter().map(|(from, to)| (from.max(span.0), to));
    let below: Vec<Interval> = below.filter(|(from, to)| from < to).collect();
    for (from, to) in &below {
        shortage(frame, partition, &scale, (*from, *to));
    }
    frame.picture.push(Class::MinIsrLine, Shape::Line(mins.clone()));
    frame.picture.push(Class::IsrLine, Shape::Line(sizes));
    let mut labels = Labels { frame, partition, scale, occupied: Occupied::default() };
    labels.members();
    labels.min(rect);
    below.into_iter().for_each(|shortage| labels.shortage(shortage));
}

/// Hatches the gap between the ISR and `min.insync.replicas`.
fn shortage(frame: &mut Frame, of: &PartitionHistory, scale: &ValueScale, (from, to): Interval) {
    let axis = frame.picture.axis;
    // To just before `to`: at `to` itself the two lines may have parted or met again.
    let span = (from, Time(to.0 - 1));
    let line = |series: &Series| step_points(series, &Pyramid::new(series), &axis, scale, span);
    let mut area = line(&of.min_insync_replicas);
    area.extend(line(&of.isr_size).into_iter().rev());
    let note = frame.during(frame.words.below_min, from, to);
    frame.noted(Class::BelowMin, Shape::Area(area), note);
}

/// Writes beside the lines what they are, where there is room.
struct Labels<'a, 'f> {
    frame: &'a mut Frame<'f>,
    partition: &'f PartitionHistory,
    scale: ValueScale,
    occupied: Occupied,
}

impl Labels<'_, '_> {
    /// Who is in sync, along the line.
    fn members(&mut self) {
        let (axis, end) = (self.frame.picture.axis, self.frame.end);
        let mut runs: Vec<(Time, Vec<NodeId>)> = Vec::new();
        for (time, _, _, isr) in leaderships(self.partition).filter(|r| r.0 < end) {
            if runs.last().is_none_or(|last| last.1 != isr) {
                runs.push((time, isr));
            }
        }
        for (i, (from, isr)) in runs.iter().enumerate() {
            let to = runs.get(i + 1).map_or(end, |next| next.0);
            let (x0, x1) = (axis.x_clamped(*from), axis.x_clamped(to));
            let members: Vec<String> = isr.iter().map(NodeId::to_string).collect();
            let text = format!("[{}]", members.join(","));
            let width = text_width(&text, 11.0, false);
            if to <= axis.from || width + 8.0 > x1 - x0 {
                continue;
            }
            let y = self.scale.y_of(isr.len() as i64);
            let places = [y + 3.0, y - 15.0].map(|y| Rect { x: x0 + 4.0, y, width, height: 13.0 });
            let mut inside = places.to_vec();
            inside.retain(|place| place.bottom() <= self.scale.bottom + 1.0);
            // Above the line, if the line of `min.insync.replicas` would cross it below.
            let min = self.partition.min_insync_replicas.at(*from).unwrap_or(0);
            let is_crossed = (y + 3.0..y + 16.0).contains(&self.scale.y_of(min));
            if is_crossed && y > self.scale.top {
                inside.reverse();
            }
            self.write(Class::IsrLabel, &inside, &text);
        }
    }

    /// Writes a text at the first of these places that is free; whether there was one.
    fn write(&mut self, class: Class, places: &[Rect], text: &str) -> bool {
        let place = self.occupied.place(places);
        if let Some(Rect { x, y, .. }) = place {
            self.frame.text(class, x, y + 10.5, Anchor::Start, text);
        }
        place.is_some()
    }

    /// Names the dashed line, in the gutter.
    fn min(&mut self, rect: Rect) {
        let Labels { frame, partition, scale, occupied } = self;
        let Some(min) = partition.min_insync_replicas.at(frame.end) else { return };
        let room = frame.picture.width - rect.right() - 8.0;
        let names = [frame.words.min_isr, "min.insync", "min ISR", "min"];
        let mut texts = names.into_iter().map(|name| format!("{name} {min}"));
        let fits = |text: &String| text_width(text, 11.0, false) <= room;
        let Some(text) = texts.find(fits) else { return };
        let (x, y) = (rect.right() + 6.0, scale.y_of(min));
        let width = text_width(&text, 11.0, false);
        occupied.take(Rect { x, y: y - 7.0, width, height: 13.0 });
        frame.text(Class::MinIsrLabel, x, y + 4.0, Anchor::Start, text);
    }

    fn shortage(&mut self, (from, to): Interval) {
        let (axis, words) = (self.frame.picture.axis, self.frame.words);
        let (x0, x1) = (axis.x_clamped(from), axis.x_clamped(to));
        let texts = match self.partition.isr_size.at(from) {
            Some(0) => [words.no_leader; 2],
            _ => [words.below_min, words.below_min_short],
        };
        for text in texts {
            let width = text_width(text, 11.0, false);
            if width + 8.0 > x1 - x0 {
                continue;
            }
            let mut places = Vec::new();
            let mut y = self.scale.top + 1.0;
            while y + 13.0 <= self.scale.bottom {
                places.push(Rect { x: (x0 + x1 - width) / 2.0, y, width, height: 13.0 });
                y += 4.0;
            }
            if self.write(Class::BelowMinLabel, &places, text) {
                return;
            }
        }
    }
}
