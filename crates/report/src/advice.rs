//! Advice as programs read it.

use crate::FORMAT;
use crate::words::{HarmKind, HelpsWord, Language};
use highwater_explain::counterfactual::{Advice, AdviceWriter, Change, Helps, Price, Trial};
use highwater_scenario::Lang;
use highwater_scenario::link::{self, View};
use highwater_scenario::secrets::mask;
use serde::Serialize;

/// What `highwater advise --json` prints.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct AdviceReport {
    /// Number of the format, 1: within it, fields are never removed or redefined.
    #[cfg_attr(feature = "schema", schemars(extend("const" = FORMAT)))]
    pub format: u32,
    /// Version of Highwater.
    pub version: String,
    /// Seed of the run.
    pub seed: String,
    /// Language of the texts: `en`, `zh-Hans` or `zh-Hant`.
    #[serde(with = "Language")]
    pub language: Lang,
    /// One entry per problem; empty if there are none.
    pub advice: Vec<HarmReport>,
}

/// A problem of the run, and what would have helped.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema), schemars(rename = "Advice"))]
pub struct HarmReport {
    /// `lost`, `at_risk`, `duplicated`, `reordered`, `misdecided`, `failed`, `waited`, `unread` or
    /// `leaderless`; of a consumer group `skipped`, `repeated`, `idle`, `commits_stuck`,
    /// `behind`, `unwritten` or `written_again`; of transactions `aborted`; `throttled` for the
    /// records that throttled replicas lack. Any other harm has the name that it has in `causes`.
    pub harm: HarmKind,
    /// The producer, the consumer, the group, or the partition without a working leader.
    pub subject: String,
    /// Number of records, or microseconds of outages, of slow writes or without a working leader.
    /// For `behind` and `lagging`, the records that waited too long. For a limit, the value that
    /// exceeds it.
    pub amount: u64,
    /// The problem in words.
    pub text: String,
    /// Trials with one changed setting.
    pub singles: Vec<TrialReport>,
    /// Trials with two changed settings, if no single one was enough.
    pub pairs: Vec<TrialReport>,
    /// True if not everything was tried.
    pub incomplete: bool,
}

/// The same failures with other settings.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct TrialReport {
    /// What was changed: `key`, `value`, and the topic or client it is `of`.
    pub changes: Vec<ChangedSettingReport>,
    /// `fully`, `partly` or `not`.
    #[serde(with = "HelpsWord")]
    pub helps: Helps,
    /// True if a later failure can lose more records with this change.
    pub weakens_durability: bool,
    /// How much of the problem remains.
    pub left: Option<u64>,
    /// What got worse: `failed`, `lost`, `duplicated`, `leaderless_us`, `stalled_us`, and
    /// `latency_p50_us` and `latency_p99_us` before and after. With groups also `skipped`,
    /// `repeated` and `idle_us`.
    pub price: Option<PriceReport>,
    /// The result in words.
    pub text: String,
    /// The changed script.
    pub script: String,
    /// The part of a link after `#` that opens it.
    pub link: Option<String>,
}

/// A setting that was changed.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct ChangedSettingReport {
    /// Kafka's name of it, or the script's word for another change, such as `controllers`.
    pub key: &'static str,
    /// The value that was tried.
    pub value: String,
    /// The topic, client or group that it is a setting of; `null` for the cluster.
    pub of: Option<String>,
}

/// What got worse with a change; 0 if it did not.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct PriceReport {
    /// More records refused, timed out or pending.
    pub failed: u64,
    /// More acknowledged records lost.
    pub lost: u64,
    /// More extra copies.
    pub duplicated: u64,
    /// More time without a working leader.
    pub leaderless_us: u64,
    /// More time without progress for `acks=all`.
    pub stalled_us: u64,
    /// Median latency before and after, if it rose.
    pub latency_p50_us: Option<[u64; 2]>,
    /// 99th percentile of the latency before and after, if it rose.
    pub latency_p99_us: Option<[u64; 2]>,
    /// More records skipped; only for scripts with groups.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub skipped: Option<u64>,
    /// More records processed again; only for scripts with groups.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub repeated: Option<u64>,
    /// More time in which a group processed nothing; only for scripts with groups.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub idle_us: Option<u64>,
}

impl AdviceReport {
    /// The advice found so far.
    pub fn new(advice: &[Advice], writer: &AdviceWriter<'_>) -> AdviceReport {
        AdviceReport {
            format: FORMAT,
            version: env!("CARGO_PKG_VERSION").to_owned(),
            seed: writer.schedule.seed.to_string(),
            language: writer.lang,
            advice: advice.iter().map(|advice| HarmReport::new(advice, writer)).collect(),
        }
    }
}

impl HarmReport {
    fn new(advice: &Advice, writer: &AdviceWriter<'_>) -> HarmReport {
        let trials = |trials: &[Trial]| {
            trials.iter().map(|trial| TrialReport::new(advice, trial, writer)).collect()
        };
        HarmReport {
            harm: if advice.is_of_throttle() {
                HarmKind::THROTTLED
            } else {
                HarmKind::of(advice.harm.kind)
            },
            subject: writer.subject(advice.harm),
            amount: advice.amount,
            text: writer.heading(advice, 0),
            singles: trials(&advice.singles),
            pairs: trials(&advice.pairs),
            incomplete: advice.is_incomplete,
        }
    }
}

impl TrialReport {
    fn new(advice: &Advice, trial: &Trial, writer: &AdviceWriter<'_>) -> TrialReport {
        let change = |change: &Change| {
            let (key, value) = change.setting();
            ChangedSettingReport { key, value, of: change.owner().map(str::to_owned) }
        };
        let latency_p99_us = trial.latency_p99(advice).map(|(before, after)| [before.0, after.0]);
        let of_groups = advice
            .before
            .get(highwater_sim::ledger::harms::Owner::Group, 0)
            .is_some()
            .then(|| trial.group_price(advice));
        let price = |price: Price| PriceReport {
            latency_p99_us,
            skipped: of_groups.map(|price| price.skipped),
            repeated: of_groups.map(|price| price.repeated),
            idle_us: of_groups.map(|price| price.idle.0),
            ..price.into()
        };
        TrialReport {
            changes: trial.changes.iter().map(change).collect(),
            helps: trial.helps,
            weakens_durability: trial.weakens_durability,
            left: trial.stated(advice),
            price: trial.price(advice).map(price),
            text: writer.trial(advice, trial),
            script: mask(&trial.script).into_owned(),
            link: link::encode(&trial.script, &View::default()).ok(),
        }
    }
}

/// Without `latency_p99_us`, which is [`Trial::latency_p99`], and [`Trial::group_price`].
impl From<Price> for PriceReport {
    fn from(price: Price) -> PriceReport {
        let Price { failed, lost, duplicated, leaderless, stalled, latency } = price;
        PriceReport {
            failed,
            lost,
            duplicated,
            leaderless_us: leaderless.0,
            stalled_us: stalled.0,
            latency_p50_us: latency.map(|(before, after)| [before.0, after.0]),
            latency_p99_us: None,
            skipped: None,
            repeated: None,
            idle_us: None,
        }
    }
}
