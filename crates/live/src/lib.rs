//! Internal, and no part of the released interface: the simulated brokers on local ports, for a
//! real program.
//!
//! A [`Runner`] is one run. It stays on the thread that made it, and a process can have several.
//! This crate writes no file that stays, and prints only through a [`Printer`].
#![doc(hidden)]

mod child;
mod circumstances;
mod control;
mod drawing;
mod driver;
mod gate;
pub mod journal;
pub mod local;
mod memory;
mod notices;
mod page;
mod presence;
pub mod replay;
mod result;
mod runner;
mod script;
pub mod service;
mod sockets;
mod spool;
mod verdict;
mod viewer;

pub use child::{Stopper, command};
pub use highwater_wire::{Ids, Samples};
pub use result::Outcome;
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
    /// Whether the exit status follows the result.
    pub is_strict: bool,
    /// Counted by the clock, from [`Runner::new`] on.
    pub time_limit: Option<Duration>,
    pub samples: Samples,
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
