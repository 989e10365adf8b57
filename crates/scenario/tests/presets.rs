//! Every preset is a script without a flaw, in canonical form, and what it expects is so.

use expect_test::expect_file;
use highwater_scenario::ast::{Content, Line};
use highwater_scenario::edit::set_release;
use highwater_scenario::presets::{self, Group, Preset, menu, source_url};
use highwater_scenario::{Lang, compile, eras, format, parse, title};
use std::collections::BTreeSet;

/// The preset's script, once for each release that it is about.
fn scripts(preset: &Preset) -> Vec<String> {
    match preset.releases {
        [] => vec![preset.script().to_owned()],
        releases => releases.iter().map(|release| set_release(preset.script(), release)).collect(),
    }
}

#[test]
fn presets_have_no_diagnostics() {
    for preset in presets::all() {
        for script in scripts(preset) {
            let compiled = compile(&script);
            let found: Vec<String> = compiled.diagnostics.iter().map(ToString::to_string).collect();
            assert!(found.is_empty(), "{}: {found:#?}\n{script}", preset.id);
            assert!(compiled.plan.is_some(), "{}", preset.id);
        }
    }
}

#[test]
fn presets_are_canonical() {
    for preset in presets::all() {
        let path = format!("{}/presets/{}.hw", env!("CARGO_MANIFEST_DIR"), preset.id);
        expect_file![path].assert_eq(&format(preset.script()));
    }
}

/// Every language has the same number of comments for each script.
#[test]
fn comments_are_in_every_language() {
    for preset in presets::all() {
        let comments = |text: &str| -> Vec<String> {
            let lines = parse(text).0.lines;
            let is_alone = |line: &Line| line.content == Content::Blank && line.comment.is_some();
            let blocks = lines.chunk_by(|one, next| is_alone(one) && is_alone(next));
            let joined = blocks
                .map(|block| block.iter().filter_map(|it| it.comment.clone()).collect::<String>());
            joined.filter(|it| !it.is_empty()).map(|it| it.replace(' ', "")).collect()
        };
        let Some(texts) = preset.comments else {
            assert_eq!(
                comments(preset.script()),
                [""; 0],
                "{}: its comments are not among the texts",
                preset.id
            );
            continue;
        };
        for lang in [Lang::En, Lang::ZhHans, Lang::ZhHant] {
            let found = comments(&preset.script_in(lang)).join("|");
            assert_eq!(found, texts.get(lang).replace(' ', ""), "{}", preset.id);
        }
    }
}

/// The playground's editor has 52 columns on a laptop. Only long statements wrap there.
#[test]
fn comments_fit_the_editor() {
    for preset in presets::all() {
        for line in preset.script().lines().filter(|line| line.contains('#')) {
            assert!(line.chars().count() <= 52, "{}: {line}", preset.id);
        }
    }
}

#[test]
fn an_example_is_known_however_its_comments_are_broken() {
    let preset = presets::find("two-zones").unwrap();
    let joined = preset.script().replace("three\n# controllers", "three controllers");
    assert_ne!(joined, preset.script());
    assert_eq!(title::preset_of(&joined), Some(preset));
    assert_eq!(title::example_changed(&joined.replace("60s", "70s")), Some(preset));
}

// A reader takes a script in at a glance: few lines, and a run of 20 to 60 seconds.
#[test]
fn presets_are_short() {
    for preset in presets::all() {
        let lines = preset.script().lines().filter(|line| !line.starts_with('#')).count();
        let most = match preset.group {
            Group::History => 36,
            _ => 30,
        };
        assert!(lines <= most, "{}: {lines} lines", preset.id);
        let end = compile(preset.script()).plan.expect("presets compile").schedule.end.0;
        assert!((20_000_000..=60_000_000).contains(&end), "{}", preset.id);
        assert!(preset.moment().is_none_or(|moment| moment.0 < end), "{}", preset.id);
    }
    // Its cluster fits on the first screen.
    assert!(presets::all()[0].script().lines().count() <= 5);
}

#[test]
fn presets_say_what_they_are_about() {
    let mut names = BTreeSet::new();
    for preset in presets::all() {
        let id = preset.id;
        assert!(id.bytes().all(|b| b.is_ascii_lowercase() || b.is_ascii_digit() || b == b'-'));
        assert!(names.insert(id.to_owned()), "{id} twice");
        assert_eq!(presets::find(id).map(|found| found.id), Some(id));
        if let Some(scenario) = preset.scenario {
            assert!(names.insert(scenario.to_ascii_lowercase()), "{scenario} twice");
            assert_eq!(presets::find(&scenario.to_ascii_lowercase()).map(|p| p.id), Some(id));
        }
        for source in preset.sources {
            assert!(source_url(source).is_some(), "{id}: {source}");
        }
        for lang in [Lang::En, Lang::ZhHans, Lang::ZhHant] {
            assert!(!preset.title.get(lang).is_empty() && !preset.summary.get(lang).is_empty());
        }
    }
    assert_eq!(source_url("KIP-1"), None);
    // Those of a heading stand together.
    assert_eq!(presets::all().chunk_by(|a, b| a.group == b.group).count(), 8);
}

// Goal: the page offers one click between the releases that a preset is about. Method: it offers
// those that lines of the script tell apart; the script itself shows the older rules first,
// unless its title is about the newer ones.
#[test]
fn releases_are_those_that_lines_tell_apart() {
    for preset in presets::all() {
        let script = parse(preset.script()).0;
        let offered = eras::releases(&script);
        for release in preset.releases {
            assert!(offered.iter().any(|name| name == release), "{}: {offered:?}", preset.id);
        }
        let first = match preset.id {
            "skipped-marker" | "min-isr-freeze" => preset.releases.last(),
            "defaults" | "slow-steady-follower" => Some(&"4.3"),
            _ => preset.releases.first(),
        };
        if let Some(first) = first {
            assert_eq!(eras::release(&script), *first, "{}", preset.id);
        }
        assert_eq!(preset.releases.is_empty(), offered.is_empty(), "{}", preset.id);
    }
}

/// Each statement of the articles that Highwater began with has an example.
#[test]
fn every_statement_is_shown() {
    let lines = include_str!("statements.txt").lines().filter(|line| !line.starts_with('#'));
    let known: BTreeSet<&str> = lines.filter_map(|line| line.split(' ').next()).collect();
    let shown = presets::all().iter().flat_map(|preset| preset.statements.iter().copied());
    let shown: BTreeSet<&str> = shown.collect();
    assert_eq!(shown, &known - &BTreeSet::from([""]));
    let first = menu::listed().take(12).flat_map(|(_, preset)| preset.statements.iter().copied());
    assert_eq!(first.collect::<BTreeSet<&str>>(), shown);
}

#[test]
fn the_menu_begins_with_a_dozen_and_a_search_finds_what_it_leaves_out() {
    let (headings, listed): (Vec<Group>, Vec<&Preset>) = menu::listed().unzip();
    let sizes: Vec<usize> = headings.chunk_by(|a, b| a == b).map(<[Group]>::len).collect();
    assert_eq!((sizes[0], sizes.len()), (12, 8));
    assert_eq!(listed.len() + 10, presets::all().len());
    for preset in presets::all().iter().filter(|preset| !listed.contains(preset)) {
        for (lang, _) in Lang::ALL {
            assert!(presets::search(preset.title.get(lang)).contains(&preset), "{}", preset.id);
        }
    }
    assert_eq!(presets::all().iter().flat_map(menu::related).count(), 3);
}

#[test]
fn records_can_be_followed_unless_the_example_needs_its_rate() {
    let is_fast = |preset: &&Preset| {
        let words = preset.script().split_whitespace();
        let mut rates = words.filter_map(|word| word.strip_prefix("rate=")?.strip_suffix("/s"));
        rates.any(|rate| rate.parse::<u32>().unwrap() > 3)
    };
    let fast: Vec<&str> = presets::all().iter().filter(is_fast).map(|preset| preset.id).collect();
    assert_eq!(fast, ["five-brokers", "compare", "burst-empties-isr"]);
}

#[test]
fn an_earlier_script_keeps_its_title() {
    for (id, script) in highwater_testing::examples::all_earlier() {
        let preset = presets::find(id).unwrap();
        let found = title::preset_of(script).or_else(|| title::earlier_example(script));
        assert_eq!(found, Some(preset), "{id}");
        assert!(title::is_origin_of(preset, script), "{id}");
        assert_eq!(title::of(script, Lang::En), preset.title.get(Lang::En));
        assert_eq!(title::of(&format!("# Mine\n{script}"), Lang::En), "Mine");
    }
}
