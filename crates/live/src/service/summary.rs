//! The test's result, and its findings as lines of text.

use super::Test;
use super::catalogue::DEPENDENCY_DOWN;
use super::suite::{HEALTHY, Part};
use super::survey::Profile;
use super::trial::Trial;
use highwater_explain::message::figures::{count, rough_duration};
use highwater_protocol::Micros;
use highwater_report::FORMAT;
use highwater_report::program::ProgramResult::{self, CantTell, Failed, Passed};
use highwater_report::service::{FindingKind, FindingReport, ScenarioReport, ServiceReport};
use highwater_words::{Lang, Texts, texts};
use std::collections::BTreeSet;

pub(crate) fn word(kind: FindingKind) -> &'static str {
    match kind {
        FindingKind::Lost => "lost",
        FindingKind::Stalled => "stalled",
        FindingKind::Repeated => "repeated",
    }
}

/// Seconds with one decimal, so that steps stand in a column.
pub(crate) fn seconds(time_us: u64) -> String {
    format!("{:.1} s", time_us as f64 / 1e6)
}

/// A wait, without the fraction of a second by which it was late.
pub(crate) fn whole_seconds(length: Micros) -> String {
    rough_duration(Micros::from_secs(length.0 / 1_000_000))
}

/// The first line is the answer, and the others belong below it.
pub fn describe(finding: &FindingReport, lang: Lang) -> Vec<String> {
    let x = texts(lang).service;
    let steps =
        finding.steps.iter().map(|step| format!("{:>7}  {}", seconds(step.time_us), step.text));
    let cause = (!finding.usual_cause.is_empty()).then(|| finding.usual_cause.clone());
    let head = [x.named(&finding.scenario, &finding.summary)].into_iter().chain(cause);
    let picture = (!finding.page.is_empty()).then(|| x.picture(&finding.page));
    head.chain(steps).chain([x.again(&finding.again)]).chain(picture).collect()
}

/// What stands in a report's file until the test has ended.
pub fn unfinished(lang: Lang) -> ServiceReport {
    let t = texts(lang);
    ServiceReport {
        format: FORMAT,
        passed: false,
        result: CantTell,
        verdict: vec![t.cluster.result_cant_tell(t.service.unfinished)],
        findings: Vec::new(),
        scenarios: Vec::new(),
        longest_outage_us: 0,
        caveats: Vec::new(),
    }
}

/// Says so if a healthy cluster doesn't get every id through. Those that it misses aren't judged.
pub(crate) fn of_healthy(test: &Test, trial: &Trial, profile: &Profile) -> Option<String> {
    let due = trial.survey.due();
    let missing = due.clone().filter(|(_, trace)| trace.results.is_empty()).count() as u64;
    let sentence =
        || texts(test.lang).service.filtered(&count(missing), &count(due.count() as u64));
    (profile.each.is_none() && missing > 0).then(sentence)
}

pub(crate) fn report(test: &Test, parts: Vec<Part>, is_interrupted: bool) -> ServiceReport {
    let (t, mut report) = (texts(test.lang), unfinished(test.lang));
    for Part { scenario, findings, caveats } in parts {
        report.findings.extend(findings);
        report.scenarios.push(scenario);
        for caveat in caveats {
            report.caveats.extend((!report.caveats.contains(&caveat)).then_some(caveat));
        }
    }
    let tried = report.scenarios.iter().filter(|it| it.name != HEALTHY && it.result.is_some());
    let judged = tried.clone().filter(|it| it.result != Some(CantTell));
    report.longest_outage_us = judged.map(|it| it.outage_us).max().unwrap_or(0);
    let is_open = is_interrupted || tried.clone().next().is_none();
    let worst = report.scenarios.iter().filter_map(|it| it.result).max().unwrap_or(Passed);
    report.result = worst.max(if is_open { CantTell } else { Passed });
    report.passed = report.result == Passed;
    report.verdict =
        [answer(test, &report, is_interrupted), details(test, &report, t), report.caveats.clone()]
            .concat();
    report
}

fn with(
    report: &ServiceReport,
    result: Option<ProgramResult>,
) -> impl Iterator<Item = &ScenarioReport> + Clone {
    report.scenarios.iter().filter(move |it| it.result == result && it.name != HEALTHY)
}

fn names<'a>(scenarios: impl Iterator<Item = &'a ScenarioReport>, t: &Texts) -> Option<String> {
    let names = Vec::from_iter(scenarios.map(|it| it.name.as_str()));
    (!names.is_empty()).then(|| names.join(t.verdict.list))
}

fn answer(test: &Test, report: &ServiceReport, is_interrupted: bool) -> Vec<String> {
    let (t, x) = (texts(test.lang), texts(test.lang).service);
    let all =
        report.scenarios.iter().filter(|it| it.result.is_some() && it.name != HEALTHY).count();
    let all = count(all as u64);
    let kinds = BTreeSet::from_iter(report.findings.iter().map(|finding| finding.kind));
    let mut lines = Vec::from_iter(kinds.into_iter().map(|kind| {
        let own = Vec::from_iter(
            report.findings.iter().filter(|it| it.kind == kind).map(|it| &*it.scenario),
        );
        let (number, names) = (count(own.len() as u64), own.join(t.verdict.list));
        match kind {
            FindingKind::Lost if all == "1" => x.it_lost_in(&names),
            FindingKind::Stalled if all == "1" => x.it_stalled_in(&names),
            FindingKind::Repeated if all == "1" => x.it_repeated_in(&names),
            FindingKind::Lost => x.it_lost(&number, &all, &names),
            FindingKind::Stalled => x.it_stalled(&number, &all, &names),
            FindingKind::Repeated => x.it_repeated(&number, &all, &names),
        }
    }));
    lines.extend(is_interrupted.then(|| x.interrupted.to_owned()));
    for own in &report.scenarios {
        let doubts = own.doubts.iter().filter(|doubt| *doubt != x.interrupted);
        lines.extend(doubts.map(|doubt| match &*own.name {
            HEALTHY => doubt.clone(),
            name if report.result == Failed => x.named(name, &t.cluster.result_cant_tell(doubt)),
            name => x.named(name, doubt),
        }));
    }
    let first = lines.first().cloned();
    let first = match report.result {
        Failed => first.unwrap_or_default(),
        CantTell => t.cluster.result_cant_tell(first.as_deref().unwrap_or(x.none_applies)),
        Passed if test.once => t.cluster.result_passed(&x.nothing_at_all(&all)),
        Passed => t.cluster.result_passed(&x.nothing_found(&all)),
    };
    [first].into_iter().chain(lines.into_iter().skip(1)).collect()
}

/// What was tried, and what wasn't.
fn details(test: &Test, report: &ServiceReport, t: &Texts) -> Vec<String> {
    let (x, mut lines) = (t.service, Vec::new());
    let passed = names(with(report, Some(Passed)), t);
    lines.extend(passed.map(|it| if report.passed { x.tried(&it) } else { x.nothing_in(&it) }));
    let needs_break = |scenario: &&ScenarioReport| scenario.name == DEPENDENCY_DOWN;
    let others = with(report, None).filter(|it| !needs_break(it));
    lines.extend(names(others, t).map(|names| x.not_applicable(&names)));
    lines.extend(with(report, None).filter(needs_break).map(|_| x.needs_break.to_owned()));
    lines.extend((!test.skip.is_empty()).then(|| x.skipped(&test.skip.join(t.verdict.list))));
    let repeats = report.scenarios.iter().filter(|it| it.repeated > 0 && !test.once);
    lines.extend(names(repeats, t).map(|names| x.repeats(&names)));
    let mut said = BTreeSet::new();
    for note in report.scenarios.iter().flat_map(|it| &it.notes).filter(|it| said.insert(*it)) {
        let own = report.scenarios.iter().filter(|it| it.notes.contains(note));
        lines.extend(names(own, t).map(|names| x.named(&names, note)));
    }
    let longest = rough_duration(Micros(report.longest_outage_us));
    let is_whole = test.only.is_empty() && !test.scripts.has_faults() && report.passed;
    // The figure leaves out scenarios that couldn't be judged.
    let is_longest = report.scenarios.iter().all(|it| it.outage_us <= report.longest_outage_us);
    lines.extend(
        (report.longest_outage_us > 0 && is_longest)
            .then(|| if is_whole { x.longest_and_longer(&longest) } else { x.longest(&longest) }),
    );
    lines
}
