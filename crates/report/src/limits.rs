//! The limits of a script, as programs read them.

use highwater_explain::Analysis;
use highwater_sim::ledger::{LimitLedger, LimitResult, merged};
use highwater_sim::waits::Waiter;
use serde::Serialize;

use crate::words::{HarmKind, LimitResultWord};

/// A limit on one client's outages, latency or lag.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct LimitReport {
    /// Line of the script. A line without a subject has an entry for each client.
    pub line: u32,
    /// The harm if it is exceeded: `write_limit`, `read_limit`, `idle_limit` for a group's read
    /// outage, `p99_limit`, `latency_limit` or `lag_limit`.
    pub harm: HarmKind,
    /// Name of the producer, consumer or group.
    pub of: String,
    /// Microseconds; records for `lag_limit`.
    pub bound: u64,
    /// Whether the bound itself is allowed.
    pub inclusive: bool,
    /// What the run had, in the same unit; null if there was nothing to measure.
    pub value: Option<u64>,
    /// Records that failed, or had waited too long by the end. They exceed a limit on latency, but
    /// aren't in `value`.
    pub unacknowledged: u64,
    /// `held`, `exceeded`, or `undecided` if there was nothing to measure or the run ended in a
    /// wait.
    #[serde(with = "LimitResultWord")]
    pub result: LimitResult,
    /// Each time that exceeded it: from, to.
    pub times: Vec<[u64; 2]>,
}

/// `None` without limits.
pub(crate) fn of(Analysis { plan, run, ledger, .. }: &Analysis) -> Option<Vec<LimitReport>> {
    let lines = plan.expectations.iter().flat_map(|it| it.limits().iter().map(|_| it.line));
    let report = |(line, LimitLedger { measured, parts }): (u32, &LimitLedger)| {
        let limit = measured.limit;
        let times = merged(parts.iter().map(|part| part.when).collect());
        Some(LimitReport {
            line,
            harm: HarmKind::of(limit.kind()),
            of: run.schedule().waiter_name(Waiter::of(limit.kind(), limit.of)?)?.to_owned(),
            bound: limit.bound,
            inclusive: limit.is_inclusive,
            value: measured.value,
            unacknowledged: measured.unacknowledged,
            result: measured.result,
            times: times.into_iter().map(|(from, to)| [from.0, to.0]).collect(),
        })
    };
    Some(Vec::from_iter(lines.zip(&ledger.limits).filter_map(report))).filter(|all| !all.is_empty())
}
