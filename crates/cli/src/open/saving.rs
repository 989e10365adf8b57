//! The page's requests to save a file.

use super::script_file::{Saved, ScriptFile};
use crate::failure::Failure;
use crate::files::{self, WriteError};
use crate::terminal;
use highwater_scenario::text::FILE_MAX;
use highwater_words::{Lang, texts};
use serde::{Deserialize, Serialize};
use std::collections::HashMap;

#[derive(Deserialize)]
pub(crate) struct Save {
    lang: String,
    /// A number that each tab draws when it opens.
    page: u32,
    /// Counts the tab's requests. A tab that is closing sends its last one without waiting for
    /// the answer to the one before, so they can arrive in any order.
    sequence: u64,
    /// The text of the file that `text` was made from.
    base: String,
    text: String,
}

#[derive(Serialize)]
pub(crate) struct Receipt {
    /// Where the page saves from now on.
    address: String,
    name: String,
    /// Why that is another file; empty if it isn't.
    message: String,
}

/// The last request of a tab that was carried out.
struct Last {
    sequence: u64,
    file: usize,
    text: String,
}

/// The file that the page was opened with, and those that were written beside it.
pub(crate) struct Files {
    all: Vec<ScriptFile>,
    last: HashMap<u32, Last>,
}

impl Files {
    pub(crate) fn new(file: Option<ScriptFile>) -> Files {
        Files { all: file.into_iter().collect(), last: HashMap::new() }
    }

    pub(crate) fn get(&self, index: usize) -> Option<&ScriptFile> {
        self.all.get(index)
    }

    /// The file that a page opens with, and its index: for a read-only file, its latest copy.
    pub(crate) fn first(&self) -> Option<(usize, &ScriptFile)> {
        let is_read_only = files::is_read_only(self.all.first()?.path());
        let index = if is_read_only { self.all.len() - 1 } else { 0 };
        Some((index, &self.all[index]))
    }

    /// Saves to the file of this index, or to the copy that this tab has gone on with.
    pub(crate) fn save(&mut self, index: usize, save: Save) -> Result<Receipt, Failure> {
        let last = self.last.get(&save.page);
        let (mut index, mut message) = (last.map_or(index, |last| last.file), String::new());
        if last.is_none_or(|last| last.sequence < save.sequence) {
            let file = &self.all[index];
            if save.text.len() > FILE_MAX {
                let help = format!("shorten the script to {} MB", FILE_MAX >> 20);
                return Err(Failure::new(format!("{} isn't saved: too long", file.name()), help));
            }
            let bases = [&*save.base, last.map_or(&*save.base, |last| &*last.text)];
            let saved = file.save(&bases, &save.text).map_err(|error| error.about(file.path()))?;
            if let Saved::Beside(copy, reason) = saved {
                let told = |lang| {
                    let x = texts(lang).open;
                    match reason {
                        WriteError::ReadOnly => x.copied_read_only(&file.name(), &copy.name()),
                        _ => x.copied(&file.name(), &copy.name()),
                    }
                };
                // A page that is closing can't show it.
                terminal::complain(&(told(Lang::En) + "\n"));
                message = told(Lang::from_tag(&save.lang).unwrap_or_default());
                index = self.all.len();
                self.all.push(copy);
            }
            let last = Last { sequence: save.sequence, file: index, text: save.text };
            self.last.insert(save.page, last);
        }
        Ok(Receipt { address: address(index), name: self.all[index].name(), message })
    }
}

/// Where the page reads and writes a file, relative to its own address.
pub(crate) fn address(index: usize) -> String {
    format!("file/{index}")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_last_text_wins_in_whatever_order_it_arrives() {
        for order in [[1, 2], [2, 1]] {
            let folder = tempfile::tempdir().expect("there is room for temporary files");
            let file = ScriptFile::new(folder.path().join("orders.hw"));
            std::fs::write(file.path(), "0\n").expect("it can be written");
            let mut files = Files::new(Some(file.clone()));
            for sequence in order {
                let (lang, base, text) = ("en".into(), "0\n".into(), format!("{sequence}\n"));
                let receipt = files.save(0, Save { lang, page: 7, sequence, base, text });
                assert_eq!(receipt.expect("it is saved").name, "orders.hw");
            }
            assert_eq!(file.read().expect("it is there"), "2\n");
        }
    }
}
