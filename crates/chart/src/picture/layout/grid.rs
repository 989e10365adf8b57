//! The places of the whole cluster's rows and columns.

use super::{EDGE, NARROW, Needs, Step};
use crate::look::{CHIP, CONTROL, LABELS, ROW, ROW_LEAST};
use crate::picture::facts::grid::Grid;
use crate::picture::parts::Part;
use crate::shapes::Rect;

/// The least width of a column, which a word needs; the usual one; and the greatest.
const COLUMN: (f64, f64, f64) = (46.0, 104.0, 260.0);
/// The room for the brokers' notes, as far as the columns leave it, and all that they can use.
const NOTES: (f64, f64) = (180.0, 300.0);
/// The least width of a block.
const BLOCK: f64 = 420.0;

/// The places in its first block. The others are the same, further to the right.
pub(crate) struct Table {
    /// How many rows a block has, and from one block to the next.
    pub block: (usize, f64),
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

/// Into how many blocks the rows may be broken. No partition loses its own column for that.
pub(super) fn blocks_max(needs: &Needs, grid: &Grid, width: f64) -> usize {
    let merging = |blocks| across(needs, grid, width, blocks).2;
    let is_merged = grid.columns[merging(1)].iter().any(|own| own.len() > 1);
    let all = 2..=(width / BLOCK) as usize;
    all.take_while(|blocks| is_merged || merging(*blocks) == merging(1)).count() + 1
}

/// The places of a block's names, the end of its notes, and the finest columns that fit.
fn across(needs: &Needs, grid: &Grid, width: f64, blocks: usize) -> ([f64; 3], f64, usize) {
    let name = EDGE + needs.racks(width);
    let names = [EDGE, name, name + if width < NARROW { 66.0 } else { 84.0 }];
    let menus = if has_menus(needs, width) { CONTROL + 4.0 } else { 0.0 };
    let end = (width / blocks as f64).floor() - EDGE - menus;
    // A merged column has counts beside its words.
    let fits = |all: &Vec<Vec<_>>| {
        let each = if all.iter().any(|own| own.len() > 1) { 1.5 } else { 1.0 } * COLUMN.0;
        all.len() as f64 * each <= end - names[2]
    };
    (names, end, grid.columns.iter().position(fits).unwrap_or(grid.columns.len() - 1))
}

fn has_menus(needs: &Needs, width: f64) -> bool {
    needs.has_controls && width >= NARROW
}

impl Table {
    pub(super) fn new(needs: &Needs, grid: &Grid, step: Step, (top, width): (f64, f64)) -> Table {
        let (names, end, column_merging) = across(needs, grid, width, step.blocks);
        let (room, rows) = (end - names[2], grid.rows[step.merges].len().div_ceil(step.blocks));
        let count = grid.columns[column_merging].len() as f64;
        let partitions: usize = grid.columns[0].iter().map(Vec::len).sum();
        let notes = if width >= NARROW
            && room - NOTES.0
                >= count * if count as usize == partitions { 1.2 } else { 2.0 } * COLUMN.0
        {
            NOTES.0
        } else {
            0.0
        };
        let wide = ((room - NOTES.1) / count).min(COLUMN.2);
        let column = ((room - notes) / count).min(COLUMN.1).max(wide).floor();
        let row = if step.row == ROW { CHIP + 4.0 } else { CHIP };
        let height = row * rows as f64;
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
            block: (rows, (width / step.blocks as f64).floor()),
            row_merging: step.merges,
            column_merging,
            names,
            cells,
            row,
            column,
            end,
            has_menus: has_menus(needs, width),
            topics: top + LABELS - 6.0,
            heads: cells.y - 5.0,
            readers,
            in_sync,
            troubles,
            harm,
            bottom: harm + 6.0,
        }
    }

    /// The places in a block.
    pub(crate) fn of_block(&self, index: usize) -> Table {
        let by = self.block.1 * index as f64;
        let cells = Rect { x: self.cells.x + by, ..self.cells };
        Table { names: self.names.map(|x| x + by), cells, end: self.end + by, ..*self }
    }
}
