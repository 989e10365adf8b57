//! Finding, reading and saving documents.

use super::blocks::{Block, Markup, Skipped};
use super::draft::Draft;
use super::markdown;
use crate::failure::Failure;
use crate::files::{self, TextFile};
use crate::{Answer, for_each, terminal};
use highwater_scenario::Lang;
use std::fs;
use std::path::{Path, PathBuf};

/// Adds every document at `path`, which is one itself or a folder.
pub(crate) fn find(path: &Path, lang: Lang, found: &mut Vec<PathBuf>) -> Answer {
    if !path.is_dir() {
        found.push(path.to_owned());
        return Ok(true);
    }
    let entries = fs::read_dir(path).and_then(Iterator::collect::<Result<Vec<_>, _>>);
    let entries =
        entries.map_err(|error| format!("can't read {}: {error}", terminal::name(path)))?;
    let mut entries: Vec<PathBuf> = entries.iter().map(fs::DirEntry::path).collect();
    entries.retain(|entry| {
        let name = entry.file_name().unwrap_or_default().to_string_lossy();
        // Links could lead in circles.
        let skipped = name.starts_with('.') || name == "node_modules" || entry.is_symlink();
        !skipped && (entry.is_dir() || Markup::of(entry).is_some())
    });
    entries.sort();
    for_each(&entries, lang, |entry| find(entry, lang, found))
}

pub(crate) struct Document {
    pub file: TextFile,
    markup: Markup,
    /// The file's text with `\n` for a lone `\r`, so each byte has the offset that it has there.
    text: String,
}

impl Document {
    pub(crate) fn read(path: &Path, lang: Lang) -> Result<Document, Failure> {
        let name = terminal::name(path);
        let Some(markup) = Markup::of(path) else {
            fs::metadata(path).map_err(|error| format!("can't read {name}: {error}"))?;
            let message = format!("{name} is no document that can hold scripts");
            let help = "name a folder, or a file in Markdown, reStructuredText or AsciiDoc";
            return Err(Failure::new(message, help));
        };
        let file = TextFile::read(path).map_err(|error| error.about(&name, lang))?;
        let parts = file.text.raw().split("\r\n").map(|part| part.replace('\r', "\n"));
        let text = parts.collect::<Vec<_>>().join("\r\n");
        Ok(Document { file, markup, text })
    }

    pub(crate) fn lines(&self) -> Vec<&str> {
        self.text.lines().collect()
    }

    /// Its scripts, and the lines that look like the start of one but aren't.
    pub(crate) fn blocks<'a>(
        &self,
        lines: &'a [&'a str],
    ) -> (Vec<Block<'a>>, Vec<(usize, Skipped)>) {
        match self.markup {
            Markup::Markdown | Markup::Mdx => {
                let (blocks, mut skipped) = markdown::blocks(&self.text, lines, self.markup);
                let odd =
                    blocks.iter().filter(|it| it.has_bare_words() && is_of_mkdocs(&self.file.path));
                skipped.extend(odd.map(|block| (block.opens, Skipped::NoFenceInMkDocs)));
                (blocks, skipped)
            }
            other => (other.scan(lines, 0..lines.len()), Vec::new()),
        }
    }

    /// A copy of its lines, to be changed.
    pub(crate) fn draft(&self) -> Draft {
        let mut rest = self.file.text.raw();
        let mut lines = Vec::new();
        for line in self.text.split_inclusive('\n') {
            let (own, after) = rest.split_at(line.len());
            lines.push(own.to_owned());
            rest = after;
        }
        Draft::new(self.markup, lines)
    }

    /// Writes the file, if the draft differs from it.
    pub(crate) fn save(&self, draft: &Draft) -> Result<(), Failure> {
        let text = draft.text();
        if text != self.file.text.raw() {
            self.file.replace_raw(&text).map_err(|error| error.about(&self.file.path))?;
        }
        Ok(())
    }
}

/// Whether a document is in the folder `docs` of a project of MkDocs, or in the one that it names.
fn is_of_mkdocs(document: &Path) -> bool {
    let Ok(document) = files::resolve(document) else { return false };
    document.ancestors().skip(1).any(|folder| {
        let read = |name| fs::read_to_string(folder.join(name)).ok();
        read("mkdocs.yml").or_else(|| read("mkdocs.yaml")).is_some_and(|settings| {
            let named = settings.lines().find_map(|line| line.strip_prefix("docs_dir:"));
            let name = named.map_or("docs", |it| it.trim().trim_matches(['"', '\'']));
            document.starts_with(folder.join(name))
        })
    })
}
