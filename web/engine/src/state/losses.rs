//! "Can this lose data?": looking for failures that do, in slices beside everything else.

use super::{Arrival, State, Work};
use crate::engine::{self, Preventing, Remedies, Searched, Searching, find_losses};
use crate::msg::Overlay;
use crate::shared::Shared;

#[derive(Default)]
pub struct Losses {
    work: Option<Searching>,
    pub stage: LossSearch,
    preventing: Option<Preventing>,
    pub prevention: Prevention,
}

/// How far the search for settings that prevent the loss has come.
#[derive(Clone, PartialEq, Default)]
pub enum Prevention {
    #[default]
    Idle,
    /// So many schedules were tried, of how many.
    Running(u64, u64),
    /// `None` if the finding is no loss.
    Done(Shared<Option<Remedies>>),
}

/// How far the search has come.
#[derive(Clone, PartialEq, Default)]
pub enum LossSearch {
    #[default]
    Idle,
    /// So many schedules were tried.
    Running(u64),
    /// The reader stopped it after so many schedules.
    Stopped(u64),
    Done(Shared<Searched>),
}

impl State {
    /// Whether the script can be searched: it runs to its end.
    pub(crate) fn can_search_losses(&self) -> bool {
        let done = self.done.as_ref().filter(|_| self.script.runs());
        done.is_some_and(|done| done.cut_short.is_none())
    }

    /// Looks for a schedule with these failures that does harm; see [`find_losses`].
    pub(super) fn find_losses(&mut self, failures: &str, alone: bool) {
        self.forget_losses();
        if self.can_search_losses()
            && let Some(work) = find_losses(&self.script, failures, alone)
        {
            let stage = LossSearch::Running(0);
            self.losses = Losses { work: Some(work), stage, ..Losses::default() };
            self.soon(Work::FindLosses);
        }
    }

    pub(super) fn find_losses_more(&mut self, spare: &mut dyn FnMut() -> bool) {
        let this = &mut self.losses;
        let Some(work) = &mut this.work else { return self.prevent_losses_more(spare) };
        let Some(searched) = work.carry_on(spare) else {
            this.stage = LossSearch::Running(work.shared.get());
            return self.soon(Work::FindLosses);
        };
        this.work = None;
        // Readers who have closed the list learn the result too.
        if self.overlay != Some(Overlay::Losses) {
            let told = searched.sentences(self.lang).into_iter().next().unwrap_or_default();
            self.say(told, false);
        }
        self.losses.stage = LossSearch::Done(Shared::new(searched));
    }

    /// Stops the search, or the one for settings that prevent what it has found.
    pub(super) fn stop_finding_losses(&mut self) {
        (self.losses.preventing, self.losses.prevention) = (None, Prevention::Idle);
        if let LossSearch::Running(tried) = self.losses.stage {
            (self.losses.work, self.losses.stage) = (None, LossSearch::Stopped(tried));
        }
    }

    /// Looks for settings that prevent the loss that was found.
    pub(super) fn prevent_losses(&mut self) {
        let LossSearch::Done(searched) = &self.losses.stage else { return };
        self.losses.preventing = searched.prevent(None);
        self.losses.prevention = Prevention::Running(0, 0);
        self.soon(Work::FindLosses);
    }

    fn prevent_losses_more(&mut self, spare: &mut dyn FnMut() -> bool) {
        let this = &mut self.losses;
        let Some(work) = &mut this.preventing else { return };
        let Some(remedies) = work.carry_on(spare) else {
            let (tried, all) = work.shared.get();
            this.prevention = Prevention::Running(tried, all);
            return self.soon(Work::FindLosses);
        };
        this.preventing = None;
        this.prevention = Prevention::Done(Shared::new(remedies));
    }

    /// Writes a setting that prevents the loss into the reader's script.
    pub(super) fn use_remedy(&mut self, place: usize) {
        let Prevention::Done(found) = self.losses.prevention.clone() else { return };
        let Some(remedies) = &*found else { return };
        self.read_now();
        let Some(text) = engine::with_remedy(&self.script, remedies, place) else { return };
        let [words, result] = remedies.sentences(self.lang).swap_remove(place);
        self.overlay = None;
        self.playing = None;
        self.keep_as_earlier();
        self.change(engine::edit_between(self.script.text(), &text, String::new()));
        self.say(engine::join(&words, &result), true);
    }

    /// Shows the script that was found. The one before it stays among the reader's own.
    pub(super) fn open_loss(&mut self) {
        let LossSearch::Done(searched) = self.losses.stage.clone() else { return };
        let Some(script) = searched.script() else { return };
        self.arrival = Some(Arrival::default());
        // The page then explains what this script loses.
        self.acted = true;
        self.add_own(script.to_owned());
        self.say(self.texts().losses_opened.to_owned(), true);
    }

    /// The script is another one: what was found no longer holds.
    pub(super) fn forget_losses(&mut self) {
        self.losses = Losses::default();
    }
}
