//! Debian's packages, unpacked into the cache. That needs no root, and doesn't change the system.

use super::{debian, say};
use crate::process;
use anyhow::{Context as _, Result, ensure};
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

/// Unpacks the browser, its driver and the libraries that the system lacks into `folder`. Returns
/// the scripts that start the browser and the driver.
pub(crate) fn chromium(folder: &Path) -> Result<[PathBuf; 2]> {
    packages(folder, &["chromium", "chromium-common", "chromium-driver"])?;
    fs::write(folder.join("fonts.conf"), FONTS)?;
    let starters = ["chromium", "chromedriver"].map(|name| folder.join(name));
    for starter in &starters {
        fs::write(starter, STARTER)?;
        process::run(Command::new("chmod").arg("+x").arg(starter))?;
    }
    Ok(starters)
}

/// Replaces `folder` by these packages and their missing dependencies.
pub(crate) fn packages(folder: &Path, names: &[&str]) -> Result<()> {
    ensure!(debian::is_here(), "this machine has no Debian packages to fall back on");
    say(&format!("unpacking Debian's {} into {}", names.join(", "), folder.display()));
    if folder.exists() {
        fs::remove_dir_all(folder)?;
    }
    let state = folder.join("apt");
    for archive in download(&state, names)? {
        process::run(Command::new("dpkg-deb").arg("--extract").arg(archive).arg(folder))?;
    }
    Ok(fs::remove_dir_all(state)?)
}

/// Starts the unpacked program that has the script's own name.
const STARTER: &str = r#"#!/bin/sh
here=$(dirname "$0")
for libraries in "$here"/lib/*-linux-* "$here"/usr/lib/*-linux-*; do
  export LD_LIBRARY_PATH="$libraries:$libraries/pulseaudio${LD_LIBRARY_PATH:+:$LD_LIBRARY_PATH}"
done
[ -f /etc/fonts/fonts.conf ] || export FONTCONFIG_FILE="${FONTCONFIG_FILE:-$here/fonts.conf}"
exec "$here/usr/lib/chromium/$(basename "$0")" "$@"
"#;

/// For a system without any font.
const FONTS: &str = r#"<fontconfig>
  <dir prefix="relative">usr/share/fonts</dir>
  <cachedir prefix="xdg">fontconfig</cachedir>
</fontconfig>
"#;

/// Downloads packages and their missing dependencies, with apt's lists and cache in `state`.
fn download(state: &Path, packages: &[&str]) -> Result<Vec<PathBuf>> {
    let (lists, archives) = (state.join("lists"), state.join("archives"));
    for folder in [&lists, &archives] {
        fs::create_dir_all(folder.join("partial"))?;
    }
    let apt = |arguments: &[&str]| {
        let mut apt = Command::new("apt-get");
        apt.args(["-qq", "-o", "Debug::NoLocking=true"]);
        apt.args(["-o", &format!("Dir::State::Lists={}", lists.display())]);
        apt.args(["-o", &format!("Dir::Cache={}", state.display())]);
        process::output(apt.args(arguments))
    };
    apt(&["update"])?;
    let install = ["install", "--download-only", "--reinstall", "--no-install-recommends"];
    apt(&[&install, packages].concat())?;
    let files = fs::read_dir(archives).context("reading apt's downloads")?.flatten();
    Ok(files.map(|file| file.path()).filter(|it| it.extension() == Some("deb".as_ref())).collect())
}
