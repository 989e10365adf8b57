//! What the language makes of texts: `testdata/*.txt`, each a row of cases.
//!
//! A case is a line `=== command`, the text, a line `---`, and what must come of it.
//! `UPDATE_EXPECT=1` writes what comes of it instead.

use expect_test::expect_file;
use highwater_protocol::{Micros, Time};
use highwater_scenario::ast::ProcessVerb;
use highwater_scenario::edit::{Control, Refusal, Source};
use highwater_scenario::editor::{complete, highlight, hover};
use highwater_scenario::{Lang, compile, edit, eras, format, keys, parse, presets};
use highwater_sim::Schedule;
use highwater_sim::schedule::Environment;
use std::fmt::Write;
use std::path::{Path, PathBuf};

/// The files with cases, and their texts.
fn files() -> impl Iterator<Item = (PathBuf, String)> {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("testdata");
    std::fs::read_dir(folder).expect("the folder is there").map(|entry| {
        let path = entry.expect("the folder is readable").path();
        let text = std::fs::read_to_string(&path).expect("test data are text");
        (path, text)
    })
}

#[test]
fn texts_give_what_they_should() {
    let mut count = 0;
    for (path, text) in files() {
        let (again, cases) = carry_out(&text);
        expect_file![path].assert_eq(&again);
        count += cases;
    }
    assert!(count >= 60, "{count} cases");
}

#[test]
fn what_was_meant_can_take_the_place_of_what_was_written() {
    let mut count = 0;
    for (_, text) in files() {
        for input in
            text.split("=== ").filter_map(|case| case.split_once('\n')?.1.split("---\n").next())
        {
            for found in compile(input).diagnostics {
                let Some(selected) = found.problem.suggestion() else { continue };
                let mut mended = input.to_owned();
                mended.replace_range(found.span.range(), selected);
                let again = compile(&mended).diagnostics;
                let same = again.iter().any(|d| d.start == found.start && d.code() == found.code());
                assert!(!same, "{found}\n{mended}");
                count += 1;
            }
        }
    }
    assert!(count >= 5, "{count} suggestions");
}

/// The file with every expectation as it comes out now, and the number of its cases.
fn carry_out(file: &str) -> (String, usize) {
    let mut parts = file.split("=== ");
    let mut out = parts.next().unwrap_or_default().to_owned();
    let mut count = 0;
    for case in parts {
        let (command, rest) = case.split_once('\n').unwrap_or((case, ""));
        let input = rest.split("---\n").next().unwrap_or_default();
        let answer = answer(command, input);
        write!(out, "=== {command}\n{input}---\n{}\n\n", answer.trim_end()).expect("memory");
        count += 1;
    }
    (out.trim_end().to_owned() + "\n", count)
}

fn answer(command: &str, input: &str) -> String {
    let mut out = String::new();
    let mut say = |line: &dyn std::fmt::Display| writeln!(out, "{line}").expect("memory");
    match command.split_once(' ').unwrap_or((command, "")) {
        ("check", tag) => {
            let lang = Lang::from_tag(tag).unwrap_or_default();
            for diagnostic in compile(input).diagnostics {
                let (start, end) = (diagnostic.start, diagnostic.end);
                let place = std::format!("{}:{}-{}", start.line, start.column, end.column);
                say(&std::format!("{place} {} {}", diagnostic.code(), diagnostic.message(lang)));
                if let Some(help) = diagnostic.help(lang) {
                    say(&std::format!("  {help}"));
                }
            }
        }
        ("format", _) => out = format(input),
        ("plan", what) => plan_lines(input, what).iter().for_each(|line| say(line)),
        ("complete", tag) => {
            let (text, offset) = at_cursor(input);
            for completion in complete(&text, offset, Lang::from_tag(tag).unwrap_or_default()) {
                let replaced = &text[completion.range];
                say(&std::format!("{replaced:?} -> {:?} {}", completion.insert, completion.detail));
            }
        }
        ("hover", tag) => {
            let (text, offset) = at_cursor(input);
            if let Some(hover) = hover(&text, offset, Lang::from_tag(tag).unwrap_or_default()) {
                say(&std::format!("{}: {}", hover.title, hover.text));
                hover.detail.iter().for_each(|detail| say(detail));
            }
        }
        ("highlight", _) => {
            for (range, class) in highlight(input) {
                say(&std::format!("{class:?} {}", &input[range]));
            }
        }
        ("set", what) => out = set(input, what),
        // `␍` stands for a carriage return.
        ("edit", what) => out = edited(&input.replace('␍', "\r"), what).replace('\r', "␍"),
        ("eras", _) => {
            let script = parse(input).0;
            let lines: Vec<u32> = eras::lines(&script).map(|line| line.number).collect();
            say(&std::format!("compares {:?}", eras::releases(&script)));
            say(&std::format!("Kafka {}: lines {lines:?}", eras::release(&script)));
        }
        (other, _) => panic!("no command {other}"),
    }
    out
}

/// What a function of `edit` makes of a text: `set_time 2 5000` for line 2. Times are in
/// milliseconds.
fn edited(input: &str, what: &str) -> String {
    let line = |text: &str| text.parse::<u32>().expect("the number of a line");
    let micros = |text: &str| text.parse::<u64>().expect("milliseconds") * 1_000;
    match what.split(' ').collect::<Vec<_>>()[..] {
        ["set_release", version] => edit::set_release(input, version),
        ["remove_line", number] => edit::remove_line(input, line(number)),
        ["insert_action", time, ref action @ ..] => {
            let time = Time(micros(time));
            let (text, range) = edit::insert_action(input, time, &action.join(" "));
            std::format!("{text}>> {}", &text[range])
        }
        ["set_time", number, time] => edit::set_time(input, line(number), Time(micros(time))),
        ["set_length", number, "none"] => edit::set_length(input, line(number), None),
        ["set_length", number, length] => {
            edit::set_length(input, line(number), Some(Micros(micros(length))))
        }
        ["set_verb", number, verb] => {
            edit::set_verb(input, line(number), ProcessVerb::from_word(verb).expect("a verb"))
        }
        ["set_on_producer", name, key, value] => edit::set_on_producer(input, name, key, value),
        ["set_on_topic", name, key, value] => edit::set_on_topic(input, name, key, value),
        ["add_replica", name, factor] => {
            edit::add_replica(input, name, &[1, 2, 3], factor.parse().expect("a number"))
        }
        ["set_replica_lag", seconds] => edit::set_replica_lag(input, seconds),
        ["set_feature", key, value] => edit::set_feature(input, key, value),
        ["drop_unclean_elections"] => edit::drop_unclean_elections(input),
        _ => panic!("no edit {what}"),
    }
}

/// What a control makes of a text: `Acks web all`, or `Brokers - 2` for the whole cluster.
fn set(input: &str, what: &str) -> String {
    let mut words = what.split(' ');
    let mut word = || words.next().expect("a control, whose it is, a value");
    let (name, of, value) = (word(), word(), word());
    let named = |(control, _): &&(Control, _)| std::format!("{control:?}") == name;
    let (control, _) = *Control::ALL.iter().find(named).expect("there is such a control");
    let compiled = compile(input);
    let plan = compiled.plan.as_ref().expect("the script can be run");
    let source = Source { text: input, script: &compiled.script, plan };
    match source.set(control, of, value) {
        Ok(mut change) => {
            let removed: Vec<String> =
                change.removed.iter().map(|line| std::format!(">> {line}\n")).collect();
            edit::replace(input, &mut change.replacements) + &removed.concat()
        }
        Err(Refusal::Error(line, error)) => {
            std::format!("refused: line {line}: {}", error.message(Lang::En))
        }
        Err(refusal) => std::format!("refused: {refusal:?}"),
    }
}

fn plan_lines(input: &str, what: &str) -> Vec<String> {
    let compiled = compile(input);
    let Some(plan) = compiled.plan else {
        return compiled.diagnostics.iter().map(ToString::to_string).collect();
    };
    match what {
        "actions" => {
            let lines = plan.schedule.actions.iter().zip(&plan.action_lines);
            lines.map(|(a, line)| std::format!("{line}: {} {:?}", a.at, a.action)).collect()
        }
        "racks" => {
            let rack = |(number, rack)| std::format!("{number} {rack:?}");
            let voters = std::format!("voters {:?}", plan.schedule.voters);
            plan.schedule.racks().map(rack).chain([voters]).collect()
        }
        "expectations" => plan.expectations.iter().map(|e| std::format!("{e:?}")).collect(),
        "clients" => {
            let producers = plan.schedule.producers.iter().map(|p| {
                let (start, interval, count) = (p.start, p.interval, p.count);
                let head = std::format!("{} {start} {interval:?} {count}", p.name);
                std::format!("{head} {}", changed(&p.config))
            });
            let consumers = plan.schedule.consumers.iter();
            let consumers =
                consumers.map(|c| std::format!("{} {} {}", c.name, c.start, changed(&c.config)));
            producers.chain(consumers).collect()
        }
        _ => schedule_lines(&plan.schedule),
    }
}

/// What a schedule says beside its actions and clients; of settings only what is not the default.
fn schedule_lines(schedule: &Schedule) -> Vec<String> {
    let mut lines = vec![
        std::format!("seed {} end {}", schedule.seed, schedule.end),
        std::format!("features {}", changed(&schedule.features)),
        std::format!("controller {} {}", schedule.controller, changed(&schedule.controller_config)),
    ];
    for broker in &schedule.brokers {
        lines.push(std::format!("broker {} {}", broker.id, changed(&broker.config)));
    }
    lines.extend(schedule.topics.iter().map(|topic| std::format!("{topic:?}")));
    let (links, racks, omitted) = Default::default();
    let environment = Environment { links, racks, omitted, ..schedule.environment.clone() };
    lines.push(std::format!("environment {}", changed(&environment)));
    lines.extend(schedule.environment.links.iter().map(|link| std::format!("{link:?}")));
    lines
}

/// The fields that differ from the default, in braces.
fn changed<T: Default + std::fmt::Debug>(value: &T) -> String {
    let fields = |value: &T| {
        let text = std::format!("{value:?}");
        let inner = text.split_once(" { ").and_then(|(_, rest)| rest.strip_suffix(" }"));
        inner.expect("a struct with named fields").to_owned()
    };
    let (value, default) = (fields(value), fields(&T::default()));
    let pairs = value.split(", ").zip(default.split(", "));
    let changed: Vec<&str> = pairs.filter(|(a, b)| a != b).map(|(a, _)| a).collect();
    std::format!("{{ {} }}", changed.join(", ")).replace("{  }", "{}")
}

/// The text without its `|`, and where that stood.
fn at_cursor(input: &str) -> (String, usize) {
    let offset = input.find('|').expect("a cursor");
    (input.replacen('|', "", 1), offset)
}

/// The first word of each statement has a text, and so has each setting that is simulated. What the
/// editor offers at any word is about that word.
#[test]
fn every_word_can_be_hovered() {
    for preset in presets::all() {
        let bytes = preset.script().as_bytes();
        let begins = |at: &usize| {
            bytes[*at].is_ascii_alphanumeric() && !bytes[at - 1].is_ascii_alphanumeric()
        };
        for offset in (1..bytes.len()).filter(begins) {
            for (lang, _) in Lang::ALL {
                let (before, rest) = preset.script().split_at(offset);
                let line = before.rsplit('\n').next().unwrap_or_default();
                let is_key = rest.split_once('=').is_some_and(|(key, _)| keys::find(key).is_some());
                let is_setting = is_key && line.ends_with(' ') && !line.contains(['#', '"']);
                let place = format!("{}: {line}|", preset.id);
                match hover(preset.script(), offset, lang) {
                    Some(it) => {
                        assert!(it.range.contains(&offset) && !it.text.is_empty(), "{place}")
                    }
                    None => assert!(!line.is_empty() && !is_setting, "{place}"),
                }
                let offered = complete(preset.script(), offset, lang);
                assert!(offered.iter().all(|it| it.range.end == offset), "{place}");
            }
        }
    }
}
