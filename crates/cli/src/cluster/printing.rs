//! How a cluster's notices, errors and verdict are printed.

use crate::paint::{self, Paint};
use crate::source::Source;
use crate::{excerpt, json, terminal};
use highwater_live::Printer;
use highwater_report::program::ProgramReport;
use highwater_scenario::Diagnostic;
use std::io;

/// Prints between the lines of the program.
pub(crate) struct Stderr;

impl Printer for Stderr {
    fn tell(&self, sentence: &str) {
        terminal::complain(&format!("highwater: {sentence}\n"));
    }

    fn errors(&self, errors: &[Diagnostic], source: &highwater_live::Source) -> String {
        let source = Source::new(&source.name, source.text.clone(), source.lang);
        excerpt::render_all(errors, &source, Paint::none()).replace(paint::is_mark, "")
    }

    fn json(&self, report: &ProgramReport) -> io::Result<Vec<u8>> {
        let mut text = Vec::new();
        json::write(report, &mut text).map(|()| text)
    }
}

pub(crate) fn verdict(lines: &[String]) {
    let (answer, others) = lines.split_first().expect("a verdict has an answer");
    let others: String = others.iter().map(|line| format!("  {line}\n")).collect();
    terminal::complain(&format!("\n{}\n{others}", Paint::of_stderr().bold(answer)));
}
