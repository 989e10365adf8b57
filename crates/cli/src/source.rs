//! Where a script comes from.

use crate::failure::Failure;
use crate::files::{self, ReadError, TextFile};
use crate::import::Gathered;
use crate::{import, incident, progress, terminal};
use highwater_import::Failure as ExampleFailure;
use highwater_scenario::link::{self, View, is_link, picture};
use highwater_scenario::{Lang, presets, secrets, text};
use std::borrow::Cow;
use std::fs::File;
use std::io;
use std::path::Path;

#[derive(Debug)]
pub(crate) struct Source {
    /// For messages: the path, `<stdin>`, `preset:ID`, `<link>` or `<import PATH>`.
    pub name: String,
    /// Its lines end with `\n`.
    pub text: String,
    /// The number of its first line: 1, unless it is part of a document.
    pub first_line: u32,
    /// The language of whatever is said about it.
    pub lang: Lang,
    /// The file that holds this text, if one does.
    pub file: Option<TextFile>,
    /// The path of the file of which it was made, if that is no script.
    pub imported_from: Option<String>,
    /// What its link says to look at.
    pub view: View,
    /// The script of an earlier run that its link holds.
    pub before: Option<String>,
    /// The table that its link asks for.
    pub sweep: Option<link::Sweep>,
}

impl Source {
    pub(crate) fn new(name: &str, text: String, lang: Lang) -> Source {
        let (name, view) = (terminal::name(name), View::default());
        Source {
            name,
            text,
            first_line: 1,
            lang,
            file: None,
            imported_from: None,
            view,
            before: None,
            sweep: None,
        }
    }

    /// Whether it was made of a setup or of logs.
    pub(crate) fn is_generated(&self) -> bool {
        self.imported_from.is_some() || self.name == "<import <stdin>>"
    }

    /// The text for a link. Warns if that lacks a password.
    pub(crate) fn to_share(&self) -> Cow<'_, str> {
        if let Some(first) = secrets::find(&self.text).first() {
            let place = format!("{}:{}", self.name, self.text[..first.end].lines().count());
            import::warn(&highwater_words::texts(self.lang).link.secret_masked(&place));
        }
        secrets::mask(&self.text)
    }

    /// The argument that names this source again; `FILE` for standard input and for long links.
    pub(crate) fn argument(&self) -> String {
        let path = self.file.as_ref().and_then(|file| file.path.to_str());
        let preset = self.name.starts_with("preset:").then_some(&*self.name);
        let name = path.or(preset).or(self.imported_from.as_deref());
        name.map_or("FILE".to_owned(), terminal::quoted)
    }
}

/// Reads what `argument` names: see the help of the command line.
pub(crate) fn read(argument: &str, lang: Lang) -> Result<Source, Failure> {
    read_or_import(argument, ExampleFailure::Example, lang)
}

/// The same for a command that adds failures of its own.
pub(crate) fn read_for_search(argument: &str, lang: Lang) -> Result<Source, Failure> {
    read_or_import(argument, ExampleFailure::None, lang)
}

fn read_or_import(argument: &str, failure: ExampleFailure, lang: Lang) -> Result<Source, Failure> {
    if let Some(source) = of_picture(argument, lang)? {
        return Ok(source);
    }
    if let Some(source) = of_logs(argument, lang)? {
        return Ok(source);
    }
    let source = read_as_written(argument, lang);
    if !may_be_setup(argument, &source) {
        return source;
    }
    let files = Gathered::after(&[(argument, &source)], lang);
    let Some(setups) = import::setups(&files, None, lang)? else { return source };
    let name = if argument == "-" { "<stdin>" } else { argument };
    let script = import::in_place_of_script(name, &setups, failure, lang);
    progress::start(lang);
    // Without a `file`, no command writes the script over what was imported.
    let source = Source::new(&format!("<import {name}>"), script, lang);
    Ok(Source { imported_from: (argument != "-").then(|| argument.to_owned()), ..source })
}

/// The script that a picture carries, if `argument` names a picture.
fn of_picture(argument: &str, lang: Lang) -> Result<Option<Source>, Failure> {
    let read = |file| files::read_at_most(file, text::FILE_MAX).ok().flatten();
    let file = Path::new(argument).is_file().then(|| File::open(argument).ok()).flatten();
    let fragment = |bytes: Vec<u8>| picture::fragment_in(&bytes, text::Text::decode(&bytes).raw());
    match file.and_then(read).and_then(fragment) {
        None => Ok(None),
        Some(Ok(fragment)) => {
            let source =
                from_link(&fragment, &format!("the script in {}", terminal::name(argument)), lang)?;
            progress::start(lang);
            Ok(Some(Source { name: terminal::name(argument), ..source }))
        }
        Some(Err(error)) => {
            let (reason, help) = (error.message(lang), error.help(lang));
            Err(Failure::new(format!("can't read {}: {reason}", terminal::name(argument)), help))
        }
    }
}

/// The replay of an incident, if `argument` names logs.
pub(crate) fn of_logs(argument: &str, lang: Lang) -> Result<Option<Source>, Failure> {
    Ok(incident::in_place_of_script(argument, lang)?.map(|script| {
        let source = Source::new(&format!("<incident {argument}>"), script, lang);
        Source { imported_from: Some(argument.to_owned()), ..source }
    }))
}

/// Whether a file isn't meant as a script, by what [`read_as_written`] gave for it.
pub(crate) fn may_be_setup(argument: &str, written: &Result<Source, Failure>) -> bool {
    match written {
        _ if argument.ends_with(".hw") => false,
        Ok(Source { file, name, text, .. }) => {
            (file.is_some() || name == "<stdin>")
                && !highwater_lesson::is_lesson(text)
                && !highwater_import::is_script(text)
        }
        // A setup may be larger than a script, and in any encoding.
        Err(_) => Path::new(argument).is_file(),
    }
}

/// Reads a script or a lesson, and imports nothing.
pub(crate) fn read_as_written(argument: &str, lang: Lang) -> Result<Source, Failure> {
    let source = if let Some(id) = argument.strip_prefix("preset:") {
        Source::new(argument, preset(id)?.script_in(lang), lang)
    } else if is_link(argument) && !Path::new(argument).is_file() {
        from_link(argument, "the link", lang)?
    } else if argument == "-" {
        let text = files::read_text(io::stdin().lock()).map_err(|it| it.about("<stdin>", lang))?;
        or_its_link(Source::new("<stdin>", text.normalized(), lang))?
    } else if let Some(source) = of_picture(argument, lang)? {
        source
    } else {
        let file = TextFile::read(Path::new(argument)).map_err(|error| match error {
            ReadError::Io(error) => cannot_read(argument, &error),
            other => other.about(argument, lang),
        })?;
        let source = Source::new(argument, file.text.normalized(), lang);
        or_its_link(Source { file: Some(file), ..source })?
    };
    progress::start(lang);
    Ok(source)
}

/// A file can hold a link instead of a script.
fn or_its_link(source: Source) -> Result<Source, Failure> {
    if !is_link(&source.text) {
        return Ok(source);
    }
    from_link(&source.text, &format!("the link in {}", source.name), source.lang)
}

/// Whether `argument` is the path of a file that could be created.
pub(crate) fn is_new_file(argument: &str) -> bool {
    let path = Path::new(argument);
    let folder = path.parent().filter(|folder| !folder.as_os_str().is_empty());
    let is_name = argument != "-" && !argument.starts_with("preset:") && !is_link(argument);
    is_name
        && presets::find(argument).is_none()
        && !path.exists()
        && folder.is_none_or(Path::is_dir)
}

pub(crate) fn preset(id: &str) -> Result<&'static presets::Preset, Failure> {
    presets::find(id).ok_or_else(|| {
        Failure::new(format!("there is no example `{id}`"), "`highwater presets` lists them")
    })
}

fn from_link(link: &str, what: &str, lang: Lang) -> Result<Source, Failure> {
    let unreadable = |error: link::LinkError| {
        let message = format!("can't read {what}: {}", error.message(lang));
        Failure::new(message, "copy the whole link again")
    };
    let before = link::decode_before(link).transpose().map_err(unreadable);
    let sweep = link::Sweep::decode(link).transpose().map_err(unreadable);
    let link = link::decode(link).map_err(unreadable)?;
    let source = Source::new("<link>", text::normalize(&link.text), lang);
    Ok(Source { view: link.view, before: before?, sweep: sweep?, ..source })
}

/// The script to compare a source with: the one that `argument` names, or that of its link.
pub(crate) fn earlier(source: &Source, argument: Option<&str>) -> Result<Option<Source>, Failure> {
    let linked = |text: &String| Source::new("<link>", text.clone(), source.lang);
    let named = argument.map(|argument| read(argument, source.lang)).transpose()?;
    Ok(named.or_else(|| source.before.as_ref().map(linked)))
}

fn cannot_read(name: &str, error: &io::Error) -> Failure {
    let message = format!("can't read {}: {error}", terminal::name(name));
    if presets::find(name).is_some() {
        return Failure::new(message, format!("did you mean `preset:{name}`?"));
    }
    let folder = Path::new(name).parent().filter(|folder| !folder.as_os_str().is_empty());
    match (error.kind(), folder) {
        (io::ErrorKind::NotFound, Some(folder)) if !folder.is_dir() => {
            Failure::new(message, format!("there is no folder {}", terminal::name(folder)))
        }
        (io::ErrorKind::NotFound, _) => Failure::new(
            message,
            "give a path, `-` for standard input, `preset:NAME` for an example, or a link",
        ),
        _ => message.into(),
    }
}
