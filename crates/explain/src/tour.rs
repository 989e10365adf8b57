//! The instants at which a run is told to someone who only watches. They are its author's notes, or
//! else the steps of its story. The page, frames, figures and GIFs all stop at the same ones.

use crate::figures::{count, short_instant};
use crate::message::join;
use crate::message::story::{Step, Story};
use highwater_protocol::{Micros, Time, order};
use highwater_scenario::notes::Note;
use highwater_words::{Lang, is_ideograph};
use std::ops::Range;

/// The longest that the way from one stop to the next takes.
pub const LEG_MAX: Micros = Micros::from_secs(3);

/// The most notes that are laid out and marked at a time.
pub const NEARBY: usize = 50;

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Stop {
    pub time: Time,
    /// `Note 2 of 3, at 15.0 s`. It tells an author's words from ours.
    pub label: String,
    pub text: String,
}

/// One stop for each note.
pub fn of_notes(notes: &[Note], lang: Lang) -> Vec<Stop> {
    of_some_notes(notes, 0..notes.len(), lang)
}

/// The stops at the [`NEARBY`] notes around an instant. Their labels count all notes.
pub fn of_notes_near(notes: &[Note], time: Time, lang: Lang) -> Vec<Stop> {
    let next = notes.partition_point(|note| note.time < time);
    let end = (next + NEARBY / 2).max(NEARBY).min(notes.len());
    of_some_notes(notes, end.saturating_sub(NEARBY)..end, lang)
}

/// What stands in the place of a note between the stops.
pub fn hint(notes: usize, lang: Lang) -> String {
    let x = highwater_words::tour(lang);
    match notes > NEARBY {
        true => join(x.notes, &x.nearby(&NEARBY.to_string(), &count(notes as u64))),
        false => x.notes.to_owned(),
    }
}

fn of_some_notes(notes: &[Note], some: Range<usize>, lang: Lang) -> Vec<Stop> {
    let (x, all) = (highwater_words::tour(lang), count(notes.len() as u64));
    let stop = |(number, Note { time, text }): (usize, &Note)| Stop {
        time: *time,
        label: x.note(&count(number as u64), &all, &reading(*time)),
        text: text.clone(),
    };
    (some.start + 1..).zip(&notes[some]).map(stop).collect()
}

/// One stop for each instant that shows a step.
pub fn of_story(story: &Story, lang: Lang) -> Vec<Stop> {
    let mut stops: Vec<Stop> = Vec::new();
    for step in &story.table.steps {
        let (time, text) = (instant(step, story), step.line().replace('`', ""));
        match stops.iter_mut().find(|stop| stop.time == time) {
            Some(stop) => stop.text = join(&stop.text, &text),
            None => stops.push(Stop { time, label: step.time(), text }),
        }
    }
    order::sort_by_key(&mut stops, |stop| stop.time.0);
    let (x, count) = (highwater_words::tour(lang), stops.len().to_string());
    for (index, stop) in stops.iter_mut().enumerate() {
        stop.label = x.step(&(index + 1).to_string(), &count, &stop.label);
    }
    stops
}

/// A step that takes time is shown at its end, when its words have come true. If another step
/// begins then, it is shown a moment earlier.
fn instant(step: &Step, story: &Story) -> Time {
    let (from, to) = step.when();
    match story.table.steps.iter().any(|other| other.when().0 == to) {
        _ if step.is_wait => step.instant(),
        true => Time(to.0.saturating_sub(1_000)).max(from),
        false => to,
    }
}

/// The model's microseconds in a second, on a way to one of so many stops or to the end. A run
/// without stops has all to show on one way, so that takes longer.
pub fn rate(way: Micros, stops: usize) -> u64 {
    const SECOND: u64 = 1_000_000;
    let seconds = LEG_MAX.0 / SECOND * if stops == 0 { 4 } else { 1 };
    (way.0 / seconds).max(SECOND)
}

/// The instant at which a run with notes opens: that of the note nearest to `best`.
pub fn nearest(notes: impl Iterator<Item = Time>, best: Time) -> Time {
    notes.min_by_key(|time| time.0.abs_diff(best.0)).unwrap_or(best)
}

/// An instant as a clock has it, `15.0 s`, or with the digits that it needs.
pub fn reading(time: Time) -> String {
    match short_instant(time).strip_suffix(" s") {
        Some(seconds) if time.0.is_multiple_of(1_000_000) && !seconds.contains(' ') => {
            format!("{seconds}.0 s")
        }
        _ => short_instant(time),
    }
}

/// A second to notice a text, and then about 200 English words a minute.
pub fn reading_time(text: &str) -> Micros {
    let millis: u64 = text.chars().map(|letter| if is_ideograph(letter) { 180 } else { 50 }).sum();
    Micros::from_millis(if text.is_empty() { 0 } else { 1_000 + millis })
}
