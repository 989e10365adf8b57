//! Runs a schedule again with changes, and says what remains of a harm.
//!
//! [`slices`] carries out any trial with pauses, for causes, advice, odds and shrinking. A
//! [`Runner`] forks trials from one run and keeps to a budget. [`causes`] chooses the trials that
//! show which faults a harm needs.
//!
//! # Decisions
//!
//! - A run stays on one thread. Parallel runs get their threads from `pool.rs`, and each has its
//!   own checkpoints.

pub mod causes;
mod episode;
mod fault;
pub mod pool;
mod runner;
pub mod slices;
mod timing;
mod trial;

pub use fault::Fault;
pub use runner::Runner;
pub use trial::{Question, Trial};
