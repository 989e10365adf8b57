//! The files that the arguments name, and those in their folders that have a part of a setup.

use super::{Text, hint_at_incident};
use crate::failure::Failure;
use crate::files::ReadError;
use crate::walk::Walk;
use crate::{incident, terminal};
use highwater_import::drill::Baseline;
use highwater_import::{Format, Input};
use highwater_scenario::Lang;
use highwater_words::texts;
use std::path::Path;

const ENDINGS: [&str; 9] =
    [".properties", ".conf", ".config", ".yml", ".yaml", ".json", ".txt", ".sh", ".env"];
/// These hold copies of a project's files, or other people's.
const GENERATED: [&str; 4] = ["build", "node_modules", "target", "vendor"];

/// A file, with the folder in which it was found unless an argument names it.
type Found<'a> = (Text, Option<&'a str>);

/// Reads what can be read, reports the rest, and says whether all was read. `plan` is a file
/// that the caller reads itself.
pub fn read_all(arguments: &[String], plan: Option<&str>, lang: Lang) -> (Vec<Text>, bool) {
    let arguments = || arguments.iter().map(String::as_str);
    let is_folder = |argument: &&str| *argument != "-" && Path::new(argument).is_dir();
    let mut walk = Walk::new(is_wanted, &GENERATED);
    for file in arguments().filter(|it| !is_folder(it)).chain(plan) {
        walk.visit(Path::new(file));
    }
    let (mut files, mut is_whole) = (Vec::new(), true);
    for argument in arguments() {
        let folder = Some(argument).filter(is_folder);
        let results = match folder {
            Some(folder) => read_folder(folder, &mut walk, lang),
            None => vec![Text::read(argument, lang)],
        };
        is_whole &= results.iter().all(Result::is_ok);
        let read = results.into_iter().filter_map(|it| it.inspect_err(Failure::report).ok());
        files.extend(read.map(|file| (file, folder)));
    }
    if files.iter().any(|(_, folder)| folder.is_some()) {
        keep_known(&mut files);
    }
    let files: Vec<Text> = files.into_iter().map(|(file, _)| file).collect();
    for folder in arguments().filter(is_folder) {
        is_whole &= list(folder, &files, lang).inspect_err(Failure::report).is_ok();
    }
    (files, is_whole)
}

fn is_wanted(name: &str) -> bool {
    name == ".env" || !name.starts_with('.') && ENDINGS.iter().any(|it| name.ends_with(it))
}

fn read_folder(folder: &str, walk: &mut Walk, lang: Lang) -> Vec<Result<Text, Failure>> {
    let mut paths = Vec::new();
    let error = walk.collect(Path::new(folder), &mut paths).err();
    // The later file counts, so `compose.override.yml` must follow `compose.yml`.
    paths.sort_by_cached_key(|path| path.with_extension(""));
    let files = paths.iter().map(|path| Text::read(&path.to_string_lossy(), lang));
    files.chain(error.map(|error| Err(ReadError::Io(error).about(folder, lang)))).collect()
}

/// The files are tried together, since some mean nothing without another.
fn keep_known(files: &mut Vec<Found>) {
    let inputs: Vec<Input> = files.iter().map(|(file, _)| file.input()).collect();
    let mut read = highwater_import::read(&inputs, None).files.into_iter();
    files.retain(|(file, folder)| match read.next().and_then(|file| file.format) {
        _ if folder.is_none() => true,
        // A script is a whole setup, and often made of the files beside it.
        None | Some(Format::Script) => false,
        // Any file with a line such as `A=1` has this format.
        Some(Format::Variables) => file.name.ends_with(".env"),
        // A drill's report quotes commands and reassignments.
        Some(_) => serde_json::from_str::<Baseline>(&file.text).is_err(),
    });
}

/// Says which of a folder's files are read. Fails if none is.
fn list(folder: &str, files: &[Text], lang: Lang) -> Result<(), Failure> {
    let t = texts(lang).import;
    let paths = files.iter().filter_map(|file| Path::new(&file.name).strip_prefix(folder).ok());
    let names: Vec<_> = paths.map(Path::to_string_lossy).collect();
    if names.is_empty() {
        let help = match incident::has_logs(Path::new(folder)) {
            true => hint_at_incident(folder, lang),
            false => t.name_a_file.to_owned(),
        };
        return Err(Failure::new(t.nothing_in_folder(folder), help));
    }
    terminal::complain(&(t.from_folder(folder, &names.join(", ")) + "\n"));
    Ok(())
}
