//! The tail of each replica's log. Equal offsets stand below each other.

use super::cells::{Cells, STUB};
use super::draw::Drawer;
use super::layout::{Layout, middle};
use super::note::{Note, Rank};
use super::parts::Part;
use super::scene::Node;
use super::sketch::{Layer, Pen, path};
use crate::palette::slot;
use crate::readout::{ReplicaReadout, groups_at};
use crate::scene::{Anchor, Rect};
use crate::svg::Num;
use crate::topics::ordinary;
use crate::words::says;
use highwater_protocol::{Offset, Time};
use highwater_sim::Process;
use highwater_words::count;
use std::ops::Range;

/// The offsets of a log that stand out.
pub(super) struct Marked {
    lost: Vec<Range<Offset>>,
    /// Acknowledged, and in no other log.
    alone: Vec<Range<Offset>>,
}

impl Marked {
    /// How many records are lost, and how many have one copy.
    pub fn counts(&self) -> [i64; 2] {
        [&self.lost, &self.alone].map(|all| all.iter().map(|it| it.end - it.start).sum())
    }
}

impl Drawer<'_> {
    pub(super) fn replicas(&mut self) {
        let (layout, pen) = (self.layout, Pen::new("f-muted").anchored(Anchor::End));
        let Some((_, first)) = layout.replicas.first() else { return };
        let logs = self.flow.history(self.run).replicas.iter();
        let longest = logs.map(|it| it.log_end_offset.highest()).max().unwrap_or(0);
        let has_ends = self.shows(Part::Details);
        let figure = if has_ends { pen.width(&count(longest.max(10))) } else { 0.0 };
        let records = |log: Rect| Rect { width: log.width - figure - 3.0, ..log };
        let cells = self.cells(records(Layout::log(*first)));
        for (id, rect) in &layout.replicas {
            let replica = self.now.replicas.iter().find(|it| it.broker == *id).cloned();
            let Some(replica) = replica else { continue };
            let (log, marked) = (Layout::log(*rect), self.standing_out(&replica));
            self.log(&replica, records(log), &cells, &marked);
            if has_ends {
                let end = count(replica.log_end_offset.unwrap_or(0));
                self.sketch.text(pen, (log.right(), middle(log) + 4.5), figure, &end);
            }
            self.replica(&replica, *rect, &marked);
            self.target(Node::Log(*id), Rect { width: cells.count as f64 * cells.pitch, ..log });
        }
        if self.shows(Part::HighWatermark) {
            self.high_watermark(&cells);
            self.last_stable(&cells);
        }
        if self.shows(Part::Consumers) && !self.shows(Part::Details) {
            self.group_offset(&cells);
        }
        if let Some(rect) = layout.key {
            self.key(rect, &cells);
        }
    }

    fn log(&mut self, replica: &ReplicaReadout, log: Rect, cells: &Cells, marked: &Marked) {
        let end = replica.log_end_offset.unwrap_or(0);
        // Outside the ISR, a log may have other records than the committed ones.
        let is_in_sync = self.now.isr.contains(&replica.broker);
        let committed = if is_in_sync { self.now.high_watermark } else { replica.high_watermark };
        let has_mark = self.shows(Part::HighWatermark);
        let committed = if has_mark { committed.unwrap_or(0).min(end) } else { end };
        let is_far_behind = cells.skipped > 0 && cells.before(end) - cells.skipped <= STUB;
        let colour = if is_down(replica) { "f-muted".into() } else { colour(replica) };
        let first_shown = if is_far_behind { 0 } else { cells.skipped * cells.unit };
        let aborted = self.flow.decided.hidden(self.now.time, first_shown, true);
        let offset = |place: i64| {
            let cell = match place {
                _ if cells.skipped == 0 || place >= STUB => place + cells.skipped,
                _ if place == STUB - 1 => return None,
                _ if is_far_behind => place + (cells.before(end) - (STUB - 1)).max(0),
                _ => place,
            };
            Some(cell * cells.unit)
        };
        let class = |place: i64| {
            let first = offset(place)?;
            let has = |some: &Range<Offset>| some.start < first + cells.unit && first < some.end;
            Some(match first {
                _ if first >= end => "f-free".to_owned(),
                _ if marked.lost.iter().any(has) => "f-cells f-bad".to_owned(),
                _ if marked.alone.iter().any(has) => "f-cells f-alone".to_owned(),
                _ if aborted.iter().any(has) => "f-cells f-muted f-aborted".to_owned(),
                _ if first < committed => format!("f-cells {colour}"),
                _ => format!("f-cells f-new {colour}"),
            })
        };
        let shown = if is_far_behind { STUB } else { cells.count };
        let classes: Vec<(i64, Option<String>)> = (0..shown).map(|it| (it, class(it))).collect();
        for run in classes.chunk_by(|a, b| a.1 == b.1) {
            let (first, Some(class)) = &run[0] else { continue };
            self.row(class, (cells.x(*first), middle(log)), run.len(), cells, log.height);
        }
        let mut offsets = vec![None; cells.count as usize];
        for (place, class) in &classes {
            let Some((first, class)) =
                offset(*place).filter(|first| *first < end).zip(class.as_ref())
            else {
                continue;
            };
            let cell = Rect { x: cells.x(*place), width: cells.pitch - 2.0, ..log };
            // Beside those of a log that is far behind, the numbers of the first cells would
            // mislead.
            let is_stub = cells.skipped > 0 && *place < STUB && !is_far_behind;
            self.number(
                (replica.broker, first),
                cell,
                class,
                if is_stub { 0 } else { cells.digits.0 },
            );
            offsets[*place as usize] = Some(first);
        }
        self.scene.cells.push((replica.broker, offsets));
        if cells.skipped > 0 {
            let at = (cells.x(STUB - 1) + cells.pitch / 2.0 - 1.0, log.y + 1.0);
            self.sketch.add(Layer::Records, path("f-gap", at, &format!("v{}", Num(log.height))));
        }
        let leader = self.now.replicas.iter().find(|it| Some(it.broker) == self.now.leader);
        let ahead = leader.and_then(|it| it.log_end_offset).max(self.now.high_watermark);
        let behind = ahead.unwrap_or(0) - end;
        if is_far_behind && behind > 0 && replica.band.is_some() {
            let (text, x) = (self.flow.words().behind(&count(behind)), cells.x(STUB) + 6.0);
            self.sketch.text(Pen::new("f-muted"), (x, middle(log) + 4.0), log.right() - x, &text);
        }
    }

    /// Cells side by side are one dashed line.
    fn row(&mut self, class: &str, (x, y): (f64, f64), count: usize, cells: &Cells, height: f64) {
        let gap = if cells.pitch < 10.0 { 1.5 } else { 2.0 };
        let d = format!("M{} {}h{}", Num(x), Num(y), Num(count as f64 * cells.pitch - gap));
        let dashes = format!("{} {}", Num(cells.pitch - gap), Num(gap));
        let look = format!("stroke-width=\"{}\" stroke-dasharray=\"{dashes}\"", Num(height));
        self.sketch.add(Layer::Records, format!("<path class=\"{class}\" d=\"{d}\" {look}/>"));
        // Neither depends on its colour alone.
        if class.ends_with("f-bad") || class.ends_with("f-aborted") {
            // A stroke across a corner leaves the cell in one piece, and its number free.
            let side = (cells.pitch - gap).min(if cells.digits.0 > 0 { 5.0 } else { height });
            let stroke = format!("l{0} -{0}m{1} {0}", Num(side), Num(cells.pitch - side));
            self.sketch.add(
                Layer::Signs,
                path("f-struck", (x, y - height / 2.0 + side), &stroke.repeat(count)),
            );
        } else if class.ends_with("f-alone") && cells.digits.0 == 0 {
            let dots = format!("stroke-dasharray=\"0 {}\"", Num(cells.pitch));
            let d = format!(
                "M{} {}h{}",
                Num(x + (cells.pitch - gap) / 2.0),
                Num(y),
                Num((count - 1) as f64 * cells.pitch + 1.0)
            );
            self.sketch.add(Layer::Signs, format!("<path class=\"f-dots\" d=\"{d}\" {dots}/>"));
        }
    }

    /// Lost records, and acknowledged ones that only this log has.
    fn standing_out(&self, replica: &ReplicaReadout) -> Marked {
        if !self.shows(Part::Lost) {
            return Marked { lost: Vec::new(), alone: Vec::new() };
        }
        let (flow, time, id) = (self.flow, self.now.time, replica.broker);
        let held = |of: &ReplicaReadout| {
            let end = of.log_end_offset.unwrap_or(0);
            let lost = flow.losses.held_by(of.broker, time).into_iter();
            let lost: Vec<_> =
                lost.map(|it| it.start..it.end.min(end)).filter(|it| !it.is_empty()).collect();
            (lost.iter().map(|it| it.start).min().unwrap_or(end), lost)
        };
        let (end, mut lost) = held(replica);
        lost.extend(flow.decided.hidden(time, 0, false).into_iter().filter(|it| it.end <= end));
        let others = self.now.replicas.iter().filter(|other| other.broker != id);
        let Some(copied) = others.map(|other| held(other).0).max() else {
            return Marked { lost, alone: Vec::new() };
        };
        // Records that are copied before a reader could see them would only flicker.
        let earlier = Time(time.0.saturating_sub(self.motion.glimpse().0));
        let seen = flow.history(self.run).replica(id).and_then(|it| it.log_end_offset.at(earlier));
        let (end, committed) = (end.min(seen.unwrap_or(0)), replica.high_watermark.unwrap_or(0));
        let mut alone = Vec::new();
        if let Some(log) = self.probe.log(id, flow.partition).filter(|_| copied < end) {
            for batch in log.since(copied.max(log.start())) {
                let acknowledged = flow.copies.acknowledged(batch, committed, time);
                alone.extend(
                    acknowledged
                        .map(|own| own.start..own.end.min(end))
                        .filter(|own| !own.is_empty()),
                );
            }
        }
        Marked { lost, alone }
    }

    /// A line through the logs of the ISR.
    fn high_watermark(&mut self, cells: &Cells) {
        let offset = self.now.high_watermark.unwrap_or(0);
        let x = cells.x(cells.place(offset)) - 1.0;
        let in_sync = self.layout.replicas.iter().filter(|(id, _)| self.now.isr.contains(id));
        let logs = in_sync.map(|(_, rect)| Layout::log(*rect));
        let mut outline: String = logs
            .map(|log| format!("M{} {}v{}", Num(x), Num(log.y - 1.0), Num(log.height + 3.0)))
            .collect();
        outline.extend(
            self.layout
                .key
                .map(|key| format!("M{} {}v11", Num(key.x + 8.0), Num(key.bottom() - 11.0))),
        );
        self.sketch.add(Layer::Signs, format!("<path class=\"f-mark\" d=\"{outline}\"/>"));
        self.said.push(self.flow.words().committed_said(&count(offset)));
    }

    /// Draws a bracket below the leader's records between two offsets. Returns the leader's log,
    /// and where the bracket begins.
    fn bracket(&mut self, cells: &Cells, offsets: [Offset; 2], class: &str) -> Option<(Rect, f64)> {
        let led = self.layout.replicas.iter().find(|(id, _)| Some(*id) == self.now.leader)?;
        let log = Layout::log(led.1);
        let [left, right] = offsets.map(|it| cells.x(cells.place(it)) - 1.0);
        let outline = format!("v{}h{}", Num(log.height + 4.5), Num(right - left));
        self.sketch.add(Layer::Signs, path(class, (left, log.y - 1.0), &outline));
        Some((log, left))
    }

    /// A bracket below the leader's records that wait for the end of a transaction.
    fn last_stable(&mut self, cells: &Cells) {
        let Some(offset) = self.unstable_from() else { return };
        let end = self.now.high_watermark.unwrap_or(0);
        if self.bracket(cells, [offset, end], "f-sign f-ink").is_some() {
            self.said.push(self.flow.words().stable_said(&count(offset)));
        }
    }

    /// Among chosen parts: a bracket below the leader's records from the first group's committed
    /// offset to its position. Its next member would process them again.
    fn group_offset(&mut self, cells: &Cells) -> Option<()> {
        let groups = groups_at(self.run.history(), self.flow.partition, self.now.time);
        let group = groups.first()?;
        let committed = group.committed_offset?;
        let offsets = [committed, group.position.unwrap_or(0).max(committed)];
        let (log, left) = self.bracket(cells, offsets, "f-sign f-group")?;
        let (pen, text) = (Pen::new("f-group"), self.flow.words().group_offset(&count(committed)));
        let x = left.min(log.right() - pen.width(&text));
        self.sketch.text(pen, (x, log.bottom() + 16.0), log.width, &text);
        Some(())
    }

    /// The key above the logs. It stays in its place: the line jumps too fast for a label.
    fn key(&mut self, rect: Rect, cells: &Cells) {
        let (words, chart, y) = (self.flow.words(), self.names().words, rect.bottom() - 1.0);
        let offset = self.now.high_watermark.unwrap_or(0);
        let mut text = words.committed(&count(offset));
        if ordinary(self.run.history()).count() > 1 {
            text = says(chart, self.name(), words.committed_short(&count(offset)));
        } else if cells.unit > 1 {
            text = words.committed_short(&count(offset));
        }
        if let Some(stable) = self.now.last_stable_offset {
            let both = words.stable(&count(offset), &count(stable));
            text = if ordinary(self.run.history()).count() > 1 {
                says(chart, self.name(), both)
            } else {
                both
            };
        }
        let pen = Pen::new("f-ink").bold(11.5);
        self.sketch.text(pen, (rect.x + 14.0, y), rect.width - 14.0, &text);
        let ends = self.now.replicas.iter().filter_map(|replica| replica.log_end_offset);
        let has_backlog = ends.max().unwrap_or(0) - offset > 2 * self.flow.usual_backlog
            || !self.shows(Part::Details);
        let detail = |text: String| Note::new(Rank::Detail, "f-muted", text);
        let notes = [
            self.now
                .leader
                .is_none()
                .then(|| Note::new(Rank::Harm, "f-bad", chart.no_leader).of(Part::Roles)),
            (cells.unit > 1).then(|| detail(words.unit(&count(cells.unit))).of(Part::Brokers)),
            (cells.unit == 1).then(|| detail(words.log_ends.to_owned())),
            (1..cells.digits.1)
                .contains(&cells.digits.0)
                .then(|| detail(words.last_digits(&count(cells.digits.0)))),
            has_backlog.then(|| detail(words.uncommitted.to_owned()).of(Part::HighWatermark)),
        ];
        let notes: Vec<Note> = notes.into_iter().flatten().collect();
        self.notes_in_line(&notes, (rect.x + 20.0 + pen.width(&text), rect.right() - 8.0), y);
    }
}

pub(super) fn is_down(replica: &ReplicaReadout) -> bool {
    replica.state.is_some_and(|state| state.process == Process::Down)
}

pub(super) fn colour(replica: &ReplicaReadout) -> String {
    format!("r{}", slot(replica.broker))
}
