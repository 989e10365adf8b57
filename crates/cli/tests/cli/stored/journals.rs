//! A stored journal is replayed, or shown whole without a verdict. A change of the simulator can
//! decide which, so both pass.

use super::{Stored, list};
use crate::cluster::journals::{contents, written_by};
use crate::folder::Folder;
use serde_json::Value;

const REPLAY: [&str; 5] = ["cluster", "--replay", "a.journal", "--report", "a.json"];

pub(crate) fn open(stored: &mut Stored) {
    for name in ["loss-0.4.0", "failure-0.4.0", "loss-0.5.0"] {
        let original = stored.json(&format!("journals/{name}.json"));
        let journal = stored.text(&format!("journals/{name}.journal"));
        let Some(replayed) = open_both_ways(&journal) else { continue };
        assert_eq!(replayed["result"], "failed", "{name}");
        for field in ["end_us", "acknowledged", "lost", "fetched"] {
            assert_eq!(replayed[field], original[field], "{name}: {field}");
        }
    }
    open_both_ways(&stored.text("journals/test-0.5.0.journal"));
}

/// Opens a journal with a hash that no replay reaches, and then as it is. Returns the report of
/// the replay, if there is one.
fn open_both_ways(journal: &str) -> Option<Value> {
    let mut saved = contents(journal);
    let hash = std::mem::replace(&mut saved["trace_hash"], "0123456789abcdef".into());
    let version = journal.split(' ').nth(2).expect("the heading has a version");
    assert_shown_whole(&written_by(version, &saved));

    let folder = Folder::with("a.journal", journal);
    folder.command(&REPLAY).output().expect("the tool starts");
    let report = serde_json::from_str::<Value>(&folder.text("a.json")).ok();
    match &report {
        Some(report) => assert_eq!(report["trace_hash"], hash),
        None => assert_shown_whole(journal),
    }
    report
}

fn assert_shown_whole(journal: &str) {
    let saved = contents(journal);
    let outcome = Folder::with("a.journal", journal).call(&REPLAY, 2);
    let told = outcome.stderr;
    // Any other reason, such as an error in the script, means that the journal wasn't understood.
    let has_reason = told.contains("reached hash") || told.contains("can't carry out");
    assert!(told.contains("There is no verdict") && has_reason, "{told}");

    let (script, requests) = outcome.stdout.split_once("# Requests\n").expect("it lists them");
    assert!(script.contains(saved["script"].as_str().expect("it is text")), "{script}");
    assert_eq!(requests.lines().count(), list(&saved["entries"]).len());
    assert!(requests.contains("  Produce {") || requests.contains("  Fetch {"), "{requests}");

    if let Some(failure) = saved["failure"].as_str() {
        assert!(told.contains(failure), "the program's failure is forgotten: {told}");
    }
    // Version 0.4.0 saved no result.
    if let Some(result) = saved.get("result") {
        assert!(told.contains(&format!("ended with exit status {}", result["status"])), "{told}");
        for line in list(&result["verdict"]) {
            assert!(told.contains(line.as_str().expect("it is text")), "{line}: {told}");
        }
    }
}
