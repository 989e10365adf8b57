//! What only programs written against earlier releases use.

use crate::headline::{FAILOVER_REST, failover};
use highwater_protocol::Micros;
use highwater_sim::Schedule;
use highwater_sim::schedule::Action;

/// How long writes can be expected to wait. They have to wait for a new leader only if a broker
/// fails in a way that others notice only after a timeout.
pub(crate) fn patience(schedule: &Schedule) -> Micros {
    use Action::{Crash, Cut, Pause, PowerLoss};
    let is_sudden = |action: &Action| matches!(action, Crash(_) | PowerLoss(_) | Pause(_) | Cut(_));
    let fails_suddenly = schedule.actions.iter().any(|timed| is_sudden(&timed.action));
    if fails_suddenly { failover(schedule) } else { FAILOVER_REST }
}
