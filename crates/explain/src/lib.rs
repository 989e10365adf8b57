//! Why: from what happened in a run, backwards along its causes, to the faults and settings that
//! explain it; as data first, as sentences in three languages last.
//!
//! Each module uses only those that are declared above it. `cargo xtask tidy` checks that.

// Numbers, names, faults and settings.
mod bug;
mod faults;
pub mod figures;
pub mod groups;
pub mod headline;
mod limits;
mod names;
mod pace;
pub mod rolling;
mod settings;

// What happened, and how the run ends. This needs no replay and no trial.
mod unfinished;

mod notice;

mod assessment;

// Why it happened: the trials, the evidence for single events, and the one diagnosis.
pub mod causes;
pub mod why;

pub mod diagnosis;

mod analysis;

mod luck;

mod diagnosed;

// Words, which select from all that.
pub mod message;
pub mod tour;
pub mod verdict;

// Several runs: side by side, and with changes that might help.
pub mod contrast;
pub mod counterfactual;

pub use analysis::Analysis;
pub use assessment::{Assessment, Part};
pub use diagnosed::{Diagnosed, Inquiry};
pub use luck::Luck;
pub use rolling::Rolling;
pub use unfinished::Unfinished;
pub use verdict::Verdict;
pub use why::{Explanation, Why};
