//! Where the result goes: to standard error, and to the files that were asked for.

use super::{Arguments, printing};
use crate::failure::Failure;
use crate::junit::{self, Case, Suite, Trouble};
use crate::{Answer, files, json, terminal};
use highwater_live::journal;
use highwater_report::program::{ProgramReport, ProgramResult};
use std::env;
use std::io::{self, Write};
use std::path::Path;

pub(crate) struct Results<'a> {
    report: Option<&'a Path>,
    journal: Option<&'a Path>,
}

impl Results<'_> {
    /// Empties the files. One that can't be written is known before the run, and a run that is
    /// killed doesn't leave the last one's result.
    pub(crate) fn prepare(options: &Arguments) -> Result<Results<'_>, Failure> {
        let (report, journal) = (options.report.as_deref(), options.journal.as_deref());
        let inputs = options.files.iter().map(Path::new).chain(options.replay.as_deref());
        let inputs = Vec::from_iter(inputs.chain(options.command.iter().take(1).map(Path::new)));
        let cleared = [
            report.map(|path| clear(path, &inputs, is_report)),
            journal.map(|path| clear(path, &inputs, journal::is_ours)),
        ];
        if report.zip(journal).is_some_and(|(one, other)| one == other || is_same(one, other)) {
            return Err(Failure::new("--report and --journal name one file", "give each its own"));
        }
        cleared.into_iter().flatten().collect::<Result<(), _>>()?;
        Ok(Results { report, journal })
    }

    /// Writes everything about a run that has ended.
    pub(crate) fn write(
        &self,
        report: &ProgramReport,
        name: &str,
        journal: impl FnOnce(&mut dyn Write) -> io::Result<()>,
    ) -> Answer {
        printing::verdict(&report.verdict);
        if let Some(path) = self.journal {
            files::output_in_parts(path, journal, journal::is_ours).map_err(|it| it.about(path))?;
        }
        if let Some(path) = self.report {
            let mut text = Vec::new();
            match is_junit(path) {
                true => junit::write(&[suite(report, name)], &mut text)?,
                false => json::write(report, &mut text)?,
            }
            output(path, &String::from_utf8_lossy(&text), is_report)?;
        }
        if report.result == ProgramResult::CantTell {
            Err(Failure::Reported)
        } else {
            Ok(report.passed)
        }
    }
}

/// Empties the results that a call of `cluster` or `test` names, although it can't be parsed.
pub(crate) fn clear_after_wrong_usage() {
    let words = env::args_os()
        .skip_while(|word| word != "cluster" && word != "test")
        .take_while(|word| word != "--");
    let words = Vec::from_iter(words.map(|word| word.to_string_lossy().into_owned()));
    let parts = |word: &str| if word.starts_with("--") { 2 } else { 1 };
    let words = Vec::from_iter(words.iter().flat_map(|word| word.splitn(parts(word), '=')));
    for (index, pair) in words.windows(2).enumerate() {
        let is_ours = match pair[0] {
            "--report" => is_report,
            // Beside `--replay`, the journal may be meant as its input.
            "--journal" if !words.contains(&"--replay") => journal::is_ours,
            _ => continue,
        };
        let others = words[..index].iter().chain(&words[index + 2..]).map(Path::new);
        if Path::new(pair[1]).is_file() {
            let _ = clear(Path::new(pair[1]), &Vec::from_iter(others), is_ours);
        }
    }
}

pub(crate) fn clear(
    path: &Path,
    inputs: &[&Path],
    is_ours: fn(&str) -> bool,
) -> Result<(), Failure> {
    if inputs.iter().any(|input| *input == path || is_same(input, path)) {
        let message = format!("can't write {}: it is an input of this run", terminal::name(path));
        return Err(Failure::new(message, "choose another name"));
    }
    output(path, "", is_ours)
}

/// Only files are compared, since opening a named pipe would wait.
fn is_same(one: &Path, other: &Path) -> bool {
    one.is_file() && other.is_file() && same_file::is_same_file(one, other).unwrap_or(false)
}

pub(crate) fn output(path: &Path, text: &str, is_ours: fn(&str) -> bool) -> Result<(), Failure> {
    files::output(path, text, is_ours).map_err(|error| error.about(path))
}

pub(crate) fn is_junit(path: &Path) -> bool {
    path.extension().is_some_and(|it| it.eq_ignore_ascii_case("xml"))
}

pub(crate) fn is_report(start: &str) -> bool {
    let start: String = start.split_whitespace().take(8).collect();
    start.starts_with(r#"{"format":1,"passed":"#)
        || start.contains(r#"<testsuitesname="highwater""#)
}

fn suite(report: &ProgramReport, name: &str) -> Suite {
    let output = report.verdict.join("\n");
    let kind = if report.result == ProgramResult::CantTell { "error" } else { "failure" };
    let message = report.verdict.first().filter(|_| !report.passed);
    let trouble = message.map(|it| Trouble { kind, message: it.to_owned(), text: output.clone() });
    let mut cases = vec![Case { name: "the program succeeds".to_owned(), output, trouble }];
    cases.extend(report.expects.iter().map(|expect| Case::of(expect, || report.verdict.clone())));
    cases.iter_mut().flat_map(|case| &mut case.trouble).for_each(|trouble| trouble.kind = kind);
    Suite { name: name.to_owned(), cases }
}
