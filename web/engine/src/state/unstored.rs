//! Work that the browser, or the tool behind `highwater open`, has not stored. The page says so
//! until it is stored, and offers it as a file.

use super::{State, title_of};
use crate::AttrValue;
use crate::library::{Change, ScriptId};
use crate::msg::Effect;
use crate::text::snippet;
use highwater_scenario::secrets::mask;

pub(super) struct Unstored {
    /// `None` for an answer to a lesson.
    id: Option<ScriptId>,
    title: String,
    text: AttrValue,
    /// Whether the reader has saved it as a file or closed the notice, since the last failure.
    is_settled: bool,
}

impl State {
    /// Hears whether the last state of a script, or of the answers to lessons, was stored.
    pub(super) fn hear_if_stored(&mut self, id: Option<ScriptId>, is_stored: bool) {
        let work = match id {
            _ if is_stored => None,
            Some(id) => self.library.find(id).map(|script| match id.is_file() {
                true => (script.name.clone(), script.text.clone()),
                false => (title_of(script, self.lang), script.text.clone()),
            }),
            None => self.has_own_answer().then(|| (self.name.clone(), self.text.clone())),
        };
        // The answers to all lessons are stored together, so a failure leaves the others unstored.
        let is_same = |it: &Unstored| it.id == id && (id.is_some() || it.title == self.name);
        self.unstored.retain(|it| !(is_same(it) || is_stored && it.id == id));
        let unstored = |(title, text)| Unstored { id, title, text, is_settled: false };
        self.unstored.extend(work.map(unstored));
    }

    pub(super) fn is_unstored(&self, id: ScriptId) -> bool {
        self.unstored.iter().any(|it| it.id == Some(id))
    }

    /// A script was deleted, so there may be room for the others.
    pub(super) fn store_again(&mut self) {
        let scripts = self.unstored.iter().filter_map(|it| self.library.find(it.id?));
        self.effects.extend(scripts.map(|script| Effect::Store(Change::Keep(script.clone()))));
    }

    /// What the page says of the last work that wasn't stored.
    pub(crate) fn unstored_notice(&self) -> Option<String> {
        let Unstored { id, title, .. } = self.unstored.iter().rfind(|it| !it.is_settled)?;
        Some(match id.is_some_and(ScriptId::is_file) {
            true => self.texts().file_not_saved(title),
            false => self.texts().not_stored(title),
        })
    }

    /// The reader answers that notice: they save the work as a file, or go on without.
    pub(super) fn settle_unstored(&mut self, as_file: bool) {
        let Some(work) = self.unstored.iter_mut().rfind(|it| !it.is_settled) else { return };
        work.is_settled = true;
        if as_file {
            let name = match work.id.is_some_and(ScriptId::is_file) {
                true => work.title.clone(),
                false => format!("{}.hw", snippet::file_name(&work.title)),
            };
            self.effects.push(Effect::SaveText(mask(&work.text).into_owned(), name));
        }
    }
}
