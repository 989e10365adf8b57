//! The cells and stacks of one log.

use super::{Canvas, around};
use crate::look::{CELL, COLUMN, LARGE, SMALL, Tone};
use crate::picture::content::{Instant, Row, State};
use crate::picture::layout::folds::{Folds, labels};
use crate::picture::sketch::{Layer, Pen, path, rounded};
use crate::shapes::Rect;
use crate::svg::Num;
use crate::terms::Term;
use highwater_protocol::Offset;
use std::ops::Range;

/// Between two cells.
pub(super) const GAP: f64 = COLUMN - CELL;
/// The edges of the records below the top of a stack.
const EDGES: f64 = 7.0;

/// The classes of a cell, and of its text.
pub(super) fn look(state: State) -> (&'static str, &'static str) {
    match state {
        State::Committed => ("f-solid f-accent", "f-on"),
        State::Uncommitted => ("f-solid f-pale", "f-ink"),
        State::Alone | State::Duplicate | State::OutOfOrder | State::Open => {
            ("f-solid f-alert", "f-on-alert")
        }
        State::Lost => ("f-solid f-bad", "f-on"),
        State::Newer => ("f-solid f-ink", "f-on"),
        State::Down => ("f-solid f-grey", "f-muted"),
        State::Deleted => ("f-hollow f-dashed f-muted", "f-muted"),
        State::Truncated => ("f-hollow f-dashed f-warn", "f-warn"),
        State::Wrong => ("f-hollow f-bad", "f-bad"),
        State::Repeated => ("f-solid f-group", "f-on"),
        State::Skipped => ("f-hollow f-dashed f-group", "f-group"),
        State::Aborted => ("f-hollow f-muted", "f-muted"),
        State::CommitMarker | State::AbortMarker => ("f-hollow f-ink", "f-ink"),
    }
}

fn term(state: State) -> Term {
    match state {
        State::Committed | State::Down | State::Wrong => Term::Record,
        State::Uncommitted => Term::Uncommitted,
        State::Alone => Term::OneCopy,
        State::Lost => Term::Lost,
        State::Newer => Term::Diverged,
        State::Deleted => Term::Retention,
        State::Truncated => Term::Truncation,
        State::Duplicate | State::OutOfOrder => Term::Retry,
        State::Repeated => Term::Repeated,
        State::Skipped => Term::Skipped,
        State::Open | State::Aborted | State::CommitMarker | State::AbortMarker => {
            Term::Transaction
        }
    }
}

fn frame(state: State) -> Option<&'static str> {
    match state {
        State::Duplicate => Some("f-frame f-warn"),
        State::Repeated => Some("f-frame f-group"),
        State::Open => Some("f-frame f-dashed f-warn"),
        _ => None,
    }
}

/// What a cell or a stack reads, if that fits into `room`, and in which size.
fn label(offsets: &Range<Offset>, room: f64) -> Option<(String, f64)> {
    let [whole, short] = labels(offsets);
    let mut all = [(whole.clone(), LARGE), (whole, SMALL), (short, SMALL)].into_iter();
    all.find(|(text, size)| Pen { size: *size, ..Pen::new("") }.width(text) <= room - 3.0)
}

impl Canvas<'_> {
    /// Returns the right edge and the last offset of each cell.
    pub(super) fn cells(
        &mut self,
        instant: &Instant,
        row: &Row,
        folds: &Folds,
        y: f64,
    ) -> Vec<(f64, Offset)> {
        let mut all = Vec::new();
        for (offsets, left, _) in folds.columns().filter(|own| own.0.start < row.end) {
            // Only where there is no room for a break does a log end within a column.
            let offsets = offsets.start..offsets.end.min(row.end);
            let covering = row
                .spans
                .iter()
                .rfind(|own| own.0.start <= offsets.start && offsets.end <= own.0.end);
            let state = covering.map_or(State::Committed, |own| own.1);
            let rect = around(left, y, folds.x(offsets.end) - left - GAP, CELL);
            self.cell(instant, &offsets, state, rect);
            all.push((state, rect, offsets.end - 1));
        }
        for (offsets, ..) in folds.columns() {
            let gone = offsets.start.max(row.end)..offsets.end.min(row.former_end);
            let (left, right) = (folds.x(gone.start), folds.x(gone.end) - GAP);
            if left < right {
                self.cell(instant, &gone, State::Truncated, around(left, y, right - left, CELL));
            }
        }
        for alike in all.chunk_by(|one, next| one.0 == next.0) {
            let (left, right) =
                (alike[0].1.x - GAP / 2.0, alike[alike.len() - 1].1.right() + GAP / 2.0);
            if let Some(class) = frame(alike[0].0) {
                self.add(
                    Layer::Signs,
                    rounded(class, around(left, y, right - left, CELL + 5.0), 6.0),
                );
            }
        }
        all.into_iter().map(|(_, rect, last)| (rect.right() + GAP, last)).collect()
    }

    fn cell(&mut self, instant: &Instant, offsets: &Range<Offset>, state: State, mut rect: Rect) {
        let ((fill, ink), x, y) = (look(state), rect.x, super::middle(rect));
        self.drawing.scene.terms.push((term(state), rect));
        if matches!(state, State::CommitMarker | State::AbortMarker) {
            self.add(Layer::Records, rounded(fill, around(x + 2.0, y, 25.0, 25.0), 13.0));
            let sign = if state == State::CommitMarker { "l4 4 7-8" } else { "m1-4.5 9 9m0-9-9 9" };
            return self.stroke(Tone::Ink, (x + 9.0, y), sign);
        }
        if offsets.end - offsets.start > 1 && !matches!(state, State::Deleted | State::Truncated) {
            let colour = fill.rsplit(' ').next().unwrap_or_default();
            self.add(
                Layer::Records,
                path(&format!("f-frame {colour}"), (x + 1.0, y - 10.0), "v20m3.5 2v-24"),
            );
            (rect.x, rect.width) = (x + EDGES, rect.width - EDGES);
        }
        self.add(Layer::Records, rounded(fill, rect, 5.0));
        if matches!(state, State::Aborted | State::Truncated) {
            let tone = if state == State::Aborted { Tone::Muted } else { Tone::Warn };
            let strokes = format!("l6-6M{} {}l-6 6", Num(rect.right() - 2.0), Num(rect.y + 2.0));
            self.stroke(tone, (rect.x + 2.0, rect.bottom() - 2.0), &strokes);
        }
        let is_named = state == State::Deleted
            && self.centred(Pen::new(ink), &instant.words().deleted_wordings(), rect).is_some();
        if let Some((text, size)) = label(offsets, rect.width).filter(|_| !is_named) {
            self.centred(Pen { size, ..Pen::new(ink) }, &[text], rect);
        }
    }
}
