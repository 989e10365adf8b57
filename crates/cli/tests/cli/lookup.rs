//! Each example of the catalogue of errors shows its error.

use highwater_lookup::Demonstration;
use highwater_protocol::{ErrorCode, Time};
use highwater_scenario::Plan;
use highwater_sim::{Run, TraceEvent};
use std::collections::BTreeMap;

/// Whether a value, as Rust prints it, holds the error of this name.
fn holds(printed: &str, name: &str) -> bool {
    let code = ErrorCode::ALL.iter().find(|code| code.name() == name).expect("the model has it");
    let variant = format!("{code:?}");
    printed.split(|c: char| !c.is_alphanumeric()).any(|word| word == variant)
}

fn has_event(run: &Run, name: Option<&str>, error: Option<&str>, at_broker: bool) -> bool {
    run.facts_between(Time(0), run.now()).iter().any(|(_, fact)| {
        let TraceEvent::Node(event) = fact.event else { return false };
        name.is_none_or(|name| event.name() == name)
            && error.is_none_or(|error| holds(&format!("{event:?}"), error))
            && (!at_broker || run.history().brokers.iter().any(|it| it.broker == fact.node))
    })
}

fn rises(plan: &Plan, run: &Run, name: &str) -> bool {
    let timelines = highwater_series::metrics::all(plan, run);
    let mut named = timelines.iter().filter(|it| it.metric.mbean().contains(&format!("={name}")));
    named.any(|timeline| timeline.first_change().is_some() && timeline.values.highest() > 0)
}

/// `catalogue/README.md` has the forms of `shows`.
fn is_shown(example: Demonstration, plan: &Plan, run: &Run) -> bool {
    let is_error = |word: &str| word.starts_with(|c: char| c.is_ascii_uppercase());
    match example.shows.split(' ').collect::<Vec<_>>()[..] {
        ["expectations"] => !plan.expectations.is_empty(),
        ["metric", name, ">", "0"] => rises(plan, run, name),
        ["response", error] => {
            let mail = run.mail_between(Time(0), run.now());
            mail.iter().any(|mail| holds(&format!("{:?}", mail.envelope), error))
        }
        [event, "at", "broker"] => has_event(run, Some(event), None, true),
        [error] if is_error(error) => has_event(run, None, Some(error), false),
        [event] => has_event(run, Some(event), None, false),
        [event, error] => has_event(run, Some(event), Some(error), false),
        _ => panic!("`{}` has no known form", example.shows),
    }
}

#[test]
fn examples_show_their_errors() {
    let mut by_script = BTreeMap::<&str, Vec<_>>::new();
    for error in highwater_lookup::all() {
        if let Some(example) = error.example() {
            by_script.entry(example.script).or_default().push((error.id, example));
        }
    }
    let mut wrong = Vec::new();
    for (script, entries) in by_script {
        let compiled = highwater_scenario::compile(script);
        let Some(plan) = compiled.plan else {
            wrong.push(format!("{}: {:?}", entries[0].0, compiled.diagnostics));
            continue;
        };
        if entries[0].1.preset.is_none() {
            let done = crate::tool::highwater("run -", script);
            if done.status != 0 || !compiled.diagnostics.is_empty() {
                wrong.push(format!("{}: a warning, or an expectation fails", entries[0].0));
            }
        }
        let mut run = Run::new(plan.schedule.clone());
        run.finish();
        let missed = entries.iter().filter(|(_, example)| !is_shown(*example, &plan, &run));
        wrong.extend(missed.map(|(id, example)| format!("{id}: no {}", example.shows)));
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}
