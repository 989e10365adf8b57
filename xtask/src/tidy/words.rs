//! Texts that nothing shows.

use super::Problem;
use super::files::File;
use std::collections::BTreeSet;

/// The texts in English; the build holds the other languages to them.
const TEXTS: &str = "crates/words/texts/en.ftl";

/// Tables whose rows name texts: a row about `min.insync.replicas` shows
/// `setting-min-insync-replicas`, one about `compare` shows `preset-compare-title`.
const TABLES: [&str; 2] = ["crates/scenario/settings.txt", "crates/scenario/presets/presets.txt"];

/// Parts of the program that look their texts up by name; tests of theirs look for each.
const BY_NAME: [&str; 9] =
    ["awaited-", "error-", "failure-", "guarantee-", "harm-", "life-", "saw-", "wait-", "word-"];

/// Parts that are enums: `wanted-broker-id` is read as `Wanted::BrokerId`.
const AS_ENUM: [&str; 3] = ["group-", "thing-", "wanted-"];

/// Each text that no code reads: `page-crash-leader` is read as `.crash_leader`, or as
/// `.crash_leader_wordings`.
pub(crate) fn problems(files: &[File]) -> Vec<Problem> {
    let code = || files.iter().filter(|file| file.extension() == "rs");
    // A method can also be passed as a function: `Texts::clause_and`.
    let after = |mark| code().flat_map(move |file| names_after(mark, &file.text));
    let read: BTreeSet<&str> = after(".").chain(after("Texts::")).collect();
    let letters = |name: &str| name.replace(['.', '-', '_'], "").to_lowercase();
    let variants: BTreeSet<String> = after("::").map(letters).collect();
    let tables = files.iter().filter(|file| TABLES.contains(&&*file.path));
    let rows: BTreeSet<String> =
        tables.flat_map(|file| file.text.split_whitespace()).map(letters).collect();
    let texts = files.iter().filter(|file| file.path == TEXTS).flat_map(|file| file.text.lines());
    let named = (1..).zip(texts).filter_map(|(line, text)| Some((line, id(text)?)));
    let named = named.filter(|(_, id)| !BY_NAME.iter().any(|part| id.starts_with(part)));
    let unread = named.filter(|(_, id)| {
        let field = id.split_once('-').map_or("", |(_, name)| name).replace('-', "_");
        let row =
            ["_title", "_summary", "_comments"].iter().find_map(|end| field.strip_suffix(end));
        let is_named = match AS_ENUM.iter().any(|part| id.starts_with(part)) {
            true => variants.contains(&letters(&field)),
            false => read.contains(&*field) || read.contains(&*format!("{field}_wordings")),
        };
        !is_named && !rows.contains(&letters(row.unwrap_or(&field)))
    });
    let problem = |(line, id): (_, &str)| {
        let message = format!("nothing shows {id}: remove it from every language");
        Problem { file: TEXTS.to_owned(), line, message }
    };
    unread.map(problem).collect()
}

/// The id with which a line begins, if one does.
fn id(line: &str) -> Option<&str> {
    let (id, _) = line.split_once(" =")?;
    id.chars().all(|c| c.is_ascii_alphanumeric() || c == '-').then_some(id)
}

/// The names that stand behind a mark.
fn names_after<'a>(mark: &'a str, code: &'a str) -> impl Iterator<Item = &'a str> {
    let is_word = |c: char| c.is_alphanumeric() || c == '_';
    code.split(mark)
        .skip(1)
        .map(move |rest| &rest[..rest.find(|c| !is_word(c)).unwrap_or(rest.len())])
}
