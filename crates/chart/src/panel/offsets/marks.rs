//! Marks for what went wrong: records that were lost, refused, skipped, aborted and so on, and
//! outages. Each has a plate with a label, however small the thing is. Marks whose plates would
//! touch become one.

use super::lines::log;
use super::{Plot, part};
use crate::account::{Outage, Records};
use crate::look::text::{shortened, text_width};
use crate::panel::groups::shown;
use crate::scale::length_label;
use crate::scene::{Anchor, Class, Glyph, Item, Rect, Shape};
use crate::words::says;
use highwater_protocol::{Micros, order};
use highwater_sim::ledger::{DELAY, Interval};
use highwater_words::{ChartTexts, count as thousands};

/// Height of a plate.
const PLATE: f64 = 16.0;
/// From the top of the chart to the plates of outages.
const LANE: f64 = 1.0;
/// Least width and height of what a plate is about. Only a loss is as thin as its scale says.
const LEAST: f64 = 5.0;
/// Least space between two plates of a kind.
const BETWEEN: f64 = 12.0;

/// How a kind of records is marked: the records themselves, the plate, its label, and what it says.
struct Look(Class, Class, Class, fn(&ChartTexts, &str) -> String);

const LOST: Look = Look(Class::Lost, Class::LostMark, Class::LostLabel, ChartTexts::mark_lost);
const AT_RISK: Look =
    Look(Class::AtRisk, Class::AtRiskMark, Class::WarningLabel, ChartTexts::mark_at_risk);
const REFUSED: Look =
    Look(Class::Failed, Class::FailedMark, Class::FailedLabel, ChartTexts::mark_refused);
const TIMED_OUT: Look =
    Look(Class::Failed, Class::FailedMark, Class::FailedLabel, ChartTexts::mark_timed_out);
const TRUNCATED: Look = Look(Class::Cut, Class::CutMark, Class::CutLabel, ChartTexts::truncated);
const SKIPPED: Look =
    Look(Class::Skipped, Class::SkippedMark, Class::SkippedLabel, ChartTexts::mark_skipped);
const REPEATED: Look =
    Look(Class::Repeated, Class::RepeatedMark, Class::RepeatedLabel, ChartTexts::mark_repeated);

const ABORTED: Look =
    Look(Class::Aborted, Class::AbortedMark, Class::CutLabel, ChartTexts::mark_aborted);
const HANGING: Look =
    Look(Class::Misdecided, Class::MisdecidedMark, Class::FailedLabel, ChartTexts::mark_hanging);
const EXPOSED: Look = Look(HANGING.0, HANGING.1, HANGING.2, ChartTexts::mark_exposed);
const UNWRITTEN: Look = Look(SKIPPED.0, SKIPPED.1, SKIPPED.2, ChartTexts::mark_unwritten);
const REORDERED: Look =
    Look(Class::Reordered, Class::ReorderedMark, Class::WarningLabel, ChartTexts::mark_reordered);

/// Records of one kind, as far as they are drawn, each with the place that it ends at.
struct Drawn<'a> {
    look: &'static Look,
    /// The group that skipped or repeated them, if there are several.
    group: Option<&'a str>,
    records: Vec<(Records, Rect)>,
}

impl Drawn<'_> {
    fn text(&self, words: &ChartTexts, count: u64) -> String {
        let text = self.look.3(words, &thousands(count));
        match self.group {
            Some(name) => says(words, shortened(name, 11.0, true, 90.0), text),
            None => text,
        }
    }
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Side {
    Writes,
    Reads,
}

fn largest(all: &[(Records, Rect)]) -> Option<&(Records, Rect)> {
    all.iter().max_by_key(|(records, _)| records.count)
}

fn plate_width(text: &str, label: Class) -> f64 {
    (text_width(text, label.text_size(), label.is_bold()) + 10.0).ceil()
}

/// Splits `items` into groups of neighbours whose plates don't touch. `plate` gives the middle and
/// the width of a group's plate.
fn groups<'a, T>(items: &'a [T], plate: &dyn Fn(&[T]) -> (f64, f64)) -> Vec<&'a [T]> {
    let touch = |one: &[T], other: &[T]| {
        let (one, other) = (plate(one), plate(other));
        other.0 - one.0 < (one.1 + other.1) / 2.0 + BETWEEN
    };
    let mut starts: Vec<usize> = Vec::new();
    for end in 1..=items.len() {
        let mut start = end - 1;
        while let Some(before) = starts.pop_if(|it| touch(&items[*it..start], &items[start..end])) {
            start = before;
        }
        starts.push(start);
    }
    let ends = starts.iter().skip(1).copied().chain([items.len()]);
    starts.iter().zip(ends).map(|(start, end)| &items[*start..end]).collect()
}

impl<'f> Plot<'_, 'f> {
    fn outages(&self, side: Side) -> &'f [Outage] {
        let Some(own) = self.frame.partition_account() else { return &[] };
        let all = if side == Side::Writes { &own.no_writes } else { &own.no_reads };
        let from = all.partition_point(|it| it.interval.1 <= self.frame.picture.axis.from);
        &all[from..all.partition_point(|it| it.interval.0 < self.frame.end).max(from)]
    }

    /// From left to right within the plot, and no narrower than can be seen.
    fn stretch(&self, (from, to): Interval) -> (f64, f64) {
        let axis = self.frame.picture.axis;
        let left = axis.x_clamped(from).min(axis.x1 - LEAST);
        (left, axis.x_clamped(to).max(left + LEAST))
    }

    /// The stretches of outages; those that touch are one.
    fn stretches(&self, outages: &[Outage]) -> Vec<(f64, f64)> {
        let mut all: Vec<_> = outages.iter().map(|it| self.stretch(it.interval)).collect();
        all.dedup_by(|next, kept| {
            let touches = next.0 <= kept.1;
            kept.1 = if touches { next.1 } else { kept.1 };
            touches
        });
        all
    }

    /// Tints the times without writes, from the top down to the `edge` of the records.
    pub(super) fn shade_outages(&mut self, edge: &[(f64, f64)]) {
        let rect = self.room.rect;
        for (left, right) in self.stretches(self.outages(Side::Writes)) {
            let mut area = part(edge, left, right, rect.bottom());
            area.extend([(right, rect.y), (left, rect.y)]);
            self.frame.picture.push(Class::Outage, Shape::Area(area));
        }
    }

    pub(super) fn draw_marks(&mut self) {
        let own = self.frame.partition_account();
        let (lost, at_risk) = own.map_or((&[][..], &[][..]), |own| (&own.lost, &own.at_risk));
        let truncated = self.truncations();
        // No plate may hide records, so they are all drawn first.
        let [truncated, at_risk, lost] =
            [(&truncated[..], &TRUNCATED), (at_risk, &AT_RISK), (lost, &LOST)]
                .map(|(all, look)| self.draw_records(all, look, None));
        let mut others = self.draw_misread();
        if let Some(own) = own {
            let kinds = [
                (&own.exposed, &EXPOSED),
                (&own.hanging, &HANGING),
                (&own.refused, &REFUSED),
                (&own.timed_out, &TIMED_OUT),
                (&own.reordered, &REORDERED),
                (&own.aborted, &ABORTED),
            ];
            others.extend(kinds.map(|(all, look)| self.draw_records(all, look, None)));
        }
        // The top is meant for outages, but a loss must find a place whatever else there is.
        let (lane, without) = (self.room.rect.y + LANE + PLATE / 2.0, self.room.clone());
        for side in [Side::Writes, Side::Reads] {
            for (left, right) in self.stretches(self.outages(side)) {
                self.room.avoid(&[(left, lane), (right, lane)]);
            }
        }
        // A track has room for few plates, and its outages come before lesser harms.
        let (early, late) = others.split_at(if self.frame.is_track() { 0 } else { others.len() });
        [&lost, &at_risk].into_iter().chain(early).for_each(|it| self.label_records(it));
        self.room.avoid_only(without);
        self.mark_outages(Side::Writes);
        self.mark_outages(Side::Reads);
        late.iter().for_each(|it| self.label_records(it));
        if !self.frame.is_track() {
            largest(&lost.records).and_then(|(records, _)| self.magnify(records));
            self.label_records(&truncated);
        }
        self.keep_names_off_marks();
        self.frame.picture.items.append(&mut self.plates);
    }

    /// A broker's name on lost records would say that it has them.
    fn keep_names_off_marks(&mut self) {
        for item in &self.frame.picture.items {
            match (item.class, &item.shape) {
                (Class::Stem, Shape::Line(stem)) => self.room.avoid(stem),
                (Class::Lost, Shape::Area(outline)) => {
                    let base = outline[outline.len() - 1].1;
                    outline.windows(2).for_each(|it| self.room.avoid(&[it[0], (it[1].0, base)]));
                }
                _ => {}
            }
        }
    }

    /// Draws what the groups that are shown skipped and repeated.
    fn draw_misread(&mut self) -> Vec<Drawn<'f>> {
        let all = self.frame.partition_account().map_or(&[][..], |own| &own.groups);
        let (names, mut drawn) = (self.frame.names, Vec::new());
        for own in all.iter().take(shown(self.frame).len()) {
            let name = (all.len() > 1).then(|| names.group(own.group));
            let kinds = [
                (&own.skipped, &SKIPPED),
                (&own.unwritten, &UNWRITTEN),
                (&own.repeated, &REPEATED),
                (&own.reordered, &REORDERED),
            ];
            drawn.extend(kinds.map(|(all, look)| self.draw_records(all, look, name)));
        }
        drawn
    }

    /// What was cut from the replicas' logs, in the order of time.
    fn truncations(&self) -> Vec<Records> {
        let cuts = self.partition.replicas.iter().flat_map(|replica| &replica.truncations);
        let cuts = cuts.filter(|(.., count)| *count > 0).map(|(time, to, count)| Records {
            count: u64::from(*count),
            offsets: Some((*to, to + i64::from(*count))),
            leader: None,
            written: (*time, *time),
            until: *time,
        });
        let mut cuts: Vec<Records> = cuts.collect();
        order::sort_by_key(&mut cuts, |cut| cut.until);
        // Replicas that drop the same records at about the same time drop them once.
        cuts.dedup_by(|next, kept| {
            next.offsets == kept.offsets && next.until.since(kept.until) <= DELAY
        });
        cuts
    }

    /// Draws those of `all` that are in the window.
    fn draw_records(
        &mut self,
        all: &[Records],
        look: &'static Look,
        group: Option<&'f str>,
    ) -> Drawn<'f> {
        let (axis, end) = (self.frame.picture.axis, self.frame.end);
        let mut drawn = Drawn { look, group, records: Vec::new() };
        let mut within = all.to_vec();
        within.retain(|it| it.until >= axis.from && it.written.0 <= end);
        within.dedup_by(|next, kept| {
            let is_hidden = axis.x_clamped(next.until) - axis.x_clamped(kept.written.0) < LEAST;
            if is_hidden {
                kept.add(next);
            }
            is_hidden
        });
        for records in within {
            let (outline, tip) =
                self.outline(&records, if look.0 == Class::Lost { 0.0 } else { LEAST });
            self.room.avoid(&outline);
            self.room.avoid(&[outline[0], outline[outline.len() - 1]]);
            if look.0 == Class::Lost || !self.frame.is_track() {
                self.room.occupied.take(tip);
            }
            let note = self.note(&records, &drawn);
            self.frame.noted(look.0, Shape::Area(outline), note);
            if look.0 == Class::Lost && records.until <= end {
                let (x, y) = (tip.right() + 6.0, tip.y + tip.height / 2.0);
                self.room.avoid(&[(x - 4.0, y - 4.0), (x + 4.0, y + 4.0)]);
                self.frame.picture.push(Class::Lost, Shape::Glyph(Glyph::Cross, x, y));
            }
            drawn.records.push((records, tip));
        }
        drawn
    }

    /// Records as they grew in a log and stayed there, `least` pixels high or more, and the right
    /// end of that.
    pub(super) fn outline(&mut self, records: &Records, least: f64) -> (Vec<(f64, f64)>, Rect) {
        let (partition, rect) = (self.partition, self.room.rect);
        let committed = partition.high_watermark.at(records.until).unwrap_or(0);
        let (low, high) = records.offsets.unwrap_or((committed, committed));
        let bottom = self.y_of(low).max(rect.y + least);
        let top = self.y_of(high).min(bottom - least);
        let (left, right) = self.stretch((records.written.0, records.until));
        let mut edge = Vec::new();
        if let Some(leader) = records.leader.and_then(|leader| partition.replica(leader)) {
            // The edge never falls: records that this log dropped can be in another.
            let ((key, ends), first) = (log(partition, leader), records.written.0);
            let before = (first, first.max(self.frame.picture.axis.from));
            let reached = self.frame.cache.pyramid(key, ends).extent(ends, before);
            let mut y = self.y_of(reached.map_or(low, |it| it.1)).min(bottom - least);
            edge = self.log_points(leader, records.written, 0.0);
            for point in &mut edge {
                y = y.min(point.1).max(top);
                point.1 = y;
            }
        }
        if records.written.1 <= self.frame.end {
            edge.extend(edge.last().map(|last| (last.0, top)));
        }
        let mut outline = part(&edge, left, right, top);
        let tip = Rect::from_edges(right - LEAST, outline[outline.len() - 1].1, right, bottom);
        outline.extend([(right, bottom), (left, bottom)]);
        (outline, tip)
    }

    fn note(&self, records: &Records, of: &Drawn) -> String {
        let text = of.text(self.frame.words, records.count);
        says(self.frame.words, self.frame.time_text(records.until), text)
    }

    fn label_records(&mut self, drawn: &Drawn) {
        let (words, rect, look) = (self.frame.words, self.room.rect, drawn.look);
        let count = |group: &[(Records, Rect)]| group.iter().map(|it| it.0.count).sum::<u64>();
        let plate = |group: &[(Records, Rect)]| {
            let width = plate_width(&drawn.text(words, count(group)), look.2);
            let middle = (group[0].1.x + group[group.len() - 1].1.right()) / 2.0;
            (middle.min(rect.right() - width / 2.0).max(rect.x + width / 2.0), width)
        };
        for group in groups(&drawn.records, &plate) {
            let text = drawn.text(words, count(group));
            let (width, (records, tip)) = (plate(group).1, *largest(group).unwrap_or(&group[0]));
            let at = |x: f64, y: f64| Rect { x, y, width, height: PLATE };
            let (above, below) = (tip.y - PLATE - 7.0, tip.bottom() + 7.0);
            let (before, after) = (tip.x - width - 3.0, tip.right() + 14.0);
            let beside = tip.y + (tip.height - PLATE) / 2.0;
            let middle = tip.x - width / 2.0;
            // Many records have room for their plate inside.
            let is_high = tip.height >= PLATE + 6.0;
            let wanted = [
                if is_high { at(before, beside) } else { at(middle, above) },
                at(before, above),
                at(after, beside),
                at(after, below),
                at(middle, below),
            ];
            let place = self.room.place(&wanted).or_else(|| self.room.nearest_clear(wanted[0]));
            let Some(place) = place else { continue };
            self.stem(place, tip);
            if look.0 == Class::Lost {
                self.frame.offer_zoom(place, self.frame.window_of(&records), &text);
            }
            let (first, last) = (&group[0].0, &group[group.len() - 1].0);
            let note = match group.len() {
                1 => self.note(first, drawn),
                _ => self.frame.during(&text, first.until, last.until),
            };
            self.plate(place, (look.1, look.2), text, note);
        }
    }

    /// Joins a plate with what it is about.
    pub(super) fn stem(&mut self, plate: Rect, tip: Rect) {
        let nearest = |to: (f64, f64), of: Rect, inset: f64| {
            (to.0.clamp(of.x + inset, of.right() - inset), to.1.clamp(of.y, of.bottom()))
        };
        let from = nearest((tip.x + tip.width / 2.0, tip.y), plate, 2.0);
        self.frame.picture.push(Class::Stem, Shape::Line(vec![from, nearest(from, tip, 2.0)]));
    }

    fn plate(&mut self, place: Rect, (plate, label): (Class, Class), text: String, note: String) {
        let (x, y) = (place.x + place.width / 2.0, place.y + PLATE / 2.0 + 4.0);
        let text = Shape::Text { x, y, anchor: Anchor::Middle, text };
        self.plates.extend([
            Item { class: plate, broker: None, shape: Shape::Rect(place), note: Some(note) },
            Item { class: label, broker: None, shape: text, note: None },
        ]);
    }

    /// What is said of outages, with the clients' names unless all clients had them.
    fn outage_text(&self, side: Side, group: &[Outage]) -> String {
        let (words, names) = (self.frame.words, self.frame.names);
        let time = group.iter().map(|it| it.interval.1.since(it.interval.0).0).sum();
        let (count, length) = (thousands(group.len()), length_label(Micros(time)));
        let text = match (side, group.len()) {
            (Side::Writes, 1) => words.no_writes(&length),
            (Side::Reads, 1) => words.no_reads(&length),
            (Side::Writes, _) => words.no_writes_often(&count, &length),
            (Side::Reads, _) => words.no_reads_often(&count, &length),
        };
        let only = &group[0].only;
        let Some(first) = only.first().filter(|_| group.iter().all(|it| it.only == *only)) else {
            return text;
        };
        let name = if side == Side::Writes { names.producer(*first) } else { names.reader(*first) };
        let name = shortened(name, 11.0, true, 70.0);
        match only.len() {
            1 => says(words, name, text),
            count => says(words, format!("{name} +{}", count - 1), text),
        }
    }

    /// A line from the start of each outage to its end, and on it how long it lasted.
    fn mark_outages(&mut self, side: Side) {
        let rect = self.room.rect;
        let span = |group: &[Outage]| (group[0].interval.0, group[group.len() - 1].interval.1);
        let plate = |group: &[Outage]| {
            let (left, right) = self.stretch(span(group));
            let width = plate_width(&self.outage_text(side, group), Class::WarningLabel);
            let half = width.min(rect.width) / 2.0;
            (((left + right) / 2.0).min(rect.right() - half).max(rect.x + half), 2.0 * half)
        };
        let all = groups(self.outages(side), &plate).into_iter();
        let all: Vec<_> = all.map(|group| (group, plate(group))).collect();
        for (group, (middle, width)) in all {
            let (from, to) = span(group);
            let (left, right) = self.stretch((from, to));
            let at = |x: f64| Rect { x, y: rect.y + LANE, width, height: PLATE };
            let (over, after, before) =
                (at(middle - width / 2.0), at(right + 4.0), at(left - width - 4.0));
            // A plate that is wider than its outage would hide where that begins and ends.
            let wanted = if width + 8.0 <= right - left || group.len() > 1 {
                [over, after, before]
            } else {
                [after, before, over]
            };
            let edges = [at(rect.right() - width), at(rect.x)];
            let place = self.room.place(&wanted).or_else(|| self.room.place(&edges));
            let Some(place) = place else { continue };
            let y = place.y + PLATE / 2.0;
            for (left, right) in self.stretches(group) {
                // An end has a cross stroke, unless the outage goes on beyond the window.
                let end = |x: f64| {
                    let half = if rect.x < x && x < rect.right() { 4.0 } else { 0.0 };
                    [(x, y), (x, y - half), (x, y + half), (x, y)]
                };
                let line = [end(left), end(right)].concat();
                self.room.avoid(&line);
                self.frame.picture.push(Class::OutageLine, Shape::Line(line));
            }
            let text = self.outage_text(side, group);
            let note = self.frame.during(&text, from, to);
            let text = shortened(&text, 11.0, true, width - 6.0);
            self.plate(place, (Class::OutageMark, Class::WarningLabel), text, note);
        }
    }
}
