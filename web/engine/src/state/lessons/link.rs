//! The address of a lesson, and links to it: `#lesson=4&step=2&answers=1,3&script=...`. An author's
//! lesson has its text in place of the number.

use crate::engine;
use crate::state::{Arrival, State};
use crate::view::Instead;
use highwater_scenario::link::{self, LinkError};

const LESSON: &str = "lesson=";
const STEP: &str = "step=";
const ANSWERS: &str = "answers=";

/// What an address says beside the lesson.
#[derive(Default)]
pub(super) struct Linked {
    step: usize,
    answers: Vec<Option<usize>>,
    script: Option<Result<String, LinkError>>,
}

/// Addresses count from 1.
fn index(number: &str) -> Option<usize> {
    Some(number.parse::<usize>().ok()?.saturating_sub(1))
}

impl State {
    /// Notes the step that an address names. Returns whether it opens one of Highwater's lessons.
    pub(in crate::state) fn open_lesson_address(&mut self, fragment: &str) -> bool {
        let parts = || fragment.trim_start_matches('#').split('&');
        let part = |name| parts().find_map(|part| part.strip_prefix(name));
        self.lessons.wanted_step = part(STEP).and_then(index).map(|step| Linked {
            step,
            answers: part(ANSWERS).unwrap_or_default().split(',').map(index).collect(),
            script: link::decode_answer(fragment),
        });
        let Some(lesson) = part(LESSON).and_then(index) else { return false };
        if self.text.is_empty() {
            self.load_preset(engine::first_preset().id);
        }
        self.open_lesson(Some(lesson));
        true
    }

    /// Goes to the step of the address, or else to `step`, or else to the first unfinished one.
    pub(super) fn go_to_wanted_step(&mut self, lesson: usize, step: Option<usize>) {
        let lessons = &mut self.lessons;
        let count = lessons.all[lesson].steps.len();
        let linked = lessons.wanted_step.take().filter(|it| it.step < count);
        let step = step.filter(|step| *step < count).or_else(|| lessons.unfinished(lesson));
        let linked = linked.unwrap_or(Linked { step: step.unwrap_or(0), ..Linked::default() });
        self.go_to_lesson((lesson, linked.step));
        match linked.script {
            // It comes after the reader's own script, so undo leads back to that.
            Some(Ok(script)) if script != *self.text => {
                self.set_lesson_script(Some(script.clone()));
                self.lessons.linked_answer = Some(script);
            }
            Some(Err(why)) => self.bad_link = Some((why.message(self.lang), Instead::Lesson)),
            _ => {}
        }
        let lessons = &mut self.lessons;
        let guesses = lessons.guesses.iter_mut().zip(&lessons.bets);
        for ((guess, bet), answer) in guesses.zip(linked.answers) {
            *guess = answer.filter(|choice| *choice < bet.choices.len());
        }
        if let Some(time) = self.answered() {
            self.arrival = Some(Arrival { is_linked: true, ..Arrival::at(Some(time)) });
        }
    }

    pub(crate) fn shows_linked_answer(&self) -> bool {
        self.lessons.linked_answer.as_deref() == Some(&*self.text)
    }

    /// The start of the fragment of the lesson that the reader is in.
    pub(in crate::state) fn lesson_fragment(&self) -> Option<String> {
        let (lesson, _) = self.lessons.place?;
        match &self.lessons.own {
            Some(own) => link::encode_exact(&own.text).ok(),
            None => Some(format!("#{LESSON}{}", lesson + 1)),
        }
    }

    /// What follows that in a link for others: the step, and its script if that has changed.
    /// They give their own answers to its questions.
    pub(in crate::state) fn step_in_link(&self) -> String {
        let step = self.lessons.place.map_or(0, |(_, step)| step);
        let is_changed = self.lessons.start().is_some_and(|start| start != *self.text);
        let script = if is_changed { link::encode_answer(&self.text) } else { String::new() };
        format!("&{STEP}{}{script}", step + 1)
    }

    /// The fragment with which a reload finds the step and the answers again. The reader's own
    /// script is stored, and can be newer than the address.
    pub(in crate::state) fn lesson_address(&self) -> Option<String> {
        let (fragment, lessons) = (self.lesson_fragment()?, &self.lessons);
        let (lesson, step) = lessons.place?;
        let number = |guess: &Option<usize>| guess.map_or(String::new(), |it| (it + 1).to_string());
        let answers = lessons.guesses.iter().map(number).collect::<Vec<_>>().join(",");
        let answers = match answers.trim_end_matches(',') {
            "" => String::new(),
            answers => format!("&{ANSWERS}{answers}"),
        };
        let is_at_start = step == 0 && lessons.unfinished(lesson).unwrap_or(0) == 0;
        Some(match self.shows_linked_answer() {
            true => format!("{fragment}{}{answers}", self.step_in_link()),
            false if is_at_start && answers.is_empty() => fragment,
            false => format!("{fragment}&{STEP}{}{answers}", step + 1),
        })
    }
}
