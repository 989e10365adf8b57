//! Secrets in a script's statements. Only values that no run reads are hidden.

use super::{Scope, comment_at, in_text, settings, shapes, shifted};
use crate::keys;
use crate::lex::{Token, TokenKind, lex};
use std::ops::Range;

pub(crate) fn find(line: &str) -> Vec<Range<usize>> {
    let (tokens, mut found) = (lex(line, 0), Vec::<Range<usize>>::new());
    let mut done = 0;
    for (index, token) in tokens.iter().enumerate() {
        let range = token.span.range();
        let text = &line[range.clone()];
        match (token.kind, &tokens[index + 1..]) {
            _ if range.start < done => {}
            // In `password=a#b`, the parser takes the end of the password for a comment.
            (TokenKind::Comment, _) if found.last().is_some_and(|it| it.end == range.start) => {
                let end = range.start + text.find(char::is_whitespace).unwrap_or(text.len());
                found.push(range.start + 1..end);
                found.extend(shifted(in_text(&line[end..], Scope::Script), end));
            }
            (TokenKind::Comment, _) => {
                found.extend(shifted(in_text(text, Scope::Script), range.start));
            }
            _ if settings::compares(line) => {}
            (TokenKind::Word, [equals, rest @ ..]) if equals.kind == TokenKind::Equals => {
                let Some(value) = value(line, text, rest) else { continue };
                done = value.end;
                if settings::is_secret_name(text, Scope::Script) || is_jaas_user(line, text) {
                    found.push(value);
                } else if keys::find(text).is_none() {
                    let own = shapes::find(&line[value.clone()], Scope::Script);
                    found.extend(shifted(own, value.start));
                }
            }
            // The sign of a Chinese keyboard is an error, and the error quotes the line.
            (TokenKind::Word, _) if text.contains('＝') => {
                found.extend(shifted(in_text(text, Scope::Script), range.start));
            }
            _ => {}
        }
    }
    if let Some(words) = note(line) {
        found.extend(shifted(in_text(&line[words.clone()], Scope::Script), words.start));
    }
    found
}

/// The words of a statement that is a note, also if they have quotes of their own or lack the last.
pub(crate) fn note(line: &str) -> Option<Range<usize>> {
    let (before, rest) = line[..comment_at(line)].split_once('"')?;
    let start = before.len() + 1;
    let end = start + rest.rfind('"').unwrap_or(rest.len());
    before.trim_end().ends_with(" note").then_some(start..end)
}

/// An option of a JAAS entry that was pasted without quotes around it.
fn is_jaas_user(line: &str, key: &str) -> bool {
    key.starts_with("user_") && line.contains("jaas.config")
}

/// The value that begins with the first of `tokens`, without its quotes.
fn value(line: &str, key: &str, tokens: &[Token]) -> Option<Range<usize>> {
    use TokenKind::{Close, Comment, Equals, Open, Text, UnclosedText};
    let Range { start, mut end } = tokens.first()?.span.range();
    // JAAS has quotes of its own, and the language can't escape them.
    let has_inner_quotes = key.ends_with("jaas.config")
        && line[..end].trim_end_matches(['"', '\\']).ends_with('=')
        && line[end..].starts_with(|c: char| !c.is_whitespace());
    match tokens[0].kind {
        Text if has_inner_quotes => return Some(start + 1..line.rfind('"')?),
        Text => return Some(start + 1..end - 1),
        UnclosedText => return Some(start + 1..end),
        Open | Close | Comment => return None,
        _ => {}
    }
    // In `password= acks=1`, the next setting is no value.
    if !line[..start].ends_with('=') && tokens.get(1).is_some_and(|next| next.kind == Equals) {
        return None;
    }
    for token in &tokens[1..] {
        let next = token.span.range();
        if next.start != end || matches!(token.kind, Open | Close | Text | UnclosedText | Comment) {
            break;
        }
        end = next.end;
    }
    Some(start..end)
}
