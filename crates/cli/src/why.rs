//! `highwater why`: explains what happened in a run.

use crate::paint::Paint;
use crate::{Answer, arguments, json, odds, render, run, source};
use highwater_explain::Verdict;
use highwater_explain::message::Sentences;
use highwater_explain::message::causes::{Story, words};
use highwater_explain::message::figures::short_instant;
use highwater_explain::message::why::value;
use highwater_explain::why::{Group, Reference, Subject, concerns};
use highwater_report::WhyReport;
use highwater_scenario::Lang;
use highwater_sim::Recording;
use std::io::{self, Write};

/// The short answer has at most this many words.
const WORDS_MAX: usize = 400;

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
        in_short(&verdict, &command, lang, out)?;
        return Ok(true);
    }
    let why = verdict.why();
    let subjects: Vec<&Subject> = match options.at {
        Some(at) => why.around(at, partition).into_iter().collect(),
        None => why.subjects().iter().filter(|subject| concerns(subject, partition)).collect(),
    };
    if options.json {
        json::write(&WhyReport::new(&run, why, &subjects, lang), out)?;
        return Ok(true);
    }
    let (sentences, paint) = (Sentences::new(&run, lang), Paint::of_stdout());
    let is_new =
        |subject: &&&Subject| options.at.is_some() || !why.is_grouped_with_earlier(subject);
    for (i, subject) in subjects.iter().filter(is_new).enumerate() {
        if i > 0 {
            writeln!(out)?;
        }
        write(&why.group(subject), &sentences, paint, out)?;
    }
    if subjects.is_empty() {
        writeln!(out, "{}", sentences.nothing())?;
    }
    Ok(true)
}

/// Each harm in numbered steps. Once the words run out, the lesser harms have only their titles.
fn in_short(verdict: &Verdict, command: &str, lang: Lang, out: &mut impl Write) -> io::Result<()> {
    let (writer, paint) = (verdict.writer(), Paint::of_stdout());
    let mut stories: Vec<Story> = writer.stories().collect();
    let mut footnotes = writer.footnotes();
    if stories.is_empty() {
        let mut lines = verdict.lines().into_iter();
        let title = lines.next().unwrap_or_default();
        stories.push(Story { title, steps: Vec::new(), notes: lines.collect() });
    }
    footnotes.push(highwater_words::texts(lang).cause.see_all(command));
    let mut left = WORDS_MAX.saturating_sub(footnotes.iter().map(|it| words(it)).sum());
    stories.retain(|story| take(&mut left, words(&story.title)));
    for (place, story) in stories.iter().enumerate() {
        writeln!(out, "{}", paint.bold(&story.title))?;
        if take(&mut left, story.words() - words(&story.title)) || place == 0 {
            for (number, (_, step)) in (1..).zip(&story.steps) {
                writeln!(out, "  {number}. {step}")?;
            }
            story.notes.iter().try_for_each(|note| writeln!(out, "  {note}"))?;
        }
        writeln!(out)?;
    }
    footnotes.iter().try_for_each(|note| writeln!(out, "{}", paint.dim(note)))
}

/// Takes so many words from those that are `left`, if there are enough.
fn take(left: &mut usize, words: usize) -> bool {
    left.checked_sub(words).map(|rest| *left = rest).is_some()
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
