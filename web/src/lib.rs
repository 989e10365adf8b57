//! The page's interface: what a reader sees and touches.
//!
//! It draws [`components`] from plain data, a [`view::View`] each, and does whatever needs a
//! browser. Everything else happens in the engine (`web/engine`), which the [`store`] talks to.

pub mod app;
mod browser;
mod components;
mod store;
pub mod table;
mod workspace;

pub(crate) use highwater_web_messages::{brought, i18n, library, msg, shared, text, view, wire};
