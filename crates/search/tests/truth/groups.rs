//! What is said about consumer groups, held against the ledger and the history.

use super::{Case, Claims, for_generated, reasons, scripts};
use highwater_explain::Verdict;
use highwater_explain::counterfactual::Harm;
use highwater_explain::message::Sentences;
use highwater_explain::why::{Because, InGroup, Reason, Subject};
use highwater_explain::why::{Detail, Harmed};
use highwater_scenario::Lang;
use highwater_sim::ledger::harms::{Aspect, Figure, Kind, Owner};

/// The verdict, `why` and `advise` all give the ledger's figures.
fn figures(case: &Case, verdict: &Verdict, claims: &mut Claims) {
    let sums = case.run.outcome().groups[0];
    let cards = case.assessment.scorecards();
    let (mut stated, mut explained) = ([0; 3], [0; 3]);
    let impacts = &verdict.assessment.harms().impacts;
    let of_reads = || impacts.iter().filter(|impact| impact.kind.aspect() == Aspect::Reads);
    for impact in of_reads().filter(|impact| impact.kind.owner() == Owner::Group) {
        match (impact.kind, &impact.figure) {
            (Kind::Skipped, Figure::Amount(records)) => stated[0] = *records,
            (Kind::Repeated, Figure::Amount(records)) => stated[1] = *records,
            (Kind::ProcessedAndGone, Figure::Amount(records)) => stated[2] = *records,
            _ => {}
        }
        claims.check("is explained", verdict.why().subject_of(impact).is_some(), impact);
    }
    for subject in verdict.why().subjects() {
        let kinds = [Kind::Skipped, Kind::Repeated, Kind::ProcessedAndGone];
        if let Some(place) = kinds.iter().position(|kind| subject.what.is(*kind)) {
            explained[place] += subject.what.harm().unwrap().amount;
        }
    }
    let advised = [Kind::Skipped, Kind::Repeated].map(|kind| {
        let harms = Harm::all(cards).into_iter().filter(|harm| harm.kind == kind);
        harms.map(|harm| harm.amount(cards)).sum::<u64>()
    });
    let counted = [sums.skipped, sums.repeated, sums.gone];
    claims.check("verdict", stated == counted, &(stated, counted));
    claims.check("why", explained == counted, &(explained, counted));
    claims.check("advise", advised == counted[..2], &(advised, counted));
    let is_well = of_reads().next().is_none();
    let is_whole = verdict.diagnosed.ledger.groups[0].outages.is_empty();
    claims.check("reads were well", !is_well || is_whole, &verdict.lines());
}

/// Whether the reasons name what the ledger holds responsible for a skip.
fn explains_skip(verdict: &Verdict, subject: &Subject, reasons: &[Reason]) -> Option<bool> {
    use InGroup::*;
    use highwater_sim::ledger::SkipCause;
    let Harmed { kind: Kind::Skipped, detail: Detail::Offsets(first, end), .. } =
        subject.what.harm()?
    else {
        return None;
    };
    let offsets = (first, end);
    let mut skips = verdict.diagnosed.ledger.groups[0].skipped.iter();
    let skip = skips.find(|it| {
        Some(it.offsets.partition) == subject.partition && it.offsets.bounds() == offsets
    })?;
    let fits = |reason: &Reason| match (skip.cause, &reason.because) {
        (SkipCause::Replaced, Because::Group(own)) => matches!(own, ShorterLog { .. }),
        (SkipCause::Retention, own) => {
            matches!(own, Because::Expired { .. } | Because::Group(ResetByPolicy { .. }))
        }
        (SkipCause::NoCommit, Because::Group(own)) => matches!(own, NoCommittedOffset { .. }),
        (SkipCause::CommittedEarly, Because::Group(own)) => {
            matches!(own, CommitsFirst { .. } | CommitsInBackground { .. })
        }
        _ => false,
    };
    Some(reasons.iter().any(fits))
}

fn statements(case: &Case, claims: &mut Claims) {
    let (verdict, sentences) = (case.verdict(), Sentences::new(&case.run, Lang::En));
    let is_whole = |lines: &[String]| lines.iter().all(|it| it.len() > 10 && !it.contains('?'));
    figures(case, &verdict, claims);
    reasons::statements(case, claims);
    claims.check("whole verdict", is_whole(&verdict.lines()), &verdict.lines());
    for subject in verdict.why().subjects() {
        let lines = verdict.writer().of_subject(subject).sentences(&sentences);
        claims.check("whole sentences", is_whole(&lines), &lines);
        let fits = explains_skip(&verdict, subject, &verdict.why().explain(subject).reasons);
        claims.check("cause of a skip", fits.unwrap_or(true), &lines);
    }
}

#[test]
fn what_is_said_about_groups_is_true() {
    for_generated(scripts::with_group, 3, statements);
}

#[test]
fn statements_hold_with_roles() {
    for_generated(scripts::with_roles, 10, statements);
}

#[test]
fn statements_hold_with_zones() {
    for_generated(|seed| scripts::with_zones(2 * seed + 1), 20, statements);
}
