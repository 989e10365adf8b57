//! What is said about consumer groups, held against the ledger and the history.

use super::{Case, Claims, for_generated, reasons, scripts};
use highwater_explain::counterfactual::{Figures, HarmKind};
use highwater_explain::headline::{GroupStatement, Trouble};
use highwater_explain::message::Sentences;
use highwater_explain::why::{Because, InGroup, Reason, Subject, What};
use highwater_explain::{Headline, Part, Verdict};
use highwater_protocol::config::CommitMode;
use highwater_protocol::{Micros, NodeId, Time};
use highwater_scenario::Lang;
use highwater_sim::Run;

/// The verdict, `why` and `advise` all give the ledger's figures.
fn figures(case: &Case, verdict: &Verdict, claims: &mut Claims) {
    let (sums, figures) = (case.run.outcome().groups[0], Figures::of(&case.run));
    let (mut stated, mut explained) = ([0; 3], [0; 3]);
    for statement in verdict.assessment.about(Part::Reads) {
        let Headline::Group(GroupStatement { trouble, .. }) = statement else { continue };
        match *trouble {
            Trouble::Skipped(records) => stated[0] = records,
            Trouble::Repeated(records) => stated[1] = records,
            Trouble::Gone(records) => stated[2] = records,
            _ => {}
        }
        claims.check("is explained", verdict.why().about(statement).is_some(), statement);
    }
    for subject in verdict.why().subjects() {
        match subject.what {
            What::Skipped { records, .. } => explained[0] += records,
            What::Repeated { records, .. } => explained[1] += records,
            What::ProcessedAndGone { offsets: (first, end), .. } => {
                explained[2] += end.abs_diff(first);
            }
            _ => {}
        }
    }
    let advised = [HarmKind::Skipped, HarmKind::Repeated].map(|kind| {
        let harms = figures.harms().into_iter().filter(|harm| harm.kind == kind);
        harms.map(|harm| figures.amount(harm)).sum::<u64>()
    });
    let counted = [sums.skipped, sums.repeated, sums.gone];
    claims.check("verdict", stated == counted, &(stated, counted));
    claims.check("why", explained == counted, &(explained, counted));
    claims.check("advise", advised == counted[..2], &(advised, counted));
    let is_well = verdict.assessment.about(Part::Reads).next().is_none();
    let is_whole = verdict.ledger().groups[0].outages.is_empty();
    claims.check("reads were well", !is_well || is_whole, &verdict.lines());
}

/// `None` for a reason that states a rule or repeats a fact.
fn is_true(run: &Run, subject: &Subject, reason: &Reason) -> Option<bool> {
    use InGroup::*;
    let history = run.history();
    let at = reason.time.unwrap_or(subject.time);
    let before = |time: Time| Time(time.0.saturating_sub(1));
    if let Because::Expired { start } = reason.because {
        return Some(history.log_start(subject.partition?)?.at(at) == Some(start));
    }
    let Because::Group(because) = reason.because else { return None };
    let (group, id) = (&history.groups[0], subject.partition);
    let own = || group.partition(id?);
    let config =
        |member: NodeId| Some(&run.schedule().consumers[run.consumer_index(member)?].config);
    let state = |id, time| Some(&history.partition(id)?.changes_until(time).last()?.2.registration);
    Some(match because {
        NoOffsetsTopic { brokers } => u64::from(brokers) < 3 && group.offsets_partition.is_none(),
        NoCoordinator { offsets, since, until, .. } => {
            let middle = since + Micros(until.unwrap_or(run.now()).since(since).0 / 2);
            let states = &history.broker(state(offsets, middle)?.leader?)?.states;
            states.iter().rfind(|it| it.0 <= middle)?.1 != highwater_sim::Process::Running
        }
        TooFewToCommit { offsets, in_sync } => {
            state(offsets, at)?.isr.len() == usize::from(in_sync)
        }
        CommitsLost { from, to, .. } => {
            own()?.committed_at(before(at)) == Some(from) && own()?.committed_at(at) == to
        }
        Resumed { offset, .. } | ResumedBelow { offset, .. } => {
            own()?.committed.iter().any(|(time, it)| time <= at && it == offset)
        }
        ResetByPolicy { from, to, .. } => from != to,
        ShorterLog { leader, end } => {
            let log_end = history.partition(id?)?.replica(leader)?.log_end_offset.at(at);
            let has_passed = own()?.position.iter().any(|(_, position)| position > end);
            log_end == Some(end) && has_passed
        }
        CommitsAtIntervals { member } | CommitsInBackground { member } => {
            config(member)?.commit == CommitMode::Automatic
        }
        CommitsFirst { member } => config(member)?.commit == CommitMode::Before,
        SlowProcessing { member, each } => config(member)?.process_time == each,
        _ => return None,
    })
}

/// Whether the reasons name what the ledger holds responsible for a skip.
fn explains_skip(verdict: &Verdict, subject: &Subject, reasons: &[Reason]) -> Option<bool> {
    use InGroup::*;
    use highwater_sim::ledger::SkipCause;
    let What::Skipped { offsets, .. } = subject.what else { return None };
    let mut skips = verdict.ledger().groups[0].skipped.iter();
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
        let explanation = verdict.why().explain(subject);
        let lines = sentences.explanation(&explanation);
        claims.check("whole sentences", is_whole(&lines), &lines);
        let fits = explains_skip(&verdict, subject, &explanation.reasons);
        claims.check("cause of a skip", fits.unwrap_or(true), &lines);
        for reason in &explanation.reasons {
            let name = match reason.because {
                Because::Group(own) => own.name(),
                _ => reason.because.name(),
            };
            claims.check(name, is_true(&case.run, subject, reason).unwrap_or(true), &lines);
        }
    }
}

#[test]
fn what_is_said_about_groups_is_true() {
    for_generated(scripts::with_group, 3, statements);
}
