//! The browser, as far as the page needs it. Everything here may fail: in a sandboxed frame there
//! is no storage, no clipboard and no history, and the page must work all the same.

pub mod address;
pub mod brought;
pub mod clipboard;
pub mod clock;
pub mod dom;
pub mod engine;
pub(crate) mod file;
pub(crate) mod lessons;
pub mod picture;
pub(crate) mod single;
pub mod storage;
pub mod texts;
pub mod visibility;

/// The window. The page runs nowhere else.
pub fn window() -> web_sys::Window {
    web_sys::window().expect("the page runs in a window")
}

pub fn document() -> web_sys::Document {
    window().document().expect("a window has a document")
}
