//! Quotes the innermost exception of an error that the catalogue doesn't know.

use crate::{errors, exception};
use highwater_scenario::secrets::mask_in_file;
use std::collections::BTreeSet;

const QUOTE_CHARACTERS_MAX: usize = 240;
/// Most exceptions that wrap each other within a line.
const DEPTH_MAX: usize = 16;
/// A message about these can quote a password anywhere.
const RISKY: [&str; 6] = ["jaas", "login", "passw", "secret", "token", "credential"];

/// Of the first stack trace whose innermost exception has no entry, or only that of a wrapper.
pub(crate) fn quote(text: &str) -> Option<String> {
    let mut innermost: Vec<&str> = Vec::new();
    // `\n` ends a line within a string of JSON, but not within a path of Windows.
    let end = |line: &str| if line.contains('"') { "\\n" } else { "\n" };
    for line in text.lines().flat_map(|line| line.split(end(line))) {
        let line = line.trim_start_matches("\\t");
        let nested = std::iter::successors(exception(line), |it| exception(it.split_once(' ')?.1));
        let Some(inner) = nested.take(DEPTH_MAX).last() else { continue };
        if line.contains("Caused by") {
            innermost.pop();
        }
        innermost.push(inner);
    }
    let is_unknown = |it: &&str| errors(it).iter().all(|own| own.is_wrapper() && it.contains(':'));
    let mut seen = BTreeSet::new();
    innermost.into_iter().filter(|it| seen.insert(*it)).find(is_unknown).map(masked)
}

fn masked(exception: &str) -> String {
    // The next fields of a line of JSON are no part of it.
    let own = ["\",\"", "\"}"].iter().fold(exception, |it, end| it.split(end).next().unwrap_or(it));
    let lower = own.to_ascii_lowercase();
    if let Some((class, _)) = own.split_once([':', ' ', '('])
        && RISKY.iter().any(|word| lower.contains(word))
    {
        return format!("{class}: ***");
    }
    let masked = mask_in_file(own);
    let mut plain = masked.chars().filter(|c| !c.is_control());
    let start: String = plain.by_ref().take(QUOTE_CHARACTERS_MAX).collect();
    if plain.next().is_some() { start + "…" } else { start }
}
