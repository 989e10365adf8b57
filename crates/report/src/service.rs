//! The result of `highwater test`.

use crate::program::ProgramResult;
use serde::Serialize;

/// What a service did under the scenarios.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct ServiceReport {
    /// Number of the format, 1.
    pub format: u32,
    /// True if the exit status is 0.
    pub passed: bool,
    /// `passed`, `failed` or `cant_tell`.
    pub result: ProgramResult,
    /// The result in sentences, the answer first.
    pub verdict: Vec<String>,
    /// What was lost, repeated or stalled. Empty unless `result` is `failed`.
    pub findings: Vec<FindingReport>,
    /// The healthy run, and each scenario that was reached.
    pub scenarios: Vec<ScenarioReport>,
    /// The longest fault of a scenario that passed or failed.
    pub longest_outage_us: u64,
    /// Sentences of the verdict on where the cluster differs from Kafka, or from the given setup.
    pub caveats: Vec<String>,
}

/// One harm in one scenario.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct FindingReport {
    /// Name of the scenario.
    pub scenario: String,
    /// `lost`, `repeated` or `stalled`.
    pub kind: FindingKind,
    /// How many ids, or records of a job.
    pub count: u64,
    /// The ids concerned. A job has none.
    pub ids: Vec<String>,
    /// The harm in one sentence.
    pub summary: String,
    /// The fault, and what the brokers saw of one of the ids: `time_us`, `text`.
    pub steps: Vec<EvidenceReport>,
    /// The cause, if the program's requests show one; otherwise empty.
    pub usual_cause: String,
    /// The command that repeats the scenario, with passwords masked.
    pub again: String,
    /// Path of the HTML file; empty if it couldn't be written.
    pub page: String,
}

/// The harm of a finding.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub enum FindingKind {
    Lost,
    Stalled,
    Repeated,
}

/// One step of a finding.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct EvidenceReport {
    /// Counted from the start of the scenario.
    pub time_us: u64,
    /// A sentence.
    pub text: String,
}

/// One run of the program.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct ScenarioReport {
    /// As for `--only`; or `healthy`, or `script` for a file's faults.
    pub name: String,
    /// `passed`, `failed` or `cant_tell`. Null if the scenario doesn't apply to the program.
    pub result: Option<ProgramResult>,
    /// Why it can't tell, and what to change.
    pub doubts: Vec<String>,
    /// What is no finding, such as an exit with an error.
    pub notes: Vec<String>,
    /// Ids, or records of a job, with more results than on a healthy cluster.
    pub repeated: u64,
    /// Its longest fault.
    pub outage_us: u64,
}
