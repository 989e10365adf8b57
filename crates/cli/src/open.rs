//! `highwater open`: serves the playground from this program to a browser on this machine.

mod saving;
mod script_file;
mod server;

use crate::arguments::Open;
use crate::failure::Failure;
use crate::{Answer, files, page, progress, source, terminal};
use highwater_lesson::is_lesson;
use highwater_scenario::link::{self, LinkError};
use highwater_scenario::secrets::mask;
use highwater_words::{Lang, texts};
use script_file::ScriptFile;
use server::Server;
use std::io::Write;

/// Browsers keep settings and other scripts by address, so the port is the same each time if
/// possible. Otherwise it is one of the next, or any.
const PORTS: [u16; 5] = [9292, 9293, 9294, 9295, 0];

pub(crate) fn run(options: &Open, lang: Lang, out: &mut impl Write) -> Answer {
    let page = page::files()?;
    let first = options.file.as_deref().map(|file| first(file, lang)).transpose()?;
    let (file, fragment) = first.unwrap_or_default();
    // A lesson is only shown.
    let shows_lesson = |file: &ScriptFile| file.read().is_ok_and(|text| is_lesson(&text));
    let (x, saved) = (texts(lang).open, file.as_ref().filter(|file| !shows_lesson(file)));
    let (saved_to, read_only) = match saved {
        Some(file) if files::is_read_only(file.path()) => (None, Some(file.name())),
        other => (other.map(ScriptFile::name), None),
    };
    progress::end();
    let ports = options.port.map_or(PORTS.to_vec(), |port| vec![port]);
    let server = Server::new(page, file, &ports)?;
    // Otherwise the page speaks the language of the reader's browser.
    let query = if lang == Lang::En { String::new() } else { format!("?lang={}", lang.tag()) };
    let address = format!("{}{query}{fragment}", server.address());
    if options.no_browser {
        writeln!(out, "{address}")?;
    } else {
        let opened = open::that_detached(&address).is_ok();
        writeln!(out, "{}", if opened { x.at(&address) } else { x.by_hand(&address) })?;
        if let Some(name) = saved_to {
            writeln!(out, "{}", x.saves(&name))?;
        }
        writeln!(out, "{}", x.stop)?;
    }
    out.flush()?;
    if let Some(name) = read_only {
        terminal::complain(&(x.read_only(&name) + "\n"));
    }
    server.run().map_err(|error| format!("can't serve the playground: {error}"))?;
    Ok(true)
}

/// What the page shows first: a file, or the fragment of a link.
fn first(argument: &str, lang: Lang) -> Result<(Option<ScriptFile>, String), Failure> {
    // A new file would begin as a script, which is no lesson.
    if source::is_new_file(argument) && !argument.ends_with(".md") {
        return Ok((Some(ScriptFile::new(argument)), String::new()));
    }
    let source = source::read(argument, lang)?;
    if source.file.is_some() {
        return Ok((Some(ScriptFile::new(argument)), String::new()));
    }
    let table = source.sweep.as_ref().map(link::Sweep::encode).unwrap_or_default();
    let fragment =
        link::encode_exact(&mask(&source.text)).map(|link| format!("{link}{}{table}", source.view));
    let cannot = |error: LinkError| format!("can't open {}: {}", source.name, error.message(lang));
    Ok((None, fragment.map_err(cannot)?))
}
