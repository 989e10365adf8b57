//! Speed: natively by the program of `crates/bench`, in wasm by its script for Node.

use crate::context::Context;
use crate::package::{self, Platform};
use crate::setup::{self, Need};
use crate::{page, process};
use anyhow::Result;
use std::process::Command;

/// Builds everything with full optimisation and measures. False if a goal is missed.
pub fn run(context: &Context, options: &[String]) -> Result<bool> {
    if options.first().is_some_and(|part| part == "page") {
        return measure_page(context);
    }
    let mut cargo = Command::new("cargo");
    cargo.current_dir(&context.root);
    cargo.args(["run", "--profile", "dist", "--package", "highwater-bench", "--"]).args(options);
    let native = process::status(&mut cargo)?.success();
    let workshop = setup::run(context, &[Need::Wasm])?;
    let mut node = workshop.command("node");
    node.args(["--import", "./crates/wasm/tests/files.mjs", "crates/bench/jumps.mjs"]);
    node.arg(package::build(&workshop, Platform::Web)?);
    Ok(process::status(&mut node)?.success() && native)
}

/// Measures the page in a browser: its start on a slow phone, the slider, and a table.
fn measure_page(context: &Context) -> Result<bool> {
    let workshop = setup::run(context, &[Need::Browser])?;
    if !page::build(context)? {
        return Ok(false);
    }
    let measure = |script| process::status(workshop.command("node").arg(script));
    Ok(measure("e2e/bench.mjs")?.success() & measure("e2e/bench-table.mjs")?.success())
}
