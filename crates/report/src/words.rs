//! Words for the enums of the core, as closed lists in the JSON.
//!
//! `remote` ties each list to its enum: without a word for a new variant, this doesn't compile.

use serde::Serialize;

/// The state of a process.
#[derive(Serialize)]
#[serde(remote = "highwater_sim::Process", rename_all = "snake_case")]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub(crate) enum ProcessWord {
    Running,
    Starting,
    Paused,
    Stopping,
    Down,
}

/// Whether the leader has recovered from an unclean election.
#[derive(Serialize)]
#[serde(remote = "highwater_protocol::LeaderRecoveryState", rename_all = "snake_case")]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub(crate) enum Recovery {
    Recovered,
    Recovering,
}

/// Whether records are in the leader's log at the end.
#[derive(Serialize)]
#[serde(remote = "highwater_sim::ledger::Presence", rename_all = "snake_case")]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub(crate) enum PresenceWord {
    InLog,
    Possible,
    Gone,
    NeverAppended,
    Expired,
}

/// A language of the texts.
#[derive(Serialize)]
#[serde(remote = "highwater_scenario::Lang")]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub(crate) enum Language {
    #[serde(rename = "en")]
    En,
    #[serde(rename = "zh-Hans")]
    ZhHans,
    #[serde(rename = "zh-Hant")]
    ZhHant,
}

/// How serious a problem in a script is.
#[derive(Serialize)]
#[serde(remote = "highwater_scenario::Severity", rename_all = "snake_case")]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub(crate) enum SeverityWord {
    Error,
    Warning,
}

/// A heading in the menu of examples.
#[derive(Serialize)]
#[serde(remote = "highwater_scenario::presets::Group", rename_all = "snake_case")]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema), schemars(rename = "Heading"))]
pub(crate) enum GroupWord {
    Start,
    Lost,
    Stopped,
    Leaders,
    Slow,
    Groups,
    Delivery,
    History,
}

/// The kind of a problem.
#[derive(Serialize)]
#[serde(remote = "highwater_explain::counterfactual::HarmKind", rename_all = "snake_case")]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub(crate) enum HarmWord {
    Lost,
    Duplicated,
    Failed,
    Waited,
    Leaderless,
    AtRisk,
    Unread,
    Skipped,
    Repeated,
    Idle,
    CommitsStuck,
    Reordered,
    Misdecided,
    Unwritten,
    WrittenAgain,
    Behind,
    Aborted,
    Throttled,
    Diverged,
    Missed,
    NeverRead,
    MemberFailed,
    ProducerFailed,
    ProcessedOutOfOrder,
    ReadAborted,
    OffsetWentBack,
    OffsetBeyondEnd,
    ReadAndGone,
    ProcessedAndGone,
    Unfinished,
}

/// Why a group skipped records.
#[derive(Serialize)]
#[serde(remote = "highwater_sim::ledger::SkipCause", rename_all = "snake_case")]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub(crate) enum SkipCauseWord {
    Replaced,
    Retention,
    NoCommit,
    CommittedEarly,
}

/// How much a change helps.
#[derive(Serialize)]
#[serde(remote = "highwater_explain::counterfactual::Helps", rename_all = "snake_case")]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub(crate) enum HelpsWord {
    Fully,
    Partly,
    Not,
}

/// How good a run or a part of it was.
#[derive(Serialize)]
#[serde(remote = "highwater_explain::headline::Tone", rename_all = "snake_case")]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub(crate) enum ToneWord {
    Good,
    Fair,
    Bad,
    Neutral,
}

/// What decides whether records at risk are kept.
#[derive(Serialize)]
#[serde(remote = "highwater_sim::ledger::DependsOn", rename_all = "snake_case")]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub(crate) enum DependsOnWord {
    Election,
    Operator,
    Delivery,
}
