//! Compares the public items of the workspace in the working folder with the lists in
//! `releases/api`. See `releases/README.md`.
#![expect(clippy::print_stdout, reason = "it reports to the terminal")]

mod items;
#[cfg(test)]
mod tests;

use anyhow::{Context as _, Result, ensure};
use serde_json::Value;
use std::collections::BTreeSet;
use std::path::Path;
use std::process::{Command, ExitCode, Stdio};
use std::{env, fs};

/// `RUSTC_BOOTSTRAP` would have Cargo rebuild some dependencies in the usual folder.
const TARGET: &str = "target/api";

fn main() -> Result<ExitCode> {
    let problems = check(Path::new("."), env::var_os("UPDATE_API").is_some())?;
    problems.iter().for_each(|problem| println!("{problem}"));
    if problems.is_empty() {
        return Ok(ExitCode::SUCCESS);
    }
    println!("Restore what is gone or changed. Make a new item private or `#[doc(hidden)]`,");
    println!("or offer it for good with `UPDATE_API=1 cargo xtask test api`.");
    Ok(ExitCode::FAILURE)
}

/// With `offers`, new items are added to the lists. Nothing is ever removed from them.
fn check(root: &Path, offers: bool) -> Result<Vec<String>> {
    let (folder, mut problems) = (root.join("releases/api"), Vec::new());
    let packages = document(root)?;
    fs::create_dir_all(&folder)?;
    for list in fs::read_dir(&folder)? {
        let name = list?.file_name().to_string_lossy().replace(".txt", "");
        problems.extend((!packages.contains(&name)).then(|| format!("{name}: the crate is gone")));
    }
    let mut all = Vec::new();
    for package in packages {
        let name = package.replace('-', "_");
        all.push((items::of(&root.join(format!("{TARGET}/doc/{name}.json")), &name)?, package));
    }
    for (today, package) in &all {
        let list = folder.join(format!("{package}.txt"));
        let aliases = aliases(&all, package);
        let text = if list.exists() { fs::read_to_string(&list)? } else { String::new() };
        let listed: BTreeSet<String> = text.lines().map(|it| renamed(it, &aliases)).collect();
        let gone = listed.difference(today);
        problems.extend(gone.map(|item| format!("{package}: gone or changed: {item}")));
        if offers && listed.is_subset(today) {
            fs::write(list, today.iter().flat_map(|item| [item, "\n"]).collect::<String>())?;
        } else {
            let new = today.difference(&listed);
            problems.extend(new.map(|item| format!("{package}: new: {item}")));
        }
    }
    Ok(problems)
}

/// Each alias and its type, as the list of `package` spells them.
fn aliases(all: &[(BTreeSet<String>, String)], package: &str) -> Vec<(String, String)> {
    let mut aliases = Vec::new();
    for (items, owner) in all {
        let path = if owner == package { String::new() } else { owner.replace('-', "_") + "::" };
        let own = items.iter().filter_map(|it| it.strip_prefix("pub type ")?.split_once(" = "));
        // A tuple struct with a public field would lose its constructor.
        let is_struct = |name: &str| {
            ["", "(_)"].iter().any(|it| items.contains(&format!("pub struct {name}{it}")))
        };
        let own = own.filter(|(_, new)| is_struct(new));
        aliases.extend(own.map(|(old, new)| (format!("{path}{old}"), format!("{path}{new}"))));
    }
    aliases
}

/// A listed item with today's names. A struct may be renamed if its old name stays as an alias.
fn renamed(item: &str, aliases: &[(String, String)]) -> String {
    if item.starts_with("pub type ") {
        return item.to_owned();
    }
    let is_name = |c: char| c.is_alphanumeric() || "_:".contains(c);
    let rename = |piece: &str| {
        let new = aliases.iter().find_map(|(old, new)| {
            let rest = piece.strip_prefix(old)?;
            (rest.starts_with("::") || !rest.starts_with(is_name)).then(|| format!("{new}{rest}"))
        });
        new.unwrap_or_else(|| piece.to_owned())
    };
    item.split_inclusive(|c| !is_name(c)).map(rename).collect()
}

/// Has rustdoc write the JSON of each library that programs may use, and returns their packages.
fn document(root: &Path) -> Result<Vec<String>> {
    let cargo = || {
        let mut cargo = Command::new("cargo");
        cargo.current_dir(root).stderr(Stdio::inherit());
        cargo
    };
    let metadata = cargo().args(["metadata", "--format-version", "1", "--no-deps"]).output()?;
    let metadata: Value = serde_json::from_slice(&metadata.stdout)?;
    let all = metadata["packages"].as_array().context("Cargo lists no packages")?.iter();
    let names = all.filter(|package| is_offered(package)).filter_map(|it| it["name"].as_str());
    let packages: Vec<String> = names.map(str::to_owned).collect();
    let mut doc = cargo();
    // The JSON is unstable, but the toolchain is pinned. Nothing of this build is shipped.
    doc.env("RUSTC_BOOTSTRAP", "1");
    doc.env("RUSTDOCFLAGS", "-Z unstable-options --output-format json --cap-lints allow");
    doc.args(["doc", "--quiet", "--lib", "--no-deps", "--target-dir", TARGET]);
    doc.args(packages.iter().flat_map(|package| ["--package", package]));
    ensure!(doc.status()?.success(), "`cargo doc` failed");
    Ok(packages)
}

/// Whether a package has a library that can be published, and isn't hidden as a whole.
fn is_offered(package: &Value) -> bool {
    let mut targets = package["targets"].as_array().into_iter().flatten();
    let library = targets.find(|target| target["kind"][0] == "lib");
    let source = library.and_then(|it| fs::read_to_string(it["src_path"].as_str()?).ok());
    package["publish"].is_null() && source.is_some_and(|text| !text.contains("#![doc(hidden)]"))
}
