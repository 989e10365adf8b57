//! A slowdown that changes nothing is not blamed.
//!
//! Beyond the usual seeds, a few scripts still name one, such as 231 and 577.

use super::{Case, Claims, for_scripts};
use highwater_explain::Verdict;
use highwater_protocol::Time;
use highwater_scenario::Lang;

const SLOWDOWNS: [&str; 3] = [
    "slow disk of broker 1 latency=1ms",
    "slow broker 1 <-> broker 2 latency=1ms",
    "slow producer p <-> broker 1 latency=1ms",
];

fn is_not_blamed(case: &Case, claims: &mut Claims) {
    let before = Verdict::new(&case.run, Lang::En);
    for slowdown in SLOWDOWNS {
        let slowed = Case::new(format!("{}at 1ms {slowdown}\n", case.script));
        let after = Verdict::new(&slowed.run, Lang::En);
        let (was, is) = (before.lines(), after.lines());
        let Some(worst) = after.explanation().filter(|_| was[0] == is[0]) else { continue };
        let is_blamed = worst.gist.blamed().any(|fault| fault.time == Time(1000));
        claims.check("bystander", !is_blamed, &is);
    }
}

#[test]
fn a_slowdown_that_changes_nothing_is_not_blamed() {
    for_scripts(3, is_not_blamed);
}
