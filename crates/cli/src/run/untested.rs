//! A run that has checked nothing is no pass.

use highwater_report::{ProducerReport, Report};
use highwater_scenario::ast::Measure::{
    Aborted, Acknowledged, AtRisk, DuplicatedValues, Errors, Exposed, Hanging, Hidden, Lost,
    LostValues, Pending, Processed, Produced, Refused, Repeated, Skipped, TimedOut, Unwritten,
    WrittenAgain,
};
use highwater_scenario::ast::{Comparison, Expected, Measure};
use highwater_scenario::{Expectation, Lang, Plan, Subject};
use std::collections::BTreeMap;

/// Why a run in which no expectation failed still proves nothing, and what to do about it.
pub(crate) fn reason(plan: &Plan, report: &Report, lang: Lang) -> Option<(String, &'static str)> {
    let (x, schedule) = (highwater_words::texts(lang).docs, &plan.schedule);
    if plan.expectations.is_empty() {
        let is_empty = schedule.topics.is_empty() && schedule.actions.is_empty();
        return is_empty.then(|| (x.nothing.to_owned(), x.nothing_help));
    }
    if report.expects.iter().any(|expect| !expect.held) {
        return None;
    }
    // The end of a fault has the fault's line, and may well come after the run.
    let mut has_happened = BTreeMap::new();
    for (line, action) in plan.action_lines.iter().zip(&schedule.actions) {
        *has_happened.entry(line).or_default() |= action.at < schedule.end;
    }
    if let Some((line, false)) = has_happened.into_iter().find(|(_, happened)| !happened) {
        return Some((x.unreached(&line.to_string()), x.unreached_help));
    }
    let checks = |measure| plan.expectations.iter().any(|it| it.measure == measure);
    plan.expectations.iter().find_map(|expectation| {
        let (line, own) = (expectation.line.to_string(), producers(expectation, plan, report));
        let measure = expectation.measure;
        if is_about_fates(measure) && own.iter().all(|it| it.produced == 0) {
            return Some((x.no_records(&line), x.no_records_help));
        }
        let missing = match measure {
            Lost | LostValues | AtRisk if own.iter().all(|it| it.acknowledged == 0) => {
                let is_meant = [Acknowledged, Refused, TimedOut, Pending].into_iter().any(checks);
                (!is_meant).then(|| x.none_acknowledged(&line))
            }
            Skipped | Repeated | WrittenAgain | Unwritten if is_idle(expectation, report) => {
                (!checks(Processed)).then(|| x.none_processed(&line))
            }
            Aborted | Hanging | Hidden | Exposed if !schedule.has_transactions() => {
                Some(x.no_transactions(&line))
            }
            _ => None,
        };
        if let Some(reason) = missing {
            return Some((reason, x.missing_help));
        }
        let worst = own.iter().map(|it| it.lost + it.at_risk).sum();
        (!checks(AtRisk) && losses_allowed(expectation)? < worst)
            .then(|| (x.undecided(&line), x.undecided_help))
    })
}

fn producers<'a>(of: &Expectation, plan: &Plan, report: &'a Report) -> Vec<&'a ProducerReport> {
    let is_own = |(index, producer): &(usize, &ProducerReport)| match of.subject {
        Subject::Producer(own) => *index == usize::from(own),
        Subject::Topic(own) => *plan.schedule.topics[usize::from(own)].name == *producer.topic,
        Subject::Program | Subject::ProgramGroup(_) => false,
        _ => true,
    };
    report.producers.iter().enumerate().filter(is_own).map(|(_, producer)| producer).collect()
}

/// Whether it counts what became of records that were sent.
fn is_about_fates(measure: Measure) -> bool {
    matches!(measure, LostValues | DuplicatedValues | Errors)
        || measure != Produced && (measure.counts_records() || measure.counts_records_of_groups())
}

/// Whether the groups that it is about did nothing with any record.
fn is_idle(expectation: &Expectation, report: &Report) -> bool {
    let mut groups = (0..).zip(report.groups.iter().flatten());
    groups.all(|(id, group)| match expectation.subject {
        Subject::Group(own) if own != id => true,
        _ => group.processed + group.skipped == 0,
    })
}

/// How many records may be lost by the end of the run, if that is what it limits.
fn losses_allowed(expectation: &Expectation) -> Option<u64> {
    let Expectation { measure: Lost, at: None, comparison, value, .. } = expectation else {
        return None;
    };
    match (comparison, value) {
        (Comparison::Equal, Expected::Number(0)) => Some(0),
        (Comparison::AtMost, Expected::Number(most)) => Some(*most),
        (Comparison::Less, Expected::Number(limit)) => limit.checked_sub(1),
        _ => None,
    }
}
