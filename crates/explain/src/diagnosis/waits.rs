//! The causes of a harm that clients waited in: those of its rows, the longest first.

use std::cmp::Reverse;
use std::mem::{Discriminant, discriminant};

use highwater_protocol::order;
use highwater_sim::ledger::harms::{Harm, Kind};
use highwater_sim::waits::{Outage, Wait, WaitKind};

use super::rows::{OUTAGES_MAX, Row};
use super::{RootCause, Rule};
use crate::why::{FaultKind, StageKind, Why};

/// Causes that are equal in this have the same remedies.
type Likeness = (Rule, Option<WaitKind>, Option<Discriminant<FaultKind>>);

impl RootCause {
    pub(crate) fn likeness(&self) -> Likeness {
        let fault = self.wait.as_ref().and_then(|wait| wait.faults.last());
        let kind = self.blocking_wait().map(|wait| wait.kind);
        (self.rule, kind, fault.map(|fault| discriminant(&fault.kind)))
    }

    /// The wait that has its rule.
    pub(crate) fn blocking_wait(&self) -> Option<&Wait> {
        self.wait.as_ref()?.wait.as_ref()
    }

    /// Whether a phase of its row has such a wait.
    pub(crate) fn waits_for(&self, kind: WaitKind) -> bool {
        self.wait.as_ref().is_some_and(|wait| wait.find(&[kind]).is_some())
    }
}

impl Why<'_> {
    /// The longest outages of each harm.
    pub(super) fn outages_of_harms(&self) -> Vec<(Kind, Outage)> {
        let of_harm = |harm: &Harm| {
            let each =
                harm.parts.iter().filter_map(|it| Some((harm.kind, Outage::of(harm.kind, it)?)));
            let mut all = Vec::from_iter(each);
            order::sort_by_key(&mut all, |(_, outage)| Reverse(outage.length()));
            all.truncate(OUTAGES_MAX);
            all
        };
        self.assessment().harms.iter().flat_map(of_harm).collect()
    }

    /// The waits without a rule go last.
    fn causes_of_rows(&self, kind: Kind, rows: &[Row]) -> Vec<RootCause> {
        let mut all = Vec::from_iter(rows.iter().filter_map(|row| self.cause_of_row(kind, row)));
        order::sort_by_key(&mut all, |it| (it.blocking_wait().is_none(), Reverse(it.amount)));
        all
    }

    /// The first of some waits that a known bug is behind.
    fn known_bug<'c>(&self, mut waits: impl Iterator<Item = &'c RootCause>) -> Option<RootCause> {
        waits.find_map(|cause| {
            let reason = self.bug_behind(cause)?;
            let bug = reason.because.bug();
            Some(RootCause { rule: Rule::KnownBug, bug, reason: Some(reason), ..cause.clone() })
        })
    }

    /// A known bug, those of the rows, and what only other clients or partitions waited for.
    pub(super) fn causes_of_wait(
        &self,
        kind: Kind,
        rows: &[Row],
        waits: &[RootCause],
    ) -> Vec<RootCause> {
        let own = waits.iter().filter(|it| it.kind == Some(kind));
        let mut all = Vec::from_iter(self.known_bug(own.clone()));
        all.extend(self.causes_of_rows(kind, rows));
        for other in own {
            if all.iter().all(|known| known.likeness() != other.likeness()) {
                all.push(RootCause { amount: 0, ..other.clone() });
            }
        }
        all
    }

    /// The rules of the largest failure itself, and of what held its producer up.
    pub(super) fn causes_of_failures(&self, harm: &Harm) -> Vec<RootCause> {
        let mut waits = self.causes_of_rows(Kind::Failed, &self.waits_before_failure(harm));
        let evidence = self.evidence_of(harm).into_iter().next().unwrap_or_default();
        if waits.is_empty() {
            let outage = evidence.subject.as_ref().and_then(|subject| self.outage_of(subject));
            let rows = outage.map(|it| self.rows_of_outage(it)).unwrap_or_default();
            waits = self.causes_of_rows(Kind::Failed, &rows);
        }
        waits.retain(|cause| cause.rule != Rule::Unlisted);
        waits.splice(..0, self.known_bug(waits.iter()));
        let stages = &evidence.stages;
        let in_log = stages.iter().filter(|it| it.kind == StageKind::InLog).map(|it| it.records);
        let is_mostly_in_log = 2 * in_log.sum::<u64>() > harm.amount();
        let has_died = stages.iter().any(|stage| stage.kind == StageKind::Died);
        let mut causes = self.matching_rules(Some(Kind::Failed), &evidence);
        causes.retain(|cause| cause.rule != Rule::WrittenAnyway || is_mostly_in_log);
        let before = causes.partition_point(|cause| cause.rule.decides_records() || has_died);
        causes.splice(before..before, waits);
        causes
    }
}
