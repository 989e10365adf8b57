//! Where a run was lucky, as programs read it.

use highwater_explain::Diagnosed;
use highwater_explain::message::{Names, luck};
use highwater_scenario::Lang;
use serde::Serialize;

/// The harm that the same faults do on another broker, or at a nearby instant.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct LuckReport {
    /// What was changed, and what happened then.
    text: String,
    /// The kind of that harm, named as in `causes`.
    harm: &'static str,
    /// The lines to replace. With them and the same seed, the script has that harm.
    lines: Vec<ChangedLineReport>,
}

/// A new line for a script.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
struct ChangedLineReport {
    /// The number of the line that it replaces, from 1.
    line: u32,
    /// The new line.
    text: String,
}

impl LuckReport {
    pub(crate) fn new(diagnosed: &Diagnosed, lang: Lang) -> Option<LuckReport> {
        let found = diagnosed.luck.as_ref()?;
        let lines = found.lines.iter().cloned();
        Some(LuckReport {
            text: luck::sentence(diagnosed, &Names::new(&diagnosed.run, lang))?,
            harm: found.kind().name(),
            lines: lines.map(|(line, text)| ChangedLineReport { line, text }).collect(),
        })
    }
}
