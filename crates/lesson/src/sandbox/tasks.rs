//! The goals of a sandbox. A task is a comment and the `expect` lines below it; further comment
//! lines are its hint. An `expect` line without a comment is a task of its own.

use crate::goal::{expected, sentence};
use highwater_explain::Diagnosed;
use highwater_explain::{Analysis, Verdict};
use highwater_protocol::{Micros, Time};
use highwater_scenario::presets::fingerprint;
use highwater_scenario::{Expectation, Lang, compile, expect};
use highwater_sim::{Outcome, Run};

/// How long a task's goals must hold. A write that is about to stall shows only after a moment.
pub(super) const HOLD: Micros = Micros::from_secs(3);

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Task {
    pub title: String,
    /// Tells it from the tasks of other sandboxes, for storing what is done.
    pub key: u32,
    /// Empty if it has none.
    pub hint: String,
    /// There once the task is done.
    pub proof: Option<Proof>,
    /// Its `expect` lines.
    goals: String,
    /// Those lines, once they have been compiled.
    expectations: Vec<Expectation>,
    holds_since: Option<Time>,
}

/// A run that reaches a task's goals.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Proof {
    /// With the goals. It ends when they were reached.
    pub script: String,
    pub end: Time,
    /// Why its first goal holds.
    pub reason: String,
}

/// The script without its tasks, and the tasks.
pub(super) fn split(script: &str, lang: Lang) -> (String, Vec<Task>) {
    let mut kept: Vec<&str> = Vec::new();
    let mut tasks: Vec<Task> = Vec::new();
    let mut is_in_task = false;
    for line in script.lines() {
        if !line.trim_start().starts_with("expect ") {
            kept.push(line);
            is_in_task = false;
            continue;
        }
        if !is_in_task {
            let count = kept.iter().rev().take_while(|line| comment(line).is_some()).count();
            let above = kept.split_off(kept.len() - count);
            let mut comments = above.into_iter().filter_map(comment);
            let title = comments.next().map(str::to_owned);
            is_in_task = title.is_some();
            let by_line = || Some(sentence(&expected(line)?, lang));
            tasks.push(Task {
                title: title.or_else(by_line).unwrap_or_default(),
                hint: Vec::from_iter(comments).join(" "),
                ..Task::default()
            });
        }
        if let Some(task) = tasks.last_mut() {
            task.goals += &format!("{}\n", line.trim());
        }
    }
    let start = format!("{}\n", kept.join("\n").trim_end());
    for task in &mut tasks {
        task.key = fingerprint(&format!("{start}{}{}", task.title, task.goals));
    }
    (start, tasks)
}

fn comment(line: &str) -> Option<&str> {
    Some(line.trim().strip_prefix('#')?.trim())
}

impl Task {
    pub(super) fn forget_progress(&mut self) {
        self.holds_since = None;
    }

    /// Whether the task is still open, and its goals have held long enough in a run of `script`.
    pub(super) fn has_held(&mut self, script: &str, run: &Run, outcome: &Outcome) -> bool {
        if self.proof.is_some() {
            return false;
        }
        if self.expectations.is_empty() {
            let plan = compile(&format!("{script}{}", self.goals)).plan;
            self.expectations = plan.map(|plan| plan.expectations).unwrap_or_default();
        }
        let now = run.now();
        let holds = |goal: &Expectation| {
            goal.at.is_none_or(|at| at <= now) && expect::holds(goal, run, outcome)
        };
        let all_hold = !self.expectations.is_empty() && self.expectations.iter().all(holds);
        self.holds_since = all_hold.then(|| self.holds_since.unwrap_or(now));
        self.holds_since.is_some_and(|since| now.since(since) >= HOLD)
    }

    /// The task is done only if its goals also hold for whoever opens this script.
    pub(super) fn prove(&mut self, script: &str, lang: Lang) {
        let script = format!("{script}\n# {}\n{}", self.title, self.goals);
        let Some(analysis) = Analysis::of_script(&script) else { return };
        if !analysis.expectations().iter().all(|checked| checked.holds) {
            return;
        }
        let diagnosed = Diagnosed::new(&analysis);
        let verdict = Verdict::new(&diagnosed, lang);
        let reason = analysis.plan.expectations.iter().find_map(|goal| verdict.reason_for(goal));
        let reason = reason.unwrap_or_else(|| verdict.assessment.first_line(lang));
        self.proof = Some(Proof { script, end: analysis.run.now(), reason });
    }
}
