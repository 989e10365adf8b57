//! The line that the reader is typing is unfinished, not wrong. Its problems wait until the cursor
//! leaves it, and so do those that it causes in other lines.

use super::State;
use super::faults::line_of;
use crate::AttrValue;
use crate::engine::{Done, Script};
use crate::shared::Shared;
use crate::view::{Next, Problem};

#[derive(Clone, PartialEq)]
pub(crate) struct Typing {
    /// The problems from before the first key: each one's code, and the text of its line.
    known: Vec<(AttrValue, String)>,
    had_errors: bool,
    /// What the verdict offered when the script last ran, and for which run.
    offered: Option<(Next, Shared<Done>)>,
}

fn identity(problem: &Problem, script: &Script) -> (AttrValue, String) {
    (problem.code.clone(), line_of(script.text(), problem.line))
}

impl State {
    /// The editor says this before it sends the first key's text.
    pub(super) fn set_typing(&mut self, is_typing: bool) {
        self.typing = is_typing.then(|| {
            let script = Script::read(&self.text);
            let problems = script.problems(self.lang);
            Typing {
                known: problems.iter().map(|problem| identity(problem, &script)).collect(),
                had_errors: script.problem_count(true) > 0,
                offered: None,
            }
        });
        // A text that hasn't been read yet is marked when it is.
        if !is_typing && self.script.text() == &*self.text {
            self.effects.push(self.mark());
        }
    }

    pub(crate) fn typing(&self) -> Option<Typing> {
        self.typing.clone()
    }

    /// The problems of the script: those that are shown, and those that wait.
    pub(crate) fn sorted_problems(&self) -> (Vec<Problem>, Vec<Problem>) {
        let is_shown = |problem: &Problem| match &self.typing {
            Some(typing) => typing.known.contains(&identity(problem, &self.script)),
            None => true,
        };
        self.script.problems(self.lang).into_iter().partition(is_shown)
    }

    pub(crate) fn shown_problems(&self) -> Vec<Problem> {
        self.sorted_problems().0
    }

    /// Whether the script has errors only since the reader began this line.
    pub(crate) fn is_half_typed(&self) -> bool {
        let was_sound = self.typing.as_ref().is_some_and(|typing| !typing.had_errors);
        was_sound && self.script.problem_count(true) > 0
    }

    /// Notes the verdict's button, before a key can leave the script unfinished.
    pub(super) fn keep_next_step(&mut self) {
        if self.typing.is_some() && self.script.runs() {
            let next =
                Some(self.next_step()).filter(|next| !matches!(next, Next::Wait | Next::Testing));
            if let Some(typing) = &mut self.typing {
                typing.offered = next.zip(self.done.clone());
            }
        }
    }

    pub(super) fn kept_next_step(&self) -> Next {
        let typing = self.typing.as_ref().filter(|_| self.is_half_typed());
        match typing.and_then(|typing| typing.offered.as_ref()) {
            Some((next, run)) if self.done.as_ref() == Some(run) => next.clone(),
            _ => Next::Nothing,
        }
    }
}
