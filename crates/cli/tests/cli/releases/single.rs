//! The single HTML file. `crates/cli/src/site/single.rs` and `web/engine/tests/releases.rs` hold
//! today's tool and page against the recorded one.

use super::calls::call;
use super::read;
use crate::tool::root;
use std::fs;
use std::path::Path;

const STAMP: &str = "<!-- Written by `highwater site`, checksum ";

/// The tool's file for `single.hw`, without its programs, styles and licences.
pub fn of(tool: &Path) -> String {
    let (files, folder) = (root().join("releases/files"), tempfile::tempdir().expect("room"));
    let link = call(tool, &files, "link single.hw --before safe.hw --at 6.5s").stdout;
    let link = String::from_utf8(link).expect("it is text");
    let write = format!("site --single a.html --script {}", link.trim());
    let path = folder.path().join("a.html");
    assert!(call(tool, folder.path(), &write).status.success(), "the tool has no page");

    let whole = read(&path);
    let mut rest = whole.rsplit_once(STAMP).expect("it ends with its checksum").0;
    let mut page = String::new();
    let next = |text: &str| {
        let start = |name| Some((text.find(&format!("<{name}"))?, name));
        ["script", "style", "template"].into_iter().filter_map(start).min()
    };
    while let Some((start, name)) = next(rest) {
        let inside = start + rest[start..].find('>').expect("the tag ends") + 1;
        page += &rest[..inside];
        rest = &rest[inside..];
        rest = &rest[rest.find(&format!("</{name}>")).expect("the element ends")..];
    }
    page += rest;
    let page = format!("{page}{STAMP}{:08x} -->\n", crc32fast::hash(page.as_bytes()));
    fs::write(&path, &page).expect("it can be written");
    assert!(call(tool, folder.path(), &write).status.success(), "the tool disowns the short file");
    page
}
