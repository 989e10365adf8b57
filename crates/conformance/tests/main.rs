//! The crate's integration tests, as one program: each further one would be linked on its own.

mod cases;
mod fidelity;
mod mutation;
mod outcomes;
mod reader;

#[path = "../../protocol/tests/harness/mod.rs"]
#[allow(dead_code)]
mod harness;
