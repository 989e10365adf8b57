//! How the words of a script look: as tokens for the full editor, and as HTML until that has come.

use super::values::values;
use crate::view::Fold;
use highwater_scenario::editor::{self, TokenClass};
use highwater_scenario::parse;
use highwater_scenario::span::{floor_char_boundary, utf16_ranges};
use std::fmt::Write as _;
use std::ops::Range;

/// After the kinds of [`TokenClass`], in the order of `KINDS` in `editor/tokens.js`.
const CHOICE: u32 = 10;
const AMOUNT: u32 = 11;
const TIME: u32 = 12;

/// No screen shows more of a script before the full editor has come.
const PLAIN_LINES_MAX: usize = 200;
const PLAIN_BYTES_MAX: usize = 10_000;

/// Only these actions stand out.
const FAULTS: &str =
    "crash power-loss stop pause wipe cut slow fail fill roll restart truncate delete";

fn tokens(text: &str) -> Vec<(Range<usize>, u32)> {
    let mut values = values(text, &parse(text).0).into_iter().peekable();
    let mut all: Vec<(Range<usize>, u32)> = Vec::new();
    for (range, class) in editor::highlight(text) {
        let is_fault = || FAULTS.split(' ').any(|word| *word == text[range.clone()]);
        if all.last().is_some_and(|(last, _)| range.start < last.end) {
            continue;
        }
        all.push(match values.next_if(|value| value.range.start < range.end) {
            Some(value) if value.is_time() => (value.range, TIME),
            Some(value) if value.can_be_dragged(text) => (value.range, AMOUNT),
            Some(value) => (value.range, CHOICE),
            None if class == TokenClass::Action && !is_fault() => (range, TokenClass::Name as u32),
            None => (range, class as u32),
        });
    }
    all
}

/// The tokens of a text as triples: from, to, kind.
pub(crate) fn highlight(text: &str) -> Vec<u32> {
    let all = utf16_ranges(text, tokens(text));
    all.flat_map(|(range, kind)| [range.start as u32, range.end as u32, kind]).collect()
}

/// The start of the script as the full editor is going to show it.
pub(crate) fn plain_html(text: &str, folds: &[Fold; 2]) -> String {
    let lines: usize = text.split_inclusive('\n').take(PLAIN_LINES_MAX).map(str::len).sum();
    let text = &text[..floor_char_boundary(text, lines.min(PLAIN_BYTES_MAX))];
    let escaped = |text: &str| text.replace('&', "&amp;").replace('<', "&lt;");
    let label = |fold: &Fold| match &*fold.label {
        "" => String::new(),
        label => format!("<div class=\"fold\">{}</div>", escaped(label)),
    };
    let is_folded = |part: &str| folds.iter().flat_map(|it| &it.parts).any(|it| it == part);
    let (mut html, mut start) = (label(&folds[0]), 0);
    let mut tokens = tokens(text).into_iter().peekable();
    for line in text.split_terminator('\n') {
        let (mut row, mut written) = (String::new(), start);
        start += line.len() + 1;
        while let Some((range, kind)) = tokens.next_if(|(range, _)| range.start < start) {
            let (gap, word) = (&text[written..range.start], &text[range.clone()]);
            let class = match kind {
                CHOICE.. => "value",
                _ if kind == TokenClass::Keyword as u32 => "keyword",
                _ if kind == TokenClass::Action as u32 => "action",
                _ if kind != TokenClass::Comment as u32 => "",
                _ if is_folded(word) => continue,
                _ => "comment",
            };
            let _ = match class {
                "" => write!(row, "{gap}{}", escaped(word)),
                _ => write!(row, "{gap}<span class=\"tok-{class}\">{}</span>", escaped(word)),
            };
            written = range.end;
        }
        if !is_folded(line) {
            let _ = write!(html, "<div>{row}</div>");
        }
    }
    html + &label(&folds[1]) + if text.ends_with('\n') { "<div></div>" } else { "" }
}
