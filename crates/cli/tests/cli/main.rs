//! The tool as its users meet it: arguments in; text, files and an exit status out.
//!
//! Most commands are tested by documents, `tests/calls/*.md`, which show calls and what they print.
//! Here is the rest: what is compared with something else, or can't be written there.
//!
//! `UPDATE_EXPECT=1 cargo test -p highwater-cli` writes what is expected anew: texts within these
//! files, those of `calls/`, and the blocks in the project's documents.

mod address;
mod answers;
mod article;
#[cfg(unix)]
mod cluster;
mod defaults;
mod documents;
mod enums;
mod folder;
mod generated;
mod ids;
mod import;
mod jmx;
mod lookup;
mod pictures;
mod reading;
mod run;
mod schema;
mod secrets;
#[cfg(unix)]
mod services;
mod setups;
mod stored;
mod terminal;
mod tool;
mod writing;

use expect_test::expect_file;
use tool::{highwater, root};

/// The chart of docs/comparison.md is what the tool draws; `UPDATE_EXPECT=1` draws it anew.
#[test]
fn the_chart_in_the_documents_is_as_drawn() {
    let drawn = highwater("compare preset:compare --svg -", "").stdout;
    expect_file![root().join("docs/images/compare.svg")].assert_eq(&drawn);
}

#[test]
fn the_animation_in_the_readme_is_as_drawn() {
    let first = highwater("presets crash-the-leader", "").stdout;
    let script = first.replace("run ", "at 5.2s crash broker 1\nrun ");
    for lang in ["en", "zh-Hans", "zh-Hant"] {
        let drawn = highwater(&format!("render - -o - --view animation --lang {lang}"), &script);
        expect_file![root().join(format!("docs/images/crash-{lang}.svg"))].assert_eq(&drawn.stdout);
    }
}

/// `highwater open`, as far as it goes without a browser. `e2e/tests/open.mjs` does the rest.
#[cfg(not(feature = "page"))]
#[test]
fn a_tool_without_the_page_says_what_to_do() {
    let outcome = highwater("open", "");
    assert_eq!((outcome.status, outcome.stdout.as_str()), (2, ""));
    assert!(outcome.stderr.contains("install it with `--features page`"), "{}", outcome.stderr);
}
