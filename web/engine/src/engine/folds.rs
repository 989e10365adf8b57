//! What the editor folds away, so that an example's faults and its story are both in sight.

use super::{Preset, Script};
use crate::i18n::{self, Lang};
use crate::view::Fold;
use highwater_protocol::order;
use highwater_scenario::ast::Statement;
use highwater_scenario::{eras, parse};

/// The room for a script on a laptop, beside the two rows that open the folds.
const ROWS: usize = 11;
const COLUMNS: usize = 50;
/// Of the further rows of a line, as in the style sheet.
const INDENT: usize = 2;
/// Whether a word sets what a verdict can give as its reason.
fn is_deciding(word: &str) -> bool {
    let key = word.split_once('=').map_or("", |(key, _)| key);
    key.contains('.') && !["broker.rack", "broker.heartbeat.interval.ms"].contains(&key)
}

fn is_expectation(line: &str) -> bool {
    line.starts_with("expect ")
}

/// A lesson says its goals in words.
pub(crate) fn folds_of_lesson(script: &Script, lang: Lang) -> [Fold; 2] {
    [Fold::default(), notes(script, &is_expectation, lang)]
}

/// The fold above the script and the one below it. What the reader has written is never folded.
pub(crate) fn folds_of_example(script: &Script, example: &Preset, lang: Lang) -> [Fold; 2] {
    let both = format!("{}\n{}", example.script(), example.script_in(lang));
    let is_note = |part: &str| {
        let is_minor = part.starts_with('#') || part.starts_with("highwater ");
        part.is_empty() || (is_minor || is_expectation(part)) && both.contains(&format!("{part}\n"))
    };
    [setup(script, example, lang), notes(script, &is_note, lang)]
}

fn notes(script: &Script, is_note: &dyn Fn(&str) -> bool, lang: Lang) -> Fold {
    let (x, mut parts) = (i18n::texts(lang), Vec::new());
    let (mut comments, mut expectations, mut before) = (0, 0, "");
    for line in script.text().lines() {
        let comment = line.find('#').map(|start| &line[start..]);
        if let Some(part) = [line].into_iter().chain(comment).find(|part| is_note(part)) {
            let goes_on = line.starts_with('#') && before.starts_with('#');
            comments += usize::from(part.starts_with('#') && !goes_on);
            expectations += usize::from(is_expectation(part));
            parts.push(part);
        }
        before = line;
    }
    let comments = (comments > 0).then(|| x.fold_comments(&comments.to_string()));
    let expectations = (expectations > 0).then(|| x.fold_expectations(&expectations.to_string()));
    fold(&[comments, expectations], parts, lang)
}

/// As many of the lines before the faults as have to give way, the least telling ones first. A line
/// stays if a fault names something in it, or if a verdict may: a topic, a client or a setting.
fn setup(script: &Script, example: &Preset, lang: Lang) -> Fold {
    let (example, summary) = (example.script(), example.summary.get(lang));
    let is_spoken_of = |word: &str| {
        let mut prose = example.lines().filter(|line| line.starts_with('#')).chain([summary]);
        let key = word.split_once('=').filter(|(key, _)| key.contains('.'));
        key.is_some_and(|(key, _)| prose.any(|line| line.contains(key)))
    };
    let (x, read) = (i18n::texts(lang), parse(example).0);
    let faults = example.lines().filter(|line| line.starts_with("at "));
    let is_in_fault = |word: &str| {
        let rack = word.strip_prefix("broker.rack=");
        rack.is_some() && faults.clone().any(|line| line.contains(" rack"))
    };
    let compares = !eras::releases(&read).is_empty();
    let (mut height, mut lines) = (0, Vec::new());
    for (line, statement) in read.statements() {
        let text = &example[line.span.range()];
        let rank = match statement {
            Statement::Expect(_) | Statement::Highwater(_) => continue,
            Statement::At { .. } | Statement::Note { .. } => None,
            Statement::Run(_) | Statement::Ask(_) => None,
            Statement::Kafka(_) if compares => None,
            Statement::Topic(_) | Statement::Producer(_) | Statement::Consumer(_) => None,
            _ if text.split(' ').any(|word| is_in_fault(word) || is_deciding(word)) => None,
            _ if text.split(' ').any(is_spoken_of) => Some(2_usize),
            Statement::Feature(_) | Statement::Link { .. } => Some(1),
            _ => Some(0),
        };
        height += rows(text);
        lines.extend(rank.map(|rank| (rank, text)));
    }
    if height <= ROWS + 1 {
        return Fold::default();
    }
    order::sort_by_key(&mut lines, |line| line.0);
    let mut parts = Vec::new();
    for (_, text) in lines {
        if height > ROWS {
            height -= rows(text);
            parts.extend(script.text().lines().find(|line| *line == text));
        }
    }
    let schedule = script.plan().map(|plan| &plan.schedule);
    let words = [
        (!compares).then(|| format!("Kafka {}", eras::release(script.lines_read()))),
        schedule.map(|it| x.fold_brokers(&it.brokers.len().to_string())),
    ];
    fold(&words, parts, lang)
}

fn fold(words: &[Option<String>], parts: Vec<&str>, lang: Lang) -> Fold {
    let words: Vec<&str> = words.iter().filter_map(Option::as_deref).collect();
    if words.is_empty() || parts.is_empty() {
        return Fold::default();
    }
    let parts = order::distinct(parts).into_iter().map(String::from).collect();
    Fold { label: words.join(i18n::texts(lang).list_separator), parts }
}

/// How many rows a line takes without its comment. The frame of a value takes about a column.
fn rows(line: &str) -> usize {
    let (mut rows, mut column) = (1, 0);
    for word in line.split('#').next().unwrap_or_default().split_whitespace() {
        let width = word.len() + usize::from(word.contains('=') || ["at", "for"].contains(&word));
        if column + width > COLUMNS {
            (rows, column) = (rows + 1, INDENT);
        }
        column += width + 1;
    }
    rows
}
