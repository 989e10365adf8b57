//! What the schemes promise, in random schedules.

use crate::Scheme;
use crate::random::{Weather, schedules};
use crate::variants::{Subject, variants};
use highwater_protocol::NodeId;
use highwater_sim::{Recording, Run, Schedule};
use proptest::prelude::*;

fn run(schedule: &Schedule, scheme: Scheme) -> Run {
    let subject = Subject { topic: 0, index: 0, copies: &[1, 2, 3].map(NodeId) };
    let mut variants = variants(schedule, subject).into_iter();
    let (_, changed) = variants.find(|(other, _)| *other == scheme).expect("it is compared");
    let mut run = Run::checking(changed, Recording::Outcome);
    run.finish();
    run
}

fn lost(run: &Run) -> u64 {
    run.outcome().producers.iter().map(|producer| producer.lost).sum()
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(highwater_testing::cases(60)))]

    #[test]
    fn a_quorum_loses_nothing(schedule in schedules(Weather::Stormy)) {
        let run = run(&schedule, Scheme::MajorityQuorum);
        prop_assert_eq!(run.violations(), []);
        prop_assert!(run.outcome().producers[0].acknowledged > 0);
        prop_assert_eq!(lost(&run), 0);
    }

    #[test]
    fn synchronous_backups_lose_nothing_to_crashes(schedule in schedules(Weather::Windy)) {
        let run = run(&schedule, Scheme::Synchronous);
        prop_assert_eq!(lost(&run), 0);
    }
}
