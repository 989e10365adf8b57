//! Runs with pauses, so that a page can answer its reader during a trial.

use highwater_protocol::{Micros, Time};
use highwater_sim::pause::pause;
use highwater_sim::{Progress, Recording, Run, Schedule};

/// Simulated time between two pauses, and between two checks of whether anything more can happen.
pub const STEP: Micros = Micros::from_millis(200);

/// Events between two pauses of a run that only has to reach its end.
const EVENTS: u64 = 4_000;

/// Runs a schedule to its end, with its history.
pub async fn recorded(schedule: Schedule) -> Run {
    finished(Run::recording(schedule, Recording::History)).await
}

pub async fn finished(mut run: Run) -> Run {
    while run.advance(EVENTS) == Progress::More {
        pause().await;
    }
    run
}

/// Runs on to `time`.
pub async fn advance_to(run: &mut Run, time: Time) {
    loop {
        run.advance_to(time.min(run.now() + STEP), u32::MAX);
        if run.now() >= time || run.is_cut_short() {
            return;
        }
        pause().await;
    }
}

/// Runs on to the end.
pub async fn finish(run: &mut Run) {
    advance_to(run, run.schedule().end).await;
    run.finish();
}
