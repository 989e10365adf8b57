//! The cases in `tests/cases`: `=== TITLE`, then each `--- file NAME`, then `--- output`.

use crate::{Files, inputs, output, plan_of, setup_of};
use highwater_import::{Failure, Origin, Place, is_script, read, script};
use highwater_scenario::{Lang, generation, presets};
use std::fs;
use std::path::{Path, PathBuf};

pub(crate) struct Case {
    pub title: String,
    pub files: Files,
}

fn paths(folder: &str) -> Vec<PathBuf> {
    let folder = fs::read_dir(Path::new(env!("CARGO_MANIFEST_DIR")).join("tests").join(folder));
    let entries = folder.expect("the cases are there");
    let mut paths: Vec<PathBuf> =
        entries.map(|entry| entry.expect("it is listed").path()).collect();
    paths.sort();
    paths
}

fn cases_in(path: &Path) -> Vec<Case> {
    let text = fs::read_to_string(path).expect("it is text");
    let case = |text: &str| {
        let text = text.split("--- output\n").next().unwrap_or_default();
        let mut parts = text.split("--- file ");
        let title = parts.next().unwrap_or_default().trim().to_owned();
        let files = parts.filter_map(|file| file.split_once('\n'));
        Case { title, files: files.map(|(name, text)| (name.into(), text.into())).collect() }
    };
    text.split("=== ").skip(1).map(case).collect()
}

pub(crate) fn in_file(name: &str) -> Vec<Case> {
    cases_in(&Path::new(env!("CARGO_MANIFEST_DIR")).join("tests").join(name))
}

pub(crate) fn in_folder(folder: &str) -> Vec<Case> {
    paths(folder).iter().flat_map(|path| cases_in(path)).collect()
}

pub(crate) fn all() -> Vec<Case> {
    let cases = in_folder("cases");
    assert!(cases.len() > 30);
    cases
}

/// Compares the output of each case in a folder with what `output` makes of its files.
pub(crate) fn check_output(folder: &str, output: impl Fn(&Files) -> String) {
    for path in paths(folder) {
        let written = |Case { title, files }: Case| {
            let inputs: String =
                files.iter().map(|(name, it)| format!("--- file {name}\n{it}")).collect();
            format!("=== {title}\n{inputs}--- output\n{}", output(&files))
        };
        let text: Vec<String> = cases_in(&path).into_iter().map(written).collect();
        expect_test::expect_file![path].assert_eq(&text.join("\n"));
    }
}

#[test]
fn cases_have_their_output() {
    check_output("cases", |files| output(&setup_of(files), Lang::En));
}

#[test]
fn scripts_run_to_their_end_and_records_are_acknowledged() {
    for Case { title, files } in all() {
        let plan = plan_of(&setup_of(&files));
        let end = plan.schedule.end;
        let mut run = highwater_sim::Run::new(plan.schedule);
        run.finish();
        assert_eq!(run.now(), end, "{title}");
        assert!(run.outcome().producers[0].acknowledged > 0, "{title}");
    }
}

#[test]
fn scripts_compile_for_any_release() {
    for Case { files, .. } in all() {
        let inputs = inputs(&files);
        for release in ["0.8.0", "0.10.2", "2.0", "2.8", "3.0", "3.9", "4.0"] {
            plan_of(&read(&inputs, Some(generation::find(release).expect("it is modelled"))));
        }
    }
}

#[test]
fn every_statement_says_where_it_comes_from_in_each_language() {
    let statements = |text: &str| -> Vec<String> {
        let lines = text.lines().filter(|line| !line.is_empty() && !line.starts_with('#'));
        let parts = lines.map(|line| line.split_once(" # ").unwrap_or_else(|| panic!("{line}")));
        parts.map(|(statement, _)| statement.trim().to_owned()).collect()
    };
    for Case { files, .. } in all() {
        let setup = setup_of(&files);
        let [english, others @ ..] =
            Lang::ALL.map(|(lang, _)| script(&setup, Failure::Example, lang).text);
        for other in others {
            assert_ne!(other, english);
            assert_eq!(statements(&other), statements(&english));
        }
    }
}

#[test]
fn a_setting_knows_its_line_and_its_name_in_the_file() {
    let mut checked = 0;
    for Case { title, files } in all() {
        let setup = setup_of(&files);
        let all = setup.nodes.iter().map(|node| &node.settings).chain([&setup.cluster]);
        for setting in all.flat_map(|settings| settings.iter()) {
            let Origin::File(Place { file, line }) = setting.origin else { continue };
            let nth = |line: u32| files[file].1.lines().nth(line as usize - 1).unwrap_or_default();
            // Kubernetes has a variable's name in the line above its value.
            let line = nth(if nth(line).trim().starts_with("value:") { line - 1 } else { line });
            let name = setting.written.as_deref().unwrap_or(setting.name);
            let last_word = name.rsplit('.').next().unwrap_or(name);
            assert!(
                line.contains(last_word) || line.contains("ServerProperties"),
                "{title}: {name}: {line}"
            );
            checked += 1;
        }
    }
    assert!(checked > 30, "{checked}");
}

#[test]
fn scripts_are_told_from_other_files() {
    for Case { title, files } in all() {
        assert!(files.iter().all(|(_, text)| !is_script(text)), "{title}");
        assert!(is_script(&script(&setup_of(&files), Failure::None, Lang::En).text), "{title}");
    }
    assert!(presets::all().iter().all(|preset| is_script(&preset.script_in(Lang::En))));
    assert!(is_script("brokers 1..3\nmin.insync.replicas=2\nacks=all\n"));
}

#[test]
fn an_assumed_producer_has_acks_all_in_any_release() {
    let files = vec![("server.properties".into(), "broker.id=1\n".into())];
    for release in generation::known() {
        let setup = read(&inputs(&files), generation::find(&release).ok());
        assert!(output(&setup, Lang::En).contains("producer app acks=all "), "{release}");
    }
}

#[test]
fn a_single_broker_is_not_taken_for_a_count() {
    let compose = "services:\n  k:\n    image: confluentinc/cp-kafka:7.4.0\n    environment:\n";
    for more in ["NUM_PARTITIONS: 1", "NUM_PARTITIONS: 100", "DEFAULT_REPLICATION_FACTOR: 3"] {
        let file = format!("{compose}      KAFKA_BROKER_ID: 3\n      KAFKA_{more}\n");
        let text = script(&crate::one_file(&file), Failure::Example, Lang::En).text;
        assert!(text.contains("\nbroker 3 "), "{text}");
        let diagnostics = highwater_scenario::compile(&text).diagnostics;
        assert!(diagnostics.iter().all(|it| it.code() != "W0511"), "{text}");
    }
}
