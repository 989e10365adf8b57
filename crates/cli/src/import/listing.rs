//! The files in and below a folder that may be part of a setup, by their names.
//!
//! An ignore rule hides nothing, since a file that it matches can be committed all the same.

use crate::failure::Failure;
use highwater_import::survey;
use ignore::gitignore::{Gitignore, GitignoreBuilder};
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::{fs, io};

/// These usually hold copies of a project's files, or other people's.
const GENERATED: [&str; 8] = [
    "build",
    "node_modules",
    "target",
    "vendor",
    "venv",
    ".venv",
    ".terraform",
    ".terragrunt-cache",
];
/// The list of the files that `highwater site` wrote.
const OF_SITE: &str = ".highwater-site";

/// The patterns of `--exclude`.
pub(crate) fn patterns(lines: &[String]) -> Result<Gitignore, Failure> {
    let bad =
        |error| Failure::new(format!("--exclude: {error}"), "write it as a line of .gitignore");
    let mut builder = GitignoreBuilder::new(".");
    for line in lines {
        let line = line.strip_prefix("./").map_or(line.clone(), |rest| format!("/{rest}"));
        builder.add_line(None, &line).map_err(bad)?;
    }
    builder.build().map_err(bad)
}

/// The files, and the first error. An error ends only the folder that has it.
pub(crate) fn list(root: &Path, excluded: &Gitignore) -> (Vec<PathBuf>, Option<io::Error>) {
    // A pattern can begin in the folder, or in the working folder.
    let is_excluded = |path: &Path| {
        let both = [path.strip_prefix(root).unwrap_or(path), path];
        both.iter().any(|it| excluded.matched(it, path.is_dir()).is_ignore())
    };
    let (mut left_out, mut seen) = (generated(root).unwrap_or_default(), BTreeSet::new());
    let (mut open, mut files, mut first_error) = (vec![root.to_owned()], Vec::new(), None);
    while let Some(path) = open.pop() {
        if !path.is_dir() {
            // A link that leads nowhere stays, so that it is reported.
            let is_file = path.is_file() || !path.exists();
            files.extend((is_file && survey::is_wanted(&path.to_string_lossy())).then_some(path));
        } else if seen.insert(path.canonicalize().ok()) {
            let list = fs::read_to_string(path.join(OF_SITE)).unwrap_or_default();
            left_out.extend(list.lines().filter_map(|it| Some(path.join(it.split_once(' ')?.1))));
            let mut all = children(&path).unwrap_or_else(|error| {
                first_error.get_or_insert(error);
                Vec::new()
            });
            all.retain(|it| !it.ends_with(".git") && !left_out.contains(it) && !is_excluded(it));
            open.extend(all.into_iter().rev());
        }
    }
    (files, first_error)
}

fn children(folder: &Path) -> io::Result<Vec<PathBuf>> {
    let paths = fs::read_dir(folder)?.map(|entry| Ok(entry?.path()));
    Ok(paths.collect::<io::Result<BTreeSet<_>>>()?.into_iter().collect())
}

/// The [`GENERATED`] folders of which Git says that they are ignored and have no tracked file.
/// `None` without Git's word, and then they are read like any other.
fn generated(root: &Path) -> Option<BTreeSet<PathBuf>> {
    let ls_files = |options: &[&str]| {
        let mut git = Command::new("git");
        // A repository's settings can name a program as its monitor.
        git.args(["-c", "core.fsmonitor=false", "ls-files", "-z"]).args(options).current_dir(root);
        // In a hook, these are about the hook's own repository.
        git.env_remove("GIT_DIR").env_remove("GIT_WORK_TREE").env_remove("GIT_INDEX_FILE");
        let output = git.output().ok().filter(|it| it.status.success())?;
        Some(String::from_utf8_lossy(&output.stdout).into_owned())
    };
    let tracked = ls_files(&[])?;
    let tracked: BTreeSet<&Path> =
        tracked.split_terminator('\0').flat_map(|it| Path::new(it).ancestors()).collect();
    let ignored = ls_files(&["--others", "--ignored", "--exclude-standard", "--directory"])?;
    // Git knows nothing of an export that lies in another repository.
    let is_generated = |path: &&Path| {
        GENERATED.iter().any(|name| path.ends_with(name))
            && path.parent().is_some_and(|it| tracked.contains(it))
            && !tracked.contains(path)
    };
    let folders = ignored.split_terminator('\0').map(Path::new).filter(is_generated);
    Some(folders.map(|it| root.join(it)).collect())
}
