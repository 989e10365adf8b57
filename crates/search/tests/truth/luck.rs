//! The script that a lucky run offers has the harm that the remark states.

use super::{Case, Claims, for_generated, scripts};
use highwater_explain::message::{Names, luck};
use highwater_explain::{Diagnosed, Verdict};
use highwater_scenario::Lang;

fn offer(case: &Case, claims: &mut Claims) {
    let Some(found) = &case.diagnosed().luck else { return };
    let said = luck::sentence(case.diagnosed(), &Names::new(&case.run, Lang::En)).unwrap();
    let mut lines = Vec::from_iter(case.script.lines());
    for (number, line) in &found.lines {
        lines[*number as usize - 1] = line;
    }
    for script in [found.script.clone(), lines.join("\n")] {
        let diagnosed = Diagnosed::without_trials(&Case::new(script).analysis);
        let harm = Verdict::new(&diagnosed, Lang::En).harm_in_short(found.kind());
        let is_said = |harm: &[String]| said.to_lowercase().ends_with(&harm[0].to_lowercase());
        claims.check("offered harm", harm.as_deref().is_some_and(is_said), &(&said, &harm));
    }
}

/// Few random scripts are harmless with all of their faults, so these keep one or two.
fn with_few_faults(seed: u64) -> String {
    let kinds = [scripts::script, scripts::with_group, scripts::with_roles, scripts::with_racks];
    let script = kinds[seed as usize % kinds.len()](seed);
    let (actions, rest): (Vec<&str>, Vec<&str>) =
        script.lines().partition(|line| line.starts_with("at "));
    let kept = actions.into_iter().take(if seed.is_multiple_of(3) { 2 } else { 1 });
    rest.into_iter().chain(kept).flat_map(|line| [line, "\n"]).collect()
}

#[test]
fn a_lucky_run_offers_a_script_with_that_harm() {
    for_generated(with_few_faults, 2, offer);
}
