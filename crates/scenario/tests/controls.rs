//! What the controls of the page make of the worked examples: scripts that run and say what was
//! chosen, with every word of the reader's own.

use highwater_scenario::edit::{Change, Control, Refusal, Source, replace};
use highwater_scenario::{Compiled, compile, presets};

fn source<'a>(text: &'a str, compiled: &'a Compiled) -> Source<'a> {
    let plan = compiled.plan.as_ref().expect("the script can be run");
    Source { text, script: &compiled.script, plan }
}

/// Every topic, producer or the cluster that a control can be about.
fn subjects(source: &Source, control: Control) -> Vec<String> {
    let schedule = &source.plan.schedule;
    match control {
        Control::Brokers | Control::SessionTimeout | Control::ReplicaLag => vec![String::new()],
        Control::Replicas | Control::Partitions | Control::MinInsyncReplicas => {
            schedule.topic_specs().map(|topic| topic.name.clone()).collect()
        }
        _ => schedule.producers.iter().map(|producer| producer.name.clone()).collect(),
    }
}

fn values(control: Control) -> &'static [&'static str] {
    match control {
        Control::Acks => &["0", "1", "all"],
        Control::Rate => &["0", "0.5", "20"],
        Control::SessionTimeout | Control::ReplicaLag | Control::RequestTimeout => &["0.7", "12"],
        _ => &["1", "2", "3", "6", "14"],
    }
}

/// Comments stay, but for those of lines that are named as removed.
fn comments_stay(text: &str, new: &str, change: &Change) {
    for line in text.lines().filter(|line| !change.removed.contains(&line.trim().to_owned())) {
        let comment = line.find('#').map_or("", |at| &line[at..]);
        assert!(new.contains(comment), "{comment} is gone from\n{new}");
    }
}

/// Whether the value was written: then the new text is read again, and says so.
fn writes(source: &Source, control: Control, of: &str, value: &str) -> bool {
    match source.set(control, of, value) {
        Ok(mut change) => {
            let new = replace(source.text, &mut change.replacements);
            let again = compile(&new);
            let now = self::source(&new, &again).value(control, of);
            let wanted = Some(value).filter(|value| control != Control::Rate || *value != "0");
            assert_eq!(now.as_deref(), wanted, "{control:?} of {of} in\n{new}");
            comments_stay(source.text, &new, &change);
            true
        }
        Err(Refusal::Error(line, _)) => {
            assert!((1..=source.text.lines().count()).contains(&(line as usize)));
            false
        }
        Err(Refusal::Count(1, max)) => {
            assert!(value.parse::<u64>().is_ok_and(|value| value > max), "{control:?}={value}");
            true
        }
        Err(refusal) => {
            assert!(matches!(refusal, Refusal::Missing(_)), "{control:?}={value}: {refusal:?}");
            false
        }
    }
}

// Goal: a control writes what it says, or nothing. Method: each value of each control over every
// example.
#[test]
fn every_control_writes_what_was_chosen() {
    let (mut written, mut refused) = (0, 0);
    for preset in presets::all() {
        let compiled = compile(preset.script());
        let source = source(preset.script(), &compiled);
        for (control, _) in Control::ALL.iter().copied() {
            for of in subjects(&source, control) {
                let answers = values(control).iter().map(|v| writes(&source, control, &of, v));
                let (yes, no): (Vec<bool>, Vec<bool>) = answers.partition(|written| *written);
                written += yes.len();
                refused += no.len();
            }
        }
    }
    assert!(written > 1_000 && refused < written / 10, "{written} written, {refused} refused");
}
