//! What is known of Kafka from elsewhere: other people's tests (`outside/`), differences between
//! releases (`releases/`), and the fixes that `docs/reference/kafka-bugs-reports.md` proposes.

use highwater_protocol::{Micros, Time};
use highwater_scenario::{compile, eras, expect};
use highwater_sim::{Recording, Run};
use std::path::{Path, PathBuf};

fn path(name: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("tests").join(name)
}

fn read(name: &str) -> String {
    std::fs::read_to_string(path(name)).unwrap()
}

fn scripts(folder: &str) -> impl Iterator<Item = String> {
    let paths = path(folder).read_dir().unwrap().map(|entry| entry.unwrap().path());
    let scripts = paths.filter(|path| path.extension().is_some_and(|ending| ending == "hw"));
    scripts.map(|path| std::fs::read_to_string(path).unwrap())
}

/// A line for each expectation or guarantee that fails when `added` is put behind the script.
fn failures(script: &str, added: &str) -> String {
    let compiled = compile(&format!("{script}\n{added}\n"));
    let plan = compiled.plan.unwrap_or_else(|| panic!("{script}{:?}", compiled.diagnostics));
    assert!(!plan.expectations.is_empty(), "{script}");
    let mut run = Run::checking(plan.schedule, Recording::History);
    run.finish();
    let failed = expect::check(&plan.expectations, &run).into_iter().filter(|it| !it.holds);
    let failed = failed.map(|it| format!("{}: {}", it.text, it.observed));
    let failed = failed.chain(run.violations().iter().map(|it| format!("{it:?}")));
    let title = script.lines().next().unwrap();
    failed.map(|what| format!("{title} {added:?}: {what}\n")).collect()
}

fn codes(script: &str) -> Vec<&'static str> {
    compile(script).diagnostics.iter().map(|it| it.code()).collect()
}

#[test]
fn other_peoples_tests_pass() {
    let mut problems = String::new();
    for script in scripts("outside") {
        problems.extend((1..=4).map(|seed| failures(&script, &format!("seed {seed}"))));
    }
    assert!(problems.is_empty(), "\n{problems}");
    assert_eq!(codes(&read("refused/unclean-invalid.hw")), ["E0403"]);
}

#[test]
fn logs_have_the_epochs_of_their_sources() {
    for row in read("outside/epochs.txt").lines().filter(|line| !line.starts_with('#')) {
        let columns: Vec<&str> = row.split(" | ").collect();
        let plan = compile(&read(&format!("outside/{}.hw", columns[0]))).plan.unwrap();
        let mut run = Run::new(plan.schedule);
        run.advance_to(Time::ZERO + Micros::from_secs(columns[1].parse().unwrap()), u32::MAX);
        for (broker, expected) in run.view().brokers.iter().zip(&columns[2..]) {
            let log = &broker.replicas[0];
            let epochs = log.epochs.iter().map(|(epoch, start)| format!("{epoch}@{start} "));
            let found = epochs.collect::<String>() + &log.log_end_offset.to_string();
            assert_eq!(found, *expected, "{row}");
        }
    }
}

/// Each script runs as the release that its lines name, and as the one before.
#[test]
fn releases_differ_where_kafkas_do() {
    let mut problems = String::new();
    for script in scripts("releases") {
        let releases = eras::releases(&compile(&script).script);
        assert_eq!(releases.len(), 2, "{script}");
        problems.extend(releases.iter().map(|name| failures(&script, &format!("kafka {name}"))));
    }
    assert!(problems.is_empty(), "\n{problems}");
}

/// R2.44
#[test]
fn many_requests_in_flight_turn_idempotence_off_before_4_0() {
    let script = read("refused/many-in-flight.hw");
    let with = |kafka, more| format!("kafka {kafka}\n{} {more}", script.trim_end());
    assert_eq!(codes(&with("4.0", "")), ["E0501"]);
    assert_eq!(codes(&with("3.9", "enable.idempotence=true")), ["E0501"]);
    assert_eq!(codes(&with("3.9", "acks=1")), [""; 0]);
    for script in [with("3.0", ""), with("3.9", "")] {
        assert_eq!(codes(&script), ["W0515"]);
        assert!(!compile(&script).plan.unwrap().schedule.producers[0].config.enable_idempotence);
    }
}

#[test]
fn a_script_without_a_version_stays_at_4_3() {
    let script = "topic t\nproducer p rate=1/s client.rack=a since kafka 4.4\n";
    let plan = compile(script).plan.unwrap();
    assert_eq!((plan.generation.version(), plan.schedule.producers.len()), ((4, 3, 0), 0));
    assert_eq!(codes(&format!("kafka 4.4\n{script}")), ["W0407"]);
}

/// Each fix prevents its own loss, and the two other fixes don't.
#[test]
fn the_proposed_fixes_prevent_the_losses() {
    let page = read("../../../docs/kafka-bugs.md");
    let shown = |name| page.split("```").find_map(|block| block.strip_prefix(name)).unwrap().trim();
    let by_answer = read("losses/raised-minimum-by-answer.hw");
    let losses = [
        ("known-metadata-keep-proposal", shown("hw late-metadata.hw")),
        ("leader-learns-minimum-first", shown("hw raised-minimum.hw")),
        ("leader-learns-minimum-first", &by_answer),
        ("elr-drops-removed-replicas", shown("hw removed-replica.hw")),
    ];
    let safe = "expect records lost = 0\nexpect records at risk = 0\n\
        expect records acknowledged > 0\nexpect leader of orders/0 != none";
    for (fix, script) in losses {
        let others = losses.iter().filter(|(other, _)| *other != fix);
        let others: Vec<_> = others.map(|(other, _)| format!("feature {other}=on")).collect();
        assert_eq!(failures(script, &others.join("\n")), "");
        let steps = script.split("\nexpect").next().unwrap();
        for seed in 1..=20 {
            assert_eq!(failures(steps, &format!("seed {seed}\nfeature {fix}=on\n{safe}")), "");
        }
    }
}
