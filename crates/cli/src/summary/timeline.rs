//! What happened, in order of time.

use crate::style::{Style, pad};
use highwater_explain::message::Names;
use highwater_explain::message::facts::{FactWriter, KeyFacts};
use highwater_explain::message::figures::{count, instant};
use highwater_protocol::Time;
use highwater_report::FactReport;
use highwater_sim::Run;
use std::io::{self, Write};

/// More lines than this nobody reads; the JSON has them all.
const LINES_MAX: usize = 400;

/// Writes the key events, as the playground lists them.
pub fn write(run: &Run, style: Style, out: &mut impl Write) -> io::Result<()> {
    style.heading(style.texts().summary.timeline, out)?;
    let names = Names::new(run, style.lang);
    let writer = FactWriter { schedule: run.schedule(), history: run.history(), names };
    let mut key = KeyFacts::default();
    let facts: Vec<_> = run.trace().facts.iter().filter(|(_, fact)| key.takes(fact)).collect();
    for (id, fact) in facts.iter().take(LINES_MAX) {
        let (time, sentence) = (instant(fact.time), writer.sentence(*id, fact));
        let cause = writer.cause(*id, fact);
        let cause = cause.map_or(String::new(), |cause| style.texts().summary.cause(&cause));
        let cause = style.paint.dim(&cause);
        writeln!(out, "  {time:>12}  {sentence}{cause}")?;
    }
    match facts.len().saturating_sub(LINES_MAX) {
        0 => Ok(()),
        more => writeln!(out, "  {}", style.texts().summary.more(&count(more))),
    }
}

/// Writes every fact with its number and its cause's.
pub fn facts(facts: &[FactReport], style: Style, out: &mut impl Write) -> io::Result<()> {
    style.heading(style.texts().summary.facts, out)?;
    for fact in facts {
        let cause = fact.cause.map_or(String::new(), |cause| format!("  <- {cause}"));
        let (id, time, node) = (fact.id, instant(Time(fact.time_us)), pad(&fact.node, 16));
        let cause = style.paint.dim(&cause);
        writeln!(out, "  {id:>8}  {time:>12}  {node} {}{cause}", fact.text)?;
    }
    Ok(())
}
