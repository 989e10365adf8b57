//! Where two scripts differ. Comments, notes, spaces and expectations don't count.

use super::Row;
use highwater_scenario::ast::Statement;
use highwater_scenario::{format, parse};
use std::cmp::Ordering;

type Words<'a> = Vec<&'a str>;

fn statements(text: &str) -> Vec<Words<'_>> {
    let script = parse(text).0;
    let all = script.statements().filter(|(_, it)| {
        !matches!(it, Statement::Expect(_) | Statement::Ask(_) | Statement::Note { .. })
    });
    let lines = all.map(|(line, _)| text[line.span.range()].split_whitespace());
    lines.map(|words| words.take_while(|word| !word.starts_with('#')).collect()).collect()
}

/// The words that are no settings.
fn subject<'a>(words: &[&'a str]) -> Words<'a> {
    words.iter().copied().filter(|word| !word.contains('=')).collect()
}

pub(super) fn changes(before: &str, after: &str) -> Vec<Row> {
    let (before, after) = (format(before), format(after));
    let (mut old, mut new) = (statements(&before), statements(&after));
    old.retain(|line| new.iter().position(|it| it == line).map(|at| new.remove(at)).is_none());
    let mut rows = Vec::new();
    let mut add = |name: &[&str], cells: [&[&str]; 2]| {
        let cells = cells.map(|words| words.join(" "));
        rows.push(Row { name: name.join(" "), cells, trend: Ordering::Equal });
    };
    for line in &old {
        if let Some(at) = new.iter().position(|it| subject(it) == subject(line)) {
            let other = new.remove(at);
            let only = |own: &Words<'_>, other: &Words<'_>| -> String {
                own.iter().copied().filter(|it| !other.contains(it)).collect::<Vec<_>>().join(" ")
            };
            add(&subject(line), [&[&only(line, &other)], &[&only(&other, line)]]);
        } else if let Some(at) = new.iter().position(|it| is_alike(line, it)) {
            add(&[], [line, &new.remove(at)]);
        } else {
            add(&[], [line, &[]]);
        }
    }
    new.iter().for_each(|line| add(&[], [&[], line]));
    rows
}

/// Whether one line took the other's place: an action has the same time or the same verb.
fn is_alike(one: &[&str], other: &[&str]) -> bool {
    let is_same = |index| one.get(index) == other.get(index);
    is_same(0) && (one.first() != Some(&"at") || is_same(1) || is_same(2))
}
