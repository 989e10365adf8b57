//! `highwater drill`: what single failures do to a setup.

mod formats;

use crate::arguments::{Drill, DrillFormat};
use crate::failure::Failure;
use crate::import::{self, Text};
use crate::paint::Paint;
use crate::terminal::{self, Output};
use crate::{Answer, json, junit};
use highwater_import::drill::{self, Baseline, DrillReport, Options};
use highwater_import::{Format, Input, Setup};
use highwater_scenario::Lang;
use std::io::Write;

/// No if there is a new finding. Fails if a file can't be read, after it has judged the others.
pub fn run(options: &Drill, lang: Lang, out: &mut Output) -> Answer {
    let kafka = import::release(options.kafka.as_deref())?;
    let baseline = options.baseline.as_deref().map(|path| baseline(path, lang)).transpose()?;
    let (mut files, is_whole) = import::read_all(&options.files, options.plan.as_deref(), lang);
    // A later assignment of a partition is where it is to go.
    files.extend(options.plan.as_deref().map(|path| plan(path, lang)).transpose()?);
    let inputs: Vec<Input> = files.iter().map(Text::input).collect();
    let setup = import::setup(&inputs, kafka, lang)?;
    let asked = Options { down: options.down.clone(), baseline, lang };
    let report = drill::drill(&setup, &inputs, &asked).map_err(|error| error.message(lang))?;
    let answer = match options.script {
        Some(number) => out.write_script(script(&report, number)?).map(|()| true),
        None => write(&report, options, lang, out).map(|()| report.passed),
    }?;
    out.flush()?;
    // The other formats have the warnings in them.
    let is_text = options.format() == DrillFormat::Text && options.script.is_none();
    let notes = setup.notes.iter().filter(|note| note.is_error() || is_text && !note.is_in_drill());
    import::report(notes, &setup, lang);
    let is_read = is_whole && setup.files.iter().all(|file| file.format.is_some());
    if is_read { Ok(answer) } else { Err(Failure::Reported) }
}

fn write(
    report: &DrillReport,
    options: &Drill,
    lang: Lang,
    out: &mut Output,
) -> std::io::Result<()> {
    match options.format() {
        DrillFormat::Text => {
            formats::text(report, &script_command(options), lang, Paint::of_stdout(), out)
        }
        DrillFormat::Json => json::write(report, out),
        DrillFormat::Junit => junit::write(&[formats::suite(report, options.files.join(" "))], out),
        DrillFormat::Markdown => formats::markdown(report, lang, out),
    }
}

fn baseline(path: &str, lang: Lang) -> Result<Baseline, Failure> {
    serde_json::from_str(&import::read(path, path, lang)?).map_err(|error| {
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
    let help = "Kafka refuses to create that topic, so there is nothing to simulate";
    finding
        .script
        .as_deref()
        .ok_or_else(|| Failure::new(format!("finding {number} has no script"), help))
}

/// The same call, up to the number of the finding whose script it prints.
fn script_command(options: &Drill) -> String {
    let file = |path: &String| if path == "-" { path.clone() } else { terminal::quoted(path) };
    let mut words: Vec<String> = options.files.iter().map(file).collect();
    let down: Vec<String> = options.down.iter().map(u32::to_string).collect();
    words.extend((!down.is_empty()).then(|| format!("--down {}", down.join(","))));
    words.extend(options.plan.iter().map(|plan| format!("--plan {}", file(plan))));
    words.extend(options.kafka.iter().map(|kafka| format!("--kafka {kafka}")));
    format!("highwater drill {} --script", words.join(" "))
}
