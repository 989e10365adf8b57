//! The recorded incidents: whole, without one node, and with one clock off.

use crate::truth::{self, found};
use crate::{Files, cases, entries, files, folder, read, report, text};
use expect_test::expect_file;
use highwater_chart::{Options, Theme, svg};
use highwater_incident::{Bound, Incident, IncidentReport};
use highwater_scenario::{compile, expect};
use highwater_sim::Run;
use highwater_words::Lang;
use std::fmt::Write;

fn nodes(case: &str) -> Vec<u32> {
    let names = entries(&folder(case));
    names.iter().filter_map(|name| name.strip_prefix("kafka-")?.parse().ok()).collect()
}

fn millis(time: &str) -> i64 {
    let Some(Bound::At(time)) = Bound::parse(time) else { panic!("{time} is no time") };
    time
}

/// The files with one node's clock some seconds ahead. No case is near midnight.
fn skewed(files: &Files, node: u32, seconds: i64) -> Files {
    let line = |line: &str| match line.get(12..20).and_then(Bound::parse) {
        Some(Bound::TimeOfDay(time)) if line.starts_with('[') => {
            let at = time / 1_000 + seconds;
            let clock = format!("{:02}:{:02}:{:02}", at / 3_600, at / 60 % 60, at % 60);
            format!("{}{clock}{}\n", &line[..12], &line[20..])
        }
        _ => format!("{line}\n"),
    };
    let file = |(name, text): &(String, String)| match name.starts_with(&format!("kafka-{node}/")) {
        true => (name.clone(), text.lines().map(line).collect()),
        false => (name.clone(), text.clone()),
    };
    files.iter().map(file).collect()
}

fn without(files: &Files, part: &str) -> Files {
    files.iter().filter(|(name, _)| !name.contains(part)).cloned().collect()
}

/// Each real failure is found, as what it was and within 3 s, and there is no other.
fn check_faults(case: &str, report: &IncidentReport) {
    let truth = truth::json(case);
    let real = truth["faults"].as_array().expect("a list").iter().filter_map(|fault| {
        let kind = match fault["what"].as_str()? {
            "kill -9" => "crashed",
            "SIGSTOP" => "silent",
            "SIGTERM" => "stopping",
            _ => return None,
        };
        Some(((kind, fault["broker"].as_u64()? as u32), millis(fault["time"].as_str()?)))
    });
    let told = report
        .events
        .iter()
        .filter(|it| it.about.is_none() && (it.inferred || it.kind == "stopping"));
    let told = told.map(|it| ((&*it.kind, it.node.unwrap_or(0)), millis(&it.time)));
    let ((real, times), (told, estimates)): ((Vec<_>, Vec<_>), (Vec<_>, Vec<_>)) =
        (real.unzip(), told.unzip());
    assert_eq!(told, real, "{case}");
    let errors: Vec<i64> = times.iter().zip(estimates).map(|(time, it)| it - time).collect();
    assert!(errors.iter().all(|error| error.abs() <= 3_000), "{case}: {errors:?}");
}

#[test]
fn whole_logs_give_the_true_states_and_failures() {
    let mut told = String::new();
    for case in cases() {
        let report = report(&files(&case));
        let (found, all) = found(&case, "whole", &report);
        assert!(10 * found >= 9 * all, "{case}: {found} of {all}");
        assert!(report.nodes.iter().all(|node| node.has_logs && node.clock_skew_ms == 0), "{case}");
        check_faults(&case, &report);
        let patterns = report.patterns.iter().map(|pattern| &pattern.text);
        let lines: Vec<&str> =
            report.verdict.iter().chain(patterns).chain(&report.unknown).map(|it| &**it).collect();
        let _ = writeln!(told, "{case}: {found} of {all} states\n  {}", lines.join("\n  "));
    }
    expect_file!["../golden/verdicts.txt"].assert_eq(&told);
}

#[test]
fn nothing_is_invented_when_logs_are_missing() {
    let mut told = String::new();
    for case in cases() {
        let (files, mut counts) = (files(&case), Vec::new());
        for node in nodes(&case) {
            let report = report(&without(&files, &format!("kafka-{node}/")));
            counts.push(found(&case, &format!("without {node}"), &report).0);
            let missing = report.nodes.iter().filter(|it| !it.has_logs).map(|it| it.id);
            assert_eq!(missing.collect::<Vec<_>>(), [node], "{case}");
            assert!(report.nodes.iter().all(|it| it.clock_skew_ms == 0), "{case} without {node}");
        }
        let [server, changes] = [["/state-", "/controller"], ["/server.log", "/controller"]]
            .map(|parts| without(&without(&files, parts[0]), parts[1]))
            .map(|files| found(&case, "one kind of file", &report(&files)).0);
        for file in &files {
            let alone = read(std::slice::from_ref(file));
            alone.map(|incident| found(&case, &file.0, &incident.report(Lang::En)));
        }
        let _ = writeln!(
            told,
            "{case}: without a node {counts:?}, server.log {server}, state-change.log {changes}"
        );
    }
    expect_file!["../golden/missing.txt"].assert_eq(&told);
}

#[test]
fn the_fetchers_in_server_log_show_the_leaders() {
    let files = without(&without(&files("combined-kill-then-pause"), "/state-"), "/controller");
    let events = report(&files).events;
    let leaders =
        events.iter().filter_map(|it| it.text.strip_prefix("orders/2: leader ")?.get(..1));
    assert_eq!(leaders.collect::<Vec<_>>(), ["1", "2", "1"]);
}

#[test]
fn a_clock_that_is_off_is_reported_and_changes_no_state() {
    for case in cases() {
        let files = files(&case);
        let expected = truth::reported(&report(&files));
        for (node, seconds) in nodes(&case).into_iter().zip([5, -5].into_iter().cycle()) {
            let report = report(&skewed(&files, node, seconds));
            assert_eq!(truth::reported(&report), expected, "{case}, {node}");
            for it in &report.nodes {
                let skew = if it.id == node { seconds * 1_000 } else { 0 };
                assert!((it.clock_skew_ms - skew).abs() < 1_000, "{case}, {node}: {it:?}");
            }
        }
    }
}

#[test]
fn the_metadata_log_alone_gives_every_state() {
    for case in ["all-replicas-crash", "restart-and-lag"] {
        let dump = ("dump".to_owned(), text(&folder(case).join("metadata.txt.gz")));
        assert_eq!(truth::reported(&report(&[dump.clone(), dump.clone()])), truth::states(case));
        let both = [files(case), vec![dump]].concat();
        assert_eq!(truth::reported(&report(&both)), truth::states(case));
    }
}

#[test]
fn a_fencing_that_was_never_committed_is_no_event() {
    let all = files("combined-kill-then-pause");
    assert!(all.iter().any(|(_, text)| text.contains("Fencing broker 3")));
    for files in [without(&all, "kafka-1/"), without(&all, "kafka-3/"), all] {
        let events = report(&files).events.into_iter().filter(|event| event.kind == "fenced");
        assert_eq!(events.map(|event| event.node).collect::<Vec<_>>(), [Some(1), Some(2)]);
    }
}

#[test]
fn replays_reproduce_the_changes_that_they_say() {
    let (mut told, mut exact) = (String::new(), 0);
    for case in cases() {
        let replay = read(&files(&case)).and_then(|it| it.replay(Lang::En)).expect("a replay");
        let plan = compile(&replay.script).plan.expect("it has no errors");
        let mut run = Run::new(plan.schedule);
        run.finish();
        let checked = expect::check(&plan.expectations, &run);
        let held = checked.chunks(2).filter(|pair| pair.iter().all(|it| it.holds)).count();
        assert!(held >= replay.reproduced && checked.len() == 2 * replay.observed, "{case}");
        assert_eq!(replay.reproduced, replay.observed, "{case}");
        exact += usize::from(replay.extra == 0);
        let _ = writeln!(told, "{case}: {}", replay.summary);
    }
    expect_file!["../golden/replays.txt"].assert_eq(&told);
    assert!(exact >= 6, "{told}");
}

#[test]
fn pictures_have_clock_times_and_show_gaps() {
    let draw = |files: &Files, partition| {
        let picture =
            read(files).and_then(|it| it.charts().picture(partition, &Options::default()));
        svg::render(&picture.expect("it has partitions"), Theme::Light)
    };
    for case in cases() {
        assert!(draw(&files(&case), None).contains(">In-sync replicas<"), "{case}");
    }
    let files = files("combined-kill-then-pause");
    let whole = draw(&files, Some("orders/2"));
    for text in
        [">23:38:00<", "broker 2 fell silent", "broker 1 crashed", "broker 2 truncates to 287"]
    {
        assert!(whole.contains(text), "{text}");
    }
    assert!(!whole.contains("unknown (") && !whole.contains("paused"));
    expect_file!["../../../../docs/images/incident.svg"].assert_eq(&whole);
    let alone = without(&without(&files, "kafka-2/"), "kafka-3/");
    assert!(draw(&alone, Some("orders/0")).contains("unknown ("));
}

#[test]
fn a_replay_has_the_release_and_only_settings_that_are_simulated() {
    for (case, line) in [("combined-kill-then-pause", "kafka 4.3 "), ("flapping-isr", "kafka 2.5")]
    {
        let script = read(&files(case)).and_then(|it| it.replay(Lang::En)).expect("one").script;
        assert!(script.contains(line) && !script.contains("transaction."), "{script}");
    }
}

#[test]
fn a_window_is_explained_by_the_lines_outside_it() {
    let files = files("combined-kill-then-pause");
    let part = |from, to| {
        let mut logs = crate::logs(&files);
        logs.limit(Bound::parse(from), Bound::parse(to));
        let incident = Incident::of(logs).expect("the logs have that time");
        assert!(incident.charts().picture(None, &Options::default()).is_some());
        let replay = incident.replay(Lang::En).expect("there are states");
        assert!(compile(&replay.script).plan.is_some(), "{}", replay.script);
        incident.report(Lang::En)
    };
    let outage = |report: &IncidentReport| -> u64 {
        report.partitions.iter().map(|it| it.no_working_leader_us).sum()
    };
    let whole = report(&files);
    for cut in ["23:37:52", "23:38:10", "23:38:22"] {
        let (before, after) = (part("", cut), part(cut, ""));
        let crash = |it: &IncidentReport| {
            let row = it.verdict.iter().find(|it| it.contains("crashed")).expect("it is told");
            row.split(". ").next().map(str::to_owned)
        };
        assert_eq!(crash(&before), crash(&whole), "{cut}");
        assert_eq!(outage(&before) + outage(&after), outage(&whole), "{cut}");
    }
}

#[test]
fn an_outage_with_a_missing_change_is_told_by_its_stretch() {
    let mut all = files("lost-majority");
    for (_, text) in &mut all {
        let is_skipped = |line: &str| {
            ["version updated to 1 ", "partition epoch 1", "partitionEpoch=1"]
                .iter()
                .any(|it| line.contains(it))
        };
        *text = text.split_inclusive('\n').filter(|it| !is_skipped(it)).collect();
    }
    let verdict = report(&all).verdict;
    assert!(verdict[0].contains("show no working leader of orders/1 for 21."), "{verdict:#?}");
}

#[test]
fn a_crash_before_a_window_is_told_while_its_node_is_down() {
    let mut logs = crate::logs(&files("combined-kill-then-pause"));
    logs.limit(Bound::parse("23:38:00"), None);
    let verdict = Incident::of(logs).expect("it has that time").report(Lang::En).verdict;
    assert!(verdict.iter().any(|it| it.contains("broker 1 crashed")), "{verdict:#?}");
}

#[test]
fn a_crash_that_nobody_else_saw_has_a_range_of_times() {
    let alone = without(&without(&files("combined-kill-then-pause"), "kafka-2/"), "kafka-3/");
    let verdict = report(&alone).verdict.join(" ");
    assert!(verdict.contains("Between its last line at 23:37:4"), "{verdict}");
}
