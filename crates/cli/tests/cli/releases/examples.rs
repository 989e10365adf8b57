//! The examples: their names and groups, and their scripts in the links that a release made.

use super::calls::call;
use super::{TOOL, entries, hold};
use crate::tool::root;
use highwater_scenario::{compile, link, presets};
use serde_json::Value;
use std::path::Path;

fn listed(tool: &Path) -> Vec<Value> {
    serde_json::from_slice(&call(tool, root(), "presets --json").stdout).expect("it prints a list")
}

/// A line for each example: name, group, the scenario's number or `-`, and link.
pub fn of(tool: &Path) -> Vec<String> {
    let line = |example: &Value| {
        let fields = ["id", "group", "scenario"].map(|key| example[key].as_str().unwrap_or("-"));
        let printed = call(tool, root(), &format!("link preset:{}", fields[0])).stdout;
        let address = String::from_utf8(printed).expect("it is text");
        let (_, fragment) = address.trim().split_once('#').expect("a link has a fragment");
        format!("{} #{fragment}", fields.join(" "))
    };
    listed(tool).iter().map(line).collect()
}

fn broken(line: &str, today: &[Value]) -> Vec<String> {
    let [id, group, scenario, fragment] = line.split(' ').collect::<Vec<_>>()[..] else {
        panic!("{line} doesn't have four columns")
    };
    let mut problems = Vec::new();
    match today.iter().find(|example| example["id"] == id) {
        None => problems.push(format!("{id} is gone")),
        Some(example) if example["group"] != group => problems.push(format!("{id} left {group}")),
        Some(_) => {}
    }
    if scenario != "-" && presets::find(scenario).is_none_or(|found| found.id != id) {
        problems.push(format!("{scenario} no longer names {id}"));
    }
    if !link::decode(fragment).is_ok_and(|link| compile(&link.text).plan.is_some()) {
        problems.push(format!("the link to {id} doesn't open, or its script has errors"));
    }
    problems
}

#[test]
fn examples_have_the_same_names_and_their_links_open() {
    let today = listed(Path::new(TOOL));
    hold("examples.txt", |recorded, _| {
        entries(recorded).flat_map(|it| broken(it, &today)).collect()
    });
}
