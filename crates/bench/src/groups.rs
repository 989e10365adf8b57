//! What a consumer group and transactions cost, against clients without them.

use crate::timed;
use highwater_sim::Run;
use std::time::Duration;

/// A run with a group, or with transactions, may take this many times as long.
pub(crate) const GOAL: f64 = 1.5;

/// CPU time to run a cluster with a producer and a consumer that have these settings.
///
/// # Errors
/// If the consumer hasn't read nearly everything.
pub(crate) fn clients(
    [producer, consumer]: [&str; 2],
    seconds: u64,
    rate: u64,
) -> (Duration, Result<String, String>) {
    let script = format!(
        "cluster min.insync.replicas=2
         topic orders replication.factor=3
         producer web rate={rate}/s {producer}
         consumer audit auto.offset.reset=earliest {consumer}
         run {seconds}s"
    );
    let plan = highwater_scenario::compile(&script).plan.expect("a valid script");
    let (time, run) = timed(|| {
        let mut run = Run::new(plan.schedule);
        run.finish();
        run
    });
    let read = run.history().consumers[0].read.last().unwrap_or(0).unsigned_abs();
    let did = format!("{} events, {read} records read", run.events());
    (time, if read >= seconds * rate * 99 / 100 { Ok(did) } else { Err(did) })
}
