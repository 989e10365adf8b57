//! How many schedules a search tries on a cluster of three brokers, with one crash each; and how
//! long it takes to find the moment that decided a loss.

use crate::timed;
use highwater_search::{FUTURES, Search, Space, numbers, odds};
use std::time::Duration;

const SCRIPT: &str = "\
brokers 1..3
topic orders replicas=[1,2,3] min.insync.replicas=2
producer web acks=all rate=100/s
run 30s
";

const SCHEDULES: u64 = 2_000;

/// CPU time of some schedules, and how many that makes a second.
///
/// # Errors
/// If a schedule does harm: there is nothing to measure then.
pub(crate) fn schedules(faults: &str) -> (Duration, Result<String, String>) {
    let space = Space::around(SCRIPT, faults.parse().expect("a budget")).expect("a valid script");
    let search = Search { space, numbers: numbers(0, SCHEDULES), findings_max: 1 };
    let (time, report) = timed(|| search.run(1, |_| {}));
    let did = match report.findings.first() {
        Some(finding) => Err(format!("acks=all, but {:?}", finding.harm)),
        None => Ok(format!("{:.0} schedules a second", SCHEDULES as f64 / time.as_secs_f64())),
    };
    (time, did)
}

/// The README's script.
const LOSS: &str = "\
brokers 1..3
topic orders replicas=[1,2,3]
producer web acks=1 rate=100/s
at 5s pause brokers 2..3 for 2s
at 6s crash broker 1
run 30s
";

/// CPU time to repeat the rest of a run [`FUTURES`] times from each moment.
///
/// # Errors
/// If the loss isn't decided by the crash: then something else was measured.
pub(crate) fn odds_of_a_loss() -> (Duration, Result<String, String>) {
    let (time, odds) = timed(|| odds(LOSS, FUTURES));
    let moments = odds.filter(|odds| odds.decided().is_some()).map_or(0, |odds| odds.moments.len());
    let did = format!("{moments} moments");
    (time, if moments == 3 { Ok(did) } else { Err(did) })
}
