//! Clusters with ZooKeeper under random faults: sessions, controllers, and what is guaranteed there
//! (R7.1-R7.7).

use crate::common::{CONTROLLER, check_function, events};
use crate::random::{Weather, schedules};
use highwater_protocol::config::Features;
use highwater_protocol::{Event, Micros, Time};
use highwater_sim::{Action, Recording, Run, Schedule};
use proptest::prelude::*;
use std::collections::BTreeSet;

/// What came with KRaft, or with the releases before it that had AlterPartition.
const KRAFT: [&str; 6] = [
    "kraft",
    "eligible_leader_replicas",
    "leader_checks_isr_members",
    "isr_members_must_be_active",
    "isr_members_checked_by_epoch",
    "high_watermark_frozen_below_min_isr",
];
const KIP_497: [&str; 3] = ["alter_partition", "maximal_isr", "pending_shrink_counts_old_isr"];
const EARLIER: [&str; 5] = [
    "takeover_removes_dead_replicas",
    "control_requests_carry_broker_epoch",
    "isr_is_never_emptied",
    "isr_changes_are_notified",
    "elects_in_assignment_order",
];

fn switch_off(features: &mut Features, names: &[&str]) {
    for name in names {
        *features.switch(name).expect("a switch of this name") = false;
    }
}

fn random(weather: Weather) -> impl Strategy<Value = Schedule> {
    (schedules(weather), any::<bool>(), 0..6_usize).prop_map(|(mut schedule, kip_497, earlier)| {
        switch_off(&mut schedule.features, &KRAFT);
        if !kip_497 {
            switch_off(&mut schedule.features, &KIP_497);
            switch_off(&mut schedule.features, &EARLIER[..earlier]);
        }
        schedule.controller_config.leader_imbalance_check_interval_seconds =
            Micros::from_millis(4_000);
        for broker in &mut schedule.brokers {
            broker.config.zookeeper_session_timeout_ms = Micros::from_millis(4_000);
            broker.config.controlled_shutdown_retry_backoff_ms = Micros::from_millis(1_000);
        }
        schedule
    })
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(highwater_testing::cases(100)))]

    // Goal: I1, I2, I3, I6, I7, I14 and the other guarantees before KRaft hold under any failures.
    #[test]
    fn guarantees_hold(schedule in random(Weather::Windy)) {
        check(schedule)?;
    }

    #[test]
    fn some_guarantees_hold_even_when_disks_fail(schedule in random(Weather::Stormy)) {
        check(schedule)?;
    }
}

fn check(schedule: Schedule) -> Result<(), TestCaseError> {
    let mut run = Run::checking(schedule, Recording::History);
    run.finish();
    prop_assert!(run.violations().is_empty(), "{:#?}", run.violations());
    check_controllers(&run)?;
    check_sessions(&run)
}

/// R7.2: each controller has an epoch of its own, one more than the one before, and is elected only
/// while there is none.
fn check_controllers(run: &Run) -> Result<(), TestCaseError> {
    let mut epoch = 0;
    let mut held = false;
    for (time, broker, of) in &run.history().controllers {
        match broker {
            Some(broker) => {
                prop_assert!(!held, "{broker} was elected at {time} beside another");
                prop_assert_eq!(*of, epoch + 1);
                epoch = *of;
            }
            None => prop_assert!(held, "nobody went at {}", time),
        }
        held = broker.is_some();
    }
    let view = run.view().zookeeper.expect("there is ZooKeeper");
    let epochs: BTreeSet<i32> = view.controlling.iter().map(|(_, epoch)| *epoch).collect();
    prop_assert_eq!(epochs.len(), view.controlling.len(), "two controllers in one epoch");
    Ok(())
}

/// R7.1: a session expires at a tick, later than its timeout and no later than a tick after that.
fn check_sessions(run: &Run) -> Result<(), TestCaseError> {
    let tick = run.schedule().controller_config.zookeeper_tick_time;
    for (time, _, event) in events(run) {
        let Event::SessionExpired { broker, last_contact } = event else { continue };
        let spec = run.schedule().brokers.iter().find(|spec| spec.id == broker);
        let timeout = spec.expect("a broker").config.zookeeper_session_timeout_ms;
        let silence = time.since(last_contact);
        // A paused ensemble finds it when it goes on.
        let paused =
            run.schedule().actions.iter().any(|timed| {
                matches!(timed.action, Action::Resume(CONTROLLER)) && timed.at <= time
            });
        prop_assert!(silence > timeout, "{} after {}", time, silence);
        prop_assert!(paused || silence <= timeout + tick, "{} after {}", time, silence);
        prop_assert!(paused || time.0.is_multiple_of(tick.0), "{} is no tick", time);
    }
    Ok(())
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(highwater_testing::cases(12)))]

    #[test]
    fn runs_are_functions_and_looking_back_is_exact(
        schedule in random(Weather::Stormy),
        times in prop::collection::vec(0..30_000_000_u64, 3),
    ) {
        check_function(&schedule, times.into_iter().map(Time))?;
    }
}
