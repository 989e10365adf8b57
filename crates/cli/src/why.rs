//! `highwater why`: explains what happened in a run.

use crate::paint::Paint;
use crate::{Answer, arguments, json, odds, render, run, source};
use highwater_explain::Verdict;
use highwater_explain::message::Sentences;
use highwater_explain::message::causes::Story;
use highwater_explain::message::figures::short_instant;
use highwater_explain::message::why::value;
use highwater_explain::why::{Group, Reference, Subject, concerns};
use highwater_report::FullWhyReport;
use highwater_scenario::Lang;
use highwater_sim::Recording;
use std::io::{self, Write};

/// After so many steps, further harms are only named.
const STEPS_MAX: usize = 36;

/// Runs the script and explains what happened: each harm in a few steps, every event by time, or
/// what lies nearest to an instant.
pub fn run(options: &arguments::Why, lang: Lang, out: &mut impl Write) -> Answer {
    let source = source::read(&options.file, lang)?;
    if options.odds {
        return odds::run(&source, out);
    }
    let run::Ran { plan, run } =
        run::ran(&source, options.seed, Recording::History, run::Checks::Rest)?;
    let partition = options.partition.as_deref();
    let partition = partition.map(|name| render::partition(Some(name), &run)).transpose()?;
    if let Some(at) = options.at.filter(|at| *at > run.now()) {
        return Err(run::beyond_end(at, run.now()));
    }
    let verdict = run::verdict(&plan, &run, lang);
    if !options.all && !options.json && options.at.is_none() && partition.is_none() {
        let seed = options.seed.map_or(String::new(), |seed| format!(" --seed {seed}"));
        let command = format!("highwater why --all{seed} {}", source.argument());
        let logs = crate::incident::read_if_logs(&options.file, lang)?;
        if let Some(incident) = &logs {
            let known = incident.account(lang).report.verdict.join("\n  ");
            writeln!(out, "{known}\n\n{}", highwater_words::story(lang).replay)?;
        }
        // Trials of a replay prove nothing about the real cluster.
        let mut footnotes = if logs.is_some() { Vec::new() } else { verdict.writer().footnotes() };
        footnotes.push(highwater_words::texts(lang).cause.see_all(&command));
        in_short(&verdict, &footnotes, out)?;
        return Ok(true);
    }
    let why = verdict.why();
    let subjects: Vec<&Subject> = match options.at {
        Some(at) => why.around(at, partition).into_iter().collect(),
        None => why.subjects().iter().filter(|subject| concerns(subject, partition)).collect(),
    };
    if options.json {
        json::write(&FullWhyReport::new(why, &subjects, lang), out)?;
        return Ok(true);
    }
    let (sentences, paint) = (Sentences::new(&run, lang), Paint::of_stdout());
    let is_new =
        |subject: &&&Subject| options.at.is_some() || !why.is_grouped_with_earlier(subject);
    for (i, subject) in subjects.iter().filter(is_new).enumerate() {
        if i > 0 {
            writeln!(out)?;
        }
        write(&why.tell_group(subject), &sentences, paint, out)?;
    }
    if subjects.is_empty() {
        writeln!(out, "{}", sentences.nothing())?;
    }
    Ok(true)
}

/// The story of each harm, with the time of each step.
fn in_short(verdict: &Verdict, footnotes: &[String], out: &mut impl Write) -> io::Result<()> {
    let (writer, paint) = (verdict.writer(), Paint::of_stdout());
    let mut stories: Vec<Story> = writer.stories();

    if stories.is_empty() {
        let mut lines = verdict.lines().into_iter();
        let title = lines.next().unwrap_or_default();
        stories.push(Story { kind: None, title, steps: Vec::new(), notes: lines.collect() });
    }

    let mut told = 0;
    for story in &mut stories {
        if told > STEPS_MAX {
            (story.steps, story.notes) = Default::default();
        }
        told += story.steps.len();
        writeln!(out, "{}", paint.bold(&story.title))?;
        let width = story.steps.iter().map(|step| step.time().chars().count()).max().unwrap_or(0);
        for step in &story.steps {
            writeln!(out, "  {}  {}", paint.dim(&format!("{:width$}", step.time())), step.text)?;
        }
        story.notes.iter().try_for_each(|note| writeln!(out, "  {note}"))?;
        writeln!(out)?;
    }
    footnotes.iter().try_for_each(|note| writeln!(out, "{}", paint.dim(note)))
}

fn write(
    group: &Group,
    sentences: &Sentences,
    paint: Paint,
    out: &mut impl Write,
) -> io::Result<()> {
    let (explanation, mut lines) = (&group.explanation, sentences.group(group).into_iter());
    let time = short_instant(explanation.subject.time);
    writeln!(out, "{}  {}", paint.dim(&time), paint.bold(&lines.next().unwrap_or_default()))?;
    for line in lines {
        writeln!(out, "    {line}")?;
    }
    let settings = explanation.settings().into_iter();
    let settings = settings.map(|s| format!("{}={} ({})", s.key, value(&s), sentences.source(&s)));
    let kips = explanation.references().into_iter().filter(|r| matches!(r, Reference::Kip(_)));
    let notes: Vec<String> = kips.map(|kip| kip.title()).chain(settings).collect();
    if !notes.is_empty() {
        writeln!(out, "    {}", paint.dim(&format!("[{}]", notes.join(", "))))?;
    }
    Ok(())
}
