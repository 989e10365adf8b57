//! What recording a run costs: time, memory, and how long it takes to go back to an instant.

use crate::timed;
use highwater_protocol::{FactId, Time};
use highwater_sim::{Recording, Run, Schedule};
use std::time::Duration;

/// A run may take this many times as long with history and facts as without.
pub(crate) const GOAL: f64 = 1.35;
/// The most bytes per fact that a run may keep.
pub(crate) const BYTES_GOAL: u64 = 32;
/// Going back to an instant may take this long: a frame of the page.
pub(crate) const JUMP_GOAL: Duration = Duration::from_millis(16);
/// Instants that are gone back to.
const JUMPS: u64 = 40;

/// Runs a schedule to its end, with nothing but its outcome.
pub(crate) fn unrecorded(schedule: Schedule) -> Run {
    let mut run = Run::recording(schedule, Recording::Outcome);
    run.finish();
    run
}

/// Bytes kept of a run: its series, and the facts that are not routine.
pub(crate) fn bytes(run: &Run) -> u64 {
    run.history().bytes() + run.trace().bytes()
}

/// The longest of many ways back: to an instant, and to a fact that was not kept.
pub(crate) fn jump(run: &Run) -> Duration {
    let (end, facts) = (run.now().0, run.trace().count as u32);
    let to_instant = |i: u64| timed(|| run.view_at(Time(end / JUMPS * i))).0;
    let to_fact = |i: u64| timed(|| run.fact(FactId(facts / JUMPS as u32 * i as u32))).0;
    (0..JUMPS).map(|i| to_instant(i).max(to_fact(i))).max().unwrap_or_default()
}
