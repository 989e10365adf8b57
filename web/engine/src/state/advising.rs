//! The next step that the page offers, and the search for what would have helped, in slices.

use super::{State, Work};
use crate::engine::{self, Advised, Advisor, carry_on, words};
use crate::msg::{Msg, Overlay};
use crate::shared::Shared;
use crate::view::Next;
use highwater_explain::{counterfactual, headline::Tone};
use highwater_protocol::{Micros, Time};
use highwater_sim::Action;

/// Simulated events between two looks at the clock.
const EVENTS: u64 = 4_000;
const TENTH: Micros = Micros::from_millis(100);

/// The search for advice on the run shown.
#[derive(Default)]
pub(super) struct Search {
    work: Option<Advisor>,
    found: Option<Shared<Advised>>,
    /// Whether the reader wants all advice, not only the fix.
    thorough: bool,
    awaits_causes: bool,
    /// Whether there was any harm.
    has_harms: bool,
}

impl State {
    pub(crate) fn next_step(&self) -> Next {
        let Some(done) = self.done.as_ref().filter(|_| !self.is_stale()) else {
            return self.kept_next_step();
        };
        if let Some(compared) = self.before.contrasted.as_ref().filter(|_| !self.before.is_pinned) {
            let (x, [before, after]) = (self.texts(), compared.settings());
            return Next::Decide {
                back: before.map_or(x.revert.to_owned(), |it| x.revert_to(it)),
                keep: after.map_or(x.keep_change.to_owned(), |it| x.keep_setting(it)),
            };
        }
        if let Some(step) = self.hardening_step() {
            return step;
        }
        let has_late = done.assessment.scorecards().sum(|card| card.late) > 0;
        match done.assessment.tone() {
            Tone::Bad | Tone::Fair => self.prevention(),
            // The lesson says what to do.
            _ if self.is_learning() => Next::Nothing,
            Tone::Good
                if done.plan.schedule.actions.is_empty()
                    || self.first_fault().is_none() && !has_late =>
            {
                let view = self.view.as_ref();
                let partition = view.and_then(|view| view.metadata.partition(self.partition));
                let leader = partition.and_then(|partition| partition.leader);
                let crash = |leader| Msg::Crash(words(&done.plan, &Action::Crash(leader)));
                leader.map_or(Next::Nothing, |leader| Next::Crash(crash(leader)))
            }
            _ if has_late => Next::Late,
            Tone::Good | Tone::Neutral => Next::Nothing,
        }
    }

    /// What prevents the worst that came of the run shown, if a single change does without
    /// weakening durability. Of a long run, the reader has to ask.
    fn prevention(&self) -> Next {
        let done = self.done.as_ref().filter(|_| self.has_harms());
        match (done, &self.search_for_advice.found) {
            _ if self.is_looking_for_fix() => Next::Wait,
            (Some(_), None) => Next::Ask,
            (Some(_), Some(found)) if found.is_normal() => Next::Normal,
            (Some(done), Some(found)) if found.knows_fix => {
                done.fix(found, self.lang).map_or(Next::Learn, Next::Prevent)
            }
            _ => Next::Learn,
        }
    }

    fn is_looking_for_fix(&self) -> bool {
        let search = &self.search_for_advice;
        let has_begun = search.work.is_some() || search.awaits_causes;
        let is_open = has_begun && search.found.as_ref().is_none_or(|it| !it.knows_fix);
        !self.is_learning() && (is_open || self.due.contains(&Work::Examine))
    }

    /// Whether the run shown has any harm that a change of the script could prevent. In a lesson,
    /// that change can be the answer.
    pub(crate) fn has_harms(&self) -> bool {
        self.search_for_advice.has_harms && !self.is_stale() && !self.is_learning()
    }

    /// What was found so far; `None` if nobody has looked.
    pub(crate) fn advised(&self) -> Option<Shared<Advised>> {
        self.search_for_advice.found.clone()
    }

    /// A run is shown. Looks for a fix if that takes only a moment, and for what else the reader
    /// wants to know of each run.
    pub(super) fn examine(&mut self) {
        let Some(done) = self.done.clone().filter(|_| self.job.is_none()) else { return };
        self.find_causes();
        self.decide();
        if std::mem::take(&mut self.comparison.is_wanted) {
            self.compare();
        }
        self.search_for_advice.has_harms = done.has_harms();
        if self.search_for_advice.has_harms && done.is_short() {
            self.search(false);
        }
    }

    /// Shows what would have helped, and looks for all of it.
    pub(super) fn advise(&mut self) {
        // A frame offers only the fix.
        self.overlay = (!self.embed).then_some(Overlay::Advice);
        if !self.search_for_advice.found.as_ref().is_some_and(|found| found.finished) {
            self.search(true);
        }
    }

    /// Begins to try changes, or carries on.
    fn search(&mut self, thorough: bool) {
        let Some(done) = self.done.clone().filter(|_| self.script.runs()) else { return };
        let search = &mut self.search_for_advice;
        search.thorough = thorough;
        search.found.get_or_insert_with(|| Shared::new(Advised::default()));
        search.awaits_causes = !done.has_causes();
        if !search.awaits_causes {
            search.work = search.work.take().or_else(|| done.advise());
            self.soon(Work::Advise);
        }
    }

    /// The trials have blamed faults, so the remedies are known.
    pub(super) fn advise_with_causes(&mut self) {
        if self.search_for_advice.awaits_causes {
            self.search(self.search_for_advice.thorough);
        }
    }

    pub(super) fn advise_more(&mut self, spare: &mut dyn FnMut() -> bool) {
        let search = &mut self.search_for_advice;
        let Some(work) = &mut search.work else { return };
        let (mut finished, thorough) = (false, search.thorough);
        let enough = carry_on(
            || {
                finished = work.advance(EVENTS) == counterfactual::Work::Done;
                finished || (!thorough && work.knows_first())
            },
            spare,
        );
        let tried = search.found.as_ref().map_or(0, |found| found.tried);
        if enough || engine::tried(work.advice()) > tried {
            search.found = Some(Shared::new(Advised::new(work, finished)));
        }
        if finished {
            search.work = None;
        } else if !enough {
            self.soon(Work::Advise);
        }
    }

    /// The run is another one: what was found no longer holds.
    pub(super) fn forget_advice(&mut self) {
        let has_harms = self.search_for_advice.has_harms;
        self.search_for_advice = Search { has_harms, ..Search::default() };
    }

    /// Crashes the leader at a time that is easy to read, and after the first write.
    pub(super) fn crash(&mut self, action: &str) {
        let tenths = self.time.0.div_ceil(TENTH.0).max(1);
        self.add_action(Time(tenths * TENTH.0), action);
    }

    /// Makes a change that was tried against a harm, and keeps the run before it for comparison.
    pub(super) fn try_variant(&mut self, harm: usize, script: &str) {
        self.overlay = None;
        let found = self.search_for_advice.found.as_ref();
        // After typing a moment ago, the change would be one of another text.
        if found.is_some_and(|it| it.has_tried(harm, script)) && self.script.text() == &*self.text {
            self.keep_as_earlier();
            self.change_to(script);
        }
    }

    /// Moves the faults to where they do harm, and keeps the lucky run for comparison.
    pub(super) fn try_unlucky(&mut self) {
        let Some(done) = self.done.clone().filter(|it| it.script == *self.text) else { return };
        if let Some(luck) = done.diagnosed().and_then(|it| it.luck.as_ref()) {
            self.keep_as_earlier();
            self.change_to(&luck.script);
        }
    }

    /// Makes the script's run long enough to show how its failure ends.
    pub(super) fn run_on(&mut self) {
        let Some(done) = self.done.clone().filter(|_| !self.is_stale()) else { return };
        if let Some(open) = &done.assessment.unfinished {
            self.playing = None;
            self.change_to(&open.run_on(&self.text, &done.plan.schedule));
        }
    }
}
