//! Reads the logs of a real Kafka cluster as a history with gaps. `docs/incident.md` is the manual.
//!
//! ```text
//! bytes -> Reader -> Logs (facts) -> Incident -> report, picture, replay
//! ```
//!
//! The [`Reader`] keeps a fact for each line that `lines.txt` knows, and nothing of the others.
//! [`Incident::of`] puts the facts of all nodes in order. Nothing here does IO.
//!
//! # Decisions
//!
//! - Lines belong to processes, and partitions have lifetimes. The reader quotes, and adds no
//!   inference.
//! - An all-clear needs offsets that are seen to continue (`history/continuity.rs`), and nothing is
//!   inferred across missing lines (`history/holes.rs`).
//! - The verdict is harms, lives of processes and errors, each with a time. One rule picks the
//!   first sentence (`report/verdict.rs`). No sentence rests on the lack of an error.

mod fact;
mod history;
mod picture;
mod read;
mod replay;
mod report;
mod time;

pub use fact::Logs;
pub use history::Incident;
pub use picture::Charts;
pub use read::Quote;
pub use read::{Reader, START_MAX, is_wanted, looks_like_log};
pub use replay::Replay;
pub use report::*;
pub use time::Bound;
