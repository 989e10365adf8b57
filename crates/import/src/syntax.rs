//! The notations that the formats are written in. They know nothing of Kafka.

pub(crate) mod hcl;
pub(crate) mod placeholders;
pub(crate) mod properties;
pub(crate) mod shell;
pub(crate) mod variables;
pub(crate) mod yaml;

use crate::setup::Place;

/// A name with its value, as a file has it.
#[derive(Clone, Debug)]
pub(crate) struct Entry {
    pub key: String,
    pub value: String,
    pub place: Place,
    /// The key in the file, if `key` is a translation of it.
    pub written: Option<String>,
    /// The references that lead to `place`, from the setting's own line on.
    pub references: Vec<Reference>,
    /// The variable whose default gave the value, if a deployment can set that variable.
    pub default_of: Option<String>,
}

/// A key whose value is one variable.
#[derive(Clone, Debug)]
pub(crate) struct Reference {
    pub key: String,
    pub variable: String,
    pub place: Place,
}

impl Entry {
    pub(crate) fn new(key: &str, value: &str, place: Place) -> Entry {
        Entry {
            key: key.trim().to_owned(),
            value: value.trim().to_owned(),
            place,
            written: None,
            references: Vec::new(),
            default_of: None,
        }
    }

    /// From `key=value`.
    pub(crate) fn split(pair: &str, place: Place) -> Option<Entry> {
        pair.split_once('=').map(|(key, value)| Entry::new(key, value, place))
    }

    pub(crate) fn renamed(&self, key: &str) -> Entry {
        let written = self.written.clone().or((key != self.key).then(|| self.key.clone()));
        Entry { key: key.to_owned(), written, ..self.clone() }
    }

    /// This entry with the value and the place of `source`, which sets the variable that it names.
    pub(crate) fn following(&self, variable: &str, source: &Entry) -> Entry {
        let own = Reference { key: self.name(), variable: variable.to_owned(), place: self.place };
        let references = [&self.references[..], &[own], &source.references].concat();
        Entry { references, ..source.renamed(&self.key) }
    }

    pub(crate) fn with_value(&self, value: &str) -> Entry {
        Entry { value: value.trim().to_owned(), ..self.clone() }
    }

    /// Its own place, and those of the references that lead there.
    pub(crate) fn places(&self) -> impl Iterator<Item = Place> {
        self.references.iter().map(|it| it.place).chain([self.place])
    }

    /// The key as the file has it, short enough for a message.
    pub(crate) fn name(&self) -> String {
        self.written.as_ref().unwrap_or(&self.key).chars().filter(|c| *c != '`').take(120).collect()
    }

    /// Whether the value still has a variable or a template in it.
    pub(crate) fn is_unresolved(&self) -> bool {
        self.value.contains('$') || self.value.contains("{{")
    }
}

/// The entry of this key that counts: the last one.
pub(crate) fn find<'a>(entries: &'a [Entry], key: &str) -> Option<&'a Entry> {
    entries.iter().rfind(|entry| entry.key == key)
}

/// The entries whose keys have this start, without it.
pub(crate) fn below(entries: &[Entry], start: &str) -> Vec<Entry> {
    entries.iter().filter_map(|it| Some(it.renamed(it.key.strip_prefix(start)?))).collect()
}

/// The lines of a text that begins at `start`, with their places.
pub(crate) fn lines(text: &str, start: Place) -> impl Iterator<Item = (Place, &str)> {
    (start.line..).map(move |line| Place { line, ..start }).zip(text.lines())
}

/// Undoes what copying does to a text, and keeps its lines where they are: other line ends, marks
/// of byte order, other spaces, a Markdown fence.
pub fn clean(text: &str) -> String {
    let text = highwater_scenario::text::normalize(text);
    let mut clean = String::with_capacity(text.len() + 1);
    for line in text.lines() {
        let line = if line.trim_start().starts_with("```") { "" } else { line };
        if line.is_ascii() {
            clean.push_str(line);
        } else {
            let visible = line.chars().filter(|c| !matches!(c, '\u{feff}' | '\u{200b}'));
            clean.extend(visible.map(|c| if c != '\t' && c.is_whitespace() { ' ' } else { c }));
        }
        clean.push('\n');
    }
    clean
}
