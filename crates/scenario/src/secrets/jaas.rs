//! Passwords in JAAS entries. An entry can be spread over lines in any way, stand in comments, and
//! be quoted by JSON, YAML, XML or Java.

use super::{Scope, comment_at, content, is_statement, settings, statements};
use crate::parse::is_fence;
use std::ops::Range;

/// Quotes as they are written, the longer ones first.
const QUOTES: [&str; 9] = ["\\\\\\\"", "\\\"", "\\'", "&quot;", "\"\"", "''", "\"", "'", "“"];

/// The values of secret options. One that goes on in the next line has a range in each.
pub(crate) fn find(text: &str, scope: Scope) -> Vec<Range<usize>> {
    let parts = entries(text, scope);
    let flat = flattened(text, &parts);
    let (mut found, mut done) = (Vec::new(), 0);
    for (at, sign) in flat.match_indices(['=', '＝']) {
        if at < done || !is_secret(name_before(&flat[..at])) {
            continue;
        }
        let value = value_from(&flat, at + sign.len());
        let first = parts.partition_point(|part| part.end <= value.start);
        let touched = parts[first..].iter().take_while(|part| part.start < value.end);
        found.extend(touched.map(|part| part.start.max(value.start)..part.end.min(value.end)));
        done = value.end;
    }
    found
}

/// The parts of lines that may be JAAS: from its first sign until the next statement or fence.
fn entries(text: &str, scope: Scope) -> Vec<Range<usize>> {
    let (mut parts, mut is_open) = (Vec::new(), false);
    for line in crate::text::lines(text) {
        let is_code = scope == Scope::Script && is_statement(line.text);
        let (note, comment) = match is_code {
            true => (statements::note(line.text), comment_at(line.text)),
            false => (None, 0),
        };
        let Range { start, end } = content(&line.text[comment..]);
        let said = line.text[comment + start..comment + end].trim_start_matches(['/', ' ']);
        is_open = is_open && !is_code && !is_fence(line.text) || begins_entry(line.text, said);
        if (is_open || quotes_entry(line.text)) && !settings::compares(said) {
            let end = comment + end;
            let own = end - said.len()..end - usize::from(said.ends_with('\\'));
            parts.extend(super::shifted(note.into_iter().chain([own]), line.start));
        }
    }
    parts
}

/// Whether a line names a module or the setting, or is made of an entry's options.
fn begins_entry(line: &str, said: &str) -> bool {
    let names = ["LoginModule", "jaas.config", "jaas_config", "JAAS_CONFIG"];
    let is_option = ["user_", "username", "password"].iter().any(|name| said.starts_with(name));
    names.iter().any(|name| line.contains(name))
        || said.contains("user_") && said.ends_with(';')
        || is_option && said.contains('=') && said.ends_with(['"', '\'', '\\'])
}

/// Whether a line quotes a part of an entry, as a sentence may. `user_id` is a record's key.
fn quotes_entry(line: &str) -> bool {
    let mut quoted = line.match_indices("=\"").map(|(at, _)| name_before(&line[..at]));
    line.to_ascii_lowercase().contains("jaas")
        || quoted.any(|name| name.starts_with("user_") && name != "user_id")
}

/// The text with spaces in place of all but these parts. A line ends unless it has a `\` for that.
fn flattened(text: &str, parts: &[Range<usize>]) -> String {
    let mut flat = String::new();
    for part in parts {
        let gap = &text[flat.len()..part.start];
        if !gap.is_empty() {
            flat.push(if gap.starts_with('\\') { ' ' } else { '\n' });
            flat.extend(std::iter::repeat_n(' ', gap.len() - 1));
        }
        flat += &text[part.clone()];
    }
    flat
}

fn name_before(text: &str) -> &str {
    let text = text.trim_end();
    let before_comment = text.strip_suffix("*/").and_then(|it| it.rsplit_once("/*"));
    let text = before_comment.map_or(text, |(it, _)| it.trim_end());
    // A name in quotes can have spaces.
    let quoted = text.strip_suffix('"').and_then(|it| it.rsplit_once('"'));
    if let Some((_, name)) = quoted.filter(|(_, name)| name.starts_with("user_")) {
        return name;
    }
    let text = text.trim_end_matches(['"', '\'', '\\']);
    let word =
        text.rsplit(|c: char| c.is_whitespace() || "\"'`=＝;{(/*，；：（".contains(c)).next();
    // In a string, `\n` or `\t` can stand before it.
    let word = word.unwrap_or_default();
    word.rsplit_once('\\').map_or(word, |(_, name)| name.trim_start_matches(['n', 't']))
}

/// The value of `user_admin` is that user's password.
fn is_secret(name: &str) -> bool {
    name.starts_with("user_")
        || name.contains(".user_")
        || settings::is_secret_name(name, Scope::File)
            && !name.to_ascii_lowercase().contains("jaas")
}

/// The value that follows a sign, without its quotes.
fn value_from(flat: &str, from: usize) -> Range<usize> {
    let rest = flat[from..].trim_start();
    let after_comment = rest.strip_prefix("/*").and_then(|it| it.split_once("*/"));
    let rest = after_comment.map_or(rest, |(_, it)| it.trim_start());
    let is_empty = |it: &str| it.is_empty() || it.starts_with([' ', '\n', ';']);
    let opens = |quote: &&str| {
        let is_pair = ["\"\"", "''"].contains(quote);
        rest.strip_prefix(quote).is_some_and(|inner| !(is_pair && is_empty(inner)))
    };
    let quote = QUOTES.into_iter().find(opens).unwrap_or_default();
    let (inner, closing) = (&rest[quote.len()..], if quote == "“" { "”" } else { quote });
    let ends = |&(at, next): &(usize, char)| match closing {
        "" => next.is_whitespace() || ";\"'`".contains(next),
        _ => next == '\n' || inner[at..].starts_with(closing) && !inner[..at].ends_with('\\'),
    };
    let start = flat.len() - inner.len();
    start..start + inner.char_indices().find(ends).map_or(inner.len(), |(at, _)| at)
}
