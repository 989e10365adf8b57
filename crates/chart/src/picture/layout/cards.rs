//! The places of the clients and the controller: cards at the left, or lines of buttons above.

use super::needs::{CardNeeds, Needs};
use super::{EDGE, NARROW};
use crate::look::text::text_width;
use crate::look::{CHIP, CHIP_GAP, LINE, SMALL};
use crate::picture::facts::cast::Role;
use crate::shapes::Rect;

pub(crate) const CARD_PADDING: f64 = 10.0;
/// The height of a card's title.
pub(crate) const CARD_TITLE: f64 = 28.0;
const WIDTH: f64 = 146.0;
/// Between two cards, and from the cards to the logs.
const GAP: f64 = 6.0;
const ARROW: f64 = 30.0;
/// So many cards can each have a line.
const LINES_MAX: usize = 3;

#[derive(Clone, Copy, PartialEq)]
pub(super) enum Style {
    Column,
    /// A line for each, with its notes.
    Lines,
    /// One line for all.
    Buttons,
    None,
}

#[derive(Default)]
pub(crate) struct Cards {
    /// Each with its number of rows of buttons.
    pub column: Vec<(Role, Rect, u8)>,
    pub lines: Vec<(Vec<Role>, Rect)>,
    /// Also those without a place.
    pub all: Vec<Role>,
}

/// With room for a sign, so that nothing moves when a process fails.
pub(crate) fn chip_width(name: &str) -> f64 {
    (text_width(name, SMALL, false) + 18.0).ceil().max(CHIP)
}

/// How many rows of a card these members get.
pub(super) fn chip_rows(names: &[String]) -> u8 {
    let all: f64 = names.iter().map(|name| chip_width(name) + CHIP_GAP).sum();
    1 + u8::from(all - CHIP_GAP > WIDTH - 2.0 * CARD_PADDING)
}

pub(super) fn roomiest(needs: &Needs, width: f64) -> Style {
    let least = if needs.has_controls { 840.0 } else { 620.0 + needs.racks(width) };
    match needs.cards.len() {
        0 => Style::None,
        _ if width >= least && !needs.is_pair(width) => Style::Column,
        ..=LINES_MAX if width < NARROW || needs.has_controls && needs.is_figure() => Style::Lines,
        _ => Style::Buttons,
    }
}

impl Cards {
    /// Also returns the upper left corner of the room that is left.
    pub(super) fn new(
        needs: &Needs,
        style: Style,
        width: f64,
        (top, bottom): (f64, f64),
    ) -> (Cards, (f64, f64)) {
        let all: Vec<Role> = needs.cards.iter().map(|own| own.role).collect();
        let in_line = match style {
            Style::Column => {
                let column = column(&needs.cards, top, bottom);
                return (Cards { column, lines: Vec::new(), all }, (EDGE + WIDTH + ARROW, top));
            }
            Style::None => return (Cards { all, ..Cards::default() }, (EDGE, top)),
            Style::Lines => 1,
            Style::Buttons => usize::MAX,
        };
        let (mut lines, mut y) = (Vec::new(), top);
        for roles in all.chunks(in_line) {
            lines.push((roles.to_vec(), Rect::from_edges(EDGE, y, width - EDGE, y + CHIP)));
            y += CHIP + 3.0;
        }
        (Cards { column: Vec::new(), lines, all }, (EDGE, y))
    }

    pub(super) fn bottom(&self) -> f64 {
        self.column.last().map_or(0.0, |own| own.1.bottom())
    }

    /// Moves the column down to `top`, as far as it then ends above `bottom`.
    pub(super) fn align(&mut self, top: f64, bottom: f64) {
        let Some((_, first, _)) = self.column.first() else { return };
        let down = (top - first.y).min(bottom - EDGE - self.bottom()).max(0.0);
        self.column.iter_mut().for_each(|own| own.1.y += down);
    }
}

/// Each card has a line for notes, and gets more in turn while there is room.
fn column(cards: &[CardNeeds], top: f64, bottom: f64) -> Vec<(Role, Rect, u8)> {
    let least = |own: &CardNeeds| {
        CARD_TITLE
            + f64::from(own.lines.min(1)) * LINE
            + f64::from(own.buttons) * (CHIP + CHIP_GAP)
            + 5.0
    };
    let mut heights: Vec<f64> = cards.iter().map(least).collect();
    let mut spare = bottom - top + GAP - heights.iter().map(|own| own + GAP).sum::<f64>();
    for line in 1..cards.iter().map(|own| own.lines).max().unwrap_or(0) {
        for (own, height) in cards.iter().zip(&mut heights) {
            if own.lines > line && spare >= LINE {
                (*height, spare) = (*height + LINE, spare - LINE);
            }
        }
    }
    let mut y = top;
    let place = |(own, height): (&CardNeeds, f64)| {
        let rect = Rect { x: EDGE, y, width: WIDTH, height };
        y += height + GAP;
        (own.role, rect, own.buttons)
    };
    cards.iter().zip(heights).map(place).collect()
}
