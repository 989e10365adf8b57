//! Bugs that show only in a failed write, in an odd record or in the connections, and scenarios
//! that can't be tried.

use super::{KILL, SINK, all, program};
use highwater_live::service::names;

fn sink<'a>(flags: &[&'a str]) -> Vec<&'a str> {
    [&SINK[..], &["--wait", "6s"], flags].concat()
}

#[test]
fn connections_that_grow_with_the_input_must_be_declared() {
    let [leaking, declared] =
        all([(KILL, &sink(&[]), "leaks"), (KILL, &sink(&["--connections=500"]), "leaks")]);
    leaking.has(2, &[], "add `--connections ");
    declared.has(0, &[], "Passed.");
}

#[test]
fn a_failed_write_that_is_ignored_is_a_loss_also_beside_other_results() {
    let both = sink(&["--only=writes-fail"]);
    let relay = [&SINK[..2], &both[4..]].concat();
    let [lost, correct, lost_beside, correct_beside] = all([
        ("", &relay, "forwards-blindly"),
        ("", &relay, "forwards"),
        ("", &both, "saves-and-forwards-blindly"),
        ("", &both, "saves-and-forwards"),
    ]);
    lost.has(1, &["lost"], "refused with MESSAGE_TOO_LARGE, and the program still committed");
    correct.has(0, &[], "Tried: writes-fail.");
    lost_beside.has(1, &["lost"], "never reached other");
    correct_beside.has(0, &[], "Tried: writes-fail.");
}

#[test]
fn null_values_and_wrong_fields_are_among_the_malformed_records() {
    let flags = sink(&["--only=malformed"]);
    let services =
        ["handler-fails-at-null", "handler-fails-without-id", "handler-fails-at-wrong-type"];
    for tested in all(services.map(|behaviour| ("", &*flags, behaviour))) {
        tested.has(1, &["stalled"], "never got past the malformed record");
    }
}

#[test]
fn a_scenario_that_applies_and_cannot_be_tried_must_be_skipped_by_the_user() {
    let skip_all_but = |wanted: &[&str]| {
        let others = names().filter(|name| *name != "kill-after-commit" && !wanted.contains(name));
        format!("--skip={}", Vec::from_iter(others).join(","))
    };
    let [pause, dependency, malformed, none] =
        [&["evicted"][..], &["dependency-down"], &["malformed"], &[]].map(skip_all_but);
    let (kill, sender) = ("--kill=kill -s KILL $(cat $HIGHWATER_DIR/pid)", program::sender());
    let [unpaused, unbroken, unspoiled, inapplicable, skipped] = all([
        ("", &sink(&[kill, &pause]), "saves-first"),
        ("", &sink(&[&dependency]), "saves-first"),
        ("", &["--send", &sender, "--results=cat db", &malformed], "saves-first"),
        ("", &sink(&["--only=kill-after-commit,leader-cut"]), "saves-first"),
        ("", &sink(&[kill, &none]), "saves-first"),
    ]);
    unpaused.has(2, &[], "`--skip evicted`");
    unbroken.has(2, &[], "`--skip dependency-down`");
    unspoiled.has(2, &[], "`--skip malformed`");
    inapplicable.has(2, &[], "leader-cut: It doesn't apply");
    skipped.has(0, &[], "Tried: kill-after-commit.");
}
