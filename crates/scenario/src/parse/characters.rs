//! Characters that look like others, or like nothing: full-width signs as Chinese keyboards type
//! them, curly quotes, and invisible characters.

use crate::diagnostic::{Problem, Sink};
use crate::keys::{self, Kind};
use crate::lex::{Token, TokenKind};
use crate::span::Span;
use crate::text::is_invisible;

/// Reports these characters in a line. Returns whether the line can't be read because of one.
///
/// A value such as a rack's name may contain anything. There it is only a warning, and only if
/// the character is invisible or was probably meant to end the value.
pub(super) fn report(text: &str, tokens: &[Token], sink: &mut Sink) -> bool {
    let (mut has_error, mut quoted, mut is_free) = (false, false, false);
    for (index, token) in tokens.iter().enumerate() {
        let continues = index > 0 && tokens[index - 1].span.end == token.span.start;
        is_free = is_free && continues || begins_free_value(text, &tokens[..index]);
        let word = &text[token.span.range()];
        if token.kind != TokenKind::Word || word.bytes().all(|byte| byte.is_ascii_graphic()) {
            continue;
        }
        let is_name = word.starts_with(char::is_alphabetic);
        for (at, found) in word.char_indices() {
            // Within quotes, anything may stand.
            quoted = found == '“' || quoted && found != '”';
            let repeats = is_invisible(found) && word[..at].ends_with(is_invisible);
            if quoted && found != '“' || is_name && found.is_alphanumeric() || repeats {
                continue;
            }
            let start = token.span.start as usize + at;
            if let Some(problem) = if is_free { warning(found) } else { error(found) } {
                sink.report(Span::new(start, start + found.len_utf8()), problem);
                has_error |= !is_free;
            }
        }
    }
    has_error
}

/// Whether these tokens end with `key=`, and the key takes any text or isn't simulated.
fn begins_free_value(text: &str, before: &[Token]) -> bool {
    let [.., key, equals] = before else { return false };
    let name = &text[key.span.range()];
    let is_free = || match keys::find(name) {
        Some(key) => matches!(key.kind, Kind::Text | Kind::Names { .. }),
        None => name.contains('.'),
    };
    equals.kind == TokenKind::Equals && is_free()
}

fn error(character: char) -> Option<Problem> {
    if is_invisible(character) {
        return Some(Problem::Invisible { code: code(character) });
    }
    let (found, meant) = (character.to_string(), half_width(character)?.to_string());
    Some(match character {
        '“' | '”' => Problem::CurlyQuote { found, meant },
        _ => Problem::FullWidth { found, meant },
    })
}

fn warning(character: char) -> Option<Problem> {
    if is_invisible(character) {
        return Some(Problem::InvisibleInValue { code: code(character) });
    }
    let meant = half_width(character).filter(|meant| ",;=#\"".contains(*meant))?;
    Some(Problem::SignInValue { found: character.to_string(), meant: meant.to_string() })
}

/// `U+200B`
fn code(character: char) -> String {
    format!("U+{:04X}", u32::from(character))
}

/// The half-width form of a full-width sign or digit.
fn half_width(c: char) -> Option<char> {
    match c {
        '、' => Some(','),
        '。' => Some('.'),
        '：' => Some('='), // as in `acks：all`: the language has no colon
        '“' | '”' => Some('"'),
        '【' => Some('['),
        '】' => Some(']'),
        '\u{ff01}'..='\u{ff5e}' if !c.is_alphabetic() => char::from_u32(u32::from(c) - 0xfee0),
        _ => None,
    }
}
