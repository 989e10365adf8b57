//! `highwater test`: finds where a service loses, repeats or stalls.

mod folder;
mod report;

use crate::Answer;
use crate::cluster::{hooks, input, results, samples};
use crate::failure::Failure;
use crate::paint::Paint;
use crate::progress::{self, Stage};
use crate::source::Source;
use crate::terminal::{self, Output};
use clap::builder::PossibleValuesParser;
use folder::Folder;
use highwater_live::service::{self, Input, News, Scripts, Test};
use highwater_live::{Hooks, Ids};
use highwater_protocol::Time;
use highwater_report::program::ProgramResult;
use highwater_report::service::{FindingReport, ScenarioReport, ServiceReport};
use highwater_words::{Lang, texts};
use std::ffi::OsString;
use std::io::Write;
use std::path::{Path, PathBuf};

const HELP: &str = "\
COMMAND runs once on a healthy cluster, and then once for each scenario. It is killed and started
again many times, so give it only a database that is meant for tests. It gets the brokers' addresses
in KAFKA_BOOTSTRAP_SERVERS, and an empty folder in HIGHWATER_DIR.

Each input has a new id, which must reach a result. Without --input or --send, COMMAND is a job that
ends by itself, and must write as many records as on a healthy cluster.

A SAMPLE is one record's value, and the id is its key. To set the key and headers, name the file
*.record, and begin it with lines such as `key: {long}` and `header: type=order`, then an empty one.

  highwater test --input orders=order.json -- python billing.py
  highwater test --input orders=order.json --results 'psql -Atc \"table invoices\"' -- ./billing
  highwater test --send 'curl -fsd id={id} localhost:8080/orders' -- java -jar shop.jar
  highwater test --input orders=order.json --break 'pg_ctl stop' --mend 'pg_ctl start' -- ./billing

Exit status: 0 nothing was found; 1 records were lost, repeated or stalled; 2 it can't tell.";

#[derive(clap::Args, Debug)]
#[command(after_help = HELP)]
pub(crate) struct Arguments {
    /// Your setup, such as a Compose file, a script, or both. A script's faults replace the
    /// scenarios [default: three brokers]
    #[arg(value_name = "FILE")]
    files: Vec<String>,
    /// Feed a topic with this file as each record's value; {id}, {uuid} or {number} in it becomes
    /// the record's id
    #[arg(long, value_name = "TOPIC=SAMPLE", value_parser = topic_and_sample)]
    input: Vec<Input>,
    /// A shell command that gives the service one {id}, as by HTTP; the id counts if it succeeds
    #[arg(long, value_name = "COMMAND", conflicts_with = "input")]
    send: Option<String>,
    /// A shell command that prints what the service has stored, one item a line [default: what it
    /// wrote to Kafka]
    #[arg(long, value_name = "COMMAND")]
    results: Option<String>,
    /// A shell command that runs before each run, such as one that empties a table
    #[arg(long, value_name = "COMMAND")]
    before: Option<String>,
    #[command(flatten)]
    hooks: hooks::Arguments,
    /// Declare that the service stops at a malformed record on purpose
    #[arg(long)]
    stops_at_malformed: bool,
    /// Declare that the service drops some of its input on purpose
    #[arg(long)]
    filters: bool,
    /// Declare that the service holds up to so many connections on purpose, as in a pool
    #[arg(long, value_name = "N")]
    connections: Option<usize>,
    /// Declare a dead-letter topic that has another name, or doesn't keep the input as it is
    #[arg(long, value_name = "TOPIC", value_delimiter = ',')]
    dead_letters: Vec<String>,
    /// Count repeats as findings too
    #[arg(long)]
    once: bool,
    /// Run only this scenario, after the healthy run
    #[arg(long, value_name = "NAME", value_delimiter = ',')]
    #[arg(value_parser = PossibleValuesParser::new(service::names()))]
    only: Vec<String>,
    /// Leave out this scenario
    #[arg(long, value_name = "NAME", value_delimiter = ',', hide_possible_values = true)]
    #[arg(conflicts_with = "only", value_parser = PossibleValuesParser::new(service::names()))]
    skip: Vec<String>,
    /// Print a scenario's script, and run nothing
    #[arg(long, value_name = "NAME", hide_possible_values = true)]
    #[arg(conflicts_with_all = ["only", "report"])]
    #[arg(value_parser = PossibleValuesParser::new(service::names()))]
    print: Option<String>,
    /// Scenarios at a time, if copies of the program share no port, file or database
    #[arg(long, value_name = "N", default_value_t = 1)]
    #[arg(value_parser = clap::value_parser!(u16).range(1..))]
    jobs: u16,
    /// How long the program may make no progress
    #[arg(long, value_name = "DURATION", default_value = "60s", value_parser = wait)]
    wait: Time,
    /// Write the result to this file: JUnit if its name ends with .xml, otherwise JSON
    #[arg(long, value_name = "FILE")]
    report: Option<PathBuf>,
    /// Keep scripts, logs and pictures in a new folder within this one [default: a temporary
    /// folder, unless the test passes]
    #[arg(long, value_name = "FOLDER")]
    out: Option<PathBuf>,
    /// Port of the first broker; the others take the next ones [default: the setup's ports, or any
    /// free ones]
    #[arg(long, value_parser = clap::value_parser!(u16).range(1..))]
    port: Option<u16>,
    /// Which setup runs, if the files have several
    #[arg(long, value_name = "NAME", requires = "files")]
    setup: Option<String>,
    /// The program to test, with its arguments
    #[arg(last = true)]
    command: Vec<OsString>,
}

fn topic_and_sample(text: &str) -> Result<Input, String> {
    let parts = text.split_once('=').filter(|(_, sample)| !sample.is_empty());
    let (topic, sample) = parts.ok_or("write a topic and a file, such as orders=order.json")?;
    if !highwater_scenario::is_legal_topic(topic) || topic.starts_with("__") {
        return Err("a topic's name has letters, digits, `.`, `_` and `-`".to_owned());
    }
    if sample.contains(['"', '\n']) {
        return Err("rename the file: a script can't name it".to_owned());
    }
    Ok(Input { topic: topic.to_owned(), sample: sample.to_owned() })
}

fn wait(text: &str) -> Result<Time, String> {
    let time = crate::arguments::time(text).map_err(|error| error.to_string())?;
    let is_sound = (1_000_000..=3_600_000_000).contains(&time.0);
    is_sound.then_some(time).ok_or_else(|| "write a time from 1s to 1h".to_owned())
}

pub(crate) fn run(options: &Arguments, lang: Lang, out: &mut Output) -> Answer {
    let inputs = options.files.iter().chain(options.input.iter().map(|input| &input.sample));
    let inputs = Vec::from_iter(inputs.map(Path::new).chain(options.command.iter().map(Path::new)));
    if let Some(path) = &options.report {
        results::clear(path, &inputs, results::is_report)?;
        report::write(path, &service::unfinished(lang), lang)?;
    }
    if options.command.is_empty() && options.print.is_none() {
        let help = "write it after `--`, as in: highwater test --input orders=order.json -- ./app";
        return Err(Failure::new("there is no program to test", help));
    }
    let test = read(options, lang)?;
    if let Some(name) = &options.print {
        out.write_script(&test.scripts.print(name, test.results.is_none(), lang)?)?;
        return Ok(true);
    }
    let (x, folder) = (texts(lang).service, Folder::new(options.out.as_deref())?);
    terminal::complain(&format!("{}\n", if test.is_job() { x.warning_job } else { x.warning }));
    service::forecast(&test).iter().for_each(|line| terminal::complain(&format!("{line}\n")));
    progress::start(lang);
    let (mut stage, mut done, mut planned) = (None, 0, 0);
    let report = service::run(&test, &folder, |news| match news {
        News::Said(sentence) => terminal::complain(&format!("{sentence}\n")),
        News::Planned(count) => {
            (stage, planned) = (Some(Stage::new(x.scenarios, count as u64)), count)
        }
        News::Ended(scenario, findings) => {
            done += usize::from(planned > 0);
            stage.iter().for_each(|stage| stage.set(done as u64));
            show(scenario, findings, ((done, planned), lang), out);
        }
    })?;
    progress::end();
    conclude(&report, folder, lang, out);
    if let Some(path) = &options.report {
        report::write(path, &report, lang)?;
    }
    if report.result == ProgramResult::CantTell {
        Err(Failure::Reported)
    } else {
        Ok(report.passed)
    }
}

fn read(options: &Arguments, lang: Lang) -> Result<Test, Failure> {
    let input::Input { script, own_lines, ports, caveats, .. } = match &options.files[..] {
        [] => input::compile(Source::new("<test>", String::new(), lang))?,
        files => input::read(files, options.setup.as_deref(), lang)?,
    };
    let mut topics = options.input.iter().map(|input| &input.topic);
    if let Some(topic) =
        topics.find(|it| options.input.iter().filter(|own| own.topic == **it).count() > 1)
    {
        return Err(Failure::new(
            format!("--input names {topic} twice"),
            "give each topic one sample",
        ));
    }
    let scripts = Scripts::new(&script, own_lines, options.input.clone())?;
    let hooks = options.hooks.read(&script)?;
    check(options, (&scripts, &script.source.name), &hooks)?;
    let is_given = |name: &str| options.input.iter().any(|input| input.sample == name);
    let each = scripts.inputs.iter().map(|Input { sample, .. }| {
        let script = (!is_given(sample)).then_some(&*script.source.name);
        Ok((sample.clone(), samples::read(sample, script)?))
    });
    Ok(Test {
        samples: each.collect::<Result<_, Failure>>()?,
        command: options.command.clone(),
        results: options.results.clone(),
        send: options.send.clone(),
        before: options.before.clone(),
        once: options.once,
        stops_at_malformed: options.stops_at_malformed,
        filters: options.filters,
        connections: options.connections.unwrap_or(0),
        dead_letters: options.dead_letters.clone(),
        only: options.only.clone(),
        skip: options.skip.clone(),
        jobs: options.jobs.into(),
        wait: options.wait.since(Time::ZERO),
        first_port: options.port,
        scripts,
        hooks,
        ports,
        caveats,
        lang,
    })
}

/// Refuses options that don't go together.
fn check(
    options: &Arguments,
    (scripts, file): (&Scripts, &str),
    hooks: &Hooks,
) -> Result<(), Failure> {
    let chooses = !options.only.is_empty() || !options.skip.is_empty() || options.print.is_some();
    if scripts.has_faults() && chooses {
        let message = format!("the faults of {file} replace the scenarios");
        return Err(Failure::new(
            message,
            "leave out --only, --skip and --print, or the file's faults",
        ));
    }
    if hooks.break_and_mend.is_none() && options.only == [service::DEPENDENCY_DOWN] {
        return Err(hooks::lacks_commands(service::DEPENDENCY_DOWN));
    }
    if let Some(send) = &options.send {
        if !scripts.inputs.is_empty() {
            return Err(Failure::new("both --send and a `sample` give input", "leave out one"));
        }
        if !Ids::has_placeholder(send.as_bytes()) && !send.contains("HIGHWATER_ID") {
            return Err(Failure::new("--send has no id", "write {id} where the command needs it"));
        }
    }
    if options.jobs > 1 && options.port.is_some() {
        return Err(Failure::new("runs can't share the ports of --port", "leave out --jobs"));
    }
    if options.jobs > 1 && options.before.is_some() {
        return Err(Failure::new("--before could disturb the other runs", "leave out --jobs"));
    }
    if options.jobs > 1 && hooks.kill.as_deref().is_some_and(|it| !service::names_its_run(it)) {
        let help = "leave out --jobs, or let the command find its copy by $HIGHWATER_DIR";
        return Err(Failure::new("--kill could reach the other runs", help));
    }
    Ok(())
}

/// An output that can't be written must not end the test.
fn print(lines: &[String], out: &mut Output) {
    let (answer, others) = lines.split_first().expect("there is an answer");
    let others: String = others.iter().map(|line| format!("  {line}\n")).collect();
    let _ =
        write!(out, "\n{}\n{others}", Paint::of_stdout().bold(answer)).and_then(|()| out.flush());
}

fn show(
    scenario: &ScenarioReport,
    findings: &[FindingReport],
    ((done, all), lang): ((usize, usize), Lang),
    out: &mut Output,
) {
    let x = texts(lang).service;
    let result = match scenario.result {
        Some(ProgramResult::Passed) if all == 0 => x.progress_healthy,
        Some(ProgramResult::Passed) => x.progress_passed,
        Some(ProgramResult::Failed) => x.progress_failed,
        _ => x.progress_cant_tell,
    };
    let count = if all > 0 { format!("[{done}/{all}] ") } else { String::new() };
    terminal::complain(&format!("{count}{}\n", x.named(&scenario.name, result)));
    for finding in findings {
        print(&service::describe(finding, lang), out);
        let _ = writeln!(out).and_then(|()| out.flush());
    }
}

fn conclude(report: &ServiceReport, folder: Folder, lang: Lang, out: &mut Output) {
    let kept =
        folder.close(!report.passed).map(|path| texts(lang).service.kept(&terminal::name(path)));
    print(&[&report.verdict[..], kept.as_slice()].concat(), out);
}
