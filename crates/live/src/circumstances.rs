//! What happened outside the simulation. No replay can work it out, so a journal saves it.

use highwater_protocol::Micros;
use highwater_report::program::ProgramResult;
use highwater_wire::Limit;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

/// Notices that are printed. A program can cause any number of different ones.
const NOTICES_MAX: usize = 20;

/// How the program ended.
#[derive(Clone, PartialEq, Eq, Default)]
pub(crate) enum Exit {
    /// By itself and with success; or not yet; or the user started it.
    #[default]
    Normal,
    /// With this status.
    Failed(String),
    /// With success, when the tool asked it to.
    Stopped,
    /// By the tool's signal, so its status says nothing about its work.
    Terminated,
}

/// What ended a run before its program did. Journals store these names.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Stop {
    TimeLimit,
    Signal,
}

/// How the run ended that is being replayed.
#[derive(Clone)]
pub(crate) struct Original {
    /// The version of Highwater.
    pub writer: String,
    pub result: ProgramResult,
}

#[derive(Clone, Default)]
pub(crate) struct Circumstances {
    pub exit: Exit,
    pub stop: Option<Stop>,
    /// Whether a produce request came. One for an unknown topic never reaches the simulation.
    pub has_produced: bool,
    pub limit: Option<Limit>,
    /// A limit stopped the run, and its journal doesn't say which.
    pub has_unnamed_limit: bool,
    pub original: Option<Original>,
    /// How far the simulation was behind the clock at most.
    pub behind: Micros,
    /// The same, while an action of the script was due.
    pub jump: Micros,
    /// Lines whose action on the program wasn't possible, or that held nothing.
    pub idle_lines: BTreeSet<u32>,
    /// Lines that still wait for their request or response.
    pub waiting_lines: BTreeSet<u32>,
    pub caveats: Vec<String>,
    pub notices: Vec<String>,
    /// The subjects of those.
    pub told: BTreeSet<String>,
}

impl Circumstances {
    /// The program's exit status, if it failed.
    pub(crate) fn failure(&self) -> Option<&str> {
        if let Exit::Failed(status) = &self.exit { Some(status) } else { None }
    }

    pub(crate) fn is_at_limit(&self) -> bool {
        self.limit.is_some() || self.has_unnamed_limit
    }

    /// Keeps a sentence for the verdict. `false` if one about the same `subject` came before.
    pub(crate) fn note(&mut self, subject: &str, sentence: &str) -> bool {
        let is_new = self.told.len() < NOTICES_MAX && self.told.insert(subject.to_owned());
        self.notices.extend(is_new.then(|| sentence.to_owned()));
        is_new
    }
}
