//! The files that the arguments name, those in their folders that may be part of a setup, and those
//! that any of them needs.

use super::{Text, complain, hint_at_incident, listing};
use crate::failure::Failure;
use crate::files::ReadError;
use crate::progress::{self, Stage};
use crate::{incident, source};
use highwater_import::Input;
use highwater_import::survey::{self, Source, Survey};
use highwater_scenario::Lang;
use highwater_words::texts;
use ignore::gitignore::Gitignore;
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

/// The list of what was read names so many files.
const LISTED_MAX: usize = 12;

#[derive(Default)]
pub(crate) struct Gathered {
    files: Vec<Text>,
    /// Their real paths, since a file can have several names.
    seen: BTreeSet<PathBuf>,
    pub sources: Vec<Source>,
    /// Whether a file or a folder couldn't be read. That has been reported.
    pub has_failed: bool,
}

impl Gathered {
    /// `plan` is a file that the caller adds itself.
    pub(crate) fn of(
        arguments: &[String],
        plan: Option<&str>,
        excluded: &Gitignore,
        lang: Lang,
    ) -> Gathered {
        let mut all = Gathered::default();
        let arguments = || arguments.iter().map(String::as_str);
        if let Some(plan) = plan {
            all.is_new(Path::new(plan));
        }
        let (folders, files): (Vec<&str>, Vec<&str>) = arguments().partition(|it| is_folder(it));
        folders.into_iter().for_each(|folder| all.add_folder(folder, excluded, lang));
        // A file that a folder has given already stays with its neighbours.
        for file in files {
            if all.is_new(Path::new(file)) || !Path::new(file).is_file() {
                all.add(Text::read(file, lang).and_then(|it| it.checked(lang)), Source::Named);
            }
        }
        let folder = |argument| match Path::new(argument) {
            path if path.is_dir() => path.canonicalize().ok(),
            path => Some(path.canonicalize().ok()?.parent()?.to_owned()),
        };
        all.add_references(&arguments().filter_map(folder).collect::<Vec<_>>(), lang);
        all
    }

    /// The same for arguments that were first tried as scripts. A pipe can't be read again, so its
    /// text comes from that try.
    pub(crate) fn after(
        tried: &[(&str, &Result<source::Source, Failure>)],
        lang: Lang,
    ) -> Gathered {
        let (mut paths, mut pipes) = (Vec::new(), Vec::new());
        for (argument, written) in tried {
            match written {
                Ok(own) if *argument == "-" || !Path::new(argument).is_file() => pipes.push(own),
                _ => paths.push((*argument).to_owned()),
            }
        }
        let mut all = Gathered::of(&paths, None, &Gitignore::empty(), lang);
        for pipe in pipes {
            all.add(Ok(Text { name: pipe.name.clone(), text: pipe.text.clone() }), Source::Named);
        }
        all
    }

    pub(crate) fn add(&mut self, file: Result<Text, Failure>, source: Source) {
        self.has_failed |= file.as_ref().inspect_err(|failure| failure.report()).is_err();
        self.sources.extend(file.is_ok().then_some(source));
        self.files.extend(file);
    }

    fn is_new(&mut self, path: &Path) -> bool {
        path.canonicalize().is_ok_and(|real| self.seen.insert(real))
    }

    fn add_folder(&mut self, folder: &str, excluded: &Gitignore, lang: Lang) {
        progress::start(lang);
        let (mut paths, error) = listing::list(Path::new(folder), excluded);
        if let Some(error) = error {
            self.add(Err(ReadError::Io(error).about(folder, lang)), Source::Found);
        }
        // The later file counts, so `compose.override.yml` must follow `compose.yml`.
        paths.sort_by_cached_key(|path| path.with_extension(""));
        let stage = Stage::new(texts(lang).bring.reading, paths.len() as u64);
        for (done, path) in (0..).zip(&paths) {
            stage.set(done);
            match Text::read(&path.strip_prefix(".").unwrap_or(path).to_string_lossy(), lang) {
                Ok(file) if !survey::may_matter(&file.input()) => {}
                _ if path.exists() && !self.is_new(path) => {}
                file => self.add(file.and_then(|it| it.checked(lang)), Source::Found),
            }
        }
    }

    /// Nothing is read from outside of `folders`, not even through a link.
    fn add_references(&mut self, folders: &[PathBuf], lang: Lang) {
        let is_inside = |path: &Path| {
            path.is_file()
                && path
                    .canonicalize()
                    .is_ok_and(|real| folders.iter().any(|it| real.starts_with(it)))
        };
        let mut next = 0;
        while let Some(file) = self.files.get(next) {
            let named = Path::new(&file.name).is_file().then(|| survey::references(&file.input()));
            for path in named.into_iter().flatten() {
                if is_inside(Path::new(&path)) && self.is_new(Path::new(&path)) {
                    let file = Text::read(&path, lang).and_then(|it| it.checked(lang));
                    self.add(file, Source::Referenced);
                }
            }
            next += 1;
        }
    }

    pub(crate) fn inputs(&self) -> Vec<Input<'_>> {
        self.files.iter().map(Text::input).collect()
    }
}

fn is_folder(argument: &str) -> bool {
    argument != "-" && Path::new(argument).is_dir()
}

/// Says which of a folder's files are read. False if none is, which has been reported.
pub(crate) fn list(survey: &Survey, arguments: &[String], lang: Lang) -> bool {
    let (t, read, mut has_all) = (texts(lang).import, survey.files_read(), true);
    for folder in arguments.iter().filter(|argument| is_folder(argument)) {
        let root = Path::new(folder).strip_prefix(".").unwrap_or(Path::new(folder));
        let paths = read.iter().filter_map(|name| Path::new(name).strip_prefix(root).ok());
        let mut names: Vec<_> = paths.map(Path::to_string_lossy).collect();
        if names.len() > LISTED_MAX {
            names.splice(LISTED_MAX.., ["…".into()]);
        }
        if !names.is_empty() {
            complain(&t.from_folder(folder, &names.join(", ")));
        } else if !survey.has_something() || !read.is_empty() {
            let has_logs = incident::has_logs(Path::new(folder));
            let help =
                if has_logs { hint_at_incident(folder, lang) } else { t.name_a_file.to_owned() };
            Failure::new(t.nothing_in_folder(folder), help).report();
            has_all = false;
        }
    }
    has_all
}
