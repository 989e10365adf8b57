//! The texts of each language, which load when a reader wants them. `web/js/post-build.mjs` puts
//! their files beside the page.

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
pub(crate) async fn fetch(lang: Lang) -> Option<(Lang, String)> {
    let file = read(lang.tag()).await?;
    load(lang, file.clone().leak()).then_some((lang, file))
}

pub(super) async fn read(name: &str) -> Option<String> {
    JsFuture::from(text(name)).await.ok()?.as_string()
}
