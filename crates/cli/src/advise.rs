//! `highwater advise`: what would have helped.

use crate::arguments::Advise;
use crate::progress::Stage;
use crate::run::{Checks, Ran, SLICE, ran};
use crate::search::{self, Scope};
use crate::{Answer, json, source};
use highwater_explain::counterfactual::{AdviceWriter, Advisor, Work, grouped};
use highwater_report::AdviceReport;
use highwater_scenario::Lang;
use highwater_sim::Recording;
use highwater_words::texts;
use std::io::Write;

/// Runs a script, then with other settings against each harm of it. Yes, whatever is found.
pub fn run(options: &Advise, lang: Lang, out: &mut impl Write) -> Answer {
    let read = if options.faults.is_some() { source::read_for_search } else { source::read };
    let source = read(&options.file, lang)?;
    if let Some(faults) = &options.faults {
        let scope = Scope { faults, schedules: options.schedules, seed: 0 };
        return against_failures(&scope, &source, out);
    }
    let Ran { plan, run } = ran(&source, options.seed, Recording::History, Checks::Rest)?;
    let mut advisor = Advisor::new(&source.text, &plan, &run);
    let stage = Stage::new(texts(lang).progress.advising, advisor.progress().1 as u64);
    while advisor.advance(SLICE) == Work::More {
        stage.set(advisor.progress().0 as u64);
    }
    drop(stage);
    let writer = AdviceWriter { schedule: &plan.schedule, history: run.history(), lang };
    let advice = advisor.advice();
    if options.json {
        json::write(&AdviceReport::new(advice, &writer), out)?;
        return Ok(true);
    }
    if advice.is_empty() {
        writeln!(out, "{}", texts(lang).advice.nothing)?;
    }
    let shown = grouped(advice);
    for (i, &(index, others)) in shown.iter().enumerate() {
        if i > 0 {
            writeln!(out)?;
        }
        let advice = &advice[index];
        for (i, line) in writer.advice_for(advice, others).iter().enumerate() {
            writeln!(out, "{}{line}", if i == 0 { "" } else { "  " })?;
        }
    }
    // After all prose: pipelines cut the last script out, from its heading to the end.
    if options.scripts {
        for trial in shown.iter().flat_map(|(index, _)| advice[*index].remedies()) {
            writeln!(out, "\n# {}", writer.changes(&trial.changes))?;
            write!(out, "{}", trial.script)?;
        }
    }
    Ok(true)
}

/// Searches for a loss, then for the single settings with which the same search finds nothing.
fn against_failures(scope: &Scope<'_>, source: &source::Source, out: &mut impl Write) -> Answer {
    let (lang, t) = (source.lang, texts(source.lang).advice);
    let search = scope.search(source)?;
    let threads = search::cores();
    let report = search::with_progress(&search, threads, lang);
    let Some(finding) = report.findings.first() else {
        writeln!(out, "{}", search.summary(&report, lang).join("\n"))?;
        return Ok(true);
    };
    let finding = search.shrunk(finding);
    search::tell(&finding, lang, out)?;
    let stage = Stage::new(texts(lang).progress.advising, scope.schedules);
    let Some(remedies) = search.remedies(&finding, threads, |done| stage.set(done)) else {
        writeln!(out, "{}", t.nothing_to_try)?;
        return Ok(true);
    };
    for [trial, result] in remedies.sentences(lang) {
        writeln!(out, "{trial}\n  {result}")?;
    }
    if let Some(conclusion) = remedies.conclusion(lang) {
        writeln!(out, "{conclusion}")?;
    }
    Ok(true)
}
