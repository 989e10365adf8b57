//! The paths of documents that releases print or link to, and the anchors in their manuals.

use super::{entries, read};
use crate::documents::{anchors, markdown};
use crate::tool::root;
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::process::Command;

/// The paths in a checkout's help, texts, page, types and schemas.
pub fn of(checkout: &Path) -> BTreeSet<String> {
    let mut grep = Command::new("git");
    grep.args(["grep", "-hoE", r"docs/[A-Za-z0-9_./-]+\.(md|txt|json)", "--", "crates/cli/src"]);
    grep.args(["crates/words/texts", "crates/wasm/src", "web/src", "docs/*.schema.json"]);
    let found = grep.current_dir(checkout).output().expect("git starts").stdout;
    String::from_utf8(found).expect("it is text").lines().map(str::to_owned).collect()
}

/// A line for each README and each page of a checkout's manual: its path, then its anchors.
pub fn anchors_of(checkout: &Path) -> BTreeSet<String> {
    let folders = ["", "learn", "reference", "zh-CN", "zh-CN/reference"];
    let pages = markdown(&folders.map(|folder| checkout.join("docs").join(folder)));
    let readmes = ["", ".zh-CN", ".zh-TW"].map(|it| checkout.join(format!("README{it}.md")));
    let line = |page: &PathBuf| {
        let path = page.strip_prefix(checkout).expect("the checkout's path is absolute");
        let path = path.to_string_lossy().replace('\\', "/");
        format!("{path} {}", anchors(&read(page)).join(" "))
    };
    pages.iter().chain(&readmes).map(line).collect()
}

#[test]
fn published_addresses_exist() {
    let today = anchors_of(root());
    let today = BTreeSet::from_iter(today.iter().flat_map(|line| addresses(line)));
    let listed = read(root().join("releases/anchors.txt"));
    let gone = entries(&listed).flat_map(addresses).filter(|it| !today.contains(it));
    let gone = Vec::from_iter(gone).join("\n");
    assert!(gone.is_empty(), "put <a id=\"ANCHOR\"></a> where its subject is now:\n{gone}");
}

/// Each `path#anchor` of a line of `anchors.txt`.
fn addresses(line: &str) -> impl Iterator<Item = String> {
    let (path, anchors) = line.split_once(' ').expect("a document has a title");
    anchors.split(' ').map(move |anchor| format!("{path}#{anchor}"))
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
