//! The warnings and errors in groups, with their entries in the catalogue of errors.

use crate::fact::{File, Place};
use crate::read::{Level, Notice, Notices};
use highwater_lookup::{Error, errors};
use std::cmp::Reverse;
use std::collections::BTreeMap;

/// A longer quote keeps so many characters of its start and of its end. Java puts the reason after
/// the paths.
const START: usize = 130;
const END: usize = 100;

/// A text's first line, without passwords.
pub(crate) fn sample(text: &str) -> String {
    let first = text.lines().next().unwrap_or_default().trim_start_matches([' ', ']', '"', ',']);
    // Kafka quotes the word at which it can't parse a JAAS configuration, and that can be a
    // password.
    let unquoted = first.split('\'').step_by(2).collect::<Vec<_>>().join("***");
    let first = if first.contains("JAAS") { &unquoted } else { first };
    let masked = highwater_scenario::secrets::mask_in_file(first);
    let mut plain: Vec<char> = masked.chars().filter(|it| !it.is_control()).collect();
    if plain.len() > START + END {
        plain.splice(START..plain.len() - END, ['…']);
    }
    plain.into_iter().collect()
}

/// An exception that only wraps another explains nothing.
pub(crate) fn entry(text: &str) -> Option<&'static Error> {
    errors(text).into_iter().find(|error| !error.is_wrapper())
}

/// A stack trace by itself, or the lines of a client that have no level.
fn pasted(file: usize, text: &str) -> Option<Notice> {
    let error = entry(text);
    let is_trace = text.lines().any(|line| line.trim_start().starts_with("at "));
    let is_start = |line: &str| {
        is_trace && highwater_lookup::exception(line).is_some()
            || error.is_some_and(|error| errors(line).iter().any(|it| it.id == error.id))
    };
    let mut lines = (1..).map(|line| Place { file, line, entry: 0 }).zip(text.lines());
    let (place, line) = lines.find(|(_, line)| is_start(line))?;
    let mut first = Notice::new(Level::Error, 0, place, line.as_bytes());
    lines.for_each(|(place, line)| first.add_line(line.as_bytes(), place));
    Some(Notice { error, ..first })
}

fn explain(notice: &mut Notice) {
    let exception = notice.exception.as_ref().and_then(|(text, _)| entry(text));
    notice.error = exception.or_else(|| entry(&notice.text));
}

/// Errors before warnings, and then the frequent before the rare.
pub(crate) fn of(logged: &Notices, files: &[File]) -> Vec<Notice> {
    let mut by_shape: BTreeMap<&str, Notice> = BTreeMap::new();
    for ((shape, _), notice) in logged {
        let same = by_shape.entry(shape).and_modify(|it| it.absorb(notice.clone()));
        same.or_insert_with(|| notice.clone());
    }
    let mut all: Vec<Notice> = by_shape.into_values().collect();
    for notice in &mut all {
        explain(notice);
        notice.later.as_deref_mut().into_iter().for_each(explain);
    }
    let texts = files.iter().enumerate().filter(|(_, file)| file.is_other);
    all.extend(texts.filter_map(|(index, file)| pasted(index, file.text.as_ref()?)));
    all.sort_by_key(|it| (Reverse((it.level, it.count)), it.time, it.place));
    all
}
