//! Text into a [`Script`]. Never fails: a line with a syntax error becomes
//! [`Content::Broken`] and a diagnostic, and the next line is read as if nothing had been.

mod action;
mod characters;
mod cursor;
mod expect;
mod next;
mod node;
mod other_words;
mod program;
mod statement;
mod timing;

use crate::ast::{Content, Era, Line, Release, Script};
use crate::diagnostic::{Diagnostic, Problem, Sink, Wanted};
use crate::lex::{Token, TokenKind, lex};
use crate::span::Span;
use cursor::Cursor;

pub(crate) use action::ACTION_WORDS;
pub(crate) use cursor::has_large_id;
pub(crate) use next::{Next, next};
pub(crate) use node::NODE_WORDS;
pub(crate) use other_words::NEW_BROKER;
pub(crate) use statement::STATEMENT_WORDS;
pub(crate) use timing::TIMING_WORDS;

/// Reads a script. The diagnostics are those of form alone; [`crate::compile`] finds the rest.
pub fn parse(text: &str) -> (Script, Vec<Diagnostic>) {
    let mut sink = Sink::default();
    let script = parse_into(text, 1, &mut sink);
    (script, sink.finish(text, 1))
}

pub(crate) fn parse_into(text: &str, first_line: u32, sink: &mut Sink) -> Script {
    let mut fences = 0;
    let line = |(number, line): (u32, crate::text::Line)| {
        let span = Span::new(line.start, line.start + line.text.len());
        if !is_fence(line.text) {
            return parse_line(text, number, span, sink);
        }
        // A script that was copied from a document may come with the two lines around it. More of
        // them are a whole document, and a statement on such a line would be skipped.
        fences += 1;
        let mut words = line.text.split(|c: char| c.is_whitespace() || "`~".contains(c));
        if fences > 2 {
            sink.report(span, Problem::SecondBlock);
        } else if words.any(|word| STATEMENT_WORDS.contains(&word)) {
            sink.report(span, Problem::CrowdedFence);
        }
        let content = Content::Broken(line.text.trim().to_owned());
        Line { number, span, content, era: None, comment: None }
    };
    let script = Script { lines: (first_line..).zip(crate::text::lines(text)).map(line).collect() };
    other_words::name_clients(&script, sink);
    script
}

/// Whether a line begins or ends a block of code in Markdown.
pub fn is_fence(line: &str) -> bool {
    let line = line.trim_start_matches(|c: char| c.is_whitespace() || c == '\u{feff}');
    line.starts_with("```") || line.starts_with("~~~")
}

fn parse_line(text: &str, number: u32, span: Span, sink: &mut Sink) -> Line {
    let mut tokens = lex(&text[span.range()], span.start as usize);
    let comment = tokens.pop_if(|token| token.kind == TokenKind::Comment);
    let comment = comment.map(|token| text[token.span.range()][1..].trim().to_owned());
    let whole = tokens.first().zip(tokens.last()).map(|(first, last)| first.span.to(last.span));
    let era = match characters::report(text, &tokens, sink) {
        true => Err(()),
        false => take_era(text, &mut tokens, sink),
    };
    let content = match (whole, era) {
        (Some(whole), Err(())) => Content::Broken(text[whole.range()].to_owned()),
        (Some(whole), Ok(_)) => {
            let mut cursor = Cursor::new(text, &tokens, sink);
            match statement::statement(&mut cursor) {
                Ok(statement) => Content::Statement(statement),
                Err(_) => Content::Broken(text[whole.range()].to_owned()),
            }
        }
        _ => Content::Blank,
    };
    let era = if let Content::Statement(_) = content { era.unwrap_or_default() } else { None };
    Line { number, span, content, era, comment }
}

/// Takes `since kafka 0.11` or `before kafka 0.11` off the end of a line that says something else
/// too. `Err` for what only looks like it: it is reported.
fn take_era(text: &str, tokens: &mut Vec<Token>, sink: &mut Sink) -> Result<Option<Era>, ()> {
    let word = |token: &Token| &text[token.span.range()];
    let Some(at) = era_at(text, tokens) else { return Ok(None) };
    if at == 0 || ["kafka", "highwater"].contains(&word(&tokens[0])) {
        return Ok(None);
    }
    let wanted = Wanted::Version;
    let release = match &tokens[at + 2..] {
        [] => Err((tokens[at + 1].span, Problem::Missing { wanted })),
        [one] => Release::parse(word(one))
            .ok_or_else(|| (one.span, Problem::Wrong { wanted, found: word(one).to_owned() })),
        [_, other, ..] => Err((other.span, Problem::Unexpected { found: word(other).to_owned() })),
    };
    let release = release.map_err(|(span, problem)| sink.report(span, problem))?;
    let since = word(&tokens[at]) == "since";
    tokens.truncate(at);
    Ok(Some(if since { Era::Since(release) } else { Era::Before(release) }))
}

/// The index of the token at which `since kafka` or `before kafka` begins.
pub(crate) fn era_at(text: &str, tokens: &[Token]) -> Option<usize> {
    let word = |token: &Token| &text[token.span.range()];
    let begins =
        |pair: &[Token]| ["since", "before"].contains(&word(&pair[0])) && word(&pair[1]) == "kafka";
    tokens.windows(2).position(begins)
}

/// The word of `known` nearest to `word`, if near enough to be meant.
pub fn nearest<'a>(word: &str, known: impl IntoIterator<Item = &'a str>) -> Option<String> {
    if word.len() > 80 {
        return None;
    }
    let word = word.to_ascii_lowercase();
    let length = word.chars().count();
    let most = length.max(3) / 3;
    let score = |candidate: &'a str| {
        let distance = || strsim::damerau_levenshtein(&word, &candidate.to_ascii_lowercase());
        let close = candidate.chars().count().abs_diff(length) <= most && distance() <= most;
        let similar = strsim::jaro_winkler(&word, candidate) >= 0.9;
        // Such as `rack` for `broker.rack`.
        let is_end = candidate.strip_suffix(&*word).is_some_and(|start| start.ends_with('.'));
        (close || similar || is_end).then(|| (distance(), candidate))
    };
    let best = known.into_iter().filter_map(score).min();
    best.map(|(_, candidate)| candidate.to_owned())
}
