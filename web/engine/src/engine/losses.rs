//! Looking for failures that lose data.

use super::script::{Script, says_the_same};
use highwater_explain::counterfactual::Change;
use highwater_scenario::ast::{Content, Statement};
use highwater_scenario::{edit, parse};
use highwater_search::{
    Remedies, SCHEDULES, Search, Searched, Searching, Space, numbers, without_faults,
};

/// Prepares to add `failures`, written as for `highwater search --faults`. With `alone` they
/// replace the script's own. What the script expects plays no part: the page asks about data.
/// `None` if there is nothing to search.
pub(crate) fn find_losses(script: &Script, failures: &str, alone: bool) -> Option<Searching> {
    let text = without_goal(script.text());
    let text = if alone { without_faults(&text) } else { text };
    let space = Space::around(&text, failures.parse().ok()?)?;
    Some(Search { space, numbers: numbers(0, SCHEDULES), findings_max: 1 }.begin())
}

/// The lines of the script found that `script` doesn't have.
pub(crate) fn added(searched: &Searched, script: &Script) -> Vec<String> {
    // Lines that stand together are aligned, so spaces can differ.
    let words = |line: &str| line.split_whitespace().map(str::to_owned).collect::<Vec<_>>();
    let own = highwater_scenario::format(script.text());
    let own: Vec<_> = own.lines().map(words).collect();
    let found = searched.script().unwrap_or_default().lines();
    found.filter(|line| !own.contains(&words(line))).map(str::to_owned).collect()
}

/// Whether the script found is another one than `script`, but for a lesson's goal.
pub(crate) fn is_new(searched: &Searched, script: &Script) -> bool {
    let plain = without_goal(script.text());
    searched.script().is_some_and(|found| !says_the_same(&without_goal(found), &plain))
}

/// The script with the setting at this place in the list of those tried.
pub(crate) fn with_remedy(script: &Script, remedies: &Remedies, place: usize) -> Option<String> {
    let (trial, _) = remedies.tried.get(place)?;
    Some(Change::apply_all(&trial.changes, script.text()))
}

fn without_goal(script: &str) -> String {
    let lines = parse(script).0.lines.into_iter().rev();
    let goal =
        lines.filter(|line| matches!(line.content, Content::Statement(Statement::Expect(_))));
    goal.fold(script.to_owned(), |script, line| edit::remove_line(&script, line.number))
}

/// Whether a script has failures of its own.
pub(crate) fn has_failures(script: &Script) -> bool {
    without_faults(script.text()) != script.text()
}
