//! The crate's integration tests, as one program: each further one would be linked on its own.

mod building;
mod controls;
mod groups;
mod kafka;
mod libraries;
mod links;
mod network;
mod notes;
mod presets;
mod properties;
mod roles;
mod runs;
mod search;
mod secrets;
mod spellings;
mod storage;
mod texts;
mod throttles;
mod trace_hashes;
mod zones;
