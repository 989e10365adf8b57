//! Serves the page during development, or builds it for release. Scripts in `web/js` do the work.

use crate::context::Context;
use crate::process;
use crate::setup::{self, Need};
use anyhow::Result;
use std::time::Instant;

/// Builds the page, serves it on the loopback address and rebuilds it on every change, until
/// interrupted.
pub fn serve(context: &Context, port: u16, open: bool) -> Result<bool> {
    let mut node = setup::run(context, &[Need::Wasm])?.command("node");
    node.args(["web/js/develop.mjs", &port.to_string()]).args(open.then_some("--open"));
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
    let mut node = setup::run(context, &[Need::Wasm, Need::Release])?.command("node");
    process::run(node.arg("web/js/page.mjs").args(flags))?;
    println!("[build] dist/ is done after {:.1} s", start.elapsed().as_secs_f64());
    Ok(())
}
