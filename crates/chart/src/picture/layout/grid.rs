//! The places of the whole cluster's rows and columns.

use super::{EDGE, NARROW, Needs, Step};
use crate::look::{CHIP, CONTROL, LABELS, ROW, ROW_LEAST};
use crate::picture::facts::grid::Grid;
use crate::picture::parts::Part;
use crate::shapes::Rect;

/// The least width of a column, which a word needs, and the greatest.
const COLUMN: (f64, f64) = (46.0, 104.0);
/// The room for the brokers' notes, as far as the columns leave it.
const NOTES: f64 = 180.0;

pub(crate) struct Table {
    /// Which of the grid's mergings are used.
    pub row_merging: usize,
    pub column_merging: usize,
    /// Where the racks begin, where the brokers' names begin, and where those end.
    pub names: [f64; 3],
    pub cells: Rect,
    pub row: f64,
    pub column: f64,
    /// Where the brokers' notes end.
    pub end: f64,
    pub has_menus: bool,
    /// The baselines of its labels.
    pub topics: f64,
    pub heads: f64,
    pub readers: Option<f64>,
    pub in_sync: Option<f64>,
    pub troubles: f64,
    pub harm: f64,
    pub bottom: f64,
}

impl Table {
    pub(super) fn new(needs: &Needs, grid: &Grid, step: Step, (top, width): (f64, f64)) -> Table {
        let name = EDGE + needs.racks(width);
        let names = [EDGE, name, name + if width < NARROW { 66.0 } else { 84.0 }];
        let has_menus = needs.has_controls && width >= NARROW;
        let end = width - EDGE - if has_menus { CONTROL + 4.0 } else { 0.0 };
        let room = end - names[2];
        // A merged column has counts beside its words.
        let fits = |all: &Vec<Vec<_>>| {
            all.len() as f64
                * if all.iter().any(|own| own.len() > 1) { 1.5 } else { 1.0 }
                * COLUMN.0
                <= room
        };
        let column_merging = grid.columns.iter().position(fits).unwrap_or(grid.columns.len() - 1);
        let count = grid.columns[column_merging].len() as f64;
        let partitions: usize = grid.columns[0].iter().map(Vec::len).sum();
        let notes = if width >= NARROW
            && room - NOTES
                >= count * if count as usize == partitions { 1.2 } else { 2.0 } * COLUMN.0
        {
            NOTES
        } else {
            0.0
        };
        let column = ((room - notes) / count).min(COLUMN.1).floor();
        let row = if step.row == ROW { CHIP + 4.0 } else { CHIP };
        let height = row * grid.rows[step.merges].len() as f64;
        let cells = Rect { x: names[2], y: top + 2.0 * LABELS, width: column * count, height };
        let mut y = cells.bottom() - 5.0;
        let mut next = || {
            y += LABELS;
            y
        };
        let (readers, in_sync) =
            (needs.has_groups.then(&mut next), needs.parts.has(Part::Isr).then(&mut next));
        let troubles = next();
        let harm = if step.row == ROW_LEAST { troubles } else { next() + 2.0 };
        Table {
            row_merging: step.merges,
            column_merging,
            names,
            cells,
            row,
            column,
            end,
            has_menus,
            topics: top + LABELS - 6.0,
            heads: cells.y - 5.0,
            readers,
            in_sync,
            troubles,
            harm,
            bottom: harm + 6.0,
        }
    }
}
