//! The warnings and errors that tell no history, with their entries in the catalogue of errors.

use crate::fact::{Logs, Place};
use crate::read::{self, Level};
use crate::time::Millis;
use highwater_lookup::Error;
use std::cmp::Reverse;

pub struct Notice {
    pub level: Level,
    /// The start of its first line, without passwords.
    pub text: String,
    pub place: Place,
    /// The first and the last time; `None` in a file that is no log.
    pub span: Option<(Millis, Millis)>,
    pub count: u64,
    pub error: Option<&'static Error>,
}

/// A sample has so many characters.
const SAMPLE_MAX: usize = 160;

fn sample(text: &str) -> String {
    let first = text.lines().next().unwrap_or_default().trim_start_matches([' ', ']', '"', ',']);
    // Kafka quotes the word at which it can't parse a JAAS configuration, and that can be a
    // password.
    let unquoted = first.split('\'').step_by(2).collect::<Vec<_>>().join("***");
    let first = if first.contains("JAAS") { &unquoted } else { first };
    let masked = highwater_scenario::secrets::mask_in_file(first);
    let mut plain = masked.chars().filter(|character| !character.is_control());
    let start: String = plain.by_ref().take(SAMPLE_MAX).collect();
    if plain.next().is_some() { start + "…" } else { start }
}

/// Errors before warnings, and then the frequent before the rare.
pub fn of(logs: &Logs) -> Vec<Notice> {
    let logged = logs.notices.values().map(|it: &read::Notice| Notice {
        level: it.level,
        text: sample(&it.text),
        place: it.place,
        span: Some((it.time, it.until)),
        count: it.count,
        error: highwater_lookup::errors(&it.text).first().copied(),
    });
    // A stack trace by itself, or the lines of a client that has no levels.
    let pasted = logs.files.iter().enumerate().filter_map(|(file, it)| {
        let text = it.text.as_ref()?;
        let error = *highwater_lookup::errors(text).first()?;
        let has_it =
            |line: &&str| highwater_lookup::errors(line).iter().any(|it| it.id == error.id);
        let (line, text) = (1..).zip(text.lines()).find(|(_, line)| has_it(line))?;
        let (level, place) = (Level::Error, Place { file, line });
        Some(Notice { level, text: sample(text), place, span: None, count: 1, error: Some(error) })
    });
    let mut all: Vec<Notice> = logged.chain(pasted).collect();
    all.sort_by_key(|it| (Reverse((it.level, it.count)), it.place));
    all
}
