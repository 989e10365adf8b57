//! What an editor asks about a text: colours, completion, hover.

mod complete;
mod highlight;
mod hover;
mod offers;
mod reference;

pub use complete::{Completion, CompletionKind, complete};
pub use highlight::{TokenClass, highlight};
pub use hover::{Hover, explain, hover};
pub use reference::reference;

use crate::ast::Script;
use crate::generation::{self, Generation};
use crate::keys::Levels;
use crate::lex::{Token, TokenKind, lex};
use crate::span::floor_char_boundary;
use crate::text::ends_line;

/// The line of `text` that the byte offset is in: where it starts, and its text without its end.
fn line_at(text: &str, offset: usize) -> (usize, &str) {
    let offset = floor_char_boundary(text, offset);
    let start = text[..offset].trim_end_matches(|c| !ends_line(c)).len();
    let end = text[offset..].find(ends_line).map_or(text.len(), |at| offset + at);
    (start, &text[start..end])
}

/// The tokens of a line that starts at `start`, without its comment, and the text of each.
fn tokens_of<'a>(text: &'a str, line: &str, start: usize) -> Vec<(Token, &'a str)> {
    let tokens = lex(line, start).into_iter();
    let spoken = tokens.filter(|token| token.kind != TokenKind::Comment);
    spoken.map(|token| (token, &text[token.span.range()])).collect()
}

/// The generation that a script names, if it is one; else the newest.
fn generation_of(script: &Script) -> Generation {
    let named = script.releases().find_map(|version| generation::find(version).ok());
    named.unwrap_or(generation::DEFAULT)
}

/// Where the settings of a line belong, by its first words; `None` if it takes none.
fn level_of(words: &[&str]) -> Option<Levels> {
    let level = |words: &[&str]| match words.first()? {
        &"cluster" => Some(Levels::BROKER.and(Levels::CONTROLLER)),
        first => Levels::of_word(first),
    };
    match words {
        ["at", _, "set" | "unset", "leader" | "coordinator", ..] => Some(Levels::BROKER),
        ["at", _, "restart", "broker" | "brokers" | "rack" | "racks" | "all", ..] => {
            Some(Levels::ROLL)
        }
        ["at", _, "slow", "consumer", _, "process.time", ..] => Some(Levels::CONSUMER),
        ["at", _, "create" | "set" | "unset", rest @ ..] => level(rest),
        ["at", _, "broker" | "topic" | "producer" | "consumer", ..] => None,
        ["at", _, rest @ ..] => level(rest),
        _ => level(words),
    }
}

fn is_rack(word: &str) -> bool {
    ["rack", "racks"].contains(&word)
}

/// Whether the word at this index of a line is a kind of node, and not a name. Clients and topics
/// can be called `rack`.
fn is_node_next(first: &str, index: usize, before: &str) -> bool {
    match (first, index) {
        ("at", 3) => !["produce", "rate", "consume", "reassign"].contains(&before),
        ("link", 1) => true,
        ("at" | "link", _) => ["->", "<->", "of"].contains(&before),
        _ => false,
    }
}
