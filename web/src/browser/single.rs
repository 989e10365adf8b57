//! The playground as one HTML file (`web/js/single.mjs`).

use crate::msg::Scenario;
use js_sys::{Promise, Reflect};
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::JsFuture;

#[wasm_bindgen]
extern "C" {
    /// From `web/js/src/start/single.js`.
    #[wasm_bindgen(js_namespace = highwaterStart, js_name = webPage)]
    fn web_page(text: &str, view: &str) -> Promise;
}

/// A text that such a file has left for its program (`web/js/src/single.js`).
fn told(name: &str) -> Option<String> {
    let single = Reflect::get(&super::window(), &"highwaterSingle".into()).ok()?;
    Reflect::get(Some(&single).filter(|it| it.is_object())?, &name.into()).ok()?.as_string()
}

/// Whether this page is such a file.
pub(crate) fn is_open() -> bool {
    told("view").is_some()
}

pub(crate) fn scenario() -> Option<Scenario> {
    Some(Scenario { text: told("text")?, view: told("view")? })
}

/// An address that holds a file with this scenario; `None` if its template can't be loaded.
pub(crate) async fn page(Scenario { text, view }: &Scenario) -> Option<String> {
    JsFuture::from(web_page(text, view)).await.ok()?.as_string()
}
