//! Carrying out what the engine asks of the browser.

use crate::browser::{
    address, clipboard, clock, document, dom, lessons, picture, single, storage, texts,
};
use crate::components::editor::Port;
use crate::i18n::Lang;
use crate::library::{Change, ScriptId};
use crate::msg::{Effect, Harden, Learn, Msg, Overlay, Own, Saved, Share, Theme};
use crate::shared::Shared;
use crate::store::Store;
use crate::view::{Appearance, Query, View};
use crate::wire::{Request, Response};
use std::cell::Cell;
use std::rc::Rc;
use yew::Callback;

thread_local! {
    /// Whether the browser has ever refused to store the reader's work.
    static HAS_REFUSED: Cell<bool> = const { Cell::new(false) };
}

/// What the engine can ask of the browser.
#[derive(Clone)]
pub(crate) struct Browser {
    pub store: Store,
    pub port: Shared<Port>,
    pub on: Callback<Msg>,
}

impl Browser {
    /// Shows the engine's answers and carries out its effects, in order.
    pub(crate) fn hear(&self, response: Response) {
        for effect in self.store.hear(response) {
            self.carry_out(effect);
        }
    }

    fn carry_out(&self, effect: Effect) {
        let (on, store) = (self.on.clone(), &self.store);
        match effect {
            Effect::NextFrame | Effect::After(..) => keep_time(effect, on),
            // What the reader has typed since counts: the engine is about to read it.
            _ if effect.edits_text() && self.port.is_ahead(store) => {}
            Effect::SetFragment(_) if self.port.is_ahead(store) => {}
            // The reader has left the entry that the engine means, with Back for example.
            _ if effect.edits_history() && store.has_unread_address() => {}
            Effect::Replace(from, to, text) => self.port.replace(from, to, &text, false, store),
            Effect::Amend(from, to, text) => self.port.replace(from, to, &text, true, store),
            Effect::SetText(text) => self.port.set_text(&text),
            Effect::History(earlier) => self.port.set_history(&earlier),
            Effect::Undo => self.port.undo(),
            Effect::Redo => self.port.redo(),
            Effect::Mark(problems) => self.port.mark(&problems),
            Effect::Now(line) => self.port.now(line),
            Effect::Roles(roles) => self.port.roles(roles.as_deref()),
            Effect::Select(from, to) => {
                let port = self.port.clone();
                once_drawn(self.store.clone(), move || port.select(from, to));
            }
            Effect::Point(words) => {
                let port = self.port.clone();
                once_drawn(self.store.clone(), move || port.point(&words));
            }
            Effect::Reveal(name) => once_drawn(self.store.clone(), move || dom::reveal(&name)),
            Effect::Copy(text) => copy(text, on),
            Effect::SavePicture(form, name) => self.save_picture(form, name),
            Effect::SavePage(scenario, name) => wasm_bindgen_futures::spawn_local(async move {
                let saved = picture::save_if_made(single::page(&scenario).await, &name);
                on.emit(Msg::Saved(Share::Page, saved));
            }),
            Effect::Store(change) => self.keep(change),
            Effect::SaveText(text, name) => save_text(text, &name, &on),
            Effect::SaveChoice(key, value) if value.is_empty() => storage::forget(&key),
            Effect::SaveChoice(key, value) if key == storage::LESSONS => {
                self.tell_if_stored(None, storage::save(&key, &value));
            }
            Effect::SaveChoice(key, value) => {
                storage::save(&key, &value);
            }
            Effect::OutdateFragment => address::outdate(),
            Effect::SetFragment(fragment) => address::replace_fragment(&fragment),
            Effect::NextEntry => address::next_entry(),
            Effect::Title(title) => document().set_title(&title),
            Effect::Dress(appearance) => dress(appearance),
            Effect::LoadLessons(lang) => wasm_bindgen_futures::spawn_local(async move {
                on.emit(Msg::Learn(
                    lessons::load(lang).await.map_or(Learn::NotLoaded, Learn::Loaded),
                ));
            }),
            Effect::ParseLesson(text) => store.send_when_ready(async move {
                let markdown = lessons::parse(&text).await;
                Msg::Learn(Learn::Parsed(text, markdown))
            }),
            Effect::Ask(question) => wasm_bindgen_futures::spawn_local(async move {
                let answer = crate::browser::sweeps::ask(&question).await;
                on.emit(Msg::Harden(Harden::Answered(question, answer)));
            }),
            Effect::LoadTexts(lang, then) => load_texts(self.store.clone(), lang, move |loaded| {
                Some(if loaded { then } else { Msg::NoTexts(lang) })
            }),
        }
    }

    fn keep(&self, change: Change) {
        let (id, is_name) = (change.id(), matches!(change, Change::Rename(..)));
        // A name can be stored while the last text isn't.
        if let Some(is_stored) = storage::store(change).filter(|is_stored| !(*is_stored && is_name))
        {
            self.tell_if_stored(Some(id), is_stored);
        }
    }

    fn tell_if_stored(&self, id: Option<ScriptId>, is_stored: bool) {
        if !is_stored || HAS_REFUSED.get() {
            HAS_REFUSED.set(true);
            self.on.emit(Msg::Own(Own::Stored(id, is_stored)));
        }
    }

    /// A picture keeps the colours that the page has now. Only that for Markdown may follow its
    /// reader's system, as the page around it will.
    fn save_picture(&self, form: Share, name: String) {
        let theme =
            if form == Share::Markdown { picture::chosen_theme() } else { Some(picture::theme()) };
        let on = self.on.clone();
        self.store.ask(Query::Picture(form, theme), move |view| {
            let View::Picture(svg) = view else { return on.emit(Msg::Saved(form, Saved::Failed)) };
            let (svg, name, on) = (Rc::clone(svg), name.clone(), on.clone());
            wasm_bindgen_futures::spawn_local(async move {
                let saved = match form {
                    Share::Picture => picture::copy(&svg).await,
                    _ if form.is_png() => picture::save_if_made(picture::png(&svg).await, &name),
                    _ => picture::save_if_made(Some(picture::svg(&svg)), &name),
                };
                on.emit(Msg::Saved(form, saved));
            });
        });
    }
}

/// Carries out an effect if it only waits. A guest of the engine may do nothing else.
pub(crate) fn keep_time(effect: Effect, on: Callback<Msg>) {
    match effect {
        Effect::NextFrame => clock::next_frame(move |now| on.emit(Msg::Frame(now))),
        Effect::After(millis, msg) => drop(clock::after(millis, move || on.emit(msg))),
        _ => {}
    }
}

/// Loads a language for the page and its engine. `then` has the message to send, by whether it did.
pub(crate) fn load_texts(
    store: Store,
    lang: Lang,
    then: impl FnOnce(bool) -> Option<Msg> + 'static,
) {
    wasm_bindgen_futures::spawn_local(async move {
        let fetched = texts::fetch(lang).await;
        let loaded = fetched.map(|(lang, file)| store.request(Request::Texts(lang, file)));
        then(loaded.is_some()).into_iter().for_each(|msg| store.send(msg));
    });
}

/// Calls `then` once every part of the page is drawn: what it is about may be new or hidden.
fn once_drawn(store: Store, then: impl FnOnce() + 'static) {
    clock::next_frame(move |_| match store.is_settled() {
        true => then(),
        false => once_drawn(store, then),
    });
}

fn dress(Appearance { lang, theme, shortcuts, .. }: Appearance) {
    dom::set_root("data-theme", theme.map(Theme::word));
    dom::set_root("lang", Some(lang.tag()));
    // The list can still show a language whose texts could not be loaded.
    dom::choose("[data-testid=language]", lang.tag());
    dom::set_root(dom::SHORTCUTS, (!shortcuts).then_some(""));
}

/// Where the page may not save files, it shows the script to be copied by hand.
pub(crate) fn save_text(text: String, name: &str, on: &Callback<Msg>) {
    let encoded = String::from(js_sys::encode_uri_component(&text));
    // With a type of text, browsers would add `.txt` to the name.
    if !picture::save(&format!("data:application/octet-stream,{encoded}"), name) {
        on.emit(Msg::Open(Some(Overlay::Copy(Share::Page, text))));
    }
}

fn copy(text: String, on: Callback<Msg>) {
    wasm_bindgen_futures::spawn_local(async move {
        on.emit(Msg::Copied(clipboard::copy(&text).await));
    });
}
