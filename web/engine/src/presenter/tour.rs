//! The words below a narrated run, and its buttons.

use crate::state::State;
use crate::view::{Tour, TourStop, View};
use highwater_explain::tour::{self, Stop};

impl State {
    /// Nothing if the run has no notes and isn't told.
    pub(super) fn told(&self) -> View {
        let (x, stops) = (highwater_words::tour(self.lang), self.stops());
        if stops.is_empty() && !self.tour.is_told {
            return View::Nothing;
        }
        let notes = self.done.as_ref().map_or(0, |done| done.notes().len());
        let has_notes = notes > 0;
        let (is_playing, is_on_tour) = (self.playing.is_some(), self.is_on_tour());
        let go = match stops.iter().any(|stop| stop.time > self.time) {
            _ if is_playing => self.texts().pause,
            _ if !is_on_tour => x.from_start,
            true if has_notes => x.next_note,
            true => x.next_step,
            false => x.to_end,
        };
        let hint = match has_notes {
            _ if is_playing || is_on_tour || stops.is_empty() => String::new(),
            true => tour::hint(notes, self.lang),
            false => x.steps.to_owned(),
        };
        let stop = |Stop { time, label, text }| TourStop { time, label, text };
        View::Tour(Tour {
            shown: stops.iter().position(|stop| stop.time == self.time),
            can_go_back: stops.iter().any(|stop| stop.time < self.time),
            stops: stops.into_iter().map(stop).collect(),
            has_notes,
            hint,
            go: go.to_owned(),
            is_playing,
        })
    }
}
