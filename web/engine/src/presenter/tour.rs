//! The words below a narrated run, and its buttons.

use crate::state::State;
use crate::text::count;
use crate::view::{Slide, Tour, TourStop, View};
use highwater_explain::tour::{self, Stop};

impl State {
    /// The note, or else what has happened last. The title comes first, and the verdict last.
    pub(super) fn slide(&self) -> View {
        let (x, stops) = (highwater_words::tour(self.lang), self.stops());
        let (Some(done), Some(picture)) = (&self.done, self.flowing()) else {
            return View::Nothing;
        };
        let stop = stops.iter().find(|stop| stop.time == self.time);
        let (title, is_concluding) = (self.title_for_others(), self.is_concluding());
        let caption = picture.flow.caption(self.caption_time(), &self.motion()).text;
        let (heading, kind) = match (self.step_shown(), stop) {
            _ if is_concluding => {
                (done.assessment.first_line(self.lang), done.assessment.tone().word())
            }
            (Some(step), _) => (step.text.clone(), "note"),
            (_, Some(stop)) if !stop.text.is_empty() => (stop.text.clone(), "note"),
            (_, Some(_)) => (caption, "note"),
            _ if caption.is_empty() => (title.clone(), "note"),
            _ => (caption, "caption"),
        };
        let reason = done.answer(self.lang).filter(|_| is_concluding).map(|it| it.reason.clone());
        // Only the nearest of many notes are stops.
        let times = match done.notes() {
            [] => Vec::from_iter(stops.iter().map(|stop| stop.time)),
            notes => notes.iter().map(|note| note.time).collect(),
        };
        let passed = times.partition_point(|time| *time <= self.time) + usize::from(is_concluding);
        View::Slide(Slide {
            heading,
            kind: kind.to_owned(),
            reason: reason.unwrap_or_default(),
            footer: if passed == 0 { x.present_keys.to_owned() } else { x.footer(&title) },
            place: x.place(&count(passed as u64), &count(times.len() as u64 + 1)),
            is_improvised: self.is_improvising(),
        })
    }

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
