//! Rolling restarts at any moment; `crates/explain/tests/golden/world.txt` has whose turn it is.

use crate::common::*;
use highwater_protocol::{Acks, Micros, NodeId};
use highwater_sim::schedule::RollWait;
use highwater_sim::{Action, Recording, Run, TraceEvent, WorldEvent};
use proptest::prelude::*;

proptest! {
    #![proptest_config(ProptestConfig::with_cases(highwater_testing::cases(24)))]

    /// Whatever the wait and the moment, Kafka's guarantees hold; the world at any instant and a
    /// run in slices know whose turn it is.
    #[test]
    fn a_rolling_restart_keeps_every_guarantee(
        seed in 1..1_000u64,
        begin in 1_000..4_000u64,
        wait in prop::option::of(0..15_000u64),
    ) {
        let mut schedule = cluster(4);
        schedule.seed = seed;
        schedule.end = ms(90_000);
        min_insync_replicas(&mut schedule, 2);
        produce(&mut schedule, Acks::All, 10);
        let wait = wait.map_or(RollWait::InSync, |ms| RollWait::Fixed(Micros::from_millis(ms)));
        for (after, brokers) in [(vec![], vec![2]), (vec![2], vec![1, 4]), (vec![1, 4], vec![3])] {
            for node in brokers.into_iter().map(NodeId) {
                let after = after.iter().copied().map(NodeId).collect();
                at(&mut schedule, begin, Action::Restart { node, after, wait });
            }
        }
        let mut run = Run::checking(schedule.clone(), Recording::History);
        run.finish();
        prop_assert_eq!(run.violations(), []);
        let facts = run.trace().facts.iter();
        let done = |event| matches!(event, TraceEvent::World(WorldEvent::Action(_)));
        prop_assert_eq!(facts.filter(|(_, fact)| done(fact.event)).count(), 4);
        check_function(&schedule, [ms(begin + 10_000)])?;
    }
}
