//! Where things are.

use anyhow::{Context as _, Result};
use std::path::PathBuf;
use std::{env, fs};

/// The checkout, the place for tools, and the versions they must have.
#[derive(Clone)]
pub struct Context {
    /// Root of the checkout.
    pub root: PathBuf,
    /// Folder for tools that are not the user's own; safe to delete.
    pub cache: PathBuf,
    /// The version of wasm-bindgen in Cargo.lock. Its test runner must have the same.
    pub wasm_bindgen: String,
    /// Whether packages of the system may be installed, with the rights of root.
    pub system: bool,
    /// Whether native crates are compiled whole. That makes a first build quicker, and a build
    /// after an edit slower.
    pub whole_crates: bool,
}

impl Context {
    /// Finds the checkout from which `cargo xtask` was called. On CI, where the machine is nobody's
    /// own, its packages may always be installed.
    pub fn find(system: bool) -> Result<Context> {
        // Cargo sets the variable when it runs us; the constant serves a binary called by hand.
        let manifest = env::var("CARGO_MANIFEST_DIR")
            .unwrap_or_else(|_| env!("CARGO_MANIFEST_DIR").to_owned());
        let root = PathBuf::from(manifest).parent().context("xtask stands in a folder")?.to_owned();
        let lock = fs::read_to_string(root.join("Cargo.lock")).context("reading Cargo.lock")?;
        let wasm_bindgen =
            locked(&lock, "wasm-bindgen").context("no wasm-bindgen in Cargo.lock")?;
        let on_ci = env::var("CI").is_ok_and(|value| !["", "0", "false"].contains(&value.as_str()));
        let (cache, system) = (cache_folder()?, system || on_ci);
        Ok(Context { root, cache, wasm_bindgen, system, whole_crates: false })
    }
}

/// The version of a package in Cargo.lock.
fn locked(lock: &str, package: &str) -> Option<String> {
    let name = format!("name = \"{package}\"");
    let version = lock.lines().skip_while(|line| *line != name).nth(1)?;
    Some(version.split('"').nth(1)?.to_owned())
}

/// `$XDG_CACHE_HOME/highwater`, or `~/.cache/highwater`.
fn cache_folder() -> Result<PathBuf> {
    if let Some(cache) = env::var_os("XDG_CACHE_HOME").filter(|path| !path.is_empty()) {
        return Ok(PathBuf::from(cache).join("highwater"));
    }
    let home = env::home_dir().context("neither XDG_CACHE_HOME nor a home folder is known")?;
    Ok(home.join(".cache/highwater"))
}

#[cfg(test)]
mod tests {
    #[test]
    fn the_lock_file_may_have_any_line_ends() {
        let lock = "name = \"ab\"\nversion = \"1\"\n\nname = \"a\"\nversion = \"2\"\n";
        for lock in [lock.to_owned(), lock.replace('\n', "\r\n")] {
            assert_eq!(super::locked(&lock, "a").as_deref(), Some("2"));
        }
    }
}
