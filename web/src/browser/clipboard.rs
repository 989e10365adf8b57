//! The clipboard. WebKit takes a write only during a click, so a click reserves the clipboard for
//! what is made later.

use crate::msg::Share;
use js_sys::Promise;
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::JsFuture;

pub(crate) const TEXT: &str = "text/plain";

// From `web/js/src/start/clipboard.js`.
#[wasm_bindgen(js_namespace = ["highwaterStart", "clipboard"])]
extern "C" {
    pub fn reserve(media_type: &str);

    #[wasm_bindgen(js_name = copyText)]
    fn copy_text(text: &str) -> Promise;
}

/// Reserves the clipboard if this form goes there.
pub(crate) fn reserve_for(form: Share) {
    match form {
        Share::Picture => reserve("image/png"),
        _ if !form.is_file() => reserve(TEXT),
        _ => {}
    }
}

/// Copies `text` after [`reserve`]; tells whether it worked. In a frame without permission it does
/// not.
pub(crate) async fn copy(text: &str) -> bool {
    JsFuture::from(copy_text(text)).await.is_ok_and(|worked| worked.is_truthy())
}
