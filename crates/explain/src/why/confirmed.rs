//! An explanation of a harm names only the faults that trials have confirmed.

use std::sync::Arc;

use highwater_protocol::{Time, order};
use highwater_sim::ledger::Interval;

use super::{Because, Explanation, Fault, Reason, Subject, Unclean, Why};
use crate::causes::{Causes, Faults, Piece};

/// Maximum number of a roll's last steps to name.
const IN_TURN_MAX: usize = 2;

impl Why<'_> {
    /// When a subject's part of a harm was, as the ledger counts that.
    fn span(&self, subject: &Subject) -> Interval {
        let runs = self.records(subject).map(|records| records.runs());
        let produced =
            runs.and_then(|runs| Some((runs.first()?.produced.0, runs.last()?.produced.1)));
        produced.or(self.outage_of(subject).map(|outage| outage.when)).unwrap_or(subject.interval())
    }

    /// Whether a subject is about the producer, consumer or group with this index, or about none.
    pub(crate) fn is_of(&self, subject: &Subject, index: u16) -> bool {
        let client = subject.what.client();
        let client =
            client.and_then(|it| self.run.producer_index(it).or(self.run.consumer_index(it)));
        subject
            .what
            .group()
            .map(|it| it.0.into())
            .or(client)
            .is_none_or(|it| it == usize::from(index))
    }

    /// The setting that allows unclean elections is no reason for a harm that remains without it.
    pub(crate) fn drop_needless_unclean(&self, subject: &Subject, reasons: &mut Vec<Reason>) {
        let Some((causes, harmed)) = self.causes().zip(subject.what.harm()) else { return };
        if causes.without_unclean.contains(&(harmed.kind, subject.partition)) {
            reasons.retain(|reason| {
                !matches!(reason.because, Because::UncleanAllowed { by: Unclean::Setting, .. })
            });
        }
    }

    /// `None` if no trial was about the subject.
    pub(super) fn confirmed(&self, subject: &Subject) -> Option<Explanation> {
        let kinds = Some(subject.harms()).filter(|kinds| !kinds.is_empty())?;
        let (causes, (from, to)) = (self.causes()?, self.span(subject));
        let is_its = |piece: &&Piece| {
            piece
                .shares
                .iter()
                .any(|(of, when)| self.is_of(subject, *of) && when.0 <= to && from <= when.1)
        };
        let pieces =
            kinds.iter().filter_map(|kind| causes.cause(*kind)).flat_map(|cause| &cause.pieces);
        let pieces: Vec<&Piece> = pieces.filter(is_its).collect();
        let lines: Faults =
            pieces.first().map(|_| pieces.iter().flat_map(|piece| piece.faults()).collect())?;
        let actions: Vec<u32> =
            lines.iter().flat_map(|line| &causes.faults[*line].actions).copied().collect();
        let faults = Arc::new(self.faults.preferring(&actions));
        let why = Why { faults, ..*self };
        let mut reasons = why.explain_from_history(subject).reasons;
        let action_of = |reason: &Reason| reason.fault().map(|fault| fault.action);
        reasons.retain(|reason| action_of(reason).is_none_or(|action| actions.contains(&action)));
        // Another partition may have needed other faults at the same time.
        let here = pieces.iter().filter(|piece| piece.worst.1 == subject.partition);
        let needed = here.flat_map(|piece| piece.faults()).collect();
        let until = subject.interval().1;
        let mut unnamed = self.faults_of(causes, &needed, (IN_TURN_MAX, until));
        unnamed.retain(|fault| {
            fault.time <= until
                && reasons.iter().all(|reason| action_of(reason) != Some(fault.action))
        });
        reasons.extend(unnamed.into_iter().map(Reason::from));

        Some(Explanation { subject: subject.clone(), reasons, features: *self.features() })
    }

    /// What these lines did to nodes and links, in order of time: the `most` last steps of each.
    pub(crate) fn faults_of(
        &self,
        causes: &Causes,
        lines: &Faults,
        (most, until): (usize, Time),
    ) -> Vec<Fault> {
        let of_line = |line: &usize| {
            let actions = causes.faults[*line].actions.iter();
            let own: Vec<Fault> = actions.filter_map(|it| self.faults.of_action(*it)).collect();
            let mut instants: Vec<&[Fault]> = own.chunk_by(|a, b| a.time == b.time).collect();
            let begun = instants.iter().filter(|same| same[0].time <= until).count();
            instants.truncate(begun.max(1));
            instants[instants.len().saturating_sub(most)..].concat()
        };
        let mut all: Vec<Fault> = lines.iter().flat_map(of_line).collect();
        order::sort_by_key(&mut all, |fault| (fault.time, fault.action));
        all
    }
}
