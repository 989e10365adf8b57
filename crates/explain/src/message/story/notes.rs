//! What trials have shown beside the faults of the worst harm: other ways to it, and chance.

use highwater_sim::ActionKind;
use highwater_sim::waits::Ending;
use highwater_words::count;

use super::StoryWriter;
use crate::causes::{Cause, Causes, Faults, Role};
use crate::message::Sentences;

/// So many lines of the script are listed by number.
const LINES_MAX: usize = 8;

impl StoryWriter<'_> {
    pub(super) fn notes_of_trials(&self) -> Vec<String> {
        let causes = self.causes;
        let Some(cause) = self.diagnosis.first_kind().and_then(|kind| causes.cause(kind)) else {
            return Vec::new();
        };
        let t = highwater_words::cause(self.sentences.lang());
        let sentences = self.sentences;
        let has_faults = self.diagnosis.script.iter().any(|event| !event.faults.is_empty());
        let needs_none = cause.is_proved && cause.faults().is_empty() && has_faults;
        let is_behind_wait = self.diagnosis.stated_waits().any(|it| !it.faults.is_empty());
        let chance = causes.chance.filter(|chance| chance.kind == cause.kind).map(|chance| {
            let (seeds, (least, most)) = (count(chance.seeds), chance.range);
            match chance.harmed < chance.seeds {
                true => t.chance(&count(chance.harmed), &seeds),
                false => t.chance_amount(&seeds, &count(least), &count(most)),
            }
        });
        let timing = cause.timing.as_ref();
        let shifts = timing.and_then(|timing| sentences.line_numbers(causes, &timing.shifting));
        let notes = [
            self.either(causes, cause),
            (needs_none && !is_behind_wait).then(|| t.no_fault.to_owned()),
            chance.or(timing.map(|timing| {
                sentences.story().timing(&count(timing.harmed), &count(timing.tried))
            })),
            shifts.map(|lines| sentences.story().only_shifts(&lines)),
        ];
        notes.into_iter().flatten().collect()
    }

    /// Only if the harm is all of one piece: otherwise it would hold for a part.
    fn either(&self, causes: &Causes, cause: &Cause) -> Option<String> {
        let (t, [piece]) = (highwater_words::texts(self.sentences.lang()), &cause.pieces[..])
        else {
            return None;
        };
        let ways = piece.either.iter().map(|lines| self.sentences.line_numbers(causes, lines));
        match &ways.collect::<Option<Vec<String>>>()?[..] {
            [] => None,
            [first, second] => Some(t.cause.either(first, second)),
            ways => Some(t.cause.any(&ways.join(t.advice.separator))),
        }
    }

    pub fn bystanders(&self) -> Option<String> {
        let lines = self.sentences.line_numbers(self.causes, &self.idle_faults())?;
        Some(highwater_words::cause(self.sentences.lang()).bystanders(&lines))
    }

    /// The line of each fault whose role is known.
    pub fn roles(&self) -> Vec<(u32, Role)> {
        let causes = self.causes;
        let idle = self.idle_faults();
        let is_idle = |line| idle.iter().any(|fault| causes.faults[*fault].line == line);
        let mut roles = causes.roles();
        roles.retain(|(line, role)| *role != Role::Bystander || is_idle(*line));
        roles
    }

    /// The faults that play no part, unless they are at the root of a wait.
    fn idle_faults(&self) -> Faults {
        let causes = self.causes;
        let is_idle = |line: &usize| {
            let first = causes.faults[*line].actions[0];
            let action = &self.why.run().schedule().actions[first as usize].action;
            let mut phases = self.diagnosis.stated_waits().flat_map(|wait| wait.phases());
            // A request that has ended a wait is a remedy.
            let is_remedy = action.kind() == ActionKind::Admin
                && phases.any(|phase| phase.ending == Ending::Action(first));
            let mut behind_waits = self.diagnosis.stated_waits().flat_map(|wait| &wait.faults);
            let is_behind_wait = behind_waits.any(|it| it.action == first);
            !is_remedy && !is_behind_wait
        };
        causes.found.bystanders.iter().copied().filter(is_idle).collect()
    }
}

impl Sentences {
    /// `lines 4 and 7`; `None` without any fault.
    fn line_numbers(&self, causes: &Causes, faults: &Faults) -> Option<String> {
        let t = highwater_words::texts(self.lang());
        let lines = causes.lines(faults);
        let mut numbers: Vec<String> = lines.iter().take(LINES_MAX).map(u32::to_string).collect();
        let list = match lines.len() > LINES_MAX {
            true => {
                numbers.push("…".to_owned());
                numbers.join(t.why.list)
            }
            false => self.names().list(numbers),
        };
        (!lines.is_empty()).then(|| t.cause.lines(&list, &count(lines.len())))
    }

    /// What the budget left no trial for.
    pub fn untried(&self, causes: &Causes) -> Option<String> {
        let t = highwater_words::cause(self.lang());
        let found = &causes.found;
        if !found.untried.is_empty() {
            let lines = self.line_numbers(causes, &found.untried);
            let lines = lines.map_or_else(String::new, |lines| t.in_brackets(&lines));
            return Some(t.untried(&count(found.untried.len()), &lines));
        }
        if found.causes.iter().any(|cause| !cause.is_proved) {
            return Some(t.unproved.to_owned());
        }
        causes.lacks_seeds.then(|| t.settings_untried.to_owned())
    }
}
