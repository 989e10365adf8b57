//! The engine of the page: the language, the simulator and the charts behind one connection. It
//! knows no clock and no browser, so the same calls always have the same effect.
//! `web/js/src/worker.js` relies on that when it repeats them.

use highwater_web::backend::Backend;
use highwater_web::wire::{Request, decode, encode};
use js_sys::Function;
use std::cell::RefCell;
use wasm_bindgen::prelude::*;

thread_local! {
    static BACKEND: RefCell<Option<Backend>> = const { RefCell::new(None) };
}

/// Takes the bytes of a message from the page. The first one says how the page was opened, all
/// others are requests.
#[wasm_bindgen]
pub fn hear(bytes: &[u8]) {
    BACKEND.with_borrow_mut(|backend| match backend {
        None => *backend = Some(Backend::open(decode(bytes))),
        Some(backend) => {
            let requests: Vec<Request> = decode(bytes);
            requests.into_iter().for_each(|request| backend.handle(request));
        }
    });
}

/// Works for as long as `spare` returns true. Returns whether there is more to do.
#[wasm_bindgen]
pub fn work(spare: &Function) -> bool {
    let mut spare = || spare.call0(&JsValue::NULL).is_ok_and(|spare| spare.is_truthy());
    opened(|backend| backend.work(&mut spare))
}

/// The bytes of the next response.
#[wasm_bindgen]
pub fn respond() -> Vec<u8> {
    encode(&opened(Backend::respond))
}

/// The bytes of a response that changes nothing: see [`Backend::rehearse`].
#[wasm_bindgen]
pub fn rehearse(percent: u8) -> Option<Vec<u8>> {
    opened(|backend| backend.rehearse(percent)).as_ref().map(encode)
}

fn opened<T>(call: impl FnOnce(&mut Backend) -> T) -> T {
    BACKEND.with_borrow_mut(|backend| call(backend.as_mut().expect("the page was opened")))
}

fn main() {}
