//! The whole checkout is tidy, and untidy files are reported.

use expect_test::expect_file;
use std::path::Path;
use xtask::tidy::{File, Problem, problems, problems_in};

fn lines(problems: &[Problem]) -> String {
    problems.iter().map(|problem| format!("{problem}\n")).collect()
}

/// Lengths, leftovers, versions, and the order of the crates: `cargo xtask tidy` tells the same.
#[test]
fn the_checkout_is_tidy() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).parent().expect("xtask stands in a folder");
    let problems = problems(root).expect("the checkout can be read");
    assert!(problems.is_empty(), "\n{}", lines(&problems));
}

/// Each case of `tidy.txt` is packages, a line of JSON each, then files, `+++ path` above each, and
/// after `---` their problems.
#[test]
fn problems_are_told() {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/tidy.txt");
    let text = std::fs::read_to_string(&path).expect("it is text");
    let mut cases = text.split("=== ");
    let mut updated = cases.next().unwrap_or_default().to_owned();
    for case in cases {
        let (files, _) = case.split_once("---\n").expect("a case has an end");
        let mut parts = files.split("+++ ");
        let packages: Vec<&str> = parts.next().unwrap_or_default().lines().skip(1).collect();
        let metadata = format!(
            r#"{{"workspace_default_members": ["default"], "packages": [{}]}}"#,
            packages.join(",")
        );
        let file = |(path, text): (&str, &str)| File { path: path.into(), text: text.into() };
        let files_found = parts.filter_map(|file| file.split_once('\n')).map(file);
        let found = problems_in(&metadata, &files_found.collect::<Vec<File>>());
        updated += &format!("=== {files}---\n{}\n", lines(&found));
    }
    expect_file![path].assert_eq(&(updated.trim_end().to_owned() + "\n"));
}

/// Trunk refuses to start if a path to watch or to ignore is missing.
#[test]
fn trunk_watches_only_what_a_fresh_clone_has() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("..");
    let (_, rest) = include_str!("../../Trunk.toml").split_once("[watch]").expect("it watches");
    let (section, _) = rest.split_once("\n\n").expect("the section ends");
    let ignored = include_str!("../../.gitignore");
    for path in section.split('"').skip(1).step_by(2) {
        assert!(root.join(path).exists(), "{path}");
        assert!(!ignored.lines().any(|line| line.trim_matches('/') == path), "{path}");
    }
}
