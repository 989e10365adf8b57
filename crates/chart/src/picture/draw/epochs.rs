//! The brackets of leader epochs, below the cells. Neighbours with the same epochs share them.

use super::cells::GAP;
use super::labels::{Line, Side};
use super::pane::Placed;
use super::{Canvas, around};
use crate::look::CELL;
use crate::picture::content::{Bracket, Row};
use crate::picture::sketch::{Layer, class, path};
use crate::svg::Num;
use highwater_protocol::order;

/// From the cells to the baseline of an epoch's name.
const BELOW: f64 = 12.0;

/// Whether two logs have the same epochs, and differ at most in their length.
fn are_alike(one: &Row, other: &Row) -> bool {
    let same = |(one, other): (&Bracket, &Bracket)| {
        one.offsets.start == other.offsets.start && one.note.wordings == other.note.wordings
    };
    one.epochs.len() == other.epochs.len() && one.epochs.iter().zip(&other.epochs).all(same)
}

impl Placed<'_> {
    /// The line below a row's cells.
    pub(super) fn below(&self, index: usize) -> Line {
        Line::of(self.pane, self.pane.middle(index) + CELL / 2.0 + BELOW)
    }

    pub(super) fn has_epochs(&self) -> bool {
        self.pane.has_epochs && self.log.rows.iter().any(|row| !row.epochs.is_empty())
    }
}

impl Canvas<'_> {
    pub(super) fn epochs(&mut self, placed: &Placed) {
        let Placed { pane, log, folds, .. } = placed;
        let rows = log.rows.iter().filter_map(|row| Some((pane.row_of(row.broker)?, row)));
        let mut rows = Vec::from_iter(rows.filter(|_| pane.has_epochs));
        order::sort_by_key(&mut rows, |own| own.0);
        for alike in rows.chunk_by(|one, next| are_alike(one.1, next.1)) {
            // A row's note can have that place.
            let is_free = |(index, row): &&(usize, &Row)| {
                let width = folds.x(row.end) - pane.left;
                let place = around(pane.left, placed.below(*index).y - 4.0, width, 2.0);
                !self.grounds.iter().any(|ground| ground.overlaps(&place))
            };
            let Some((index, row)) = alike.iter().filter(is_free).max_by_key(|own| own.1.end)
            else {
                continue;
            };
            let line = placed.below(*index);
            for (offset, _) in [&log.high_watermark, &log.last_stable].into_iter().flatten() {
                let x = folds.x(*offset);
                self.take(line, x - GAP - 2.0, x + 2.0);
            }
            row.epochs.iter().for_each(|epoch| self.epoch(epoch, line, placed.extent(epoch)));
        }
    }

    /// A bracket with a gap for its name.
    fn epoch(&mut self, epoch: &Bracket, line: Line, (from, to): (f64, f64)) {
        let within = Line { from: from + 3.0, to: to - 3.0, ..line };
        let gap = match self.label(&epoch.note, within, from.midpoint(to), &[Side::Near]) {
            true => self.taken.pop().map(|(_, left, right)| (left + 5.0, right - 5.0)),
            false => None,
        };
        let (left, right) = gap.unwrap_or((to, to));
        let outline = format!("v5H{}m{} 0H{}v-5", Num(left), Num(right - left), Num(to));
        let class = format!("f-thin {}", class(epoch.note.tone));
        self.add(Layer::Signs, path(&class, (from, line.y - 9.0), &outline));
    }
}
