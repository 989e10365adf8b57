//! The syntax of the catalogue's files: `[id] title`, and then lines of a key and its value.

use highwater_words::Lang;

/// A sentence in each language, in the order of [`Lang`].
#[derive(Clone, Copy, Debug)]
pub(crate) struct Sentence([&'static str; 3]);

impl Sentence {
    pub(crate) fn get(self, lang: Lang) -> &'static str {
        self.0[lang as usize]
    }
}

#[derive(Clone, Copy, Debug)]
pub(crate) struct Section {
    pub id: &'static str,
    pub title: &'static str,
    pub body: &'static str,
}

/// What comes before the first section is a comment.
pub(crate) fn sections(file: &'static str) -> impl Iterator<Item = Section> {
    file.split("\n[").skip(1).map(|text| {
        let (head, body) = text.split_once('\n').expect("a section has lines");
        let (id, title) = head.split_once(']').expect("an id is in brackets");
        Section { id, title: title.trim(), body }
    })
}

impl Section {
    pub(crate) fn lines(self) -> impl Iterator<Item = (&'static str, &'static str)> {
        let lines = self.body.lines().filter(|line| !line.is_empty() && !line.starts_with('#'));
        lines.map(|line| line.split_once(' ').unwrap_or((line, "")))
    }

    pub(crate) fn value(self, key: &str) -> Option<&'static str> {
        self.lines().find(|line| line.0 == key).map(|line| line.1)
    }

    pub(crate) fn needed(self, key: &str) -> &'static str {
        self.value(key).unwrap_or_else(|| panic!("[{}] lacks `{key}`", self.id))
    }

    pub(crate) fn sentence(self) -> Sentence {
        Sentence(["en", "hans", "hant"].map(|key| self.needed(key)))
    }
}
