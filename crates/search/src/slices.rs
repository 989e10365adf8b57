//! Runs with pauses, so that a page can answer its reader during a search.

use highwater_scenario::compile;
use highwater_sim::Run;
pub(crate) use highwater_trials::slices::{STEP, advance_to, finish};

/// Runs a script to its end, with its history. `None` if it has errors.
pub(crate) async fn recorded(script: &str) -> Option<Run> {
    Some(highwater_trials::slices::recorded(compile(script).plan?.schedule).await)
}
