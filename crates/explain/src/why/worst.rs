//! The harm that a subject is a part of, and the subject that shows a harm best.

use std::cmp::Reverse;

use highwater_sim::ledger::harms::{Kind, Rank};

use super::{Subject, What, Why};
use crate::Headline;

/// How bad a subject is, the worst last.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub struct Harm(Option<Reverse<Rank>>, u64);

impl Subject {
    /// The harms that it can be a part of. If there are any, trials choose the faults to name.
    #[doc(hidden)]
    pub fn harms(&self) -> Vec<Kind> {
        self.share().0
    }

    /// Those harms, and its records or microseconds.
    pub(crate) fn share(&self) -> (Vec<Kind>, u64) {
        let length = self.length().0;
        let (kinds, amount): (&[Kind], u64) = match self.what {
            What::Lost { count, .. } => (&[Kind::Lost], count),
            What::AtRisk { count, .. } => (&[Kind::AtRisk], count),
            What::Duplicated { count, .. } => (&[Kind::Duplicated], count),
            What::Diverged { .. } => (&[Kind::Diverged], 1),
            What::Missed { records, .. } => (&[Kind::Missed], records),
            What::Refused { records, .. } => (&[Kind::Failed, Kind::Writes], records),
            What::Late { longest, .. } => (&[Kind::Writes, Kind::Slow], longest.0),
            What::Pending { .. } => (&[Kind::Writes, Kind::Slow], length),
            What::ReadsStopped { .. } => (&[Kind::Reads], length),
            What::Unavailable => (&[Kind::Leaderless], length),
            What::ConsumerFailed { .. } => (&[Kind::MemberFailed], 1),
            What::Skipped { records, .. } => (&[Kind::Skipped], records),
            What::Repeated { records, .. } => (&[Kind::Repeated, Kind::Loop], records),
            What::ProcessedAndGone { offsets: (first, end), .. } => {
                (&[Kind::ProcessedAndGone], first.abs_diff(end))
            }
            What::GroupStopped { idle, .. } => (&[Kind::Idle], idle.0),
            What::GroupNeverRead { .. } => (&[Kind::NeverRead], length),
            What::GroupBehind { records, .. } => (&[Kind::Behind], records),
            What::CommitsStuck { .. } => (&[Kind::CommitsStuck], length),
            What::OffsetWentBack { from, to, .. } => {
                (&[Kind::OffsetWentBack], from.abs_diff(to.unwrap_or(0)))
            }
            What::OffsetBeyondEnd { committed, end, .. } => {
                (&[Kind::OffsetBeyondEnd], committed.abs_diff(end))
            }
            What::Delivery { kind, records, .. } => (&[kind], records),
            _ => (&[], 0),
        };
        (kinds.to_vec(), amount)
    }
}

impl Why<'_> {
    /// The worst harm of a run, in the verdict's order. If two are equally bad, the earlier one.
    pub fn worst(&self) -> Option<&Subject> {
        self.greatest(|subject| self.harm(subject))
    }

    /// What explains a statement of the verdict best; `None` if it is about no harm.
    pub fn about(&self, statement: &Headline) -> Option<&Subject> {
        let kind = statement.kind()?;
        self.greatest(|subject| {
            let client = subject.what.client();
            let is_its = match (statement, &subject.what) {
                (
                    Headline::ReadAndGone(_),
                    What::Truncated { removed, .. } | What::PowerLost { removed, .. },
                ) => return Some((true, u64::from(*removed))),
                (Headline::Group(own), what) => {
                    what.group().or_else(|| self.group_of(client?)) == Some(own.group)
                }
                (Headline::WriteOutage(outage), _) => {
                    client == Some(self.run.producer_node(outage.client))
                }
                (Headline::WritesStopped { since, .. }, what) => {
                    subject.interval().1 >= *since && !matches!(what, What::Late { .. })
                }
                _ => true,
            };
            Some((is_its, self.harm(subject)?.1)).filter(|_| subject.harms().contains(&kind))
        })
    }

    pub fn harm(&self, subject: &Subject) -> Option<Harm> {
        let (kinds, amount) = subject.share();
        let rank =
            self.reading.harms.iter().map(|(rank, _)| rank).find(|rank| kinds.contains(&rank.1));
        let is_internal = subject.partition.is_some_and(|id| self.run.history().is_internal(id));
        (!kinds.is_empty() && !is_internal).then_some(Harm(rank.copied().map(Reverse), amount))
    }

    /// The earliest of the subjects with the highest measure.
    fn greatest<T: Ord + Copy>(&self, measure: impl Fn(&Subject) -> Option<T>) -> Option<&Subject> {
        let measured =
            self.subjects().iter().rev().filter_map(|subject| Some((measure(subject)?, subject)));
        measured.max_by_key(|(measure, _)| *measure).map(|(_, subject)| subject)
    }
}

impl Harm {
    #[doc(hidden)]
    pub fn kind(self) -> Option<Kind> {
        self.0.map(|Reverse(rank)| rank.1)
    }
}
