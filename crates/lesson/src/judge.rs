//! Judges a reader's script by the goal of the step. The script's own `expect` lines don't count.

use crate::Step;
use crate::goal::{expected, sentence, shown};
use crate::kept::{self, Kept};
use highwater_scenario::ast::Expect;
use highwater_scenario::expect::{self, Observed};
use highwater_scenario::{Lang, Severity, compile};
use highwater_sim::Run;

/// One line of a goal, and how a reader's script fares.
#[derive(Clone, PartialEq, Eq, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Goal {
    pub sentence: String,
    /// The `expect` line. Empty for a goal that something stays unchanged.
    pub code: String,
    pub is_met: bool,
    /// What the run gives instead, or why the goal doesn't fit the script. Can be empty.
    pub found: String,
}

impl Goal {
    /// Whether a step has goals, and all are met.
    pub fn are_reached(goals: &[Goal]) -> bool {
        !goals.is_empty() && goals.iter().all(|goal| goal.is_met)
    }
}

impl Step {
    /// The goals, judged for a script and its run. Without those, none is met.
    pub fn goals(&self, attempt: Option<(&str, &Run)>, lang: Lang) -> Vec<Goal> {
        let expectations = self.goal.text.lines().filter_map(expected);
        let mut goals = Vec::from_iter(expectations.map(|it| judged(&it, attempt, lang)));
        if goals.is_empty() {
            return goals;
        }
        // The reader may change the failures only if the solution does.
        let failures = Kept::Failures.of(&self.script.text);
        let must_stay = !failures.is_empty() && failures == Kept::Failures.of(&self.solution.text);
        let named = self.goal.text.lines().filter_map(kept::named);
        goals.extend(must_stay.then_some(Kept::Failures).into_iter().chain(named).map(|kept| {
            Goal {
                sentence: kept.sentence(lang),
                code: String::new(),
                is_met: attempt
                    .is_some_and(|(text, _)| kept.of(text) == kept.of(&self.script.text)),
                found: String::new(),
            }
        }));
        goals
    }
}

fn judged(goal: &Expect, attempt: Option<(&str, &Run)>, lang: Lang) -> Goal {
    let code = format!("expect {goal}");
    let found = attempt.map(|(script, run)| {
        // Only the compiler can tell what the goal's names mean in this script.
        let compiled = compile(&format!("{script}\n{code}"));
        let Some(plan) = compiled.plan else {
            let error = compiled.diagnostics.iter().find(|it| it.severity() == Severity::Error);
            return Err(error.map(|error| error.message(lang)).unwrap_or_default());
        };
        let own = plan.expectations.into_iter().max_by_key(|it| it.line);
        match expect::check(own.as_slice(), run).pop() {
            Some(checked) if checked.holds => Ok(()),
            Some(checked) if checked.observed != Observed::Unknown => {
                Err(shown(goal.measure.value, &checked.observed.to_string(), lang))
            }
            _ => Err(String::new()),
        }
    });
    Goal {
        sentence: sentence(goal, lang),
        is_met: found == Some(Ok(())),
        found: found.and_then(Result::err).unwrap_or_default(),
        code,
    }
}
