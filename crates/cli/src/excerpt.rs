//! Diagnostics, and other things that are wrong, with the line they are about.

use crate::paint::Paint;
use crate::source::Source;
use highwater_scenario::secrets::{self, MASK};
use highwater_scenario::span::Position;
use highwater_scenario::text::{self, Line, is_invisible};
use highwater_scenario::{Diagnostic, Severity};
use unicode_width::{UnicodeWidthChar, UnicodeWidthStr};

/// Something to say about a place in a source.
#[derive(Debug)]
pub(crate) struct Entry {
    pub start: Position,
    /// Line and column after the end.
    pub end: Position,
    /// `error`, painted.
    pub label: String,
    pub message: String,
    pub help: Option<String>,
}

impl Entry {
    /// Place, message, the line with what is meant underlined, help.
    pub(crate) fn render(&self, source: &Source, paint: Paint) -> String {
        let place = format!("{}:{}:{}", source.name, self.start.line, self.start.column);
        let mut rendered = format!("{}: {}: {}\n", paint.bold(&place), self.label, self.message);
        rendered.push_str(&excerpt(self.start, self.end, source, paint));
        if let Some(help) = &self.help {
            rendered.push_str(&format!("  {}: {help}\n", paint.bold("help")));
        }
        rendered
    }
}

/// A diagnostic as it is printed.
pub(crate) fn render(diagnostic: &Diagnostic, source: &Source, paint: Paint) -> String {
    if diagnostic.is_quiet() {
        let line = format!("{}: {}", source.name, diagnostic.message(source.lang));
        return paint.dim(&line) + "\n";
    }
    let severity = match diagnostic.severity() {
        Severity::Error => paint.red("error"),
        Severity::Warning => paint.yellow("warning"),
    };
    let entry = Entry {
        start: diagnostic.start,
        end: diagnostic.end,
        label: format!("{severity}[{}]", diagnostic.code()),
        message: diagnostic.message(source.lang),
        help: diagnostic.help(source.lang),
    };
    entry.render(source, paint)
}

const TOLD_MAX: usize = 50;

/// Several, a blank line between them; the first ones, if there are very many.
pub(crate) fn render_all(diagnostics: &[Diagnostic], source: &Source, paint: Paint) -> String {
    render_first(diagnostics, source, |diagnostic| render(diagnostic, source, paint))
}

/// The same for anything else that can be wrong with a source.
pub(crate) fn render_first<T>(all: &[T], source: &Source, render: impl Fn(&T) -> String) -> String {
    let mut each: Vec<_> = all.iter().take(TOLD_MAX).map(render).collect();
    if let Some(more) = all.len().checked_sub(TOLD_MAX).filter(|more| *more > 0) {
        each.push(format!("... and {more} more in {}\n", source.name));
    }
    each.join("\n")
}

/// Most characters of a line that are shown, and of those before what is meant.
const LINE_MAX: usize = 160;
const BEFORE_MAX: usize = 60;

/// A part of a line that fits, and how many of its characters stand before the one at `before`.
fn part(line: &str, before: usize) -> (String, usize) {
    let skipped = match line.chars().nth(LINE_MAX) {
        Some(_) => before.saturating_sub(BEFORE_MAX),
        None => 0,
    };
    let mut rest = line.chars().skip(skipped);
    let shown = |c: char| if is_invisible(c) { char::REPLACEMENT_CHARACTER } else { c };
    let mut part: String = rest.by_ref().take(LINE_MAX).map(shown).collect();
    if rest.next().is_some() {
        part.push('…');
    }
    if skipped > 0 {
        part.insert(0, '…');
    }
    (part, before - skipped + usize::from(skipped > 0))
}

/// A line of `text` without its secrets, and how many of its characters stand before two columns.
fn masked(text: &str, line: &Line, columns: [u32; 2]) -> (String, [usize; 2]) {
    let (mut shown, mut places) = (line.text.to_owned(), columns.map(|it| it as usize - 1));
    let own = line.start..line.start + line.text.len();
    // After more masks than an excerpt has room for, one covers the rest of the line.
    let hidden = secrets::find(text).into_iter().filter(|it| own.contains(&it.start));
    let mut hidden: Vec<_> = hidden.take(LINE_MAX + 1).collect();
    if let Some(last) = hidden.get_mut(LINE_MAX) {
        last.end = own.end;
    }
    for range in hidden.into_iter().rev() {
        let range = range.start - line.start..range.end - line.start;
        let [from, to] = [range.start, range.end].map(|at| line.text[..at].chars().count());
        for (place, within) in places.iter_mut().zip([from, from + MASK.len()]) {
            if *place >= to {
                *place = *place - to + from + MASK.len();
            } else if *place > from {
                *place = within;
            }
        }
        shown.replace_range(range, MASK);
    }
    (shown, places)
}

/// The line and, under it, a mark below each column that is meant.
fn excerpt(start: Position, end: Position, source: &Source, paint: Paint) -> String {
    let index = start.line.saturating_sub(source.first_line);
    let Some(line) = text::lines(&source.text).nth(index as usize) else {
        return String::new();
    };
    let (line, [column, end_column]) = masked(&source.text, &line, [start.column, end.column]);
    let number = start.line.to_string();
    let selected =
        if end.line == start.line { end_column.saturating_sub(column) } else { usize::MAX };
    let (line, before) = part(line.trim_end(), column);
    let indent: String = line.chars().take(before).map(blank).collect();
    let marked: String = line.chars().skip(before).take(selected).collect();
    let marks = "^".repeat(marked.trim_end().width().max(1));
    let (bar, gutter) = (paint.blue("|"), " ".repeat(number.len()));
    format!("{} {bar} {line}\n{gutter} {bar} {indent}{}\n", paint.blue(&number), paint.red(&marks))
}

/// As much space as the character takes; a tab stays one, for the terminal knows how wide it is.
fn blank(character: char) -> String {
    match character {
        '\t' => "\t".to_owned(),
        other => " ".repeat(other.width().unwrap_or(0)),
    }
}
