//! Files beside the page that are loaded when a reader wants them: the texts of each language, and
//! the lessons. `web/js/post-build.mjs` puts them there.

use crate::i18n::{Lang, load};
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::JsFuture;

#[wasm_bindgen]
extern "C" {
    /// From `web/js/src/start.js`, which has already started to fetch the reader's language.
    #[wasm_bindgen(js_namespace = highwaterStart)]
    fn text(name: &str) -> js_sys::Promise;
}

/// Loads the file of a language, for the page and for its engine. `None` if that fails.
pub async fn fetch(lang: Lang) -> Option<(Lang, String)> {
    let file = read(lang.tag()).await?;
    load(lang, file.clone().leak()).then_some((lang, file))
}

/// Loads the lessons in a language. `None` if that fails.
pub async fn lessons(lang: Lang) -> Option<String> {
    read(&format!("lessons-{}", lang.tag())).await
}

async fn read(name: &str) -> Option<String> {
    JsFuture::from(text(name)).await.ok()?.as_string()
}
