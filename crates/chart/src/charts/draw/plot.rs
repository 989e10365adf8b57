//! A plot of offsets: gaps, grid, marks and lines, in this order, and the names in its margin.

use super::labels::Labels;
use super::titles::{in_order, name_class, nameable, total_in_title};
use super::{BESIDE, phases};
use crate::account::Records;
use crate::charts::model::{Line, Marks, Piece, Plot, overlap};
use crate::columns::step_points;
use crate::frame::Frame;
use crate::look::{LINE, LOSS};
use crate::pyramid::SeriesKey;
use crate::scale::{ValueScale, clamped};
use crate::shapes::{Class, Glyph, Rect, Shape};
use crate::terms::Term;
use crate::words::says;
use highwater_protocol::{Time, order};
use highwater_series::committed;

pub(super) type Points = Vec<(f64, f64)>;

/// Kept free above the lines, for the labels of gaps and of the harm.
const HEADROOM: f64 = 21.0;
/// From one line's name to the next.
const PITCH: f64 = 14.0;
/// A lower plot shows only what matters most.
const ROOMY: f64 = 90.0;
/// The least thickness of a mark: the high watermark's line covers some of it.
const THICK: f64 = LOSS + 1.5;
/// A loss that is wider and higher than this is only outlined.
const SOLID: f64 = 26.0;

struct Canvas<'a, 'f> {
    frame: &'a mut Frame<'f>,
    plot: &'a Plot<'a>,
    rect: Rect,
    scale: ValueScale,
}

pub(super) fn draw(frame: &mut Frame, plot: &Plot, rect: Rect, all: &[Plot], is_low: bool) {
    let scale = scale(frame, all, rect);
    frame.set_scale(scale);
    // A line without a name would be a riddle.
    let named = match frame.is_narrow() {
        true if is_low => 1,
        true => nameable(frame, plot),
        false => (rect.height / PITCH) as usize,
    };
    let mut canvas = Canvas { frame, plot, rect, scale };
    let mut labels = Labels::new(rect);
    let mut lines = Vec::from_iter(plot.lines.iter().take(named).map(|it| (it, canvas.paths(it))));
    labels.lines.extend(lines.iter().flat_map(|it| it.1.clone()));
    let start = canvas.frame.picture.items.len();
    let (point, others) = plot.marks.split_at(plot.marks.iter().filter(|it| it.is_point).count());
    point.iter().for_each(|marks| canvas.mark(marks, &mut labels));
    let has_gaps = canvas.label_gaps(&mut labels, is_low);
    let most = if rect.height >= ROOMY { 3 } else { 2 };
    others.iter().take(most - point.len()).for_each(|marks| canvas.mark(marks, &mut labels));
    canvas.falls(&mut labels);
    for stray in plot.strays.iter().filter(|_| rect.height >= ROOMY && all.len() == 1) {
        let paths = canvas.paths(stray);
        if paths.first().is_some_and(|path| labels.of_stray(canvas.frame, &stray.names, path)) {
            lines.push((stray, paths));
        }
    }
    let mut marks = canvas.frame.picture.items.split_off(start);
    if has_gaps {
        canvas.shade_gaps();
    }
    if !is_low {
        grid(canvas.frame, rect, scale, &labels.taken);
    }
    // "Written" would cut a thin loss in two.
    let is_thin = !marks.iter().any(|it| it.class == Class::LostWash);
    for (line, paths) in lines.into_iter().rev() {
        if !(is_thin && matches!(line.class, Class::LeaderLogEnd | Class::LogEnd)) {
            canvas.frame.picture.items.append(&mut marks);
        }
        paths
            .into_iter()
            .for_each(|it| canvas.frame.noted(line.class, Shape::Line(it), line.note.clone()));
    }
    canvas.frame.picture.items.append(&mut marks);
    canvas.name_lines(named);
}

/// A low plot keeps its headroom only as far to the right as there are labels.
fn scale(frame: &mut Frame, all: &[Plot], rect: Rect) -> ValueScale {
    let (axis, (low, high)) = (frame.picture.axis, all[0].extent);
    let low = ValueScale::around(low, high, 0.0, 1.0).low;
    let (bottom, mut top) = (rect.bottom(), rect.y + 5.0);
    for plot in all {
        let half = |texts: &[String]| {
            texts.first().map_or(0.0, |it| Class::LostLabel.width_of(it)) / 2.0 + 6.0
        };
        let gaps = plot.gaps.iter().take(1).map(|it| {
            let middle = (axis.x_clamped(it.span.0) + axis.x_clamped(it.span.1)) / 2.0;
            (middle.max(axis.x0 + half(&it.texts)) + half(&it.texts), None)
        });
        let marks = plot.marks.iter().take(1).flat_map(|own| {
            own.records.iter().map(move |it| {
                (
                    axis.x_clamped(it.until).max(axis.x0 + 2.0 * half(&own.texts)),
                    Some(it.offsets.map_or(0, |it| it.1)),
                )
            })
        });
        let Some((reach, mark)) = gaps.chain(marks).reduce(|a, b| (a.0.max(b.0), a.1.max(b.1)))
        else {
            continue;
        };
        let until = if rect.height >= ROOMY { Time::NEVER } else { axis.time_at(reach) };
        let pieces = plot.lines.iter().flat_map(|it| &it.pieces).filter(|it| it.2.0 <= until);
        let tops = pieces.filter_map(|(key, series, span)| {
            frame.extent(&plot.subject, (*key, series, (span.0, span.1.min(until))))
        });
        let highest = tops.map(|it| it.1).chain(mark).max().unwrap_or(0).min(high);
        let share = ((highest as f64 - low) / (high as f64 - low)).max(0.01);
        let free = HEADROOM + if mark.is_some() && rect.height >= ROOMY { THICK } else { 0.0 };
        top = top.max(bottom - (rect.height - free) / share);
    }
    ValueScale { low, high: high as f64, bottom, top }
}

/// Lines at round values. They pass behind the `labels`.
pub(super) fn grid(frame: &mut Frame, rect: Rect, scale: ValueScale, labels: &[Rect]) {
    let each = [44.0, 30.0, 22.0, 14.0].map(|apart| scale.ticks(apart));
    let enough = if rect.height >= ROOMY { 3 } else { 2 };
    for (value, text) in each.iter().find(|it| it.len() >= enough).unwrap_or(&each[3]).clone() {
        let (y, mut x) = (scale.y_of(value), rect.x);
        frame.write_in_gutter(Class::TickLabel, &[text], y + 4.0);
        while x < rect.right() {
            let ahead =
                labels.iter().filter(|it| (it.y..it.bottom()).contains(&y) && it.right() > x);
            let next = ahead.reduce(|one, other| if other.x < one.x { other } else { one });
            let (end, next) = next.map_or((rect.right(), rect.right()), |it| (it.x, it.right()));
            frame.picture.push(Class::Grid, Shape::Line(vec![(x, y), (end.max(x), y)]));
            x = next;
        }
    }
}

impl Canvas<'_, '_> {
    /// What is outside the scale is at its edge.
    fn y_of(&self, offset: i64) -> f64 {
        clamped(self.scale.y_of(offset), self.scale.top, self.scale.bottom)
    }

    fn points(&mut self, (key, series, span): Piece) -> Points {
        let (frame, scale) = (&mut *self.frame, self.scale);
        let cache =
            if self.plot.subject.is_earlier { &mut frame.earlier } else { &mut *frame.cache };
        let mut points =
            step_points(series, cache.pyramid(key, series), &frame.picture.axis, &scale, span);
        points.iter_mut().for_each(|it| it.1 = clamped(it.1, scale.top, scale.bottom));
        points
    }

    /// Pieces that touch are one path.
    fn paths(&mut self, line: &Line) -> Vec<Points> {
        let runs = line.pieces.chunk_by(|one, next| next.2.0.since(one.2.1).0 <= 1);
        let mut raised = |piece: &Piece| {
            let floor = self.y_of(committed::raised(0, &line.floors, piece.2.0));
            self.points(*piece).into_iter().map(move |(x, y)| (x, y.min(floor)))
        };
        let mut paths =
            Vec::from_iter(runs.map(|run| run.iter().flat_map(&mut raised).collect::<Points>()));
        // Nothing is committed before a high watermark first moves.
        if let (Class::HighWatermark, [path], Some(created)) =
            (line.class, &mut paths[..], self.plot.subject.partition.changes.first())
        {
            let (axis, y) = (self.frame.picture.axis, self.y_of(0));
            let (start, first) = (
                axis.x_clamped(created.0),
                path.first().map_or(axis.x_of(self.plot.subject.window.1), |it| it.0),
            );
            if start < first {
                path.splice(0..0, [(start, y), (first, y)]);
            }
        }
        // Along the edge of the scale, a reader's line would show an offset that it doesn't have.
        let (least, most) = (self.scale.low, self.scale.high);
        let axis = self.frame.picture.axis;
        let is_within = |one: &(f64, f64), next: &(f64, f64)| {
            let value = line.at(axis.time_at((one.0 + next.0) / 2.0));
            let is_at_edge =
                one.1 == next.1 && [self.scale.top, self.scale.bottom].contains(&one.1);
            !is_at_edge || value.is_none_or(|value| (least..=most).contains(&(value as f64)))
        };
        let pieces = paths.iter().flat_map(|path| path.chunk_by(is_within));
        let mut paths = Vec::from_iter(pieces.map(<[_]>::to_vec));
        paths.retain(|path| path.len() > 1);
        paths
    }

    /// Returns whether the gaps are named. The title or the first gap's label says what they are.
    fn label_gaps(&mut self, labels: &mut Labels, is_low: bool) -> bool {
        let plot = self.plot;
        let has_total = !is_low && total_in_title(self.frame, &plot.total).is_some();
        let Some(first) = plot.gaps.first() else { return false };
        if !has_total && !labels.of_gap(self.frame, first, true) {
            return false;
        }
        for (index, gap) in plot.gaps.iter().enumerate() {
            let is_titled = has_total && (gap.is_point || !gap.phases.is_empty());
            let is_labelled = match index {
                _ if is_titled && !gap.phases.is_empty() => false,
                0 if !has_total => true,
                _ => labels.of_gap(self.frame, gap, false),
            };
            for phase in &gap.phases {
                phases::label(self.frame, labels, phase, !is_labelled || gap.phases.len() > 1);
            }
        }
        true
    }

    fn shade_gaps(&mut self) {
        let mut drawn: Vec<Rect> = Vec::new();
        for gap in &self.plot.gaps {
            let mut own = self.frame.stretch(self.rect, gap.span, 3.0);
            // Two that touch would read as one, with a wrong length.
            if self.plot.gaps.iter().any(|it| it.span.0 == gap.span.1) {
                own.width = (own.width - 3.0).max(3.0);
            }
            if drawn.iter().any(|it| (it.x - own.x).abs() < 1.0 && own.width <= it.width) {
                continue;
            }
            drawn.push(own);
            let note = self.frame.during(gap.texts.longest(), gap.span.0, gap.span.1);
            if gap.phases.len() < 2 || own.width < 3.0 * LOSS {
                self.frame.noted(Class::Outage, Shape::Rect(own), note);
                continue;
            }
            for phase in gap.phases.iter().filter(|it| overlap(it.span, self.plot.subject.window)) {
                let part = self.frame.stretch(self.rect, phase.span, 0.0);
                let reason = phase.reason.first();
                let own = reason.map(|it| self.frame.during(it, phase.span.0, phase.span.1));
                let part = Rect { width: (part.width - 2.0).max(1.0), ..part };
                self.frame.noted(Class::Outage, Shape::Rect(part), own.unwrap_or(note.clone()));
            }
        }
    }

    /// Each has a tooltip, and one that is deep enough to be seen has a label.
    fn falls(&mut self, labels: &mut Labels) {
        for (fall, texts) in &self.plot.falls {
            let x = self.frame.picture.axis.x_of(fall.time);
            let step = Rect::from_edges(x - 3.0, self.y_of(fall.from), x + 3.0, self.y_of(fall.to));
            if step.height >= 1.0 {
                let note = says(self.frame.words, self.frame.time_text(fall.time), texts.longest());
                self.frame.noted(Class::FallMark, Shape::Rect(step), note);
            }
            if step.height >= LOSS {
                labels.of_fall(self.frame, texts, step);
            }
        }
    }

    /// A refused record gets no offset, so failed writes are marks on the time axis.
    fn mark_failed(&mut self, marks: &Marks, labels: &mut Labels) {
        let (axis, y) = (self.frame.picture.axis, self.rect.bottom() - 4.0);
        let row = Rect { y: y - 4.0, height: 8.0, ..self.rect };
        let boxes = Vec::from_iter(
            marks.records.iter().map(|it| self.frame.stretch(row, it.written, LOSS)),
        );
        let Some(largest) = (0..boxes.len()).max_by_key(|i| marks.records[*i].count) else {
            return;
        };
        let named = (&marks.records[largest], boxes[largest]);
        let Some(note) = labels.of_marks(self.frame, marks, named, &boxes) else { return };
        let mut free = f64::MIN;
        for (from, to) in marks.records.iter().map(|it| it.written) {
            let failures = self.plot.subject.names.history.producers.iter().flat_map(|own| {
                own.refused.range(own.refused.count_until(from)..own.refused.count_until(to))
            });
            let times = order::distinct(failures.map(|it| it.0).chain([from]));
            for time in times.into_iter().filter(|it| (axis.from..=axis.to).contains(it)) {
                let x = axis.x_of(time);
                if x >= free {
                    self.frame.noted(Class::Failed, Shape::Glyph(Glyph::Up, x, y), note.clone());
                    free = x + 8.0;
                }
            }
        }
    }

    /// Draws records with their label; lesser harms only if that has room.
    fn mark(&mut self, marks: &Marks, labels: &mut Labels) {
        if marks.classes.0 == Class::Failed {
            return self.mark_failed(marks, labels);
        }
        let (axis, mut all) = (self.frame.picture.axis, marks.records.clone());
        all.dedup_by(|next, kept| {
            let is_hidden = axis.x_clamped(next.until) - axis.x_clamped(kept.written.0) < LOSS;
            if is_hidden {
                kept.add(next);
            }
            is_hidden
        });
        let (outlines, boxes): (Vec<Points>, Vec<Rect>) =
            all.iter().map(|it| self.outline(it)).unzip();
        let Some(largest) = (0..all.len()).max_by_key(|i| all[*i].count) else { return };
        let is_visible = all[largest].count > 0;
        let Some(note) = labels.of_marks(
            self.frame,
            marks,
            (&all[largest], boxes[largest]),
            if is_visible { &boxes } else { &[] },
        ) else {
            return;
        };
        if let Some(label) = labels
            .taken
            .last()
            .filter(|_| marks.classes.0 == Class::Lost && !self.plot.subject.is_earlier)
        {
            self.frame.offer_zoom(
                *label,
                self.plot.subject.partition,
                &all[largest],
                &marks.texts[0],
            );
        }
        for (outline, own) in outlines.into_iter().zip(boxes).filter(|_| is_visible) {
            self.frame.noted(marks.classes.0, Shape::Area(outline.clone()), note.clone());
            if marks.classes.0 == Class::Lost && own.width.min(own.height) > SOLID {
                self.frame.picture.push(Class::LostWash, Shape::Area(outline));
            }
        }
    }

    /// Records as they grew in a log and stayed there, and the box around that.
    fn outline(&mut self, records: &Records) -> (Points, Rect) {
        let subject = &self.plot.subject;
        let committed = subject.partition.high_watermark.at(records.written.0).unwrap_or(0);
        let (low, high) = records.offsets.unwrap_or((committed, committed));
        let bottom =
            self.y_of(low).max(self.rect.y + HEADROOM + THICK - 3.0).min(self.y_of(low) + THICK);
        let top = self.y_of(high).min(bottom - THICK);
        let row = Rect { y: top, height: bottom - top, ..self.rect };
        let own = self.frame.stretch(row, (records.written.0, records.until), LOSS);
        let (mut edge, mut y) = (Vec::new(), top);
        if let Some(leader) = records.leader.and_then(|it| subject.partition.replica(it)) {
            // The edge never falls: records that this log dropped can be in another.
            let (key, first) =
                (SeriesKey::LogEndOffset(subject.id(), leader.broker), records.written.0);
            let reached = self.frame.extent(
                subject,
                (key, &leader.log_end_offset, (first, first.max(subject.window.0))),
            );
            let start = if own.height > 1.5 * THICK { bottom } else { bottom - THICK };
            y = clamped(self.y_of(reached.map_or(low, |it| it.1)), top, start);
            edge.push((own.x, y));
            for point in self.points((key, &leader.log_end_offset, records.written)) {
                y = y.min(point.1).max(top);
                edge.push((point.0.min(own.right() - LOSS).max(own.x), y));
            }
        }
        let y = if records.written.1 <= subject.window.1 { top } else { y };
        let x = edge.last().map_or(own.x, |last| last.0);
        edge.extend([(x, y), (own.right(), y), (own.right(), bottom), (own.x, bottom)]);
        (edge, own)
    }

    /// Each name stands at the height where its line ends, or as near as the others let it.
    fn name_lines(&mut self, count: usize) {
        let (lines, mut rows) = (in_order(self.plot, count), Vec::new());
        let has_room = (lines.len() + 1) as f64 * PITCH <= self.rect.height;
        let is_shared = self.plot.has_group() && self.frame.parts.is_none();
        let remark = [self.frame.words.line_of_partition_remark.to_owned()];
        for line in lines {
            rows.push((line, name_class(line), &line.names[..]));
            if line.class == Class::HighWatermark && is_shared && has_room {
                rows.push((line, Class::RowName, &remark));
            }
        }
        let mut least = self.rect.y + LINE - 6.0;
        for (i, (line, class, names)) in rows.iter().enumerate() {
            let most = self.rect.bottom() - PITCH * (rows.len() - 1 - i) as f64;
            let y = (self.y_of(line.last()) + 4.0).min(most).max(least);
            self.frame.write_in_margin(*class, names, y);
            least = y + PITCH;
            let term = match line.class {
                Class::HighWatermark => Term::HighWatermark,
                Class::GroupOffset | Class::OtherGroupOffset => Term::CommittedOffset,
                _ => continue,
            };
            let edges = (self.rect.right() + BESIDE, self.frame.picture.width);
            let place = Rect::from_edges(edges.0, y - PITCH + 3.0, edges.1, y + 3.0);
            self.frame.overlay.terms.extend((edges.0 < edges.1).then_some((term, place)));
        }
    }
}
