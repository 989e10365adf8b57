//! `highwater`: runs, checks, draws and shares scripts. See `highwater --help`.
//!
//! Exit status: 0 success; 1 an expectation failed, `check` found errors, `drill` has a finding, or
//! a file is not formatted; 2 the command could not run (wrong usage, an unreadable file, a script
//! with errors, a run that takes too long).
//!
//! # Decisions
//!
//! - The tool writes files only through `files.rs`, and prints only through `terminal.rs`, which
//!   removes control characters.
//! - A closed output discards what is written, so every command ends with its own status.

mod advise;
mod arguments;
mod check;
mod cluster;
mod compare;
mod conform;
mod diff;
mod docs;
#[cfg(test)]
mod documented;
mod drill;
mod excerpt;
mod failure;
mod files;
mod format;
mod help;
mod import;
mod incident;
mod json;
mod junit;
mod lesson;
mod link;
mod lookup;
mod manual;
mod odds;
mod open;
mod page;
mod paint;
mod painter;
mod pictures;
mod presets;
mod progress;
mod render;
mod run;
mod search;
mod shards;
mod signpost;
mod site;
mod source;
mod style;
mod summary;
mod sweep;
mod table;
mod terminal;
mod test;
mod why;

use arguments::{Arguments, Command};
use clap::FromArgMatches;
use clap::parser::ValueSource;
use failure::Failure;
use highwater_scenario::Lang;
use progress::Stage;
use std::io::Write;
use std::process::ExitCode;
use terminal::Output;

// Large runs take about 15% less time than with glibc's allocator.
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

/// Whether the answer to what was asked is yes.
type Answer = Result<bool, Failure>;

fn main() -> ExitCode {
    let mut out = terminal::stdout();
    let matches = help::command().try_get_matches();
    let has_lang =
        matches.iter().any(|it| it.value_source("lang") != Some(ValueSource::DefaultValue));
    let parsed = matches.and_then(|it| Arguments::from_arg_matches(&it));
    let answer = match &parsed {
        Ok(arguments) => {
            carry_out(&arguments.command, has_lang.then_some(arguments.lang), &mut out)
        }
        Err(error) if error.use_stderr() => {
            // It may quote an argument.
            terminal::complain(&error.to_string());
            cluster::clear_after_wrong_usage();
            Err(Failure::Reported)
        }
        Err(help) => write!(out, "{help}").map(|()| true).map_err(Failure::from),
    };
    progress::end();
    let flushed = out.flush().map_err(Failure::from);
    let status = match answer.and_then(|good| flushed.map(|()| good)) {
        Ok(true) => ExitCode::SUCCESS,
        Ok(false) => ExitCode::FAILURE,
        Err(failure) => {
            failure.report();
            ExitCode::from(2)
        }
    };
    let hint = match &parsed {
        Ok(arguments) => signpost::after(&arguments.command, status, arguments.lang),
        Err(error) => signpost::after_wrong_usage(error),
    };
    hint.into_iter().for_each(|hint| terminal::complain(&(hint + "\n")));
    status
}

/// Does the same with every file. A file that fails is reported, and the others are still done.
fn for_each<T>(files: &[T], lang: Lang, mut one: impl FnMut(&T) -> Answer) -> Answer {
    let stage = Stage::new(highwater_words::texts(lang).progress.files, files.len() as u64);
    let mut all = Ok(true);
    for (done, file) in (1..).zip(files) {
        match one(file) {
            Ok(good) => all = all.map(|all| all && good),
            Err(failure) => {
                failure.report();
                all = Err(Failure::Reported);
            }
        }
        stage.set(done);
    }
    all
}

fn carry_out(command: &Command, chosen: Option<Lang>, out: &mut Output) -> Answer {
    let lang = chosen.unwrap_or_default();
    match command {
        Command::Run(options) => run::run(options, lang, out),
        Command::Advise(options) => advise::run(options, lang, out),
        Command::Check { files } => check::run(files, lang, out),
        Command::Import(options) => import::run(options, lang, out),
        Command::Cluster(options) => cluster::run(options, chosen, out),
        Command::Test(options) => test::run(options, lang, out),
        Command::Drill(options) => drill::run(options, lang, out),
        Command::Incident(options) => incident::run(options, lang, out),
        Command::Lookup(options) => lookup::run(options, chosen, out),
        Command::Lesson { files } => lesson::run(files, lang, out),
        Command::Fmt(options) => format::run(options, lang, out),
        Command::Docs(options) => docs::run(options, lang, out),
        Command::Site(options) => site::run(options, lang, out),
        Command::Link(options) => link::run(options, lang, out),
        Command::Open(options) => open::run(options, lang, out),
        Command::Why(options) => why::run(options, lang, out),
        Command::Compare(options) => compare::run(options, lang, out),
        Command::Diff(options) => diff::run(options, lang, out),
        Command::Sweep(options) => sweep::run(options, lang, out),
        Command::Render(options) => render::run(options, lang, out),
        Command::Search(options) => search::run(options, lang, out),
        Command::Conform(options) => {
            progress::start(lang);
            conform::run(options, out)
        }
        Command::Completions { shell } => manual::completions(*shell, out),
        Command::Manual { folder } => manual::write(folder),
        Command::Presets { id, kafka, json } => {
            presets::run(id.as_deref(), kafka.as_deref(), *json, chosen, out)
        }
    }
}
