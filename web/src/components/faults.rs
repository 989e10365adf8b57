//! Faults: what can be made to happen, and what the script makes happen when.

mod add;
mod handles;
mod track;

pub(crate) use add::AddMenu;
pub(crate) use track::FaultTrack;
