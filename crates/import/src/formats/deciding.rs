//! Finds the settings that decide a drill in text of any format, so that none goes unnoticed.

use crate::setup::Place;
use crate::spelling::letters;
use crate::syntax::{Entry, lines, shell, variables};
use std::collections::BTreeSet;

/// A longer line is data, or generated.
const LINE_MAX: usize = 2_000;

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) enum Kind {
    Replicas,
    Minimum,
    Acks,
    Brokers,
}

/// Whether a deciding value is unknown, or lets one failure do harm in a cluster of three.
pub(crate) fn is_open(entry: &Entry) -> bool {
    match (kind(&entry.key), entry.value.parse::<i32>()) {
        (None, _) => false,
        (Some(Kind::Replicas | Kind::Brokers), Ok(count)) => (1..=2).contains(&count),
        (Some(Kind::Minimum), Ok(count)) => count > 2,
        (Some(Kind::Acks), Ok(count)) => (0..=1).contains(&count),
        (Some(Kind::Acks), _) if letters(&entry.value).ends_with("all") => false,
        _ => !entry.value.is_empty(),
    }
}

/// The variables on which deciding values of some files depend, also through other variables.
pub(crate) fn variables<'a>(texts: impl Iterator<Item = &'a str>) -> BTreeSet<&'a str> {
    const PARTS: [&str; 6] =
        ["replicas", "minisr", "voters", "roles", "serverproperties", "perzone"];
    let uses: Vec<(&str, &str)> = texts.flat_map(variables::uses).collect();
    let decides =
        |key: &&str| kind(key).is_some() || PARTS.iter().any(|it| letters(key).ends_with(it));
    let mut open: Vec<&str> = uses.iter().map(|(key, _)| *key).filter(decides).collect();
    let mut found = BTreeSet::new();
    while let Some(key) = open.pop() {
        let used = uses.iter().filter(|it| it.0 == key).map(|it| it.1.trim_start_matches("each."));
        let used = used.map(|it| it.split('.').nth(1).unwrap_or(it));
        open.extend(used.filter(|name| found.insert(*name)));
    }
    found
}

/// The names before an `=` or a `:`, outside comments.
pub(crate) fn assigned(text: &str) -> impl Iterator<Item = &str> {
    let lines = text.lines().filter(|it| !it.trim_start().starts_with('#') && it.len() <= LINE_MAX);
    lines.flat_map(|line| line.match_indices([':', '=']).map(|(at, _)| pair(line, at).0))
}

pub(crate) fn kind(key: &str) -> Option<Kind> {
    let (name, word) = (letters(key), key.rsplit(['.', '_', '-']).next().map(letters));
    // Not `callbacks` or `stacks`.
    let is_acks = word.is_some_and(|it| it == "acks") || name.ends_with("requiredacks");
    let ends = [
        ("replicationfactor", Kind::Replicas),
        ("mininsyncreplicas", Kind::Minimum),
        ("logminisr", Kind::Minimum),
        ("brokernodes", Kind::Brokers),
    ];
    let other = ends.into_iter().find(|(end, _)| name.ends_with(end)).map(|(_, kind)| kind);
    other.or(is_acks.then_some(Kind::Acks))
}

/// The pairs with a wanted key, in the forms `key=value`, `key: value` and `--key value`, and a
/// container's variables.
pub(crate) fn pairs(text: &str, start: Place, is_wanted: fn(&str) -> bool) -> Vec<Entry> {
    let (mut found, mut named) = (Vec::new(), None);
    for (place, text) in lines(text, start).map(|(place, line)| (place, line.trim_start())) {
        let only_prints = text.starts_with("echo ") && !text.contains(['>', '|', '&', ';']);
        if text.starts_with('#') || text.starts_with("//") || only_prints || text.len() > LINE_MAX {
            continue;
        }
        let options =
            text.match_indices("--").filter_map(|(at, _)| Some(at + text[at..].find(' ')?));
        for at in text.match_indices([':', '=']).map(|(at, _)| at).chain(options) {
            let (mut key, value) = pair(text, at);
            match key {
                "name" => named = Some(value),
                "value" | "valueFrom" => key = named.take().unwrap_or(key),
                _ => {}
            }
            // In `${NAME:-1}`, the name is no key.
            let is_key =
                || !is_in_prose(text, at) && !text[..at].trim_end_matches(key).ends_with("${");
            found.extend((is_wanted(key) && is_key()).then(|| Entry::new(key, value, place)));
        }
    }
    found
}

/// The deciding settings in a text.
pub(crate) fn find(text: &str, start: Place) -> Vec<Entry> {
    let mut found = pairs(text, start, |key| kind(key).is_some());
    let of_rpk = shell::calls(text, start, &["rpk"]).into_iter();
    for call in of_rpk.filter(|call| call.iter().any(|word| word.text == "create")) {
        let factors = ["-r", "--replicas"].map(|name| shell::options(&call, name)).concat();
        found.extend(factors.iter().map(|it| it.renamed("replication.factor")));
    }
    let variables = if found.is_empty() { Vec::new() } else { shell::assignments(text, start) };
    found.into_iter().map(|entry| shell::assigned(entry, &variables)).collect()
}

/// The words before and after a separator.
fn pair(line: &str, at: usize) -> (&str, &str) {
    const EDGES: [char; 4] = [' ', '\t', '"', '\''];
    let is_end = |c: char| !c.is_ascii_alphanumeric() && !"._-".contains(c);
    let key = line[..at].trim_end_matches(EDGES).rsplit(is_end).next();
    let value = match line[at + 1..].trim_start_matches(EDGES) {
        rest if rest.starts_with(['$', '>', '|']) || rest.starts_with("{{") => {
            rest.split(EDGES).next()
        }
        rest => rest.split(is_end).next(),
    };
    (key.unwrap_or_default(), value.unwrap_or_default())
}

/// Whether a pair at this place stands between two ordinary words.
fn is_in_prose(line: &str, at: usize) -> bool {
    let is_word = |word: Option<&str>| word.is_some_and(|it| it.chars().all(char::is_alphabetic));
    line[at..].starts_with('=')
        && is_word(line[..at].split_whitespace().nth_back(1))
        && is_word(line[at + 1..].split_whitespace().nth(1))
}
