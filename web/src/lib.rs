//! The page: what a reader sees and touches. It holds no rule of the protocol.
//!
//! It has two sides, each a program of its own. The page itself (`main.rs`) draws [`components`]
//! from plain data, a [`view::View`] each, and carries out what needs a browser. Its engine
//! (`bin/engine.rs`) runs in a worker: [`state::State`] is the page as data, changed by messages
//! ([`msg::Msg`]); [`engine`] connects the language, the simulator and the charts. The [`store`] on
//! one side and the [`backend`] on the other exchange the values of [`wire`].

pub mod app;
pub mod backend;
pub mod browser;
pub mod components;
pub mod engine;
pub mod fates;
pub mod filter;
pub mod i18n;
pub mod msg;
mod presenter;
pub mod shared;
pub mod stage;
pub mod state;
pub mod store;
pub mod text;
pub mod view;
pub mod wire;

// The driver gives up on a page that doesn't answer for 30 s. In a worker, tests can take longer.
#[cfg(test)]
wasm_bindgen_test::wasm_bindgen_test_configure!(run_in_dedicated_worker);
