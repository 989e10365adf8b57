//! People's files: what is read from a setup of each format, and baselines under earlier names.

use super::calls::call;
use super::{TOOL, gone, hold_in, read, records_with};
use crate::folder::Folder;
use crate::tool::root;
use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

fn names(folder: &Path) -> BTreeSet<String> {
    let all = fs::read_dir(folder).expect("it is a folder").flatten();
    all.map(|it| it.file_name().to_string_lossy().into_owned()).collect()
}

/// The lines of each setup's script that aren't assumed, such as `compose: brokers 1..3`.
pub fn of(tool: &Path) -> BTreeSet<String> {
    let (setups, mut lines) = (root().join("releases/files/setups"), BTreeSet::new());
    for setup in names(&setups) {
        let folder = setups.join(&setup);
        let files = Vec::from_iter(names(&folder)).join(" ");
        let script = call(tool, &folder, &format!("import {files}")).stdout;
        for line in String::from_utf8(script).expect("it is text").lines() {
            let (statement, origin) = line.split_once('#').unwrap_or((line, ""));
            if !statement.is_empty() && !origin.trim().starts_with("assumed") {
                lines.insert(format!("{setup}: {}", statement.trim_end()));
            }
        }
    }
    lines
}

#[test]
fn the_same_is_read_from_a_setup_of_each_format() {
    let today = of(Path::new(TOOL));
    hold_in(&records_with("setups.txt"), "setups.txt", |recorded, _| gone(recorded, &today));
}

/// Version 0.3.0 named both clusters after the first file.
#[test]
fn a_baseline_counts_under_the_names_of_its_release() {
    let files = root().join("releases/files");
    let baseline = read(files.join("two-clusters-0.3.0.json"));
    let folder = Folder::with("known.json", &baseline);
    for name in ["two-clusters/billing.yaml", "two-clusters/search.yaml"] {
        folder.put(name, read(files.join(name)));
    }
    let drill = ["drill", "two-clusters", "--baseline", "known.json", "--json"];
    let new_in = |status| -> Vec<String> {
        let report = folder.call(&drill, status).stdout;
        let report: serde_json::Value = serde_json::from_str(&report).expect("it is JSON");
        let findings = report["findings"].as_array().expect("it has findings").iter();
        let new = findings.filter(|it| it["new"] == true);
        new.filter_map(|it| it["setup"].as_str().map(str::to_owned)).collect()
    };
    assert_eq!(new_in(0), [""; 0]);
    // One cluster's finding doesn't hide the other's.
    folder.put("known.json", baseline.replace("(search)", "(audit)"));
    assert_eq!(new_in(1), ["search.yaml"]);
    folder.put("known.json", baseline.replace("(billing)", "(audit)"));
    assert_eq!(new_in(1), ["billing.yaml"]);
}
