//! The page in a browser: it starts the engine, draws its answers, and carries out whatever else it
//! asks for.

pub(crate) mod effects;
pub(crate) mod keys;
mod view;

pub(crate) use view::App;
pub(crate) use view::AppProps;

use crate::browser::{
    address, clock, document, dom, engine, file, single, storage, texts, visibility,
};
use crate::components::editor::Port;
use crate::i18n::{self, Lang};
use crate::library::{Change, Library, OwnScript};
use crate::msg::{Msg, Theme};
use crate::shared::Shared;
use crate::store::Store;
use crate::wire::Opening;
use crate::wire::{decode, encode};
use effects::Browser;
use highwater_web_messages::secrets::mask;
use wasm_bindgen::prelude::*;
use yew::prelude::*;

/// How long the page waits before it asks for its texts again.
const RETRY_MS: i32 = 3_000;
/// Where the style sheet shows the run or the script, and not both.
const SMALL: &str = "(max-width: 819px)";

/// Starts the page: in the reader's language, or in English if its texts can't be loaded.
pub fn start() {
    wasm_bindgen_futures::spawn_local(async {
        for lang in [language(), Lang::En] {
            if let Some(texts) = texts::fetch(lang).await {
                return open(&opening(texts));
            }
        }
        clock::after(RETRY_MS, start);
    });
}

fn open(opening: &Opening) {
    let (store, port) = (Store::default(), Shared::new(Port::default()));
    let on = Callback::from({
        let store = store.clone();
        move |msg| store.send(msg)
    });
    let browser = Browser { store: store.clone(), port: port.clone(), on: on.clone() };
    let send = engine::connect(move |bytes| browser.hear(decode(bytes)));
    send(&encode(opening));
    store.connect(Callback::from(move |requests| send(&encode(&requests))));
    keys::listen(&on);
    file::listen(&on);
    let (own, editor) = (store.clone(), port.clone());
    let unread = Closure::<dyn Fn() -> Option<String>>::new(move || leave(&own, &editor));
    mask_with(&Closure::<dyn Fn(String) -> String>::new(masked).into_js_value());
    keep_at_the_end(&unread.into_js_value());
    if opening.embed {
        // Browsers stop a hidden page, but not always a hidden frame.
        let to = on.clone();
        visibility::watch(move |seen| to.emit(Msg::Seen(seen)));
    } else {
        let to = on.clone();
        visibility::watch_tab(move |seen| to.emit(Msg::Seen(seen)));
        crate::workspace::listen(&store);
    }
    let root = document().get_element_by_id("app").expect("index.html has a place for the page");
    let props = AppProps { store: store.clone(), port, on, appearance: opening.appearance() };
    // The browser compiles each function at its first call, so drawing gets a task of its own.
    clock::after(0, move || {
        yew::Renderer::<App>::with_root_and_props(root, props).render();
        reveal(store, false);
    });
}

/// Stores the reader's script when the page goes: there is no time left to ask the engine. Returns
/// a text that belongs to no script yet.
fn leave(store: &Store, port: &Port) -> Option<String> {
    let page = store.page()?;
    let Some(script) = page.unsaved else {
        return (port.is_ahead(store) && !page.learning).then(|| masked(port.text()));
    };
    let text = if script.id.is_file() { port.text() } else { masked(port.text()) };
    if !text.trim().is_empty() {
        storage::store(Change::Keep(OwnScript { text: text.into(), ..script }));
    }
    None
}

fn masked(text: String) -> String {
    mask(&text).into_owned()
}

// From `web/js/src/start.js`.
#[wasm_bindgen]
extern "C" {
    /// Repeats the crash that the reader clicked in the first picture. False once the page shows
    /// what the picture shows.
    #[wasm_bindgen(js_namespace = highwaterStart, js_name = isBehindPicture)]
    fn is_behind_picture() -> bool;

    /// Calls `unread` when the page goes, and stores its text under [`storage::SCRIPT`].
    #[wasm_bindgen(js_namespace = highwaterStart, js_name = keepAtTheEnd)]
    fn keep_at_the_end(unread: &JsValue);

    /// Gives the scripts the function that masks passwords.
    #[wasm_bindgen(js_namespace = highwaterStart, js_name = maskWith)]
    fn mask_with(mask: &JsValue);
}

/// Shows the page in place of the first picture once every part of it is drawn. Some measure
/// themselves with their first frame, so that takes two.
fn reveal(store: Store, drawn: bool) {
    clock::next_frame(move |_| {
        let settled = store.is_settled();
        match settled && drawn {
            true if is_behind_picture() => reveal(store, false),
            true => {
                dom::remove("#placeholder");
                store.send(Msg::Revealed);
                // In every language, English words find examples.
                if !i18n::is_loaded(Lang::En) {
                    effects::load_texts(store, Lang::En, |_| None);
                }
            }
            false => reveal(store, settled),
        }
    });
}

/// Taken from the address, or else what the reader chose before.
fn chosen(key: &str, kept: &str) -> Option<String> {
    address::query(key).or_else(|| storage::load(kept))
}

fn language() -> Lang {
    let lang = chosen("lang", storage::LANGUAGE).and_then(|tag| Lang::from_tag(&tag));
    let preferred = || address::languages().iter().find_map(|tag| Lang::from_tag(tag));
    lang.or_else(preferred).unwrap_or_default()
}

/// How the page was opened, with the texts of its language.
fn opening(texts: (Lang, String)) -> Opening {
    let stored = storage::library();
    let scripts: Library = file::script().into_iter().chain(stored.scripts().to_vec()).collect();
    let (scripts, saved) = (scripts.to_string(), storage::load(storage::SCRIPT));
    let has_newer = address::is_outdated() && (!scripts.is_empty() || saved.is_some());
    Opening {
        embed: address::query("embed").is_some(),
        is_small: address::query("embed").is_some() || dom::matches_media(SMALL),
        address: address::base(),
        has_pages: dom::query("meta[name=highwater-pages]").is_some(),
        fragment: if has_newer { String::new() } else { address::fragment() },
        scenario: single::scenario().filter(|_| !has_newer).unwrap_or_default(),
        scripts,
        saved,
        lessons: storage::load(storage::LESSONS).unwrap_or_default(),
        page: (js_sys::Math::random() * f64::from(u32::MAX)) as u32,
        lang: language(),
        texts: Some(texts),
        no_shortcuts: storage::load(storage::SHORTCUTS).is_some(),
        theme: chosen("theme", storage::THEME).and_then(|name| Theme::from_word(&name)),
    }
}
