//! Every explanation of the worked examples, and a few in every language.

use crate::common::diagnosed;
use expect_test::expect_file;
use highwater_explain::Diagnosed;
use highwater_explain::message::Sentences;
use highwater_explain::message::story::StoryWriter;
use highwater_explain::why::references;
use highwater_scenario::{Lang, presets};
use std::fmt::Write as _;

/// Each subject, when it was, its reasons, and what they rest on.
fn output(analysis: &Diagnosed, lang: Lang) -> String {
    let (why, sentences) = (analysis.why(), Sentences::new(&analysis.run, lang));
    let mut out = String::new();
    for subject in why.subjects() {
        let explanation = why.explain(subject);
        let section = StoryWriter::new(analysis, &sentences).of_subject(subject);

        let _ = writeln!(out, "{}", section.sentences(&sentences).join("\n    "));
        let rules = explanation.rules().join(" ");
        let pages: Vec<String> = references(&explanation.reasons, &explanation.features)
            .iter()
            .map(|reference| reference.title())
            .collect();
        let _ = writeln!(out, "    [{rules} | {}]\n", pages.join(" "));
    }
    out
}

/// Compares the explanations of a run with the recorded text. In Chinese only those that
/// `in_chinese` names, since `highwater-words` checks every Chinese text against the English one.
fn check(folder: &str, name: &str, script: &str) {
    let run = diagnosed(script);
    let in_chinese = ["lagging-follower", "sync-vs-async"].contains(&name);
    for (lang, tag) in Lang::ALL.into_iter().filter(|(lang, _)| *lang == Lang::En || in_chinese) {
        expect_file![format!("{folder}/{name}.{tag}.txt")].assert_eq(&output(&run, lang));
    }
}

/// The scenarios of `docs/protocol/scenarios.md`, by their ids, and some more.
#[test]
fn every_scenario() {
    let here = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/scenarios");
    let files = std::fs::read_dir(here).expect("the folder of scenarios");
    let mut paths: Vec<_> = files.map(|file| file.expect("a file").path()).collect();
    paths.sort();
    assert!(paths.len() >= 10);
    for path in paths {
        let name = path.file_stem().expect("a name").to_string_lossy();
        let script = std::fs::read_to_string(&path).expect("a script");
        check("goldens/scenarios", &name, &script);
    }
}

#[test]
fn every_preset() {
    for preset in presets::all() {
        check("goldens", preset.id, preset.script());
    }
}
