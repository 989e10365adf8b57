//! A crate's integration tests are one program, and no file of tests is left out of it.

use super::Problem;
use super::files::File;

/// Files in a crate's `tests` that would be a second program, or that `tests/main.rs` doesn't name.
pub(crate) fn problems(files: &[File]) -> Vec<Problem> {
    let problem = |file: &File| {
        let (folder, name) = place(file).filter(|(_, name)| *name != "main")?;
        let main = files.iter().find(|other| place(other) == Some((folder, "main")));
        let is_first = |other: &&File| place(other).is_some_and(|(own, _)| own == folder);
        let message = match main {
            Some(main) if main.text.contains(&format!("mod {name};")) => return None,
            Some(main) => format!("its tests don't run: add `mod {name};` to {}", main.path),
            None if files.iter().find(is_first)?.path == file.path => return None,
            None => "a second program of tests: make both modules of tests/main.rs".to_owned(),
        };
        Some(Problem { file: file.path.clone(), line: 0, message })
    };
    files.iter().filter_map(problem).collect()
}

/// The crate and the module's name, if the file is Rust and directly in a crate's `tests`.
fn place(file: &File) -> Option<(&str, &str)> {
    let (folder, name) = file.path.strip_suffix(".rs")?.rsplit_once("/tests/")?;
    (!name.contains('/') && !folder.contains("/src")).then_some((folder, name))
}
