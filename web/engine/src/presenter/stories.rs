//! The story of a run: as a list of steps, and on the time axis.

use highwater_chart::TimeAxis;
use highwater_explain::message::story::{Step, Story};
use highwater_protocol::Time;

use super::Snapshot;
use crate::view::{PhaseBand, Pin, Steps, StoryStep, View};

/// Steps within this many CSS pixels share a pin.
const PINS_APART: f64 = 34.0;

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

    /// Where waits overlap, the earlier one is shown.
    pub fn phases(&self, width: u32) -> View {
        let (start, end) = (self.window.0, self.window.1.max(Time(1)));
        let axis = TimeAxis { from: start, to: end, x0: 0.0, x1: f64::from(width) };
        let mut shown: Vec<(Time, Time)> = Vec::new();
        for step in self.done.answer(self.lang).into_iter().flat_map(|story| &story.steps) {
            let from = step.when.0.max(shown.last().map_or(start, |last| last.1));
            let to = step.when.1.min(end);
            if step.is_wait && from < to {
                shown.push((from, to));
            }
        }
        View::Phases(
            shown
                .into_iter()
                .map(|(from, to)| PhaseBand {
                    x: axis.x_of(from),
                    width: axis.x_of(to) - axis.x_of(from),
                })
                .collect(),
        )
    }

    /// The steps on a slider of this width. Those that are close share a pin.
    pub fn pins(&self, width: u32) -> View {
        let (from, to) = (self.window.0, self.window.1.max(Time(1)));
        let axis = TimeAxis { from, to, x0: 0.0, x1: f64::from(width) };
        let story = self.done.answer(self.lang).filter(|_| width > 0);
        let steps = story.map_or(&[][..], |story| &story.steps);
        let mut places: Vec<usize> = (0..steps.len()).collect();
        places.retain(|place| (from..=to).contains(&steps[*place].when.0));
        let x = |place: &usize| axis.x_of(steps[*place].when.0);
        let pin = |close: &[usize]| {
            let numbers = match close {
                [first, .., last] => format!("{}–{}", first + 1, last + 1),
                _ => (close[0] + 1).to_string(),
            };
            let said = close.iter().map(|place| format!("{}. {}", place + 1, steps[*place].text));
            Pin {
                time: steps[close[0]].when.0,
                x: x(&close[0]),
                numbers,
                said: said.collect::<Vec<_>>().join("\n"),
            }
        };
        View::Pins(places.chunk_by(|a, b| x(b) - x(a) < PINS_APART).map(pin).collect())
    }
}
