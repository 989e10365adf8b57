//! Whose the text on the page is. What the reader writes or changes is kept as a script of their
//! own; what an example or a link brought is not, until the reader changes it.

use super::State;
use super::secrets::Wholes;
use crate::AttrValue;
use crate::engine::{self, Preset};
use crate::i18n::Lang;
use crate::library::{Change, OwnScript, ScriptId};
use crate::msg::{Desk, Effect, Own, TourMove};
use crate::shared::Shared;
use crate::storage;
use highwater_scenario::format;
use highwater_scenario::link::picture;
use highwater_scenario::secrets::mask;
use highwater_scenario::text;
use highwater_scenario::title::earlier_example;

#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub(crate) enum Origin {
    /// Nothing yet, or lines that the page offers to start from.
    #[default]
    New,
    Example,
    Link,
    /// What the reader changes in a lesson is only an answer to it, and is kept with its step.
    Lesson,
    Own(ScriptId),
}

/// More than the editor can take back.
const TURNS_MAX: usize = 400;

/// What the page must know to keep the reader's scripts apart.
#[derive(Default)]
pub(super) struct Keeping {
    /// The number of this page, and how many scripts were begun in it.
    page: u32,
    begun: u32,
    pub(super) origin: Origin,
    /// Whether the reader has changed it since it was last kept.
    changed: bool,
    /// In a lesson, the step that the text belongs to.
    step: Option<(usize, usize)>,
    /// Where an edit made another script of the text: undoing that edit leads back there.
    turns: Vec<Turn>,
    wholes: Wholes<ScriptId>,
}

/// What a script is called: as the reader named it, or by its text.
pub(crate) fn title_of(script: &OwnScript, lang: Lang) -> String {
    let by_text = || engine::name(&script.text, engine::preset(&script.example), lang);
    script.given_name().map_or_else(by_text, str::to_owned)
}

impl Keeping {
    pub(crate) fn new(page: u32) -> Keeping {
        Keeping { page, ..Keeping::default() }
    }
}

/// The text before or after it became another script.
struct Turn {
    text: AttrValue,
    origin: Origin,
    preset: Option<&'static Preset>,
    /// The copy that the reader's next change made of it.
    began: Option<ScriptId>,
}

impl State {
    /// Handles what is about the reader's own scripts.
    pub(super) fn own(&mut self, msg: Own) {
        // An example can have opened another view.
        if matches!(msg, Own::New | Own::Open(_)) {
            self.tab = self.first_tab();
        }
        match msg {
            Own::New => {
                self.bring(String::new(), Origin::New);
                self.edit_script();
            }
            Own::Open(id) => self.open_own(id),
            Own::Rename(id, name) => self.change_library(Change::Rename(id, mask(&name).into())),
            Own::Delete(id) => {
                let place = self.library.scripts().iter().position(|script| script.id == id);
                self.deleted = place.map(|at| (at, self.library.scripts()[at].clone()));
                self.change_library(Change::Delete(id));
                self.store_again();
            }
            Own::Restore => {
                if let Some((place, script)) = self.deleted.take() {
                    self.change_library(Change::Restore(place, script));
                }
            }
            Own::Import(text) if engine::is_lesson(&text) => self.bring(text, Origin::Link),
            Own::Import(text) => {
                self.add_own(text);
                self.begin_history();
            }
            Own::ImportFile { bytes, text } => self.import_file(&bytes, &text),
            Own::Changed(changes) => changes.into_iter().for_each(|change| self.learn(change)),
            Own::Stored(id, is_stored) => return self.hear_if_stored(id, is_stored),
            Own::Settle(as_file) => return self.settle_unstored(as_file),
        }
        self.rename();
    }

    /// Opens a script, a lesson, or a picture that carries a script.
    fn import_file(&mut self, bytes: &[u8], decoded: &str) {
        // The browser doesn't say whether it has replaced any bytes.
        let checked = text::check(decoded, bytes.len(), !bytes.ends_with(decoded.as_bytes()));
        let (reason, help) = match (picture::fragment_in(bytes, decoded), checked) {
            (Some(Ok(fragment)), _) => {
                self.load_fragment(&fragment);
                return self.move_on_tour(TourMove::Leave);
            }
            (None, Ok(())) => return self.own(Own::Import(text::normalize(decoded))),
            (Some(Err(error)), _) => (error.message(self.lang), error.help(self.lang)),
            (None, Err(error)) => (error.message(self.lang), error.help(self.lang)),
        };
        // The menu would cover the note.
        self.overlay = None;
        self.say(self.texts().file_unreadable(&reason, help), false);
    }

    /// Gives the page the name of its script.
    pub(super) fn rename(&mut self) {
        let step = self.lessons.step();
        self.name = step.map_or_else(|| self.script_title(), |step| step.title.clone());
        let title = format!("{} · {}", self.name, self.texts().app_name);
        self.effects.push(Effect::Title(title));
    }

    /// What the script itself is called, wherever it came from.
    pub(super) fn script_title(&self) -> String {
        let by_text = || engine::name(&self.text, self.preset, self.lang);
        self.given_name().map_or_else(by_text, str::to_owned)
    }

    pub(super) fn own_id(&self) -> Option<ScriptId> {
        if let Origin::Own(id) = self.keeping.origin { Some(id) } else { None }
    }

    /// What the reader has called the script.
    pub(crate) fn given_name(&self) -> Option<&str> {
        self.library.find(self.own_id()?)?.given_name()
    }

    /// Shows what was kept under `id`, as what was worked on last.
    pub(super) fn open_own(&mut self, id: ScriptId) {
        let Some(script) = self.library.find(id).cloned() else { return };
        self.bring(self.keeping.wholes.whole(&id, &script.text), Origin::Own(id));
        self.preset = engine::preset(&script.example).or(self.preset);
        self.change_library(Change::Keep(script));
    }

    /// Shows the script of a link. If one of the reader's own says the same, it is that one, in
    /// their spacing: a reload finds it again.
    pub(super) fn open_link(&mut self, text: String) {
        match self.saved_as(&text) {
            Some(id) => self.open_own(id),
            None if engine::preset_of(&text).is_some() => self.bring(text, Origin::Example),
            None => {
                let example = engine::example_changed(&text);
                self.bring(text, Origin::Link);
                self.preset = example.or(self.preset);
            }
        }
    }

    /// The reader's script that says the same as a text, spaces aside.
    fn saved_as(&self, text: &str) -> Option<ScriptId> {
        let (own, wanted) = (|| self.library.scripts().iter(), format(text));
        let same = own().find(|script| format(&script.text) == wanted);
        // A file, or what an earlier release stored, can have passwords that its address lacks.
        let masked = || own().find(|script| format(&mask(&script.text)) == wanted);
        same.or_else(masked).map(|script| script.id)
    }

    /// Makes a script of the text under [`storage::SCRIPT`], unless it is among them already.
    pub(super) fn take_over(&mut self, text: &str) {
        let example = engine::preset_of(text).or_else(|| earlier_example(text));
        if is_blank(text) || example.is_some() || self.saved_as(text).is_some() {
            return self
                .effects
                .push(Effect::SaveChoice(storage::SCRIPT.to_owned(), String::new()));
        }
        let (id, text) = (self.next_id(), AttrValue::from(text.to_owned()));
        let (name, example) = (String::new(), String::new());
        self.change_library(Change::Keep(OwnScript { id, name, example, text }));
    }

    /// Makes `text` the script, which is not by the reader's hand, or was kept before.
    pub(super) fn bring(&mut self, text: String, origin: Origin) {
        let can_be_lesson = match origin {
            Origin::Own(id) => id.is_file(),
            Origin::Lesson => false,
            _ => true,
        };
        if can_be_lesson && !self.embed && engine::is_lesson(&text) {
            return self.parse_authors_lesson(text, origin);
        }
        self.keep();
        if origin != Origin::Lesson {
            self.leave_lesson();
        }
        let step = self.lessons.draft_key();
        let is_same = matches!(origin, Origin::Own(_) | Origin::Lesson)
            && (origin, step) == (self.keeping.origin, self.keeping.step);
        self.keeping.step = step;
        self.turn(&text, origin, engine::preset_of(&text), None);
        self.clear_desk();
        self.set(text);
        if !is_same {
            self.begin_history();
        }
    }

    /// Another script is open: undo doesn't lead back into the one before.
    fn begin_history(&mut self) {
        self.keeping.turns.clear();
        self.undo.clear();
        self.redo.clear();
        self.effects.push(Effect::History(Vec::new()));
    }

    /// Ends the lesson, if there is one: the browser leads back to it. From now on, the reader's
    /// changes are kept.
    pub(super) fn leave_lesson(&mut self) {
        self.lessons.unparsed = None;
        if self.lessons.place.take().is_some() {
            self.effects.push(Effect::NextEntry);
            self.lessons.forget_own();
            self.lessons.version += 1;
            (self.keeping.origin, self.keeping.step) = (Origin::New, None);
        }
    }

    /// Makes `text` another script of the reader's own, beside the one shown.
    pub(super) fn add_own(&mut self, text: String) {
        self.keep();
        self.leave_lesson();
        let id = self.begin();
        self.turn(&text, Origin::Own(id), None, Some(id));
        self.keeping.changed = true;
        self.clear_desk();
        self.set(text);
    }

    /// Another script comes: it has no earlier run, and no files behind it.
    fn clear_desk(&mut self) {
        self.forget_earlier();
        self.desk = Desk::Script;
    }

    /// The reader changes the script to `text`. What was an example, a link's script or nothing
    /// becomes their own. Where one step takes nearly all of a script away, it stays as it was, and
    /// another one begins. A file goes on, and its old text becomes a script of its own. A script
    /// that a control changes goes on too.
    pub(super) fn follow(&mut self, text: &str) {
        if self.keeping.origin == Origin::Lesson {
            return;
        }
        self.lessons.unparsed = None;
        let is_by_control = !text.is_empty() && *self.changed == *text;
        let is_edit = is_by_control || !starts_over(&self.text, text);
        if !self.own_id().is_some_and(|id| id.is_file() || is_edit) {
            self.keep();
            let id = (!is_blank(text)).then(|| self.begin());
            let copy = id.filter(|_| is_edit && !is_blank(&self.text));
            self.turn(text, id.map_or(Origin::New, Origin::Own), self.preset, copy);
        } else if !is_edit {
            let id = self.next_id();
            let text = self.keeping.wholes.masked(id, &self.text);
            self.change_library(Change::Keep(OwnScript { text, ..self.own_script(id) }));
        }
        self.keeping.changed = true;
    }

    /// Undo or redo make `text` of the script: it is again what it was then.
    pub(super) fn follow_back(&mut self, text: &str) {
        let origin = self.keeping.origin;
        let here = |turn: &&Turn| *turn.text == *text;
        let begun = |turn: &&Turn| turn.began.is_some_and(|id| origin == Origin::Own(id));
        let turns = || self.keeping.turns.iter().rev().filter(here);
        let Some(turn) = turns().find(begun).or_else(|| turns().next()) else {
            return self.follow_step(text);
        };
        let (to, preset, undone) = (turn.origin, turn.preset, begun(&turn));
        match origin {
            // The reader has taken back the edit that made a copy.
            Origin::Own(id)
                if undone && self.library.find(id).is_none_or(|s| s.name.is_empty()) =>
            {
                self.keeping.changed = false;
                self.change_library(Change::Delete(id));
            }
            _ => self.keep(),
        }
        self.turn(text, to, preset, None);
        self.keeping.changed = true;
    }

    /// A step within a script never begins another one, however much it takes away.
    fn follow_step(&mut self, text: &str) {
        let mut turns = self.keeping.turns.iter();
        let emptied = turns.rfind(|turn| matches!(turn.origin, Origin::Own(_)));
        match (self.keeping.origin, emptied) {
            (Origin::Own(_), _) => {}
            (Origin::New, Some(turn)) => self.turn(text, turn.origin, turn.preset, None),
            _ => self.follow(text),
        }
        self.keeping.changed = true;
    }

    /// Another page has changed a script. If it is the one shown here, or one that isn't stored,
    /// what this page has of it becomes another script. If another program changed the file shown
    /// here, the page shows it as it is now, unless the reader has changed it too: then saving it
    /// makes a copy.
    fn learn(&mut self, change: Change) {
        let id = change.id();
        let old = self.library.find(id).cloned();
        self.apply(change);
        let Some((old, new)) = old.zip(self.library.find(id).map(|it| it.text.clone())) else {
            return;
        };
        if old.text == new {
            return;
        }
        if id.is_file() {
            let is_shown = self.own_id() == Some(id);
            // Changes in a lesson aren't changes of its file.
            if is_shown && !self.keeping.changed || self.lessons.file() == Some(id) {
                self.bring(new.to_string(), Origin::Own(id));
            }
            return;
        }
        let is_own = |origin: Origin| origin == Origin::Own(id);
        let in_history = self.keeping.turns.iter().any(|turn| is_own(turn.origin));
        if !is_own(self.keeping.origin) && !in_history && !self.is_unstored(id) {
            return;
        }
        let other = self.next_id();
        let Keeping { origin, turns, .. } = &mut self.keeping;
        for origin in turns.iter_mut().map(|turn| &mut turn.origin).chain([origin]) {
            if is_own(*origin) {
                *origin = Origin::Own(other);
            }
        }
        if self.is_unstored(id) {
            self.hear_if_stored(Some(id), true);
            self.change_library(Change::Keep(OwnScript { id: other, ..old }));
        }
    }

    fn turn(
        &mut self,
        text: &str,
        origin: Origin,
        preset: Option<&'static Preset>,
        began: Option<ScriptId>,
    ) {
        let keeping = &mut self.keeping;
        let before = (self.text.clone(), keeping.origin, self.preset);
        let after = (AttrValue::from(text.to_owned()), origin, preset);
        for ((text, origin, preset), began) in [(before, began), (after, None)] {
            keeping.turns.push(Turn { text, origin, preset, began });
        }
        let spare = keeping.turns.len().saturating_sub(TURNS_MAX);
        keeping.turns.drain(..spare);
        (keeping.origin, keeping.changed, self.preset) = (origin, false, preset);
    }

    /// The id of the script that the reader begins. An empty file gets it first.
    fn begin(&mut self) -> ScriptId {
        let mut own = self.library.scripts().iter();
        let file = own.find(|script| script.id.is_file() && is_blank(&script.text));
        file.map(|file| file.id).unwrap_or_else(|| self.next_id())
    }

    fn next_id(&mut self) -> ScriptId {
        self.keeping.begun += 1;
        ScriptId { page: self.keeping.page, number: self.keeping.begun }
    }

    /// Keeps the text if the reader has changed it, with what they are writing in "Share". An
    /// emptied script keeps its name and its last text until there is another one.
    pub(super) fn keep(&mut self) {
        let Origin::Own(id) = self.keeping.origin else { return };
        if self.embed || !std::mem::take(&mut self.keeping.changed) || is_blank(&self.text) {
            return;
        }
        let text = self.drafted();
        // A file is the reader's own, and undo can lead back to what an earlier release stored.
        let is_stored = self.library.find(id).is_some_and(|script| script.text == text);
        let text = match id.is_file() || is_stored {
            true => text,
            false => self.keeping.wholes.masked(id, &text),
        };
        let script = OwnScript { text, ..self.own_script(id) };
        self.change_library(Change::Keep(script));
    }

    /// The script shown, which has this id, without its text.
    fn own_script(&self, id: ScriptId) -> OwnScript {
        let name = self.library.find(id).map(|script| script.name.clone()).unwrap_or_default();
        let example = self.preset.filter(|preset| engine::is_origin_of(preset, &self.text));
        let example = example.map_or_else(String::new, |preset| preset.id.to_owned());
        OwnScript { id, name, example, text: AttrValue::default() }
    }

    /// The script shown, without its text, if the reader has changed it since it was stored. A
    /// file always counts, because the page can go before the engine has read the last keys.
    pub(crate) fn unsaved(&self) -> Option<OwnScript> {
        let Origin::Own(id) = self.keeping.origin else { return None };
        let keeps = id.is_file() || self.keeping.changed && !is_blank(&self.text);
        (keeps && !self.embed && !self.is_drafting() && !self.is_improvising())
            .then(|| self.own_script(id))
    }

    fn change_library(&mut self, change: Change) {
        self.apply(change.clone());
        self.effects.push(Effect::Store(change));
    }

    fn apply(&mut self, change: Change) {
        let mut library = (*self.library).clone();
        library.apply(change);
        self.library = Shared::new(library);
    }
}

fn is_blank(text: &str) -> bool {
    text.trim().is_empty()
}

/// Whether one step took more than three quarters of a script of several lines away, so that what
/// stands there now is another one.
fn starts_over(old: &str, new: &str) -> bool {
    let taken = old.len() - engine::in_common(old, new);
    old.trim().lines().count() > 1 && taken * 4 > old.len() * 3
}
