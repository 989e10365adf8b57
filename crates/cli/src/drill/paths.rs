//! Names a patch's files so that `git apply` takes them, however the arguments named them.

use crate::terminal;
use highwater_import::survey::Patch;
use highwater_words::{Lang, drill};
use std::fs;
use std::path::{Path, PathBuf};

/// Makes the names relative to the working folder, or else to the folder in which to apply the
/// patch. Returns the hints that the reader needs to apply it.
pub(crate) fn make_relative(patch: &mut Patch, arguments: &[String], lang: Lang) -> Vec<String> {
    let real = |name: &str| fs::canonicalize(name).ok();
    let files: Vec<PathBuf> = patch.files.iter().filter_map(|(name, ..)| real(name)).collect();
    let has_all = |folder: &Path| folder.is_dir() && files.iter().all(|it| it.starts_with(folder));
    let mut hints = Vec::new();
    let base = real(".").filter(|here| has_all(here)).or_else(|| {
        let first = arguments.iter().find_map(|argument| real(argument))?;
        let mut folders = first.ancestors().filter(|folder| has_all(folder));
        let base = folders.clone().find(|folder| folder.join(".git").exists()).or(folders.next())?;
        let command = format!("git -C {} apply", terminal::quoted(&base.to_string_lossy()));
        hints.push(drill(lang).apply_elsewhere(&command));
        Some(base.to_owned())
    });
    for (name, old, _) in &mut patch.files {
        let Some(path) = real(name).filter(|path| path.is_file()) else { continue };
        if fs::read(&path).is_ok_and(|bytes| bytes != old.as_bytes()) {
            hints.push(drill(lang).other_encoding(name));
        }
        if let Some(relative) = base.as_ref().and_then(|base| path.strip_prefix(base).ok()) {
            *name = relative.to_string_lossy().into_owned();
        }
    }
    hints
}
