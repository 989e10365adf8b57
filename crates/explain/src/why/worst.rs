//! The harm that a subject is a part of, and the subject that shows a harm best.

use std::cmp::Reverse;

use highwater_protocol::group::GroupId;
use highwater_sim::ledger::harms::{Figure, Impact, Kind, Owner, Rank};

use super::{Harmed, Subject, What, Why};

/// How bad a subject is, the worst last.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub struct Harm(Option<Reverse<Rank>>, u64);

impl Subject {
    /// The harms that it can be a part of. If there are any, trials choose the faults to name.
    pub fn harms(&self) -> Vec<Kind> {
        self.share().0
    }

    /// Those harms, and its records or microseconds.
    pub(crate) fn share(&self) -> (Vec<Kind>, u64) {
        let length = self.length().0;
        let (kinds, amount): (&[Kind], u64) = match self.what {
            What::Refused { records, .. } => (&[Kind::Failed, Kind::Writes], records),
            What::Late { longest, .. } => (&[Kind::Writes, Kind::Slow], longest.0),
            What::Pending { .. } => (&[Kind::Writes, Kind::Slow], length),
            What::ConsumerFailed { .. } => (&[Kind::MemberFailed], 1),
            What::Harm(Harmed { kind: Kind::Repeated, amount, .. }) => {
                (&[Kind::Repeated, Kind::Loop], amount)
            }
            What::Harm(Harmed { kind, amount, .. }) => (&[kind], amount),
            _ => (&[], 0),
        };
        (kinds.to_vec(), amount)
    }
}

impl<'a> Why<'a> {
    /// The worst harm of a run, in the verdict's order. If two are equally bad, the earlier one.
    pub fn worst(&self) -> Option<&'a Subject> {
        self.greatest(|subject| self.harm(subject))
    }

    /// What explains the first harm of line one best.
    pub fn first_subject(&self) -> Option<&'a Subject> {
        self.subject_of(&self.assessment().stated().next()?.impact)
    }

    pub fn subject_of(&self, impact: &Impact) -> Option<&'a Subject> {
        self.greatest(|subject| {
            let client = subject.what.client();
            let is_its = match (&impact.figure, &subject.what) {
                (_, What::Truncated { removed, .. } | What::PowerLost { removed, .. }) => {
                    return (impact.kind == Kind::ReadAndGone).then_some((true, (*removed).into()));
                }
                (_, what) if impact.kind.owner() == Owner::Group && !impact.kind.is_of_output() => {
                    what.group().or_else(|| self.group_of(client?)) == Some(GroupId(impact.of))
                }
                (Figure::Outages { .. } | Figure::Slowed { .. } | Figure::Limit(_), _)
                    if impact.kind.owner() == Owner::Producer =>
                {
                    client == Some(self.run.producer_node(impact.of.into()))
                }
                (Figure::StoppedSince { since, .. }, what) => {
                    subject.interval().1 >= *since && !matches!(what, What::Late { .. })
                }
                _ => true,
            };
            let has_kind = subject.harms().contains(&impact.kind);
            has_kind.then_some((is_its, self.harm(subject)?.1))
        })
    }

    pub fn harm(&self, subject: &Subject) -> Option<Harm> {
        let (kinds, amount) = subject.share();
        let rank = self
            .assessment()
            .harms
            .ranked
            .iter()
            .map(|(rank, _)| rank)
            .find(|rank| kinds.contains(&rank.kind));
        let is_internal = subject.partition.is_some_and(|id| self.run.history().is_internal(id));
        (!kinds.is_empty() && !is_internal).then_some(Harm(rank.copied().map(Reverse), amount))
    }

    /// The earliest of the subjects with the highest measure.
    fn greatest<T: Ord + Copy>(
        &self,
        measure: impl Fn(&Subject) -> Option<T>,
    ) -> Option<&'a Subject> {
        let measured =
            self.subjects().iter().rev().filter_map(|subject| Some((measure(subject)?, subject)));
        measured.max_by_key(|(measure, _)| *measure).map(|(_, subject)| subject)
    }
}

impl Harm {
    pub fn kind(self) -> Option<Kind> {
        self.0.map(|Reverse(rank)| rank.kind)
    }
}
