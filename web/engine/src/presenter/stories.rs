//! The story of a run as a list of steps.

use crate::engine::settings_in;
use highwater_explain::message::story::{Step, Story};
use highwater_protocol::Time;

use super::Snapshot;
use crate::state::State;
use crate::text::figures::rough_duration;
use crate::view::{Narration, Next, Steps, StoryStep, View};

/// For each step, whether it goes on at a time, or else is the last that has happened.
pub(super) fn current(story: &Story, time: Time) -> impl Iterator<Item = bool> {
    let latest = story.steps.iter().map(|step| step.when.0).filter(|start| *start <= time).max();
    story.steps.iter().map(move |Step { when: (from, to), waits, .. }| {
        // Between the waits that one step tells, nobody waited.
        let is_between = waits.windows(2).any(|pair| (pair[0].1..pair[1].0).contains(&time));
        (*from..*to).contains(&time) && !is_between || from == to && Some(*from) == latest
    })
}

impl Snapshot<'_> {
    pub(super) fn steps(&self, story: &Story) -> Steps {
        let step = |(step, is_now): (&Step, bool)| StoryStep {
            time: step.instant(),
            numbers: step.numbers.clone(),
            label: step.time(),
            text: step.text.clone(),
            is_now,
        };
        let steps = story.steps.iter().zip(current(story, self.time)).map(step).collect();
        let notes = story.ending(self.lang);
        let texts = story.steps.iter().map(|step| &step.text).chain(&notes);
        Steps { settings: self.settings_in(texts.map(String::as_str)), steps, notes }
    }

    /// Those that the reader may change.
    pub(super) fn settings_in<'a>(&self, texts: impl Iterator<Item = &'a str>) -> Vec<String> {
        self.editable.map_or_else(Vec::new, |script| settings_in(script, texts))
    }
}

impl State {
    /// Nothing until the causes are known.
    pub(super) fn narration(&self, now: &Snapshot) -> View {
        let done = now.done;
        if self.is_opening() {
            let slowed = done.slowed_copies().map(|time| now.x.copy_takes(&rough_duration(time)));
            let closing = slowed.map(|words| ("slowed".into(), words));
            return View::Story(Narration {
                suggestions: self.suggestions(),
                story: None,
                closing,
            });
        }
        let Some(story) = done.answer(now.lang) else { return View::Nothing };
        // The advice, where the verdict's button doesn't name it.
        let id = match self.next_step() {
            Next::Normal => Some("change-nothing"),
            Next::Prevent(fix) if fix.short().is_none() => Some("fix"),
            _ => None,
        };
        let advice =
            |id: &'static str| Some((id.into(), done.first_advice(&*self.advised()?, now.lang)?));
        View::Story(Narration {
            suggestions: Vec::new(),
            story: (!story.steps.is_empty() || done.has_harms()).then(|| now.steps(story)),
            closing: id.and_then(advice),
        })
    }
}
