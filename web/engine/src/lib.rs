//! The page's engine. It runs in a worker, and knows neither Yew nor the browser.
//!
//! [`state::State`] is the page as data, changed by messages. [`engine`] connects it with the
//! language, the simulator and the charts. The presenter makes views of it, and the [`backend`]
//! sends them to the interface.

pub mod backend;
mod engine;
mod fates;
mod filter;
mod presenter;
mod stage;
pub mod state;
mod text;

use highwater_web_messages::{AttrValue, i18n, library, msg, shared, storage, view, wire};
