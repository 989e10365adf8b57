//! A run beside an earlier one.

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
