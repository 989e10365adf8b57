//! When a log has lines, without keeping their times one by one.

use crate::time::{Millis, SECOND};
use std::collections::BTreeMap;

/// A shorter time between two lines is no silence.
const SILENCE: Millis = SECOND;

/// Stretches of time with lines in them. There is at least one.
#[derive(Clone, Debug)]
pub(crate) struct Activity {
    /// The ends by the starts. They can overlap until [`Activity::joined`].
    earlier: BTreeMap<Millis, Millis>,
    open: (Millis, Millis),
}

impl Activity {
    pub(crate) fn at(time: Millis) -> Activity {
        Activity { earlier: BTreeMap::new(), open: (time, time) }
    }

    pub(crate) fn note(&mut self, time: Millis) {
        let (from, to) = self.open;
        if (from..=to + SILENCE).contains(&time) {
            self.open.1 = to.max(time);
        } else {
            self.earlier.entry(from).and_modify(|end| *end = to.max(*end)).or_insert(to);
            self.open = (time, time);
        }
    }

    pub(crate) fn stretches(&self) -> impl Iterator<Item = (Millis, Millis)> {
        self.earlier.iter().map(|(from, to)| (*from, *to)).chain([self.open])
    }

    /// `None` if `moved` leaves nothing.
    pub(crate) fn moved(&self, moved: impl Fn(Millis) -> Option<Millis>) -> Option<Activity> {
        let all = self.stretches().filter_map(|(from, to)| moved(from).zip(moved(to)));
        let mut earlier: BTreeMap<Millis, Millis> = all.collect();
        Some(Activity { open: earlier.pop_last()?, earlier })
    }

    pub(crate) fn last(&self) -> Millis {
        self.stretches().map(|(_, to)| to).max().unwrap_or(self.open.1)
    }

    /// Stretches in order and apart.
    pub(crate) fn joined(mut stretches: Vec<(Millis, Millis)>) -> Vec<(Millis, Millis)> {
        stretches.sort_unstable();
        stretches.dedup_by(|next, kept| {
            let touches = next.0 <= kept.1 + SILENCE;
            kept.1 = if touches { kept.1.max(next.1) } else { kept.1 };
            touches
        });
        stretches
    }
}
