//! The crate's integration tests, as one program: each further one would be linked on its own.

mod guarantees;
mod ledger;
mod mail;
mod properties;
mod quorum;
mod rolling;
mod settled;
mod travel;
mod zookeeper;

mod common;
#[path = "common/random.rs"]
mod random;
