//! A cluster that has settled loses no more records.

use crate::common::*;
use crate::random::{Weather, schedules};
use highwater_protocol::{Acks, NodeId};
use highwater_sim::pause::at_once;
use highwater_sim::{Action, Recording, Run, Schedule};
use proptest::prelude::*;

fn lost(schedule: &Schedule, end: fn(&mut Run)) -> (Run, Vec<Vec<(u64, u64)>>) {
    let mut run = Run::checking(schedule.clone(), Recording::Outcome);
    end(&mut run);
    let lost = run.outcome().producers.into_iter().map(|producer| producer.lost_values);
    let lost = lost.collect();
    (run, lost)
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(highwater_testing::cases(150)))]

    #[test]
    fn nothing_is_lost_later(mut schedule in schedules(Weather::Stormy)) {
        // The failures are over halfway through.
        schedule.end = ms(60_000);
        let (settled, early) = lost(&schedule, |run| at_once(run.settle()));
        let (whole, late) = lost(&schedule, Run::finish);
        prop_assert_eq!(early, late, "settled at {}", settled.now());
        prop_assert_eq!(settled.violations(), whole.violations());
    }
}

#[test]
fn a_settled_run_is_short() {
    let mut schedule = cluster(3);
    schedule.end = ms(60_000);
    produce(&mut schedule, Acks::All, 100);
    at(&mut schedule, 5_000, Action::Crash(NodeId(1)));
    let (settled, _) = lost(&schedule, |run| at_once(run.settle()));
    // The controller fences the crashed broker after nine seconds.
    assert!(settled.now() > ms(13_000) && settled.now() < ms(18_000), "{}", settled.now());
    assert!(!settled.is_cut_short());
}
