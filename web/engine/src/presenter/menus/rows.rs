//! Makes each kind of row.

use super::Rows;
use crate::msg::{Build, Msg};
use crate::view::{MenuRow, RowKind};

#[inline(never)] // it has a hundred callers
pub(crate) fn row(id: &str, words: &str, hint: &str, kind: RowKind) -> MenuRow {
    MenuRow { id: id.to_owned(), words: words.to_owned(), hint: hint.to_owned(), kind }
}

pub(crate) fn heading(words: &str) -> MenuRow {
    row("", words, "", RowKind::Heading)
}

pub(crate) fn rule() -> MenuRow {
    row("", "", "", RowKind::Rule)
}

pub(crate) fn button(id: &str, words: &str, hint: &str, msg: Msg) -> MenuRow {
    row(id, words, hint, RowKind::Button(Some(msg)))
}

/// Adds an action, in the words of the script.
pub(crate) fn act(id: &str, words: &str, hint: &str, action: String) -> MenuRow {
    button(id, words, hint, Msg::Act(action))
}

pub(crate) fn build(id: &str, words: &str, hint: &str, build: Build) -> MenuRow {
    button(id, words, hint, Msg::Build(build))
}

pub(crate) fn submenu(id: &str, words: &str, rows: Rows) -> MenuRow {
    row(id, words, "", RowKind::Submenu(rows))
}

pub(crate) fn disabled(id: &str, words: &str, why: &str) -> MenuRow {
    row(id, words, why, RowKind::Button(None))
}
