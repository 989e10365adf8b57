//! Serves the page during development, or builds it for release. `web/js/page.mjs` does the work.

use crate::context::Context;
use crate::process;
use crate::setup::{self, Need};
use anyhow::Result;
use std::process::Command;
use std::time::Instant;

/// Builds the page, serves it on the loopback address and rebuilds it on every change, until
/// interrupted.
pub fn serve(context: &Context, port: u16, open: bool) -> Result<bool> {
    let mut node = command(context, &[Need::Wasm])?;
    node.args(["--serve", &port.to_string()]).args(open.then_some("--open"));
    Ok(process::status(&mut node)?.success())
}

/// Builds the page for release into dist/.
pub fn build(context: &Context) -> Result<bool> {
    build_with(context, &["--release"]).map(|()| true)
}

/// The same files, with larger modules: without link-time optimisation and `wasm-opt`.
pub fn build_quickly(context: &Context) -> Result<bool> {
    build_with(context, &["--release", "--quick"]).map(|()| true)
}

fn build_with(context: &Context, flags: &[&str]) -> Result<()> {
    let start = Instant::now();
    process::run(command(context, &[Need::Wasm, Need::Release])?.args(flags))?;
    println!("[build] dist/ is done after {:.1} s", start.elapsed().as_secs_f64());
    Ok(())
}

fn command(context: &Context, needs: &[Need]) -> Result<Command> {
    let mut node = setup::run(context, needs)?.command("node");
    node.arg("web/js/page.mjs");
    Ok(node)
}
