//! Has the linker keep each constant apart, so that `web/js/data.mjs` can load it with the code
//! that reads it.
#![allow(clippy::print_stdout)] // Cargo reads a build script's output

use std::env;

fn main() {
    println!("cargo::rerun-if-changed=build.rs");
    let is = |name, value| env::var(name).is_ok_and(|own| own == value);
    if is("CARGO_CFG_TARGET_ARCH", "wasm32") && is("PROFILE", "release") {
        println!("cargo::rustc-link-arg-bins=--no-merge-data-segments");
    }
}
