//! What if: which change of a setting, of the cluster or of its operation would have helped, found
//! by running the same faults with it; and what it would have cost.
//!
//! [`Advisor`] works in slices: a page can go on with it between two frames. It tries the remedies
//! of the harms' rules and faults, in the order of their `Tier`. Where no single setting helps,
//! it tries the pairs that belong together. `lab` runs and judges each trial.

mod advisor;
mod change;
mod effect;
mod groups;
mod lab;
mod measures;
mod merit;
mod peers;
mod price;
mod proof;
mod racks;
mod remedies;
mod rewrite;
mod settings;
mod shape;
mod summary;
mod upgrade;
mod writer;

pub use advisor::{Advisor, Work};
pub(crate) use change::{Burden, Tier};
pub use change::{Change, Owner};
use highwater_sim::ledger::{DELAY, LimitResult};
pub(crate) use price::GroupPrice;
pub use price::Price;
pub use writer::AdviceWriter;
pub use {
    measures::Measure,
    proof::{ProvedSetting, proved_settings},
};

use highwater_protocol::order;
use highwater_sim::ledger::harms::{Kind, Scorecard, Scorecards};
use std::sync::Arc;

/// A problem in a run, such as lost records or a partition without a leader.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub struct Harm {
    pub kind: Kind,
    /// Whose it is: the index of a producer or consumer in the schedule, or the id of a partition
    /// or a group.
    pub of: u16,
}

impl Harm {
    /// Every harm of a run: those that the verdict states first, then the worst, then by number.
    pub fn all(cards: &Scorecards) -> Vec<Harm> {
        let mut totals = cards.totals.clone();
        order::sort_by_key(&mut totals, |total| !total.is_stated);
        let each = totals.into_iter().flat_map(|total| {
            let kind = total.rank.kind;
            let harmed = cards.cards.iter().filter(move |card| card.amount(kind) > 0);
            harmed.map(move |card| Harm { kind, of: card.index })
        });
        each.collect()
    }

    fn card(self, cards: &Scorecards) -> Option<&Scorecard> {
        cards.get(self.kind.owner(), self.of)
    }

    /// How much there is of it in a run: records, or microseconds.
    pub fn amount(self, cards: &Scorecards) -> u64 {
        match self.kind {
            Kind::Unfinished if cards.throttled > 0 => cards.throttled,
            // Replicas that differ in another partition instead are no gain.
            Kind::Diverged | Kind::Unfinished => cards.amount(self.kind),
            kind => self.card(cards).map_or(0, |card| card.amount(kind)),
        }
    }

    /// How much of it is left after a change, with what the change has turned it into.
    pub fn left(self, before: &Scorecards, after: &Scorecards) -> u64 {
        // A limit that is left undecided hasn't held.
        if self.card(after).is_some_and(|it| it.limit(self.kind, LimitResult::Undecided).is_some())
        {
            return self.amount(before).max(self.amount(after));
        }
        let instead = |cards| {
            self.card(cards).map_or(0, |card| match self.kind {
                Kind::Repeated => card.left_to_repeat,
                Kind::Failed => card.stranded(),
                Kind::Behind | Kind::Lagging => card.outages.delay.records,
                kind => kind.turns_into().map_or(0, |kind| card.amount(kind)),
            })
        };
        let more = instead(after).saturating_sub(instead(before));
        self.amount(after) + if self.kind.is_time() && more <= DELAY.0 { 0 } else { more }
    }

    /// The same as it is stated. A wait that has become another one has its own figure.
    fn stated(self, before: &Scorecards, after: &Scorecards) -> u64 {
        if self.kind.lasts() { self.amount(after) } else { self.left(before, after) }
    }
}

/// How far a change goes with every seed that was tried; the best first. One that does more harm
/// than good doesn't help.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Helps {
    Fully,
    /// With it there is less of it, by a tenth at least.
    Partly,
    Not,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Trial {
    /// What was changed: one thing, or two. A setting of several producers is there for each.
    pub changes: Vec<Change>,
    /// The script with the change, to run or to open.
    pub script: String,
    /// What it came to. `None` if it was cut short: then nothing is known.
    pub after: Option<Arc<Scorecards>>,
    pub helps: Helps,
    /// Whether this run lost or skipped more records with the change, or a later failure may take
    /// more.
    pub weakens_durability: bool,
    pub burden: Burden,
    /// What is worse with it in this run, but not with other seeds and timings.
    accidents: Vec<crate::contrast::Measure>,
}

impl Trial {
    /// How much of the harm it leaves; `None` if that is not known.
    fn left(&self, advice: &Advice) -> Option<u64> {
        Some(advice.harm.left(&advice.before, self.after.as_ref()?))
    }

    /// The figure that advice gives for that.
    pub fn stated(&self, advice: &Advice) -> Option<u64> {
        Some(advice.harm.stated(&advice.before, self.after.as_ref()?))
    }
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Advice {
    pub harm: Harm,
    /// How much of it there is: records, or microseconds.
    pub amount: u64,
    pub before: Arc<Scorecards>,
    /// Single changes, in the order tried, those that weaken durability last.
    pub singles: Vec<Trial>,
    /// Pairs of settings that help more than any single one, in the same order.
    pub pairs: Vec<Trial>,
    /// Whether the limit of runs kept some from being tried.
    pub is_incomplete: bool,
}

impl Advice {
    /// Whether its amount is the records that throttled replicas lack at the end.
    pub fn is_of_throttle(&self) -> bool {
        self.harm.kind == Kind::Unfinished && self.before.throttled > 0
    }

    /// The changes that help fully.
    pub fn remedies(&self) -> impl Iterator<Item = &Trial> {
        self.singles.iter().chain(&self.pairs).filter(|trial| trial.helps == Helps::Fully)
    }

    /// The single changes in the order to list them: those that help first, in the order of their
    /// remedies, and those that weaken durability last.
    pub fn ranked(&self) -> impl Iterator<Item = &Trial> {
        let mut all: Vec<&Trial> = self.singles.iter().collect();
        order::sort_by_key(&mut all, |trial| {
            (trial.weakens_durability, trial.helps == Helps::Not, trial.after.is_none())
        });
        all.into_iter()
    }

    fn is_fixed_by(&self, trial: &Trial) -> bool {
        trial.cures(self) && !trial.weakens_durability && trial.burden != Burden::Timing
    }
}

/// The advice to show, by index, each with the number of others that it stands for. Partitions
/// without a leader are one entry, that of the worst, if the same changes help them as much.
pub fn grouped(all: &[Advice]) -> Vec<(usize, usize)> {
    let results = |advice: &Advice| -> Vec<(Vec<Change>, Helps)> {
        let trials = advice.singles.iter().chain(&advice.pairs);
        trials.map(|trial| (trial.changes.clone(), trial.helps)).collect()
    };
    let mut groups: Vec<(usize, usize)> = Vec::new();
    for (index, advice) in all.iter().enumerate() {
        let is_alike = |(first, _): &&mut (usize, usize)| {
            [advice, &all[*first]].iter().all(|one| one.harm.kind == Kind::Leaderless)
                && results(&all[*first]) == results(advice)
        };
        match groups.iter_mut().find(is_alike) {
            Some((worst, others)) => {
                *others += 1;
                if advice.amount > all[*worst].amount {
                    *worst = index;
                }
            }
            None => groups.push((index, 0)),
        }
    }
    groups
}
