//! Each follower's own path to its leader, and what travels along it. A path runs from tip to tip
//! where no row has cells, and a farther row's path lies farther out.

use super::messages::{Point, Token, parcel};
use super::pane::Placed;
use super::{Canvas, around};
use crate::look::{CELL, LARGE, SMALL, Tone};
use crate::picture::Motion;
use crate::picture::content::{Log, Source};
use crate::picture::layout::Pane;
use crate::picture::layout::folds::{Folds, labels};
use crate::picture::rendered::Party;
use crate::picture::sketch::{Layer, Pen, class, path, rounded};
use crate::picture::trips::{Kind, Trip};
use crate::shapes::Anchor;
use crate::svg::Num;
use highwater_protocol::{NodeId, order};
use highwater_words::count;
use std::ops::RangeInclusive;

/// From the longest log to the room of the nearest path.
const CLEAR: f64 = 4.0;
const RADIUS: f64 = 10.0;

pub(super) struct Path {
    pub follower: NodeId,
    pub source: Source,
    /// The rows at its ends, and those between them.
    pub rows: RangeInclusive<usize>,
    /// The tips of the two logs.
    from: Point,
    to: Point,
    /// Where it passes from row to row.
    pub x: f64,
}

/// Also the path of a copy that is still under way from a leader that has failed.
pub(super) fn all(pane: &Pane, log: &Log, folds: &Folds, trips: &[Trip]) -> Vec<Path> {
    let tip = |id: NodeId| {
        let (row, index) = (log.rows.iter().find(|row| row.broker == id)?, pane.row_of(id)?);
        Some((index, (folds.x(row.former_end) + 1.0, pane.middle(index))))
    };
    let path = |follower: NodeId, source: Option<Source>| {
        let late = trips.iter().find_map(|trip| match (trip.kind, trip.from) {
            (Kind::Copy | Kind::EndEpoch(_), Party::Broker(broker))
                if trip.to == Party::Broker(follower) =>
            {
                Some(Source { broker, is_cut: false, is_asked: false })
            }
            _ => None,
        });
        let source = source.or(late).filter(|_| pane.path_pitch > 0.0)?;
        let ((one, from), (other, to)) = (tip(source.broker)?, tip(follower)?);
        Some(Path { follower, source, rows: one.min(other)..=one.max(other), from, to, x: 0.0 })
    };
    let mut all = Vec::from_iter(log.rows.iter().filter_map(|row| path(row.broker, row.source)));
    order::sort_by_key(&mut all, |path| path.rows.end() - path.rows.start());
    let tips = log.rows.iter().filter_map(|row| tip(row.broker));
    let passed = tips.filter(|(index, _)| all.iter().any(|path| path.rows.contains(index)));
    let nearest = passed.fold(0.0, |x, (_, tip)| tip.0.max(x)) + CLEAR + pane.path_pitch / 2.0;
    for index in 0..all.len() {
        let own = all[index].rows.clone();
        let beside = all[..index]
            .iter()
            .filter(|other| other.rows.start() < own.end() && own.start() < other.rows.end());
        all[index].x = beside.fold(nearest, |x, other| x.max(other.x + pane.path_pitch));
    }
    all
}

impl Path {
    /// 1 if the follower's row is below the leader's, and else -1.
    fn down(&self) -> f64 {
        (self.to.1 - self.from.1).signum()
    }

    /// From the leader's tip on.
    fn outline(&self) -> String {
        let radius = RADIUS.min(self.x - self.from.0.max(self.to.0));
        let [across, down] = [radius, radius * self.down()].map(Num);
        let (turn, end) = (Num(self.x - radius), Num(self.to.1 - down.0));
        format!(
            "H{turn}q{across} 0 {across} {down}V{end}q0 {down} -{across} {down}H{}",
            Num(self.to.0)
        )
    }
}

impl Canvas<'_> {
    pub(super) fn paths(&mut self, placed: &Placed, trips: &[Trip]) {
        // Without its motion, a message would only flash.
        let shows_messages = !self.is_still || *placed.instant.motion == Motion::Paused;
        for own in &placed.paths {
            let ends = (Party::Broker(own.source.broker), Party::Broker(own.follower));
            let copy = trips.iter().find(|it| (it.from, it.to) == ends && !it.kind.is_request());
            let asks_epoch = |it: &Trip| matches!(it.kind, Kind::AskEpoch(_)) && it.from == ends.1;
            let is_asked = (own.source.is_asked || trips.iter().any(asks_epoch)) && shows_messages;
            let (tone, look) = match () {
                _ if own.source.is_cut => (Tone::Bad, " f-cut"),
                _ if is_asked => (Tone::Accent, " f-trail"),
                _ if copy.is_some() && shows_messages => (Tone::Accent, ""),
                _ => (Tone::Accent, " f-idle"),
            };
            let sign = format!("f-sign {}", class(tone));
            self.add(
                Layer::Arrows,
                path(&format!("f-path {sign}{look}"), own.from, &own.outline()),
            );
            let head = if is_asked { own.from } else { own.to };
            self.add(Layer::Arrows, path(&sign, head, "m6-4-6 4 6 4"));
            if own.source.is_cut {
                // Between narrow rows, the sign would meet a note.
                let before = if placed.pane.has_notes_below { 6.0 } else { placed.pane.row / 2.0 };
                self.link(placed.instant, ends, (own.x, own.to.1 - before * own.down()), true);
            }
        }
    }

    /// A message between replicas. One that would cover a note below the cells is left out.
    pub(super) fn on_path(&self, placed: &Placed, trip: &Trip) -> Option<Token> {
        let ends = if trip.kind.is_request() { (trip.to, trip.from) } else { (trip.from, trip.to) };
        let own = placed
            .paths
            .iter()
            .find(|own| (Party::Broker(own.source.broker), Party::Broker(own.follower)) == ends)?;
        let width = (placed.pane.path_pitch - 2.0).min(CELL + 1.0);
        // The paths to both sides of a leader meet in its row.
        let (near, corner) = ((own.x, own.from.1 + 16.0 * own.down()), (own.x, own.to.1));
        let (way, markup) = match trip.kind {
            Kind::Copy => {
                (vec![near, corner, (own.to.0 + width / 2.0, own.to.1)], copy(trip, width))
            }
            Kind::AskEpoch(_) => (vec![corner, near], pill("?", width)),
            Kind::EndEpoch(_) => (vec![near, corner], pill(&count(trip.offsets.end), width)),
            _ if own.source.is_asked => {
                (vec![corner, near], pill(&format!("{} ?", count(trip.offsets.start)), width))
            }
            _ => return None,
        };
        let token = Token { trip: trip.clone(), way, markup };
        let (x, y) = token.place(placed.instant.now.time);
        let place = around(x - width / 2.0, y, width, width);
        (!self.grounds.iter().any(|ground| ground.overlaps(&place))).then_some(token)
    }
}

/// A cell with the offsets of its records, or else with their number.
fn copy(trip: &Trip, width: f64) -> String {
    let ([whole, short], counted) = (labels(&trip.offsets), format!("+{}", count(trip.count())));
    let short = if trip.count() == 1 { short } else { counted };
    let mut texts = [(whole.clone(), LARGE), (whole, SMALL), (short, SMALL)].into_iter();
    let fits = |(text, size): &(String, f64)| {
        Pen { size: *size, ..Pen::new("") }.width(text) <= width - 4.0
    };
    let label = texts.find(fits).unwrap_or((String::new(), SMALL));
    parcel(around(-width / 2.0, 0.0, width, width), label)
}

/// A message without records. Of a text that doesn't fit, only a question mark stays.
fn pill(text: &str, width: f64) -> String {
    let pen = Pen::new("f-accent").bold(SMALL).anchored(Anchor::Middle);
    let short = if text.ends_with('?') { "?" } else { "" };
    let text = if pen.width(text) <= width - 4.0 { text } else { short };
    rounded("f-hollow f-accent", around(-width / 2.0, 0.0, width, 20.0), 10.0)
        + &pen.write((0.0, 4.5), text)
}
