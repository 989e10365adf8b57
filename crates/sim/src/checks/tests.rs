//! The checks against plain ones, which look at everything every time.

mod plain;
#[path = "../../tests/common/random.rs"]
mod random;

use super::{Checks, Violation};
use crate::common::samples;
use crate::recording::recorder::{Recorder, Recording};
use crate::world::Turn;
use crate::world::layout::Layout;
use crate::world::stage;
use highwater_protocol::config::Features;
use highwater_protocol::{PartitionId, Time};
use highwater_sim::Schedule;
use random::{Weather, schedules};
use std::collections::BTreeSet;

type Found = BTreeSet<(&'static str, PartitionId, Time)>;

/// Rules whose removal soon causes a violation, but no panic.
const RULES: [&str; 11] = [
    "acks_all_waits_for_high_watermark",
    "controller_checks_partition_epoch",
    "duplicates_are_recognised",
    "elr_only_below_min_isr",
    "high_watermark_frozen_below_min_isr",
    "isr_members_must_be_active",
    "kraft",
    "leader_epoch_cache",
    "pending_shrink_counts_old_isr",
    "starts_at_log_end",
    "unfencing_elects_leaders",
];

const SCHEDULES: usize = 10;

/// Each rule is left out in some runs: both find the same broken, at the same partitions and the
/// same instants.
#[test]
fn plain_checks_find_the_same() {
    let mut noticed = BTreeSet::new();
    for weather in [Weather::Windy, Weather::Stormy] {
        let mut all = samples(schedules(weather));
        for switch in RULES {
            for mut schedule in all.by_ref().take(SCHEDULES) {
                let guaranteed = schedule.features;
                *schedule.features.switch(switch).expect("a switch") = false;
                let (found, plainly) = found_by_both(schedule.clone(), guaranteed);
                assert_eq!(found, plainly, "without {switch}: {schedule:#?}");
                noticed.extend(found.into_iter().map(|(check, ..)| check));
            }
        }
    }
    assert!(noticed.len() >= 10, "hardly anything was broken: {noticed:?}");
}

fn found_by_both(schedule: Schedule, guaranteed: Features) -> (Found, Found) {
    let layout = Layout::new(schedule);
    let mut recorder = Recorder::new(&layout, Recording::Outcome);
    let mut world = stage::set(&layout);
    recorder.read(&layout, &mut world, Turn::Stepped(layout.first_controller()));
    let mut checks = Checks::new(guaranteed, &layout, &world);
    let mut plainly = checks.clone();
    loop {
        let turn = world.turn(&layout, layout.schedule.end);
        if turn == Turn::Over {
            break;
        }
        checks.read_turn(&layout, &world, turn);
        plain::read_turn(&mut plainly, &layout, &world, turn);
        recorder.read(&layout, &mut world, turn);
    }
    checks.inspect(&layout, &world);
    plain::inspect(&mut plainly, &layout, &world);
    let found = |checks: &Checks| {
        let all = checks.violations().iter();
        all.map(|Violation { check, partition, time, .. }| (*check, *partition, *time)).collect()
    };
    (found(&checks), found(&plainly))
}
