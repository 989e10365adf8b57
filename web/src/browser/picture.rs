//! Pictures for the reader's files.

use super::dom;
use crate::msg::{Saved, Theme};
use js_sys::{Array, Promise};
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::JsFuture;
use web_sys::HtmlAnchorElement;

// From `web/js/src/start/pictures.js`.
#[wasm_bindgen(js_namespace = ["highwaterStart", "pictures"])]
extern "C" {
    #[wasm_bindgen(js_name = png)]
    fn make_png(svg: &str) -> Promise;

    #[wasm_bindgen(js_name = gif)]
    fn make_gif(frames: &Array, progress: &JsValue) -> Promise;

    #[wasm_bindgen(js_name = copy)]
    fn copy_png(svg: &str) -> Promise;
}

/// The colours that the page has now.
pub(crate) fn theme() -> Theme {
    let is_dark = dom::matches_media("(prefers-color-scheme: dark)");
    chosen_theme().unwrap_or(if is_dark { Theme::Dark } else { Theme::Light })
}

/// `None` if the page follows the reader's system.
pub(crate) fn chosen_theme() -> Option<Theme> {
    dom::root("data-theme").and_then(|name| Theme::from_word(&name))
}

pub(crate) fn svg(document: &str) -> String {
    let text: String = js_sys::encode_uri_component(document).into();
    format!("data:image/svg+xml;charset=utf-8,{text}")
}

/// An address that holds an SVG document as a PNG, with the script that it carries.
pub(crate) async fn png(svg: &str) -> Option<String> {
    JsFuture::from(make_png(svg)).await.ok()?.as_string()
}

/// An address that holds these frames as a GIF. `progress` gets the percent that are done, and says
/// whether to go on.
pub(crate) async fn gif(
    frames: &[(String, u32)],
    progress: impl Fn(u32) -> bool + 'static,
) -> Option<String> {
    let frames = frames.iter().map(|(svg, millis)| Array::of2(&svg.into(), &(*millis).into()));
    let progress = Closure::<dyn Fn(u32) -> bool>::new(progress);
    JsFuture::from(make_gif(&frames.collect(), progress.as_ref())).await.ok()?.as_string()
}

/// Puts an SVG document on the reserved clipboard as a PNG.
pub(crate) async fn copy(svg: &str) -> Saved {
    match JsFuture::from(copy_png(svg)).await.map(|address| address.as_string()) {
        Ok(None) => Saved::File,
        Ok(Some(address)) => Saved::Blocked(address),
        Err(_) => Saved::Failed,
    }
}

/// Saves what is at an address, if it could be made.
pub(crate) fn save_if_made(address: Option<String>, name: &str) -> Saved {
    match address {
        None => Saved::Failed,
        Some(address) if save(&address, name) => Saved::File,
        Some(address) => Saved::Blocked(address),
    }
}

/// Saves what is at `address` as a file. False in a sandbox, where browsers ignore it.
pub(crate) fn save(address: &str, name: &str) -> bool {
    // A page from disk has no origin either.
    let is_from_disk = super::window().location().protocol().is_ok_and(|it| it == "file:");
    if super::window().origin() == "null" && !is_from_disk {
        return false;
    }
    let link = super::document().create_element("a").ok();
    let link = link.and_then(|link| link.dyn_into::<HtmlAnchorElement>().ok());
    link.inspect(|link| {
        link.set_href(address);
        link.set_download(name);
        link.click();
    })
    .is_some()
}
