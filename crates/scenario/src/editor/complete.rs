//! What may come next. The parser says of which kind it is; see [`crate::parse::next`].

use super::offers::{Offer, Offers};
use super::{line_at, tokens_of};
use crate::diagnostic::Lang;
use crate::lex::{Token, TokenKind};
use crate::parse::{next, parse};
use crate::span::floor_char_boundary;
use highwater_protocol::sorted::SortedSet;
use std::ops::Range;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum CompletionKind {
    Statement,
    Action,
    Key,
    Value,
    /// A name of the script: topic, producer, consumer, broker.
    Name,
    Measure,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Completion {
    pub label: String,
    /// What is put in place of [`Completion::range`].
    pub insert: String,
    /// The bytes it replaces: the word before the cursor.
    pub range: Range<usize>,
    pub kind: CompletionKind,
    /// What it does, in a line; may be empty.
    pub detail: String,
}

/// What may stand at the byte offset. Nothing within a comment or a text, after a whole word, or
/// within a name that the line introduces.
pub fn complete(text: &str, offset: usize, lang: Lang) -> Vec<Completion> {
    let offset = floor_char_boundary(text, offset);
    let (start, line) = line_at(text, offset);
    let before = &line[..(offset - start).min(line.len())];
    let mut tokens = tokens_of(text, before, start);
    let quoted = tokens.last().is_some_and(|(token, _)| token.kind == TokenKind::UnclosedText);
    if quoted || before.contains('#') {
        return Vec::new();
    }
    let touches = |token: &Token| token.span.end as usize == offset;
    let typing = tokens.pop_if(|(token, _)| token.kind == TokenKind::Word && touches(token));
    let (range, prefix) = typing.map_or((offset..offset, ""), |(it, word)| (it.span.range(), word));
    let (tokens, said): (Vec<Token>, Vec<&str>) = tokens.into_iter().unzip();
    let script = parse(text).0;
    let offers = Offers { text, script: &script, said: &said, start, lang };
    let mut wanted = next(text, &tokens);
    if !prefix.is_empty() || text[offset..].starts_with(|own: char| !own.is_whitespace()) {
        wanted.retain(|it| !offers.is_invented(it));
    }
    let mut found = Vec::from_iter(wanted.iter().flat_map(|it| offers.of(it)));
    // Otherwise Enter would turn `controller` into `controllers`.
    if found.iter().any(|it| it.label == prefix && it.kind != CompletionKind::Key) {
        return Vec::new();
    }
    let mut known = SortedSet::new();
    found.retain(|it| it.label.starts_with(prefix) && known.insert(it.label.clone()));
    let completion = |Offer { label, kind, detail }| {
        let insert = match kind {
            CompletionKind::Key if !said.contains(&"unset") => format!("{label}="),
            _ => label.clone(),
        };
        Completion { label, insert, range: range.clone(), kind, detail }
    };
    found.into_iter().map(completion).filter(|it| it.insert != prefix).collect()
}
