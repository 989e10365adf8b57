//! Whether the page can be seen. A frame can be far down in another page.

use wasm_bindgen::prelude::*;
use web_sys::{IntersectionObserver, IntersectionObserverEntry};

/// Calls `then` now and after every change, for as long as there is a page. Not at all if the
/// browser can't observe it.
pub(crate) fn watch(mut then: impl FnMut(bool) + 'static) {
    let callback: Closure<dyn FnMut(js_sys::Array)> =
        Closure::new(move |entries: js_sys::Array| {
            if let Ok(last) = entries.pop().dyn_into::<IntersectionObserverEntry>() {
                then(last.is_intersecting());
            }
        });
    let observer = IntersectionObserver::new(callback.into_js_value().unchecked_ref());
    if let (Ok(observer), Some(page)) = (observer, super::document().document_element()) {
        observer.observe(&page);
    }
}

/// Calls `then` whenever the browser's tab is hidden or shown.
pub(crate) fn watch_tab(mut then: impl FnMut(bool) + 'static) {
    let callback: Closure<dyn FnMut()> = Closure::new(move || then(!super::document().hidden()));
    let callback = callback.into_js_value();
    let _ = super::document()
        .add_event_listener_with_callback("visibilitychange", callback.unchecked_ref());
}
