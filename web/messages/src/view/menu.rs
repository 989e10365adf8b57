//! Menu entries, icons and signs, and what the signs mean.

use crate::AttrValue;
use crate::msg::Msg;
use serde::{Deserialize, Serialize};

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Entry {
    /// Its name in the page's attributes, for tests and styles.
    pub id: String,
    pub icon: Icon,
    pub words: String,
    /// A short explanation; can be empty.
    pub help: String,
    pub msg: Msg,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum Icon {
    Play,
    Pause,
    Previous,
    Next,
    Crash,
    Slow,
    Language,
    Down,
    Close,
    Open,
    Edit,
    Delete,
}

/// The id of the element that must hold the samples of the charts.
pub const LEGEND: &str = "legend";

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Legend {
    /// SVG definitions that all samples of the charts use.
    pub shared: String,
    /// The marks that the run's charts have, by heading.
    pub charts: Vec<(AttrValue, Vec<Sample>)>,
    /// Those of the requests and the comparison.
    pub others: Vec<(AttrValue, Vec<Sample>)>,
    /// The roles of brokers for a partition: a sign and its meaning.
    pub statuses: Vec<(AttrValue, String)>,
}

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Sample {
    pub svg: String,
    /// Can be empty.
    pub name: AttrValue,
    pub text: AttrValue,
}
