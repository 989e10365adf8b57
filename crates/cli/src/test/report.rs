//! The result of `highwater test` as JSON or JUnit.

use crate::cluster::results::{is_junit, is_report, output};
use crate::failure::Failure;
use crate::json;
use crate::junit::{self, Case, Suite, Trouble};
use highwater_live::service;
use highwater_report::program::ProgramResult;
use highwater_report::service::{ScenarioReport, ServiceReport};
use highwater_words::Lang;
use std::path::Path;

pub(crate) fn write(path: &Path, report: &ServiceReport, lang: Lang) -> Result<(), Failure> {
    let mut text = Vec::new();
    match is_junit(path) {
        true => junit::write(&[suite(report, lang)], &mut text)?,
        false => json::write(report, &mut text)?,
    }
    output(path, &String::from_utf8_lossy(&text), is_report)
}

/// A case for each scenario that ran. If none of them explains a "can't tell", one more does.
fn suite(report: &ServiceReport, lang: Lang) -> Suite {
    let case = |scenario: &ScenarioReport| {
        let mut own = report.findings.iter().filter(|it| it.scenario == scenario.name).peekable();
        let trouble = match (own.peek().map(|it| it.summary.clone()), scenario.doubts.first()) {
            (Some(message), _) => {
                let lines = Vec::from_iter(own.flat_map(|it| service::describe(it, lang)));
                Some(Trouble { kind: "failure", message, text: lines.join("\n") })
            }
            (None, doubt) => doubt.map(|it| Trouble {
                kind: "error",
                message: it.clone(),
                text: scenario.doubts.join("\n"),
            }),
        };
        Case { name: scenario.name.clone(), output: scenario.notes.join("\n"), trouble }
    };
    let mut cases =
        Vec::from_iter(report.scenarios.iter().filter(|it| it.result.is_some()).map(case));
    let is_unexplained =
        report.result == ProgramResult::CantTell && cases.iter().all(|it| it.trouble.is_none());
    let (message, output) = (report.verdict[0].clone(), report.verdict.join("\n"));
    let trouble = is_unexplained.then(|| Trouble { kind: "error", message, text: output.clone() });
    cases.push(Case { name: "verdict".to_owned(), output, trouble });
    Suite { name: "highwater test".to_owned(), cases }
}
