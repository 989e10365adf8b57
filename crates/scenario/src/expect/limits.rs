//! What a script expects of outages, latency and lag.

use super::Observed;
use crate::Expectation;
use crate::ast::Measure;
use highwater_protocol::Micros;
use highwater_sim::ledger::{LimitResult, Measured};
use highwater_sim::pause::at_once;
use highwater_sim::schedule::ClientLimit;
use highwater_sim::{Ledger, Run};

/// The value of the client that has the highest.
pub(super) fn observe(expectation: &Expectation, run: &Run, ledger: &Ledger) -> Observed {
    let measured = |limit: &ClientLimit| {
        let known = ledger.limits.iter().map(|it| it.measured).find(|it| it.limit == *limit);
        known.unwrap_or_else(|| at_once(run.measure(ledger, *limit)).measured)
    };
    let all = Vec::from_iter(expectation.bounds.iter().map(measured));
    // A value within the limit must not pass for the whole truth.
    let is_misleading = !expectation.limits().is_empty()
        && !all.iter().any(Measured::is_too_high)
        && all.iter().any(|it| it.result != LimitResult::Held);
    match all.iter().filter_map(|it| it.value).max().filter(|_| !is_misleading) {
        None => Observed::Unknown,
        Some(records) if expectation.measure == Measure::MaxLag => Observed::Number(records as i64),
        Some(micros) => Observed::Duration(Micros(micros)),
    }
}
