//! The files and errors that the reader has brought, and what the readers say of them.
//!
//! They stay in this module's memory. Only scripts leave it, which hold no password or host name.

use crate::brought::{Answer, Does, Heard, Patch, Place, Subject};
use crate::browser::brought::{self, Brought, Readers, Reply};
use crate::browser::{clock, single};
use crate::i18n::{self, Lang};
use crate::msg::{Desk, Msg, Own};
use crate::shared::Shared;
use crate::store::Store;
use crate::view::{Query, View};
use crate::wire::encode;
use highwater_web_messages::secrets::is_for_editor;
use std::cell::RefCell;
use web_sys::File;
use yew::Callback;

/// An edited file is checked again after this long without a key.
const REST_MS: i32 = 600;

#[derive(Clone, Copy, PartialEq, Default)]
pub(crate) enum Stage {
    #[default]
    Idle,
    /// With the share that is done, if that is known.
    Reading(Option<f64>),
    Stopped,
    Failed,
}

/// A patch that was applied, and how things were before.
pub(crate) struct Applied {
    pub patch: Patch,
    pub counts: Vec<(String, usize)>,
    edits: Vec<(String, String)>,
}

#[derive(Clone, Default)]
pub(crate) struct Workspace {
    engine: Store,
    readers: Option<Readers>,
    pub files: Vec<File>,
    /// The texts that take the place of files, by their names.
    pub edits: Vec<(String, String)>,
    /// The last file's text, if it was pasted.
    pasted: Option<String>,
    /// A text to look up. The files wait meanwhile.
    pub search: Option<String>,
    /// Whether the reader asked for a check. Otherwise a script is only opened.
    checks: bool,
    pub stage: Stage,
    pub answer: Option<Shared<Answer>>,
    /// How many answers there have been, and the way to the charts of the last one's logs.
    pub charts: (u32, Store),
    /// The index of the finding that is open.
    pub chosen: usize,
    /// The file shown, and its marked line or 0; with the number of the reader's visits to lines.
    pub place: Option<Place>,
    pub visits: u32,
    pub quote: Vec<(u32, String)>,
    pub applied: Option<Shared<Applied>>,
    /// What the last action came to.
    pub status: String,
    rest: Option<i32>,
    /// Whether the next answer's patch is to be applied: the reader asked before it was there.
    applies_next: bool,
    pub redraw: Callback<()>,
}

thread_local! {
    static WORKSPACE: RefCell<Workspace> = RefCell::default();
}

pub(crate) fn read<T>(read: impl FnOnce(&Workspace) -> T) -> T {
    WORKSPACE.with_borrow(read)
}

pub(crate) fn change(change: impl FnOnce(&mut Workspace)) {
    WORKSPACE.with_borrow_mut(change);
    read(|it| it.redraw.clone()).emit(());
}

/// Takes what is pasted or dropped, for as long as there is a page.
pub(crate) fn listen(engine: &Store) {
    change(|it| it.engine = engine.clone());
    brought::listen(|brought| match brought {
        Brought::Files(files) if files.len() == 1 && files[0].type_().starts_with("image/") => {
            wasm_bindgen_futures::spawn_local(async move {
                if let Some(import) = brought::import(&files[0]).await {
                    read(|it| it.engine.clone()).send(Msg::Own(import));
                }
            });
        }
        _ if single::is_open() => wasm_bindgen_futures::spawn_local(open_without_readers(brought)),
        _ => change(|it| it.take(brought)),
    });
}

/// A single HTML file opens scripts and lessons. For anything else, it says that it has no readers.
async fn open_without_readers(brought: Brought) {
    let import = match brought {
        Brought::Text(text) => Some(Own::ImportFile { bytes: text.clone().into_bytes(), text }),
        Brought::Files(files) if files.len() == 1 => brought::import(&files[0]).await,
        Brought::Files(_) => None,
    };
    // A few words in one line are more likely an error's name.
    let is_script = |text: &str| text.trim().contains('\n') && is_for_editor(text);
    let script = import.filter(|it| matches!(it, Own::ImportFile { text, .. } if is_script(text)));
    read(|it| it.engine.clone()).send(script.map_or(Msg::Desk(Desk::Brought), Msg::Own));
}

/// The last edit of a file counts.
fn edit_of<'a>(edits: &'a [(String, String)], name: &str) -> Option<&'a String> {
    edits.iter().rfind(|(own, _)| own == name).map(|(_, text)| text)
}

impl Workspace {
    fn lang(&self) -> Lang {
        self.engine.page().map(|page| page.appearance.lang).unwrap_or_default()
    }

    /// Files join those of an open workspace, and otherwise take their place, unless these were
    /// edited.
    pub(crate) fn take(&mut self, brought: Brought) {
        self.checks = self.engine.page().is_some_and(|page| page.desk == Desk::Brought);
        if !self.checks && self.edits.is_empty() {
            self.files.clear();
        }
        let files = match brought {
            Brought::Files(files) => files,
            Brought::Text(text) => vec![brought::file(&self.free_name(), self.pasted.insert(text))],
        };
        // A setup's file takes the place of its namesake. Logs can all have the same name.
        let is_setup =
            |name: &String| self.answer.iter().flat_map(|it| &it.files).any(|it| it.0 == *name);
        let again: Vec<String> = files.iter().map(File::name).filter(is_setup).collect();
        self.forget(|name| again.iter().any(|it| it == name));
        self.files.extend(files);
        (self.answer, self.place) = (None, None);
        self.engine.send(Msg::Desk(Desk::Brought));
        self.check();
    }

    fn free_name(&self) -> String {
        let name = highwater_words::bring(self.lang()).pasted;
        let mut names =
            [name.to_owned()].into_iter().chain((2..).map(|it: u32| format!("{name} {it}")));
        names.find(|name| self.files.iter().all(|file| file.name() != *name)).unwrap_or_default()
    }

    fn forget(&mut self, is_meant: impl Fn(&str) -> bool) {
        self.files.retain(|file| !is_meant(&file.name()));
        self.edits.retain(|(name, _)| !is_meant(name));
    }

    /// Removes a file, or a folder whose name ends with `/`.
    pub(crate) fn remove(&mut self, origin: &str) {
        self.forget(|name| name == origin || origin.ends_with('/') && name.starts_with(origin));
        (self.checks, self.answer, self.place) = (true, None, None);
        self.check();
    }

    pub(crate) fn look_up(&mut self, text: String) {
        (self.search, self.answer, self.applied) = (Some(text), None, None);
        self.engine.send(Msg::Desk(Desk::Brought));
        self.ask();
    }

    /// Reads the files as they are now.
    pub(crate) fn check(&mut self) {
        (self.search, self.applied) = (None, None);
        self.ask();
    }

    pub(crate) fn ask(&mut self) {
        let lang = self.lang();
        self.rest.take().into_iter().for_each(clock::cancel);
        if self.stage != Stage::Idle || self.readers.as_ref().is_some_and(|it| it.lang != lang) {
            self.stop(Stage::Idle);
        }
        self.status.clear();
        self.applies_next = false;
        if single::is_open() || self.files.is_empty() && self.search.is_none() {
            self.answer = None;
            return self.stop(Stage::Idle);
        }
        let readers = self
            .readers
            .get_or_insert_with(|| Readers::start(lang, |reply| change(|it| it.hear(reply))));
        let current = |file: &File| {
            let edited =
                edit_of(&self.edits, &file.name()).map(|text| brought::file(&file.name(), text));
            edited.unwrap_or_else(|| file.clone())
        };
        readers.ask(self.files.iter().map(current), self.checks, self.search.as_deref());
        self.stage = Stage::Reading(None);
    }

    /// Asks again if the answer is in another language.
    pub(crate) fn speak(&mut self, lang: Lang) {
        if self.readers.as_ref().is_some_and(|readers| readers.lang != lang) {
            self.applied = None;
            self.ask();
        }
    }

    pub(crate) fn stop(&mut self, stage: Stage) {
        self.readers.take().into_iter().for_each(Readers::stop);
        self.stage = stage;
    }

    fn hear(&mut self, reply: Reply) {
        match reply {
            Reply::Progress(share) => self.stage = Stage::Reading(Some(share)),
            Reply::Failed => self.stop(Stage::Failed),
            Reply::Heard(Heard::Script(fragment)) => {
                self.forget(|_| true);
                self.stop(Stage::Idle);
                self.engine.send(Msg::Play(fragment));
                self.engine.send(Msg::Desk(Desk::Script));
            }
            Reply::Heard(Heard::Answer(answer)) => self.show(*answer),
            Reply::Heard(Heard::Response(response)) => drop(self.charts.1.hear(response)),
            Reply::Heard(Heard::Quote(lines)) => self.quote = lines,
        }
    }

    fn show(&mut self, answer: Answer) {
        // The next error takes the place of this one, and doesn't join it.
        if let Some(text) = self.pasted.take().filter(|_| answer.subject == Subject::Lookup) {
            self.files.pop();
            self.search = Some(text);
        }
        let (number, store) = (self.charts.0 + 1, Store::aside());
        store.connect(Callback::from(move |requests| {
            let readers = read(|it| it.readers.clone().filter(|_| it.charts.0 == number));
            readers.into_iter().for_each(|readers| readers.request(&encode(&requests)));
        }));
        self.chosen = self.chosen.min(answer.findings.len().saturating_sub(1))
            * usize::from(self.answer.is_some());
        (self.stage, self.charts, self.answer) =
            (Stage::Idle, (number, store), Some(Shared::new(answer)));
        if std::mem::take(&mut self.applies_next) {
            self.apply();
        }
    }

    /// The text of a file that can be edited.
    pub(crate) fn text(&self, name: &str) -> Option<&str> {
        let (_, read) = self.answer.as_ref()?.files.iter().find(|(own, _)| own == name)?;
        Some(edit_of(&self.edits, name).unwrap_or(read))
    }

    pub(crate) fn edit(&mut self, name: String, text: String) {
        self.edits.retain(|(own, _)| *own != name);
        self.edits.push((name.clone(), text));
        (self.place, self.checks) = (Some(Place { file: name, line: 0 }), true);
        let later = clock::after(REST_MS, || change(Workspace::check));
        self.rest.replace(later).into_iter().for_each(clock::cancel);
    }

    pub(crate) fn visit(&mut self, place: Place) {
        self.quote.clear();
        if let Some(readers) = self.readers.as_ref().filter(|_| self.text(&place.file).is_none()) {
            readers.quote(&place.file, place.line);
        }
        (self.place, self.visits) = (Some(place), self.visits + 1);
    }

    pub(crate) fn act(&mut self, does: &Does) {
        match does {
            Does::Play(fragment) => self.engine.send(Msg::Play(fragment.clone())),
            Does::ApplyPatch => self.apply(),
            Does::Ask(question) => self.look_up(question.clone()),
            Does::Replay => {
                self.status = i18n::texts(self.lang()).replaying.to_owned();
                self.charts.1.ask(Query::Replay, |view| {
                    let fragment =
                        if let View::Replay(it) = view { Some(it.clone()) } else { None };
                    // The workspace is still hearing this answer.
                    clock::after(0, move || change(|it| it.replay(fragment)));
                });
            }
        }
    }

    fn replay(&mut self, fragment: Option<String>) {
        let nothing = highwater_words::page(self.lang()).no_replay;
        self.status = if fragment.is_some() { String::new() } else { nothing.to_owned() };
        fragment.into_iter().for_each(|fragment| self.engine.send(Msg::Play(fragment)));
    }

    /// Whether the answer is that of the files as they are.
    pub(crate) fn is_current(&self) -> bool {
        self.stage == Stage::Idle && self.rest.is_none()
    }

    fn apply(&mut self) {
        let Some(answer) = self.answer.clone().filter(|_| self.is_current()) else {
            self.check();
            return self.applies_next = true;
        };
        let Some(patch) = answer.patch.clone() else { return };
        let edits = self.edits.clone();
        self.edits.extend(patch.files.iter().cloned());
        self.place = patch.files.first().map(|(file, _)| Place { file: file.clone(), line: 0 });
        self.applied = Some(Shared::new(Applied { patch, counts: answer.counts.clone(), edits }));
        self.ask();
    }

    pub(crate) fn undo_patch(&mut self) {
        if let Some(applied) = self.applied.take() {
            self.edits = applied.edits.clone();
            self.ask();
        }
    }
}
