//! The paths of documents that releases print or link to.

use super::{entries, read};
use crate::tool::root;
use std::collections::BTreeSet;
use std::path::Path;
use std::process::Command;

/// The paths in a checkout's help, texts, page, types and schemas.
pub fn of(checkout: &Path) -> BTreeSet<String> {
    let mut grep = Command::new("git");
    grep.args(["grep", "-hoE", r"docs/[A-Za-z0-9_./-]+\.(md|txt|json)", "--", "crates/cli/src"]);
    grep.args(["crates/words/texts", "crates/wasm/src", "web/src", "docs/*.schema.json"]);
    let found = grep.current_dir(checkout).output().expect("git starts").stdout;
    String::from_utf8(found).expect("it is text").lines().map(str::to_owned).collect()
}

/// `links_lead_somewhere` follows the links of the Markdown pages among them.
#[test]
fn paths_of_documents_lead_somewhere() {
    let listed = read(root().join("releases/documents.txt"));
    let gone = Vec::from_iter(entries(&listed).filter(|path| !root().join(path).exists()));
    assert_eq!(gone, [""; 0], "leave a page at the old path: see releases/README.md");
    let rules = read(root().join("docs/rules.txt"));
    let target = rules.split_whitespace().find(|word| word.starts_with("docs/"));
    assert!(target.is_some_and(|target| root().join(target).exists()), "{rules}");
}
