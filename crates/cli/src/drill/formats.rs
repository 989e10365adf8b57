//! A drill's report as text and as tests.

use crate::import::one_line;
use crate::junit::{Case, Suite, Trouble};
use crate::paint::Paint;
use highwater_import::drill::{DrillChange, DrillFinding, DrillReport, DrillResult};
use highwater_import::survey::Patch;
use highwater_scenario::Lang;
use highwater_words::texts;
use std::io::{self, Write};

/// `command` is the call that gave the report. `has_patch` says whether `--diff` would edit a file.
pub(crate) fn text(
    report: &DrillReport,
    has_patch: impl FnOnce() -> bool,
    command: &str,
    lang: Lang,
    paint: Paint,
    out: &mut impl Write,
) -> io::Result<()> {
    let (t, is_one) = (texts(lang).drill, report.setups.len() == 1);
    let headline = match report.result {
        DrillResult::Passed => paint.green(&report.headline),
        DrillResult::Findings => paint.red(&report.headline),
        DrillResult::CannotTell => paint.yellow(&report.headline),
    };
    let mut lines = vec![headline];
    let width = report.setups.iter().map(|it| it.name.chars().count()).max().unwrap_or(0);
    lines.extend(report.setups.iter().map(|setup| match is_one {
        true => format!("  {}", setup.setup),
        false => format!("  {:width$}  {}", setup.name, t.of_setup(&setup.summary, &setup.setup)),
    }));
    lines.extend(lead(report, lang).iter().map(|line| format!("  {line}")));
    lines.extend(section(paint.bold(t.missing), "  ", &report.cannot_tell));
    if !report.cannot_tell.is_empty()
        && report.result == DrillResult::CannotTell
        && report.setups.iter().any(|it| it.result == DrillResult::Passed)
    {
        lines.push(format!("  {}", t.how_to_accept));
    }
    for (number, finding) in (1..).zip(&report.findings) {
        let title = paint.bold(&format!("{number}. {}", title(report, finding, lang)));
        lines.extend(section(title, "   ", &body(finding)));
    }
    if let Some(index) = report.findings.iter().position(|finding| finding.script.is_some()) {
        let script = format!("{command} --script {} | highwater run -", index + 1);
        lines.extend([String::new(), t.see_it(&script)]);
    }
    if report.findings.iter().flat_map(|it| &it.changes).any(|change| change.file.is_some()) {
        let diff = format!("{command} --diff");
        lines.push(if has_patch() { t.get_patch(&diff) } else { t.get_steps(&diff) });
    }
    // For several setups, these two would be longer than all the rest.
    let tried = [(t.tried, &report.outcomes), (t.restarts, &report.restart.sentences)];
    let rest = [(t.remarks, &remarks(report)), (t.not_judged, &not_judged(report, lang))];
    for (heading, own) in tried.into_iter().filter(|_| is_one).chain(rest) {
        lines.extend(section(paint.bold(heading), "  ", own));
    }
    lines.iter().try_for_each(|line| writeln!(out, "{}", one_line(line)))
}

/// Nothing if there are no lines.
fn section(heading: String, indent: &str, lines: &[String]) -> Vec<String> {
    let start = [String::new(), heading].into_iter().filter(|_| !lines.is_empty());
    start.chain(lines.iter().map(|line| format!("{indent}{line}"))).collect()
}

/// What comes before the findings.
pub(crate) fn lead(report: &DrillReport, lang: Lang) -> Vec<String> {
    let development = report.development.then(|| texts(lang).drill.development.to_owned());
    development.into_iter().chain(report.covers.iter().chain(&report.broken).cloned()).collect()
}

pub(crate) fn not_judged(report: &DrillReport, lang: Lang) -> Vec<String> {
    let unread = Some(report.not_read.len()).filter(|count| *count > 0);
    let unread = unread.map(|count| texts(lang).drill.unread_count(&count.to_string()));
    report.not_judged.iter().cloned().chain(unread).collect()
}

fn remarks(report: &DrillReport) -> Vec<String> {
    let lines = report.remarks.iter().flat_map(|remark| {
        let changes = change_lines(&remark.changes).into_iter().map(|line| format!("  {line}"));
        [remark.message.clone()].into_iter().chain(changes)
    });
    lines.collect()
}

pub(crate) fn title(report: &DrillReport, finding: &DrillFinding, lang: Lang) -> String {
    let t = texts(lang).drill;
    let title = match report.setups.len() {
        1 => finding.title.clone(),
        _ => t.of_setup(&finding.setup, &finding.title),
    };
    if finding.new { title } else { format!("[{}] {title}", t.known) }
}

fn body(finding: &DrillFinding) -> Vec<String> {
    [finding.details.clone(), change_lines(&finding.changes)].concat()
}

fn lines(message: &str, text: Option<&String>) -> Vec<String> {
    let text = text.into_iter().flat_map(|text| text.lines());
    [message.to_owned()].into_iter().chain(text.map(|line| format!("    {line}"))).collect()
}

fn change_lines(changes: &[DrillChange]) -> Vec<String> {
    changes.iter().flat_map(|change| lines(&change.message, change.text.as_ref())).collect()
}

pub(crate) fn steps(patch: &Patch) -> Vec<String> {
    patch.steps.iter().flat_map(|(message, text)| lines(message, text.as_ref())).collect()
}

/// One test for each setup, one for each finding, and an error for each thing that is missing.
/// Only a new finding fails.
pub(crate) fn suites(report: &DrillReport, name: &str) -> Vec<Suite> {
    let summary =
        [&report.covers[..], &report.outcomes, &report.restart.sentences, &report.warnings]
            .concat();
    let first = Case { name: report.setup.clone(), output: summary.join("\n"), trouble: None };
    // A file that can't be opened is named only on standard error.
    let is_silent = report.result == DrillResult::CannotTell && report.cannot_tell.is_empty();
    let missing = report.cannot_tell.iter().chain(is_silent.then_some(&report.headline));
    let missing = missing.map(|text| {
        let trouble = Trouble { kind: "error", message: text.clone(), text: text.clone() };
        Case { name: text.clone(), output: String::new(), trouble: Some(trouble) }
    });
    let case = |finding: &DrillFinding| {
        let (name, text) = (finding.title.clone(), body(finding).join("\n"));
        let message = finding.details[0].clone();
        match finding.new {
            true => Case {
                name,
                output: String::new(),
                trouble: Some(Trouble { kind: "failure", message, text }),
            },
            false => Case { name, output: text, trouble: None },
        }
    };
    let mut suites =
        vec![Suite { name: name.to_owned(), cases: [first].into_iter().chain(missing).collect() }];
    for setup in &report.setups {
        if report.setups.len() > 1 {
            let first =
                Case { name: setup.setup.clone(), output: setup.summary.clone(), trouble: None };
            suites.push(Suite { name: setup.name.clone(), cases: vec![first] });
        }
        let findings = report.findings.iter().filter(|finding| finding.setup == setup.name);
        suites
            .last_mut()
            .into_iter()
            .for_each(|suite| suite.cases.extend(findings.clone().map(case)));
    }
    suites
}
