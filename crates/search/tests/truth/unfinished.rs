//! The advice at the end of an unfinished run leads to the end of the failure.
//!
//! Beyond the usual seeds, a few scripts end in a failure for which no repair is known (see "The
//! verdict" in docs/verdict.md), such as 138, 186 and 263.

use super::{Case, Claims, for_generated, scripts};
use highwater_explain::Unfinished;

fn unfinished(case: &Case) -> Option<Unfinished> {
    case.assessment.unfinished.clone()
}

/// The case with the lines that its verdict suggests.
fn follow(case: &Case) -> Option<Case> {
    Some(Case::new(unfinished(case)?.run_on(&case.script, &case.plan.schedule)))
}

/// A repair can bring the next failure to light, and the cluster may react in between.
const STEPS: usize = 6;

fn comes_to_an_end(case: &Case, claims: &mut Claims) {
    let endless = std::iter::successors(follow(case), follow).nth(STEPS);
    claims.check("running on ends", endless.is_none(), &endless.as_ref().map(unfinished));
}

#[test]
fn running_on_comes_to_an_end() {
    for_generated(scripts::with_administrator, 6, comes_to_an_end);
}

#[test]
fn running_on_ends_with_zones() {
    for_generated(scripts::with_zones, 20, comes_to_an_end);
}
