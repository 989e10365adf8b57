//! Where the result goes: to standard error, and to the files that were asked for.

use super::{Arguments, printing};
use crate::failure::Failure;
use crate::junit::{self, Case, Suite, Trouble};
use crate::{Answer, files, json};
use highwater_live::{Outcome, journal};
use highwater_report::program::ProgramReport;
use std::path::Path;

pub struct Results<'a> {
    report: Option<&'a Path>,
    journal: Option<&'a Path>,
}

impl Results<'_> {
    /// Empties the files. One that can't be written is known before the run, and a run that is
    /// killed doesn't leave the last one's result.
    pub fn prepare(options: &Arguments) -> Result<Results<'_>, Failure> {
        let (report, journal) = (options.report.as_deref(), options.journal.as_deref());
        if report.is_some() && report == journal {
            return Err(Failure::new("--report and --journal name one file", "give each its own"));
        }
        report.map(|path| output(path, "", is_report)).transpose()?;
        journal.map(|path| output(path, "", journal::is_ours)).transpose()?;
        Ok(Results { report, journal })
    }

    /// Writes everything about a run that has ended.
    pub fn write(&self, outcome: &Outcome, name: &str, journal: impl Fn() -> String) -> Answer {
        let report = &outcome.report;
        printing::verdict(&report.verdict);
        if let Some(path) = self.journal {
            output(path, &journal(), journal::is_ours)?;
        }
        if let Some(path) = self.report {
            let mut text = Vec::new();
            match path.extension().is_some_and(|it| it.eq_ignore_ascii_case("xml")) {
                true => junit::write(&[suite(report, name, outcome.is_broken)], &mut text)?,
                false => json::write(report, &mut text)?,
            }
            output(path, &String::from_utf8_lossy(&text), is_report)?;
        }
        if outcome.status > 1 { Err(Failure::Reported) } else { Ok(outcome.status == 0) }
    }
}

fn output(path: &Path, text: &str, is_ours: fn(&str) -> bool) -> Result<(), Failure> {
    files::output(path, text, is_ours).map_err(|error| error.about(path))
}

fn is_report(start: &str) -> bool {
    let start: String = start.split_whitespace().take(8).collect();
    start.starts_with(r#"{"format":1,"passed":"#)
        || start.contains(r#"<testsuitesname="highwater""#)
}

fn suite(report: &ProgramReport, name: &str, is_broken: bool) -> Suite {
    let output = report.verdict.join("\n");
    let trouble = (is_broken || !report.connected).then(|| Trouble {
        kind: "failure",
        message: "the program failed, never connected, or reached a limit".to_owned(),
        text: output.clone(),
    });
    let mut cases = vec![Case { name: "the program succeeds".to_owned(), output, trouble }];
    cases.extend(report.expects.iter().map(|expect| Case::of(expect, || report.verdict.clone())));
    Suite { name: name.to_owned(), cases }
}
