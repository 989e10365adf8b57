//! What `docs/reference/evidence.md` names is there.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

fn root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../..")
}

fn text() -> String {
    let read = |path| std::fs::read_to_string(root().join(path)).expect(path);
    ["docs/reference/evidence.md", "docs/protocol/features.md"].map(read).concat()
}

fn quoted(text: &str) -> Vec<&str> {
    text.split('`').skip(1).step_by(2).collect()
}

fn cases() -> Vec<String> {
    let folders = highwater_conformance::cases_in(&root().join("crates/conformance/cases"));
    let name = |folder: PathBuf| folder.file_name().expect("a name").to_string_lossy().into();
    folders.expect("the recorded cases").into_iter().map(name).collect()
}

/// `a1` or `a1-seed-example`: a letter, digits, and perhaps a name.
fn is_case(word: &str) -> bool {
    let id = word.split('-').next().unwrap_or_default();
    let digits = id.trim_start_matches(|c: char| c.is_ascii_lowercase());
    id.len() == digits.len() + 1 && !digits.is_empty() && digits.chars().all(|c| c.is_numeric())
}

/// Every case that is named exists, and every case has a title of its own.
#[test]
fn cases_are_named_and_exist() {
    let (text, cases) = (text(), cases());
    assert!(text.contains("Apache Kafka 4.3.0"));
    let named: BTreeSet<&str> = quoted(&text).into_iter().filter(|word| is_case(word)).collect();
    for word in &named {
        let selected =
            cases.iter().filter(|case| *case == word || case.split('-').next() == Some(word));
        assert_eq!(selected.count(), 1, "`{word}` must mean one case");
    }
    let titles = root().join("crates/conformance/cases/titles.txt");
    let titles = std::fs::read_to_string(titles).expect("the titles");
    let (titled, titles): (Vec<&str>, BTreeSet<&str>) =
        titles.lines().filter_map(|line| line.split_once(": ")).unzip();
    assert_eq!(titled, cases);
    assert_eq!(titles.len(), cases.len(), "two cases have the same title");
}

#[test]
fn scripts_and_properties_exist() {
    let text = text();
    let folders = ["replication/", "controller/", "producer/", "consumer/"];
    let is_script =
        |word: &&str| folders.iter().any(|f| word.len() > f.len() && word.starts_with(f));
    let scripts: Vec<&str> = quoted(&text).into_iter().filter(is_script).collect();
    assert!(scripts.len() > 40, "{} scripts", scripts.len());
    for script in scripts {
        let path = root().join("crates/protocol/testdata").join(format!("{script}.txt"));
        assert!(path.is_file(), "there is no {script}");
    }
    let windows = root().join("crates/explain/tests/golden/windows.txt");
    let windows = std::fs::read_to_string(windows).expect("the windows' scripts");
    let section = text.split("### Windows").nth(1).and_then(|t| t.split("### ").next());
    let rows =
        section.expect("a section on windows").lines().filter(|line| line.starts_with("| R"));
    for rule in rows.flat_map(|row| row[2..].split(" | ").next()).flat_map(|cell| cell.split(", "))
    {
        assert!(windows.contains(rule), "there is no window of {rule}");
    }
}
