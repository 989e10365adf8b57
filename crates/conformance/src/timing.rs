//! What the recorder's machine decided, and not Kafka: when steps were played, and how long a
//! broker took to start.

use crate::case::{Case, StepAction};
use crate::compare::entries;
use highwater_protocol::{Micros, NodeId, Time};
use highwater_sim::schedule::{Schedule, TimedStart};
use serde_json::Value;

/// Time 0 of a recording: connections are open and everyone has fetched.
pub(crate) const ORIGIN: Time = Time(3_000_000);

/// From the start of a process to its registration, where the recording doesn't tell.
pub(crate) const STARTUP: Micros = Micros::from_millis(2_600);

/// A list of times of the run that `expected.json` shows, if it has `count` of them.
pub(crate) fn recorded<'a>(case: &'a Case, list: &str, count: usize) -> Option<&'a [Value]> {
    let run = &case.expected["recorded_run"];
    let timing = entries(&case.expected["timing"]);
    let this = timing.iter().find(|timing| !run.is_null() && timing["run"] == *run);
    let times = entries(&this.or(timing.first())?[list]);
    (times.len() == count).then_some(times)
}

/// When each step was carried out, or else when it was planned. Steps of the same millisecond
/// follow each other by one, so that there is a state between them to look at.
pub(crate) fn step_times(case: &Case) -> Vec<Time> {
    let steps = &case.scenario.steps;
    let played = recorded(case, "step_ms", steps.len());
    let mut times: Vec<Time> = Vec::new();
    for (index, step) in steps.iter().enumerate() {
        let ms = played.and_then(|played| played[index].as_u64()).unwrap_or(step.at_ms);
        let after_last = times.last().map_or(Time::ZERO, |last| *last + Micros::from_millis(1));
        times.push((ORIGIN + Micros::from_millis(ms)).max(after_last));
    }
    times
}

/// The starts whose length the recording tells: they end with the broker's registration.
///
/// A registration just after the end of the broker's last session may have waited for it (R6.6).
/// That wait is the model's to reproduce, so such a start takes [`STARTUP`] at most.
pub(crate) fn starts(case: &Case, times: &[Time], schedule: &Schedule) -> Vec<TimedStart> {
    let mut starts = Vec::new();
    for broker in &schedule.brokers {
        let session = schedule.controller_config.broker_session_timeout_ms;
        let heartbeat = broker.config.broker_heartbeat_interval_ms;
        let mut session_end = Time::ZERO;
        for (step, &from) in case.scenario.steps.iter().zip(times) {
            match step.action {
                StepAction::Crash { node } | StepAction::Shutdown { node }
                    if node == broker.id.0 =>
                {
                    session_end = from + session;
                    // A process that ended before it registered tells nothing.
                    starts.retain(|it: &TimedStart| it.node != broker.id || it.ready <= from);
                }
                StepAction::Restart { node } if node == broker.id.0 => {
                    // Nor does one that has ended by itself, as on a full disk.
                    starts.retain(|it| it.node != broker.id || it.ready <= from);
                    let Some(at) = registration(case, broker.id, from) else { continue };
                    // The last heartbeat, and the next try, are each up to an interval away.
                    let waited = session_end <= at + heartbeat && at <= session_end + heartbeat * 2;
                    let ready = match schedule.features.kraft {
                        true if waited => at.min(from + STARTUP),
                        true => at,
                        // With ZooKeeper a broker loads its logs first.
                        false => Time(at.0.saturating_sub(broker.config.log_load_time.0)).max(from),
                    };
                    starts.push(TimedStart { node: broker.id, from, ready });
                }
                _ => {}
            }
        }
    }
    starts
}

/// When a broker first registered after `from`.
fn registration(case: &Case, broker: NodeId, from: Time) -> Option<Time> {
    let events = entries(&case.expected["metadata_events"]);
    let timed = events.iter().zip(recorded(case, "event_ms", events.len())?);
    timed
        .filter(|(event, _)| event["type"] == "broker_registered" && event["broker"] == broker.0)
        .filter_map(|(_, ms)| Some(ORIGIN + Micros::from_millis(ms.as_u64()?)))
        .find(|at| *at > from)
}
