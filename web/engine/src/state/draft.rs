//! The title and the note that a sender writes in the menu "Share". They go into the script as one
//! step when the menu closes, however it closes.

use super::State;
use crate::engine;
use crate::msg::{Field, Own};
use crate::view::{Sharing, View};
use highwater_explain::tour::reading;
use highwater_protocol::Time;
use highwater_scenario::{notes, title};

#[derive(Default)]
pub(super) struct Draft {
    title: Option<String>,
    note: Option<(Time, String)>,
}

impl State {
    pub(super) fn write_field(&mut self, field: Field, text: String) {
        match field {
            Field::Title => self.draft.title = Some(text),
            Field::Note => self.draft.note = Some((self.time_of_note(), text)),
        }
    }

    /// The instant shown. A click on the charts has more digits than anybody means, so it is
    /// rounded, but not past anything that changes the story.
    fn time_of_note(&self) -> Time {
        let Some(done) = self.done.as_ref() else { return self.time };
        let is_exact = self.zoomed().is_some()
            || self.step_shown().is_some()
            || done.notes().iter().any(|note| note.time == self.time);
        let next = self.listing.after(done.facts(), self.time).unwrap_or(Time::NEVER);
        let rounded = [100_000, 1_000].map(|unit| Time(self.time.0.next_multiple_of(unit)));
        let mut fitting = rounded.into_iter().filter(|time| *time < next && *time <= done.end());
        fitting.next().filter(|_| !is_exact).unwrap_or(self.time)
    }

    /// Nothing in a lesson, whose link has no script.
    pub fn sharing(&self) -> View {
        if self.lessons.place.is_some() || self.script.is_blank() {
            return View::Nothing;
        }
        let time = self.time_of_note();
        let note = self.script.plan().filter(|_| self.done.is_some()).map(|plan| {
            (reading(time), notes::written_at(self.script.text(), plan, time).unwrap_or_default())
        });
        let title = self.given_name().map(str::to_owned).or_else(|| title::own(&self.text));
        View::Sharing(Sharing { title: title.unwrap_or_default(), note })
    }

    pub(super) fn write_draft(&mut self) {
        let Draft { title, note } = std::mem::take(&mut self.draft);
        if title.is_none() && note.is_none() {
            return;
        }
        self.read_now();
        let (x, mut text) = (self.texts(), self.text.to_string());
        let mut said = None;
        if let Some(((time, words), plan)) = note.as_ref().zip(self.script.plan()) {
            text = notes::set(&text, plan, *time, words);
            let at = reading(*time);
            let is_removed = words.trim().is_empty();
            let words = if is_removed { x.note_removed(&at) } else { x.note_written(&at) };
            said = Some((*time, words)).filter(|_| text != *self.text);
        }
        if let Some(title) = &title {
            text = title::set(&text, title);
            // The name in the list of scripts would hide the title.
            if let Some(id) = self.own_id().filter(|_| self.given_name().is_some()) {
                self.own(Own::Rename(id, String::new()));
            }
        }
        if text != *self.text
            && self.change(engine::edit_between(&self.text, &text, String::new()))
            && let Some((time, words)) = said
        {
            self.seek(time);
            self.say(words, true);
        }
    }

    pub(super) fn forget_draft(&mut self) {
        self.draft = Draft::default();
    }
}
