//! `highwater cluster --replay`: prints a journal's verdict, or else the journal.

use super::results::Results;
use super::{input, printing};
use crate::failure::Failure;
use crate::source::Source;
use crate::{Answer, terminal};
use highwater_live::journal::{Journal, VERSION};
use highwater_live::replay::{self, Obstacle};
use highwater_words::Lang;
use std::path::Path;
use std::sync::Arc;
use std::{fs, panic, process};

pub(crate) fn run(path: &Path, results: &Results, lang: Lang) -> Answer {
    let (name, journal) = (terminal::name(path), Arc::new(read(path)?));
    let usual = panic::take_hook();
    if journal.writer != VERSION {
        // The published tool aborts at a panic, so only a hook can answer.
        let journal = Arc::clone(&journal);
        panic::set_hook(Box::new(move |_| {
            show(&journal, &Obstacle::Requests, lang);
            process::exit(2)
        }));
    }
    let script = input::compile(Source::new(&name, journal.saved.script.clone(), lang));
    let script = script.inspect_err(Failure::report).map_err(|_| Obstacle::Script);
    let replayed = script.and_then(|it| replay::replay(&journal, it.script));
    panic::set_hook(usual);
    match replayed {
        Ok(report) => results.write(&report, &name, |_| Ok(())),
        Err(obstacle) => {
            show(&journal, &obstacle, lang);
            Err(Failure::Reported)
        }
    }
}

fn read(path: &Path) -> Result<Journal, Failure> {
    let name = terminal::name(path);
    let text = fs::read(path).map_err(|error| format!("can't read {name}: {error}"))?;
    let help = "a journal replays only unchanged, as --journal wrote it";
    let journal = str::from_utf8(&text).ok().and_then(Journal::parse);
    journal.ok_or_else(|| Failure::new(format!("can't replay {name}"), help))
}

/// Prints the script and the requests to standard output, and the rest to standard error.
fn show(journal: &Journal, obstacle: &Obstacle, lang: Lang) {
    // The exit status stays 2 even if the reader closes the pipe.
    let _ = replay::list(journal, lang, &mut terminal::stdout());
    printing::verdict(&replay::without_verdict(journal, obstacle, lang));
}
