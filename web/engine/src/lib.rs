//! The page's engine. It runs in a worker, and knows neither Yew nor the browser.
//!
//! [`state::State`] is the page as data, changed by messages. [`engine`] connects it with the
//! language, the simulator and the charts. The presenter makes views of it, and the [`backend`]
//! sends them to the interface.

pub mod backend;
pub mod engine;
pub mod fates;
pub mod filter;
mod presenter;
pub mod stage;
pub mod state;
pub mod text;

use highwater_web_messages::{AttrValue, i18n, library, msg, shared, storage, view, wire};
