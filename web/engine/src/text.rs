//! From the model's data to sentences for people, in the language of the page.

pub mod fates;
pub mod snippet;

pub use highwater_chart::band_name as state_name;
pub use highwater_explain::message::{Names, Roster, facts};
pub use highwater_web_messages::text::*;
