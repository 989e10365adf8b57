//! Names the right command where one was given another's input.

use crate::arguments::Command;
use crate::{files, incident, terminal};
use clap::error::{ContextKind, ErrorKind};
use highwater_import::{Input, Note};
use highwater_scenario::text::Text;
use highwater_words::{Lang, signpost};
use std::fs::File;
use std::path::Path;
use std::process::ExitCode;

/// A larger file isn't read again only for a hint.
const BYTES_MAX: usize = 4 << 20;

const PROGRAM: &str = "Your program comes after `--`: highwater cluster [FILE] -- COMMAND";

/// What people bring.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Kind {
    Script,
    Setup,
    Logs,
    Error,
    Document,
    Folder,
}

/// The hint for the first argument that another command takes.
pub(crate) fn after(command: &Command, status: ExitCode, lang: Lang) -> Option<String> {
    use Kind::{Document, Error, Folder, Logs, Script, Setup};
    use std::slice::from_ref;
    let owned: Vec<String>;
    // A command that replays logs names `incident` itself, and so do `drill` and `import`.
    let has_failed = status == 2.into();
    let runs: &[Kind] = if has_failed { &[Script] } else { &[Script, Logs] };
    let (arguments, takes): (&[String], &[Kind]) = match command {
        Command::Run(options) => (&options.files, runs),
        Command::Advise(options) => (from_ref(&options.file), runs),
        Command::Why(options) => (from_ref(&options.file), runs),
        Command::Compare(options) => (from_ref(&options.file), runs),
        Command::Render(options) => (from_ref(&options.file), runs),
        Command::Link(options) => (from_ref(&options.file), runs),
        Command::Sweep(options) => (from_ref(&options.file), runs),
        Command::Diff(options) => (from_ref(&options.before), runs),
        Command::Search(options) => (options.file.as_slice(), runs),
        Command::Cluster(options) => {
            return (has_failed && options.may_lack_dashes()).then(|| PROGRAM.to_owned());
        }
        Command::Check { files } => (files, &[Script]),
        Command::Fmt(options) => (&options.files, &[Script]),
        Command::Drill(_) | Command::Import(_) | Command::Incident(_) if !has_failed => {
            return None;
        }
        Command::Drill(options) => (&options.files, &[Script, Setup, Logs, Folder]),
        Command::Import(options) => (&options.files, &[Script, Setup, Logs, Folder]),
        Command::Incident(options) => (&options.files, &[Logs]),
        Command::Lookup(options) if options.text.len() == 1 => (&options.text, &[Error, Logs]),
        Command::Lesson { files } => (files, &[Document]),
        Command::Docs(options) => {
            let files = options.paths.iter().filter(|path| path.is_file());
            owned = files.map(|path| path.to_string_lossy().into_owned()).collect();
            (&owned, &[Document])
        }
        _ => return None,
    };
    let kinds = arguments.iter().filter_map(|argument| Some((argument, kind(argument)?)));
    let (own, others): (Vec<_>, Vec<_>) = kinds.partition(|(_, kind)| takes.contains(kind));
    // `incident` takes settings from the files beside the logs.
    let is_beside_logs = matches!(command, Command::Incident(_)) && !own.is_empty();
    others.first().filter(|_| !is_beside_logs).map(|(argument, kind)| hint(argument, *kind, lang))
}

/// The hint for a file in place of a command, two scripts after `compare`, or a missing `--`.
pub(crate) fn after_wrong_usage(error: &clap::Error) -> Option<String> {
    let context = |kind| error.get(kind).map(ToString::to_string);
    if error.kind() == ErrorKind::InvalidSubcommand {
        let argument = context(ContextKind::InvalidSubcommand)?;
        return Some(hint(&argument, kind(&argument)?, Lang::En));
    }
    let usage =
        context(ContextKind::Usage).filter(|_| error.kind() == ErrorKind::UnknownArgument)?;
    let is_word = !context(ContextKind::InvalidArg)?.starts_with('-');
    if usage.contains(" cluster ") {
        return Some(PROGRAM.to_owned());
    }
    let is_second_script = is_word && usage.contains(" compare ");
    is_second_script.then(|| "To compare two scripts, run: highwater diff BEFORE AFTER".to_owned())
}

fn hint(argument: &str, kind: Kind, lang: Lang) -> String {
    let (t, call) =
        (signpost(lang), |name| format!("highwater {name} {}", terminal::quoted(argument)));
    let argument = &terminal::name(argument);
    match kind {
        Kind::Script => t.script(argument, &call("run")),
        Kind::Setup => t.setup(argument, &call("drill")),
        Kind::Logs => highwater_words::incident(lang).not_a_setup(argument, &call("incident")),
        Kind::Error => t.error(&call("lookup")),
        Kind::Document => t.document(argument, &call("docs --check"), &call("lesson")),
        Kind::Folder => t.folder(argument, &call("drill")),
    }
}

/// `None` for standard input, a pipe or a link, and for anything unknown.
fn kind(argument: &str) -> Option<Kind> {
    let path = Path::new(argument);
    let error = |text: &str| (!highwater_lookup::errors(text).is_empty()).then_some(Kind::Error);
    match path.extension().and_then(|ending| ending.to_str()) {
        _ if argument.starts_with("preset:") => return Some(Kind::Script),
        _ if highwater_scenario::link::is_link(argument) || argument == "-" => return None,
        _ if incident::has_logs(path) => return Some(Kind::Logs),
        _ if path.is_dir() => return Some(Kind::Folder),
        _ if !path.is_file() => return error(argument),
        Some("hw") => return Some(Kind::Script),
        Some("rst" | "adoc") => return Some(Kind::Document),
        _ => {}
    }
    let bytes = files::read_at_most(File::open(path).ok()?, BYTES_MAX).ok()??;
    let text = &Text::decode(&bytes).normalized();
    let setup = || highwater_import::read(&[Input { name: argument, text }], None);
    if highwater_lesson::is_lesson(text) {
        Some(Kind::Document)
    } else if argument.ends_with(".md") {
        // A copied script or file can stand in a fence.
        None
    } else if highwater_import::is_script(text) {
        Some(Kind::Script)
    } else if !setup().notes.iter().any(Note::is_error) {
        Some(Kind::Setup)
    } else {
        error(text)
    }
}
