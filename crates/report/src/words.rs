//! Words for the enums of the core, as closed lists in the JSON.
//!
//! `remote` ties each list to its enum: without a word for a new variant, this doesn't compile.

use highwater_sim::ledger::harms::Kind;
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

/// A word of a closed list, which `$all` gives for the schema.
macro_rules! listed_word {
    ($(#[doc = $doc:literal])* $name:ident, $all:expr) => {
        $(#[doc = $doc])*
        #[derive(Clone, Copy, PartialEq, Eq, Debug, serde::Serialize)]
        pub struct $name(&'static str);

        #[cfg(feature = "schema")]
        impl schemars::JsonSchema for $name {
            fn schema_name() -> std::borrow::Cow<'static, str> {
                stringify!($name).into()
            }

            fn json_schema(_: &mut schemars::SchemaGenerator) -> schemars::Schema {
                let words = std::collections::BTreeSet::from_iter($all);
                let description = concat!($($doc),*).trim();
                schemars::json_schema!({
                    "description": description, "type": "string", "enum": words
                })
            }
        }
    };
}
pub(crate) use listed_word;

listed_word! {
    /// The kind of a problem.
    HarmKind,
    Kind::ALL.iter().map(|kind| HarmKind::of(*kind).0).chain([HarmKind::THROTTLED.0])
}

impl HarmKind {
    pub(crate) const THROTTLED: HarmKind = HarmKind("throttled");

    /// Advice has names of its own for some harms.
    pub(crate) fn of(kind: Kind) -> HarmKind {
        HarmKind(match kind {
            Kind::Writes | Kind::Slow => "waited",
            Kind::Reads => "unread",
            Kind::Exposed | Kind::Hanging => "misdecided",
            _ => kind.name(),
        })
    }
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

/// What became of a limit.
#[derive(Serialize)]
#[serde(remote = "highwater_sim::ledger::LimitResult", rename_all = "snake_case")]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub(crate) enum LimitResultWord {
    Held,
    Undecided,
    Exceeded,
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
