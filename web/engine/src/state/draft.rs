//! The title and the note that a sender writes in the menu "Share". They go into the script as one
//! step when the menu closes, however it closes. They are stored with every key.

use super::State;
use crate::AttrValue;
use crate::engine;
use crate::msg::{Effect, Field, Own};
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
        // The name in the list of scripts would hide the title.
        let named = self.own_id().filter(|_| field == Field::Title && self.given_name().is_some());
        if let Some(id) = named {
            self.own(Own::Rename(id, String::new()));
        }
        self.read_now();
        if !self.embed {
            self.changed = self.drafted();
            self.follow(&self.changed.clone());
            self.keep();
            self.effects.push(Effect::OutdateFragment);
        }
    }

    pub(super) fn is_drafting(&self) -> bool {
        self.draft.title.is_some() || self.draft.note.is_some()
    }

    /// The script as it will be when the menu closes.
    pub(super) fn drafted(&self) -> AttrValue {
        let text = self.noted().map_or_else(|| self.text.clone(), AttrValue::from);
        self.draft.title.as_ref().map(|title| title::set(&text, title).into()).unwrap_or(text)
    }

    fn noted(&self) -> Option<String> {
        let ((time, words), plan) = self.draft.note.as_ref().zip(self.script.plan())?;
        Some(notes::set(&self.text, plan, *time, words))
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
    pub(crate) fn sharing(&self) -> View {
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
        if !self.is_drafting() {
            return;
        }
        self.read_now();
        let (text, is_noted) = (self.drafted(), self.noted().is_some_and(|it| *it != *self.text));
        let note = std::mem::take(&mut self.draft).note.filter(|_| is_noted);
        self.remember_soon();
        let edit = engine::edit_between(&self.text, &text, String::new());
        let is_written = text != self.text && self.change(edit);
        if !is_written && !self.embed {
            // What was stored ahead of the script goes again.
            self.follow_back(&self.text.clone());
        }
        if let Some((time, words)) = note.filter(|_| is_written) {
            let (x, at) = (self.texts(), reading(time));
            let is_removed = words.trim().is_empty();
            self.seek(time);
            self.say(if is_removed { x.note_removed(&at) } else { x.note_written(&at) }, true);
        }
    }

    pub(super) fn forget_draft(&mut self) {
        self.draft = Draft::default();
    }
}
