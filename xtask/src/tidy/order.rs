//! The one-way order of the crates. A crate may use only those that its row names.

use super::Problem;
use crate::test::{ALSO_NATIVE, BROWSER_CRATES};
use serde_json::Value;

/// Each crate with the crates of the workspace that it may use, directly and in its tests.
const ALLOWED: &[(&str, &str)] = &[
    ("testing", ""),
    ("words", ""),
    ("protocol", ""),
    ("sim", "protocol"),
    ("trials", "protocol sim"),
    ("scenario", "words protocol sim"),
    // Its tests run the scripts that it writes.
    ("import", "words protocol sim scenario"),
    ("search", "words protocol sim trials scenario explain series report"),
    ("explain", "words protocol sim trials scenario"),
    ("compare", "words protocol sim scenario"),
    ("series", "words protocol sim scenario explain"),
    ("report", "protocol sim scenario compare explain series"),
    ("lesson", "words protocol sim scenario explain report"),
    ("chart", "words protocol sim scenario compare explain series"),
    // Its tests compare it with a drill.
    ("sweep", "words protocol sim trials scenario explain report chart import"),
    ("image", "scenario"),
    ("lookup", "words scenario"),
    ("incident", "words protocol sim scenario import explain report chart lookup"),
    ("conformance", "protocol sim trials scenario"),
    ("wire", "protocol sim scenario"),
    ("live", "words protocol sim scenario explain report chart wire"),
    (
        "wasm",
        "words protocol sim scenario import search compare explain report lesson chart \
         lookup incident series sweep",
    ),
    // The tests of `cli` write the TypeScript types of `wasm`.
    (
        "cli",
        "words protocol sim scenario import search compare explain report lesson chart \
         lookup incident conformance live wasm trials image series sweep",
    ),
    ("web-messages", "words protocol scenario explain lesson chart"),
    ("web-sweeps", "words sim scenario sweep web-messages"),
    // Only its tests need `web-sweeps`.
    (
        "web-engine",
        "words protocol sim scenario search compare explain report lesson chart web-messages \
         series web-sweeps",
    ),
    ("web-readers", "words protocol scenario import chart image lookup incident web-messages"),
    ("web", "words protocol web-messages web-sweeps"),
    ("bench", "words protocol sim scenario import search explain report incident sweep trials"),
    ("bindgen", ""),
    ("xtask", ""),
];
/// The crate that must build without any other.
const ALONE: &str = "protocol";
/// Starts of the names of packages that exist in a browser only.
const BROWSER: [&str; 6] = ["wasm-bindgen", "js-sys", "web-sys", "gloo", "yew", "serde-wasm"];

/// Dependencies against the order, by what `cargo metadata` tells of the manifests.
pub(crate) fn problems(metadata: &str) -> Vec<Problem> {
    let metadata: Value = serde_json::from_str(metadata).expect("cargo writes JSON");
    let packages = metadata["packages"].as_array().expect("there are packages").iter();
    let is_default = |package: &Value| {
        let members = metadata["workspace_default_members"].as_array();
        members.is_some_and(|members| members.contains(&package["id"]))
    };
    let messages = packages.flat_map(|package| wrong_with(package, is_default(package)));
    let problem = |message| Problem { file: "Cargo.toml".to_owned(), line: 0, message };
    messages.map(problem).collect()
}

/// A package's name without the project's.
fn short(name: &str) -> &str {
    name.strip_prefix("highwater-").unwrap_or(name)
}

fn needs_browser(name: &str) -> bool {
    name != "wasm-bindgen-cli-support" && BROWSER.iter().any(|start| name.starts_with(start))
}

fn wrong_with(package: &Value, is_default: bool) -> Vec<String> {
    let full_name = name_of(package);
    let name = short(full_name);
    let mut messages = Vec::new();
    let in_browser = BROWSER_CRATES.contains(&full_name);
    if is_default == (in_browser && !ALSO_NATIVE.contains(&full_name)) {
        let rule = "default-members are all packages but those of the browser";
        messages.push(format!("{name}: {rule}, or its tests are skipped"));
    }
    let allowed = ALLOWED.iter().find(|(crate_name, _)| *crate_name == name);
    let allowed = allowed.map(|(_, allowed)| allowed.split(' ').collect::<Vec<_>>());
    if allowed.is_none() {
        messages.push(format!("{name} has no place in the order of xtask's tidy/order.rs"));
    }
    for dependency in package["dependencies"].as_array().into_iter().flatten() {
        let used = short(name_of(dependency));
        // For tests, or with a feature that is off by default.
        let is_optional = dependency["kind"] == "dev" || dependency["optional"] == true;
        let for_tests = is_optional && used == "testing";
        let is_ours = (used != name_of(dependency) || used == "xtask") && !for_tests;
        if is_ours && allowed.as_ref().is_some_and(|allowed| !allowed.contains(&used)) {
            messages.push(format!("{name} must not depend on {used}"));
        } else if name == ALONE && !is_optional {
            messages.push(format!("{name} has no dependencies, but names {used}"));
        } else if !in_browser && needs_browser(used) {
            messages.push(format!("{name} must not depend on {used}, which needs a browser"));
        }
    }
    messages
}

fn name_of(package: &Value) -> &str {
    package["name"].as_str().expect("packages have names")
}
