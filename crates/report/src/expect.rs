//! Whether a script's expectations held, as programs read it.

use crate::ExpectReport;
use highwater_scenario::Expectation;
use highwater_scenario::expect::{self, Checked};
use highwater_sim::ledger::Ledger;
use highwater_sim::{Outcome, Run};

pub use highwater_scenario::expect::holds;

pub fn check(expectations: &[Expectation], run: &Run) -> Vec<ExpectReport> {
    expect::check(expectations, run).into_iter().map(report).collect()
}

/// The same, where the fate of the records is worked out already.
pub fn check_with(
    expectations: &[Expectation],
    run: &Run,
    outcome: &Outcome,
    ledger: &Ledger,
) -> Vec<ExpectReport> {
    expect::check_with(expectations, run, outcome, ledger).into_iter().map(report).collect()
}

fn report(Checked { line, text, holds, observed, decisive }: Checked) -> ExpectReport {
    let (found, fact) = (observed.to_string(), decisive.map(|fact| fact.0));
    ExpectReport { line, text, held: holds, found, fact }
}
