//! The findings for the cases in `tests/drills`, and what must hold for those of every case.

use crate::cases::{self, Case};
use crate::{Files, inputs};
use highwater_import::drill::{DrillActivity, DrillCause, DrillChange, DrillFinding, DrillReport};
use highwater_import::drill::{Options, drill};
use highwater_import::read;
use highwater_protocol::{ErrorCode, Event};
use highwater_protocol::{Micros, Time};
use highwater_scenario::{Lang, compile, generation};
use highwater_sim::{Action, Run, TraceEvent};
use std::collections::BTreeMap;

fn report_for(files: &Files, kafka: Option<&str>, lang: Lang) -> DrillReport {
    let (inputs, kafka) =
        (inputs(files), kafka.map(|it| generation::find(it).expect("it is modelled")));
    drill(&read(&inputs, kafka), &inputs, &Options { lang, ..Options::default() })
        .expect("none is named")
}

fn report(files: &Files) -> DrillReport {
    report_for(files, None, Lang::En)
}

fn every_case() -> impl Iterator<Item = Case> {
    cases::all().into_iter().chain(cases::in_folder("drills"))
}

#[test]
fn cases_have_their_findings() {
    let changes = |changes: &[DrillChange]| -> String {
        let line =
            |it: &DrillChange| format!("  > {} {}", it.message, it.text.as_deref().unwrap_or(""));
        changes.iter().map(|change| line(change).trim_end().to_owned() + "\n").collect()
    };
    cases::check_output("drills", |files| {
        let report = report(files);
        let mut text = format!("{}\n", report.headline);
        for finding in &report.findings {
            text += &format!("* {}\n  {}\n", finding.title, finding.details.join("\n  "));
            text += &changes(&finding.changes);
        }
        for remark in &report.remarks {
            text += &format!("- {}\n{}", remark.message, changes(&remark.changes));
        }
        text + &report.restart.sentences.iter().map(|it| format!("{it}\n")).collect::<String>()
    });
}

#[test]
fn what_the_files_leave_open_about_groups_is_said_once() {
    let server = "process.roles=broker,controller\nnode.id=1\ncontroller.quorum.voters=1@a:1,2@b:1";
    let consumer = "group.id=audit\nauto.offset.reset=earliest";
    let files = [("server.properties", server), ("consumer.properties", consumer)];
    let report = report(&files.map(|(name, text)| (name.to_owned(), text.to_owned())).to_vec());
    assert!(!report.trials[0].goes_on.contains(&DrillActivity::Groups));
    for words in ["can't start with fewer brokers", "reads all retained records again"] {
        assert!(report.not_judged.iter().any(|it| it.contains(words)), "{report:#?}");
    }
    assert!(matches!(&report.warnings[..], [only] if only.contains("a part of a cluster")));
    assert!(report.setup.contains("(assumed)"));
}

/// Whether the script does what its finding says.
fn shows(finding: &DrillFinding, script: &str) -> bool {
    let compiled = compile(script);
    let schedule =
        compiled.plan.unwrap_or_else(|| panic!("{script}{:?}", compiled.diagnostics)).schedule;
    let restart = schedule.actions.iter().find(|timed| matches!(timed.action, Action::Start(_)));
    let until = restart.map_or(schedule.end, |timed| timed.at);
    let mut run = Run::new(schedule);
    let mut progress = |time: Time| {
        run.advance_to(time, u32::MAX);
        let outcome = run.outcome();
        outcome.groups.first().map_or(outcome.producers[0].acknowledged, |group| group.processed)
    };
    let stops = progress(Time(until.0 - Micros::from_secs(5).0)) == progress(until);
    run.finish();
    let error = ErrorCode::InvalidReplicaAssignment;
    let refusal = TraceEvent::Node(Event::AdminAnswered { error });
    let is_refused = run.trace().facts.iter().any(|(_, fact)| fact.event == refusal);
    match finding.cause {
        // With ZooKeeper it is refused.
        DrillCause::StuckPlan => {
            run.partitions().any(|it| !it.adding_replicas.is_empty()) || is_refused
        }
        _ if finding.loses => run.outcome().producers[0].lost > 0,
        _ => stops,
    }
}

#[test]
fn each_script_shows_its_finding() {
    let mut by_statements = BTreeMap::new();
    for Case { files, .. } in every_case() {
        let reports = [None, Some("0.8.1"), Some("3.6")].map(|it| report_for(&files, it, Lang::En));
        for finding in reports.into_iter().flat_map(|report| report.findings) {
            assert_eq!(finding.script.is_none(), finding.cause == DrillCause::TooFewBrokers);
            let Some(script) = finding.script.clone() else { continue };
            let statements: String = script.lines().filter_map(|it| it.split('#').next()).collect();
            by_statements.insert(statements.replace(' ', ""), (finding, script));
        }
    }
    assert!(by_statements.len() > 50, "{}", by_statements.len());
    let wrong = by_statements.values().filter(|(finding, script)| !shows(finding, script));
    let wrong: Vec<&str> = wrong.map(|(_, script)| &**script).collect();
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

/// Writes a change's text over its key and value in each of its lines.
fn apply(change: &DrillChange, files: &mut Files) -> Option<()> {
    let (new, name) = (change.text.as_ref()?, change.file.as_ref()?);
    let (_, text) = files.iter_mut().find(|(own, _)| own == name)?;
    let mut lines: Vec<String> = text.lines().map(str::to_owned).collect();
    let key = new.rsplit_once(['=', ':', ' '])?.0.trim_end_matches(':');
    for number in &change.lines {
        let line = &mut lines[*number as usize - 1];
        let start = line.find(key)?;
        let between = start + key.len() + line[start + key.len()..].find(['=', ':', ' '])?;
        let value = between + line[between..].find(|c: char| c.is_alphanumeric() || c == '$')?;
        let ends: &[char] = if new.contains('[') { &[' '] } else { &[' ', ',', '"'] };
        let end = line[value..].find(ends).map_or(line.len(), |at| value + at);
        line.replace_range(start..end, new);
    }
    *text = lines.join("\n");
    (!change.lines.is_empty()).then_some(())
}

#[test]
fn changing_the_named_lines_ends_the_finding() {
    let mut changed = 0;
    for Case { title, files } in every_case() {
        let is_setting = |it: &DrillFinding| {
            ![DrillCause::NoMajority, DrillCause::OnlyBroker].contains(&it.cause)
        };
        for finding in report(&files).findings.into_iter().filter(is_setting) {
            let mut files = files.clone();
            let mut edits =
                finding.changes.iter().filter(|change| change.text.is_some()).peekable();
            if edits.peek().is_some() && edits.all(|change| apply(change, &mut files).is_some()) {
                let is_same = |it: &DrillFinding| {
                    (it.cause, it.when, &it.topics)
                        == (finding.cause, finding.when, &finding.topics)
                };
                assert!(!report(&files).findings.iter().any(is_same), "{title}: {finding:#?}");
                changed += 1;
            }
        }
    }
    assert!(changed >= 10, "{changed}");
}

#[test]
fn scripts_and_changes_keep_secrets_in_each_language() {
    for (Case { title, files }, (lang, _)) in every_case().zip(Lang::ALL.into_iter().cycle()) {
        for finding in report_for(&files, None, lang).findings {
            let texts = finding.changes.iter().filter_map(|change| change.text.as_ref());
            assert!(texts.chain(&finding.script).all(|text| !text.contains("secret")), "{title}");
        }
    }
}
