//! Generates the tables of texts from `texts/*.ftl`.
#![allow(clippy::print_stdout)] // Cargo reads a build script's standard output

#[path = "build/generate.rs"]
mod generate;
#[path = "build/tables.rs"]
mod tables;
#[path = "build/template.rs"]
mod template;

use std::path::Path;
use std::{env, fs, process};

/// The tables that the page needs only when somebody brings files, or never.
const NOT_AT_START: [&str; 10] = [
    "cluster", "docs", "drill", "import", "incident", "open", "service", "signpost", "site",
    "summary",
];

fn main() {
    println!("cargo::rerun-if-changed=build");
    println!("cargo::rerun-if-changed=texts");
    let read = |name: &'static str| tables::Source {
        name,
        text: fs::read_to_string(name).unwrap_or_else(|error| panic!("{name}: {error}")),
    };
    let languages = ["texts/en.ftl", "texts/zh-Hans.ftl", "texts/zh-Hant.ftl"].map(read);
    match tables::tables(&languages) {
        Ok(tables) => {
            let folder = env::var_os("OUT_DIR").expect("Cargo sets it");
            let write = |name: &str, text: String| {
                fs::write(Path::new(&folder).join(name), text).expect("Cargo has made the folder");
            };
            write("texts.rs", generate::code(&tables));
            for (index, tag) in ["en", "zh-Hans", "zh-Hant"].into_iter().enumerate() {
                write(&format!("{tag}.txt"), generate::file(&tables, index, &[]));
                write(&format!("page-{tag}.txt"), generate::file(&tables, index, &NOT_AT_START));
            }
        }
        Err(problems) => {
            problems.iter().for_each(|problem| println!("cargo::error={problem}"));
            process::exit(1);
        }
    }
}
