//! Where everything goes. A layout depends on the run and the size, and never on the instant, so
//! nothing moves while the run plays. Nothing is scaled: where room is short, things give way.

mod cards;
pub(crate) mod folds;
mod grid;
mod needs;
mod panes;

pub(crate) use cards::{CARD_PADDING, CARD_TITLE, Cards, chip_width};
pub(crate) use grid::Table;
pub(crate) use needs::Needs;
pub(crate) use panes::{Controls, Pane};

use crate::look::{LINE, ROW, ROW_LEAST, ROW_TIGHT};
use cards::Style;

/// Below this width, two logs stand below each other, and a broker's name is its menu.
const NARROW: f64 = 560.0;
/// Keeps outlines off the edge.
const EDGE: f64 = 2.0;

#[derive(Default)]
pub(crate) struct Layout {
    pub width: f64,
    pub height: f64,
    pub caption_lines: usize,
    /// Whether no page lays its buttons over the picture.
    pub stands_alone: bool,
    pub cards: Cards,
    pub panes: Vec<Pane>,
    pub table: Option<Table>,
}

/// How much has given way.
#[derive(Clone, Copy)]
struct Step {
    row: f64,
    cards: Style,
    /// Whether labels above and below a log share their lines.
    is_tight: bool,
    /// How often the grid's rows are merged, or how many replicas are left out.
    merges: usize,
    /// In how many blocks side by side the grid's rows stand.
    blocks: usize,
}

/// From the roomiest to the tightest.
fn steps(needs: &Needs, width: f64) -> Vec<Step> {
    let step = |row, cards, is_tight| Step { row, cards, is_tight, merges: 0, blocks: 1 };
    if let Some(grid) = needs.grid {
        let styles = [
            (ROW, Style::Buttons),
            (ROW_TIGHT, Style::Buttons),
            (ROW_LEAST, Style::Buttons),
            (ROW_LEAST, Style::None),
        ];
        let most = grid::blocks_max(needs, grid, width);
        let each = |merges| {
            (1..=most).flat_map(move |blocks| {
                styles.map(|(row, cards)| Step { merges, blocks, ..step(row, cards, false) })
            })
        };
        // The last merging joins brokers with different fates. Scrolling is better than that.
        let mergings = (grid.rows.len() - usize::from(needs.can_scroll)).max(1);
        return (0..mergings).flat_map(each).collect();
    }
    let first = cards::roomiest(needs, width);
    // A narrow log has its notes below its cells.
    let tight = if width < NARROW { panes::ROW_WITH_NOTE } else { ROW_TIGHT };
    let roomy = if needs.is_figure() && width < NARROW { tight } else { ROW };
    if needs.has_heartbeats {
        return vec![step(roomy, first, false), step(panes::ROW_WITH_NOTE, first, false)];
    }
    if needs.is_presented {
        let rows = [(ROW, false), (panes::ROW_WITH_NOTE, false), (tight, false), (ROW_TIGHT, true)];
        let rows = rows.into_iter().chain([(ROW_LEAST, true)]);
        return rows.map(|(row, is_tight)| step(row, Style::None, is_tight)).collect();
    }
    vec![
        step(roomy, first, false),
        step(panes::ROW_WITH_NOTE, first, false),
        step(tight, first, false),
        step(tight, first, true),
        step(ROW, Style::Buttons, false),
        step(tight, Style::Buttons, false),
        step(tight, Style::Buttons, true),
        step(ROW_TIGHT, Style::Buttons, true),
        step(ROW_TIGHT, Style::None, true),
        step(ROW_LEAST, Style::None, true),
    ]
}

impl Layout {
    /// The roomiest layout that fits. If none does, it is higher, unless it can't scroll: then
    /// replicas are left out.
    pub(crate) fn new(needs: &Needs, (width, height): (f64, f64)) -> Layout {
        let mut all = steps(needs, width);
        let last = all[all.len() - 1];
        if !needs.can_scroll && needs.grid.is_none() {
            all.extend((1..needs.brokers.len()).map(|merges| Step { merges, ..last }));
        }
        let needed = |step: &Step| Layout::at(needs, width, *step, (0.0, 0.0)).height;
        let step = all.iter().find(|step| needed(step) <= height).unwrap_or(&all[all.len() - 1]);
        let used = Layout::at(needs, width, *step, (0.0, height)).height;
        let above = ((height - used).max(0.0) / 2.0).floor();
        Layout {
            height: used.max(height),
            ..Layout::at(needs, width, *step, (above, used + above))
        }
    }

    /// The least height without scrolling, and that at which nothing gives way.
    pub(crate) fn heights(needs: &Needs, width: f64) -> (f64, f64) {
        let all = steps(needs, width);
        let height = |step, most| Layout::at(needs, width, step, (0.0, most)).height;
        (height(all[all.len() - 1], 0.0), height(all[0], f64::MAX))
    }

    /// Leaves `above` free below the caption. Cards get further lines as far as `bottom`.
    fn at(needs: &Needs, width: f64, step: Step, (above, bottom): (f64, f64)) -> Layout {
        let caption_lines = match needs.has_caption {
            true if width < NARROW => 3,
            true => 1 + usize::from(width < 900.0),
            false => 0,
        };
        let top =
            above + EDGE + caption_lines as f64 * LINE + if needs.has_caption { 6.0 } else { 0.0 };
        let (cards, corner) = Cards::new(needs, step.cards, width, (top, bottom - EDGE));
        let stands_alone = needs.has_caption || !needs.can_scroll;
        let mut layout = Layout { width, caption_lines, stands_alone, cards, ..Layout::default() };
        let end = match needs.grid {
            Some(grid) => {
                layout.table.insert(Table::new(needs, grid, step, (corner.1, width))).bottom
            }
            None => {
                let end = |panes: &[Pane]| {
                    panes.iter().fold(0.0, |end, pane| pane.area.bottom().max(end))
                };
                // Beside higher cards, the logs stand in the middle.
                let spare = layout.cards.bottom() - end(&panes::all(needs, step, corner, width));
                layout.panes = panes::all(
                    needs,
                    step,
                    (corner.0, corner.1 + (spare.max(0.0) / 2.0).floor()),
                    width,
                );
                end(&layout.panes)
            }
        };
        layout.cards.align(layout.panes.first().map_or(top, |pane| pane.band.y), end);
        layout.height = end.max(layout.cards.bottom() + EDGE).ceil();
        layout
    }
}
