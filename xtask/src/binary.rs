//! The command line tool with the page in it: a single file that needs nothing else.

use crate::context::Context;
use crate::{package, page, process, setup};
use anyhow::{Context as _, Result};
use std::fs;
use std::path::PathBuf;
use std::process::Command;

/// Beside the program in its archive.
const PAPERS: [&str; 4] = ["CHANGELOG.md", "LICENSE-APACHE", "LICENSE-MIT", "dist/NOTICES.txt"];

/// Builds the tool for `target` (by default this machine), packs it with its manual, completions,
/// licences and the playground as one file, and prints the archive. With `keep_page`, the page in
/// dist/ is taken as it is.
pub fn run(
    context: &Context,
    target: Option<&str>,
    keep_page: bool,
    publish: bool,
) -> Result<bool> {
    let build_page = if publish { page::build } else { page::build_quickly };
    if !keep_page && !build_page(context)? {
        return Ok(false);
    }
    let built = build(context, target, if publish { "dist" } else { "release" })?;
    let folder = package::target_folder(&setup::run(context, &[])?)?;
    let name = format!("highwater-{}", target.map_or_else(host, |target| Ok(target.to_owned()))?);
    let archives = folder.join("archives");
    let packed = archives.join(&name);
    if packed.exists() {
        fs::remove_dir_all(&packed)?;
    }
    process::run(Command::new(&built).arg("manual").arg(packed.join("manual")))?;
    fs::copy(&built, packed.join(built.file_name().unwrap_or_default()))?;
    for paper in PAPERS {
        let from = context.root.join(paper);
        let to = packed.join(from.file_name().unwrap_or_default());
        fs::copy(&from, to).with_context(|| format!("copying {paper}"))?;
    }
    // Without a script in it, the template of the single file is the plain playground.
    fs::copy(context.root.join("dist/single.txt"), packed.join("playground.html"))
        .context("copying dist/single.txt")?;
    // The `tar` of Windows writes what its users expect, by the name of the archive.
    let ending = if cfg!(windows) { "zip" } else { "tar.gz" };
    let archive = format!("{name}.{ending}");
    let mut tar = Command::new("tar");
    process::run(tar.current_dir(&archives).args(["-acf", &archive, &name]))?;
    println!("{}", archives.join(archive).display());
    Ok(true)
}

/// Builds the tool with the page in dist/, and returns its path.
pub(crate) fn build(context: &Context, target: Option<&str>, profile: &str) -> Result<PathBuf> {
    let mut cargo = Command::new("cargo");
    cargo.current_dir(&context.root).args(["build", "--profile", profile, "--locked"]);
    cargo.args(["--package", "highwater-cli", "--features", "page"]);
    cargo.args(target.iter().flat_map(|target| ["--target", target]));
    process::run(&mut cargo)?;
    let folder = package::target_folder(&setup::run(context, &[])?)?;
    let tool = format!("highwater{}", std::env::consts::EXE_SUFFIX);
    Ok(folder.join(target.unwrap_or_default()).join(profile).join(tool))
}

/// The target that this machine is.
fn host() -> Result<String> {
    let said = process::output(Command::new("rustc").arg("-vV"))?;
    let host = said.lines().find_map(|line| line.strip_prefix("host: "));
    Ok(host.context("rustc names no host")?.to_owned())
}
