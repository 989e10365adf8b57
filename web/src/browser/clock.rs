//! Frames and pauses, for the page alone: the model has its own time.

use js_sys::Function;
use wasm_bindgen::prelude::*;

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(js_name = setTimeout)]
    fn set_timeout(then: &Function, millis: i32) -> i32;

    /// Takes back what [`after`] gave.
    #[wasm_bindgen(js_name = clearTimeout)]
    pub fn cancel(handle: i32);
}

/// Calls `then` with the time of the next frame. A hidden page has no frames.
pub(crate) fn next_frame(then: impl FnOnce(f64) + 'static) {
    let then = Closure::once_into_js(then);
    let _ = super::window().request_animation_frame(then.unchecked_ref());
}

/// Calls `then` after `millis`; gives a handle to [`cancel`].
pub(crate) fn after(millis: i32, then: impl FnOnce() + 'static) -> i32 {
    set_timeout(Closure::once_into_js(then).unchecked_ref(), millis)
}
