//! The crate's integration tests, as one program: each further one would be linked on its own.

mod combined;
mod groups;
mod guarantees;
mod odds;
mod scripts;
mod shortcuts;
mod transactions;
mod truth;
