//! wasm-bindgen's programs. If those on PATH have the right version, they are used. Otherwise they
//! are installed into a separate folder, so the user's own tools don't change.

use super::{say, unless_failed_lately};
use crate::context::Context;
use crate::process;
use crate::workshop::Workshop;
use anyhow::{Result, ensure};
use std::path::{Path, PathBuf};
use std::process::Command;

const BINDGEN: &str = "wasm-bindgen";
const RUNNER: &str = "wasm-bindgen-test-runner";

/// Has the page's build use a ready `wasm-bindgen`, if there is one. Without it, the build compiles
/// `xtask/bindgen` beside the page.
pub(crate) fn offer_bindgen(context: &Context, workshop: &mut Workshop) {
    if find(context, workshop, BINDGEN) || (download(context) && find(context, workshop, BINDGEN)) {
        workshop.set("WASM_BINDGEN", BINDGEN);
    }
}

/// Finds or installs the test runner, and has cargo use it.
pub(crate) fn set_up(context: &Context, workshop: &mut Workshop) -> Result<bool> {
    workshop.set("CARGO_TARGET_WASM32_UNKNOWN_UNKNOWN_RUNNER", RUNNER);
    if find(context, workshop, RUNNER) {
        return Ok(true);
    }
    if !download(context) {
        compile(context)?;
    }
    let (root, version) = (root(context), &context.wasm_bindgen);
    ensure!(find(context, workshop, RUNNER), "{} is not version {version}", root.display());
    Ok(false)
}

fn root(context: &Context) -> PathBuf {
    context.cache.join("tools").join(format!("wasm-bindgen-{}", context.wasm_bindgen))
}

fn package(context: &Context) -> String {
    format!("wasm-bindgen-cli@{}", context.wasm_bindgen)
}

/// Whether a program is on PATH or in our folder, in the right version. Commands then find it.
fn find(context: &Context, workshop: &mut Workshop, program: &str) -> bool {
    let is_right = |path: &Path| {
        let said = process::output(Command::new(path).arg("--version"));
        said.is_ok_and(|said| said.split_whitespace().nth(1) == Some(&context.wasm_bindgen))
    };
    if is_right(Path::new(program)) {
        return true;
    }
    let folder = root(context).join("bin");
    let is_there = is_right(&folder.join(program));
    if is_there {
        workshop.prefer(folder);
    }
    is_there
}

/// False unless `cargo binstall` is installed and finds the programs.
fn download(context: &Context) -> bool {
    let fetch = || {
        say("cargo binstall wasm-bindgen-cli");
        let mut cargo = Command::new("cargo");
        cargo.args(["binstall", "--no-confirm", "--disable-strategies", "compile", "--root"]);
        process::output(cargo.arg(root(context)).arg(package(context))).map(drop)
    };
    process::output(Command::new("cargo").args(["binstall", "-V"])).is_ok()
        && unless_failed_lately(context, "binstall", fetch).is_ok()
}

/// The programs only handle local files, so they need no TLS. Their time goes into reading and
/// writing modules, so only those crates are optimised.
fn compile(context: &Context) -> Result<()> {
    say("compiling wasm-bindgen's test runner, once (a few minutes)");
    let mut cargo = Command::new("cargo");
    for (setting, value) in [("OPT_LEVEL", "0"), ("LTO", "off"), ("DEBUG", "0")] {
        cargo.env(format!("CARGO_PROFILE_RELEASE_{setting}"), value);
    }
    for variable in ["CARGO_TARGET_DIR", "CARGO_BUILD_TARGET", "RUSTFLAGS"] {
        cargo.env_remove(variable);
    }
    cargo.args(["install", "--locked", "--force", "--no-default-features"]);
    for package in ["walrus", "wasm-encoder", "wasmparser"] {
        cargo.args(["--config", &format!("profile.release.package.{package}.opt-level=1")]);
    }
    cargo.args(["--bin", BINDGEN, "--bin", RUNNER, "--root"]);
    process::run(cargo.arg(root(context)).arg(package(context)))
}
