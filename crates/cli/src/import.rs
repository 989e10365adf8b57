//! `highwater import`: a script for the files that people already have.

mod folders;
mod listing;

pub(crate) use folders::Gathered;
pub(crate) use listing::patterns;

use crate::Answer;
use crate::arguments::Import;
use crate::failure::Failure;
use crate::files::{self, ReadError};
use crate::paint::Paint;
use crate::source;
use crate::terminal::{self, Output};
use highwater_import::survey::Survey;
use highwater_import::{self as import, FILE_MAX, Input, Note, Problem, Setup};
use highwater_incident::looks_like_log;
use highwater_scenario::Lang;
use highwater_scenario::generation::{self, Generation};
use highwater_scenario::link::is_link;
use highwater_scenario::text::{TextError, has_zero_bytes};
use highwater_words::texts;
use std::fs::File;
use std::io;
use std::path::Path;

/// What an argument names, with its name for messages.
pub(crate) struct Text {
    pub name: String,
    text: String,
}

impl Text {
    /// An example or a link is a script too.
    pub(crate) fn read(argument: &str, lang: Lang) -> Result<Text, Failure> {
        if argument.starts_with("preset:") || is_link(argument) && !Path::new(argument).is_file() {
            let source = source::read_as_written(argument, lang)?;
            return Ok(Text { name: source.name, text: source.text });
        }
        let name = if argument == "-" { "<stdin>" } else { argument };
        Ok(Text { name: name.to_owned(), text: read(argument, name, lang)? })
    }

    fn checked(self, lang: Lang) -> Result<Text, Failure> {
        check(&self.name, &self.text, lang).map(|()| self)
    }

    pub(crate) fn input(&self) -> Input<'_> {
        Input { name: &self.name, text: &self.text }
    }
}

/// Prints the script of the files that can be read. Fails if one of them can't.
pub(crate) fn run(options: &Import, lang: Lang, out: &mut Output) -> Answer {
    let kafka = release(options.kafka.as_deref())?;
    let files = Gathered::of(&options.files, None, &patterns(&[])?, lang);
    let inputs = files.inputs();
    let survey = Survey::new(&inputs, &files.sources, kafka);
    let is_read = announce(&survey, &inputs, &options.files, lang)? && !files.has_failed;
    let Some(setup) = survey.setups().next() else {
        let nothing = texts(lang).import.nothing_in_folder(&options.files.join(" "));
        return Err(Failure::new(nothing, "`highwater drill` says what is missing"));
    };
    let script = import::script(&setup, import::Failure::Example, lang);
    out.write_script(&script.text)?;
    io::Write::flush(out)?;
    report(setup.notes.iter().chain(&script.notes), &setup, lang);
    warn_of_others(survey.names(), lang);
    if is_read { Ok(true) } else { Err(Failure::Reported) }
}

/// What `--kafka` names.
pub(crate) fn release(name: Option<&str>) -> Result<Option<Generation>, Failure> {
    let find = |name| {
        let help = format!("the releases are {}", generation::known().join(", "));
        generation::find(name).map_err(|_| Failure::new(format!("there is no Kafka {name}"), help))
    };
    name.map(find).transpose()
}

/// Says what is read and what can't be, and whether that is all that was asked for. Fails if none
/// of the files has any part of a setup.
pub(crate) fn announce(
    survey: &Survey,
    inputs: &[Input],
    arguments: &[String],
    lang: Lang,
) -> Result<bool, Failure> {
    let (has_all, errors) = (folders::list(survey, arguments, lang), survey.errors(lang));
    for error in &errors {
        complain(&format!("{}: {error}", Paint::of_stderr().red("error")));
    }
    if !survey.has_something() {
        let mut named = inputs.iter().filter(|_| !errors.is_empty());
        if let Some(log) = named.find(|it| looks_like_log(it.text.as_bytes())) {
            terminal::complain(&(hint_at_incident(log.name, lang) + "\n"));
        }
        return Err(Failure::Reported);
    }
    Ok(has_all && errors.is_empty())
}

pub(crate) fn warn(message: &str) {
    complain(&format!("{}: {message}", Paint::of_stderr().yellow("warning")));
}

pub(crate) fn complain(message: &str) {
    terminal::complain(&(one_line(message) + "\n"));
}

/// A message with the names of files in it. None of them starts a line of its own, or a command for
/// GitHub's runner.
pub(crate) fn one_line(message: &str) -> String {
    let line = message.replace('\n', "\\n");
    if line.trim_start().starts_with("::") { line.replacen("::", "./::", 1) } else { line }
}

/// The text of a file that is no script, so it may be larger, and only its ASCII counts.
pub(crate) fn read(argument: &str, name: &str, lang: Lang) -> Result<String, Failure> {
    let bytes = match argument {
        "-" => files::read_at_most(io::stdin().lock(), FILE_MAX),
        path => File::open(path).and_then(|file| match file.metadata()?.len() > FILE_MAX as u64 {
            true => Ok(None),
            false => files::read_at_most(file, FILE_MAX),
        }),
    };
    let bytes = bytes.map_err(|error| ReadError::Io(error).about(name, lang))?;
    let too_large = || format!("{name}: {}", Problem::TooLarge.message(lang));
    // A patch has to match the file's own line ends.
    Ok(highwater_scenario::text::Text::decode(&bytes.ok_or_else(too_large)?).raw().to_owned())
}

/// Refuses a text of [`read`] in which not even the ASCII can be read.
pub(crate) fn check(name: &str, text: &str, lang: Lang) -> Result<(), Failure> {
    match has_zero_bytes(text) {
        true => Err(ReadError::Text(TextError::ZeroBytes).about(name, lang)),
        false => Ok(()),
    }
}

/// The setups in files that a command was given in place of a script, with their names. `None` if
/// the files are nothing that Highwater knows, and otherwise at least one.
pub(crate) fn setups(
    files: &Gathered,
    kafka: Option<Generation>,
    lang: Lang,
) -> Result<Option<Vec<(String, Setup)>>, Failure> {
    if files.has_failed {
        return Err(Failure::Reported);
    }
    let inputs = files.inputs();
    // A script in another encoding gets the error of a script.
    if matches!(&inputs[..], [only] if import::is_script(only.text)) {
        return Ok(None);
    }
    let survey = Survey::new(&inputs, &files.sources, kafka);
    let setups = Vec::from_iter(survey.names().map(str::to_owned).zip(survey.setups()));
    let unknown = Problem::Unrecognised.message(lang);
    let counts = |error: &String| !setups.is_empty() || !error.ends_with(&unknown);
    match survey.errors(lang).into_iter().find(counts) {
        Some(error) => Err(error.into()),
        None => Ok((!setups.is_empty()).then_some(setups)),
    }
}

/// The script for the first of the [`setups`] in the file `name`.
pub(crate) fn in_place_of_script(
    name: &str,
    setups: &[(String, Setup)],
    failure: import::Failure,
    lang: Lang,
) -> String {
    let (setup, command) = (&setups[0].1, format!("highwater import {}", argument_for(name)));
    let script = import::script(setup, failure, lang);
    terminal::complain(&(texts(lang).import.as_script(name, &command) + "\n"));
    report(setup.notes.iter().chain(&script.notes), setup, lang);
    warn_of_others(setups.iter().map(|(name, _)| name.as_str()), lang);
    script.text
}

fn warn_of_others<'a>(names: impl Iterator<Item = &'a str>, lang: Lang) {
    if let [first, others @ ..] = &Vec::from_iter(names)[..]
        && !others.is_empty()
    {
        warn(&texts(lang).import.several(first, &others.join(", ")));
    }
}

fn hint_at_incident(name: &str, lang: Lang) -> String {
    texts(lang).incident.not_a_setup(name, &format!("highwater incident {}", argument_for(name)))
}

fn argument_for(name: &str) -> String {
    if name == "<stdin>" { "-".to_owned() } else { terminal::quoted(name) }
}

pub(crate) fn report<'a>(notes: impl Iterator<Item = &'a Note>, setup: &Setup, lang: Lang) {
    let paint = Paint::of_stderr();
    for note in notes {
        let word = if note.is_error() { paint.red("error") } else { paint.yellow("warning") };
        complain(&format!("{word}: {}", note.message(&setup.files, lang)));
    }
}
