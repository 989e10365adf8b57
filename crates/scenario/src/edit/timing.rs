//! Changes of one action's line, as a hand on the time axis makes them: only the words meant
//! change, and what follows them stays in its column.

use super::replacement::{column, has_column};
use crate::ast::{Content, Line, ProcessVerb, Statement};
use crate::lex::{TokenKind, lex};
use crate::literal::Duration;
use crate::parse::{era_at, parse};
use crate::span::{Span, Spanned};
use highwater_protocol::{Micros, Time};
use std::ops::Range;

/// The text with another time for the action on line `number` (from 1). Unchanged if no action
/// stands there.
pub fn set_time(text: &str, number: u32, time: Time) -> String {
    let moved = change(text, number, |action| {
        let (span, until) = action.length.as_ref().filter(|_| action.has_until)?.time;
        let end = time.0 + (until.micros - action.time.1.micros);
        // For a moment the line could end before it begins, so both times change at once.
        let between = &action.line[action.time.0.range().end..span.range().start];
        let new =
            format!("{}{between}{}", action.time.1.with_micros(time.0), until.with_micros(end));
        Some((action.time.0.to(span).range(), new))
    });
    change(&moved, number, |action| {
        Some((action.time.0.range(), action.time.1.with_micros(time.0).to_string()))
    })
}

/// The text with another length for the action on line `number`: `for 2s`, or none. Unchanged if no
/// action stands there. Whether the action may have a length is for [`crate::compile`] to say.
pub fn set_length(text: &str, number: u32, length: Option<Micros>) -> String {
    change(text, number, |action| {
        let start = if action.has_until { action.time.1.micros } else { 0 };
        let new = length.map(|length| start + length.0);
        with_clause(action.length.as_ref(), ("for", action.end), new)
    })
}

/// The same for the time from one round to the next: `every 30s`, or none.
pub fn set_every(text: &str, number: u32, every: Option<Micros>) -> String {
    let without_last = change(text, number, |action| {
        with_clause(Some(action.last.as_ref().filter(|_| every.is_none())?), ("until", 0), None)
    });
    change(&without_last, number, |action| {
        let end = action.length.as_ref().map_or(action.end, |it| it.time.0.range().end);
        with_clause(action.every.as_ref(), ("every", end), every.map(|every| every.0))
    })
}

/// What gives a clause another time, removes it, or adds it with this word at this place.
fn with_clause(
    old: Option<&Clause>,
    (word, place): (&str, usize),
    new: Option<u64>,
) -> Option<(Range<usize>, String)> {
    match (old, new) {
        (Some(Clause { time, .. }), Some(new)) => {
            Some((time.0.range(), time.1.with_micros(new).to_string()))
        }
        (Some(old), None) => Some((old.start..old.time.0.range().end, String::new())),
        (None, Some(new)) => {
            Some((place..place, format!(" {word} {}", Duration::from_micros(new))))
        }
        (None, None) => None,
    }
}

/// The text with another verb for what the action on line `number` does to a process. Unchanged if
/// it does nothing to one.
pub fn set_verb(text: &str, number: u32, verb: ProcessVerb) -> String {
    change(text, number, |action| {
        let old = Span::new(action.verb.start, action.verb.end);
        let is_process = ProcessVerb::from_word(&action.line[old.range()]).is_some();
        is_process.then(|| (action.verb.clone(), verb.word().to_owned()))
    })
}

/// Where the parts of an action's line stand, in bytes from the start of the line.
struct Parts<'a> {
    line: &'a str,
    time: (Span, Duration),
    verb: Range<usize>,
    /// The end of the action without its clauses.
    end: usize,
    length: Option<Clause>,
    /// Whether that clause has `until`, and so an instant.
    has_until: bool,
    every: Option<Clause>,
    last: Option<Clause>,
}

/// `for`, `until` or `every` with its time.
struct Clause {
    /// The end of the word before it.
    start: usize,
    time: (Span, Duration),
}

/// Replaces the stretch of line `number` that `find` names.
fn change(
    text: &str,
    number: u32,
    find: impl FnOnce(Parts) -> Option<(Range<usize>, String)>,
) -> String {
    let whole = |line: crate::text::Line| &text[line.start..][..line.text.len() + line.end.len()];
    let mut lines: Vec<&str> = crate::text::lines(text).map(whole).collect();
    let index = (number as usize).wrapping_sub(1);
    let found = lines.get(index).and_then(|line| find(parts(line)?));
    let Some((range, new)) = found else { return text.to_owned() };
    let beside = [index.checked_sub(1), Some(index + 1)].into_iter().flatten();
    let beside: Vec<&str> = beside.filter_map(|i| lines.get(i).copied()).collect();
    let line = replaced(lines[index], range, &new, &beside);
    lines[index] = &line;
    lines.concat()
}

fn parts(line: &str) -> Option<Parts<'_>> {
    let script = parse(line).0;
    let [Line { content: Content::Statement(Statement::At { time, action, length }), .. }] =
        &script.lines[..]
    else {
        return None;
    };
    let mut tokens = lex(line, 0);
    tokens.pop_if(|token| token.kind == TokenKind::Comment);
    tokens.truncate(era_at(line, &tokens).unwrap_or(tokens.len()));
    let clause = |time: Option<Spanned<Duration>>| {
        let span = time?.span;
        let before = tokens.iter().position(|token| token.span == span)? - 2;
        let time = (span, Duration::parse(&line[span.range()])?);
        Some(Clause { start: tokens[before].span.range().end, time })
    };
    let last = action.timed().and_then(|timed| timed.last);
    let [length, every, last] = [*length, action.every(), last].map(clause);
    let first = [&length, &every, &last].into_iter().flatten().map(|it| it.start).min();
    Some(Parts {
        line,
        time: (time.span, time.value),
        verb: tokens.get(2)?.span.range(),
        end: first.unwrap_or(tokens.last()?.span.range().end),
        has_until: action.has_until(),
        length,
        every,
        last,
    })
}

/// The line with `new` in place of a stretch. The word after it keeps its column where one of the
/// lines `beside` has a word in the same column.
fn replaced(line: &str, range: Range<usize>, new: &str, beside: &[&str]) -> String {
    let (before, after) = (&line[..range.start], &line[range.end..]);
    let next = lex(line, 0).into_iter().find(|token| token.span.range().start >= range.end);
    let kept = next.map(|token| column(line, token.span.range().start));
    let kept = kept.filter(|wanted| has_column(beside, *wanted));
    let Some(kept) = kept else { return [before, new, after].concat() };
    let width = before.chars().count() + new.chars().count();
    let gap = " ".repeat(kept.saturating_sub(width).max(1));
    [before, new, &gap, after.trim_start()].concat()
}
