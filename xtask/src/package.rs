//! The core as a package for JavaScript: `crates/wasm`, and what wasm-bindgen writes for it.

use crate::context::Context;
use crate::process;
use crate::setup::{self, Need};
use crate::workshop::{TARGET, Workshop};
use anyhow::{Context as _, Result};
use clap::ValueEnum;
use std::fs;
use std::path::PathBuf;

/// Where a package is to run.
#[derive(Clone, Copy, PartialEq, Eq, Debug, ValueEnum)]
pub enum Platform {
    /// Browsers, without a bundler
    Web,
    /// webpack and its like
    Bundler,
    /// Node
    Nodejs,
}

/// Builds the package for release and prints where it is.
pub fn run(context: &Context, platform: Platform) -> Result<bool> {
    let workshop = setup::run(context, &[Need::Wasm])?;
    println!("{}", build(&workshop, platform)?.display());
    Ok(true)
}

/// Builds the package for release, with the page's own profile; its folder.
///
/// # Errors
/// If it cannot be built.
pub(crate) fn build(workshop: &Workshop, platform: Platform) -> Result<PathBuf> {
    process::run(workshop.cargo_for_wasm("build", "wasm-release").arg("--lib"))?;
    let folder = bind(workshop, "wasm-release", platform)?;
    let module = folder.join(MODULE);
    process::run(workshop.command("wasm-opt").arg("-Oz").arg(&module).arg("-o").arg(&module))?;
    Ok(folder)
}

/// What wasm-bindgen calls the module.
const MODULE: &str = "highwater_wasm_bg.wasm";

/// The classes have `Symbol.dispose`. With this line, programs need no setting for that.
const DISPOSABLE: &str = "/// <reference lib=\"esnext.disposable\" />\n";

/// Writes the package around a module that was built with a profile of this folder; its folder.
///
/// # Errors
/// If it cannot be written.
pub(crate) fn bind(workshop: &Workshop, profile: &str, platform: Platform) -> Result<PathBuf> {
    let target = target_folder(workshop)?;
    // wasm-bindgen calls it as our command line does.
    let name = platform.to_possible_value().context("every platform has a name")?;
    let folder = target.join("package").join(profile).join(name.get_name());
    let module = target.join(TARGET).join(profile).join("highwater_wasm.wasm");
    if workshop.has("WASM_BINDGEN") {
        let mut bindgen = workshop.command("wasm-bindgen");
        bindgen.arg(module).args(["--target", name.get_name(), "--out-dir"]);
        process::run(bindgen.arg(&folder))?;
    } else {
        let mut bindgen = workshop.command("cargo");
        bindgen.args(["run", "--quiet", "--package", "highwater-bindgen", "--"]).arg(module);
        process::run(bindgen.arg(&folder).args(["highwater_wasm", name.get_name()]))?;
    }
    let types = folder.join("highwater_wasm.d.ts");
    fs::write(&types, DISPOSABLE.to_owned() + &fs::read_to_string(&types)?)?;
    if platform == Platform::Web {
        // The element that shows a script in any page.
        process::run(workshop.command("node").arg("web/js/figure.mjs").arg(&folder).arg(profile))?;
        let manifest = fs::read_to_string(workshop.root.join("crates/wasm/package/package.json"))?;
        let manifest = with_repository(&manifest, env!("CARGO_PKG_REPOSITORY"));
        fs::write(folder.join("package.json"), manifest)?;
        for file in ["crates/wasm/package/node.js", "LICENSE-APACHE", "LICENSE-MIT"] {
            let from = workshop.root.join(file);
            fs::copy(&from, folder.join(from.file_name().unwrap_or_default()))?;
        }
        fs::copy(workshop.root.join("docs/javascript.md"), folder.join("README.md"))?;
    }
    Ok(folder)
}

/// A `package.json` with the repository's address, if there is one. It is edited as text, because
/// the order of the keys in `exports` matters.
fn with_repository(manifest: &str, address: &str) -> String {
    if address.is_empty() {
        return manifest.to_owned();
    }
    let url = format!("git+{address}.git");
    let repository = serde_json::json!({ "type": "git", "url": url, "directory": "docs" });
    manifest.replacen(
        "  \"license\"",
        &format!("  \"repository\": {repository},\n  \"license\""),
        1,
    )
}

/// Where cargo puts what it builds.
pub(crate) fn target_folder(workshop: &Workshop) -> Result<PathBuf> {
    let mut cargo = workshop.command("cargo");
    let told = process::output(cargo.args(["metadata", "--format-version", "1", "--no-deps"]))?;
    let told: serde_json::Value = serde_json::from_str(&told).context("reading cargo metadata")?;
    let folder = told["target_directory"].as_str().context("cargo names no target directory")?;
    Ok(PathBuf::from(folder))
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::Value;

    #[test]
    fn the_package_has_this_version_and_names_only_a_repository_that_is_set() {
        let manifest = |address| -> Value {
            let text = include_str!("../../crates/wasm/package/package.json");
            serde_json::from_str(&with_repository(text, address)).expect("it is JSON")
        };
        assert_eq!(manifest("")["version"], env!("CARGO_PKG_VERSION"));
        assert_eq!(manifest("")["repository"], Value::Null);
        let url = &manifest("https://example.org/a")["repository"]["url"];
        assert_eq!(url, "git+https://example.org/a.git");
    }
}
