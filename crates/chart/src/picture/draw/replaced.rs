//! The signs on records that have taken the offsets of others: "≠" between the two, and a bracket.

use super::labels::{Line, Side};
use super::pane::Placed;
use super::{Canvas, around};
use crate::look::{CELL, Tone};
use crate::picture::sketch::{Layer, path, rounded};
use crate::scale::clamped;
use crate::svg::Num;

impl Canvas<'_> {
    pub(super) fn replaced(&mut self, placed: &Placed) -> Option<()> {
        let (pane, replaced) = (placed.pane, placed.log.replaced.as_ref()?);
        let rows = |ids: &[_]| Vec::from_iter(ids.iter().filter_map(|id| pane.row_of(*id)));
        let (older, newer) = (rows(&replaced.older), rows(&replaced.newer));
        let (from, to) = placed.extent(&replaced.bracket);
        let middle = from.midpoint(to).round();
        // An outline that the follower has filled again has nothing to differ from.
        let in_sight = older.iter().filter(|index| {
            let row = placed.log.rows.iter().find(|row| pane.row_of(row.broker) == Some(**index));
            row.is_some_and(|row| row.former_end >= replaced.bracket.offsets.end)
        });
        for old in in_sight {
            if let Some(new) = newer.iter().find(|new| new.abs_diff(*old) == 1) {
                let radius = clamped((pane.row - CELL) / 2.0, 8.0, 11.0);
                self.unequal((middle, pane.middle(*old).midpoint(pane.middle(*new))), radius);
                self.take(
                    placed.below(*old.min(new)),
                    middle - radius - 2.0,
                    middle + radius + 2.0,
                );
            }
        }
        let (last, note) = (pane.brokers.len().checked_sub(1)?, &replaced.bracket.note);
        let (band, line) = (pane.band, Line::of(pane, pane.marks));
        if newer.contains(&last)
            && !placed.has_epochs()
            && pane.marks > band.bottom()
            && self.label(note, line, middle, &[Side::Over])
        {
            let y = if pane.has_notes_below {
                band.bottom() - 5.0
            } else {
                pane.middle(last) + CELL / 2.0 + 2.0
            };
            let stem = if pane.numbers.is_none() { band.bottom() + 3.0 } else { y + 4.0 };
            let outline =
                format!("v4H{}v-4M{} {}V{}", Num(to), Num(middle), Num(y + 4.0), Num(stem));
            self.add(Layer::Signs, path("f-thin f-ink", (from, y), &outline));
        } else if !(newer.contains(&0) && self.bracket(placed, &replaced.bracket)) {
            // No bracket reaches these rows, so a sample of their cells stands before the words.
            let note = note.reworded(&|text| format!("■ {text}"));
            [line, Line::of(pane, pane.above)]
                .into_iter()
                .any(|line| self.label(&note, line, middle, &[Side::Near]));
        }
        Some(())
    }

    fn unequal(&mut self, (x, y): (f64, f64), radius: f64) {
        let disk = around(x - radius, y, 2.0 * radius, 2.0 * radius);
        if !self.grounds.iter().any(|ground| ground.overlaps(&disk)) {
            self.add(Layer::Lines, rounded("f-hollow f-bad", disk, radius));
            self.stroke(Tone::Bad, (x - 4.5, y - 2.0), "h9m0 4h-9m2.5 3.5 4-11");
        }
    }
}
