//! How the time to explain a run grows with the number of partitions.

use crate::timed;
use highwater_explain::why::Why;
use highwater_sim::Run;
use std::time::Duration;

/// Ten times the partitions may take this many times as long.
pub const GOAL: f64 = 15.0;

/// CPU time to run a script with this many partitions and explain everything in it.
///
/// # Errors
/// If there is less to explain than there are partitions.
pub fn everything(partitions: usize) -> (Duration, Result<String, String>) {
    let script = format!(
        "topic orders partitions={partitions} replication.factor=3
         producer web acks=1 rate=100/s
         at 5s pause brokers 2..3 for 2s
         at 6s crash broker 1 for 10s
         run 30s"
    );
    let plan = highwater_scenario::compile(&script).plan.expect("a valid script");
    let (time, explained) = timed(|| {
        let mut run = Run::new(plan.schedule);
        run.finish();
        let why = Why::new(&run);
        let explanations = why.subjects().iter().map(|subject| why.explain(subject));
        explanations.filter(|explanation| !explanation.reasons.is_empty()).count()
    });
    let did = format!("{explained} explanations");
    (time, if explained >= partitions { Ok(did) } else { Err(did) })
}
