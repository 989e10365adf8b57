//! Faults: what can be made to happen, and what the script makes happen when.

mod add;
mod handles;
mod track;

pub use add::AddMenu;
pub use track::FaultTrack;
