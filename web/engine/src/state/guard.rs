//! The one check that every control's change of the script passes.

use super::State;
use crate::engine::Script;

impl State {
    /// Whether a control may write this text: a script that runs must still run. If not, a note
    /// says what is in the way.
    pub(super) fn allows(&mut self, text: &str) -> bool {
        let mut problems = Script::read(text).problems(self.lang).into_iter();
        let Some(error) = problems.find(|it| it.error) else { return true };
        if Script::read(&self.text).problem_count(true) > 0 {
            return true;
        }
        let (x, line) = (self.texts(), super::faults::line_of(text, error.line));
        let why = match self.text.lines().position(|own| own.trim() == line) {
            Some(index) => x.guard_line(&error.message, &(index + 1).to_string(), &line),
            None => x.guard_value(&error.message),
        };
        self.say(why, false);
        false
    }
}
