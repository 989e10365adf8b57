//! From the model's data to sentences for people, in the language of the page.

pub(crate) mod fates;
pub(crate) mod snippet;

pub(crate) use highwater_chart::band_name as state_name;
pub(crate) use highwater_explain::message::{Names, Roster, facts};
pub(crate) use highwater_web_messages::text::*;
