//! The readers of setups and logs are finished, so their source doesn't grow.

use super::Problem;
use super::files::File;

const FOLDERS: [&str; 3] = ["crates/import/src/", "crates/incident/src/", "crates/lookup/src/"];
/// The lines of all files in these folders together.
const LINES_MAX: usize = 25_493;

pub fn problems(files: &[File]) -> Option<Problem> {
    let is_readers = |file: &&File| FOLDERS.iter().any(|folder| file.path.starts_with(folder));
    let lines: usize = files.iter().filter(is_readers).map(|file| file.text.lines().count()).sum();
    let message = format!(
        "import, incident and lookup have {lines} lines, more than {LINES_MAX}: fix a misread by \
         refusing, and delete as much as you add"
    );
    (lines > LINES_MAX).then(|| Problem { file: "crates".to_owned(), line: 0, message })
}

#[test]
fn the_three_crates_count_together_without_their_tests() {
    let file = |path: &str, lines| File { path: path.to_owned(), text: "\n".repeat(lines) };
    let mut files =
        vec![file("crates/import/src/a.rs", LINES_MAX), file("crates/import/tests/a.rs", 1)];
    assert_eq!(problems(&files), None);
    files.push(file("crates/lookup/src/a.rs", 1));
    assert!(problems(&files).is_some());
}
