//! What is kept of a run: its history, its trace of facts, and the hash over all facts.
//!
//! The recorder reads each turn of the world. Recording never changes the run.

mod chunks;
pub mod course;
mod digest;
mod historian;
pub mod history;
pub(crate) mod recorder;
pub mod series;
pub(crate) mod trace;
pub(crate) mod value_runs;
