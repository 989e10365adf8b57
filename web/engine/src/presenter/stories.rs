//! The story of a run as a list of steps.

use highwater_explain::message::story::{Step, Story};
use highwater_protocol::Time;

use super::Snapshot;
use crate::view::{Steps, StoryStep, View};

/// For each step, whether it goes on at a time, or else is the last that has happened.
pub(super) fn current(story: &Story, time: Time) -> impl Iterator<Item = bool> {
    let latest = story.steps.iter().map(|step| step.when.0).filter(|start| *start <= time).max();
    story.steps.iter().map(move |Step { when: (from, to), .. }| {
        (*from..*to).contains(&time) || from == to && Some(*from) == latest
    })
}

impl Snapshot<'_> {
    pub(super) fn steps(&self, story: &Story) -> Steps {
        let step = |(step, is_now): (&Step, bool)| StoryStep {
            // At a wait's first instant, the picture has nothing to show yet.
            time: if step.is_wait {
                Time(step.when.0.0.midpoint(step.when.1.0))
            } else {
                step.when.0
            },
            label: step.time(),
            text: step.text.clone(),
            is_now,
        };
        let steps = story.steps.iter().zip(current(story, self.time)).map(step).collect();
        let (title, reason) = (story.headline.clone(), story.reason.clone());
        Steps { title, reason, steps, notes: story.ending(self.lang) }
    }

    /// Nothing for a run in which nothing happened.
    pub fn story(&self) -> View {
        let story = self.done.answer(self.lang);
        let story = story.filter(|own| !own.steps.is_empty() || self.done.has_harms());
        story.map_or(View::Nothing, |story| View::Story(self.steps(story)))
    }
}
