//! `highwater drill`: what single failures do to a setup.

mod formats;
mod markdown;
mod paths;

use crate::arguments::{Drill, DrillFormat};
use crate::failure::Failure;
use crate::import::{self, Gathered, Text};
use crate::paint::Paint;
use crate::terminal::{self, Output};
use crate::{Answer, json, junit};
use highwater_import::drill::{DrillCause, DrillReport, DrillResult, Options};
use highwater_import::survey::{Known, Patch, Source, Survey};
use highwater_import::{Format, Setup};
use highwater_scenario::Lang;
use highwater_words::texts;
use std::io::Write;

/// No if there is a new finding. Fails if a file can't be read, after it has judged the others, and
/// if the files leave the answer open.
pub(crate) fn run(options: &Drill, lang: Lang, out: &mut Output) -> Answer {
    let kafka = import::release(options.kafka.as_deref())?;
    let known = options.baseline.as_deref().map(|path| baseline(path, lang)).transpose()?;
    let excluded = import::patterns(&options.exclude)?;
    let mut files = Gathered::of(&options.files, options.plan.as_deref(), &excluded, lang);
    // A later assignment of a partition is where it is to go.
    if let Some(path) = &options.plan {
        files.add(Ok(plan(path, lang)?), Source::Plan);
    }
    let inputs = files.inputs();
    let mut survey = Survey::new(&inputs, &files.sources, kafka);
    if let [folder] = &options.files[..] {
        survey.name_from(folder);
    }
    let is_read = import::announce(&survey, &inputs, &options.files, lang)? && !files.has_failed;
    let asked = Options { down: options.down.clone(), baseline: None, lang };
    let mut report = survey.drill(&asked, known.as_ref()).map_err(|error| error.message(lang))?;
    if !is_read {
        report.deny_pass(lang);
    }
    match (options.script, options.format()) {
        (Some(number), _) => out.write_script(script(&report, number)?)?,
        _ if options.diff => diff(survey.patch(&asked), &report, &options.files, lang, out)?,
        (_, DrillFormat::Text) => {
            let has_patch = || !survey.patch(&asked).files.is_empty();
            formats::text(&report, has_patch, &command(options), lang, Paint::of_stdout(), out)?
        }
        (_, DrillFormat::Json) => json::write(&report, out)?,
        (_, DrillFormat::Junit) => {
            junit::write(&formats::suites(&report, &options.files.join(" ")), out)?
        }
        (_, DrillFormat::Markdown) => markdown::write(&report, &survey.patch(&asked), lang, out)?,
    }
    out.flush()?;
    // The other formats have the warnings in them.
    if options.format() == DrillFormat::Text && options.script.is_none() && !options.diff {
        let others = report.warnings.iter().filter(|it| !report.cannot_tell.contains(it));
        others.for_each(|warning| import::warn(warning));
    }
    match report.result {
        _ if !is_read => Err(Failure::Reported),
        _ if options.script.is_some() => Ok(true),
        DrillResult::CannotTell => Err(Failure::Reported),
        result => Ok(result == DrillResult::Passed),
    }
}

/// Only the diff goes to standard output, so that it can be piped to `git apply`.
fn diff(
    mut patch: Patch,
    report: &DrillReport,
    arguments: &[String],
    lang: Lang,
    out: &mut Output,
) -> std::io::Result<()> {
    let mut said = paths::make_relative(&mut patch, arguments, lang);
    let (t, (diff, hint)) = (texts(lang).drill, patch.diff(lang));
    out.write_script(&diff)?;
    let empty = if patch.steps.is_empty() { t.no_edits } else { t.only_steps };
    said.extend(hint.or(diff.is_empty().then_some(empty)).map(str::to_owned));
    for (heading, lines) in [(t.steps, &formats::steps(&patch)), (t.missing, &report.cannot_tell)] {
        said.extend((!lines.is_empty()).then(|| heading.to_owned()));
        said.extend(lines.iter().map(|line| format!("  {line}")));
    }
    said.iter().for_each(|line| import::complain(line));
    Ok(())
}

fn baseline(path: &str, lang: Lang) -> Result<Known, Failure> {
    let text = import::read(path, path, lang)?;
    import::check(path, &text, lang)?;
    serde_json::from_str(&text).map_err(|error| {
        let message = format!("{path} is not a report of `highwater drill`: {error}");
        Failure::new(message, "write one with `highwater drill FILE... --json > baseline.json`")
    })
}

fn plan(path: &str, lang: Lang) -> Result<Text, Failure> {
    let file = Text::read(path, lang)?;
    let is_plan = |setup: Setup| {
        let mut partitions = setup.topics.iter().flat_map(|topic| &topic.partitions);
        setup.files[0].format == Some(Format::Listing) && partitions.any(|it| it.state.is_none())
    };
    if !is_plan(highwater_import::read(&[file.input()], None)) {
        let help = "--plan takes the JSON of `kafka-reassign-partitions.sh`";
        return Err(Failure::new(format!("{} has no reassignment", file.name), help));
    }
    Ok(file)
}

/// `number` counts from 1.
fn script(report: &DrillReport, number: usize) -> Result<&str, Failure> {
    let Some(finding) = number.checked_sub(1).and_then(|at| report.findings.get(at)) else {
        let help = "run the command without --script to see the findings and their numbers";
        return Err(Failure::new(format!("there is no finding {number}"), help));
    };
    let help = match finding.cause {
        DrillCause::UnknownVoters | DrillCause::OutsideVolume => {
            "scripts have no host names or volumes"
        }
        _ => "Kafka refuses to create that topic, so there is nothing to simulate",
    };
    finding
        .script
        .as_deref()
        .ok_or_else(|| Failure::new(format!("finding {number} has no script"), help))
}

/// The same call, without the options that choose what it prints.
fn command(options: &Drill) -> String {
    let file = |path: &String| if path == "-" { path.clone() } else { terminal::quoted(path) };
    let mut words: Vec<String> = options.files.iter().map(file).collect();
    let down: Vec<String> = options.down.iter().map(u32::to_string).collect();
    words.extend((!down.is_empty()).then(|| format!("--down {}", down.join(","))));
    words.extend(options.plan.iter().map(|plan| format!("--plan {}", file(plan))));
    words.extend(options.exclude.iter().map(|it| format!("--exclude {}", terminal::quoted(it))));
    words.extend(options.kafka.iter().map(|kafka| format!("--kafka {kafka}")));
    format!("highwater drill {}", words.join(" "))
}
