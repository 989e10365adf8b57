//! The earlier run that the one shown is compared with: the one before a fix, or a pinned one.

use super::{State, Work};
use crate::engine::{self, Contrasted, Done, Job, Script};
use crate::shared::Shared;
use crate::view::Instead;
use highwater_scenario::link;

#[derive(Default)]
pub struct Before {
    earlier: Option<Shared<Done>>,
    /// A link's earlier run, while it is under way.
    job: Option<Job>,
    /// The part of a link that holds its script.
    pub(super) link: String,
    /// Whether the reader or a link chose it. A fix then doesn't replace it.
    pub is_pinned: bool,
    pub contrasted: Option<Shared<Contrasted>>,
    /// How many comparisons there have been.
    count: u32,
}

impl State {
    pub(super) fn pin(&mut self, pinned: bool) {
        if !pinned {
            self.harden_after_fix();
        }
        self.forget_earlier();
        if pinned {
            self.keep_as_earlier();
            self.before.is_pinned = self.before.earlier.is_some();
        }
        self.remember_soon();
    }

    /// A change is about to be made whose effect the reader wants to see.
    pub(super) fn keep_as_earlier(&mut self) {
        if let Some(done) = self.done.clone().filter(|_| !self.before.is_pinned) {
            self.before.link = link::encode_before(&done.script);
            self.before.earlier = Some(done);
        }
    }

    pub(super) fn revert(&mut self) {
        if let Some(earlier) = self.before.earlier.clone() {
            self.change_to(&earlier.script);
        }
    }

    pub(super) fn forget_earlier(&mut self) {
        self.before = Before { count: self.before.count, ..Before::default() };
    }

    /// Begins the earlier run of a link, if that has one.
    pub(super) fn open_earlier(&mut self, fragment: &str) {
        match link::decode_before(fragment) {
            Some(Ok(text)) => {
                self.before.job = engine::begin_run(&Script::read(&text), None, self.embed, None);
                self.before.is_pinned = self.before.job.is_some();
                self.before.link = link::encode_before(&text);
                self.soon(Work::RunEarlier);
            }
            Some(Err(why)) => self.bad_link = Some((why.message(self.lang), Instead::ScriptAlone)),
            None => {}
        }
    }

    pub(super) fn run_earlier(&mut self, spare: &mut dyn FnMut() -> bool) {
        let Some(job) = &mut self.before.job else { return };
        let Some(done) = job.carry_on(spare) else { return self.soon(Work::RunEarlier) };
        (self.before.job, self.before.earlier) = (None, Some(Shared::new(done)));
        if self.done.as_ref().is_some_and(|done| *done.script == *self.text) {
            self.contrast();
        }
    }

    /// Compares the run shown with the earlier one. Of a run that was cut short, nothing is known.
    pub(super) fn contrast(&mut self) {
        self.before.contrasted = None;
        let both = self.before.earlier.clone().zip(self.done.as_ref());
        let Some((earlier, done)) =
            both.filter(|(it, done)| it.cut_short.or(done.cut_short).is_none())
        else {
            return;
        };
        self.before.count += 1;
        let contrasted = Contrasted::new(self.before.count, earlier, done);
        if !contrasted.contrast.changes.is_empty() {
            self.before.contrasted = Some(Shared::new(contrasted));
        } else if !self.before.is_pinned {
            // The fix was taken back.
            self.forget_earlier();
        }
    }
}
