//! The files in and below a folder that may be part of a setup, by their names.

use crate::failure::Failure;
use ignore::gitignore::{Gitignore, GitignoreBuilder};
use ignore::{DirEntry, WalkBuilder};
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::sync::Mutex;
use std::{fs, io};

const ENDINGS: [&str; 21] = [
    ".properties",
    ".conf",
    ".config",
    "zoo.cfg",
    ".yml",
    ".yaml",
    ".json",
    ".txt",
    ".sh",
    ".env",
    ".tf",
    ".tfvars",
    ".hcl",
    ".j2",
    ".tpl",
    ".tmpl",
    ".template",
    "Makefile",
    "Dockerfile",
    ".toml",
    ".service",
];
/// These hold copies of a project's files, or other people's.
const GENERATED: [&str; 4] = ["build", "node_modules", "target", "vendor"];
/// The list of the files that `highwater site` wrote.
const OF_SITE: &str = ".highwater-site";

/// The patterns of `--exclude`.
pub fn patterns(lines: &[String]) -> Result<Gitignore, Failure> {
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
pub fn list(root: &Path, excluded: &Gitignore) -> (Vec<PathBuf>, Option<io::Error>) {
    let (start, excluded) = (root.to_owned(), excluded.clone());
    // A pattern can begin in the folder, or in the working folder.
    let is_excluded = move |path: &Path| {
        let both = [path.strip_prefix(&start).unwrap_or(path), path];
        both.iter().any(|it| excluded.matched(it, path.is_dir()).is_ignore())
    };
    let (is_left_out, seen) = (is_excluded.clone(), Mutex::new(BTreeSet::new()));
    let is_entered = move |entry: &DirEntry| {
        let (path, name) = (entry.path(), entry.file_name().to_string_lossy());
        let is_new = || seen.lock().is_ok_and(|mut it| it.insert(path.canonicalize().ok()));
        !path.is_dir()
            || !name.starts_with('.')
                && !GENERATED.contains(&&*name)
                && !is_left_out(path)
                && is_new()
    };
    // Rules from above count only within a repository, and a user's own never: CI lacks them.
    let is_in_git =
        root.canonicalize().is_ok_and(|it| it.ancestors().any(|it| it.join(".git").exists()));
    let mut walk = WalkBuilder::new(root);
    walk.standard_filters(false).git_ignore(true).require_git(is_in_git).parents(is_in_git);
    walk.follow_links(true).sort_by_file_name(Ord::cmp).filter_entry(is_entered);
    let (mut files, mut generated, mut first_error) = (BTreeSet::new(), BTreeSet::new(), None);
    for entry in walk.build() {
        match entry.map(DirEntry::into_path) {
            Ok(folder) if folder.is_dir() => {
                let all = fs::read_dir(&folder).into_iter().flatten().flatten();
                files.extend(
                    all.filter(|it| is_local(&it.file_name().to_string_lossy()))
                        .map(|it| it.path()),
                );
                let list = fs::read_to_string(folder.join(OF_SITE)).unwrap_or_default();
                generated
                    .extend(list.lines().filter_map(|it| Some(folder.join(it.split_once(' ')?.1))));
            }
            Ok(file) => files.extend(is_wanted(&file).then_some(file)),
            // A link can loop, or lead nowhere.
            Err(error) => {
                first_error = first_error.or(error
                    .into_io_error()
                    .filter(|it| it.kind() == io::ErrorKind::PermissionDenied))
            }
        }
    }
    files.retain(|file| file.is_file() && !generated.contains(file) && !is_excluded(file));
    (files.into_iter().collect(), first_error)
}

/// People keep these out of Git, and Compose or Terraform read them all the same.
fn is_local(name: &str) -> bool {
    name.starts_with(".env.")
        || name == ".envrc"
        || name.contains("compose.override.y")
        || [".env", ".tfvars", ".tfvars.json", "override.tf"].iter().any(|end| name.ends_with(end))
}

fn is_wanted(file: &Path) -> bool {
    let name = file.file_name().unwrap_or_default().to_string_lossy();
    !name.starts_with('.') && ENDINGS.iter().any(|it| name.ends_with(it))
}
