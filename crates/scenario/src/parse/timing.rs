//! An `at` line: when its action happens, for how long, and how often.

use super::action::action;
use super::cursor::{Cursor, Parse};
use super::other_words;
use crate::ast::{Action, Statement, Timed};
use crate::diagnostic::{Problem, Wanted};
use crate::literal::Duration;
use crate::notes::{self, NOTE_MAX};
use crate::span::{Span, Spanned};

/// The words that end an action.
pub(crate) const TIMING_WORDS: [&str; 3] = ["for", "until", "every"];

/// One of those words with its time.
#[derive(Clone, Copy)]
struct Clause {
    word: Span,
    time: Spanned<Duration>,
}

/// `2s crash broker 2 for 4s every 30s`
pub(super) fn at(cursor: &mut Cursor, first_word: Span) -> Parse<Statement> {
    let time = cursor.duration()?;
    other_words::check_late_client(cursor, first_word, time)?;
    if cursor.eat_word_offered("note", false) {
        return note(cursor, time);
    }
    let start = cursor.next_span();
    let action = action(cursor)?;
    let [length, until, every, last] = clauses(cursor, &action)?;
    let own = if let Action::Program { then: Some(then), .. } = &action { then } else { &action };
    let word = || own.to_string().split(' ').take(1).collect();
    // What waits for a request has no instant of its own to count from.
    let waits = matches!(action, Action::Program { then: Some(_), .. });
    if let Some(clause) = length.or(until).filter(|_| !action.can_end()) {
        return cursor.fail(start.to(clause.word), Problem::ForDoesNotGo { word: word() });
    }
    if let Some(clause) = every.filter(|_| !action.can_repeat()).or(until.filter(|_| waits)) {
        let problem =
            Problem::ClauseDoesNotGo { word: word(), clause: cursor.text_of(clause.word) };
        return cursor.fail(clause.word.to(clause.time.span), problem);
    }
    let is_early = |end: &Clause| end.time.value.micros <= time.value.micros;
    if let Some(end) = until.into_iter().chain(last).find(is_early) {
        return cursor.fail(end.word, Problem::EndsBeforeStart { start: time.value.to_string() });
    }
    let to_length = |end: Duration| Duration::from_micros(end.micros - time.value.micros);
    let length = length.map(|it| it.time).or(until.map(|it| it.time.map(to_length)));
    if until.is_none() && every.is_none() {
        return Ok(Statement::At { time, action, length });
    }
    let (every, last) = (every.map(|it| it.time), last.map(|it| it.time));
    let timed = Timed { action, until: until.map(|it| it.time.value), every, last };
    Ok(Statement::At { time, action: Action::Timed(Box::new(timed)), length })
}

/// `"Look at broker 1."`
fn note(cursor: &mut Cursor, time: Spanned<Duration>) -> Parse<Statement> {
    let Some(text) = cursor.eat_quoted() else { return cursor.want(Wanted::Note) };
    if cursor.peek().is_some() {
        return cursor.fail(cursor.rest_span(), Problem::AfterNote);
    }
    if notes::plain(&text.value).is_empty() {
        return cursor.fail(text.span, Problem::EmptyNote);
    }
    let length = text.value.chars().count();
    if length > NOTE_MAX {
        return cursor.fail(text.span, Problem::LongNote { length, limit: NOTE_MAX });
    }
    Ok(Statement::Note { time, text })
}

/// `for`, `until` in its place, `every`, and the `until` that ends the repeats.
fn clauses(cursor: &mut Cursor, action: &Action) -> Parse<[Option<Clause>; 4]> {
    let [mut length, mut until, mut every, mut last] = [None; 4];
    loop {
        let word = cursor.next_span();
        let is_open = length.is_none() && until.is_none();
        let (can_end, can_repeat) = (action.can_end(), action.can_repeat());
        let place = if is_open && cursor.eat_word_offered("for", can_end) {
            &mut length
        } else if every.is_some() && last.is_none() && cursor.eat_word("until") {
            &mut last
        } else if is_open && every.is_none() && cursor.eat_word_offered("until", can_end) {
            &mut until
        } else if every.is_none() && cursor.eat_word_offered("every", can_repeat) {
            &mut every
        } else {
            return Ok([length, until, every, last]);
        };
        *place = Some(Clause { word, time: cursor.duration()? });
    }
}
