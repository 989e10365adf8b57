//! With files or lines left out, the answer says less, and never something else.

use crate::{Files, cases, entries, files, folder, read};
use highwater_incident::Account;
use highwater_words::Lang;
use proptest::prelude::*;
use std::collections::BTreeSet;
use std::sync::LazyLock;

static ALL: LazyLock<Vec<(String, Files, Account)>> = LazyLock::new(|| {
    let more = entries(&folder("more")).into_iter().map(|case| format!("more/{case}"));
    let whole = |case: String| {
        let files = files(&case);
        let account = read(&files).expect("lines are known").account(Lang::En);
        (case, files, account)
    };
    cases().into_iter().chain(more).map(whole).collect()
});

/// What is said to have happened to each node's process or session.
fn failures(account: &Account) -> BTreeSet<(&str, Option<u32>)> {
    let events = account.report.events.iter().map(|event| (&*event.kind, event.node));
    let kinds =
        events.filter(|(kind, _)| ["crashed", "silent", "stalled", "cut_off"].contains(kind));
    kinds.map(|(kind, node)| (if kind == "stalled" { "silent" } else { kind }, node)).collect()
}

/// Leaves out each file by a bit of `gone`, and then some lines of the others.
fn thinned(files: &Files, gone: u32, percent: u32, mut random: u32) -> Files {
    let mut stays = |_: &&str| {
        random = random.wrapping_mul(1_664_525).wrapping_add(1_013_904_223);
        (random >> 16) % 100 >= percent
    };
    let kept = (0..).zip(files).filter(|(index, _)| gone >> index & 1 == 0);
    kept.map(|(_, (name, text))| {
        (name.clone(), text.split_inclusive('\n').filter(&mut stays).collect())
    })
    .collect()
}

#[test]
fn a_verdict_leaves_out_no_unclean_election() {
    let mut named = Vec::new();
    for (case, _, Account { report, .. }) in &*ALL {
        let is_named = report.verdict.iter().any(|line| line.starts_with("Unclean election"));
        assert_eq!(is_named, report.patterns.iter().any(|it| it.kind == "unclean_election"));
        named.extend(is_named.then_some(&**case));
    }
    assert!(named.contains(&"more/zookeeper-unclean-loss"));
}

#[test]
fn a_verdict_cites_lines_for_its_first_failure_and_for_each_inference() {
    for (case, _, Account { report, evidence, .. }) in &*ALL {
        assert!(evidence.iter().take(2).any(|lines| !lines.is_empty()), "{case}");
        for (line, cited) in report.verdict.iter().zip(evidence) {
            assert!(!line.contains("inferred") || !cited.is_empty(), "{case}: {line}");
        }
    }
}

#[test]
fn a_crash_is_no_pause_when_the_lines_of_the_next_start_are_missing() {
    let mut all = files("all-replicas-crash");
    let marks =
        ["Log4jController", "Starting broker", "Recovering", "Server started", "RegisterBroker"];
    for (_, text) in &mut all {
        *text = text
            .split_inclusive('\n')
            .filter(|it| !marks.iter().any(|mark| it.contains(mark)))
            .collect();
    }
    let account = read(&all).unwrap().account(Lang::En);
    assert!(
        failures(&account).iter().all(|(kind, _)| *kind == "crashed"),
        "{:?}",
        failures(&account)
    );
}

#[test]
fn an_idle_broker_that_a_deposed_controller_fences_was_not_paused() {
    let all =
        thinned(&files("combined-kill-then-pause"), 1_835_094_504 & 62_467_872, 30, 335_387_390);
    let account = read(&all).unwrap().account(Lang::En);
    let events: Vec<_> = account.report.events.iter().map(|it| (&it.time, &it.text)).collect();
    assert!(!failures(&account).contains(&("silent", Some(3))), "{events:?}");
}

#[test]
fn the_first_lines_of_a_new_process_are_not_the_end_of_a_pause() {
    let all =
        thinned(&files("all-replicas-crash"), 1_844_853_174 & 4_024_075_896, 30, 2_297_434_567);
    assert!(!failures(&read(&all).unwrap().account(Lang::En)).contains(&("silent", Some(1))));
}

#[test]
fn leaving_zookeeper_is_no_crash_by_itself() {
    let all = thinned(&files("flapping-isr"), 1_874_922_726 & 1_691_433_283, 30, 1_273_262_517);
    assert!(!failures(&read(&all).unwrap().account(Lang::En)).contains(&("crashed", Some(1))));
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(highwater_testing::cases(100)))]

    #[test]
    fn less_to_read_gives_less_and_nothing_else(
        case in any::<prop::sample::Index>(),
        masks in any::<[u32; 2]>(),
        percent in prop::sample::select(&[0, 0, 5, 30][..]),
        random in any::<u32>(),
    ) {
        let (case, files, whole) = case.get(&ALL);
        let part = read(&thinned(files, masks[0] & masks[1], percent, random));
        let Some(part) = part.map(|it| it.account(Lang::En)) else { return Ok(()) };
        let told = format!("{case}: {:#?}", part.report.verdict);
        let rank = |it: &Account| ["possible", "lost"].iter().position(|loss| *loss == it.loss);
        prop_assert!(rank(&part) <= rank(whole), "{told}");
        prop_assert!(part.loss != "none" || rank(whole).is_none(), "{told}");
        let others = &failures(&part) - &failures(whole);
        prop_assert!(others.is_empty(), "{others:?} in {told}");
    }
}
