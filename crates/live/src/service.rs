//! `highwater test`: runs a service on a healthy cluster, and then under each scenario's faults.
//!
//! Each run is a [`Runner`](crate::Runner) whose script grows as a [`course`] decides. What the
//! program made of its input is a [`survey`], and [`judge`] compares that with the healthy run's.

mod aside;
mod base64;
mod catalogue;
mod commands;
mod course;
mod duration;
mod faults;
mod flaws;
mod judge;
mod malformed;
mod page;
mod scripts;
mod stage;
mod start;
mod story;
mod suite;
mod summary;
mod survey;
mod trial;

pub use catalogue::{DEPENDENCY_DOWN, names};
pub use duration::forecast;
pub use scripts::{Input, Scripts};
pub use suite::{News, run};
pub use summary::{describe, unfinished};

use crate::{Error, Hooks, Sample};
use highwater_protocol::{Micros, NodeId};
use highwater_words::Lang;
use std::collections::BTreeMap;
use std::ffi::OsString;
use std::fs::File;
use std::path::PathBuf;

/// What the user asks for.
pub struct Test {
    pub scripts: Scripts,
    /// The contents of the inputs' samples, by the names in the scripts.
    pub samples: BTreeMap<String, Sample>,
    /// The program and its arguments.
    pub command: Vec<OsString>,
    /// A shell command that prints what the service has stored.
    pub results: Option<String>,
    /// A shell command that gives the service one id.
    pub send: Option<String>,
    /// A shell command that runs before each run.
    pub before: Option<String>,
    pub hooks: Hooks,
    /// Whether repeats are findings.
    pub once: bool,
    /// Whether a stop at a malformed record is on purpose.
    pub stops_at_malformed: bool,
    /// Whether the program drops some ids on purpose.
    pub filters: bool,
    /// How many connections the program may hold without a doubt.
    pub connections: usize,
    /// Topics in which an id alone accounts for its record.
    pub dead_letters: Vec<String>,
    /// All that apply, if empty.
    pub only: Vec<String>,
    pub skip: Vec<String>,
    pub jobs: usize,
    /// How long a program may make no progress.
    pub wait: Micros,
    pub first_port: Option<u16>,
    /// Where the user's setup has its brokers.
    pub ports: BTreeMap<NodeId, u16>,
    pub caveats: Vec<String>,
    pub lang: Lang,
}

impl Test {
    /// A job gets no input, and ends by itself.
    pub fn is_job(&self) -> bool {
        self.scripts.inputs.is_empty() && self.send.is_none()
    }

    /// Whether `--break` would reach the runs beside its own.
    fn shares_dependency(&self) -> bool {
        self.hooks.break_and_mend.iter().flatten().any(|command| !names_its_run(command))
    }
}

/// Whether a shell command uses a variable that differs between runs, so that it can aim at one.
pub fn names_its_run(command: &str) -> bool {
    ["HIGHWATER_DIR", "KAFKA_BOOTSTRAP_SERVERS"].iter().any(|name| command.contains(name))
}

/// The caller, who has the files. Each run has a folder of its name.
pub trait Keeper: Sync {
    /// A new file, to which the program can append.
    fn create(&self, run: &str, file: &str) -> Result<(File, PathBuf), Error>;
    /// Where that file is going to be.
    fn path(&self, run: &str, file: &str) -> PathBuf;
    /// The command that runs only this scenario, or the same faults if it has no name.
    fn again(&self, scenario: Option<&str>) -> String;
}
