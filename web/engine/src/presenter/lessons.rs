//! The lesson that the reader is in.

use crate::engine;
use crate::state::State;
use crate::view::{Goal, Lesson, View};

impl State {
    pub(super) fn lesson(&self) -> View {
        let lessons = &self.lessons;
        let Some((place, step)) = lessons.place.zip(lessons.step()) else { return View::Nothing };
        let title = |(number, lesson): (usize, &engine::Lesson)| {
            (lesson.title.clone().into(), lessons.unfinished(number).is_none())
        };
        let next = lessons.next().filter(|_| !lessons.is_guessing());
        let goals = self.goals();
        let reached = Goal::are_reached(&goals);
        let explained = if goals.is_empty() { !lessons.is_guessing() } else { reached };
        View::Lesson(Box::new(Lesson {
            all: lessons.all.iter().enumerate().map(title).collect(),
            number: place.0,
            step: (place.1 + 1, lessons.all[place.0].steps.len()),
            title: step.title.clone().into(),
            text: step.text.clone(),
            bets: lessons.bets.iter().cloned().zip(lessons.guesses.iter().copied()).collect(),
            asks_about_other: self.asks_about_other(),
            is_linked: self.shows_linked_answer(),
            goals,
            hints: step.hints.iter().take(lessons.hints).cloned().collect(),
            has_more_hints: lessons.hints < step.hints.len(),
            finished: lessons.is_finished(place),
            after: if explained { step.after.clone() } else { Vec::new() },
            next: next.map(|(lesson, _)| lesson != place.0),
        }))
    }
}
