//! What several tests need.

use highwater_scenario::compile;
use highwater_sim::Run;

/// The run of a script, to its end.
pub(crate) fn finished(script: &str) -> Run {
    let compiled = compile(script);
    let plan = compiled.plan.unwrap_or_else(|| panic!("{:?}", compiled.diagnostics));
    let mut run = Run::new(plan.schedule);
    run.finish();
    run
}
