//! The connection to the engine, which runs in a worker if the page can have one.

use js_sys::{Function, Uint8Array};
use wasm_bindgen::prelude::*;

#[wasm_bindgen]
extern "C" {
    /// From `web/js/src/start.js`. Starts the engine, which passes bytes to `receive`; returns the
    /// function that takes bytes to it.
    #[wasm_bindgen(js_namespace = highwaterStart, js_name = connect)]
    fn start(receive: &Function) -> Function;
}

/// Starts the engine. `hear` gets what it sends. Returns the way to send it something.
pub(crate) fn connect(hear: impl Fn(&[u8]) + 'static) -> impl Fn(&[u8]) {
    let receive: Closure<dyn Fn(Uint8Array)> = Closure::new(move |bytes: Uint8Array| {
        hear(&bytes.to_vec());
    });
    // It lives as long as the page.
    let send = start(receive.into_js_value().unchecked_ref());
    move |bytes| {
        let _ = send.call1(&JsValue::NULL, &Uint8Array::from(bytes));
    }
}
