//! Sizes of the built page, raw and compressed. Node compresses, since it has both codecs.

use crate::context::Context;
use crate::{page, process};
use anyhow::Result;
use std::process::Command;

/// Builds the quick page, for which the limit holds, and checks its sizes.
pub fn run(context: &Context) -> Result<bool> {
    Ok(page::build_quickly(context)? && process::status(&mut check(context))?.success())
}

/// Prints the sizes of the page in dist/.
pub fn print(context: &Context) -> Command {
    let mut node = Command::new("node");
    node.current_dir(&context.root).args(["xtask/size.mjs", "dist"]);
    node
}

/// Also fails if the first load is above the limit, or the manual states other sizes.
pub(crate) fn check(context: &Context) -> Command {
    let mut node = print(context);
    node.arg("--check");
    node
}
