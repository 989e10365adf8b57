//! The list of events, and explanations of them.

use crate::AttrValue;
use highwater_protocol::{FactId, NodeId, Time};
use serde::{Deserialize, Serialize};
use std::rc::Rc;

highwater_words::words! {
    /// Which events are listed, in the order of the menu.
    #[derive(Default, Serialize, Deserialize)]
    pub enum Filter {
        #[default]
        Key = "key",
        Faults = "faults",
        Isr = "isr",
        Logs = "logs",
        Clients = "clients",
        All = "all",
    }
}

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Events {
    /// The number of listed events, and of all events.
    pub count: [usize; 2],
    pub first: usize,
    pub rows: Vec<Rc<EventRow>>,
    /// The number of events before `rows`, and the time of the last.
    pub earlier: Option<(usize, Time)>,
    /// The number of events after `rows`, and the time of the first.
    pub later: Option<(usize, Time)>,
}

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct EventRow {
    pub time: Time,
    pub asked: Asked,
    pub kind: Filter,
    /// Whether it ends a failure.
    pub is_recovery: bool,
    pub sentence: String,
    /// The reason, if there is one.
    pub cause: Option<String>,
}

/// The place of the instant shown in the list of events.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Present {
    pub past: usize,
    pub time: Option<Time>,
}

/// What the reader wants explained.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum Asked {
    /// A fact: whatever explains it best.
    Fact(FactId),
    /// The way of a producer's record, by its number.
    Record(NodeId, u64),
    /// Why a producer's record was acknowledged late, by its number.
    Delay(NodeId, u64),
    Place(usize),
}

/// The target of a click: an instant, and what to explain there.
pub type WhyTarget = (Time, Asked);

/// One explanation, with links to the ones before and after it.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Why {
    pub time: Time,
    pub later: bool,
    /// Its number, from 1, and the number of all explanations.
    pub place: (usize, usize),
    pub before: Option<WhyTarget>,
    pub after: Option<WhyTarget>,
    pub subject: String,
    pub reason: String,
    /// The rows of a harm or a wait, each with its evidence.
    pub steps: Option<Steps>,
    /// What the error of the subject means.
    pub error: Option<AttrValue>,
    /// The evidence for any other event.
    pub evidence: Evidence,
    /// Further reading: addresses and titles.
    pub sources: Vec<(String, String)>,
}

/// Reasons in order of time. One with a fact of its own leads there.
pub type Evidence = Vec<(String, Option<WhyTarget>)>;

/// Rows of an answer.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Steps {
    pub steps: Vec<StoryStep>,
    /// The sum of the other rows, and how much is chance.
    pub notes: Vec<String>,
    /// The settings in all of this that the reader can change.
    pub settings: Vec<String>,
}

/// The part that a fault plays in the harms, for its line in the editor.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct LineRole {
    /// From 1.
    pub line: u32,
    /// `needed`, `either` or `bystander`.
    pub name: String,
    pub label: String,
}

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct StoryStep {
    pub time: Time,
    /// `10–18 s`
    pub label: String,
    /// That of its phases in the charts.
    pub number: Option<usize>,
    pub text: String,
    /// How often it happened, and what ended it. It can be empty.
    pub ending: String,
    pub evidence: Evidence,
    /// Whether the clock is at this step.
    pub is_now: bool,
}
