//! Options and results of searches.

use super::language;
use crate::refusal::Refusal;
use highwater_explain::counterfactual::Change;
use highwater_scenario::secrets::mask;
use highwater_scenario::{Lang, link};
use highwater_search::{
    FAULTS, Odds, Remedies, SCHEDULES, Search, Searched, Space, numbers, without_faults,
};
use serde::{Deserialize, Serialize};

/// Options of `search`.
#[derive(Default, Deserialize)]
#[serde(default)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct SearchOptions {
    /// Failures that a schedule may add, as for `highwater search`; by default `crash=1,pause=1`.
    faults: Option<String>,
    /// Leave out the script's own failures.
    no_own_faults: bool,
    /// How many schedules to try; by default 10,000.
    schedules: Option<u32>,
    /// Another number tries other schedules.
    seed: u32,
    /// BCP 47: `en`, `zh-Hans`, `zh-Hant`.
    lang: Option<String>,
}

impl SearchOptions {
    pub(crate) fn lang(&self) -> Lang {
        language(self.lang.as_deref())
    }

    /// The search around a script without errors.
    ///
    /// # Errors
    /// If the failures can't be read, or there is no schedule to try.
    pub(crate) fn resolve(&self, script: &str) -> Result<Search, Refusal> {
        let budget = self.faults.as_deref().unwrap_or(FAULTS).parse().map_err(Refusal::option)?;
        let schedules = schedules(self.schedules)?.unwrap_or(SCHEDULES);
        let script = if self.no_own_faults { &without_faults(script) } else { script };
        let broken = || Refusal::option("the script doesn't run without its own failures");
        let space = Space::around(script, budget).ok_or_else(broken)?;
        Ok(Search { space, numbers: numbers(self.seed, schedules), findings_max: 1 })
    }
}

/// Options of `Searching.prevent`.
#[derive(Default, Deserialize)]
#[serde(default)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct PreventOptions {
    /// How many schedules to try with each setting; by default ten times as many as it took to find
    /// the loss, from 500 to 10,000.
    schedules: Option<u32>,
}

impl PreventOptions {
    pub(crate) fn schedules(&self) -> Result<Option<u64>, Refusal> {
        schedules(self.schedules)
    }
}

fn schedules(given: Option<u32>) -> Result<Option<u64>, Refusal> {
    match given {
        Some(0) => Err(Refusal::option("`schedules` must be at least 1")),
        _ => Ok(given.map(u64::from)),
    }
}

/// The progress of `Simulation.odds`.
#[derive(Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct DecidingProgress {
    /// Moments whose odds are known.
    pub known: usize,
    /// The most that there will be; 0 until the first is known.
    pub moments: usize,
}

/// The progress of a search.
#[derive(Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct SearchProgress {
    /// Schedules tried so far.
    pub tried: u64,
    /// The most that it will try; 0 until that is known.
    pub schedules: u64,
}

/// The result of a search for failures that do harm.
#[derive(Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct SearchResult {
    /// What was found and why, or what was tried without a finding.
    text: Vec<String>,
    /// How many schedules were tried.
    schedules: u64,
    /// The shortest script found that does harm.
    script: Option<String>,
    /// The part of a link from `#` on that opens this script.
    link: Option<String>,
}

impl SearchResult {
    pub(crate) fn new(searched: &Searched, lang: Lang) -> SearchResult {
        let link = |script| link::encode(script, &link::View::default()).ok();
        SearchResult {
            text: searched.sentences(lang),
            schedules: searched.report.schedules,
            script: searched.script().map(|script| mask(script).into_owned()),
            link: searched.script().and_then(link),
        }
    }
}

/// A setting that prevents the loss that a search has found.
#[derive(Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct Remedy {
    /// The setting, and what it costs.
    text: String,
    /// What the same search found with this setting.
    result: String,
    /// True if that search found nothing.
    enough: bool,
    /// Your script with this setting.
    script: String,
}

impl Remedy {
    /// The best come first.
    pub(crate) fn all(remedies: &Remedies, script: &str, lang: Lang) -> Vec<Remedy> {
        let all = remedies.tried.iter().zip(remedies.sentences(lang));
        all.map(|((trial, report), [text, result])| Remedy {
            text,
            result,
            enough: report.findings.is_empty(),
            script: mask(&Change::apply_all(&trial.changes, script)).into_owned(),
        })
        .collect()
    }
}

/// How likely the harm of a run was at an instant.
#[derive(Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct Moment {
    /// Everything at this instant has already happened.
    time_us: u64,
    /// The script's failures at this instant.
    faults: Vec<String>,
    /// The share of runs with other later failures that end in the same harm.
    percent: u32,
}

impl Moment {
    /// In order of time, up to the first after which the harm was certain.
    pub(crate) fn all(odds: Option<&Odds>) -> Vec<Moment> {
        let Some(odds) = odds else { return Vec::new() };
        let all = odds.moments.iter().map(|moment| Moment {
            time_us: moment.time.0,
            faults: moment.faults.clone(),
            percent: odds.percent(moment),
        });
        all.collect()
    }
}
