//! The reader's own scripts as data: the last ones worked on, and how they are stored.

use crate::AttrValue;
use serde::{Deserialize, Serialize};
use std::fmt;

pub const SCRIPTS_MAX: usize = 10;
/// The longest text that is kept, in bytes. Ten of them fit into what browsers store for a page.
pub const TEXT_MAX: usize = 200_000;
/// Longest name in characters.
const NAME_MAX: usize = 80;

/// Tells a script from all others: the page that it was begun in, and its number there. Two pages
/// that are open at once begin different scripts.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct ScriptId {
    /// A number that each page draws when it opens.
    pub page: u32,
    /// Counted from 1 within a page; 0 for the file that `highwater open` was called with.
    pub number: u32,
}

impl ScriptId {
    /// Whether it is a file of the reader's, which takes whatever they write.
    pub fn is_file(self) -> bool {
        self.number == 0
    }
}

/// A script that the reader wrote or changed.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct OwnScript {
    /// Stays the same while the text changes.
    pub id: ScriptId,
    /// The name that the reader gave it; empty while it goes by its text.
    pub name: String,
    /// Id of the example that it began as; empty if there is none.
    pub example: String,
    pub text: AttrValue,
}

/// A change of the library. Each page applies it to what it knows, and to what is stored, where
/// other pages may have changed other scripts.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum Change {
    /// This script was worked on: it comes first, in place of its earlier text.
    Keep(OwnScript),
    Rename(ScriptId, String),
    Delete(ScriptId),
    /// A deleted script is restored at this index.
    Restore(usize, OwnScript),
}

/// The reader's own scripts, the one last worked on first.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Library {
    scripts: Vec<OwnScript>,
}

impl Library {
    /// The scripts, the one last worked on first.
    pub fn scripts(&self) -> &[OwnScript] {
        &self.scripts
    }

    pub fn find(&self, id: ScriptId) -> Option<&OwnScript> {
        self.scripts.iter().find(|script| script.id == id)
    }

    pub fn apply(&mut self, change: Change) {
        match change {
            Change::Keep(script) => self.insert(0, script),
            Change::Restore(place, script) => self.insert(place, script),
            Change::Delete(id) => self.scripts.retain(|script| script.id != id),
            Change::Rename(id, name) => {
                if let Some(script) = self.scripts.iter_mut().find(|script| script.id == id) {
                    script.name = tidy(&name);
                }
            }
        }
    }

    fn insert(&mut self, place: usize, script: OwnScript) {
        self.scripts.retain(|other| other.id != script.id);
        self.scripts.insert(place.min(self.scripts.len()), script);
        while self.scripts.len() > SCRIPTS_MAX {
            self.forget_one();
        }
    }

    /// Forgets the oldest of the scripts that matter least: changed examples go first, scripts that
    /// the reader named last. The newest stays.
    fn forget_one(&mut self) {
        let worth = |script: &OwnScript| (!script.name.is_empty(), script.example.is_empty());
        let least = self.scripts[1..].iter().map(worth).min();
        let place = self.scripts.iter().rposition(|script| Some(worth(script)) == least);
        self.scripts.remove(place.unwrap_or(self.scripts.len() - 1).max(1));
    }

    /// Reads what [`Display`](fmt::Display) wrote. Lines that make no sense are left out.
    pub fn read(stored: &str) -> Library {
        let mut library = Library::default();
        for script in stored.lines().filter_map(read_line) {
            if library.scripts.len() < SCRIPTS_MAX && library.find(script.id).is_none() {
                library.scripts.push(script);
            }
        }
        library
    }
}

/// A line a script: id, example, name and text, with tabs between them.
impl fmt::Display for Library {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for OwnScript { id, name, example, text } in &self.scripts {
            let (page, number) = (id.page, id.number);
            writeln!(f, "{page:x}.{number:x}\t{example}\t{}\t{}", escape(name), escape(text))?;
        }
        Ok(())
    }
}

fn read_line(line: &str) -> Option<OwnScript> {
    let mut fields = line.split('\t');
    let (page, number) = fields.next()?.split_once('.')?;
    let hex = |digits| u32::from_str_radix(digits, 16).ok();
    let id = ScriptId { page: hex(page)?, number: hex(number)? };
    let (example, name, text) = (fields.next()?, fields.next()?, fields.next()?);
    let text = unescape(text);
    let is_there = id.is_file() || !text.trim().is_empty();
    let whole = fields.next().is_none() && is_there && text.len() <= TEXT_MAX;
    let example = example.to_owned();
    whole.then(|| OwnScript { id, name: tidy(&unescape(name)), example, text: text.into() })
}

/// A name in one line, as long as a name should be.
fn tidy(name: &str) -> String {
    let words = name.split_whitespace().collect::<Vec<_>>().join(" ");
    words.chars().filter(|c| !c.is_control()).take(NAME_MAX).collect()
}

fn escape(text: &str) -> String {
    let text = text.replace('\\', "\\\\").replace('\n', "\\n");
    text.replace('\t', "\\t").replace('\r', "\\r")
}

fn unescape(text: &str) -> String {
    let mut out = String::with_capacity(text.len());
    let mut chars = text.chars();
    while let Some(c) = chars.next() {
        out.push(match c {
            '\\' => match chars.next() {
                Some('n') => '\n',
                Some('t') => '\t',
                Some('r') => '\r',
                Some(other) => other,
                None => break,
            },
            c => c,
        });
    }
    out
}
