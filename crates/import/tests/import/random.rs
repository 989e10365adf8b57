//! Whatever goes in, the script compiles, and so do those of the findings.

use crate::cases::{all, in_folder};
use crate::{Files, inputs, plan_of, setup_of};
use highwater_import::drill::{Options, drill};
use proptest::prelude::*;
use proptest::sample::{Index, select};

const PIECES: &[&str] = &[
    "0",
    "-1",
    "2",
    "7",
    "65535",
    "2147483647",
    "99999999999999999999",
    "",
    " ",
    "\n",
    "\\",
    ":",
    ",",
    "\"",
    "${",
    "{",
    "[",
    "*a",
    "é",
    "主",
    "#",
    "true",
    "controller",
    "\t",
];

/// Replaces a word or a sign with a piece, or cuts the text off there.
fn damage(text: &mut String, (at, piece, cuts): (Index, &str, bool)) {
    let is_word = |c: char| c.is_alphanumeric();
    // Numbers decide most, so they are chosen more often.
    let starts =
        text.char_indices().filter(|(at, c)| !is_word(*c) || !text[..*at].ends_with(is_word));
    let weight = |(at, c): (usize, char)| vec![(at, c); if c.is_ascii_digit() { 8 } else { 1 }];
    let starts: Vec<(usize, char)> = starts.flat_map(weight).collect();
    let Some(&(start, first)) = starts.get(at.index(starts.len().max(1))) else { return };
    let length = text[start..].find(|c| !is_word(c)).unwrap_or(0).max(first.len_utf8());
    let end = if cuts { text.len() } else { start + length };
    text.replace_range(start..end, piece);
}

fn files() -> impl Strategy<Value = Files> {
    let all: Files =
        all().into_iter().chain(in_folder("drills")).flat_map(|case| case.files).collect();
    let change = (any::<Index>(), select(PIECES), prop::bool::weighted(0.05));
    let file = (select(all), prop::collection::vec(change, 0..5)).prop_map(
        |((name, mut text), changes)| {
            changes.into_iter().for_each(|change| damage(&mut text, change));
            (name, text)
        },
    );
    prop::collection::vec(file, 1..4)
}

proptest! {
    #![proptest_config(ProptestConfig {
        cases: highwater_testing::cases(256),
        failure_persistence: None,
        ..ProptestConfig::default()
    })]

    #[test]
    fn damaged_files_of_different_clusters_give_a_script(files in files()) {
        let schedule = plan_of(&setup_of(&files)).schedule;
        prop_assert!(!schedule.producers.is_empty());
        let report = drill(&setup_of(&files), &inputs(&files), &Options::default());
        let findings = report.expect("none is named").findings;
        for script in findings.into_iter().filter_map(|it| it.script) {
            prop_assert!(highwater_scenario::compile(&script).plan.is_some(), "{}", script);
        }
    }
}
