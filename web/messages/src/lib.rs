//! What the page's interface (`web/src`) and its engine (`web/engine`) say to each other.
//!
//! The interface sends a [`msg::Msg`] for what the reader does, and a [`view::Query`] for each part
//! on screen. The engine answers with a [`view::View`] for each query, and with [`msg::Effect`]s
//! for the browser. [`wire`] turns all of these into bytes.
//!
//! [`gesture`] and [`track`] are parts of the interface that need no browser, and are tested here.

pub mod brought;
pub mod gesture;
pub mod i18n;
pub mod library;
pub mod msg;
pub mod secrets;
pub mod shared;
pub mod shelf;
pub mod storage;
pub mod sweep;
pub mod text;
pub mod track;
pub mod view;
pub mod window;
pub mod wire;

/// A string that is cheap to clone. Yew takes it as an attribute.
pub use implicit_clone::unsync::IString as AttrValue;
