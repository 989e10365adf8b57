//! The site: what `highwater site` writes, and the documents under `docs/`, by VitePress.

use crate::context::Context;
use crate::package::{self, Platform};
use crate::setup::{self, Need};
use crate::{binary, page, process};
use anyhow::Result;
use std::fs;
use std::path::PathBuf;
use std::process::Command;

/// Builds all of it into a folder that any static host can serve, and prints where it is.
pub fn run(context: &Context, base: Option<&str>) -> Result<bool> {
    if !page::build(context)? {
        return Ok(false);
    }
    println!("{}", build(context, base)?.display());
    Ok(true)
}

/// Builds the site around the page in dist/, for the address `base`. Returns its folder.
///
/// # Errors
/// If something cannot be built.
pub(crate) fn build(context: &Context, base: Option<&str>) -> Result<PathBuf> {
    let workshop = setup::run(context, &[Need::Wasm])?;
    let package = package::build(&workshop, Platform::Web)?;
    let documents = context.root.join("site");
    if !documents.join("node_modules").exists() {
        let mut npm = workshop.command(if cfg!(windows) { "npm.cmd" } else { "npm" });
        process::run(npm.current_dir(&documents).args(["ci", "--loglevel=error"]))?;
    }
    let site = context.root.join("target/site");
    if site.exists() {
        fs::remove_dir_all(&site)?;
    }
    let mut tool = Command::new(binary::build(context, None, "release")?);
    process::run(tool.arg("site").arg(&site).args(base.iter().flat_map(|base| ["--base", base])))?;
    // Pages may import the package from the site.
    for file in ["highwater_wasm.js", "highwater_wasm_bg.wasm"] {
        fs::copy(package.join(file), site.join(file))?;
    }
    fs::copy(documents.join("playground.js"), site.join("playground.js"))?;
    let page = fs::read_to_string(site.join("index.html"))?;
    // Without a repository's address, the first picture's link to the documents has no host.
    let page = page.replace("\"/blob/main/docs/README.md\"", "\"docs/manual.html\"");
    let script = "<script type=\"module\" src=\"playground.js\"></script>\n</head>";
    fs::write(site.join("index.html"), page.replacen("</head>", script, 1))?;
    let mut node = workshop.command("node");
    node.current_dir(&documents).env("HIGHWATER_PACKAGE", &package);
    node.args(["node_modules/vitepress/bin/vitepress.js", "build", "--outDir"]);
    process::run(node.arg(site.join("docs")))?;
    Ok(site)
}
