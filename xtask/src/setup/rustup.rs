//! Adds the wasm target with rustup. Stops a stalled download, and remembers the failure.

use super::{say, unless_failed_lately};
use crate::context::Context;
use crate::process;
use crate::workshop::TARGET;
use anyhow::Result;
use std::path::Path;
use std::process::Command;
use std::time::Duration;
use std::{env, fs};

/// rustup is given up when nothing arrives for this long.
const PATIENCE: Duration = Duration::from_secs(60);

/// Adds the wasm target to the pinned toolchain.
///
/// # Errors
/// If rustup is missing, fails, stands still, or did so within the last hour.
pub(crate) fn add_target(context: &Context) -> Result<()> {
    unless_failed_lately(context, "rustup-target", || {
        say(&format!("rustup target add {TARGET}"));
        let mut rustup = Command::new("rustup");
        rustup
            .current_dir(&context.root)
            .args(["target", "add", TARGET])
            .env("RUST_BACKTRACE", "0");
        process::run_patiently(&mut rustup, PATIENCE, downloaded)
    })
}

/// Bytes in the folders to which rustup downloads: as long as they change, it is at work.
fn downloaded() -> u64 {
    let home = env::var_os("RUSTUP_HOME")
        .map(Into::into)
        .or_else(|| env::home_dir().map(|home| home.join(".rustup")));
    let Some(home) = home else { return 0 };
    ["downloads", "tmp"].iter().map(|name| bytes_in(&home.join(name))).sum()
}

/// Bytes of all files below a folder.
fn bytes_in(folder: &Path) -> u64 {
    let Ok(entries) = fs::read_dir(folder) else { return 0 };
    let sizes = entries.flatten().map(|entry| match entry.metadata() {
        Ok(data) if data.is_dir() => bytes_in(&entry.path()),
        Ok(data) => data.len(),
        Err(_) => 0,
    });
    sizes.sum()
}
