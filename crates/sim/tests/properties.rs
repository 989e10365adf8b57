//! What holds for every schedule: runs are functions, looking back is exact, checks pass.

use crate::common::{check_function, samples};
use crate::random::{Weather, schedules};
use highwater_protocol::Time;
use highwater_sim::{Recording, Run, Schedule};
use proptest::prelude::*;

proptest! {
    #![proptest_config(ProptestConfig::with_cases(highwater_testing::cases(24)))]

    #[test]
    fn runs_are_functions_and_looking_back_is_exact(
        schedule in schedules(Weather::Stormy),
        times in prop::collection::vec(0..30_000_000_u64, 4),
    ) {
        let acted = schedule.actions.iter().map(|timed| timed.at).filter(|at| *at <= schedule.end);
        check_function(&schedule, times.into_iter().map(Time).chain(acted.take(3)))?;
    }
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(highwater_testing::cases(150)))]

    #[test]
    fn guarantees_hold(schedule in schedules(Weather::Windy)) {
        check(schedule)?;
    }

    #[test]
    fn some_guarantees_hold_even_when_disks_fail(schedule in schedules(Weather::Stormy)) {
        check(schedule)?;
    }
}

/// Each check and a rule without which it finds something. I21 is shown to see beside its code: no
/// schedule lets an answer be read after the leader has gone on (S16).
const NOTICED: [(&str, &str); 10] = [
    ("I5", "leader_epoch_cache"),
    ("I8", "leader_epoch_cache"),
    ("I9", "pending_shrink_counts_old_isr"),
    ("I15", "leader_epoch_cache"),
    ("I16", "isr_members_must_be_active"),
    ("I19", "pending_shrink_counts_old_isr"),
    ("I20", "controller_checks_partition_epoch"),
    ("I22", "duplicates_are_recognised"),
    ("I23", "unfencing_elects_leaders"),
    ("I24", "pending_shrink_counts_old_isr"),
];

/// The checks themselves: a rule is left out, and somebody notices.
#[test]
fn a_rule_left_out_is_noticed() {
    for (check, switch) in NOTICED {
        let found = samples(schedules(Weather::Windy)).take(300).any(|mut schedule| {
            let guaranteed = schedule.features;
            *schedule.features.switch(switch).expect("a switch") = false;
            let mut run = Run::checking_for(schedule, Recording::Outcome, guaranteed);
            run.finish();
            run.violations().iter().any(|violation| violation.check == check)
        });
        assert!(found, "{check} is blind: 300 schedules without {switch}");
    }
}

/// Without a rule, less is guaranteed. The same runs pass if they are judged by their own rules.
#[test]
fn what_is_not_promised_is_not_missed() {
    for mut schedule in
        samples(schedules(Weather::Windy)).take(highwater_testing::cases(30) as usize)
    {
        schedule.features.pending_shrink_counts_old_isr = false;
        schedule.features.isr_members_must_be_active = false;
        check(schedule).expect("nothing that is promised is broken");
    }
}

fn check(schedule: Schedule) -> Result<(), TestCaseError> {
    let mut run = Run::checking(schedule, Recording::Outcome);
    run.finish();
    prop_assert!(run.violations().is_empty(), "{:#?}", &run.violations()[..1]);
    Ok(())
}
