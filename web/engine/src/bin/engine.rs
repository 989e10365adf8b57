//! The engine as a program: `web/js/src/worker.js` calls these functions.

use highwater_web_engine::backend::Backend;
use highwater_web_messages::wire::{Request, decode, encode};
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

fn opened<T>(call: impl FnOnce(&mut Backend) -> T) -> T {
    BACKEND.with_borrow_mut(|backend| call(backend.as_mut().expect("the page was opened")))
}

fn main() {
    std::panic::set_hook(Box::new(|info| wasm_bindgen::throw_str(&info.to_string())));
}
