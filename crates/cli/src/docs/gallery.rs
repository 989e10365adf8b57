//! The picture files of documents: where they may be, what they hold, and names for new ones.

use super::document::Document;
use crate::files::{self, TextFile};
use crate::pictures;
use percent_encoding::percent_decode_str;
use std::collections::{HashMap, HashSet};
use std::path::{Path, PathBuf};

/// What a file holds, compared with a drawing.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Found {
    Missing,
    Same,
    Outdated,
    /// Something that `highwater docs` doesn't draw, or can't read.
    Foreign,
}

/// Compares a file with a drawing. Line ends don't count: Git changes them on Windows.
pub(crate) fn compare(file: &Path, drawing: &str) -> Found {
    if !file.exists() {
        return Found::Missing;
    }
    let read = if file.is_file() { TextFile::read(file) } else { return Found::Foreign };
    match read.map(|file| file.text.normalized()) {
        Ok(old) if old == drawing || pictures::is_rendering_of(&old, drawing) => Found::Same,
        Ok(old) if old.is_empty() || pictures::is_usual(&old) => Found::Outdated,
        _ => Found::Foreign,
    }
}

/// Whether a file has the charts alone, as `highwater render` draws them.
pub(crate) fn has_charts(file: &Path) -> bool {
    file.is_file() && TextFile::read(file).is_ok_and(|it| pictures::is_ours(&it.text.normalized()))
}

/// The file of an image's address, in which a space is `%20`.
pub(crate) fn beside(document: &Path, address: &str) -> PathBuf {
    let literal = document.with_file_name(address);
    let decoded = document.with_file_name(&*percent_decode_str(address).decode_utf8_lossy());
    if literal.exists() { literal } else { decoded }
}

pub(crate) struct Gallery {
    /// The folders in which pictures may be written.
    roots: Vec<PathBuf>,
    /// Files that a document shows.
    reserved: HashSet<PathBuf>,
    /// The first script that each file was checked against.
    claimed: HashMap<PathBuf, String>,
    /// The last number that was tried for each name.
    numbers: HashMap<PathBuf, u64>,
}

impl Gallery {
    /// `named` are the arguments. A document that is named by itself stands for its folder.
    pub(crate) fn new(named: &[PathBuf]) -> Gallery {
        let folder =
            |path: &PathBuf| if path.is_dir() { path.clone() } else { path.with_file_name(".") };
        let roots = named.iter().filter_map(|path| files::resolve(&folder(path)).ok()).collect();
        let (claimed, numbers) = (HashMap::new(), HashMap::new());
        Gallery { roots, reserved: HashSet::new(), claimed, numbers }
    }

    pub(crate) fn contains(&self, file: &Path) -> bool {
        files::resolve(file).is_ok_and(|file| self.roots.iter().any(|root| file.starts_with(root)))
    }

    /// Notes the pictures of a document, so that no new picture takes their names.
    pub(crate) fn reserve(&mut self, document: &Document) {
        let lines = document.lines();
        let pictures = document.blocks(&lines).0.into_iter().filter_map(|block| block.picture());
        self.reserved.extend(pictures.map(|it| key(&beside(&document.file.path, &it))));
    }

    /// Notes that the script at `place` uses a file. Returns the place of one that did before.
    pub(crate) fn claim(&mut self, file: &Path, place: &str) -> Option<String> {
        let first = self.claimed.entry(key(file)).or_insert_with(|| place.to_owned());
        (first != place).then(|| first.clone())
    }

    /// A file for a drawing beside the document, named after the script or else the document. A
    /// file that no document shows and that already has this drawing is used again.
    pub(crate) fn new_file(
        &mut self,
        document: &Path,
        script: Option<&str>,
        drawing: &str,
    ) -> PathBuf {
        let stem = document.file_stem().unwrap_or_default().to_string_lossy();
        // Spaces and brackets would end an address in one markup or another.
        let is_odd = |c: char| !c.is_alphanumeric() && !"-_.".contains(c);
        let name = script.unwrap_or(&stem).replace(is_odd, "-");
        let number = self.numbers.entry(document.with_file_name(&name)).or_default();
        loop {
            *number += 1;
            let suffix = if *number == 1 { String::new() } else { format!("-{number}") };
            // Figures recognise their pictures by `.hw.` (crates/wasm/element).
            let file = document.with_file_name(format!("{name}{suffix}.hw.svg"));
            let is_usable = || matches!(compare(&file, drawing), Found::Missing | Found::Same);
            if !file.is_symlink() && is_usable() && self.reserved.insert(key(&file)) {
                return file;
            }
        }
    }
}

fn key(file: &Path) -> PathBuf {
    files::resolve(file).unwrap_or_else(|_| file.to_owned())
}
