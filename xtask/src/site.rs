//! The site: the playground at its root, the element for other pages beside it, and the documents
//! under `docs/`, by VitePress.

use crate::context::Context;
use crate::package::{self, Platform};
use crate::setup::{self, Need};
use crate::{page, process};
use anyhow::{Context as _, Result};
use std::fs;
use std::path::{Path, PathBuf};

/// Builds all of it into a folder that any static host can serve, and prints where it is.
pub fn run(context: &Context) -> Result<bool> {
    if !page::build(context)? {
        return Ok(false);
    }
    println!("{}", build(context)?.display());
    Ok(true)
}

/// Builds the site around the page in dist/. Returns its folder.
///
/// # Errors
/// If something cannot be built.
pub fn build(context: &Context) -> Result<PathBuf> {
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
    copy(&context.root.join("dist"), &site)?;
    for file in ["high-water.js", "highwater_wasm.js", "highwater_wasm_bg.wasm"] {
        fs::copy(package.join(file), site.join(file))?;
    }
    fs::copy(documents.join("playground.js"), site.join("playground.js"))?;
    let page = fs::read_to_string(site.join("index.html"))?;
    // Without a repository's address, the first picture's link to the documents has no host.
    let page = page.replace("\"/blob/main/docs/learn.md\"", "\"docs/learn.html\"");
    let script = "<script type=\"module\" src=\"playground.js\"></script>\n</head>";
    fs::write(site.join("index.html"), page.replacen("</head>", script, 1))?;
    let mut node = workshop.command("node");
    node.current_dir(&documents).env("HIGHWATER_PACKAGE", &package);
    node.args(["node_modules/vitepress/bin/vitepress.js", "build", "--outDir"]);
    process::run(node.arg(site.join("docs")))?;
    Ok(site)
}

/// Copies the files of a folder without subfolders.
fn copy(from: &Path, to: &Path) -> Result<()> {
    fs::create_dir_all(to)?;
    for entry in fs::read_dir(from).with_context(|| format!("reading {}", from.display()))? {
        let entry = entry?;
        if entry.file_type()?.is_file() {
            fs::copy(entry.path(), to.join(entry.file_name()))?;
        }
    }
    Ok(())
}
