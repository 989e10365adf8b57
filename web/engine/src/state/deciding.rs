//! From which moment on the harm of the run shown was certain, in slices beside everything else.

use super::{State, Work};
use crate::engine::{Deciding, Odds, decide};
use crate::shared::Shared;

#[derive(Default)]
pub struct Decision {
    pub open: bool,
    pub work: Option<Deciding>,
    /// What is known so far, once it has begun.
    pub known: Option<Shared<Option<Odds>>>,
}

impl State {
    pub(super) fn show_decision(&mut self, open: bool) {
        self.decision.open = open;
        self.decide();
    }

    /// Begins if the reader wants to know it of the run shown.
    pub(super) fn decide(&mut self) {
        let this = &mut self.decision;
        if this.open && this.known.is_none() && self.script.runs() {
            this.work = Some(decide(self.script.text()));
            this.known = Some(Shared::default());
            self.soon(Work::Decide);
        }
    }

    pub(super) fn decide_more(&mut self, spare: &mut dyn FnMut() -> bool) {
        let this = &mut self.decision;
        let Some(work) = &mut this.work else { return };
        let finished = work.carry_on(spare).is_some();
        let odds = work.shared.borrow().clone();
        if finished || this.known.as_ref().is_none_or(|known| **known != odds) {
            this.known = Some(Shared::new(odds));
        }
        if finished {
            this.work = None;
        } else {
            self.soon(Work::Decide);
        }
    }

    /// The run is another one.
    pub(super) fn forget_decision(&mut self) {
        (self.decision.work, self.decision.known) = (None, None);
    }
}
