//! The reader's own scripts as data: their list, and the line that each is stored as.

use crate::AttrValue;
use serde::{Deserialize, Serialize};
use std::fmt;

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

    /// Reads what [`Display`](fmt::Display) wrote.
    pub(crate) fn read(text: &str) -> Option<ScriptId> {
        let (page, number) = text.split_once('.')?;
        let hex = |digits| u32::from_str_radix(digits, 16).ok();
        Some(ScriptId { page: hex(page)?, number: hex(number)? })
    }
}

impl fmt::Display for ScriptId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:x}.{:x}", self.page, self.number)
    }
}

/// A script that the reader wrote or changed.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct OwnScript {
    /// Stays the same while the text changes.
    pub id: ScriptId,
    /// The name that the reader gave it, or its file's; empty while it goes by its text.
    pub name: String,
    /// Id of the example that it began as; empty if there is none.
    pub example: String,
    pub text: AttrValue,
}

impl OwnScript {
    /// Reads what [`Display`](fmt::Display) wrote.
    pub(crate) fn read(line: &str) -> Option<OwnScript> {
        let mut fields = line.split('\t');
        let id = ScriptId::read(fields.next()?)?;
        let (example, name, text) = (fields.next()?.to_owned(), fields.next()?, fields.next()?);
        let (name, text) = (tidy(&unescape(name)), unescape(text));
        let whole = fields.next().is_none() && (id.is_file() || !text.trim().is_empty());
        whole.then(|| OwnScript { id, name, example, text: text.into() })
    }

    #[must_use]
    pub(crate) fn named(self, name: &str) -> OwnScript {
        OwnScript { name: tidy(name), ..self }
    }

    /// What the reader has called it. A file's name is no title.
    pub fn given_name(&self) -> Option<&str> {
        Some(&*self.name).filter(|name| !name.is_empty() && !self.id.is_file())
    }
}

/// One line: id, example, name and text, with tabs between them.
impl fmt::Display for OwnScript {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let OwnScript { id, name, example, text } = self;
        write!(f, "{id}\t{example}\t{}\t{}", escape(name), escape(text))
    }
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

impl Change {
    pub fn id(&self) -> ScriptId {
        match self {
            Change::Keep(script) | Change::Restore(_, script) => script.id,
            Change::Rename(id, _) | Change::Delete(id) => *id,
        }
    }
}

/// The reader's own scripts, the one last worked on first. Only the reader removes one.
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
    }

    /// Reads what [`Display`](fmt::Display) wrote. Lines that make no sense are left out.
    pub fn read(stored: &str) -> Library {
        stored.lines().filter_map(OwnScript::read).collect()
    }
}

/// Of scripts with the same id, the first counts.
impl FromIterator<OwnScript> for Library {
    fn from_iter<T: IntoIterator<Item = OwnScript>>(scripts: T) -> Library {
        let mut library = Library::default();
        for script in scripts {
            if library.find(script.id).is_none() {
                library.scripts.push(script);
            }
        }
        library
    }
}

/// A line a script.
impl fmt::Display for Library {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.scripts.iter().try_for_each(|script| writeln!(f, "{script}"))
    }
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
