//! What if: which single change of a setting or of the cluster would have helped, found by running
//! the same schedule with it, from the same seed; and what it would have cost.
//!
//! [`Advisor`] works in slices: a page can go on with it between two frames. The order of what it
//! tries depends on the script alone. Where no single change helps, it tries pairs. A change that
//! helps is tried with further seeds.

mod advisor;
mod blame;
mod candidates;
mod change;
mod delivery;
mod effect;
mod figures;
mod groups;
mod measures;
mod merit;
pub(crate) mod pace;
mod peers;
mod price;
mod racks;
mod records;
mod settings;
mod shape;
mod storage;
mod summary;
mod upgrade;
mod writer;

pub use advisor::{Advisor, Work};
pub use change::{Burden, Change, Owner};
pub use figures::{Figures, GroupFigures, PartitionFigures, ProducerFigures};
#[doc(hidden)]
pub use measures::Measure;
pub use price::{GroupPrice, Price};
pub use writer::AdviceWriter;

pub(crate) use settings::value;

use highwater_protocol::order;
use highwater_sim::ledger::harms::Kind;
use std::cmp::Reverse;

/// A problem in a run, such as lost records or a partition without a leader.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub struct Harm {
    pub kind: HarmKind,
    /// Whose it is: the index of a producer or consumer in the schedule, or the id of a partition
    /// or a group.
    pub of: u16,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum HarmKind {
    /// Records that were acknowledged are gone.
    Lost,
    /// Records are in the log more than once.
    Duplicated,
    /// Records were refused or timed out, or had no response until the run ended.
    Failed,
    /// Writes stopped for a while, or were slow.
    Waited,
    /// A partition had no working leader for a while.
    Leaderless,
    /// Acknowledged records are neither safe nor lost at the end.
    AtRisk,
    /// A consumer got nothing for a while, although there were committed records.
    Unread,
    /// A group went past committed records without processing them.
    Skipped,
    /// A group processed records again.
    Repeated,
    /// A group processed nothing for a while, although there were committed records.
    Idle,
    /// A group's committed offset stood still for a while, because commits failed.
    CommitsStuck,
    /// Records are in the log after a later one.
    Reordered,
    /// Records hang in a transaction, or are visible although it wasn't committed.
    Misdecided,
    /// Inputs of a group are missing from its output.
    Unwritten,
    /// Inputs of a group are in its output more than once.
    WrittenAgain,
    /// A group doesn't keep up.
    #[doc(hidden)]
    Behind,
    /// Acknowledged records were aborted against their application's will.
    #[doc(hidden)]
    Aborted,
    /// Throttled replicas lack records at the end. It is the harm of the first such partition.
    #[doc(hidden)]
    Throttled,
}

impl HarmKind {
    /// Whether it is measured in time, not in records.
    pub fn is_time(self) -> bool {
        use HarmKind::{CommitsStuck, Idle, Leaderless, Unread, Waited};
        matches!(self, Waited | Leaderless | Unread | Idle | CommitsStuck)
    }

    pub fn is_of_group(self) -> bool {
        use HarmKind::{Behind, CommitsStuck, Idle, Repeated, Skipped, Unwritten, WrittenAgain};
        matches!(self, Skipped | Repeated | Idle | CommitsStuck | Unwritten | WrittenAgain | Behind)
    }

    /// The advice against a kind of harm; `None` if no change is known to help.
    fn against(kind: Kind) -> Option<HarmKind> {
        Some(match kind {
            Kind::Lost => HarmKind::Lost,
            Kind::Duplicated => HarmKind::Duplicated,
            Kind::Failed | Kind::ProducerFailed => HarmKind::Failed,
            Kind::Aborted => HarmKind::Aborted,
            Kind::Writes | Kind::Slow => HarmKind::Waited,
            Kind::Leaderless => HarmKind::Leaderless,
            Kind::AtRisk => HarmKind::AtRisk,
            Kind::Reads => HarmKind::Unread,
            Kind::Skipped => HarmKind::Skipped,
            Kind::Repeated | Kind::Loop => HarmKind::Repeated,
            Kind::Idle | Kind::NeverRead | Kind::MemberFailed => HarmKind::Idle,
            Kind::CommitsStuck => HarmKind::CommitsStuck,
            Kind::Reordered | Kind::ProcessedOutOfOrder => HarmKind::Reordered,
            Kind::Exposed | Kind::Hanging => HarmKind::Misdecided,
            Kind::Unwritten => HarmKind::Unwritten,
            Kind::WrittenAgain => HarmKind::WrittenAgain,
            Kind::Behind => HarmKind::Behind,
            Kind::Diverged
            | Kind::Missed
            | Kind::ReadAborted
            | Kind::OffsetWentBack
            | Kind::OffsetBeyondEnd
            | Kind::ReadAndGone
            | Kind::ProcessedAndGone
            | Kind::Unfinished => return None,
        })
    }

    /// Whether it is about what became of records, not about getting them in or out.
    fn is_of_data(self) -> bool {
        !self.is_time()
            && !matches!(self, HarmKind::Failed | HarmKind::Aborted | HarmKind::Throttled)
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
    pub figures: Option<Figures>,
    pub helps: Helps,
    /// Whether this run lost or skipped more records with the change, or a later failure may take
    /// more.
    pub weakens_durability: bool,
    pub burden: Burden,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Advice {
    pub harm: Harm,
    /// How much of it there is: records, or microseconds.
    pub amount: u64,
    pub before: Figures,
    /// Single changes, in the order tried, those that weaken durability last.
    pub singles: Vec<Trial>,
    /// Pairs of them that help fully, in the same order; tried if none of the singles does.
    pub pairs: Vec<Trial>,
    /// Whether the limit of runs kept some from being tried.
    pub is_incomplete: bool,
}

impl Advice {
    /// The changes that help fully: single ones, or pairs if there is no such single one.
    pub fn remedies(&self) -> impl Iterator<Item = &Trial> {
        self.singles.iter().chain(&self.pairs).filter(|trial| trial.helps == Helps::Fully)
    }

    /// The single changes in the order to list them: those that remove most harm first, those that
    /// weaken durability last.
    pub fn ranked(&self) -> impl Iterator<Item = &Trial> {
        let mut all: Vec<&Trial> = self.singles.iter().collect();
        order::sort_by_key(&mut all, |trial| {
            let cures = trial.cures(self);
            let ends = Reverse(if cures { trial.ends(self) } else { 0 });
            let left = trial.figures.as_ref().filter(|_| !cures && trial.helps == Helps::Partly);
            let tenths = left.map(|it| it.left(self.harm, &self.before) * 10 / self.amount.max(1));
            let is_upgrade = trial.changes == [Change::Measure(Measure::Upgrade)];
            let worth = (
                !cures,
                cures && (is_upgrade || trial.burden == Burden::Timing),
                ends,
                trial.helps,
                tenths,
            );
            (trial.weakens_durability, worth, trial.figures.is_none(), trial.size(), trial.burden)
        });
        all.into_iter()
    }

    /// The single change to recommend. It cures the harm, weakens no durability, loses no other
    /// records and doesn't depend on this run's timing. Of several, it ends most other harms, then
    /// has the least burden, then the lowest price in records, then in time without a leader.
    pub fn fix(&self) -> Option<&Trial> {
        let good = |trial: &&Trial| {
            trial.cures(self) && !trial.weakens_durability && trial.burden != Burden::Timing
        };
        let priced = self.singles.iter().filter(good).filter_map(|trial| {
            let price = trial.price(self)?;
            (price.lost == 0).then_some((trial, price))
        });
        let best = priced.min_by_key(|(trial, price)| {
            let repeated = trial.group_price(self).repeated;
            let worth = (Reverse(trial.ends(self)), trial.helps, trial.size(), trial.burden);
            (worth, price.failed + price.duplicated, repeated, price.leaderless)
        });
        best.map(|(trial, _)| trial)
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
            [advice, &all[*first]].iter().all(|it| it.harm.kind == HarmKind::Leaderless)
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
