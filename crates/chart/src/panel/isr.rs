//! How many replicas are in sync, who, and whether they are enough.

use crate::columns::step_points;
use crate::frame::Frame;
use crate::look::text::text_width;
use crate::place::Room;
use crate::pyramid::Pyramid;
use crate::readout::leaderships;
use crate::scale::ValueScale;
use crate::scene::{Anchor, Class, Rect, Shape};
use highwater_protocol::{NodeId, Time};
use highwater_sim::history::Interval;
use highwater_sim::{PartitionHistory, Series};

/// The height that the plot has wherever there is room.
const HEIGHT: f64 = 70.0;

pub(crate) fn heights(frame: &Frame) -> (f64, f64) {
    let least = match frame.limit() {
        Some(limit) if frame.is_track() => {
            let height = ((limit - 19.0) * 0.4).floor().min(44.0);
            return (height, height);
        }
        Some(limit) => ((limit - 100.0) / 2.0).max(44.0),
        None => (frame.options.height_wanted.map_or(0.0, f64::from) - 160.0) / 3.0,
    };
    let levels = frame.partition.map_or(1, levels) as f64;
    (least.floor().clamp(24.0, HEIGHT), (levels * 17.0).clamp(HEIGHT, 90.0))
}

/// Greatest number that the axis must reach.
fn levels(partition: &PartitionHistory) -> i64 {
    let sizes = partition.isr_size.iter().chain(partition.min_insync_replicas.iter());
    let assigned = partition.changes.iter().map(|it| it.2.registration.replicas.len() as i64);
    sizes.map(|point| point.1).chain(assigned).fold(1, i64::max)
}

/// The plot's name and its scale: both ends, and the levels between them that there is room for.
fn draw_scale(frame: &mut Frame, rect: Rect, scale: &ValueScale, levels: i64) {
    if frame.has_headings {
        frame.heading(rect, frame.words.isr, "");
    } else {
        let x = rect.x - 14.0 - text_width(&levels.to_string(), 11.0, false);
        frame.text(Class::Heading, x, rect.y + rect.height / 2.0 + 4.0, Anchor::End, "ISR");
    }
    let apart = (13.0 * scale.high / (scale.bottom - scale.top)).ceil() as i64;
    for level in 0..=levels {
        if level % levels == 0 || level % apart == 0 && level + apart <= levels {
            let y = scale.y_of(level);
            frame.picture.push(Class::Grid, Shape::Line(vec![(rect.x, y), (rect.right(), y)]));
            let y = (y + 4.0).clamp(rect.y + 7.0, rect.bottom());
            frame.text(Class::TickLabel, rect.x - 8.0, y, Anchor::End, level.to_string());
        }
    }
}

pub(crate) fn draw(frame: &mut Frame, index: usize) {
    let rect = frame.picture.panels[index].rect;
    let Some(partition) = frame.partition else { return };
    frame.picture.push(Class::IsrPlot, Shape::Rect(rect));
    let earlier = frame.ghost_partition();
    let levels = levels(partition).max(earlier.map_or(0, levels));
    let (top, bottom) = (rect.y + 2.0, rect.bottom() - 1.0);
    let scale = ValueScale { low: 0.0, high: levels as f64, bottom, top };
    frame.picture.panels[index].scale = Some(scale);
    draw_scale(frame, rect, &scale, levels);
    let (axis, end) = (frame.picture.axis, frame.end);
    let span = (axis.from, end);
    let line = |series: &Series| step_points(series, &Pyramid::new(series), &axis, &scale, span);
    let sizes = line(&partition.isr_size);
    let mins = line(&partition.min_insync_replicas);
    frame.picture.fill_below(Class::IsrArea, &sizes, scale.bottom);
    let mut room = Room::new(rect);
    if let Some(earlier) = earlier {
        frame.draw_ghost(&earlier.isr_size, &scale, &mut room);
    }
    let below = partition.below_min_isr(end).into_iter().map(|(from, to)| (from.max(span.0), to));
    let below: Vec<Interval> = below.filter(|(from, to)| from < to).collect();
    for (from, to) in &below {
        shortage(frame, partition, &scale, (*from, *to));
    }
    for (class, points) in [(Class::MinIsrLine, mins), (Class::IsrLine, sizes)] {
        room.avoid(&points);
        frame.picture.push(class, Shape::Line(points));
    }
    let mut labels = Labels { frame, partition, scale, room };
    labels.members();
    below.into_iter().for_each(|shortage| labels.shortage(shortage));
    labels.min();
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
    room: Room,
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
            self.write(Class::IsrLabel, (x0 + 4.0, y), &text, 16.0);
        }
    }

    /// Writes a text from `x` on, below or above a line at the height `y`: right beside it, or else
    /// up to `reach` away. Returns whether it found a place.
    fn write(&mut self, class: Class, (x, y): (f64, f64), text: &str, reach: f64) -> bool {
        let at = |y: f64| Rect { x, y, width: text_width(text, 11.0, false), height: 9.0 };
        let sides = [(3.0, 2.0), (-13.0, -2.0), (2.0, reach), (-11.0, -reach)];
        let place = sides.iter().find_map(|(by, reach)| self.room.slide(at(y + by), *reach));
        if let Some(place) = place {
            // At the right end, a narrower font must not pull it away from there.
            let (x, anchor) = match class {
                Class::MinIsrLabel => (place.right(), Anchor::End),
                _ => (place.x, Anchor::Start),
            };
            self.frame.text(class, x, place.y + 8.5, anchor, text);
        }
        place.is_some()
    }

    /// Names the dashed line as far right as there is room.
    fn min(&mut self) {
        let (axis, mins) = (self.frame.picture.axis, &self.partition.min_insync_replicas);
        let names = [self.frame.words.min_isr, "min ISR"];
        let rights = (0..).map(|step| axis.x1 - 4.0 - 24.0 * f64::from(step));
        for right in rights.take_while(|right| *right > axis.x0 + 60.0) {
            let at = |x: f64| mins.at(axis.time_at(x).min(self.frame.end));
            let Some(min) = at(right) else { continue };
            let texts =
                names[usize::from(self.frame.compact)..].iter().map(|name| format!("{name} {min}"));
            let mut texts: Vec<(f64, String)> =
                texts.map(|text| (right - text_width(&text, 11.0, false), text)).collect();
            texts.retain(|(left, _)| *left >= axis.x0 && at(*left) == Some(min));
            let y = self.scale.y_of(min);
            if texts
                .iter()
                .any(|(left, text)| self.write(Class::MinIsrLabel, (*left, y), text, 2.0))
            {
                return;
            }
        }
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
            let wanted =
                Rect { x: (x0 + x1 - width) / 2.0, y: self.scale.top, width, height: 10.0 };
            if let Some(place) = self.room.slide(wanted, self.room.rect.height) {
                return self.frame.text(
                    Class::BelowMinLabel,
                    place.x,
                    place.y + 9.0,
                    Anchor::Start,
                    text,
                );
            }
        }
    }
}
