//! `highwater why`: explains what happened in a run.

use crate::paint::Paint;
use crate::{Answer, arguments, json, odds, render, run, source};
use highwater_explain::Diagnosed;
use highwater_explain::Verdict;
use highwater_explain::counterfactual::{AdviceWriter, Advisor, Work};
use highwater_explain::message::Sentences;
use highwater_explain::message::story::{Section, Step};
use highwater_explain::message::why::value;
use highwater_explain::why::{
    Reason, Reference, Subject, concerns, in_order, references, settings,
};
use highwater_protocol::config::Features;
use highwater_report::WhyReport;
use highwater_scenario::Lang;
use highwater_sim::Recording;
use std::io::{self, Write};
use unicode_width::UnicodeWidthStr;

/// The trials for the first advice get about so many events. `advise` has no limit.
const ADVICE_EVENTS_MAX: u64 = 40_000_000;

/// Runs the script and explains what happened: in short, in full, or what
/// lies nearest to an instant.
pub(crate) fn run(options: &arguments::Why, lang: Lang, out: &mut impl Write) -> Answer {
    let source = source::read(&options.file, lang)?;
    if options.odds {
        return odds::run(&source, out);
    }
    let analysis = run::analysed(&source, options.seed, Recording::History, run::Checks::Rest)?;
    let run = &analysis.run;
    let partition = options.partition.as_deref();
    let partition = partition.map(|name| render::partition(Some(name), run)).transpose()?;
    if let Some(at) = options.at.filter(|at| *at > run.now()) {
        return Err(run::beyond_end(at, run.now()));
    }
    let diagnosed = run::diagnosed(&analysis, lang);
    let verdict = Verdict::new(&diagnosed, lang);
    if !options.all && !options.json && options.at.is_none() && partition.is_none() {
        let seed = options.seed.map_or(String::new(), |seed| format!(" --seed {seed}"));
        let command = format!("highwater why --all{seed} {}", source.argument());
        let logs = crate::incident::read_if_logs(&options.file, lang)?;
        if let Some(incident) = &logs {
            let known = incident.account(lang).report.verdict.join("\n  ");
            writeln!(out, "{known}\n\n{}", highwater_words::story(lang).replay)?;
        }
        in_short(&verdict, out)?;
        // Trials of a replay prove nothing about the real cluster.
        let advise = format!("highwater advise{seed} {}", source.argument());
        let advice = logs.is_none().then(|| first_advice(&diagnosed, lang, &advise));
        advice.flatten().iter().try_for_each(|advice| writeln!(out, "\n{advice}"))?;
        let see_all = highwater_words::texts(lang).cause.see_all(&command);
        writeln!(out, "\n{}", Paint::of_stdout().dim(&see_all))?;
        return Ok(true);
    }
    let why = verdict.why();
    let subjects: Vec<&Subject> = match options.at {
        Some(at) => why.around(at, partition).into_iter().collect(),
        None => why.subjects().iter().filter(|subject| concerns(subject, partition)).collect(),
    };
    if options.json {
        json::write(&WhyReport::new(&diagnosed, &subjects, lang), out)?;
        return Ok(true);
    }
    let (sentences, writer, paint) =
        (Sentences::new(run, lang), verdict.writer(), Paint::of_stdout());
    let is_whole = options.at.is_none() && partition.is_none();
    let is_new =
        |subject: &&&Subject| options.at.is_some() || !why.is_grouped_with_earlier(subject);
    let sections = match is_whole {
        true => writer.in_full(),
        false => subjects.iter().filter(is_new).map(|subject| writer.of_subject(subject)).collect(),
    };
    for (place, section) in sections.iter().enumerate() {
        if place > 0 {
            writeln!(out)?;
        }
        write(section, &sentences, &run.schedule().features, out)?;
    }
    if sections.is_empty() {
        writeln!(out, "{}", sentences.nothing())?;
    }
    if is_whole
        && let Some(bystanders) = writer.bystanders()
        && crate::incident::read_if_logs(&options.file, lang)?.is_none()
    {
        writeln!(out, "\n{}", paint.dim(&bystanders))?;
    }
    Ok(true)
}

/// The two lines, what each client saw, the rows, and what else a reader must know.
fn in_short(verdict: &Verdict, out: &mut impl Write) -> io::Result<()> {
    let (story, paint) = (verdict.story(), Paint::of_stdout());
    writeln!(out, "{}\n{}", paint.bold(&story.headline), story.reason)?;
    let widest = story.clients.iter().map(|client| client.name.width()).max().unwrap_or(0);
    let clients = story.clients.iter().map(|client| {
        format!("  {}{}   {}", client.name, " ".repeat(widest - client.name.width()), client.saw)
    });
    let columns = Columns::of(story.table.steps.iter());
    let rows = story.table.steps.iter().flat_map(|step| columns.lines(step));
    let rest = story.table.rest.iter().map(|rest| format!("  {:1$}{rest}", "", columns.number));
    let blocks = [clients.collect(), rows.chain(rest).collect(), verdict.ending()];
    for block in blocks.iter().filter(|block: &&Vec<String>| !block.is_empty()) {
        writeln!(out, "\n{}", block.join("\n"))?;
    }
    Ok(())
}

/// The widths of the columns before a row's text.
struct Columns {
    number: usize,
    time: usize,
}

impl Columns {
    fn of<'a>(steps: impl Iterator<Item = &'a Step> + Clone) -> Columns {
        Columns {
            number: if steps.clone().any(|step| step.number.is_some()) { 3 } else { 0 },
            time: steps.map(|step| step.time().chars().count()).max().unwrap_or(0),
        }
    }

    fn lines(&self, step: &Step) -> Vec<String> {
        let number = step.number.map(|number| number.to_string()).unwrap_or_default();
        let time = Paint::of_stdout().dim(&format!("{:1$}", step.time(), self.time));
        let first = format!("  {number:0$}{time}  {1}", self.number, step.text);
        let ending = (!step.ending.is_empty()).then(|| self.below(&step.ending));
        [first].into_iter().chain(ending).collect()
    }

    /// A further line of a row.
    fn below(&self, text: &str) -> String {
        format!("  {:1$}  {text}", "", self.number + self.time)
    }
}

/// `None` if there is nothing to advise on. A run that is too long to try here gets the `command`.
fn first_advice(diagnosed: &Diagnosed, lang: Lang, command: &str) -> Option<String> {
    let mut advisor = Advisor::new(diagnosed);
    let mut slices = 0..ADVICE_EVENTS_MAX / run::SLICE;
    while !advisor.knows_first() && advisor.advance(run::SLICE) == Work::More {
        if slices.next().is_none() {
            return Some(highwater_words::texts(lang).summary.advise(command));
        }
    }
    let writer = AdviceWriter::new(&diagnosed.run, lang);
    advisor.summary(&writer).into_iter().next()
}

fn write(
    section: &Section,
    sentences: &Sentences,
    features: &Features,
    out: &mut impl Write,
) -> io::Result<()> {
    let paint = Paint::of_stdout();
    let heading = (!section.heading.is_empty()).then(|| paint.bold(&section.heading));
    let mut lines = Vec::from_iter(heading.into_iter().chain(section.lines.iter().cloned()));
    let columns = Columns::of(section.rows.iter().map(|(step, _)| step));
    for (step, reasons) in &section.rows {
        lines.extend(columns.lines(step));
        let evidence = in_order(reasons, step.when().1).into_iter();
        let evidence = evidence.map(|similar| format!("- {}", sentences.together(&similar)));
        let sources = sources(reasons, sentences, features).map(|it| paint.dim(&it));
        lines.extend(evidence.chain(sources).map(|line| columns.below(&line)));
    }
    writeln!(out, "{}", lines.join("\n"))
}

/// `[KIP-966, acks=1 (producer web)]`
fn sources(reasons: &[Reason], sentences: &Sentences, features: &Features) -> Option<String> {
    let kips =
        references(reasons, features).into_iter().filter(|it| matches!(it, Reference::Kip(_)));
    let settings = settings(reasons).into_iter();
    let settings =
        settings.map(|it| format!("{}={} ({})", it.key, value(&it), sentences.source(&it)));
    let all: Vec<String> = kips.map(|kip| kip.title()).chain(settings).collect();
    (!all.is_empty()).then(|| format!("[{}]", all.join(", ")))
}
