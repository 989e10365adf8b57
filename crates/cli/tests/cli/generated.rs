//! The parts of documents that are made from the code: `<!-- MARK -->PART<!-- end -->`.

use crate::address::{self, REPOSITORY};
use crate::documents::{consumed, markdown, measured};
use crate::schema;
use highwater_report::reference::settings;
use highwater_scenario::edit::set_release;
use highwater_scenario::generation::{Generation, Quorum};
use highwater_scenario::link::{self, View};
use highwater_scenario::presets::{self, source_url};
use highwater_scenario::{Lang, Plan, compile};
use highwater_series::metrics::Metric;
use std::cmp::Reverse;
use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

/// Where the documents send readers to start the playground, until it has a public address.
const START: [&str; 2] = ["../README.md#try-it", "../../README.zh-CN.md#动手试试"];

/// The document with these parts made anew.
pub(crate) fn renewed(text: &str, path: &Path) -> String {
    let (mut updated, mut rest) = (String::new(), text);
    while let Some((before, after)) = rest.split_once("<!-- ") {
        let (mark, after) = after.split_once(" -->").expect("a mark is closed");
        // A part of several lines can have others in it.
        let end = if after.starts_with('\n') { "\n<!-- end -->" } else { "<!-- end -->" };
        let (old, after) = after.split_once(end).unwrap_or_else(|| panic!("{mark} has no end"));
        let part = part(mark, old, text, path);
        updated += &format!("{before}<!-- {mark} -->{part}{end}");
        rest = after;
    }
    updated += rest;
    if let Some(playground) = link::public() {
        for start in START {
            updated = updated.replace(&format!("]({start})"), &format!("]({playground})"));
        }
    }
    if path.file_name().is_some_and(|name| name == "ci.md") {
        updated = address::with_images(&updated, REPOSITORY);
    }
    updated
}

fn part(mark: &str, old: &str, text: &str, path: &Path) -> String {
    let lang = lang_of(path);
    let (kind, name) = mark.split_once(": ").unwrap_or((mark, ""));
    let rows = match kind {
        // Not a real mark: CONTRIBUTING.md uses it to explain them.
        "..." => return old.to_owned(),
        // Written by the test that replays them: `crates/conformance/tests/cases.rs`.
        "recordings" => return old.to_owned(),
        "recorded" => return total_of_recordings(0),
        "agreeing" => return total_of_recordings(1),
        "download" => return address::download(REPOSITORY, lang),
        "image" => return address::image_note(REPOSITORY, lang),
        "example" => return example(name, lang),
        "lessons" => return lessons(path),
        "measured" => return measured(name, old, text),
        "consumed" => return consumed(name, old, text),
        "script" => {
            let preset = presets::find(name).expect("the example is there");
            return format!("\n```hw\n{}```", preset.script_in(lang));
        }
        "file" => {
            let kind = name.rsplit('.').next().unwrap_or_default().replace("py", "python");
            let text = fs::read_to_string(crate::tool::root().join(name)).expect("it is there");
            return format!("\n```{kind}\n{text}```");
        }
        "enums" => schema::enum_rows(),
        "fields" => schema::rows(name),
        "fixed bugs" => fixed_bugs(lang),
        "keys" => keys(name, lang),
        "metrics" => metrics(lang),
        "releases" => releases(lang),
        _ => panic!("{}: nothing makes {mark}", path.display()),
    };
    let head: Vec<&str> = old.lines().take(3).collect();
    assert!(head.last().is_some_and(|line| line.starts_with("|---")), "{mark} has no header");
    head.join("\n") + &rows
}

/// A number in the last row of the table of recordings.
fn total_of_recordings(column: usize) -> String {
    let text =
        fs::read_to_string(crate::tool::root().join("docs/fidelity.md")).expect("it is there");
    let totals = text.lines().find_map(|row| row.strip_prefix("| all | |")).expect("it has totals");
    totals.split('|').nth(column).expect("it has that column").trim().to_owned()
}

fn lang_of(path: &Path) -> Lang {
    match path.to_string_lossy() {
        name if name.ends_with(".zh-CN.md") || name.contains("/zh-CN/") => Lang::ZhHans,
        name if name.ends_with(".zh-TW.md") => Lang::ZhHant,
        _ => Lang::En,
    }
}

/// The example's title, as the playground's menu has it; a link as soon as others can open it.
fn example(id: &str, lang: Lang) -> String {
    let preset = presets::find(id).unwrap_or_else(|| panic!("there is no example {id}"));
    let title = preset.title.get(lang);
    let Some(playground) = link::public() else { return title.to_owned() };
    let link = link::encode(preset.script(), &View::default()).expect("scripts are short");
    format!("[{title}]({playground}{link})")
}

/// A row for each bug that was fixed and had damaged data, the newest release first.
fn fixed_bugs(lang: Lang) -> String {
    let mut rows = Vec::new();
    for preset in presets::all() {
        let &[old, new] = preset.releases else { continue };
        let plan = |release| compile(&set_release(preset.script(), release)).plan;
        let [old_plan, new_plan] = [old, new].map(|release| plan(release).expect("it compiles"));
        let Some(effect) = effect(&old_plan, &new_plan, lang) else { continue };
        let source = |name: &&str| {
            let url = source_url(name).expect("sources have addresses");
            format!("[{name}]({url})")
        };
        let sources = preset.sources.iter().map(source).collect::<Vec<_>>().join(", ");
        let title =
            format!("<!-- example: {0} -->{1}<!-- end -->", preset.id, example(preset.id, lang));
        let row = format!("\n| {new} | {title} | {effect} | {sources} |");
        let number = |part: &str| part.parse::<u8>().expect("releases are numbers");
        rows.push((Reverse(new.split('.').map(number).collect::<Vec<_>>()), row));
    }
    rows.sort_by(|(a, _), (b, _)| a.cmp(b));
    rows.into_iter().map(|(_, row)| row).collect()
}

/// What the older release did to the data, by what the script expects of it alone.
fn effect(old: &Plan, new: &Plan, lang: Lang) -> Option<&'static str> {
    let expects = |plan: &Plan| -> BTreeSet<String> {
        plan.expectations.iter().map(|expectation| expectation.text.clone()).collect()
    };
    let before = &expects(old) - &expects(new);
    let effects = [
        ("lost values", "acknowledged records are lost", "丢失已确认的消息"),
        ("diverged", "replicas have different records", "副本内容不一致"),
        ("duplicated values", "records are written twice", "消息重复写入"),
    ];
    let found = effects.into_iter().find(|(measure, ..)| {
        before.iter().any(|text| text.starts_with(measure) && !text.ends_with("= none"))
    });
    found.map(|(_, english, chinese)| if lang == Lang::En { english } else { chinese })
}

/// The settings that some statements take.
fn keys(statements: &str, lang: Lang) -> String {
    let ours = if lang == Lang::En { " (ours)" } else { "（自有）" };
    let mut rows = String::new();
    for key in settings(lang) {
        if statements.split(' ').any(|statement| key.statements.contains(&statement)) {
            let (mark, default) = (if key.own { ours } else { "" }, &key.defaults[0][1]);
            rows +=
                &format!("\n| `{}`{mark} | {default} | {} | {} |", key.name, key.values, key.about);
        }
    }
    rows
}

fn releases(lang: Lang) -> String {
    let or = if lang == Lang::En { ", or " } else { " 或 " };
    let mut rows = String::new();
    for release in Generation::all() {
        let kept = match release.quorum() {
            Quorum::KRaft => "KRaft".to_owned(),
            Quorum::Either if release.features().kraft => format!("KRaft{or}ZooKeeper"),
            Quorum::Either => format!("ZooKeeper{or}KRaft"),
            Quorum::ZooKeeper => "ZooKeeper".to_owned(),
        };
        let (off, on) = release.switched();
        let rules = off.iter().map(|name| format!("`{name}=off`"));
        let rules = rules.chain(on.iter().map(|name| format!("`{name}=on`")));
        let rules = rules.collect::<Vec<_>>().join(", ");
        let defaults = release.changed_defaults().iter();
        let defaults = defaults.map(|(key, value)| format!("`{key}={value}`"));
        let defaults = defaults.collect::<Vec<_>>().join(", ");
        rows += &format!("\n| {release} | {kept} | {rules} | {defaults} |").replace("  ", " ");
    }
    rows
}

/// What monitoring shows.
fn metrics(lang: Lang) -> String {
    let any = if lang == Lang::En { "any" } else { "不限" };
    let row = |metric: &Metric| {
        let kept = metric.reported_in().replace("any", any);
        format!("\n| `{}` | {} | {kept} |", metric.mbean(), metric.since_name())
    };
    Metric::all().iter().map(row).collect()
}

/// Links to the other documents of the folder in this language.
fn lessons(list: &Path) -> String {
    let name = |path: &Path| path.file_name().expect("it is a file").to_string_lossy().into_owned();
    // `.md`, or `.zh-CN.md`.
    let ending = name(list).replace("README", "");
    let mut links = String::new();
    for path in markdown(&[list.parent().expect("it is in a folder")]) {
        let name = name(&path);
        let number = name.split('-').next().and_then(|number| number.parse::<u8>().ok());
        if let (Some(number), Some(at)) = (number, name.find('.'))
            && name[at..] == ending
        {
            let text = fs::read_to_string(&path).expect("it is text");
            let title =
                highwater_lesson::Markdown::parse(&text).lesson().expect("it is a lesson").title;
            links += &format!("\n{number}. [{title}]({name})");
        }
    }
    links
}
