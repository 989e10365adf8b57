//! The recordings of all releases, held against the lists of `differing/README.md` and the table of
//! `docs/fidelity.md`.

use expect_test::expect_file;
use highwater_conformance::{Case, Outcome, cases_in, check_seeds};
use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

const CRATE: &str = env!("CARGO_MANIFEST_DIR");

pub(crate) struct Recording {
    pub folder: PathBuf,
    /// Such as `4.3.0 a1`.
    pub name: String,
    release: String,
    has_zookeeper: bool,
    /// How many percent of the seeds must agree: all, unless it is listed.
    percent: u64,
}

impl Recording {
    pub(crate) fn is_enough(&self, passed: u64, tried: u64) -> bool {
        passed * 100 >= tried * self.percent
    }
}

/// The percentage of each listed recording; 0 in the table that has no such column.
fn listed() -> BTreeMap<String, u64> {
    let text = fs::read_to_string(Path::new(CRATE).join("differing/README.md")).expect("the lists");
    let mut listed = BTreeMap::new();
    for row in text.lines().filter(|line| line.starts_with("| `")) {
        let cells: Vec<&str> = row.split('|').map(|cell| cell.trim_matches([' ', '`'])).collect();
        let percent = cells[3].strip_suffix('%').map_or(0, |it| it.parse().expect("a number"));
        listed.extend(cells[2].split(", ").map(|it| (format!("{it} {}", cells[1]), percent)));
    }
    listed
}

pub(crate) fn all() -> Vec<Recording> {
    let root = Path::new(CRATE);
    let releases = fs::read_dir(root.join("releases")).expect("the releases");
    let releases = releases.map(|entry| entry.expect("a release").path()).filter(|it| it.is_dir());
    let parents = releases.chain([root.join("cases"), root.join("differing")]);
    let mut listed = listed();
    let read = |folder: PathBuf| {
        let case = Case::read(&folder).expect("a case that can be read");
        let release = case.kafka_version().expect("it names its release").to_owned();
        let name = format!("{release} {}", case.id.split('-').next().expect("an id"));
        let percent = listed.remove(&name).unwrap_or(100);
        let has_zookeeper = case.scenario.cluster.zookeeper.is_some();
        Recording { folder, name, release, has_zookeeper, percent }
    };
    let all = parents.flat_map(|it| cases_in(&it).expect("its cases")).map(read).collect();
    assert!(listed.is_empty(), "listed, but not recorded: {listed:?}");
    all
}

/// Plays every recording as `highwater conform --strict` does, on all cores.
pub(crate) fn replay_all() -> Vec<(Recording, Outcome)> {
    highwater_trials::pool::map(all(), |recording| {
        let outcome = check_seeds(&recording.folder, true);
        (recording, outcome)
    })
}

/// `UPDATE_EXPECT` doesn't change the lists, so a case can't get worse unnoticed.
pub(crate) fn assert_as_listed(replays: &[(Recording, Outcome)]) {
    let mut problems = String::new();
    for (recording, outcome) in replays {
        let (name, passed) = (&recording.name, outcome.passed.len() as u64);
        if !recording.is_enough(passed, outcome.tried) || outcome.verdict.is_unreadable() {
            let Some(first) = outcome.verdict.differences.first() else { continue };
            let (path, recorded, did) = (&first.path, &first.expected, &first.actual);
            problems += &format!("{name}: {passed} seeds agree; {path}: {did}, not {recorded}\n");
        } else if recording.percent == 0 && passed > 0 {
            problems += &format!("{name}: listed as differing, but {passed} seeds agree\n");
        }
    }
    assert!(problems.is_empty(), "not as differing/README.md lists them:\n{problems}");
}

/// The cells: cases, and those that agree with every seed, with some, with none.
fn counts(outcomes: &[&Outcome]) -> String {
    let every = outcomes.iter().filter(|it| it.is_certain()).count();
    let none = outcomes.iter().filter(|it| it.passed.is_empty()).count();
    format!("{} | {every} | {} | {none}", outcomes.len(), outcomes.len() - every - none)
}

pub(crate) fn assert_counted(replays: &[(Recording, Outcome)]) {
    let mut releases: BTreeMap<_, Vec<&Outcome>> = BTreeMap::new();
    for (Recording { release, has_zookeeper, .. }, outcome) in replays {
        let order: Vec<u16> = release.split('.').map(|it| it.parse().expect("a number")).collect();
        let mode = if *has_zookeeper { "ZooKeeper" } else { "KRaft" };
        releases.entry((order, format!("{release} | {mode}"))).or_default().push(outcome);
    }
    let rows =
        releases.iter().rev().map(|((_, name), own)| format!("| {name} | {} |", counts(own)));
    let rows = rows.collect::<Vec<_>>().join("\n");
    let sums = counts(&replays.iter().map(|(_, outcome)| outcome).collect::<Vec<_>>());
    for (file, total) in [("fidelity.md", "all"), ("zh-CN/fidelity.md", "合计")] {
        let path = Path::new(CRATE).join("../../docs").join(file);
        let text = fs::read_to_string(&path).expect(file);
        let (before, rest) = text.split_at(text.find("<!-- recordings -->").expect("the mark"));
        let after = &rest[rest.find("<!-- end -->").expect("the table's end")..];
        let head = rest.lines().take(3).collect::<Vec<_>>().join("\n");
        let renewed = format!("{before}{head}\n{rows}\n| {total} | | {sums} |\n{after}");
        expect_file![path].assert_eq(&renewed);
    }
}
