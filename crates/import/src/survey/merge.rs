//! One report for all setups.

use super::{Known, Source, Survey};
use crate::drill::{DrillDoubt, DrillReport, DrillResult, DrillSetup};
use crate::formats::others::Weight;
use crate::script::shortened;
use crate::{Problem, paths};
use highwater_words::{Lang, count, texts};
use std::collections::BTreeSet;

/// Further places with the same cause are left out of a line.
const PLACES_MAX: usize = 8;

/// `has_room` says whether three replicas fit into every cluster that can pass.
pub(crate) fn all(
    survey: &Survey,
    mut reports: Vec<DrillReport>,
    known: Option<&Known>,
    has_room: bool,
    lang: Lang,
) -> DrillReport {
    let t = texts(lang).drill;
    let mut setups = Vec::new();
    for (group, report) in survey.groups.iter().zip(&mut reports) {
        report.findings.iter_mut().for_each(|finding| finding.setup.clone_from(&group.name));
        report.trials.iter_mut().for_each(|trial| trial.setup.clone_from(&group.name));
        report.doubts.iter_mut().for_each(|doubt| doubt.setup.clone_from(&group.name));
        setups.push(DrillSetup {
            name: group.name.clone(),
            files: group.files.iter().map(|file| survey.inputs[*file].name.to_owned()).collect(),
            setup: report.setup.clone(),
            result: report.result,
            summary: summary(report, lang),
        });
    }
    let mut whole = match <[DrillReport; 1]>::try_from(reports) {
        Ok([only]) => only,
        Err(reports) => several(reports, &setups, lang),
    };
    for unread in &survey.unread {
        let name = survey.inputs[unread.file].name;
        if unread.weight == Weight::Mention || unread.weight == Weight::Safe && has_room {
            whole.not_read.push(name.to_owned());
            whole.not_judged.extend((unread.weight == Weight::Safe).then(|| t.looks_safe(name)));
            continue;
        }
        let is_named = survey.sources[unread.file] == Source::Named;
        let message = match &unread.problem {
            Problem::Unrecognised | Problem::NoKafkaService if !is_named => {
                format!("{name}: {}", t.may_decide)
            }
            problem => format!("{name}: {}", problem.message(lang)),
        };
        let path = paths::normal(name);
        let file = path.strip_prefix(&survey.root).unwrap_or(&path).to_owned();
        let doubt = DrillDoubt { setup: String::new(), file, reason: "Unread".to_owned() };
        // Without a setup, a pass would have checked nothing.
        let may_accept = !is_named && !setups.is_empty();
        match known.is_some_and(|known| may_accept && known.accepts(&doubt, "", 0)) {
            true => whole.not_judged.push(t.of_setup(t.known, &message)),
            false => whole.cannot_tell.push(message),
        }
        whole.doubts.push(doubt);
    }
    if setups.len() > 1 && !whole.findings.is_empty() && known.is_some_and(Known::lacks_names) {
        whole.cannot_tell.push(t.old_baseline.to_owned());
    }
    if whole.result == DrillResult::Passed && !whole.doubts.is_empty() {
        whole.headline = t.accepted.to_owned();
    }
    if !whole.cannot_tell.is_empty() {
        whole.deny_pass(lang);
    }
    whole.warnings.extend(survey.errors(lang));
    whole.covers.retain(|_| whole.passed);
    let (missing, others): (Vec<_>, Vec<_>) =
        whole.warnings.iter().cloned().partition(|it| whole.cannot_tell.contains(it));
    let cannot_tell = by_cause(&whole.cannot_tell, lang);
    let stands_for = |line: &&String| missing.iter().any(|it| line.starts_with(it));
    let warnings =
        cannot_tell.iter().filter(stands_for).cloned().chain(by_cause(&others, lang)).collect();
    DrillReport { setups, cannot_tell, warnings, ..whole }
}

/// One line for those that differ only in their place, and in the name with which they begin.
fn by_cause(lines: &[String], lang: Lang) -> Vec<String> {
    let mut causes: Vec<(&str, &String, Vec<String>)> = Vec::new();
    for line in lines {
        let (place, said) = line.split_once(": ").unwrap_or(("", line));
        let named = said.strip_prefix('`').and_then(|it| it.split_once('`'));
        let cause = named.map_or(said, |(_, rest)| rest);
        match causes.iter_mut().find(|it| it.0 == cause) {
            Some((.., others)) => others
                .push(place.to_owned() + &named.map_or(String::new(), |it| format!(" `{}`", it.0))),
            None => causes.push((cause, line, Vec::new())),
        }
    }
    let line = |(_, first, others): (_, &String, Vec<String>)| match others.is_empty() {
        true => first.clone(),
        false => texts(lang).drill.likewise(first, &shortened(others.into_iter(), PLACES_MAX)),
    };
    causes.into_iter().map(line).collect()
}

/// A setup's cell in the table.
fn summary(report: &DrillReport, lang: Lang) -> String {
    let (t, all) = (texts(lang).drill, count(report.findings.len()));
    let result = match report.result {
        DrillResult::Findings => t.short_found(&all),
        DrillResult::CannotTell => t.short_cannot_tell.to_owned(),
        DrillResult::Passed if !report.doubts.is_empty() => {
            t.of_setup(t.short_cannot_tell, t.known)
        }
        DrillResult::Passed if report.findings.is_empty() => t.short_passed.to_owned(),
        DrillResult::Passed => t.short_known(&all),
    };
    if report.development { t.short_development(&result) } else { result }
}

fn several(reports: Vec<DrillReport>, setups: &[DrillSetup], lang: Lang) -> DrillReport {
    let t = texts(lang).drill;
    let with = |result| setups.iter().filter(|setup| setup.result == result).count();
    let (all, [bad, open]) =
        (count(setups.len()), [DrillResult::Findings, DrillResult::CannotTell].map(with));
    let (result, headline) = match (bad, open) {
        (0, 0) if reports.iter().all(|it| it.findings.is_empty()) => {
            (DrillResult::Passed, t.all_pass(&all))
        }
        (0, 0) => (DrillResult::Passed, t.all_known(&all)),
        (0, _) => (DrillResult::CannotTell, t.some_open(&count(open), &all)),
        _ => (DrillResult::Findings, t.some_fail(&count(bad), &all)),
    };
    let kafka = reports.first().map(|it| it.kafka.clone()).unwrap_or_default();
    let mut whole = DrillReport::empty(kafka, result, headline, t.setups(&all));
    for (report, setup) in reports.into_iter().zip(setups) {
        let named = |text: String| t.of_setup(&setup.name, &text);
        let own = report.covers.into_iter().filter(|it| it != t.code_can_differ);
        whole.covers.extend(own.map(named));
        whole.findings.extend(report.findings);
        whole.doubts.extend(report.doubts);
        whole.trials.extend(report.trials);
        whole.outcomes.extend(report.outcomes.into_iter().map(named));
        whole.restart.sentences.extend(report.restart.sentences.into_iter().map(named));
        whole.broken.extend(report.broken.into_iter().map(named));
        for mut remark in report.remarks {
            remark.message = named(remark.message);
            whole.remarks.push(remark);
        }
        whole.cannot_tell.extend(report.cannot_tell);
        whole.not_judged.extend(report.not_judged);
        whole.warnings.extend(report.warnings);
    }
    whole.covers.push(t.code_can_differ.to_owned());
    for lines in [&mut whole.cannot_tell, &mut whole.not_judged, &mut whole.warnings] {
        let mut seen = BTreeSet::new();
        lines.retain(|line| seen.insert(line.clone()));
    }
    whole
}
