//! The result of a drill, as `highwater drill --json` prints it.

use super::edit::Edit;
use highwater_words::{Lang, texts};
use serde::{Deserialize, Serialize};

/// What single failures do to a setup.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct DrillReport {
    /// The version of this format: 1.
    pub format: u32,
    /// The release whose rules were used.
    pub kafka: String,
    /// True only if `result` is `passed`.
    pub passed: bool,
    /// The answer for all setups: the exit status is 0, 1 or 2 by it.
    pub result: DrillResult,
    /// Each setup that the files have. With several, `kafka` is the first one's release.
    pub setups: Vec<DrillSetup>,
    /// What is missing for an answer, and how to get it.
    pub cannot_tell: Vec<String>,
    /// What was left open. As a baseline, this report accepts it.
    pub doubts: Vec<DrillDoubt>,
    /// Further files that mention Kafka and weren't read. No unsafe setting was seen in them.
    pub not_read: Vec<String>,
    /// Whether it is a development setup: it has only one broker.
    pub development: bool,
    /// What can't work even without a failure, although nothing in the files uses it.
    pub broken: Vec<String>,
    /// The result in one sentence.
    pub headline: String,
    /// What was read, in a few words.
    pub setup: String,
    /// For a pass, the topics that it covers and what code can change, as sentences.
    pub covers: Vec<String>,
    /// One for each cause, the worst first.
    pub findings: Vec<DrillFinding>,
    /// The trials as sentences; those with the same result share one.
    pub outcomes: Vec<String>,
    /// The state now, and each failure that was tried.
    pub trials: Vec<DrillTrial>,
    /// Which brokers may restart together.
    pub restart: DrillRestart,
    /// Weak settings that none of these failures turned into a finding.
    pub remarks: Vec<DrillRemark>,
    /// What the result says nothing about.
    pub not_judged: Vec<String>,
    /// What is wrong with the files, or missing from them.
    pub warnings: Vec<String>,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum DrillResult {
    Passed,
    Findings,
    CannotTell,
}

/// Something that keeps a drill from passing, without its line.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct DrillDoubt {
    /// The name of its setup; empty for a file that is in none.
    pub setup: String,
    /// Its file; empty if it is about the whole setup.
    pub file: String,
    /// Its kind, and the name that it is about. It is the same in every language.
    pub reason: String,
}

/// A cluster with its clients, or clients without a cluster.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct DrillSetup {
    /// The files that tell it from the others, with its profile or cluster.
    pub name: String,
    /// All files that it was read from.
    pub files: Vec<String>,
    /// What was read, in a few words.
    pub setup: String,
    /// The answer for it alone.
    pub result: DrillResult,
    /// The same in a few words.
    pub summary: String,
}

impl DrillReport {
    /// Turns a pass into "can't tell", because a file wasn't read.
    pub fn deny_pass(&mut self, lang: Lang) {
        if self.passed {
            (self.result, self.passed) = (DrillResult::CannotTell, false);
            self.headline = texts(lang).drill.cannot_tell_whole.to_owned();
            self.covers.clear();
        }
    }

    pub(crate) fn empty(
        kafka: String,
        result: DrillResult,
        headline: String,
        setup: String,
    ) -> Self {
        DrillReport {
            format: 1,
            kafka,
            passed: result == DrillResult::Passed,
            result,
            setups: Vec::new(),
            cannot_tell: Vec::new(),
            doubts: Vec::new(),
            not_read: Vec::new(),
            development: false,
            broken: Vec::new(),
            headline,
            setup,
            covers: Vec::new(),
            findings: Vec::new(),
            outcomes: Vec::new(),
            trials: Vec::new(),
            restart: DrillRestart {
                together: Vec::new(),
                never: Vec::new(),
                sentences: Vec::new(),
            },
            remarks: Vec::new(),
            not_judged: Vec::new(),
            warnings: Vec::new(),
        }
    }
}

/// Something that stops beyond the failover, or can lose acknowledged records.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct DrillFinding {
    /// The name of its setup.
    pub setup: String,
    /// Why it happens. Later versions can have more causes.
    pub cause: DrillCause,
    /// In which kind of trial it happens.
    pub when: DrillWhen,
    /// False if the baseline has it too.
    pub new: bool,
    /// Whether acknowledged records can be lost.
    pub loses: bool,
    /// What stops.
    pub stops: Vec<DrillActivity>,
    /// The failure and its effect, in one sentence.
    pub title: String,
    /// The cause, the affected topics and the settings behind it, as sentences.
    pub details: Vec<String>,
    /// The affected topics.
    pub topics: Vec<DrillTopic>,
    /// What prevents it.
    pub changes: Vec<DrillChange>,
    /// A small script that shows it; `null` if the simulator can't.
    pub script: Option<String>,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum DrillCause {
    WeakAcks,
    UncleanElection,
    OnlyBroker,
    NoMajority,
    TooFewBrokers,
    OneReplica,
    HighMinimum,
    OutOfSync,
    SameRack,
    TooManyDown,
    StuckPlan,
    UnknownVoters,
    OutsideVolume,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum DrillWhen {
    Now,
    Plan,
    Node,
    Rack,
    Down,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum DrillActivity {
    Writes,
    Reads,
    Groups,
    Transactions,
    Elections,
}

#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct DrillTopic {
    /// Its name; empty for the topics that will be created with the cluster's defaults.
    pub name: String,
    /// How many of its partitions are affected; all if the files don't say where they are.
    pub partitions: u64,
}

/// A change to the user's files, or a step to take.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct DrillChange {
    /// What to do, and where.
    pub message: String,
    /// What to write or to run, in the format of the file; `null` if the message says all.
    pub text: Option<String>,
    /// The file to change; `null` if it is none of those that were read.
    pub file: Option<String>,
    /// The lines to change, from 1; empty if the text is to be added.
    pub lines: Vec<u32>,
    /// The same for a patch.
    #[serde(skip)]
    pub(crate) edits: Vec<Edit>,
    /// Whether it stops the writes to a topic that has too few replicas.
    #[serde(skip)]
    pub(crate) needs_replicas: bool,
    /// Why no patch makes it. The message begins with that.
    #[serde(skip)]
    pub(crate) risk: Option<crate::deployment::Risk>,
}

/// The state now, the state after a reassignment, or one failure.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct DrillTrial {
    /// The name of its setup.
    pub setup: String,
    /// Its kind.
    pub when: DrillWhen,
    /// The ids of the nodes that fail; for `now` and `plan`, of those that are down already.
    pub nodes: Vec<u32>,
    /// The rack that fails, or `null`.
    pub rack: Option<String>,
    /// What stops in at least one partition, with what has stopped already.
    pub stops: Vec<DrillActivity>,
    /// What goes on everywhere after the failover. What is in neither list wasn't judged.
    pub goes_on: Vec<DrillActivity>,
    /// Whether acknowledged records can be lost.
    pub loses: bool,
    /// Partitions that take no writes with `acks=all`; at most, if their place isn't known.
    pub without_writes: u64,
    /// Those of them that have no leader.
    pub without_leader: u64,
}

#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct DrillRestart {
    /// The ids of brokers that may restart together, group by group.
    pub together: Vec<Vec<u32>>,
    /// The ids of brokers whose restart stops something.
    pub never: Vec<u32>,
    /// The same as sentences.
    pub sentences: Vec<String>,
}

#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct DrillRemark {
    /// The setting, and what it can lead to.
    pub message: String,
    /// What prevents that.
    pub changes: Vec<DrillChange>,
}
