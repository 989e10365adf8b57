//! Whatever happens in a run is explained, and what is said is so.

use crate::common::diagnosed;
use highwater_explain::Diagnosed;
use highwater_explain::why::{Because, FaultKind, What};
use highwater_protocol::Event;
use highwater_scenario::presets;
use highwater_sim::ledger::harms::{Kind, Owner};
use highwater_sim::schedule::{ACTIVE_CONTROLLER, ClientVerb};
use highwater_sim::{Action, TraceEvent};
use std::fs;

fn runs() -> Vec<(String, Diagnosed)> {
    let here = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/scenarios");
    let files = fs::read_dir(here).expect("the folder of scenarios");
    let mut texts: Vec<(String, String)> = files
        .map(|file| file.expect("a file").path())
        .map(|path| (path.display().to_string(), fs::read_to_string(&path).expect("a script")))
        .collect();
    let examples = presets::all().iter();
    texts.extend(examples.map(|preset| (preset.id.to_owned(), preset.script().to_owned())));
    texts.into_iter().map(|(name, text)| (name, diagnosed(&text))).collect()
}

/// Every change of a leader or an ISR, every truncation and every lost record is a subject, and
/// each subject has reasons.
#[test]
fn everything_is_explained() {
    for (name, analysis) in runs() {
        let (run, why) = (&analysis.run, analysis.why());
        for subject in why.subjects() {
            assert!(!why.explain(subject).reasons.is_empty(), "{name}: {subject:?}");
        }
        let is_told = |fact| why.subjects().iter().any(|subject| subject.fact == Some(fact));
        for history in &run.history().partitions {
            for pair in history.changes.windows(2) {
                let (before, after) = (&pair[0].2.registration, &pair[1].2.registration);
                let mut isrs = [before.isr.clone(), after.isr.clone()];
                isrs.iter_mut().for_each(|isr| isr.sort_unstable());
                if before.leader != after.leader || isrs[0] != isrs[1] {
                    assert!(is_told(pair[1].1), "{name}: {:?}", pair[1]);
                }
            }
        }
        for (id, fact) in &run.trace().facts {
            if matches!(fact.event, TraceEvent::Node(Event::Truncated { removed: 1.., .. })) {
                assert!(is_told(*id), "{name}: {fact:?}");
            }
        }
        let output: u64 = why.subjects().iter().map(lost).sum();
        let outcome = run.outcome();
        let lost: u64 = outcome.producers.iter().map(|producer| producer.lost).sum();
        assert_eq!(output, lost, "{name}");
    }
}

fn lost(subject: &highwater_explain::why::Subject) -> u64 {
    subject.what.harm().filter(|harmed| harmed.kind == Kind::Lost).map_or(0, |harmed| harmed.amount)
}

/// A fault that is named is in the script, and had begun; times stand in order of cause.
#[test]
fn faults_and_times_are_real() {
    for (name, analysis) in runs() {
        let (run, why) = (&analysis.run, analysis.why());
        for subject in why.subjects() {
            let over = subject.until.unwrap_or(subject.time);
            for reason in why.explain(subject).reasons {
                if let Some(fact) = reason.fact {
                    let output = run.fact(fact).expect("it is a fact of the run");
                    let recovered = matches!(reason.because, Because::Recovered(_));
                    assert!(recovered || reason.time == Some(output.time), "{name}: {reason:?}");
                }
                let Because::Fault(fault) = reason.because else { continue };
                let timed = &run.schedule().actions[fault.action as usize];
                // A rolling restart comes to most of its brokers later.
                let later = matches!(timed.action, Action::Restart { .. });
                let fits = timed.at == fault.time || later && timed.at < fault.time;
                assert!(fits, "{name}: {fault:?}");
                if subject.what.harm().is_none_or(|harmed| {
                    harmed.kind == Kind::AtRisk
                        || harmed.kind.owner() != Owner::Producer && !harmed.kind.is_of_output()
                }) {
                    assert!(fault.time <= over, "{name}: {subject:?} {fault:?}");
                }
                if let FaultKind::Crashed(node) = fault.kind {
                    let of_client = matches!(timed.action, Action::Client(_, ClientVerb::Crash));
                    let is_its =
                        [node, ACTIVE_CONTROLLER].map(Action::Crash).contains(&timed.action);
                    assert!(of_client || is_its, "{name}");
                }
            }
        }
    }
}

/// The high watermark isn't stuck before the first reason that is given.
#[test]
fn no_effect_begins_before_its_cause() {
    let mut stuck = 0;
    for (name, analysis) in runs() {
        let (run, why) = (&analysis.run, analysis.why());
        let held = |what: &What| matches!(what, What::HighWatermarkHeld { .. });
        for subject in why.subjects().iter().filter(|subject| held(&subject.what)) {
            let began = why.explain(subject).faults().map(|fault| fault.time).min();
            assert!(
                began.is_none_or(|began| began <= subject.time),
                "{name}: {subject:?} {began:?}"
            );
            let recorded = &run.history().partitions[usize::from(subject.partition.unwrap().0)];
            let What::HighWatermarkHeld { high_watermark, .. } = subject.what else { continue };
            let shown = recorded.high_watermark.at(subject.time);
            assert_eq!(shown, Some(high_watermark), "{name}: the picture shows {subject:?}");
            stuck += 1;
        }
    }
    assert!(stuck > 20, "{stuck}");
}
