//! The causes of each harm, as programs read them.

use highwater_explain::Verdict;
use highwater_explain::causes::{Cause, Faults, Piece};
use highwater_explain::counterfactual::{ProvedSetting, proved_settings};
use serde::Serialize;

/// The causes of one harm. Each was confirmed by running the script with a change.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct CauseReport {
    /// `lost`, `at_risk`, `duplicated`, `reordered`, `diverged`, `failed`, `writes`, `slow`,
    /// `leaderless`, `reads`, `lagging`, `missed`, `read_and_gone` or `unfinished`; of groups
    /// `skipped`, `repeated`, `idle`, `never_read`, `member_failed`, `commits_stuck`, `behind`,
    /// `offset_went_back`, `offset_beyond_end`, `processed_and_gone`, `processed_out_of_order`,
    /// `unwritten` or `written_again`; of transactions `hanging`, `exposed`, `aborted`,
    /// `read_aborted` or `producer_failed`; of limits `write_limit`, `read_limit`, `idle_limit`,
    /// `p99_limit`, `latency_limit` or `lag_limit`. More can be added.
    pub harm: String,
    /// The script's lines of all faults that are named for it, ascending. Empty if it needs none.
    pub lines: Vec<u32>,
    /// The parts of it that have different causes, in order of time.
    pub pieces: Vec<PieceReport>,
    /// Settings with which there is less of it: `key`, `value`, and the value that was `tried`.
    pub settings: Vec<CauseSettingReport>,
    /// Only for the worst harm, if it depends on the seed: how many seeds were `tried`, and how
    /// many of them were `harmed`.
    pub seeds: Option<SeedsReport>,
    /// True if a run with only these faults had the harm. False if the budget ran out first.
    pub proved: bool,
    /// The lines of the faults that the budget left no trial for.
    pub untried: Vec<u32>,
}

/// As much of a harm as has the same causes.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct PieceReport {
    /// When its largest stretch began. For a producer's records, when the first was produced.
    pub from_us: u64,
    /// When that stretch ended.
    pub to_us: u64,
    /// The lines of the faults that it needs.
    pub needed: Vec<u32>,
    /// Lists of lines. With the needed ones, any one list gives it. Empty, or at least two lists.
    pub either: Vec<Vec<u32>>,
}

/// A setting that a harm depends on.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct CauseSettingReport {
    /// Its name in a script.
    pub key: String,
    /// The value that it has.
    pub value: String,
    /// The value with which there was less of the harm.
    pub tried: String,
}

/// How much a harm depends on chance.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct SeedsReport {
    /// How many seeds were run, the script's own included.
    pub tried: u64,
    /// How many of them had the harm.
    pub harmed: u64,
}

pub(crate) fn causes(verdict: &Verdict<'_>) -> Vec<CauseReport> {
    let causes = &verdict.diagnosed.causes;
    let end = verdict.diagnosed.run.now();
    let lines = |faults: &Faults| causes.lines(faults);
    let piece = |piece: &Piece| PieceReport {
        from_us: piece.times[0].0.0,
        to_us: piece.times[0].1.min(end).0,
        needed: lines(&piece.needed),
        either: piece.either.iter().map(lines).collect(),
    };
    let kinds = Vec::from_iter(causes.found.causes.iter().map(|cause| cause.kind));
    let settings = proved_settings(verdict.diagnosed, &kinds);
    let report = |cause: &Cause| {
        let settings = settings.iter().filter(|own| own.kind == cause.kind).cloned();
        let setting = |ProvedSetting { key, value, tried, .. }| CauseSettingReport {
            key: key.to_owned(),
            value,
            tried,
        };
        let chance = causes.chance.filter(|it| it.kind == cause.kind);
        CauseReport {
            harm: cause.kind.name().to_owned(),
            lines: lines(&cause.faults()),
            pieces: cause.pieces.iter().map(piece).collect(),
            settings: settings.map(setting).collect(),
            seeds: chance.map(|it| SeedsReport { tried: it.seeds, harmed: it.harmed }),
            proved: cause.is_proved,
            untried: lines(&causes.found.untried),
        }
    };
    causes.found.causes.iter().map(report).collect()
}
