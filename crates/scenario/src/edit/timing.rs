//! Changes of one action's line, as a hand on the time axis makes them: only the words meant
//! change, and what follows them stays in its column.

use super::replacement::{column, has_column};
use crate::ast::{Content, Line, ProcessVerb, Statement};
use crate::lex::{TokenKind, lex};
use crate::literal::Duration;
use crate::parse::{era_at, parse};
use crate::span::Span;
use highwater_protocol::{Micros, Time};
use std::ops::Range;

/// The text with another time for the action on line `number` (from 1). Unchanged if no action
/// stands there.
pub fn set_time(text: &str, number: u32, time: Time) -> String {
    change(text, number, |_, action| {
        Some((action.time.0.range(), action.time.1.with_micros(time.0).to_string()))
    })
}

/// The text with another length for the action on line `number`: `for 2s`, or none. Unchanged if no
/// action stands there. Whether the action may have a length is for [`crate::compile`] to say.
pub fn set_length(text: &str, number: u32, length: Option<Micros>) -> String {
    change(text, number, |_, action| match (action.length, length) {
        (Some((span, old)), Some(new)) => Some((span.range(), old.with_micros(new.0).to_string())),
        (Some((span, _)), None) => Some((action.end..span.range().end, String::new())),
        (None, Some(new)) => {
            let new = Duration::from_micros(new.0);
            Some((action.end..action.end, format!(" for {new}")))
        }
        (None, None) => None,
    })
}

/// The text with another verb for what the action on line `number` does to a process. Unchanged if
/// it does nothing to one.
pub fn set_verb(text: &str, number: u32, verb: ProcessVerb) -> String {
    change(text, number, |line, action| {
        let old = Span::new(action.verb.start, action.verb.end);
        let is_process = ProcessVerb::from_word(&line[old.range()]).is_some();
        is_process.then(|| (action.verb.clone(), verb.word().to_owned()))
    })
}

/// Where the parts of an action's line stand, in bytes from the start of the line.
struct Parts {
    time: (Span, Duration),
    verb: Range<usize>,
    /// The end of the action without its length.
    end: usize,
    length: Option<(Span, Duration)>,
}

/// Replaces the stretch of line `number` that `find` names.
fn change(
    text: &str,
    number: u32,
    find: impl FnOnce(&str, Parts) -> Option<(Range<usize>, String)>,
) -> String {
    let whole = |line: crate::text::Line| &text[line.start..][..line.text.len() + line.end.len()];
    let mut lines: Vec<&str> = crate::text::lines(text).map(whole).collect();
    let index = (number as usize).wrapping_sub(1);
    let found = lines.get(index).and_then(|line| find(line, parts(line)?));
    let Some((range, new)) = found else { return text.to_owned() };
    let beside = [index.checked_sub(1), Some(index + 1)].into_iter().flatten();
    let beside: Vec<&str> = beside.filter_map(|i| lines.get(i).copied()).collect();
    let line = replaced(lines[index], range, &new, &beside);
    lines[index] = &line;
    lines.concat()
}

fn parts(line: &str) -> Option<Parts> {
    let script = parse(line).0;
    let [Line { content: Content::Statement(Statement::At { time, length, .. }), .. }] =
        &script.lines[..]
    else {
        return None;
    };
    let mut tokens = lex(line, 0);
    tokens.pop_if(|token| token.kind == TokenKind::Comment);
    tokens.truncate(era_at(line, &tokens).unwrap_or(tokens.len()));
    if length.is_some() {
        // `for` and the time after it.
        tokens.truncate(tokens.len() - 2);
    }
    Some(Parts {
        time: (time.span, time.value),
        verb: tokens.get(2)?.span.range(),
        end: tokens.last()?.span.range().end,
        length: length.map(|length| (length.span, length.value)),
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
