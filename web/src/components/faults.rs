//! Faults: what can be made to happen, and what the script makes happen when.

mod handles;
mod panel;
mod track;

pub use panel::FaultPanel;
pub use track::FaultTrack;
