//! The answer below the script: what each client saw, and the rows of each harm.

use crate::engine::settings_in;
use highwater_explain::message::harms;
use highwater_explain::message::story::{Step, StoryWriter, Table};
use highwater_protocol::Time;

use super::Snapshot;
use crate::state::State;
use crate::text::figures::rough_duration;
use crate::view::{Narration, Next, Steps, StoryStep, View};

/// For each step, whether it goes on at a time, or else is the last that has happened.
pub(super) fn current(steps: &[Step], time: Time) -> impl Iterator<Item = bool> {
    let latest = steps.iter().map(|step| step.when().0).filter(|start| *start <= time).max();
    steps.iter().map(move |step| {
        let mut times = step.times.iter();
        times.any(|&(from, to)| (from..to).contains(&time) || from == to && Some(from) == latest)
    })
}

fn drawn(step: &Step) -> StoryStep {
    StoryStep {
        time: step.instant(),
        number: step.number,
        label: step.time(),
        text: step.text.clone(),
        ending: step.ending.clone(),
        evidence: Vec::new(),
        is_now: false,
    }
}

impl Snapshot<'_> {
    pub(super) fn steps(&self, steps: &[Step], notes: Vec<String>) -> Steps {
        let texts = steps.iter().flat_map(|step| [&step.text, &step.ending]).chain(&notes);
        let settings = self.settings_in(texts.map(String::as_str));
        Steps { settings, steps: steps.iter().map(drawn).collect(), notes }
    }

    /// The rows of each further harm, and then the elections.
    fn folds(&self) -> Option<Vec<(String, Steps)>> {
        let (t, story) = (highwater_words::row(self.lang), self.done.answer(self.lang)?);
        let sentences = self.done.sentences(self.lang);
        let changes = story.kind.and_then(|_| self.done.diagnosed());
        let changes = changes.map(|it| StoryWriter::new(it, &sentences).changes());
        let fold = |heading: String, table: &Table, note: Option<String>| {
            let notes = table.rest.clone().into_iter().chain(note).collect();
            (!table.steps.is_empty()).then(|| (heading, self.steps(&table.steps, notes)))
        };
        let further = story.further.iter().filter_map(|further| {
            // The reason of a wait is one of its rows.
            let reason = further.reason.clone().filter(|_| !further.kind.is_wait());
            fold(t.why(harms::name(further.kind, self.lang)), &further.table, reason)
        });
        Some(further.chain(changes.and_then(|it| fold(t.changes.to_owned(), &it, None))).collect())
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
                closing,
                ..Narration::default()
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
        let Table { steps, rest, .. } = &story.table;
        let notes = rest.iter().chain(&story.beside).chain(&story.notes);
        let mut rows = now.steps(steps, notes.cloned().collect());
        for (row, is_now) in rows.steps.iter_mut().zip(current(steps, now.time)) {
            row.is_now = is_now;
        }
        View::Story(Narration {
            suggestions: Vec::new(),
            clients: story.clients.iter().map(|it| [it.name.clone(), it.saw.clone()]).collect(),
            story: (!steps.is_empty() || done.has_harms()).then_some(rows),
            folds: now.folds().unwrap_or_default(),
            closing: id.and_then(advice),
        })
    }
}
