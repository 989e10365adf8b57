//! The sentences above a finished table: in which failures each column lost records, and whether
//! the limits held.

use crate::cell::Cell;
use crate::design::letter;
use crate::table::Table;
use highwater_explain::message::{self, join};
use highwater_protocol::order;
use highwater_words::count;

/// The result of one column.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
struct Tally {
    lost: usize,
    tried: usize,
    /// The row, if only one has a loss.
    only: Option<usize>,
}

impl Table {
    /// `None` if the column lost nothing, but that proves nothing.
    fn tally(&self, numbers: impl Iterator<Item = usize>) -> Option<Tally> {
        let (mut losses, mut tried, mut is_clear) = (Vec::new(), 0, true);
        for (row, (number, failure)) in numbers.zip(&self.failures).enumerate() {
            match &self.cells[number] {
                Some(Cell::Ran(ran)) => {
                    losses.extend((ran.result.lost > 0).then_some(row));
                    tried += usize::from(!failure.is_none() || ran.result.lost > 0);
                    is_clear &= !ran.is_undecided;
                }
                Some(Cell::DoesNotApply(_)) => {}
                Some(Cell::CannotRun(_)) | None => is_clear = false,
            }
        }
        let (lost, only) = (losses.len(), losses.first().copied().filter(|_| losses.len() == 1));
        // The sentence about a single loss names the failure, and counts nothing.
        let tally = Tally { lost, tried: if only.is_some() { 0 } else { tried }, only };
        (lost > 0 || is_clear && tried > 0).then_some(tally)
    }

    /// The better news, and the worse.
    pub(crate) fn headline(&self) -> [String; 2] {
        let t = highwater_words::sweep(self.lang);
        let numbers = self.reading_order();
        let width = numbers.len() / self.failures.len();
        let mut columns = Vec::from_iter((0..width).map(|column| {
            let own = numbers[column..].iter().copied().step_by(width);
            (self.tally(own), self.short_name(numbers[column]))
        }));
        order::sort_by_key(&mut columns, |(tally, _)| (tally.is_none(), tally.clone()));
        let most = columns.iter().filter_map(|(tally, _)| Some(tally.as_ref()?.lost)).max();
        let (mut good, mut bad, mut losses) = (Vec::new(), Vec::new(), Vec::new());
        for group in columns.chunk_by(|one, next| one.0 == next.0) {
            let names = &self.listed(group.iter().map(|(_, name)| name.clone()).collect());
            let Some(Tally { lost, tried, only }) = group[0].0 else {
                good.push(t.unclear(names));
                continue;
            };
            let (lost_in, tried) = (&count(lost), &count(tried));
            match only.map(|row| self.failures[row].name(self.lang)) {
                Some(name) if most == Some(1) => bad.push(t.lost_in_one(names, name)),
                Some(name) => good.push(t.lost_in_one(names, name)),
                None if lost == 0 => good.push(t.lost_nothing(names, tried)),
                None if losses.is_empty() => losses.push(t.lost_in(names, lost_in, tried)),
                None => losses.push(t.lost_in_more(names, lost_in, tried)),
            }
        }
        if !losses.is_empty() {
            bad.push(losses.join(t.between) + message::texts(self.lang).full_stop);
        }
        let limited = self.ran().filter(|ran| ran.tried.limits > 0);
        match (
            limited.clone().filter(|it| !it.tried.failed_limits.is_empty()).count(),
            limited.count(),
        ) {
            (0, 1..) if self.untested().is_none() => {
                let designs = (0..self.sweep.designs.len()).filter(|it| self.has_limits(*it));
                good.push(t.limits_hold(&self.listed(designs.map(letter).collect())));
            }
            (0, _) => {}
            (failed, all) => bad.push(t.limits_fail(&count(failed), &count(all))),
        }
        [good, bad].map(|all| all.into_iter().reduce(|a, b| join(&a, &b)).unwrap_or_default())
    }
}
