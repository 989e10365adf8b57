//! Reads the logs of a real Kafka cluster as a history with gaps. `docs/incident.md` is the manual.
//!
//! ```text
//! bytes -> Reader -> Logs (facts) -> Incident -> report, picture, replay
//! ```
//!
//! The [`Reader`] keeps a fact for each line that `lines.txt` knows, and nothing of the others.
//! [`Incident::of`] puts the facts of all nodes in order. Nothing here does IO.
//!
//! ```
//! use highwater_incident::{Incident, Reader};
//!
//! let mut reader = Reader::default();
//! reader.open("server.log");
//! reader.push(b"[2024-05-01 03:10:00,000] INFO [Partition orders-0 broker=1] ");
//! reader.push(b"ISR updated to 1,3 and version updated to 7 (kafka.cluster.Partition)\n");
//! let incident = Incident::of(reader.finish()).expect("a line is known");
//! let report = incident.report(highwater_words::Lang::En);
//! assert_eq!(report.changes[0].change.registration.isr, [1, 3]);
//! ```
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
