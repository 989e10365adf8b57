//! Which actions come from a repeated line.
//!
//! The simulator doesn't read this. Stories and charts do, to name such a line once.

use super::{Action, Schedule, TimedAction};
use highwater_protocol::{Micros, Time};

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Repeat {
    /// The actions of its first round.
    pub first: Vec<TimedAction>,
    pub every: Micros,
    pub rounds: u32,
}

impl Repeat {
    pub fn start(&self) -> Time {
        self.first[0].at
    }

    fn has(&self, at: Time, action: &Action) -> bool {
        self.first.iter().any(|first| {
            let later = at.since(first.at).0;
            first.at <= at
                && later.is_multiple_of(self.every.0)
                && later / self.every.0 < self.rounds.into()
                && first.action == *action
        })
    }
}

impl Schedule {
    /// The repeated line that the action at an index comes from.
    pub fn repeat_of(&self, index: u32) -> Option<&Repeat> {
        let timed = self.actions.get(index as usize)?;
        let aimed = self.environment.resolved.get(&index);
        let aimed = aimed.map(|aimed| Action::Aimed(Box::new(aimed.clone())));
        let written = aimed.as_ref().unwrap_or(&timed.action);
        self.environment.repeats.iter().find(|repeat| repeat.has(timed.at, written))
    }
}
