//! Edits within one line, and new lines, in any notation.

use super::Splice;
use crate::drill::edit::{Edit, Kind};
use std::ops::Range;

/// Where a value stands that its setting takes from elsewhere: a container's variable, a
/// parameter, or Terraform's variable.
const ELSEWHERE: [&str; 3] = ["value", "Default", "default"];

/// Says whether a variable has several uses.
pub(crate) type IsShared<'a> = &'a dyn Fn(&str) -> bool;

pub(crate) fn splice(text: &str, edit: &Edit, is_shared: IsShared) -> Option<Splice> {
    let mut lines = text.split_inclusive('\n');
    let start: usize = lines.by_ref().take(edit.place.line as usize - 1).map(str::len).sum();
    let line = lines.next()?.trim_end_matches(['\r', '\n']);
    let (range, new) = match &edit.kind {
        Kind::Value { key, value } => {
            let found = pair(line, key).map(|(_, range)| range).or_else(|| elsewhere(line, key));
            // A command of several lines can have the place of its first or its last.
            let Some(range) = found else { return nearby(text, start, key, value) };
            (default_in(line, &range, is_shared).unwrap_or(range), value.clone())
        }
        Kind::Pair { old, key, value } => {
            let (name, range) = pair(line, old)?;
            (name.start..range.end, format!("{key}{}{value}", &line[name.end..range.start]))
        }
        Kind::Words { old, new } => (line.find(old).map(|at| at..at + old.len())?, new.clone()),
        Kind::Line(new) if !line.ends_with('\\') => {
            let indent = &line[..line.len() - line.trim_start().len()];
            (line.len()..line.len(), format!("\n{indent}{new}"))
        }
        _ => return None,
    };
    Some((start + range.start..start + range.end, new))
}

/// The default in `${NAME:-1}`, unless the variable has other uses: then the setting must stop
/// following it.
fn default_in(line: &str, value: &Range<usize>, is_shared: IsShared) -> Option<Range<usize>> {
    let inner = line[value.clone()].strip_prefix("${")?.strip_suffix('}')?;
    let (name, default) = inner.split_once([':', '-'])?;
    let end = value.end - 1;
    let length = default.trim_start_matches([':', '-']).len();
    (!is_shared(name) && !name.starts_with("var.")).then_some(end - length..end)
}

/// A line can list several variables, so the search begins at the name if the line has it.
fn elsewhere(line: &str, key: &str) -> Option<Range<usize>> {
    let start = line.find(key).unwrap_or(0);
    let (_, range) = ELSEWHERE.into_iter().find_map(|key| pair(&line[start..], key))?;
    Some(start + range.start..start + range.end)
}

fn nearby(text: &str, start: usize, key: &str, value: &str) -> Option<Splice> {
    let (_, range) = pair(&text[start..], key).filter(|_| key.starts_with("--"))?;
    Some((start + range.start..start + range.end, value.to_owned()))
}

/// Where a key and its value are.
fn pair(line: &str, key: &str) -> Option<(Range<usize>, Range<usize>)> {
    crate::spelling::forms(key).find_map(|key| {
        let is_word =
            |at: &usize| !line[..*at].ends_with(|c: char| c.is_alphanumeric() || c == '_');
        let mut starts = line.match_indices(&key).map(|(at, _)| at).filter(is_word);
        starts.find_map(|at| {
            Some((at..at + key.len(), value_after(line, at + key.len(), key.starts_with("--"))?))
        })
    })
}

fn value_after(line: &str, at: usize, is_option: bool) -> Option<Range<usize>> {
    const SPACE: [char; 4] = ['"', '\'', ' ', '\t'];
    let rest = line[at..].trim_start_matches(|c| SPACE.contains(&c) || c == ']');
    let rest =
        rest.strip_prefix(['=', ':']).or(is_option.then_some(rest))?.trim_start_matches(SPACE);
    let start = line.len() - rest.len();
    if rest.trim_start_matches('$').starts_with('{') && rest.starts_with('$') {
        return Some(start..start + rest.find('}')? + 1);
    }
    // Other places take their value from a YAML anchor.
    if rest.starts_with('&') {
        return None;
    }
    let is_end = |c: char| c.is_whitespace() || !rest.starts_with('[') && "\"',;}]\\#".contains(c);
    let length = rest.find(is_end).unwrap_or(rest.len());
    (length > 0).then_some(start..start + length)
}
