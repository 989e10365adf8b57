//! The calls that a release's `high-water.js` makes into its engine. A cache can put that script
//! beside a later engine: `e2e/element/releases.mjs` runs the two together.

use super::{entries, hold_in, read, records_with};
use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

/// The functions and methods of the engine in a package, each with its number of parameters.
fn offered(package: &Path) -> BTreeMap<String, usize> {
    let (mut calls, mut class) = (BTreeMap::new(), None);
    let source = read(package.join("highwater_figure.js"));
    for line in source.lines() {
        if let Some(rest) = line.strip_prefix("export class ") {
            class = rest.split(' ').next();
        } else if line == "}" {
            class = None;
        }
        let (owner, head) = match class {
            Some(class) => (format!("{class}."), line.strip_prefix("    ")),
            None => (String::new(), line.strip_prefix("export function ")),
        };
        let head = head.and_then(|head| head.trim_start_matches("get ").strip_suffix(") {"));
        let Some((name, parameters)) = head.and_then(|head| head.split_once('(')) else { continue };
        if name.chars().all(char::is_alphanumeric) {
            calls.insert(owner + name, parameters.split_whitespace().count());
        }
    }
    calls
}

/// A line for each call that the script names, with its number of parameters.
pub fn calls(package: &Path) -> BTreeSet<String> {
    let script = read(package.join("high-water.js"));
    let words = BTreeSet::from_iter(script.split(|c: char| !c.is_alphanumeric()));
    let is_named = |call: &str| call.split('.').all(|word| words.contains(word));
    let named = offered(package).into_iter().filter(|(call, _)| is_named(call));
    named.map(|(call, parameters)| format!("{call} {parameters}")).collect()
}

#[test]
#[ignore = "needs the package in HIGHWATER_PACKAGE: `cargo xtask test wasm` runs it"]
fn the_package_has_the_calls_of_released_figures() {
    let folder = std::env::var("HIGHWATER_PACKAGE").expect("it names the package's folder");
    let today = offered(Path::new(&folder));
    hold_in(&records_with("figure-calls.txt"), "figure-calls.txt", |recorded, _| {
        let problem = |line: &str| {
            let (call, parameters) = line.split_once(' ').expect("a name and a number");
            let parameters: usize = parameters.parse().expect("it is a number");
            let is_kept = today.get(call).is_some_and(|now| *now >= parameters);
            (!is_kept).then(|| format!("{call} is gone, or has fewer parameters"))
        };
        entries(recorded).filter_map(problem).collect()
    });
}
