//! The lessons, and the parser of their Markdown. Both load when a reader first wants a lesson.

use super::texts;
use crate::i18n::Lang;
use crate::msg::Markdown;
use crate::wire::decode;
use js_sys::{Function, Promise, Uint8Array};
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::JsFuture;

/// What stands between two lessons in their file. `web/js/post-build.mjs` writes the file.
const BETWEEN: char = '\u{c}';

#[wasm_bindgen]
extern "C" {
    /// From `web/js/src/start/markdown.js`.
    #[wasm_bindgen(js_namespace = highwaterStart, js_name = markdownParser)]
    fn markdown_parser() -> Promise;
}

/// The lessons in a language. `None` if they or the parser don't load.
pub(crate) async fn load(lang: Lang) -> Option<Vec<Markdown>> {
    // Both load at the same time.
    let parser = markdown_parser();
    let file = texts::read(&format!("lessons-{}", lang.tag())).await?;
    let parser = loaded(parser).await?;
    file.split(BETWEEN).map(|text| call(&parser, text)).collect()
}

/// `None` if the parser doesn't load.
pub(crate) async fn parse(text: &str) -> Option<Markdown> {
    call(&loaded(markdown_parser()).await?, text)
}

async fn loaded(parser: Promise) -> Option<Function> {
    JsFuture::from(parser).await.ok()?.dyn_into().ok()
}

fn call(parser: &Function, text: &str) -> Option<Markdown> {
    let bytes: Uint8Array = parser.call1(&JsValue::NULL, &text.into()).ok()?.unchecked_into();
    Some(decode(&bytes.to_vec()))
}
