//! The page as a whole.

use crate::AttrValue;
use crate::engine::{CutShort, Done, Limit};
use crate::state::State;
use crate::text::count;
use crate::text::figures::coarse_instant;
use crate::view::{Page, ShownRun, View};

impl State {
    pub(super) fn page(&self) -> View {
        let done = self.done.as_ref();
        View::Page(Box::new(Page {
            appearance: self.appearance(),
            name: self.menu_name(),
            link: if self.embed { self.fragment().into() } else { AttrValue::default() },
            desk: self.desk,
            is_from_table: self.sweep.opened.is_some(),
            tab: self.tab,
            editing: self.editing,
            is_told: self.tour.is_told,
            is_presenting: self.is_presenting(),
            overlay: self.overlay.clone(),
            note: self.note.clone(),
            unstored: self.unstored_notice(),
            settings: self.settings.is_some(),
            looked_up: self.looked_up.clone(),
            refused: self.refused.clone(),
            bad_link: self.bad_link.as_ref().map(|(why, _)| why.clone()),
            instead: self.bad_link.as_ref().map(|(_, instead)| *instead),
            stale: self.is_stale() && !self.is_half_typed(),
            empty: (self.script.is_blank() || self.is_half_typed()) && done.is_none(),
            errors: self.script.problem_count(true) > 0 && !self.is_half_typed(),
            progress: self.progress(),
            cut_short: done.and_then(|done| self.cut_short(done)),
            unsaved: self.unsaved(),
            guessing: self.lessons.is_guessing(),
            learning: self.is_learning(),
            lesson: self.lessons.step().map(|step| !step.goal.is_empty()),
            reference: self.reference,
            run: done.filter(|_| self.view.is_some()).map(|done| self.shown_run(done)),
        }))
    }

    fn shown_run(&self, done: &Done) -> ShownRun {
        ShownRun {
            time: self.time,
            clock: done.wall_time(self.time),
            end: done.end(),
            partition: self.partition,
            is_whole: self.is_whole(),
            playing: self.playing.is_some(),
            speed: self.speed,
            has_harms: self.has_harms(),
            has_reasons: done.has_reasons(),
            zoomed: self.zoomed().is_some(),
            failures: done.failures,
            story: self.story,
            fate: self.records.fate,
            filter: self.filter,
            search: self.search.clone().into(),
        }
    }

    fn cut_short(&self, done: &Done) -> Option<(String, bool)> {
        let x = self.texts();
        let (now, end) = (coarse_instant(done.end()), coarse_instant(done.plan.schedule.end));
        let (words, by_reader) = match done.cut_short? {
            CutShort::Reader => (x.stopped(&now, &end), true),
            CutShort::Limit(Limit::Events(events)) => (x.cut_short(&now, &count(events)), false),
            CutShort::Limit(Limit::Bytes(bytes)) => {
                (x.too_large(&now, &count(bytes / 1_000_000)), false)
            }
        };
        Some((words, by_reader && self.script.runs() && self.progress().is_none()))
    }
}
