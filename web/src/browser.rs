//! The browser, as far as the page needs it. Everything here may fail: in a sandboxed frame there
//! is no storage, no clipboard and no history, and the page must work all the same.

pub(crate) mod address;
pub(crate) mod brought;
pub(crate) mod clipboard;
pub(crate) mod clock;
pub(crate) mod dom;
pub(crate) mod engine;
pub(crate) mod file;
pub(crate) mod lessons;
pub(crate) mod picture;
pub(crate) mod single;
pub(crate) mod storage;
pub(crate) mod sweeps;
pub(crate) mod texts;
pub(crate) mod visibility;

/// The window. The page runs nowhere else.
pub(crate) fn window() -> web_sys::Window {
    web_sys::window().expect("the page runs in a window")
}

pub(crate) fn document() -> web_sys::Document {
    window().document().expect("a window has a document")
}
