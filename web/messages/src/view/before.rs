//! Runs side by side: one with an earlier one, and all values of a setting.

use highwater_protocol::Time;
use serde::{Deserialize, Serialize};

#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct BeforeAfter {
    /// What changed in the script.
    pub script: Option<Pair>,
    /// Empty while a pinned run is the one shown.
    pub results: Vec<Pair>,
    /// What became of the harm.
    pub sentence: String,
    /// Whether the reader or a link chose the earlier run.
    pub is_pinned: bool,
    /// When the two part, and that in words.
    pub parting: Option<(Time, String)>,
}

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Pair {
    pub name: String,
    pub cells: [String; 2],
    /// `None` if they are the same.
    pub is_better: Option<bool>,
}

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Sweep {
    pub offered: Vec<Variable>,
    /// Why the last one didn't begin.
    pub problem: Option<String>,
    pub grid: Option<Grid>,
}

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Variable {
    /// As for `highwater sweep`.
    pub name: String,
    pub label: String,
    pub values: Vec<String>,
}

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Grid {
    /// That of the columns, and perhaps that of the rows.
    pub variables: Vec<Variable>,
    /// Row by row, as far as they are known.
    pub cells: Vec<Swept>,
    pub runs: usize,
    pub is_running: bool,
    /// The cell whose run is shown.
    pub opened: Option<usize>,
}

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Swept {
    /// `good`, `fair`, `bad` or `neutral`.
    pub tone: String,
    pub words: String,
    pub sentence: String,
    pub can_run: bool,
}
