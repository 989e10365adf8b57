//! The simulated brokers on local ports, for a real program.
//!
//! A [`Runner`] is one run. It stays on the thread that made it, and a process can have several.
//! This crate writes no file that stays, and prints only through a [`Printer`].
//!
//! # Decisions
//!
//! - Sockets and the clock are here, and nowhere else. `driver/program.rs` carries out the actions
//!   on a program. Requests are held in `gate.rs`, before the journal.
//! - Whatever is decided during a run becomes a line of its script, so a replay needs neither the
//!   program nor the test.
//! - The live page is drawn from a second run that replays the journal, so it needs no wasm and
//!   works in every build.
//! - A run moves its journal to a temporary file (`spool.rs`), so it can't go back in time.
//! - `highwater test` has no runner of its own. It injects faults as script lines, and each step
//!   waits for the service to progress. A doubt about the evidence voids a finding.
//! - A pass rests on what the brokers saw, never on a signal that was sent or on a command's name.
//!   `presence.rs` notices a program that survives its kill. The healthy run ends without the
//!   program, which shows the results that aren't its own (`service/course/absence.rs`).
//! - A finding names a cause only if the program's requests show it (`service/story/causes.rs`).
//! - A script never has a shell command. `break dependency` runs the one that the user gave.

mod child;
mod circumstances;
mod control;
mod drawing;
mod driver;
mod gate;
mod hooks;
pub mod journal;
pub mod local;
mod memory;
mod notices;
mod output;
mod page;
mod presence;
pub mod replay;
mod result;
mod runner;
mod script;
pub mod service;
mod shell;
mod sockets;
mod spool;
mod verdict;
mod viewer;

pub use child::command;
pub use highwater_wire::{Ids, Key, Sample, Samples};
pub use hooks::Hooks;
pub use runner::{Ended, Runner};
pub use script::{Script, Source};
pub use sockets::{Broker, listen, listen_at};

use highwater_report::program::ProgramReport;
use highwater_scenario::Diagnostic;
use highwater_words::Lang;
use std::io;
use std::sync::Arc;
use std::time::Duration;

pub struct Options {
    pub printer: Arc<dyn Printer>,
    /// Without one, the page has the language of the browser.
    pub page_lang: Option<Lang>,
    /// Sentences on where the cluster differs from the user's file. The verdict repeats them.
    pub caveats: Vec<String>,
    /// Whether nothing else would end the run, so that a signal doesn't cut it short.
    pub ends_by_signal: bool,
    /// Counted by the clock, from [`Runner::new`] on.
    pub time_limit: Option<Duration>,
    pub samples: Samples,
    pub hooks: Hooks,
}

/// How the caller shows things to its user.
pub trait Printer: Send + Sync {
    /// Says something while the cluster runs.
    fn tell(&self, sentence: &str);
    /// The errors of lines that were sent to the cluster, as plain text.
    fn errors(&self, errors: &[Diagnostic], source: &Source) -> String;
    fn json(&self, report: &ProgramReport) -> io::Result<Vec<u8>>;
}

/// Why the cluster can't run, and what to do about it. Neither has a full stop.
#[derive(Debug)]
pub struct Error {
    pub message: String,
    pub help: Option<String>,
}

impl Error {
    fn new(message: impl Into<String>, help: impl Into<String>) -> Error {
        Error { message: message.into(), help: Some(help.into()) }
    }
}

impl From<String> for Error {
    fn from(message: String) -> Error {
        Error { message, help: None }
    }
}

impl From<io::Error> for Error {
    fn from(error: io::Error) -> Error {
        format!("can't serve the cluster: {error}").into()
    }
}
