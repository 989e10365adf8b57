//! What to try against a harm. Every part of its reasons has remedies, and so has every command
//! that trials have blamed. The faults' remedies are in `counterfactual/remedies/faults.rs`.

use highwater_protocol::order;
use highwater_sim::ledger::harms::Kind;

use super::blame::SEQUEL;
use super::rule::Part;
use super::{RootCause, Rule, ScriptEvent};

/// So many causes of a harm get their remedies tried, and so many commands are left out.
const CAUSES_MAX: usize = 8;
const COMMANDS_MAX: usize = 3;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Remedy {
    /// What helps against a rule, for the nodes and the partition of the cause at this place.
    Against { rule: Rule, cause: usize },
    /// The command with this index in the schedule.
    LeaveOut(u32),
}

pub(super) fn of(kind: Kind, causes: &[RootCause], script: &[ScriptEvent]) -> Vec<Remedy> {
    let mut places: Vec<usize> = (0..causes.len()).collect();
    let is_repeat = |place: &usize| {
        causes[..*place].iter().any(|other| other.likeness() == causes[*place].likeness())
    };
    order::sort_by_key(&mut places, is_repeat);
    // A client should outlast a failover, before anybody shortens that.
    if causes.first().is_some_and(|cause| cause.rule.is_of_failover()) {
        order::sort_by_key(&mut places, |place| causes[*place].rule != Rule::GaveUp);
    }
    let against = places.into_iter().take(CAUSES_MAX).flat_map(|cause| {
        rules_of(&causes[cause]).into_iter().map(move |rule| Remedy::Against { rule, cause })
    });
    let blamed = script.iter().filter(|it| it.is_command && it.blamed_for.contains(&kind));
    against.chain(blamed.take(COMMANDS_MAX).map(|it| Remedy::LeaveOut(it.actions[0]))).collect()
}

/// Its own rule, and those of its faults, of its delay and of the timer that ended it.
fn rules_of(cause: &RootCause) -> Vec<Rule> {
    let Some(wait) = cause.wait.as_ref().filter(|_| cause.bug.is_none()) else {
        return vec![cause.rule];
    };
    let in_chains = wait.waits().filter_map(|wait| Rule::of_wait(wait.kind));
    let of_faults = in_chains.filter(|rule| match rule.part() {
        Part::Fault => true,
        part => (part == Part::Delay || *rule == Rule::Quorum) && wait.length() > SEQUEL,
    });
    let others = wait.expired().and_then(|timer| Rule::of_wait(timer.kind));
    order::distinct(of_faults.chain(others).chain([cause.rule]))
}
