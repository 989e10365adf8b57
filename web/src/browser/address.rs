//! The address of the page: its query says how to show, its fragment what.

use std::cell::RefCell;
use wasm_bindgen::JsValue;

thread_local! {
    /// The fragment as the page last read or wrote it.
    static KNOWN: RefCell<String> = RefCell::default();
}

/// Takes note of the present fragment. Returns it if the page did not know it.
pub(crate) fn notice() -> Option<String> {
    let present = fragment();
    (KNOWN.replace(present.clone()) != present).then_some(present)
}

/// The fragment with its `#`, empty if there is none.
pub(crate) fn fragment() -> String {
    super::window().location().hash().unwrap_or_default()
}

/// Replaces the fragment (with its `#`) without a new entry in the history.
pub(crate) fn replace_fragment(fragment: &str) {
    if let Ok(history) = super::window().history() {
        // Refused where the address is not the page's own, and when called too often.
        let _ = history.replace_state_with_url(&JsValue::NULL, "", Some(fragment));
        notice();
    }
}

/// Marks the fragment as that of an earlier script, until it is replaced. A reload keeps the mark.
pub(crate) fn outdate() {
    if let Some(history) = super::window().history().ok().filter(|_| !is_outdated()) {
        let _ = history.replace_state(&JsValue::TRUE, "");
    }
}

pub(crate) fn is_outdated() -> bool {
    super::window().history().and_then(|history| history.state()).is_ok_and(|it| it.is_truthy())
}

/// Begins another entry in the history, with the present address at first.
pub(crate) fn next_entry() {
    if let Ok(history) = super::window().history() {
        let _ = history.push_state(&JsValue::NULL, "");
    }
}

/// The address without query and fragment: the public one, if this copy of the page names it.
pub(crate) fn base() -> String {
    let public = super::dom::query("link[rel=canonical]");
    if let Some(public) = public.and_then(|link| link.get_attribute("href")) {
        return public;
    }
    let href = super::window().location().href().unwrap_or_default();
    let end = href.find(['?', '#']).unwrap_or(href.len());
    href[..end].to_owned()
}

/// The value of a query parameter, empty for one without value; `None` if it is not there.
pub(crate) fn query(name: &str) -> Option<String> {
    let search = super::window().location().search().ok()?;
    let pairs = search.trim_start_matches('?').split('&');
    let mut pairs = pairs.map(|pair| pair.split_once('=').unwrap_or((pair, "")));
    pairs.find(|(key, _)| *key == name).map(|(_, value)| value.to_owned())
}

/// The languages that the reader's browser asks for, the best first.
pub(crate) fn languages() -> Vec<String> {
    let list = super::window().navigator().languages();
    list.iter().filter_map(|tag| tag.as_string()).collect()
}
