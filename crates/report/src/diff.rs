//! The JSON of two runs side by side, and of a sweep. `docs/reference/before-after-json.md` is its
//! manual.

use crate::FORMAT;
use highwater_explain::Assessment;
use highwater_explain::causes::Kind;
use highwater_explain::contrast::{Contrast, Measure, Row};
use highwater_scenario::Lang;
use serde::{Deserialize, Serialize};

/// What `highwater diff --json` prints.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct DiffReport {
    /// Number of the format.
    pub format: u32,
    /// The statements that differ, without comments and expectations.
    pub changes: Vec<DiffRowReport>,
    /// The results as a table for people.
    pub results: Vec<DiffRowReport>,
    /// What became of the worst harm, as a sentence; `null` if neither run has any that is counted.
    pub fate: Option<String>,
    /// When a fault, a leader, an ISR or a harm first differs; `null` if none does.
    pub parting_us: Option<u64>,
    /// The earlier run's result.
    pub before: RunResultReport,
    /// The later run's result.
    pub after: RunResultReport,
}

#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct DiffRowReport {
    /// What it is about, such as `producer web`; empty for a whole line.
    pub name: String,
    /// Its words in the earlier run; empty if it has none.
    pub before: String,
    /// The same in the later run.
    pub after: String,
}

#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct RunResultReport {
    /// The verdict's first sentence.
    pub verdict: String,
    /// The verdict's tone: `good`, `fair`, `bad` or `neutral`.
    pub tone: String,
    /// Acknowledged records that are lost.
    pub lost: u64,
    /// Records that consumer groups went past.
    pub skipped: u64,
    /// Acknowledged records whose fate isn't decided.
    pub at_risk: u64,
    /// Records that are in a log twice.
    pub duplicated: u64,
    /// Records that consumer groups processed again.
    pub repeated: u64,
    /// Records that were refused or timed out.
    pub failed: u64,
    /// Records that are in a log after one that was sent later.
    pub reordered: u64,
    /// The outages of the producer that fared worst.
    pub writes_stopped_us: u64,
    /// The outages of the consumer or group that fared worst.
    pub reads_stopped_us: u64,
    /// The median latency of the slowest producer.
    pub latency_us: u64,
}

/// What `highwater sweep --json` prints.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct SweepReport {
    /// Number of the format.
    pub format: u32,
    /// The names that were varied. With several designs, the last one is `design`.
    pub varied: Vec<String>,
    /// One for each combination of values. The first name's value changes fastest.
    pub runs: Vec<SweepRunReport>,
}

#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct SweepRunReport {
    /// The value of each name.
    pub values: Vec<String>,
    /// `null` if the script can't run with these values, or the failure doesn't apply.
    pub result: Option<RunResultReport>,
    /// Why there is no result, or `null`.
    pub error: Option<String>,
    /// Only with `failure`: how the result was found. It is that of the worst run.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub tried: Option<TriedReport>,
}

#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct TriedReport {
    /// How many runs were tried.
    pub runs: u32,
    /// The script of the worst run.
    pub script: String,
    /// For how long that run's writes were acknowledged with a single copy.
    pub single_copy_us: u64,
    /// How many limits the design has.
    pub limits: u32,
    /// The limits that didn't hold in some run.
    pub failed_limits: Vec<String>,
    /// What other runs had and the worst one lacks, or had much more of, in words.
    pub other_runs: Vec<String>,
}

impl DiffReport {
    pub fn new(contrast: &Contrast, lang: Lang) -> DiffReport {
        let row = |Row { name, cells: [before, after], .. }| DiffRowReport { name, before, after };
        let [before, after] =
            contrast.assessments.each_ref().map(|side| RunResultReport::new(side, lang));
        DiffReport {
            format: FORMAT,
            changes: contrast.changes.iter().cloned().map(row).collect(),
            results: contrast.results(lang).into_iter().map(row).collect(),
            fate: contrast.fate(lang),
            parting_us: contrast.parting.map(|time| time.0),
            before,
            after,
        }
    }
}

impl RunResultReport {
    pub fn new(assessment: &Assessment, lang: Lang) -> RunResultReport {
        let cards = assessment.scorecards();
        RunResultReport {
            verdict: assessment.first_line(lang),
            tone: assessment.tone().word().to_owned(),
            lost: Measure::Harm(Kind::Lost).amount(cards),
            skipped: Measure::Harm(Kind::Skipped).amount(cards),
            at_risk: Measure::Harm(Kind::AtRisk).amount(cards),
            duplicated: Measure::Harm(Kind::Duplicated).amount(cards),
            repeated: Measure::Harm(Kind::Repeated).amount(cards),
            failed: Measure::Harm(Kind::Failed).amount(cards),
            reordered: Measure::Harm(Kind::Reordered).amount(cards),
            writes_stopped_us: Measure::Harm(Kind::Writes).amount(cards),
            reads_stopped_us: Measure::Harm(Kind::Reads).amount(cards),
            latency_us: Measure::Latency.amount(cards),
        }
    }
}
